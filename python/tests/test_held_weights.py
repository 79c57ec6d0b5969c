"""What a user holds fixed does not move: every way to hold a weight, under every optimizer, in train and in Chains."""

import copy
import warnings

import kelvin
import numpy as np
import pytest

torch = pytest.importorskip("torch")
pytestmark = pytest.mark.usefixtures("real_program")

from torch import nn  # noqa: E402

WIDTH, HALF = 16, 8
ROWS = (np.random.default_rng(0).normal(size=(400, 2)) @ [[1, 0.5], [0, 1]]).astype("float32")
BRIEF = {"progress": False, "evaluate": {"samples": 4, "scans": 1, "measure": 0, "figures": False}}
BACKEND = {"kind": "go", "threads": 1}
LISTED = ["listed.*", "first_name.weight", "last_name.weight", "pattern.*"]
ALL = slice(None)

# The ways to hold a weight: its name, and the entries that are held.
HELD = {
    "frozen": ("frozen.weight", ALL),
    "frozen and tied": ("frozen_tied.weight", ALL),
    "frozen in a shared layer": ("frozen_shared.weight", ALL),
    "frozen in the memory of a trained one": ("frozen_view.weight", ALL),
    "listed": ("listed.weight", ALL),
    "tied, and listed by its first name": ("first_name.weight", ALL),
    "tied, and listed by its last name": ("last_name.weight", ALL),
    "shared, and listed by a pattern": ("pattern.weight", ALL),
    "detached": ("detached.weight", ALL),
    "under no_grad": ("no_grad.weight", ALL),
    "a detached block": ("block.weight", (slice(HALF), slice(HALF))),
    "detached units of the first layer": ("first.weight", slice(HALF)),
    "their biases": ("first.bias", slice(HALF)),
}
TRAINED = {
    "tied": ("tied.weight", ALL),
    "in the memory of a frozen one": ("owner.weight", ALL),
    "beside a detached block": ("block.weight", slice(HALF, None)),
    "beside detached units": ("first.weight", slice(HALF, None)),
}
# The optimizer, whether it whitens, and the rows. Those in other units make the training scale the first layer.
TRAININGS = {
    "SOAP with decay and whitening, in other units": ({"kind": "soap", "weight_decay": 0.1}, True, 50 * ROWS),
    "AdamW": ({"kind": "adamw", "weight_decay": 0.1}, False, ROWS),
    "Adam with decay and whitening": ({"kind": "adam", "weight_decay": 0.1}, True, ROWS),
    "SGD with decay": ({"kind": "sgd", "momentum": 0.9, "weight_decay": 0.1}, False, ROWS),
}


def detach_part(weight, part):
    mask = torch.zeros(weight.shape, dtype=torch.bool)
    mask[part] = True
    return torch.where(mask, weight.detach(), weight)


class Holding(nn.Module):
    """A dense network with a layer for each row of the tables."""

    def __init__(self):
        super().__init__()
        torch.manual_seed(0)
        self.first = nn.Linear(2, WIDTH)
        self.plain = "frozen frozen_tied frozen_twin frozen_shared owner frozen_view listed".split()
        self.plain += "first_name first_twin last_twin last_name pattern tied twin".split()
        for name in [*self.plain, "detached", "no_grad", "block"]:
            self.add_module(name, nn.Linear(WIDTH, WIDTH, bias=False))
        self.frozen_twin.weight, self.twin.weight = self.frozen_tied.weight, self.tied.weight
        self.first_twin.weight, self.last_twin.weight = self.first_name.weight, self.last_name.weight
        self.frozen_again, self.again = self.frozen_shared, self.pattern
        self.frozen_view.weight = nn.Parameter(self.owner.weight.data)
        for layer in self.frozen, self.frozen_tied, self.frozen_shared, self.frozen_view:
            layer.requires_grad_(False)
        self.out = nn.Linear(WIDTH, 1)

    def forward(self, x):
        h = nn.functional.silu(x @ detach_part(self.first.weight, slice(HALF)).T + detach_part(self.first.bias, slice(HALF)))
        with torch.no_grad():
            fixed = self.no_grad.weight.clone()
        matrix = fixed + self.detached.weight.detach() + detach_part(self.block.weight, HELD["a detached block"][1])
        for name in [*self.plain, "frozen_again", "again"]:
            matrix = matrix + self.get_submodule(name).weight
        return self.out(nn.functional.silu(h @ matrix.T / 4))


def find_moved(table, before, net):
    return [way for way, (name, part) in table.items() if not torch.equal(before[name][part], net.state_dict()[name][part])]


@pytest.mark.parametrize("training", TRAININGS)
def test_a_training_moves_no_weight_that_is_held(training):
    optimizer, whiten, rows = TRAININGS[training]
    net = Holding()
    before = {name: tensor.clone() for name, tensor in net.state_dict().items()}
    keys = {"optimizer": optimizer, "train": {"whiten": whiten, "frames": 0, "patience": 0}, "model": {"frozen": LISTED}}
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        kelvin.train(rows, net, steps=12, backend=BACKEND, **keys, **BRIEF).load_into(net, network_alone=True)
    assert not any("your function" in str(warning.message) for warning in caught)
    is_scaled = net.first.weight[HALF:].norm() < before["first.weight"][HALF:].norm() / 10
    assert is_scaled == ("other units" in training)
    assert find_moved(HELD, before, net) == []
    assert find_moved(TRAINED, before, net) == list(TRAINED)
    assert net.twin.weight is net.tied.weight


@pytest.mark.filterwarnings("error::kelvin.KelvinWarning")
def test_chains_follow_the_trained_weights_and_their_run_has_the_held_ones():
    net = Holding()
    net.frozen_view.weight.data = net.frozen_view.weight.data.clone()  # The user's optimizer would move it.
    net.listed.requires_grad_(False), net.first_name.requires_grad_(False), net.last_name.requires_grad_(False)
    net.pattern.requires_grad_(False)
    before, optimizer = copy.deepcopy(net.state_dict()), torch.optim.SGD(net.parameters(), 0.1)
    with kelvin.Chains(net, ROWS, base="gaussian", backend=BACKEND, tempering={"chains": 16, "rungs": 3}) as chains:
        assert not any(name.startswith("frozen") for name in chains._process.weights)
        for _ in range(3):
            optimizer.zero_grad()
            (net(torch.tensor(ROWS)).mean() - net(chains.step()).mean()).backward()
            optimizer.step()
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # The model does not fit these rows.
            run = chains.to_run("run", **BRIEF)
            loaded = run.load_into(Holding(), network_alone=True)
    assert run.evaluation["status"] != "wrong_energy"
    assert find_moved(HELD, before, loaded) == []
    assert find_moved(TRAINED, before, loaded) == list(TRAINED)
    torch.testing.assert_close(loaded.state_dict(), net.state_dict(), rtol=0, atol=0)


def test_a_shared_variable_of_flax_is_frozen_by_any_name_and_a_stopped_block_stays():
    jax, nnx = pytest.importorskip("jax"), pytest.importorskip("flax.nnx")

    class Shared(nnx.Module):
        def __init__(self):
            rngs = nnx.Rngs(0)
            self.a, self.b, self.c = (nnx.Linear(2, 2, rngs=rngs) for _ in range(3))
            self.b.kernel = self.a.kernel

        def __call__(self, x):
            kernel = self.c.kernel[...]
            kernel = jax.numpy.where(np.eye(2) > 0, jax.lax.stop_gradient(kernel), kernel)
            return ((self.b(jax.nn.silu(self.a(x))) @ kernel) ** 2).sum(1)

    net, first = Shared(), Shared()
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        keys = {"model": {"frozen": ["['b']*"], "base": "gaussian"}, "optimizer": {"kind": "soap"}}
        kelvin.train(ROWS, net, steps=12, backend=BACKEND, **keys, **BRIEF).load_into(net, network_alone=True)
    np.testing.assert_array_equal(net.a.kernel[...], first.a.kernel[...])
    np.testing.assert_array_equal(net.c.kernel[...] == first.c.kernel[...], np.eye(2))
