"""kelvin.Chains samples the function of PyTorch that it is given, or says that it does not."""

import contextlib
import copy
import io
import random

import kelvin
import numpy as np
import pytest
from kelvin._chain_check import Batch, Sign

torch = pytest.importorskip("torch")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]

from torch import nn  # noqa: E402

KEYS = {"base": "flat", "backend": {"kind": "go", "threads": 1}, "tempering": {"chains": 64, "rungs": 3}}
ROWS = 2 * torch.randn(1000, 1, generator=torch.Generator().manual_seed(0))


class Well(nn.Module):
    def __init__(self, first=None):
        super().__init__()
        self.centre, self.temperature, self.first = nn.Parameter(torch.zeros(1)), 1.0, first or nn.Identity()

    def forward(self, x):
        return (self.first(x) - self.centre).square().sum(1) / (2 * self.temperature)


def has_moments(chains, mean, std, **arguments):
    x = torch.cat([chains.step(**arguments) for _ in range(120)][70:]).double()
    assert (x.mean().item(), x.std().item()) == (pytest.approx(mean, abs=0.15 * std), pytest.approx(std, rel=0.1))


def test_a_lambda_is_followed_in_its_modules_and_tensors_without_a_new_export():
    frozen, shift = Well().requires_grad_(False), torch.compile(nn.Linear(1, 1), backend="eager")
    log_t, offset = torch.zeros((), requires_grad=True), torch.zeros(1)
    nn.init.ones_(shift.weight), nn.init.zeros_(shift.bias)
    with kelvin.Chains(lambda x: frozen(shift(x) - offset) / log_t.exp(), ROWS, **KEYS) as chains:
        chains.step()
        with torch.no_grad():
            frozen.centre.fill_(1), shift.bias.fill_(-0.5), offset.fill_(0.5), log_t.fill_(np.log(0.25))
        has_moments(chains, 2, 0.5)
        assert chains._exports == 1


def test_a_frozen_copy_in_float64_is_followed_and_only_its_changes_are_sent():
    net = Well().double().requires_grad_(False)
    with kelvin.Chains(net, ROWS, **KEYS) as chains:
        net.centre.data += 1
        has_moments(chains, 1, 1)
        assert chains._with_weights(None)._changed == (0, 0) and list(net.state_dict()) == ["centre"]
        net.centre.data += 1
        begin, end = chains._with_weights(None)._changed
        assert end - begin == 1


def test_a_new_temperature_and_a_hook_are_followed_and_steady_changes_are_named():
    net = Well()
    with kelvin.Chains(net.forward, ROWS, **KEYS) as chains:
        net.temperature = 0.25
        chains.step()
        assert chains._exports == 2  # at once
        has_moments(chains, 0, 0.5)
        net.first.register_forward_hook(lambda module, x, y: y - 2)
        has_moments(chains, 2, 0.5)
        net.temperature = 1.0
        with pytest.warns(kelvin.KelvinWarning, match="keeps changing"):
            has_moments(chains, 2, 1)
        net.first.register_forward_hook(lambda module, x, y: 2 * y if y.max() > -100 else y)
        with pytest.raises(kelvin.KelvinError, match="differs from your function.*a new export fails.*branches on the values"):
            has_moments(chains, 2, 1)
        with pytest.raises(kelvin.KelvinError, match="differs from your function"):  # A loop that goes on gets no negatives either.
            chains.step()


def test_the_check_leaves_no_trace_ignores_dropout_and_names_batch_statistics():
    class Noisy(nn.Module):
        def __init__(self):
            super().__init__()
            self.layers = nn.Sequential(nn.utils.spectral_norm(nn.Linear(1, 8)), nn.Dropout(0.3), nn.BatchNorm1d(8).eval())

        def forward(self, x):
            random.random(), np.random.random()
            return nn.functional.dropout(self.layers(x), 0.03, self.training).square().sum(1) + x[:, 0] ** 2

    def everything():
        return [
            *net.state_dict().values(),
            torch.get_rng_state(),
            np.random.get_state()[2],
            random.getstate()[1][-1],
            net.layers[1].training,
        ]

    torch.manual_seed(0)
    net = Noisy()
    with kelvin.Chains(net, ROWS, **KEYS) as chains:
        pending, before = net(ROWS).mean(), copy.deepcopy(everything())
        for _ in range(60):
            chains.step()
        pending.backward()
        net.train()
        with pytest.raises(kelvin.KelvinError, match="in training mode its energies.*batch norm"):
            for _ in range(50):
                chains.step()
        assert all(np.array_equal(now, then) for now, then in zip(everything(), before))


@pytest.mark.parametrize("sign", [1, -1], ids=["wrong", "right"])
def test_a_wrong_sign_stops_the_loop_within_100_steps(sign):
    torch.manual_seed(0)
    f, rows = nn.Sequential(nn.Linear(2, 32), nn.SiLU(), nn.Linear(32, 1)), torch.randn(1000, 2)
    optimizer = torch.optim.Adam(f.parameters())
    stopped = pytest.raises(kelvin.KelvinError, match='wrong sign.*accept="wrong_sign"') if sign == 1 else contextlib.nullcontext()
    with kelvin.Chains(lambda x: sign * f(x), rows, **KEYS) as chains, stopped:
        for batch in rows[torch.randint(1000, (100, 64))]:
            optimizer.zero_grad()
            (f(chains.step()).mean() - f(batch).mean()).backward()  # f is the log density
            optimizer.step()


@pytest.mark.parametrize(("share", "named"), [(0.25, True), (0.02, False), (-0.25, False)])
def test_chains_that_run_away_do_not_hide_a_wrong_sign(share, named):
    """The gap triples between two checks. The updates make a share of that, and the chains the rest."""
    states, of_rows = Batch(np.zeros((64, 2)), None), np.linspace(-1, 1, 64)
    sign = Sign(states, may_be_posterior=False)
    said = sign.observe(states, np.full(64, -10.0), of_rows)
    for gap in 10 * 3.0 ** np.arange(6):
        said = sign.observe(states, np.full(64, -3 * gap), np.r_[of_rows, np.full(64, -gap - share * 2 * gap)])
    assert ("wrong sign" in said) == named


class Joint(Well):
    """The signature of JEM's network."""

    def forward(self, x, y=None):
        energies = (x - self.centre - torch.tensor([-3.0, 3.0])).square() / 2
        return -(-energies).logsumexp(1) if y is None else energies.gather(1, y[:, None])[:, 0]


def test_classes_reach_an_optional_argument_also_from_a_loss_of_torchebm():
    losses, net, ones = pytest.importorskip("torchebm.losses"), Joint(), torch.ones(100, dtype=torch.long)
    with kelvin.Chains(net, ROWS, context=(ROWS[:, 0] > 0).long(), **KEYS) as chains:
        has_moments(chains, 3, 1, context=ones[:64])
        torch.testing.assert_close(chains.energy(ROWS[:100], ones), net(ROWS[:100], ones))
        with pytest.raises(ValueError, match="context: it has numbers from 0 to 2, which the energy refuses"):
            chains.step(context=2 * ones[:64])
        loss = losses.ContrastiveDivergence(net, chains, persistent=True, buffer_size=200)
        negatives = [loss(ROWS[:100], model_kwargs={"y": 0 * ones})[1] for _ in range(30)][-1]
        assert negatives.shape == (100, 1) and negatives.mean() == pytest.approx(-3, abs=0.4)
        with pytest.raises(kelvin.KelvinError, match='do not follow.*accept="fixed_temperature"'):
            chains.register_scheduler("noise_scale", None)


def test_a_loop_may_have_gradients_for_its_weights_that_no_export_keeps():
    class Clipped(torch.autograd.Function):
        forward = staticmethod(lambda _, w: w.clone())
        backward = staticmethod(lambda _, g: g.clamp(-1e-3, 1e-3))

    class ClippedWell(Well):
        def forward(self, x):
            return (x - Clipped.apply(self.centre)).square().sum(1) / 2

    with kelvin.Chains(ClippedWell(), ROWS, **KEYS) as chains:
        has_moments(chains, 0, 1)


class Holder(nn.Module):
    def __init__(self, local):
        super().__init__()
        self.net = Well()
        self.chains = kelvin.Chains((lambda x: self.net(x)) if local else self.energy, ROWS, **KEYS)
        self.head = nn.Linear(1, 1)

    def energy(self, x):
        return self.net(x)


def reloaded(module):
    file = io.BytesIO()
    torch.save(module, file)
    return torch.load(io.BytesIO(file.getvalue()), weights_only=False)


def test_a_module_that_holds_chains_is_saved_with_them():
    holder = Holder(local=False)
    with holder.chains as chains:
        chains.step()
        with reloaded(holder).chains as loaded:
            assert repr(loaded) == "Chains(not started)" and all(torch.equal(loaded.step(), chains.step()) for _ in range(12))


def test_the_chains_of_a_copy_follow_the_copy_and_a_lambda_is_saved_without_its_function():
    holder = Holder(local=True)
    with holder.chains as chains:
        twin, loaded = copy.deepcopy(holder), reloaded(holder)
        twin.net.centre.data += 2
        with twin.chains:
            twin.chains.step()
            twin.net.temperature = 0.25
            with torch.inference_mode():  # as in Lightning's validation
                twin.chains.step()
            twin.net.centre.data -= 1
            has_moments(twin.chains, 1, 0.5)
        with pytest.raises(ValueError, match="lambda.*load_state_dict"):
            loaded.chains.step()
        first = chains.step()
        chains.load_state_dict(loaded.chains.state_dict())
        assert torch.equal(chains.step(), first)


def test_one_rung_begins_at_the_scale_of_the_rows():
    net = Well()
    net.temperature, net.centre.data[0] = 1e-6, 0.01
    with kelvin.Chains(net, 0.01 + ROWS / 2000, backend=KEYS["backend"], tempering={"rungs": 1}) as chains:
        has_moments(chains, 0.01, 0.001)
