"""Conditional distributions with known answers, for conditional.py, and simulators for conditional_tables.py."""
from collections.abc import Callable
from typing import NamedTuple

import numpy as np

# Takes contexts [m, C] and points [m, n, D], and gives their energies [m, n].
Energy = Callable[[np.ndarray, np.ndarray], np.ndarray]


def log_sum_exp(a: np.ndarray, axis: int) -> np.ndarray:
    return np.logaddexp.reduce(a, axis, keepdims=True)


class Task:
    """Errors come from importance sampling: x has the test contexts [m, C], and y [m, n, D] draws of a proposal for each, whose log density
    is log_q. log_p is the true log density, and both may lack a constant for each context."""

    x: np.ndarray
    y: np.ndarray
    log_q: np.ndarray
    log_p: np.ndarray
    mode: np.ndarray | None = None  # [m, n, modes], one-hot

    def draw(self, n: int, seed: int) -> tuple[np.ndarray, np.ndarray]:
        """Returns contexts [n, C] and their rows [n, D]."""
        raise NotImplementedError

    def errors(self, energy: Energy) -> tuple[float, float]:
        """Returns the means over the contexts of KL(truth ‖ model) in nats and of the total variation of the modes' weights, or NaN."""
        truth, model = self.log_p - self.log_q, -np.asarray(energy(self.x, self.y), float) - self.log_q
        truth, model = truth - log_sum_exp(truth, 1), model - log_sum_exp(model, 1)
        kl = float((np.exp(truth) * (truth - model)).sum(1).mean())
        if self.mode is None:
            return kl, np.nan
        differences = ((np.exp(truth) - np.exp(model))[..., None] * self.mode).sum(1)
        return kl, float(np.abs(differences).sum(1).mean() / 2)


class ThreeModes(Task):
    """y has 16 numbers and three separate normal modes, whose places and weights depend on two directions of 16 numbers x."""

    DIM, STD = 16, 0.3

    def __init__(self, contexts: int = 100, draws: int = 1197):
        rng = np.random.default_rng(3)
        self.directions = rng.normal(size=(self.DIM, 2)) / np.sqrt(self.DIM)
        corners = np.array([[1.0, -0.5, -0.5], [0, 0.87, -0.87]])
        self.gate = 1.2 * corners
        self.centres = 1.5 * (np.linalg.qr(rng.normal(size=(self.DIM, 2)))[0] @ corners).T
        self.slopes = 0.5 * rng.normal(size=(3, 2, self.DIM)) / np.sqrt(2)

        # The proposal has the modes, the modes widened, and a wide normal distribution.
        self.x = self.draw(contexts, 1000)[0]
        log_weights, means = self.modes(self.x)
        centres = np.concatenate([means, means, 0 * means[:, :1]], 1)
        widths = np.array([self.STD] * 3 + [1.6 * self.STD] * 3 + [1.2])
        chosen = np.arange(draws) % len(widths)
        y = centres[:, chosen] + widths[chosen, None] * np.random.default_rng(7).normal(size=(contexts, draws, self.DIM))
        parts = -((y[:, :, None] - centres[:, None]) ** 2).sum(-1) / (2 * widths**2) - self.DIM * np.log(widths)
        self.y, self.log_q = y.astype("float32"), log_sum_exp(parts, 2)[..., 0]
        self.log_p = log_sum_exp(parts[..., :3] + log_weights[:, None], 2)[..., 0]
        self.mode = np.eye(3)[parts[..., :3].argmax(2)]

    def modes(self, x: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """Returns the log weights [n, 3] and the means [n, 3, DIM]."""
        h = x @ self.directions
        logits = h @ self.gate
        return logits - log_sum_exp(logits, 1), self.centres + np.einsum("nh,khd->nkd", np.tanh(h), self.slopes)

    def draw(self, n: int, seed: int) -> tuple[np.ndarray, np.ndarray]:
        rng = np.random.default_rng(seed)
        x = rng.normal(size=(n, self.DIM))
        log_weights, means = self.modes(x)
        chosen = (log_weights + rng.gumbel(size=log_weights.shape)).argmax(1)
        y = means[np.arange(n), chosen] + self.STD * rng.normal(size=(n, self.DIM))
        return x.astype("float32"), y.astype("float32")


class Arm(Task):
    """Inverse kinematics in a plane: y has the angles of four joints, and x the noisy position of the hand. Solutions form curved sheets."""

    JOINTS, NOISE = 4, 0.1

    def __init__(self, contexts: int = 256, draws: int = 768):
        # The proposal resamples a wide normal distribution: most draws bring the hand near the context, and the others lie anywhere.
        pool_size, pool_width, near_width, near_share = 60_000, 1.2, 1.6 * self.NOISE, 0.7
        rng = np.random.default_rng(7)
        pool = pool_width * rng.normal(size=(pool_size, self.JOINTS))
        hands, lengths = self.hand(pool), (pool**2).sum(1)
        self.x = self.draw(contexts, 1000)[0]
        y, log_q, log_p = [], [], []
        for x in self.x:
            distances = ((x - hands) ** 2).sum(1)
            near = np.exp(-distances / (2 * near_width**2))
            shares = near_share * near / near.sum() + (1 - near_share) / pool_size
            chosen = rng.choice(pool_size, draws, p=shares)
            y.append(pool[chosen])
            log_q.append(np.log(shares[chosen]) - lengths[chosen] / (2 * pool_width**2))
            log_p.append(-distances[chosen] / (2 * self.NOISE**2) - lengths[chosen] / 2)
        self.y, self.log_q, self.log_p = np.array(y, "float32"), np.array(log_q), np.array(log_p)

    def hand(self, y: np.ndarray) -> np.ndarray:
        angles = np.cumsum(y, -1)
        return 2 * np.stack([np.cos(angles).mean(-1), np.sin(angles).mean(-1)], -1)

    def draw(self, n: int, seed: int) -> tuple[np.ndarray, np.ndarray]:
        rng = np.random.default_rng(seed)
        y = rng.normal(size=(n, self.JOINTS))
        x = self.hand(y) + self.NOISE * rng.normal(size=(n, 2))
        return x.astype("float32"), y.astype("float32")


# Three simulators of Lueckmann et al. 2021. Each takes parameters [n, D], and gives one simulation for each.

MOON_CENTRE, MOON_RADIUS, MOON_WIDTH = np.array([0.25, 0]), 0.1, 0.01


def moon_shift(theta: np.ndarray) -> np.ndarray:
    return np.stack([-abs(theta.sum(1)), theta[:, 1] - theta[:, 0]], 1) / np.sqrt(2)


def two_moons(theta: np.ndarray, rng: np.random.Generator) -> np.ndarray:
    angle, radius = rng.uniform(-np.pi / 2, np.pi / 2, len(theta)), rng.normal(MOON_RADIUS, MOON_WIDTH, len(theta))
    return np.stack([radius * np.cos(angle), radius * np.sin(angle)], 1) + MOON_CENTRE + moon_shift(theta)


def two_moons_log_posterior(theta: np.ndarray, x: np.ndarray) -> np.ndarray:
    """log p(θ | x) of simulated pairs. Two parameters have each shift, and the prior cuts off a part of the crescent."""
    radius = np.linalg.norm(x - MOON_CENTRE - moon_shift(theta), axis=1)
    log_likelihood = -(((radius - MOON_RADIUS) / MOON_WIDTH) ** 2) / 2 - np.log(np.sqrt(2 * np.pi) * MOON_WIDTH * np.pi * radius)
    crescent = two_moons(np.zeros((20_000, 2)), np.random.default_rng(0))
    within = [((shift[:, 0] <= 0) & (abs(shift).sum(1) <= np.sqrt(2))).mean() for shift in (row - crescent for row in x)]
    return log_likelihood - np.log(2 * np.array(within))


def slcp(theta: np.ndarray, rng: np.random.Generator, draws: int = 4) -> np.ndarray:
    a, b, rho = theta[:, 2:3] ** 2, theta[:, 3:4] ** 2, np.tanh(theta[:, 4:5])
    (u, v), jitter = rng.normal(size=(2, len(theta), draws)), 1e-3 * rng.normal(size=(len(theta), draws, 2))
    points = np.stack([theta[:, :1] + a * u, theta[:, 1:2] + b * (rho * u + np.sqrt(1 - rho**2) * v)], 2) + jitter
    return points.reshape(len(theta), -1)


def gaussian_mixture(theta: np.ndarray, rng: np.random.Generator) -> np.ndarray:
    return theta + rng.choice([1, 0.1], (len(theta), 1)) * rng.normal(size=theta.shape)


class Simulator(NamedTuple):
    run: Callable[[np.ndarray, np.random.Generator], np.ndarray]
    dim: int
    bound: float  # the prior is uniform from −bound to bound


SIMULATORS = {"two_moons": Simulator(two_moons, 2, 1), "gaussian_mixture": Simulator(gaussian_mixture, 2, 10), "slcp": Simulator(slcp, 5, 3)}


def simulate(name: str, n: int, seed: int) -> tuple[np.ndarray, np.ndarray]:
    """Parameters from the prior, and a simulation for each."""
    simulator, rng = SIMULATORS[name], np.random.default_rng(seed)
    theta = rng.uniform(-simulator.bound, simulator.bound, (n, simulator.dim))
    return theta, simulator.run(theta, rng)
