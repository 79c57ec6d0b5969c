"""The energy of a run in PyTorch or JAX: the user's network with the base and the scaling that it was trained with."""

from __future__ import annotations

import copy
import dataclasses
import glob
import math
import os
from collections.abc import Callable
from typing import Any

from . import _inputs, _models, _warm_start


@dataclasses.dataclass(frozen=True)
class Recipe:
    """How a run calls its network."""

    dim: int
    states: str  # real, binary or categorical
    noise: float | None  # the level of the target rung on the path noise
    field_energy: str | None  # model.energy, if the network is a field
    time: bool  # whether that field takes one
    context: tuple[int, ...] | None = None  # the shape of a context of a conditional model

    def conditional_energy(self, xp: Any, constants: dict[str, Any], network: Callable[..., Any], y: Any, context: Any) -> Any:
        """E(y | x) [n], for a context for each row or one for all. Both have the type of the constants."""
        assert self.context is not None
        n, shape, size = y.shape[0], tuple(y.shape[1:]) or (1,), math.prod(self.context)
        if math.prod(shape) != self.dim:
            raise ValueError(f"y: of shape {list(y.shape)}, want a batch of states like the rows of the data, with {self.dim} numbers each")
        if context is None:
            raise TypeError(f"context: missing, want contexts {[n, *self.context]} as the second argument")
        if math.prod(context.shape) != size and (context.shape[:1] != (n,) or math.prod(context.shape) != n * size):
            raise ValueError(f"context: of shape {list(context.shape)}, want {[n, *self.context]}, or a single one")

        def of_states(z: Any, u: Any) -> Any:
            assert self.context is not None
            return network(z.reshape(n, *shape), u.reshape(n, *self.context))

        contexts = xp.broadcast_to(context.reshape(-1, size), (n, size))
        return _models._helper().with_base(xp, constants, of_states, y.reshape(n, self.dim), contexts)

    def energy(self, xp: Any, constants: dict[str, Any], network: Callable[..., Any], x: Any, sigma: Any, encoding: Any) -> Any:
        """E(x) [n]. xp is torch or jax.numpy, and x has the type of the constants. For categories, encoding(sites, values) returns the
        `_inputs.Encoding` of the network."""
        n, shape = x.shape[0], tuple(x.shape[1:])
        size = math.prod(shape)
        if sigma is not None and self.noise is None:
            raise TypeError("sigma: only a run with tempering={'path': 'noise'} has noise levels: leave it out")
        if size != self.dim and (self.states != "categorical" or not shape or self.dim % size):
            raise ValueError(f"x: of shape {list(x.shape)}, want a batch of states like the rows of the data, with {self.dim} numbers each")
        points, indices = x.reshape(n, size), False
        if self.states == "binary":
            points = xp.where(points < 0, 0, points)  # data of spins have -1 for 0
        if self.states == "categorical":
            sites = shape if size < self.dim else shape[:-1]
            values = self.dim // math.prod(sites)
            if size < self.dim:
                one_hot = xp.stack([points == value for value in range(values)], -1)
                points = (one_hot * xp.ones_like(points)[..., None]).reshape(n, self.dim)
            form = encoding(sites, values)
            shape, indices = (self.dim,) if form == "flat" else (*sites, values), form == "indices"

        def of_states(z: Any) -> Any:
            states, zeros = z.reshape(n, *shape), xp.zeros_like(z[:, 0])
            if self.noise is not None:
                return network(states, zeros + (self.noise if sigma is None else sigma))
            if self.field_energy is None:
                return network(states.argmax(-1) if indices else states)
            field = network(states, *[zeros] * self.time).reshape(n, self.dim)
            return -(field * field).sum(1) / 2 if self.field_energy == "l2" else (z * field).sum(1)

        return _models._helper().with_base(xp, constants, of_states, points)


def build(model: Any, folder: str, context_shape: Callable[[], tuple[int, ...]]) -> Any:
    """See `Run.whole_energy`. context_shape is only called for a conditional run."""
    helper, is_torch, model = _models._helper(), _models.is_torch_module(model), _models.unwrapped(model)
    exports = {os.path.splitext(path)[1] for path in glob.glob(os.path.join(glob.escape(folder), "model-*"))}
    if not exports:
        raise ValueError(f"{folder}: its network is built in, and has no code in Python: use run.energy(x, gradient=True)")
    if is_torch != (".onnx" in exports) or not (is_torch or _models.is_jax(model) or helper.is_jax_module(model)):
        want = "the torch.nn.Module" if ".onnx" in exports else "(f, params), or the module of Flax NNX or Equinox,"
        raise TypeError(f"model: a {type(model).__name__}, want {want} that {folder} was trained with")
    kind = helper.setting(folder, "model", "energy")
    if kind == "none":
        raise ValueError(f"{folder}: its model is a vector field, which has no energy: use run.load_into(model) or run.sample()")
    constants = helper.energy_constants(folder)
    field_energy = kind if kind in _inputs.FIELD_ENERGIES else None
    time = field_energy is not None and _inputs.of_field(model, needs_time=False, labelled=False)[0]
    context = context_shape() if "context_scale" in constants else None
    recipe = Recipe(len(constants["scale"]), helper.state_kind(folder), helper.target_noise(folder), field_energy, time, context)
    if is_torch:
        from ._torch_energy import ConditionalEnergy, WholeEnergy

        return (WholeEnergy if context is None else ConditionalEnergy)(_warm_start.load(_copy_of_module(model), folder), constants, recipe)
    function, params = model if _models.is_jax(model) else helper.split_module(model)
    return _in_jax((function, _models.load(copy.deepcopy(params), folder)), constants, recipe)


def _copy_of_module(module: Any) -> Any:
    """A deep copy, also with the older weight and spectral norms: they keep a computed weight, which PyTorch refuses to copy. Half
    precision becomes float32, in which the weights were trained."""
    import torch

    computed = [t for part in module.modules() for t in vars(part).values() if isinstance(t, torch.Tensor) and not t.is_leaf]
    module = copy.deepcopy(module, {id(tensor): tensor.detach().clone() for tensor in computed})
    for tensor in _models._helper().tensors_of(module).values():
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
