"""What the comparison of the gradients for the weights adds to the processor time until a training's first step.

    python benchmarks/first_step.py [CASE ...]

Each case runs with and without it, in processes of their own. The control compares the energies alone, with JAX's ordinary compilation.
The time counts from the call of kelvin.train, after the imports of the user's library.
"""

from __future__ import annotations

import contextlib
import os
import resource
import subprocess
import sys
import tempfile
import warnings
from typing import Any

import numpy as np

CASES = ("torch-mlp", "torch-cnn", "torch-jem", "jax-mlp", "jax-jem")
ROUNDS = 3  # of which the medians count


def seconds() -> float:
    """Processor seconds of this process and of its finished children."""
    return sum(r.ru_utime + r.ru_stime for r in map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)))


def seconds_of_running_children() -> float:
    """Those of the program that trains, from Linux's /proc/PID/stat."""
    ticks = 0
    with open(f"/proc/self/task/{os.getpid()}/children", encoding="ascii") as children:
        for pid in children.read().split():
            with open(f"/proc/{pid}/stat", encoding="ascii") as stat:
                ticks += sum(map(int, stat.read().rpartition(")")[2].split()[11:13]))
    return ticks / os.sysconf("SC_CLK_TCK")


def arguments(case: str) -> tuple[np.ndarray, Any, dict[str, Any]]:
    """The rows, the network and the keywords of a case."""
    library, kind = case.split("-")
    random = np.random.default_rng(0)
    x = random.normal(size=(1000, 1, 28, 28) if kind == "cnn" else (1000, 10)).astype("float32")
    keys: dict[str, Any] = {"labels": np.arange(1000) % 4} if kind == "jem" else {}
    if library == "jax":
        import jax

        def logits(params: Any, x: Any) -> Any:
            for layer in params[:-1]:
                x = jax.nn.silu(x @ layer)
            return x @ params[-1]

        def term(params: Any, x: Any, labels: Any) -> Any:
            return -(jax.nn.log_softmax(logits(params, x)) * jax.nn.one_hot(labels, 4)).sum(1).mean()

        params = [random.normal(size=shape).astype("float32") / 8 for shape in [(10, 64), (64, 64), (64, 4)]]
        return x, (lambda params, x: -jax.nn.logsumexp(logits(params, x), 1), params), {**keys, **({"loss": term} if keys else {})}
    import torch
    from torch import nn

    layers = [nn.Linear(10, 64), nn.SiLU()]
    if kind == "cnn":
        layers = [layer for a, b in [(1, 16), (16, 32), (32, 64), (64, 64)] for layer in (nn.Conv2d(a, b, 3, 2, 1), nn.SiLU())]
        layers += [nn.Flatten(), nn.Linear(256, 64), nn.SiLU()]

    class Joint(nn.Sequential):
        def forward(self, x: Any) -> Any:
            return -super().forward(x).logsumexp(1)

    def classification(model: Any, x: Any, labels: Any) -> Any:
        return torch.nn.functional.cross_entropy(nn.Sequential.forward(model, x), labels)

    return x, Joint(*layers, nn.Linear(64, 64), nn.SiLU(), nn.Linear(64, 4)), {**keys, **({"loss": classification} if keys else {})}


def measure(case: str, gradients: bool) -> None:
    """Prints the seconds until the first step, and those of all comparisons before it."""
    import kelvin
    from kelvin import _gradients, _own_model, _reference, _side_effects

    x, network, keys = arguments(case)
    compare, spent = _own_model.OwnModel.before_training, []

    def timed(*args: Any) -> Any:
        began = seconds()
        result = compare(*args)
        spent.append(seconds() - began)
        return result

    def report(metrics: dict[str, Any]) -> None:
        print(seconds() + seconds_of_running_children() - began, sum(spent))
        raise InterruptedError

    _own_model.OwnModel.before_training = timed
    if not gradients:
        _gradients.before_training = _side_effects.check = lambda *_: ""
        _reference._QUICK_COMPILATION = {}
    with tempfile.TemporaryDirectory() as folder, warnings.catch_warnings(), contextlib.suppress(InterruptedError):
        warnings.simplefilter("error", kelvin.KelvinWarning)
        os.environ["XDG_CACHE_HOME"] = folder  # without programs that were compiled before
        began = seconds()
        kelvin.train(x, network, out=os.path.join(folder, "run"), train={"log_every": 1}, callback=report, progress=False, **keys)


def in_process(case: str, mode: str) -> list[float]:
    out = subprocess.run([sys.executable, __file__, mode, case], check=True, stdout=subprocess.PIPE, text=True).stdout
    return [float(word) for word in out.split()]


if __name__ == "__main__":
    if sys.argv[1:2] in (["--with"], ["--without"]):
        measure(sys.argv[2], sys.argv[1] == "--with")
        sys.exit()
    for name in sys.argv[1:] or CASES:
        rounds = [in_process(name, "--without") + in_process(name, "--with") for _ in range(ROUNDS)]
        total, before, _, now = np.median(rounds, 0)
        print(f"{name:10} {total:5.1f} s until the first step without it; it adds {now - before:.2f} s, {(now - before) / total:.0%}", flush=True)
