"""Joins the rows y and the contexts x of a training into what the program reads: one table, or two arrays."""

from __future__ import annotations

import dataclasses
import json
import os
import sys
from collections.abc import Callable, Mapping
from typing import Any

import numpy as np

from . import _data, _frames, _program


@dataclasses.dataclass
class ContextData:
    """Rows with contexts. data is a path or a frame that has both, and names are then the columns or the array of the context. Otherwise
    data and contexts are arrays."""

    data: Any
    names: list[str] | None = None
    contexts: np.ndarray | None = None
    repeats: np.ndarray | None = None  # how often each row of the arrays is trained on

    def keys(self, read: dict[str, Any], folder: str, schema_of: Callable[[Any], _frames.Schema]) -> tuple[dict[str, Any], _frames.Schema]:
        """Writes the data into a folder if needed. Returns the section `data` with the user's keys, and the schema of a frame."""
        if self.contexts is not None:
            path = os.path.join(folder, "data.npz")
            more: dict[str, Any] = {} if self.repeats is None else {"repeats": self.repeats}
            np.savez(path, x=self.data, context=self.contexts, **more)
            return {"dataset": "npz", "path": path, "array": "x", "context": "context", **{name: name for name in more}, **read}, {}
        if _data.is_files(self.data):
            return {**_data.keys(self.data, None, folder), "context": self.names, **read}, {}
        schema = schema_of(self.data)
        keys = _frames.training_keys(self.data, schema, {"categories": ["*"], **read}, folder, default_model=True)
        return {**keys, "context": self.names}, schema

    def examples(self, keys: Mapping[str, Any], folder: str) -> tuple[np.ndarray, np.ndarray]:
        """Rows y and their contexts as a network gets them. keys is the section `data`, with which the program encodes a table."""
        if self.contexts is not None:
            return self.data, self.contexts
        file, out = os.path.join(folder, "rows.yaml"), os.path.join(folder, "rows.npz")
        with open(file, "w", encoding="utf-8") as f:
            json.dump({"data": keys, "train": {"steps": 1}}, f)
        _program.run("probe", file, "--rows", "--out", out)
        with np.load(out) as found:
            return found["x"], found["context"]


def join(data: Any, context: Any) -> ContextData:
    """The arguments data and context of `kelvin.train`."""
    if isinstance(context, str) or isinstance(context, (list, tuple)) and context and all(isinstance(name, str) for name in context):
        return _by_names(data, [context] if isinstance(context, str) else list(context))
    if _data.is_files(data) or _data.is_path(context):
        raise TypeError("context: with data in a file, want the names of its columns or of one of its arrays")
    if isinstance(context, Mapping):
        raise TypeError("context: a dict, want an array or a data frame with a row for each row of the data")
    y, x = _as_table(data, "y"), _as_table(context, "x")
    if len(y) != len(x):
        raise ValueError(f"context: {len(x)} rows for {len(y)} rows of data, want one for each")
    if (_data.is_frame(x) or _data.is_frame(y)) and len(x.shape) == len(y.shape) == 2:
        return _one_frame(y, x)
    y, x = _data.array(y), _data.array(x)
    if x.dtype.kind not in "biuf":
        raise TypeError(f"context: an array of {x.dtype}, want numbers, or a data frame for categories")
    return ContextData(y, contexts=x if x.dtype.kind == "f" else x.astype("float32"))


def _by_names(data: Any, names: list[str]) -> ContextData:
    if _data.is_files(data):
        return ContextData(data, names)
    if not _data.is_frame(data):
        raise TypeError(f"context: {names} names columns, but the data are no data frame: give the contexts themselves")
    names, has = [*map(_frames.word, names)], [*map(_frames.word, data.columns)]
    if lacking := [name for name in names if name not in has]:
        raise ValueError(_program.make_printable(f"context: the data have no column {', '.join(lacking)}, want some of {', '.join(has)}"))
    return ContextData(data, names)


def _as_table(values: Any, name: str) -> Any:
    """A frame, or an array with at least two axes. A column becomes a frame, under the given name if it has none."""
    if _data.is_frame(values):
        return values
    if hasattr(values, "to_frame") and not isinstance(values, np.ndarray):
        return values.to_frame(name if values.name in (None, "") else values.name)
    values = _data.array(values)
    if values.ndim == 0:
        raise ValueError(f"{'data' if name == 'y' else 'context'}: a single value, want [n, ...] with a row for each example")
    return values[:, None] if values.ndim == 1 else values


def _one_frame(y: Any, x: Any) -> ContextData:
    """Puts two tables side by side, row by row. At least one is a frame, and its library is used."""
    kind = type(x if _data.is_frame(x) else y)

    def frame(table: Any, prefix: str) -> Any:
        if not _data.is_frame(table):
            names = [prefix] if table.shape[1] == 1 else [f"{prefix}{j + 1}" for j in range(table.shape[1])]
            return kind(dict(zip(names, table.T)))
        if hasattr(table, "iloc") and not any(isinstance(label, str) for label in table.columns):  # the default labels 0, 1, …
            table = table.rename(columns=lambda label: f"{prefix}{label}")
        return table if isinstance(table, kind) else kind({label: table[label].to_list() for label in table.columns})

    y, x = frame(y, "y"), frame(x, "x")
    names = [*map(_frames.word, x.columns)]
    if both := [name for name in map(_frames.word, y.columns) if name in names]:
        raise ValueError(_program.make_printable(f"context: {', '.join(both)} is a column of the data too, want it in only one of them"))
    if not hasattr(x, "iloc"):
        return ContextData(y.hstack(x), names)
    return ContextData(sys.modules["pandas"].concat([y.reset_index(drop=True), x.reset_index(drop=True)], axis=1), names)
