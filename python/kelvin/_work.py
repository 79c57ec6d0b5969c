"""Training and sampling: passes the inputs to the program and returns its results."""

from __future__ import annotations

import itertools
import json
import math
import os
import tempfile
from typing import Any

import numpy as np

from . import _checks, _data, _models, _program
from ._progress import Progress
from ._run import Run, read_samples
from ._samples import Samples

_CHAINS, _SCANS = 64, 2500  # ladders in parallel, and the scans that they measure, as in `coordinator sample`


def train(
    data: Any,
    model: Any = None,
    *,
    steps: int | None = None,
    out: str | os.PathLike[str] | None = None,
    labels: Any = None,
    read: dict[str, Any] | None = None,
    resume: bool = False,
    progress: bool = True,
    **sections: Any,
) -> Run:
    """Trains a model on the data and returns its Run.

    data: rows [n, ...] of NumPy, PyTorch, JAX, pandas or polars, or the path of a file or a folder.
    model: None for Kelvin's own network, a torch.nn.Module, or (f, params) of JAX with f(params, x) -> [n]; a dict has keys of the section
        `model`, such as {"hidden": [128, 128]}. With tempering={"path": "noise"}, your model takes (x, sigma), with sigma [n].
    steps: training steps, 3000 unless the section `train` says otherwise. On the path noise, the default for images, they follow from the data.
    out: the run's folder; by default a new one in runs/. A folder that contains a run is refused unless resume is true.
    labels: a class for each row, for models with labels.
    read: keys of the section `data`, such as {"categories": ["*"]} to model the columns of words of a table too.
    sections: the other sections of an experiment, with the keys of the reference: tempering={"rungs": 8}, optimizer={"lr": 1e-3}, seed=7.

    An interrupt, such as a notebook's stop button, saves the state; the same call with resume=True continues from there.

    There is a KelvinWarning if the chains do not mix, if the model is no better than a simple estimate, or if the network was discarded.
    """
    folder = os.fspath(out) if out is not None else _new_folder("runs", "model")
    with tempfile.TemporaryDirectory(prefix="kelvin-") as inputs:  # the run keeps copies of these files
        experiment = {"name": os.path.basename(os.path.abspath(folder)), **sections}
        experiment["data"] = {**_data.keys(data, labels, inputs), **(read or {})}
        if isinstance(model, dict):
            experiment["model"] = {**model, **sections.get("model", {})}
        elif model is not None:
            noise = sections.get("tempering", {}).get("path") == "noise"
            experiment["model"] = {**_models.export(model, _example(data), inputs, noise), **sections.get("model", {})}
        length = experiment["train"] = {**sections.get("train", {}), **({} if steps is None else {"steps": steps})}
        file = os.path.join(inputs, "experiment.yaml")
        if "steps" not in length and not _has_own_length(experiment, data, file):
            length["steps"] = 3000
        _write(experiment, file)
        # A run keeps the settings with which it began; only the number of steps may change.
        going_on = ["--resume", *(["--set", f"train.steps={length['steps']}"] if "steps" in length else [])] if resume else []
        warned: set[str] = set()
        with Progress(folder, show=progress) as shown:

            def hear(event: dict[str, Any]) -> None:
                if event.get("event") == "note" and event.get("level") == "warning":
                    warned.add(event.get("code", ""))
                shown(event)

            _program.run("train", file, "--out", folder, "--keep-data", *going_on, events=hear)
    run = Run(folder)
    _checks.training(run.evaluation, warned)
    return run


def _write(experiment: dict[str, Any], file: str) -> None:
    with open(file, "w", encoding="utf-8") as f:
        json.dump(experiment, f, indent=1, default=_plain)  # JSON is YAML


def _has_own_length(experiment: dict[str, Any], data: Any, file: str) -> bool:
    """Reports whether an experiment is on the path noise, which needs no train.steps. For data that may be images, the program decides."""
    if "path" in experiment.get("tempering", {}):
        return bool(experiment["tempering"]["path"] == "noise")
    if not _data.is_path(data) and np.prod(np.shape(data)[1:]) < 64:
        return False
    _write(experiment, file)
    try:
        _program.run("config", "validate", file)
    except _program.KelvinError:  # the training reports other faults than the missing steps
        return False
    return True


def _plain(value: Any) -> Any:
    """Converts numbers and arrays of NumPy for JSON."""
    if hasattr(value, "tolist"):
        return value.tolist()
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    raise TypeError(f"a setting of type {type(value).__name__}: want numbers, words, lists and dicts")


def _example(data: Any) -> np.ndarray:
    """Two rows, which the export of a model needs."""
    if _data.is_path(data):
        raise TypeError("a model of your own needs the data as an array: the shape of a state is not known from a path")
    return np.asarray(_data.array(data)[:2], "float32")


def _new_folder(parent: str, name: str) -> str:
    return next(path for n in itertools.count(1) if not os.path.exists(path := os.path.join(parent, f"{name}-{n}")))


def sample(
    energy: Any,
    dim: int | tuple[int, ...],
    n: int = 1000,
    *,
    scale: float | None = None,
    beta: float = 1.0,
    seed: int = 1,
    scans: int | None = None,
    progress: bool = True,
    **sections: Any,
) -> Samples:
    """Draws n states from the density exp(-energy) / Z by parallel tempering.

    energy: a function in torch or jax.numpy that takes states [batch, dim] and returns [batch], a torch.nn.Module, or (f, params) of JAX.
    scale: a width around 0 that includes all modes, where the ladder begins; by default it is found automatically.
    scans: the number of scans to measure at least, 2500 by default.
    sections: `tempering` and `sampler` with the keys of their reference, such as tempering={"rungs": 12}, sampler={"kind": "hmc"}.

    The result is an array with energies, log_z and a verdict in words, see Samples. Unless the verdict is "mixes", there is a
    KelvinWarning.
    """
    shape = (dim,) if isinstance(dim, int) else tuple(dim)
    if unknown := set(sections) - {"tempering", "sampler"}:
        raise TypeError(f"{', '.join(sorted(unknown))}: no section of sampling, want tempering or sampler")
    tempering, sampler = dict(sections.get("tempering", {})), dict(sections.get("sampler", {}))
    flags: list[object] = ["--samples", n, "--beta", beta, "--seed", seed, "--dim", int(np.prod(shape))]
    if scale is not None:
        flags += ["--reference-std", scale]
    if scans is not None:
        if scans < 1:
            raise ValueError(f"scans: {scans}, want at least 1")
        # The program ends when it has n rows, whatever --scans says: so the gap between the rows of a chain sets the length.
        chains = tempering.pop("chains", _CHAINS)
        flags += ["--chains", chains, "--gap", math.ceil(scans / max(1, math.ceil(n / max(1, chains))))]
    for key, flag in (("kind", "--sampler"), ("steps", "--steps"), ("step_size", "--step-size")):
        if key in sampler:
            flags += [flag, json.dumps(sampler.pop(key), default=_plain).strip('"')]
    if "rungs" in tempering:
        flags += ["--rungs", tempering.pop("rungs")]
    for key, value in tempering.items():
        flags += ["--tempering", f"{key}={json.dumps(value, default=_plain)}"]
    for key, value in sampler.items():
        flags += ["--set", f"sampler.{key}={json.dumps(value, default=_plain)}"]
    with tempfile.TemporaryDirectory() as folder, Progress(None, show=progress) as shown:
        example = np.random.default_rng(0).normal(0, scale or 1.0, (2, *shape)).astype("float32")
        keys = _models.export(energy, example, folder)
        weights = ["--params", keys["params"]] if "params" in keys else []
        out, found = os.path.join(folder, "samples.npz"), dict[str, Any]()

        def hear(event: dict[str, Any]) -> None:
            if event.get("event") == "samples":
                found.update(event)
            shown(event)

        _program.run("sample", "--model", keys["path"], *weights, *flags, "--trajectory", "--out", out, events=hear)
        samples = read_samples(out, found, shape)
    said = " ".join([found.get("verdict") or "", *found.get("warnings", [])])
    _checks.sampling(found, longer="" if "--scans" in said else f"use scans={4 * (scans or _SCANS)}")
    return samples
