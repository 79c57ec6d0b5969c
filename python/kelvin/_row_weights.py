"""Passes the weights of rows to the program as a column of their frame, and keeps rows without weight away from the user's network."""

from __future__ import annotations

import importlib
import os
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _data, _frames, _program
from ._exporter import run_files


def needs_arrays(read: Mapping[str, Any], resumed: str | None) -> bool:
    """Reports whether a weighted frame must be written as arrays: for keys of that format, and for runs that began so."""
    began = resumed is not None and os.path.exists(os.path.join(resumed, "experiment.yaml"))
    dataset = run_files.setting(str(resumed), "data", "dataset") if began else read.get("dataset")
    return dataset == "npz" or "table" in read or "array" in read


def add_column(frame: Any, weights: Any) -> tuple[Any, str]:
    """A copy of a frame with the weights [n] as a further column, and the name of that column."""
    values = _data.weights_array(weights, len(frame))
    if not np.isfinite(values).all():  # In a table they would be missing cells.
        row = int(np.argmin(np.isfinite(values)))
        message = f"weights: weight {row + 1} is {values[row]}, want finite numbers of at least 0: correct or remove row {row + 1}"
        raise _program.KelvinError(message, "invalid")
    name = "row_weight"
    while name in (_frames.word(label).lower() for label in frame.columns):
        name += "_"
    if hasattr(frame, "assign"):
        return frame.assign(**{name: values}), name
    return frame.with_columns(importlib.import_module("polars").Series(name, values)), name


def select_modelled(data: Any, weights: Any, read: Mapping[str, Any]) -> Any:
    """What the model sees of the data: neither a frame's column of weights, nor the rows with the weight 0."""
    is_frame = _data.is_frame(data)
    if is_frame and read.get("row_weights") in list(data.columns):
        weights = data[read["row_weights"]]
        data = data[[label for label in data.columns if label != read["row_weights"]]]
    if weights is None or _data.is_files(data):
        return data
    kept = _data.weights_array(weights, len(data)) != 0
    if kept.all() or not kept.any():  # The program refuses the latter.
        return data
    if not is_frame:
        return _data.array(data)[kept]
    return data[kept] if hasattr(data, "iloc") else data.filter(kept)
