"""Models as people write them: with NumPyro, for one state, and with code that cannot be exported."""

import math
import pickle
import re
import socket
import threading

import kelvin
import numpy as np
import pytest
from kelvin import _functions, _numpyro, _server

pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]


def evaluator(energy, limit=100):
    example = np.array([[0.3, 1.1], [0.8, 0.2]])
    function = _functions.recognise(energy, example)
    return _functions.Evaluator(function, example, np.array([[-np.inf], [np.inf]]), np.ones(2), limit)


def test_a_numpy_function_with_two_modes(capsys):
    def energy(x):
        assert threading.current_thread() is threading.main_thread()
        x = np.asarray(x)
        return -np.logaddexp(math.log(0.3) - (x**2).sum(1) / 2, math.log(0.7) - ((x - 12) ** 2).sum(1) / 2)

    samples = kelvin.sample(energy, 2, 2000, names=["a", "b"])
    assert (samples["a"] > 6).mean() == pytest.approx(0.7, abs=0.05)
    assert samples.log_z == pytest.approx(math.log(2 * math.pi), abs=0.05)
    assert "black box" in samples.notes[0] and samples.notes[0] in capsys.readouterr().err


def test_a_function_of_one_state_is_called_only_within_its_bounds():
    samples = kelvin.sample(lambda x: -2 * math.log(x[0].tolist()) - math.log(1 - x[0]), 1, bounds=(0, 1), progress=False)
    assert samples.mean() == pytest.approx(3 / 5, abs=0.03)  # Beta(3, 2)
    assert samples.log_z == pytest.approx(-math.log(12), abs=0.05)


@pytest.mark.parametrize("after", [0, 50])
def test_an_exception_comes_back_as_itself(after):
    error, calls = LookupError("no such table"), []

    def energy(x):
        calls.append(np.asarray(x))
        if len(calls) > after:
            raise error
        return (calls[-1] ** 2).sum(1)

    with pytest.raises(LookupError) as raised:
        kelvin.sample(energy, 2, progress=False)
    assert raised.value is error


@pytest.mark.parametrize("term", [lambda x: np.random.normal(size=len(x)), lambda x: x.mean()])
def test_an_energy_that_is_no_function_of_the_state_is_refused(term):
    with pytest.raises(ValueError, match="for the same two states"):
        evaluator(lambda x: np.asarray(x).sum(1) + term(x))


def test_the_server_answers_only_with_its_token():
    with _server.serving(lambda x, _: (x.sum(1), 2 * x), 2, lambda task: task()) as variables:
        port, token = variables["KELVIN_ENERGY_SERVER"].split(":")
        with socket.create_connection(("127.0.0.1", port)) as stranger, socket.create_connection(("127.0.0.1", port)) as program:
            program.sendall(token.encode() + (1).to_bytes(8, "little") + np.array([1, 5], "<f8").tobytes())
            assert np.frombuffer(program.recv(24, socket.MSG_WAITALL), "<f8").tolist() == [6, 2, 10]
            stranger.sendall(b"x" * len(token))
            assert stranger.recv(1) == b""


def test_gradients_of_functions_that_cannot_be_exported():
    jax, torch = pytest.importorskip("jax"), pytest.importorskip("torch")
    from jax.experimental.ode import odeint

    def of_numpy(x):
        return np.exp(np.asarray(x)).sum(1)

    def series(x):
        return jax.lax.while_loop(lambda s: abs(s[1]).max() > 1e-12, lambda s: (s[0] + s[1], s[1] * x / s[2], s[2] + 1), (0 * x + 1, x, 2))

    x = np.random.default_rng(0).normal(size=(40, 2))
    for energy, differences in [
        (of_numpy, True),
        (lambda x: of_numpy(x.numpy()), True),
        (lambda x: jax.pure_callback(of_numpy, jax.ShapeDtypeStruct(x.shape[:1], x.dtype), x), True),
        (lambda x: torch.tensor(of_numpy(x.detach())), True),
        (lambda x: math.exp(x[0]) + math.exp(x[1]), True),
        (lambda x: x[0] ** 0 * math.exp(x[0]) + math.e ** x[1], True),
        (lambda x: series(x)[0].sum(), False),
        (lambda x: odeint(lambda u, _, rate: rate * u, np.ones(2), np.arange(2.0), x)[1].sum(), False),
        (lambda x: torch.linalg.eigvalsh(x.diag_embed()).exp().sum(1), False),
        (lambda x: x.exp().sum() if x[0] > 0 else (1 / (-x).exp()).sum(), False),
    ]:
        evaluate = evaluator(energy)
        energies, gradient = evaluate(x)
        assert evaluate.differences == differences
        np.testing.assert_allclose(energies, of_numpy(x), rtol=1e-5)
        np.testing.assert_allclose(gradient, np.exp(x), rtol=2e-3 if differences else 1e-5)


def test_a_loop_that_is_stopped_among_the_samples_is_a_disagreement():
    jax = pytest.importorskip("jax")

    def energy(x):
        return x[0] ** 2 / 2 + 0 * jax.lax.while_loop(lambda v: v > 0, lambda v: v - 0.1, x[0])

    with pytest.raises(kelvin.KelvinError, match="differs.*max_loop_iterations=1000"):
        kelvin.sample(energy, 1, max_loop_iterations=10, progress=False)
    assert kelvin.sample(energy, 1, bounds=(0, 0.5), max_loop_iterations=10, progress=False).verdict.startswith("mixes")


def test_a_function_of_one_state_is_exported():
    jax = pytest.importorskip("jax")
    samples = kelvin.sample(lambda x: jax.numpy.square(x[0]) / 2 + (x[1] - 3) ** 2 / 2, 2, progress=False)
    assert not samples.notes
    np.testing.assert_allclose(samples.mean(0), [0, 3], atol=0.15)


def test_a_numpyro_model_has_its_conjugate_posterior_and_evidence(tmp_path):
    numpyro = pytest.importorskip("numpyro")
    D = numpyro.distributions

    def model(successes, counts=None):
        rate = numpyro.sample("rate", D.Exponential(1.0))
        p = numpyro.sample("p", D.Uniform(0, 1))
        numpyro.sample("below", D.Uniform(0, rate))
        with numpyro.plate("rows", 2):
            numpyro.sample("shares", D.Dirichlet(np.array([2.0, 3, 5])))
        numpyro.deterministic("odds", p / (1 - p))
        numpyro.sample("successes", D.Binomial(10, p), obs=successes)
        numpyro.sample("counts", D.Poisson(rate), obs=counts)

    starts = {"rate": 2, "p": 0.5, "below": 1, "shares": [[0.2, 0.3, 0.5]] * 2}
    data = {"model_args": (7,), "model_kwargs": {"counts": np.array([2, 3])}}
    samples = pickle.loads(pickle.dumps(kelvin.sample(model, n=2000, starts=starts, out=tmp_path, progress=False, **data)))
    assert not samples.notes
    assert samples.names[:5] == ["rate", "p", "below", "shares[0,0]", "shares[0,1]"]
    assert [samples[name].mean() for name in ("rate", "p", "below")] == pytest.approx([6 / 3, 8 / 12, 1], rel=0.08)
    np.testing.assert_allclose(samples["shares"].mean(0), [[0.2, 0.3, 0.5]] * 2, atol=0.02)
    np.testing.assert_allclose(samples["odds"], samples["p"] / (1 - samples["p"]))
    assert samples.log_z == pytest.approx(math.log(1 / 11 * 120 / 3**6 / 12), abs=0.06)
    np.testing.assert_array_equal(np.load(tmp_path / "sites.npz")["shares"], samples["shares"])
    assert samples.trajectory.shape[2] == len(samples.names)


def test_a_numpyro_model_with_an_lkj_prior():
    numpyro = pytest.importorskip("numpyro")
    samples = kelvin.sample(lambda: numpyro.sample("L", numpyro.distributions.LKJCholesky(3, 2.0)), n=2000, progress=False)
    assert samples["L"][:, 1, 0].var() == pytest.approx(1 / 6, rel=0.15)  # 1 / (2η + d − 1)
    assert samples.log_z == pytest.approx(0, abs=0.05)


def test_numpyro_models_that_are_refused():
    numpyro = pytest.importorskip("numpyro")
    with pytest.raises(ValueError, match="site 'k': discrete and not observed"):
        kelvin.sample(lambda: numpyro.sample("k", numpyro.distributions.Poisson(0.5)))
    with pytest.raises(ValueError, match="subsample_size 5"):
        kelvin.sample(lambda: numpyro.plate("rows", 10, subsample_size=5))
    with pytest.raises(TypeError, match="give dim for an energy"):
        kelvin.sample(lambda x: x.sum(1))


def random_walk(y):
    from numpyro import distributions, sample
    from numpyro.contrib.control_flow import scan

    def step(previous, seen):
        z = sample("z", distributions.Normal(previous, 1.0))
        sample("y", distributions.Normal(z, 0.5), obs=seen)
        return z, None

    scan(step, 0.0, y)


@pytest.mark.parametrize("options", [{}, {"scale": 1.0}])
def test_a_numpyro_scan_has_the_posterior_of_a_random_walk(options):
    pytest.importorskip("numpyro")
    y = np.array([0.5, 1.5, 2.0, 3.5, 4.0, 5.5])
    prior = np.minimum.outer(np.arange(1, 7), np.arange(1, 7))
    marginal = prior + 0.25 * np.eye(6)
    samples = kelvin.sample(random_walk, model_args=(y,), progress=False, **options)
    np.testing.assert_allclose(samples["z"].mean(0), prior @ np.linalg.solve(marginal, y), atol=0.07)
    assert samples.log_z == pytest.approx(-(y @ np.linalg.solve(marginal, y) + np.linalg.slogdet(2 * np.pi * marginal)[1]) / 2, abs=0.06)


@pytest.mark.parametrize("reverse", [False, True])
def test_a_numpyro_scan_with_constrained_sites_and_a_random_param(reverse):
    jax, numpyro = pytest.importorskip("jax"), pytest.importorskip("numpyro")
    from numpyro.contrib.control_flow import scan

    D = numpyro.distributions

    def model():
        offset = numpyro.deterministic("offset", numpyro.param("w", lambda key: jax.random.normal(key)))
        numpyro.sample("near", D.Uniform(offset, offset + 1))

        def step(carry, end):
            numpyro.deterministic("share", numpyro.sample("u", D.Uniform(0, end)) / end)
            numpyro.sample("simplex", D.Dirichlet(np.array([2.0, 3, 5])))
            with numpyro.plate("pair", 2):
                numpyro.sample("rate", D.Gamma(5.0, 5 / end))
            return carry, None

        scan(step, 0.0, np.array([1.0, 10.0]), reverse=reverse)

    samples = kelvin.sample(model, progress=False)
    own = numpyro.infer.Predictive(model, num_samples=1)(jax.random.key(0))
    ends = np.asarray(own["u"] / own["share"], float).round()[0]  # The order of a reversed scan depends on NumPyro's version.
    assert sorted(ends) == [1, 10]
    np.testing.assert_allclose(samples["u"].mean(0), ends / 2, rtol=0.1)
    np.testing.assert_allclose(samples["share"], samples["u"] / ends)
    np.testing.assert_allclose(samples["rate"].mean(0), np.stack([ends, ends], 1), rtol=0.1)
    np.testing.assert_allclose(samples["simplex"].mean(0), [[0.2, 0.3, 0.5]] * 2, atol=0.03)
    assert (samples["near"] - samples["offset"]).mean() == pytest.approx(0.5, abs=0.05)
    assert samples.log_z == pytest.approx(0, abs=0.08)  # a prior alone


@pytest.mark.parametrize("fault, said", [("energy", "by NumPyro's initialize_model"), ("shape", "'z': ()")])
def test_a_fault_in_the_energy_of_a_numpyro_model_is_a_disagreement(monkeypatch, tmp_path, fault, said):
    pytest.importorskip("numpyro")
    energy, trace_at = _numpyro.Model.energy, _numpyro.Model._trace_at
    if fault == "energy":
        monkeypatch.setattr(_numpyro.Model, "energy", lambda self, _, x: energy(self, _, x) + 0.1)
    else:  # all steps share one value
        monkeypatch.setattr(_numpyro.Model, "_trace_at", lambda self, number: {"z": {**trace_at(self, number)["z"], "value": number}})
    with pytest.warns(kelvin.KelvinWarning, match=re.escape(said)):
        samples = kelvin.sample(random_walk, model_args=(np.arange(3.0),), scale=1.0, accept="wrong_energy", out=tmp_path, progress=False)
    assert samples.status == "wrong_energy" and "differs from your function" in (tmp_path / "report.html").read_text()
