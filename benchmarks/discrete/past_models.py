"""Models trained by Kelvin with a ladder of temperatures, and with one of earlier models of the same training (tempering.path: trajectory).

Restricted Boltzmann machines learn three clusters of different widths. With 10 hidden units the likelihood is exact, and so are draws of the
model, which show how much of it is in each cluster. A network learns two modes of different widths in 8 dimensions, of which the narrow one has 0.8
of the data; its share in the model is known by importance sampling."""
import argparse
import json
import os
import pathlib
import shutil
import subprocess
import tempfile

import numpy as np

from benchmarks.discrete.exact_rbm import solve
from benchmarks.program import built

HIDDEN, ROWS = 10, 4000
DATA = {120: ((0.01, 0.03, 0.25), (0.57, 0.29, 0.14)), 200: ((0.01, 0.02, 0.35), (0.65, 0.32, 0.03))}  # share of flipped bits, and of the rows
STEPS = {(120, "linear"): 4000, (120, "trajectory"): 2700, (200, "linear"): 3000, (200, "trajectory"): 2200}  # which take about the same time


def clusters(sites: int, seed: int) -> tuple[np.ndarray, np.ndarray, np.ndarray, np.ndarray]:
    """Centres [3, sites], training rows, test rows, and the shares of the clusters among these."""
    rng, (flips, shares) = np.random.default_rng(100 + seed), DATA[sites]
    centres = (rng.random((3, sites)) < 0.5).astype(np.float32)

    def rows() -> tuple[np.ndarray, np.ndarray]:
        cluster = rng.choice(3, ROWS, p=shares)
        flipped = rng.random((ROWS, sites)) < np.array(flips)[cluster][:, None]
        return np.abs(centres[cluster] - flipped).astype(np.float32), np.bincount(cluster, minlength=3) / ROWS

    (train, _), (test, found) = rows(), rows()
    return centres, train, test, found


def judged(run: pathlib.Path, centres: np.ndarray, test: np.ndarray, shares: np.ndarray) -> tuple[float, float]:
    """Log likelihood of a test row in nats, and the share of the model in a wrong cluster."""
    likelihood, samples = solve(run, test, 20_000)
    nearest = np.stack([np.abs(samples - centre).sum(1) for centre in centres], 1).argmin(1)
    return likelihood, float(np.abs(np.bincount(nearest, minlength=3) / len(samples) - shares).sum() / 2)


def train(program: pathlib.Path, folder: pathlib.Path, experiment: str) -> tuple[pathlib.Path, float]:
    """The folder of a training on one core, and its seconds."""
    run = folder / "run"
    shutil.rmtree(run, ignore_errors=True)
    (folder / "experiment.yaml").write_text(experiment + "evaluate: {samples: 2, scans: 10, measure: 0, figures: false}\nbackend: {threads: 1}\n")
    subprocess.run([program, "train", folder / "experiment.yaml", "--out", run], check=True, capture_output=True, env={**os.environ, "GOMAXPROCS": "1"})
    return run, json.loads((run / "metrics.jsonl").read_text().splitlines()[-1])["seconds"]


def machine(program: pathlib.Path, folder: pathlib.Path, sites: int, seed: int, path: str) -> tuple[float, float, float]:
    """Log likelihood of a test row in nats, the share of the model in a wrong cluster, and the seconds of the training."""
    centres, rows, test, shares = clusters(sites, seed)
    np.save(folder / "train.npy", rows)
    run, seconds = train(program, folder, f"""seed: {seed}
data: {{dataset: npy, path: train.npy, states: binary}}
model: {{kind: rbm, hidden_units: {HIDDEN}}}
optimizer: {{lr: {{kind: cosine, start: 0.01, end: 0.0001}}}}
tempering: {{path: {path}, rungs: 8, chains: 64}}
train: {{steps: {STEPS[sites, path]}, batch: 256}}
""")
    return *judged(run, centres, test, shares), seconds


def log_normal(x: np.ndarray, mean: float, width: float) -> np.ndarray:
    return np.asarray(-0.5 * ((x - mean) / width) ** 2 - np.log(width) - 0.5 * np.log(2 * np.pi))


def network(program: pathlib.Path, folder: pathlib.Path, seed: int, path: str) -> tuple[float, float]:
    """The share of the model in the narrow mode, and the seconds of the training."""
    rng, dim, n = np.random.default_rng(seed), 8, 20_000

    def modes(n: int, narrow: float, scale: float) -> np.ndarray:
        return np.where(rng.random((n, 1)) < narrow, 0.15 * scale * rng.normal(size=(n, dim)), 1.5 + scale * rng.normal(size=(n, dim)))

    def density(x: np.ndarray, narrow: float, scale: float) -> np.ndarray:
        return np.asarray(np.logaddexp(np.log(narrow) + log_normal(x, 0, 0.15 * scale).sum(1), np.log(1 - narrow) + log_normal(x, 1.5, scale).sum(1)))

    np.save(folder / "train.npy", modes(4000, 0.8, 1).astype(np.float32))
    run, seconds = train(program, folder, f"""seed: {seed}
data: {{dataset: npy, path: train.npy}}
model: {{kind: mlp, hidden: [48, 48]}}
optimizer: {{beta2: 0.99, lr: {{kind: cosine, start: 0.01, end: 0.0018}}}}
tempering: {{path: {path}, rungs: 8, chains: 64}}
train: {{steps: 2400, batch: 400}}
""")
    points = np.concatenate([modes(n, 0.8, 1), modes(n, 0.5, 1.6), 0.3 + 2 * rng.normal(size=(n, dim))])
    np.save(folder / "points.npy", points.astype(np.float32))
    subprocess.run([program, "energies", folder / "points.npy", "--run", run, "--out", folder / "energies.npz"], check=True, capture_output=True)
    drawn = np.logaddexp.reduce([density(points, 0.8, 1), density(points, 0.5, 1.6), log_normal(points, 0.3, 2).sum(1)])
    logs = -np.load(folder / "energies.npz")["energy"] - drawn
    weights = np.exp(logs - logs.max())
    return float(weights[(points**2).sum(1) < 1].sum() / weights.sum()), seconds


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--seeds", type=int, nargs="*", default=range(8))
    parser.add_argument("--only", nargs="*", default=["200", "120", "network"], choices=["200", "120", "network"], help="sites of a machine, or the network")
    parser.add_argument("--coordinator", type=pathlib.Path, help="the program; built from this repository if left out")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        program = built(folder, args.coordinator)
        for of in args.only:
            units = ["in the narrow mode", "s"] if of == "network" else ["nats a test row", "in a wrong cluster", "s"]
            for path in ["linear", "trajectory"]:
                found = [network(program, folder, seed, path) if of == "network" else machine(program, folder, int(of), seed, path) for seed in args.seeds]
                columns = zip(units, zip(*found, strict=True), strict=True)
                print(f"{of}, {path}:", "; ".join(f"{np.median(v):.2f} ({min(v):.2f} to {max(v):.2f}) {unit}" for unit, v in columns), flush=True)


if __name__ == "__main__":
    main()
