"""Trains conditional energies with Kelvin's defaults, and controls in JAX for the same processor time.

    python3 benchmarks/conditional.py [TASK ...] [--parts defaults controls steps rows]

defaults  three seeds, each with its own 8,000 rows. The time is that of the whole process, with compilation and a minimal evaluation.
controls  on the rows of the first seed, for the mean time of the defaults. The mixture density network divides it among three settings, and
          its best counts. Kelvin's joint model of x and y has its own defaults.
steps     the time of a training step, as the difference of two lengths: Kelvin's default, and Kelvin with the ladder of the control in JAX.
rows      time and peak memory with ten times the rows, which exceed the replay buffer.

Everything runs on one processor.
"""
import argparse
import dataclasses
import json
import os
import pathlib
import subprocess
import sys
import tempfile
from typing import Any

import numpy as np
from conditional_controls import EnergyControl, mixture_network
from conditional_tasks import Arm, Energy, Task, ThreeModes
from program import built

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "python"))
import kelvin  # noqa: E402

ROWS, SEEDS = 8000, (1, 2, 3)
TASKS = {"modes": ThreeModes, "arm": Arm}
PARTS = ("defaults", "controls", "steps", "rows")
# Components, full covariances and weight decay.
MIXTURES = {"modes": ((4, False, 0.0), (4, False, 0.5), (8, False, 1.5)), "arm": ((16, True, 0.0), (16, True, 0.05), (32, True, 0.0))}
NEGATIVES = {"ladder": "a ladder for each row, in JAX", "nce": "InfoNCE", "persistent": "persistent chains", "data": "chains from the data"}
# As many gradients and the same network as the ladder in JAX.
SAME_LADDER = {
    "model": {"base": "gaussian", "squares": 0},
    "tempering": {"reference": "gaussian", "rungs": 6, "scans": 5},
    "sampler": {"steps": 1},
}
SHORT, LONG = 1010, 2510  # steps, whose difference is timed; both compile the program that is used from step 1,000 on
# Measures a command in a small process, since a child's peak memory begins at that of its parent.
MEASURE = """import os, subprocess, sys
_, status, usage = os.wait4(subprocess.Popen(sys.argv[1:], stdout=subprocess.DEVNULL).pid, 0)
print(usage.ru_utime + usage.ru_stime, usage.ru_maxrss)
sys.exit(status != 0)"""


@dataclasses.dataclass
class Trained:
    folder: pathlib.Path
    seconds: float  # of the processor
    mebibytes: float


class Comparison:
    def __init__(self, name: str, program: pathlib.Path, folder: pathlib.Path, seconds: float):
        self.name, self.program, self.folder = name, program, folder
        self.task: Task = TASKS[name]()
        self.seconds = seconds  # of each control; 0 until the defaults have been timed
        self.control_step = 0.0  # seconds, of the ladder in JAX

    def report(self, what: str, energy: Energy, more: str) -> None:
        kl, variation = self.task.errors(energy)
        print(f"{self.name}: {what}: KL {kl:.3f}{'' if np.isnan(variation) else f', total variation {variation:.3f}'}; {more}", flush=True)

    def train(self, seed: int, rows: int = ROWS, joint: bool = False, **sections: Any) -> Trained:
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.folder))
        x, y = self.task.draw(rows, seed)
        data: dict[str, Any] = {"dataset": "npz", "path": "rows.npz", "test_fraction": 0}
        if joint:
            np.savez(folder / "rows.npz", rows=np.hstack([x, y]))
            sections["train"] = {"frames": 0}
        else:
            np.savez(folder / "rows.npz", x=x, y=y)
            data["context"] = "x"
        experiment = {"seed": seed, "data": data, "evaluate": {"samples": 16, "scans": 2, "measure": 0, "figures": False}, **sections}
        (folder / "experiment.yaml").write_text(json.dumps(experiment))
        command = [self.program, "train", folder / "experiment.yaml", "--out", folder / "run", "--quiet"]
        done = subprocess.run([sys.executable, "-S", "-c", MEASURE, *command], capture_output=True, text=True)
        if done.returncode:
            sys.exit(done.stderr)
        seconds, kibibytes = map(float, done.stdout.split())
        return Trained(folder / "run", seconds, kibibytes / 1024)

    def report_run(self, what: str, trained: Trained, joint: bool = False) -> None:
        run = kelvin.open(trained.folder)

        def energy(x: np.ndarray, y: np.ndarray) -> np.ndarray:
            contexts, points = np.repeat(x, y.shape[1], 0), y.reshape(-1, y.shape[2])
            flat = run.energy(np.hstack([contexts, points])) if joint else run.energy(points, context=contexts)
            return np.reshape(flat, y.shape[:2])

        self.report(what, energy, f"{trained.seconds:.1f} s, {trained.mebibytes:.0f} MiB")

    def defaults(self) -> None:
        runs = []
        for seed in SEEDS:
            runs.append(self.train(seed))
            self.report_run(f"Kelvin, seed {seed}", runs[-1])
        self.seconds = self.seconds or float(np.mean([run.seconds for run in runs]))

    def controls(self) -> None:
        seed, seconds = SEEDS[0], self.seconds or self.train(SEEDS[0]).seconds
        x, y = self.task.draw(ROWS, seed)
        for setting in MIXTURES[self.name]:
            share = seconds / len(MIXTURES[self.name])
            self.report(f"mixture density network {setting}", mixture_network(x, y, *setting, share, seed), f"{share:.1f} s")
        for negatives, what in NEGATIVES.items():
            energy, step = EnergyControl(x, y, negatives).train(seconds, seed)
            self.report(what, energy, f"{seconds:.1f} s, {step * 1000:.2f} ms a step")
            if negatives == "ladder":
                self.control_step = step
        self.report_run("Kelvin's joint model", self.train(seed, joint=True), joint=True)

    def step_seconds(self, **sections: Any) -> float:
        short, long = (self.train(SEEDS[0], train={"steps": steps, "patience": 0}, **sections) for steps in (SHORT, LONG))
        return (long.seconds - short.seconds) / (LONG - SHORT)

    def steps(self) -> None:
        control = self.control_step or EnergyControl(*self.task.draw(ROWS, SEEDS[0]), "ladder").train(2, SEEDS[0])[1]
        for what, step in (("with the defaults", self.step_seconds()), ("with the same ladder", self.step_seconds(**SAME_LADDER))):
            print(f"{self.name}: a step {what}: {step * 1000:.2f} ms, {step / control:.2f} of the {control * 1000:.2f} ms in JAX", flush=True)

    def rows(self) -> None:
        self.report_run(f"Kelvin, {10 * ROWS:,} rows", self.train(SEEDS[0], 10 * ROWS))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tasks", nargs="*", metavar="TASK", help=f"{', '.join(TASKS)}; both by default")
    parser.add_argument("--parts", nargs="+", choices=PARTS, default=PARTS)
    parser.add_argument("--seconds", type=float, default=0, help="processor time of each control; by default that of Kelvin")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    if unknown := set(args.tasks) - set(TASKS):
        parser.error(f"{', '.join(sorted(unknown))}: no such task, want {', '.join(TASKS)}")
    with tempfile.TemporaryDirectory() as folder:
        program = built(folder, args.coordinator)
        os.environ.update(KELVIN_PROGRAM=str(program), KELVIN_PROGRAMS="off")  # the second switches off the cache of compiled programs
        os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
        for name in args.tasks or TASKS:
            comparison = Comparison(name, program, pathlib.Path(folder), args.seconds)
            for part in PARTS:
                if part in args.parts:
                    getattr(comparison, part)()


if __name__ == "__main__":
    main()
