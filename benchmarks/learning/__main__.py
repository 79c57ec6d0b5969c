"""How well Kelvin's defaults train ordinary PyTorch networks on known densities: the KL divergence against processor time, on one core.

    python3 -m benchmarks.learning [TASK[:NETWORK] ...] [--seeds 0 1 2] [--steps 0 720] [--controls 20]

It prints a JSON line for each run, and for the two mixtures that it has fitted. Where Kelvin withholds its likelihood, the judge's is only
printed as nll_at_least or kl_at_least. Kelvin's time is that of its whole process, with compilation and evaluation. The controls are persistent
CD and noise-contrastive estimation of the same network, whose best setting counts, by the true error, and a flow. NCE corrects the
mixture that Kelvin's run has fitted. `digits`, the tables and the tasks of wide.py read their files from the folder $KELVIN_DATA. Physical systems have
score matching instead, and their own network, `formula`. No time includes importing
PyTorch or exporting the network. With --binary-sets, a task may also be one of the twenty binary sets, whose density is unknown.
"""
import argparse
import contextlib
import json
import pathlib
import subprocess
import sys
import tempfile
import time
from typing import Any

import kelvin_model
import numpy as np
import torch
from torch import nn

from benchmarks.learning import judge, shapes, tasks, wide
from benchmarks.learning.controls import CONTROLS, train_flow
from benchmarks.learning.mixtures import Mixture, read_large_mixture, read_mixture
from benchmarks.learning.physics import SYSTEMS, Coefficients, Pairs, Particles, System
from benchmarks.learning.tasks import NETWORKS, TUNING
from benchmarks.program import built, processor_seconds

TASKS = tasks.TASKS | shapes.TASKS | wide.TASKS | SYSTEMS
TEST_ROWS = 5000
SAMPLES = 4000
METHODS = ["PCD", "NCE", "flow"]


class Case:
    """A task with a network, and the rows and first weights of a seed."""

    def __init__(self, task: str, network: str, seed: int, binary_sets: pathlib.Path):
        self.name, self.seed, self.task, self.build = f"{task}:{network}", seed, TASKS.get(task), NETWORKS.get(network)
        if self.task:
            parts = self.task.split(TEST_ROWS, np.random.default_rng(seed))
        else:
            parts = [np.loadtxt(binary_sets / f"{task}.{part}.data", delimiter=",") for part in ("train", "test")]
        self.rows, self.test = (torch.tensor(part).float() for part in parts)
        self.embed = self.task.embed if self.task else lambda x: x
        self.mixture: Mixture | None = None

    def network(self) -> nn.Module:
        torch.manual_seed(self.seed)
        if self.build:
            return self.build(self.embed(self.rows[:1]).shape[1])
        assert self.task
        return self.task.formula()

    def show(self, method: str, **figures: Any) -> None:
        known = {key: value for key, value in figures.items() if value == value}  # NaN is no JSON.
        rounded = {key: round(value, 4) if isinstance(value, float) else value for key, value in known.items()}
        print(json.dumps({"case": self.name, "seed": self.seed, "method": method, **rounded}), flush=True)

    def run_kelvin(self, program: pathlib.Path, folder: pathlib.Path, settings: list[str]) -> nn.Module:
        """Returns the trained network."""
        np.save(folder / "train.npy", self.embed(self.rows).numpy())
        np.save(folder / "test.npy", self.embed(self.test).numpy())
        with contextlib.redirect_stdout(sys.stderr):
            kelvin_model.export(self.network(), self.embed(self.rows[:2]), str(folder / "energy.onnx"))
        experiment = {
            "seed": self.seed,
            "data": {"dataset": "npy", "path": "train.npy", "test_path": "test.npy", "states": self.task.states if self.task else "binary"},
            "model": {"kind": "onnx", "path": "energy.onnx", **(self.task.model if self.task else {})},
            "train": {"frames": 0},
            "evaluate": {"figures": False},
            "backend": {"threads": 1},
        }
        file, run = folder / "experiment.yaml", folder / "run"
        file.write_text(json.dumps(experiment))
        seconds = processor_seconds([program, "train", file, "--out", run, "--quiet", *(f"--set={setting}" for setting in settings)])
        found = json.loads((run / "evaluation.json").read_text())
        is_withheld = bool(found.get("nll_doubt")) or found.get("nll") is None
        figures = {"status": found.get("status"), "advice": found.get("advice_codes")}
        figures |= {"doubt": found.get("nll_doubt")} if is_withheld else {"own_nll": found["nll"], "own_log_z": found["log_z"]}
        net, blend, large = self.network(), found.get("blend") or {}, None
        if self.task:
            self.mixture, large = read_mixture(run), read_large_mixture(run)
            whole = kelvin_model.energy(net, str(run))
            part = large if blend.get("in_use") else self.mixture if found.get("base") else None
            error = self.task.error(lambda x: whole(self.embed(x)), self.rows, part)._asdict()
            figures |= {f"{key}_at_least" if is_withheld and key in ("kl", "nll") else key: value for key, value in error.items()}
            figures |= self.measure_ladder(program, run) | ({"beta": blend["beta"]} if blend.get("in_use") else {})
        self.show("Kelvin", steps=found["step"], seconds=seconds, **figures, **coefficients_of(net))
        for name, mixture in (("mixture", self.mixture), ("large mixture", large)):
            if mixture:
                self.show_density(name, lambda x, q=mixture: -q.log_prob(x), components=len(mixture.weights))  # type: ignore[misc]
        if large and blend and not blend["in_use"]:
            self.show_blend(lambda x: whole(self.embed(x)), large, blend)
        return net

    def show_blend(self, energy: judge.Energy, mixture: Mixture, found: dict[str, Any]) -> None:
        """Prints the error of the blend of a network and its large mixture, with the β that Kelvin has chosen."""
        assert self.task
        beta = found["beta"]
        error = self.task.error(lambda x: beta * energy(x).flatten() - (1 - beta) * mixture.log_prob(x), self.rows, mixture)
        self.show("blend", beta=beta, own_nll=None if found.get("nll_doubt") else found.get("nll"), **error._asdict())

    def measure_ladder(self, program: pathlib.Path, run: pathlib.Path) -> dict[str, Any]:
        """The efficiency of the evaluation's ladder, and the error of the shares in the output of `sample`, beside that of exact draws."""
        assert self.task
        if not (run / "tempering.json").exists():
            return {}
        last = json.loads((run / "tempering.json").read_text())["rounds"][-1]
        sizes = [size for size in (last["ess"] or {}).values() if size is not None]
        figures = {"ess_per_1000_gradients": 1000 * min(sizes, default=0) / last["gradients"]}
        if len(self.task.log_modes(self.test[:1].double().numpy())) > 1:
            file = run.parent / "samples.npz"
            subprocess.run([program, "sample", "--run", run, f"--samples={SAMPLES}", "--out", file], check=True, capture_output=True)
            figures["share_error_of_samples"] = self.task.share_error(np.load(file)["x"].astype(float))
            exact = np.random.default_rng(0).multinomial(SAMPLES, self.task.true_shares, 100) / SAMPLES
            figures["share_error_of_exact_draws"] = abs(exact - self.task.true_shares).sum(1).mean() / 2
        return figures

    def show_density(self, method: str, energy: judge.Energy, **figures: Any) -> None:
        """Prints the error of a normalised model."""
        assert self.task
        test, entropy, _, _ = self.task.probes
        nll = float(judge.evaluate(energy, torch.tensor(test)).mean())
        self.show(method, **figures, kl=nll - entropy, nll=nll)

    def run_controls(self, seconds: float, methods: list[str]) -> None:
        if not self.task:
            return
        if isinstance(self.task, System):  # These controls solve equations, and take the time that they need.
            for method, solve in self.task.controls().items():
                net, begin = self.network(), time.process_time()
                energy = solve(net, self.rows)
                self.show(method, seconds=time.process_time() - begin, kl=self.task.error(energy).kl, **coefficients_of(net))
            return
        for method, (train, settings) in CONTROLS[self.task.states].items():
            if method not in methods:
                continue
            noise = {"mixture": self.mixture} if method == "NCE" else {}
            errors = {setting: self.task.error(train(self.network(), self.rows, seconds, *setting, **noise), self.rows, **noise) for setting in settings}
            setting, error = min(errors.items(), key=lambda result: result[1].nll)
            self.show(method, seconds=seconds, setting=setting, **error._asdict())
        if self.task.states == "real" and "flow" in methods:
            torch.manual_seed(self.seed)
            self.show_density("flow", train_flow(self.rows, seconds), seconds=seconds)


def coefficients_of(net: nn.Module) -> dict[str, list[float]]:
    return {"coefficients": [round(value, 3) for value in net.coefficients.tolist()]} if isinstance(net, Coefficients) else {}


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
        if task not in TASKS and not (args.binary_sets and network) or network not in ("", *NETWORKS, *(["formula"] if task in SYSTEMS else [])):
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
