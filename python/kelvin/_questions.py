"""Questions to a model: filled gaps, samples given some columns or a label, and products."""

from __future__ import annotations

import contextlib
import dataclasses
import json
import numbers
import os
import secrets
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np

from . import _checks, _comparison, _data, _findings, _folders, _frames, _models, _program, _session
from ._reference import Reference

Given = Mapping[Any, Any]


@dataclasses.dataclass(frozen=True)
class Filled:
    """Rows whose gaps are filled; known values are unchanged.

    x has the conditional mean of a number and the likeliest value of a category: a data frame of pandas if one was given, else an array
    of the given shape. filled marks the gaps. lower and upper are the ends of the intervals, for a category both the probability of its
    value, and draws is [n, draws, ...]; these arrays have the columns in names. ess [n] is inf for an exact answer. unreliable has the
    rows whose answer is not reliable, by their position, with the reason.
    """

    x: Any
    filled: np.ndarray
    lower: np.ndarray | None
    upper: np.ndarray | None
    draws: np.ndarray | None
    ess: np.ndarray
    unreliable: dict[int, str]
    names: list[str] | None


def fill(
    model: Any,
    x: Any,
    *,
    mask: Any = None,
    draws: int = 0,
    interval: float | None = None,
    times: Sequence[Any] = (),
    scans: int | None = None,
    seed: int | None = None,
) -> Filled:
    """Fills the NaN of rows x [n, ...], or the missing values of a data frame, from their distribution given the rest of each row.

    model: a Run, the path of a run or of a model file, or an energy as for `kelvin.sample`.
    mask: for an array, one row or n rows that are true where numbers are to be filled too.
    draws: completions of each row, in addition. interval: the probability of central intervals, such as 0.9.
    times: further models whose densities multiply that of the first, each alone or as (model, weight).
    scans: measured scans for rows that need ladders, such as images; 600 by default.

    If the answer for some rows is not reliable, there is a KelvinWarning.
    """
    schema = _frames.load(model)
    points, shape = encode_rows(x, schema)
    options = {"draws": draws or None, "interval": interval, "scans": scans, "seed": secrets.randbits(63) if seed is None else seed}
    fields: dict[str, Any] = {name: str(value) for name, value in options.items() if value is not None}
    if mask is not None:
        fields["mask"] = _session.Sent.of_array("mask", _data.array(mask).astype("uint8").reshape(1, -1))
    with Factors(model, times, shape) as factors:
        if hasattr(model, "_ask"):  # a Run keeps its session
            said, found = model._ask("fill", points=points, times=factors.times, **fields)
        else:
            with contextlib.closing(_session.Session(*factors.model_flags)) as session:
                said, found = session.ask("fill", points=points, times=factors.times, **fields)
        disagreement = factors.disagreement(found["x"])
    _checks.unseen(said)
    unreliable = {row["row"] - 1: row["why"] for row in said["unreliable"]}
    if disagreement:
        unreliable = dict.fromkeys(range(said["rows"]), disagreement)
    if unreliable:
        first = min(unreliable)
        _findings.warn(
            "not_mixed", f"the answers for {len(unreliable)} of {said['rows']} rows are not reliable; row {first}: {unreliable[first]}"
        )
    names = found["columns"].tolist() if "columns" in found else None
    rows = _filled_frame(x, found, names if is_by_name(x, schema) else None, schema) if hasattr(x, "iloc") else found["x"]
    return Filled(rows, found["filled"] > 0, found.get("lower"), found.get("upper"), found.get("draws"), found["ess"], unreliable, names)


def is_by_name(x: Any, schema: _frames.Schema) -> bool:
    """Reports whether rows are a frame whose columns are matched by their names, not by their order."""
    return _data.is_frame(x) and all(isinstance(label, str) or _frames.word(label) in schema for label in x.columns)


def encode_rows(x: Any, schema: _frames.Schema) -> tuple[_session.Sent, tuple[int, ...]]:
    """Rows as a file for the program, and the shape of a row. A frame with named columns keeps their names and words."""
    if is_by_name(x, schema):
        return _frames.encode(x, schema), (len(x.columns),)
    rows = _data.array(x)
    if rows.ndim < 2:
        raise ValueError(f"x of shape {rows.shape}: want [n, ...], a row for each state; of a single row x[None]")
    return _session.Sent.of_array("x", rows.astype("float64") if rows.dtype.kind == "O" else rows), rows.shape[1:]


def _filled_frame(frame: Any, found: dict[str, np.ndarray], names: list[str] | None, schema: _frames.Schema) -> Any:
    """A copy of a frame of pandas with the filled values in its gaps. Known cells, dtypes, the index and the order stay."""
    rows = found["x"].reshape(len(frame), -1)
    of = found["indicator_of"].tolist() if "indicator_of" in found else [""] * rows.shape[1]
    words = found["words"].reshape(rows.shape) if "words" in found else np.full(rows.shape, "")
    cells: dict[str, np.ndarray] = {}
    for j, name in enumerate(names or map(_frames.word, frame.columns)):
        cells.setdefault(of[j] or name, words[:, j] if of[j] or (words[:, j] != "").any() else rows[:, j])
    return _frames.with_gaps_filled(frame, cells, schema)


class Factors:
    """A model and further factors, with the flags that name them. Energies are exported for rows of the shape, into folders that last
    until the end of its `with`. sections are those of a call that takes accept."""

    def __init__(self, model: Any, times: Sequence[Any], shape: tuple[int, ...] | None, sections: Mapping[str, Any] | None = None):
        self._folders = contextlib.ExitStack()
        self._sections = sections
        self._exported: list[Reference] = []
        self._stored: list[str] = []
        path = self._path(model, shape)
        self.model_flags: list[object] = ["--run", path] if os.path.isdir(path) else ["--model", path]
        if shape is not None and not os.path.isdir(path):
            self.model_flags += ["--dim", int(np.prod(shape))]
        self.times: list[str] = []  # each PATH^WEIGHT
        for factor in times:
            weighted = isinstance(factor, tuple) and len(factor) == 2 and isinstance(factor[1], numbers.Real)
            other, weight = factor if weighted else (factor, 1)
            self.times.append(f"{self._path(other, shape)}^{float(weight)!r}")

    def __enter__(self) -> Factors:
        return self

    def __exit__(self, *error: object) -> None:
        self._folders.close()

    def _path(self, model: Any, shape: tuple[int, ...] | None) -> str:
        if _data.is_path(model) or hasattr(model, "folder"):
            self._stored.append(os.path.abspath(getattr(model, "folder", model)))
            return self._stored[-1]
        if shape is None:
            raise TypeError(
                "a function or a module as a factor: the shape of a row is not known, use kelvin.sample(energy, dim, times=[run])"
            )
        folder = self._folders.enter_context(_folders.Temporary())
        keys, dtype = _models.export_fixed(model, np.random.default_rng(0).normal(size=(2, *shape)), folder)
        self._exported.append(Reference(model, keys, shape, dtype))
        return str(keys["path"])

    def disagreement(self, states: np.ndarray) -> str:
        """The verdict of the first factor that differs from the user's function at states [n, ...], or did in its training; else "".
        For a function it raises KelvinError, unless that is accepted."""
        for factor in self._exported:
            if verdict := _comparison.of_samples(factor, states):
                _findings.refuse("wrong_energy", f"Kelvin {verdict}", self._sections)
                return verdict
        return next(filter(None, map(_comparison.recorded, self._stored)), "")


def given_texts(given: Given | None, schema: _frames.Schema | None = None) -> list[str]:
    """The texts column=value for columns by their names, or by their positions from 0 on."""
    texts = []
    for column, value in (given or {}).items():
        is_range = isinstance(value, (tuple, list))
        if is_range and len(value) != 2:
            raise ValueError(f"given[{column!r}]: {value!r}, want one value or a range (low, high)")
        ends = [None if end in (-np.inf, np.inf) else end for end in value] if is_range else [value]
        if schema and column in schema:
            ends = schema[column].cells(ends)
        value = "..".join("" if end is None else str(end) for end in ends) if is_range else ends[0]
        texts.append(f"{int(column) + 1 if isinstance(column, numbers.Integral) else column}={value}")
    return texts


def sample(factors: Factors, flags: list[object]) -> tuple[_session.Arrays, dict[str, Any]]:
    """Runs `coordinator sample` for a conditional or a product of an energy, and returns its arrays and its remarks."""
    with _folders.Temporary() as folder:
        out, times = os.path.join(folder, "samples.npz"), [word for factor in factors.times for word in ("--times", factor)]
        found = dict(json.loads(_program.run("sample", *factors.model_flags, *times, *flags, "--out", out, "-o", "json"))[0])
        arrays = _data.load_arrays(out)
    return arrays, checked(factors, arrays["x"], found)


def checked(factors: Factors, x: np.ndarray, found: dict[str, Any]) -> dict[str, Any]:
    """The remarks on samples [n, ...] of a conditional, after a comparison with the user's functions. It warns of unreliable ones."""
    found = _comparison.overruled(found, factors.disagreement(x))
    if not found["mixes"]:
        _findings.warn("not_mixed", f"the samples are not reliable: {found['verdict']}")
    else:
        _checks.of_mixed(found, "the samples")
    return found
