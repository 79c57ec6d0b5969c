"""Submits a training to a cluster, and finds it again."""

from __future__ import annotations

import hashlib
import json
import operator
import os
import re
import secrets
import sys
from collections.abc import Sequence
from typing import Any, Literal

from . import _callback, _data, _experiment, _findings, _program
from ._connection import Connection
from ._job import Job, metadata_flags
from ._run import Run

_LONGEST_NAME = 63
_OUT_LABEL = "out"  # of a job whose name is made of its folder, with the mark of that folder


def submit(
    data: Any,
    network: Any = None,
    *,
    context: Any = None,
    model: Any = None,
    steps: int | None = None,
    out: str | os.PathLike[str] | None = None,
    labels: Any = None,
    weights: Any = None,
    read: dict[str, Any] | None = None,
    resume: bool = False,
    warm_start: Run | str | os.PathLike[str] | Literal[False] | None = None,
    replicas: int | None = None,
    callback: _callback.Callback | None = None,
    progress: bool = True,
    name: str | None = None,
    server: str | Sequence[str] | None = None,
    cluster: str | None = None,
    token: str | None = None,
    token_file: str | os.PathLike[str] | None = None,
    ca: str | os.PathLike[str] | None = None,
    min_replicas: int = 1,
    priority: int = 0,
    time_limit: float | None = None,
    upload: bool = True,
    **sections: Any,
) -> Job:
    """Starts a training on a cluster, and returns its Job at once. `job.wait()` returns the Run that `kelvin.train` would.

    It takes the arguments of `kelvin.train`. These differ:

    out: the folder into which `wait` downloads the run, new or empty; by default runs/NAME.
    resume: if the cluster has a job of this name, return it, and continue it if it is paused, failed or cancelled. Other data or
        another network are a ValueError. It keeps its settings, and a KelvinWarning names those that differ. If the name is made of out, and
        belongs to a different training with another out, a new job is submitted under a longer name.
    replicas: the most that the job takes, which chooses its shards as in `kelvin.train`; by default one for each shard.
    callback: gets the metrics while you `wait`, and the training does not wait for it. If it returns True or raises StopIteration, the job
        is cancelled, and its last checkpoint is evaluated on this machine.

    And these are new:

    name: unique on the cluster, for `kelvin.attach` and the command line. By default it is made of out, or else is model-… with random digits.
    server: the URL of a coordinator, or a list of all. cluster: in its place, the name of a context of `kelvin ctx set`. By default the
        variable KELVIN_SERVER, else the current context.
    token, token_file: by default the variable KELVIN_TOKEN, else the token of the context. ca: a file with the authorities to trust.
    min_replicas: the number that it waits for before it starts. priority: higher ones start first.
    time_limit: seconds of work after which it is cancelled.
    upload: False lets the replicas read data that are given as paths from a shared file system, at the same paths.
    """
    _callback.check(callback)
    connection = Connection.to(server, cluster, token, token_file, ca)
    if not upload and not _data.is_files(data):
        raise ValueError(f"upload: False with a {type(data).__name__}, want the data as the path of files that the replicas can read")
    if resume and name is None and out is None:
        raise ValueError("resume: needs the job's name: give name or out")
    folder = None if out is None else os.path.abspath(out)
    mark = _mark_of(folder) if name is None and folder else None
    name = _checked(name) if name is not None else _name_for(out)
    job = None
    if resume:
        if mark and (job := _find(_longer_name(name, mark), connection, folder, callback, progress)):
            name = job.name
        job = job or _find(name, connection, folder, callback, progress)
    if job is None and folder is not None:
        _experiment.check_free(folder)
    prepared = _experiment.prepare(
        data, network, model, steps, labels, read, warm_start, sections, context=context, weights=weights, name=name
    )
    with prepared as experiment:
        flags = [*experiment.flags, *([] if experiment.params is None else ["--params", experiment.params])]
        if job:
            found = json.loads(connection.run("submit", experiment.file, *flags, "--compare-with", name))
            if not (mark and folder and _is_of_another_folder(job, mark, folder, found)):
                return _resumed(job, connection, found, experiment.steps, time_limit)
            _experiment.check_free(folder)
            name = _longer_name(name, mark)
            flags += ["--name", name]
            _findings.warn("other_job", f"job {job.name} is another training: {_describe(found)}; this one is submitted as job {name}")
        flags += [*metadata_flags(experiment), f"--min-replicas={min_replicas}", f"--priority={priority}"]
        flags += [] if mark is None else [f"--label={_OUT_LABEL}={mark}"]
        flags += [] if replicas is None else ["--replicas", operator.index(replicas)]
        flags += [] if time_limit is None else [f"--time-limit={time_limit:.3f}s"]
        flags += [] if upload else ["--dir", os.getcwd()]
        connection.run("submit", experiment.file, *flags, events=_print_note if progress else lambda event: None)  # warnings are events
    return Job(name, connection, folder, experiment.own, callback, progress)


def attach(
    name: str,
    *,
    out: str | os.PathLike[str] | None = None,
    callback: _callback.Callback | None = None,
    progress: bool = True,
    server: str | Sequence[str] | None = None,
    cluster: str | None = None,
    token: str | None = None,
    token_file: str | os.PathLike[str] | None = None,
    ca: str | os.PathLike[str] | None = None,
) -> Job:
    """The Job of a training that any process, or the command line, has submitted. `kelvin.submit` describes the arguments.

    Only the Job that `submit` returned knows your own network, and compares it with Kelvin's energies at the trained weights too.
    """
    _callback.check(callback)
    connection = Connection.to(server, cluster, token, token_file, ca)
    return Job(_checked(name), connection, None if out is None else os.path.abspath(out), None, callback, progress)


def _print_note(event: _program.Event) -> None:
    """Shows what the model is beside the user's network, as `kelvin.train` does."""
    if event.get("prominent"):
        print(_program.make_printable(f"note: {event['text']}"), file=sys.stderr)


def _find(name: str, connection: Connection, folder: str | None, callback: _callback.Callback | None, progress: bool) -> Job | None:
    """The job of a name; None if the cluster has none."""
    try:
        return Job(name, connection, folder, None, callback, progress)
    except _program.KelvinError as error:
        if error.code != "not_found":
            raise
        return None


def _is_of_another_folder(job: Job, mark: str, folder: str, differences: dict[str, Any]) -> bool:
    """Reports whether a job is another training, whose name merely comes from the same last part of a path. differences are those of
    `coordinator submit --compare-with`."""
    earlier = job.status.details.get("labels", {}).get(_OUT_LABEL)
    if earlier == mark or job._holds_result(folder):
        return False
    # A job without the label may have this folder, and earlier versions continued it with its own settings.
    return bool(differences["data"] or differences["network"] or earlier and differences["settings"])


def _resumed(job: Job, connection: Connection, differences: dict[str, Any], steps: int | None, time_limit: float | None) -> Job:
    """Continues a job, unless this call has other data or another network, and warns of the settings that it does not take."""
    status, name = job.status, job.name
    if differences["data"] or differences["network"]:
        raise ValueError(
            f"resume: job {name} is another training: {_describe(differences)}; give another name, or use kelvin.attach({name!r})"
        )
    is_shortened = "\n  cooldown:" in status.details.get("yaml", "")  # by train.max_time
    if steps is not None and steps != status.steps and not is_shortened:
        raise ValueError(
            f"steps: {steps}, but job {name} has {status.steps}: to train longer, use `kelvin resume {name} --set train.steps={steps}`"
        )
    if text := _describe(differences):
        _findings.warn(
            "other_settings",
            f"resume: job {name} keeps what it began with, and ignores this call: {text}; to train on these, give another name",
        )
    elif differences["order"]:
        _findings.warn(
            "column_order",
            f"resume: the columns of the data are in another order than in job {name}; arrays of its model keep the job's order",
        )
    if status.phase == "cancelled":
        _resume_cancelled(name, connection, time_limit)
    elif status.details["desired"] == "pause" and not status.done or status.phase == "failed":
        connection.run("resume", name)
    return job


def _resume_cancelled(name: str, connection: Connection, time_limit: float | None) -> None:
    """Continues a cancelled job, with a new time limit if there is one. If the coordinators refuse that, the job can still be exported."""
    try:
        if time_limit is not None:
            connection.run("scale", name, f"--time-limit={time_limit:.3f}s")
        connection.run("resume", name)
    except _program.KelvinError as error:
        if error.code != "conflict":
            raise
        _findings.warn("cancelled_job", f"resume: job {name} stays cancelled: {error}")


def _describe(differences: dict[str, Any]) -> str:
    subjects = {"data": "the data differ", "network": "the network differs", "settings": "the settings differ"}
    if differences["data"] or differences["network"]:  # many settings follow from these
        del subjects["settings"]
    return "; ".join(f"{subject} ({differences[key]})" for key, subject in subjects.items() if differences[key])


def _mark_of(folder: str) -> str:
    """Digits that tell folders with the same last part apart."""
    return hashlib.sha256(os.fsencode(folder)).hexdigest()[:8]


def _longer_name(name: str, mark: str) -> str:
    return f"{name[: _LONGEST_NAME - len(mark) - 1].rstrip('-')}-{mark}"


def _checked(name: str) -> str:
    """The name of one job: commands would take others for patterns or flags."""
    if not isinstance(name, str) or not re.fullmatch(r"[A-Za-z0-9_][A-Za-z0-9_.-]*", name):
        raise ValueError(f"name: {name!r}, want letters, digits, dots, dashes and underscores, and no dot or dash at the start")
    return name


def _name_for(out: str | os.PathLike[str] | None) -> str:
    """A name that the coordinators accept, which resembles that of a folder."""
    words = re.findall(r"[a-z0-9]+", "" if out is None else os.path.basename(os.path.abspath(out)).lower())
    return "-".join(words)[:_LONGEST_NAME].rstrip("-") or f"model-{secrets.token_hex(3)}"
