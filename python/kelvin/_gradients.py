"""Compares the gradients for the weights that Kelvin computes with those of the user's library.

The gradient of a step is a weighted sum of the network's gradients at its rows, and of those of its terms. So these are compared at one
batch with random factors, which covers every loss without writing it again in Python.
"""

from __future__ import annotations

import dataclasses
import os
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np

from . import _causes, _comparison, _findings, _folders, _models, _program
from ._autodiff import Jax, Result, Torch, Weights
from ._exporter import jax_modules
from ._step import GENERATOR, NETWORK, SCORE, Batch, Objective, Step

# Differences of an array below these norms need no explanation.
_RTOL = 5e-3  # of its own norm
_SHARED_RTOL = 1e-5  # of the norm of all gradients: that of a bias before a norm layer is rounding alone
_ATOL = 1e-5

# A larger difference is compared with the library's own rounding error, as in `_agreement`.
_PERTURBATIONS = 4
_PERTURBATION = 16 * float(np.finfo("float32").eps)
_ROUNDING_FACTOR = 4

# Weights that are 0 get random values of this size. A last layer of zeros would hide the gradients of all others, and biases of 0 put
# the background of an image on the kink of a ReLU.
_JITTER = 0.01

_VALUE = ""  # stands for the values of an objective among the names of the weights


def before_training(step: Step, energy: Any, keys: dict[str, Any], iterations: Sequence[Any]) -> str:
    """The verdict for a borrowed model, whose export has the keys and follows the power iterations; "" if they agree.
    It uses the Go backend, which compiles at once."""
    library, batch = _library(step, energy, iterations), step.batch(step.inputs.states)
    if library is None or batch is None:
        return ""
    terms = [term.item["path"] for term in step.terms]
    return _compare(library, _without_zeros(library.weights()), batch, keys, terms, "go", _comparison.INITIAL)


def after_training(step: Step, energy: Any, keys: dict[str, Any], states: np.ndarray, terms: Mapping[str, str], backend: str) -> str:
    """`before_training` for a model that `_models.as_trained` has loaded, at states [n, ...] as the network gets them, and on the
    backend of the run's loss. terms has the run's files by the names of the terms."""
    step = dataclasses.replace(step, terms=[term for term in step.terms if term.item["name"] in terms])
    library, batch = _library(step, energy, None), step.batch(states)
    if library is None or batch is None:
        return ""
    paths = [terms[term.item["name"]] for term in step.terms]
    return _compare(library, library.weights(), batch, keys, paths, backend, _comparison.TRAINED)


def _library(step: Step, energy: Any, iterations: Sequence[Any] | None) -> Torch | Jax | None:
    """None for a plain function, which has no weights."""
    if _models.is_torch_module(energy):
        return Torch(step, energy, iterations)
    if jax_modules.is_jax_module(energy):
        energy = jax_modules.split_module(energy)
    return Jax(step, energy) if _models.is_jax(energy) else None


def _without_zeros(weights: Weights) -> Weights:
    random, changed = np.random.default_rng(0), {}
    for array in weights.values():
        if id(array) not in changed:  # tied weights stay equal
            changed[id(array)] = values = array.copy()
            values[array == 0] = _JITTER * random.normal(size=np.count_nonzero(array == 0))
    return {name: changed[id(array)] for name, array in weights.items()}


def _compare(library: Torch | Jax, weights: Weights, batch: Batch, keys: dict[str, Any], terms: list[str], backend: str, where: str) -> str:
    if not weights:
        return ""
    try:
        of_kelvin = _in_kelvin(library.step, weights, batch, keys, terms, backend)
    except _program.KelvinError as error:
        _findings.warn("not_compared", f"Kelvin's gradients for the weights were not compared with your function: {error}")
        return ""
    for objective in library.step.objectives:
        try:
            own = library.evaluate(objective, weights, batch)
        except Exception as error:
            if objective.name != SCORE:  # PyTorch lacks the second derivatives of some operations
                _findings.warn(
                    "not_compared", f"Kelvin's gradients for {objective.title} were not compared with your function, which raised {error!r}"
                )
            continue
        if not own.gradients and objective.name not in (SCORE, GENERATOR) and where == _comparison.INITIAL:
            text = f"{objective.title} gives no parameter a gradient, so it trains none: look for torch.no_grad() and detach() in it"
            _findings.refuse("no_gradient", text, library.step.sections)
        kelvin = _tied(of_kelvin[objective.name], weights)
        if differing := _differing(library, objective, weights, batch, own, kelvin):
            cause = _causes.likely(library, objective, weights, batch, set(differing) - {_VALUE}, _VALUE in differing)
            text = _describe(objective, library.name, differing, own, kelvin)
            return f"{_comparison.VERDICT}: {text} ({where}, backend {backend}); {cause}"
    return ""


def _in_kelvin(step: Step, weights: Weights, batch: Batch, keys: dict[str, Any], terms: list[str], backend: str) -> dict[str, Result]:
    """Kelvin's results by the names of the objectives."""
    from safetensors.numpy import save_file

    with _folders.Temporary() as folder:
        points, trained, out = (os.path.join(folder, name) for name in ("batch.npz", "weights.safetensors", "results.npz"))
        np.savez(points, **dict[str, Any](step.for_program(batch)))
        save_file({name: np.array(array, order="C") for name, array in weights.items()}, trained)
        flags = ["--model", keys["path"], *(["--params", keys["params"]] if "params" in keys else []), "--trained", trained]
        flags += [f"--{'generator' if term.is_generator else 'term'}={path}" for term, path in zip(step.terms, terms)]
        _program.run("probe", points, "--weights", *flags, "--classes", step.classes, "--backend", backend, "--out", out)
        with np.load(out) as file:
            results = {objective.name: Result(file[f"{objective.name}.value"], {}) for objective in step.objectives}
            for key in file:
                objective, found, parameter = key.partition(".gradient.")
                if found:
                    results[objective].gradients[parameter] = file[key]
    return results


def _tied(result: Result, weights: Weights) -> Result:
    """Gives all names of a tied parameter the gradient of the one that the export uses."""
    used = {id(weights[name]): gradient for name, gradient in result.gradients.items() if name in weights and gradient.any()}
    return Result(result.value, {**result.gradients, **{name: used[id(array)] for name, array in weights.items() if id(array) in used}})


def _differing(library: Torch | Jax, objective: Objective, weights: Weights, batch: Batch, own: Result, kelvin: Result) -> list[str]:
    """The names of the gradients that differ beyond rounding, and _VALUE if the values do; the largest relative difference first."""
    names = [_VALUE, *(name for name in {**own.gradients, **kelvin.gradients} if not library.step.is_frozen(name))]
    if objective.name == GENERATOR:  # it is not trained through
        names = [_VALUE]
    shared = _SHARED_RTOL * _norm(np.array([_norm(gradient) for gradient in own.gradients.values()]))
    excess = {name: _distance(kelvin, own, name) - _RTOL * _norm(_of(own, name)) - _ATOL - (shared if name else 0) for name in names}
    if objective.name == NETWORK and library.step.inputs.comparable and not any(excess[name] > 0 for name in names[1:]):
        return []  # `_comparison` judges the energies, at more points
    suspects = [name for name in names if excess[name] > 0]
    if suspects:
        others = _roundings(library, objective, weights, batch)
        rounding = {name: max((_distance(other, own, name) for other in others), default=0) for name in suspects}
        # Where Kelvin's result is not finite, only a kink or an overflow that the library has nearby excuses it.
        suspects = [name for name in suspects if excess[name] > _ROUNDING_FACTOR * rounding[name]]
    return sorted(suspects, key=lambda name: -_distance(kelvin, own, name) / (_norm(_of(own, name)) + _ATOL))


def _roundings(library: Torch | Jax, objective: Objective, weights: Weights, batch: Batch) -> list[Result]:
    """The library's results in float64, and with the weights and the states moved in their last digits, which also reveals kinks."""
    random = np.random.default_rng(0)

    def moved(array: np.ndarray) -> np.ndarray:
        if array.dtype.kind != "f":
            return array
        return np.asarray(array + _PERTURBATION * random.choice([-1, 1], array.shape) * np.where(array == 0, 1, array), "float32")

    trials = [(weights, batch, True)]
    for _ in range(_PERTURBATIONS):
        arrays = {id(array): moved(array) for array in weights.values()}
        trials.append(({name: arrays[id(array)] for name, array in weights.items()}, {**batch, "x": moved(batch["x"])}, False))
    results = []
    for trial in trials:
        try:
            results.append(library.evaluate(objective, *trial))
        except Exception:  # not every function works in float64, or outside of its domain
            continue
    return results


def _of(result: Result, name: str) -> np.ndarray:
    """The values or a gradient of a result; one that it lacks is 0."""
    return result.value if name == _VALUE else result.gradients.get(name, np.zeros(1))


def _norm(array: np.ndarray) -> float:
    """That of the finite entries."""
    return float(np.linalg.norm(np.where(np.isfinite(array), array, 0)))


@np.errstate(all="ignore")
def _distance(result: Result, own: Result, name: str) -> float:
    """The norm of the difference where the library's entries are finite; inf if one of the other result is not."""
    values, reference = _of(result, name), _of(own, name)
    if name == _VALUE and len(values) != len(reference):
        return np.inf
    distance = float(np.linalg.norm(np.where(np.isfinite(reference), values - reference, 0)))
    return distance if np.isfinite(distance) else np.inf


def _describe(objective: Objective, library: str, differing: list[str], own: Result, kelvin: Result) -> str:
    """Words the largest difference of a gradient, and that of the values."""
    parts, parameters = [], [name for name in differing if name != _VALUE]
    if _VALUE in differing:
        n = min(len(own.value), len(kelvin.value))
        i = np.nan_to_num(np.abs(kelvin.value[:n] - own.value[:n]), nan=np.inf).argmax()
        parts.append(f"{objective.title} gives {kelvin.value[i]:.7g} in Kelvin and {own.value[i]:.7g} in {library}")
    if parameters:
        name = parameters[0]
        got, want = _of(kelvin, name), _of(own, name)
        text = f"the gradient of {objective.title} for the parameter {name} "
        if not np.isfinite(got).all():
            text += f"is not finite in Kelvin, and has the norm {_norm(want):.3g} in {library}"
        else:
            text += f"has the norm {_norm(got):.3g} in Kelvin and {_norm(want):.3g} in {library}"
            text += f", with a cosine of {np.nansum(got * want) / (_norm(got) * _norm(want)):.3f}" if _norm(got) and _norm(want) else ""
        parts.append(text + (f", and {len(parameters) - 1} more of them differ" if len(parameters) > 1 else ""))
    return "; ".join(parts)
