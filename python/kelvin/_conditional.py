"""Questions to a conditional model p(y | x): passes the contexts to the program, and shapes its answers."""

from __future__ import annotations

import copy
import dataclasses
import math
import operator
import os
import secrets
from collections.abc import Mapping, Sequence
from typing import Any, Protocol

import numpy as np

from . import _checks, _comparison, _data, _findings, _frames, _session
from ._samples import Samples


class Run(Protocol):
    """What these questions need of a `kelvin.Run`."""

    folder: str

    def _process(self) -> _session.Session: ...

    def _ask(self, call: str, **fields: Any) -> tuple[dict[str, Any], _session.Arrays]: ...


@dataclasses.dataclass(frozen=True)
class Prediction:
    """The distribution of y for each of m contexts, in the units of the data. For a single context the first axis is left out.

    mode is the most likely y (None for a flow), and mean and std are those of each coordinate, [m, ...]. quantiles is [m, levels, ...].
    log_z [m] is the logarithm of the integral of exp(-E(y | x)), and log_z_error its error. ess [m] is inf for a quadrature. unreliable has
    the contexts whose answers are not reliable, by their position, with the reason. names are those of the coordinates of y.
    """

    mode: np.ndarray | None
    mean: np.ndarray
    std: np.ndarray
    quantiles: np.ndarray
    levels: np.ndarray
    log_z: np.ndarray
    log_z_error: np.ndarray
    ess: np.ndarray
    unreliable: dict[int, str]
    names: list[str]

    def to_frame(self) -> Any:
        """A data frame of pandas with a row for each context, and the columns of `coordinator predict`."""
        import pandas

        m, dim = np.size(self.log_z), len(self.names)
        summaries = {name: values for name in ("mode", "mean", "std") if (values := getattr(self, name)) is not None}
        summaries |= {f"q{level:g}": self.quantiles.reshape(m, -1, dim)[:, k] for k, level in enumerate(self.levels)}
        columns = {f"{of}_{name}": values.reshape(m, dim)[:, j] for j, of in enumerate(self.names) for name, values in summaries.items()}
        notes = [self.unreliable.get(i, "") for i in range(m)]
        return pandas.DataFrame({**columns, "log_z": np.ravel(self.log_z), "log_z_error": np.ravel(self.log_z_error), "note": notes})


class ConditionalSamples(Samples):
    """Samples [m, n, ...] of y for m contexts, or [n, ...] for a single one. log_z, log_z_error and ess have a number for each context,
    and unreliable has those whose samples are not reliable, by their position, with the reason."""

    ess: np.ndarray | None
    unreliable: dict[int, str] | None

    def __new__(cls, x: np.ndarray, **found: Any) -> ConditionalSamples:
        self = np.asarray(x).view(cls)
        for name in (*Samples.__annotations__, *ConditionalSamples.__annotations__):
            setattr(self, name, found.get(name))
        return self

    def _found(self) -> dict[str, Any]:
        return {**super()._found(), **{name: getattr(self, name, None) for name in ConditionalSamples.__annotations__}}

    def copy(self, order: Any = "C") -> ConditionalSamples:
        return ConditionalSamples(self.x.copy(order), **copy.deepcopy(self._found()))

    def __reduce_ex__(self, protocol: Any) -> tuple[Any, ...]:
        return _samples, (self.x, self._found())

    def to_dict(self) -> dict[str, np.ndarray]:
        """The values [m, n] of each column of y."""
        return self._by_name(self.x, np.ndim(self.ess) + 1)  # type: ignore[arg-type]

    def to_frame(self, missing: bool | None = None) -> Any:
        """The samples as a data frame of pandas, whose column "context" has the position of each one's context."""
        import pandas

        assert self.names is not None and self.ess is not None
        rows = self.x.reshape(-1, len(self.names))
        frame = pandas.DataFrame(rows, columns=self.names)
        frame.insert(0, "context", np.arange(len(rows)) // (len(rows) // np.size(self.ess)), allow_duplicates=True)
        return frame


def _samples(x: np.ndarray, found: dict[str, Any]) -> ConditionalSamples:
    """Pickles name this function, so it must keep its name and its module."""
    return ConditionalSamples(x, **found)


class LogProb(np.ndarray):
    """An array [n] of log p(y | x), with log_z [n] of each row's context and its error log_z_error [n]. unreliable has the rows whose
    value is not reliable, by their position, with the reason. std_err [n] is the error of a flow's estimates and of rows with NaN, also
    without contexts. Selections and results of arithmetic are plain arrays."""

    std_err: np.ndarray | None = None
    log_z: np.ndarray | None = None
    log_z_error: np.ndarray | None = None
    unreliable: dict[int, str] | None = None

    def __getitem__(self, key: Any) -> Any:
        return np.asarray(self)[key]

    def __array_wrap__(self, array: np.ndarray, context: Any = None, return_scalar: bool = False) -> Any:
        return array[()] if return_scalar else np.asarray(array)

    def __reduce_ex__(self, protocol: Any) -> tuple[Any, ...]:
        return _log_prob, (np.asarray(self), self.log_z, self.log_z_error, self.unreliable, self.std_err)


def _log_prob(
    values: np.ndarray, log_z: np.ndarray | None, log_z_error: np.ndarray | None, unreliable: dict[int, str], std_err: Any = None
) -> LogProb:
    """Pickles name this function, so it must keep its name and its module."""
    out = values.view(LogProb)
    out.log_z, out.log_z_error, out.unreliable, out.std_err = log_z, log_z_error, unreliable, std_err
    return out


def _shapes(run: Run) -> dict[str, Any]:
    """What the program says of the run's contexts; empty for a model without, which it then refuses itself."""
    return run._process().ready.get("context") or {}


def columns(run: Run) -> list[str] | None:
    """See `Run.context_columns`."""
    return _shapes(run).get("columns")


def encode(run: Run, context: Any) -> tuple[_session.Sent | str, bool]:
    """Contexts as a file for the program, and whether they were a single one without an axis for the rows."""
    if _data.is_path(context):
        return os.path.abspath(context), False
    names, schema = columns(run), _frames.load(run)
    if names and hasattr(context, "iloc") and context.ndim == 1 and _frames.word(context.name) not in schema:  # a row of a frame
        context = context.to_dict() if any(_frames.word(label) in schema for label in context.index) else context
    if isinstance(context, Mapping):
        single = all(np.ndim(value) == 0 for value in context.values())
        return _frames.encode(_Columns(context), schema, "context-frame"), single
    if _is_column(context) and names and _frames.word(context.name) in schema:
        context = context.to_frame()
    if _data.is_frame(context) and names and (_frames.has_columns_of(context, schema) or all(isinstance(c, str) for c in context.columns)):
        return _frames.encode(context, schema, "context-frame"), False
    x, shape = _data.array(context), tuple(_shapes(run).get("shape", ()))
    if x.dtype.kind not in "biuf":
        raise TypeError(f"context: an array of {x.dtype}, want numbers, or a data frame or a dict with the columns of the training")
    labels = x.ndim == 1 and _shapes(run).get("classes", False)  # one for each row
    single = x.ndim == 0 or not labels and math.prod(shape) > 1 and (x.ndim == 1 or x.shape == shape)
    x = x.reshape(1, *(x.shape or (1,))) if single else x[:, None] if x.ndim == 1 else x
    if x.size == 0:
        raise ValueError(f"context: of shape {list(x.shape)}, want at least one")
    return _session.Sent.of_array("context", x.astype("float64" if x.dtype == "float64" else "float32")), single


def _is_column(values: Any) -> bool:
    return hasattr(values, "to_frame") and not isinstance(values, np.ndarray) and len(values.shape) == 1


class _Column(list[Any]):
    """Values with what `_frames.encode` needs of a column."""

    dtype = "object"

    def to_list(self) -> list[Any]:
        return list(self)


class _Columns(dict[Any, _Column]):
    """A dict of values or lists as a frame; a single value is repeated for all rows."""

    def __init__(self, columns: Mapping[Any, Any]):
        lengths = {len(values) for values in columns.values() if np.ndim(values) > 0}
        if len(lengths) > 1 or not columns:
            raise ValueError(f"context: a dict with lists of the lengths {sorted(lengths)}, want one value or equally many for each column")
        n = max(lengths, default=1)
        super().__init__({name: _Column(values if np.ndim(values) > 0 else [values] * n) for name, values in columns.items()})
        self.columns = list(columns)


def as_rows(run: Run, y: np.ndarray) -> np.ndarray:
    """Values of y with an axis for the rows: single numbers [n] if y is one, else a single row."""
    if y.ndim > 1:
        return y
    return y.reshape(-1, 1) if math.prod(_shapes(run).get("row_shape", ())) == 1 else y.reshape(1, -1)


def effort(seed: int | None, scans: int | None) -> dict[str, int]:
    """The fields of a request for the options that were given."""
    return {name: operator.index(value) for name, value in (("seed", seed), ("scans", scans)) if value is not None}


def _unreliable(run: Run, summary: dict[str, Any], notes: np.ndarray) -> tuple[dict[int, str], str]:
    """The rows that are not reliable, and the verdict. It warns of them."""
    rows = {int(i): str(notes[i]) for i in np.flatnonzero(notes)}
    verdict = summary["verdict_template"]
    if disagreement := _comparison.recorded(run.folder):
        rows, verdict = dict.fromkeys(range(len(notes)), disagreement), f"not reliable: Kelvin {disagreement}"
    if rows:
        _findings.warn("not_mixed", f"the answers are {verdict}")
    return rows, verdict


def _ask(run: Run, call: str, field: str, context: Any, **fields: Any) -> tuple[dict[str, Any], dict[str, Any], Any]:
    """The arrays and the answer of a request that has the contexts in a field, and the index that removes the axis of a single one."""
    contexts, single = encode(run, context)
    answer, arrays = run._ask(call, **{field: contexts}, **fields)
    return arrays, answer, 0 if single else slice(None)


def sample(run: Run, n: int, context: Any, seed: int | None, scans: int | None) -> ConditionalSamples:
    """See `Run.sample`."""
    fields = effort(secrets.randbits(63) if seed is None else seed, scans)
    found, answer, own = _ask(run, "sample", "contexts", context, samples=operator.index(n), **fields)
    _checks.unseen(answer["contexts"])
    unreliable, verdict = _unreliable(run, answer["contexts"], found["note"])
    return ConditionalSamples(
        found["x"].reshape(*found["x"].shape[:2], *_shapes(run)["row_shape"])[own],
        **{key: found[key][own] for key in ("log_z", "log_z_error", "ess")},
        names=found["columns"].tolist(),
        verdict=verdict,
        status=answer["status"],
        unreliable=unreliable,
    )


def predict(run: Run, context: Any, quantiles: Sequence[float] | float, seed: int | None, scans: int | None) -> Prediction:
    """See `Run.predict`."""
    if context is None:
        raise TypeError("context: None, want contexts [m, ...], a data frame or a dict of columns")
    levels = np.ravel(np.asarray(quantiles, "float64"))
    found, answer, own = _ask(run, "predict", "points", context, quantiles=",".join(map(repr, levels.tolist())), **effort(seed, scans))
    _checks.unseen(answer)
    m, shape = len(found["mean"]), _shapes(run)["row_shape"]
    return Prediction(
        mode=found["mode"].reshape(m, *shape)[own] if "mode" in found else None,
        mean=found["mean"].reshape(m, *shape)[own],
        std=found["std"].reshape(m, *shape)[own],
        quantiles=found.get("quantiles", np.empty(0)).reshape(m, len(levels), *shape)[own],
        levels=levels,
        log_z=found["log_z"][own],
        log_z_error=found["log_z_error"][own],
        ess=found["ess"][own],
        unreliable=_unreliable(run, answer, found["note"])[0],
        names=found["columns"].tolist(),
    )


def log_prob(run: Run, found: dict[str, Any]) -> LogProb:
    """The result of `Run.log_prob` from the arrays of `Run._score`."""
    unreliable = _unreliable(run, found["summary"]["contexts"], found["log_z_doubt"])[0] if "log_z" in found else {}
    return _log_prob(found["log_prob"], found.get("log_z"), found.get("log_z_error"), unreliable, found.get("std_err"))


def warn_of_exceptions(evaluation: dict[str, Any]) -> None:
    """Warns of the few contexts that do not mix, in the evaluation of a model that mixes on the whole."""
    if evaluation.get("status") == "mixes" and evaluation.get("contexts", {}).get("unreliable"):
        _findings.warn("not_mixed", f"the model {evaluation['verdict']}")
