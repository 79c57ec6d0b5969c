"""What a larger batch buys, and what groups that round or delay their gradients cost, at equal steps.

    python3 -m benchmarks.cluster.one_model plain noise persistent [--cases large bf16 delay] [--seeds 0 1 2] [--lengths 1]

plain is the default recipe of an MLP on `curved`, potential that of the Morse fluid, and persistent is persistent CD on five modes; all
three have KL divergences. noise is a noise ladder on 30,000 shifted digits of 8 × 8 pixels, with Kelvin's own test NLL. The case usual has
the task's batch and chains. All others have four times as many, and twice the rate except for same_rate; bf16 and delay have them in four
groups. --lengths multiplies the steps.
"""
import argparse
import contextlib
import functools
import itertools
import json
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Callable
from typing import Any, NamedTuple

import kelvin_model
import numpy as np
import torch
from torch import nn

from benchmarks import ROOT
from benchmarks.cluster import groups
from benchmarks.learning import physics, tasks
from benchmarks.program import built

GROUPS = 4
CASES = ["usual", "large", "same_rate", "bf16", "delay"]
COMMON = {
    "train": {"frames": 0, "cut_every": 0, "patience": 0},
    "backend": {"kind": "go", "threads": 1},
    "evaluate": {"samples": 16, "scans": 2, "measure": 0, "figures": False},
}


def train(program: pathlib.Path, folder: pathlib.Path, sections: dict[str, Any], sets: list[str]) -> pathlib.Path:
    (folder / "x.yaml").write_text(json.dumps(COMMON | sections))
    command = [str(program), "train", "x.yaml", "--out", "run", "--quiet", *(f"--set={setting}" for setting in sets)]
    subprocess.run(command, cwd=folder, check=True, stdout=sys.stderr)
    return folder / "run"


@functools.cache
def draw_rows(task: tasks.Task) -> torch.Tensor:
    return torch.tensor(task.draw(task.rows, np.random.default_rng(0))).float()


def measure_network(task: tasks.Task, program: pathlib.Path, folder: pathlib.Path, sets: list[str]) -> float:
    rows = draw_rows(task)
    net = task.formula() if isinstance(task, physics.System) else tasks.mlp(nn.SiLU, [32, 32], task.dim)
    np.save(folder / "rows.npy", rows.numpy())
    with contextlib.redirect_stdout(sys.stderr):
        kelvin_model.export(net, rows[:2], str(folder / "net.onnx"))
    sections = {"data": {"path": "rows.npy", "test_fraction": 0}, "model": {"kind": "onnx", "path": "net.onnx", **task.model}}
    return task.error(kelvin_model.energy(net, str(train(program, folder, sections, sets))), rows).kl


def measure_noise(program: pathlib.Path, folder: pathlib.Path, sets: list[str]) -> float:
    rng = np.random.default_rng(0)
    x = rng.choice(np.load(ROOT / "examples/data/digits.npz")["images"].astype(float), 30_000)
    for axis in 1, 2:
        share = rng.uniform(-0.7, 0.7, (len(x), 1, 1))
        x = (1 - abs(share)) * x + abs(share) * np.where(share > 0, np.roll(x, 1, axis), np.roll(x, -1, axis))
    np.savez(folder / "digits.npz", images=(x * 255 / 16).round().astype("uint8"))
    data = {"path": "digits.npz", "array": "images", "test_fraction": 0.05}
    run = train(program, folder, {"data": data, "model": {"kind": "noise_mlp", "hidden": [96, 96]}, "tempering": {"path": "noise"}}, sets)
    evaluate = [str(program), "evaluate", str(run), "--chains=16", "--scans=200", "--measure=500", "--samples=32", "-o", "json"]
    return float(json.loads(subprocess.run(evaluate, check=True, capture_output=True).stdout)["nll"])


def measure_persistent(program: pathlib.Path, _folder: pathlib.Path, sets: list[str]) -> float:
    return groups.modes(program)(1, ["loss.kind=persistent_cd", "tempering.rungs=1", "sampler={kind: langevin, steps: 30, step_size: 0.03}", "model.base=gaussian", *sets])


class Task(NamedTuple):
    measure: Callable[[pathlib.Path, pathlib.Path, list[str]], float]
    batch: int
    chains: int
    steps: int
    rate: float
    schedule: str = "kind: cosine, end: 0.0001"
    fixed_scans: tuple[str, ...] = ()  # A delay needs them.


TASKS = {
    "plain": Task(functools.partial(measure_network, tasks.TASKS["curved"]), 512, 128, 600, 0.026, fixed_scans=("optimizer.min_drift_ess=0",)),
    "potential": Task(functools.partial(measure_network, physics.SYSTEMS["morse"]), 128, 8, 600, 0.038, fixed_scans=("optimizer.min_drift_ess=0",)),
    "noise": Task(measure_noise, 128, 8, 600, 0.003, "kind: trapezoid, warmup_steps: 30, hold: 0.33"),
    "persistent": Task(measure_persistent, 32, 32, 1000, 0.001),
}


def list_settings(task: Task, case: str, length: float) -> list[str]:
    times = GROUPS if case in ("large", "same_rate") else 1
    rate = task.rate * (1 if case in ("usual", "same_rate") else GROUPS**0.5)
    sets = [f"train.batch={times * task.batch}", f"tempering.chains={times * task.chains}", f"train.steps={round(length * task.steps)}"]
    sets.append(f"optimizer.lr={{{task.schedule}, start: {rate}}}")
    if case in ("bf16", "delay"):
        sets.append(f"averaging={{groups: {GROUPS}, outer: sync, format: bf16}}")
    if case == "delay":
        sets += ["averaging.delay=true", *task.fixed_scans]
    return sets


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tasks", nargs="+", choices=TASKS)
    parser.add_argument("--cases", nargs="+", choices=CASES, default=["large", "bf16"])
    parser.add_argument("--seeds", type=int, nargs="+", default=[0, 1, 2])
    parser.add_argument("--lengths", type=float, nargs="+", default=[1])
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    torch.set_num_threads(1)
    with tempfile.TemporaryDirectory() as folder:
        program = built(folder, args.coordinator)
        for name, case, length in itertools.product(args.tasks, args.cases, args.lengths):
            task = TASKS[name]
            found = []
            for seed in args.seeds:
                torch.manual_seed(seed)
                with tempfile.TemporaryDirectory() as scratch:
                    found.append(task.measure(program, pathlib.Path(scratch), [f"seed={seed}", *list_settings(task, case, length)]))
            print(f"{name}, {case}, {round(length * task.steps)} steps: {', '.join(f'{value:.3f}' for value in found)}", flush=True)


if __name__ == "__main__":
    main()
