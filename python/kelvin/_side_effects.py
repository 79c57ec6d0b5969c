"""Finds what the calls of a module of PyTorch change in it. Kelvin computes a function of the weights alone, and keeps the rest fixed."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from typing import Any

import numpy as np

from . import _comparison, _findings, _models
from ._autodiff import Torch, Weights
from ._exporter import spectral_norms, torch_modules
from ._step import SCORE, Batch, Objective, Step

_ROWS = 4
_GROWTH = 1.1  # of the weights for the trial, so that an average of them has to move
_RTOL, _ATOL = 1e-4, 1e-6  # a converged power iteration still changes the last digits
_MAX_NAMES = 4


@dataclasses.dataclass(frozen=True)
class _Outcome:
    """The tensors and numbers of a module by their names, before some calls and after them, and the values of the last call."""

    before: dict[str, Any]
    after: dict[str, Any]
    value: Any


def check(step: Step, module: Any, iterations: Sequence[Any]) -> str:
    """The verdict if the network or a term changes a borrowed module, and its next values depend on that; else "", with a warning of other
    changes that last. It refuses calls that overwrite a parameter. It ignores the spectral norms that Kelvin follows, and other tensors that
    each call writes without reading them."""
    if not _models.is_torch_module(module) or (batch := step.batch(step.inputs.states)) is None:
        return ""
    library = Torch(step, module, iterations)
    weights = {name: _GROWTH * array for name, array in library.weights().items()}
    first, second = ({name: array[rows] for name, array in batch.items()} for rows in (slice(_ROWS), slice(-1, -_ROWS - 1, -1)))
    second = {name: np.ascontiguousarray(array) for name, array in second.items()}
    for objective in library.step.objectives:
        if objective.name == SCORE:
            continue
        try:
            once = _calls(library, objective, weights, [first])
            if not (written := _changed(once.before, once.after)):
                continue
            twice = _calls(library, objective, weights, [second, first])
        except Exception:  # it may need eval mode, in which the comparison calls it and reports an error
            continue
        lasting = _changed(once.after, twice.after)
        if lasting and not _close(once.value, twice.value):
            return (
                f"{_comparison.VERDICT}: each call of {objective.title} changes {_listed(lasting)}, on which its values depend, and "
                "Kelvin keeps the present values; do: compute it from the weights and the inputs alone, or change it between trainings"
            )
        if tensors := [name for name in lasting if hasattr(once.after[name], "shape")]:
            _findings.warn(
                "changing_buffer",
                f"each call of {objective.title} changes {_listed(tensors)}; Kelvin trains with the present values, and keeps them",
            )
        if parameters := [name for name in written if name in weights]:
            _findings.refuse(
                "overwritten_parameter",
                f"{objective.title} overwrites the parameter {_listed(parameters)}; Kelvin repeats that in each call, but its optimizer "
                "continues from the values before it; to mask or bound a weight exactly, use torch.nn.utils.parametrize",
                step.sections,
            )
    return ""


def _calls(library: Torch, objective: Objective, weights: Weights, batches: list[Batch]) -> _Outcome:
    """Calls an objective for each batch, in the modes that the module has, as the user's own loop would."""
    import torch

    with library.having(weights), spectral_norms.fixed_spectral_norms():
        for layer in library.module.modules():
            if getattr(layer, "track_running_stats", False):  # batch norms have their own warning
                layer.training = False
        before = _state(library)
        for batch in batches:
            torch.default_generator.manual_seed(0)  # the same dropout in each call
            value = library.build(objective, batch)[0].detach()
        return _Outcome(before, _state(library), value)


def _state(library: Torch) -> dict[str, Any]:
    followed = {name for iteration in library.iterations or () for name in (iteration.u, iteration.v)}
    state = {name: tensor.detach().clone() for name, tensor in torch_modules.tensors_of(library.module).items() if name not in followed}
    for prefix, module in library.module.named_modules():
        state |= {f"{prefix}.{key}".lstrip("."): value for key, value in vars(module).items() if isinstance(value, (int, float))}
    return state


def _changed(before: dict[str, Any], after: dict[str, Any]) -> list[str]:
    return [name for name in after if name not in before or not _close(before[name], after[name])]


def _close(a: Any, b: Any) -> bool:
    import torch

    a, b = torch.as_tensor(a), torch.as_tensor(b)
    if a.shape != b.shape or a.dtype != b.dtype:
        return False
    return bool(torch.equal(a, b) or a.is_floating_point() and torch.allclose(a, b, _RTOL, _ATOL, equal_nan=True))


def _listed(names: list[str]) -> str:
    return ", ".join(names[:_MAX_NAMES]) + (f" and {len(names) - _MAX_NAMES} more" if len(names) > _MAX_NAMES else "")
