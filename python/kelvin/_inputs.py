"""Finds out which inputs the user's own network takes, from its signature, the experiment and trial calls."""

from __future__ import annotations

import dataclasses
import inspect
import math
from collections.abc import Mapping
from typing import Any, Literal

import numpy as np

from . import _data, _models
from ._exporter import jax_modules

# How a network takes categories: whole numbers [n, sites], or one-hot numbers [n, sites, values] or [n, sites * values].
Encoding = Literal["indices", "one_hot", "flat"]

FIELD_LOSSES = ("flow_matching", "equilibrium_matching")
TIMED_LOSSES = ("flow_matching", "custom")  # under which a field gets a time that is optional
FIELD_ENERGIES = ("dot", "mean", "l2")  # values of model.energy that compute an energy from a field

_TIME_NAMES = ("t", "time", "times", "timestep", "timesteps")
_NOISE_NAMES = ("sigma", "sigmas", "noise", "noise_level")
_LABEL_NAMES = ("y", "label", "labels")
_COMPARED_ROWS = 1024  # of categorical data, whose one-hot form may be large


@dataclasses.dataclass(frozen=True)
class Inputs:
    """The arguments of a network: a state, then perhaps a noise level or a time [n], then perhaps a label [n]."""

    states: np.ndarray  # rows of the data as the network takes them
    dim: int  # numbers of a state in the program; for categories those of the one-hot form
    encoding: Encoding | None = None  # None for real numbers and bits
    noise: bool = False
    time: bool = False
    label: bool = False
    field: bool = False  # whether the result has the shape of the state
    opaque: bool = False  # only terms and a generator call it, with any inputs

    @property
    def dtype(self) -> str:
        return "int64" if self.encoding == "indices" else "float32"

    @property
    def by_class(self) -> bool:
        """Whether the network is an energy E(x, y) of a state and its class."""
        return self.label and not self.field

    @property
    def comparable(self) -> bool:
        """Whether `_comparison` can evaluate the network, which it does at real numbers."""
        return self.encoding != "indices" and not self.label and not self.opaque


def find(model: Any, rows: np.ndarray, read: Mapping[str, Any], sections: Mapping[str, Any], labelled: bool) -> Inputs:
    """The inputs of a model that is trained on rows [n, ...]. read and sections are the arguments of `kelvin.train`."""
    if sections.get("model", {}).get("opaque"):
        return Inputs(rows, math.prod(rows.shape[1:]), opaque=True)
    keys, kind, field = sections.get("model", {}), _loss_kind(sections), _is_field(sections)
    noise = sections.get("tempering", {}).get("path") == "noise" and _further_parameters(model) != []  # else Kelvin adds the levels
    time, label = False, False
    if field:
        needs_time = kind in TIMED_LOSSES and (kind != "custom" or keys.get("energy") == "none")
        time, label = of_field(model, needs_time, labelled=labelled or bool(keys.get("num_classes")))
    elif not noise and (required := _required(model)):
        if labelled and len(required) == 1 and required[0] not in (*_TIME_NAMES, *_NOISE_NAMES):
            return Inputs(rows, math.prod(rows.shape[1:]), label=True)
        raise TypeError(
            f"model: it takes {', '.join(required)} after x, but an energy takes x alone: use loss={{'kind': 'flow_matching'}} for a field "
            "f(x, t) or f(x, t, y), tempering={'path': 'noise'} for an energy E(x, sigma), context=... for a conditional energy, "
            "labels=... for one of x and its class, and loss={'kind': 'custom', 'terms': [...]} for any other network"
        )
    if read.get("states") != "categorical" and ("states" in read or field or noise or not _are_tokens(model, rows)):
        return Inputs(rows, math.prod(rows.shape[1:]), None, noise, time, label, field)
    indices = _indices(rows)
    values = max(read.get("values") or 2, int(indices.max()) + 1)
    encoding = encoding_of(model, indices.shape[1:], values)
    some = indices[:: math.ceil(len(indices) / _COMPARED_ROWS)]
    return Inputs(encode(some, values, encoding), some[0].size * values, encoding)


def is_energy(model: Any, rows: np.ndarray, read: Mapping[str, Any], sections: Mapping[str, Any], labelled: bool) -> bool:
    """Reports whether a network gives one number for each row, of x alone or of x and its class."""
    try:
        inputs = find(model, rows, read, sections, labelled)
    except TypeError:
        return False
    if inputs.label:
        return takes_class(model, rows.shape[1:])
    return bool(inputs.encoding or inputs.noise) or not _trial(model, _trial_rows(rows))


def is_field(model: Any, rows: np.ndarray, labelled: bool, is_stated: bool) -> bool:
    """Reports whether a network is f(x, t) or f(x, t, y) with a result like x. Unless the user has stated that it is a field, its
    arguments must have the usual names, since a denoiser or a generator has the same shapes."""
    try:
        time, label = of_field(model, needs_time=True, labelled=labelled)
    except TypeError:
        return False
    names = [parameter.name for parameter in _further_parameters(model) or []]
    if not is_stated and not (time and names and names[0] in _TIME_NAMES):
        return False
    if label and names and names[time] not in _LABEL_NAMES and (not is_stated or names[time] in _TIME_NAMES):
        return False
    x = _trial_rows(rows)
    further = [np.full(len(x), 0.5, "float32")] * time + [np.zeros(len(x), "int64" if _models.is_torch_module(model) else "int32")] * label
    return not _trial(model, x, *further, size=x.size)


def _trial_rows(rows: np.ndarray) -> np.ndarray:
    return np.resize(rows[:8], (_trial_batch(rows.shape[1:]), *rows.shape[1:])).astype("float32")


def _required(model: Any) -> list[str]:
    """The names of the arguments that a network needs after the state."""
    return [p.name for p in _further_parameters(model) or [] if p.default is p.empty]


def _class_fault(model: Any, shape: tuple[int, ...], label: Any) -> str:
    """Why a network gives no energies for states of a shape and labels [n] with this value, in its type; "" if it does."""
    n = _trial_batch(shape)
    return _trial(model, np.zeros((n, *shape), "float32"), np.full(n, label))


def takes_class(model: Any, shape: tuple[int, ...]) -> bool:
    """Reports whether a network gives energies for states of a shape and whole numbers [n]."""
    return not _class_fault(model, shape, np.int64(0) if _models.is_torch_module(model) else np.int32(0))


def check_classes(model: Any, rows: np.ndarray, classes: int) -> None:
    """Raises an error unless an energy E(x, y) takes the highest of the labels."""
    highest = np.int64(classes - 1) if _models.is_torch_module(model) else np.int32(classes - 1)
    if fault := _class_fault(model, rows.shape[1:], highest):
        raise TypeError(
            f"model: with labels it is called as net(x, y), with whole numbers y [n] from 0 to {classes - 1}, "
            f"and must return one energy for each row: {fault}"
        )


def are_labels(model: Any, data: Any, context: Any) -> bool:
    """Reports whether contexts are whole numbers [n] for a network that refuses them as real ones, as one with an embedding does."""
    if not all(hasattr(array, "shape") and not _data.is_frame(array) for array in (data, context)) or len(context.shape) != 1:
        return False
    if len(data.shape) < 2 or _data.array(context).dtype.kind not in "iu":
        return False
    shape, n = tuple(data.shape[1:]), _trial_batch(data.shape[1:])
    return bool(_trial(model, np.zeros((n, *shape), "float32"), np.zeros((n, 1), "float32"))) and takes_class(model, shape)


def _loss_kind(sections: Mapping[str, Any]) -> str | None:
    loss = sections.get("loss", {})
    return loss.get("kind") if isinstance(loss, Mapping) else None


def _is_field(sections: Mapping[str, Any]) -> bool:
    energy = sections.get("model", {}).get("energy")
    return energy in ("none", *FIELD_ENERGIES) or _loss_kind(sections) in FIELD_LOSSES and energy != "own"


def with_context(model: Any, rows: np.ndarray, contexts: np.ndarray, sections: Mapping[str, Any]) -> Inputs:
    """The inputs of a conditional model: net(y, x), or f(y, t, x) for a field. The error says which call it has refused."""
    if sections.get("model", {}).get("opaque"):
        raise TypeError(
            "context: needs an energy net(y, x) or a field f(y, t, x), without a generator: "
            "give another network labels, or the context as a part of the rows, which its terms take apart"
        )
    field = _is_field(sections)
    n = _trial_batch((*rows.shape[1:], *contexts.shape[1:]))
    y, x = (np.resize(array[:n], (n, *array.shape[1:])).astype("float32") for array in (rows, contexts))
    fault = _trial(model, y, *[np.full(n, 0.5, "float32")] * field, x, size=y.size if field else n)
    if fault and (_models.is_torch_module(model) or _models.is_jax(model) or jax_modules.is_jax_module(model)):
        call, result = ("f(y, t, x)", "an array like y") if field else ("net(y, x)", "one energy for each row")
        raise TypeError(
            f"model: with a context it is called as {call}, here with y {list(y.shape)} and x {list(x.shape)}, and must return {result}: {fault}"
        )
    return Inputs(rows, math.prod(rows.shape[1:]), time=field, field=field)


def of_field(model: Any, needs_time: bool, labelled: bool) -> tuple[bool, bool]:
    """Whether a field takes a time, and whether it takes a label. An optional argument counts if the training has a value for it."""
    further = _further_parameters(model)
    if further is None:
        return needs_time, needs_time and labelled
    time = bool(further) and further[0].name not in _LABEL_NAMES
    if time and further[0].default is not further[0].empty:
        time = further[0].name in _TIME_NAMES and (needs_time or labelled)
    rest = further[time:]
    if rest and rest[0].default is rest[0].empty:
        if not labelled:
            raise TypeError(f"model: it takes {rest[0].name}, which would be a label, and the data have none: give labels=...")
        return time, True
    return time, labelled and bool(rest) and rest[0].name in _LABEL_NAMES


def _further_parameters(model: Any) -> list[inspect.Parameter] | None:
    """The positional parameters of a network after the state; None if its signature does not tell."""
    function, leading = (model[0], 2) if _models.is_jax(model) else (model.forward if _models.is_torch_module(model) else model, 1)
    try:
        parameters = list(inspect.signature(function).parameters.values())
    except (TypeError, ValueError):
        return None
    if any(p.kind == p.VAR_POSITIONAL for p in parameters):
        return None
    positional = [p for p in parameters if p.kind in (p.POSITIONAL_ONLY, p.POSITIONAL_OR_KEYWORD)]
    return positional[leading:]


def _are_tokens(model: Any, rows: np.ndarray) -> bool:
    """Reports whether the rows are whole numbers for a module that takes no others, as one with an embedding."""
    if rows.dtype.kind not in "iu" or not _models.is_torch_module(model):
        return False
    example = np.zeros((_trial_batch(rows.shape), *rows.shape[1:]), "int64")
    return bool(_trial(model, example.astype("float32"))) and not _trial(model, example)


def _indices(rows: np.ndarray) -> np.ndarray:
    """Categorical rows as whole numbers from 0 on. Words are numbered in alphabetical order in each column, as the program does."""
    if rows.dtype.kind in "biuf":
        return np.asarray(np.nan_to_num(rows).clip(0), "int64")  # the program refuses other numbers, with their row
    return np.column_stack([np.unique(column.astype(str), return_inverse=True)[1] for column in rows.T])


def encode(indices: np.ndarray, values: int, encoding: Encoding) -> np.ndarray:
    """Categories [n, ...], as whole numbers below values, in an encoding."""
    if encoding == "indices":
        return indices
    one_hot = np.asarray(indices[..., None] == np.arange(values), "float32")
    return one_hot.reshape(len(indices), -1) if encoding == "flat" else one_hot


def encoding_of(model: Any, sites: tuple[int, ...], values: int) -> Encoding:
    """The first encoding of categories for which a network returns one number for each state."""
    encodings: list[Encoding] = ["indices", "one_hot", "flat"] if _models.is_torch_module(model) else ["one_hot", "flat"]
    zeros = np.zeros((_trial_batch((*sites, values)), *sites), "int64")
    faults = []
    for encoding in encodings:
        example = encode(zeros, values, encoding)
        if not (fault := _trial(model, example)):
            return encoding
        faults.append(f"{example.dtype} {list(example.shape)}: {fault}")
    want = "whole numbers or one-hot numbers" if "indices" in encodings else "one-hot numbers, so write an embedding as x @ table"
    raise TypeError(
        f"model: it gives no energies of categories with {values} values ({'; '.join(faults)}). It must take {want}; "
        "if its highest values are not in the data, use read={'values': ...}"
    )


def check_energies(model: Any, shape: tuple[int, ...]) -> None:
    """Raises an error unless a network returns one number for each state of a shape, in float32."""
    example = np.ones((_trial_batch(shape), *shape), "float32")
    if fault := _trial(model, example):
        raise TypeError(f"model: it gives no energies of float32 {list(example.shape)}: {fault}")


def _trial_batch(sizes: tuple[int, ...]) -> int:
    """A size of the batch that no other axis has, so that broadcasting cannot hide a wrong shape."""
    return next(n for n in range(3, 4 + len(sizes)) if n not in sizes)


def _trial(model: Any, states: np.ndarray, *further: np.ndarray, size: int | None = None) -> str:
    """Why a network does not return one number for each of the states, or size numbers for all; "" if it does."""
    try:
        if _models.is_torch_module(model):
            import torch

            device = next(model.parameters(), torch.empty(0)).device
            with _models.in_eval_mode(model):
                shape = tuple(model(*(torch.tensor(array, device=device) for array in (states, *further))).shape)
        else:
            import jax

            shape = jax.eval_shape(_models.jax_function(model), states, *further).shape
    except Exception as error:
        return str(error).partition("\n")[0] or type(error).__name__
    return "" if shape[:1] == (len(states),) and math.prod(shape) == (size or len(states)) else f"it returns {list(shape)}"
