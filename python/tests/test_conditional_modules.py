"""Conditional models through the real program: y = W x + noise, whose density is known."""

import pickle
import warnings

import kelvin
import numpy as np
import pytest

pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

SLOPES, NOISE = np.array([[2.0, 0.0], [-1.0, 3.0], [0.5, 0.5]]), np.array([0.5, 2.0])
QUICK = {"steps": 20, "evaluate": {"samples": 64, "figures": False}, "backend": "go", "progress": False}


def linear(n=2000):
    rng = np.random.default_rng(0)
    x = rng.normal(size=(n, 3))
    return 10 + x @ SLOPES + NOISE * rng.normal(size=(n, 2)), x


@pytest.fixture(scope="module")
def run(real_program):
    y, x = linear()
    return kelvin.train(y, context=x, model={"base": "mixture"}, **QUICK)


def test_a_linear_gaussian_is_learnt(run):
    y, x = (part[:200] for part in linear())
    answer, mean = run.predict(x, quantiles=[0.1587, 0.8413]), 10 + x @ SLOPES
    for found, exact in [(answer.mean, mean), (answer.mode, mean), (answer.std, NOISE), (answer.quantiles[:, 1], mean + NOISE)]:
        assert abs((found - exact) / NOISE).mean() < 0.2
    log_p = run.log_prob(y, context=x)
    exact = -(((y - mean) / NOISE) ** 2 / 2 + np.log(NOISE * np.sqrt(2 * np.pi))).sum(1)
    assert abs((log_p - exact).mean()) < 0.1
    np.testing.assert_allclose(log_p, -run.energy(y, context=x) - log_p.log_z)
    assert not log_p.unreliable and log_p.log_z_error.max() < 0.1


def test_ladders_agree_with_the_quadrature(run):
    x = linear()[1][:4]
    grid, ladders = run.predict(x), run.predict(x, scans=200, seed=1)
    assert (abs(grid.log_z - ladders.log_z) < 5 * ladders.log_z_error + 0.01).all()
    assert (abs(grid.mean - ladders.mean) < 5 * grid.std / np.sqrt(ladders.ess[:, None])).all()
    assert np.isinf(grid.ess).all() and np.isfinite(ladders.ess).all()


def test_the_gradient_is_that_of_the_energy(run):
    y, x = (part[:5] for part in linear())
    step = np.array([0.05, 0])
    slope = (run.energy(y + step, context=x) - run.energy(y - step, context=x)) / 0.1
    np.testing.assert_allclose(run.energy(y, gradient=True, context=x)[1][:, 0], slope, atol=0.02)


def test_shapes_and_pickles(run):
    y, x = linear()
    samples, single = run.sample(7, context=x[:3], seed=1), run.sample(7, context=x[0], seed=1)
    assert samples.shape == (3, 7, 2) and samples.log_z.shape == (3,) and samples["y2"].shape == (3, 7)
    assert single.shape == (7, 2) and np.array_equal(single, samples[0]) and np.ndim(single.log_z) == 0
    assert run.predict(x[0]).quantiles.shape == (3, 2) and run.predict(x[:4], quantiles=[]).quantiles.shape == (4, 0, 2)
    assert not np.array_equal(run.sample(7, context=x[0]), run.sample(7, context=x[0]))
    log_p = run.log_prob(y[:5], context=x[0])
    assert len(set(log_p.log_z)) == 1 and type(log_p + 1) is np.ndarray
    for result in (samples, log_p):
        again = pickle.loads(pickle.dumps(result))
        assert type(again) is type(result) and np.array_equal(again.log_z, result.log_z) and again.unreliable == {}


def test_a_missing_value_spoils_only_its_row(run):
    x = np.array([[0, 0, 0], [0, np.nan, 0]])
    with pytest.warns(kelvin.KelvinWarning, match="1 of 2 contexts, row 1; row 1: its context cannot be used"):
        answer = run.predict(x)
    assert np.isfinite(answer.mean[0]).all() and np.isnan(answer.mean[1]).all() and list(answer.unreliable) == [1]


@pytest.mark.parametrize(
    ("question", "reason", "text"),
    [
        (lambda run, y, x: run.sample(3), "needs_context", "whose context is 3 numbers: use context"),
        (lambda run, y, x: run.log_prob(y), "needs_context", "use context"),
        (lambda run, y, x: run.energy(y, context=x[:, :2]), "wrong_context", r"shape \[2\], but a context of .* is 3 numbers"),
        (lambda run, y, x: run.energy(y, context=x[:2]), "wrong_context", "2 of them for 5 rows"),
        (lambda run, y, x: run.predict(x, quantiles=[5]), "invalid_option", "quantiles: 5, want probabilities"),
        (lambda run, y, x: run.fill(y), "is_conditional", "is a conditional model"),
    ],
)
def test_refusals(run, question, reason, text):
    with pytest.raises(kelvin.KelvinError, match=text) as refusal:
        question(run, *(part[:5] for part in linear()))
    assert refusal.value.reason == reason


def test_wrong_training_data():
    y, x = linear(50)
    with pytest.raises(ValueError, match="context: 49 rows for 50 rows of data"):
        kelvin.train(y, context=x[1:])
    with pytest.raises(TypeError, match="the data are no data frame"):
        kelvin.train(y, context=["a"])
    with pytest.raises(TypeError, match="labels: do not work with a context"):
        kelvin.train(y, context=x, labels=np.zeros(50))


def test_a_module_takes_a_frame_with_categories():
    torch, pandas = pytest.importorskip("torch"), pytest.importorskip("pandas")

    class Energy(torch.nn.Module):
        def __init__(self, inputs):
            super().__init__()
            self.layers = torch.nn.Sequential(torch.nn.Linear(inputs, 8), torch.nn.Tanh(), torch.nn.Linear(8, 1))

        def forward(self, y, x):
            return self.layers(torch.cat([y, x], 1))[:, 0]

    rng = np.random.default_rng(0)
    x = pandas.DataFrame({"size": rng.normal(50, 10, 600), "kind": rng.choice(["b", "a", "c"], 600)}, index=range(100, 700))
    y = (x["size"] + 30 * (x.kind == "b") + rng.normal(size=600)).rename("price")
    with pytest.raises(TypeError, match=r"called as net\(y, x\), here with y \[3, 1\] and x \[3, 4\]"):
        kelvin.train(y, Energy(3), context=x)
    net = Energy(5)
    run = kelvin.train(y, net, context=x, model={"base": "mixture"}, train={"patience": 0}, **QUICK)
    assert run.evaluation["status"] != "wrong_energy"
    assert run.context_columns == ["size", "kind=a", "kind=b", "kind=c"]
    table = run.predict({"kind": ["a", "b"], "size": 50}).to_frame()
    np.testing.assert_allclose(table.price_mean, [50, 80], atol=2)
    assert run.sample(4, context=x.iloc[0]).shape == (4, 1) and list(run.sample(2, context=x[:3]).to_frame().context) == [0, 0, 1, 1, 2, 2]
    energy = run.energy(y[:20], context=x[:20])
    numbers = pandas.get_dummies(x, prefix_sep="=")[run.context_columns].to_numpy("float64")[:20]
    np.testing.assert_allclose(run.whole_energy(net)(y.to_numpy()[:20, None], numbers).detach(), energy, atol=1e-3)
    np.testing.assert_allclose(run.energy(y[:20], context=numbers), energy)
    np.testing.assert_allclose(run.energy(x.assign(price=y)[:20]), energy)
    with pytest.raises(kelvin.KelvinError, match="no column .?kind.*a context of .* is the columns size, kind"):
        run.predict(x[["size"]])
    with pytest.warns(kelvin.KelvinWarning, match="kind"):
        run.predict({"kind": ["a", "new"], "size": 50})


@pytest.mark.parametrize(("dim", "base"), [(2, "gaussian"), (3, "mixture"), (9, "mixture")])  # the mixtures differ in their covariances
def test_a_function_of_jax(dim, base):
    jax = pytest.importorskip("jax")
    rng = np.random.default_rng(1)
    x = rng.normal(size=(1000, 3))
    y = x @ rng.normal(size=(3, dim)) + rng.normal(size=(1000, dim)).cumsum(1)

    def f(params, y, x):
        return jax.numpy.tanh(y @ params["y"] + x @ params["x"]) @ params["out"]

    params = {name: 0.1 * rng.normal(size=shape).astype("float32") for name, shape in {"y": (dim, 8), "x": (3, 8), "out": (8,)}.items()}
    with warnings.catch_warnings():
        warnings.filterwarnings("error", ".*(differs from|not compared with) your function")
        run = kelvin.train(y, (f, params), context=x, model={"base": base}, read={"standardise": True}, **QUICK)
    whole = run.whole_energy((f, params))
    energy, gradient = run.energy(y[:20], gradient=True, context=x[:20])
    np.testing.assert_allclose(whole(y[:20], x[:20]), energy, atol=1e-3)
    np.testing.assert_allclose(jax.grad(lambda y: whole(y, x[:20]).sum())(y[:20]), gradient, atol=1e-3)
    with pytest.raises(TypeError, match="context: missing"):
        whole(y[:20])


def test_a_flow_has_quantiles_and_a_likelihood():
    y, x = linear()
    keys = {**QUICK, "steps": 400, "model": {"kind": "field_mlp", "hidden": [32]}, "sampler": {"steps": 8}, "optimizer": {"lr": 0.01}}
    run = kelvin.train(y, context=x, loss={"kind": "flow_matching"}, **keys)
    answer = run.predict(x[:4], seed=1)
    assert answer.mode is None and np.isnan(answer.log_z).all()
    assert abs((answer.quantiles[:, 1] - 10 - x[:4] @ SLOPES) / NOISE).mean() < 0.6
    residuals = (y[:200].reshape(200, -1) - 10 - x[:200] @ SLOPES) / NOISE
    truth = (-(residuals**2) / 2 - np.log(NOISE * np.sqrt(2 * np.pi))).sum(1).mean()
    assert abs(run.log_prob(y[:200], context=x[:200]).mean() - truth) < 0.5
    assert abs(run.evaluation["nll"] + truth) < 0.5 + 3 * run.evaluation["nll_std_err"]
