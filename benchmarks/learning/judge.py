"""Measures log Z of a trained energy without Kelvin: by importance sampling, by annealing where that is poor, and with a search for mass far
from the rows. Every estimate is a stochastic lower bound of log Z, so an error flatters the model."""
import math
from collections.abc import Callable

import torch
from torch import Tensor

from benchmarks.learning.mixtures import Mixture, Students

Energy = Callable[[Tensor], Tensor]
Annealing = Callable[[], tuple[Tensor, Tensor]]  # gives states and their log weights

MIN_ESS = 100  # of an importance sample that needs no annealing
NEAR_SHARE = 0.999  # of the rows; the space beyond them is far
OUTLIERS = 32  # the farthest rows, from whose directions descents begin too


@torch.no_grad()
def evaluate(function: Energy, x: Tensor) -> Tensor:
    """The values of a function at points [n, dim], as [n] in float64."""
    return torch.cat([function(rows).flatten() for rows in x.float().split(2000)]).double()


def log_mean_exp(log_weights: Tensor) -> float:
    return float(log_weights.logsumexp(0)) - math.log(len(log_weights))


def effective_size(log_weights: Tensor) -> float:
    return float(1 / log_weights.softmax(0).square().sum())


def anneal(energy: Energy, start: Mixture, rows: Tensor, levels: int = 200, chains: int = 256, leaps: int = 4) -> tuple[Tensor, Tensor]:
    """Annealed importance sampling (Neal 2001) with HMC in the metric of the rows. Returns states [chains, dim] and their log weights."""
    root = torch.linalg.cholesky(rows.double().T.cov()).float()

    def measure(x: Tensor, beta: float) -> tuple[Tensor, Tensor, Tensor]:
        x = x.detach().requires_grad_()
        first = -start.log_prob(x)
        gap = energy(x).flatten().float() - first
        tempered = first + beta * gap
        return tempered.detach(), torch.autograd.grad(tempered.sum(), x)[0] @ root, gap.detach()

    x = start.sample(chains)
    log_weights = torch.zeros(chains).double()
    size = 0.1
    betas = torch.linspace(0, math.pi / 2, levels + 1).sin().square().tolist()
    for before, beta in zip(betas, betas[1:]):
        here, gradient, gap = measure(x, beta)
        log_weights -= (beta - before) * gap
        proposal = x
        momentum = torch.randn_like(x)
        step = size * (0.7 * torch.randn(chains, 1)).exp()
        total = here + momentum.square().sum(1) / 2
        for _ in range(leaps):
            momentum = momentum - step / 2 * gradient
            proposal = proposal + step * momentum @ root.T
            here, gradient, _ = measure(proposal, beta)
            momentum = momentum - step / 2 * gradient
        accepted = torch.rand(chains).log() < total - here - momentum.square().sum(1) / 2
        x = torch.where(accepted[:, None], proposal, x)
        size *= math.exp(0.5 * (float(accepted.float().mean()) - 0.6))
    return x, log_weights


def anneal_correction(correction: Energy, q: Students, log_factors: Tensor, levels: int = 300, particles: int = 2048, leaps: int = 3) -> tuple[Tensor, Tensor]:
    """Sequential Monte Carlo from q to q·exp(−correction), whose components have the factors [K]. Returns states and their log weights, as
    anneal does. A particle keeps its component, and moves by HMC in the coordinates in which that is a standard Student distribution."""
    k = torch.multinomial(q.weights, particles, True)
    degrees = q.degrees.float()[k]
    y = torch.randn(particles, q.dim) * torch.distributions.Gamma(degrees / 2, degrees / 2).sample().rsqrt()[:, None]
    log_weights, size = log_factors[k].double(), 0.3

    def locate(y: Tensor) -> Tensor:
        return q.means[k] + (factors @ y[..., None])[..., 0]

    def measure(y: Tensor, beta: float) -> tuple[Tensor, Tensor, Tensor]:
        y = y.detach().requires_grad_()
        f = correction(locate(y)).flatten()
        tempered = beta * f + (degrees + q.dim) / 2 * (y.square().sum(1) / degrees).log1p()
        return tempered.detach(), torch.autograd.grad(tempered.sum(), y)[0], f.detach()

    factors = q.factors[k]
    betas = (torch.linspace(0, 1, levels + 1) ** 1.5).tolist()
    for before, beta in zip(betas, betas[1:]):
        here, gradient, f = measure(y, beta)
        log_weights -= (beta - before) * f
        proposal, momentum = y, torch.randn_like(y)
        step = size * (0.5 * torch.randn(particles, 1)).exp()
        total = here + momentum.square().sum(1) / 2
        for _ in range(leaps):
            momentum = momentum - step / 2 * gradient
            proposal = proposal + step * momentum
            here, gradient, _ = measure(proposal, beta)
            momentum = momentum - step / 2 * gradient
        accepted = torch.rand(particles).log() < total - here - momentum.square().sum(1) / 2
        y = torch.where(accepted[:, None], proposal, y)
        size *= math.exp(0.5 * (float(accepted.float().mean()) - 0.7))
        if effective_size(log_weights) < particles / 4:
            chosen = torch.multinomial(log_weights.softmax(0), particles, True)
            k, y, degrees, factors, log_weights = k[chosen], y[chosen], degrees[chosen], factors[chosen], torch.full_like(log_weights, log_mean_exp(log_weights))
    return locate(y), log_weights


class FarSpace:
    """The points whose Mahalanobis radius is beyond that of nearly all rows. The wall is at the radius of the farthest row."""

    def __init__(self, rows: Tensor):
        self.mean = rows.mean(0)
        root = torch.linalg.cholesky(rows.double().T.cov())
        self.log_det = float(root.diagonal().log().sum())
        self.root = root.float()
        self.whitening = root.inverse().float()
        self.inner = float(self.radius(rows).quantile(NEAR_SHARE))
        self.wall = float(self.radius(rows).max())
        self.outliers = (rows[self.radius(rows).argsort()[-OUTLIERS:]] - self.mean) @ self.whitening.T

    def radius(self, x: Tensor) -> Tensor:
        return ((x.float() - self.mean) @ self.whitening.T).norm(dim=1)

    def contains(self, x: Tensor) -> Tensor:
        return self.radius(x) > self.inner

    def log_mass(self, energy: Energy) -> float:
        """log ∫ exp(−E) around the lowest points of the wall and of a sphere halfway to it."""
        return max(self.integrate(energy, self.descend(energy, radius)) for radius in (self.wall, (self.inner + self.wall) / 2))

    def descend(self, energy: Energy, radius: float, paths: int = 128, steps: int = 80) -> Tensor:
        """The lowest point that descents find on a sphere, [dim]."""
        directions = torch.cat([torch.randn(paths, len(self.mean)), self.outliers])
        z = (radius * torch.nn.functional.normalize(directions, dim=1)).requires_grad_()
        optimizer = torch.optim.Adam([z], radius / 50)
        for _ in range(steps):
            z.grad = torch.autograd.grad(energy(self.mean + z @ self.root.T).sum(), z)[0]
            optimizer.step()
            z.data *= radius / z.data.norm(dim=1, keepdim=True)
        x = self.mean + z.detach() @ self.root.T
        return x[evaluate(energy, x).argmin()]

    def integrate(self, energy: Energy, start: Tensor, rounds: int = 8, draws: int = 3000, clipped: int = 60) -> float:
        """Adaptive importance sampling of this space, from a Gaussian in whitened coordinates that begins at a point."""
        centre = ((start - self.mean) @ self.whitening.T).double()
        covariance = torch.eye(len(centre)).double() / 4
        log_mass = -math.inf
        for _ in range(rounds):
            proposal = torch.distributions.MultivariateNormal(centre, 1.3 * covariance)
            z = proposal.sample((draws,))
            x = self.mean + z.float() @ self.root.T
            log_weights = torch.where(self.contains(x), self.log_det - evaluate(energy, x) - proposal.log_prob(z), -math.inf)
            log_mass = log_mean_exp(log_weights)
            weights = log_weights.clamp(max=log_weights.topk(clipped).values[-1]).softmax(0)
            if not weights.isfinite().all():
                break
            centre = weights @ z
            covariance = 0.7 * z.T.cov(aweights=weights) + 0.3 * covariance
        return log_mass
