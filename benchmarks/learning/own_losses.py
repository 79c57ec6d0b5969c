"""Trains the examples with a loss of their own in Kelvin and in a plain loop of PyTorch, and judges both with scikit-learn and SciPy.

    python -m benchmarks.learning.own_losses [--steps 1500] [--seed 0] [--picture FILE] [EXAMPLE ...]

Both get the same network, first weights, rows, batch and steps; Kelvin holds some of these rows out. The loop has Adam with a cosine rate.
A step's time is that of the processor, after the first fifth of the steps. It needs kelvin, torch, scikit-learn, psutil and matplotlib.
"""

import argparse
import runpy
import tempfile
import time
import warnings
from collections.abc import Callable
from pathlib import Path
from typing import Any

import kelvin
import numpy as np
import psutil
import torch
from scipy.spatial.distance import cdist
from sklearn.datasets import load_digits, make_moons
from sklearn.neighbors import NearestNeighbors

EXAMPLES = {"mean_flow": "AverageVelocity", "shortcut": "Shortcut", "drifting": "Generator"}
FOLDER = Path(__file__).parents[2] / "examples" / "python"
BATCH, RATE = 256, 2e-3


def datasets() -> dict[str, tuple[np.ndarray, np.ndarray]]:
    """Training and test rows, with a spread of about 1."""
    random = np.random.default_rng(0)
    moons = make_moons(12_000, noise=0.05, random_state=0)[0]
    digits = random.permutation(load_digits().data)
    digits = (digits + random.uniform(size=digits.shape)) / 17
    moons, digits = (((x - x.mean()) / x.std()).astype("float32") for x in (moons, digits))
    return {"moons": (moons[:10_000], moons[10_000:]), "digits": (digits[:1400], digits[1400:])}


def judge(samples: np.ndarray, test: np.ndarray) -> str:
    """The energy distance, and how often the five nearest neighbours are of a row's own set: 0.5 is ideal."""
    both, n = np.concatenate([samples[: len(test)], test]), len(test)
    neighbours = NearestNeighbors(n_neighbors=5).fit(both).kneighbors(return_distance=False)
    own = ((neighbours < n) == (np.arange(2 * n) < n)[:, None]).mean()
    within = sum(cdist(x, x).sum() / (len(x) * (len(x) - 1)) for x in (samples, test))
    return f"energy distance {2 * cdist(samples, test).mean() - within:.4f}, neighbours {own:.3f}"


def in_kelvin(net: Any, term: Callable[..., Any], generate: Callable[..., Any], x: np.ndarray, steps: int, seed: int) -> tuple[np.ndarray, float]:
    """Samples, and the seconds of a step."""
    times = {}

    def note_time(record: dict[str, Any]) -> None:
        times[record["step"]] = sum(sum(child.cpu_times()[:2]) for child in psutil.Process().children() if "train" in child.cmdline())

    with tempfile.TemporaryDirectory() as folder:
        keys: dict[str, Any] = {"read": {"test_fraction": 0}, "train": {"batch": BATCH, "log_every": steps // 5}, "callback": note_time}
        keys |= {"model": {"generator": generate}, "evaluate": {"figures": False}, "backend": {"threads": 1}, "progress": False}
        run = kelvin.train(x, net, loss={"kind": "custom", "terms": [term]}, steps=steps, seed=seed, out=f"{folder}/run", **keys)
        return np.asarray(run.sample(2000, seed=1)), (times[steps] - times[steps // 5]) / (steps - steps // 5)


def in_a_loop(net: Any, term: Callable[..., Any], generate: Callable[..., Any], x: np.ndarray, steps: int) -> tuple[np.ndarray, float]:
    """`in_kelvin` for the loop, which changes the network."""
    rows, optimizer = torch.tensor(x), torch.optim.Adam(net.parameters(), RATE)
    rates = torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, steps)
    for step in range(steps):
        if step == steps // 5:
            began = time.process_time()
        optimizer.zero_grad()
        term(net, rows[torch.randint(len(rows), (BATCH,))]).backward()
        optimizer.step()
        rates.step()
    seconds = (time.process_time() - began) / (steps - steps // 5)
    with torch.no_grad():
        return generate(net, torch.randn(2000, x.shape[1])).numpy(), seconds


def draw(results: dict[str, np.ndarray], path: str) -> None:
    import matplotlib.pyplot as plt

    figure, axes = plt.subplots(len(results) // 4, 4, figsize=(12, len(results) // 4 * 3), layout="tight")
    for ax, (title, x) in zip(axes.flat, results.items()):
        if x.shape[1] == 2:
            ax.scatter(*x.T, s=1)
        else:
            ax.imshow(x[:36].reshape(6, 6, 8, 8).swapaxes(1, 2).reshape(48, 48), "gray_r")
        ax.set_title(title)
    figure.savefig(path)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("examples", nargs="*", default=list(EXAMPLES))
    parser.add_argument("--steps", type=int, default=1500, help="a multiple of 5")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--picture", help="a file for the samples")
    args = parser.parse_args()
    torch.set_num_threads(1)
    warnings.filterwarnings("ignore", "no test rows")
    results = {}
    for name in args.examples:
        example = runpy.run_path(str(FOLDER / f"{name}.py"))
        for data, (x, test) in datasets().items():
            torch.manual_seed(args.seed)
            parts = (example[EXAMPLES[name]](x.shape[1]), example[name], example["generate"], x, args.steps)
            for trainer, (samples, seconds) in {"Kelvin": in_kelvin(*parts, args.seed), "loop": in_a_loop(*parts)}.items():
                print(f"{name}, {data}, {trainer}: {judge(samples, test)}, {1000 * seconds:.2f} ms a step", flush=True)
                results[f"{name}, {data}, {trainer}"] = samples
    if args.picture:
        draw(results, args.picture)


if __name__ == "__main__":
    main()
