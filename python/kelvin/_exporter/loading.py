"""Puts a run's weights into a module or a tree."""

from __future__ import annotations

import collections
import glob
import os
import warnings
from collections.abc import Callable, Collection
from typing import Any

from .base_constants import energy_constants
from .base_formulas import levels_energy, with_base
from .jax_modules import _is, is_jax_module
from .run_files import has_current_weights, state_kind, target_noise
from .spectral_norms import power_iterations_of, update_spectral_norms
from .torch_modules import OUTSIDE, in_eval_mode, tensors_of, unwrapped


def _warn_of_earlier_weights(run: str) -> None:
    if not has_current_weights(run) and os.path.exists(os.path.join(run, "params.safetensors")):
        text = f"{run}: its training has not finished, and params.safetensors is loaded although it may have earlier weights"
        warnings.warn(f"{text}: resume the training, or use Run.load_into of the package kelvin", stacklevel=3)


def _separate_memory(model: Any, trained: Collection[str]) -> None:
    """Gives each trained parameter memory of its own if another tensor has the same, as after nn.Parameter(other.data). Their export has
    two arrays, of which the other may be frozen."""
    tensors = tensors_of(model)
    owners = collections.Counter(tensor.data_ptr() for tensor in {id(tensor): tensor for tensor in tensors.values()}.values())
    for name, tensor in tensors.items():
        if name in trained and owners[tensor.data_ptr()] > 1:
            tensor.data = tensor.data.clone()


def load(model: Any, run: str) -> Any:
    """Puts the trained weights of a run's folder into a module of the class that was exported, and returns the module. It is the network
    alone, without the base and the scaling of the model: see energy.

    Buffers and frozen parameters, which are not trained, come from the exported file, which a run keeps."""
    import onnx
    import torch
    from safetensors.torch import load_file

    _warn_of_earlier_weights(run)
    given, model = model, unwrapped(model)
    trained, own, weights = load_file(os.path.join(run, "params.safetensors")), model.state_dict(), {}
    version, read, iterations = 0, set(), []
    for path in glob.glob(os.path.join(glob.escape(run), "model-*.onnx")):
        file = onnx.load(path)
        version, read = file.model_version, {name for node in file.graph.node for name in node.input}
        iterations = power_iterations_of(file.graph)
        for array in file.graph.initializer:
            if array.name in own and array.name not in trained:
                values = onnx.numpy_helper.to_array(array)
                weights[array.name] = torch.tensor(
                    values if values.dtype.kind in "biuf" else values.astype("float32")
                )  # bfloat16 is refused
    weights.update({name: array for name, array in trained.items() if not name.startswith(OUTSIDE + ".")})
    _separate_memory(model, trained)
    missing, unexpected = model.load_state_dict(weights, strict=False)  # what forward does not use is not in the file, and does not change
    if unexpected or len(missing) == len(own):
        raise ValueError(f"{run} is not a run of this module: it has {unexpected}")
    # A file that iterates reads the vector u of a spectral norm, and not its v.
    iterates = any(name.endswith("_u") and name in read and name[:-1] + "v" not in read for name in own)
    if iterates or iterations:
        update_spectral_norms(model, version, iterations)
    return given


def energy(model: Any, run: str) -> Callable[..., Any]:
    """Loads a run into a module of PyTorch, and returns its E(x) in float64, for x in the units of the data: with the base q and the scaling
    that the run used. x has the form that the module takes. On the path noise it is E(x, sigma), by default at the level of the target rung."""
    import torch

    model = unwrapped(load(model, run))
    constants = {name: torch.tensor(values) for name, values in energy_constants(run).items()}
    categorical = state_kind(run) == "categorical"

    def e(x: Any, sigma: Any = target_noise(run)) -> Any:
        dtype, indices = next(model.parameters()).dtype, categorical and not x.is_floating_point()
        levels = [] if sigma is None else [torch.as_tensor(sigma, dtype=dtype).expand(len(x))]
        points = torch.nn.functional.one_hot(x, len(constants["scale"]) // x[0].numel()) if indices else x

        def network(z: Any) -> Any:
            if "levels_gain" in constants:
                return levels_energy(torch, constants, lambda a: model(a.reshape(x.shape).to(dtype)).double(), z, levels[0].double())
            return model(x if indices else z.reshape(x.shape).to(dtype), *levels).double()

        with in_eval_mode(model):
            return with_base(torch, constants, network, points.double().flatten(1))

    return e


def load_jax(params: Any, run: str) -> Any:
    """The trained weights of a run's folder, as a tree like params. Frozen leaves come from the exported file. A module of Flax NNX is
    updated and returned; for one of Equinox the result is a new module."""
    import jax
    from safetensors.numpy import load_file

    _warn_of_earlier_weights(run)
    weights = {}
    for path in [*glob.glob(os.path.join(glob.escape(run), "model-*.safetensors")), os.path.join(run, "params.safetensors")]:
        weights.update(load_file(path))
    if is_jax_module(params):
        weights = jax.tree.map(jax.numpy.asarray, weights)

    def trained(tree: Any) -> Any:
        return jax.tree_util.tree_map_with_path(lambda key, leaf: weights.get(jax.tree_util.keystr(key), leaf), tree)

    if _is(params, "flax.nnx", "Module"):
        from flax import nnx

        state = nnx.state(params, nnx.Param)
        if any(jax.tree_util.keystr(key) in weights for key, _ in jax.tree.leaves_with_path(state)):  # else the module itself was params
            nnx.update(params, trained(state))
            return params
    return trained(params)
