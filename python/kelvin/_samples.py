"""States that were drawn, and what is known about them."""

from __future__ import annotations

import copy
import dataclasses
import math
import warnings
from collections.abc import Callable
from typing import Any

import numpy as np

from ._frames import Schema
from . import _findings
from ._program import KelvinError
from ._session import Deferred

_MAX_PICKLED = 1 << 24  # numbers of log likelihoods and predictions
_DEFERRABLE = ("energy", "sample_stats")

Groups = dict[str, dict[str, np.ndarray]]


@dataclasses.dataclass
class Observations:
    """What ArviZ needs of a model besides its samples. compute returns the groups that have size numbers in all, [chains, draws, ...] for
    each observed site. They may be large, so they are computed when they are needed, and pickled only up to a limit."""

    data: dict[str, np.ndarray]
    dims: dict[str, list[str]]
    coords: dict[str, list[Any]]
    compute: Callable[[], Groups]
    size: int

    def __deepcopy__(self, memo: Any) -> Observations:
        return self

    def __getstate__(self) -> dict[str, Any]:
        return {**self.__dict__, "compute": (self.compute() if self.size <= _MAX_PICKLED else {}).copy}


class Samples(np.ndarray):
    """An array [n, ...] of states in the units of the data, with what the sampler found.

    energy [n] is E(x) of each state, chain [n] the number of its chain, log_z the logarithm of the integral of exp(-E) with its standard
    error log_z_error, and verdict says in words whether the chains have mixed. Values that do not exist are None. Copies and pickles keep
    all of them; selections and results of arithmetic are plain arrays. samples["name"] is a named column, or a site of a model.

    The energies of a table's samples are computed when they are first read, or pickled. That needs the run's weights: if the Run is gone
    and its folder was removed or trained further, reading them raises KelvinError.
    """

    energy: np.ndarray | None
    chain: np.ndarray | None
    trajectory: np.ndarray | None  # [chains, draws, ...]
    log_z: float | None
    log_z_error: float | None
    verdict: str | None
    status: str | None  # the kind of the verdict, such as "mixes"; docs/scripting.md lists them
    advice: list[dict[str, Any]] | None  # the code, level, problem and remedy of each finding, and its remedies as data
    warnings: list[str] | None  # findings besides the first one of the verdict
    search: dict[str, Any] | None  # the number of "modes", the "region" and its smallest "basin"; "calls" if they are counted
    sample_stats: dict[str, np.ndarray] | None  # [chains, draws]: energy, for a posterior acceptance_rate, step_size, n_steps, diverging
    names: (
        list[str] | None
    )  # of the coordinates, or the columns of a table; a column of categories has one for each value, called column=value
    indicator_of: list[str] | None  # for each of names, the column of categories that it belongs to, or ""
    site_shapes: dict[str, tuple[int, ...]] | None  # of a model of NumPyro or PyMC, in the order of the columns
    notes: list[str] | None  # on how the energy was evaluated
    _observations: Observations | None  # of a model of NumPyro or PyMC
    _schema: Schema | None  # of the frame that a run was trained on
    _text: dict[str, np.ndarray] | None  # [n] for each column of times, or of categories with rare values
    _missing: np.ndarray | None  # [n, columns of the table], 1 where the data would lack a value
    _empty: np.ndarray | None  # those of these cells that the model leaves empty by default
    _often_missing: list[str] | None  # the columns in which to_frame shows these gaps by default

    def __new__(cls, x: np.ndarray, **found: Any) -> Samples:
        self = np.asarray(x).view(cls)
        for name in cls.__annotations__:
            setattr(self, name, found.get(name))
        return self

    def __array_finalize__(self, of: Any) -> None:
        for name in Samples.__annotations__:
            setattr(self, name, None)

    def _found(self) -> dict[str, Any]:
        return {name: vars(self)[name] for name in Samples.__annotations__}

    def copy(self, order: Any = "C") -> Samples:
        return Samples(self.x.copy(order), **copy.deepcopy(self._found()))

    def astype(self, *args: Any, **options: Any) -> Any:
        converted = super().astype(*args, **options)
        return Samples(converted, **self._found()) if isinstance(converted, Samples) else converted

    def __copy__(self) -> Samples:
        return self.copy("K")

    def __deepcopy__(self, memo: Any) -> Samples:
        return self.copy("K")

    def __reduce_ex__(self, protocol: Any) -> tuple[Any, ...]:
        found = self._found()
        for name in _DEFERRABLE:
            try:
                found[name] = getattr(self, name)
            except KelvinError as refusal:  # The samples are worth more than their energies.
                found[name] = None
                _findings.warn("lost_energies", f"the pickle has no {name}: {refusal}")
        return _unpickle, (self.x, found)

    def __getitem__(self, key: Any) -> Any:
        if not isinstance(key, str):
            return np.asarray(self)[key]
        named = self.to_dict()
        if key not in named:
            raise KeyError(f"{key!r}: want one of {', '.join(named)}")
        return named[key]

    def to_dict(self) -> dict[str, np.ndarray]:
        """The values [n, ...] of each site of a NumPyro model, as its Predictive takes them; else the named columns, or x."""
        return self._by_name(self.x, 1)

    def _by_name(self, x: np.ndarray, leading_axes: int) -> dict[str, np.ndarray]:
        shapes = self.site_shapes or dict.fromkeys(self.names or [], ())
        if not shapes:
            return {"x": x}
        leading = x.shape[:leading_axes]
        parts = np.split(x.reshape(*leading, -1), np.cumsum([math.prod(shape) for shape in shapes.values()]), -1)
        return {name: part.reshape(leading + shape) for (name, shape), part in zip(shapes.items(), parts)}

    def __array_wrap__(self, array: np.ndarray, context: Any = None, return_scalar: bool = False) -> Any:
        return array[()] if return_scalar else np.asarray(array)

    def __iter__(self) -> Any:
        return iter(np.asarray(self))

    @property
    def T(self) -> np.ndarray:  # type: ignore[override]
        return np.asarray(self).T

    @property
    def x(self) -> np.ndarray:
        return np.asarray(self)

    def to_frame(self, missing: bool | None = None) -> Any:
        """The rows as a data frame of pandas, with the dtypes of the training's frame. Without one, words are categories and whole
        numbers integers.

        missing: whether values are missing as they were in the training rows. By default they are where a rule says so, and in
        unconditional samples in the columns that lacked at least 5 % of their values.
        """
        import pandas

        rows = self.x.reshape(len(self), -1)
        names = self.names or [f"x{j + 1}" for j in range(rows.shape[1])]
        of = self.indicator_of or [""] * len(names)
        columns: dict[str, Any] = {}
        for j, name in enumerate(names):
            if not of[j]:
                whole = np.array_equal(rows[:, j], np.round(rows[:, j])) and np.abs(rows[:, j]).max(initial=0) < 2**53
                columns[name] = rows[:, j].astype("int64") if whole else rows[:, j]
            elif of[j] not in columns:
                own = [k for k, column in enumerate(of) if column == of[j]]
                columns[of[j]] = pandas.Categorical.from_codes(rows[:, own].argmax(1), [names[k][len(of[j]) + 1 :] for k in own])
        for name, text in (self._text or {}).items():
            columns[name] = pandas.Categorical(text) if name in of else text
        schema = self._schema or {}
        columns |= {name: schema[name].restored(cells) for name, cells in columns.items() if name in schema}
        frame = pandas.DataFrame(columns)
        if self._missing is not None:
            for name, gaps in zip(columns, self._missing.T):
                if missing or missing is None and name in (self._often_missing or ()):
                    frame[name] = frame[name].mask(gaps > 0)
        if self._empty is not None and missing is None:
            for name, gaps in zip(columns, self._empty.T):
                if gaps.any():
                    frame[name] = frame[name].mask(gaps > 0)
        return frame

    def to_arviz(self) -> Any:
        """The chains as ArviZ's InferenceData, with a variable for each name or else x, and with sample_stats. A model of NumPyro or PyMC
        adds observed_data, log_likelihood and the names of its plates or dims, and one of NumPyro posterior_predictive too."""
        import arviz

        if self.trajectory is None:
            raise ValueError("these samples do not come from chains")
        groups = {"posterior": {"x": self.trajectory}}
        if self.site_shapes or self.names and self.search:  # the samples of a table have always had x
            groups["posterior"] = self._by_name(self.trajectory, 2)
        if stats := dict(self.sample_stats or {}):
            groups["sample_stats"] = {"lp": -stats.pop("energy"), **stats}  # ArviZ's energy is the Hamiltonian
        labels: dict[str, Any] = {}
        if model := self._observations:
            groups |= {**model.compute(), **({"observed_data": model.data} if model.data else {})}
            labels = {"dims": copy.deepcopy(model.dims), "coords": model.coords}
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", "More chains|Found chain dimension")  # it suspects exchanged axes
            try:
                return arviz.from_dict(**groups, **labels)
            except TypeError:  # since ArviZ 1
                return arviz.from_dict(groups, **labels)


def _deferrable(name: str) -> property:
    """An attribute that may be set to a Deferred."""

    def read(samples: Samples) -> Any:
        if isinstance(value := vars(samples)[name], Deferred):
            vars(samples)[name] = copy.deepcopy(value.get())
        return vars(samples)[name]

    return property(read, lambda samples, value: vars(samples).update({name: value}))


for _name in _DEFERRABLE:
    setattr(Samples, _name, _deferrable(_name))


def element_names(name: str, shape: tuple[int, ...]) -> list[str]:
    """The names of the numbers of an array, such as z[0] or L[1,0]."""
    return [f"{name}[{','.join(map(str, index))}]" if shape else name for index in np.ndindex(shape)]


def _unpickle(x: np.ndarray, found: dict[str, Any]) -> Samples:
    """Pickles name this function, so it must keep its name and its module."""
    return Samples(x, **found)
