"""On the flat base, the trained network alone is the model."""

import kelvin
import numpy as np
import pytest
from kelvin._exporter import loading, run_files

jnp = pytest.importorskip("jax.numpy")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

X = np.random.default_rng(0).normal(size=(4000, 2)).astype("float32")
FIRST = np.full(2, 0.2, "float32")


def quadratic(p, x):
    return (p * x * x).sum(1) - 200


def train(x, energy=quadratic, steps=5, **keys):
    brief = {"samples": 16, "scans": 2, "measure": 0, "figures": False}
    return kelvin.train(x, (energy, FIRST), steps=steps, progress=False, evaluate=brief, backend={"kind": "go"}, **keys)


def base_of(run):
    return run_files.setting(run.folder, "model", "base")


def test_the_coefficients_are_those_of_the_data_whatever_constant_is_added():
    run = train(X, steps=1500)
    p = run.load_into(FIRST)
    np.testing.assert_allclose(p, 0.5, rtol=0.08)  # three standard errors
    np.testing.assert_allclose(run.energy(X[:9]), quadratic(p, X[:9]), atol=1e-3)
    far = np.array([[9, 0], [0, -20]], "float32")
    np.testing.assert_allclose(run.energy(far), quadratic(p, far), atol=1e-3)  # It confines itself, and so has no wall.
    np.testing.assert_allclose(run.whole_energy((quadratic, FIRST))(jnp.asarray(far)), run.energy(far), rtol=1e-4)


def test_a_formula_is_the_model_on_few_rows_too_and_load_into_refuses_another_base():
    assert base_of(train(X[:100])) == "flat"
    linear = train(X, lambda p, x: x @ p)
    with pytest.raises(ValueError, match="the network alone is not the model.*a Gaussian as its base.*whole_energy.*network_alone=True"):
        linear.load_into(FIRST)
    with pytest.raises(ValueError, match="the network alone is not the model"):
        loading.load_jax(FIRST, linear.folder)
    np.testing.assert_array_equal(linear.load_into(FIRST, network_alone=True), loading.load_jax(FIRST, linear.folder, network_alone=True))
    warm = train(X[:100], warm_start=linear)
    np.testing.assert_equal(run_files.stored_constants(warm.folder), run_files.stored_constants(linear.folder))


@pytest.mark.parametrize(("rows", "base"), [(4000, "flat"), (300, "student")])
def test_a_whitened_network_starts_and_ends_in_the_units_of_the_rows(rows, base):
    def network(p, x):
        return jnp.logaddexp(0, x @ p["w"] + p["b"]) @ p["v"]

    random = np.random.default_rng(1)
    shapes = {"w": (2, 8), "b": (8,), "v": (8,)}
    first = {name: random.normal(0, 0.1, shape).astype("float32") for name, shape in shapes.items()}
    x = X[:rows] @ np.array([[3, 3], [0, 0.04]], "float32") + 5
    keys = {"steps": 2, "optimizer": {"lr": 1e-8}, "model": {"blend": False}, "progress": False, "backend": {"kind": "go"}}
    keys["evaluate"] = {"samples": 16, "scans": 2, "measure": 0, "figures": False}
    run = kelvin.train(x, (network, first), **keys)
    assert base_of(run) == base
    np.testing.assert_allclose(run.load_into(first, network_alone=True)["w"], first["w"], atol=1e-5)
    points = np.array([*x[:3], [5, 7], [40, 40]], "float32")  # The last two are beyond the ellipsoid.
    np.testing.assert_allclose(run.whole_energy((network, first))(jnp.asarray(points)), run.energy(points), rtol=1e-3, atol=1e-3)
    warm = kelvin.train(x[:200], (network, first), warm_start=run, **keys)
    np.testing.assert_allclose(warm.energy(x[:3]), run.energy(x[:3]), atol=1e-3)
    with kelvin.Chains((network, run.load_into(first, network_alone=True)), x, backend={"kind": "go"}) as chains:
        assert np.isfinite(chains.step(first)).all()


def test_without_steps_a_distant_coefficient_arrives():
    run = train(X / np.float32(40**0.5), steps=None, train={"frames": 0})
    np.testing.assert_allclose(run.load_into(FIRST), 20, rtol=0.09)  # three standard errors
    assert "still_improving" not in run.evaluation.get("advice_codes", [])


def test_the_fields_of_bits_are_their_log_odds_and_warm_starts_keep_their_base():
    bits = (X > [0.5, -1]).astype("float32")
    keys = {"energy": lambda p, x: x @ p - 200, "read": {"states": "binary"}}
    many, few = train(bits, steps=400, **keys), train(bits[:100], **keys)
    np.testing.assert_allclose(many.load_into(FIRST), np.log(1 / bits.mean(0) - 1), atol=0.1)
    assert base_of(train(bits[:100], warm_start=many, **keys)) in ("flat", "none")  # both are uniform
    assert base_of(train(bits, warm_start=few, **keys)) == "sites"


def test_a_stopped_run_says_how_it_trains_on_and_its_minimum_is_found(tmp_path):
    pytest.importorskip("jax")
    rows = np.random.default_rng(0).normal(size=(100, 1))
    energy = (lambda centre, x: ((x - centre) ** 2).sum(1) / 2, np.full(1, 0.5, "float32"))
    keys = {"out": tmp_path / "run", "model": {"base": "flat"}, "optimizer": {"lr": 1e-7}, "backend": {"kind": "go"}}
    keys["evaluate"] = {"every": 2, "samples": 8, "scans": 2, "measure": 0, "figures": False}
    stopping = {"patience": 1, "keep_latest": True}
    with pytest.warns(kelvin.KelvinWarning, match='nothing is trained.*resume=True and train={"patience": 0}'):
        kelvin.train(rows, energy, steps=4, train=stopping, **keys)
        kelvin.train(rows, energy, steps=6, train=stopping, resume=True, **keys)
        run = kelvin.train(rows, energy, steps=6, train={"patience": 0}, resume=True, **keys)
    assert run.evaluation["step"] == 6
    np.testing.assert_allclose(run.sample(3, starts=rows[:3], sampler={"kind": "gradient_descent", "step_size": 0.5}), 0.5, atol=1e-4)
    with pytest.warns(kelvin.KelvinWarning, match="ended at a higher energy"):
        run.sample(3, sampler={"kind": "gradient_descent", "step_size": 3, "steps": 1})
