"""The program that the benchmarks run."""
import os
import pathlib
import subprocess
import sys


def built(folder: pathlib.Path | str, given: pathlib.Path | str | None = None, *, replica: bool = False) -> pathlib.Path:
    """The program that a user gave with --coordinator, or else one from this repository, built into a folder, if asked with replica beside it."""
    if given:
        return pathlib.Path(given).resolve()
    folder = pathlib.Path(folder).resolve()
    packages = "./cmd/..." if replica else "./cmd/coordinator"
    subprocess.run(["go", "build", "-o", f"{folder}/", packages], check=True, cwd=pathlib.Path(__file__).resolve().parent.parent)
    return folder / "coordinator"


def processor_seconds(command: list[str | pathlib.Path]) -> float:
    """Runs a command on one core."""
    before = os.times()
    subprocess.run(command, check=True, stdout=sys.stderr, env=os.environ | {"GOMAXPROCS": "1"})
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system
