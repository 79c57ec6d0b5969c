"""Trains the default model of small photographs and fields on one core, and measures the samples that a user receives.

cifar FOLDER     CIFAR-10 at 8×8 with noise 0.01; FOLDER is cifar-10-batches-bin
patches FOLDER   8×8 patches with noise 0.048; FOLDER is backgrounds/mate/nature of Debian's mate-backgrounds
fields           three generated fields, or those of --only
terrain          8×8 tiles of the elevations of the Jacksboro fault, from matplotlib's sample data

Photographs are compared with the scale mixture of scale_mixture.py. FD is the mean of five draws of 1,000 samples.
"""
import argparse
import json
import pathlib
import pickle
import subprocess
import sys
import tempfile
from collections.abc import Callable
from typing import Any

import numpy as np

from benchmarks.images.scale_mixture import ScaleMixture
from benchmarks.program import built, processor_seconds

DRAWS, SAMPLES = 5, 1000


def gaussian_fields(rng: np.random.Generator, n: int, side: int, knee: float) -> np.ndarray:
    """Periodic fields of variance 1 with a power-law spectrum, [n, 1, side, side]."""
    k = np.hypot(*np.meshgrid(*[np.fft.fftfreq(side, 1 / side)] * 2))
    power = (1 + (k / knee) ** 2) ** -1.5
    return np.fft.ifft2(np.fft.fft2(rng.standard_normal((n, 1, side, side))) * np.sqrt(power / power.mean())).real


def fields() -> dict[str, np.ndarray]:
    """A field on a level that differs between maps, as temperature does; two channels in different units; and a log-normal density."""
    rng, n = np.random.default_rng(0), 4000
    return {
        "smooth": 285 + 8 * rng.standard_normal((n, 1, 1, 1)) + gaussian_fields(rng, n, 8, 1),
        "units": np.concatenate([10 * gaussian_fields(rng, n, 8, 1), 0.05 * gaussian_fields(rng, n, 8, 1)], 1),
        "lognormal": np.exp(gaussian_fields(np.random.default_rng(0), 10000, 16, 2) - 0.5),
    }


def terrain() -> dict[str, np.ndarray]:
    from matplotlib import cbook

    archive: Any = cbook.get_sample_data("jacksboro_fault_dem.npz")
    metres = archive["elevation"]
    rows, columns = (size // 8 for size in metres.shape)
    return {"terrain": metres[:rows * 8, :columns * 8].reshape(rows, 8, columns, 8).swapaxes(1, 2).reshape(-1, 1, 8, 8)}


def write_patches(folder: pathlib.Path, out: pathlib.Path) -> None:
    """Patches of the photographs at a quarter of their size, labelled by the photograph. Every fifth tile of 32×32 pixels is held out."""
    from PIL import Image

    rng = np.random.default_rng(0)
    photos = [np.array(Image.open(file).convert("RGB").reduce(4)).transpose(2, 0, 1) for file in sorted(folder.glob("*.jpg"))]
    tiles = np.array([(i, r, c) for i, p in enumerate(photos) for r in range(0, p.shape[1] - 31, 32) for c in range(0, p.shape[2] - 31, 32)])
    tiles = tiles[rng.permutation(len(tiles))]
    for name, own, n in ("train", tiles[len(tiles) // 5:], 35000), ("test", tiles[:len(tiles) // 5], 5000):
        at = own[rng.integers(len(own), size=n)]
        at[:, 1:] += rng.integers(25, size=(n, 2))
        np.savez(out / name, x=np.stack([photos[i][:, r:r + 8, c:c + 8] for i, r, c in at]), y=at[:, 0].astype("u1"))


def cached(file: pathlib.Path, make: Callable[[], Any]) -> Any:
    if not file.exists():
        file.write_bytes(pickle.dumps(make()))
    return pickle.loads(file.read_bytes())


def train(program: pathlib.Path, experiment: pathlib.Path, run: pathlib.Path, settings: list[str], n: int) -> tuple[float, dict[str, Any], np.ndarray]:
    """Returns the processor seconds of a training with its evaluation, its metrics, and n further samples."""
    flags = [word for setting in settings for word in ("--set", setting)]
    seconds = processor_seconds([program, "train", experiment, "--out", run, "-q", *flags])
    subprocess.run([program, "sample", "--run", run, "--samples", str(n), "--out", run / "more.npz"], check=True, stdout=sys.stderr)
    return seconds, json.loads((run / "evaluation.json").read_text()), np.load(run / "more.npz")["x"]


def contrast(images: np.ndarray) -> np.ndarray:
    """The mean squared difference of neighbouring pixels in each channel."""
    return (np.diff(images) ** 2).mean((0, 2, 3))


def stray_colours(images: np.ndarray, data: np.ndarray) -> str:
    """The shares of the images whose mean colour is more than 0.05, and more than 0.15, from that of every training image."""
    from scipy.spatial import KDTree

    distances = KDTree(data.mean((2, 3))).query(images.mean((2, 3)))[0]
    return ", ".join(f"{100 * (distances > limit).mean():.2f} %" for limit in (0.05, 0.15))


def compare_photographs(program: pathlib.Path, args: argparse.Namespace, out: pathlib.Path) -> None:
    import torch

    from benchmarks.images.photograph_controls import Judge
    from benchmarks.images.photographs import convert

    torch.set_num_threads(1)
    is_cifar = args.what == "cifar"
    if not (out / "test.npz").exists() and is_cifar:
        convert([args.folder / f"data_batch_{i}.bin" for i in range(1, 6)], 8, out / "train.npz")
        convert([args.folder / "test_batch.bin"], 8, out / "test.npz")
    elif not (out / "test.npz").exists():
        write_patches(args.folder, out)
    noise = args.noise or (0.01 if is_cifar else 0.048)
    data, test = (np.load(out / name)["x"].astype("f4") / 255 for name in ("train.npz", "test.npz"))
    labels = torch.tensor(np.load(out / "train.npz")["y"]).long() % 10
    # The few held-out tiles of the patches are themselves far from the training rows.
    judge = cached(out / "judge.pickle", lambda: Judge(torch.tensor(data), labels, torch.tensor(test if is_cifar else data[-10000:])))

    def report(name: str, seconds: str, nll: str, images: np.ndarray) -> None:
        images = np.random.default_rng(0).permutation(images.astype("f4").reshape(-1, *data.shape[1:]).clip(0, 1))
        fd = [judge(part) for part in torch.tensor(images).split(SAMPLES)]
        print(f"| {name} | {seconds} | {nll} | {np.mean(fd):.1f} ± {np.std(fd, ddof=1) / len(fd) ** 0.5:.1f} "
              f"| {contrast(images).sum() / contrast(data).sum():.2f} | {stray_colours(images, data)} |", flush=True)

    print("| | processor seconds | NLL | FD | contrast | stray colours |\n|---|---|---|---|---|---|")
    experiment = out / "images.yaml"
    experiment.write_text(f"data: {{path: train.npz, test_path: test.npz, array: x, divide: 255}}\ntempering: {{sigma_min: {noise}}}\n")
    for seed in args.seeds:
        seconds, metrics, samples = train(program, experiment, out / f"noise-{noise}-seed-{seed}", [f"seed={seed}", *args.set], DRAWS * SAMPLES)
        nll, base = (metrics[key] - metrics["log_z_offset"] for key in ("nll", "base_nll"))  # of pixels from 0 to 1
        report(f"Kelvin, seed {seed}", f"{seconds:.0f}", f"{nll:.2f}, base {base:.2f}", samples / 255)
    sets = 16 if is_cifar else 8
    control = cached(out / f"control-{noise}.pickle", lambda: ScaleMixture(data.reshape(len(data), -1), noise, sets))
    report(f"scale mixture, {sets} × 8", "", f"{control.nll(test.reshape(len(test), -1)):.2f}", control.samples(DRAWS * SAMPLES))
    report("test images", "", "", test[:DRAWS * SAMPLES])


def compare_fields(program: pathlib.Path, args: argparse.Namespace, out: pathlib.Path) -> None:
    print("| field | processor seconds | variance | squared differences of neighbours | below 0.2 | fit |\n|---|---|---|---|---|---|")
    for name, data in (fields() if args.what == "fields" else terrain()).items():
        if args.only and name not in args.only:
            continue
        np.savez(out / name, x=data.astype("f4"))
        experiment = out / f"{name}.yaml"
        experiment.write_text(f"data: {{path: {name}.npz}}\n")
        for seed in args.seeds:
            seconds, metrics, samples = train(program, experiment, out / f"{name}-seed-{seed}", [f"seed={seed}", *args.set], 2 * SAMPLES)
            x, rows = samples.reshape(-1, *data.shape[1:]).astype("f8"), data.astype("f8")
            ratios = (", ".join(f"{v:.2f}" for v in ratio) for ratio in (x.var((0, 2, 3)) / rows.var((0, 2, 3)), contrast(x) / contrast(rows)))
            voids = f"{100 * (x < 0.2).mean():.1f} %, data {100 * (rows < 0.2).mean():.1f} %" if name == "lognormal" else ""
            fit = metrics.get("fit", "withheld")  # The tiles of terrain depend on their neighbours.
            print(f"| {name} | {seconds:.0f} | {' | '.join(ratios)} | {voids} | {fit} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["cifar", "patches", "fields", "terrain"])
    parser.add_argument("folder", type=pathlib.Path, nargs="?")
    parser.add_argument("--noise", type=float, help="tempering.sigma_min of photographs")
    parser.add_argument("--only", nargs="+", choices=["smooth", "units", "lognormal"])
    parser.add_argument("--seeds", type=int, nargs="*", default=[1])
    parser.add_argument("--set", action="append", default=[], help="a key of the experiment, such as tempering.path=noise")
    parser.add_argument("--out", type=pathlib.Path, help="a folder that keeps the data, the controls and the runs")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    photographs = args.what in ("cifar", "patches")
    if photographs and args.folder is None:
        parser.error(f"{args.what} needs a folder")
    with tempfile.TemporaryDirectory() as folder:
        out = args.out or pathlib.Path(folder)
        out.mkdir(parents=True, exist_ok=True)
        (compare_photographs if photographs else compare_fields)(built(folder, args.coordinator), args, out)


if __name__ == "__main__":
    main()
