"""The program that the benchmarks run."""
import argparse
import os
import pathlib
import resource
import shlex
import subprocess
import sys

from benchmarks import ROOT


def built(folder: pathlib.Path | str, given: pathlib.Path | str | None = None, *, replica: bool = False) -> pathlib.Path:
    """The program that a user gave with --coordinator, or else one from this repository, built into a folder, if asked with replica beside it."""
    if given:
        return pathlib.Path(given).resolve()
    folder = pathlib.Path(folder).resolve()
    packages = "./cmd/..." if replica else "./cmd/coordinator"
    settings = shlex.split((ROOT / "scripts/goflags.txt").read_text(), comments=True)  # They share Go's cache with make.
    subprocess.run(["go", "build", *settings, "-o", f"{folder}/", packages], check=True, cwd=ROOT)
    return folder / "coordinator"


def processor_time() -> float:
    """The processor seconds so far of this process and of the commands that have ended."""
    usages = (resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)


def processor_seconds(command: list[str | pathlib.Path]) -> float:
    """Runs a command on one core, and returns its processor seconds."""
    before = processor_time()
    subprocess.run(command, check=True, stdout=sys.stderr, env=os.environ | {"GOMAXPROCS": "1"})
    return processor_time() - before


def add_shares(parser: argparse.ArgumentParser) -> None:
    """Adds the option --shares, whose value is a list of (digit, share) or None."""

    def share(text: str) -> tuple[int, float]:
        digit, part = text.split("=")
        if not (0 <= int(digit) <= 9 and float(part) > 0):
            raise ValueError(text)
        return int(digit), float(part)

    parser.add_argument("--shares", type=share, nargs="+", metavar="DIGIT=SHARE", help="train and judge on these digits alone, such as 3=0.7 8=0.3")
