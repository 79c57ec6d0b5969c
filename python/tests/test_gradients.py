"""Kelvin's first step is that of PyTorch or JAX, and where it is not, Kelvin names the parameter and the construct."""

import os
import re
import warnings

import kelvin
import numpy as np
import pytest
from kelvin import _models

torch = pytest.importorskip("torch")
pytestmark = pytest.mark.usefixtures("real_program")

import torch.nn.functional as F  # noqa: E402
from torch import nn  # noqa: E402
from torch.utils.checkpoint import checkpoint  # noqa: E402
from kelvin._exporter import torch_export

DIFFERS = "differs from your function"
X = np.random.default_rng(0).normal(size=(24, 3)).astype("float32")
Y = np.arange(24) % 4
TOKENS = np.random.default_rng(0).integers(5, size=(24, 3))


def train(network, x=X, **keys):
    """One step of SGD on all rows, which changes the weights by their gradient. Returns the run, and the warnings about the model."""
    keys = {
        "read": {"test_fraction": 0},
        "backend": {"kind": "go", "threads": 1},
        "optimizer": {"kind": "sgd", "lr": 1.0, "clip_norm": 0},
        "train": {"batch": len(x), "frames": 0, "patience": 0},
        "evaluate": {"samples": 4, "scans": 1, "measure": 0, "figures": False},
        **keys,
    }
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        run = kelvin.train(x, network, steps=1, progress=False, **keys)
    signs = ("your function", "the network changes", "the loss term", "the network overwrites", "no parameter")
    return run, [str(w.message) for w in caught if any(sign in str(w.message) for sign in signs)]


def function(forward, backward):
    """The apply of an autograd.Function of one tensor, with backward(x, g)."""

    class Custom(torch.autograd.Function):
        @staticmethod
        def forward(ctx, x):
            ctx.save_for_backward(x)
            return forward(x)

        @staticmethod
        def backward(ctx, g):
            return backward(*ctx.saved_tensors, g)

    return Custom.apply


class Scaled(torch.autograd.Function):
    """A product whose gradient for the second factor is scaled, in the form with setup_context."""

    @staticmethod
    def forward(a, b, factor):
        return a * b

    @staticmethod
    def setup_context(ctx, inputs, output):
        ctx.save_for_backward(*inputs[:2])
        ctx.factor = inputs[2]

    @staticmethod
    @torch.autograd.function.once_differentiable
    def backward(ctx, g):
        a, b = ctx.saved_tensors
        return g * b, ctx.factor * (g * a).sum(0), None


reverse = function(lambda x: x.view_as(x), lambda x, g: -g)
sign = function(torch.sign, lambda x, g: g * (x.abs() < 1))
swish = function(lambda x: x * x.sigmoid(), lambda x, g: g * x.sigmoid() * (1 + x * (1 - x.sigmoid())))
clip_gradient = function(lambda x: x.view_as(x), lambda x, g: g.clamp(-0.01, 0.01))


def pseudo_labels(h, x, y):
    with torch.no_grad():
        target = (2 * h(x)).softmax(1)
    return -(target * h(1.1 * x).log_softmax(1)).sum(1).mean()


def filled(h, x, y):
    target = torch.zeros(x.shape[0], 4)
    with torch.set_grad_enabled(False):
        target[:, :2] = h(x)[:, 2:]
    return (h(x) - target).square().mean()


def rounded_in_place(h, x, y):
    z = 3 * h(x)
    with torch.no_grad():
        z.round_()
    return z.square().mean()


def through_data(h, x, y):
    z, w = 3 * h(x), 2 * h(-x)
    z.data = z.data.sign()
    w.data.clamp_(-0.5, 0.5)
    return (z * w * h(x + 1).data).mean()


def frozen_for_a_while(h, x, y):
    first = h(x)[:, :3]
    h.requires_grad_(False)
    second = h(first)
    h.requires_grad_(True)
    return second.square().mean()


def slope(create_graph):
    def term(h, x, y):
        x = x.detach().requires_grad_()
        (gradient,) = torch.autograd.grad(swish(h(x)).tanh().sum(), x, create_graph=create_graph)
        return h(x - gradient).square().mean()

    return term


CLASS_WEIGHTS = torch.tensor([1.0, 2, 3, 8])
STOPS = {
    "no_grad": pseudo_labels,
    "filled": filled,
    "in_place": rounded_in_place,
    "data": through_data,
    "frozen": frozen_for_a_while,
    "decorated": lambda h, x, y: (h(x) * torch.no_grad()(h)(-x)).mean(),
    "swish": lambda h, x, y: swish(h(x)).mean(),
    "checkpoint": lambda h, x, y: checkpoint(h, x, use_reentrant=False).square().mean(),
}
ARGUMENTS = {
    "smoothing": lambda h, x, y: F.cross_entropy(h(x), y, label_smoothing=0.2),
    "weighted": lambda h, x, y: nn.CrossEntropyLoss(CLASS_WEIGHTS, ignore_index=1, label_smoothing=0.3)(h(x), y),
    "sites": lambda h, x, y: F.cross_entropy(
        torch.stack([h(x), h(-x)], 2), torch.stack([y, 3 - y], 1), reduction="sum", label_smoothing=0.1
    ),
    "probabilities": lambda h, x, y: F.cross_entropy(h(x), F.pad(x, (0, 1)).softmax(1), CLASS_WEIGHTS, label_smoothing=0.1),
    "padding": lambda h, x, y: (F.embedding(y, h.weight, padding_idx=-2) * x).sum(1).square().mean(),
    "divisor": lambda h, x, y: F.avg_pool2d(h(x).view(-1, 1, 2, 2), 2, divisor_override=3).square().mean(),
    "hstack": lambda h, x, y: torch.hstack([h(x), x]).sin().mean() + torch.vstack([h(x), h.bias]).square().mean(),
    "dstack": lambda h, x, y: torch.dstack([h(x), h(-x)]).prod(2).mean() + torch.column_stack([h(x), x[:, 0]]).cos().mean(),
}
DERIVATIVES = {
    "reversal": lambda h, x, y: F.cross_entropy(reverse(h(x)), y),
    "straight_through": lambda h, x, y: (sign(h(x)) * h(-x)).mean(),
    "two_inputs": lambda h, x, y: Scaled.apply(h(x), h.bias, 0.25).square().mean(),
    "with_graph": slope(True),
    "without_graph": slope(False),
    "no_grad_beside_them": pseudo_labels,
}


class Heads(nn.Module):
    """Every construct has a layer of its own, so that a wrong step names its cause."""

    def __init__(self, names):
        super().__init__()
        torch.manual_seed(0)
        self.gain, self.energy = nn.Linear(3, 3), nn.Sequential(nn.Linear(3, 5), nn.Tanh(), nn.Linear(5, 1))
        self.heads = nn.ModuleDict({name: nn.Linear(3, 4) for name in names})

    def forward(self, x):
        with torch.no_grad():
            gain = self.gain.weight.norm()
        return self.energy(x) * gain


def sum_of(cases):
    return lambda model, x, labels: sum(case(model.heads[name], x, labels) for name, case in cases.items())


def test_the_first_step_is_that_of_pytorch():
    groups = {"stops": STOPS, "arguments": ARGUMENTS, "derivatives": DERIVATIVES}
    cases = STOPS | ARGUMENTS | DERIVATIVES
    net = Heads(cases)
    with torch.no_grad():  # the caller's mode does not matter
        run, said = train(net, labels=Y, loss={"kind": "persistent_cd", "terms": {name: sum_of(of) for name, of in groups.items()}})
    assert not said
    sum_of(cases)(net, torch.tensor(X), torch.tensor(Y)).backward()
    for name, parameter in net.heads.named_parameters("heads"):
        if name != "heads.padding.bias":  # which nothing uses
            np.testing.assert_allclose(run.weights[name], (parameter - parameter.grad).detach(), atol=2e-5, rtol=2e-5, err_msg=name)
    np.testing.assert_array_equal(run.weights["gain.weight"], net.gain.weight.detach())


class Around(nn.Module):
    """An MLP with a function between its layers."""

    def __init__(self, between=torch.tanh, first=None, outputs=1):
        super().__init__()
        torch.manual_seed(0)
        self.between, self.first, self.last = between, first or nn.Linear(3, 6), nn.Linear(6, outputs)

    def forward(self, x):
        return self.last(self.between(self.first(x)))


class Labelled(Around):
    def __init__(self, between=torch.tanh):
        super().__init__(between, outputs=3)
        self.classes = nn.Embedding(5, 6)

    def forward(self, x, t, y):
        return self.last(self.first(x).tanh() * t[:, None] + self.between(self.classes(y)))


class Conditional(Around):
    def forward(self, y, x):
        return self.last(self.between(self.first(y)) * x[:, :1])


def of_tokens(between=torch.tanh):
    return Around(between, nn.Sequential(nn.Embedding(5, 2, padding_idx=0), nn.Flatten()))


def zero_at_first(between=torch.tanh):
    net = Around(between)
    nn.init.zeros_(net.last.weight)
    return net


KINDS = {
    "energy": (zero_at_first, {}, "first.(weight|bias)"),
    "tokens": (of_tokens, {"x": TOKENS}, "first.0.weight"),
    "labels": (Labelled, {"labels": Y, "loss": {"kind": "flow_matching"}, "evaluate": {"samples": 4, "figures": False}}, "classes.weight"),
    "context": (Conditional, {"context": X[::-1, :2].copy(), "model": {"base": "none"}}, "first.(weight|bias)"),
}


@pytest.fixture
def wrong_tanh(monkeypatch):
    """Lets the exporter write a tanh with the right values, and a slope that is a tenth too large."""
    tanh = torch.tanh
    exported = torch_export._exported

    def with_wrong_slope(*args):
        with monkeypatch.context() as patch:
            patch.setattr(torch, "tanh", lambda x: 1.1 * tanh(x) - (0.1 * tanh(x)).detach())
            return exported(*args)

    monkeypatch.setattr(torch_export, "_exported", with_wrong_slope)


@pytest.mark.parametrize("kind", KINDS)
def test_a_wrong_derivative_of_one_operation_is_caught(kind, wrong_tanh):
    make, keys, parameter = KINDS[kind]
    run, said = train(make(lambda x: torch.tanh(x)), accept="wrong_energy", **keys)
    assert re.search(rf"{DIFFERS}: the gradient of the network for the parameter {parameter} .*initial weights.*Tanh", said[0])
    assert run.evaluation["verdict"].startswith(DIFFERS)


def test_a_wrong_derivative_in_a_term_is_refused_before_the_first_step(wrong_tanh):
    def penalty(model, x):
        return torch.tanh(model.first(x)).square().mean()

    with pytest.raises(kelvin.KelvinError, match="the loss term penalty for the parameter first"):
        kelvin.train(X, Around(F.silu), loss=penalty, out="never", progress=False)
    assert not os.path.exists("never")


def test_a_wrong_second_derivative_is_caught_for_score_matching(monkeypatch):
    def without_curvature(x):
        return x.detach().tanh() + (1 - x.detach().tanh() ** 2) * (x - x.detach())

    export = _models.export
    monkeypatch.setattr(_models, "export", lambda _, *args: export(Around(without_curvature), *args))
    with pytest.raises(kelvin.KelvinError, match="the gradient of the network's score for the parameter first"):
        train(Around(), loss={"kind": "score_matching"})


def hooked(x):
    if x.requires_grad and not torch.compiler.is_exporting():
        x.register_hook(lambda g: 2 * g)
    return x.tanh()


@pytest.mark.parametrize("between, cause", [(clip_gradient, "the backward of the autograd.Function Custom"), (hooked, "a gradient hook")])
def test_what_an_export_cannot_keep_is_refused_and_named(between, cause):
    with pytest.raises(kelvin.KelvinError, match=f'for the parameter first.*the likely cause is {cause}.*accept="wrong_energy"') as refusal:
        train(Around(between), out="never")
    assert refusal.value.reason == "wrong_energy" and not os.path.exists("never")


def test_a_network_without_gradients_is_refused_unless_accepted():
    net = Around()
    net.forward = torch.no_grad()(net.forward)
    with pytest.raises(kelvin.KelvinError, match='the network gives no parameter a gradient.*accept="no_gradient"'):
        train(net)
    run, said = train(net, accept=["no_gradient"])
    assert said == ["the network gives no parameter a gradient, so it trains none: look for torch.no_grad() and detach() in it"]
    np.testing.assert_array_equal(run.weights["last.weight"], net.last.weight.detach())


def test_kinks_ties_and_gradients_of_zero_are_no_difference():
    torch.manual_seed(0)
    layers = [nn.Conv2d(1, 4, 3, bias=False), nn.ReLU(), nn.MaxPool2d(2), nn.Conv2d(4, 4, 1), nn.InstanceNorm2d(4), nn.LeakyReLU(0.2)]
    net = nn.Sequential(*layers, nn.Flatten(), nn.Linear(36, 1))
    images = 255 * (np.random.default_rng(0).uniform(size=(24, 1, 8, 8)) < 0.1).astype("float32")
    assert not train(net, images, optimizer={"lr": 1e-3}, backend={"kind": "auto"})[1]


def test_a_custom_rule_of_jax_is_named_and_an_imported_stop_gradient_is_kept(monkeypatch):
    jax = pytest.importorskip("jax")
    monkeypatch.setitem(globals(), "stop", jax.lax.stop_gradient)

    @jax.custom_vjp
    def reversal(x):
        return x

    reversal.defvjp(lambda x: (x, None), lambda _, g: (-g,))
    params = {"w": np.float32([1, 2, 3]), "gain": np.float32(2)}
    model = (lambda params, x: jax.nn.relu(x @ params["w"]) * globals()["stop"](params["gain"]), params)
    keys = {"loss": lambda params, x: reversal(x @ params["w"]).mean() ** 2}
    with pytest.raises(kelvin.KelvinError, match="the custom_vjp rule of reversal"):
        train(model, **keys)
    run, said = train(model, accept="wrong_energy", **keys)
    assert re.search(r"the loss term lambda for the parameter \['w'\] .* cosine of -1.000 .*the custom_vjp rule of reversal", said[0])
    assert run.load_into(model, network_alone=True)["gain"] == 2
