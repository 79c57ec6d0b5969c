"""Does a second core make a job faster? Times a job on a cluster with one replica on one core, and with two replicas on two cores.

    python3 -m benchmarks.cluster.speedup [--rounds 3] [--scale 1] [--ceiling] [mlp noise cnn]

The control is two independent jobs at the same time, each with one replica on its own core: twice their rate is what this machine
gives for perfect scaling. The share is the speed-up over that of the control, and a median of the rounds. It does not depend on the
time of one job alone, which is measured once. The step leaves out compilation; the job is the time from `submit` to its results.
With --ceiling, two independent jobs with half the batch and half the ladders each take the place of the two replicas. They exchange
nothing and never wait for each other, so their share shows what the smaller batches alone cost.
The benchmark needs Linux, two idle cores, which the coordinator shares, NumPy, and `make build`.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import pathlib
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

import numpy as np

from benchmarks import ROOT

PROGRAM = pathlib.Path(os.environ.get("KELVIN_PROGRAM", ROOT / "bin" / "coordinator"))
PHASES = ("step", "evaluation", "job")
COMPILING_STEPS = 3  # the longest steps, which include compilations
BATCH = 128  # rows; this and the ladders of the cases are the defaults
POLL_SECONDS = 0.1
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Case(NamedTuple):
    """An experiment with its numbers of ladders and steps, and of the evaluation's adapting and measured scans."""

    keys: str
    chains: int
    steps: int
    scans: int
    measure: int
    samples: int


CASES = {
    "mlp": Case("model: {kind: mlp, hidden: [128, 128]}", 128, 800, 50, 200, 500),  # 10 numbers on a ladder of temperatures
    "noise": Case("tempering: {path: noise}", 16, 200, 50, 500, 128),  # 14 × 14 pixels, as in examples/mnist.yaml
    "cnn": Case("model: {kind: conv, channels: [8, 16], base: gaussian}", 128, 20, 4, 8, 256),  # 12 × 12 pixels on a ladder of temperatures
}


def strokes(random: np.random.Generator, n: int, side: int) -> np.ndarray:
    """Returns n images [n, 1, side, side], each with two soft line segments."""
    grid = np.stack(np.meshgrid(*[np.linspace(0, 1, side)] * 2), -1).reshape(1, -1, 2)
    ink = np.zeros((n, side * side))
    for _ in range(2):
        a, b = random.uniform(0.15, 0.85, (2, n, 1, 2))
        along = np.clip(((grid - a) * (b - a)).sum(-1) / ((b - a) ** 2).sum(-1), 0, 1)[..., None]
        ink = np.maximum(ink, np.exp(-((grid - a - along * (b - a)) ** 2).sum(-1) / 0.006))
    return ink.reshape(n, 1, side, side)


def write_experiments(folder: pathlib.Path) -> None:
    """Writes the data and the YAML of every case."""
    random = np.random.default_rng(0)
    rows = {
        "mlp": random.normal(size=(6, 10))[random.integers(6, size=10000)] + 0.4 * random.normal(size=(10000, 10)),
        "cnn": strokes(random, 4000, 12) + 0.05 * random.normal(size=(4000, 1, 12, 12)),
        "noise": strokes(random, 6000, 14),
    }
    for name, case in CASES.items():
        np.save(folder / f"{name}.npy", rows[name].astype("float32"))
        (folder / f"{name}.yaml").write_text(f"name: {name}\ndata: {{dataset: npy, path: {name}.npy}}\n{case.keys}\nbackend: {{threads: 1}}\n")


class Cluster:
    """One coordinator and some replicas on loopback."""

    def __init__(self, folder: pathlib.Path, stack: contextlib.ExitStack) -> None:
        with contextlib.ExitStack() as ports:
            api, peer, nats = (f"127.0.0.1:{ports.enter_context(socket.create_server(('127.0.0.1', 0))).getsockname()[1]}" for _ in range(3))
        self.folder, self.stack, self.url = folder, stack, f"http://{api}"
        # Stored programs would favour the later runs.
        self.env = {**os.environ, "KELVIN_CONFIG": str(folder / "contexts"), "KELVIN_SERVER": self.url, "KELVIN_PROGRAMS": "off"}
        self.start(PROGRAM, "serve", "--name", "a", "--data-dir", "a", "--listen", api, "--peer-listen", peer, "--nats-listen", nats)
        self.command("token", "bootstrap", "--patience", "120s", "--out", "admin.token")
        self.env["KELVIN_TOKEN"] = (folder / "admin.token").read_text().strip()
        self.command("token", "create", "join", "--scope", "join", "--out", "join.token")

    def start(self, *words: object, **env: str) -> None:
        log = self.stack.enter_context(open(self.folder / "log", "a"))
        process = subprocess.Popen([str(w) for w in words], cwd=self.folder, stdout=log, stderr=log, env={**self.env, **env})
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)

    def command(self, *words: object) -> None:
        done = subprocess.run([PROGRAM, *map(str, words)], cwd=self.folder, env=self.env, capture_output=True, text=True)
        if done.returncode:
            sys.exit(done.stderr)

    def add_replica(self, core: int, *flags: object) -> None:
        login = "--coordinator", self.url, "--token-file", "join.token", "--id", f"r{core}", "--data-cache", "cache"
        self.start("taskset", "-c", core, PROGRAM.with_name("replica"), *login, *flags, GOMAXPROCS="1")

    def get(self, path: str) -> list[Any]:
        """Returns the JSON values of an answer, one for each line."""
        request = urllib.request.Request(self.url + path, headers={"Authorization": "Bearer " + self.env["KELVIN_TOKEN"]})
        with OPENER.open(request, timeout=60) as answer:
            text = answer.read().decode()
        try:
            return [json.loads(text)]
        except json.JSONDecodeError:
            return [json.loads(line) for line in text.splitlines() if line]


@contextlib.contextmanager
def cluster() -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        yield Cluster(pathlib.Path(folder), stack)


def timed(experiment: pathlib.Path, cores: list[int], args: argparse.Namespace, divisor: int = 1) -> dict[str, float]:
    """Returns the seconds of a step, of the evaluation and of the whole job, with one replica and one shard for each core.

    The batch and the ladders are divided by divisor.
    """
    case = CASES[experiment.stem]
    steps = max(2 * COMPILING_STEPS, int(case.steps * args.scale))
    keys = {
        "train.steps": steps,
        "train.frames": 0,
        "train.log_every": 1,
        "train.batch": BATCH // divisor,
        "tempering.chains": case.chains // divisor,
        "tempering.split": len(cores),
        "evaluate.scans": max(2, int(case.scans * args.scale)),
        "evaluate.measure": max(4, int(case.measure * args.scale)),
        "evaluate.samples": case.samples,
    }
    if experiment.stem == "noise":
        keys["loss.contrast_from"] = steps * 9 // 10
    with cluster() as c:
        for core in cores:
            c.add_replica(core, *(["--trace", args.traces / f"{experiment.stem}-{core}-of-{len(cores)}.json"] if args.traces else []))
        c.command("submit", experiment, "--name", "x", "--min-replicas", len(cores), *(f"--set={key}={value}" for key, value in keys.items()))
        submitted, trained = time.monotonic(), None
        while (state := c.get("/v1/experiments/x")[0])["phase"] not in ("completed", "failed"):
            if trained is None and state.get("evaluation"):
                trained = time.monotonic()
                if args.steps_only:
                    break
            time.sleep(POLL_SECONDS)
        ended = time.monotonic()
        if state["phase"] == "failed" or trained is None:
            sys.exit(f"{experiment.stem}: {state['phase']}: {state.get('message')}")
        seconds = [record["seconds"] for record in c.get("/v1/experiments/x/metrics") if "seconds" in record]
    usual = np.sort(np.diff(seconds))[:-COMPILING_STEPS]
    return {"step": float(usual.mean()), "evaluation": ended - trained, "job": ended - submitted}


def side_by_side(experiment: pathlib.Path, cores: list[int], args: argparse.Namespace, divisor: int = 1) -> dict[str, float]:
    """Returns the mean of the results of timed for independent jobs that run at the same time, one on each core."""
    with ThreadPoolExecutor(len(cores)) as pool:
        jobs = list(pool.map(lambda core: timed(experiment, [core], args, divisor), cores))
    return {phase: statistics.mean(times[phase] for times in jobs) for phase in PHASES}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", default=list(CASES))
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--scale", type=float, default=1, help="factor of the steps and the scans")
    parser.add_argument("--steps-only", action="store_true", help="do not wait for the evaluation")
    parser.add_argument("--ceiling", action="store_true", help="time two independent halves of a step instead of two replicas")
    parser.add_argument("--traces", type=lambda text: pathlib.Path(text).resolve(), help="folder for the timelines of the replicas")
    args = parser.parse_args()
    args.steps_only |= args.ceiling  # an evaluation does not shrink with the batch
    cores = sorted(os.sched_getaffinity(0))[:2]
    phases = PHASES[:1] if args.steps_only else PHASES
    rounds: dict[str, list[tuple[dict[str, float], ...]]] = {name: [] for name in args.cases}
    with tempfile.TemporaryDirectory() as folder:
        write_experiments(pathlib.Path(folder))
        for _ in range(args.rounds):
            for name in args.cases:
                experiment = pathlib.Path(folder, f"{name}.yaml")
                one = rounds[name][0][0] if rounds[name] else timed(experiment, cores[:1], args)
                control = side_by_side(experiment, cores, args)
                two = side_by_side(experiment, cores, args, divisor=2) if args.ceiling else timed(experiment, cores, args)
                rounds[name].append((one, control, two))
                print(name, *(f"{p} {one[p]:.4g}, {control[p]:.4g}, {two[p]:.4g} s;" for p in phases), file=sys.stderr, flush=True)
    compared = "two halves" if args.ceiling else "two replicas"
    print(f"| job | phase | one replica, s | {compared}, s | speed-up | of the control | share |\n|---|---|---|---|---|---|---|")
    for name, results in rounds.items():
        for p in phases:
            table = [(one[p], two[p], one[p] / two[p], 2 * one[p] / control[p], control[p] / two[p] / 2) for one, control, two in results]
            print(f"| {name} | {p} |", *(f"{statistics.median(column):.3g} |" for column in zip(*table)))


if __name__ == "__main__":
    main()
