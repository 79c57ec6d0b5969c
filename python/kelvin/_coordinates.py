"""Energies in other coordinates than the user's, and their samples in the user's again."""

from __future__ import annotations

import numbers
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import numpy as np

from . import _functions, _models
from ._samples import Samples


def _mapped(samples: Samples, convert: Callable[[np.ndarray], np.ndarray], **found: Any) -> Samples:
    """Samples with their rows and their chains converted, and with other findings."""
    trajectory = None if samples.trajectory is None else convert(samples.trajectory)
    return Samples(convert(samples.x), **{**samples._found(), "trajectory": trajectory, **found})


class Logits:
    """Replaces the coordinates that have two bounds by their logits, for a kernel of the user's, which takes no bounds."""

    def __init__(self, bounds: np.ndarray):
        self._bounded = np.isfinite(bounds).all(1)  # [dim]
        self._lower, upper = np.where(self._bounded[:, None], bounds, (0, 1)).T
        self._width = upper - self._lower

    def names(self, names: Sequence[str]) -> list[str]:
        return [f"unconstrained {name}" if bounded else name for name, bounded in zip(names, self._bounded)]

    def _original(self, y: Any, xp: Any) -> tuple[Any, Any]:
        """The user's coordinates of rows y [..., dim], and the log Jacobians [...]. xp is numpy or jax.numpy."""
        below, above = -xp.logaddexp(0, -y), -xp.logaddexp(0, y)
        x = xp.where(self._bounded, self._lower + self._width * xp.exp(below), y)
        return x, xp.where(self._bounded, np.log(self._width) + below + above, 0).sum(-1)

    def energy(self, of_original: Callable[[Any, Any], Any]) -> Callable[[Any, Any], Any]:
        """The energy f(params, y) of JAX that has the distribution and the log Z of one in the user's coordinates."""
        import jax.numpy as jnp

        def of_logits(params: Any, y: Any) -> Any:
            x, log_jacobian = self._original(y, jnp)
            return of_original(params, x) - log_jacobian

        return of_logits

    def restored(self, samples: Samples) -> Samples:
        """The samples of `energy` in the user's coordinates, with the user's energies."""

        def convert(y: np.ndarray) -> np.ndarray:
            return np.asarray(self._original(y.astype("float64"), np)[0], y.dtype)

        energy = None if samples.energy is None else samples.energy + self._original(samples.x, np)[1]
        return _mapped(samples, convert, energy=energy)


class Conditioned:
    """The product of energies as a function of the coordinates that are not given. A range among the given values narrows the bounds."""

    def __init__(self, given: Mapping[Any, Any], names: Sequence[str] | None, bounds: np.ndarray):
        size = bounds.shape[1]
        self._names = None if names is None else list(names)
        positions: dict[Any, int] = {key: j for keys in (range(size), self._names or ()) for j, key in enumerate(keys)}
        self._values, box = np.full(size, np.nan), np.array(bounds)
        for key, value in given.items():
            if key not in positions:
                raise ValueError(f"given: {key!r}, want a position from 0 to {size - 1}, or one of names")
            j = positions[key]
            if isinstance(value, (tuple, list)) and len(value) == 2:
                low, high = (none if end is None else end for end, none in zip(value, (-np.inf, np.inf)))
                box[:, j] = max(box[0, j], low), min(box[1, j], high)
            elif isinstance(value, numbers.Real) and np.isfinite(float(value)) and box[0, j] <= value <= box[1, j]:
                self._values[j] = value
            else:
                raise ValueError(f"given[{key!r}]: {value!r}, want a number within the bounds, or a range (low, high)")
        self.free = np.flatnonzero(np.isnan(self._values))
        if len(self.free) == 0:
            raise ValueError("given: has every coordinate, want some left to sample")
        self.bounds = box[:, self.free].T  # [free, 2]
        self.names = [self._names[j] if self._names else f"x_{j}" for j in self.free]
        self._sources = np.zeros(size, int)  # the free coordinate that each one comes from; any for those that are given
        self._sources[self.free] = np.arange(len(self.free))

    def _whole(self, x: Any) -> Any:
        """States [..., size] from their free coordinates, in the library of x."""
        constants = [np.isnan(self._values) * 1.0, np.nan_to_num(self._values)]
        is_free, values = map(x.new_tensor, constants) if hasattr(x, "new_tensor") else (c.astype(x.dtype) for c in constants)
        return x[..., self._sources] * is_free + values

    def energy(self, first: Any, times: Sequence[Any], example: np.ndarray) -> Callable[[Any], Any]:
        """The sum of the energies for free coordinates [batch, free]. example has two whole states [2, ...], before anything is given."""
        example = self._whole(example.reshape(2, -1)[:, self.free]).reshape(example.shape)
        factors = []
        for factor in [(first, 1), *times]:
            weighted = isinstance(factor, tuple) and len(factor) == 2 and isinstance(factor[1], numbers.Real)
            function, weight = factor if weighted else (factor, 1)
            if not callable(function) and not _models.is_jax(function):
                raise ValueError(f"times: {function!r} is a run or a file, which works only with seed, tempering and sampler")
            factors.append((_functions.recognise(function, example).batched(), float(weight)))

        def total(x: Any) -> Any:
            states = self._whole(x).reshape(-1, *example.shape[1:])
            return sum(weight * function(states).reshape(-1) for function, weight in factors)

        return total

    def restored(self, samples: Samples, shape: tuple[int, ...]) -> Samples:
        """The samples of `energy` as whole states of a shape."""
        return _mapped(samples, lambda x: self._whole(x).reshape(*x.shape[:-1], *shape), names=self._names)
