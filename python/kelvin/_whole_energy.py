"""The energy of a run in PyTorch or JAX: the user's network with the base and the scaling that it was trained with."""

from __future__ import annotations

import copy
import glob
import os
import warnings
from collections.abc import Callable
from typing import Any

import numpy as np

from . import _data, _findings, _inputs, _models, _program, _warm_start, _weights
from ._energy_recipe import Recipe  # pickles of earlier versions look for it here
from ._exporter import base_constants, jax_modules, run_files, torch_modules

_CHECKED_STATES = 7
# The whole energy may differ from the run's by so many nats, and by this share, since a module may compute in half precision.
_ATOL, _RTOL = 0.02, 0.02


def build(model: Any, folder: str, ready: Callable[[], _program.Event], energy: Callable[..., np.ndarray]) -> Any:
    """See `Run.whole_energy`. ready returns what the run's session says of its model, and energy is `Run.energy`."""
    is_torch, model = _models.is_torch_module(model), _models.unwrapped(model)
    check_library(model, folder, "run.energy(x, gradient=True)")
    kind = run_files.setting(folder, "model", "energy")
    if kind == "none":
        raise ValueError(f"{folder}: its model is a vector field: use run.whole_field(net) for that, or run.log_prob(x) for a flow")
    field_energy = kind if kind in _inputs.FIELD_ENERGIES else None
    time = field_energy is not None and _inputs.of_field(model, needs_time=False, labelled=False)[0]
    with _weights.in_use(folder, named=is_torch, whole=True) as files:
        constants = base_constants.energy_constants(files)
        context = tuple(ready()["context"]["shape"]) if "context_scale" in constants else None
        if context is not None:
            constants |= base_constants.log_z_constants(ready()["context"].get("fitted_log_z"))
            if "log_z" not in constants and run_files.setting(folder, "model", "normalise") == "true":
                _findings.warn(
                    "no_fitted_log_z",
                    f"{folder}: the energy lacks log Z(x), since no evaluation of its weights has fitted it: use run.evaluate(save=True)",
                )
        labels = context is not None and ready()["context"].get("classes", False) and _inputs.takes_class(model, tuple(ready()["shape"]))
        recipe = Recipe(
            len(constants["scale"]), run_files.state_kind(files), run_files.target_noise(files), field_energy, time, context, labels
        )
        if is_torch:
            from ._torch_energy import ConditionalEnergy, WholeEnergy

            network = _warm_start.load_files(copy_module(model), files, folder)
            whole: Any = (WholeEnergy if context is None else ConditionalEnergy)(network, constants, recipe)
        else:
            function, params = model if _models.is_jax(model) else jax_modules.split_module(model)
            _warm_start.check_parameters((function, params), files, folder)
            whole = _in_jax((function, _models.load(copy.deepcopy(params), files)), constants, recipe)
    if difference := _difference(whole, constants, recipe, ready, energy):
        raise ValueError(
            f"model: it does not compute the network of {folder}: with the run's weights, its whole energy differs from run.energy by "
            f"up to {difference:.3g}: give the one that was trained, or use run.energy"
        )
    return whole


def check_library(model: Any, folder: str, instead: str) -> None:
    """Raises an error unless a network is of the library that the run's was written in. instead is the call for a built-in one."""
    exports = {os.path.splitext(path)[1] for path in glob.glob(os.path.join(glob.escape(folder), "model-*"))}
    is_torch = _models.is_torch_module(model)
    if run_files.setting(folder, "model", "opaque") == "true":
        raise ValueError(f"{folder}: its network is neither an energy nor a field: use run.load_into(net) for its weights")
    if not exports:
        raise ValueError(f"{folder}: its network is built in, and has no code in Python: use {instead}")
    if is_torch != (".onnx" in exports) or not (is_torch or _models.is_jax(model) or jax_modules.is_jax_module(model)):
        want = "the torch.nn.Module" if ".onnx" in exports else "(f, params), or the module of Flax NNX or Equinox,"
        raise TypeError(f"model: a {type(model).__name__}, want {want} that {folder} was trained with")


def _difference(
    whole: Any, constants: dict[str, Any], recipe: Recipe, ready: Callable[[], _program.Event], energy: Callable[..., np.ndarray]
) -> float:
    """The largest difference from the run's energy at a few states near the data; 0 if it is rounding, or cannot be measured."""
    random = np.random.default_rng(0)
    try:
        shape = (_CHECKED_STATES, *ready()["shape"])
        if "map_0_x" in constants:
            z = random.normal(0, 0.5, (recipe.dim, _CHECKED_STATES))
            x = np.stack([np.interp(z[j], constants[f"map_{j}_z"], constants[f"map_{j}_x"]) for j in range(recipe.dim)], 1).reshape(shape)
        elif recipe.states == "real":
            centre = constants.get("mean", constants.get("whitening_mean", constants.get("axes_mean", 0)))
            if "ellipsoid" in constants:
                centre = constants["ellipsoid"][: recipe.dim]
            std = constants["noise_range"][0] if "noise_range" in constants else constants.get("std", 1)
            z = centre + std * random.normal(0, 0.5, (_CHECKED_STATES, recipe.dim))
            x = (_move_into_domain(z, constants) / constants["scale"] + constants["shift"]).reshape(shape)
        else:
            x = random.integers(2, size=shape)
        contexts: list[np.ndarray] = []
        if recipe.labels:
            contexts = [random.integers(len(constants["context_scale"]), size=_CHECKED_STATES)]
        elif recipe.context is not None:
            u = random.uniform(0, 1, (_CHECKED_STATES, len(constants["context_scale"]))).round()  # indicators must be 0 or 1
            contexts = [(u / constants["context_scale"] + constants["context_shift"]).reshape(_CHECKED_STATES, *recipe.context)]
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # they would be about these states
            want, got = energy(x, context=next(iter(contexts), None)), _data.array(whole(x, *contexts))
    except Exception:  # the program is missing, or the model refuses these states; the caller's own calls then say why
        return 0
    distances = np.abs(got - want)
    return float(np.max(distances, initial=0, where=np.isfinite(distances) & (distances > _ATOL + _RTOL * np.abs(want - want.mean()))))


def _move_into_domain(z: np.ndarray, constants: dict[str, Any]) -> np.ndarray:
    """The nearest states [n, dim] within the bounds and the subspace. The penalty outside of them would hide any other difference."""
    if "subspace_normals" in constants:
        normals = constants["subspace_normals"]
        z = z - (z - constants["subspace_origin"]) @ normals.T @ normals
    return np.asarray(np.clip(z, constants.get("lower_bound", -np.inf), constants.get("upper_bound", np.inf)))


def copy_module(module: Any) -> Any:
    """A deep copy, also with the older weight and spectral norms: they keep a computed weight, which PyTorch refuses to copy. Half
    precision becomes float32, in which the weights were trained."""
    import torch

    computed = [t for part in module.modules() for t in vars(part).values() if isinstance(t, torch.Tensor) and not t.is_leaf]
    module = copy.deepcopy(module, {id(tensor): tensor.detach().clone() for tensor in computed})
    for tensor in torch_modules.tensors_of(module).values():
        if tensor.dtype in (torch.float16, torch.bfloat16):
            tensor.data = tensor.data.float()
    return module


def _in_jax(model: tuple[Any, Any], constants: dict[str, Any], recipe: Recipe) -> Callable[..., Any]:
    import jax.numpy as jnp

    network = _models.jax_function(model)

    def encoding(sites: tuple[int, ...], values: int) -> _inputs.Encoding:
        return _inputs.encoding_of(model, sites, values)

    def whole_energy(x: Any, sigma: Any = None) -> Any:
        """E(x) [n] of states x [n, ...] in the units of the data."""
        arrays = {name: jnp.asarray(values) for name, values in constants.items()}  # in float64 if JAX has it switched on now
        return recipe.energy(jnp, arrays, network, jnp.asarray(x, arrays["scale"].dtype), sigma, encoding)

    def conditional_energy(y: Any, context: Any = None) -> Any:
        """E(y | x) [n] of states y [n, ...] and their contexts, in the units of the data."""
        arrays = {name: jnp.asarray(values) for name, values in constants.items()}
        y, context = (None if array is None else jnp.asarray(array, arrays["scale"].dtype) for array in (y, context))
        return recipe.conditional_energy(jnp, arrays, network, y, context)

    return whole_energy if recipe.context is None else conditional_energy
