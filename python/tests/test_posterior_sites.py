"""Discrete and circular sites of NumPyro, models of PyMC, and what ArviZ gets of both."""

import gc
import math
import pickle

import kelvin
import numpy as np
import pytest

stats, special = pytest.importorskip("scipy.stats"), pytest.importorskip("scipy.special")

pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]

DIRECTIONS = np.array([3.0, -3.1, 2.8, -2.9, 3.1])


def check_the_angle(samples):
    angles = np.arange(-np.pi, np.pi, 1e-3)
    log_joint = stats.vonmises.logpdf(angles, 0.5) + stats.vonmises.logpdf(DIRECTIONS[:, None], 4, angles).sum(0)
    assert samples.log_z == pytest.approx(special.logsumexp(log_joint) + math.log(1e-3), abs=0.03)
    assert (samples["angle"] > 0).mean() == pytest.approx(special.softmax(log_joint)[angles > 0].sum(), abs=0.06)
    assert np.abs(samples["angle"]).max() <= np.pi and samples.search["modes"] == 1


@pytest.mark.parametrize("reparam", [False, True])
def test_a_numpyro_angle_near_the_seam(reparam):
    numpyro = pytest.importorskip("numpyro")
    D = numpyro.distributions

    def model():
        numpyro.sample("y", D.VonMises(numpyro.sample("angle", D.VonMises(0, 0.5)), 4), obs=DIRECTIONS)

    config = {"angle": numpyro.infer.reparam.CircularReparam()} if reparam else {}
    samples = kelvin.sample(numpyro.handlers.reparam(model, config), starts={"angle": -3.0}, progress=False)
    check_the_angle(samples)
    assert list(samples.to_arviz().log_likelihood) == ["y"]


def test_a_numpyro_mixture_is_enumerated():
    numpyro, _ = pytest.importorskip("numpyro"), pytest.importorskip("funsor")
    D, y = numpyro.distributions, np.array([-0.3, 0.4, 1.6, 3.1, 4.2, 9.0])

    def model():
        mean = numpyro.sample("mean", D.Normal(4, 1))
        with numpyro.plate("row", len(y)):
            centre = numpyro.deterministic("centre", mean * numpyro.sample("z", D.Bernoulli(0.3)))
            numpyro.sample("y", D.Normal(centre, 1), obs=y)

    def parts(mean):  # [2, ..., row]
        return np.broadcast_arrays(math.log(0.7) + stats.norm.logpdf(y), math.log(0.3) + stats.norm.logpdf(y, mean[..., None]))

    means = np.arange(-2, 10, 1e-3)
    log_joint = stats.norm.logpdf(means, 4) + np.logaddexp(*parts(means)).sum(1)
    samples = kelvin.sample(model, n=2000, progress=False)
    assert not samples.notes and samples.log_z == pytest.approx(special.logsumexp(log_joint) + math.log(1e-3), abs=0.03)
    np.testing.assert_allclose(samples["z"].mean(0), special.softmax(log_joint) @ special.softmax(parts(means), 0)[1], atol=0.04)
    np.testing.assert_allclose(samples["centre"], samples["z"] * samples["mean"][:, None])
    data = samples.to_arviz()
    np.testing.assert_allclose(data.log_likelihood["y"], np.logaddexp(*parts(data.posterior["mean"].values)), atol=1e-6)


def test_a_numpyro_hidden_markov_model_is_enumerated():
    numpyro, _ = pytest.importorskip("numpyro"), pytest.importorskip("funsor")
    from jax.numpy import asarray
    from numpyro.contrib.control_flow import scan

    D, y, moves = numpyro.distributions, np.array([0.1, -0.4, 2.2, 1.7, 2.4, 0.3]), np.array([[0.8, 0.2], [0.3, 0.7]])

    def model():
        mean = numpyro.sample("mean", D.Normal(2, 1))
        numpyro.deterministic("twice", 2 * mean)

        def step(state, seen):
            state = numpyro.sample("state", D.Categorical(asarray(moves)[state]))
            numpyro.sample("y", D.Normal(mean * state, 0.5), obs=seen)
            return state, None

        scan(step, 0, y)

    means = np.arange(-4, 8, 1e-3)
    forward = stats.norm.pdf(means, 2)[:, None] * [1, 0]
    for seen in y:
        forward = forward @ moves * stats.norm.pdf(seen, means[:, None] * [0, 1], 0.5)
    samples = kelvin.sample(model, progress=False)
    assert samples.log_z == pytest.approx(math.log(forward.sum() * 1e-3), abs=0.03)
    assert samples["twice"].mean() == pytest.approx(2 * means @ forward.sum(1) / forward.sum(), abs=0.08)
    assert "state" in samples.to_dict() or "lack state" in samples.notes[0]


def check_leave_one_out(data, y):
    """y are normal with a deviation of 1 around a mean whose prior is N(0, 2²)."""
    arviz = pytest.importorskip("arviz")
    variance = 1 / (1 / 4 + len(y) - 1)
    exact = stats.norm.logpdf(y, variance * (y.sum() - y), math.sqrt(1 + variance)).sum()
    found = arviz.loo(data)
    assert (found.elpd if hasattr(found, "elpd") else found.elpd_loo) == pytest.approx(exact, abs=0.2)
    assert data.log_likelihood["y"].dims == ("chain", "draw", "school") and data.observed_data["y"].dims == ("school",)
    np.testing.assert_array_equal(data.observed_data["y"], y)


def test_arviz_gets_the_data_and_the_plates_of_a_numpyro_model(request):
    numpyro = pytest.importorskip("numpyro")
    gc.disable()  # the call in float32 below must not depend on when the collector happens to run
    request.addfinalizer(gc.enable)
    D, y = numpyro.distributions, np.array([1.2, 0.4, 2.1, 1.7, 0.9, -0.2, 1.1, 1.5])
    now, ones = {"y": y}, np.ones(8)

    def model():
        mean = numpyro.sample("mean", D.Normal(0, 2))
        with numpyro.plate("school", 8):
            numpyro.deterministic("twice", 2 * numpyro.sample("pair", D.Normal().expand([2]).to_event(1)))
            numpyro.sample("y", D.Normal(mean, ones), obs=now["y"])

    samples = kelvin.sample(model, progress=False)
    own = numpyro.infer.log_likelihood(model, samples.to_dict())["y"]  # in float32, with the arrays that Kelvin has traced in float64
    np.testing.assert_allclose(own, stats.norm.logpdf(y, samples["mean"][:, None]), rtol=1e-4)
    now["y"] = y + 5  # as the next cell of a notebook does
    for data in (samples.to_arviz(), pickle.loads(pickle.dumps(samples.copy())).to_arviz()):
        check_leave_one_out(data, y)
        assert data.posterior["pair"].dims[2:] == ("school", "pair_dim_1") and data.posterior["twice"].dims[2] == "school"
        assert float(data.posterior_predictive["y"].std()) == pytest.approx(math.sqrt(1 + 1 / 8.25), abs=0.04)


def test_a_pymc_model_has_its_conjugate_evidence():
    pm = pytest.importorskip("pymc")
    y = np.array([1.2, 0.4, 2.1, 1.7, 0.9])
    with pm.Model() as model:
        v = pm.InverseGamma("v", 3, 2)
        pm.Normal("y", pm.Normal("mu", 0, 2 * v**0.5), v**0.5, observed=y)
    samples = kelvin.sample(model, progress=False)
    assert not samples.notes and samples.names == ["v", "mu"]
    assert samples.log_z == pytest.approx(stats.multivariate_t(np.zeros(5), 2 / 3 * (np.eye(5) + 4), df=6).logpdf(y), abs=0.03)
    assert samples["mu"].mean() == pytest.approx(y.sum() / 5.25, abs=0.06)


def test_a_pymc_model_with_intervals_a_simplex_and_dims():
    pm = pytest.importorskip("pymc")
    y = np.array([1.2, 0.4, 2.1, 1.7, 0.9, -0.2, 1.1, 1.5])
    with pm.Model(coords={"school": list("abcdefgh")}) as model:
        pm.Normal("y", pm.Normal("mean", 0, 2), 1, observed=pm.Data("seen", y, dims="school"), dims="school")
        end = pm.Uniform("end", [1, 10], [3, 30])
        pm.Deterministic("share", pm.Uniform("below", 0, end[0]) / end[0])
        pm.Dirichlet("shares", np.array([2.0, 3, 5]))
        pm.Beta("p", 2, 6)
    starts = {"mean": 1, "end": [2, 20], "below": 1, "shares": [0.2, 0.3, 0.5], "p": 0.2}
    samples = kelvin.sample(model, n=2000, starts=starts, progress=False)
    assert samples.log_z == pytest.approx(stats.multivariate_normal(np.zeros(8), np.eye(8) + 4).logpdf(y), abs=0.05)
    means = np.hstack([samples[name].mean(0) for name in ("end", "share", "shares", "p")])
    np.testing.assert_allclose(means, [2, 20, 0.5, 0.2, 0.3, 0.5, 0.25], rtol=0.07)
    check_leave_one_out(samples.to_arviz(), y)
    assert samples.to_arviz().observed_data["school"].values.tolist() == list("abcdefgh")


def test_a_pymc_angle_near_the_seam():
    pm = pytest.importorskip("pymc")
    with pm.Model() as model:
        pm.VonMises("y", pm.VonMises("angle", 0, 0.5), 4, observed=DIRECTIONS)
    check_the_angle(kelvin.sample(model, progress=False))


def test_invalid_parameters_of_a_pymc_model_have_no_mass():
    pm = pytest.importorskip("pymc")
    with pm.Model() as model:
        pm.Bernoulli("y", pm.Normal("p", 1, 1), observed=1)  # JAX alone would allow p above 1
    samples = kelvin.sample(model, progress=False)
    assert samples["p"].max() <= 1
    with model:
        pm.Poisson("k", 3)
    with pytest.raises(ValueError, match="variable 'k': discrete and not observed"):
        kelvin.sample(model)


@pytest.fixture(autouse=True)
def keep_the_precision_of_jax():
    """PyTensor switches 64 bits on when it first translates to JAX, which would change the other tests."""
    jax = pytest.importorskip("jax")
    before = jax.config.jax_enable_x64
    yield
    jax.config.update("jax_enable_x64", before)


def test_the_evidence_under_an_ordered_prior_of_pymc_is_marked():
    pm = pytest.importorskip("pymc")
    with pm.Model() as model:
        pm.Normal("mu", 0, 5, shape=2, transform=pm.distributions.transforms.ordered, initval=[0.0, 1.0])
        pm.HalfNormal("sigma")
    samples = kelvin.sample(model, progress=False)
    assert samples.log_z == pytest.approx(-math.log(2), abs=0.05) and "arbitrary" in samples.verdict
    assert [a["problem"].endswith("the prior of mu is not normalised") for a in samples.advice if a["code"] == "flat_prior"] == [True]


def test_a_pymc_model_without_a_translation_is_a_black_box():
    pm, pt = pytest.importorskip("pymc"), pytest.importorskip("pytensor.tensor")
    from pytensor.compile.ops import wrap_py

    doubled = wrap_py(itypes=[pt.dscalar], otypes=[pt.dscalar])(lambda v: np.array(2 * v))
    with pm.Model() as model:
        pm.Normal("y", pm.Deterministic("twice", doubled(pm.Normal("v"))), observed=1.0)
    samples = kelvin.sample(model, max_calls=15_000, progress=False)
    assert samples.log_z == pytest.approx(stats.norm.logpdf(1, 0, math.sqrt(5)), abs=0.05)
    np.testing.assert_allclose(samples["twice"], 2 * samples["v"])
    assert "no translation to JAX" in samples.notes[0] and "black box" in samples.notes[1]
