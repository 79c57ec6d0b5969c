"""Four posteriors after models of posteriordb, on generated data, sampled by kelvin.sample and by NumPyro's NUTS with their defaults. Each
sampler runs in a process of its own, whose processor time includes imports and compilation. Kelvin is asked for as many effective samples
as NUTS has reached. Prints a JSON line for each posterior."""
import argparse
import json
import os
import pathlib
import resource
import subprocess
import sys
import tempfile
from collections.abc import Callable

import jax
import jax.numpy as jnp
import numpy
from jax.scipy import stats
from program import built

Density = Callable[[jax.Array], jax.Array]  # the log density of unconstrained parameters, [dim] -> []


def log_slope(u: jax.Array) -> jax.Array:
    """The logarithm of the slope of the sigmoid."""
    return jax.nn.log_sigmoid(u) + jax.nn.log_sigmoid(-u)


def garch11() -> tuple[Density, int]:
    """GARCH(1, 1) with flat priors, for 200 observations."""
    rng, y, variance = numpy.random.default_rng(1), [5.0], 0.25
    for _ in range(199):
        variance = 1.5 + 0.55 * (y[-1] - 5) ** 2 + 0.3 * variance
        y.append(5 + variance**0.5 * rng.normal())
    seen = jnp.asarray(y)

    def density(u: jax.Array) -> jax.Array:
        mean, a0, a1 = u[0], jnp.exp(u[1]), jax.nn.sigmoid(u[2])
        b1 = (1 - a1) * jax.nn.sigmoid(u[3])

        def step(sigma: jax.Array, before: jax.Array) -> tuple[jax.Array, jax.Array]:
            sigma = jnp.sqrt(a0 + a1 * (before - mean) ** 2 + b1 * sigma**2)
            return sigma, sigma

        sigmas = jax.lax.scan(step, jnp.asarray(0.5, u.dtype), seen[:-1])[1]
        return stats.norm.logpdf(seen[1:], mean, sigmas).sum() + u[1] + log_slope(u[2]) + jnp.log1p(-a1) + log_slope(u[3])

    return density, 4


def hmm_example() -> tuple[Density, int]:
    """A hidden Markov model of two states with ordered positive means, for 100 observations, by the forward algorithm."""
    rng, state, y = numpy.random.default_rng(2), 0, []
    for _ in range(100):
        state = int(rng.random() < (0.33, 0.93)[state])
        y.append((3, 9)[state] + rng.normal())
    seen = jnp.asarray(y)

    def density(u: jax.Array) -> jax.Array:
        moves = jnp.stack([jax.nn.log_sigmoid(u[:2]), jax.nn.log_sigmoid(-u[:2])], 1)  # [from, to]
        means = jnp.cumsum(jnp.exp(u[2:]))

        def step(before: jax.Array, value: jax.Array) -> tuple[jax.Array, None]:
            return jax.nn.logsumexp(before[:, None] + moves, 0) + stats.norm.logpdf(value, means), None

        last = jax.lax.scan(step, stats.norm.logpdf(seen[0], means), seen[1:])[0]
        return jax.nn.logsumexp(last) + stats.norm.logpdf(means, jnp.array([3.0, 10.0])).sum() + log_slope(u[:2]).sum() + u[2:].sum()

    return density, 4


def gp_regr() -> tuple[Density, int]:
    """The length, the height and the noise of a Gaussian process, for 11 observations."""
    at = numpy.linspace(-10, 10, 11)
    squares = (at[:, None] - at) ** 2
    seen = jnp.asarray(numpy.linalg.cholesky(9 * numpy.exp(-squares / 60) + 2 * numpy.eye(11)) @ numpy.random.default_rng(3).normal(size=11))

    def density(u: jax.Array) -> jax.Array:
        length, height, noise = jnp.exp(u)
        covariance = height**2 * jnp.exp(-0.5 * squares / length**2) + noise * jnp.eye(11)
        prior = stats.gamma.logpdf(length, 25, scale=0.25) + stats.norm.logpdf(height, 0, 2) + stats.norm.logpdf(noise)
        return stats.multivariate_normal.logpdf(seen, jnp.zeros(11), covariance) + prior + u.sum()

    return density, 3


def low_dim_gauss_mix() -> tuple[Density, int]:
    """A mixture of two normal distributions with ordered means, for 1,000 observations."""
    rng = numpy.random.default_rng(4)
    seen = jnp.asarray(numpy.where(rng.random(1000) < 0.62, -2.75, 2.85) + rng.normal(size=1000))

    def density(u: jax.Array) -> jax.Array:
        means, sigmas = jnp.stack([u[0], u[0] + jnp.exp(u[1])]), jnp.exp(u[2:4])
        first = jax.nn.log_sigmoid(u[4]) + stats.norm.logpdf(seen, means[0], sigmas[0])
        second = jax.nn.log_sigmoid(-u[4]) + stats.norm.logpdf(seen, means[1], sigmas[1])
        prior = stats.norm.logpdf(means, 0, 2).sum() + stats.norm.logpdf(sigmas, 0, 2).sum() + 5 * log_slope(u[4])
        return jnp.logaddexp(first, second).sum() + prior + u[1:4].sum()

    return density, 5


POSTERIORS = {f.__name__: f for f in (garch11, hmm_example, gp_regr, low_dim_gauss_mix)}


def by_nuts(density: Density, dim: int, seed: int) -> numpy.ndarray:
    """Four chains of 1,000 + 1,000 draws, [chains, draws, dim]."""
    from numpyro.infer import MCMC, NUTS

    mcmc = MCMC(NUTS(potential_fn=lambda u: -density(u)), num_warmup=1000, num_samples=1000, num_chains=4, chain_method="vectorized", progress_bar=False)
    mcmc.run(jax.random.key(seed), init_params=jnp.asarray(numpy.random.default_rng(seed).uniform(-2, 2, (4, dim))))
    return numpy.asarray(mcmc.get_samples(group_by_chain=True))


def by_kelvin(density: Density, dim: int, seed: int, n: int) -> numpy.ndarray:
    import kelvin

    samples = kelvin.sample(lambda x: -jax.vmap(density)(x), dim, n, seed=seed, progress=False)
    print(samples.verdict)
    return samples.trajectory


def timed(*arguments: object) -> tuple[numpy.ndarray, float, float, str]:
    """Runs this file for one sampler. Returns its draws [n, dim], their minimum bulk ESS, the processor seconds, and what it printed."""
    import arviz

    with tempfile.TemporaryDirectory() as folder:
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        said = subprocess.run([sys.executable, __file__, *map(str, arguments), "--into", f"{folder}/x.npy"], check=True, stdout=subprocess.PIPE, text=True).stdout
        seconds = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before
        x = numpy.load(f"{folder}/x.npy").astype(float)
    return x.reshape(-1, x.shape[2]), min(float(arviz.ess(x[:, :, j])) for j in range(x.shape[2])), seconds, said.strip()


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--only", nargs="*", default=list(POSTERIORS), choices=list(POSTERIORS))
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--program", help="the coordinator; built if it is left out")
    parser.add_argument("--into", help=argparse.SUPPRESS)  # the file of a child process
    parser.add_argument("--draws", type=int, help=argparse.SUPPRESS)  # of Kelvin; NUTS without it
    args = parser.parse_args()
    if args.into:
        model = POSTERIORS[args.only[0]]()
        numpy.save(args.into, by_kelvin(*model, args.seed, args.draws) if args.draws else by_nuts(*model, args.seed))
        sys.exit()
    with tempfile.TemporaryDirectory() as name:
        os.environ.update(KELVIN_PROGRAM=str(built(pathlib.Path(name), args.program)), PYTHONPATH=str(pathlib.Path(__file__).resolve().parents[1] / "python"))
        for title in args.only:
            theirs, their_ess, their_time, _ = timed("--only", title, "--seed", args.seed)
            ours, our_ess, our_time, verdict = timed("--only", title, "--seed", args.seed, "--draws", max(4000, round(1.3 * their_ess)))
            off = numpy.abs(ours.mean(0) - theirs.mean(0)) / theirs.std(0)
            line = {"posterior": title, "means apart, in deviations": round(off.max(), 3), "NUTS": {"ESS": round(their_ess), "seconds": round(their_time, 1)}}
            print(json.dumps(line | {"Kelvin": {"ESS": round(our_ess), "seconds": round(our_time, 1), "verdict": verdict}}, ensure_ascii=False), flush=True)
