"""Mutants and contacts of a run on aligned sequences."""

from __future__ import annotations

import csv
import dataclasses
import json
import os
import re
from collections.abc import Iterable, Mapping
from typing import Any

import numpy as np

from . import _data, _findings, _folders, _frames, _program

_NAMED_STARTS = ("data", "reference", "subfamilies")

_FORMULA_ESCAPE = re.compile(r"^'(?=\s*[-=+@].)")  # which the program adds for spreadsheets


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


def mutants(run: str, table: Any, **options: Any) -> Mutants:
    with _folders.Temporary() as folder:
        if isinstance(table, Mapping):
            table = _write([("mutant", "measured"), *table.items()], folder)
        elif table is not None and not _data.is_path(table) and not _data.is_frame(table):
            table = _write([("mutant", "row"), *((mutant, "") for mutant in table)], folder)
        said, columns = _ask(["mutants", *([] if table is None else [_path(table, folder)])], run, options, folder)
    names, (score, independent, note) = columns[said["mutant_column"] - 1], columns[-3:]
    if missing := said["mutants"] - said["scored"]:
        first = next(i for i, why in enumerate(note) if why)
        _findings.warn("no_score", f"{missing} of {said['mutants']} mutants have no score; {names[first]}: {note[first]}")
    spearman = {row.pop("measured"): row for row in said["spearman"]}
    return Mutants(names, np.array(score, float), np.array(independent, float), note, spearman, said["reference"], said["notes"])


def contacts(run: str, distances: Any, **options: Any) -> Contacts:
    with _folders.Temporary() as folder:
        if distances is not None:
            options["distances"] = distances if _data.is_path(distances) else _write(np.asarray(distances).tolist(), folder)
        said, (i, j, score, first, second, distance) = _ask(["contacts"], run, options, folder)
    precision = {row["best"]: row["precision"] for row in said["precision"]}
    return Contacts(
        np.array(i, int), np.array(j, int), np.array(score, float), first, second, np.array(distance, float), precision, said["notes"]
    )


def _path(table: Any, folder: str) -> str:
    return str(_data.keys(table, None, folder)["path"])


def _write(rows: Iterable[Iterable[Any]], folder: str) -> str:
    path = os.path.join(folder, "table.csv")
    with open(path, "w", encoding="utf-8", newline="") as f:
        csv.writer(f, quoting=csv.QUOTE_ALL).writerows(rows)
    return path


def _ask(command: list[str], run: str, options: dict[str, Any], folder: str) -> tuple[dict[str, Any], list[list[str]]]:
    """The summary of a command, and the columns of its table."""
    out = os.path.join(folder, "out.csv")
    flags = [f"--{name}={value}" for name, value in options.items() if value is not None]
    said = json.loads(_program.run(*command, "--run", run, *flags, "--out", out, "-o", "json"))
    with open(out, encoding="utf-8", newline="") as f:
        head, *rows = csv.reader(f)
    return said, [[_FORMULA_ESCAPE.sub("", row[j]) for row in rows] for j in range(len(head))]


def starts_field(starts: Any, schema: _frames.Schema, folder: str) -> str:
    """The value of --starts for a word, a path, sequences, a frame or an array of rows. Rows are written to a file in the folder."""
    if isinstance(starts, (str, os.PathLike)):
        return os.fspath(starts) if starts in _NAMED_STARTS else os.path.abspath(starts)  # a session keeps its first directory
    if _data.is_frame(starts):
        return _frames.write(starts, schema, folder)
    if len(starts) == 0:
        raise ValueError("starts: no rows, want at least one")
    if all(isinstance(row, str) for row in starts):
        path = os.path.join(folder, "starts.fasta")
        with open(path, "w", encoding="utf-8") as file:
            file.writelines(f">start{number}\n{row}\n" for number, row in enumerate(starts, 1))
        return path
    path = os.path.join(folder, "starts.npy")
    np.save(path, _data.array(starts))
    return path
