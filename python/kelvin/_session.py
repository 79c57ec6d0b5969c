"""The process that keeps a model between questions, and the pipe through which rows go to it and arrays come back."""

from __future__ import annotations

import contextlib
import dataclasses
import io
import json
import os
import subprocess
import tempfile
import threading
import weakref
from collections.abc import Callable
from typing import Any

import numpy as np

from . import _program

Arrays = dict[str, np.ndarray]


@dataclasses.dataclass(frozen=True)
class Sent:
    """A file that goes through the pipe. The ending of its name says its format, and messages of the program call it by the name."""

    name: str
    content: bytes | memoryview

    @classmethod
    def of_array(cls, name: str, x: np.ndarray) -> Sent:
        buffer = io.BytesIO()
        np.save(buffer, x)
        return cls(f"{name}.npy", buffer.getbuffer())

    def save(self, folder: str) -> str:
        """Writes it into a folder, for a command, and returns its path."""
        path = os.path.join(folder, self.name)
        with open(path, "wb") as file:
            file.write(self.content)
        return path


class Session:
    """A process that keeps one model on the device and answers by `coordinator session`. It ends with this object, or by `close`.

    A call that is interrupted ends the process too, since the next one would get the rest of its answer; `alive` is then false.
    """

    def __init__(self, *model: object):
        self._errors = tempfile.TemporaryFile()
        self._process = _program.start("session", *model, stdout=subprocess.PIPE, stderr=self._errors)
        self._lock = threading.RLock()
        self._is_in_step = True
        self.close = weakref.finalize(self, _program.end, self._process, self._errors)
        self.ready = self._exchange([])[0]  # describes the model

    def ask(self, call: str, **fields: Any) -> tuple[_program.Event, Arrays]:
        """Returns the JSON and the arrays of a command. The fields are its flags with _ in place of -; for a file they may be a Sent."""
        parts: list[bytes | memoryview] = []
        for key, value in fields.items():
            if isinstance(value, Sent):
                parts += [f"@{value.name} {len(value.content)}\n".encode(), value.content]
                fields[key] = value.name
        answer, arrays = self._exchange([*parts, json.dumps({"call": call, "out": "-", **fields}).encode() + b"\n"])
        if fault := answer.get("error"):
            raise _program.refusal(fault)
        return answer["result"], arrays

    def _exchange(self, parts: list[bytes | memoryview]) -> tuple[_program.Event, Arrays]:
        assert self._process.stdin and self._process.stdout
        with self._lock:
            if not self._is_in_step:  # as for a call from a signal handler
                raise _program.KelvinError("an earlier call to this model has not ended: ask again")
            try:
                self._is_in_step = False
                with contextlib.suppress(OSError):  # the process has ended, and its last output says why
                    self._process.stdin.writelines(parts)
                    self._process.stdin.flush()
                line = self._process.stdout.readline()
                if not line.endswith(b"\n"):
                    raise self._failure()
                answer = json.loads(line)
                arrays = {described["name"]: self._read_array(described) for described in answer.get("arrays", [])}
                self._is_in_step = True
                return answer, arrays
            except BaseException:
                self._process.kill()
                self._process.wait()
                raise

    def _read_array(self, described: dict[str, Any]) -> np.ndarray:
        assert isinstance(self._process.stdout, io.BufferedReader)
        if described["dtype"] == "str":
            return np.array(described["text"], str).reshape(described["shape"])
        array = np.empty(described["shape"], described["dtype"])
        if self._process.stdout.readinto(array.reshape(-1).data) != array.nbytes:
            raise self._failure()
        return array

    def _failure(self) -> _program.KelvinError:
        """Why the output has ended."""
        code = self._process.wait()
        self._errors.seek(0)
        return _program.failure(self._errors.read().decode(errors="replace"), code)

    @property
    def alive(self) -> bool:
        return self._is_in_step and self._process.poll() is None


class Slot:
    """The session of a run in one process, which answers one request at a time."""

    def __init__(self) -> None:
        self.lock = threading.RLock()
        self.session: Session | None = None
        self.written: list[int] = []  # the times of the files that it has read
        self.deferred: weakref.WeakSet[Deferred] = weakref.WeakSet()  # what its model still has to compute

    def open(self, folder: str) -> Session:
        """The session of a run's folder. It starts at the first request, and again after an interrupt or if the run has changed."""
        written = [_written(folder, "run.json"), _written(folder, "evaluation.json")]
        with self.lock:
            if self.session is None or self.written != written or not self.session.alive:
                for value in list(self.deferred) if self.session and self.session.alive else []:  # It alone has the earlier weights.
                    with contextlib.suppress(_program.KelvinError):  # Whoever reads the value gets the error.
                        value.get()
                self.session, self.written = Session("--run", folder), written
            return self.session

    def defer(self, folder: Callable[[], str], compute: Callable[[Session], Any]) -> Deferred:
        """A value that the model of the present session computes when it is read. That keeps no process running: a later one opens the
        run's folder again, and raises KelvinError if it has other weights by then."""
        assert self.session
        slot, process, ready, written = weakref.ref(self), os.getpid(), self.session.ready, self.written[0]

        def compute_later() -> Any:
            if os.getpid() == process and (own := slot()):
                with own.lock:
                    if own.session and own.session.alive and (own.session.ready, own.written[0]) == (ready, written):
                        return compute(own.session)
            if _written(folder(), "run.json") == written and (session := Session("--run", folder())).ready == ready:
                return compute(session)
            text = f"{folder()}: has changed or is gone, and the energies of its samples are computed when they are read: read them earlier"
            raise _program.KelvinError(text, "invalid", 2, [{"text": text, "reason": "outdated"}])

        value = Deferred(compute_later)
        self.deferred.add(value)
        return value


def _written(folder: str, name: str) -> int:
    """When a file was written, in nanoseconds; 0 if there is none."""
    try:
        return os.stat(os.path.join(folder, name)).st_mtime_ns
    except OSError:
        return 0


class Deferred:
    """A value that is computed when it is first needed."""

    def __init__(self, compute: Callable[[], Any]):
        self._compute: Callable[[], Any] | None = compute
        self._value: Any = None

    def get(self) -> Any:
        if compute := self._compute:
            self._value, self._compute = compute(), None
        return self._value

    def __deepcopy__(self, memo: Any) -> Deferred:
        return self  # Each reader keeps its own copy of the value.
