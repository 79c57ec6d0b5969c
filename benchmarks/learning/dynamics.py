"""Trains a molecule of the benchmark of learning from Python, and simulates its exported file with Langevin dynamics, without Kelvin.

    KELVIN_DATA=FOLDER python3 -m benchmarks.learning.dynamics [--task beads5] [--figure FILE]

It prints how far rotations and shifts change the file's energy, how far its forces are from PyTorch's, the walkers whose bonds have broken,
and the widths of the bonds as a ratio to those of the frames. It needs onnxruntime.
"""
import argparse
import json
import math
import os
import pathlib
import tempfile
from collections.abc import Callable

import kelvin
import numpy as np
import torch
from scipy.spatial.transform import Rotation

from benchmarks.learning.internal_coordinates import to_internal
from benchmarks.learning.molecules import TASKS, Molecule
from benchmarks.program import built

# Beads of 13 Da at 300 K have this thermal speed in Å/ps. The friction is 1/ps.
SPEED, TIME_STEP, STEPS_PER_FRAME, WALKERS = math.sqrt(249.4 / 13), 0.002, 50, 64
BROKEN_WIDTHS = 12
Potential = Callable[[np.ndarray], list[np.ndarray]]  # of frames [n, beads, 3]: their energies and their gradients


def simulate(potential: Potential, x: np.ndarray, picoseconds: float) -> np.ndarray:
    """BAOAB from frames [walkers, beads, 3], which returns [frames, walkers, beads, 3]."""
    rng, kept = np.random.default_rng(0), math.exp(-TIME_STEP)
    v, frames = SPEED * rng.normal(size=x.shape), []
    for step in range(round(picoseconds / TIME_STEP)):
        v = v - TIME_STEP * SPEED**2 * potential(x)[1]
        renewed = kept * v + math.sqrt(1 - kept**2) * SPEED * rng.normal(size=x.shape)
        x, v = x + TIME_STEP / 2 * (v + renewed), renewed
        if step % STEPS_PER_FRAME == 0:
            frames.append(x)
    return np.array(frames)


def draw_plots(task: Molecule, plots: dict[str, torch.Tensor], file: pathlib.Path) -> None:
    """Draws the free energy over φ and ψ for some sets of internal coordinates."""
    import matplotlib.pyplot as plt

    figure, axes = plt.subplots(1, len(plots), figsize=(3.3 * len(plots), 2.9), layout="constrained", sharey=True)
    for panel, (title, q) in zip(axes, plots.items()):
        shares = np.ma.masked_equal(task.count_torsions(q, bins=48)[0], 0)
        image = panel.imshow(np.ma.log(shares.max() / shares).T, origin="lower", extent=(-180, 180, -180, 180), vmin=0, vmax=6, cmap="viridis")
        panel.set(title=title, xlabel="φ in degrees", xticks=[-180, 0, 180], yticks=[-180, 0, 180])
    axes[0].set_ylabel("ψ in degrees")
    figure.colorbar(image, ax=axes, label="free energy in kT")
    figure.savefig(file, dpi=100)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--task", choices=[name for name in TASKS if name.startswith("beads5")], default="beads5")
    parser.add_argument("--picoseconds", type=float, default=100)
    parser.add_argument("--figure", type=pathlib.Path, help="a picture of the Ramachandran plots")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    import onnxruntime

    torch.manual_seed(0)
    torch.set_num_threads(1)
    task, options = TASKS[args.task], onnxruntime.SessionOptions()
    net, frames = task.formula(), task.parts[0]
    options.intra_op_num_threads = 1
    with tempfile.TemporaryDirectory() as folder:
        os.environ["KELVIN_PROGRAM"] = str(built(folder, args.coordinator))
        run = kelvin.train(frames, net, out=f"{folder}/run", backend={"threads": 1})
        run.load_into(net)
        run.export(f"{folder}/model.onnx", gradient=True)
        samples, session = run.sample(len(frames)).reshape(frames.shape), onnxruntime.InferenceSession(f"{folder}/model.onnx", options)
        verdict = run.evaluation["verdict"]

    def potential(x: np.ndarray) -> list[np.ndarray]:
        return session.run(["energy", "gradient"], {"x": x.astype("float32")})

    start = frames[:: len(frames) // WALKERS][:WALKERS].astype(float)
    start -= start.mean(1, keepdims=True)
    energies, gradients = potential(start)
    moved = start @ Rotation.random(WALKERS, random_state=0).as_matrix() + [3, -5, 8]
    x = torch.tensor(start).float().requires_grad_()
    wanted = torch.autograd.grad(net(x).sum(), x)[0].numpy()
    path = simulate(potential, start, args.picoseconds)
    q = to_internal(torch.tensor(path).flatten(0, 1), task.tree).view(len(path), WALKERS, -1)
    true, bonds = to_internal(task.frames, task.tree), slice(len(task.tree))
    is_lost = ~((q - true.mean(0)).abs() < BROKEN_WIDTHS * true.std(0))[..., bonds].all(2).all(0)
    q = q[len(q) // 10 :, ~is_lost].flatten(0, 1)
    print(json.dumps({
        "verdict": verdict,
        "change_by_motion_kt": float(abs(potential(moved)[0] - energies).max()),
        "relative_force_error": float(abs(gradients - wanted).max() / abs(wanted).max()),
        "lost_walkers": int(is_lost.sum()),
        "bond_widths": (q.std(0) / true.std(0))[bonds].round(decimals=3).tolist(),
    }))
    if args.figure:
        plots = {"frames": true, "Kelvin's samples": to_internal(torch.as_tensor(samples).double(), task.tree), "dynamics of the file": q}
        draw_plots(task, plots, args.figure)


if __name__ == "__main__":
    main()
