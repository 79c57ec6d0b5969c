"""A step of persistent CD with seven ordinary PyTorch networks, in Kelvin and in eager PyTorch, in processor seconds on one thread (Linux).

    python3 -m benchmarks.speed.ordinary_networks [NETWORK...] [--coordinator PROGRAM]... [--steps 5] [--keep FOLDER]

Both make ten Langevin steps of as many chains as a batch has rows, then a step of Adam on the contrastive loss. PyTorch's step runs while
Kelvin waits after each of its own, so both see the same machine. No compiled programs are kept.
"""
import argparse
import contextlib
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable

import kelvin_model
import numpy as np
import torch

from benchmarks import program
from benchmarks.speed import persistent_cd
from benchmarks.speed.ordinary_modules import NETWORKS

LANGEVIN_STEPS = 10


def pytorch_step(net: torch.nn.Module, rows: np.ndarray, batch: int) -> Callable[[], float]:
    """Returns a function that makes a step, and returns its processor seconds."""
    chains, data, adam = torch.tensor(rows[-batch:]), torch.tensor(rows[:batch]), torch.optim.Adam(net.parameters(), persistent_cd.LEARNING_RATE)

    def step() -> float:
        nonlocal chains
        start = time.process_time()
        chains = persistent_cd.langevin(net, chains, LANGEVIN_STEPS)
        persistent_cd.descend(net, adam, persistent_cd.loss(net, data, chains))
        return time.process_time() - start

    return step


def write_experiment(folder: pathlib.Path, net: torch.nn.Module, rows: np.ndarray, batch: int) -> pathlib.Path:
    folder.mkdir(parents=True, exist_ok=True)
    if not (folder / "energy.onnx").exists():
        with contextlib.redirect_stdout(sys.stderr):
            kelvin_model.export(net.eval(), torch.tensor(rows[:2]), str(folder / "energy.onnx"))
    np.savez(folder / "rows.npz", x=rows)
    (folder / "experiment.yaml").write_text(json.dumps(persistent_cd.experiment(batch, LANGEVIN_STEPS)))
    return folder / "experiment.yaml"


def kelvin_steps(coordinator: pathlib.Path, experiment: pathlib.Path, steps: int, between: Callable[[], float]) -> tuple[float, list[float], str]:
    """Returns the seconds up to the end of the first step, the ratio of each later step to what between returns, and the chains' backend."""
    with tempfile.TemporaryDirectory() as out:
        command = [coordinator, "train", experiment, "--out", f"{out}/run", "--events", "-", "--callback"]
        pipe, ends, others = subprocess.PIPE, [], []
        with subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, text=True, env=os.environ | {"KELVIN_PROGRAMS": "off"}) as child:
            assert child.stdout and child.stderr
            try:
                for line in child.stdout:
                    if json.loads(line)["event"] != "metrics":
                        continue
                    ends.append(program.read_clock(child.pid))
                    others.append(between())
                    if len(ends) > steps:
                        chains_on = json.loads(pathlib.Path(out, "run", "run.json").read_text()).get("chains_on", "same")
                        return ends[0], list(np.diff(ends) / others[1:]), chains_on
                    print("continue", file=child.stdin, flush=True)
                raise SystemExit(child.stderr.read())
            finally:
                child.kill()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("networks", nargs="*", metavar="NETWORK", help=f"some of {', '.join(NETWORKS)}; all by default")
    parser.add_argument("--coordinator", action="append", help="a program to time; may be repeated; by default one is built")
    parser.add_argument("--steps", type=int, default=5)
    parser.add_argument("--keep", help="a folder that keeps the exported networks for the next run")
    args = parser.parse_args()
    torch.set_num_threads(1)
    print("| network | program | chains on | step ÷ PyTorch's | seconds to the first step |\n|---|---|---|---|---|")
    with tempfile.TemporaryDirectory() as work:
        programs = [program.built(work, given) for given in args.coordinator or [None]]
        for name in args.networks or NETWORKS:
            make, shape, batch = NETWORKS[name]
            torch.manual_seed(0)
            net, rows = make(), np.random.default_rng(0).normal(size=(512, *shape)).astype("float32")
            experiment = write_experiment(pathlib.Path(args.keep or work, name), net, rows, batch)
            theirs = pytorch_step(net.train(), rows, batch)
            for number, coordinator in enumerate(programs, 1):
                first, ratios, chains_on = kelvin_steps(coordinator, experiment, args.steps, theirs)
                spread = f"{statistics.median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"
                print(f"| {name} | {number} | {chains_on} | {spread} | {first:.0f} |", flush=True)


if __name__ == "__main__":
    main()
