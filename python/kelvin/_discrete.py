"""The part of `kelvin.sample` that is special to energies of bits, spins and categories."""

from __future__ import annotations

import dataclasses
import functools
import inspect
import operator
import sys
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _comparison, _export_errors, _inputs, _models
from ._samples import Samples

_KINDS = ("real", "binary", "spins", "categorical")
_MAX_VALUES = 256  # of a site, which the program stores in a byte
# Options of `sample` that need real coordinates, or the sampler of posteriors.
_OF_REAL_STATES = ("gradient", "pool", "bounds", "prior", "starts", "names", "given", "scale", "ess", "log_z_error", "max_calls")
# Differences of an energy that float32 explains, in nats and as a share of the largest energy.
_ENERGY_ATOL, _ENERGY_RTOL = 5e-3, 1e-4


@dataclasses.dataclass(frozen=True)
class Sites:
    """What the numbers of a discrete state are."""

    kind: str  # binary, spins or categorical
    values: int  # of a site

    @property
    def flags(self) -> list[object]:
        """Those of `coordinator sample`."""
        return ["--set", f"states={self.kind}", "--set", f"values={self.values}"]


def read_sites(options: Mapping[str, Any]) -> Sites | None:
    """The sites that the arguments of `sample` describe; None for real numbers. It raises an error for arguments that do not suit them."""
    kind, values = options["states"], options["values"]
    if kind not in _KINDS:
        raise ValueError(f"states: {kind!r}, want one of {', '.join(_KINDS)}")
    if kind == "categorical" and (values is None or not 2 < operator.index(values) <= _MAX_VALUES):  # the program reads two as bits
        raise ValueError(f'values: {values!r}, want how many values a site has, 3 to {_MAX_VALUES}; for two use states="binary"')
    if kind != "categorical" and values is not None and (kind == "real" or values != 2):
        raise ValueError(f'values: {values!r} with states={kind!r}: leave it out, or use states="categorical"')
    if kind == "real":
        return None
    if options["dim"] is None:
        raise TypeError(f"dim: not given, want the number or the shape of the sites for states={kind!r}")
    unsuited = [name for name in _OF_REAL_STATES if options[name] is not None]
    if unsuited := unsuited + [name for name in ("periodic", "times") if len(options[name])]:
        raise ValueError(
            f"{', '.join(unsuited)}: only for real numbers, and states is {kind!r}: leave out, and give a length as scans or time"
        )
    return Sites(kind, operator.index(values or 2))


class Network:
    """An energy of sites with a shape, and the form in which it takes them."""

    def __init__(self, energy: Any, sites: Sites, shape: tuple[int, ...]):
        self._sites, self._shape = sites, shape
        self._encoding: _inputs.Encoding | None = None
        self._energy, self._in_torch = energy, False
        if inspect.isroutine(energy) or isinstance(energy, functools.partial):
            self._energy = self._wrap_function(energy)
        if sites.kind == "categorical":
            self._encoding = _inputs.encoding_of(self._energy, shape, sites.values)

    def _wrap_function(self, function: Any) -> Any:
        """A function as a model of the first library in which it gives energies, since only a model can be asked for its encoding."""
        models: list[Any] = [(lambda _, x: function(x), {})] if "jax" in sys.modules else []
        if "torch" in sys.modules:
            import torch

            class Function(torch.nn.Module):
                def forward(self, x: torch.Tensor) -> Any:
                    return function(x)

            models.append(Function())
        faults = []
        for model in models:
            try:
                if self._sites.kind == "categorical":
                    _inputs.encoding_of(model, self._shape, self._sites.values)
                else:
                    _inputs.check_energies(model, self._shape)
                return model
            except TypeError as fault:
                faults.append(f"; in {'JAX' if _models.is_jax(model) else 'PyTorch'}, {fault}")
        raise TypeError(f"energy: want a function of PyTorch or JAX for discrete states, which cannot be black boxes{''.join(faults)}")

    def _encode(self, states: np.ndarray, encoding: _inputs.Encoding | None) -> np.ndarray:
        """States [n, *shape], as the program writes them, in the form that the energy takes."""
        if encoding is None:
            return states.astype("float32")
        return _inputs.encode(states.astype("int64"), self._sites.values, encoding)

    def export(self, folder: str) -> list[str]:
        """Writes the energy into a folder, and returns the flags of `coordinator sample` that name its files."""
        example = self._encode(np.ones((2, *self._shape)), self._encoding)
        with _export_errors.explained():
            keys = _models.export(self._energy, example, folder, dtype=str(example.dtype), train=False)
        self._in_torch = keys["kind"] == "onnx"
        return ["--model", keys["path"], *(["--params", keys["params"]] if "params" in keys else [])]

    def compare(self, samples: Samples) -> str:
        """Compares the energies of some samples with the user's function, and returns a verdict as `_comparison` does."""
        if len(samples) == 0 or samples.energy is None:
            return ""
        rows = _comparison.spaced(len(samples))
        x = self._encode(samples.x[rows], self._encoding)
        if self._in_torch:
            import torch

            with torch.no_grad():
                own = self._energy(torch.tensor(x))
        else:
            own = _models.jax_function(self._energy)(x)
        own = np.asarray(own, "float64").reshape(len(x), -1).sum(1)
        return _comparison.of_energies(samples.x[rows], samples.energy[rows], own, _ENERGY_ATOL + _ENERGY_RTOL * np.abs(own).max())
