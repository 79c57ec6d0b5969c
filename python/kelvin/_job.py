"""An experiment on a cluster: its progress, and the Run at its end."""

from __future__ import annotations

import contextlib
import dataclasses
import json
import math
import operator
import os
import pathlib
import shutil
import time
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _callback, _checks, _comparison, _experiment, _findings, _frames, _program
from ._connection import Connection
from ._own_model import OwnModel
from ._progress import Progress
from ._run import Run, curves

_FINAL = ("completed", "cancelled", "failed", "inconsistent", "degraded")
_UID_FILE = "job.txt"  # in the folder of a job's result, written last
_SHORTEST_POLL, _LONGEST_POLL = 1.0, 10.0  # seconds between two updates of the progress; the end is noticed at once
_OUTAGE = 120.0  # seconds for which `wait` goes on without a leader


@dataclasses.dataclass(frozen=True)
class Status:
    """The state of a Job at one moment."""

    phase: str  # queued, waiting, running, paused; at the end completed, cancelled, failed, inconsistent or degraded
    step: int
    steps: int
    replicas: int  # that work for it
    message: str  # why it is in this phase, or ""
    details: dict[str, Any] = dataclasses.field(repr=False)  # all of `coordinator get experiment NAME -o json`

    @property
    def done(self) -> bool:
        """Whether the job has ended, well or not."""
        return self.phase in _FINAL

    @property
    def evaluating(self) -> bool:
        """Whether the training has ended and the replicas evaluate the model. The phase is still running then."""
        return self.phase == "running" and self.details.get("evaluation", {}).get("state") == "running"


class Job:
    """An experiment on a cluster, from `kelvin.submit` or `kelvin.attach`. It goes on when this process ends."""

    def __init__(
        self,
        name: str,
        connection: Connection,
        out: str | None = None,
        own: OwnModel | None = None,
        callback: _callback.Callback | None = None,
        progress: bool = True,
    ):
        self.name = name
        self._connection, self._out, self._own, self._callback, self._progress = connection, out, own, callback, progress
        self._reported = -1  # the last step that the callback has got
        self._stopped = False  # by the callback
        self._uid = self._experiment()["uid"]

    def __getstate__(self) -> dict[str, Any]:
        """A pickle is like the result of `kelvin.attach`: it has no network, callback or token."""
        return {**self.__dict__, "_own": None, "_callback": None}

    def __repr__(self) -> str:
        return f"Job({self.name!r})"

    def _experiment(self, *flags: object) -> dict[str, Any]:
        return dict(json.loads(self._connection.run("get", "experiment", self.name, "-o", "json", *flags)))

    def _status(self, *flags: object) -> Status:
        found = self._experiment(*flags)
        if found["uid"] != self._uid:
            raise _program.KelvinError(f"job {self.name} was deleted, and another has its name: use kelvin.attach for that", "not_found", 3)
        return Status(found["phase"], found["step"], found["steps"], found["live_replicas"], found.get("message", ""), found)

    @property
    def status(self) -> Status:
        """The phase, the step and the number of replicas, as the coordinators have them now."""
        return self._status()

    @property
    def metrics(self) -> dict[str, np.ndarray]:
        """Curves of the training so far, like `Run.metrics`."""
        self._status()
        return curves(self._records(-1))

    def _records(self, after: int, *flags: object) -> list[dict[str, Any]]:
        lines = self._connection.run("logs", self.name, f"--from={after}", "-o", "json", *flags).splitlines()
        return [record for record in map(json.loads, lines) if "reason" not in record]  # events have a reason

    def cancel(self) -> None:
        """Ends the job after a last checkpoint, which `export` downloads, and returns when it has ended. `resume` continues it."""
        if self._status().done:
            return
        try:
            self._connection.run("cancel", self.name, "--wait")
        except _program.KelvinError:
            if not self._status().done:  # else it has ended in another way meanwhile
                raise

    def pause(self) -> None:
        """Saves a checkpoint and frees the replicas, and returns when the job is paused. `resume` continues it with the same results."""
        self._status()
        self._connection.run("pause", self.name, "--wait")

    def resume(self, *, steps: int | None = None, **sections: Mapping[str, Any]) -> None:
        """Continues a job that is paused, cancelled or failed from its last checkpoint, and a completed one with other settings.

        steps and sections are as in `kelvin.train`: job.resume(steps=6000, optimizer={"lr": 1e-3}). A setting that cannot change during a
        training, such as the size of the network, raises KelvinError and leaves the job as it is.
        """
        changes = {} if steps is None else {"train.steps": steps}
        for section, keys in sections.items():
            changes |= {f"{section}.{key}": value for key, value in keys.items()} if isinstance(keys, Mapping) else {section: keys}
        self._status()
        flags = [f"--set={key}={json.dumps(value, default=_experiment.plain)}" for key, value in changes.items()]
        self._connection.run("resume", self.name, *flags)
        self._stopped = False

    def scale(self, replicas: int) -> None:
        """Sets the most replicas that the job takes, up to its number of shards; 0 is one for each. Its results do not change."""
        self._status()
        self._connection.run("scale", self.name, f"--replicas={operator.index(replicas)}")

    def wait(self, timeout: float | None = None) -> Run:
        """Waits until the job is completed, downloads it and returns its Run, with the warnings of `kelvin.train`.

        timeout: seconds after which TimeoutError is raised. That, an interrupt and an exception of the callback end only the waiting.
        It raises KelvinError if the job fails, is cancelled or is held, or if the coordinators have no leader for two minutes.
        """
        if timeout is not None and not timeout >= 0:
            raise ValueError(f"timeout: {timeout}, want 0 or more seconds, or None")
        with Progress(None, show=self._progress, interrupted="no longer waiting; the job goes on") as shown:
            status = self._follow(math.inf if timeout is None else timeout, shown)
            if status.phase != "completed" and not (self._stopped and status.phase == "cancelled"):
                why = f": {status.message}" if status.message else ""
                way_out = "job.export(folder) downloads its last checkpoint" if status.details["last_cut"] else "it has no checkpoint"
                raise _program.KelvinError(f"job {self.name} is {status.phase}{why}; {way_out}", status.phase)
            shown({"event": "phase", "phase": "downloading"})
            folder = self._folder(status.step)
            if self._holds_step(folder, status.step):
                return Run(folder)
            run = self._download(folder, finish=True)
        if os.path.exists(run._path("evaluation.json")):
            _checks.training(run._checked_evaluation()[0], ())
        else:
            _findings.warn(
                "no_evaluation", f"{folder}: the job has no evaluation, and none could be made here: run.evaluate(save=True) says why"
            )
        return run

    def _follow(self, timeout: float, shown: Progress) -> Status:
        """Shows the progress and feeds the callback until the job has ended."""
        began = time.monotonic()
        while True:
            left = timeout - (time.monotonic() - began)
            patience = f"--patience={min(_OUTAGE, max(left, _LONGEST_POLL)):.3f}s"
            status = self._status(patience)
            doing = "evaluating" if status.evaluating else status.message or status.phase
            text = f"step {status.step}/{status.steps}  {doing}"
            if (loss := status.details.get("loss")) is not None:
                text += f"  loss {loss:.4f}"
            running = status.phase == "running" and not status.evaluating
            shown({"event": "progress", "text": text, "step": status.step, "steps": status.steps, "bar": running})
            if self._callback and not self._stopped and self._asks_to_stop(self._callback, patience) and not status.done:
                self._stopped = True
                self.cancel()
                continue
            if status.done:
                return status
            if status.details.get("held"):  # only a user can continue it
                raise _program.KelvinError(f"job {self.name} is {status.message}", "held")
            if left <= 0:
                raise TimeoutError(f"job {self.name} is {status.phase} after {timeout:g} s, at step {status.step} of {status.steps}")
            pause = min(max((time.monotonic() - began) / 10, _SHORTEST_POLL), _LONGEST_POLL, max(left, 0.001))
            with contextlib.suppress(_program.KelvinError):  # the next status says what has happened
                self._connection.run("wait", self.name, f"--timeout={pause:.3f}s")

    def _asks_to_stop(self, callback: _callback.Callback, *flags: object) -> bool:
        """Gives the callback the records that it has not had."""
        for record in self._records(self._reported, *flags):
            self._reported = record["step"]
            if _callback.stops(callback, record):
                return True
        return False

    def _holds_result(self, folder: str) -> bool:
        marker = pathlib.Path(folder, _UID_FILE)
        return marker.is_file() and marker.read_text(encoding="utf-8").strip() == self._uid

    def _holds_step(self, folder: str, step: int) -> bool:
        """Whether a folder has this job's result of a step. A job that has been extended has had an earlier result too."""
        return self._holds_result(folder) and json.loads(pathlib.Path(folder, "run.json").read_bytes())["steps"] >= step

    def _folder(self, step: int) -> str:
        """The folder for the result of a step: out, or runs/NAME. It gets a number if an earlier result or another run is there."""
        if self._out is not None and not self._holds_result(self._out):
            return self._out
        first = self._out or os.path.join("runs", self.name)
        folder, number = first, 1
        while not (_experiment.is_free(folder) or self._holds_step(folder, step)):
            number += 1
            folder = f"{first}-{number}"
        if self._out not in (None, folder):
            _findings.warn(
                "other_folder",
                f"{self._out} has the result from before job {self.name} was extended, so that of step {step} is in {folder}",
            )
        return folder

    def export(self, out: str | os.PathLike[str]) -> Run:
        """Downloads the last checkpoint into a new folder, also of a job that runs or was cancelled. Only a completed job has an evaluation."""
        self._status()
        return self._download(os.fspath(out), finish=False)

    def _download(self, folder: str, finish: bool) -> Run:
        """Makes the folder of a run, or leaves nothing. With finish it is the job's result."""
        _experiment.check_free(folder)
        existed = os.path.isdir(folder)
        try:
            self._connection.run("export", self.name, f"--out={folder}", events=lambda event: None)  # warnings are events
            run = Run(folder)
            if finish and self._stopped and not os.path.exists(run._path("evaluation.json")):
                run.evaluate(save=True)
            _restore_metadata(folder)
            if self._own:
                self._own.after_training(folder)
            if finish:
                pathlib.Path(folder, _UID_FILE).write_text(self._uid + "\n", encoding="utf-8")
        except BaseException:
            shutil.rmtree(folder, ignore_errors=True)
            if existed:
                os.makedirs(folder, exist_ok=True)
            raise
        return run


def metadata_flags(experiment: _experiment.Experiment) -> list[object]:
    """Writes what `train` would store in the run's folder itself, and returns the flags that send it along with an experiment."""
    frame = {name: dataclasses.asdict(column) for name, column in experiment.schema.items()}
    disagreement = experiment.own.disagreement if experiment.own else ""
    if not frame and not disagreement:
        return []
    path = pathlib.Path(experiment.file).with_name("metadata.json")
    path.write_text(json.dumps({"kelvin": {"frame": frame, "disagreement": disagreement}}), encoding="utf-8")
    return ["--set", f"train.metadata={path.name}"]


def _restore_metadata(folder: str) -> None:
    """Stores what `metadata_flags` has sent where a Run looks for it. The metadata of other programs are left alone."""
    for path in pathlib.Path(folder).glob("metadata-*.json"):
        try:
            ours = json.loads(path.read_bytes())["kelvin"]
        except (ValueError, KeyError, TypeError):
            continue
        if ours["frame"]:
            _frames.save({name: _frames.Column(**fields) for name, fields in ours["frame"].items()}, folder)
        _comparison.record(folder, ours["disagreement"])
