"""What the rows of benchmarks.speed.ratios share: their shape, and the clock. All times are processor seconds of one call on one thread, of this
process and its children together, and inf for a call that was ended at the limit. It needs Linux."""
import contextlib
import dataclasses
import math
import pathlib
import signal
import subprocess
from collections.abc import Callable, Iterator, Mapping

import psutil

from benchmarks.program import processor_time, read_clock

Timer = Callable[[], float]  # does some work, and returns its seconds
REPEATED_SECONDS = 0.1  # A short call is repeated for so long, since its own time would be noise.


@dataclasses.dataclass(frozen=True)
class Row:
    """A row of the table. Nothing is imported, trained or computed before its timers are called, so that rows which are not chosen are free."""

    name: str  # work/input/interface/call, such as langevin/mlp/python/first; the interfaces are command, python and go
    kelvin: Timer
    peers: Mapping[str, Timer]  # by their names; the fastest counts


@dataclasses.dataclass(frozen=True)
class Bench:
    """The settings of a measurement."""

    program: pathlib.Path  # coordinator; the package kelvin uses it too
    runs: pathlib.Path  # keeps trained runs from one measurement to the next
    scratch: pathlib.Path  # is removed at the end
    limit: float  # seconds of a call

    def time_once(self, call: Callable[[], object]) -> float:
        """Returns the seconds of one call."""
        began = measure_children() + processor_time()
        try:
            with self._limited(began) as checks:
                call()
        except _OverLimit:
            return math.inf
        return processor_time() + measure_children() - began - sum(checks)

    def time_warm(self, call: Callable[[], object]) -> float:
        """Returns the seconds of a call that is not the first."""
        return math.inf if self.time_once(call) == math.inf else self.time_repeated(call)

    def time_repeated(self, call: Callable[[], object]) -> float:
        """Returns the mean seconds of as many calls as fit into REPEATED_SECONDS, or those of one."""
        repeats = 1
        while (seconds := self.time_once(lambda: [call() for _ in range(repeats)])) < REPEATED_SECONDS / 2:
            repeats = math.ceil(repeats * REPEATED_SECONDS / max(seconds, REPEATED_SECONDS / 30))
        return seconds / repeats

    def time_command(self, *arguments: object) -> float:
        """Returns the seconds of a command of the program, which runs in the scratch folder."""
        return self.time_once(lambda: run_quietly([self.program, *arguments], self.scratch))

    @contextlib.contextmanager
    def _limited(self, began: float) -> Iterator[list[float]]:
        """Raises _OverLimit after the limit. It yields a list that gets the seconds of each check."""
        checks: list[float] = []

        def check(*_: object) -> None:
            now = processor_time()
            if now + measure_children() - began - sum(checks) > self.limit:
                signal.setitimer(signal.ITIMER_REAL, 0)
                raise _OverLimit
            checks.append(processor_time() - now)

        signal.signal(signal.SIGALRM, check)
        signal.setitimer(signal.ITIMER_REAL, 0.5, 0.5)
        try:
            yield checks
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)


class _OverLimit(BaseException):
    """Like KeyboardInterrupt, it passes the handlers of libraries, and makes kelvin and subprocess end their children."""


def run_quietly(command: list[object], folder: pathlib.Path) -> str:
    """Runs a command in a folder, and returns its standard output. Its standard error shows only if it fails."""
    done = subprocess.run([*map(str, command)], cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode:
        raise RuntimeError(f"{' '.join(done.args)}: exit code {done.returncode}: {done.stderr.strip()}")
    return done.stdout


def measure_children() -> float:
    """Returns the seconds so far of the children that still run. Finding them takes a millisecond, which is why it is kept apart."""
    seconds = 0.0
    for child in psutil.Process().children(recursive=True):
        with contextlib.suppress(OSError):  # it has just ended
            seconds += read_clock(child.pid)
    return seconds
