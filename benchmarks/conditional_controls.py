"""The controls of conditional.py, in JAX. Each is one compiled loop, whose compilation is not counted.

The energies are E(y | x) = f(y, x) − log q(y) with a Gaussian q and an MLP of two hidden layers, whose first layer is applied to x only once.
Those with chains make 25 MALA steps for each row of a batch.
"""
import time
from collections.abc import Callable
from typing import Any

import jax
import jax.numpy as jnp
import numpy as np
from conditional_tasks import Energy

Array = Any
Params = dict[str, Array]
# Takes the weights, the control's own state, a batch of rows and a key; gives the gradient and the next state.
Gradient = Callable[[Params, Any, Array, Array], tuple[Params, Any]]

BATCH, HIDDEN, RATE = 128, 64, 0.01
LADDER = (0.12, 0.3, 0.5, 0.74, 1.0)  # without rung 0, which is a new draw of q in every scan
CHAIN_STEPS, NCE_DRAWS, RESTARTED, TARGET_ACCEPTANCE = 25, 32, 0.05, 0.57
CALIBRATION_STEPS, LOOKS = 100, 30


def linear(rng: np.random.Generator, fan_in: int, *shape: int) -> Array:
    return jnp.asarray(rng.uniform(-1, 1, shape) / np.sqrt(fan_in), "float32")


def optimise(
    params: Params, state: Any, gradient: Gradient, rows: int, seconds: float, seed: int, momentum: float, decay: float = 0.0,
    held_out: Callable[[Params], Array] | None = None,
) -> tuple[Params, float]:  # fmt: skip
    """Makes as many steps of AdamW, at a falling rate, as take the given processor time. Returns the weights, which are the best for
    held_out if that is given, and the seconds of a step."""

    @jax.jit
    def advance(carry: Any, batches: Array, first: int, last: int, total: int) -> Any:
        def step(t: Array, carry: Any) -> Any:
            p, m, v, own = carry
            g, own = gradient(p, own, batches[t % len(batches)], jax.random.fold_in(jax.random.key(seed), t))
            clip = jnp.minimum(1, jax.lax.rsqrt(sum((a**2).sum() for a in g.values())))
            m = {k: momentum * m[k] + (1 - momentum) * clip * g[k] for k in g}
            v = {k: 0.999 * v[k] + 0.001 * (clip * g[k]) ** 2 for k in g}
            rate = RATE * (0.01 + 0.99 * (1 + jnp.cos(jnp.pi * t / total)) / 2)
            moves = {k: m[k] / (1 - momentum ** (t + 1.0)) / (jnp.sqrt(v[k] / (1 - 0.999 ** (t + 1.0))) + 1e-8) for k in g}
            return {k: p[k] - rate * (moves[k] + decay * (p[k].ndim > 1) * p[k]) for k in g}, m, v, own

        return jax.lax.fori_loop(first, last, step, carry)

    rng, epochs = np.random.default_rng(seed), 50
    batches = jnp.asarray(np.concatenate([rng.permutation(rows)[: rows - rows % BATCH] for _ in range(epochs)]).reshape(-1, BATCH))
    zeros = jax.tree.map(jnp.zeros_like, params)
    carry = (params, zeros, zeros, state)
    jax.block_until_ready(advance(carry, batches, 0, 1, 1))
    began = time.process_time()
    jax.block_until_ready(advance(carry, batches, 0, CALIBRATION_STEPS, CALIBRATION_STEPS))
    steps = max(LOOKS, int(seconds * CALIBRATION_STEPS / (time.process_time() - began)))
    best, spent = (np.inf, params), 0.0
    for look in range(LOOKS):
        began = time.process_time()
        carry = jax.block_until_ready(advance(carry, batches, look * steps // LOOKS, (look + 1) * steps // LOOKS, steps))
        spent += time.process_time() - began
        if (loss := float(held_out(carry[0])) if held_out else -look) < best[0]:
            best = loss, carry[0]
    return best[1], spent / steps


class EnergyControl:
    """A conditional energy with one kind of negatives: ladder (for each row), persistent (a chain for each row), data (chains that start at
    the rows) or nce (InfoNCE, which ranks each row against draws of q)."""

    def __init__(self, x: np.ndarray, y: np.ndarray, negatives: str):
        self.x, self.y, self.negatives = jnp.asarray(x), jnp.asarray(y), negatives
        self.mean, self.width = y.mean(0), 1.5 * y.std(0)
        self.betas = jnp.array(LADDER if negatives == "ladder" else [1.0])

    def log_q(self, y: Array) -> Array:
        return -(((y - self.mean) / self.width) ** 2).sum(-1) / 2

    def draw_q(self, key: Array, *shape: int) -> Array:
        return self.mean + self.width * jax.random.normal(key, (*shape, len(self.mean)))

    def f(self, p: Params, encoded: Array, y: Array) -> Array:
        return jax.nn.silu(jax.nn.silu(encoded + y @ p["y"]) @ p["w"] + p["b"]) @ p["v"]

    def explore(self, p: Params, encoded: Array, y: Array, sizes: Array, key: Array) -> tuple[Array, Array]:
        """Moves the chains y [rungs, batch, dim], and returns them with their adapted step sizes [rungs]."""
        beta, size, rungs = self.betas[:, None], sizes[:, None, None], len(self.betas)
        scans = CHAIN_STEPS // rungs  # of one step on every rung

        def at(y: Array) -> tuple[Array, Array, Array]:
            value, back = jax.vjp(lambda y: self.f(p, encoded, y), y)
            return y, value, back(jnp.ones_like(value))[0]

        def drift(point: Any) -> Array:
            return point[0] - size * (beta[..., None] * point[2] + (point[0] - self.mean) / self.width**2)

        def choose(take: Array, yes: Any, no: Any) -> Any:
            return tuple(jnp.where(take.reshape(take.shape + (1,) * (a.ndim - 2)), a, b) for a, b in zip(yes, no))

        def scan(now: Any, inputs: Any) -> Any:
            (noise_key, test_key, draw_key, swap_key), parity = jax.random.split(inputs[0], 4), inputs[1]
            z = jax.random.normal(noise_key, y.shape)
            new = at(drift(now) + jnp.sqrt(2 * size) * z)
            odds = beta * (now[1] - new[1]) + self.log_q(new[0]) - self.log_q(now[0])
            odds += (z**2).sum(-1) / 2 - ((now[0] - drift(new)) ** 2 / (4 * size)).sum(-1)
            take = jnp.log(jax.random.uniform(test_key, odds.shape)) < odds
            now = choose(take, new, now)
            if rungs > 1:  # even and odd pairs in turn
                both = tuple(map(jnp.concatenate, zip(at(self.draw_q(draw_key, 1, BATCH)), now)))
                odds = jnp.diff(self.betas, prepend=0)[:, None] * jnp.diff(both[1], axis=0)
                swap = (jnp.log(jax.random.uniform(swap_key, odds.shape)) < odds) & (jnp.arange(rungs) % 2 == parity % 2)[:, None]
                now = choose(swap, [a[:-1] for a in both], now)
                now = choose(jnp.roll(swap, -1, 0).at[-1].set(False), [jnp.roll(a[1:], -1, 0) for a in both], now)
            return now, take.mean(1)

        key, parity_key = jax.random.split(key)
        parities = jnp.arange(scans) + jax.random.randint(parity_key, (), 0, 2)
        end, accepted = jax.lax.scan(scan, at(y), (jax.random.split(key, scans), parities))
        return end[0], sizes * jnp.exp(0.1 * (accepted.mean(0) - TARGET_ACCEPTANCE))

    def gradient(self, p: Params, state: Any, rows: Array, key: Array) -> tuple[Params, Any]:
        (pool, sizes), (key, restart_key, draw_key) = state, jax.random.split(key, 3)
        x, y = self.x[rows], self.y[rows]
        if self.negatives == "nce":
            negatives = self.draw_q(key, NCE_DRAWS, BATCH)
        else:
            start = y[None] if self.negatives == "data" else pool[:, rows]
            if self.negatives == "persistent":
                start = jnp.where(jax.random.uniform(restart_key, (BATCH, 1)) < RESTARTED, self.draw_q(draw_key, 1, BATCH), start)
            end, sizes = self.explore(p, x @ p["x"] + p["a"], start, sizes, key)
            pool, negatives = pool.at[:, rows].set(end), end[-1:]

        def loss(p: Params) -> Array:
            e = self.f(p, x @ p["x"] + p["a"], jnp.concatenate([y[None], negatives]))
            if self.negatives == "nce":
                return (e[0] + jax.nn.logsumexp(-e, 0)).mean() + 1e-4 * (e[0] ** 2).mean()
            return (e[0] - e[1]).mean() + 2e-4 * (e**2).mean()

        return jax.grad(loss)(p), (pool, sizes)

    def train(self, seconds: float, seed: int) -> tuple[Energy, float]:
        """Returns the energy and the processor seconds of a step."""
        rng, (rows, width), dim = np.random.default_rng(seed), self.x.shape, self.y.shape[1]
        fan_in = width + dim
        first = {"x": linear(rng, fan_in, width, HIDDEN), "y": linear(rng, fan_in, dim, HIDDEN), "a": linear(rng, fan_in, HIDDEN)}
        first |= {"w": linear(rng, HIDDEN, HIDDEN, HIDDEN), "b": linear(rng, HIDDEN, HIDDEN), "v": linear(rng, HIDDEN, HIDDEN)}
        state = self.draw_q(jax.random.key(seed + 1), len(self.betas), rows), 0.05 + 0 * self.betas
        p, step = optimise(first, state, self.gradient, rows, seconds, seed, momentum=0.5)
        return jax.jit(lambda x, y: self.f(p, (x @ p["x"] + p["a"])[:, None], y) - self.log_q(y)), step


def mixture_network(x: np.ndarray, y: np.ndarray, components: int, full: bool, decay: float, seconds: float, seed: int) -> Energy:
    """Trains a mixture density network with the same hidden layers, stopped early on a tenth of the rows, and returns −log q(y | x)."""
    rng, fitted, width, dim = np.random.default_rng(seed), len(x) * 9 // 10, x.shape[1], y.shape[1]
    outputs = components * (1 + 2 * dim + full * dim**2)
    first = {"w1": linear(rng, width, width, HIDDEN), "b1": linear(rng, width, HIDDEN), "w2": linear(rng, HIDDEN, HIDDEN, HIDDEN)}
    first |= {"b2": linear(rng, HIDDEN, HIDDEN), "w3": linear(rng, HIDDEN, HIDDEN, outputs), "b3": linear(rng, HIDDEN, outputs)}
    all_x, all_y = jnp.asarray(x), jnp.asarray(y)

    def energy(p: Params, x: Array, y: Array) -> Array:
        hidden = jax.nn.silu(jax.nn.silu(x @ p["w1"] + p["b1"]) @ p["w2"] + p["b2"])
        out = (hidden @ p["w3"] + p["b3"]).reshape(len(x), 1, components, -1)
        differences, log_precisions = y[:, :, None] - out[..., 1 : 1 + dim], out[..., 1 + dim : 1 + 2 * dim]
        z = differences * jnp.exp(log_precisions)
        if full:
            lower = jnp.tril(out[..., 1 + 2 * dim :].reshape(len(x), components, dim, dim), -1)
            # Written as a broadcast product and its sum, this had other values under jit than without.
            z += jnp.einsum("mkij,mnkj->mnki", lower, differences)
        return -jax.nn.logsumexp(jax.nn.log_softmax(out[..., 0]) + (log_precisions - z**2 / 2).sum(-1), -1)

    def loss(p: Params, rows: Array) -> Array:
        return energy(p, all_x[rows], all_y[rows, None]).mean()

    held_out = jax.jit(lambda p: loss(p, np.arange(fitted, len(x))))
    p, _ = optimise(first, None, lambda p, _state, rows, _key: (jax.grad(loss)(p, rows), None), fitted, seconds, seed, 0.9, decay, held_out)
    return jax.jit(lambda x, y: energy(p, x, y))
