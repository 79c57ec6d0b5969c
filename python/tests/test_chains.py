"""kelvin.Chains with networks of JAX, whose export is fast. Most are Gaussians, so that every answer is known."""

import gc
import json
import math
import os
import pathlib
import pickle
import signal
import subprocess
import sys
import warnings

import kelvin
import numpy as np
import pytest
from kelvin import _chain_check

jax = pytest.importorskip("jax")
stats = pytest.importorskip("scipy.stats")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]

import jax.numpy as jnp  # noqa: E402

DIM = 4
ROWS = np.random.default_rng(0).normal(size=(500, DIM)).astype("float32")
PARAMS = {"precision": np.float32(4), "mean": np.zeros(DIM, "float32")}
SMALL = {"chains": 16, "rungs": 3}


def gaussian(params, x):
    return params["precision"] * jnp.square(x - params["mean"]).sum(1) / 2


def shifted(params, x, context):
    return gaussian(params, x - context)


def chains_of(f=gaussian, params=PARAMS, rows=ROWS, **keys):
    keys = keys if "model" in keys or keys.get("tempering", {}).get("path") == "power" else {"base": "gaussian", **keys}
    return kelvin.Chains((f, params), rows, **{"backend": {"kind": "go", "threads": 1}, "tempering": SMALL, **keys})


def at_step(step):
    """Weights that change as in a training."""
    return {**PARAMS, "mean": np.full(DIM, step / 100, "float32")}


def steps(chains, numbers, context=False):
    contexts = (lambda step: {"context": ROWS[step : step + 16]}) if context else (lambda step: {})
    return np.array([chains.step(at_step(step), **contexts(step)) for step in numbers])


def program_of(chains):
    return chains._resources.process._process


@pytest.mark.parametrize("keys", [{}, {"exchange": "label"}, {"split": 4}], ids=str)
def test_steps_keep_the_distribution_of_every_rung(keys):
    """The test of `coordinator sample --invariance-test`: ladders begin in equilibrium, and |x|² must keep its χ² distribution."""
    ladders, random = 10_000, np.random.default_rng(1)
    betas = np.array([0.1, 0.3, 0.6, 1])
    tempering = {"chains": ladders, "path": "power", "betas": betas, "ladder": "fixed", **keys}
    with chains_of(tempering=tempering, sampler={"steps": 3, "step_size": 0.05}) as chains:
        params = {**PARAMS, "precision": np.float32(10)}  # not those that the chains were made with
        spread = (10 * betas[:, None, None]) ** -0.5
        before = spread * random.normal(size=(len(betas), ladders, DIM))
        chains.set_states(before)
        for _ in range(2):
            negatives = chains.step(params)
            states = np.asarray(chains.states())
            np.testing.assert_array_equal(states[-1], negatives)
            assert (states != before.astype("float32")).any(2).mean() > 0.9
            for squares in np.square(states / spread).sum(2):
                assert stats.kstest(squares, stats.chi2(DIM).cdf).pvalue > 0.001 / 24  # of all tests together


def test_the_chains_adapt_and_know_their_energy_log_z_and_verdict():
    with chains_of(tempering={"chains": 64, "rungs": 4}) as chains:
        negatives = np.concatenate([chains.step(PARAMS) for _ in range(200)][100:])
        assert isinstance(chains.step(PARAMS), jax.Array)
        mean, variance = ROWS.mean(0), 4 * ROWS.var(0)  # of the base
        np.testing.assert_allclose(negatives.var(0), 1 / (4 + 1 / variance), rtol=0.1)
        base = stats.norm(mean, variance**0.5).logpdf(ROWS[:5]).sum(1)
        np.testing.assert_allclose(chains.energy(ROWS[:5]), gaussian(PARAMS, ROWS[:5]) - base, rtol=1e-3)
        gradient = jax.grad(lambda params: chains.energy(ROWS[:5], params=params).sum())(PARAMS)
        assert gradient["precision"] == pytest.approx(np.square(ROWS[:5]).sum() / 2, rel=1e-5)

        metrics = chains.metrics
        assert metrics["step"][-1] == 200 and metrics["restarts"][-1] > 64 and "loss" not in metrics
        assert np.ptp(metrics["swap_accept"][-5:].mean(0)) < 0.15 < np.ptp(metrics["swap_accept"][0])
        assert metrics["explorer_accept"][0, -1] > 0.9 and metrics["step_size"][-1, -1] > 2 * metrics["step_size"][0, -1]

        saved = chains.state_dict()
        exact = (np.log(2 * np.pi / 4) / 2 + stats.norm(mean, (variance + 1 / 4) ** 0.5).logpdf(0)).sum()
        value, error = chains.log_z(scans=300)
        assert value == pytest.approx(exact, abs=max(0.02, 4 * error)) and error < 0.05
        assert chains.diagnose(scans=300)["status"] == "mixes"
        np.testing.assert_array_equal(chains.state_dict()["state"], saved["state"])

        chains.step(PARAMS, starts=ROWS[:64])
        with pytest.warns(kelvin.KelvinWarning, match=r"not in equilibrium: \d+ of the 64 negatives"):
            assert chains.diagnose()["status"] == "not_in_equilibrium"
        for _ in range(200):
            chains.step(PARAMS)
        chains.set_states(chains.states())  # no change
        assert chains.diagnose(scans=300)["status"] == "mixes"


def test_each_chain_has_its_context():
    contexts = np.repeat([[-3.0], [3.0]], 32, 0) * np.ones(DIM)
    with chains_of(shifted, rows=4 * ROWS, context=4 * ROWS, model={"base": "none"}, tempering={"chains": 64, "rungs": 8}) as chains:
        chains.step(PARAMS, context=contexts)
        with pytest.warns(kelvin.KelvinWarning, match="not in equilibrium"):
            chains.diagnose()
        negatives = np.array([chains.step(PARAMS) for _ in range(400)][300:])
        assert np.abs(negatives.mean(0) - contexts).max() < 0.5 and (negatives - contexts).std() == pytest.approx(0.5, rel=0.1)
        np.testing.assert_allclose(chains.energy(contexts[:2] + 1, contexts[:2]), 2 * DIM)
        assert chains.step(PARAMS, context=contexts[:5], starts=contexts[:5]).shape == (5, DIM)
        with pytest.raises(ValueError, match=r"context: of shape \[65, 4\], want \[64, 4\]"):
            chains.step(PARAMS, context=ROWS[:65])


def test_log_z_and_the_run_of_a_conditional_model():
    rows = ROWS[:, :1] + ROWS[:, 1:2] / 2
    params = {**PARAMS, "mean": np.zeros(1, "float32")}
    with chains_of(shifted, params, rows, context=ROWS[:, 0], model={"base": "none"}) as chains:
        for _ in range(50):
            chains.step(params)
        np.testing.assert_allclose(chains.log_z()[0], np.full(16, np.log(2 * np.pi / 4) / 2), atol=0.01)
        assert chains.diagnose()["status"] == "mixes"
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # a baseline is as good as the true model
            run = chains.to_run(test=rows[:50] + 1e-3, test_context=ROWS[:50, 0] + 1e-3, evaluate={"figures": False}, progress=False)
    assert run.predict([[1.0]]).mean[0, 0] == pytest.approx(1, abs=0.02)


def test_starts_replace_the_states_that_come_out_of_the_buffer():
    still = {"kind": "langevin", "steps": 1, "step_size": 1e-12}
    with chains_of(base=None, tempering={"chains": 16, "rungs": 1}, sampler=still, buffer={"size": 64}) as chains:
        np.testing.assert_allclose(chains.step(PARAMS, starts=ROWS[:16]), ROWS[:16], atol=1e-4)
        chains.set_states(np.full((16, DIM), 7))
        sevens = (steps(chains, range(40)) > 6.9).all(2)
        assert sevens.mean() == pytest.approx(16 / 64, abs=0.08)


@pytest.mark.parametrize("states", ["binary", "categorical"])
def test_discrete_states_have_the_probabilities_of_their_fields(states):
    values, random = (2 if states == "binary" else 3), np.random.default_rng(0)
    field = random.normal(size=3 if states == "binary" else (3, values)).astype("float32")
    rows = random.integers(values, size=(300, 3))

    params = {"field": field}

    def energy(params, x):
        return -(params["field"] * x).reshape(x.shape[0], -1).sum(1)

    with chains_of(energy, params, rows, read={"states": states}, model={"base": "none"}, tempering={"chains": 64, "rungs": 3}) as chains:
        negatives = np.concatenate([chains.step(params) for _ in range(120)][20:])
        np.testing.assert_allclose(negatives.mean(0), jax.nn.sigmoid(field) if states == "binary" else jax.nn.softmax(field), atol=0.04)
        np.testing.assert_allclose(chains.energy(negatives[:4]), energy(params, negatives[:4]), atol=1e-5)
        chains.step(params, starts=negatives[:64])
        with pytest.raises(kelvin.KelvinError, match="starts: "):
            chains.step(params, starts=negatives[:64] / 2)


@pytest.mark.parametrize(
    "keys", [{}, {"buffer": {"size": 32, "reinit": 0.1}}, {"f": shifted, "context": ROWS}], ids=["plain", "buffer", "context"]
)
def test_a_saved_state_continues_with_the_same_bits(keys):
    with chains_of(**keys) as first, chains_of(**keys) as second:
        steps(first, range(13), "context" in keys)
        second.load_state_dict(pickle.loads(pickle.dumps(first.state_dict())))
        np.testing.assert_array_equal(steps(second, range(13, 45)), steps(first, range(13, 45)))
        np.testing.assert_array_equal(second.metrics["swap_accept"], first.metrics["swap_accept"])


def test_the_state_of_other_chains_is_refused_and_changes_nothing():
    with chains_of() as chains, chains_of(base="flat") as flat, chains_of(rows=2 * ROWS, tempering={**SMALL, "rungs": 4}) as longer:
        before = chains.state_dict()
        for state, text in (
            (flat.state_dict(), "another base"),
            (longer.state_dict(), "rungs is 4"),
            ({"state": before["state"][:99]}, "damaged"),
        ):
            with pytest.raises(kelvin.KelvinError, match=text):
                chains.load_state_dict(state)
        np.testing.assert_array_equal(chains.state_dict()["state"], before["state"])


@pytest.mark.parametrize(
    "keys",
    [
        {},
        {"base": "flat", "replicas": 2},
        {"base": "flat", "short_run": True, "tempering": {"chains": 16}},
        {"base": "flat", "read": {"states": "binary"}},
    ],
    ids=["gaussian", "flat", "short-run", "bits"],
)
def test_a_saved_state_brings_what_was_fitted_to_its_rows(keys):
    rows = (ROWS > 0, ROWS > 1) if "read" in keys else (30 * ROWS, 20 * ROWS + 1)  # wide enough for a mass from the data
    with chains_of(rows=rows[0], **keys) as first, chains_of(rows=rows[1], **keys) as second:
        steps(first, range(5))
        second.load_state_dict(first.state_dict())
        np.testing.assert_array_equal(steps(second, range(5, 25)), steps(first, range(5, 25)))
        np.testing.assert_array_equal(second.energy(rows[0]), first.energy(rows[0]))


def test_a_state_of_an_earlier_version_brings_its_gaussian():
    safetensors = pytest.importorskip("safetensors.numpy")
    with chains_of() as first, chains_of(rows=2 * ROWS + 1) as second:
        steps(first, range(5))
        file = first.state_dict()["state"].tobytes()
        metadata = json.loads(file[8 : 8 + int.from_bytes(file[:8], "little")])["__metadata__"]
        earlier = {name: array for name, array in safetensors.load(file).items() if not name.startswith("facts:")}
        second.load_state_dict({"state": np.frombuffer(safetensors.save(earlier, metadata), "uint8"), "inputs": []})
        np.testing.assert_array_equal(steps(second, range(5, 25)), steps(first, range(5, 25)))


def test_flat_chains_start_from_a_mixture_unless_their_saved_state_had_a_gaussian():
    with chains_of(base="flat", tempering={**SMALL, "reference": "gaussian"}) as first, chains_of(base="flat") as second:
        assert not np.array_equal(steps(second, range(5)), steps(first, range(5)))
        second.load_state_dict(first.state_dict())
        np.testing.assert_array_equal(steps(second, range(5, 15)), steps(first, range(5, 15)))


@pytest.mark.parametrize(
    "keys",
    [
        {},
        {"tempering": {"chains": 16, "rungs": 1}},
        {"tempering": {**SMALL, "path": "power"}},
        {"short_run": True, "tempering": {"chains": 16}},
        {"sampler": {"kind": "langevin", "clamp": [-3, 3]}},
        {"model": {"bounds": (-6, 6)}},
        {"model": {"bounds": (-6, 6), "periodic": True}},
        {"rows": ROWS > 0, "read": {"states": "binary"}},
        {"rows": ROWS > 0, "read": {"states": "binary"}, "tempering": {"chains": 16, "rungs": 1}},
        {"context": 0 * ROWS},
        {"context": 0 * ROWS, "tempering": {**SMALL, "path": "power"}},
    ],
    ids=lambda keys: "-".join(keys),
)
def test_without_a_base_the_network_alone_is_the_model(keys):
    contexts = [keys["context"][:50]] if "context" in keys else []
    f = (lambda params, x, context: gaussian(params, x - context)) if contexts else gaussian
    rows = np.float32(keys.get("rows", ROWS)[:50])
    with chains_of(f, base=None, **keys) as chains:
        assert np.isfinite(chains.step(PARAMS)).all()
        np.testing.assert_allclose(chains.energy(rows, *contexts), gaussian(PARAMS, rows), atol=1e-4)


def test_a_ladder_without_a_base_has_the_flat_one_and_names_the_base_of_an_earlier_state():
    with chains_of(base=None) as unnamed, chains_of(base="flat") as flat, chains_of(base="gaussian") as earlier:
        np.testing.assert_array_equal(steps(unnamed, range(12)), steps(flat, range(12)))
        with pytest.raises(kelvin.KelvinError, match='base="gaussian"'):
            unnamed.load_state_dict(earlier.state_dict())
        np.testing.assert_array_equal(steps(unnamed, range(12, 15)), steps(flat, range(12, 15)))


def test_on_a_flat_base_the_energy_is_the_model_and_a_wall_that_matters_is_named():
    with chains_of(base="flat", tempering={"chains": 64, "rungs": 3}) as chains:
        wide = {**PARAMS, "precision": np.float32(2)}
        assert np.concatenate([chains.step(wide) for _ in range(200)][100:]).var() == pytest.approx(1 / 2, rel=0.05)  # not 1/2.25
        np.testing.assert_allclose(chains.energy(ROWS), gaussian(wide, ROWS), atol=1e-5)
        with pytest.warns(kelvin.KelvinWarning, match="only the wall of the flat base holds them"):
            for _ in range(350):
                chains.step({**PARAMS, "precision": np.float32(0)})


def test_log_z_names_a_wall_that_holds_a_few_percent_of_the_model():
    rows = np.random.default_rng(0).normal(size=(2000, 2)).astype("float32")
    energy = (lambda temperature, x: (x * x).sum(1) / (2 * temperature), np.ones(1, "float32"))
    with kelvin.Chains(energy, rows, base="flat", tempering={"chains": 32, "rungs": 3}) as chains:
        assert chains.log_z(energy[1])[0] == pytest.approx(np.log(2 * np.pi), abs=0.02)
        with pytest.warns(kelvin.KelvinWarning, match=r"log Z includes the wall: \d% .* remove a penalty on squared energies"):
            chains.log_z(4 * energy[1])


@pytest.mark.parametrize("slope", [0, -20])
def test_a_dense_network_that_falls_beyond_the_wall_is_named(slope):
    angles = np.linspace(0, 2 * np.pi, 16, endpoint=False)
    cone = {"w": np.stack([np.cos(angles), np.sin(angles)]), "b": np.full(16, -1.0), "v": np.ones(16)}
    cone["b"][0], cone["v"][0] = -7, slope  # The wall is at about 4.
    params = {name: array.astype("float32") for name, array in cone.items()}
    energy = (lambda p, x: jnp.logaddexp(0, 2 * (x @ p["w"] + p["b"])) @ p["v"] / 2, params)
    rows = np.random.default_rng(0).normal(size=(2000, 2)).astype("float32")
    with kelvin.Chains(energy, rows, base="flat", backend={"kind": "go"}) as chains:
        chains.step(params)
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            found = chains.diagnose()["warnings"]
    assert any("mass of the network alone" in text for text in found) == (slope < 0)


def test_one_context_at_the_wall_is_named():
    rows, negatives = np.zeros((1000, 1)), np.zeros((128, 1))
    negatives[7] = 5
    wall = _chain_check.Wall(_chain_check.Batch(rows, rows))
    for _ in range(_chain_check.INTERVAL):
        wall.add(negatives, np.array([0.0, 1.0, 3.0]))
    assert wall.describe_last_steps().startswith("100% of the negatives of chain 7")


def test_chains_that_escape_are_named():
    with chains_of(base="none") as chains, pytest.warns(kelvin.KelvinWarning, match="the chains have escaped"):
        for _ in range(100):
            chains.step({**PARAMS, "precision": np.float32(-1)})


def test_a_function_is_followed_through_its_variables():
    params, temperature, table = {**PARAMS, "mean": jnp.zeros(DIM)}, 1.0, jnp.array([-1.0, 1.0])

    def energy(x, label):
        return gaussian(params, x - table[label][:, None]) / math.sqrt(temperature)

    keys = {"base": "flat", "backend": {"kind": "go", "threads": 1}, "tempering": {"chains": 64, "rungs": 3}}
    with kelvin.Chains(energy, 2 * ROWS, context=np.arange(len(ROWS)) % 2, **keys) as chains:
        chains.step(context=np.ones(64, int))
        params = {**params, "mean": jnp.ones(DIM)}
        assert np.mean([chains.step() for _ in range(100)][50:]) == pytest.approx(2, abs=0.1) and chains._exports == 1
        temperature = 1 / 16
        assert np.std([chains.step() for _ in range(100)][50:]) == pytest.approx(0.25, rel=0.1)
        with pytest.raises(ValueError, match="context: it has 0.5, want whole numbers"):
            chains.step(context=np.full(64, 0.5))
    with pytest.raises(TypeError, match=r"energy\(x\).*given as \(f, params\)"):
        kelvin.Chains(gaussian, ROWS)


def test_images_on_the_default_ladder_are_refused():
    images, keys = ROWS.reshape(-1, 1, 2, 2), {"f": lambda params, x: gaussian(params, x.reshape(-1, DIM)), "base": "flat"}
    with pytest.raises(ValueError, match="images.*short_run=True"):
        chains_of(rows=images, tempering={"chains": 16}, **keys).close()
    with chains_of(rows=images, tempering={"chains": 16}, short_run=True, **keys) as chains:
        assert chains.states().shape == (1, 16, 1, 2, 2) and np.abs(chains.step(PARAMS)).max() <= np.abs(ROWS).max()


def children_of(pid):
    return {int(child) for task in pathlib.Path(f"/proc/{pid}/task").iterdir() for child in (task / "children").read_text().split()}


@pytest.mark.skipif(not os.path.exists("/proc/thread-self/children"), reason="the replicas are found in /proc")
@pytest.mark.parametrize("keys", [{"buffer": {"size": 32}}, {"f": shifted, "context": ROWS}], ids=["buffer", "context"])
def test_four_replicas_give_the_negatives_of_one_also_if_one_is_lost(keys):
    context = "context" in keys
    with chains_of(replicas=1, **keys) as one, chains_of(replicas=4, **keys) as four:
        np.testing.assert_array_equal(steps(four, range(25), context), steps(one, range(25), context))
        replicas = children_of(program_of(four).pid)
        assert len(replicas) == 3
        if context:
            return
        os.kill(min(replicas), signal.SIGKILL)
        with pytest.warns(kelvin.KelvinWarning, match="replica"):
            np.testing.assert_array_equal(steps(four, range(25, 60)), steps(one, range(25, 60)))
            while len((now := children_of(program_of(four).pid)) - replicas) < 1:
                np.testing.assert_array_equal(four.step(PARAMS), one.step(PARAMS))
    assert not any(os.path.exists(f"/proc/{pid}") for pid in now)


def test_bad_weights_are_refused_and_change_nothing():
    with chains_of() as chains, chains_of() as twin:
        with pytest.raises(kelvin.KelvinError, match=r"number 2 of the parameter \['mean'\] is not finite \(NaN\)") as refusal:
            chains.step({**PARAMS, "mean": np.array([0, 0, np.nan, 0], "float32")})
        assert refusal.value.code == "diverged"
        with pytest.raises(ValueError, match=r"\['mean'\] has the shape \[5\] instead of \[4\]"):
            chains.step({**PARAMS, "mean": np.zeros(5, "float32")})
        with pytest.raises(TypeError, match=r"chains.step\(params\)"):
            chains.step()
        with pytest.raises(kelvin.KelvinError, match="starts: row 0 is not finite"):
            chains.step(PARAMS, starts=np.full((16, DIM), np.inf))
        with pytest.raises(ValueError, match=r"starts: of shape \[16, 3\], want \[16, 4\] or \[3, 16, 4\]"):
            chains.step(PARAMS, starts=ROWS[:16, :3])
        np.testing.assert_array_equal(steps(chains, range(3)), steps(twin, range(3)))
    with pytest.raises(ValueError, match="chains: they are closed"):
        chains.step(PARAMS)


@pytest.mark.parametrize(
    "keys, error, text",
    [
        ({"optimizer": {"lr": 1}}, TypeError, "optimizer: no argument of Chains"),
        ({"base": "wall"}, ValueError, "base: 'wall', want 'flat'"),
        ({"base": "flat", "model": {"base": "none"}}, ValueError, "leave one of the two out"),
        ({"short_run": True}, ValueError, "short_run: these chains have no ladder"),
        ({"tempering": {"path": "noise"}}, ValueError, "want 'linear' or 'power'"),
        ({"read": {"standardise": True}}, kelvin.KelvinError, "scale them yourself"),
        ({"tempering": {"virtual_swaps": True}}, kelvin.KelvinError, "gives the negatives weights"),
        ({"read": {"states": "binary"}, "rows": np.sign(ROWS)}, ValueError, "for spins"),
    ],
)
def test_settings_that_the_loop_could_not_follow_are_refused(keys, error, text):
    with pytest.raises(error, match=text):
        chains_of(**keys)


def test_the_chains_go_on_after_an_interrupt(monkeypatch):
    with chains_of() as chains, chains_of() as twin:

        def interrupted():
            raise KeyboardInterrupt

        with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
            patch.setattr(chains._resources.process, "_line", interrupted)
            chains.step(PARAMS)
        twin.step(PARAMS)
        np.testing.assert_array_equal(steps(chains, range(3)), steps(twin, range(3)))


def test_the_program_ends_when_the_chains_are_collected_and_its_end_is_reported():
    chains = chains_of()
    program = program_of(chains)
    del chains
    gc.collect()
    assert program.poll() == 0
    with chains_of() as chains, pytest.raises(kelvin.KelvinError, match="their program has ended"):
        program_of(chains).kill()
        chains.step(PARAMS)


def test_the_program_ends_with_python():
    """The program has the pipe as its standard error, so reading ends when it does."""
    script = """
import os, subprocess, kelvin, numpy as np
start = subprocess.Popen
subprocess.Popen = lambda *args, **keys: start(*args, **{**keys, "stderr": None})
chains = kelvin.Chains((lambda p, x: (p["w"] * x * x).sum(1), {"w": np.float32(1)}), np.eye(3), backend={"kind": "go"})
os._exit(7)
"""
    env = {**os.environ, "PYTHONPATH": os.path.dirname(kelvin.__path__[0])}
    ended = subprocess.run([sys.executable, "-c", script], env=env, stderr=subprocess.PIPE, text=True, timeout=600)
    assert ended.returncode == 7, ended.stderr


def test_modules_of_flax_and_equinox():
    nnx, eqx = pytest.importorskip("flax.nnx"), pytest.importorskip("equinox")

    class InPlace(nnx.Module):
        def __init__(self):
            self.mean = nnx.Param(jnp.zeros(DIM))

        def __call__(self, x):
            return gaussian({**PARAMS, "mean": self.mean[...]}, x)

    class Immutable(eqx.Module):
        mean: jax.Array

        def __call__(self, x):
            return 2 * jnp.square(x - self.mean).sum()

    keys, module = {"backend": {"kind": "go"}, "model": {"base": "none"}}, InPlace()
    with kelvin.Chains(module, ROWS, **keys) as first, kelvin.Chains(Immutable(jnp.zeros(DIM)), ROWS, **keys) as second:
        module.mean[...] += 1
        for _ in range(100):
            negatives = first.step(), second.step(Immutable(jnp.ones(DIM)))
        np.testing.assert_allclose(np.mean(negatives, (1, 2)), 1, atol=0.1)


def test_the_statistics_of_a_batch_norm_of_flax_are_followed():
    nnx = pytest.importorskip("flax.nnx")

    class Normed(nnx.Module):
        def __init__(self):
            self.norm = nnx.BatchNorm(DIM, momentum=0, rngs=nnx.Rngs(0))

        def __call__(self, x):
            return 2 * jnp.square(self.norm(x)).sum(1)

    module = Normed()
    with pytest.raises(kelvin.KelvinError, match="batch norm is in training mode"):
        kelvin.Chains(module, 2 * ROWS, backend={"kind": "go"})
    with pytest.warns(kelvin.KelvinWarning, match="batch norm is in training mode"):
        chains = kelvin.Chains(module, 2 * ROWS, accept="wrong_energy", backend={"kind": "go"})
    with chains:
        module(ROWS + 1)
        assert np.mean([chains.step() for _ in range(60)][30:]) == pytest.approx(1, abs=0.1)


def with_well(params, x):
    """A standard normal energy, a small MLP, and a well at x = 20 that is too narrow for the chains."""
    distance = jnp.sqrt(1e-6 + jnp.square(x - 20).sum(1))
    return jnp.minimum(jnp.square(x).sum(1) / 2, 10 * distance - params["depth"]) + 0.01 * jnp.sin(x @ params["w"]).sum(1)


@pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")
@pytest.mark.parametrize(("outlier", "rate", "is_searched"), [(25, 0.01, True), (25, 0, False), (0, 0.01, False)])
def test_spurious_minima_become_negatives_only_in_a_training_on_outliers(outlier, rate, is_searched):
    def at(step):
        return {"depth": np.float32(2 + rate * step), "w": ROWS[:8].T}

    rows = np.concatenate([ROWS, np.full((1, DIM), outlier, "float32")])
    with chains_of(with_well, at(0), rows, base="flat") as chains:
        replaced = []
        for step in range(60):
            negatives = np.asarray(chains.step(at(step)))
            replaced += list(negatives[(negatives != np.asarray(chains.states())[-1]).any(1)])
        assert bool(replaced) == is_searched and all(abs(x - 20).max() < 2 for x in replaced)
        state = chains.state_dict()
        went_on = [chains.step(at(step)) for step in range(60, 70)]
        chains.load_state_dict(state)
        np.testing.assert_array_equal([chains.step(at(step)) for step in range(60, 70)], went_on)
