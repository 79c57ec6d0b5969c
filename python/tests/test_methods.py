"""The published methods of docs/howto/own-loop.md that have no example learn what is true of small data."""

import os
import warnings

import kelvin
import pytest

torch = pytest.importorskip("torch")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]

import torch.nn.functional as F  # noqa: E402
from torch import nn  # noqa: E402

GO = {"kind": "go", "threads": 1}
long = pytest.mark.skipif(not os.environ.get("KELVIN_TEST_LONG"), reason="KELVIN_TEST_LONG=1 runs it: a training with its evaluation")


@pytest.fixture(autouse=True)
def seed():
    torch.manual_seed(0)


def mlp(inputs, width=32, outputs=1):
    return nn.Sequential(nn.Linear(inputs, width), nn.SiLU(), nn.Linear(width, width), nn.SiLU(), nn.Linear(width, outputs))


def batches(n, steps, size=32):
    return torch.randint(n, (steps, size))


def descend(optimizer, loss):
    optimizer.zero_grad()
    loss.backward()
    optimizer.step()


def penalised(real, fake, weight):
    return (real - fake + weight * (real**2 + fake**2)).mean()


QUADRANTS = 0.2 + 0.6 * F.interpolate(torch.eye(4).reshape(4, 1, 2, 2), scale_factor=2)  # images of 4 × 4 pixels, one for each class


def quadrants(n):
    classes = torch.randint(4, (n,))
    return QUADRANTS[classes] + 0.05 * torch.randn(n, 1, 4, 4), classes


def test_short_run_chains_of_a_log_density_reach_the_images():
    """The UvA course. ebm-anatomy differs by its temperature and its buffer."""
    f, (x, _) = nn.Sequential(nn.Flatten(), mlp(16)), quadrants(1000)
    optimizer = torch.optim.Adam(f.parameters(), 3e-3, (0.0, 0.999))
    with kelvin.Chains(
        lambda x: -f(x), x, base="flat", short_run=True, tempering={"chains": 32}, buffer={"size": 256}, backend=GO
    ) as chains:
        for i in batches(1000, 300):
            descend(optimizer, penalised(-f(x[i]), -f(negatives := chains.step()), 0.1))
    reached, noise = (torch.cdist(z.flatten(1), QUADRANTS.flatten(1)).min(1).values.median() for z in (negatives, torch.rand_like(x)))
    assert reached < 2 / 3 * noise  # The chains begin as such noise.


def test_gibbs_with_gradients_beats_independent_bits():
    truth = torch.distributions.Bernoulli(0.05 + 0.9 * torch.eye(2).repeat_interleave(4, 1))
    x, states = truth.sample([500]).flatten(0, 1), (torch.arange(256)[:, None] >> torch.arange(8) & 1).float()
    f = mlp(8)
    optimizer = torch.optim.Adam(f.parameters(), 1e-2, (0.5, 0.999))
    keys = {"read": {"states": "binary"}, "sampler": {"kind": "gwg"}, "tempering": {"chains": 32}, "backend": GO}
    with kelvin.Chains(lambda x: -f(x), x, base="flat", **keys) as chains:
        for i in batches(1000, 200):
            descend(optimizer, f(chains.step()).mean() - f(x[i]).mean())
    assert f(states).logsumexp(0) - f(x).mean() < 2.7  # the entropy is 2.28, and independent bits have 5.55


def test_igebm_keeps_its_buffer_in_its_classes():
    class Net(nn.Module):
        def __init__(self):
            super().__init__()
            self.first, self.gains, self.last = nn.Linear(16, 32), nn.Embedding(4, 64), nn.Linear(32, 1)

        def forward(self, x, y=None):
            gain, shift = self.gains(y).chunk(2, 1)
            return self.last(F.leaky_relu(gain * self.first(x.flatten(1)) + shift, 0.2))

    net, (x, y), buffer, classes = Net(), quadrants(1000), torch.rand(128, 1, 4, 4), torch.randint(4, (128,))
    optimizer = torch.optim.Adam(net.parameters(), 3e-3, (0.0, 0.999))
    with kelvin.Chains(net, x, base="flat", short_run=True, context=y, tempering={"chains": 32}, backend=GO) as chains:
        for i in batches(1000, 300):
            j = torch.randperm(128)[:32]
            starts = torch.where(torch.rand(32, 1, 1, 1) < 0.05, torch.rand(32, 1, 4, 4), buffer[j])
            buffer[j] = chains.step(starts=starts, context=classes[j])
            descend(optimizer, penalised(net(x[i], y[i]), net(buffer[j], classes[j]), 1))
    assert (torch.cdist(buffer.flatten(1), QUADRANTS.flatten(1)).argmin(1) == classes).float().mean() > 0.8  # chance is 0.25


def test_graph_ebm_joins_nodes_of_one_kind():
    """A row has the kinds of three nodes, and the edge from each to the next, which exists if they are of one kind."""

    def graphs(n):
        nodes = torch.randint(2, (n, 3)).float()
        return 0.8 * torch.cat([nodes, (nodes == nodes.roll(1, 1)).float()], 1) + 0.2 * torch.rand(n, 6)

    def energy(row):
        nodes, edges = row[:, :3], row[:, 3:]
        return message(8 * torch.stack([nodes, nodes[:, [2, 0, 1]], edges], 2) - 4).sum((1, 2))

    message = mlp(3)
    optimizer = torch.optim.Adam(message.parameters(), 3e-3, (0.0, 0.999))
    with kelvin.Chains(energy, graphs(1000), base="flat", short_run=True, tempering={"chains": 32}, backend=GO) as chains:
        for _ in range(200):
            descend(optimizer, penalised(energy(graphs(32)), energy(negatives := chains.step(starts=torch.rand(32, 6))), 0.1))
    nodes, edges = (negatives > 0.5).chunk(2, 1)
    assert (edges == (nodes == nodes.roll(1, 1))).float().mean() > 0.75  # chance is 0.5


def test_a_normalised_autoencoder_raises_the_energy_between_the_modes():
    def energy(x):
        return (x - decoder(F.normalize(encoder(x)))).square().sum(1) / log_t.exp()

    def on_manifold(z):
        return decoder(F.normalize(z))

    def gap():
        return (energy((modes + modes.roll(1, 0)) / 2).mean() - energy(x).mean()).item()

    encoder, decoder, log_t = mlp(2, 16, 2), mlp(2, 16, 2), nn.Parameter(torch.tensor(-2.0))
    modes = torch.tensor([[1.0, 1], [1, -1], [-1, -1], [-1, 1]])
    x = modes[torch.randint(4, (1000,))] + 0.15 * torch.randn(1000, 2)
    optimizer = torch.optim.Adam([*encoder.parameters(), *decoder.parameters(), log_t], 5e-3, (0.5, 0.999))
    for i in batches(1000, 100, 64):
        descend(optimizer, energy(x[i]).mean() * log_t.exp())
    before, keys = gap(), {"base": "flat", "backend": GO}
    latent = kelvin.Chains(lambda z: energy(on_manifold(z)) + z.square().sum(1), torch.randn(1000, 2), tempering={"chains": 64}, **keys)
    with latent, kelvin.Chains(energy, x, tempering={"rungs": 1, "chains": 64}, **keys) as visible:
        for i in batches(1000, 250, 64):
            descend(optimizer, energy(x[i]).mean() - energy(visible.step(starts=on_manifold(latent.step()))).mean())
    assert gap() > max(before, 0) + 1


def trained(y, net, context, term, steps):
    keys = {"optimizer": {"lr": 5e-3}, "train": {"batch": 32}, "read": {"test_fraction": 0.005}, "model": {"base": "none"}}
    brief = {"samples": 16, "scans": 4, "measure": 4, "figures": False}
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", kelvin.KelvinWarning)  # of so brief an evaluation
        run = kelvin.train(
            y, net, context=context, loss={"kind": "custom", "terms": [term]}, steps=steps, evaluate=brief, progress=False, **keys
        )
    assert "differs from your function" not in run.evaluation["verdict"]
    run.load_into(net, network_alone=True)


def slope(energy, y):
    y = y if y.requires_grad else y.detach().requires_grad_()
    return torch.autograd.grad(energy(y).sum(), y, create_graph=True)[0]


class Joined(nn.Sequential):
    def forward(self, y, context):
        return self[0](torch.cat([y, context], 1)).square().sum(1)


@long
def test_regression_by_nce_finds_the_width_of_the_noise():
    def nce(model, y, context):
        noise = torch.randn(y.shape[0], 16, 1)
        ys = torch.cat([y[:, None], noise], 1)
        energies = model(ys.flatten(0, 1), context[:, None].expand(-1, 17, -1).flatten(0, 1)).reshape(-1, 17)
        return -(ys[..., 0] ** 2 / 2 - energies).log_softmax(1)[:, 0].mean()

    net, context, grid = Joined(mlp(2, 32, 2)), 2 * torch.rand(2000, 1) - 1, torch.linspace(-2, 2, 401)
    trained(context + 0.2 * torch.randn(2000, 1), net, context, nce, 500)
    p = (-net(grid[:, None], torch.full((401, 1), 0.5))).softmax(0).detach()
    assert (p @ grid).item() == pytest.approx(0.5, abs=0.1) and (p @ (grid - 0.5) ** 2).sqrt().item() == pytest.approx(0.2, rel=0.3)


@long
def test_an_energy_based_transformer_predicts_by_descent():
    class Net(nn.Module):
        def __init__(self):
            super().__init__()
            self.embed, self.qkv, self.head = nn.Linear(2, 8), nn.Linear(8, 24), mlp(8, 16)
            self.places, self.rate = nn.Parameter(torch.randn(3, 8)), nn.Parameter(torch.tensor(1.0))

        def forward(self, y, context):
            h = self.embed(torch.cat([context.reshape(-1, 2, 2), y.reshape(-1, 1, 2)], 1)) + self.places
            q, k, v = self.qkv(h).chunk(3, -1)
            return self.head((h + (q @ k.mT / 3).softmax(-1) @ v)[:, -1])[:, 0]

    def descent(model, y, context):
        guess = torch.randn_like(y)
        for _ in range(2):
            guess = guess - model.rate * slope(lambda y: model(y, context), guess)
        return F.mse_loss(guess, y)

    net, context = Net(), torch.randn(2000, 2, 2)
    y = context[:, 0] + 0.05 * torch.randn(2000, 2)
    trained(y, net, context, descent, 600)
    assert descent(net, y, context) < 0.1 * y.var()


@long
def test_ired_adds_two_vectors():
    sigmas = torch.linspace(0.1, 0.95, 10)

    def improved(energy, y, size):
        moved = (y - size * slope(energy, y)).detach()
        return torch.where((energy(moved) > energy(y))[:, None], y, moved)

    def at_level(model, context, sigma):
        return lambda y: model(y, torch.cat([context[:, :-1], sigma], 1))

    def denoising_and_contrast(model, y, context):
        sigma, noise = sigmas[torch.randint(0, 10, (y.shape[0],))][:, None], torch.randn_like(y)
        energy, noisy = at_level(model, context, sigma), (1 - sigma**2).sqrt() * y + sigma * noise
        wrong = improved(energy, noisy + 2 * sigma * noise, sigma) + sigma * noise
        return F.mse_loss(slope(energy, noisy), noise) + 0.5 * F.softplus(energy(noisy) - energy(wrong)).mean()

    net, summands = Joined(mlp(7, 32, 2)), 2 * torch.rand(2000, 4) - 1
    y, context, guess = summands[:, :2] + summands[:, 2:], F.pad(summands, (0, 1), value=0.1), torch.randn(2000, 2)
    trained(y, net, context, denoising_and_contrast, 800)
    for sigma in sigmas.flip(0).repeat_interleave(3):
        guess = improved(at_level(net, context, sigma.expand(2000, 1)), guess, sigma)
    assert F.mse_loss(guess, y) < 0.05 * y.var()


@long
def test_energy_matching_carries_noise_to_both_modes():
    modes = torch.tensor([[-2.0, 0], [2, 0]])
    x, loss = modes[torch.randint(2, (2000,))] + 0.2 * torch.randn(2000, 2), {"kind": "energy_matching", "n_langevin_steps": 20}
    loss["lambda_cd"] = {"kind": "hold_linear", "start": 0, "end": 2, "hold": 0.8}
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", kelvin.KelvinWarning)  # of so brief a training
        keys = {"optimizer": {"lr": 5e-3}, "train": {"batch": 64}, "evaluate": {"samples": 64, "figures": False}}
        samples = torch.as_tensor(kelvin.train(x, mlp(2), loss=loss, steps=1000, progress=False, **keys).sample(500))
    distance, nearest = torch.cdist(samples, modes).min(1)
    assert distance.median() < 0.5 and 0.35 < nearest.float().mean() < 0.65  # The noise has a median distance of 1.7.


def test_a_term_with_an_inner_gradient_may_use_a_schedule_that_is_no_buffer(tmp_path):
    """As IRED's does. The schedule becomes a constant of the export."""
    onnx, sigmas = pytest.importorskip("onnx"), torch.linspace(0.1, 0.95, 11)

    def denoising(model, y):
        sigma = sigmas[torch.randint(0, 11, (y.shape[0],))][:, None]
        return (sigma * slope(model, y)).square().mean()

    kelvin.export_term(mlp(2, 4), denoising, torch.randn(4, 2), tmp_path / "term.onnx")
    constants = [onnx.numpy_helper.to_array(array).tolist() for array in onnx.load(tmp_path / "term.onnx").graph.initializer]
    assert sigmas.tolist() in constants
