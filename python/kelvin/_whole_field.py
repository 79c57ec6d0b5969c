"""The vector field of a run in PyTorch or JAX: the user's network with the scaling that it was trained with."""

from __future__ import annotations

import copy
from collections.abc import Callable
from typing import Any

import numpy as np

from . import _data, _inputs, _models, _program, _warm_start, _weights, _whole_energy
from ._exporter import base_constants, jax_modules, run_files
from ._field_recipe import Recipe

_CHECKED_STATES = 7
_TOLERANCE = 0.02  # of the largest move, since a module may compute in half precision


def build(model: Any, folder: str, ready: Callable[[], _program.Event], sample: Callable[..., Any]) -> Any:
    """See `Run.whole_field`. ready returns what the run's session says of its model, and sample is `Run.sample`."""
    is_torch, model = _models.is_torch_module(model), _models.unwrapped(model)
    _whole_energy.check_library(model, folder, "run.export(path) for a file of a field")
    if run_files.setting(folder, "model", "energy") != "none":
        raise ValueError(f"{folder}: its model is an energy, and no vector field: use run.whole_energy(net)")
    about = ready()
    is_slowed = (flow := about.get("flow")) and flow["negated"] and run_files.setting(folder, "loss", "time_invariant") == "false"
    if is_slowed or run_files.setting(folder, "loss", "energy_type") not in (None, "none"):
        raise ValueError(f"{folder}: with its loss.energy_type or time_invariant, the field is not the network: use run.export(path)")
    context = tuple(about["context"]["shape"]) if "context" in about else None
    labelled = int(run_files.setting(folder, "model", "num_classes") or 0) > 0
    needs_time = run_files.setting(folder, "loss", "kind") in _inputs.TIMED_LOSSES  # as in the training
    time, label = (True, False) if context is not None else _inputs.of_field(model, needs_time, labelled)
    recipe = Recipe(tuple(about["shape"]), time, label, context, about.get("flow"))
    with _weights.in_use(folder, named=is_torch, whole=True) as files:
        constants = base_constants.energy_constants(files)
        if "map_0_x" in constants:
            raise ValueError(f"{folder}: its flow moves transformed columns, which exist only in Kelvin: use run.sample()")
        if is_torch:
            from ._torch_energy import WholeField

            whole: Any = WholeField(_warm_start.load_files(_whole_energy.copy_module(model), files, folder), constants, recipe)
        else:
            function, params = model if _models.is_jax(model) else jax_modules.split_module(model)
            _warm_start.check_parameters((function, params), files, folder)
            whole = _in_jax((function, _models.load(copy.deepcopy(params), files)), constants, recipe)
    whole.times = tuple(recipe.flow["times"]) if recipe.flow else None
    whole.noise_mean = (constants["shift"] + constants["shift_rest"]).reshape(recipe.shape)
    whole.noise_std = 1 / constants["scale"].reshape(recipe.shape)
    if recipe.flow and context is None and run_files.setting(folder, "sampler", "mode") != "sde":
        _check_first_step(whole, recipe, folder, sample)
    return whole


def _check_first_step(whole: Any, recipe: Recipe, folder: str, sample: Callable[..., Any]) -> None:
    """Raises ValueError unless one step of Euler's method ends where that of the run does."""
    noise = np.random.default_rng(0).normal(size=(_CHECKED_STATES, *recipe.shape))
    keys = {"integrator": "euler_maruyama", "steps": 1, **({"guidance_scale": 1} if recipe.label else {})}
    try:
        ends = np.asarray(sample(_CHECKED_STATES, starts=noise, label=0 if recipe.label else None, sampler=keys)).reshape(noise.shape)
    except _program.KelvinError:  # The experiment has keys that need its own integrator.
        return
    (start, end), x = whole.times, whole.noise_mean + whole.noise_std * noise
    want = (ends - x) / whole.noise_std
    got = (end - start) * _data.array(whole(x, start, *[0] * recipe.label)) / whole.noise_std
    if np.abs(got - want).max() > _TOLERANCE * max(np.abs(want).max(), _TOLERANCE):
        raise ValueError(f"model: with the run's weights it does not compute the field of {folder}: give the one that was trained")


def _in_jax(model: tuple[Any, Any], constants: dict[str, Any], recipe: Recipe) -> Callable[..., Any]:
    import jax.numpy as jnp

    network = _models.jax_function(model)

    def whole_field(x: Any, t: Any = 0.0, y: Any = None) -> Any:
        """The field at states x [n, ...] in the units of the data, at times t, with labels or contexts y."""
        arrays = {name: jnp.asarray(values) for name, values in constants.items()}  # in float64 if JAX has it switched on now
        return recipe.field(jnp, arrays, network, jnp.asarray(x, arrays["scale"].dtype), t, None if y is None else jnp.asarray(y))

    return whole_field
