"""The formula of a run's vector field around its network, for PyTorch and JAX alike."""

from __future__ import annotations

import dataclasses
import math
from collections.abc import Callable, Mapping
from typing import Any

_EDGE = 1e-6  # the distance of a time from 0 and 1 at which the formulas of a path are still finite


@dataclasses.dataclass(frozen=True)
class Recipe:
    """How a run calls its field, and makes a velocity of the result."""

    shape: tuple[int, ...]  # of a row
    time: bool  # whether the network takes one
    label: bool
    context: tuple[int, ...] | None  # the shape of a context of a conditional model
    flow: Mapping[str, Any] | None  # as the session describes it; None if the field is followed as a gradient

    def field(self, xp: Any, constants: dict[str, Any], network: Callable[..., Any], x: Any, t: Any, given: Any) -> Any:
        """The velocity or the gradient in the units of the data, like x. xp is torch or jax.numpy, and x has the type of the constants."""
        c, n, dim = constants, x.shape[0], math.prod(self.shape)
        if math.prod(x.shape[1:]) != dim:
            raise ValueError(f"x: of shape {list(x.shape)}, want a batch of states like the rows of the data, with {dim} numbers each")
        if (given is not None) != (self.label or self.context is not None):
            has = "contexts" if self.context is not None else "labels [n]" if self.label else "neither labels nor contexts"
            raise TypeError(f"y: the run was trained with {has}, which are the third argument")
        z = (x.reshape(n, dim) - c["shift"] - c["shift_rest"]) * c["scale"]
        zeros = xp.zeros_like(z[:, 0])
        t = zeros + t
        further = [t if self.flow and self.flow["timed"] else zeros] * self.time
        if self.context is not None:
            contexts = (given.reshape(-1, len(c["context_scale"])) - c["context_shift"] - c["context_shift_rest"]) * c["context_scale"]
            further.append((contexts + zeros[:, None]).reshape(n, *self.context))
        elif self.label:
            labels = xp.broadcast_to(given.reshape(-1), (n,))
            further.append(labels.long() if hasattr(labels, "long") else labels.astype("int32"))
        out = network(z.reshape(n, *self.shape), *further).reshape(n, dim)
        out = out * c["scale"] if self.flow is None else _convert_to_velocity(xp, self.flow, z, t[:, None], out) / c["scale"]
        return out.reshape(x.shape)


def _convert_to_velocity(xp: Any, flow: Mapping[str, Any], z: Any, t: Any, out: Any) -> Any:
    """The velocity for what a network predicts, as in package interpolants. ratio is α̇/α of the path, and rate is ratio·σ − σ̇."""
    if flow["prediction"] == "velocity":
        return -out if flow["negated"] else out
    t = xp.clip(t, _EDGE, 1 - _EDGE)
    if flow["interpolant"] == "vp":
        low, high = flow["rates"]
        ratio = ((1 - t) * (high - low) + low) / 2
        sigma = xp.sqrt(-xp.expm1(-((1 - t) ** 2) * (high - low) / 2 - (1 - t) * low))
        rate = ratio / sigma
    elif flow["interpolant"] == "cosine":
        sigma, rate = xp.cos(math.pi / 2 * t), math.pi / 2 / xp.sin(math.pi / 2 * t)
        ratio = rate * sigma
    else:
        sigma, rate, ratio = 1 - t, 1 / t, 1 / t
    return ratio * z + rate * (sigma * out if flow["prediction"] == "score" else -out)
