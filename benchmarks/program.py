"""The program that the benchmarks run."""
import argparse
import json
import os
import pathlib
import resource
import shlex
import subprocess
import sys
import time

from benchmarks import ROOT


def built(folder: pathlib.Path | str, given: pathlib.Path | str | None = None, *, replica: bool = False) -> pathlib.Path:
    """The program that a user gave with --coordinator, or else one from this repository, built into a folder, if asked with replica beside it."""
    if given:
        return pathlib.Path(given).resolve()
    folder = pathlib.Path(folder).resolve()
    packages = "./cmd/..." if replica else "./cmd/coordinator"
    settings = shlex.split((ROOT / "scripts/goflags.txt").read_text(), comments=True)  # They share Go's cache with make.
    run_go("build", *settings, "-o", f"{folder}/", packages)
    return folder / "coordinator"


def run_go(*arguments: str | pathlib.Path) -> str:
    """Runs Go in the checkout with the toolchain that make uses, and returns what it prints."""
    return subprocess.check_output(["sh", "-c", '. scripts/toolchain.sh && exec go "$@"', "sh", *arguments], cwd=ROOT, text=True)


def processor_time() -> float:
    """The processor seconds so far of this process and of the commands that have ended."""
    usages = (resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)


def processor_seconds(command: list[str | pathlib.Path]) -> float:
    """Runs a command on one core, and returns its processor seconds."""
    before = processor_time()
    subprocess.run(command, check=True, stdout=sys.stderr, env=os.environ | {"GOMAXPROCS": "1"})
    return processor_time() - before


def read_clock(pid: int) -> float:
    """The processor seconds of all threads of a process, by its clock of clock_getcpuclockid(3). It needs Linux."""
    return time.clock_gettime((~pid << 3) | 2)


def time_phases(command: list[str | pathlib.Path]) -> dict[str, float]:
    """Runs a training on one core without kept programs, and returns the processor seconds of each phase of its events. `start` precedes them,
    and reads the rows and fits the reference. Other systems than Linux only tell the sum."""
    before, began = processor_time(), {"start": 0.0}
    environment = os.environ | {"GOMAXPROCS": "1", "KELVIN_PROGRAMS": "off"}
    with subprocess.Popen([*command, "--events", "-"], stdout=subprocess.PIPE, text=True, env=environment) as child:
        for event in map(json.loads, child.stdout or []):
            if event["event"] == "phase" and sys.platform == "linux":
                began.setdefault(event["phase"], read_clock(child.pid))
    if child.returncode:
        raise subprocess.CalledProcessError(child.returncode, command)
    ends = [*list(began.values())[1:], processor_time() - before]
    return {phase: round(end - start, 2) for (phase, start), end in zip(began.items(), ends)}


def add_shares(parser: argparse.ArgumentParser) -> None:
    """Adds the option --shares, whose value is a list of (digit, share) or None."""

    def share(text: str) -> tuple[int, float]:
        digit, part = text.split("=")
        if not (0 <= int(digit) <= 9 and float(part) > 0):
            raise ValueError(text)
        return int(digit), float(part)

    parser.add_argument("--shares", type=share, nargs="+", metavar="DIGIT=SHARE", help="train and judge on these digits alone, such as 3=0.7 8=0.3")
