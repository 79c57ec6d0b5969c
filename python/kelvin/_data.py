"""Passes rows of NumPy, PyTorch, JAX, pandas, polars or a file to the program."""

from __future__ import annotations

import glob
import json
import os
import unicodedata
from typing import Any

import numpy as np


def array(x: Any) -> np.ndarray:
    """NumPy's array of a tensor, a frame, a list, or whatever has __array__."""
    if hasattr(x, "detach"):
        x = x.detach().cpu()
    return np.asarray(x)


def load_arrays(path: str) -> dict[str, np.ndarray]:
    """All arrays of an npz file."""
    with np.load(path) as file:
        return dict(file)


def is_path(data: Any) -> bool:
    return isinstance(data, (str, os.PathLike))


def is_files(data: Any) -> bool:
    """Reports whether the data are a path, which may be a folder or a pattern, or a list of paths."""
    return is_path(data) or isinstance(data, (list, tuple)) and len(data) > 0 and all(is_path(item) for item in data)


def _paths(data: Any) -> list[str]:
    return [os.path.abspath(os.fspath(item)) for item in ([data] if is_path(data) else data)]


# Data of more bytes stay where they are: the run does not keep a copy.
MOST_KEPT = 10**9


def is_large(data: Any) -> bool:
    """Reports whether the data are files of more than MOST_KEPT bytes."""
    if not is_files(data):
        return False
    found = [match for path in _paths(data) for match in ([path] if os.path.exists(path) else glob.glob(path))]
    found += [os.path.join(folder, name) for path in found for folder, _, names in os.walk(path) for name in names]
    return sum(os.path.getsize(path) for path in found if os.path.isfile(path)) > MOST_KEPT


def is_frame(data: Any) -> bool:
    return (hasattr(data, "to_csv") or hasattr(data, "write_csv")) and getattr(data, "ndim", 2) == 2


def weights_array(weights: Any, rows: int) -> np.ndarray:
    """The weights of so many rows as float64, [rows]. The program checks their values."""
    values = array(weights).astype("float64")
    if values.shape != (rows,):
        raise ValueError(f"weights of shape {values.shape}: want ({rows},), one for each row")
    return values


def keys(
    data: Any, labels: Any, folder: str, as_table: bool = False, repeats: np.ndarray | None = None, weights: Any = None
) -> dict[str, Any]:
    """Writes the rows into a folder if needed, and returns the keys of the section `data` that read them.

    A frame is written as a table, so that its columns keep their names and words are treated as on the command line. With
    as_table, an array [n, d] of floats is declared a table; otherwise the program may choose. repeats [n] says how often each row of an
    array is trained on, and weights [n] how much it counts.
    """
    if is_files(data):
        if labels is not None:
            raise TypeError("labels: a file has its own, named by read={'labels': ...}")
        if weights is not None:
            raise TypeError("weights: a file has its own, named by read={'row_weights': ...}")
        paths = _paths(data)
        return {"path": paths[0] if is_path(data) else json.dumps(paths)}  # the program detects the format
    if is_frame(data) and labels is None and weights is None:
        path = os.path.join(folder, "data.csv")
        data.to_csv(path, index=False) if hasattr(data, "to_csv") else data.write_csv(path)
        return {"dataset": "csv", "path": path}
    rows = {"x": array(data)}
    if rows["x"].ndim < 2:
        raise ValueError(f"data of shape {rows['x'].shape}: want [n, ...], a row for each state; of single numbers data[:, None]")
    if labels is not None:
        rows["y"] = array(labels)
    if repeats is not None:
        rows["repeats"] = repeats
    if weights is not None:
        rows["weights"] = weights_array(weights, len(rows["x"]))
    if is_frame(data) and all(isinstance(label, str) for label in data.columns):
        rows["column_names"] = np.array([unicodedata.normalize("NFC", label.strip()) for label in data.columns])
    path = os.path.join(folder, "data.npz")
    np.savez(path, **rows)  # type: ignore[arg-type]
    table = {"table": True} if as_table and rows["x"].ndim == 2 and rows["x"].dtype.kind == "f" else {}
    arrays = {key: name for key, name in (("labels", "y"), ("repeats", "repeats"), ("row_weights", "weights")) if name in rows}
    return {"dataset": "npz", "path": path, **table, **arrays}
