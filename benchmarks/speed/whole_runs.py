"""The processor seconds of whole default runs by phase, beside their KL divergence and the error of their shares of the modes (Linux).

    python3 -m benchmarks.speed.whole_runs [TASK:NETWORK ...] [--coordinator PROGRAM]... [--seeds 0 1 2] [--steps 0 1000]

The cases are those of benchmarks.learning, whose lines go to the standard error. Runs have one thread, draw their figures, and find no compiled
programs. Several programs take turns, so that they see the same machine. The table has medians over the seeds.
"""
import argparse
import contextlib
import itertools
import pathlib
import statistics
import sys
import tempfile
from typing import Any

import torch

from benchmarks.learning.case import Case
from benchmarks.program import built

CASES = ["rings:silu32", "own32:silu", "bent16:silu", "random101:silu", "curved20:silu128", "curved20:silu256", "series16:cnn", "pairs8:transformer"]
PHASES = ["start", "compile", "train", "evaluate", "figures"]


def run_case(name: str, seed: int, program: pathlib.Path, steps: int) -> dict[str, Any]:
    """Returns the figures of one run. steps is 0 for the default."""
    task, _, network = name.partition(":")
    case = Case(task, network, seed)
    with tempfile.TemporaryDirectory() as folder, contextlib.redirect_stdout(sys.stderr):
        case.run_kelvin(program, pathlib.Path(folder), [f"train.steps={steps}"] if steps else [], has_figures=True)
    return case.results["Kelvin"]


def format_medians(runs: list[dict[str, Any]]) -> list[str]:
    """The cells of a row of the table. A KL divergence is a lower bound if Kelvin has withheld a likelihood."""
    seconds = [[run["phases"].get(phase, 0) for run in runs] for phase in PHASES] + [[run["seconds"] for run in runs]]
    kl = statistics.median(run.get("kl", run.get("kl_at_least")) for run in runs)
    return [
        f"{statistics.median(run['steps'] for run in runs):.0f}",
        *(f"{statistics.median(values):.1f}" for values in seconds),
        f"{'' if all('kl' in run for run in runs) else 'at least '}{kl:.3f}",
        f"{100 * statistics.median(run['share_error'] for run in runs):.1f}",
        ", ".join(sorted({run["status"] for run in runs})),
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", default=CASES, metavar="TASK:NETWORK", help=f"by default {', '.join(CASES)}")
    parser.add_argument("--coordinator", action="append", help="a program to time; may be repeated; by default one is built")
    parser.add_argument("--seeds", type=int, nargs="+", default=[0, 1, 2])
    parser.add_argument("--steps", type=int, nargs="+", default=[0], help="the lengths of the runs; 0 is the default")
    args = parser.parse_args()
    torch.set_num_threads(1)
    columns = ["case", "program", "steps", *PHASES, "all", "KL", "shares", "status"]
    print("|", " | ".join(columns), "|\n" + "|---" * len(columns) + "|")
    with tempfile.TemporaryDirectory() as folder:
        programs = [built(folder, given) for given in args.coordinator or [None]]
        for name, steps in itertools.product(args.cases, args.steps):
            of_seeds = [[run_case(name, seed, program, steps) for program in programs] for seed in args.seeds]
            for number, runs in enumerate(zip(*of_seeds), 1):
                print("|", " | ".join([name, str(number), *format_medians(list(runs))]), "|", flush=True)


if __name__ == "__main__":
    main()
