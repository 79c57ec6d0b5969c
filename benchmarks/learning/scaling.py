"""What more steps and a larger batch buy: the KL divergence of two networks on two tasks with a million rows.

    python3 -m benchmarks.learning.scaling --results scaling.jsonl --figure scaling.png

Each point is a whole training with its own schedule. The ladders grow with the batch, and the rate with its square root, as on several
GPUs. Kelvin's own evaluation is left out. The script prints a JSON line for each run, and makes no run that --results has already. It then
prints the critical batch size that each larger batch implies (McCandlish et al. 2018, An Empirical Model of Large-Batch Training).
"""
import argparse
import contextlib
import functools
import itertools
import json
import math
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time
from typing import Any, NamedTuple

import kelvin_model
import numpy as np
import torch
from torch import Tensor, nn

from benchmarks.learning import shapes, tasks
from benchmarks.program import built, processor_time

TASKS = {"curved": tasks.TASKS["curved"], "bent16": shapes.TASKS["bent16"]}
ROWS = 1_000_000
JUDGED_ROWS = 20_000
USUAL_BATCH = 512


class Point(NamedTuple):
    task: str
    width: int
    seed: int
    batch: int = USUAL_BATCH
    steps: int = 0
    extended: bool = False  # It was trained to a quarter and to half of its steps first.
    max_time: float = 0


Results = dict[Point, dict[str, Any]]


@functools.cache
def write_rows(folder: pathlib.Path, task: str) -> Tensor:
    """Writes the rows of a task, and returns some for the judge. The farthest is among them, since it gives the wall."""
    rows = TASKS[task].draw(ROWS, np.random.default_rng(0)).astype("float32")
    np.save(folder / f"{task}.npy", rows)
    farthest = np.linalg.norm((rows - rows.mean(0)) / rows.std(0), axis=1).argmax()
    return torch.tensor(rows[[farthest, *range(JUDGED_ROWS)]])


def build_network(task: str, width: int, seed: int) -> nn.Module:
    torch.manual_seed(seed)
    return tasks.mlp(nn.SiLU, [width] * 2, TASKS[task].dim)


@functools.cache
def write_experiment(folder: pathlib.Path, task: str, width: int, seed: int) -> pathlib.Path:
    file = folder / f"{task}-{width}-{seed}.yaml"
    network = str(file.with_suffix(".onnx"))
    with contextlib.redirect_stdout(sys.stderr):
        kelvin_model.export(build_network(task, width, seed), write_rows(folder, task)[:2], network)
    # A network that is narrower than its rows would get a blend, whose β only the evaluation chooses.
    sections = {"data": {"dataset": "npy", "path": f"{task}.npy"}, "model": {"kind": "onnx", "path": network, "base": "flat"}}
    file.write_text(json.dumps({"seed": seed, **sections, "train": {"frames": 0}, "backend": {"threads": 1}}))
    return file


def train_weights(command: list[str | pathlib.Path], run: pathlib.Path) -> None:
    """Runs a training on one core, and ends it when it has written its weights."""
    files = [run / "model.safetensors", run / "params.safetensors"]
    for file in files:
        file.unlink(missing_ok=True)
    with subprocess.Popen([*command, "--out", run, "--resume", "--quiet"], stdout=sys.stderr, env=os.environ | {"GOMAXPROCS": "1"}) as process:
        while not all(file.exists() for file in files):
            if process.poll():
                raise subprocess.CalledProcessError(process.returncode, command)
            time.sleep(0.1)
        process.kill()


def measure_point(program: pathlib.Path, folder: pathlib.Path, point: Point, results: Results) -> dict[str, Any]:
    file = write_experiment(folder, *point[:3])
    settings = []
    if point.batch != USUAL_BATCH:
        usual = next(result["rate"] for other, result in results.items() if other[:2] == point[:2] and other.batch == USUAL_BATCH)
        rate = usual * math.sqrt(point.batch / USUAL_BATCH)
        settings = [f"train.batch={point.batch}", f"optimizer.lr={{kind: cosine, start: {rate:.2g}, end: {rate / 100:f}}}"]
    lengths = [f"train.steps={point.steps // part}" for part in ([4, 2, 1] if point.extended else [1])]
    with tempfile.TemporaryDirectory() as scratch:
        run = pathlib.Path(scratch, "run")
        before = processor_time()
        for length in [f"train.max_time={point.max_time}"] if point.max_time else lengths:
            train_weights([program, "train", file, *(f"--set={setting}" for setting in [length, *settings])], run)
        seconds = processor_time() - before
        records = [json.loads(line) for line in (run / "metrics.jsonl").read_text().splitlines()]
        (run / "run.json").unlink()  # It does not know yet that the training has ended, so its weights would count as outdated.
        error = TASKS[point.task].error(kelvin_model.energy(build_network(*point[:3]), str(run)), write_rows(folder, point.task))
    figures = {"kl": error.kl, "far_share": error.far_share, "processor_seconds": seconds, "training_seconds": records[-1]["seconds"]}
    figures |= {"last_step": records[-1]["step"], "rate": max(record.get("learning_rate", 0) for record in records)}
    return point._asdict() | {key: round(value, 4) for key, value in figures.items()}


def collect_curve(results: Results, task: str, width: int, batch: int) -> dict[int, float]:
    """The median KL divergence over the seeds of the ordinary runs, by their steps."""
    points = [point for point in results if point == Point(task, width, point.seed, batch, point.steps)]
    return {steps: statistics.median(results[p]["kl"] for p in points if p.steps == steps) for steps in sorted({p.steps for p in points})}


def print_critical_batches(results: Results) -> None:
    """Solves steps ∝ 1 + critical / batch for each point and the usual batch at its KL divergence."""
    for task, width, batch in sorted({(p.task, p.width, p.batch) for p in results if p.batch > USUAL_BATCH}):
        usual = collect_curve(results, task, width, USUAL_BATCH)
        for steps, kl in collect_curve(results, task, width, batch).items():
            if not min(usual.values()) <= kl <= max(usual.values()):
                continue
            equal = math.exp(np.interp(-math.log(kl), -np.log(list(usual.values())), np.log(list(usual))))
            gain = equal / steps
            critical = (gain - 1) / (1 / USUAL_BATCH - gain / batch) if gain < batch / USUAL_BATCH else math.inf
            print(f"{task}, width {width}: {steps} steps of {batch} rows are worth {equal:.0f} of {USUAL_BATCH}; critical batch {critical:.0f}")


def draw_curves(results: Results, file: pathlib.Path) -> None:
    import matplotlib.pyplot as plt

    figure, axes = plt.subplots(1, len(TASKS), figsize=(9, 3.6), layout="constrained")
    widths = sorted({point.width for point in results})
    batches = sorted({point.batch for point in results})
    for panel, task in zip(axes, TASKS):
        for (width, style), (colour, batch) in itertools.product(zip(widths, itertools.cycle(["o--", "s-"])), enumerate(batches)):
            if curve := collect_curve(results, task, width, batch):
                panel.loglog(list(curve), list(curve.values()), style, color=f"C{colour}", label=f"batch {batch}, width {width}")
        panel.set(title=task, xlabel="steps of the training", ylabel="KL divergence in nats")
        panel.minorticks_off()
        panel.set_xticks(sorted({point.steps for point in results if point.steps}))
        panel.yaxis.set_major_locator(plt.LogLocator(subs=(1, 2, 3, 5)))
        for axis in panel.xaxis, panel.yaxis:
            axis.set_major_formatter("{x:g}")
    axes[0].legend(frameon=False, fontsize=8)
    figure.savefig(file, dpi=110)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tasks", nargs="+", choices=list(TASKS), default=list(TASKS))
    parser.add_argument("--widths", type=int, nargs="+", default=[32, 64], help="of the two hidden layers")
    parser.add_argument("--seeds", type=int, nargs="+", default=[0])
    parser.add_argument("--batches", type=int, nargs="*", default=[2048, 8192], help=f"beside {USUAL_BATCH}")
    parser.add_argument("--steps", type=int, nargs="*", default=[500, 2000, 8000])
    parser.add_argument("--max-work", type=float, default=4.2e6, help="the most steps times rows of a run")
    parser.add_argument("--extended", type=int, nargs="+", default=[], metavar="STEPS", help="also runs that get these steps by two extensions")
    parser.add_argument("--max-time", type=float, nargs="+", default=[], metavar="SECONDS", help="also runs with this train.max_time")
    parser.add_argument("--results", type=pathlib.Path, default=os.devnull, help="a file of JSON lines, which is continued")
    parser.add_argument("--figure", type=pathlib.Path)
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    points = []
    for width, task, seed in itertools.product(args.widths, args.tasks, args.seeds):
        usual = Point(task, width, seed)
        points += [usual._replace(steps=steps) for steps in args.steps]
        points += [usual._replace(batch=batch, steps=steps) for batch in args.batches for steps in args.steps]
        points += [usual._replace(steps=steps, extended=True) for steps in args.extended]
        points += [usual._replace(max_time=seconds) for seconds in args.max_time]
    with tempfile.TemporaryDirectory() as folder, args.results.open("a") as log:
        results = {Point(*(line[key] for key in Point._fields)): line for line in map(json.loads, args.results.read_text().splitlines())}
        program = built(folder, args.coordinator)
        for point in points:
            if point not in results and point.steps * point.batch <= args.max_work:
                results[point] = measure_point(program, pathlib.Path(folder), point, results)
                for out in sys.stdout, log:
                    print(json.dumps(results[point]), file=out, flush=True)
    print_critical_batches(results)
    if args.figure:
        draw_curves(results, args.figure)


if __name__ == "__main__":
    main()
