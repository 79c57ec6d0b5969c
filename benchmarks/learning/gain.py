"""What the network adds to the large mixture on wide rows, and what more work buys, on one core.

    KELVIN_DATA=FOLDER python3 -m benchmarks.learning.gain [TASK:NETWORK ...] [--factors 1 3 10] [--seeds 0 1 2] [--flow] [--figure FILE]

Each run has the defaults, and a multiple of their steps. Beside the JSON lines of benchmarks.learning, whose `nll` has the judge's own log Z,
it prints the gain over the mixture, and the total variation between the shares of ten k-means clusters among the samples and among the
rows. The control is Kelvin's default flow, with its own likelihood. wide.py says where the files of $KELVIN_DATA come from.
"""
import argparse
import pathlib
import tempfile
from collections import defaultdict

import numpy as np
import torch
from sklearn.cluster import KMeans

from benchmarks.learning.case import Case
from benchmarks.program import built

CLUSTERS = 10
Curves = dict[tuple[str, str], list[tuple[float, float]]]  # processor seconds and NLL, by task and method


class FlowCase(Case):
    """The rows of a task with the built-in field."""

    def write_model(self, folder: pathlib.Path) -> dict[str, str]:
        return {"kind": "time_mlp"}


def compare_shares(case: Case, run: pathlib.Path) -> float:
    """The total variation between the clusters of the samples of a run and those of the rows."""
    clusters = KMeans(CLUSTERS, n_init=3, random_state=0).fit(case.rows[:10_000].numpy())
    samples = np.load(run / "samples.npz")["x"].astype("float32")
    first, second = (np.bincount(clusters.predict(x), minlength=CLUSTERS) / len(x) for x in (samples, case.rows.numpy()))
    return float(abs(first - second).sum() / 2)


def measure_energy(program: pathlib.Path, case: Case, factors: list[float], settings: list[str], curves: Curves) -> None:
    task, _, network = case.name.partition(":")
    steps = 0
    for factor in [1.0, *(factor for factor in factors if factor != 1)]:
        with tempfile.TemporaryDirectory() as scratch:
            folder = pathlib.Path(scratch)
            case.run_kelvin(program, folder, settings + ([f"train.steps={round(factor * steps)}"] if steps else []))
            found, mixture = case.results["Kelvin"], case.results["large mixture"]["nll"]
            steps, nll = steps or found["steps"], found.get("nll", found.get("nll_at_least"))
            case.show("gain", factor=factor, gain=mixture - nll, share_error=compare_shares(case, folder / "run"))
        curves[task, network].append((found["seconds"], nll))
        curves[task, "large mixture"].append((found["seconds"], mixture))


def measure_flow(program: pathlib.Path, case: FlowCase, curves: Curves) -> None:
    with tempfile.TemporaryDirectory() as scratch:
        run, phases, found = case.train(program, pathlib.Path(scratch), ["loss.kind=flow_matching"])
        nll = found["nll_data_units"]
        case.show("Kelvin's flow", steps=found["step"], seconds=sum(phases.values()), nll=nll, share_error=compare_shares(case, run))
    curves[case.name.partition(":")[0], "flow"].append((sum(phases.values()), nll))


def draw_curves(curves: Curves, file: pathlib.Path) -> None:
    import matplotlib.pyplot as plt

    tasks = list(dict.fromkeys(task for task, _ in curves))
    figure, axes = plt.subplots(1, len(tasks), figsize=(4.2 * len(tasks), 3), layout="constrained", squeeze=False)
    for (task, method), points in curves.items():
        panel = axes[0][tasks.index(task)]
        if method == "large mixture":
            panel.axhline(float(np.median([nll for _, nll in points])), color="0.6", label=method)
        else:
            panel.plot(*zip(*points), "o", label=method)
        panel.set(title=task, xlabel="processor seconds", ylabel="test NLL in nats")
        panel.legend(frameon=False, loc="upper center", bbox_to_anchor=(0.5, -0.2), ncols=3)
    figure.savefig(file, dpi=110)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", default=["digits:silu128", "digits:gated", "codes:silu128", "codes:gated"], metavar="TASK:NETWORK")
    parser.add_argument("--factors", type=float, nargs="+", default=[1, 3, 10], help="on the steps of the default run, which is always made")
    parser.add_argument("--seeds", type=int, nargs="+", default=[0])
    parser.add_argument("--set", action="append", default=[], help="a key of the energies' experiments")
    parser.add_argument("--flow", action="store_true", help="train the control too")
    parser.add_argument("--figure", type=pathlib.Path)
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    pairs = [case.partition(":")[::2] for case in args.cases]
    curves: Curves = defaultdict(list)
    with tempfile.TemporaryDirectory() as folder:
        program = built(folder, args.coordinator)
        for seed in args.seeds:
            for task, network in pairs:
                measure_energy(program, Case(task, network, seed), args.factors, args.set, curves)
            for task in dict.fromkeys(task for task, _ in pairs) if args.flow else []:
                measure_flow(program, FlowCase(task, "", seed), curves)
    if args.figure:
        draw_curves(curves, args.figure)


if __name__ == "__main__":
    main()
