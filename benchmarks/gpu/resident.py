"""What a ladder costs on a GPU if the host takes part in every step, and if a hundred steps stay on the card.

It is tempered CD in JAX, with MALA, swaps and Adam. The ratio bounds what Kelvin could gain by making several scans in one call.
"""
import argparse
import functools
from collections.abc import Callable
from typing import Any

import jax
import jax.numpy as jnp
import numpy as np

from benchmarks.gpu import jobs
from benchmarks.gpu.steps import time_calls

BATCH, MOVES, STEP_SIZE, SPAN = 512, 4, 1e-3, 100

Layers = list[tuple[jax.Array, jax.Array]]
State = tuple[Layers, Layers, Layers, jax.Array]  # the weights, Adam's two moments, and the chains [rungs, chains, dim]
Step = Callable[[State, jax.Array], tuple[State, jax.Array]]


def apply_network(layers: Layers, x: jax.Array) -> jax.Array:
    for w, b in layers[:-1]:
        x = jax.nn.silu(x @ w + b)
    return (x @ layers[-1][0] + layers[-1][1])[..., 0]


def scan(state: State, t: jax.Array) -> tuple[State, jax.Array]:
    """MALA on every rung, and swaps of the even or the odd pairs. It also returns the energies [rungs, chains]."""
    layers, x = state[0], state[3]
    rungs, key = len(x), jax.random.fold_in(jax.random.key(1), t)
    beta = jnp.linspace(0, 1, rungs)[:, None]
    noise, uniform = jax.random.normal(key, (MOVES, *x.shape)), jnp.log(jax.random.uniform(jax.random.fold_in(key, 1), (MOVES + 1, *x.shape[:2])))

    def evaluate(y: jax.Array) -> tuple[jax.Array, jax.Array, jax.Array]:
        v, pull = jax.vjp(functools.partial(apply_network, layers), y)
        return v, beta * v + 0.5 * (y * y).sum(-1), pull(jnp.broadcast_to(beta, v.shape))[0] + y

    v, u, g = evaluate(x)
    for i in range(MOVES):
        y = x - STEP_SIZE * g + (2 * STEP_SIZE) ** 0.5 * noise[i]
        v2, u2, g2 = evaluate(y)
        ok = uniform[i] < u - u2 + 0.5 * (noise[i] ** 2).sum(-1) - ((x - y + STEP_SIZE * g2) ** 2).sum(-1) / (4 * STEP_SIZE)
        x, g, v, u = jnp.where(ok[..., None], y, x), jnp.where(ok[..., None], g2, g), jnp.where(ok, v2, v), jnp.where(ok, u2, u)
    k = jnp.arange(rungs)
    partner = jnp.clip(jnp.where((k + t) % 2 == 0, k + 1, k - 1), 0, rungs - 1)
    swap = uniform[MOVES][jnp.minimum(k, partner)] < (beta - beta[partner]) * (v - v[partner])
    return (*state[:3], jnp.where(swap[..., None], x[partner], x)), v


def train(rows: jax.Array, state: State, t: jax.Array) -> tuple[State, jax.Array]:
    layers, mean, square, x = state
    batch = rows[jax.random.randint(jax.random.fold_in(jax.random.key(2), t), (BATCH,), 0, len(rows))]
    g = jax.grad(lambda p: apply_network(p, batch).mean() - apply_network(p, x[-1]).mean())(layers)
    mean, square = jax.tree.map(lambda a, b: 0.9 * a + 0.1 * b, mean, g), jax.tree.map(lambda a, b: 0.99 * a + 0.01 * b * b, square, g)
    layers = jax.tree.map(lambda a, b, c: a - 1e-5 * b / (jnp.sqrt(c) + 1e-8), layers, mean, square)
    return scan((layers, mean, square, x), t)


def compile_steps(step: Step, first: State, n: int) -> Any:
    return jax.jit(lambda state, t: jax.lax.scan(step, state, t + jnp.arange(n))).lower(first, 0).compile()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for name, default in ("dim", 2), ("width", 32), ("rungs", 8), ("chains", 64):
        parser.add_argument("--" + name, type=int, default=default)
    args = parser.parse_args()
    jax.config.update("jax_default_matmul_precision", "float32")
    rng = np.random.default_rng(0)

    def draw(*shape: int) -> jax.Array:
        return jnp.asarray(rng.normal(size=shape), jnp.float32)

    layers = [(draw(n, m) / n**0.5, jnp.zeros(m)) for n, m in ((args.dim, args.width), (args.width, args.width), (args.width, 1))]
    zeros = jax.tree.map(jnp.zeros_like, layers)
    first = (layers, zeros, zeros, draw(args.rungs, args.chains, args.dim))
    steps: dict[str, Step] = {"scan": scan, "step": functools.partial(train, draw(10_000, args.dim))}
    programs = {(name, n): compile_steps(step, first, n) for name, step in steps.items() for n in (1, SPAN)}
    jobs.await_turn()
    micros = {(name, n): 1e3 * time_calls(lambda: np.asarray(call(first, 0)[1])) / n for (name, n), call in programs.items()}
    texts = [f"a {name} {micros[name, 1]:.0f} µs alone, {micros[name, SPAN]:.0f} µs among {SPAN}" for name in steps]
    print("; ".join(texts), "on", jax.default_backend())


if __name__ == "__main__":
    main()
