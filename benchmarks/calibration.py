"""Densities with a known log Z, sampled by `coordinator sample --model FILE` with its default settings. Prints a JSON line for each density
and seed, and last how well the stated errors describe the true ones. The exit code is 1 if a run that "mixes" is more than four errors
off, or lacks a mode with 1 % of the mass."""
import argparse
import dataclasses
import json
import math
import pathlib
import resource
import subprocess
import sys
import tempfile
from collections.abc import Callable

import jax
import jax.numpy as jnp
import numpy
from jax import export
from jax.scipy import stats
from jax.scipy.special import logsumexp
from program import built
from scipy import integrate, special

Energy = Callable[[jax.Array], jax.Array]  # [batch, dim] -> [batch]
LOG_2PI = math.log(2 * math.pi)


@dataclasses.dataclass
class Target:
    energy: Energy
    dim: int
    log_z: float
    mode_of: Callable[[numpy.ndarray], numpy.ndarray] | None = None  # [n, dim] -> [n], the index of a sample's mode
    shares: list[float] | None = None  # of the modes


def boxed(energy: Energy, lo: float, hi: float) -> Energy:
    """Adds a uniform prior on a cube, as +inf outside. The sampler is not told the bounds."""
    return lambda x: jnp.where(((x > lo) & (x < hi)).all(1), energy(x) + x.shape[1] * math.log(hi - lo), jnp.inf)


def centred_hierarchy(groups: int, variance: float) -> Target:
    """log τ ~ N(−3, 3²), θ ~ N(0, τ²), y ~ N(θ, 1). θ integrates out. The neck, τ < 0.1, counts as a mode."""
    y = numpy.random.default_rng(0).normal(size=groups)
    y *= math.sqrt(variance / (y * y).mean())
    grid = numpy.arange(-25, 10, 0.01)
    marginal = numpy.asarray(stats.norm.logpdf(grid, -3, 3) + stats.norm.logpdf(y[:, None], 0, numpy.hypot(1, numpy.exp(grid))).sum(0))
    neck = float(special.softmax(marginal)[grid < math.log(0.1)].sum())

    def energy(x: jax.Array) -> jax.Array:
        effects = stats.norm.logpdf(x[:, 1:], 0, jnp.exp(x[:, :1])) + stats.norm.logpdf(y, x[:, 1:])
        return -stats.norm.logpdf(x[:, 0], -3, 3) - effects.sum(1)

    return Target(energy, groups + 1, special.logsumexp(marginal) + math.log(0.01), lambda x: 1 * (x[:, 0] < math.log(0.1)), [1 - neck, neck])


def period_search() -> Target:
    """A sinusoid of 1.31 days beside a weaker one of 410, in 60 nights over 3,000 days. The coordinates are the log period, uniform up to
    1,000 days, and two amplitudes, which integrate out. Other periods are hundreds of nats worse."""
    rng = numpy.random.default_rng(1)
    angles = 2 * math.pi * rng.uniform(-1500, 1500, 60)
    y = 5 * numpy.sin(angles / 1.31 + 1) + 3 * numpy.sin(angles / 410) + rng.normal(size=60)
    longest, step = math.log(1000), 1e-6

    def marginal(log_period: float) -> float:
        phases = angles * math.exp(-log_period)
        covariance = 100 * numpy.cos(phases[:, None] - phases) + numpy.eye(60)
        return float(-(y @ numpy.linalg.solve(covariance, y) + numpy.linalg.slogdet(covariance)[1] + 60 * LOG_2PI) / 2)

    def energy(x: jax.Array) -> jax.Array:
        phases = angles * jnp.exp(-x[:, :1])
        fit = stats.norm.logpdf(y, x[:, 1:2] * jnp.sin(phases) + x[:, 2:] * jnp.cos(phases)).sum(1)
        return jnp.where((x[:, 0] > 0) & (x[:, 0] < longest), math.log(longest) - fit - stats.norm.logpdf(x[:, 1:], 0, 10).sum(1), jnp.inf)

    return Target(energy, 3, special.logsumexp([marginal(math.log(1.31) + step * i) for i in range(-200, 200)]) + math.log(step / longest))


def clipped_logits(dim: int) -> Target:
    """The logits of uniform probabilities, which are clipped at the smallest float as NumPyro's are."""
    return Target(lambda x: -jnp.log(jnp.maximum(jax.nn.sigmoid(x) * jax.nn.sigmoid(-x), numpy.finfo(float).tiny)).sum(1), dim, 0)


def egg_box() -> Target:
    """Feroz, Hobson and Bridges 2009. log Z is by the trapezoidal rule, which is exact for a smooth periodic function."""
    grid = numpy.linspace(0, 2 * math.pi, 2000, endpoint=False)
    log_z = special.logsumexp((2 + numpy.outer(numpy.cos(grid), numpy.cos(grid))) ** 5) - 2 * math.log(len(grid))
    shares = [(i + j + 1) % 2 * 0.08 / 2 ** ((i in (0, 5)) + (j in (0, 5))) for i in range(6) for j in range(6)]
    energy = boxed(lambda x: -((2 + jnp.cos(x[:, 0] / 2) * jnp.cos(x[:, 1] / 2)) ** 5), 0, 10 * math.pi)
    return Target(energy, 2, log_z, lambda x: numpy.round(x / (2 * math.pi)).astype(int) @ [6, 1], shares)


def shells(dim: int) -> Target:
    """Two Gaussian shells of radius 2 and width 0.1 (Feroz and Hobson 2008)."""

    def energy(x: jax.Array) -> jax.Array:
        radii = [jnp.sqrt((x.at[:, 0].add(c) ** 2).sum(1)) for c in (-3.5, 3.5)]
        return -jnp.logaddexp(*(stats.norm.logpdf(r, 2, 0.1) for r in radii))

    moment = integrate.quad(lambda r: r ** (dim - 1) * math.exp(-50 * (r - 2) ** 2) / math.sqrt(0.02 * math.pi), 1, 4)[0]
    sphere = 2 * math.pi ** (dim / 2) / math.gamma(dim / 2)
    return Target(boxed(energy, -6, 6), dim, math.log(2 * sphere * moment / 12**dim), lambda x: (x[:, 0] > 0).astype(int), [0.5, 0.5])


def log_gamma(dim: int) -> Target:
    """Four skewed modes (Beaujean and Caldwell 2013), in a cube that has practically all their mass."""

    def skewed(y: jax.Array) -> jax.Array:
        return y - jnp.exp(y)

    def energy(x: jax.Array) -> jax.Array:
        first = jnp.logaddexp(skewed(x[:, 0] - 10), skewed(x[:, 0] + 10))
        second = jnp.logaddexp(stats.norm.logpdf(x[:, 1], 10), stats.norm.logpdf(x[:, 1], -10))
        half = dim // 2 + 1
        return -(first + second - math.log(4) + skewed(x[:, 2:half] - 10).sum(1) + stats.norm.logpdf(x[:, half:], 10).sum(1))

    return Target(boxed(energy, -30, 30), dim, -dim * math.log(60), lambda x: (x[:, :2] > 0) @ [2, 1], [0.25] * 4)


def funnel(dim: int) -> Target:
    """Neal 2003. The part is the neck, v < -3."""

    def energy(x: jax.Array) -> jax.Array:
        return -stats.norm.logpdf(x[:, 0], 0, 3) - stats.norm.logpdf(x[:, 1:], 0, jnp.exp(x[:, :1] / 2)).sum(1)

    return Target(energy, dim, 0, lambda x: (x[:, 0] < -3).astype(int), [0.8413, 0.1587])


def normals(means: object, widths: list[float], weights: list[float]) -> Target:
    """A mixture of round normal distributions."""
    m, s, w = numpy.array(means, float), numpy.array(widths), numpy.array(weights) / sum(weights)

    def terms(x: jax.Array) -> jax.Array:
        return numpy.log(w) - m.shape[1] * (numpy.log(s) + LOG_2PI / 2) - ((x[:, None] - m) ** 2).sum(2) / (2 * s**2)

    return Target(lambda x: -logsumexp(terms(x), 1), m.shape[1], 0, lambda x: numpy.asarray(terms(x)).argmax(1), list(w))


def product(energy: Energy, dim: int, lo: float, hi: float, points: list[float] | None = None) -> Target:
    """Independent coordinates, each with an elementwise energy that has its mass between lo and hi."""
    log_z = dim * math.log(integrate.quad(lambda v: math.exp(-energy(numpy.float64(v))), lo, hi, points=points, limit=500)[0])
    return Target(lambda x: energy(x).sum(1), dim, log_z)


def four_modes() -> Target:
    """Each coordinate is half N(0, 1) and half N(30, 0.1²) (Pigeons.jl's report 202)."""

    def energy(x: jax.Array) -> jax.Array:
        return -(jnp.logaddexp(stats.norm.logpdf(x, 0, 1), stats.norm.logpdf(x, 30, 0.1)) - math.log(2)).sum(1)

    return Target(energy, 2, 0, lambda x: (x > 15) @ [2, 1], [0.25] * 4)


def plateau() -> Target:
    """A likelihood that is flat on three levels (after Fowlie, Handley and Su 2021)."""

    def energy(x: jax.Array) -> jax.Array:
        square = (x**2).sum(1)
        return jnp.where(square < 0.01, -6.0, jnp.where(square < 1, -2.0, 0.0))

    masses = numpy.array([0.01 * math.pi * math.exp(6), 0.99 * math.pi * math.exp(2), 36 - math.pi])
    return Target(boxed(energy, -3, 3), 2, math.log(masses.sum() / 36), lambda x: numpy.digitize((x**2).sum(1), [0.01, 1]), list(masses / masses.sum()))


def banana(dim: int) -> Target:
    """Pairs with Rosenbrock's curved ridge (Pagani, Wiegand and Nadarajah 2022)."""
    return Target(lambda x: ((x[:, ::2] - 1) ** 2 / 2 + 20 * (x[:, 1::2] - x[:, ::2] ** 2) ** 2).sum(1), dim, dim / 2 * (LOG_2PI - math.log(40) / 2))


def eight_schools() -> Target:
    """The centred model (Rubin 1981) in μ, log τ and θ. Given τ it is Gaussian, which leaves one integral."""
    y, sigma = numpy.array([28.0, 8, -3, 7, -1, 1, 18, 12]), numpy.array([15.0, 10, 16, 11, 9, 11, 10, 18])

    def energy(x: jax.Array) -> jax.Array:
        mu, tau, theta = x[:, :1], jnp.exp(x[:, 1:2]), x[:, 2:]
        prior = stats.norm.logpdf(mu, 0, 5) + stats.cauchy.logpdf(tau, 0, 5) + math.log(2) + x[:, 1:2]
        return -prior[:, 0] - (stats.norm.logpdf(theta, mu, tau) + stats.norm.logpdf(y, theta, sigma)).sum(1)

    def given(tau: float) -> float:
        covariance = numpy.diag(sigma**2 + tau**2) + 25
        return math.exp(30 - (y @ numpy.linalg.solve(covariance, y) + numpy.linalg.slogdet(covariance)[1] + 8 * LOG_2PI) / 2) * 10 / math.pi / (25 + tau**2)

    return Target(energy, 10, math.log(integrate.quad(given, 0, numpy.inf)[0]) - 30)


def correlated(dim: int) -> Target:
    """A normal distribution far from 0, with deviations from 0.001 to 1000 along random axes."""
    rng = numpy.random.default_rng(dim)
    whiten, mean = numpy.linalg.qr(rng.normal(size=(dim, dim)))[0] / numpy.geomspace(0.1, 10, dim) / numpy.geomspace(0.01, 100, dim)[:, None], 50 * rng.normal(size=dim)
    return Target(lambda x: (((x - mean) @ whiten) ** 2).sum(1) / 2, dim, dim * LOG_2PI / 2 - numpy.linalg.slogdet(whiten)[1])


def simplex(dim: int) -> Target:
    """Dirichlet's distribution with all parameters 2; the energy is NaN outside of the simplex."""
    return Target(lambda x: -jnp.log(x).sum(1) - jnp.log(1 - x.sum(1)), dim, -special.gammaln(2 * dim + 2))


def rastrigin(v: jax.Array) -> jax.Array:
    return v**2 - 10 * (jnp if isinstance(v, jax.Array) else numpy).cos(2 * math.pi * v) + 10


scattered = numpy.random.default_rng(5)
TARGETS: dict[str, Callable[[], Target]] = {
    "egg-box": egg_box,
    "shells 2": lambda: shells(2),
    "shells 10": lambda: shells(10),
    "log-gamma 2": lambda: log_gamma(2),
    "log-gamma 10": lambda: log_gamma(10),
    "funnel 10": lambda: funnel(10),
    "four modes": four_modes,
    "narrow beside wide": lambda: normals([[-2.5, 1.7], [3, 0]], [0.05, 2], [1, 1]),
    "unequal widths 10": lambda: normals([[-4] * 10, [5] * 5 + [-3] * 5, [0, 9] * 5], [0.3, 1, 2], [0.6, 0.38, 0.02]),
    "spike and slab 20": lambda: normals(numpy.zeros((2, 20)), [0.01, 0.1], [100, 1]),  # Skilling 2006
    "40 modes": lambda: normals(scattered.uniform(-40, 40, (40, 2)), list(scattered.uniform(0.2, 0.8, 40)), [1] * 40),
    "far modes": lambda: normals([[0, 0, 0], [700, -300, 100], [-2000, 50, 900]], [1, 3, 2], [0.5, 0.3, 0.2]),
    "plateau": plateau,
    "banana 4": lambda: banana(4),
    "eight schools": eight_schools,
    "Cauchy 5": lambda: Target(lambda x: -stats.cauchy.logpdf(x, 100, 2).sum(1), 5, 0),
    "Rastrigin 4": lambda: product(rastrigin, 4, -6, 6, list(range(-5, 6))),
    "double wells 12": lambda: product(lambda v: v**4 - 6 * v**2 - v / 2, 12, -5, 5),
    "half-lines 20": lambda: Target(lambda x: jnp.where((x > 0).all(1), x.sum(1), jnp.inf), 20, 0),
    "simplex 8": lambda: simplex(8),
    "correlated 50": lambda: correlated(50),
    "centred hierarchy 21": lambda: centred_hierarchy(20, 2.5),
    "period search": period_search,
    "clipped logits 3": lambda: clipped_logits(3),
    "two modes 32": lambda: normals([[0] * 32, [30] * 32], [1, 1], [0.3, 0.7]),
}


def exported(target: Target) -> str:
    shape = jax.ShapeDtypeStruct((export.symbolic_shape("batch")[0], target.dim), jnp.float64)
    return export.export(jax.jit(target.energy))(shape).mlir_module()


def measured(program: str, folder: pathlib.Path, target: Target, seed: int, flags: list[str]) -> dict[str, object]:
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    command = [program, "sample", "--model", folder / "e.mlir", "--samples", "4000", "--seed", str(seed), "--out", folder / "x.npz", "-o", "json"]
    told = json.loads(subprocess.run([*command, *flags], check=True, capture_output=True).stdout)[0]
    line: dict[str, object] = {"seconds": round(sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before, 1), "mixes": told["mixes"]}
    if z := told["log_z"]:
        line |= {"error": float(f"{z['std_err']:.2g}"), "errors off": round((z["value"] - target.log_z) / z["std_err"], 2)}
    if target.mode_of and target.shares:
        x, shares = numpy.load(folder / "x.npz")["x"], numpy.array(target.shares)
        found = numpy.bincount(target.mode_of(x), minlength=len(shares)) / len(x)
        line |= {"modes lacking": int(((shares >= 0.0099) & (found < shares / 3)).sum()), "shares off": round(float(numpy.abs(found - shares).max()), 3)}
    return line | {"verdict": told["verdict"]}


jax.config.update("jax_enable_x64", True)
if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--seeds", type=int, default=5)
    parser.add_argument("--only", nargs="*", default=[""], help="parts of the names of densities")
    parser.add_argument("--program", help="the coordinator; built if it is left out")
    parser.add_argument("--flags", default="", help="more flags of the command, as --flags='--sampler mala'")
    args, lines = parser.parse_args(), []
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        program = str(built(folder, args.program))
        for title, make in TARGETS.items():
            if any(word in title for word in args.only):
                target = make()
                (folder / "e.mlir").write_text(exported(target))
                for seed in range(1, args.seeds + 1):
                    lines.append({"density": title, "seed": seed} | measured(program, folder, target, seed, args.flags.split()))
                    print(json.dumps(lines[-1], ensure_ascii=False), flush=True)
    off = numpy.abs([line["errors off"] for line in lines if "errors off" in line])
    wrong = int((off > 4).sum()) + sum(bool(line["mixes"] and line.get("modes lacking")) for line in lines)
    print(json.dumps({"runs": len(lines), "mix": sum(line["mixes"] for line in lines), "with log Z": len(off), "within two errors": int((off <= 2).sum()), "most errors off": off.max(initial=0), "wrong": wrong}))
    sys.exit(wrong > 0)
