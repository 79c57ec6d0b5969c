"""Finds the program, starts it, and turns its output into Python's warnings and errors."""

from __future__ import annotations

import contextlib
import glob
import importlib.util
import json
import os
import queue
import re
import signal
import subprocess
import sys
import tempfile
import threading
import warnings
import weakref
from collections.abc import Callable, Iterator
from typing import IO, Any, NoReturn

from . import _signals
from ._cancellation import Cancellation

Event = dict[str, Any]
_Line = bytes | Callable[[], None] | None  # of the program's output, or a task of a service; None after the last
# Something that the program calls while it runs. It gets a function that queues tasks, and yields variables for the program.
Service = Callable[[Callable[[Callable[[], None]], None]], contextlib.AbstractContextManager[dict[str, str]]]
_RECORD_OF_FRAME = re.compile(r"\S*\bframe\.jsonl: record (\d+)")  # the file in which a data frame goes to the program
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]")


def make_printable(text: str) -> str:
    """Spells control characters other than line feeds and tabs as the program does, since a terminal would take them for commands."""
    return _CONTROL.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


class KelvinError(RuntimeError):
    """An error of the program, with its own message."""

    def __init__(self, message: str, code: str = "internal", exit: int = 1, faults: list[Event] | None = None):
        super().__init__(make_printable(message))
        self.code = code  # one word: invalid, diverged, not_found, …
        self.exit = exit  # the program's exit code
        self.faults = faults or []  # everything that is wrong, each with text and, if they exist, key, file, line, column and meant
        first = self.faults[0] if self.faults else {}
        self.reason: str | None = first.get("reason")  # why a model refuses a question, such as no_log_z; docs/scripting.md lists them
        self.key: str | None = first.get("key")
        self.file: str | None = first.get("file")
        self.line: int | None = first.get("line")


class InvalidOptionError(KelvinError, ValueError):
    """The refusal of an argument that does not suit the model, which callers may catch as a ValueError too."""


def _error(message: str, faults: list[Event], exit: int = 1) -> KelvinError:
    kind = InvalidOptionError if faults[0].get("reason") == "invalid_option" else KelvinError
    return kind(message, faults[0].get("code", "internal"), exit, faults)


def refusal(fault: Event) -> KelvinError:
    """The error with which a session answers a request."""
    return _error(_sentence(fault), [fault])


class KelvinWarning(UserWarning):
    """The result may be worse than it could be; the text says why."""


def path() -> str:
    """The path of the program: KELVIN_PROGRAM, or the one in this package. It does not depend on PATH, so that it works however the package
    was installed."""
    name = "coordinator.exe" if os.name == "nt" else "coordinator"
    found = os.environ.get("KELVIN_PROGRAM") or os.path.join(os.path.dirname(os.path.abspath(__file__)), "bin", name)
    if not os.path.isfile(found):
        raise KelvinError(
            f"{found} is not there. Install again with `pip install --force-reinstall .` in Kelvin's checkout; "
            "if it is missing after that, a virus scanner may have removed it, or there is no wheel with a program for this system. "
            "KELVIN_PROGRAM may name a program that was built by hand",
            "not_found",
            3,
        )
    return found


def environment() -> dict[str, str]:
    """The environment of the program. XLA's plugin comes from a separate package, which this one requires, so that the first run downloads
    nothing."""
    env = {"KELVIN_NO_INSTALL": "1", **os.environ}
    if "KELVIN_XLA_PLUGIN" not in env:
        for package, file in _plugins():
            spec = importlib.util.find_spec(package)
            for folder in (spec.submodule_search_locations or []) if spec else []:
                if os.path.exists(os.path.join(folder, file)):
                    return {**env, "KELVIN_XLA_PLUGIN": os.path.join(folder, file)}
    return env


def _plugins() -> Iterator[tuple[str, str]]:
    if glob.glob("/dev/nvidia[0-9]*") and os.environ.get("CUDA_VISIBLE_DEVICES", "0") not in ("", "-1"):
        yield "jax_plugins", os.path.join("xla_cuda13", "xla_cuda_plugin.so")
        yield "jax_plugins", os.path.join("xla_cuda12", "xla_cuda_plugin.so")
    yield "xla_plugins", os.path.join("xla_cpu_pjrt", "xla_cpu_pjrt.so")


def start(*args: object, variables: dict[str, str] | None = None, **streams: Any) -> subprocess.Popen[bytes]:
    """Starts a command that ends with this process, because its standard input is then closed."""
    # It gets its own session, since a notebook interrupts the whole process group and the program would be interrupted twice.
    apart: dict[str, Any] = {"start_new_session": True}
    if sys.platform == "win32":
        apart = {"creationflags": subprocess.CREATE_NEW_PROCESS_GROUP}
    command = [path(), *map(str, args), "--errors", "json", "--end-with-parent"]
    env = {**environment(), "KELVIN_CALLER": "python", **(variables or {})}  # Its advice then names keywords instead of flags.
    process = subprocess.Popen(command, stdin=subprocess.PIPE, env=env, **streams, **apart)
    _started.add(process)
    return process


_started: weakref.WeakSet[subprocess.Popen[bytes]] = weakref.WeakSet()


def _release_inputs() -> None:
    """Lets a forked child drop its copies of the programs' inputs, which would keep these running after their owner has ended."""
    for process in _started:
        if process.stdin and not process.stdin.closed:
            with open(os.devnull, "wb") as nothing:
                os.dup2(nothing.fileno(), process.stdin.fileno(), inheritable=False)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_release_inputs)


def interrupt(process: subprocess.Popen[bytes]) -> None:
    """Asks a process to save and end; after another call, at least a second later, it ends at once."""
    if sys.platform == "win32":
        process.send_signal(signal.CTRL_BREAK_EVENT)
    else:
        process.send_signal(signal.SIGINT)


def run(
    *args: object,
    events: Callable[[Event], None] | None = None,
    service: Service | None = None,
    answer: Callable[[Event], str | None] | None = None,
    variables: dict[str, str] | None = None,
    cancellation: Cancellation | None = None,
) -> str:
    """Runs a command to its end and returns its standard output.

    With events, which not every command has, it passes these on one by one as they come, and returns nothing. Warnings of the
    program become Python's. KeyboardInterrupt is raised after the program has saved its state, with its message on how to continue.
    The tasks of a service run in this thread. One that raises an exception must make the program save and end, and the exception is
    raised after that; cancellation is told of interrupts. answer gets each event too, and may return a line for the program's standard
    input. variables are added to its environment.
    """
    lines: queue.SimpleQueue[_Line] = queue.SimpleQueue()
    with tempfile.TemporaryFile() as errors, service(lines.put) if service else contextlib.nullcontext() as of_service:
        variables = {**(variables or {}), **(of_service or {})}
        process = start(*args, *(["--events", "-"] if events else []), variables=variables, stdout=subprocess.PIPE, stderr=errors)
        assert process.stdin and process.stdout
        threading.Thread(target=_read, args=(process.stdout, lines), daemon=True).start()
        output = []
        raised: BaseException | None = None  # by a task
        try:
            with _signals.deferred_termination(), _signals.forwarded(lambda: interrupt(process), cancellation) as heard:
                while (line := _next(lines)) is not None:
                    if callable(line):
                        try:
                            line()
                        except BaseException as error:
                            raised = raised or error
                    elif events is None:
                        output.append(line)
                    elif line.startswith(b"{"):
                        event = json.loads(line)
                        if event.get("event") == "note" and event.get("level") == "warning":
                            warn(event["text"])
                        events(event)
                        if answer and (reply := answer(event)):
                            with contextlib.suppress(OSError):  # the program has ended, and says why
                                os.write(process.stdin.fileno(), reply.encode() + b"\n")
                code = process.wait()
        except BaseException:
            process.kill()
            process.wait()
            raise
        finally:
            process.stdin.close()
        errors.seek(0)
        said = errors.read().decode(errors="replace")
    if heard:
        raise KeyboardInterrupt("interrupted" if raised else str(failure(said, code)))  # the task has failed because of it
    if raised:
        raise raised
    if code:
        raise failure(said, code)
    return b"".join(output).decode()


def _next(lines: queue.SimpleQueue[_Line]) -> _Line:
    """The next line, or None after the last. It waits in short pieces, since on Windows no signal is handled before a wait ends."""
    while True:
        try:
            return lines.get(timeout=0.2)
        except queue.Empty:
            continue


def _read(stream: IO[bytes], lines: queue.SimpleQueue[_Line]) -> None:
    with stream:
        for line in stream:
            lines.put(line)
    lines.put(None)


def end(process: subprocess.Popen[bytes], errors: IO[bytes]) -> None:
    """Closes the input of a session, which ends it."""
    for stream in (process.stdin, process.stdout, errors):
        if stream:
            with contextlib.suppress(OSError):
                stream.close()
    try:
        process.wait(5)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()


def warn(text: str) -> None:
    """Issues a warning that points to the user's line that called this package."""
    level, frame = 1, sys._getframe()
    while frame.f_back and frame.f_globals.get("__package__") == __package__:
        level, frame = level + 1, frame.f_back
    text = _RECORD_OF_FRAME.sub(lambda m: f"position {int(m[1]) - 1} of the frame", text)
    warnings.warn(make_printable(text), KelvinWarning, stacklevel=level)


def failure(said: str, code: int) -> KelvinError:
    """The error from the standard error of a command, which has text for people and then JSON objects, one on each line."""
    faults = []
    for line in said.splitlines():
        if line.startswith("{"):
            try:
                fault = json.loads(line)
            except ValueError:
                continue
            if "text" in fault:
                if str(fault.get("file", "")).startswith(os.path.join(tempfile.gettempdir(), "kelvin-")):
                    fault = {**fault, "file": None, "line": None}  # this package wrote the file, not the user
                faults.append(fault)
    if not faults:
        return KelvinError(said.strip() or f"the program ended with {code}", exit=code)
    return _error("\n".join(_sentence(f) for f in faults), faults, code)


def _sentence(fault: Event) -> str:
    place = ":".join(str(fault[k]) for k in ("file", "line") if fault.get(k))
    text = fault["text"] if not place or str(fault.get("file")) in fault["text"] else f"{place}: {fault['text']}"
    return f"{text}; {fault['next']}" if fault.get("next") else str(text)


def main() -> NoReturn:
    """The commands `coordinator` and `kelvin`."""
    _become(_path_for_command(), "kelvin")


def replica() -> NoReturn:
    """The command `replica`, whose program is next to the other."""
    program = os.path.join(os.path.dirname(_path_for_command()), "replica.exe" if os.name == "nt" else "replica")
    if not os.path.isfile(program):
        sys.exit(f"kelvin: {program} is not there: install Kelvin again, or build it with `make build` if you have set KELVIN_PROGRAM")
    _become(program, "replica")


def _path_for_command() -> str:
    try:
        return path()
    except KelvinError as missing:
        sys.exit(f"kelvin: {missing}")


def _become(program: str, name: str) -> NoReturn:
    """Replaces this process by a program, with the same arguments."""
    if sys.platform == "win32":  # there a process cannot replace itself by another
        # The console sends Ctrl+C to both processes. On KeyboardInterrupt, subprocess would kill the program while it saves.
        for name in ("SIGINT", "SIGBREAK"):
            if hasattr(signal, name):
                signal.signal(getattr(signal, name), lambda *_: None)  # the program would inherit SIG_IGN
        sys.exit(subprocess.call([program, *sys.argv[1:]], env=environment()))
    os.execve(program, [name, *sys.argv[1:]], environment())
