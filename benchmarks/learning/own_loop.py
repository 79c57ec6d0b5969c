"""Trains on mixtures with kelvin.train, with a loop of PyTorch around kelvin.Chains, and with persistent CD and NCE in plain PyTorch.

    python3 -m benchmarks.learning.own_loop [--dims 10 32] [--seeds 0 1 2] [--steps 3000] [--only-chains] [--tasks diamonds]

The loop around kelvin.Chains runs twice: on the flat base, where the network alone is measured, and on the Gaussian base, whose whole
energy is. The controls get the processor time of the first loop, which includes its export and its compilation. The best setting of each
for the first seed is used for the others. A further control is the Gaussian mixture that kelvin.train has fitted as its reference.
"""
import argparse
import os
import pathlib
import tempfile
import warnings
from collections.abc import Callable

import kelvin
import numpy as np
import torch
from torch import nn

from benchmarks.learning import shapes
from benchmarks.learning.controls import descend, noise_contrastive, persistent_cd, persistent_cd_with_mala
from benchmarks.learning.mixtures import read_mixture
from benchmarks.learning.tasks import NETWORKS, UNEQUAL, Energy, Modes
from benchmarks.program import built, processor_time

ROWS = 8000
Setting = tuple[Callable[..., Energy], tuple[float, ...]]  # a control, and its arguments after the seconds
CONTROLS: dict[str, list[Setting]] = {
    "persistent CD": [
        (persistent_cd, (0.01, 0.05, 0.0)),
        (persistent_cd, (0.01, 0.05, 0.05)),
        (persistent_cd, (0.003, 0.02, 0.01)),
        (persistent_cd_with_mala, (0.001, 10, 0.02)),
    ],
    "NCE": [(noise_contrastive, (rate,)) for rate in (0.003, 0.001, 0.0003)],
}
BACKEND = {"threads": 1}
MINIMAL = {"samples": 128, "scans": 4, "measure": 4, "figures": False}


def own_loop(net: nn.Module, rows: torch.Tensor, steps: int, seed: int, base: str) -> Energy:
    optimizer = torch.optim.Adam(net.parameters(), 0.01, (0.5, 0.999))
    with kelvin.Chains(net, rows, base=base, seed=seed, backend=BACKEND) as chains:
        for step in range(steps):
            descend(net, optimizer, rows, chains.step(), 1 - step / steps)
    return net if base == "flat" else chains.energy


def built_in(net: nn.Module, rows: torch.Tensor, steps: int, seed: int, out: pathlib.Path) -> Energy:
    keys = {"read": {"test_fraction": 0}, "train": {"frames": 0}, "evaluate": MINIMAL, "backend": BACKEND}
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", kelvin.KelvinWarning)  # of so short an evaluation
        run = kelvin.train(rows, net, steps=steps, seed=seed, out=out, progress=False, **keys)
    return run.whole_energy(net)


def compare(dim: int, seed: int, steps: int, controls: dict[str, list[Setting]], folder: str) -> dict[str, list[Setting]]:
    """Prints a line of results, and returns the controls with their best setting alone. Without any, only kelvin.Chains run."""
    task = Modes(dim, UNEQUAL, [0.5], seed=1, rotated=False)
    rows = torch.tensor(task.draw(ROWS, np.random.default_rng(seed))).float()

    def measured(train, *arguments) -> tuple[float, float]:
        torch.manual_seed(seed)
        began = processor_time()
        energy = train(NETWORKS["silu"](dim), rows, *arguments)
        took = processor_time() - began
        return task.error(energy).kl, took

    gaussian = measured(own_loop, steps, seed, "gaussian")  # first, since the first export of a process takes long
    flat = measured(own_loop, steps, seed, "flat")
    line = f"{dim}-D, seed {seed}: KL of Chains {flat[0]:.3f} in {flat[1]:.0f} s, on the Gaussian base {gaussian[0]:.3f}"
    if controls:
        out = pathlib.Path(tempfile.mkdtemp(dir=folder))
        trained = measured(built_in, steps, seed, out)
        mixture = read_mixture(out)
        assert mixture
        alone = task.error(lambda x: -mixture.log_prob(x)).kl
        line += f", of kelvin.train {trained[0]:.3f} in {trained[1]:.0f} s, of its mixture alone {alone:.3f}"
    best = {}
    for method, settings in controls.items():
        errors = {(train, arguments): measured(train, flat[1], *arguments)[0] for train, arguments in settings}
        train, arguments = min(errors, key=errors.__getitem__)
        best[method] = [(train, arguments)]
        line += f", of {method} {errors[train, arguments]:.3f} with {train.__name__}{arguments}"
    print(line, flush=True)
    return best


def measure_far_mass(name: str, seed: int, steps: int) -> None:
    """Prints the error of the loop on the flat base for a task with outliers, and the share of its mass that is far from the rows."""
    task = shapes.TASKS[name]
    rows = torch.tensor(task.split(1, np.random.default_rng(seed))[0]).float()
    torch.manual_seed(seed)
    error = task.error(own_loop(NETWORKS["silu"](rows.shape[1]), rows, steps, seed, "flat"), rows)
    print(f"{name}, seed {seed}: NLL {error.nll:.2f}, {error.far_share:.1%} of the mass far from the rows", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--dims", type=int, nargs="+", default=[10, 32])
    parser.add_argument("--seeds", type=int, nargs="+", default=[0, 1, 2])
    parser.add_argument("--steps", type=int, default=3000)
    parser.add_argument("--only-chains", action="store_true", help="leave out kelvin.train and the controls")
    parser.add_argument("--tasks", nargs="+", choices=shapes.TASKS, default=[], metavar="TASK", help="of benchmarks.learning, in place of the mixtures")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    torch.set_num_threads(1)
    with tempfile.TemporaryDirectory() as folder:
        os.environ["KELVIN_PROGRAM"] = str(built(folder, args.coordinator))
        controls = {dim: {} if args.only_chains else CONTROLS for dim in args.dims}
        for seed in args.seeds:
            for name in args.tasks:
                measure_far_mass(name, seed, args.steps)
            for dim in () if args.tasks else args.dims:
                controls[dim] = compare(dim, seed, args.steps, controls[dim], folder)


if __name__ == "__main__":
    main()
