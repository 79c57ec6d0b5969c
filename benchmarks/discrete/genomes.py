"""Trains genomes.yaml with its ladder and without swaps, and prints the exact NLL of all rows and the share of the smaller population.

That is the mass on the side of the first principal component that has fewer rows."""
import argparse
import pathlib
import tempfile

import numpy as np

from benchmarks.discrete.exact_rbm import solve
from benchmarks.program import built, processor_seconds

EXPERIMENT = pathlib.Path(__file__).with_suffix(".yaml")
SAMPLES = 5000
LEAST_EVALUATION = "evaluate={samples: 2, scans: 10, measure: 0, figures: false}"
METHODS = {
    "16 rungs of earlier models": [],
    "no swaps": ["loss.kind=persistent_cd", "buffer.reinit=0", "tempering={path: linear, rungs: 1, chains: 100}", "sampler.steps=10", "train.steps=8000"],
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=pathlib.Path, help="an npz file whose array x has a row of 0 and 1 for each haplotype")
    parser.add_argument("--seeds", type=int, nargs="+", default=[1, 2, 3])
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    rows = np.load(args.file)["x"].astype(float)
    mean, axis = rows.mean(0), np.linalg.eigh(np.cov(rows.T)).eigenvectors[:, -1]

    def share(x: np.ndarray) -> float:
        return float(((x - mean) @ axis > 0).mean())

    if share(rows) > 0.5:
        axis = -axis
    print(f"data: share {share(rows):.3f}", flush=True)
    with tempfile.TemporaryDirectory() as folder:
        program = built(folder, args.coordinator)
        for seed in args.seeds:
            for method, settings in METHODS.items():
                run = pathlib.Path(tempfile.mkdtemp(dir=folder))
                keys = [f"data.path={args.file.resolve()}", f"seed={seed}", LEAST_EVALUATION, *settings]
                seconds = processor_seconds([program, "train", EXPERIMENT, "--out", run, "--quiet", *(f"--set={key}" for key in keys)])
                likelihood, samples = solve(run, rows, SAMPLES)
                print(f"{method}, seed {seed}: NLL {-likelihood:.1f}, share {share(samples):.2f}, {seconds:.0f} processor s", flush=True)


if __name__ == "__main__":
    main()
