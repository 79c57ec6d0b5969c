"""The samplers' rows of benchmarks.speed.ratios: chains, descents and flows, beside TorchEBM and a loop that JAX compiles.

All programs make the same steps from standard normal states. The formula is Rastrigin's, the MLP has a quadratic term that gives it a
density, and the field is an MLP of the state and the time. Python's energies are functions of JAX, and in the rows `torch` a
module of PyTorch. A first call includes tracing, export and compilation on both sides, and imports on neither."""
import contextlib
import dataclasses
import functools
import itertools
import json
import math
import pathlib
import shlex
import sys
import warnings
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np

from benchmarks import ROOT
from benchmarks.program import run_go
from benchmarks.speed.bench import Bench, Row, run_quietly

DIM, HIDDEN = 10, 128
STEP_SIZE, LEAPFROG_STEPS, MOMENTUM = 1e-3, 10, 0.9
KINDS = {"langevin": "langevin", "hmc": "hmc", "descent": "gradient_descent", "nesterov": "nesterov"}
MARKOV_CHAINS, INTEGRATORS = ("langevin", "hmc"), ("euler", "heun")
AT_LARGE_SIZES = ("langevin", "descent", "euler")  # The others differ from these as they do at small sizes.
# Chains, and their gradients or steps of a flow.
SIZES = {"formula-small": (2000, 500), "formula-large": (10_000, 500), "mlp-small": (500, 200), "mlp-large": (2000, 300),
         "field-small": (1000, 50), "field-large": (5000, 50)}
CALLS = ("first", "second")


@dataclasses.dataclass(frozen=True)
class Job:
    sampler: str  # of KINDS or INTEGRATORS
    size: str  # of SIZES

    @property
    def model(self) -> str:
        return self.size.split("-")[0]

    @property
    def chains(self) -> int:
        return SIZES[self.size][0]

    @property
    def steps(self) -> int:
        return SIZES[self.size][1] // (LEAPFROG_STEPS if self.sampler == "hmc" else 1)

    @property
    def section(self) -> dict[str, Any]:
        """The keys of Kelvin's section `sampler`. Its defaults are LEAPFROG_STEPS and MOMENTUM."""
        if self.model == "field":
            return {"integrator": self.sampler, "steps": self.steps}
        return {"kind": KINDS[self.sampler], "steps": self.steps, "step_size": STEP_SIZE}


def list_rows(bench: Bench) -> Iterator[Row]:
    """Leaves out what would repeat another row, such as a second command, for which nothing is kept."""
    for size, sampler in itertools.product(SIZES, [*KINDS, *INTEGRATORS]):
        job = Job(sampler, size)
        if (sampler in INTEGRATORS) != (job.model == "field") or size.endswith("large") and sampler not in AT_LARGE_SIZES:
            continue
        timers = {"command": time_command, "go": time_go, "python": time_python}
        if job.model == "mlp" and sampler in AT_LARGE_SIZES:
            timers["torch/python"] = time_python_module
        for (interface, timer), (i, call) in itertools.product(timers.items(), enumerate(CALLS)):
            if (interface, call) != ("command", "second"):
                ours, torchebm, jax = (functools.partial(pick_call, t, bench, job, i) for t in (timer, time_torchebm, time_jax))
                yield Row(f"{sampler}/{size}/{interface}/{call}".replace("/torch", "-torch"), ours, {"TorchEBM": torchebm, "JAX": jax})


def pick_call(timer: Callable[[Bench, Job], list[float]], bench: Bench, job: Job, call: int) -> float:
    return time_calls(timer, bench, job)[call]


@functools.cache
def time_calls(timer: Callable[[Bench, Job], list[float]], bench: Bench, job: Job) -> list[float]:
    """Returns the seconds of the first and the second call, which several rows share."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # chains this short have not mixed
        return timer(bench, job)


def time_twice(bench: Bench, call: Callable[[], object]) -> list[float]:
    first = bench.time_once(call)
    return [first, first if first == math.inf else bench.time_repeated(call)]


def time_command(bench: Bench, job: Job) -> list[float]:
    flags: list[object] = ["--samples", job.chains, *(f"--set=sampler.{key}={value}" for key, value in job.section.items())]
    if job.model == "field":
        return [bench.time_command("sample", "--run", train_field(bench), *flags)]
    flags += ["--energy", "rastrigin"] if job.model == "formula" else ["--model", export_mlp(bench)]
    flags += ["--dim", DIM, "--rungs", 1, "--reference-std", 1]
    if job.sampler in MARKOV_CHAINS:
        flags += ["--chains", job.chains, "--burn", 0, "--gap", 1]
    return [bench.time_command("sample", *flags)]


def time_python(bench: Bench, job: Job) -> list[float]:
    import kelvin

    if job.model == "field":
        run = kelvin.open(train_field(bench))
        return time_twice(bench, lambda: run.sample(job.chains, seed=1, sampler=job.section))
    return time_energy(bench, job, build_jax_model(job.model))


def time_python_module(bench: Bench, job: Job) -> list[float]:
    import_torch_exporter()
    return time_energy(bench, job, build_torch_model(job.model))


@functools.cache
def import_torch_exporter() -> None:
    """PyTorch imports most of its exporter during the first export."""
    import torch

    torch.onnx.export(torch.nn.Linear(1, 1).eval(), (torch.zeros(2, 1),), dynamo=True, optimize=False, verbose=False)


def time_energy(bench: Bench, job: Job, energy: Any) -> list[float]:
    from kelvin import sample

    sampler, tempering = job.section, {"rungs": 1}
    if job.sampler in MARKOV_CHAINS:  # Python has no option for the burn-in, so the steps are divided among its scans.
        burn_scans, gap = 500, 10
        sampler["steps"] = 1
        tempering["chains"] = math.ceil(job.chains * job.steps / (burn_scans + gap))
    n = tempering.get("chains", job.chains)
    return time_twice(bench, lambda: sample(energy, DIM, n, scale=1, sampler=sampler, tempering=tempering, progress=False))


def time_go(bench: Bench, job: Job) -> list[float]:
    sampler = {"kind": "flow"} | job.section
    step_size = sampler.pop("step_size", 0)
    if job.model == "mlp":
        model: dict[str, Any] = {"kind": "onnx", "path": str(export_mlp(bench))}
    else:
        model = {"kind": "rastrigin"} if job.model == "formula" else {"kind": "field_mlp", "hidden": [HIDDEN, HIDDEN], "activation": "silu"}
    described = {"Model": model, "Dim": DIM, "Chains": job.chains, "Sampler": sampler, "StepSize": step_size}
    return [float(line) for line in run_quietly([build_go_program(bench), json.dumps(described)], bench.scratch).split()]


@functools.cache
def build_go_program(bench: Bench) -> pathlib.Path:
    program, settings = bench.scratch / "run_sampler", shlex.split((ROOT / "scripts/goflags.txt").read_text(), comments=True)
    run_go("build", *settings, "-o", program, "./benchmarks/speed/run_sampler")
    return program


@functools.cache
def train_field(bench: Bench) -> pathlib.Path:
    """Returns the folder of a run. It is hardly trained, since the time of a flow with fixed steps does not depend on the weights."""
    run = bench.runs / "field"
    if not run.exists():
        np.save(bench.scratch / "field.npy", np.random.default_rng(0).normal(size=(256, DIM)).astype(np.float32))
        experiment = {"data": {"dataset": "npy", "path": "field.npy"}, "loss": {"kind": "flow_matching"}, "train": {"steps": 10},
                      "model": {"kind": "field_mlp", "hidden": [HIDDEN, HIDDEN], "activation": "silu"}}
        (bench.scratch / "field.yaml").write_text(json.dumps(experiment))
        run_quietly([bench.program, "train", "field.yaml", "--out", run], bench.scratch)
    return run


@functools.cache
def export_mlp(bench: Bench) -> pathlib.Path:
    import kelvin_model
    import torch

    path = bench.runs / "sampled-mlp.onnx"
    if not path.exists():
        with contextlib.redirect_stdout(sys.stderr):
            kelvin_model.export(build_torch_model("mlp"), torch.zeros(2, DIM), str(path))
    return path


def draw_layers(model: str) -> list[tuple[np.ndarray, np.ndarray]]:
    """Returns the weights [inputs, outputs] and the biases of each layer."""
    widths = [DIM + 1, HIDDEN, HIDDEN, DIM] if model == "field" else [DIM, HIDDEN, HIDDEN, 1]
    random = np.random.default_rng(0)
    return [(np.float32(random.normal(size=(n, m)) / n**0.5), np.float32(random.normal(size=m) / n**0.5)) for n, m in itertools.pairwise(widths)]


def build_torch_model(model: str) -> Any:
    import torch
    from torchebm.core import BaseModel, RastriginModel

    if model == "formula":
        return RastriginModel()
    layers = []
    for weights, biases in draw_layers(model):
        layers += [torch.nn.Linear(*weights.shape), torch.nn.SiLU()]
        layers[-2].load_state_dict({"weight": torch.tensor(weights.T), "bias": torch.tensor(biases)})

    class Network(BaseModel):
        def __init__(self) -> None:
            super().__init__()
            self.layers = torch.nn.Sequential(*layers[:-1])

        def forward(self, x: Any, t: Any = None) -> Any:
            return self.layers(torch.cat([x, t[:, None]], 1)) if model == "field" else self.layers(x)[:, 0] + (x**2).sum(1) / 2

    return Network().eval()


def time_torchebm(bench: Bench, job: Job) -> list[float]:
    import torch
    from torchebm import samplers

    torch.set_num_threads(1)
    model = build_torch_model(job.model)
    if job.model == "field":
        sampler = samplers.FlowSampler(model, integrator=job.sampler)
    elif job.sampler == "langevin":
        sampler = samplers.LangevinDynamics(model, STEP_SIZE)
    elif job.sampler == "hmc":
        sampler = samplers.HamiltonianMonteCarlo(model, STEP_SIZE, LEAPFROG_STEPS)
    elif job.sampler == "descent":
        sampler = samplers.GradientDescentSampler(model, STEP_SIZE)
    else:
        sampler = samplers.NesterovSampler(model, STEP_SIZE, MOMENTUM)
    return time_twice(bench, lambda: sampler.sample(x=torch.randn(job.chains, DIM), n_steps=job.steps))


def build_jax_model(model: str) -> Callable[..., Any]:
    import jax
    import jax.numpy as jnp

    def apply_layers(x: Any) -> Any:
        for weights, biases in layers[:-1]:
            x = jax.nn.silu(x @ weights + biases)
        return x @ layers[-1][0] + layers[-1][1]

    jnp.zeros(1).block_until_ready()  # Starting JAX is no part of a call.
    layers = draw_layers(model)
    if model == "formula":
        return lambda x: 10 * DIM + (x**2 - 10 * jnp.cos(2 * jnp.pi * x)).sum(1)
    if model == "mlp":
        return lambda x: apply_layers(x)[:, 0] + (x**2).sum(1) / 2
    return lambda x, t: apply_layers(jnp.concatenate([x, jnp.full((len(x), 1), t)], 1))


def time_jax(bench: Bench, job: Job) -> list[float]:
    import jax
    import jax.numpy as jnp

    model, h = build_jax_model(job.model), 1 / job.steps if job.model == "field" else STEP_SIZE
    gradient = jax.grad(lambda x: model(x).sum())

    def move_hmc(x: Any, key: Any) -> Any:
        def leap(_: Any, state: tuple[Any, Any, Any]) -> tuple[Any, Any, Any]:
            q, p, slope = state
            p = p - h / 2 * slope
            slope = gradient(q := q + h * p)
            return q, p - h / 2 * slope, slope

        for_momentum, for_test = jax.random.split(key)
        momentum = jax.random.normal(for_momentum, x.shape)
        q, p, _ = jax.lax.fori_loop(0, LEAPFROG_STEPS, leap, (x, momentum, gradient(x)))
        gain = model(x) - model(q) + (momentum**2 - p**2).sum(1) / 2
        return jnp.where((jnp.log(jax.random.uniform(for_test, gain.shape)) < gain)[:, None], q, x)

    def step(i: Any, state: tuple[Any, Any]) -> tuple[Any, Any]:
        (x, velocity), key = state, jax.random.fold_in(jax.random.key(1), i)
        if job.sampler == "langevin":
            return x - h * gradient(x) + (2 * h) ** 0.5 * jax.random.normal(key, x.shape), velocity
        if job.sampler == "hmc":
            return move_hmc(x, key), velocity
        if job.sampler == "descent":
            return x - h * gradient(x), velocity
        if job.sampler == "nesterov":
            velocity = MOMENTUM * velocity - h * gradient(x + MOMENTUM * velocity)
            return x + velocity, velocity
        slope = model(x, i * h)
        return x + h * (slope if job.sampler == "euler" else (slope + model(x + h * slope, (i + 1) * h)) / 2), velocity

    sample = jax.jit(lambda x: jax.lax.fori_loop(0, job.steps, step, (x, jnp.zeros_like(x)))[0])
    starts = np.random.default_rng(0).normal(size=(job.chains, DIM)).astype(np.float32)
    return time_twice(bench, lambda: sample(starts).block_until_ready())
