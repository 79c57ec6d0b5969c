"""With model.blend, the blend of a network and its mixture is the model."""

import kelvin
import numpy as np
import pytest
from kelvin._exporter import run_files

jnp = pytest.importorskip("jax.numpy")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]


def network(p, x):
    return jnp.logaddexp(0, x @ p["w"] + p["b"]) @ p["v"]


def test_a_finished_run_becomes_its_blend(tmp_path):
    random = np.random.default_rng(1)
    first = {name: random.normal(0, 0.5, shape).astype("float32") for name, shape in {"w": (2, 32), "b": (32,), "v": (32,)}.items()}
    x = random.uniform(-1, 1, (1500, 2)).astype("float32")
    keys = {"steps": 600, "out": tmp_path / "run", "progress": False, "backend": {"kind": "go"}, "train": {"frames": 0}}
    keys["evaluate"] = {"samples": 64, "scans": 10, "measure": 20, "figures": False}
    alone = kelvin.train(x, (network, first), **keys)
    points = np.array([*x[:5], [2, 3]], "float32")  # The last is beyond the wall.
    of_network, weights, beta = alone.energy(points), alone.weights, alone.evaluation["blend"]["beta"]
    assert 0 < beta < 1
    assert alone.evaluate(model={"blend": True})["blend"]["in_use"]

    run = kelvin.train(x, (network, first), model={"blend": True}, resume=True, **keys)
    np.testing.assert_equal(run.weights, weights)
    q = {name.removeprefix("kelvin.blend."): array for name, array in run_files.stored_constants(run.folder).items()}
    density = np.zeros(len(points))
    for weight, mean, factor in zip(q["weights"], q["means"], q["factors"]):
        for share, width in zip(q["shares"], q["widths"]):
            root = width * (factor if factor.ndim == 2 else np.diag(factor))
            squares = (np.linalg.solve(root, (points - mean).T) ** 2).sum(0)
            density += weight * share * np.exp(-squares / 2) / (2 * np.pi * np.linalg.det(root))
    want = beta * of_network - (1 - beta) * np.log(density)
    np.testing.assert_allclose(run.energy(points), want, rtol=1e-4, atol=1e-4)
    np.testing.assert_allclose(run.whole_energy((network, first))(jnp.asarray(points)), want, rtol=1e-4, atol=1e-4)
    np.testing.assert_allclose(run.log_prob(points), -want - run.evaluation["log_z"], rtol=1e-4, atol=1e-4)
    with pytest.warns(kelvin.KelvinWarning, match="the network alone is not the model.*its blend"):
        run.load_into(first)
    with pytest.raises(kelvin.KelvinError, match="the chains of a loop sample the network"):
        kelvin.Chains((network, first), x, model={"blend": True})
