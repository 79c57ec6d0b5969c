"""Turns the arguments of `Chains` into those of a training, whose network gets the states as the user's own loop gives them to it."""

from __future__ import annotations

import dataclasses
import math
import operator
import os
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _data, _findings, _loaders

_KEYS = ("seed", "accept")
_SECTIONS = ("tempering", "sampler", "buffer", "model", "backend")
_CHAINS = 128  # as in a training
_BASE_WIDTH = 2  # in standard deviations of the rows, as in a training
_SHARDS = 8  # at most, for any number of replicas, since each has its own random numbers
_BASES = ("flat", "gaussian", "sites", "none")
_IMAGE_CHANNELS = (1, 3, 4)
_MIN_SIDE, _MIN_FLAT_SIDE = 8, 14  # of an image without an axis of channels, and of one that is a vector
_MAX_PIXEL = 1.5  # of such a vector, which is scaled to [0, 1] or [-1, 1], and may have noise


@dataclasses.dataclass(frozen=True)
class Settings:
    """All arguments of `Chains` but the energy."""

    rows: np.ndarray
    contexts: np.ndarray | None  # as the user has given them
    like: Any  # an empty array of the rows' library, on their device; None for those of NumPy
    read: dict[str, Any]
    sections: dict[str, Any]
    replicas: int | None
    clamp: list[float] | None  # of short-run chains, if it is the range of the rows

    @property
    def has_buffer(self) -> bool:
        """Whether the chains begin their steps at states from a replay buffer."""
        return self.contexts is None and (self.sections["loss"]["kind"] == "short_run" or "size" in self.sections.get("buffer", {}))


def of(
    data: Any, context: Any, base: str | None, short_run: bool, read: Mapping[str, Any], sections: Mapping[str, Any], replicas: int | None
) -> Settings:
    """Checks the arguments, and adds the defaults."""
    for name, keys in sections.items():
        if name not in _KEYS + _SECTIONS:
            raise TypeError(
                f"{name}: no argument of Chains, whose loop has the loss and the optimizer: want {', '.join(_KEYS + _SECTIONS)}"
            )
        if name in _SECTIONS and not isinstance(keys, Mapping):
            raise TypeError(f"{name}: a {type(keys).__name__}, want a dict with the keys of that section")
    rows, contexts = rows_of(data, read), None if context is None else _data.array(context)
    if contexts is not None and (contexts.shape[:1] != rows.shape[:1] or contexts.dtype.kind not in "biuf"):
        raise ValueError(f"context: {contexts.dtype} of shape {list(contexts.shape)}, want numbers for each of the {len(rows)} rows")
    own = {name: dict(sections.get(name, {})) for name in _SECTIONS}
    clamp = _set_short_run(own, rows) if short_run else None
    _set_base(own, base, read.get("states", "real") != "real")
    own["backend"].setdefault("precision", "float32")  # A training's default would make the Metropolis test inexact.
    own["model"].setdefault("subspace", False)  # The batches of a loop need not lie in the subspace of these rows.
    _complete(own, replicas, contexts is not None, short_run)
    has_ladder = own["tempering"].get("rungs") != 1
    own["loss"] = {"kind": "short_run" if short_run else "parallel_tempering_cd" if has_ladder else "persistent_cd"}
    own["train"] = {"batch": own["tempering"]["chains"], "frames": 0}
    completed = {**sections, **{name: keys for name, keys in own.items() if keys or name == "model"}}
    like = data.new_empty(0) if hasattr(data, "new_empty") else data[:0] if hasattr(data, "devices") else None
    all_rows = {"standardise": False, "test_fraction": 0, "validation_fraction": 0}
    return Settings(rows, contexts, like, {**all_rows, **read}, completed, replicas, clamp)


def rows_of(data: Any, read: Mapping[str, Any]) -> np.ndarray:
    """The data as an array that the program does not scale."""
    if _data.is_files(data):
        raise TypeError("data: a path, want the rows as your loop gives them to the network: an array, a Dataset or a DataLoader")
    rows = _loaders.read(data)[0] if _loaders.is_loader(data) else _data.array(data)
    if rows.ndim < 2:
        raise ValueError(f"data of shape {rows.shape}: want [n, ...], a row for each state; of single numbers data[:, None]")
    if read.get("states") == "binary" and not np.isin(rows, (0, 1)).all():
        raise ValueError(
            f"data: it has {rows[~np.isin(rows, (0, 1))][0]}, want bits of 0 and 1: for spins, compute 2 * x - 1 in the network"
        )
    return rows.astype("int16") if rows.dtype == np.uint8 else rows  # bytes would be read as pixels, and divided by 255


def _set_short_run(sections: dict[str, dict[str, Any]], rows: np.ndarray) -> list[float] | None:
    """Sets the keys with which the program chooses its recipe for short-run chains. Returns the clamp if that is the range of the rows,
    which a saved state must bring along."""
    if (rungs := sections["tempering"].setdefault("rungs", 1)) != 1:
        raise ValueError(f"short_run: these chains have no ladder, and tempering has {rungs} rungs: leave one of the two out")
    sampler = sections["sampler"]
    if sampler.get("kind", "langevin") != "langevin" or sampler.keys() & {"clamp", "box"} or not rows.min() < rows.max():
        return None
    clamp = sampler["clamp"] = [float(rows.min()), float(rows.max())]
    return clamp


def _set_base(sections: dict[str, dict[str, Any]], base: str | None, discrete: bool) -> None:
    """Turns the argument base into the key model.base."""
    model, sampler = sections["model"], sections["sampler"]
    if base is None and "base" in model:
        return
    if base is None:  # The loop's loss takes exp(-network) for the model. Only a ladder from a reference needs the wall.
        tempering = sections["tempering"]
        base = "flat" if tempering.get("rungs") != 1 and tempering.get("path", "linear") == "linear" else "none"
    if base not in _BASES:
        raise ValueError(f"base: {base!r}, want 'flat' to sample exp(-energy), or one of {', '.join(map(repr, _BASES[1:]))}")
    if model.get("base", base) != base:
        raise ValueError(f"base: {base!r}, and model has the base {model['base']!r}: leave one of the two out")
    # Bounds need no wall. The long steps of short-run chains would be unstable at it.
    has_long_steps = sections["tempering"].get("rungs") == 1 and sampler.get("kind") == "langevin"
    if base == "flat" and "base" not in model and (has_long_steps or sampler.get("clamp") or sampler.get("box")):
        base = "none"
    model["base"] = "sites" if discrete and base == "gaussian" else base


def _complete(sections: dict[str, dict[str, Any]], replicas: int | None, conditional: bool, short_run: bool) -> None:
    """Adds the defaults of the ladder and the buffer."""
    tempering, buffer, model = (sections[name] for name in ("tempering", "buffer", "model"))
    if tempering.setdefault("path", "linear") not in ("linear", "power"):
        raise ValueError(
            f"tempering: the path {tempering['path']!r}, want 'linear' or 'power'; a noise level can be part of the context, and "
            "kelvin.train has the other paths"
        )
    chains, has_ladder = tempering.setdefault("chains", _CHAINS), tempering.get("rungs") != 1
    has_reference = has_ladder and tempering["path"] == "linear"
    if conditional:
        if buffer.keys() & {"size", "reinit"}:
            raise ValueError("buffer: its states would lose their contexts: keep both in your loop, and give them as starts= and context=")
        # The contexts of later steps need not resemble these, so nothing is fitted to them unless the user asks for it.
        if model["base"] in _BASES and has_reference:
            tempering.setdefault("reference", "gaussian")
    elif has_reference and model["base"] != "none":
        # A training narrows it for few rows and many steps, which are unknown here. On a flat base, a narrow one misses spurious modes.
        tempering.setdefault("reference_scale", _BASE_WIDTH)
    if not has_ladder and not short_run and buffer.setdefault("reinit", 0) == 0 and not conditional:
        buffer.setdefault("init", "data")  # Standard normal states may be thousands of steps from rows of another scale.
    if replicas is not None:
        _divide(tempering, operator.index(chains), buffer.get("size", 0), operator.index(replicas))


def are_images(rows: np.ndarray) -> bool:
    """Reports whether rows of real numbers seem to be images."""
    shape = rows.shape[1:]
    if len(shape) == 1:
        sides = [math.isqrt(shape[0] // channels) for channels in _IMAGE_CHANNELS]
        is_square = any(side >= _MIN_FLAT_SIDE and channels * side**2 == shape[0] for side, channels in zip(sides, _IMAGE_CHANNELS))
        return is_square and max(-float(rows.min()), float(rows.max())) <= _MAX_PIXEL
    if len(shape) == 2:
        return bool(shape[0] == shape[1] >= _MIN_SIDE)
    return len(shape) == 3 and (shape[0] in _IMAGE_CHANNELS or shape[2] in _IMAGE_CHANNELS)


def _divide(tempering: dict[str, Any], chains: int, stored: int, replicas: int) -> None:
    """Sets the shards of chains that replicas share, with so many in their buffer."""
    if replicas < 1:
        raise ValueError(f"replicas: {replicas}, want at least 1")
    if tempering.get("placement") == "rung":
        return
    split = tempering.setdefault("split", max(n for n in range(1, _SHARDS + 1) if math.gcd(chains, stored) % n == 0))
    if split < replicas:
        _findings.warn(
            "idle_replicas", f"replicas: {replicas}, but only {split} of them have a shard: use a divisor of the chains as tempering.split"
        )


def write_test(test: Any, context: Any, conditional: bool, folder: str) -> str:
    """Writes test rows like the data of the experiment, and returns the path."""
    if test is None or (context is not None) != conditional:
        raise TypeError("test, test_context: want rows with a context for each if the chains have contexts, and else rows alone")
    arrays: dict[str, Any] = {"x": rows_of(test, {})}
    if conditional:
        contexts = _data.array(context).astype("float32")
        arrays["context"] = contexts[:, None] if contexts.ndim == 1 else contexts
    path = os.path.join(folder, "test.npz")
    np.savez(path, **arrays)
    return path
