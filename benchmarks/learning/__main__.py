"""How well Kelvin's defaults train ordinary PyTorch networks on known densities: the KL divergence against processor time, on one core.

    python3 -m benchmarks.learning [TASK[:NETWORK] ...] [--seeds 0 1 2] [--steps 0 720] [--controls 20]

It prints a JSON line for each run, and for the two mixtures that it has fitted. Where Kelvin withholds its likelihood, the judge's is only
printed as nll_at_least or kl_at_least. Kelvin's time is that of its whole process, with compilation and evaluation. The controls are persistent
CD and noise-contrastive estimation of the same network, whose best setting counts, by the true error, and two flows. NCE corrects the
mixture that Kelvin's run has fitted. `digits`, the tables and the tasks of wide.py read their files from the folder $KELVIN_DATA. Physical systems have
score matching instead, and their own network, `formula`. No time includes importing
PyTorch or exporting the network. With --binary-sets, a task may also be one of the twenty binary sets, whose density is unknown.
"""
import argparse
import pathlib
import tempfile

import torch

from benchmarks.learning.case import TASKS, Case
from benchmarks.learning.physics import Pairs, Particles, System
from benchmarks.learning.tasks import NETWORKS, TUNING
from benchmarks.program import built

METHODS = ["PCD", "NCE", "flow", "spline flow"]


@torch.no_grad()
def draw_potentials(learnt: dict[str, tuple[Case, Pairs]], file: pathlib.Path) -> None:
    """Draws the learnt pair potentials beside the true ones. A constant does not matter, so they have the same mean over the pairs of the rows."""
    import matplotlib.pyplot as plt

    figure, axes = plt.subplots(1, len(learnt), figsize=(4.2 * len(learnt), 3), layout="constrained", squeeze=False)
    for panel, (name, (case, net)) in zip(axes[0], learnt.items()):
        assert isinstance(case.task, Particles)
        seen = case.task.distances(case.rows[:2000]).flatten()
        r, offset = torch.linspace(seen.min(), seen.quantile(0.99), 300), (net.potential(seen) - case.task.potential(seen)).mean()
        panel.plot(r, case.task.potential(r), color="0.7", linewidth=4, label="true")
        panel.plot(r, net.potential(r) - offset, color="tab:blue", label="learnt")
        panel.set(title=name.partition(":")[0], xlabel="distance r", ylabel="u(r) in kT", ylim=(-2.5, 5))
        panel.legend(frameon=False)
    figure.savefig(file, dpi=110)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", default=list(TUNING), metavar="TASK[:NETWORK]", help=f"{', '.join(TASKS)}; {', '.join(NETWORKS)}")
    parser.add_argument("--seeds", type=int, nargs="+", default=[0])
    parser.add_argument("--steps", type=int, nargs="*", default=[0], help="the lengths of Kelvin's runs; 0 is its default")
    parser.add_argument("--controls", type=float, nargs="+", default=[], metavar="SECONDS", help="processor times of each setting of a control")
    parser.add_argument("--methods", nargs="+", choices=METHODS, default=METHODS, help="the controls to run")
    parser.add_argument("--set", action="append", default=[], help="a key of the experiment, such as model.base=gaussian")
    parser.add_argument("--binary-sets", type=pathlib.Path, help="a folder with NAME.train.data and NAME.test.data")
    parser.add_argument("--figure", type=pathlib.Path, help="a picture of the pair potentials of the last seed")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    pairs = []
    for task, _, network in (case.partition(":") for case in args.cases):
        if task not in TASKS and not (args.binary_sets and network) or network not in ("", *NETWORKS, *(["formula"] if isinstance(TASKS.get(task), System) else [])):
            parser.error(f"{task}:{network}: want a task and a network of --help, or a binary set with a network and --binary-sets")
        pairs += [(task, name) for name in ([network] if network else TASKS[task].networks)]
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    with tempfile.TemporaryDirectory() as folder:
        program, learnt = built(folder, args.coordinator), {}
        for case in (Case(task, network, seed, args.binary_sets) for task, network in pairs for seed in args.seeds):
            for steps in args.steps:
                with tempfile.TemporaryDirectory() as scratch:
                    net = case.run_kelvin(program, pathlib.Path(scratch), args.set + ([f"train.steps={steps}"] if steps else []))
                if isinstance(net, Pairs):
                    learnt[case.name] = case, net
            for seconds in args.controls:
                case.run_controls(seconds, args.methods)
    if args.figure and learnt:
        draw_potentials(learnt, args.figure)


if __name__ == "__main__":
    main()
