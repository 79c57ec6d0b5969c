"""The arguments with which the energy of `Chains` may be called, for trial calls that find out which of them it takes."""

from __future__ import annotations

import dataclasses
import math
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _inputs

_MAX_BATCH = 16  # more than the rows of any trial call


@dataclasses.dataclass(frozen=True)
class ContextForm:
    """How an energy takes contexts. The program has them as floats with at least two axes, which is the default here."""

    dtype: str | None = None  # int64 or bool; None for floats
    vector: bool = False  # [n] instead of [n, 1]

    def of(self, context: Any) -> Any:
        """The program's contexts in this form, for arrays of PyTorch and JAX."""
        context = context[:, 0] if self.vector else context
        if self.dtype is None:
            return context
        if self.dtype == "bool":
            return context != 0
        return context.long() if hasattr(context, "long") else context.astype("int32")


@dataclasses.dataclass(frozen=True)
class Call:
    """A batch of states, with their contexts as the program has them."""

    states: np.ndarray
    contexts: np.ndarray | None
    form: ContextForm

    def fault(self, result: Any) -> str:
        """Why a result is not one energy for each state; "" if it is."""
        if not hasattr(result, "shape"):
            return f"it returns a {type(result).__name__}"
        shape = tuple(result.shape)
        return "" if shape[:1] == (math.prod(shape),) == (len(self.states),) else f"it returns {list(shape)} for {len(self.states)} rows"


def as_floats(contexts: np.ndarray) -> np.ndarray:
    """Contexts as the program has them."""
    contexts = contexts.astype("float32") if contexts.dtype.kind in "biu" else contexts
    return contexts[:, None] if contexts.ndim == 1 else contexts


def calls(rows: np.ndarray, contexts: np.ndarray | None, read: Mapping[str, Any]) -> list[Call]:
    """The calls in the order in which they are tried. Contexts are floats if the energy takes these, as in earlier versions."""
    sizes = (*rows.shape[1:], *(() if contexts is None else contexts.shape[1:]))
    if read.get("states") == "categorical":
        indices = _inputs._indices(rows)
        values = max(read.get("values") or 2, int(indices.max()) + 1)
        some = np.resize(indices[:_MAX_BATCH], (_inputs._trial_batch((*sizes, values)), *indices.shape[1:]))
        states = [some, _inputs.encode(some, values, "one_hot"), _inputs.encode(some, values, "flat")]
    else:
        some = np.resize(rows[:_MAX_BATCH], (_inputs._trial_batch(sizes), *rows.shape[1:]))
        states = [some.astype("float32"), *([some.astype("int64")] if some.dtype.kind in "iu" else [])]
    if contexts is None:
        return [Call(x, None, ContextForm()) for x in states]
    dtypes = [None, *{"b": ["bool", "int64"], "i": ["int64"], "u": ["int64"]}.get(contexts.dtype.kind, [])]
    forms = [ContextForm(), *(ContextForm(dtype, vector) for dtype in reversed(dtypes) for vector in (contexts.ndim == 1, False))]
    given = as_floats(np.resize(contexts[:_MAX_BATCH], (len(some), *contexts.shape[1:]))).astype("float32")
    return [Call(states[0], given, form) for form in dict.fromkeys(forms)]


def first_line(error: BaseException) -> str:
    return str(error).strip().partition("\n")[0] or type(error).__name__
