"""The tasks of the benchmark of learning on which a ladder can fail: unequal, rare, many and correlated modes, random tasks, outliers and real rows."""
import functools
import math
import os
import pathlib
from collections.abc import Callable

import numpy as np
import torch
from numpy.random import Generator
from numpy.typing import ArrayLike

from benchmarks.learning import judge
from benchmarks.learning.mixtures import fit_mixture
from benchmarks.learning.tasks import DRAWS, UNEQUAL, Task, log_normal, log_sum_exp


class Blobs(Task):
    """Modes that each have their own width. With bend they are curved, so that no small mixture is exact, and with condition they pass a linear
    map of that condition number."""

    networks = ("silu",)

    def __init__(self, means: ArrayLike, weights: ArrayLike, stds: ArrayLike, bend: float = 0, condition: float = 1, rows: int = 20_000):
        self.means = np.asarray(means)
        self.weights = np.asarray(weights) / np.sum(weights)
        self.stds = np.resize(stds, len(self.weights))
        self.dim = self.means.shape[1]
        self.bend = bend
        self.rows = rows
        rng = np.random.default_rng(2)
        u, v = (np.linalg.qr(rng.normal(size=(self.dim, self.dim)))[0] for _ in range(2))
        self.map = u * np.geomspace(2, 2 / condition, self.dim) @ v if condition > 1 else np.eye(self.dim)

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        k = rng.choice(len(self.weights), n, p=self.weights)
        z = rng.normal(size=(n, self.dim))
        z[:, 1::2] += self.bend * np.cos(1.5 * z[:, ::2])
        return (self.means[k] + self.stds[k, None] * z) @ self.map

    def log_modes(self, x: np.ndarray) -> np.ndarray:
        x = x @ np.linalg.inv(self.map)
        terms = []
        for weight, mean, std in zip(self.weights, self.means, self.stds):
            z = (x - mean) / std
            if self.bend:
                z[:, 1::2] -= self.bend * np.cos(1.5 * z[:, ::2])
            terms.append(math.log(weight) + log_normal(z, 1).sum(1) - self.dim * math.log(std))
        return np.array(terms) - np.linalg.slogdet(self.map)[1]

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return log_sum_exp(self.log_modes(x))


def draw_means(modes: int, dim: int, apart: float = 1) -> np.ndarray:
    return apart * np.random.default_rng(5).normal(size=(modes, dim))


def draw_task(seed: int) -> Blobs:
    """A random task with 2 to 10 modes in 4 to 32 dimensions. Half of these tasks are curved, and half are correlated."""
    rng = np.random.default_rng([7, seed])
    dim = int(rng.choice([4, 6, 8, 12, 16, 24, 32]))
    modes = int(rng.integers(2, 11))
    means = rng.uniform(0.7, 1.5) * rng.normal(size=(modes, dim))
    weights = 0.01 + rng.dirichlet(np.ones(modes))
    stds = 0.15 * 5 ** rng.random(modes)
    return Blobs(means, weights, stds, bend=rng.choice([0, rng.uniform(0.5, 1.5)]), condition=rng.choice([1, 50 ** rng.random()]))


class Contaminated(Task):
    """A task with one of two faults of real rows. With typos, so many numbers of the training rows have lost their decimal point, and the
    truth stays that of the others. With tails, that share of all rows follows Student's distribution with the rows' covariance as its scale."""

    networks = ("silu",)
    freedom = 3

    def __init__(self, clean: Task, typos: int = 0, tails: float = 0):
        self.clean = clean
        self.dim = clean.dim
        self.rows = clean.rows
        self.typos = typos
        self.tails = tails
        x = clean.draw(self.rows, np.random.default_rng(3))
        self.mean = x.mean(0)
        self.root = np.linalg.cholesky(np.cov(x.T))

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        z = rng.normal(size=(n, self.dim)) / np.sqrt(rng.chisquare(self.freedom, (n, 1)) / self.freedom)
        return np.where(rng.random((n, 1)) < self.tails, self.mean + z @ self.root.T, self.clean.draw(n, rng))

    def split(self, test_rows: int, rng: Generator) -> list[np.ndarray]:
        rows, test = super().split(test_rows, rng)
        rows[rng.choice(len(rows), self.typos, replace=False), rng.integers(self.dim, size=self.typos)] *= 100
        return [rows, test]

    def log_p(self, x: np.ndarray) -> np.ndarray:
        if not self.tails:
            return self.clean.log_p(x)
        squares = (np.linalg.solve(self.root, (x - self.mean).T) ** 2).sum(0)
        power = (self.freedom + self.dim) / 2
        peak = math.lgamma(power) - math.lgamma(self.freedom / 2) - self.dim / 2 * math.log(self.freedom * math.pi) - np.log(np.diag(self.root)).sum()
        return np.logaddexp(math.log1p(-self.tails) + self.clean.log_p(x), math.log(self.tails) + peak - power * np.log1p(squares / self.freedom))


def draw_contaminated(seed: int) -> Contaminated:
    """The random task of a seed. An even seed adds 2 to 10 typos, and an odd one heavy tails in 0.2 to 2 % of the rows."""
    rng = np.random.default_rng([8, seed])
    if seed % 2:
        return Contaminated(draw_task(seed), tails=0.002 * 10 ** rng.random())
    return Contaminated(draw_task(seed), typos=int(rng.integers(2, 11)))


class Stretched(Task):
    """Four unequal modes with eight curved pairs of coordinates, under a linear map of condition number 100."""

    rows = 40_000

    def __init__(self, dim: int, network: str):
        rng = np.random.default_rng(5)
        self.dim = dim
        self.networks = (network,)
        self.means = rng.normal(size=(len(UNEQUAL), dim)) * 6 / math.sqrt(dim)
        u, v = (np.linalg.qr(rng.normal(size=(dim, dim)))[0] for _ in range(2))
        self.map = u * np.geomspace(3, 0.03, dim) @ v

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        z = self.means[rng.choice(len(UNEQUAL), n, p=UNEQUAL)] + rng.normal(size=(n, self.dim))
        z[:, 1:16:2] += 2 * np.cos(1.2 * z[:, :16:2])
        return z @ self.map

    def log_modes(self, x: np.ndarray) -> np.ndarray:
        z = x @ np.linalg.inv(self.map)
        z[:, 1:16:2] -= 2 * np.cos(1.2 * z[:, :16:2])
        terms = [math.log(weight) + log_normal(z - mean, 1).sum(1) for weight, mean in zip(UNEQUAL, self.means)]
        return np.array(terms) - np.linalg.slogdet(self.map)[1]

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return log_sum_exp(self.log_modes(x))


class RealRows(Task):
    """Rows whose density is unknown, so that a model has an NLL and no KL divergence. read returns the training and the test rows."""

    def __init__(self, read: Callable[[Generator], list[np.ndarray]], network: str = "silu128"):
        self.networks = (network,)
        self.read = functools.cache(lambda: read(np.random.default_rng(0)))

    def split(self, test_rows: int, rng: Generator) -> list[np.ndarray]:
        return self.read()

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        return self.read()[1][:n]

    def log_p(self, x: np.ndarray) -> np.ndarray:
        return np.full(len(x), math.nan)

    def proposal(self, rng: Generator) -> tuple[np.ndarray, np.ndarray]:
        mixture = fit_mixture(torch.tensor(self.read()[0]).float())
        x = mixture.sample(DRAWS)
        return x.numpy(), judge.evaluate(mixture.log_prob, x).numpy()


class Derived(RealRows):
    """A table with two further columns, one of zeros and the sum of the first two, and a lower bound on its last own column that no row
    touches. It is judged in its own columns, and Kelvin's NLL is higher by the logarithm of the volume, ½ log 3."""

    def __init__(self, read: Callable[[Generator], list[np.ndarray]], columns: int):
        super().__init__(read, "silu")
        self.model = {"bounds": [".."] * (columns - 1) + ["-30.."] + [".."] * 2}

    def embed(self, x: torch.Tensor) -> torch.Tensor:
        return torch.cat([x, torch.zeros_like(x[:, :1]), x[:, :1] + x[:, 1:2]], 1)


class Spanned(RealRows):
    """Real rows in those of their columns that span Kelvin's subspace. The others are linear functions of these, by least squares.
    Kelvin's NLL is higher by log_volume."""

    def __init__(self, task: RealRows, columns: list[int]):
        super().__init__(lambda _: [part[:, columns] for part in task.read()])
        x = torch.tensor(task.read()[0]).double()
        self.columns, self.mean, scale = columns, x.mean(0), x.std(0).clamp(min=torch.finfo(x.dtype).tiny)
        z = (x - self.mean) / scale
        self.map = torch.linalg.lstsq(z[:, columns], z).solution * scale / scale[columns, None]
        self.log_volume = float(torch.linalg.qr(self.map.T).R.diagonal().abs().log().sum())

    def embed(self, x: torch.Tensor) -> torch.Tensor:
        return (x - self.mean[self.columns]) @ self.map + self.mean


REAL_ROWS, REAL_TEST_ROWS = 40_000, 5000


def find_file(name: str) -> pathlib.Path:
    path = pathlib.Path(os.environ.get("KELVIN_DATA", ".")) / name
    if not path.exists():
        raise SystemExit(f"{path}: not found; set KELVIN_DATA to the folder that has {name}")
    return path


def read_digits(rng: Generator) -> list[np.ndarray]:
    """The first 50 principal components of MNIST."""
    images = np.fromfile(find_file("train-images-idx3-ubyte"), "u1", offset=16).reshape(-1, 784)
    x = rng.permutation(images)[: REAL_ROWS + REAL_TEST_ROWS].astype("f4") / 255
    x -= x[:REAL_ROWS].mean(0)
    return np.split(x @ np.linalg.eigh(x[:10_000].T @ x[:10_000])[1][:, -50:], [REAL_ROWS])


def read_patches(rng: Generator) -> list[np.ndarray]:
    """8×8 grey patches of scikit-learn's two photographs, without their mean and their last pixel. Test patches come from other stripes."""
    from sklearn.datasets import load_sample_images

    grey = np.stack(load_sample_images().images).mean(3).round()
    stripes = np.lib.stride_tricks.sliding_window_view(np.stack(np.split(grey, 20, 2)), (8, 8), (2, 3))
    is_test = np.arange(20) % 5 == 2
    parts = []
    for chosen, n in ((~is_test, REAL_ROWS), (is_test, REAL_TEST_ROWS)):
        x = rng.choice(stripes[chosen].reshape(-1, 64), n, replace=False)
        x = (x + rng.random(x.shape)) / 16
        parts.append((x - x.mean(1, keepdims=True))[:, :63])
    return parts


def read_magic(rng: Generator) -> list[np.ndarray]:
    """The ten numbers of the UCI repository's MAGIC gamma telescope, standardised."""
    x = rng.permutation(np.unique(np.loadtxt(find_file("magic04.data"), delimiter=",", usecols=range(10)), axis=0))
    return split_rows((x - x.mean(0)) / x.std(0))


def read_diamonds(rng: Generator) -> list[np.ndarray]:
    """The seven numbers of 20,000 rows of ggplot2's diamonds, without sizes of 0, dequantised and standardised. They keep their outliers."""
    x = np.loadtxt(find_file("diamonds.csv"), delimiter=",", skiprows=1, usecols=(0, 4, 5, 6, 7, 8, 9))
    x = dequantise(x[(x > 0).all(1)], [0.01, 0.1, 1, 1, 0.01, 0.01, 0.01], rng)
    x = rng.permutation(x)[:20_000]
    return split_rows((x - x.mean(0)) / x.std(0))


def read_housing(rng: Generator) -> list[np.ndarray]:
    """Eight numbers of the California housing table (Pace and Barry 1997) in their own units, dequantised, without the rows at its caps."""
    x = np.loadtxt(find_file("housing.csv"), delimiter=",", skiprows=1, usecols=(0, 1, 2, 3, 5, 6, 7, 8))
    x = x[(x[:, [2, 7]] < x[:, [2, 7]].max(0)).all(1)]
    return split_rows(rng.permutation(dequantise(x, [0.01, 0.01, 1, 1, 1, 1, 1e-4, 100], rng)))


def read_thyroid(rng: Generator) -> list[np.ndarray]:
    """The six numbers of ADBench's annthyroid with its anomalies, dequantised by the usual distance of each column's values."""
    x = np.load(find_file("2_annthyroid.npz"))["X"]
    return split_rows(rng.permutation(dequantise(x, [np.median(np.diff(np.unique(column))) for column in x.T], rng)))


def read_satellite(rng: Generator) -> list[np.ndarray]:
    """The 36 spectral values of the Landsat patches in ADBench's satellite, dequantised."""
    return split_rows(rng.permutation(dequantise(np.load(find_file("30_satellite.npz"))["X"], 1, rng)))


def read_cover(rng: Generator) -> list[np.ndarray]:
    """Ten measures of 25,000 forest plots in ADBench's cover, dequantised and standardised. Three shades are curved functions of two others."""
    x = dequantise(rng.permutation(np.load(find_file("10_cover.npz"))["X"])[:25_000], 1, rng)
    return np.split((x - x[:15_000].mean(0)) / x[:15_000].std(0), [15_000])


def read_pens(rng: Generator) -> list[np.ndarray]:
    """The eight positions of a pen along each handwritten digit in ADBench's pendigits, dequantised."""
    x = np.load(find_file("28_pendigits.npz"))["X"]
    return split_rows(rng.permutation(dequantise(x, [np.median(np.diff(np.unique(column))) for column in x.T], rng)))


def read_tumours(rng: Generator) -> list[np.ndarray]:
    """The 30 measurements of scikit-learn's 569 breast tumours, in their own units."""
    from sklearn.datasets import load_breast_cancer

    return split_rows(rng.permutation(load_breast_cancer().data))


def read_cells(_: Generator) -> list[np.ndarray]:
    """Four markers of 9,083 cells in a flow cytometer's units: GvHD.pos of the R package mclust, measured by Brinkman et al. (2007). cells.npz
    has them shuffled and with uniform noise of one step, 7,500 as `fit` and the others as `held`."""
    file = np.load(find_file("cells.npz"))
    return [file["fit"], file["held"]]


def draw_typos(_: Generator) -> list[np.ndarray]:
    """Five curved modes in eight dimensions. Six numbers of the training rows have lost their decimal point."""
    rng = np.random.default_rng(11)
    x = 1.5 * rng.normal(size=(5, 8))[rng.integers(5, size=12_000)] + 0.4 * rng.normal(size=(12_000, 8))
    x[:, 1::2] += 0.4 * np.cos(3 * x[:, ::2])
    x[np.arange(6), np.arange(6)] *= 100
    return split_rows(x)


def dequantise(x: np.ndarray, steps: ArrayLike, rng: Generator) -> np.ndarray:
    return x + rng.uniform(-0.5, 0.5, x.shape) * np.asarray(steps)


def split_rows(x: np.ndarray) -> list[np.ndarray]:
    """Four fifths for the training, and the rest for the test."""
    return np.split(x, [len(x) * 4 // 5])


TUNING: dict[str, Task] = {
    "pair4": Blobs([[0.5] * 4, [-0.5] * 4], [0.1, 0.9], [0.1]),
    "widths8": Blobs(draw_means(3, 8, 1.5), [0.5, 0.3, 0.2], [0.15, 0.4, 0.8]),
    "bent16": Blobs(draw_means(3, 16), [0.5, 0.3, 0.2], [0.2, 0.35, 0.6], bend=1.5),
    "many8": Blobs(draw_means(30, 8), np.linspace(1, 4, 30), [0.3]),
    "rare32": Blobs(draw_means(3, 32), [0.69, 0.3, 0.01], [0.5]),
    "two64": Blobs(draw_means(2, 64, 0.7), [0.75, 0.25], [0.5, 0.7]),
    "correlated12": Blobs(draw_means(3, 12), [0.6, 0.3, 0.1], [0.25, 0.4, 0.7], bend=1.5, condition=50, rows=50_000),
    "stretched24": Stretched(24, "silu"),
    "stretched": Stretched(128, "silu128"),
    "digits": RealRows(read_digits),
    "patches": RealRows(read_patches),
    "own32": Blobs(np.random.default_rng(1).normal(size=(len(UNEQUAL), 32)), UNEQUAL, [0.5], rows=8000),
    "gaussian160": Blobs(np.zeros((1, 160)), [1], [1], condition=100),
    "diamonds": RealRows(read_diamonds, "silu"),
    "cells": RealRows(read_cells, "silu"),
    "typos": RealRows(draw_typos, "silu"),
    "housing": RealRows(read_housing, "silu"),
    "magic": RealRows(read_magic),
    "thyroid": RealRows(read_thyroid, "silu"),
    "cover": RealRows(read_cover, "silu"),
    "derived": Derived(read_diamonds, 7),
    "few4": Blobs(draw_means(3, 4), [0.5, 0.3, 0.2], [0.2, 0.35, 0.6], bend=1.5, rows=400),
    "few16": Blobs(draw_means(3, 16), [0.5, 0.3, 0.2], [0.2, 0.35, 0.6], bend=1.5, rows=1200),
    **{f"random{seed}": draw_task(seed) for seed in range(10)},
    **{f"contaminated{seed}": draw_contaminated(seed) for seed in range(10)},
}
# No default may be chosen on these.
HELD_OUT: dict[str, Task] = {
    "pens": RealRows(read_pens, "silu"),
    "satellite": RealRows(read_satellite),
    "tumours": RealRows(read_tumours, "silu"),
    **{f"random{seed}": draw_task(seed) for seed in range(100, 110)},
    **{f"contaminated{seed}": draw_contaminated(seed) for seed in range(200, 205)},
}
TASKS = TUNING | HELD_OUT
