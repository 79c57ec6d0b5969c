"""tempering.path: noise on MNIST.

samples  trains examples/mnist.yaml, and judges 1,000 exact samples of each model. The control trains the same network with as many gradients,
         but with a second MALA step in place of each swap. Both are sampled by a ladder with swaps, so that the figures describe the models.
step     compares the processor time of a training step with that of the same step in JAX, in turns. The interval is a bootstrap over the rounds."""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile

import numpy as np

from benchmarks import ROOT
from benchmarks.program import add_shares, built

EXAMPLE = ROOT / "examples" / "mnist.yaml"
CONTROL = ["tempering.no_swaps=true", "sampler.steps=2"]


def flags(settings: list[str]) -> list[str]:
    return [word for setting in settings for word in ("--set", setting)]


def samples(program: pathlib.Path, args: argparse.Namespace, out: pathlib.Path) -> None:
    from benchmarks.images.mnist_judge import Judge, write_subset

    judge, data = Judge(args.mnist), args.mnist
    if args.shares:
        data = out / "subset"
        write_subset(args.mnist, dict(args.shares), data)
        judge.compare_with(data)
    print("| training | seed | FD | TV | test NLL | log Z | barrier | verdict |\n|---|---|---|---|---|---|---|---|")
    for name, seed in [("swaps", s) for s in args.seeds] + [("control", s) for s in args.control_seeds]:
        run = out / f"{name}-{seed}"
        if not (run / "evaluation.json").exists():
            settings = [f"data.path={data.resolve()}", f"seed={seed}", *args.set, *(CONTROL if name == "control" else [])]
            subprocess.run([program, "train", EXAMPLE, "--out", run, "-q", *flags(settings)], check=True, stdout=sys.stderr)
        figures = json.loads((run / "evaluation.json").read_text())
        ladder = json.loads((run / "tempering.json").read_text())["rounds"][-1]
        fd, tv = judge(np.load(run / "samples.npz")["x"])
        nll = "not reliable" if figures.get("nll_doubt") else f"{figures['nll'] - figures.get('log_z_offset', 0):.1f}"
        log_z = f"{ladder['log_z']['bridge']:.2f} ± {ladder['log_z']['bridge_err']:.2f}"
        print(f"| {name} | {seed} | {fd:.1f} | {tv:.3f} | {nll} | {log_z} | {ladder['barrier']:.1f} | {figures['verdict'].split(':')[0]} |", flush=True)


def step(program: pathlib.Path, args: argparse.Namespace) -> None:
    cores = sorted(os.sched_getaffinity(0))
    print("| cores | phase | Kelvin, ms | JAX, ms | median ratio | its 95 % interval |\n|---|---|---|---|---|---|")
    for n in sorted({min(n, len(cores)) for n in args.cores}):
        os.sched_setaffinity(0, cores[:n])
        with subprocess.Popen([sys.executable, "-m", "benchmarks.images.jax_noise_step"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as peer:
            assert peer.stdin and peer.stdout
            for phase, first, steps in ("matching", 7000, 30), ("contrast", 0, 10):
                settings = [f"data.path={args.mnist.resolve()}", f"backend.threads={n}", f"loss.contrast_from={first}"]
                command = [program, "bench", "train", EXAMPLE, "--backend", "go", "--repeat", str(steps), "-o", "json", *flags(settings)]
                pairs = []
                for _ in range(args.rounds):
                    # JAX comes second, so that no loading of data lies between the two: a shared machine changes its speed within seconds.
                    ours = json.loads(subprocess.check_output(command, stderr=subprocess.DEVNULL))["experiments"][0]["cpu_median_ms"]
                    print(phase, steps, file=peer.stdin, flush=True)
                    pairs.append((ours, 1000 * float(peer.stdout.readline())))
                kelvin, jax = np.median(pairs, axis=0)
                ratios = [a / b for a, b in pairs]
                low, high = np.quantile(np.median(np.random.default_rng(0).choice(ratios, (10000, len(ratios))), axis=1), [0.025, 0.975])
                print(f"| {n} | {phase} | {kelvin:.1f} | {jax:.1f} | {np.median(ratios):.3f} | {low:.3f} to {high:.3f} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["samples", "step"])
    parser.add_argument("mnist", type=pathlib.Path, help="the folder with MNIST's four files")
    parser.add_argument("--seeds", type=int, nargs="*", default=[1, 2, 3])
    parser.add_argument("--control-seeds", type=int, nargs="*", default=[1])
    add_shares(parser)
    parser.add_argument("--set", action="append", default=[], help="a key of the experiment, such as data.resize=[28,28]")
    parser.add_argument("--out", type=pathlib.Path, help="a folder that keeps the runs; finished ones are not trained again")
    parser.add_argument("--rounds", type=int, default=31)
    parser.add_argument("--cores", type=int, nargs="+", default=[1, 2])
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        program = built(folder, args.coordinator)
        if args.what == "step":
            step(program, args)
        else:
            samples(program, args, args.out or pathlib.Path(folder))


if __name__ == "__main__":
    main()
