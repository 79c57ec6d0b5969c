"""Potentials in internal coordinates. Whatever the user gives and gets stays Cartesian."""

import kelvin
import numpy as np
import pytest

jnp = pytest.importorskip("jax.numpy")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

RANDOM = np.random.default_rng(0)
FIRST = {"w": RANDOM.normal(size=(6, 32)).astype("float32"), "v": np.zeros(32, "float32")}
SHAPE = np.array([[0, 0, 0], [1.5, 0, 0], [2, 1.4, 0], [3, 1.6, 1.1]])
FRAMES = (SHAPE + RANDOM.normal(0, 0.04, (400, 4, 3)) + RANDOM.normal(0, 5, (400, 1, 3))).astype("float32")
KEYS = {
    "steps": 6,
    "progress": False,
    "backend": {"kind": "go"},
    "tempering": {"chains": 16, "split": 2},
    "evaluate": {"samples": 16, "scans": 2, "measure": 0, "figures": False},
}


def potential(p, x):
    """An MLP of all distances, of which nothing holds the atoms together."""
    first, second = np.triu_indices(4, 1)
    return jnp.logaddexp(0, jnp.sqrt(jnp.square(x[:, first] - x[:, second]).sum(2)) @ p["w"]) @ p["v"]


def test_every_interface_has_the_same_energy_in_any_orientation_and_beyond_the_wall(tmp_path):
    onnxruntime = pytest.importorskip("onnxruntime")
    run = kelvin.train(FRAMES, (potential, FIRST), weights=np.linspace(1, 2, len(FRAMES)), **KEYS)
    frames = FRAMES[:6] * np.array([1, 1, 1, 1.3, 1.5, 0.6], "float32")[:, None, None]
    want, slope = run.energy(frames, gradient=True)
    assert want[3:].min() > want[:3].max() + 20 and run.evaluation["subspace_dim"] == 9

    turned = frames @ np.linalg.qr(RANDOM.normal(size=(3, 3)))[0].astype("float32")
    np.testing.assert_allclose(run.energy(turned), want, rtol=1e-3, atol=1e-3)
    np.testing.assert_allclose(run.whole_energy((potential, FIRST))(jnp.asarray(frames)), want, rtol=1e-3, atol=1e-3)
    run.export(tmp_path / "model.onnx", gradient=True)
    energy, gradient = onnxruntime.InferenceSession(tmp_path / "model.onnx").run(["energy", "gradient"], {"x": frames})
    np.testing.assert_allclose(energy, want, rtol=1e-3, atol=1e-3)
    np.testing.assert_allclose(gradient, slope.reshape(gradient.shape), rtol=1e-2, atol=1e-2)

    samples = run.sample(64).reshape(-1, 4, 3)
    assert np.abs(samples.mean(1)).max() < 1e-4 and np.abs(np.linalg.norm(samples[:, 1] - samples[:, 0], axis=1) - 1.5).max() < 0.6


def test_replicas_give_the_same_bits():
    one, two = (kelvin.train(FRAMES, (potential, FIRST), replicas=n, **KEYS).load_into(FIRST) for n in (1, 2))
    np.testing.assert_array_equal(one["v"], two["v"])
    assert np.abs(one["v"]).max() > 0
