"""Trains experiments of four lines on tables with few rows, many columns or difficult shapes, and compares them with scikit-learn's
Gaussian mixture, whose number of components is chosen by BIC among up to 64, and, with --flow, a neural spline flow
(Durkan et al. 2019) of the package zuko. One table: mean log density of the test rows, in nats, in standardised
columns."""
import argparse
import json
import pathlib
import subprocess
import tempfile
from collections.abc import Callable

import numpy
from program import built
from sklearn.datasets import load_breast_cancer, load_diabetes, load_iris, load_wine
from sklearn.mixture import GaussianMixture

Rows = numpy.ndarray


def pinwheel(rng: numpy.random.Generator, n: int) -> Rows:
    """Five bent blades in the plane (Johnson et al. 2016)."""
    blade = rng.integers(0, 5, n)
    along, across = 1 + 0.3 * rng.normal(size=n), 0.1 * rng.normal(size=n)
    angle = 2 * numpy.pi * blade / 5 + 0.25 * numpy.exp(along)
    return numpy.stack([along * numpy.cos(angle) - across * numpy.sin(angle), along * numpy.sin(angle) + across * numpy.cos(angle)], 1)


def checkerboard(rng: numpy.random.Generator, n: int) -> Rows:
    """Eight squares of equal density in the plane."""
    x = 4 * rng.random(n) - 2
    return numpy.stack([x, rng.random(n) - 2 * rng.integers(0, 2, n) + numpy.floor(x) % 2], 1)


def pitches(rng: numpy.random.Generator, n: int) -> Rows:
    """Six invented measurements of a thrown ball: five kinds of pitches by twelve pitchers, who all throw differently."""
    fixed = numpy.random.default_rng(5)
    centres = numpy.array([[95, 10, 5, 2200, -1, 6], [86, -4, 2, 2400, -1.2, 5.9], [78, -6, -8, 2600, -0.9, 6.1], [85, 9, 1, 1700, -1.1, 5.9], [93, 15, 2, 2100, -1.1, 5.8]])
    spread = numpy.array([2, 2.5, 2.5, 180, 0.25, 0.15])
    shapes = numpy.array([numpy.linalg.cholesky(numpy.corrcoef(fixed.normal(size=(6, 12)))) for _ in centres])
    habits = fixed.normal(size=(12, 6)) * spread * [1, 1, 1, 1, 2.5, 2]
    kind, who = rng.choice(5, n, p=[0.4, 0.2, 0.12, 0.13, 0.15]), rng.integers(0, 12, n)
    rows = centres[kind] + spread * numpy.einsum("nij,nj->ni", shapes[kind], rng.normal(size=(n, 6))) + habits[who]
    rows[:, 1] += 0.03 * (rows[:, 0] - 90) ** 2
    return rows


def drawn(distribution: Callable[[numpy.random.Generator, int], Rows], train: int) -> Callable[[int], tuple[Rows, Rows]]:
    return lambda seed: (distribution(numpy.random.default_rng([seed, 0]), train), distribution(numpy.random.default_rng([seed, 1]), 10_000))


def split(load: Callable) -> Callable[[int], tuple[Rows, Rows]]:
    """Four fifths of a table of scikit-learn, and the rest."""

    def parts(seed: int) -> tuple[Rows, Rows]:
        rows = numpy.random.default_rng(seed).permutation(load().data)
        n = round(0.8 * len(rows))
        return rows[:n], rows[n:]

    return parts


TABLES = {"pinwheel": drawn(pinwheel, 2000), "checkerboard": drawn(checkerboard, 2000), "pitches": drawn(pitches, 2722),
          "wine": split(load_wine), "cancer": split(load_breast_cancer), "diabetes": split(load_diabetes), "iris": split(load_iris), "large checkerboard": drawn(checkerboard, 50_000)}


def mixture(train: Rows, test: Rows) -> float:
    """The best mixture by BIC among those with fewer parameters than half the number of rows."""
    dim = train.shape[1]
    sizes = [k for k in (1, 2, 3, 4, 6, 8, 12, 16, 32, 64) if k == 1 or 2 * k * (1 + dim + dim * (dim + 1) // 2) <= len(train)]
    return min((GaussianMixture(k, random_state=0).fit(train) for k in sizes), key=lambda fit: fit.bic(train)).score(test)


def flow(train: Rows, test: Rows, seed: int) -> tuple[float, float]:
    """Trains until the likelihood of 15 % of the rows, which are held out, has not improved for 30 epochs. Returns the mean log density of the test
    rows and its standard error."""
    import torch
    import zuko

    torch.manual_seed(seed)
    rows = torch.tensor(train[numpy.random.default_rng(seed).permutation(len(train))], dtype=torch.float32)
    held, rows = rows[: len(rows) * 15 // 100], rows[len(rows) * 15 // 100 :]
    model = zuko.flows.NSF(features=train.shape[1], transforms=3, hidden_features=(64, 64))
    optimizer = torch.optim.Adam(model.parameters(), lr=1e-3)
    best, weights, since = float("inf"), model.state_dict(), 0
    while since < 30:
        for part in torch.randperm(len(rows)).split(128):
            optimizer.zero_grad()
            (-model().log_prob(rows[part]).mean()).backward()
            optimizer.step()
        with torch.no_grad():
            nll = -model().log_prob(held).mean().item()
        since += 1
        if nll < best:
            best, weights, since = nll, {name: w.clone() for name, w in model.state_dict().items()}, 0
    model.load_state_dict(weights)
    with torch.no_grad():
        each = model().log_prob(torch.tensor(test, dtype=torch.float32))
    return each.mean().item(), each.std().item() / len(test) ** 0.5


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, nargs="+", default=[0, 1, 2], help="for the rows and the trainings")
    parser.add_argument("--only", nargs="+", default=list(TABLES), choices=TABLES)
    parser.add_argument("--steps", type=int, default=6000)
    parser.add_argument("--set", action="append", default=[], help="another key for the experiments, in addition to the four lines, a.b=c")
    parser.add_argument("--coordinator", type=pathlib.Path, help="the program; by default it is built")
    parser.add_argument("--flow", action="store_true", help="train a neural spline flow too; needs torch and zuko")
    args = parser.parse_args()
    folder = pathlib.Path(tempfile.mkdtemp())
    program = built(folder, args.coordinator)
    print("| data | columns | training rows | seed | Kelvin | Gaussian mixture by BIC | neural spline flow | steps | training, s |\n|---|---|---|---|---|---|---|---|---|")
    for name in args.only:
        for seed in args.seeds:
            train, test = TABLES[name](seed)
            mean, std = train.mean(0), train.std(0)
            train, test = (train - mean) / std, (test - mean) / std
            for part, rows in (("train", train), ("test", test)):
                numpy.savetxt(folder / f"{name}_{part}.csv", rows, fmt="%.6g", delimiter=",", header=",".join(f"c{i}" for i in range(rows.shape[1])), comments="")
            (folder / f"{name}.yaml").write_text(f"data: {{dataset: csv, path: {name}_train.csv, test_path: {name}_test.csv}}\n"
                                                 "model: {kind: mlp}\nloss: {kind: parallel_tempering_cd}\n" f"train: {{steps: {args.steps}}}\n")
            run = folder / "runs" / f"{name}-{seed}"
            subprocess.run([program, "train", folder / f"{name}.yaml", "--out", run, "--quiet", "--set", f"seed={seed}", "--set", "evaluate.figures=false",
                            *[f"--set={s}" for s in args.set]], check=True, capture_output=True)
            result, info = json.loads((run / "evaluation.json").read_text()), json.loads((run / "run.json").read_text())
            doubt = ", log Z in doubt" if result.get("nll_doubt") else ""
            print(f"| {name} | {train.shape[1]} | {len(train)} | {seed} | {-result['nll']:.3f} ± {result['nll_std_err']:.3f}{doubt} | {mixture(train, test):.3f} "
                  f"| {'%.3f ± %.3f' % flow(train, test, seed) if args.flow else '–'} | {info['steps']} | {info['seconds']:.0f} |", flush=True)


if __name__ == "__main__":
    main()
