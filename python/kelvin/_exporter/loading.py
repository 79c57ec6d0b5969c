"""Puts a run's weights into a module or a tree."""

from __future__ import annotations

import collections
import glob
import os
from collections.abc import Callable, Collection
from typing import Any

from .base_constants import energy_constants
from .base_formulas import levels_energy, with_base
from .jax_modules import _is, is_jax_module
from .run_files import has_current_weights, lacks_blend, state_kind, stored_constants, target_noise
from .spectral_norms import power_iterations_of, update_spectral_norms
from .torch_modules import OUTSIDE, in_eval_mode, tensors_of, unwrapped


# The constants of a run that change the energy of its rows besides the network.
_OTHER_PARTS = {
    "kelvin.base.weights": "a Gaussian mixture as its base",
    "kelvin.base.mean": "a Gaussian as its base",
    "kelvin.base.logs": "independent sites as its base",
    "kelvin.base.network": "a mixture density network as its base",
    "kelvin.base.student": "a base of Student distributions",
    "kelvin.blend.beta": "the mixture of its blend",
    "kelvin.levels.gain": "the Gaussian of its noise levels",
    "kelvin.transform": "maps of the columns",
}


def name_other_parts(run: str) -> str:
    """What changes the energy of a run's rows besides its network; "" if nothing does, or if the folder has the weights alone."""
    if not os.path.exists(os.path.join(run, "model.safetensors")):
        return ""
    constants = stored_constants(run)
    parts = [words for name, words in _OTHER_PARTS.items() if name in constants]
    for name, what in ("data", "rows"), ("context", "contexts"):
        if f"kelvin.{name}.scale" in constants and (
            (constants[f"kelvin.{name}.scale"] != 1).any() or constants[f"kelvin.{name}.shift"].any()
        ):
            parts.append(f"a scaling of the {what}")
    if "kelvin.temperature" in constants and (constants["kelvin.temperature"] != 1).any():
        parts.append("a temperature")
    if lacks_blend(run):
        parts.append(_OTHER_PARTS["kelvin.blend.beta"])
    return " and ".join(parts)


def _check_network_is_model(run: str, whole: str) -> None:
    if others := name_other_parts(run):
        raise ValueError(
            f"{run}: the network alone is not the model, which also has {others}: use {whole} for the model, or network_alone=True for its "
            "weights"
        )


def _check_weights_are_current(run: str) -> None:
    if not has_current_weights(run) and os.path.exists(os.path.join(run, "params.safetensors")):
        raise ValueError(
            f"{run}: its training has not finished, and params.safetensors may have earlier weights: resume the training, or use "
            "Run.load_into of the package kelvin"
        )


def set_eval_mode(model: Any) -> Any:
    """Puts a module of PyTorch or Flax NNX into eval mode and returns it; for Equinox it returns a copy. A plain tree has no mode."""
    if _is(model, "equinox", "Module"):
        import equinox

        return equinox.nn.inference_mode(model)
    if _is(model, "flax.nnx", "Module") or _is(model, "torch.nn", "Module"):
        model.eval()
    return model


def _separate_memory(model: Any, trained: Collection[str]) -> None:
    """Gives each trained parameter memory of its own if another tensor has the same, as after nn.Parameter(other.data). Their export has
    two arrays, of which the other may be frozen."""
    tensors = tensors_of(model)
    owners = collections.Counter(tensor.data_ptr() for tensor in {id(tensor): tensor for tensor in tensors.values()}.values())
    for name, tensor in tensors.items():
        if name in trained and owners[tensor.data_ptr()] > 1:
            tensor.data = tensor.data.clone()


def load(model: Any, run: str, *, network_alone: bool = False) -> Any:
    """Puts the trained weights of a run's folder into a module of the class that was exported, and returns the module, in eval mode.

    If the model also has a base, a blend or a scaling, it raises ValueError unless network_alone is true: see energy."""
    if not network_alone:
        _check_network_is_model(run, "energy(net, run)")
    return set_eval_mode(load_weights(model, run))


def load_weights(model: Any, run: str) -> Any:
    """`load` for the network alone, which keeps its mode.

    Buffers and frozen parameters, which are not trained, come from the exported file, which a run keeps."""
    import onnx
    import torch
    from safetensors.torch import load_file

    _check_weights_are_current(run)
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

    model = unwrapped(load_weights(model, run))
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


def load_jax(params: Any, run: str, *, network_alone: bool = False) -> Any:
    """The trained weights of a run's folder, as a tree like params. A module of Flax NNX is updated and returned; for one of Equinox the
    result is a new module. Both are in eval mode. network_alone is as for `load`."""
    if not network_alone:
        _check_network_is_model(run, "Run.whole_energy of the package kelvin")
    return set_eval_mode(load_jax_weights(params, run))


def load_jax_weights(params: Any, run: str) -> Any:
    """`load_jax` for the network alone, which keeps its mode. Frozen leaves come from the exported file."""
    import jax
    from safetensors.numpy import load_file

    _check_weights_are_current(run)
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
