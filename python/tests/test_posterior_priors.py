"""Priors with their mass at a bound or without an integral, and options of a posterior together with others."""

import math

import kelvin
import numpy as np
import pytest

pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]


def log_beta(*concentrations):
    return sum(map(math.lgamma, concentrations)) - math.lgamma(sum(concentrations))


def test_mass_within_rounding_of_a_bound_is_kept():
    numpyro = pytest.importorskip("numpyro")
    D = numpyro.distributions

    def model():
        numpyro.sample("y", D.Binomial(20, numpyro.sample("p", D.Beta(0.1, 0.1))), obs=20)

    samples = kelvin.sample(model, progress=False)
    assert samples.log_z == pytest.approx(log_beta(20.1, 0.1) - log_beta(0.1, 0.1), abs=0.015)  # 0.036 are within rounding of 1
    assert samples["p"].max() < 1


def test_a_sparse_dirichlet_prior_has_its_evidence():
    numpyro = pytest.importorskip("numpyro")
    D, counts = numpyro.distributions, np.array([12, 7, 0, 0, 0])

    def model():
        numpyro.sample("y", D.Multinomial(19, numpyro.sample("p", D.Dirichlet(np.full(5, 0.02)))), obs=counts)

    samples = kelvin.sample(model, n=2000, progress=False)
    assert samples.log_z == pytest.approx(math.log(math.comb(19, 7)) + log_beta(*counts + 0.02) - log_beta(*[0.02] * 5), abs=0.05)
    # The empty categories can be exchanged, which the coordinates hide. Each is Beta(0.02, 19.08).
    below = 1e-30**0.02 / 0.02 / math.exp(log_beta(0.02, 19.08))
    np.testing.assert_allclose((samples["p"][:, 2:] < 1e-30).mean(0), below, atol=0.05)


@pytest.mark.parametrize("masked", [False, True])
def test_the_evidence_under_a_flat_prior_is_marked(masked, tmp_path):
    numpyro = pytest.importorskip("numpyro")
    D, y = numpyro.distributions, np.array([1.2, 0.4, 2.1, 1.7])

    def model():
        prior = D.Normal().mask(False) if masked else D.ImproperUniform(D.constraints.real, (), ())
        numpyro.sample("y", D.Normal(numpyro.sample("mu", prior), 1), obs=y)

    samples = kelvin.sample(model, out=tmp_path, progress=False)
    assert samples["mu"].mean() == pytest.approx(y.mean(), abs=0.06)
    assert [a["code"] for a in samples.advice if "mu" in a["problem"]] == ["flat_prior"]
    assert "arbitrary" in samples.verdict and "arbitrary" in (tmp_path / "report.html").read_text()


def test_a_model_with_an_interval_takes_a_kernel():
    numpyro = pytest.importorskip("numpyro")
    D = numpyro.distributions

    def model():
        numpyro.sample("y", D.Binomial(10, numpyro.sample("p", D.Uniform(0, 2)) / 2), obs=7)

    samples = kelvin.sample(model, sampler={"kind": "hmc"}, progress=False)
    assert samples["p"].mean() == pytest.approx(2 * 8 / 12, abs=0.04)
    assert samples.log_z == pytest.approx(-math.log(11), abs=0.05)


@pytest.mark.parametrize("library", ["jax", "torch", "numpy"])
def test_given_and_times_take_bounds_and_names(library):
    xp = pytest.importorskip("jax.numpy" if library == "jax" else library)
    square = (lambda x: np.asarray(x) ** 2) if library == "numpy" else xp.square

    # Given a = 2, b is normal around 1 with the variance 1/2, and c is half normal.
    samples = kelvin.sample(
        lambda x: (square(x[:, 1] - x[:, 0]) + square(x[:, 2])) / 2,
        3,
        times=[(lambda x: square(x[:, 1]), 0.5)],
        given={"a": 2, "c": (0, None)},
        names=["a", "b", "c"],
        bounds=(-9, 9),
        progress=False,
    )
    assert (samples["a"] == 2).all() and samples.trajectory.shape[2] == 3
    np.testing.assert_allclose(samples.mean(0), [2, 1, math.sqrt(2 / math.pi)], atol=0.09)
    assert samples.log_z == pytest.approx(-1 + math.log(math.pi / math.sqrt(2)), abs=0.07)


def test_given_values_that_are_refused():
    for given, said in [({"d": 1}, "'d', want a position"), ({0: 10}, "within the bounds"), ({0: 1, 1: 1}, "every coordinate")]:
        with pytest.raises(ValueError, match=said):
            kelvin.sample(lambda x: (x**2).sum(1), 2, given=given, bounds=(-9, 9))


def test_many_coordinates_in_float32_have_the_same_sampler():
    jnp = pytest.importorskip("jax.numpy")
    samples = kelvin.sample(lambda x: jnp.square(x - np.float32(3)).sum(1) / 2, 257, progress=False)
    assert "diverging" in samples.sample_stats
    assert samples.log_z == pytest.approx(257 / 2 * math.log(2 * math.pi), abs=0.1)
