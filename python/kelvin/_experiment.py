"""Turns the arguments of `train` and `submit` into an experiment's file, with the data and the exported network beside it."""

from __future__ import annotations

import contextlib
import dataclasses
import glob
import itertools
import json
import operator
import os
import pathlib
from collections.abc import Iterator, Mapping
from typing import Any

from . import (
    _comparison,
    _context_data,
    _data,
    _findings,
    _folders,
    _frames,
    _inputs,
    _loaders,
    _models,
    _networks,
    _program,
    _row_weights,
    _terms,
    _warm_start,
    _weights,
)
from ._exporter import run_files
from ._own_model import OwnModel
from ._run import Run


@dataclasses.dataclass
class Experiment:
    """An experiment in a temporary folder."""

    file: str
    flags: list[object]  # that every command needs to read the file
    sections: dict[str, Any]  # as the user gave them, with the loss and the model as dicts of keys
    steps: int | None  # None if the program chooses them
    params: str | None  # the file with the first weights of a warm start
    schema: _frames.Schema  # empty unless the data are a frame
    own: OwnModel | None  # None for a built-in network


@contextlib.contextmanager
def prepare(
    data: Any,
    network: Any,
    model: Any,
    steps: int | None,
    labels: Any,
    read: dict[str, Any] | None,
    warm_start: Any,
    sections: dict[str, Any],
    *,
    context: Any = None,
    weights: Any = None,
    name: str,
    network_name: str = "",
    resumed: str | None = None,
    own_loop: bool = False,
) -> Iterator[Experiment]:
    """Writes the experiment for the arguments of `train`; its files exist until the context ends. resumed is the folder of a run that
    continues, whose schema is kept. own_loop says that the user's library computes the gradients for the weights."""
    if resumed and (disagreement := _comparison.recorded(resumed)):
        _findings.refuse("wrong_energy", f"resume: {resumed} {disagreement}; train anew with another out", sections)
    for keyword, value in sections.items():
        if getattr(value, "ndim", 0) > 0 and keyword != "accept":
            raise TypeError(f"{keyword}: an array, and no argument has this name: give test rows as a file in read={{'test_path': ...}}")
    sections = dict(sections)
    model, sections["model"] = _network_and_keys(model, network)
    if _networks.takes_seed(model):
        model = model(operator.index(sections.get("seed", 0)))
    built_in = model is None
    if "bounds" in sections["model"]:
        sections["model"]["bounds"] = _bound_entries(sections["model"]["bounds"])
    if "periodic" in sections["model"]:
        sections["model"]["periodic"] = _periodic_entries(sections["model"]["periodic"])
    if isinstance(buffer := sections.get("buffer"), Mapping) and buffer.get("file"):
        sections["buffer"] = {**buffer, "file": os.path.abspath(buffer["file"])}  # the experiment is written to another folder
    if callable(sections.get("loss")) or isinstance(sections.get("loss"), Mapping):
        sections["loss"] = _terms.section(sections["loss"], built_in)
    if context is None and "context" in (read or {}) and not _is_label_context(read or {}, labels):
        read = dict(read or {})
        context = read.pop("context")
    repeats = None
    if _loaders.is_loader(data):
        data, labels, context, repeats = _read_loader(data, labels, context, operator.index(sections.get("seed", 0)), resumed)
    if context is not None and labels is None and not built_in and _inputs.are_labels(model, data, context):
        labels, context = context, None
    if context is not None and labels is not None:
        raise TypeError("labels: do not work with a context: make the class a part of it, as a column of a frame or one-hot")
    if weights is not None and context is not None:
        raise TypeError("weights: a conditional model cannot use them: resample the rows by their weights")
    joined = None if context is None else _context_data.join(data, context)
    if joined:
        joined.repeats = repeats
    earlier_run = _earlier_run(warm_start)
    with _folders.Temporary(prefix="kelvin-") as inputs, contextlib.ExitStack() as stack:
        earlier = None if earlier_run is None else stack.enter_context(_weights.in_use(earlier_run, named=True))
        if "loss" in sections:
            sections["loss"] = _with_teacher_in_use(sections["loss"], stack)
        experiment = {"name": name, **({"network": network_name} if network_name else {}), **_findings.for_program(sections)}
        read, own, origin = dict(read or {}), None, None if earlier is None else _warm_start.Origin.read(earlier, earlier_run)
        schema: _frames.Schema = {}
        contexts = None
        if weights is not None and labels is None and _data.is_frame(data) and not _row_weights.needs_arrays(read, resumed):
            data, read["row_weights"] = _row_weights.add_column(data, weights)
            weights = None

        def schema_of(frame: Any) -> _frames.Schema:
            return _frames.load(resumed) or _warm_start.in_earlier_units(_frames.describe(frame), origin)

        if joined:
            experiment["data"], schema = joined.keys(read, inputs, schema_of)
        if not built_in:
            if earlier is not None:
                model = stack.enter_context(_models.as_trained(model, earlier))
            if joined:
                data, contexts = joined.examples(experiment["data"], inputs)
            modelled = _row_weights.select_modelled(data, weights, read)
            if _data.is_frame(modelled) and not joined:
                modelled = _frames.select_numbers(modelled, read)
            own = OwnModel(model, modelled, labels, read, sections, inputs, contexts)
            read |= {"states": "categorical"} if own.inputs.encoding else {}
            read |= {"context": ["labels"]} if own.inputs.by_class else {}
            if warm_start is None and (loaded := _warm_start.origin_of(model)) and loaded.dim == own.inputs.dim:
                origin = loaded
        read |= origin.data_keys(read) if origin else {}
        if joined:
            experiment["data"] = {**read, **experiment["data"]}
        elif _data.is_frame(data) and labels is None and weights is None and not _needs_csv(read, resumed):
            stored, schema = _frames.load(resumed), schema_of(_row_weights.select_modelled(data, None, read))
            default_model = not any(isinstance(keys, dict) and "kind" in keys for keys in (sections["model"], sections.get("loss")))
            experiment["data"] = _frames.training_keys(data, schema, read, inputs, default_model)
            if stored and read.get("categories", ["*"]) == ["*"]:
                experiment["data"].pop("categories", None)  # the run keeps those that were detected when it began
            if not built_in and "categories" not in read:
                experiment["data"].pop("categories", None)  # the model has one input for each column
        else:
            as_table = not built_in and "context" not in read
            experiment["data"] = {**_data.keys(data, labels, inputs, as_table=as_table, repeats=repeats, weights=weights), **read}
        if own:
            inherited = origin.model_keys(sections) if origin and not (own.inputs.field or own.inputs.opaque) else {}
            experiment["model"] = {**own.before_training(own_loop), **inherited, **sections["model"]}
            if isinstance(frozen := experiment["model"].get("frozen"), (list, tuple)):
                experiment["model"]["frozen"] = _models.resolve_frozen(model, frozen)
        if not experiment["model"]:
            del experiment["model"]
        length = experiment["train"] = {**sections.get("train", {}), **({} if steps is None else {"steps": steps})}
        file = os.path.join(inputs, "experiment.yaml")
        _write(experiment, file)
        flags: list[object] = ["--choose-data-keys"] if built_in else []  # the recipe that the same data get on the command line
        is_frame = _data.is_frame(joined.data if joined else data)
        if is_frame and not own_loop and not (resumed and os.path.exists(os.path.join(resumed, "experiment.yaml"))):
            for unused in json.loads(_program.run("probe", file, "--withhold", *flags) or "[]"):
                if unused in schema:
                    schema[unused].values = []
        params = None
        if origin:
            params = os.path.join(earlier, "model.safetensors") if earlier and built_in else origin.write(inputs)
        yield Experiment(file, flags, sections, length.get("steps"), params, schema, own)


def _bound_entries(bounds: Any) -> list[str]:
    """The entries of model.bounds, from a pair (lower, upper) for all columns, a pair for each, or pairs by name; None is no bound."""

    def entry(pair: Any) -> str:
        if isinstance(pair, str):
            return pair
        if not hasattr(pair, "__len__") or len(pair) != 2:
            raise ValueError(f"model.bounds: {bounds!r}, want (lower, upper), such a pair for each column, or a dict of pairs")
        return "..".join("" if end is None else repr(float(end)) for end in pair)

    if isinstance(bounds, Mapping):
        return [f"{name}={entry(pair)}" for name, pair in bounds.items()]
    if bounds is None:
        return []
    several = hasattr(bounds, "__len__") and not isinstance(bounds, str) and all(hasattr(part, "__len__") for part in bounds)
    return [entry(pair) for pair in (bounds if several else [bounds])]


def _periodic_entries(periodic: Any) -> list[str]:
    """The entries of model.periodic, from positions or names as in `sample`, or from True for all coordinates."""
    if periodic is None or isinstance(periodic, bool):
        return ["*"] if periodic else []
    entries = list(periodic) if hasattr(periodic, "__iter__") and not isinstance(periodic, str) else None
    if entries is None or any(isinstance(entry, bool) or not (isinstance(entry, str) or hasattr(entry, "__index__")) for entry in entries):
        raise ValueError(f"model.periodic: {periodic!r}, want True for all coordinates, or a list of their positions from 0 or their names")
    return [entry if isinstance(entry, str) else str(operator.index(entry)) for entry in entries]


def _is_label_context(read: Mapping[str, Any], labels: Any) -> bool:
    """Reports whether read={"context": "labels"} asks for the class as the context."""
    context = read["context"]
    return labels is not None and isinstance(context, (str, list)) and context in ("labels", ["labels"])


def _read_loader(loader: Any, labels: Any, context: Any, seed: int, resumed: str | None) -> tuple[Any, Any, Any, Any]:
    """The rows, labels and contexts of a training on a loader, and how often each row is trained on; None if all are once."""
    began = resumed is not None and os.path.exists(os.path.join(resumed, "experiment.yaml"))
    if began and not run_files.setting(str(resumed), "data", "repeats"):  # earlier versions copied the rows
        rows, classes = _loaders.read(loader, seed)
        return rows, classes if labels is None else labels, context, None
    rows, classes, repeats = _loaders.read_once(loader, seed)
    if repeats is not None and (_data.is_frame(context) or hasattr(context, "to_frame")):
        raise TypeError("context: a data frame, beside which the weights of the loader's sampler would be lost: give it as an array")
    if repeats is not None:
        labels, context = _loaders.once_each(labels, repeats), _loaders.once_each(context, repeats)
    return rows, classes if labels is None else labels, context, repeats


def _with_teacher_in_use(loss: Any, stack: contextlib.ExitStack) -> Any:
    """The section `loss`, in which a run that is the teacher of a coupling has its present weights until the stack is closed."""
    coupling = loss.get("coupling") if isinstance(loss, Mapping) else None
    if not isinstance(coupling, Mapping) or not os.path.isdir(coupling.get("teacher", "")):
        return loss
    return {**loss, "coupling": {**coupling, "teacher": stack.enter_context(_weights.in_use(coupling["teacher"]))}}


def _network_and_keys(model: Any, network: Any) -> tuple[Any, dict[str, Any]]:
    """The user's own network or None, and the keys of the section `model`, from the two arguments of `train` that may have them."""
    given = [argument for argument in (network, model) if argument is not None]
    networks = [argument for argument in given if not isinstance(argument, dict)]
    if len(networks) > 1:
        raise TypeError(f"model: a {type(model).__name__} beside another network, want a dict with keys of the section `model`")
    keys = {key: value for argument in given if isinstance(argument, dict) for key, value in argument.items()}
    return next(iter(networks), None), keys


def _earlier_run(warm_start: Any) -> str | None:
    """The folder of the run that the argument warm_start names."""
    if warm_start is None or warm_start is False:
        return None
    if not isinstance(warm_start, Run) and not _data.is_path(warm_start):
        raise TypeError(f"warm_start: {warm_start!r}, want a Run, its folder, or False")
    folder = (warm_start if isinstance(warm_start, Run) else Run(warm_start)).folder
    if not os.path.exists(os.path.join(folder, "model.safetensors")):
        raise FileNotFoundError(f"warm_start: {folder} has no model.safetensors, want a finished run: resume it first")
    return folder


def _needs_csv(read: dict[str, Any], resumed: str | None) -> bool:
    """Reports whether a frame must be written as CSV, as in earlier versions: for keys of that format, and for runs that began so."""
    began_so = resumed is not None and not _frames.load(resumed) and bool(glob.glob(os.path.join(glob.escape(resumed), "data", "*.csv")))
    return began_so or not read.keys().isdisjoint(("dataset", "separator", "decimal", "encoding", "header", "skip"))


def _write(experiment: dict[str, Any], file: str) -> None:
    with open(file, "w", encoding="utf-8") as f:
        json.dump(experiment, f, indent=1, default=plain)  # JSON is YAML


def plain(value: Any) -> Any:
    """Converts numbers and arrays of NumPy for JSON."""
    if hasattr(value, "tolist"):
        return value.tolist()
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    raise TypeError(f"a setting of type {type(value).__name__}: want numbers, words, lists and dicts")


def read_name(run: str | None) -> str | None:
    """The name with which the run in a folder began, which a copy of the folder keeps; None if there is no such run."""
    try:
        return None if run is None else str(json.loads(pathlib.Path(run, "run.json").read_bytes())["name"])
    except (OSError, ValueError, KeyError):  # the program starts a run, or says what is wrong with this one
        return None


def new_folder(parent: str, name: str) -> str:
    return next(path for n in itertools.count(1) if not os.path.exists(path := os.path.join(parent, f"{name}-{n}")))


def is_free(folder: str) -> bool:
    """Reports whether a folder is new or empty."""
    return not os.path.lexists(folder) or os.path.isdir(folder) and not os.listdir(folder)


def check_free(folder: str) -> None:
    if not is_free(folder):
        raise FileExistsError(f"out: {folder} is in use, want a new or empty folder")
