"""Modules as people have them: wrapped, in other precisions, with state that their calls change, and with loops over the batch."""

import contextlib
import copy
import os
import threading
import warnings

import kelvin
import numpy as np
import pytest

torch = pytest.importorskip("torch")
pytestmark = pytest.mark.usefixtures("real_program")

import torch.nn.functional as F  # noqa: E402
from torch import nn  # noqa: E402
from torch.nn.utils import parametrizations, prune  # noqa: E402
from kelvin._exporter import torch_export

X = np.random.default_rng(0).normal(size=(64, 3)).astype("float32")
BRIEF = {
    "progress": False,
    "backend": {"kind": "go", "threads": 1},
    "train": {"batch": 16, "frames": 0},
    "evaluate": {"samples": 4, "scans": 1, "measure": 0, "figures": False},
}


@contextlib.contextmanager
def unchanged(net):
    """Asserts that a module keeps its attributes, the values and types of its tensors, and PyTorch its random numbers."""

    def attributes():
        holders = [holder for module in net.modules() for holder in (vars(module), module._parameters, module._buffers)]
        return [(key, id(value), len(value) if isinstance(value, list) else 0) for holder in holders for key, value in holder.items()]

    before, state, random = attributes(), copy.deepcopy(net.state_dict()), torch.get_rng_state()
    yield
    assert attributes() == before
    torch.testing.assert_close(net.state_dict(), state, rtol=0, atol=0)
    assert torch.equal(torch.get_rng_state(), random) and all(parameter.grad is None for parameter in net.parameters())


def train(net, x=X, steps=5, **keys):
    """Returns the run, and the warnings about the model."""
    with warnings.catch_warnings(record=True) as caught, unchanged(net):
        warnings.simplefilter("always")
        run = kelvin.train(x, net, steps=steps, **BRIEF, **keys)
    signs = ("your function", "each call of", "overwrites the parameter")
    return run, [str(w.message) for w in caught if any(sign in str(w.message) for sign in signs)]


def assert_whole_energy(run, net, x=X):
    with unchanged(net):
        whole = run.whole_energy(net)
    for _ in range(2):
        np.testing.assert_allclose(whole(torch.tensor(x)).detach(), run.energy(x), atol=1e-4)


def mlp(layer=nn.Linear):
    torch.manual_seed(0)
    return nn.Sequential(layer(3, 3), nn.Tanh(), layer(3, 3), nn.Tanh(), layer(3, 1))


def tied():
    """It also has a parametrization, a pruning mask, a buffer that is not saved, and a hook that refers to the module itself."""
    net = mlp()
    net[2].weight = net[0].weight
    parametrizations.weight_norm(net[4])
    prune.l1_unstructured(net[0], "bias", 0.4)
    net.register_buffer("gain", torch.tensor(2.0), persistent=False)
    net.register_forward_hook(lambda _, __, out: out * net.gain)
    return net


class Starred(nn.Module):
    def __init__(self):
        super().__init__()
        self.net = torch.compile(mlp(), backend="eager")

    def forward(self, *args):
        return self.net(*args)


WRAPPED = {
    "tied": tied,
    "float64": lambda: mlp().double(),
    "bfloat16": lambda: mlp().bfloat16(),
    "compiled": lambda: torch.compile(mlp(), backend="eager"),
    "a compiled part and *args": Starred,
}


@pytest.mark.parametrize("name", WRAPPED)
def test_a_wrapped_module_is_trained(name):
    net = WRAPPED[name]()
    run, said = train(net)
    assert not said
    assert_whole_energy(run, net)
    before = copy.deepcopy(net.state_dict())
    assert run.load_into(net, network_alone=True) is net
    assert any(not torch.equal(values, before[key]) for key, values in net.state_dict().items())


def test_a_parallel_module_is_trained_with_a_term_of_its_part(tmp_path, monkeypatch):
    monkeypatch.setenv("GLOO_SOCKET_IFNAME", "lo")
    torch.distributed.init_process_group("gloo", init_method=f"file://{tmp_path}/group", rank=0, world_size=1)
    try:
        for net in (nn.DataParallel(mlp()), nn.parallel.DistributedDataParallel(mlp())):
            run, said = train(net, loss=lambda model, x: model.module[0](x).square().mean() + model(x).square().mean())
            assert not said and "0.weight" in run.weights
            assert_whole_energy(run, net)
    finally:
        torch.distributed.destroy_process_group()


class Rebinding(nn.Linear):
    """A spectral norm that makes one power iteration in each call, and assigns the vector."""

    def __init__(self, *sizes):
        super().__init__(*sizes)
        self.register_buffer("u", F.normalize(torch.randn(self.out_features), dim=0))

    def forward(self, x):
        with torch.no_grad():
            v = F.normalize(self.u @ self.weight, dim=0)
            self.u = u = F.normalize(self.weight @ v, dim=0)
        return F.linear(x, self.weight / (u @ self.weight @ v), self.bias)


class ThroughData(nn.Linear):
    """The same with both vectors as frozen parameters, which are assigned through .data."""

    def __init__(self, *sizes):
        super().__init__(*sizes)
        self.u, self.v = (nn.Parameter(F.normalize(torch.randn(n), dim=0), requires_grad=False) for n in self.weight.shape)

    def forward(self, x):
        self.v.data = F.normalize(self.weight.data.T @ self.u.data, dim=0)
        self.u.data = F.normalize(self.weight.data @ self.v.data, dim=0)
        return F.linear(x, self.weight / self.u.dot(self.weight.mv(self.v)), self.bias)


class OnlyInTraining(nn.Linear):
    """The same with a row as the vector, which is overwritten only in training mode, and a record of the norm."""

    def __init__(self, *sizes):
        super().__init__(*sizes)
        self.register_buffer("u", torch.randn(1, self.out_features))
        self.register_buffer("norm", torch.ones(1))

    def forward(self, x):
        with torch.no_grad():
            v = F.normalize(self.u @ self.weight)
            u = F.normalize(v @ self.weight.T)
        norm = (u @ self.weight @ v.T).squeeze()
        if self.training:
            with torch.no_grad():
                self.u[:], self.norm[:] = u, norm
        return F.linear(x, self.weight / norm, self.bias)


def test_spectral_norms_written_by_hand_bind():
    torch.manual_seed(0)
    net = nn.Sequential(Rebinding(3, 8), nn.SiLU(), ThroughData(8, 8), nn.SiLU(), OnlyInTraining(8, 8), nn.SiLU(), Rebinding(8, 1))
    run, said = train(net, steps=100, optimizer={"lr": 0.03})
    assert not said
    assert_whole_energy(run, net)
    for layer in run.load_into(net, network_alone=True)[::2]:
        matrix = layer(torch.eye(layer.in_features)) - layer.bias
        assert torch.linalg.matrix_norm(matrix, 2).item() == pytest.approx(1, abs=1e-3)


def test_a_run_whose_export_had_fixed_vectors_resumes(monkeypatch):
    with monkeypatch.context() as earlier_version:
        earlier_version.setattr(torch_export, "_find_power_iterations", lambda *_: [])
        run, _ = train(mlp(Rebinding), accept="wrong_energy")
    with pytest.raises(kelvin.KelvinError, match='^resume: .* differs from your function.*accept="wrong_energy"'):
        kelvin.train(X, mlp(Rebinding), steps=6, out=run.folder, resume=True, **BRIEF)
    keys = {"steps": 6, "out": run.folder, "resume": True, "accept": "wrong_energy", **BRIEF}
    with pytest.warns(kelvin.KelvinWarning, match="^resume: .* differs from your function"):
        with pytest.raises(kelvin.KelvinError, match="its spectral norms have fixed vectors in the earlier export"):
            kelvin.train(X, mlp(Rebinding), **keys)
        resumed = kelvin.train(X, **keys)
    assert resumed.metrics["step"][-1] == 6


class Centred(nn.Linear):
    """It subtracts a running mean of its inputs, and keeps other records of its calls."""

    def __init__(self, *sizes, subtracts=True):
        super().__init__(*sizes)
        self.register_buffer("mean", torch.zeros(self.in_features))
        self.subtracts, self.calls, self.history, self.lock = subtracts, 0, [], threading.Lock()

    def forward(self, x):
        centred = x - self.mean if self.subtracts else x
        self.mean.mul_(0.9).add_(0.1 * x.detach().mean(0))
        self.calls += 1
        self.history.append(x.shape[0])
        return super().forward(centred)


def test_a_buffer_on_which_the_energy_depends_is_refused_unless_accepted():
    net = nn.Sequential(Centred(3, 4), nn.Tanh(), nn.Linear(4, 1))
    with unchanged(net), pytest.raises(kelvin.KelvinError, match='each call of the network changes 0.mean.*accept="wrong_energy"'):
        train(net)
    run, said = train(net, accept="wrong_energy")
    assert "differs from your function: each call of the network changes 0.mean" in said[0]
    assert run.evaluation["verdict"].startswith("differs from your function: each call of the network changes 0.mean")


def test_another_buffer_that_changes_is_named():
    run, said = train(nn.Sequential(Centred(3, 4, subtracts=False), nn.Tanh(), nn.Linear(4, 1)))
    assert said == ["each call of the network changes 0.mean; Kelvin trains with the present values, and keeps them"]


def test_a_mask_that_is_written_into_a_weight_is_refused_and_holds_if_accepted():
    class Masked(nn.Linear):
        def forward(self, x):
            self.weight.data *= torch.ones_like(self.weight).tril()
            return super().forward(x)

    net = mlp(Masked)
    with pytest.raises(kelvin.KelvinError, match='parametrize; or take the wrong result with accept="overwritten_parameter"'):
        train(net)
    run, said = train(net, optimizer={"lr": 0.1}, accept="overwritten_parameter")
    assert len(said) == 1 and said[0].startswith("the network overwrites the parameter 0.weight, 2.weight, 4.weight")
    assert_whole_energy(run, net)


def test_a_sampling_leaves_a_module_as_it_was():
    class Confined(Rebinding):
        def forward(self, x):
            return super().forward(x).sum(1) + x.square().sum(1)

    net = Confined(2, 4)
    with unchanged(net), warnings.catch_warnings():
        warnings.simplefilter("ignore", kelvin.KelvinWarning)
        kelvin.sample(net, 2, 100, accept="wrong_energy", progress=False)  # Each call iterates further.


class Ring(nn.Module):
    """Messages along the edges of a batch of graphs, which a loop over the batch lists."""

    def __init__(self):
        super().__init__()
        self.message = nn.Sequential(nn.Linear(1, 4), nn.SiLU(), nn.Linear(4, 1))

    def forward(self, x):
        points, edges = x.reshape(-1, 2), torch.tensor([[0, 1, 2], [1, 2, 0]])
        a, b = torch.cat([edges + 3 * i for i in range(x.shape[0])], 1)
        return self.message((points[a] - points[b]).square().sum(1, keepdim=True)).view(-1, 3).sum(1)


def test_a_network_with_a_loop_over_its_batch_is_trained():
    x, net = np.random.default_rng(0).normal(size=(64, 3, 2)).astype("float32"), Ring()
    run, said = train(net, x)
    assert not said
    assert_whole_energy(run, net, x)


def test_a_loop_over_the_batch_in_a_term_is_refused_with_its_line():
    def term(model, x):
        return sum(model(row[None]).sum() for row in x)

    with pytest.raises(ValueError, match=r"^loss term: it loops over the rows .*test_module_state.py:\d+: return sum\(model.*\]\)$"):
        train(mlp(), loss=term, out="refused")
    assert not os.path.exists("refused")


def test_a_module_is_exported_although_a_matrix_is_singular_at_the_example():
    class Roots(nn.Module):
        def forward(self, x):
            return torch.linalg.cholesky(torch.diag_embed(x)).sum((1, 2))

    torch_export.export(Roots(), -torch.ones(2, 3), "singular.onnx", train=False)
    values = kelvin._comparison.evaluate({"path": "singular.onnx"}, np.array([[1.0, 4, 9]]), ["--backend", "go"])
    assert values["go"].energy == pytest.approx([6])


def test_a_lazy_module_is_refused_as_it_is():
    net = nn.LazyLinear(1)
    with pytest.raises(ValueError, match="weight has no values yet"):
        kelvin.train(X, net)
    assert net.has_uninitialized_params()
