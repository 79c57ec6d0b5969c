"""Runs the jobs of the check of a GPU: each is a process with a log and a time limit, and its result is written as soon as it has one."""
import concurrent.futures
import contextlib
import dataclasses
import os
import pathlib
import re
import select
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator

READY = "GPU_CHECK_READY"  # the variable with the descriptor that a timed job closes when it waits for its turn
TURN_SECONDS = 20  # the limit of a timed job's turn
PASSED, FAILED, LATE, SKIPPED = "passed", "FAILED", "LATE", "skipped"


def find_last_line(log: str) -> str:
    return next((line.strip() for line in reversed(log.splitlines()) if line.strip()), "")


@dataclasses.dataclass
class Job:
    name: str
    command: list[str]
    seconds: float  # its limit; for a timed job, that until it is ready
    env: dict[str, str] = dataclasses.field(default_factory=dict)
    cwd: pathlib.Path | None = None
    summarise: Callable[[str], str] = find_last_line  # makes the text of its row from its log


def await_turn() -> None:
    """Called by a timed job once it has compiled and warmed up. It returns when no other job computes, and at once outside the check."""
    if READY in os.environ:
        os.close(int(os.environ.pop(READY)))
        sys.stdin.readline()


class Process:
    """A job that has been started, in a process group of its own."""

    def __init__(self, job: Job, log: pathlib.Path) -> None:
        self.job, self.log, self.began = job, log, time.monotonic()
        self.ready, theirs = os.pipe()
        try:
            with log.open("w") as file:
                env = os.environ | job.env | {READY: str(theirs), "PYTHONUNBUFFERED": "1"}
                self.child = subprocess.Popen(job.command, cwd=job.cwd, env=env, stdin=subprocess.PIPE, stdout=file, stderr=subprocess.STDOUT,
                                              pass_fds=[theirs], start_new_session=True)
        finally:
            os.close(theirs)

    def await_ready(self, seconds: float) -> bool:
        """Reports whether the job has called await_turn, or has ended, within so many seconds."""
        return bool(select.select([self.ready], [], [], max(0, seconds))[0])

    def finish(self, seconds: float) -> str:
        """Gives the job its turn, and ends it with all its children after so many seconds. Returns its result."""
        try:
            self.child.communicate(timeout=max(0, seconds))
            return FAILED if self.child.returncode else PASSED
        except subprocess.TimeoutExpired:
            return LATE
        finally:
            self.kill()
            os.close(self.ready)

    def kill(self) -> None:
        """It does not wait, since a process in the driver of a card that hangs may never end."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.child.pid, signal.SIGKILL)


class Runner:
    """Runs jobs until so many seconds have passed, and writes their logs and table.txt into a folder. scale multiplies their limits."""

    def __init__(self, out: pathlib.Path, seconds: float, scale: float) -> None:
        self.out, self.deadline, self.scale = out, time.monotonic() + seconds, scale
        self.results: list[str] = []
        self.running: set[Process] = set()
        self.lock = threading.Lock()
        out.mkdir(parents=True, exist_ok=True)
        (out / "table.txt").write_text("")

    def say(self, line: str) -> None:
        with self.lock, (self.out / "table.txt").open("a") as table:
            print(line, file=table)
            print(line, flush=True)

    def record(self, name: str, result: str, seconds: float, text: str) -> None:
        self.results.append(result)
        self.say(f"{name:44} {result:7} {seconds:3.0f} s  {text[:240]}")

    def limit(self, seconds: float) -> float:
        return min(self.scale * seconds, self.deadline - time.monotonic())

    def start(self, job: Job) -> Process | None:
        if self.limit(job.seconds) <= 0:
            self.record(job.name, LATE, 0, "no time was left; see --seconds and --only")
            return None
        try:
            process = Process(job, self.out / (re.sub(r"\W+", "-", job.name) + ".log"))
        except OSError as error:
            self.record(job.name, FAILED, 0, str(error))
            return None
        self.running.add(process)
        return process

    def finish(self, process: Process, seconds: float, waited: float = 0) -> None:
        result = process.finish(seconds)
        self.running.discard(process)
        text = process.job.summarise(process.log.read_text(errors="replace"))
        self.record(process.job.name, result, time.monotonic() - process.began - waited, text)

    def run(self, *queues: list[Job]) -> None:
        """Runs the queues side by side, and the jobs of each in turn."""

        def work(queue: list[Job]) -> None:
            for job in queue:
                if process := self.start(job):
                    self.finish(process, self.limit(job.seconds))

        with concurrent.futures.ThreadPoolExecutor(len(queues)) as pool, self.stopping():
            list(pool.map(work, queues))

    def run_timed(self, jobs: list[Job], slots: int) -> None:
        """Lets so many jobs compile side by side, and then gives each the machine for itself, see await_turn."""

        def prepare(job: Job) -> tuple[Process, float] | None:
            process = self.start(job)
            if process and not process.await_ready(self.limit(job.seconds)):
                self.finish(process, 0)
                return None
            return process and (process, time.monotonic())

        with concurrent.futures.ThreadPoolExecutor(slots) as pool, self.stopping():
            for first in range(0, len(jobs), slots):
                for process, ready in filter(None, list(pool.map(prepare, jobs[first : first + slots]))):
                    self.finish(process, self.limit(TURN_SECONDS), time.monotonic() - ready)

    @contextlib.contextmanager
    def stopping(self) -> Iterator[None]:
        """Ends all jobs after an interrupt, which does not reach their process groups."""
        try:
            yield
        except BaseException:
            self.deadline = 0
            for process in list(self.running):
                process.kill()
            raise
