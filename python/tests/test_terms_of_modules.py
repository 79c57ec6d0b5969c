"""Loss terms in PyTorch and JAX train the parameters that they use, with the gradient of their own library."""

import json
import os
import warnings

import kelvin
import numpy as np
import pytest
from kelvin._exporter import run_files

torch = pytest.importorskip("torch")
nnx = pytest.importorskip("flax.nnx")
eqx = pytest.importorskip("equinox")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

import jax  # noqa: E402
import jax.numpy as jnp  # noqa: E402
import torch.nn.functional as F  # noqa: E402

X = np.random.default_rng(0).normal(size=(24, 3)).astype("float32")
Y = np.arange(24) % 4
RATE = 0.5


def train(model, x=X, labels=Y, steps=1, **keys):
    """Steps of SGD on all rows, so that the first changes the weights by RATE times the gradient."""
    keys = {
        "read": {"test_fraction": 0, **keys.pop("read", {})},
        "optimizer": {"kind": "sgd", "lr": RATE, "clip_norm": 0},
        "train": {"batch": len(x), "patience": 0, "frames": 0, "log_every": 1},
        "evaluate": {"samples": 4, "scans": 1, "measure": 0, "figures": False},
        **keys,
    }
    return kelvin.train(x, model, labels=labels, steps=steps, progress=False, backend={"kind": "go"}, **keys)


class TwoHeads(torch.nn.Module):
    """The energy does not use the head `classes`."""

    def __init__(self, trunk=None):
        super().__init__()
        torch.manual_seed(0)
        self.trunk = trunk or torch.nn.Sequential(torch.nn.Linear(3, 6), torch.nn.Tanh())
        self.energy, self.classes = torch.nn.Linear(6, 1), torch.nn.Linear(6, 4)

    def forward(self, x):
        return self.energy(self.trunk(x))


def classification(model, x, labels):
    return F.cross_entropy(model.classes(model.trunk(x)), labels)


def slope_penalty(model, x):
    x = x.detach().requires_grad_()
    (slope,) = torch.autograd.grad(model.classes(model.trunk(x)).logsumexp(1).sum(), x, create_graph=True)
    return slope.square().sum(1).mean()


def assert_head_follows(run, net, loss):
    (gradient,) = torch.autograd.grad(loss, net.classes.weight)
    np.testing.assert_allclose(run.weights["classes.weight"], (net.classes.weight - RATE * gradient).detach(), atol=1e-5)


def test_terms_have_the_values_and_the_gradient_of_pytorch():
    net = TwoHeads()
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        run = train(net, loss={"terms": [classification, (slope_penalty, 3)]})
    assert not [w for w in caught if "labels" in str(w.message) or "your function" in str(w.message)]
    assert net.training
    values = classification(net, torch.tensor(X), torch.tensor(Y)), slope_penalty(net, torch.tensor(X))
    assert run.metrics["term_classification"][0] == pytest.approx(values[0].item(), rel=1e-4)
    assert run.metrics["term_slope_penalty"][0] == pytest.approx(values[1].item(), rel=1e-4)
    assert_head_follows(run, net, values[0] + 3 * values[1])
    np.testing.assert_array_equal(run.load_into(net, network_alone=True).classes.weight.detach(), run.weights["classes.weight"])


def test_a_term_gets_tokens_as_the_module_does():
    def term(model, x, labels, negatives):
        return classification(model, x, labels) + model(negatives).square().mean()

    tokens = np.random.default_rng(0).integers(5, size=(24, 3))
    net = TwoHeads(torch.nn.Sequential(torch.nn.Embedding(5, 2), torch.nn.Flatten()))
    run = train(net, tokens, loss=term, read={"states": "categorical"})
    assert_head_follows(run, net, classification(net, torch.tensor(tokens), torch.tensor(Y)))


def cross_entropy(logits, labels):
    return -jnp.take_along_axis(jax.nn.log_softmax(logits), labels[:, None], 1).mean()


class InFlax(nnx.Module):
    def __init__(self):
        rngs = nnx.Rngs(0)
        self.energy, self.classes, self.dropout = nnx.Linear(3, 1, rngs=rngs), nnx.Linear(3, 4, rngs=rngs), nnx.Dropout(0.5, rngs=rngs)

    def __call__(self, x):
        return self.energy(self.dropout(x))


class InEquinox(eqx.Module):
    energy: eqx.nn.MLP
    classes: eqx.nn.Linear

    def __call__(self, x):
        return self.energy(x)


PAIR = (lambda params, x: x @ params["w"], {"w": jnp.ones(3), "v": jnp.arange(12.0).reshape(3, 4) / 12})


def in_equinox():
    return InEquinox(eqx.nn.MLP(3, "scalar", 4, 1, key=jax.random.key(0)), eqx.nn.Linear(3, 4, key=jax.random.key(1)))


@pytest.mark.parametrize(
    ("make", "logits", "matrix"),
    [
        (lambda: PAIR, lambda params, x: x @ params["v"], lambda params: params["v"]),
        (InFlax, lambda model, x: model.classes(x), lambda model: model.classes.kernel[...]),
        (in_equinox, lambda model, x: jax.vmap(model.classes)(x), lambda model: model.classes.weight.T),
    ],
    ids=["params", "flax", "equinox"],
)
def test_a_term_in_jax_has_the_known_gradient(make, logits, matrix):
    model = make()
    first = model[1] if model is PAIR else model
    residuals = jax.nn.softmax(logits(first, X)) - np.eye(4)[Y]
    want = matrix(first) - RATE * X.T @ residuals / len(X)
    run = train(model, loss=lambda model, x, labels: cross_entropy(logits(model, x), labels))
    np.testing.assert_allclose(matrix(run.load_into(model, network_alone=True)), want, atol=1e-5)


def test_a_run_with_a_term_resumes_on_replicas_with_the_same_bits():
    def digest(run):
        with open(os.path.join(run.folder, "run.json"), encoding="utf-8") as file:
            return json.load(file)["digest"]

    keys = {"loss": lambda params, x, labels: cross_entropy(x @ params["v"], labels), "tempering": {"split": 2}}
    train(PAIR, steps=2, out="halves", **keys)
    train(PAIR, steps=3, out="halves", resume=True, replicas=2, **keys)
    without_network_and_term = train(None, steps=4, out="halves", resume=True, tempering=keys["tempering"])
    assert digest(without_network_and_term) == digest(train(PAIR, steps=4, **keys))


def test_a_run_resumes_with_the_term_that_it_began_with():
    first = train(TwoHeads(), loss={"terms": {"own": classification}}, out="resumed")
    other = TwoHeads()
    torch.nn.init.zeros_(other.classes.weight)  # as in a new process without a seed
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        train(other, loss={"terms": {"own": classification}}, out="resumed", steps=2, resume=True)
    assert not [w for w in caught if "loss term" in str(w.message)]
    assert len(first.metrics["term_own"]) == 2
    train(PAIR, loss=lambda params, x: params["w"].sum(), out="changed")
    with pytest.raises(kelvin.KelvinError, match="began with the loss term lambda in another form"):
        train(PAIR, loss=lambda params, x: 2 * params["w"].sum(), out="changed", steps=2, resume=True)


def test_labels_that_reach_no_part_of_the_loss_get_a_warning():
    with pytest.warns(
        kelvin.KelvinWarning, match=r"labels: no part of the loss reads them.*loss=lambda model, x, labels.*model\.logits\(x\)"
    ):
        train(PAIR, loss=lambda params, x: jnp.square(params["w"]).sum())


@pytest.mark.parametrize(
    ("model", "loss", "message"),
    [
        (None, lambda *a: 0, "your own network, and there is none"),
        (PAIR, lambda *a: 0, "returns int: want one number"),
        (PAIR, lambda params, x: x @ params["w"], "several numbers"),
        (PAIR, lambda params, x, y: 0, r"takes \(params, x, y\): want the model and x, and then any of labels"),
        (PAIR, {"terms": [3]}, "3, want a function"),
    ],
)
def test_what_is_no_term_is_refused(model, loss, message):
    with pytest.raises(TypeError, match=message):
        train(model, loss=loss, out="refused")
    assert not os.path.exists("refused")


def test_a_term_with_every_argument_trains_with_the_defaults_of_a_dense_network():
    def term(p, x, labels, negatives, key):
        return (jnp.square(energy(p, x) - energy(p, negatives)) * labels * jax.random.uniform(key, labels.shape)).mean()

    def energy(p, x):
        return jnp.logaddexp(0, x @ p["w"]) @ p["v"]

    random = np.random.default_rng(3)
    first = {"w": random.normal(size=(3, 16)).astype("float32"), "v": random.normal(size=16).astype("float32")}
    x = random.normal(size=(800, 3))
    quick = {
        "steps": 2,
        "progress": False,
        "backend": {"kind": "go"},
        "evaluate": {"samples": 4, "scans": 1, "measure": 0, "figures": False},
    }
    for keys in {}, {"tempering": {"chains": 32}}, {"train": {"batch": 256}}:
        run = kelvin.train(x, (energy, first), labels=np.arange(800) % 2, loss={"terms": [term]}, **quick, **keys)
        assert run_files.setting(run.folder, "optimizer", "kind") == "soap"
