"""A run of the benchmark of learning: Kelvin and the controls on one task, with one network and one seed."""
import contextlib
import json
import pathlib
import subprocess
import sys
import time
from typing import Any

import kelvin_model
import numpy as np
import torch
from torch import Tensor, nn

from benchmarks.learning import judge, molecules, shapes, tasks, wide
from benchmarks.learning.controls import CONTROLS, train_flow
from benchmarks.learning.mixtures import Mixture, Students, read_large_mixture, read_mixture, read_spanning_columns
from benchmarks.learning.physics import SYSTEMS, Coefficients, System
from benchmarks.learning.tasks import NETWORKS
from benchmarks.program import time_phases

TASKS = tasks.TASKS | shapes.TASKS | wide.TASKS | SYSTEMS | molecules.TASKS
TEST_ROWS = 5000
SAMPLES = 4000


class Case:
    """A task with a network, and the rows and first weights of a seed."""

    def __init__(self, task: str, network: str, seed: int, binary_sets: pathlib.Path | None = None, known: dict[str, tasks.Task] = TASKS):
        self.name, self.seed, self.task, self.build = f"{task}:{network}", seed, known.get(task), NETWORKS.get(network)
        if self.task:
            parts = self.task.split(TEST_ROWS, np.random.default_rng(seed))
        else:
            assert binary_sets
            parts = [np.loadtxt(binary_sets / f"{task}.{part}.data", delimiter=",") for part in ("train", "test")]
        self.rows, self.test = (torch.tensor(part).float() for part in parts)
        self.embed = self.task.embed if self.task else lambda x: x
        self.mixture: Mixture | None = None
        self.results: dict[str, dict[str, Any]] = {}  # what was printed last for each method

    def network(self) -> nn.Module:
        torch.manual_seed(self.seed)
        if self.build:
            return self.build(self.embed(self.rows[:1]).shape[1])
        assert self.task
        return self.task.formula()

    def show(self, method: str, **figures: Any) -> None:
        known = {key: value for key, value in figures.items() if value == value}  # NaN is no JSON.
        rounded = {key: round(value, 4) if isinstance(value, float) else value for key, value in known.items()}
        self.results[method] = rounded
        print(json.dumps({"case": self.name, "seed": self.seed, "method": method, **rounded}), flush=True)

    def write_model(self, folder: pathlib.Path) -> dict[str, Any]:
        """Exports the network, and returns the keys of the experiment that name it."""
        with contextlib.redirect_stdout(sys.stderr):
            kelvin_model.export(self.network(), self.embed(self.rows[:2]), str(folder / "energy.onnx"))
        return {"kind": "onnx", "path": "energy.onnx"}

    def write_experiment(self, folder: pathlib.Path, has_figures: bool) -> pathlib.Path:
        np.save(folder / "train.npy", self.embed(self.rows).numpy())
        np.save(folder / "test.npy", self.embed(self.test).numpy())
        experiment = {
            "seed": self.seed,
            "data": {"dataset": "npy", "path": "train.npy", "test_path": "test.npy", "states": self.task.states if self.task else "binary"},
            "model": self.write_model(folder) | (self.task.model if self.task else {}),
            "backend": {"threads": 1},
            **({} if has_figures else {"train": {"frames": 0}, "evaluate": {"figures": False}}),
        }
        file = folder / "experiment.yaml"
        file.write_text(json.dumps(experiment))
        return file

    def train(self, program: pathlib.Path, folder: pathlib.Path, settings: list[str], has_figures: bool = False) -> tuple[pathlib.Path, dict[str, float], Any]:
        """Returns the folder of a run of Kelvin, the processor seconds of its phases, and its evaluation."""
        file, run = self.write_experiment(folder, has_figures), folder / "run"
        phases = time_phases([program, "train", file, "--out", run, "--quiet", *(f"--set={setting}" for setting in settings)])
        return run, phases, json.loads((run / "evaluation.json").read_text())

    def run_kelvin(self, program: pathlib.Path, folder: pathlib.Path, settings: list[str], has_figures: bool = False) -> nn.Module:
        """Returns the trained network."""
        run, phases, found = self.train(program, folder, settings, has_figures)
        is_withheld = bool(found.get("nll_doubt")) or found.get("nll") is None
        figures = {"status": found.get("status"), "advice": found.get("advice_codes")}
        figures |= {"doubt": found.get("nll_doubt")} if is_withheld else {"own_nll": found["nll"], "own_log_z": found["log_z"]}
        net, blend, large = self.network(), found.get("blend") or {}, None
        if self.task:
            if not isinstance(self.task, molecules.Molecule):  # Its mixture describes other coordinates than the rows have.
                self.mixture, large = read_mixture(run), read_large_mixture(run)
            whole, columns = kelvin_model.energy(net, str(run)), read_spanning_columns(run)
            if isinstance(self.task, shapes.RealRows) and 0 < len(columns) < self.rows.shape[1]:
                self.task = shapes.Spanned(self.task, columns)
                self.rows, self.test, self.embed, self.mixture = self.rows[:, columns], self.test[:, columns], self.task.embed, None
                figures["log_volume"] = self.task.log_volume
            anneal = self.prepare_annealing(net, whole, large, blend) if large and blend.get("in_use") else None
            error = self.task.error(lambda x: whole(self.embed(x)), self.rows, choose_proposal(found, self.mixture, large), anneal)._asdict()
            figures |= {f"{key}_at_least" if is_withheld and key in ("kl", "nll") else key: value for key, value in error.items()}
            figures |= self.measure_ladder(program, run) | ({"beta": blend["beta"]} if blend.get("in_use") else {})
        self.show("Kelvin", steps=found["step"], seconds=sum(phases.values()), phases=phases, **figures, **coefficients_of(net))
        for name, mixture in (("mixture", self.mixture), ("large mixture", large)):
            if mixture:
                self.show_density(name, lambda x, q=mixture: -q.log_prob(x), components=len(mixture.weights))  # type: ignore[misc]
        if large and blend and not blend["in_use"]:
            self.show_blend(lambda x: whole(self.embed(x)), large, blend)
        return net

    def prepare_annealing(self, net: nn.Module, whole: judge.Energy, q: Students, found: dict[str, Any]) -> judge.Annealing | None:
        """The annealing for a model whose energy is β·net − log q with the factors, where the usual one has an ESS of ten; None for another model."""
        beta, log_factors = found["beta"], torch.tensor(found.get("log_factors", [0.0] * len(q.weights)))
        rows, space = self.rows[:100], judge.FarSpace(self.rows)

        def correct(x: Tensor) -> Tensor:
            return beta * (net(self.embed(x).float()).flatten() + 2 * (space.radius(x) - space.wall).relu().square())  # type: ignore[no-any-return]

        rebuilt = judge.evaluate(lambda x: correct(x) - (q.log_terms(x) + log_factors[:, None]).logsumexp((1, 2)), rows)
        if (rebuilt - judge.evaluate(lambda x: whole(self.embed(x)), rows)).abs().median() > 0.01:
            return None
        return lambda: judge.anneal_correction(correct, q, log_factors)

    def show_blend(self, energy: judge.Energy, mixture: Mixture, found: dict[str, Any]) -> None:
        """Prints the error of the blend of a network and its large mixture, with the β and the factors that Kelvin has chosen."""
        assert self.task
        beta, log_factors = found["beta"], torch.tensor(found.get("log_factors", [0.0]))[:, None]

        def blend(x: torch.Tensor) -> torch.Tensor:
            return beta * energy(x).flatten() - (1 - beta) * (mixture.log_terms(x) + log_factors).logsumexp((1, 2))  # type: ignore[no-any-return]

        error = self.task.error(blend, self.rows, mixture)
        self.show("blend", beta=beta, own_nll=None if found.get("nll_doubt") else found.get("nll"), **error._asdict())

    def measure_ladder(self, program: pathlib.Path, run: pathlib.Path) -> dict[str, Any]:
        """The efficiency of the evaluation's ladder, and the error of the shares in the output of `sample`, beside that of exact draws."""
        assert self.task
        if not (run / "tempering.json").exists():
            return {}
        last = json.loads((run / "tempering.json").read_text())["rounds"][-1]
        sizes = [size for size in (last["ess"] or {}).values() if size is not None]
        figures = {"rungs": len(last["betas"]), "ess_per_1000_gradients": 1000 * min(sizes, default=0) / last["gradients"]}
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
                self.show(method, seconds=time.process_time() - begin, **self.task.error(energy)._asdict(), **coefficients_of(net))
            return
        for method, (train, settings) in CONTROLS[self.task.states].items():
            if method not in methods:
                continue
            noise = {"mixture": self.mixture} if method == "NCE" else {}
            errors = {setting: self.task.error(train(self.network(), self.rows, seconds, *setting, **noise), self.rows, **noise) for setting in settings}
            setting, error = min(errors.items(), key=lambda result: result[1].nll)
            self.show(method, seconds=seconds, setting=setting, **error._asdict())
        for method in ("flow", "spline flow"):
            if self.task.states == "real" and method in methods:
                torch.manual_seed(self.seed)
                self.show_density(method, train_flow(self.rows, seconds, has_splines=method == "spline flow"), seconds=seconds)


def choose_proposal(evaluation: dict[str, Any], small: Mixture | None, large: Mixture | None) -> Mixture | None:
    """The mixture of a run that is nearest to its model, for the judge."""
    return large if (evaluation.get("blend") or {}).get("in_use") else small if evaluation.get("base") else None


def coefficients_of(net: nn.Module) -> dict[str, list[float]]:
    return {"coefficients": [round(value, 3) for value in net.coefficients.tolist()]} if isinstance(net, Coefficients) else {}
