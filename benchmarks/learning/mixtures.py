"""Mixtures with heavy tails in PyTorch: the two that a run of Kelvin has fitted, as controls and for NCE, and an independent fit, for the judge."""
import math
import pathlib

import torch
from safetensors.torch import load_file
from torch import Tensor


class Mixture:
    """Σ weights[k] shares[j] N(means[k], widths[j]² L Lᵀ), with lower triangular factors L [K, dim, dim]."""

    def __init__(self, weights: Tensor, means: Tensor, factors: Tensor, shares: Tensor, widths: Tensor):
        self.weights = (weights / weights.sum()).float()
        self.means = means.float()
        self.factors = factors.float()
        self.shares = shares.float()
        self.widths = widths.float()
        self.dim = means.shape[1]
        inverse = factors.double().inverse().float()
        self.whitening = inverse.flatten(0, 1)
        self.offset = -(inverse @ self.means[..., None]).flatten()
        of_components = self.weights.log() - self.factors.diagonal(0, 1, 2).log().sum(1)
        self.log_peaks = of_components[:, None] + self.shares.log() - self.dim * (self.widths * math.sqrt(2 * math.pi)).log()

    def log_terms(self, x: Tensor) -> Tensor:
        """[n, K, J] for points [n, dim]."""
        squares = torch.nn.functional.linear(x, self.whitening, self.offset).view(len(x), -1, self.dim).square().sum(2)
        return self.log_peaks - squares[..., None] / (2 * self.widths**2)

    def log_prob(self, x: Tensor) -> Tensor:
        return self.log_terms(x).logsumexp((1, 2))

    def sample(self, n: int) -> Tensor:
        """Draws [n, dim], sorted by their component."""
        counts = torch.multinomial(self.weights, n, True).bincount(minlength=len(self.weights)).tolist()
        z = torch.randn(n, self.dim) * self.widths[torch.multinomial(self.shares, n, True), None]
        return torch.cat([mean + part @ factor.T for mean, factor, part in zip(self.means, self.factors, z.split(counts))])


class Students(Mixture):
    """Σ weights[k] Student(means[k], L Lᵀ, degrees[k]). Its normal terms only give the distances."""

    def __init__(self, weights: Tensor, means: Tensor, factors: Tensor, degrees: Tensor):
        super().__init__(weights, means, factors, torch.ones(1), torch.ones(1))
        self.degrees = degrees.double()
        half = self.degrees / 2
        self.log_peaks = self.log_peaks[:, 0] + torch.lgamma(half + self.dim / 2) - torch.lgamma(half) - self.dim / 2 * half.log()

    def log_terms(self, x: Tensor) -> Tensor:
        squares = torch.nn.functional.linear(x, self.whitening, self.offset).view(len(x), -1, self.dim).square().sum(2)
        return (self.log_peaks - (self.degrees + self.dim) / 2 * (squares / self.degrees).log1p()).float()[..., None]

    def sample(self, n: int) -> Tensor:
        counts = torch.multinomial(self.weights, n, True).bincount(minlength=len(self.weights))
        half = self.degrees.repeat_interleave(counts) / 2
        z = torch.randn(n, self.dim) * torch.distributions.Gamma(half, half).sample().rsqrt().float()[:, None]
        return torch.cat([mean + part @ factor.T for mean, factor, part in zip(self.means, self.factors, z.split(counts.tolist()))])


def read_facts(run: pathlib.Path) -> dict[str, Tensor]:
    return load_file(max((run / "cuts").glob("*/*facts.safetensors")))  # Groups have a prefix.


def read_large_numbers(run: pathlib.Path) -> Tensor | None:
    """The stored large mixture, which may be the base."""
    facts = read_facts(run)
    base = facts.get("kelvin.base.student")
    return base if base is not None and base[0] > 1 else facts.get("large_mixture")


def read_spanning_columns(run: pathlib.Path) -> list[int]:
    """The columns that the large mixture of a run describes, which span its subspace; none without that mixture."""
    numbers = read_large_numbers(run)
    return [] if numbers is None else numbers[2 : 2 + int(numbers[1])].int().tolist()


def read_large_mixture(run: pathlib.Path) -> Students | None:
    """The large mixture of a run, of the columns that describe its subspace and without its bounds; None if it has none."""
    numbers = read_large_numbers(run)
    if numbers is None:
        return None
    count, rank = map(int, numbers[:2])
    _, log_weights, degrees, means, packed = numbers[2:].double().split([rank, count, count, count * rank, count * rank * (rank + 1) // 2])
    whitening = torch.zeros(count, rank, rank).double()
    rows, columns = torch.tril_indices(rank, rank)
    whitening[:, rows, columns] = packed.view(count, -1)
    return Students(log_weights.softmax(0), means.view(count, rank), whitening.inverse().tril(), degrees)


def read_mixture(run: pathlib.Path) -> Mixture | None:
    """The mixture that a run has fitted as its reference or its base, without defensive components; None if it has none."""
    facts = read_facts(run)
    prefix = "reference.kelvin.base." if "reference.defensive" in facts else "kelvin.base."
    if prefix + "weights" not in facts:
        return None
    weights, means, factors, shares, widths = (facts[prefix + name] for name in ("weights", "means", "factors", "shares", "widths"))
    means = means.view(len(weights), -1)
    first = int(facts.get("reference.defensive", 0))
    return Mixture(weights[first:], means[first:], factors.view(*means.shape, -1)[first:], shares, widths)


def fit_mixture(rows: Tensor, components: int = 12, rounds: int = 8) -> Mixture:
    """Hard EM from random rows, with fixed heavy tails."""
    dim = rows.shape[1]
    components = max(1, min(components, len(rows) // (6 * dim)))
    widths = torch.logspace(-0.6, 0.6, 13)
    shares = (-4 * widths.log().abs()).softmax(0)
    floor = 1e-6 * rows.double().var(0).diag()
    scaled = rows / rows.std(0)
    owner = torch.cdist(scaled, scaled[torch.randperm(len(rows))[:components]]).argmin(1)
    for _ in range(rounds):
        parts = [rows[owner == k].double() for k in owner.unique() if (owner == k).sum() > 3 * dim]
        factors = torch.linalg.cholesky(torch.stack([part.T.cov() + floor for part in parts]))
        mixture = Mixture(torch.tensor([len(part) for part in parts]), torch.stack([part.mean(0) for part in parts]), factors, shares, widths)
        owner = torch.cat([mixture.log_terms(block).logsumexp(2).argmax(1) for block in rows.split(2000)])
    return mixture
