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
    layout = {"w": (10, (2, 32)), "b": (10, (32,)), "v": (0.1, (32,))}  # Sharp units can learn the edges, and so add to the mixture.
    first = {name: random.normal(0, scale, shape).astype("float32") for name, (scale, shape) in layout.items()}
    x = random.uniform(-1, 1, (1500, 2)).astype("float32")
    keys = {"steps": 600, "out": tmp_path / "run", "progress": False, "backend": {"kind": "go"}, "train": {"frames": 0}}
    keys["evaluate"] = {"samples": 64, "scans": 10, "measure": 20, "figures": False}
    alone = kelvin.train(x, (network, first), **keys)
    points = np.array([*x[:5], [1.05, 1.05]], "float32")  # The last is just beyond the wall.
    of_network, weights, beta = alone.energy(points), alone.weights, alone.evaluation["blend"]["beta"]
    assert 0 < beta < 1
    assert alone.evaluate(model={"blend": True})["blend"]["in_use"]

    run = kelvin.train(x, (network, first), model={"blend": True}, resume=True, **keys)
    np.testing.assert_equal(run.weights, weights)
    numbers = run_files.stored_constants(run.folder)["kelvin.blend.student"].astype(float)
    count = int(numbers[0])
    log_weights, degrees, means, triangles = np.split(numbers[4:], [count, 2 * count, 4 * count])
    density = np.zeros(len(points))
    for log_weight, df, mean, (a, b, c) in zip(log_weights, degrees, means.reshape(-1, 2), triangles.reshape(-1, 3)):
        squares = (((points - mean) @ np.array([[a, b], [0, c]])) ** 2).sum(1)
        density += np.exp(log_weight) * a * c / (2 * np.pi) * (1 + squares / df) ** (-df / 2 - 1)
    want = beta * of_network - (1 - beta) * np.log(density)
    np.testing.assert_allclose(run.energy(points), want, rtol=1e-4, atol=1e-4)
    np.testing.assert_allclose(run.whole_energy((network, first))(jnp.asarray(points)), want, rtol=1e-4, atol=1e-4)
    np.testing.assert_allclose(run.log_prob(points), -want - run.evaluation["log_z"], rtol=1e-4, atol=1e-4)
    with pytest.raises(ValueError, match="the network alone is not the model.*its blend"):
        run.load_into(first)
    with pytest.raises(kelvin.KelvinError, match="the chains of a loop sample the network"):
        kelvin.Chains((network, first), x, model={"blend": True})


def test_few_rows_with_a_derived_column_get_a_normalised_blend():
    random = np.random.default_rng(2)
    first = {name: random.normal(0, 0.5, shape).astype("float32") for name, shape in {"w": (3, 32), "b": (32,), "v": (32,)}.items()}
    embed = np.array([[1, 0, 1], [0, 1, 1]], "float32")
    x = random.uniform(-1, 1, (400, 2)).astype("float32") @ embed
    run = kelvin.train(x, (network, first), steps=200, progress=False, backend={"kind": "go"}, evaluate={"samples": 200, "figures": False})
    assert run.evaluation["blend"]["in_use"] and run.evaluation["verdict"].startswith("mixes: importance sampling")
    side, cell = np.linspace(-4, 4, 161, retstep=True)
    grid = np.stack(np.meshgrid(side, side), 2).reshape(-1, 2).astype("float32") @ embed
    assert np.exp(run.log_prob(grid)).sum() * cell**2 * np.sqrt(3) == pytest.approx(1, abs=0.05)
    np.testing.assert_allclose(run.whole_energy((network, first))(jnp.asarray(x[:5])), run.energy(x[:5]), rtol=1e-4, atol=1e-4)
    samples = run.sample(500)
    np.testing.assert_allclose(samples[:, 0] + samples[:, 1], samples[:, 2], atol=1e-5)
    assert samples[:, 0].std() == pytest.approx(3**-0.5, abs=0.1)


def test_a_correction_is_normalised_and_exported(tmp_path):
    random = np.random.default_rng(1)
    layout = {"w": (10, (2, 32)), "b": (10, (32,)), "v": (0.1, (32,))}
    first = {name: random.normal(0, scale, shape).astype("float32") for name, (scale, shape) in layout.items()}
    x = random.uniform(-1, 1, (1500, 2)).astype("float32")
    run = kelvin.train(
        x, (network, first), loss={"kind": "logistic_cd"}, steps=600, progress=False, backend={"kind": "go"}, evaluate={"figures": False}
    )
    assert run.evaluation["blend"]["beta"] > 0 and run.evaluation["gain"] > 0
    side, cell = np.linspace(-3, 3, 241, retstep=True)
    grid = np.stack(np.meshgrid(side, side), 2).reshape(-1, 2).astype("float32")
    density = np.exp(run.log_prob(grid)) * cell**2
    assert density.sum() == pytest.approx(1, abs=0.02)
    assert np.mean(run.sample(4000) ** 2) == pytest.approx(density @ (grid**2).mean(1), abs=0.015)
    points = np.array([*x[:5], [1.05, 1.05], [30, -30]], "float32")  # The last two are beyond the wall.
    np.testing.assert_allclose(run.whole_energy((network, first))(jnp.asarray(points)), run.energy(points), rtol=1e-4, atol=1e-4)

    # A gap has the conditional mean of the same density.
    line = np.stack([np.full_like(side, 0.9), side], 1).astype("float32")
    chances = np.exp(run.log_prob(line))
    filled = run.fill(np.array([[0.9, np.nan]], "float32"), draws=2000).draws[0, :, 1]
    assert np.mean(filled**2) == pytest.approx(chances @ side**2 / chances.sum(), abs=0.03)
