"""Whole trainings for the check of a GPU: the seconds of a default run, and whether two short ones have the same bits.

    python3 -m benchmarks.gpu.trainings digits [--backend xla:cuda] [--coordinator PROGRAM]
    python3 -m benchmarks.gpu.trainings loaded
"""
import argparse
import concurrent.futures
import dataclasses
import json
import os
import pathlib
import subprocess
import tempfile
import time
from typing import Any

from benchmarks import ROOT, program

EXAMPLES = ROOT / "examples"
DIGITS = {"dataset": "npz", "path": str(EXAMPLES / "data/digits.npz"), "array": "images", "dequantise": "uniform", "divide": 17, "flatten": True}
# Experiments that leave the training to the defaults: a ladder on narrow rows, real wide rows, and a table with categories.
DEFAULT_RUNS: dict[str, dict[str, Any]] = {
    "rings": {"data": {"path": "rings.npy"}, "model": {"kind": "mlp", "hidden": [32, 32]}},
    "digits": {"data": DIGITS, "model": {"kind": "mlp"}},
    "orders": {"data": {"path": str(EXAMPLES / "data/orders.csv"), "leave_out": ["odd"], "categories": ["*"]}},
}
SHORT = ("train.steps=20", "evaluate.figures=false", "evaluate.scans=2", "evaluate.measure=0", "evaluate.samples=64")
CONVOLUTION_GRAPHS = "--xla_gpu_enable_command_buffer=+CONVOLUTION"


def add_flags(flags: str) -> dict[str, str]:
    """Returns the variable XLA_FLAGS with further flags, so that a variant differs from the usual run in these alone."""
    return {"XLA_FLAGS": f"{os.environ.get('XLA_FLAGS', '')} {flags}".strip()}


@dataclasses.dataclass
class Training:
    experiment: pathlib.Path
    options: tuple[str, ...] = ()
    env: dict[str, str] = dataclasses.field(default_factory=dict)


def list_pairs(cards: list[str]) -> dict[str, tuple[Training, Training]]:
    """Returns the trainings that must have the same bits. The first pair shares its compiled programs."""
    images, ladder = EXAMPLES / "digits/conv.yaml", EXAMPLES / "replicas.yaml"
    one, other, both = ({"CUDA_VISIBLE_DEVICES": ",".join(some)} for some in (cards[:1], cards[1:2], cards[:2]))
    return {
        "loaded": (Training(images, env=one), Training(images, env=one)),
        "processes": (Training(ladder, env=one), Training(ladder, ("--replicas", "3", "--spawn", "process"), one)),
        "graphs": (Training(images, env=one), Training(images, env=one | add_flags(CONVOLUTION_GRAPHS))),
        "cards": (Training(images, env=one), Training(images, env=other)),
        "copies": (Training(ladder, env=one), Training(ladder, ("--replicas", "2"), both)),
    }


def train(args: argparse.Namespace, training: Training, keys: tuple[str, ...], programs: str = "off") -> tuple[dict[str, Any], dict[str, Any]]:
    """Returns run.json with the run's evaluation under "evaluation", and the last event of each kind. programs is KELVIN_PROGRAMS."""
    out = pathlib.Path(tempfile.mkdtemp(dir=args.work), "run")
    command = [args.coordinator, "train", training.experiment, "--out", out, "--backend", args.backend, "--events", "-", *training.options]
    done = subprocess.run([*command, *(word for key in keys for word in ("--set", key))], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          text=True, env=os.environ | {"KELVIN_PROGRAMS": programs} | training.env)  # fmt: skip
    events = {event["event"]: event for event in map(json.loads, done.stdout.splitlines())}
    if done.returncode:
        raise SystemExit(f"train has ended with {done.returncode}: {json.dumps(events.get('end', {}).get('errors'))}")
    return json.loads((out / "run.json").read_text()) | {"evaluation": json.loads((out / "evaluation.json").read_text())}, events


def write_rings(path: pathlib.Path) -> None:
    """Writes 10,000 points on two rings, a fifth of them on the inner one."""
    import numpy as np  # The check imports this module, and needs no package itself.

    rng, n = np.random.default_rng(0), 10_000
    radius, angle = np.where(rng.random(n) < 0.2, 1, 2) + rng.normal(0, 0.1, n), rng.uniform(0, 2 * np.pi, n)
    np.save(path, np.stack([radius * np.cos(angle), radius * np.sin(angle)], 1).astype("float32"))


def time_default_run(args: argparse.Namespace) -> None:
    """Nothing is compiled beforehand. The host has the seconds in which neither the compiler nor the card is waited for."""
    write_rings(args.work / "rings.npy")
    experiment = args.work / "experiment.yaml"
    experiment.write_text(json.dumps(DEFAULT_RUNS[args.case]))
    began = time.perf_counter()
    run, events = train(args, Training(experiment), SHORT if args.small else ())
    seconds = time.perf_counter() - began
    text = f"{seconds:.1f} s on {run['backend']}"
    if device := events.get("device"):
        host = max(0, seconds - device["compiling"] - device["waiting"])
        text += f": compiling {device['compiling']:.1f}, device {device['waiting']:.1f}, host {host:.1f}"
    evaluation = run["evaluation"]
    nll = "none" if evaluation.get("nll") is None else f"{evaluation['nll']:.3f}"
    print(f"{text}; {run['steps']:,} steps in {run['seconds']:.1f} s, NLL {nll}, {evaluation.get('status')}")


def compare_bits(args: argparse.Namespace) -> None:
    pair = list_pairs(os.environ.get("CUDA_VISIBLE_DEVICES", "0,1").split(","))[args.case]
    programs = str(args.work / "programs") if args.case == "loaded" else "off"
    with concurrent.futures.ThreadPoolExecutor(1 if args.case == "loaded" else 2) as pool:
        first, second = pool.map(lambda training: train(args, training, SHORT, programs)[0]["digest"], pair)
    if first != second:
        raise SystemExit(f"the digests are {first[:16]} and {second[:16]}")
    if args.case == "loaded" and not any(path.is_file() for path in pathlib.Path(programs).rglob("*")):
        raise SystemExit("no compiled program was kept")
    print(f"both {first[:16]}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("case", choices=[*DEFAULT_RUNS, *list_pairs([])], help="a default run, or a pair of trainings")
    parser.add_argument("--backend", default="xla:cuda")
    parser.add_argument("--small", action="store_true", help="a few steps, for a machine without a GPU")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        args.work, args.coordinator = pathlib.Path(work), program.built(work, args.coordinator)
        (time_default_run if args.case in DEFAULT_RUNS else compare_bits)(args)


if __name__ == "__main__":
    main()
