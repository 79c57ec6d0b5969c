"""The rows of benchmarks.speed.ratios about the questions to a trained model, and about reading tables.

A first call includes the opening of the model, and for a peer its loading. Beside a command, a peer also has to start Python and import its
library. The peers of scikit-learn are simpler models, with poorer answers; they are fitted outside of the measurement.
"""
import dataclasses
import functools
import math
import pathlib
import pickle
import shlex
import sys
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np

from benchmarks import ROOT
from benchmarks.program import run_go
from benchmarks.speed.asked_models import TABLE, open_model
from benchmarks.speed.bench import Bench, Row, run_quietly

SIZES = {  # the numbers of rows of each work, by the model
    "energy": {"small": (1, 1000, 100_000), "wide": (1, 1000)},
    "log_prob": {"small": (1, 100_000), TABLE: (1, 1000)},
    "gaps": {"small": (1, 100), "sixty": (1, 20), "wide": (1, 10), TABLE: (1, 100)},  # energies, which need no log Z
    "fill": {"small": (1, 100), "sixty": (1, 20), "wide": (1, 10), TABLE: (1, 100)},
    "sample": {"small": (1, 10_000), "wide": (1, 100), TABLE: (1, 1000)},
    "outlier_score": {TABLE: (1, 1000)},
}
COMMANDS = {"energy": ["energies"], "log_prob": ["energies", "--log-prob"], "gaps": ["energies"], "fill": ["fill"],
            "outlier_score": ["energies", "--outliers"]}
LIBRARIES = {"onnxruntime": "onnxruntime", "GaussianMixture": "sklearn.mixture", "KNNImputer": "sklearn.impute",
             "IsolationForest": "sklearn.ensemble", "pyarrow": "pyarrow.parquet, pyarrow.csv"}
COMPONENTS, FITTED_ROWS = 10, 2000  # of the peer's mixture
TABLE_SHAPE = (200_000, 30)  # of the files that are read
LONG_SECONDS = 0.25  # beyond which a later call is not repeated


@dataclasses.dataclass(frozen=True)
class Question:
    """A work for a model."""

    work: str
    model: str

    @property
    def sizes(self) -> tuple[int, ...]:
        return SIZES[self.work][self.model]

    @property
    def has_gaps(self) -> bool:
        return self.work in ("gaps", "fill")

    @property
    def peer(self) -> str:
        if self.work in ("energy", "log_prob") and self.model != TABLE:
            return "onnxruntime"
        return {"fill": "KNNImputer", "outlier_score": "IsolationForest"}.get(self.work, "GaussianMixture")


def list_rows(bench: Bench) -> Iterator[Row]:
    for question in (Question(work, model) for work, models in SIZES.items() for model in models):
        yield from list_rows_of_question(bench, question)
    for ending in "csv", "parquet":
        yield from list_rows_of_reading(bench, ending)


def list_rows_of_question(bench: Bench, q: Question) -> Iterator[Row]:
    """Only the smallest input has a first call within a program, since that is mostly the opening."""
    for n in q.sizes:
        stem = f"{q.work}/{q.model}-{n}"
        yield Row(f"{stem}/command/first", functools.partial(time_command, bench, q, n), {q.peer: functools.partial(time_peer_script, bench, q, n)})
        for interface, timer in ("python", time_python), ("go", time_go):
            for call in ("first", "second") if n == q.sizes[0] else ("second",):
                own, peer = (functools.partial(of, bench, q, n, call == "first") for of in (timer, time_peer))
                yield Row(f"{stem}/{interface}/{call}", own, {q.peer: peer})


def time_later(bench: Bench, call: Callable[[], object]) -> float:
    """The seconds of a call to an open model. A short one may have compiled for its size, and is repeated."""
    seconds = bench.time_once(call)
    return seconds if seconds > LONG_SECONDS else bench.time_repeated(call)


def time_command(bench: Bench, q: Question, n: int) -> float:
    model = open_model(bench, q.model)
    out = "out.csv" if q.model == TABLE else "out.npz"
    if q.work == "sample":
        return bench.time_command("sample", "--run", model.folder, "--samples", n, "--seed", 1, "--checkpoint", "none", "--out", out)
    rows, path = model.pick_input(n, has_gaps=q.has_gaps), bench.scratch / ("rows.csv" if q.model == TABLE else "rows.npy")
    rows.to_csv(path, index=False) if q.model == TABLE else np.save(path, rows)
    return bench.time_command(*COMMANDS[q.work], path, "--run", model.folder, "--out", out)


def time_python(bench: Bench, q: Question, n: int, is_first: bool) -> float:
    first, run = open_in_python(bench, q)
    return first if is_first or first == math.inf else time_later(bench, prepare_in_python(bench, q, n, run))


@functools.lru_cache(1)  # One session runs at a time.
def open_in_python(bench: Bench, q: Question) -> tuple[float, Any]:
    """The seconds of the first call, and the Run that has answered it."""
    import kelvin

    run = kelvin.open(open_model(bench, q.model).folder)  # Its process starts with the first call.
    return bench.time_once(prepare_in_python(bench, q, q.sizes[0], run)), run


def prepare_in_python(bench: Bench, q: Question, n: int, run: Any) -> Callable[[], object]:
    if q.work == "sample":
        return lambda: run.sample(n, seed=1)
    rows = open_model(bench, q.model).pick_input(n, has_gaps=q.has_gaps)
    return functools.partial(getattr(run, "energy" if q.work == "gaps" else q.work), rows)


def time_go(bench: Bench, q: Question, n: int, is_first: bool) -> float:
    return time_all_in_go(bench, q)[0 if is_first else 1 + q.sizes.index(n)]


@functools.cache
def time_all_in_go(bench: Bench, q: Question) -> list[float]:
    model = open_model(bench, q.model)
    np.savez(bench.scratch / "rows.npz", x=model.pick_rows(max(q.sizes), has_gaps=q.has_gaps))
    return run_in_go(bench, 1 + len(q.sizes), q.work, model.folder, "rows.npz", *q.sizes)


def run_in_go(bench: Bench, calls: int, *arguments: object) -> list[float]:
    """The seconds of the calls of ask/main.go; inf from the one on that was over the limit."""
    seconds = [*map(float, run_quietly([build_go_program(bench), bench.limit, *arguments], bench.scratch).split())]
    return seconds + [math.inf] * (calls - len(seconds))


@functools.cache
def build_go_program(bench: Bench) -> pathlib.Path:
    settings = shlex.split((ROOT / "scripts/goflags.txt").read_text(), comments=True)
    run_go("build", *settings, "-ldflags=-w", "-o", bench.scratch / "ask", "./benchmarks/speed/ask")
    return bench.scratch / "ask"


@functools.cache
def time_peer(bench: Bench, q: Question, n: int, is_first: bool) -> float:
    load, rows = prepare_peer(bench, q.peer, q.model), open_model(bench, q.model).pick_rows(n, has_gaps=q.has_gaps)
    if is_first:
        return bench.time_once(lambda: ask_peer(load(), q, rows))
    peer = load()
    return time_later(bench, lambda: ask_peer(peer, q, rows))


def time_peer_script(bench: Bench, q: Question, n: int) -> float:
    return time_import(bench, q.peer) + time_peer(bench, q, n, True)


@functools.cache
def time_import(bench: Bench, peer: str) -> float:
    return bench.time_once(lambda: run_quietly([sys.executable, "-c", f"import {LIBRARIES[peer]}"], bench.scratch))


@functools.cache
def prepare_peer(bench: Bench, peer: str, name: str) -> Callable[[], Any]:
    """Exports or fits a peer, and returns the function that loads it."""
    model = open_model(bench, name)
    if peer == "onnxruntime":
        import onnxruntime

        file, options = bench.scratch / f"{name}.onnx", onnxruntime.SessionOptions()
        options.intra_op_num_threads = 1
        run_quietly([bench.program, "params", "export", "--run", model.folder, "--out", file], bench.scratch)
        return lambda: onnxruntime.InferenceSession(file, options, providers=["CPUExecutionProvider"])
    from sklearn import ensemble, impute, mixture

    if peer == "GaussianMixture":  # Its questions take as long however well it is fitted.
        fitted = mixture.GaussianMixture(COMPONENTS, max_iter=2, reg_covar=1e-3, random_state=0).fit(model.pick_rows(FITTED_ROWS, has_gaps=False).astype(float))
    else:
        fitted = (impute.KNNImputer() if peer == "KNNImputer" else ensemble.IsolationForest(random_state=0)).fit(model.x)
    return functools.partial(pickle.loads, pickle.dumps(fitted))


def ask_peer(peer: Any, q: Question, rows: np.ndarray) -> object:
    if q.peer == "onnxruntime":
        block = 2000  # rows; larger ones leave the cache
        return [peer.run([q.work], {"x": rows[at : at + block]}) for at in range(0, len(rows), block)]
    if q.work == "gaps":
        return [marginalise(peer, row) for row in rows]
    return peer.sample(len(rows)) if q.work == "sample" else peer.transform(rows) if q.work == "fill" else peer.score_samples(rows)


def marginalise(mixture: Any, row: np.ndarray) -> float:
    """The log density of a row's known numbers under a GaussianMixture, which has no such method."""
    known = np.flatnonzero(~np.isnan(row))
    factors = np.linalg.cholesky(mixture.covariances_[:, known[:, None], known])
    z = np.linalg.solve(factors, (row[known] - mixture.means_[:, known])[..., None])
    logs = np.log(mixture.weights_) - np.log(factors.diagonal(0, 1, 2)).sum(1) - (z**2).sum((1, 2)) / 2
    return float(np.logaddexp.reduce(logs)) - len(known) * math.log(2 * math.pi) / 2


def list_rows_of_reading(bench: Bench, ending: str) -> Iterator[Row]:
    """Kelvin makes checked rows of float64, and pyarrow columns in the type of the file. The command also writes their squared lengths.
    Python passes files to the program unread."""
    stem = f"read/{ending}-{TABLE_SHAPE[0]}"
    in_go = functools.cache(lambda: run_in_go(bench, 2, "read", write_table(bench, ending)))
    in_arrow = functools.cache(lambda: time_pyarrow(bench, ending))
    yield Row(f"{stem}/command/first", lambda: bench.time_command("energies", write_table(bench, ending), "--energy", "harmonic"),
              {"pyarrow": lambda: time_import(bench, "pyarrow") + in_arrow()[0]})
    yield Row(f"{stem}/go/first", lambda: in_go()[0], {"pyarrow": lambda: in_arrow()[0]})
    yield Row(f"{stem}/go/second", lambda: in_go()[1], {"pyarrow": lambda: in_arrow()[1]})


@functools.cache
def write_table(bench: Bench, ending: str) -> pathlib.Path:
    """Writes normal numbers of float32 with pyarrow's defaults."""
    import pyarrow.csv
    import pyarrow.parquet

    x, path = np.random.default_rng(0).standard_normal(TABLE_SHAPE[::-1], "float32"), bench.scratch / f"table.{ending}"
    write = pyarrow.csv.write_csv if ending == "csv" else pyarrow.parquet.write_table
    write(pyarrow.table({f"c{j}": column for j, column in enumerate(x)}), path)
    return path


def time_pyarrow(bench: Bench, ending: str) -> list[float]:
    """The seconds of two readings in a process of their own, as in Go: a first one has to get its memory from the system."""
    call = "csv.read_csv(path, csv.ReadOptions(use_threads=False))" if ending == "csv" else "parquet.ParquetFile(path).read(use_threads=False)"
    script = f"""
import sys, time
from pyarrow import csv, parquet
for path in [sys.argv[1]] * 2:
    began = time.process_time()
    {call}
    print(time.process_time() - began)"""
    return [*map(float, run_quietly([sys.executable, "-c", script, write_table(bench, ending)], bench.scratch).split())]
