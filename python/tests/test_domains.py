"""Angles, bounds, subspaces and weighted rows of an own energy, against known densities."""

import pathlib
import re

import kelvin
import numpy as np
import pytest
from kelvin._exporter import run_files

jnp = pytest.importorskip("jax.numpy")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

RNG = np.random.default_rng(0)
TURN, FIRST, N = 2 * np.pi, np.ones(3, "float32"), 6000
# An angle around the seam, a positive number, and a free one.
MIXED = np.stack([RNG.vonmises(0, 2, N) % TURN, RNG.exponential(0.5, N), RNG.normal(0, 0.5, N)], 1).astype("float32")
DOMAIN = {"bounds": [(0, TURN), (0, None), (None, None)], "periodic": [0]}


def mixed(p, x):
    return -p[0] * jnp.cos(x[:, 0]) + p[1] * x[:, 1] + p[2] * x[:, 2] ** 2


def quadratic(p, x):
    return p.mean() * (x * x).sum(1)


def train(x, energy, steps=500, measure=300, progress=False, **keys):
    brief = {"samples": 512, "scans": 40, "measure": measure, "figures": False}
    usual = {"tempering": {"rungs": 3, "chains": 64}, "optimizer": {"ema": 0.98}, "train": {"frames": 0}, "backend": {"kind": "go"}}
    return kelvin.train(x, (energy, FIRST), steps=steps, progress=progress, evaluate=brief, **usual | keys)


@pytest.mark.parametrize("base", ["flat", "gaussian"])
def test_mixed_coordinates_have_their_density_in_every_answer(base):
    run = train(MIXED, mixed, model=DOMAIN | {"base": base})
    points = np.array([[0.3, 0.2, 0.1], [0.3 - TURN, 0.2, 0.1], [5, 1, -0.5], [1, -0.1, 0]], "float32")
    log_z = np.log(TURN * np.i0(2) / 2 * np.sqrt(np.pi / 2))
    got = run.log_prob(points)
    np.testing.assert_allclose(got[:3], -mixed([2, 2, 2], points[:3]) - log_z, atol=0.15 if base == "flat" else 0.3)
    assert got[3] == -np.inf
    np.testing.assert_allclose(run.whole_energy((mixed, FIRST))(jnp.asarray(points)), run.energy(points), atol=1e-4, rtol=1e-5)
    assert run.energy(points)[3] > 100
    samples = np.asarray(run.sample(500), float)
    assert samples[:, :2].min() >= 0 and samples[:, 0].max() <= TURN
    if base == "flat":
        learnt = np.asarray(run.load_into(FIRST))
        np.testing.assert_allclose(learnt, 2, rtol=0.08)  # four standard errors
        angle, positive = run.fill([[np.nan, np.nan, 0.0]]).x[0, :2]
        assert np.cos(angle) > 0.95  # The mean of the numbers would be π.
        assert positive == pytest.approx(1 / learnt[1], abs=0.1)


def test_centred_rows_are_modelled_within_their_plane(capsys):
    x = RNG.normal(0, 0.5, (N, 3))
    x = (x - x.mean(1, keepdims=True)).astype("float32")
    run = train(x, quadratic, read={"divide": 0.5}, progress=True)
    assert "a density within that subspace" in capsys.readouterr().err
    points = np.array([[2, -2, 0], [0, 0, 0.002]], "float32")
    assert run.energy(points)[0] < 100 < run.energy(points)[1]
    np.testing.assert_allclose(run.whole_energy((quadratic, FIRST))(points), run.energy(points), rtol=1e-3)
    assert run.evaluation["subspace_dim"] == 2 and not run.evaluation.get("data_findings")
    assert run.load_into(FIRST, network_alone=True).mean() == pytest.approx(0.5, rel=0.06)
    got = run.log_prob([[0.5, -0.5, 0], [0.5, 0.5, 0]])
    assert got[0] == pytest.approx(-1 - np.log(np.pi / 2), abs=0.1) and got[1] == -np.inf
    assert abs(run.evaluation["simple_estimates"][-1]["better"]) < 0.05  # The Gaussian of the plane is the same model.
    np.testing.assert_allclose(np.asarray(run.sample(100)).sum(1), 0, atol=1e-5)
    filled = run.fill([[0.4, 0.2, np.nan], [0.6, np.nan, np.nan]]).x
    np.testing.assert_allclose(filled, [[0.4, 0.2, -0.6], [0.6, -0.3, -0.3]], atol=0.08)
    assert run_files.setting(train(x, quadratic, 5, 0, model={"base": "gaussian"}).folder, "model", "subspace") is None


def test_weights_count_in_the_training_and_in_the_evaluation():
    x = RNG.normal(0, 1, (4 * N, 2)).astype("float32")
    run = train(x, quadratic, weights=np.exp(-1.5 * (x * x).sum(1)))  # The deviation becomes 0.5.
    assert run.load_into(FIRST).mean() == pytest.approx(2, rel=0.06)
    found = run.evaluation
    assert found["nll"] == pytest.approx(1 + np.log(np.pi / 2), abs=0.08)
    assert found["mmd2_p_value"] > 0.001 and found["detection_auroc"] < 0.58 and not found["poor_fit"]


def test_a_weighted_frame_equals_the_frame_without_its_weightless_rows():
    frame = pytest.importorskip("pandas").DataFrame({"size": MIXED[:90, 1], "kind": ["a", "b", "masked"] * 30})
    kept = frame.kind != "masked"
    keys = {"steps": 2, "progress": False, "read": {"categories": ["kind"]}, "evaluate": {"samples": 32, "figures": False}}
    weighted = kelvin.train(frame, weights=1e200 * kept, **keys)
    np.testing.assert_array_equal(weighted.energy(frame[kept]), kelvin.train(frame[kept], **keys).energy(frame[kept]))
    assert list(weighted.sample(5).to_frame().columns) == ["size", "kind"]


def test_a_thin_spread_is_no_subspace():
    def mlp(p, x):
        return jnp.tanh(x @ p).mean(1)

    x = np.stack([MIXED[:500, 2], MIXED[:500, 2] + 1e-3 * MIXED[:500, 1]], 1)
    keys = {"steps": 2, "progress": False, "backend": {"kind": "go"}, "evaluate": {"samples": 32, "figures": False}}
    run = kelvin.train(x, (mlp, np.full((2, 16), 0.1, "float32")), **keys)
    usual, negative = run.energy([[0, 0.0005], [0, -0.004]])
    assert not run.evaluation.get("subspace_dim") and negative > usual + 3


def test_a_periodic_energy_is_refused_and_bad_rows_by_their_number():
    with pytest.raises(kelvin.KelvinError, match=r'period of 6.28.*"periodic": \[0\].*accept="periodic"'):
        train(MIXED, mixed, 5, 0)
    with pytest.raises(kelvin.KelvinError, match='accept="periodic"'):
        kelvin.Chains((mixed, FIRST), MIXED)
    findings = train(MIXED, mixed, 5, 0, accept="periodic").evaluation["data_findings"]
    assert [f["key"] for f in findings] == ["periodic"] and "period of 6.28" in findings[0]["text"] and "[0]" in findings[0]["text"]
    outside, weights = MIXED.copy(), np.ones(N)
    outside[41, 1], weights[6] = -0.5, np.nan
    with pytest.raises(kelvin.KelvinError, match=r"row 42 has x\[1\] = -0.5"):
        train(outside, mixed, model=DOMAIN)
    with pytest.raises(kelvin.KelvinError, match="row 7"):
        train(MIXED, mixed, weights=weights)
    with pytest.raises(kelvin.KelvinError, match="want two finite ends"):
        train(MIXED, mixed, model=DOMAIN | {"periodic": True})


def test_chains_keep_to_the_domain():
    with kelvin.Chains((mixed, 2 * FIRST), MIXED, base="flat", model=DOMAIN, tempering={"rungs": 3}, backend={"kind": "go"}) as chains:
        x = np.concatenate([chains.step(2 * FIRST) for _ in range(150)][50:])
    assert x[:, :2].min() >= 0 and x[:, 0].max() <= TURN
    np.testing.assert_allclose([np.cos(x[:, 0]).mean(), x[:, 1].mean()], [0.698, 0.5], atol=0.04)  # I₁(2) / I₀(2)


def cosine(p, x):
    return -p.mean() * jnp.cos(x).sum(1)


def test_a_formula_ends_at_the_maximum_likelihood_after_all_steps():
    angles, grid = MIXED[:, :1], np.linspace(0, TURN, 1000, endpoint=False)
    keys = {"model": {"bounds": (0, TURN), "periodic": True}, "tempering": {"rungs": 2, "chains": 32}, "optimizer": {}}
    run = train(angles, cosine, steps=None, measure=20, read={"test_fraction": 0.01}, **keys)
    assert run.evaluation["step"] == run.evaluation["kept_step"] == 6600
    fitted = np.average(np.cos(grid), weights=np.exp(run.load_into(FIRST).mean() * np.cos(grid)))
    assert fitted == pytest.approx(np.cos(angles).mean(), abs=0.4 / np.sqrt(N))  # a standard error of the rows' mean


def test_score_matching_learns_angles_too():
    keys = {"model": {"bounds": (0, TURN), "periodic": True}, "loss": {"kind": "score_matching"}, "backend": {"kind": "go"}}
    run = kelvin.train(MIXED[:, :1], (cosine, FIRST), steps=500, progress=False, evaluate={"samples": 64, "figures": False}, **keys)
    assert run.load_into(FIRST).mean() == pytest.approx(2, rel=0.08)


def test_replicas_learn_the_weights_of_one():
    ladders = {"rungs": 3, "chains": 8, "split": 2}
    runs = [train(MIXED, mixed, 20, 0, model=DOMAIN, tempering=ladders, replicas=n) for n in (1, 2)]
    np.testing.assert_array_equal(*(run.load_into(FIRST) for run in runs))


def test_frames_of_a_potential_are_centred_wherever_they_are_scored(tmp_path):
    onnxruntime = pytest.importorskip("onnxruntime")

    def potential(p, x):
        distances = jnp.sqrt(jnp.square(x - jnp.roll(x, 1, 1)).sum(2))
        return jnp.logaddexp(0, distances @ p["w"]) @ p["v"] + jnp.square(distances).sum(1)

    random = np.random.default_rng(0)
    first = {"w": random.normal(size=(3, 32)).astype("float32"), "v": np.zeros(32, "float32")}
    frames = (random.normal(size=(300, 3, 3)) + random.normal(0, 50, (300, 1, 3))).astype("float32")
    keys = {
        "steps": 4,
        "progress": False,
        "backend": {"kind": "go"},
        "evaluate": {"samples": 16, "scans": 2, "measure": 0, "figures": False},
    }
    run = kelvin.train(frames, (potential, first), **keys)
    assert run.evaluation["subspace_dim"] == 6 and np.abs(run.sample(8).mean(1)).max() < 1e-4
    want, slope = run.energy(frames[:5] - frames[:5].mean(1, keepdims=True), gradient=True)
    np.testing.assert_allclose(run.energy(frames[:5]), want, atol=1e-3)
    np.testing.assert_allclose(run.whole_energy((potential, first))(jnp.asarray(frames[:5])), want, atol=1e-3)
    run.export(tmp_path / "model.onnx", gradient=True)
    energy, gradient = onnxruntime.InferenceSession(tmp_path / "model.onnx").run(["energy", "gradient"], {"x": frames[:5]})
    np.testing.assert_allclose(energy, want, atol=1e-3)
    np.testing.assert_allclose(gradient, slope.reshape(gradient.shape), atol=1e-3)


def test_the_barrier_of_stiff_bonds_chooses_the_rungs_and_a_drift_makes_no_blocks(tmp_path):
    def springs(p, x):
        return (5000 * p.mean() * (jnp.sqrt(jnp.square(x[:, 1:] - x[:, :-1]).sum(2)) - 1) ** 2).sum(1)

    random = np.random.default_rng(0)
    bonds = random.normal(size=(600, 7, 3))
    bonds *= random.normal(1, 0.01, (600, 7, 1)) / np.linalg.norm(bonds, axis=2, keepdims=True)
    frames = np.pad(bonds.cumsum(1), ((0, 0), (1, 0), (0, 0))) + random.normal(size=(600, 1, 3)).cumsum(0)
    brief = {"samples": 16, "scans": 2, "measure": 0, "figures": False, "every": 0}
    keys = {"steps": 600, "progress": False, "backend": {"kind": "go"}, "evaluate": brief, "train": {"frames": 0}}

    def fit(name, rungs=(), **more):
        ladder = {"chains": 6, "split": 3, **dict(rungs)}
        return kelvin.train(frames, (springs, FIRST), out=tmp_path / name, tempering=ladder, **keys | more)

    def stored(run, key):
        return int(re.search(rf"^  {key}: (\d+)", pathlib.Path(run.folder, "experiment.yaml").read_text(), re.M)[1])

    alone, shared = fit("alone"), fit("shared", replicas=3)
    assert stored(alone, "rungs") > 15 and stored(alone, "block_rows") == 1
    assert stored(fit("given", {"rungs": 5}), "rungs") == 5
    np.testing.assert_array_equal(alone.load_into(FIRST), shared.load_into(FIRST))
    assert stored(fit("alone", resume=True, steps=610), "rungs") == stored(shared, "rungs")
