"""Gives a loss term its random numbers as inputs, which Kelvin draws again at every step.

A term calls the functions of its library, such as torch.randn_like. These are replaced by ones that take the next columns of two arrays,
with normal and with uniform numbers, so that the term is a deterministic function that can be exported and compared.
"""

from __future__ import annotations

import contextlib
import dataclasses
import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any
from unittest import mock

Take = Callable[[str, Sequence[Any]], Any]  # from "normal" or "uniform" and a shape to an array

TRIAL_ROWS = (4, 8)  # of the two calls from which `Plan.of` learns


@dataclasses.dataclass(frozen=True)
class _Draw:
    kind: str
    width: int  # its columns
    per_row: bool  # else it has the same size for every batch, and uses the first row alone


@dataclasses.dataclass(frozen=True)
class Plan:
    """The random arrays that a term draws, in order."""

    draws: tuple[_Draw, ...] = ()

    @classmethod
    def of(cls, name: str, call: Callable[[int, Take], Any], zeros: Callable[[Sequence[int]], Any]) -> Plan:
        """Finds the draws of call(rows, take), which evaluates a term for a batch of so many rows. zeros makes an array of its library."""
        sizes: list[list[tuple[str, int]]] = []

        def take(kind: str, shape: Sequence[int]) -> Any:
            sizes[-1].append((kind, math.prod(shape)))
            return zeros(shape) + 0.5

        for rows in TRIAL_ROWS:
            sizes.append([])
            try:
                call(rows, take)
            except Exception:
                if any(sizes):
                    raise
                return cls()  # the export reports what is wrong, or works without a call
            if not sizes[0]:
                return cls()
        few, many = TRIAL_ROWS
        draws = [
            _Draw(kind, small if small == large else small // few, small != large)
            for (kind, small), (other, large) in zip(*sizes)
            if kind == other and small and (small == large or small % few == 0 and small * many == large * few)
        ]
        if not len(draws) == len(sizes[0]) == len(sizes[1]):
            raise TypeError(f"the loss term {name} draws random arrays that have neither a fixed size nor so many numbers for each row")
        return cls(tuple(draws))

    def _name(self, kind: str) -> str:
        return f"{kind}_{sum(draw.width for draw in self.draws if draw.kind == kind)}"

    @property
    def inputs(self) -> dict[str, int]:
        """The names of the inputs, as internal/energy/terms reads them, with their columns."""
        names = [self._name(kind) for kind in sorted({draw.kind for draw in self.draws})]
        return {name: int(name.partition("_")[2]) for name in names}

    def taking(self, arrays: Mapping[str, Any]) -> Take:
        """A function that hands out the parts of the inputs [batch, columns], for one call of the term."""
        draws, used = iter(self.draws), {"normal": 0, "uniform": 0}

        def take(kind: str, shape: Sequence[Any]) -> Any:
            draw = next(draws)
            first, used[kind] = used[kind], used[kind] + draw.width
            columns = arrays[self._name(kind)][:, first : used[kind]]
            return (columns if draw.per_row else columns[0]).reshape(tuple(shape))

        return take


def in_torch(take: Take) -> contextlib.AbstractContextManager[Any]:
    """A context in which the usual random functions of PyTorch take their numbers."""
    import torch

    def shape_of(args: Sequence[Any], size: Any) -> Any:
        return size if size is not None else args[0] if len(args) == 1 and isinstance(args[0], Sequence) else args

    def whole(low: Any, high: Any, shape: Any, dtype: Any) -> Any:
        return (low + (take("uniform", shape) * (high - low)).floor()).clamp(max=high - 1).to(dtype or torch.int64)

    def randint(*args: Any, dtype: Any = None, **options: Any) -> Any:
        given = [*args, *(options[key] for key in ("low", "high", "size") if key in options)]
        low, high, shape = [0, *given][-3:]
        return whole(low, high, shape, dtype)

    def randint_like(like: Any, *args: Any, dtype: Any = None, **options: Any) -> Any:
        low, high = [0, *args, *(options[key] for key in ("low", "high") if key in options)][-2:]
        return whole(low, high, like.shape, dtype or like.dtype)

    def normal(mean: Any = 0.0, std: Any = 1.0, size: Any = None, **_: Any) -> Any:
        value = mean + std * take("normal", (mean + std).shape if size is None else size)
        return value.detach()

    def bernoulli(like: Any, p: Any = None, **_: Any) -> Any:
        return (take("uniform", like.shape) < (like if p is None else p)).to(like.dtype)

    def uniform_(like: Any, low: float = 0, high: float = 1, **options: Any) -> Any:
        low, high = options.get("from", low), options.get("to", high)
        return like.copy_(low + (high - low) * take("uniform", like.shape))

    replacements: dict[Any, Callable[..., Any]] = {
        torch.randn: lambda *args, size=None, **_: take("normal", shape_of(args, size)).clone(),
        torch.rand: lambda *args, size=None, **_: take("uniform", shape_of(args, size)).clone(),
        torch.randn_like: lambda input, **_: take("normal", input.shape).clone(),
        torch.rand_like: lambda input, **_: take("uniform", input.shape).clone(),
        torch.randint: randint,
        torch.randint_like: randint_like,
        torch.normal: normal,
        torch.bernoulli: bernoulli,
        torch.Tensor.bernoulli: bernoulli,
        torch.Tensor.bernoulli_: lambda like, p=0.5, **_: like.copy_(bernoulli(like, p)),
        torch.Tensor.normal_: lambda like, mean=0.0, std=1.0, **_: like.copy_(mean + std * take("normal", like.shape)),
        torch.Tensor.uniform_: uniform_,
    }

    class Drawing(torch.overrides.TorchFunctionMode):
        def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
            return replacements.get(function, function)(*args, **(kwargs or {}))

    mode: contextlib.AbstractContextManager[Any] = Drawing()
    return mode


@dataclasses.dataclass(frozen=True)
class Key:
    """Stands for a key of JAX. It is no array, so that a function which has not been replaced refuses it, and draws no constants."""

    path: tuple[Any, ...] = ()


@contextlib.contextmanager
def in_jax(take: Take) -> Iterator[None]:
    """A context in which the usual functions of jax.random take their numbers if they get a `Key`. The same key gives the same ones."""
    import jax
    import jax.numpy as jnp

    drawn: dict[Any, Any] = {}

    def once(key: Key, kind: str, shape: Any) -> Any:
        shape = tuple(shape) if isinstance(shape, Sequence) else (shape,)
        if (key, kind, shape) not in drawn:
            drawn[key, kind, shape] = take(kind, shape)
        return drawn[key, kind, shape]

    def uniform(key: Key, shape: Any = (), dtype: Any = float, minval: Any = 0.0, maxval: Any = 1.0) -> Any:
        return minval + (maxval - minval) * once(key, "uniform", shape)

    def randint(key: Key, shape: Any, minval: Any, maxval: Any, dtype: Any = int) -> Any:
        return jnp.minimum(jnp.floor(uniform(key, shape, float, minval, maxval)), maxval - 1).astype(dtype)

    replacements: dict[str, Callable[..., Any]] = {
        "normal": lambda key, shape=(), dtype=float: once(key, "normal", shape),
        "uniform": uniform,
        "bernoulli": lambda key, p=0.5, shape=None: uniform(key, jnp.shape(p) if shape is None else shape) < p,
        "randint": randint,
        "rademacher": lambda key, shape=(), dtype=int: jnp.where(uniform(key, shape) < 0.5, -1, 1).astype(dtype),
        "split": lambda key, num=2: tuple(Key((*key.path, "split", i)) for i in range(num)),
        "fold_in": lambda key, data: Key((*key.path, "fold_in", int(data))),
    }

    def either(own: Callable[..., Any], replacement: Callable[..., Any]) -> Callable[..., Any]:
        return lambda key, *args, **kwargs: (replacement if isinstance(key, Key) else own)(key, *args, **kwargs)

    with contextlib.ExitStack() as stack:
        for name, replacement in replacements.items():
            stack.enter_context(mock.patch.object(jax.random, name, either(getattr(jax.random, name), replacement)))
        try:
            yield
        except TypeError as error:
            if Key.__module__ not in str(error):
                raise
            raise TypeError(
                f"the key of a loss term works only in calls of jax.random.{', '.join(replacements)}, under that name"
            ) from error
