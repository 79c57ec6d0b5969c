"""The process behind `Chains`: requests and answers are lines of JSON, and arrays pass through memory that both processes share."""

from __future__ import annotations

import contextlib
import itertools
import json
import math
import mmap
import os
import subprocess
import sys
import tempfile
from typing import Any

import numpy as np

from . import _program


class ChainProcess:
    """`coordinator chains` for an experiment. internal/cli/chains.go describes its requests and the layout of the memory.

    weights has a view of the memory for each parameter, by its name. states is [rungs * chains * dim], and contexts [chains, numbers].
    Weights that are written must be named to `mark`, and then go to the device with the next request that has weights.
    """

    def __init__(self, folder: str, *arguments: object, variables: dict[str, str] | None = None):
        self._owner, self._asked, self._answered = os.getpid(), 0, 0
        self._errors = tempfile.TemporaryFile()
        self._memory, path, inherited = _shared_file(folder)
        arguments = (*arguments, "--memory", path, "--constants", folder)
        self._process = _program.start(
            "chains", *arguments, variables=variables, stdout=subprocess.PIPE, stderr=self._errors, pass_fds=inherited
        )
        try:
            self._map(json.loads(self._line()))
        except BaseException:
            self.close()
            raise

    def _map(self, ready: _program.Event) -> None:
        self.rungs, self.chains, self.dim = ready["rungs"], ready["chains"], ready["dim"]
        sizes = [math.prod(param["shape"]) for param in ready["params"]]
        sizes += [self.rungs * self.chains * self.dim, self.chains * ready["context"]]
        length = sum(sizes) * np.dtype("float32").itemsize
        self._memory.truncate(length)
        numbers = np.frombuffer(mmap.mmap(self._memory.fileno(), length), "<f4")
        *weights, self.states, contexts = np.split(numbers, np.cumsum(sizes)[:-1])
        self.weights = {param["name"]: view.reshape(param["shape"]) for param, view in zip(ready["params"], weights)}
        self.contexts = contexts.reshape(self.chains, ready["context"])
        self.backend: str = ready["backend"]
        self.variables: dict[str, str] = ready["variables"]  # that give another program its card
        self.warnings: list[str] = ready["warnings"] or []
        ends = list(itertools.accumulate(sizes[: len(weights)]))
        self._spans = dict(zip(self.weights, zip([0, *ends], ends)))
        self._changed = 0, ends[-1]  # the numbers of the weights that the program has not got yet

    def mark(self, first: str, last: str) -> None:
        """Notes that the weights from the first to the last of these change, in the order of `weights`."""
        (begin, end), (new_begin, _), (_, new_end) = self._changed, self._spans[first], self._spans[last]
        self._changed = (min(begin, new_begin), max(end, new_end)) if begin < end else (new_begin, new_end)

    def _line(self) -> bytes:
        assert self._process.stdout
        if line := self._process.stdout.readline():
            return bytes(line)
        code = self._process.wait()
        self._errors.seek(0)
        said = self._errors.read().decode(errors="replace")
        if code < 0 or not said.strip():
            raise _program.KelvinError(
                f"chains: their program has ended with {code}: make new Chains, and continue with load_state_dict", "unavailable", code
            )
        raise _program.failure(said, code)

    def _answer(self, request: bytes) -> _program.Event:
        """Sends a request of `_request`, and skips what is left of the answers to interrupted ones."""
        assert self._process.stdin
        self._asked += 1
        beginning = b'{"id":%d' % self._asked
        try:
            os.write(self._process.stdin.fileno(), beginning + request)
        except OSError:
            pass  # the process has ended, and its last output says why
        while not (line := self._line()).startswith((beginning + b",", beginning + b"}")):
            pass
        self._answered = self._asked
        return {} if line == beginning + b"}\n" else dict(json.loads(line))

    def wait(self) -> None:
        """Waits until the program has finished a request that was interrupted, so that the memory is free."""
        if os.getpid() != self._owner:
            raise RuntimeError("chains: they belong to the process that made them: make Chains in this one")
        if self._answered < self._asked:
            self._answer(_request("wait"))

    def ask(self, call: str, weights: bool = False, **fields: Any) -> Any:
        """Sends a request, perhaps with the weights that have changed, and returns its result."""
        self.wait()
        return self._result(self._answer(_request(call, weights=self._changed if weights else (0, 0), **fields)), weights)

    def step(self, states: int, contexts: int) -> None:
        """Asks for a step with new weights, and with the states and contexts of so many ladders. The program must be ready, see `wait`.

        The scan displaces the interpreter from the processor's caches, after which the module json takes 3 % of a small step.
        """
        request = b',"call":"step","weights":[%d,%d],"states":%d,"contexts":%d}\n' % (*self._changed, states, contexts)
        self._result(self._answer(request), True)

    def _result(self, answer: _program.Event, weights: bool) -> Any:
        if weights and "error" not in answer:
            self._changed = 0, 0
        for text in answer.get("warnings", ()):
            _program.warn(text)
        if fault := answer.get("error"):
            raise _program.failure(json.dumps(fault), 1)
        return answer.get("result")

    def close(self) -> None:
        """Ends the process and its replicas. It drops the views of the memory, since Windows cannot delete a file that is mapped."""
        if os.getpid() != self._owner:
            return
        with contextlib.suppress(OSError):
            _program.interrupt(self._process)
        _program.end(self._process, self._errors)
        self.weights = {}
        self.states, self.contexts = np.empty(0, "<f4"), np.empty((0, 0), "<f4")
        self._memory.close()


def _request(call: str, **fields: Any) -> bytes:
    """The line of a request, without its opening brace and its id."""
    return b"," + json.dumps({"call": call, **fields}).encode()[1:] + b"\n"


def _shared_file(folder: str) -> tuple[Any, str, list[int]]:
    """An empty file, its path for the program, and the descriptors that the program must inherit. On Linux it is only in memory, and unlike
    one in /dev/shm is neither limited to 64 MB in a container nor left behind by a crash."""
    if sys.platform == "linux":
        with contextlib.suppress(OSError, AttributeError):  # a sandbox or an old C library may lack it
            descriptor = os.memfd_create("kelvin-chains")
            return open(descriptor, "r+b"), f"/proc/self/fd/{descriptor}", [descriptor]
    descriptor, path = tempfile.mkstemp(dir=folder)
    return open(descriptor, "r+b"), path, []
