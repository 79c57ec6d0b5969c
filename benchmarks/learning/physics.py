"""The physical tasks of the benchmark of learning: angles, a liquid in a periodic box and a centred cluster, with controls that need no chains. Energies
are in kT."""
import abc
import functools
import math
from collections.abc import Callable
from typing import Any

import numpy as np
import torch
from numpy.random import Generator
from scipy.interpolate import BSpline
from torch import Tensor, nn

from benchmarks.learning.judge import Annealing
from benchmarks.learning.mixtures import Mixture
from benchmarks.learning.tasks import Energy, Error, Task, log_sum_exp, mlp

Solver = Callable[[Any, Tensor], Energy]  # of a network and the rows
Features = Callable[[Tensor], Tensor]  # [n, dim] → [n, k]
ANGLES = {"bounds": [f"0..{2 * math.pi}"], "periodic": ["*"]}


class System(Task):
    """A task whose true energy is known, but not its log Z."""

    rows = 10_000

    @abc.abstractmethod
    def energy(self, x: Tensor) -> Tensor:
        """The true energy, [n]."""

    @abc.abstractmethod
    def controls(self) -> dict[str, Solver]:
        """The methods without chains, by name."""

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return -self.energy(torch.tensor(x)).numpy()

    @functools.cached_property
    def fresh(self) -> np.ndarray:
        return self.draw(self.rows, np.random.default_rng(1000))

    @torch.no_grad()
    def error(self, energy: Energy, rows: Tensor | None = None, mixture: Mixture | None = None, anneal: Annealing | None = None) -> Error:
        """Reweights true rows. That is a lower bound of the KL divergence, which misses mass where the truth has none."""
        excess = energy(torch.tensor(self.fresh).float()).flatten().double().numpy() + self.log_p(self.fresh)
        weights = excess.mean() - excess
        kl = np.nan_to_num(log_sum_exp(weights) - math.log(len(weights)), nan=math.inf)
        return Error(kl, math.nan, math.nan, np.exp(2 * log_sum_exp(weights) - log_sum_exp(2 * weights)))


class Coefficients(nn.Module):
    """An energy that is linear in some features."""

    def __init__(self, features: Features, n: int):
        super().__init__()
        self.features, self.coefficients = features, nn.Parameter(torch.full((n,), 0.1))

    def forward(self, x: Tensor) -> Tensor:
        return (self.features(x) * self.coefficients).sum(1)


def linear_score_matching(net: Any, rows: Tensor) -> Energy:
    """Score matching (Hyvärinen 2005) of Coefficients is one linear solve. The derivatives are finite differences."""
    x, h = rows.double(), 1e-3
    up, down = (torch.stack([net.features(x + sign * h * axis) for axis in torch.eye(x.shape[1])]) for sign in (1, -1))
    slopes, curvatures = ((up - down) / (2 * h)).flatten(0, 1), (up + down - 2 * net.features(x)).sum((0, 1)) / h**2
    net.coefficients.data = torch.linalg.solve(slopes.T @ slopes, curvatures).float()
    return net


def potential_contrasting(net: Any, rows: Tensor) -> Energy:
    """Noise-contrastive estimation of Coefficients against independent angles with the rows' histogram, by Newton's method."""
    bins, iterations = 90, 15
    width = 2 * math.pi / bins
    shares = torch.histc(rows.double(), bins, 0, 2 * math.pi) + 1
    noise = (torch.multinomial(shares, rows.numel(), True).view_as(rows) + torch.rand_like(rows)) * width
    x = torch.cat([rows, noise]).double()
    inputs, is_row = nn.functional.pad(-net.features(x), (0, 1), value=1), (torch.arange(len(x)) < len(rows)).double()
    log_noise = shares.log()[(x / width).long().clamp(max=bins - 1)].sum(1)
    weights = torch.linalg.lstsq(inputs, log_noise[:, None]).solution.flatten()
    for _ in range(iterations):
        p = torch.sigmoid(inputs @ weights - log_noise)
        weights += torch.linalg.solve(inputs.T * (p * (1 - p)) @ inputs, inputs.T @ (is_row - p))
    net.coefficients.data = weights[:-1].float()
    return net


class Angles(System):
    """A system of angles whose energy is linear in its features. The model has the first `known` of them."""

    networks, model = ("formula",), ANGLES
    truth: list[float]
    known: int

    @abc.abstractmethod
    def features(self, x: Tensor) -> Tensor:
        """[n, len(truth)]."""

    def energy(self, x: Tensor) -> Tensor:
        return self.features(x) @ x.new_tensor(self.truth)

    def formula(self) -> nn.Module:
        return Coefficients(lambda x: self.features(x)[:, : self.known], self.known)

    def controls(self) -> dict[str, Solver]:
        return {"score matching": linear_score_matching, "potential contrasting": potential_contrasting}


class XY(Angles):
    """The XY model on a periodic lattice of 4 × 4, with a coupling and a field."""

    dim, truth, known = 16, [0.6, 0.3], 2

    def features(self, x: Tensor) -> Tensor:
        t = x.reshape(-1, 4, 4)
        bonds = (t - t.roll(1, 1)).cos() + (t - t.roll(1, 2)).cos()
        return torch.stack([-bonds.sum((1, 2)), t.cos().sum((1, 2))], 1)

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        """Heat-bath sweeps over the two sublattices in turn."""
        (coupling, field), sweeps = self.truth, 120
        t, colour = rng.uniform(0, 2 * np.pi, (n, 4, 4)), np.indices((4, 4)).sum(0) % 2
        for sweep in range(sweeps):
            spins, drawn = np.exp(1j * t), colour == sweep % 2
            local = (coupling * sum(np.roll(spins, by, axis) for by in (1, -1) for axis in (1, 2)) - field)[:, drawn]
            t[:, drawn] = rng.vonmises(np.angle(local), abs(local))
        return t.reshape(n, -1) % (2 * np.pi)


class Torsions(Angles):
    """A chain of eight torsions with barriers of about 14 kT. A seventh coefficient gives the truth a term that the model lacks."""

    dim, known = 8, 6

    def __init__(self, unknown: float = 0):
        self.truth = [1.2, 0.3, 7, 0.4, -1.2, 0.6, unknown]

    def features(self, x: Tensor) -> Tensor:
        cos, sin = x.cos(), x.sin()
        sites = [cos, 2 * cos * cos - 1, cos * (4 * cos * cos - 3), sin]
        bonds = [sin[:, 1:] * sin[:, :-1], cos[:, 1:] * cos[:, :-1], sin[:, 1:] * cos[:, :-1]]
        return torch.stack([term.sum(1) for term in sites + bonds], 1)

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        """Exact on a grid of one degree, by a transfer matrix."""
        grid = torch.arange(0.5, 360).double().deg2rad()
        site = self.energy(grid[:, None])
        step = (site[:, None] - self.energy(torch.cartesian_prod(grid, grid)).view(360, 360)).exp().numpy()  # to the next angle, with its site
        rest = [np.ones(360)]
        for _ in range(self.dim - 1):
            rest.insert(0, step @ rest[0])
        at: list[np.ndarray] = []
        for later in rest:
            sums = ((step[at[-1]] if at else (-site).exp().numpy()[None]) * later).cumsum(1)
            at.append((sums < rng.random((n, 1)) * sums[:, -1:]).sum(1))
        return np.deg2rad(np.stack(at, 1) + rng.random((n, self.dim)))


class Pairs(nn.Module):
    """The network of examples/particles.yaml: an MLP of each distance."""

    def __init__(self, system: "Particles"):
        super().__init__()
        self.distances, self.mlp = system.distances, mlp(nn.SiLU, [16, 16], 1)

    def potential(self, r: Tensor) -> Tensor:
        return self.mlp(r[..., None] - 1.5)[..., 0]

    def forward(self, x: Tensor) -> Tensor:
        return self.potential(self.distances(x)).sum(1)


class Particles(System):
    """Particles with a pair potential, centred or in a periodic box, where it is constant beyond half of the side."""

    networks = ("formula",)

    def __init__(self, n: int, axes: int, potential: Callable[[Any], Any], side: float = 0):
        self.n, self.axes, self.dim, self.potential, self.side = n, axes, n * axes, potential, side
        self.first, self.second = (indices.tolist() for indices in np.triu_indices(n, 1))
        self.model = {"bounds": [f"0..{side}"], "periodic": ["*"]} if side else {}

    def nearest(self, v: Any) -> Any:
        """The minimum image of differences of positions, an array or a tensor."""
        return v - self.side * (v / self.side).round() if self.side else v

    def lengths(self, v: Any, axis: int) -> Any:
        r = (self.nearest(v) ** 2).sum(axis) ** 0.5
        return r.clip(max=self.side / 2) if self.side else r

    def distances(self, x: Any) -> Any:
        positions = x.reshape(-1, self.n, self.axes)
        return self.lengths(positions[:, self.first] - positions[:, self.second], 2)

    def energy(self, x: Tensor) -> Tensor:
        return self.potential(self.distances(x)).sum(1)

    def formula(self) -> nn.Module:
        return Pairs(self)

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        """Metropolis moves of single particles. A row has them in a random order."""
        chains, burn_in, gap = 500, 400, 15
        x, frames = rng.uniform(0, self.side or 3, (self.n, self.axes, chains)), []
        for sweep in range(burn_in + gap * math.ceil(n / chains)):
            for k in range(self.n):
                others, moved = np.delete(x, k, 0), x[k] + rng.choice([0.2, 0.2, 0.8]) * rng.uniform(-1, 1, x[k].shape)
                rise = (self.potential(self.lengths(others - moved, 1)) - self.potential(self.lengths(others - x[k], 1))).sum(0)
                x[k] = np.where(rise < rng.exponential(size=chains), moved, x[k])
            if sweep >= burn_in and (sweep - burn_in) % gap == 0:
                frames.append((x % self.side if self.side else x - x.mean(0)).transpose(2, 0, 1).copy())
        rows = np.concatenate(frames)[:n]
        return np.take_along_axis(rows, rng.random((n, self.n, 1)).argsort(1), 1).reshape(n, -1)

    def spline_score_matching(self, _net: nn.Module, rows: Tensor) -> Energy:
        """Score matching of a cubic spline for the slope of the potential, in place of the network, is one linear solve."""
        x, count = rows.double().numpy(), 12
        shortest, longest = self.distances(x).min(), self.distances(x).max()
        knots = np.r_[[shortest - 1e-9] * 3, np.linspace(shortest**-0.5, longest**-0.5, count - 2) ** -2, [longest + 1e-9] * 3]
        slopes = BSpline(knots, np.eye(count)[:, : count - bool(self.side)], 3)  # The slope is 0 at a cutoff.
        incidence = np.eye(self.n)[self.first] - np.eye(self.n)[self.second]
        gram: Any = 0
        laplacian: Any = 0
        for some in np.array_split(x, 40):
            r = self.distances(some)[..., None]
            interacts = r < (self.side / 2 or np.inf)
            directions = self.nearest(incidence @ some.reshape(-1, self.n, self.axes)) / r
            first, second = (slopes(r[..., 0], order) * interacts for order in (0, 1))
            forces = (incidence.T @ (directions[..., None] * first[:, :, None]).reshape(*r.shape[:2], -1)).reshape(-1, first.shape[-1])
            gram, laplacian = gram + forces.T @ forces, laplacian + 2 * (second + (self.axes - 1) * first / r).sum((0, 1))
        potential = BSpline(knots, slopes.c @ np.linalg.solve(gram, laplacian), 3).antiderivative()

        def energy(points: Tensor) -> Tensor:
            r = self.distances(points.double().numpy())
            return torch.tensor(potential(r.clip(shortest, longest)) + potential(shortest, 1) * np.minimum(r - shortest, 0)).sum(1)

        return energy

    def controls(self) -> dict[str, Solver]:
        return {"score matching": self.spline_score_matching}


def lennard_jones(r: Any) -> Any:
    inverse = 1 / (r * r)
    inverse = inverse * inverse * inverse
    return inverse * (inverse - 2)


# The defaults were chosen on these systems.
TUNING_SYSTEMS: dict[str, System] = {
    "xy": XY(),
    "torsions": Torsions(),
    "liquid": Particles(16, 2, lennard_jones, side=4.25),
    "lj13": Particles(13, 3, lambda r: 2 * lennard_jones(r) + r * r / 26),  # The second term is the usual trap around the centre.
}
# No default may be chosen on these.
HELD_OUT_SYSTEMS: dict[str, System] = {
    "misspecified": Torsions(unknown=0.8),
    "morse": Particles(10, 3, lambda r: 1.5 * (1 - math.e ** (4 * (1 - r))) ** 2, side=2.6),
}
SYSTEMS = TUNING_SYSTEMS | HELD_OUT_SYSTEMS
