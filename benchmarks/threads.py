"""How much faster `coordinator sample` is on two cores than on one, for a hierarchical regression like the radon model: 919 rows in 85
groups, 89 parameters. Needs Linux and an idle machine. The samples must be the same. The control is two independent
processes, one on each core: no program gains more from the machine's second core than they do."""
import argparse
import os
import pathlib
import statistics
import subprocess
import tempfile
import time

import jax
import jax.numpy as jnp
import numpy
from calibration import Target, exported
from jax.scipy.stats import norm
from program import built

GROUPS, ROWS = 85, 919


def radon() -> Target:
    random = numpy.random.default_rng(0)
    group = random.integers(0, GROUPS, ROWS)
    floor = 1.0 * (random.random(ROWS) < 0.2)
    y = 1.5 + random.normal(0, 0.33, GROUPS)[group] - 0.7 * floor + random.normal(0, 0.75, ROWS)

    def energy(x: jax.Array) -> jax.Array:
        slope, mean, z = x[:, :1], x[:, 1:2], x[:, 4:]
        scales = jnp.exp(x[:, 2:4])  # of the rows and of the groups, both half-normal
        prior = norm.logpdf(x[:, :2], 0, 5).sum(1) + (norm.logpdf(scales) + numpy.log(2) + x[:, 2:4]).sum(1) + norm.logpdf(z).sum(1)
        residuals = (y - (mean + scales[:, 1:] * z)[:, group] - slope * floor) / scales[:, :1]
        return ROWS * x[:, 2] - norm.logpdf(residuals).sum(1) - prior

    return Target(energy, GROUPS + 4, -1122.639)  # by quadrature over both scales


def seconds(command: list[str], *processes: tuple[list[int], pathlib.Path]) -> float:
    """Returns the wall time of processes that run at once, each with its cores and its output file."""
    began = time.perf_counter()
    running = []
    for cores, out in processes:
        os.sched_setaffinity(0, cores)
        environment = {**os.environ, "GOMAXPROCS": str(len(cores))}
        running.append(subprocess.Popen([*command, "--out", out], stdout=subprocess.DEVNULL, env=environment))
    codes = [process.wait() for process in running]
    assert not any(codes), f"exit codes {codes}"
    return time.perf_counter() - began


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, default=5)
    parser.add_argument("--repeats", type=int, default=3)
    parser.add_argument("--program", help="the coordinator; built if it is left out")
    parser.add_argument("--model", help="another energy, as a file")
    args = parser.parse_args()
    first, second = sorted(os.sched_getaffinity(0))[:2]
    ratios, controls = [], []
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        (folder / "radon.mlir").write_text(exported(radon()))
        sample = [str(built(folder, args.program)), "sample", "--model", str(args.model or folder / "radon.mlir"), "--samples", "4000"]
        a, b = folder / "a.npz", folder / "b.npz"
        for seed in args.repeats * list(range(1, args.seeds + 1)):
            command = [*sample, "--seed", str(seed)]
            both = seconds(command, ([first], a), ([second], b))
            one = seconds(command, ([first], a))
            two = seconds(command, ([first, second], b))
            assert a.read_bytes() == b.read_bytes(), "the samples differ"
            ratios.append(one / two)
            controls.append(2 * one / both)
            print(f"seed {seed}: {one:.2f} s on one core, {two:.2f} s on two: {ratios[-1]:.2f} times as fast; control {controls[-1]:.2f}", flush=True)
    print(f"median: {statistics.median(ratios):.2f}; control {statistics.median(controls):.2f}")
