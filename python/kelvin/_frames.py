"""Data frames of pandas and polars: their dtypes decide how columns are modelled, and come back in samples and filled rows.

A frame goes to the program as JSON Lines, which has types and nulls, so that nothing is guessed as it must be for CSV. Only text such as
"12 kg", which the program reads as numbers in CSV alone, makes it use that format.
"""

from __future__ import annotations

import collections
import csv
import dataclasses
import datetime
import decimal
import importlib
import io
import json
import numbers
import os
import pathlib
import re
import unicodedata
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _findings, _program, _session, _times

RUN_FILE = "frame.json"  # in a run's folder, with the fields of each Column

_ARROW_DECIMAL = re.compile(r"(decimal\d+)\((\d+), (-?\d+)\)\[pyarrow\]")
_ARROW_DICTIONARY = re.compile(r"dictionary<values=(\w+), indices=(\w+), ordered=([01])>\[pyarrow\]")
_POOL = re.compile(r"\(rare\)_*")  # stands for the values below data.min_count
_OFTEN_MISSING = 0.05  # share of the rows


@dataclasses.dataclass
class Column:
    """What a run remembers of a column of its training frame."""

    dtype: str  # of pandas; "" for polars
    kind: str  # number, boolean, time, duration, clock (a time of day), category (by its dtype), text or empty
    values: list[Any] = dataclasses.field(default_factory=list)  # of a category, in its order, or of objects that are no strings
    ordered: bool = False
    unit: int = 1  # seconds; times count from 1970 on
    often_missing: bool = False  # samples then have its gaps by default
    zone: str = ""  # of times, see _times
    local: bool = False  # times count on the clocks of the zone, not in UTC

    def cells(self, values: list[Any]) -> list[Any]:
        """Values as the program gets them."""
        if self.kind in ("time", "duration"):
            return [None if count is None else count / self.unit for count in _times.seconds(values, self._zone, self.local)]
        if self.kind in ("category", "text"):
            known = {value: str(value) for value in self.values}  # a gap makes 10.0 of 10
            return [None if value is None else known.get(_plain(value), str(value)) for value in values]
        return [int(value) if isinstance(value, bool) else value for value in map(_plain, values)]

    def restored(self, cells: Any) -> Any:
        """A Series of pandas with this dtype, from the program's words or numbers. What the dtype cannot hold keeps its own."""
        import pandas

        series = pandas.Series(np.asarray(cells))
        if self.kind == "clock":
            return series.map(datetime.time.fromisoformat)
        if not pandas.api.types.is_numeric_dtype(series):
            known = {word(value).removeprefix("'"): value for value in self.values}  # the program reads '=x as =x
            known |= {word(value): value for value in self.values}
            series = pandas.Series([known.get(cell, cell) for cell in series], dtype=object)
            if self.kind in ("category", "text"):
                pools = [cell for cell in series.unique() if _POOL.fullmatch(str(cell)) and cell not in self.values]
                categories = pandas.CategoricalDtype([*self.values, *pools] if self.values else None, self.ordered)
                return _cast(series, self.dtype if self.kind == "text" and self.dtype else categories)
            series = pandas.to_numeric(
                series.mask(series.astype(str).str.fullmatch(_POOL.pattern))
            )  # a column of numbers that data.categories has named
        if self.kind in ("time", "duration"):
            seconds = (series.round() if self.unit > 1 else series).to_numpy("float64") * self.unit
            series = _times.durations(seconds) if self.kind == "duration" else _times.times(seconds, self._zone, self.local)
            dates = (self.kind, self.dtype, self.unit, self._zone) == ("time", "object", _times.DAY, "")
            return series.dt.date if dates else _cast(series, self.dtype)
        if self.kind == "boolean":
            return _cast(series > 0.5, self.dtype)
        if self.kind != "number":
            return series
        if found := _ARROW_DECIMAL.fullmatch(self.dtype):
            decimals = series.map(lambda value: decimal.Decimal(f"{value:.{max(0, int(found[3]))}f}"))
            converted = _cast(decimals, self.dtype)
            return series if converted is decimals else converted
        converted = _cast(series, self.dtype)
        return converted if pandas.api.types.is_float_dtype(converted) or (converted == series).all() else series

    @property
    def _zone(self) -> str:
        return self.zone or _times.zone_of_dtype(self.dtype)


def _cast(series: Any, dtype: Any) -> Any:
    """A Series with a dtype, or itself if the dtype is "", cannot hold the values, or has a name that pandas cannot read."""
    import pandas

    try:
        if isinstance(dtype, str) and (arrow := _arrow_type(dtype)) is not None:
            dtype = pandas.ArrowDtype(arrow)
        if isinstance(dtype, np.dtype) and dtype.kind == "m" and series.dtype == object:
            # pandas 2 converts objects by way of nanoseconds, which end after 292 years.
            durations = [np.timedelta64("NaT") if pandas.isna(v) else pandas.Timedelta(v).to_timedelta64() for v in series]
            return pandas.Series(np.array(durations, dtype), series.index, name=series.name)
        return series if isinstance(dtype, str) and not dtype else series.astype(dtype)
    except (TypeError, ValueError, OverflowError, NotImplementedError, ImportError):
        return series


def _arrow_type(dtype: str) -> Any:
    """Arrow's decimal or dictionary with the name of a dtype, which pandas writes but does not read; None for other names."""
    if found := _ARROW_DECIMAL.fullmatch(dtype):
        return getattr(importlib.import_module("pyarrow"), found[1])(int(found[2]), int(found[3]))
    if found := _ARROW_DICTIONARY.fullmatch(dtype):
        return importlib.import_module("pyarrow").dictionary(found[2], found[1], found[3] == "1")
    return None


Schema = dict[str, Column]  # by the names that the program has


def word(value: Any) -> str:
    """A value as the program writes it."""
    return unicodedata.normalize("NFC", str(value).strip())


def describe(frame: Any) -> Schema:
    """The columns of a training frame."""
    schema = {}
    for name, label in _labels(frame).items():
        series = frame[label]
        present = [value for value in _values(series) if value is not None]
        column = schema[name] = Column(str(series.dtype) if hasattr(series, "iloc") else "", _kind(series, present))
        column.often_missing = len(series) - len(present) >= _OFTEN_MISSING * len(series)
        if column.dtype == "category":
            column.values, column.ordered = [*map(_plain, series.cat.categories)], bool(series.cat.ordered)
        elif column.kind == "text":
            column.values = list(dict.fromkeys(value for value in map(_plain, present) if not isinstance(value, str)))
        elif column.kind in ("time", "duration"):
            column.zone = _times.zone_of(present)
            column.unit = _times.unit_of(present, column.zone, local=False)
            if column.zone:  # midnight in Berlin is not always the same hour in UTC
                unit = _times.unit_of(present, column.zone, local=True)
                column.local = unit == _times.DAY or unit > column.unit
                column.unit = max(column.unit, unit)
    return schema


def _kind(series: Any, present: list[Any]) -> str:
    if not present:
        return "empty"
    if str(series.dtype).startswith(("category", "Categorical", "Enum")):
        return "category"
    types = set(map(type, present))
    kinds: dict[str, Any] = {
        "boolean": (bool, np.bool_),
        "number": (numbers.Real, decimal.Decimal),
        "time": datetime.date,
        "clock": datetime.time,
        "duration": datetime.timedelta,
    }
    return next((kind for kind, classes in kinds.items() if all(issubclass(t, classes) for t in types)), "text")


def _taken_names(names: list[str], read: Mapping[str, Any]) -> list[str]:
    """Those of a frame's columns that the keys of `read` leave as data, in the order of a row."""
    taken = [name for name in _names(read.get("columns")) or names if name in names and name != str(read.get("labels"))]
    return [name for name in taken if not _matches(name, _names(read.get("leave_out")))]


def select_numbers(frame: Any, read: Mapping[str, Any]) -> Any:
    """The columns of a frame that are the inputs of a user's network. Words that name the subjects are none."""
    labels = _labels(frame)
    taken = _taken_names(list(labels), read)
    if (subject := str(read.get("subject"))) in taken and describe(frame[[labels[subject]]])[subject].kind in ("text", "category"):
        taken.remove(subject)
    return frame[[labels[name] for name in taken]]


def training_keys(frame: Any, schema: Schema, read: dict[str, Any], folder: str, default_model: bool = False) -> dict[str, Any]:
    """Writes a frame into a folder, and returns the section `data` with the user's keys and those that the program chooses."""
    taken = _taken_names(list(schema), read)
    dataset, categories = _chosen_keys(frame, schema, taken, _names(read.get("categories")), default_model, folder)
    keys = {**read, "dataset": dataset, "path": encode(frame, schema, dataset=dataset).save(folder)}
    empty = [name for name in taken if schema[name].kind == "empty"]
    if empty and not read.get("columns"):
        _findings.warn("empty_columns", f"data: columns without any value are left out: {', '.join(empty)}")
        keys["leave_out"] = [*_names(read.get("leave_out")), *empty]
    if read.get("states", "real") != "real" or read.get("categories") == []:
        return keys
    keys.pop("categories", None)
    return {**keys, "categories": categories} if categories else keys


def _chosen_keys(frame: Any, schema: Schema, taken: list[str], asked: list[str], default_model: bool, folder: str) -> tuple[str, list[str]]:
    """Asks the program for data.dataset and data.categories; internal/runs/autoconfig/frame.go describes what it is told."""
    labels, texts = _labels(frame), []
    for name in taken:
        if schema[name].kind in ("category", "text") and name not in asked:
            counts = collections.Counter(word(value) for value in _values(frame[labels[name]]) if value is not None)
            unique = list(counts.values()).count(1)
            texts.append({"name": name, "is_category": schema[name].kind == "category", "words": list(counts), "unique": unique})
    if not texts and not asked:  # Numbers alone leave nothing to choose.
        return "jsonl", []
    has_dates = any(schema[name].kind in ("time", "duration") for name in taken)
    facts = {
        "rows": len(frame),
        "names": list(schema),
        "texts": texts,
        "has_dates": has_dates,
        "asked": asked,
        "default_model": default_model,
    }
    path = pathlib.Path(folder, "columns.json")
    path.write_text(json.dumps(facts), encoding="utf-8")
    chosen = json.loads(_program.run("probe", path, "--frame"))
    path.unlink()  # it has the words of columns that may be left out
    return chosen["dataset"], chosen["categories"] or []


def _names(value: Any) -> list[str]:
    return [] if value is None else [word(value)] if isinstance(value, (str, int)) else [*map(word, value)]


def _matches(name: str, patterns: list[str]) -> bool:
    return any(re.fullmatch(re.escape(pattern).replace(r"\*", ".*"), name, re.IGNORECASE | re.DOTALL) for pattern in patterns)


def encode(frame: Any, schema: Schema, stem: str = "frame", dataset: str = "jsonl") -> _session.Sent:
    """A frame as a file for the program. Columns that the schema lacks have the text or the numbers of their values."""
    columns = {}
    for name, label in _labels(frame).items():
        values = _values(frame[label])
        if name in schema:
            columns[name] = schema[name].cells(values)
        else:
            columns[name] = [str(value) if isinstance(value, bool) else value for value in map(_plain, values)]
    rows, text = zip(*columns.values()), io.StringIO(newline="")
    if dataset == "csv":
        csv.writer(text, quoting=csv.QUOTE_NONNUMERIC).writerows([list(columns), *rows])
    else:
        dump = json.JSONEncoder(separators=(",", ":")).encode
        text.writelines(dump(dict(zip(columns, row))) + "\n" for row in rows)
    return _session.Sent(f"{stem}.{dataset}", text.getvalue().encode())


def has_columns_of(frame: Any, schema: Schema) -> bool:
    """Reports whether a frame of numbers has columns of a training. Otherwise it is scored as an array, by the order of its columns."""
    return any(word(label) in schema for label in frame.columns)


def _labels(frame: Any) -> dict[str, Any]:
    labels = {word(label): label for label in frame.columns}
    if len(labels) < len(frame.columns):
        names = [*map(word, frame.columns)]
        raise ValueError(f"column {max(names, key=names.count)!r}: the frame has it more than once, want different names")
    return labels


def _values(series: Any) -> list[Any]:
    """The values of a column, with None for missing ones. float32 gets its shortest decimals, so that 0.1 stays a multiple of 0.1."""
    values = series.to_list()
    missing = series.isna().to_list() if hasattr(series, "isna") else [value is None or value != value for value in values]
    single = str(series.dtype).lower() == "float32"
    return [None if gap else float(str(np.float32(value))) if single else value for value, gap in zip(values, missing)]


def _plain(value: Any) -> Any:
    """A value that JSON can hold."""
    if isinstance(value, (np.number, np.bool_)):
        value = value.item()
    if isinstance(value, decimal.Decimal):
        return float(value)
    return value if value is None or isinstance(value, (str, int, float)) else str(value)


def with_gaps_filled(frame: Any, cells: dict[str, np.ndarray], schema: Schema) -> Any:
    """A copy of a frame of pandas whose missing values are those of cells, which has the program's words or numbers [n] by name."""
    import pandas

    out = frame.copy()
    for name, label in _labels(frame).items():
        series = frame[label]
        if name not in cells:
            continue
        answered = cells[name] != "" if cells[name].dtype.kind == "U" else ~np.isnan(cells[name])
        gaps = series.isna().to_numpy() & answered
        if not gaps.any():
            continue
        new = cells[name][gaps]
        if new.dtype.kind == "f" and (pandas.api.types.is_integer_dtype(series) or pandas.api.types.is_bool_dtype(series)):
            new = new.round()
        values = schema[name].restored(new) if name in schema else pandas.Series(new)
        if (
            not gaps.all()
            and isinstance(series.dtype, np.dtype)
            and series.dtype.kind == "M"
            and values.dtype.kind == "M"
            and values.dt.tz is not None
        ):
            values = values.dt.tz_localize(None)  # the known cells were read in the column's zone
        own = series.cat.categories if hasattr(series, "cat") else series.dropna().unique() if new.dtype.kind == "U" else []
        known = {word(value): value for value in own}
        merged = series.astype(object)
        merged.iloc[gaps] = [known.get(word(value), value) for value in values]
        dtype = series.dtype
        if hasattr(series, "cat"):
            dtype = series.cat.add_categories([value for value in merged[gaps].unique() if value not in own]).dtype
        elif gaps.all() and not (new.dtype.kind == "f" and values.dtype.kind in "fiu" and dtype.kind in "fiu"):
            dtype = values.dtype  # a column that was set to NaN or None has lost its own
        out[label] = _cast(merged, dtype)
    return out


def save(schema: Schema, folder: str) -> None:
    text = json.dumps({name: dataclasses.asdict(column) for name, column in schema.items()}, indent=1)
    pathlib.Path(folder, RUN_FILE).write_text(text + "\n", encoding="utf-8")


def load(model: Any) -> Schema:
    """The schema of a Run or of its folder; empty for other models, and if the run was not trained on a frame."""
    folder = getattr(model, "folder", model)
    path = os.path.join(folder, RUN_FILE) if isinstance(folder, (str, pathlib.PurePath)) else ""
    if not os.path.exists(path):  # Every question asks, and pathlib would take a tenth of one about a single row.
        return {}
    return {name: Column(**fields) for name, fields in json.loads(pathlib.Path(path).read_text(encoding="utf-8")).items()}
