"""Tests the package with the program that computes, from KELVIN_TEST_PROGRAM: small trainings in pure Go."""

import importlib.util
import json
import os
import pathlib
import shutil
import subprocess
import sys
import threading
import time
import unittest.mock

import kelvin
import numpy as np
import pytest

REAL = os.environ.get("KELVIN_TEST_PROGRAM", "")
pytestmark = [
    pytest.mark.skipif(not REAL, reason="KELVIN_TEST_PROGRAM names no program"),
    pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning"),  # most trainings here are too short to be good
]
EXAMPLES = pathlib.Path(__file__).parents[2] / "examples/python"
SMALL = {
    "tempering": {"rungs": 3, "chains": 16},
    "backend": {"kind": "go"},
    "evaluate": {"samples": 64, "scans": 20, "measure": 20, "figures": False},
}


@pytest.fixture(autouse=True)
def program(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KELVIN_PROGRAM", os.path.abspath(REAL))


def rows():
    return np.random.default_rng(0).normal([1, -2], [0.5, 2], (400, 2))


def test_from_an_array_to_samples_and_likelihoods():
    x = rows()
    run = kelvin.train(x, steps=40, out="r", **SMALL)
    assert run.metrics["step"][-1] == 40 and run.evaluation["step"] == 40 and run.weights
    s = run.sample(64, seed=1)
    assert s.shape == (64, 2) and s.trajectory.shape[-1] == 2 and s.verdict
    energy, gradient = run.energy(x[:3], gradient=True)
    h = 1e-2
    up, down = run.energy(x[:3] + [h, 0]), run.energy(x[:3] - [h, 0])
    assert np.allclose((up - down) / (2 * h), gradient[:, 0], atol=0.02)  # single precision
    again = kelvin.open("r")
    assert np.array_equal(again.energy(x[:3]), energy)


def test_a_log_gets_each_validation_and_the_closing_lines(capsys):
    run = kelvin.train(rows(), steps=20, out="r", **{**SMALL, "evaluate": {**SMALL["evaluate"], "every": 10}})
    lines = capsys.readouterr().err.splitlines()
    for step, nll, baseline in zip(run.metrics["step"], run.metrics["test_nll"], run.metrics["baseline_nll"]):
        assert step == 0 or any(
            f"step {step:.0f}/20" in line and f"held-out NLL {nll:.3f}  baseline {baseline:.3f}" in line for line in lines
        )
    assert any(line.startswith("r: test NLL") for line in lines) and lines[-1].startswith("everything is in r;")
    kelvin.train(rows(), steps=2, progress=False, **SMALL)
    assert capsys.readouterr().err == ""


def test_a_copied_run_resumes():
    kelvin.train(rows(), steps=5, out="r", **SMALL)
    shutil.copytree("r", "copy")
    copy, original = (kelvin.train(rows(), steps=10, out=out, resume=True, **SMALL) for out in ("copy", "r"))
    assert copy.evaluation["step"] == 10 and np.array_equal(copy.energy(rows()), original.energy(rows()))


def test_samples_are_new_unless_they_have_a_seed():
    run = kelvin.train(rows(), steps=5, out="r", **SMALL)
    first, second, seeded, other = run.sample(32), run.sample(32), run.sample(32, seed=np.int64(7)), run.sample(32, seed=8)
    assert not np.isin(first, second).any() and not np.isin(seeded, other).any()
    assert np.array_equal(seeded, run.sample(32, seed=7)) and np.array_equal(seeded, kelvin.open("r").sample(32, seed=7))


def test_figures_need_no_ipython(monkeypatch):
    monkeypatch.setitem(sys.modules, "IPython", None)
    figure = kelvin.train(rows(), steps=20, out="r", **SMALL).plot()
    assert "<svg" in figure.data and figure._repr_svg_() == figure.data
    figure.save("my figure.png")
    assert pathlib.Path("my figure.png").read_bytes().startswith(b"\x89PNG")


def test_a_model_that_has_not_learnt_warns():
    x = rows()
    x[::2] += [8, 0]  # two clusters, which the Gaussian base does not have
    with pytest.warns(kelvin.KelvinWarning, match="explains the test rows better by") as warned:
        kelvin.train(x, {"base": "gaussian"}, steps=2, **SMALL)
    assert any("steps=" in str(warning.message) for warning in warned)


def test_a_discarded_network_warns():
    """The steps are too small to change an energy."""
    with pytest.warns(kelvin.KelvinWarning, match="the network was discarded.*the model is a normal distribution"):
        run = kelvin.train(rows(), steps=50, optimizer={"lr": 1e-20}, **SMALL)
    assert run.evaluation["kept_step"] == 0


def test_chains_that_do_not_mix_warn_and_their_advice_can_be_followed(monkeypatch):
    exported(monkeypatch, EXAMPLES.parents[1] / "pkg/models/testdata/python/TwoWells.onnx")
    measured = []
    monkeypatch.setattr("kelvin._progress.Progress.__call__", lambda _, event: measured.append(event.get("scans") or 0))
    with pytest.warns(kelvin.KelvinWarning, match=r"the samples are not reliable: .*scans=\d+"):
        kelvin.sample(object(), dim=2, n=8, scans=1, tempering={"rungs": 12, "chains": 8}, sampler={"kind": "hmc"})
    kelvin.sample(object(), dim=2, n=8, scans=3000, tempering={"rungs": 12, "chains": 8})
    assert max(measured) >= 3000


def test_python_samples_like_the_command(monkeypatch):
    file = EXAMPLES.parents[1] / "pkg/models/testdata/python/TwoWells.onnx"
    run = kelvin.train(rows(), steps=5, out="r", **SMALL)
    exported(monkeypatch, file)
    kelvin.sample(object(), 2, 10, seed=3, out="first")
    for s, flags in [
        (run.sample(50, seed=3), ["--run", "r"]),
        (run.sample(50, seed=3, given={0: 1.5}), ["--run", "r", "--given", "1=1.5"]),
        (kelvin.sample(object(), 2, 50, seed=3, out="first", resume=True, replicas=2), ["--model", file]),
    ]:
        command = [REAL, "sample", *flags, "--samples", "50", "--seed", "3", "--out", "x.npz", "--events", "-"]
        events = map(json.loads, subprocess.run(command, check=True, capture_output=True).stdout.splitlines())
        assert [event["status"] for event in events if event["event"] == "samples"] == [s.status]
        assert np.array_equal(np.load("x.npz")["x"], s)


def test_an_interrupted_training_comes_to_the_same_digest():
    x = rows()
    kelvin.train(x, steps=3000, out="whole", seed=3, **SMALL)

    def press():
        metrics = pathlib.Path("cut/metrics.jsonl")
        while not metrics.exists() or not metrics.read_text().count("\n"):
            time.sleep(0.01)
        import _thread

        _thread.interrupt_main()

    threading.Thread(target=press).start()
    with pytest.raises(KeyboardInterrupt, match="saved"):
        kelvin.train(x, steps=3000, out="cut", seed=3, **SMALL)
    kelvin.train(x, steps=3000, out="cut", seed=3, resume=True, **SMALL)
    digests = [json.loads(pathlib.Path(folder, "run.json").read_text())["digest"] for folder in ("whole", "cut")]
    assert digests[0] == digests[1]


def test_an_estimator_of_scikit_learn():
    pytest.importorskip("sklearn")
    from sklearn.base import clone
    from sklearn.model_selection import cross_val_score

    x = rows()
    m = kelvin.EnergyDensity(steps=10, sections=SMALL, random_state=1)
    exact = -np.log(2 * np.pi * 0.5 * 2) - 1  # for the Gaussian from which the rows come
    assert np.allclose(cross_val_score(m, x, cv=2), exact, atol=0.2)
    again = [clone(m).fit(x).score_samples(x[:5]) for _ in range(2)]
    assert np.array_equal(*again) and m.fit(x).sample(7).shape == (7, 2)


@pytest.mark.skipif(not os.environ.get("KELVIN_TEST_LONG"), reason="KELVIN_TEST_LONG=1 runs it: some 40 trainings")
def test_the_checks_of_scikit_learn():
    checks = pytest.importorskip("sklearn.utils.estimator_checks")
    checks.check_estimator(kelvin.EnergyDensity(steps=5, sections=SMALL))


def test_a_mistake_names_its_key():
    with pytest.raises(kelvin.KelvinError, match="rungs") as caught:
        kelvin.train(rows(), tempering={"rung": 4})
    assert caught.value.key == "tempering.rung" and caught.value.code == "invalid" and not os.path.exists("runs/model-1")


def exported(monkeypatch, file):
    """Replaces every energy by that of a file from PyTorch's exporter, so that training and sampling need no PyTorch."""
    monkeypatch.setattr("kelvin._models.export", lambda energy, example, folder, *_: {"kind": "onnx", "path": str(file)})


def test_an_exported_network_trains(monkeypatch):
    exported(monkeypatch, EXAMPLES / "energy.onnx")
    first = kelvin.train(rows(), object(), steps=1, out="r", **SMALL).weights
    run = kelvin.train(rows(), object(), steps=20, out="r", resume=True, **SMALL)
    assert run.metrics["step"][-1] == 20 and any(not np.array_equal(first[name], w) for name, w in run.weights.items())


def test_an_exported_posterior_has_its_log_z(monkeypatch):
    exported(monkeypatch, EXAMPLES.parents[1] / "pkg/models/testdata/python/TwoWells.onnx")
    s = kelvin.sample(object(), dim=2, n=2000, tempering={"rungs": 12})
    exact = np.log(np.pi / 40 + np.e * np.pi / 50)  # for two Gaussians with precisions 80 and 100, the second e times as heavy
    assert abs(s.log_z - exact) < 4 * s.log_z_error + 0.01, (s.log_z, s.log_z_error, exact, s.verdict)
    assert abs(np.mean(s[:, 0] < 0) - np.e * np.pi / 50 / np.exp(exact)) < 0.1


@pytest.fixture
def quick(monkeypatch):
    """Few steps, without drawing pictures."""
    monkeypatch.setitem(sys.modules, "matplotlib", unittest.mock.MagicMock())
    train = kelvin.train
    monkeypatch.setattr(kelvin, "train", lambda *a, **k: train(*a, **{**k, **SMALL, "steps": k["steps"] // 100}), raising=False)


def test_the_example_of_the_package_index_runs(quick):
    pytest.importorskip("sklearn")
    readme = (EXAMPLES.parents[1] / "python/README.md").read_text(encoding="utf-8")
    exec(readme.split("```python\n")[1].split("```")[0], found := {})
    assert found["run"].evaluation["step"] == 20


@pytest.mark.parametrize("name", ["density", "network", "posterior"])
def test_notebooks_run(name, quick):
    if name != "density":
        pytest.importorskip("torch")
    found = {}
    for cell in json.loads((EXAMPLES / f"{name}.ipynb").read_text(encoding="utf-8"))["cells"]:
        if cell["cell_type"] == "code":
            exec("".join(cell["source"]), found)
    assert found.get("run", found.get("s")) is not None


def test_images_get_the_path_noise_and_its_number_of_steps():
    images = np.random.default_rng(0).uniform(0, 255, (60, 8, 8))
    small = {**SMALL, "tempering": {"rungs": 3, "chains": 2}, "train": {"batch": 4}}
    run = kelvin.train(images, {"hidden": [4]}, out="r", **small)
    assert run.evaluation["step"] == 2400
    assert run.evaluation["nll_noise"] == pytest.approx(25.5, rel=0.01)
    denoised, raw, quick = run.sample(8, seed=1), run.sample(8, seed=1, raw=True), run.sample(8, quick=True)
    assert 0 <= denoised.min() and denoised.max() <= 255
    assert raw.min() < 0
    assert quick.verdict.startswith("approximate")


@pytest.mark.parametrize("library", ["torch", "jax"])
def test_an_energy_of_your_own_takes_the_noise_level(library):
    module = pytest.importorskip(library)
    if library == "jax":
        model = (lambda p, x, sigma: ((x - p["mean"]) ** 2).sum(-1) / (2 + 2 * sigma**2), {"mean": module.numpy.zeros(2)})
    else:
        pytest.importorskip("onnxscript")

        class Gaussian(module.nn.Module):
            def __init__(self):
                super().__init__()
                self.mean = module.nn.Parameter(module.zeros(2))

            def forward(self, x, sigma):
                return ((x - self.mean) ** 2).sum(-1) / (2 + 2 * sigma**2)

        model = Gaussian()
    x = np.random.default_rng(0).normal([1, -2], 1, (2000, 2))
    small = {**SMALL, "tempering": {"path": "noise", "rungs": 5}}
    run = kelvin.train(x, model, steps=300, out="r", optimizer={"lr": {"kind": "cosine", "start": 0.05, "end": 0}}, **small)
    _, gradient = run.energy(np.zeros((1, 2)), gradient=True)
    assert -gradient[0] == pytest.approx([1, -2], abs=0.2)


def test_a_frame_comes_back_as_a_frame_and_its_odd_row_is_found():
    pandas = pytest.importorskip("pandas")
    rng = np.random.default_rng(0)
    paid = rng.random(400) < 0.6
    tip = np.where(paid, rng.gamma(4, 0.5, 400).round(2), 0)
    frame = pandas.DataFrame({"riders": rng.integers(1, 5, 400), "pay": np.where(paid, "card", "cash"), "tip": tip})
    frame.loc[7, "tip"] = 90.0
    run = kelvin.train(frame, steps=10, read={"categories": ["*"]}, **SMALL)
    made = run.sample(500, seed=1, scans=1).to_frame()
    assert list(made) == list(frame) and made.riders.dtype == "int64" and set(made.pay) == {"card", "cash"}
    assert made.riders.between(1, 4).all() and made.tip.min() == 0 and abs((made.tip == 0).mean() - 0.4) < 0.1
    assert run.outlier_score(frame).argmax() == 7


def test_a_plain_function_of_jax_is_sampled():
    jnp = pytest.importorskip("jax.numpy")
    s = kelvin.sample(lambda x: 2 * jnp.sum(jnp.square(x - 3), 1), dim=2, n=640, scans=200)
    assert np.allclose(s.mean(0), 3, atol=0.1) and np.allclose(s.std(0), 0.5, atol=0.1)


@pytest.mark.parametrize("transform", ["auto", "none"])
def test_log_prob_is_in_the_units_of_scaled_data(transform):
    x = 100 * rows()
    run = kelvin.train(x, {"transform": transform}, steps=1, read={"standardise": True}, **SMALL)
    assert abs(run.log_prob(x).mean() + np.log(2 * np.pi * np.e * 50 * 200)) < 0.15  # the entropy; 400 rows have an error of 0.05


def test_a_posterior_with_all_that_is_known(tmp_path):
    jax, stats = pytest.importorskip("jax"), pytest.importorskip("scipy.stats")
    known = {"bounds": [(None, None), (0, None)], "starts": [2459000, 1], "prior": stats.uniform(0, 5), "names": ["t, in days", "rate"]}
    with jax.enable_x64():
        s = kelvin.sample(lambda x: 1250 * (x[:, 0] - 2459000.36) ** 2 + x[:, 1], 2, 2000, time=600, out=tmp_path / "p", **known)
    assert s.dtype == np.float64 and s.verdict.startswith("mixes: ") and s.search["modes"] == 1 and s.warnings == []
    assert np.allclose(s.mean(0), [2459000.36, 1], rtol=0, atol=[0.003, 0.15]) and abs(s[:, 0].std() - 0.02) < 0.002
    assert abs(s.log_z - np.log(0.02 * np.sqrt(2 * np.pi))) < 4 * s.log_z_error
    assert "t, in days" in (tmp_path / "p" / "report.html").read_text(encoding="utf-8") and (tmp_path / "p" / "samples.npz").exists()
    if importlib.util.find_spec("arviz"):
        data = s.to_arviz()
        assert list(data.posterior.data_vars) == known["names"]
        assert set(data.sample_stats.data_vars) == {"lp", "acceptance_rate", "step_size", "n_steps", "diverging"}


def test_python_floats_of_a_posterior_in_pytorch_keep_64_bits():
    torch, _ = pytest.importorskip("torch"), pytest.importorskip("onnxscript")
    day = 2459000.36  # float32 has 2459000.25 for it, and for day - 0.01

    def energy(x):
        t, y = x.double().unbind(1)
        near = (t - day) ** 2 + (day - 0.01 - t) ** 2 + (t - torch.full_like(t, day)) ** 2 + (t.clamp(min=day) - t) ** 2
        near = near + (t.masked_fill(y > 0.1, day) - t) ** 2 + (torch.where(y < 0.3, t, day) - t) ** 2 + (t / day - 1) ** 2 * day**2
        return (
            100.1 * near + torch.add(y**2, y.abs() ** 2.1, alpha=0.7) - torch.distributions.Normal(y, torch.ones_like(y)).log_prob(0.2 * y)
        )

    s = kelvin.sample(energy, 2, 500, starts=[day, 0])
    assert s.dtype == np.float64 and abs(s[:, 0].mean() - day) < 0.01
    assert np.allclose(s.energy, energy(torch.tensor(np.asarray(s))), rtol=0, atol=1e-6)


def test_a_prior_for_a_posterior_has_independent_coordinates():
    stats, torch = pytest.importorskip("scipy.stats"), pytest.importorskip("torch")
    for prior, means in [
        (stats.norm(3), [3, 3]),
        (stats.norm([3, 5]), [3, 5]),
        (stats.multivariate_normal([3, 5]), [3, 5]),
        ([stats.norm(3), stats.norm(5)], [3, 5]),
        (stats.Normal(mu=[3, 5]), [3, 5]),
        (torch.distributions.Normal(torch.tensor([3.0, 5.0]), 1), [3, 5]),
    ]:
        draws = kelvin._work._draws(prior, 2, seed=1)
        assert np.allclose(draws.mean(0), means, atol=0.1) and np.allclose(np.cov(draws.T), np.eye(2), atol=0.15), prior


def test_float32_that_is_too_coarse_and_an_improper_posterior_are_refused():
    pytest.importorskip("jax")
    with pytest.raises(kelvin.KelvinError, match='t has a standard deviation of .* jax_enable_x64.* accept="rounding"'):
        kelvin.sample(lambda x: 1250 * (x[:, 0] - 2459000.25) ** 2, 1, names=["t"])
    with pytest.raises(kelvin.KelvinError, match='does not fall off along b; do: give this parameter a prior.* accept="improper"'):
        kelvin.sample(lambda x: x[:, 0] ** 2, 2, names=["a", "b"])
    with pytest.warns(kelvin.KelvinWarning, match="improper: the density does not fall off along b; do: give this parameter a prior"):
        assert kelvin.sample(lambda x: x[:, 0] ** 2, 2, names=["a", "b"], accept="improper").log_z is None


def test_pytorch_in_float64_is_sampled_so():
    torch = pytest.importorskip("torch")
    date = torch.tensor([2459000.36], dtype=torch.float64)
    s = kelvin.sample(lambda x: 1250 * (x - date).square().sum(1), 1)
    assert s.dtype == np.float64 and abs(s.mean() - 2459000.36) < 0.004 and s.verdict.startswith("mixes: ")


def test_questions_about_a_frame_with_gaps():
    pandas = pytest.importorskip("pandas")
    rng = np.random.default_rng(0)
    large = rng.random(600) < 0.5
    weight = np.where(large, 9, 1) + 0.3 * rng.normal(size=600)
    frame = pandas.DataFrame(
        {"kind": np.where(large, "large", "small"), "weight": weight, "price": 2 * weight + 0.1 * rng.normal(size=600)}
    )
    frame = frame.mask(rng.random(frame.shape) < 0.1).dropna(how="all")
    run = kelvin.train(frame, steps=2, out="r", read={"categories": ["kind"]}, **SMALL)

    asked = pandas.DataFrame({"note": ["a", None], "price": [None, 18.0], "kind": ["small", None], "weight": [1.1, 9.0]}, index=[7, 3])
    filled = run.fill(asked, interval=0.9, draws=4)
    assert list(filled.x.columns) == list(asked.columns) and filled.x.loc[3, "kind"] == "large" and filled.x["note"].isna()[3]
    assert filled.x.loc[7, "price"] == pytest.approx(2.2, abs=0.1) and filled.x.loc[7, "weight"] == 1.1 and not filled.unreliable
    price = filled.names.index("price")
    assert filled.lower[0, price] < 2.2 < filled.upper[0, price] and filled.draws.shape == (2, 4, 4) and filled.filled.sum() == 3

    s = run.sample(200, given={"kind": "large"})
    assert set(s.to_frame()["kind"]) == {"large"} and np.exp(s.log_z) == pytest.approx(0.5, abs=0.07)
    sharper = run.sample(200, given={"kind": "large"}, times=[(run, 3)]).to_frame()
    assert sharper["weight"].std() == pytest.approx(0.15, abs=0.05)
    assert run.odd_cells(pandas.DataFrame({"kind": ["small"], "weight": [9.0], "price": [18.0]}))["expected"].tolist() == ["large"]


def test_labels_and_masks_of_an_array():
    x = rows()
    run = kelvin.train(x, labels=(x[:, 1] > -2).astype(int), steps=2, out="r", **SMALL)
    assert (run.sample(200, label=1)[:, 1] > -2).mean() > 0.9 and run.class_prob([[1, -5]])["0"][0] > 0.95
    filled = kelvin.fill(run, x[:3], mask=[True, False])
    assert np.array_equal(filled.x[:, 1], x[:3, 1]) and np.allclose(filled.x[:, 0], 1, atol=0.25)


def test_conditionals_and_products_of_jax_functions():
    pytest.importorskip("jax")

    def pair(x):  # the second coordinate is the first plus standard normal noise
        return x[:, 0] ** 2 / 2 + (x[:, 1] - x[:, 0]) ** 2 / 2

    s = kelvin.sample(pair, 2, 2000, given={0: 3.0}, times=[(lambda x: x[:, 1] ** 2, 0.5)])
    assert (s[:, 0] == 3).all() and s[:, 1].mean() == pytest.approx(1.5, abs=0.08) and s[:, 1].var() == pytest.approx(0.5, abs=0.08)
    assert abs(s.log_z - (-4.5 - 2.25 + np.log(np.pi) / 2)) < 4 * s.log_z_error + 1e-4
    assert kelvin.fill(pair, [[np.nan, 2.0]]).x[0, 0] == pytest.approx(1, abs=0.15)
