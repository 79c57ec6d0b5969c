"""The controls of the benchmark of learning, in plain PyTorch. Each trains a network for a processor time, and returns the whole energy."""
import copy
import math
import time
from collections.abc import Callable, Iterator

import torch
from torch import nn

from benchmarks.learning.mixtures import Mixture
from benchmarks.learning.tasks import Energy

BATCH, LANGEVIN_STEPS, FLIPS, BUFFER = 128, 20, 10, 1024
TARGET_ACCEPT, ADAPTATION_RATE, FIRST_STEP_SIZE = 0.57, 0.05, 0.05  # of MALA
NARROW_BASE, WIDE_BASE = 1.1, 2  # in standard deviations of the rows; residual networks diverge on the wide one


def shares_left(seconds: float) -> Iterator[float]:
    """Yields the share of a processor time that is left, until none is."""
    end = time.process_time() + seconds
    while (left := (end - time.process_time()) / seconds) > 0:
        yield left


def batch_of(rows: torch.Tensor, size: int = BATCH) -> torch.Tensor:
    return rows[torch.randint(len(rows), (size,))]


def minimise(optimizer: torch.optim.Optimizer, loss: torch.Tensor, left: float) -> None:
    """One step, at a rate that falls with the share of the training that is left."""
    optimizer.param_groups[0]["lr"] = optimizer.defaults["lr"] * (0.01 + 0.99 * math.sin(math.pi / 2 * left) ** 2)
    optimizer.zero_grad()
    loss.backward()
    nn.utils.clip_grad_norm_(optimizer.param_groups[0]["params"], 1)
    optimizer.step()


def descend(net: nn.Module, optimizer: torch.optim.Optimizer, rows: torch.Tensor, negatives: torch.Tensor, left: float) -> None:
    """One step of contrastive divergence."""
    positive, negative = net(torch.cat([batch_of(rows), negatives])).flatten().chunk(2)
    minimise(optimizer, (positive - negative + 1e-4 * (positive**2 + negative**2)).mean(), left)


def on_gaussian_base(net: nn.Module, centre: torch.Tensor, width: torch.Tensor) -> Energy:
    """The whole energy of net on a Gaussian whose mean and standard deviations have the shape of a row."""
    return lambda x: net(x).flatten() + ((x - centre) / width).square().flatten(1).sum(1) / 2


def persistent_cd(net: nn.Module, rows: torch.Tensor, seconds: float, rate: float, step_size: float, restart: float) -> Energy:
    """Trains net with unadjusted Langevin chains from a replay buffer, at a rate that falls over the given processor time."""
    centre, width = rows.mean(0), WIDE_BASE * rows.std(0)

    def from_base(n: int) -> torch.Tensor:
        return centre + width * torch.randn(n, *centre.shape)

    optimizer = torch.optim.Adam(net.parameters(), rate, (0.5, 0.999))
    buffer = from_base(BUFFER)
    for left in shares_left(seconds):
        chosen = torch.randperm(BUFFER)[:BATCH]
        chains = buffer[chosen]
        restarted = torch.rand(BATCH) < restart
        chains[restarted] = from_base(int(restarted.sum()))
        for _ in range(LANGEVIN_STEPS):
            gradient = torch.autograd.grad(net(chains.requires_grad_()).sum(), chains)[0]
            chains = chains.detach()
            chains = chains - step_size * (gradient + (chains - centre) / width**2) + math.sqrt(2 * step_size) * torch.randn_like(chains)
        buffer[chosen] = chains
        descend(net, optimizer, rows, chains, left)
    return on_gaussian_base(net, centre, width)


def persistent_cd_with_mala(net: nn.Module, rows: torch.Tensor, seconds: float, rate: float, steps: int, restart: float) -> Energy:
    """Trains net with MALA chains that start, and with the probability restart start again, at rows. Their step size adapts."""
    energy = on_gaussian_base(net, rows.mean(0), NARROW_BASE * rows.std(0))

    def with_gradient(x: torch.Tensor) -> tuple[torch.Tensor, torch.Tensor]:
        x = x.detach().requires_grad_()
        energies = energy(x)
        return energies.detach()[:, None], torch.autograd.grad(energies.sum(), x)[0]

    optimizer = torch.optim.Adam(net.parameters(), rate, (0.5, 0.999))
    chains, step_size = batch_of(rows), FIRST_STEP_SIZE
    for left in shares_left(seconds):
        chains = torch.where(torch.rand(BATCH, 1) < restart, batch_of(rows), chains)
        here, gradient = with_gradient(chains)
        for _ in range(steps):
            noise, scale = torch.randn_like(chains), math.sqrt(2 * step_size)
            proposal = chains - step_size * gradient + scale * noise
            there, next_gradient = with_gradient(proposal)
            back = (chains - proposal + step_size * next_gradient) / scale
            accept = torch.rand_like(here).log() < here - there + (noise.square() - back.square()).sum(1, keepdim=True) / 2
            chains, here, gradient = (torch.where(accept, *pair) for pair in ((proposal, chains), (there, here), (next_gradient, gradient)))
            step_size *= math.exp(ADAPTATION_RATE * (accept.float().mean().item() - TARGET_ACCEPT))
        descend(net, optimizer, rows, chains, left)
    return energy


def persistent_cd_of_bits(net: nn.Module, rows: torch.Tensor, seconds: float, rate: float, redraw: float) -> Energy:
    """Its chains make Metropolis steps that flip one bit, or with the probability redraw propose uniform bits."""
    optimizer = torch.optim.Adam(net.parameters(), rate)
    chains, flips = batch_of(rows), torch.eye(rows.shape[1])
    for left in shares_left(seconds):
        with torch.no_grad():
            here = net(chains)
            for _ in range(FLIPS):
                proposal = torch.randint_like(chains, 2) if torch.rand(()) < redraw else (chains - batch_of(flips)).abs()
                there = net(proposal)
                accept = torch.rand_like(here).log() < here - there
                chains, here = torch.where(accept, proposal, chains), torch.where(accept, there, here)
        descend(net, optimizer, rows, chains, left)
    return net


def noise_contrastive(net: nn.Module, rows: torch.Tensor, seconds: float, rate: float, mixture: Mixture | None = None) -> Energy:
    """Noise-contrastive estimation (Gutmann and Hyvärinen 2010). The network corrects the noise: a mixture, or else the rows' Gaussian or
    independent bits."""
    d, size = torch.distributions, 4 * BATCH
    has_bits = bool(((rows == 0) | (rows == 1)).all())
    noise = d.Independent(d.Bernoulli(rows.mean(0)), 1) if has_bits else d.MultivariateNormal(rows.mean(0), rows.T.cov())
    optimizer = torch.optim.Adam(net.parameters(), rate)
    for left in shares_left(seconds):
        draws = mixture.sample(size) if mixture else noise.sample((size,))
        real, fake = net(torch.cat([batch_of(rows, size), draws])).chunk(2)
        minimise(optimizer, (nn.functional.softplus(real) + nn.functional.softplus(-fake)).mean(), left)
    return lambda x: net(x).flatten() - (mixture or noise).log_prob(x)


def train_flow(rows: torch.Tensor, seconds: float, has_splines: bool = False, checks: int = 10) -> Energy:
    """Trains zuko's masked autoregressive flow, or its neural spline flow, on whitened rows, and keeps the weights that a twentieth of them
    prefers. Returns −log p."""
    import zuko

    mean = rows.mean(0)
    values, axes = torch.linalg.eigh(rows.double().T.cov())
    whitening = (axes * values**-0.5 @ axes.T).float()
    if has_splines:
        flow, rate, decay = zuko.flows.NSF(len(mean), transforms=3, hidden_features=[64, 64]), 8e-3, 0.0
    else:
        flow, rate, decay = zuko.flows.MAF(len(mean), transforms=4, hidden_features=[max(128, 2 * len(mean))] * 2, activation=nn.SiLU), 3e-3, 0.2

    def energy(x: torch.Tensor) -> torch.Tensor:
        return float(values.log().sum()) / 2 - flow().log_prob((x - mean) @ whitening)

    def validate() -> tuple[float, dict[str, torch.Tensor]]:
        return float(energy(validation).detach().mean()), copy.deepcopy(flow.state_dict())

    validation, training = rows.tensor_split([len(rows) // 20])
    optimizer = torch.optim.AdamW(flow.parameters(), rate, weight_decay=decay)
    seen = [validate()]
    for left in shares_left(seconds):
        minimise(optimizer, energy(batch_of(training, 2 * BATCH)).mean(), left)
        if 1 - left > len(seen) / checks:
            seen.append(validate())
    flow.load_state_dict(min([*seen, validate()], key=lambda check: check[0])[1])
    return energy


Control = tuple[Callable[..., Energy], list[tuple[float, ...]]]  # with its settings, the arguments after the seconds
NCE: Control = noise_contrastive, [(0.01,), (0.003,)]
CONTROLS: dict[str, dict[str, Control]] = {
    "real": {"PCD": (persistent_cd_with_mala, [(0.01, 2, 0), (0.003, 5, 0.02), (0.001, 10, 0.02)]), "NCE": NCE},
    "binary": {"PCD": (persistent_cd_of_bits, [(0.003, 0), (0.003, 0.3), (0.01, 0.3)]), "NCE": NCE},
}
