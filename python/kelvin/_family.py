"""Mutants and contacts of a run on aligned sequences."""

from __future__ import annotations

import csv
import dataclasses
import io
import os
from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np

from . import _data, _findings, _frames, _session
from ._conditional import Run

_NAMED_STARTS = ("data", "reference", "subfamilies")


@dataclasses.dataclass(frozen=True)
class Mutants:
    """Scores [n] in the order of the mutants: E(wild type) - E(mutant) in nats, and the same for independent sites. note says why a score
    is NaN. spearman has the rank correlations "model" and "independent" for each measured column. notes tell how the reference was found.
    """

    mutant: list[str]
    score: np.ndarray
    independent: np.ndarray
    note: list[str]
    spearman: dict[str, dict[str, Any]]
    reference: str
    notes: list[str]


@dataclasses.dataclass(frozen=True)
class Contacts:
    """Pairs of columns i < j from 1, the highest score first, with their residues such as "R110" or "", and their distance or NaN.
    precision has the share of contacts among the best "L/2", "L" and "2L" pairs and among "all"; it is empty without distances.
    """

    i: np.ndarray
    j: np.ndarray
    score: np.ndarray
    residue_i: list[str]
    residue_j: list[str]
    distance: np.ndarray
    precision: dict[str, float]
    notes: list[str]


def mutants(run: Run, table: Any, **options: Any) -> Mutants:
    if isinstance(table, Mapping):
        table = _encode([("mutant", "measured"), *table.items()])
    elif _data.is_frame(table):
        table = _session.Sent("table.csv", (table.to_csv(index=False) if hasattr(table, "to_csv") else table.write_csv()).encode())
    elif table is not None:
        table = os.path.abspath(table) if _data.is_path(table) else _encode([("mutant", "row"), *((mutant, "") for mutant in table)])
    said, columns = _ask(run, "mutants", table=table, **options)
    names, (score, independent, note) = columns[said["mutant_column"] - 1], columns[-3:]
    if missing := said["mutants"] - said["scored"]:
        first = next(i for i, why in enumerate(note) if why)
        _findings.warn("no_score", f"{missing} of {said['mutants']} mutants have no score; {names[first]}: {note[first]}")
    spearman = {row.pop("measured"): row for row in said["spearman"]}
    return Mutants(names, np.array(score, float), np.array(independent, float), note, spearman, said["reference"], said["notes"])


def contacts(run: Run, distances: Any, **options: Any) -> Contacts:
    if distances is not None:
        distances = os.path.abspath(distances) if _data.is_path(distances) else _encode(np.asarray(distances).tolist())
    said, (i, j, score, first, second, distance) = _ask(run, "contacts", distances=distances, **options)
    precision = {row["best"]: row["precision"] for row in said["precision"]}
    return Contacts(
        np.array(i, int), np.array(j, int), np.array(score, float), first, second, np.array(distance, float), precision, said["notes"]
    )


def _encode(rows: Iterable[Iterable[Any]]) -> _session.Sent:
    text = io.StringIO(newline="")
    csv.writer(text, quoting=csv.QUOTE_ALL).writerows(rows)
    return _session.Sent("table.csv", text.getvalue().encode())


def _ask(run: Run, call: str, *, reference: Any, figure: Any, **options: Any) -> tuple[dict[str, Any], list[list[str]]]:
    """The summary of a call, and the columns of its table. Paths are made absolute, since a session keeps its first directory."""
    if reference is not None:
        parts = os.fspath(reference).split(":")  # NAME, FILE or FILE:NAME, and both may have colons
        has_file = any(os.path.isfile(":".join(parts[: n + 1])) for n in range(len(parts)))
        options["reference"] = os.path.join(os.getcwd(), reference) if has_file else reference
    options["figure"] = None if figure is None else os.path.abspath(figure)
    fields = {name: value if isinstance(value, _session.Sent) else str(value) for name, value in options.items() if value is not None}
    said, arrays = run._ask(call, **fields)
    return said, arrays["table"][1:].T.tolist()


def starts_field(starts: Any, schema: _frames.Schema) -> _session.Sent | str:
    """The value of --starts for a word, a path, sequences, a frame or an array of rows."""
    if isinstance(starts, (str, os.PathLike)):
        return os.fspath(starts) if starts in _NAMED_STARTS else os.path.abspath(starts)  # a session keeps its first directory
    if _data.is_frame(starts):
        return _frames.encode(starts, schema)
    if len(starts) == 0:
        raise ValueError("starts: no rows, want at least one")
    if all(isinstance(row, str) for row in starts):
        return _session.Sent("starts.fasta", "".join(f">start{number}\n{row}\n" for number, row in enumerate(starts, 1)).encode())
    return _session.Sent.of_array("starts", _data.array(starts))
