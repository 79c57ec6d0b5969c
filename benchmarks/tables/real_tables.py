"""Trains experiments of four lines on public tables, beside other methods on the same rows. Each command prints one table.

    density    mean log density of test rows: a Gaussian mixture of up to 64 components, and with --flow a neural spline flow
    outliers   AUROC on six sets of ADBench: an isolation forest, and the distance to five neighbours
    synthetic  how well gradient boosting tells samples from real rows: an adversarial random forest (arfpy)
    fill       error of filled cells with a fifth hidden, coverage of their intervals, and how often a wrong cell is found: KNNImputer
    gaps       test likelihood after a training on rows with gaps: the complete rows alone, and the rows before their cells were hidden

FOLDER has the files that docs/benchmarks/tables.md lists. Times are processor seconds of one thread."""
import argparse
import json
import os
import pathlib
import resource
import subprocess
import tempfile
import time
from typing import Any

os.environ["OMP_NUM_THREADS"] = "1"

import numpy
import pandas
from safetensors.numpy import load_file
from scipy.special import logsumexp
from sklearn.ensemble import HistGradientBoostingClassifier, IsolationForest
from sklearn.impute import KNNImputer
from sklearn.metrics import roc_auc_score
from sklearn.mixture import GaussianMixture
from sklearn.model_selection import StratifiedKFold, cross_val_predict
from sklearn.neighbors import NearestNeighbors

from benchmarks.program import built

Rows = numpy.ndarray

# The step in which each column was recorded. All methods get the same uniform noise of this width.
STEPS = {"housing": [0.01, 0.01, 1, 1, 1, 1, 1, 0.0001, 100], "magic": [0.0001] * 10, "diamonds": [0.01, 0.1, 1, 1, 0.01, 0.01, 0.01]}
ADBENCH = {"cardio": "6_cardio", "thyroid": "38_thyroid", "annthyroid": "2_annthyroid", "pima": "29_Pima", "satellite": "30_satellite", "mammography": "23_mammography"}
MIXED = ["penguins", "taxis", "housing"]


class Kelvin:
    """Runs the program in a folder."""

    def __init__(self, args: argparse.Namespace):
        self.folder = args.keep or pathlib.Path(tempfile.mkdtemp())
        self.folder.mkdir(exist_ok=True)
        self.program, self.sets = built(self.folder, args.coordinator), args.set

    def __call__(self, *args: Any) -> str:
        return subprocess.run([self.program, *map(str, args)], check=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, cwd=self.folder).stdout

    def write(self, name: str, rows: pandas.DataFrame | Rows) -> str:
        frame = rows if isinstance(rows, pandas.DataFrame) else pandas.DataFrame(rows).add_prefix("c")
        frame.to_csv(self.folder / f"{name}.csv", index=False, float_format="%.9g")
        return f"{name}.csv"

    def train(self, name: str, seed: int, **data: Any) -> tuple[pathlib.Path, float]:
        """Returns the run's folder and the processor seconds of the whole command."""
        experiment = {"data": {"dataset": "csv", **data}, "model": {"kind": "mlp"}, "loss": {"kind": "parallel_tempering_cd"}, "train": {"steps": 6000}}
        (self.folder / f"{name}.yaml").write_text(json.dumps(experiment))
        run = self.folder / "runs" / f"{name}-{seed}"
        return run, self.timed("train", f"{name}.yaml", "--out", run, "--quiet", "--backend", "go", *[f"--set={s}" for s in [f"seed={seed}", "backend.threads=1", *self.sets]])

    def timed(self, *args: Any) -> float:
        """Returns the processor seconds of a command."""
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        self(*args)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def density_rows(folder: pathlib.Path, name: str) -> tuple[Rows, Rows]:
    """Four fifths of the rows and the rest, dequantised and standardised."""
    if name == "magic":
        frame = pandas.read_csv(folder / "magic04.data", header=None).iloc[:, :10]
    else:
        frame = pandas.read_csv(folder / f"{name}.csv").select_dtypes("number").dropna()
    rng, step = numpy.random.default_rng(0), numpy.array(STEPS[name])
    x = rng.permutation((numpy.round(frame.to_numpy() / step) + rng.random(frame.shape) - 0.5) * step)
    n = len(x) * 4 // 5
    x = (x - x[:n].mean(0)) / x[:n].std(0)
    return x[:n], x[n:]


def mixture(train: Rows, test: Rows) -> float:
    """scikit-learn's mixture of the size that explains 15 % of the rows best, continued on all rows."""
    held = len(train) * 15 // 100
    fits = [GaussianMixture(k, random_state=0, warm_start=True).fit(train[held:]) for k in (8, 16, 32, 64)]
    return max(fits, key=lambda fit: fit.score(train[:held])).fit(train).score(test)


def flow(train: Rows, test: Rows, steps: int = 4000) -> float:
    """A neural spline flow (Durkan et al. 2019) with a cosine schedule; the weights that explain 15 % of the rows best are kept."""
    import torch
    import zuko

    torch.manual_seed(0)
    held, rows = torch.tensor(train, dtype=torch.float32).tensor_split([len(train) * 15 // 100])
    model = zuko.flows.NSF(features=train.shape[1], transforms=3, hidden_features=(64, 64))
    optimizer = torch.optim.Adam(model.parameters(), lr=5e-3)
    schedule = torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, steps)
    scores = []
    for step in range(1, steps + 1):
        optimizer.zero_grad()
        (-model().log_prob(rows[torch.randint(len(rows), (256,))]).mean()).backward()
        torch.nn.utils.clip_grad_norm_(model.parameters(), 5)
        optimizer.step()
        schedule.step()
        if step % 250 == 0:
            with torch.no_grad():
                scores.append([model().log_prob(x).mean().item() for x in (held, torch.tensor(test, dtype=torch.float32))])
    return max(scores)[1]


def log_z(kelvin: Kelvin, run: pathlib.Path, n: int = 100_000) -> tuple[float, float]:
    """log of the integral of exp(-E) over the units of the data, with its standard error. The proposal is computed here, from the run's
    mixture with components a tenth wider; the program only gives energies. It follows docs/data-formats.md, for columns of numbers."""
    saved, rng = load_file(run / "model.safetensors"), numpy.random.default_rng(1)
    weights, means, factors, shares, widths = (saved[f"kelvin.base.{key}"] for key in ("weights", "means", "factors", "shares", "widths"))
    widths, dim, of = 1.1 * widths, means.shape[1], rng.choice(len(weights), n, p=weights)
    z = means[of] + numpy.einsum("nij,nj->ni", factors[of], rng.normal(size=(n, dim))) * rng.choice(widths, (n, 1), p=shares)
    log_q = numpy.full(n, -numpy.inf)
    for weight, mean, factor in zip(weights, means, factors):
        squares = (((z - mean) @ numpy.linalg.inv(factor).T) ** 2).sum(1, keepdims=True)
        scale = numpy.log(weight * shares / factor.diagonal().prod()) - dim * numpy.log(widths * (2 * numpy.pi) ** 0.5)
        log_q = numpy.logaddexp(log_q, logsumexp(scale - squares / (2 * widths**2), 1))
    x = numpy.empty_like(z)
    for column in json.loads(saved["kelvin.transform"].tobytes())["numbers"]:
        j, knots, images = column["at"], numpy.array(column["x"]), numpy.array(column["z"])
        slope = (numpy.diff(images) / numpy.diff(knots))[numpy.clip(numpy.searchsorted(images, z[:, j]) - 1, 0, len(knots) - 2)]
        beyond = z[:, j] - numpy.clip(z[:, j], images[0], images[-1])
        x[:, j] = numpy.interp(z[:, j], images, knots) + numpy.sign(beyond) * 10 * numpy.expm1(abs(beyond) / 10) / slope
        log_q += numpy.log(slope) - abs(beyond) / 10
    numpy.save(run / "points.npy", x)
    kelvin("energies", run / "points.npy", "--run", run, "--backend", "go", "--out", run / "points.npz")
    ratios = numpy.exp(-numpy.load(run / "points.npz")["energy"] - log_q)
    return numpy.log(ratios.mean()), ratios.std() / ratios.mean() / n**0.5


def density(args: argparse.Namespace, kelvin: Kelvin) -> None:
    print("| table | seed | Kelvin | its mixture alone | log Z | by an independent importance sample | verdict | seconds |\n|" + "---|" * 8)
    for name in args.only or STEPS:
        train, test = density_rows(args.folder, name)
        files = {"path": kelvin.write(f"{name}_train", train), "test_path": kelvin.write(f"{name}_test", test)}
        for seed in args.seeds:
            run, seconds = kelvin.train(name, seed, **files)
            found = json.loads((run / "evaluation.json").read_text())
            doubt = ", in doubt" if found.get("nll_doubt") else ""
            print(f"| {name} | {seed} | {-found['nll']:.3f} ± {found['nll_std_err']:.3f}{doubt} | {-found['base_nll']:.3f} | {found['log_z']:.3f} "
                  f"| {'%.3f ± %.3f' % log_z(kelvin, run)} | {found['status']} | {seconds:.0f} |", flush=True)
        for peer in [mixture] * args.mixture + [flow] * args.flow:
            start = time.process_time()
            print(f"| {name}, {peer.__name__} | | {peer(train, test):.3f} | | | | | {time.process_time() - start:.0f} |", flush=True)


def outliers(args: argparse.Namespace, kelvin: Kelvin) -> None:
    """Half of the normal rows train; the other half and all outliers are scored."""
    print("| set | Kelvin's outlier score | its energy | isolation forest | five neighbours |\n|" + "---|" * 5)
    areas = []
    for name in args.only or ADBENCH:
        file = numpy.load(args.folder / f"{ADBENCH.get(name, name)}.npz")
        x, y = file["X"].astype(float), file["y"]
        normal = numpy.random.default_rng(0).permutation(numpy.flatnonzero(y == 0))
        train, test = normal[: len(normal) // 2], numpy.r_[normal[len(normal) // 2 :], numpy.flatnonzero(y == 1)]
        std = x[train].std(0)
        x = (x - x[train].mean(0)) / numpy.where(std > 1e-9, std, 1)
        scored, own = kelvin.write(f"{name}_test", pandas.DataFrame(x[test]).add_prefix("c").assign(odd=y[test])), []
        for seed in args.seeds:
            run, _ = kelvin.train(name, seed, path=kelvin.write(f"{name}_train", x[train]))
            found = json.loads(kelvin("energies", scored, "--run", run, "--labels", "odd", "--out", run / "scores.csv", "-o", "json"))
            own.append([found["roc_area"], found["roc_area_energy"]])
        forest = -IsolationForest(random_state=0).fit(x[train]).score_samples(x[test])
        distance = NearestNeighbors(n_neighbors=5).fit(x[train]).kneighbors(x[test])[0].mean(1)
        areas.append([*numpy.mean(own, 0), roc_auc_score(y[test], forest), roc_auc_score(y[test], distance)])
        print(f"| {name} | " + " | ".join(f"{a:.3f}" for a in areas[-1]) + " |", flush=True)
    print("| mean | " + " | ".join(f"{a:.3f}" for a in numpy.mean(areas, 0)) + " |")


def detection(made: pandas.DataFrame, real: pandas.DataFrame, trees: int = 100) -> float:
    """AUROC with which gradient boosting tells made rows from as many real ones, in three folds; 0.5 is the best."""
    both = pandas.concat([made.sample(len(real), random_state=0)[real.columns], real], ignore_index=True)
    for column in real.select_dtypes(exclude="number"):
        both[column] = both[column].astype(str).astype("category")
    y, folds = numpy.repeat([1, 0], len(real)), StratifiedKFold(3, shuffle=True, random_state=0)
    model = HistGradientBoostingClassifier(max_iter=trees, random_state=0)
    return roc_auc_score(y, cross_val_predict(model, both, y, method="predict_proba", cv=folds)[:, 1])


def forest_rows(train: pandas.DataFrame, n: int) -> pandas.DataFrame:
    """Rows of arfpy 0.1.1 with its defaults, rounded to the digits of the data and clipped to their range. It needs pandas 2."""
    if not hasattr(numpy, "in1d"):
        numpy.in1d = numpy.isin
    from arfpy import arf

    numpy.random.seed(0)
    words = train.select_dtypes(exclude="number").columns
    model = arf.arf(train.astype({c: "category" if c in words else float for c in train}), verbose=False)
    model.forde()
    made = model.forge(n)
    for column in train.select_dtypes("number"):
        known = train[column].to_numpy(float)
        digits = next(d for d in range(-2, 9) if numpy.mean(abs(known.round(d) - known) < 1e-9) > 0.9)
        made[column] = made[column].astype(float).round(digits).clip(known.min(), known.max())
    return made


def synthetic(args: argparse.Namespace, kelvin: Kelvin) -> None:
    """Complete rows as they were recorded, with their categories; without the dates and zones of the taxis."""
    print("| table | seed | AUROC, Kelvin | arfpy, rounded | negative where no row is | largest error in a share of zeros |\n|" + "---|" * 6)
    for name in args.only or MIXED:
        frame = pandas.read_csv(args.folder / f"{name}.csv").drop(columns=["pickup", "dropoff", "pickup_zone", "dropoff_zone"], errors="ignore")
        frame = frame.dropna().sample(frac=1, random_state=0).reset_index(drop=True)
        n = len(frame) - min(2000, len(frame) * 3 // 10)
        train, test = frame[:n], frame[n:]
        forest = f"{detection(forest_rows(train, len(test)), test):.3f}" if args.forest else "–"
        for seed in args.seeds:
            run, _ = kelvin.train(name, seed, path=kelvin.write(name, train), categories=["*"])
            kelvin("sample", "--run", run, "--samples", 4000, "--out", run / "rows.csv")
            made, real = pandas.read_csv(run / "rows.csv"), train.select_dtypes("number")
            negative = (made[real.columns[real.min() >= 0]] < 0).any(axis=1).sum()
            zeros = abs((made[real.columns] == 0).mean() - (real == 0).mean()).max()
            print(f"| {name} | {seed} | {detection(made, test):.3f} | {forest} | {negative} | {zeros:.3f} |", flush=True)


def fill(args: argparse.Namespace, kelvin: Kelvin) -> None:
    """The first 1,000 test rows. A wrong cell has the value of another row that is at least one standard deviation away."""
    print("| table | seed | RMSE | KNNImputer | coverage of 90 % | seconds | wrong cell found | by z-score |\n|" + "---|" * 8)
    for name in args.only or STEPS:
        train, test = density_rows(args.folder, name)
        files = {"path": kelvin.write(f"{name}_train", train), "test_path": kelvin.write(f"{name}_test", test)}
        test, rng = test[:1000], numpy.random.default_rng(1)
        hidden = rng.random(test.shape) < 0.2
        known, wrong, cells = numpy.where(hidden, numpy.nan, test), test.copy(), rng.integers(test.shape[1], size=len(test))
        for row, j in zip(wrong, cells):
            row[j] = rng.choice(train[abs(train[:, j] - row[j]) > 1, j])
        neighbours = numpy.sqrt(((KNNImputer().fit(train).transform(known) - test)[hidden] ** 2).mean())
        for seed in args.seeds:
            run, _ = kelvin.train(name, seed, **files)
            seconds = kelvin.timed("fill", kelvin.write(f"{name}_gaps", known), "--run", run, "--interval", 0.9, "--out", run / "filled.npz")
            kelvin("energies", kelvin.write(f"{name}_wrong", wrong), "--run", run, "--odd-cells", "--out", run / "odd.npz")
            filled, found = numpy.load(run / "filled.npz"), numpy.load(run / "odd.npz")["odd_column"] == [f"c{j}" for j in cells]
            covered = ((filled["lower"] <= test) & (test <= filled["upper"]))[hidden].mean()
            print(f"| {name} | {seed} | {numpy.sqrt(((filled['x'] - test)[hidden] ** 2).mean()):.3f} | {neighbours:.3f} | {covered:.3f} | {seconds:.1f} "
                  f"| {found.mean():.3f} | {(abs(wrong).argmax(1) == cells).mean():.3f} |", flush=True)


def gaps(args: argparse.Namespace, kelvin: Kelvin) -> None:
    """A fifth of the training cells is hidden; the test rows are complete."""
    print("| table | seed | all rows | complete rows alone | nothing hidden | seconds |\n|" + "---|" * 6)
    for name in args.only or STEPS:
        train, test = density_rows(args.folder, name)
        known, test_path = numpy.where(numpy.random.default_rng(2).random(train.shape) < 0.2, numpy.nan, train), kelvin.write(f"{name}_test", test)
        for seed in args.seeds:
            runs = [kelvin.train(f"{name}_{kind}", seed, path=kelvin.write(f"{name}_{kind}", rows), test_path=test_path, missing=missing)
                    for kind, rows, missing in [("kept", known, "keep"), ("dropped", known, "drop"), ("whole", train, "refuse")]]
            likelihoods = " | ".join(f"{-json.loads((run / 'evaluation.json').read_text())['nll']:.3f}" for run, _ in runs)
            print(f"| {name} | {seed} | {likelihoods} | {runs[0][1]:.0f} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = {f.__name__: f for f in (density, outliers, synthetic, fill, gaps)}
    parser.add_argument("command", choices=commands)
    parser.add_argument("folder", metavar="FOLDER", type=pathlib.Path)
    parser.add_argument("--seeds", type=int, nargs="+", default=[1, 2, 3], help="of the trainings; the rows are the same")
    parser.add_argument("--only", nargs="+", help="names of tables")
    parser.add_argument("--set", action="append", default=[], help="another key for the experiments, in addition to the four lines, a.b=c")
    parser.add_argument("--coordinator", type=pathlib.Path, help="the program; by default it is built")
    parser.add_argument("--keep", type=pathlib.Path, help="a folder for the rows and the runs, as an absolute path")
    parser.add_argument("--mixture", action="store_true", help="density: fit scikit-learn's mixture too")
    parser.add_argument("--flow", action="store_true", help="density: train a neural spline flow too; needs torch and zuko")
    parser.add_argument("--forest", action="store_true", help="synthetic: sample with arfpy too")
    args = parser.parse_args()
    commands[args.command](args, Kelvin(args))


if __name__ == "__main__":
    main()
