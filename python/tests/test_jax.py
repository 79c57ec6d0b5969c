"""The special functions of the installed JAX, through export_jax and the program in KELVIN_TEST_PROGRAM: energies and gradients."""

import os
import subprocess

import numpy as np
import pytest
from kelvin import _models

REAL = os.environ.get("KELVIN_TEST_PROGRAM", "")
pytestmark = pytest.mark.skipif(not REAL, reason="KELVIN_TEST_PROGRAM names no program")
jax = pytest.importorskip("jax")

import scipy.special  # noqa: E402  JAX requires it
import scipy.stats  # noqa: E402
from jax.scipy import special, stats  # noqa: E402

POSITIVE = [0.01, 0.5, 1, 2, 3, 7.9, 8, 30]
REAL_LINE = [-30, -7.1, -7, -1.5, -1, 0, 0.3, 1, 4, 12]


def alike(f, points):
    """A case that is written in the same way for JAX and for SciPy, as f(special, stats, x)."""
    return lambda x: f(special, stats, x), lambda x: f(scipy.special, scipy.stats, x), points


def named(name, points):
    return getattr(special, name), getattr(scipy.special, name), points


CASES = {
    "gammaln": named("gammaln", [*POSITIVE, 1e4]),
    "digamma": named("digamma", [*POSITIVE, 1e4]),
    "ndtr": named("ndtr", REAL_LINE),
    "log_ndtr": named("log_ndtr", REAL_LINE),
    "erfc": named("erfc", [-7, -1, 0.3, 4]),
    "erfinv": named("erfinv", [-0.9, -0.3, 0.1, 0.9]),
    "ndtri": named("ndtri", [1e-20, 0.001, 0.3, 0.7, 0.999]),
    "betaln": alike(lambda special, _, x: special.betaln(x, 2.0), [*POSITIVE, 1e4]),
    "norm.logcdf": alike(lambda _, stats, x: stats.norm.logcdf(x), REAL_LINE),
    "t.logpdf": alike(lambda _, stats, x: stats.t.logpdf(x, 3.0), REAL_LINE),
    "t.logpdf by its degrees": alike(lambda _, stats, x: stats.t.logpdf(0.5, x), [0.5, 2, 4, 30]),
    "beta.logpdf": alike(lambda _, stats, x: stats.beta.logpdf(0.3, x, 2.5), [0.01, 0.5, 2, 7.9, 8, 30]),
    "a jitted function, row by row": (jax.vmap(jax.jit(lambda x: special.log_ndtr(x))), scipy.special.log_ndtr, REAL_LINE),
    "a derivative within the energy": (jax.vmap(jax.grad(special.ndtr)), scipy.stats.norm.pdf, [-3, -1, 0.3, 2]),
}
if jax.__version_info__ >= (0, 12):  # in earlier versions these have code of JAX that is not meant for such numbers, or for derivatives
    CASES |= {
        "gammaln of negative numbers": named("gammaln", [-20.25, -8.5, -0.75]),
        "digamma of negative numbers": named("digamma", [-20.25, -8.5, -0.75]),
        "gamma": named("gamma", [-2.5, -0.5, 0.5, 1, 2, 6]),
        "erfcx": named("erfcx", [-2, 0, 1, 4.9, 5, 100]),
        "ndtri in the middle": named("ndtri", [0.5]),
    }


@pytest.fixture(scope="module")
def computed(tmp_path_factory):
    """Energies and gradients by case. One export has all cases, each in a column; further columns select the one of a row."""
    folder, n = tmp_path_factory.mktemp("jax"), len(CASES)

    def energy(_, x):
        return sum(x[:, n + i] * f(x[:, i]) for i, (f, _, _) in enumerate(CASES.values()))

    case = np.array([i for i, (_, _, points) in enumerate(CASES.values()) for _ in points])
    x, rows = np.hstack([np.full((len(case), n), 0.25), np.eye(n)[case]]).astype("float32"), np.arange(len(case))
    x[rows, case] = [point for _, _, points in CASES.values() for point in points]
    np.save(folder / "x.npy", x)
    flags = ["--model", _models.export((energy, {}), x, str(folder))["path"], "--backend", "go", "--gradients", "--out", folder / "e.npz"]
    done = subprocess.run([REAL, "energies", folder / "x.npy", *flags], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    with np.load(folder / "e.npz") as found:
        return {name: (found["energy"][case == i], -found["score"][case == i, i]) for i, name in enumerate(CASES)}


@pytest.mark.parametrize("name", CASES)
def test_special_functions_agree_with_scipy(name, computed):
    _, f, points = CASES[name]
    x = np.float32(points).astype("float64")
    h = 1e-6 * np.where(x == 0, 1, np.abs(x))
    energy, gradient = computed[name]
    # log Γ(x) is a difference of numbers near 20 for x below 8, which float32 rounds by 1e-6 each.
    np.testing.assert_allclose(energy, f(x), rtol=2e-5, atol=2e-5)
    if jax.__version_info__ < (0, 12) and np.isnan(gradient).any():
        pytest.xfail("JAX 0.10 inlines code for lgamma and erfc whose derivative is NaN at whole numbers and at 0")
    np.testing.assert_allclose(gradient, (f(x + h) - f(x - h)) / (2 * h), rtol=2e-4, atol=2e-5)


def test_an_export_leaves_jax_as_it_was(tmp_path):
    f = jax.jit(special.log_ndtr)
    before = str(jax.make_jaxpr(f)(1.0))
    _models.export((lambda _, x: x[:, 0] + f(1.0), {}), np.ones((2, 1)), str(tmp_path))
    assert "bitcast_convert" not in (tmp_path / "energy.mlir").read_text() and str(jax.make_jaxpr(f)(1.0)) == before
