"""Compares groups that average their parameters with data parallelism and with one group alone, at equal steps.

    python3 -m benchmarks.cluster.groups modes particles [--seeds 1 2 3] [--cases groups parallel alone]
    python3 -m benchmarks.cluster.groups mnist --set data.path=FOLDER

modes is an MLP on five Gaussians with eight groups, and particles the network of examples/particles.yaml with four. Data parallelism has
the rows and chains of all groups in one. The script prints KL(truth | model) in nats, from a grid or from four_particles.py's SMC. For
mnist, noise levels at 7 × 7 pixels with four groups, it prints the test NLL. By default the groups average as seldom as 15
rounds allow.
"""
import argparse
import json
import pathlib
import subprocess
import tempfile
from collections.abc import Callable

import numpy as np

from benchmarks import ROOT
from benchmarks.program import built

EXAMPLES = ROOT / "examples"
MEANS, WEIGHTS, STD = [[-3, -2], [3, -2], [0, 3], [0, -0.5], [3.5, 3]], [0.4, 0.25, 0.2, 0.1, 0.05], 0.35
MIN_ROUNDS, INTERVALS = 15, (10, 20, 50, 100, 200, 500)

Task = Callable[[int, list[str]], float]  # the KL divergence with so many times the rows and chains of a group, and with further keys


def modes(program: pathlib.Path) -> Task:
    grid = np.stack(np.meshgrid(*[np.linspace(-9, 9, 181)] * 2), -1).reshape(-1, 2)
    log_p = np.logaddexp.reduce(np.log(WEIGHTS) - ((grid[:, None] - np.array(MEANS)) ** 2).sum(2) / (2 * STD**2), 1)
    log_p -= np.logaddexp.reduce(log_p)

    def kl(times: int, sets: list[str]) -> float:
        experiment = {
            "data": {"dataset": "mixture", "means": MEANS, "weights": WEIGHTS, "std": STD, "samples": 50000, "test_samples": 100},
            "model": {"kind": "mlp", "hidden": [32, 32]}, "sampler": {"kind": "mala", "steps": 3}, "tempering": {"rungs": 6, "chains": 16 * times},
            "train": {"batch": 16 * times, "frames": 0, "trajectory_bytes": 0, "cut_every": 0, "log_every": 100},
            "backend": {"kind": "go", "threads": 1}, "evaluate": {"samples": 16, "scans": 2, "measure": 0, "figures": False},
        }  # fmt: skip
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "x.yaml").write_text(json.dumps(experiment))
            np.save(f"{folder}/grid.npy", grid.astype("float32"))
            for command in (["train", "x.yaml", "--out", "run", *(f"--set={s}" for s in sets)], ["energies", "grid.npy", "--run", "run", "--out", "e.npz"]):
                subprocess.run([program, *command], cwd=folder, check=True, capture_output=True)
            log_q = -np.load(f"{folder}/e.npz")["energy"].astype(float)
        return float(np.exp(log_p) @ (log_p - log_q + np.logaddexp.reduce(log_q)))

    return kl


def particles(program: pathlib.Path) -> Task:
    from benchmarks.learning import four_particles as p  # it needs PyTorch

    test, log_z = p.true_rows(12000, 2)
    entropy = float(p.true_energy(test).mean()) + log_z

    def kl(times: int, sets: list[str]) -> float:
        sets = ["train.steps=1000", "train.chain_steps=5", "optimizer.ema=0.998", *sets]
        energy = p.trained(program, [f"tempering.chains={8 * times}", f"train.batch={64 * times}", *sets])
        return p.normalised(energy, test, log_z, 0).nll(test) - entropy

    return kl


def mnist(program: pathlib.Path) -> Task:
    def nll(times: int, sets: list[str]) -> float:
        sets = ["data.resize=[7, 7]", "model.hidden=[64, 64]", f"tempering.chains={8 * times}", f"train.batch={64 * times}", "backend.threads=1", *sets]
        with tempfile.TemporaryDirectory() as run:
            unmeasured = "--set=evaluate={samples: 16, scans: 2, measure: 0, figures: false}"
            subprocess.run([program, "train", EXAMPLES / "mnist.yaml", "--out", run, unmeasured, *(f"--set={s}" for s in sets)], check=True, capture_output=True)
            evaluate = [program, "evaluate", run, "--chains=32", "--scans=200", "--measure=400", "--samples=64", "-o", "json"]
            return float(json.loads(subprocess.run(evaluate, check=True, capture_output=True).stdout)["nll"])

    return nll


TASKS = {"modes": (modes, 8, 1500), "particles": (particles, 4, 1000), "mnist": (mnist, 4, 1500)}  # with their groups and steps


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tasks", nargs="+", choices=TASKS)
    parser.add_argument("--seeds", type=int, nargs="+", default=[1, 2, 3])
    parser.add_argument("--cases", nargs="+", default=["groups", "parallel", "alone"], choices=["groups", "parallel", "alone"])
    for name in ("groups", "steps", "every"):
        parser.add_argument(f"--{name}", type=int, help="instead of the task's")
    parser.add_argument("--momentum", type=float, default=0.5, help="of the outer step")
    parser.add_argument("--set", action="append", default=[], help="a key of all cases")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        program = built(folder, args.coordinator)
        for name in args.tasks:
            make, groups, steps = TASKS[name]
            kl, groups, steps = make(program), args.groups or groups, args.steps or steps
            every = args.every or max(n for n in INTERVALS if n * MIN_ROUNDS <= steps)
            averaging = f"averaging={{groups: {groups}, every: {every}, outer: nesterov, lr: 1, momentum: {args.momentum}}}"
            for case in args.cases:
                sets = [f"train.steps={steps}", *args.set, *([averaging] if case == "groups" else [])]
                found = [kl(groups if case == "parallel" else 1, [f"seed={seed}", *sets]) for seed in args.seeds]
                label = f"{groups} groups, every {every}" if case == "groups" else case
                print(f"{name}, {steps} steps, {label}: {np.mean(found):.4f} ({', '.join(f'{x:.4f}' for x in found)})", flush=True)


if __name__ == "__main__":
    main()
