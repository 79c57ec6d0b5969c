"""Networks that are neither an energy nor a field, under a loss of the user's own."""

import pathlib

import kelvin
import numpy as np
import pytest

torch = pytest.importorskip("torch")
jax = pytest.importorskip("jax")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]
pytestmark += [pytest.mark.filterwarnings("error:.*not compared:kelvin.KelvinWarning")]

X = (np.random.default_rng(0).normal(size=(600, 2)) * 0.5 + [3, -1]).astype("float32")
QUICK = {"progress": False, "backend": {"kind": "go"}, "evaluate": {"samples": 200, "figures": False}}
# One step then changes a weight by minus its gradient at all rows.
ONE_STEP = {"steps": 1, "read": {"test_fraction": 0, "validation_fraction": 0}, "optimizer": {"kind": "sgd", "lr": 1, "clip_norm": 0}}
FAST = {
    "steps": 200,
    "optimizer": {"kind": "adam", "lr": {"kind": "linear", "start": 0.1, "end": 0.001}, "ema": 0.9},
    "train": {"batch": 64},
}


def train(network, term, x=X, source=None, **keys):
    loss = {"kind": "custom", "terms": [term], **({} if source is None else {"source": source})}
    return kelvin.train(x, network, loss=loss, **{**QUICK, **keys})


def settings(run):
    return pathlib.Path(run.folder, "experiment.yaml").read_text()


class TwoTimes(torch.nn.Module):
    def __init__(self):
        super().__init__()
        nn = torch.nn
        self.net = nn.Sequential(nn.Linear(4, 8), nn.SiLU(), nn.Linear(8, 8), nn.GELU(), nn.Linear(8, 2))

    def forward(self, x, s, t):
        return {"velocity": self.net(torch.cat([x, s[:, None], t[:, None].sin()], 1))}


def test_the_gradient_of_a_term_with_forward_derivatives_is_that_of_pytorch():
    def term(model, x):
        def velocity(*inputs):
            return model(*inputs)["velocity"]

        t = x[:, 0].sigmoid()
        u, slope = torch.func.jvp(velocity, (x, t, t), (x.flip(1), torch.zeros_like(t), torch.ones_like(t)))
        with torch.no_grad():
            _, stopped = torch.func.jvp(lambda x: velocity(x, t, t), (x,), (u,))
        share = torch.ones_like(t)[: int(0.25 * len(x))].sum() / len(x)  # not that of the example
        return share * (u - stopped).square().mean() + (slope - x).square().mean()

    torch.manual_seed(0)
    net = TwoTimes()
    run = train(net, term, train={"batch": len(X)}, **ONE_STEP)
    term(net, torch.tensor(X)).backward()
    trained = run.load_into(TwoTimes())
    for before, after in zip(net.parameters(), trained.parameters()):
        np.testing.assert_allclose((before - after).detach(), before.grad, rtol=1e-3, atol=2e-5)  # float32, summed in another order


def two_times(params, x, s, t):
    return jax.numpy.tanh(x @ params["in"] + (t - s)[:, None] * params["time"]) @ params["out"]


def test_the_gradient_of_a_term_with_forward_derivatives_is_that_of_jax():
    def term(params, x):
        t = jax.nn.sigmoid(x[:, 0])
        u, slope = jax.jvp(lambda x, t: two_times(params, x, 0 * t, t), (x, t), (x[:, ::-1], 1 + 0 * t))
        return ((u - jax.lax.stop_gradient(slope)) ** 2).mean() + ((slope - x) ** 2).mean()

    random = np.random.default_rng(1)
    params = {name: random.normal(0, 0.3, shape).astype("float32") for name, shape in {"in": (2, 8), "time": 8, "out": (8, 2)}.items()}
    trained = train((two_times, params), term, train={"batch": len(X)}, **ONE_STEP).load_into(params)
    for name, gradient in jax.grad(term)(params, X).items():
        np.testing.assert_allclose(params[name] - trained[name], gradient, rtol=1e-3, atol=2e-5)


AFFINE = (lambda params, z: params["mean"] + params["scale"] * z, {"mean": np.zeros(2, "float32"), "scale": np.ones(2, "float32")})


def likelihood(params, x):
    return (((x - params["mean"]) / params["scale"]) ** 2 / 2 + jax.numpy.log(params["scale"] ** 2) / 2).sum(1).mean()


@pytest.fixture(scope="module")
def generated():
    return train(AFFINE, likelihood, model={"generator": AFFINE[0]}, out="generated", **FAST)


def test_a_generator_gives_samples_and_their_evaluation(generated):
    samples, params = generated.sample(2000, seed=1), generated.load_into(AFFINE[1])
    np.testing.assert_allclose([samples.mean(0), samples.std(0)], [[3, -1], [0.5, 0.5]], atol=0.1)  # four standard errors of 430 rows
    np.testing.assert_allclose(generated.sample(3, starts=X[:3]), AFFINE[0](params, X[:3]), rtol=1e-5)
    assert all(generated.evaluation[key] is not None for key in ("mmd2", "sliced_w2", "detection_auroc", "copies"))
    assert generated.evaluation["nll"] is None
    losses = generated.metrics["test_loss"]
    assert losses[np.isfinite(losses)][-1] == pytest.approx(1 + 2 * np.log(0.5), abs=0.5)  # four standard errors of 48 rows


@pytest.mark.parametrize(
    "question",
    [
        lambda run: run.log_prob(X),
        lambda run: run.energy(X),
        lambda run: run.fill(np.array([[np.nan, 0]])),
        lambda run: run.sample(5, given={0: 1.0}),
        lambda run: run.sample(5, sampler={"steps": 3}),
        lambda run: run.odd_cells(X),
        lambda run: run.diagnose(),
        lambda run: run.export("whole.onnx"),
        lambda run: run.whole_field(AFFINE),
        lambda run: run.whole_energy(AFFINE),
    ],
)
def test_other_questions_are_refused_with_the_reason(generated, question):
    with pytest.raises((kelvin.KelvinError, ValueError), match="neither an energy nor a field"):
        question(generated)


def test_a_resumed_run_refuses_another_generator(generated):
    with pytest.raises(kelvin.KelvinError, match="the generator"):
        train(AFFINE, likelihood, model={"generator": lambda params, z: 2 * AFFINE[0](params, z)}, out="generated", resume=True, **FAST)


def test_without_a_generator_there_are_weights_and_no_samples():
    run = train(AFFINE, likelihood, steps=20, evaluate={})
    assert "test_loss" in run.metrics and "ema: 0.998" in settings(run) and pathlib.Path(run.folder, "report.html").exists()
    assert (run.load_into(AFFINE[1])["mean"] != 0).all()
    with pytest.raises(kelvin.KelvinError, match="model.generator, a function from noise to rows"):
        run.sample(5)


def test_a_loss_that_stops_gradients_is_recorded_and_chooses_no_weights():
    def rising(params, x):
        """Its steps lead to the mean of the rows, and its value rises on the way."""
        distance = ((x - params["mean"]) ** 2).mean()
        return distance - 2 * jax.lax.stop_gradient(distance)

    run = train(AFFINE, rising, **{**FAST, "optimizer": {"kind": "sgd", "lr": 0.025, "clip_norm": 0}})
    losses = run.metrics["test_loss"][np.isfinite(run.metrics["test_loss"])]
    assert losses[-1] > losses[0] + 0.1
    np.testing.assert_allclose(run.load_into(AFFINE[1])["mean"], [3, -1], atol=0.1)


def shift(params, x, source):
    return ((source + params["mean"] - x) ** 2).mean()


def test_a_source_is_carried_to_the_rows_with_the_same_bits_on_replicas():
    source = np.random.default_rng(1).uniform(9, 11, (300, 2))
    keys = {
        **FAST,
        "train": {"batch": 60, "split": 3},
        "read": {"standardise": True},
        "optimizer": {"kind": "sgd", "lr": 0.05, "clip_norm": 0},
    }
    keys["model"] = {"generator": lambda params, start: start + params["mean"]}
    run = train(AFFINE, shift, source=source, **keys)
    moves = run.sample(300, starts=source) - source
    np.testing.assert_allclose(moves, np.broadcast_to(X.mean(0) - source.mean(0), moves.shape), atol=0.1)
    np.testing.assert_allclose(np.sort(run.sample(300), 0), np.sort(source + moves, 0), atol=1e-4)
    again = train(AFFINE, shift, source=source, replicas=3, **keys)
    np.testing.assert_array_equal(again.weights["['mean']"], run.weights["['mean']"])


def test_a_generator_gets_labels_and_draws_random_numbers():
    class Means(torch.nn.Module):  # It has no forward.
        def __init__(self):
            super().__init__()
            self.of = torch.nn.Embedding(2, 2)

    labels = np.arange(len(X)) % 2
    run = train(
        Means(),
        lambda model, x, labels: (model.of(labels) - x).square().mean(),
        x=X * (1 - 2 * labels[:, None]),
        labels=labels,
        model={"generator": lambda model, noise, labels: model.of(labels) + 0.3 * noise + 0.4 * torch.randn_like(noise)},
        **FAST,
    )
    samples = run.sample(2000, label=1, seed=1)
    np.testing.assert_allclose([samples.mean(0), samples.std(0)], [[-3, 1], [0.5, 0.5]], atol=0.15)


def field(params, x, t):
    return x @ params[:2] + t[:, None] * params[2] + params[3]


def flow_matching(params, x, key):
    noise, t = jax.random.normal(key, x.shape), jax.random.uniform(jax.random.fold_in(key, 1), x.shape[:1])
    return ((field(params, noise + t[:, None] * (x - noise), t) - (x - noise)) ** 2).mean()


@pytest.mark.parametrize(
    "network, keys, is_field",
    [(field, {}, True), (field, {"energy": "none"}, True), (lambda params, x, s, t: field(params, x, t - s), {"energy": "none"}, False)],
)
def test_a_field_is_recognised_and_keeps_its_likelihood(network, keys, is_field):
    run = train((network, np.zeros((4, 2), "float32")), flow_matching, model=keys, **FAST)
    assert (run.evaluation["nll"] is not None) == is_field and ("opaque: true" in settings(run)) != is_field and "test_loss" in run.metrics
    if is_field:
        np.testing.assert_allclose(run.sample(1000, seed=1).mean(0), [3, -1], atol=0.3)


@pytest.mark.parametrize(
    "term, keys, text",
    [
        (shift, {}, "loss.source: missing, and the term shift takes it"),
        (likelihood, {"source": X}, "loss.source: no term takes it"),
        (shift, {"source": X[:, :1]}, r"loss.source: an array of \[600 1\], want rows of 2 numbers"),
        (shift, {"source": X * [1, np.nan]}, "loss.source: row 1 has NaN"),
        (
            likelihood,
            {"model": {"generator": lambda params, z: z[:, 0] * params["mean"][0]}},
            r"model.generator: lambda returns rows of \[\]",
        ),
        (likelihood, {"context": X, "model": {"generator": AFFINE[0]}}, "context: needs an energy"),
    ],
)
def test_faults_are_named(term, keys, text):
    with pytest.raises((kelvin.KelvinError, TypeError), match=text):
        train(AFFINE, term, steps=1, **keys)


def test_an_energy_is_recognised_and_the_samplers_of_torchebm_take_it():
    samplers = pytest.importorskip("torchebm.samplers")
    net = torch.nn.Sequential(torch.nn.Linear(2, 4), torch.nn.SiLU(), torch.nn.Linear(4, 1), torch.nn.Flatten(0))
    run = train(
        net, lambda model, x: model(x).square().mean(), steps=1, evaluate={"samples": 4, "scans": 1, "measure": 0, "figures": False}
    )
    whole, x = run.whole_energy(net), torch.tensor(X[:4])
    moved = samplers.GradientDescentSampler(model=whole, step_size=0.1).sample(x=x.clone(), n_steps=1)
    np.testing.assert_allclose(moved, X[:4] - 0.1 * run.energy(X[:4], gradient=True)[1], atol=1e-4)
