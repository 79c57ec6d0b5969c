"""Trains the noise levels of photographs on one core, and compares it with a mixture of 16 Gaussians at the same noise.

The data are CIFAR-10's binary files, averaged down to --side pixels. FD is that of 1,000 samples; for the mixture it is the mean of five draws."""
import argparse
import json
import pathlib
import tempfile
import time

import numpy as np
import torch

from benchmarks.images.noise import flags
from benchmarks.images.photograph_controls import Judge, Mixture
from benchmarks.program import built, processor_seconds

SIDE, CHANNELS = 32, 3
SAMPLES = 1000
EXPERIMENT = """data: {dataset: npz, path: train.npz, test_path: test.npz, array: x, labels: y, divide: 255}
tempering: {path: noise}
"""


def convert(files: list[pathlib.Path], side: int, to: pathlib.Path) -> tuple[torch.Tensor, torch.Tensor]:
    """Writes the images of CIFAR-10 files as bytes, and returns them from 0 to 1, [n, 3, side, side], with their labels."""
    records = np.concatenate([np.fromfile(file, np.uint8) for file in files]).reshape(-1, 1 + CHANNELS * SIDE * SIDE)
    by = SIDE // side
    means = records[:, 1:].reshape(-1, CHANNELS, side, by, side, by).mean((3, 5), dtype=np.float32)
    images = (means + 0.5).astype(np.uint8)
    np.savez(to, x=images, y=records[:, 0])
    return torch.tensor(images) / 255, torch.tensor(records[:, 0]).long()


def compare(program: pathlib.Path, args: argparse.Namespace, out: pathlib.Path) -> None:
    out.mkdir(parents=True, exist_ok=True)
    images, labels = convert([args.cifar / f"data_batch_{i}.bin" for i in range(1, 6)], args.side, out / "train.npz")
    test, _ = convert([args.cifar / "test_batch.bin"], args.side, out / "test.npz")
    experiment = out / "photographs.yaml"
    experiment.write_text(EXPERIMENT)
    judge = Judge(images, labels, test)
    print("| noise | seed | processor seconds | verdict | barrier | NLL | bits/dim | FD |\n|---|---|---|---|---|---|---|---|")
    for noise in args.noise:
        for seed in args.seeds:
            run = out / f"noise-{noise}-seed-{seed}"
            settings = flags([f"tempering.sigma_min={noise}", f"seed={seed}", *args.set])
            seconds = processor_seconds([program, "train", experiment, "--out", run, "-q", *settings])
            figures = json.loads((run / "evaluation.json").read_text())
            barrier = json.loads((run / "tempering.json").read_text())["rounds"][-1]["barrier"]
            scaled = (figures["nll"] or 0) - figures.get("log_z_offset", 0)
            likelihood = "not reliable |" if figures.get("nll_doubt") else f"{scaled:.1f} | {figures['dequantised_bits_per_dim']:.2f}"
            fd = judge(torch.tensor(np.load(run / "samples.npz")["x"][:SAMPLES]).float() / 255)
            print(f"| {noise} | {seed} | {seconds:.0f} | {figures['verdict'].split(':')[0]} | {barrier:.1f} | {likelihood} | {fd:.2f} |", flush=True)
        began = time.process_time()
        mixture = Mixture(images, noise)
        seconds = time.process_time() - began
        fd = float(np.mean([judge(mixture.samples(SAMPLES)) for _ in range(5)]))
        print(f"| {noise} | mixture | {seconds:.0f} | | | {mixture.nll(test):.1f} | {mixture.bits(test):.2f} | {fd:.2f} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cifar", type=pathlib.Path, help="the folder cifar-10-batches-bin")
    parser.add_argument("--side", type=int, choices=[8, 16, 32], default=8)
    parser.add_argument("--noise", type=float, nargs="+", default=[0.1, 0.01], help="values of tempering.sigma_min")
    parser.add_argument("--seeds", type=int, nargs="*", default=[1, 2, 3])
    parser.add_argument("--set", action="append", default=[], help="a key of the experiment, such as train.steps=3000")
    parser.add_argument("--out", type=pathlib.Path, help="a new folder that keeps the runs")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    torch.set_num_threads(1)
    with tempfile.TemporaryDirectory() as folder:
        compare(built(folder, args.coordinator), args, args.out or pathlib.Path(folder))


if __name__ == "__main__":
    main()
