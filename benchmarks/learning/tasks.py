"""The tasks and networks of the benchmark of learning. Each task has a known density, and measures a model's log Z with judge.py."""
import abc
import functools
import math
from collections.abc import Callable
from typing import Any, NamedTuple

import numpy as np
import torch
from numpy.random import Generator
from torch import Tensor, nn

from benchmarks.learning import judge
from benchmarks.learning.judge import Energy
from benchmarks.learning.mixtures import Mixture, fit_mixture

log_sum_exp = np.logaddexp.reduce

TEST_ROWS, DRAWS = 40_000, 60_000


class Residual(nn.Module):
    def __init__(self, dim: int, width: int = 48):
        super().__init__()
        self.first = nn.Linear(dim, width)
        self.last = nn.Sequential(nn.LayerNorm(width), nn.Linear(width, 1))
        self.blocks = nn.ModuleList(nn.Sequential(nn.LayerNorm(width), nn.Linear(width, width), nn.SiLU(), nn.Linear(width, width)) for _ in range(2))

    def forward(self, x: Tensor) -> Tensor:
        h = self.first(x)
        for block in self.blocks:
            h = h + block(h)
        return self.last(h)


class Gated(nn.Module):
    """Three residual blocks with gated units (Shazeer 2020): about 150,000 weights."""

    def __init__(self, dim: int, width: int = 128):
        super().__init__()
        self.first, self.last = nn.Linear(dim, width), nn.Linear(width, 1)
        self.ups = nn.ModuleList(nn.Sequential(nn.LayerNorm(width, elementwise_affine=False), nn.Linear(width, 2 * width)) for _ in range(3))
        self.downs = nn.ModuleList(nn.Linear(width, width) for _ in range(3))

    def forward(self, x: Tensor) -> Tensor:
        h = self.first(x)
        for up, down in zip(self.ups, self.downs):
            value, gate = up(h).chunk(2, 1)
            h = h + down(value * nn.functional.silu(gate))
        return self.last(h)


class Convolutions(nn.Module):
    """A small CNN along the coordinates."""

    def __init__(self, _dim: int, channels: int = 16):
        super().__init__()
        self.layers = nn.Sequential(nn.Conv1d(1, channels, 3, padding=1), nn.SiLU(), nn.Conv1d(channels, channels, 3, padding=1), nn.SiLU())
        self.last = nn.Linear(channels, 1)

    def forward(self, x: Tensor) -> Tensor:
        return self.last(self.layers(x[:, None]).sum(2))


class Attention(nn.Module):
    """A small transformer whose tokens are pairs of coordinates."""

    def __init__(self, dim: int, width: int = 16):
        super().__init__()
        self.embed, self.last = nn.Linear(2, width), nn.Linear(width, 1)
        self.position = nn.Parameter(0.1 * torch.randn(dim // 2, width))
        self.layer = nn.TransformerEncoderLayer(width, 2, 2 * width, 0.0, "gelu", batch_first=True, norm_first=True)

    def forward(self, x: Tensor) -> Tensor:
        return self.last(self.layer(self.embed(x.unflatten(1, (-1, 2))) + self.position).sum(1))


def mlp(activation: type[nn.Module], hidden: list[int], dim: int) -> nn.Module:
    layers = [layer for a, b in zip([dim, *hidden], hidden) for layer in (nn.Linear(a, b), activation())]
    return nn.Sequential(*layers, nn.Linear(hidden[-1], 1))


NETWORKS: dict[str, Callable[[int], nn.Module]] = {
    "residual": Residual,
    "gated": Gated,
    "cnn": Convolutions,
    "transformer": Attention,
    "silu32": functools.partial(mlp, nn.SiLU, [32] * 2),
    "silu": functools.partial(mlp, nn.SiLU, [64] * 2),
    "silu128": functools.partial(mlp, nn.SiLU, [128] * 2),
    "silu256": functools.partial(mlp, nn.SiLU, [256] * 2),
    "relu": functools.partial(mlp, nn.ReLU, [64] * 2),
    "tanh": functools.partial(mlp, nn.Tanh, [32] * 2),
    "elu64": functools.partial(mlp, nn.ELU, [64] * 3),
    "elu256": functools.partial(mlp, nn.ELU, [256] * 3),  # that of Dai et al. 2020 and Zhang et al. 2022
}


class Error(NamedTuple):
    kl: float  # KL(truth ‖ model) in nats; infinite for a model that has diverged
    nll: float
    log_z: float
    ess: float  # of the importance sample; if it is small, the figures are lower bounds
    far_share: float = math.nan  # of the model's mass, beyond 99.9 % of the rows
    share_error: float = math.nan  # see Task.share_error
    rare_error: float = math.nan  # of a molecule, in kT


class Task(abc.ABC):
    dim: int
    states, rows = "real", 50_000
    networks: tuple[str, ...] = ("residual", "silu", "relu")
    model: dict[str, Any] = {}  # keys that declare the domain

    def formula(self) -> nn.Module:
        """The network of a physical system."""
        raise ValueError(f"formula: {type(self).__name__} is no physical system, want one of {', '.join(NETWORKS)}")

    @abc.abstractmethod
    def draw(self, n: int, rng: Generator) -> np.ndarray:
        """Rows [n, dim]."""

    @abc.abstractmethod
    def log_p(self, x: np.ndarray) -> np.ndarray:
        """The normalised log density of rows, [n]."""

    def proposal(self, rng: Generator) -> tuple[np.ndarray, np.ndarray]:
        """Draws with their log density: two thirds of the truth, and a third of its Gaussian, or of uniform bits."""
        true, n = self.draw(2 * DRAWS // 3, rng), DRAWS // 3
        if self.states == "binary":
            x = np.concatenate([true, rng.integers(2, size=(n, self.dim))])
            broad = np.full(DRAWS, -self.dim * math.log(2))
        else:
            mean, root = true.mean(0), np.linalg.cholesky(np.cov(true.T))
            x = np.concatenate([true, mean + rng.normal(size=(n, self.dim)) @ root.T])
            broad = log_normal(np.linalg.solve(root, (x - mean).T).T, 1).sum(1) - np.log(np.diag(root)).sum()
        return x, np.logaddexp(self.log_p(x) + math.log(2 / 3), broad + math.log(1 / 3))

    @functools.cached_property
    def probes(self) -> tuple[np.ndarray, float, np.ndarray, np.ndarray]:
        rng = np.random.default_rng(1000)
        test = self.draw(TEST_ROWS, rng)
        return test, -self.log_p(test).mean(), *self.proposal(rng)

    def split(self, test_rows: int, rng: Generator) -> list[np.ndarray]:
        """The training and the test rows."""
        return [self.draw(n, rng) for n in (self.rows, test_rows)]

    def embed(self, x: Tensor) -> Tensor:
        """The rows that Kelvin gets for those of the task."""
        return x

    def log_modes(self, x: np.ndarray) -> np.ndarray:
        """The weighted log density of each mode, up to a constant, [modes, n]."""
        return np.zeros((1, len(x)))

    def shares_of(self, x: np.ndarray, weights: np.ndarray | None = None) -> np.ndarray:
        """The share of points that each mode explains best, [modes]."""
        terms = self.log_modes(x)
        counts = np.bincount(terms.argmax(0), weights, len(terms))
        return counts / counts.sum()

    @functools.cached_property
    def true_shares(self) -> np.ndarray:
        return self.shares_of(self.probes[0])

    def share_error(self, x: np.ndarray, weights: np.ndarray | None = None) -> float:
        """The total variation distance between the shares of the modes among points and in the truth."""
        return float(abs(self.shares_of(x, weights) - self.true_shares).sum() / 2)

    @torch.random.fork_rng(devices=[])
    def error(self, energy: Energy, rows: Tensor | None = None, mixture: Mixture | None = None, anneal: judge.Annealing | None = None) -> Error:
        """Measures a model, with the same random numbers for all. Its training rows, if given, say where the wall is. The
        mixture that is a part of it, if given, is a further proposal. anneal replaces that of the judge."""
        torch.manual_seed(0)
        test, entropy, draws, log_q = self.probes
        rows = torch.tensor(test).float() if rows is None else rows
        x = torch.tensor(draws)
        log_weights = -judge.evaluate(energy, x) - torch.tensor(log_q)
        log_z = judge.log_mean_exp(log_weights)
        far_share = math.nan
        if self.states == "real" and math.isfinite(log_z):
            if mixture:
                drawn = mixture.sample(DRAWS)
                of_mixture = drawn, -judge.evaluate(energy, drawn) - judge.evaluate(mixture.log_prob, drawn)
                x, log_weights = max((x, log_weights), of_mixture, key=lambda sample: judge.effective_size(sample[1]))
            if judge.effective_size(log_weights) < judge.MIN_ESS and anneal:  # One heavy draw can put the others too high by half a nat.
                x, log_weights = anneal()
            elif judge.effective_size(log_weights) < judge.MIN_ESS:
                annealed = judge.anneal(energy, mixture or fit_mixture(rows), rows)
                x, log_weights = max((x, log_weights), annealed, key=lambda sample: judge.log_mean_exp(sample[1]))
            space = judge.FarSpace(rows)
            near, far = (judge.log_mean_exp(log_weights.where(space.contains(x) == is_far, -math.inf)) for is_far in (False, True))
            far = max(far, space.log_mass(energy))
            log_z = float(np.logaddexp(near, far))
            far_share = math.exp(far - log_z)
        nll = float(np.nan_to_num(float(judge.evaluate(energy, torch.tensor(test)).mean()) + log_z, nan=math.inf))
        shares = self.share_error(x.double().numpy(), log_weights.softmax(0).numpy())
        return Error(nll - entropy, nll, log_z, judge.effective_size(log_weights), far_share, shares)


def log_normal(x: np.ndarray, std: np.ndarray | float) -> np.ndarray:
    return -((x / std) ** 2) / 2 - np.log(std * math.sqrt(2 * math.pi))


class Modes(Task):
    """Unequal normal modes, bent in pairs of coordinates and rotated."""

    def __init__(self, dim: int, weights: list[float], std: list[float], bend: float = 0, apart: float = 1, seed: int = 3, rotated: bool = True,
                 rows: int = Task.rows):
        self.rows = rows
        rng = np.random.default_rng(seed)
        self.dim, self.weights, self.std, self.bend = dim, weights, np.resize(std, dim), bend
        self.means = apart * rng.normal(size=(len(weights), dim))
        self.rotation = np.linalg.qr(rng.normal(size=(dim, dim)))[0] if rotated else np.eye(dim)

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        z = self.means[rng.choice(len(self.weights), n, p=self.weights)] + self.std * rng.normal(size=(n, self.dim))
        z[:, 1::2] += self.bend * np.cos(1.5 * z[:, ::2])
        return z @ self.rotation

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return log_sum_exp(self.log_modes(x))

    def log_modes(self, x: np.ndarray) -> np.ndarray:
        z = x @ self.rotation.T
        z[:, 1::2] -= self.bend * np.cos(1.5 * z[:, ::2])
        return np.array([math.log(weight) + log_normal(z - mean, self.std).sum(1) for weight, mean in zip(self.weights, self.means)])


class Tails(Task):
    """Student's distribution with four degrees of freedom."""

    dim = 8

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        return rng.normal(size=(n, self.dim)) / np.sqrt(rng.chisquare(4, (n, 1)) / 4)

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return math.lgamma(6) - 4 * math.log(4 * math.pi) - 6 * np.log1p((x**2).sum(1) / 4)

    def log_modes(self, x: np.ndarray) -> np.ndarray:
        """The centre and two shells stand for modes."""
        return np.where(np.searchsorted([5, 10], np.linalg.norm(x, axis=1)) == np.arange(3)[:, None], 0, -math.inf)


class Funnel(Task):
    """Neal's funnel, with a standard normal logarithm of the variance."""

    dim = 10

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        x = rng.normal(size=(n, self.dim))
        x[:, 1:] *= np.exp(x[:, :1] / 2)
        return x

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return log_normal(x[:, 0], 1) + log_normal(x[:, 1:], np.exp(x[:, :1] / 2)).sum(1)


class Series(Task):
    """A nonlinear autoregression: each coordinate is normal around the tanh of the one before."""

    std = 0.7

    def __init__(self, dim: int = 64):
        self.dim = dim

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        x = self.std * rng.normal(size=(n, self.dim))
        for j in range(1, self.dim):
            x[:, j] += np.tanh(x[:, j - 1])
        return x

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return log_normal(x[:, 0], self.std) + log_normal(x[:, 1:] - np.tanh(x[:, :-1]), self.std).sum(1)


class Rings(Task):
    """The README's two rings, of which the inner one has a fifth of the rows."""

    dim, rows, networks = 2, 10_000, ("silu32",)
    radii, weights, std = np.array([1, 2]), np.array([0.2, 0.8]), 0.1

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        return polar(rng.normal(rng.choice(self.radii, n, p=self.weights), self.std), rng.uniform(0, 2 * np.pi, n))

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return log_sum_exp(self.log_modes(x))

    def log_modes(self, x: np.ndarray) -> np.ndarray:
        radius = np.linalg.norm(x, axis=1)
        return np.log(self.weights)[:, None] + log_normal(radius - self.radii[:, None], self.std) - np.log(2 * np.pi * radius)


class Ising(Task):
    """An open Ising chain."""

    dim, flip = 40, 0.15
    states, networks = "binary", ("elu64", "residual", "silu")

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        return (rng.random((n, self.dim)) < [0.5] + [self.flip] * (self.dim - 1)).cumsum(1) % 2

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return np.log(np.where(x[:, 1:] != x[:, :-1], self.flip, 1 - self.flip)).sum(1) - math.log(2)


class Gray(Task):
    """Points of a plane, each coordinate as a sign and 15 bits of a Gray code (Dai et al. 2020), with that paper's scale. The density is a
    histogram of twenty million points, whose entropy is too high by less than 0.01 nats."""

    dim, states, rows, networks = 32, "binary", 200_000, ("elu256", "elu64", "residual")
    coarse = 9  # leading bits of a coordinate, which name a box of the histogram

    def __init__(self, points: Callable[[int, Generator], np.ndarray], scale: float):
        self.points, self.scale = points, scale

    def codes(self, n: int, rng: Generator) -> np.ndarray:
        points = self.points(n, rng) * self.scale
        size = np.abs(points).astype(int).clip(max=2**15 - 1)
        return (size ^ size >> 1) | (points < 0) << 15

    def boxes(self, codes: np.ndarray) -> np.ndarray:
        return (codes >> 16 - self.coarse) @ [2**self.coarse, 1]

    @functools.cached_property
    def shares(self) -> np.ndarray:
        rng = np.random.default_rng(1001)
        counts = 0.02 + sum(np.bincount(self.boxes(self.codes(10**6, rng)), minlength=4**self.coarse) for _ in range(20))
        return counts / counts.sum()

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        return (self.codes(n, rng)[..., None] >> np.arange(15, -1, -1) & 1).reshape(n, self.dim)

    def log_p(self, x: np.ndarray) -> np.ndarray:
        codes = x.reshape(-1, 2, 16) @ 2 ** np.arange(15, -1, -1)
        return np.log(self.shares[self.boxes(codes)] / 4 ** (16 - self.coarse))


def polar(radius: np.ndarray | float, angle: np.ndarray) -> np.ndarray:
    return np.stack([radius * np.cos(angle), radius * np.sin(angle)], 1)


def spirals(n: int, rng: Generator) -> np.ndarray:
    t = 3 * np.pi * np.sqrt(rng.random(n))
    arm = polar(t, np.pi - t) + rng.random((n, 2)) / 2
    return rng.choice([-1, 1], (n, 1)) * arm / 3 + rng.normal(0, 0.1, (n, 2))


def gaussians(n: int, rng: Generator) -> np.ndarray:
    return rng.normal(polar(4, rng.integers(8, size=n) * np.pi / 4), 0.5) / 1.414


def circles(n: int, rng: Generator) -> np.ndarray:
    return rng.normal(polar(rng.choice([1.5, 3], n), rng.uniform(0, 2 * np.pi, n)), 0.24)


def moons(n: int, rng: Generator) -> np.ndarray:
    arc = polar(2, rng.uniform(0, np.pi, n))
    return rng.normal(np.where(rng.random((n, 1)) < 0.5, arc - [1, 0.2], [1, 0.8] - arc), 0.2)


def pinwheel(n: int, rng: Generator) -> np.ndarray:
    along, across = rng.normal(1, 0.3, n), rng.normal(0, 0.1, n)
    angle = -2 * np.pi * rng.integers(5, size=n) / 5 - np.exp(along) / 4
    return 2 * (polar(along, angle) + polar(across, angle + np.pi / 2))


def swissroll(n: int, rng: Generator) -> np.ndarray:
    t = rng.uniform(1.5 * np.pi, 4.5 * np.pi, n)
    return rng.normal(polar(t, t)) / 5


def checkerboard(n: int, rng: Generator) -> np.ndarray:
    column = rng.integers(-2, 2, n)
    row = column % 2 - 2 * rng.integers(2, size=n)
    return 2 * (np.stack([column, row], 1) + rng.random((n, 2)))


UNEQUAL = [0.5, 0.3, 0.15, 0.05]

# The defaults were chosen on these tasks.
TUNING: dict[str, Task] = {
    "modes": Modes(24, UNEQUAL, [0.5]),
    "curved": Modes(12, [0.6, 0.3, 0.1], [0.9, 0.25], bend=1, apart=0.5),
    "tails": Tails(),
    "funnel": Funnel(),
    "wide": Modes(64, [0.6, 0.4], [0.6], apart=0.5),
    "2spirals": Gray(spirals, 5978.486),
    "8gaussians": Gray(gaussians, 5289.618),
}
# No default may be chosen on these.
HELD_OUT: dict[str, Task] = {
    "series": Series(),
    "ising": Ising(),
    "circles": Gray(circles, 5668.638),
    "moons": Gray(moons, 5779.756),
    "pinwheel": Gray(pinwheel, 5510.877),
    "swissroll": Gray(swissroll, 6222.632),
    "checkerboard": Gray(checkerboard, 5461.865),
}
# These are for the time of whole runs.
TIMED: dict[str, Task] = {
    "rings": Rings(),
    "curved20": Modes(20, [0.6, 0.3, 0.1], [0.9, 0.25], bend=1, apart=0.5, rows=15_000),
    "series16": Series(16),
    "pairs8": Modes(8, [0.7, 0.3], [0.9, 0.25], bend=1, apart=0.5, rotated=False, rows=10_000),
}
TASKS = TUNING | HELD_OUT | TIMED
