"""An energy of x alone on images, through the real program: on noise levels by default, and with the short-run recipe."""

import os
import pathlib
import warnings

import kelvin
import numpy as np
import pytest
from kelvin._exporter import loading, run_files

torch = pytest.importorskip("torch")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

QUICK = {"progress": False, "backend": {"kind": "go"}, "evaluate": {"samples": 8, "scans": 2, "measure": 0, "figures": False}}
LEVELS = {**QUICK, "train": {"batch": 8}, "tempering": {"rungs": 3, "chains": 2, "split": 2}}


def bars(n, *shape):
    """Images of 8 × 8 bytes with a bright row."""
    random = np.random.default_rng(0)
    images = np.zeros((n, 8, 8), "float32")
    images[np.arange(n), random.integers(8, size=n)] = random.uniform(200, 255, (n, 8))
    return images.reshape(n, *shape)


def network():
    torch.manual_seed(0)
    return torch.nn.Sequential(torch.nn.Conv2d(1, 2, 3, 2), torch.nn.SiLU(), torch.nn.Flatten(), torch.nn.Linear(18, 1))


def setting(run, section, key):
    return run_files.setting(run.folder, section, key)


@pytest.fixture(scope="module")
def run(real_program):
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        return kelvin.train(bars(100, 1, 8, 8), network(), steps=24, out="levels", **LEVELS)


def test_the_network_is_put_on_noise_levels_and_the_report_says_so(run):
    assert (setting(run, "tempering", "path"), setting(run, "tempering", "covariance")) == ("noise", "separable")
    assert "corrects the Gaussian of the data" in pathlib.Path(run.folder, "report.html").read_text(encoding="utf-8")
    assert not os.path.exists(os.path.join(run.folder, "disagreement.txt"))
    assert run.weights.keys() == network().state_dict().keys()
    samples = run.sample(4, scans=1)
    assert samples.shape == (4, 64) and 0 <= samples.min() and samples.max() <= 255


def test_the_whole_energy_is_that_of_the_run(run):
    x = bars(5, 1, 8, 8) + np.random.default_rng(1).normal(0, 25, (5, 1, 8, 8))
    want, slope = run.energy(x, gradient=True)
    points = torch.tensor(x, requires_grad=True)
    for whole in run.whole_energy(network()), loading.energy(network(), run.folder):
        got = whole(points)
        np.testing.assert_allclose(got.detach(), want, rtol=1e-4)
        np.testing.assert_allclose(torch.autograd.grad(got.sum(), points)[0], slope.reshape(x.shape), rtol=1e-2, atol=1e-4)


def test_gaps_are_filled(run):
    x = bars(2, 1, 8, 8)
    x[:, :, :, 4:] = np.nan
    filled = run.fill(x).x
    assert np.isfinite(filled).all()
    np.testing.assert_allclose(filled[..., :4], x[..., :4], atol=1e-3)


def test_a_warm_start_keeps_the_added_weights(run):
    x = bars(100, 1, 8, 8)
    again = kelvin.train(x[:60], run.load_into(network(), network_alone=True), steps=1, optimizer={"lr": 1e-12}, out="warm", **LEVELS)
    np.testing.assert_allclose(again.energy(x[:5]), run.energy(x[:5]), rtol=1e-5)


def test_a_resumed_run_on_replicas_has_the_same_weights(run):
    x = bars(100, 1, 8, 8)
    kelvin.train(x, network(), steps=24, out="stopped", callback=lambda metrics: metrics["step"] >= 20, **LEVELS)
    resumed = kelvin.train(x, network(), steps=24, out="stopped", resume=True, replicas=2, **LEVELS)
    np.testing.assert_array_equal(resumed.energy(x[:5]), run.energy(x[:5]))


def test_a_named_path_is_kept_also_by_a_warm_start():
    x, keys = bars(100, 1, 8, 8), {**QUICK, "steps": 2, "train": {"batch": 4}}
    plain = kelvin.train(x, network(), out="plain", tempering={"path": "linear"}, **keys)
    warm = kelvin.train(x, network(), out="plain-warm", warm_start=plain, **keys)
    assert setting(plain, "tempering", "path") == setting(warm, "tempering", "path") == "linear"
    assert kelvin.train(x, network(), out="plain", resume=True, **{**keys, "steps": 4}).evaluation["step"] == 4
    assert setting(plain, "tempering", "path") == "linear"


def test_a_function_of_jax_with_channels_last():
    jax = pytest.importorskip("jax")
    x = bars(400, 8, 8, 1) / 127.5 - 1
    model = (lambda params, x: jax.numpy.tanh(x.reshape(-1, 64) @ params["w"]).sum(1), {"w": np.full((64, 2), 0.01, "float32")})
    run = kelvin.train(x, model, steps=12, out="jax", **LEVELS)
    assert setting(run, "tempering", "covariance") == "full"
    np.testing.assert_allclose(run.whole_energy(model)(x[:5]), run.energy(x[:5]), rtol=1e-4, atol=1e-2)


def test_the_short_run_recipe_is_one_setting():
    x, keys = bars(100, 1, 8, 8), {**QUICK, "evaluate": {"samples": 8, "figures": False}, "tempering": {"split": 2}}
    run = kelvin.train(x, network(), loss={"kind": "short_run"}, steps=4, out="short", **keys)
    found = run.evaluation
    assert found["nll"] is None and "not in equilibrium" in found["nll_note"] and not found.get("verdict")
    assert "replay buffer" in found["explorer"]
    for samples in run.sample(8), run.sample(8, replicas=2), run.sample(8, starts="reference"):
        assert 0 <= samples.min() and samples.max() <= 255
    with pytest.raises(kelvin.KelvinError):
        run.log_prob(x[:2])
