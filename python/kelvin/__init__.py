"""Energy-based models by parallel tempering.

    import kelvin
    run = kelvin.train(x, steps=3000, tempering={"rungs": 6})
    samples = run.sample(2000)

A program that is part of this package does all the computing. `kelvin --help` is that program's command line.
"""

from __future__ import annotations

import importlib
import os
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from ._chains import Chains
    from ._cluster import attach, submit
    from ._conditional import ConditionalSamples, LogProb, Prediction
    from ._estimator import EnergyDensity
    from ._job import Job
    from ._program import KelvinError, KelvinWarning
    from ._questions import Filled, fill
    from ._run import Run, open
    from ._samples import Samples
    from ._study import compare, sweep
    from ._terms import export_term
    from ._work import sample, train

    __version__: str

__all__ = [
    "Chains",
    "ConditionalSamples",
    "EnergyDensity",
    "Filled",
    "Job",
    "KelvinError",
    "KelvinWarning",
    "LogProb",
    "Prediction",
    "Run",
    "Samples",
    "attach",
    "compare",
    "export_term",
    "fill",
    "open",
    "sample",
    "submit",
    "sweep",
    "train",
]

_HOMES = {
    "Chains": "_chains",
    "ConditionalSamples": "_conditional",
    "EnergyDensity": "_estimator",
    "Filled": "_questions",
    "Job": "_job",
    "KelvinError": "_program",
    "KelvinWarning": "_program",
    "LogProb": "_conditional",
    "Prediction": "_conditional",
    "Run": "_run",
    "Samples": "_samples",
    "attach": "_cluster",
    "compare": "_study",
    "export_term": "_terms",
    "fill": "_questions",
    "open": "_run",
    "sample": "_work",
    "submit": "_cluster",
    "sweep": "_study",
    "train": "_work",
}


def __getattr__(name: str) -> Any:
    """Loads a name when it is first used: the command line needs no NumPy."""
    if name == "__version__":
        return _version()
    if name not in _HOMES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(importlib.import_module(f".{_HOMES[name]}", __name__), name)


def _version() -> str:
    """The version in the metadata next to this package: another installation may be on the path too. A checkout has none."""
    from importlib import metadata

    folder = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    return next((found.version for found in metadata.distributions(name="kelvin-ebm", path=[folder])), "0+unknown")


def __dir__() -> list[str]:
    return sorted([*__all__, "__version__"])
