"""Exports energies from PyTorch and JAX to the program and back."""

from __future__ import annotations

import contextlib
import functools
import io
import logging
import os
import sys
from collections.abc import Iterator, Sequence
from typing import Any

import numpy as np

from ._exporter import jax_export, jax_modules, loading, spectral_norms, torch_export, torch_modules


def is_jax(energy: Any) -> bool:
    """Reports whether an energy is a pair (f, params), for f(params, x)."""
    return isinstance(energy, tuple) and len(energy) == 2 and callable(energy[0])


def is_torch_module(energy: Any) -> bool:
    return "torch" in sys.modules and isinstance(energy, sys.modules["torch"].nn.Module)


def in_eval_mode(model: Any) -> contextlib.AbstractContextManager[Any]:
    """A context in which a module of PyTorch is in eval mode, as in its export. It does nothing for other models."""
    return torch_modules.in_eval_mode(model) if is_torch_module(model) else contextlib.nullcontext()


def preserved(model: Any) -> contextlib.AbstractContextManager[Any]:
    """A context after which a module of PyTorch is as it was, whatever its calls have changed. It does nothing for other models."""
    return torch_modules.preserved(model) if is_torch_module(model) else contextlib.nullcontext()


def borrowed(model: Any, float32: bool = False) -> contextlib.AbstractContextManager[Any]:
    """`preserved`, which yields a module without its wrappers, on the CPU and perhaps cast to float32. It yields other models as they are."""
    if not is_torch_module(model):
        return contextlib.nullcontext(model)
    return torch_modules.borrowed(model, float32)


def unwrapped(model: Any) -> Any:
    """The module inside of torch.compile, DataParallel and DistributedDataParallel; other models as they are."""
    return torch_modules.unwrapped(model) if is_torch_module(model) else model


def is_named(name: str, pattern: str) -> bool:
    """Reports whether an item of model.frozen means a name."""
    return name == pattern or pattern.endswith("*") and name.startswith(pattern[:-1])


def group_names(model: Any) -> dict[str, list[str]]:
    """All names of a module's weights, by those that its export may use; empty for models that cannot tie weights."""
    if is_torch_module(model):
        return torch_modules.group_names(unwrapped(model))
    if not jax_modules._is(model, "flax.nnx", "Module"):
        return {}
    nnx, jax = sys.modules["flax.nnx"], sys.modules["jax"]
    groups = {name: [name] for name in (jax.tree_util.keystr(key) for key, _ in jax.tree.leaves_with_path(nnx.state(model)))}
    for paths in getattr(nnx, "find_duplicates", lambda _: [])(model):  # Earlier versions of Flax lack it.
        prefixes = ["".join(f"[{key!r}]" for key in path) for path in paths]
        for names in groups.values():
            rests = {name.removeprefix(prefix) for name in names for prefix in prefixes if name.startswith(prefix)}
            names += [prefix + rest for prefix in prefixes for rest in rests if prefix + rest not in names]
    return groups


def resolve_frozen(model: Any, patterns: Sequence[str]) -> list[str]:
    """model.frozen with the names that the export of a module of Flax NNX has for its shared variables. One of PyTorch has all names."""
    groups = {} if is_torch_module(model) else group_names(model)
    resolved = []
    for pattern in patterns:
        meant = [own for own, names in groups.items() if any(is_named(name, pattern) for name in names)]
        resolved += [pattern] if all(is_named(own, pattern) for own in meant) else meant
    return resolved


def power_iterations(keys: dict[str, Any]) -> list[Any]:
    """The spectral norms, written by hand, that the export with these keys of the section `model` follows."""
    if keys["kind"] != "onnx":
        return []
    import onnx

    return list(spectral_norms.power_iterations_of(onnx.load(keys["path"]).graph))


def jax_function(energy: Any) -> Any:
    """A function of x alone, or of x and sigma, from a pair (f, params), a module of Flax NNX or Equinox, or such a function."""
    if jax_modules.is_jax_module(energy):
        energy = jax_modules.split_module(energy)
    if not is_jax(energy):
        return energy
    import jax

    params = jax.tree.map(lambda leaf: jax.numpy.asarray(leaf) if isinstance(leaf, np.ndarray) else leaf, energy[1])
    return functools.partial(energy[0], params)


def export_fixed(energy: Any, example: np.ndarray, folder: str) -> tuple[dict[str, Any], str]:
    """Exports an energy that is not trained, in the type in which it is written. Returns the keys of `export`, and that type."""
    dtype = dtype_of(energy, example)
    if dtype == "float64":  # weights of JAX would be read as float32
        energy = jax_function(energy)
    return export(energy, example, folder, False, dtype, False), dtype


def dtype_of(energy: Any, example: np.ndarray) -> str:
    """The type in which an energy is written: float64 if JAX has 64 bits switched on, or if PyTorch needs or returns them."""
    torch, jax = sys.modules.get("torch"), sys.modules.get("jax")  # a library that the energy uses is imported

    def of_torch(dtype: str) -> Any:
        try:
            with preserved(energy), in_eval_mode(energy):
                out = energy(torch.tensor(example.astype(dtype))) if torch and not is_jax(energy) else None
        except Exception:  # it is no function of such tensors; the export reports that
            return None
        return out.dtype if torch and isinstance(out, torch.Tensor) else None

    single, of_jax = of_torch("float32"), bool(jax and jax.config.jax_enable_x64)
    if torch and (single or of_torch("float64")):
        wide = single != torch.float32 or torch.get_default_dtype() == torch.float64 or of_jax  # plain operators suit both
        return "float64" if wide and of_torch("float64") else "float32"
    return "float64" if of_jax else "float32"


def export(
    energy: Any,
    example: np.ndarray,
    folder: str,
    noise: bool = False,
    dtype: str = "float32",
    train: bool = True,
    label: bool = False,
    contexts: np.ndarray | None = None,
) -> dict[str, Any]:
    """Writes an energy into a folder and returns the keys of the section `model` that read it.

    energy is a module of PyTorch, Flax NNX or Equinox, a pair (f, params) of JAX with f(params, x), or a function of x in PyTorch or JAX.
    example is a batch of at least two states, which the energy gets as dtype. With noise, the energy takes the noise level or the time of
    each state, [batch], after x, and with label then its class. Its last argument is the context if there are contexts, which go with the
    example. train says whether its weights will change.
    """
    inputs = example_inputs(energy, example, noise, dtype, label, contexts)
    if jax_modules.is_jax_module(energy):
        energy = jax_modules.split_module(energy)
    if is_jax(energy):
        return _export_jax(energy[0], energy[1], inputs, folder)
    if not callable(energy):
        raise TypeError(f"an energy of type {type(energy).__name__}: want a torch.nn.Module, a function of x, or (f, params) of JAX")
    if "torch" not in sys.modules and "jax" in sys.modules:  # then it is hardly a function of PyTorch, whose import takes seconds
        with contextlib.suppress(Exception):  # the attempts below say what is wrong
            return _export_jax(_without_params(energy, len(inputs)), {}, inputs, folder)
    try:
        import torch
    except ImportError:
        return _export_jax(_without_params(energy, len(inputs)), {}, inputs, folder)
    module = energy
    if not isinstance(energy, torch.nn.Module):
        try:
            out = energy(*map(torch.tensor, inputs))
        except Exception as refused:
            return _other_library(energy, inputs, folder, refused)
        if not isinstance(out, torch.Tensor):
            return _other_library(energy, inputs, folder, TypeError(f"it returned {type(out).__name__}"))

        class Function(torch.nn.Module):
            def forward(self, x: torch.Tensor) -> Any:
                return energy(x)

        class FunctionOfNoise(torch.nn.Module):
            def forward(self, x: torch.Tensor, sigma: torch.Tensor) -> Any:
                return energy(x, sigma)

        module = FunctionOfNoise() if noise else Function()
    with contextlib.ExitStack() as quiet:  # the exporter prints its steps, and packages that could be installed
        quiet.enter_context(contextlib.redirect_stdout(io.StringIO()))
        quiet.callback(logging.disable, logging.root.manager.disable)
        logging.disable(logging.WARNING)
        torch_export.export(module, tuple(map(torch.tensor, inputs)), os.path.join(folder, "energy.onnx"), train=train)
    return {"kind": "onnx", "path": os.path.join(folder, "energy.onnx")}


def example_inputs(
    energy: Any, example: np.ndarray, noise: bool, dtype: str, label: bool, contexts: np.ndarray | None
) -> tuple[np.ndarray, ...]:
    """The arguments of an energy for two states; `export` describes them."""
    states = np.ascontiguousarray(example[:2], dtype)
    inputs: tuple[np.ndarray, ...] = (states, np.array([0.5, 1], "float32")) if noise else (states,)
    if label:
        inputs = (*inputs, np.zeros(2, "int64" if is_torch_module(energy) else "int32"))
    if contexts is not None:
        inputs = (*inputs, np.ascontiguousarray(contexts[:2], dtype))
    return inputs


def _other_library(energy: Any, inputs: tuple[np.ndarray, ...], folder: str, refused: Exception) -> dict[str, Any]:
    """Treats a function as one of JAX if it does not work with PyTorch."""
    try:
        import jax
    except ImportError:
        raise _unwritable(refused) from refused
    try:
        return _export_jax(_without_params(energy, len(inputs)), {}, inputs, folder)
    except Exception as error:
        why = error
    try:
        jax.eval_shape(energy, *inputs)  # Its error, with a batch of a fixed size, is the clearer one.
    except Exception as error:
        why = error
    raise _unwritable(why) from refused


def _without_params(energy: Any, inputs: int) -> Any:
    """f(params, x) of a function without parameters. The arguments need names: with *args, an export would call x a parameter, [0]."""
    return (lambda _, x: energy(x)) if inputs == 1 else (lambda _, x, sigma: energy(x, sigma))


def _unwritable(why: Exception) -> TypeError:
    return TypeError(
        f"the energy takes neither tensors of PyTorch nor arrays of JAX ({why}). "
        "Kelvin needs its derivatives: write it with torch or jax.numpy in place of numpy"
    )


def _export_jax(f: Any, params: Any, inputs: tuple[np.ndarray, ...], folder: str) -> dict[str, Any]:
    paths = {"path": os.path.join(folder, "energy.mlir"), "params": os.path.join(folder, "first.safetensors")}
    jax_export.export_jax(f, params, inputs, paths["path"], paths["params"])
    return {"kind": "jax", **paths}


def load(model: Any, folder: str) -> Any:
    """The trained weights of a run: in the given module of PyTorch or Flax NNX, in a new one of Equinox, or as params of JAX."""
    if is_torch_module(model):
        return loading.load_weights(model, folder)
    return loading.load_jax_weights(model[1] if is_jax(model) else model, folder)


@contextlib.contextmanager
def as_trained(model: Any, folder: str | None, iterations: Sequence[Any] = ()) -> Iterator[Any]:
    """Yields a model with the weights of a run, or for None as a training with these `power_iterations` begins with it. The user's object
    is the same afterwards."""
    if is_torch_module(model):
        with preserved(model):
            yield load(model, folder) if folder else spectral_norms.update_spectral_norms(model, iterations=iterations)
        return
    if jax_modules.is_jax_module(model):
        model = jax_modules.split_module(model)
    if folder and is_jax(model):
        model = (model[0], load(model, folder))
    yield model


def find_training_layers(model: Any) -> list[str]:
    """The kinds of layers of a module that are in training mode, and compute something else in eval mode."""
    if is_torch_module(model):
        nn = sys.modules["torch"].nn
        layers = [layer for layer in model.modules() if layer.training]
        found = [layer for layer in layers if getattr(layer, "track_running_stats", False)]
        found += [layer for layer in layers if isinstance(layer, nn.modules.dropout._DropoutNd) and layer.p > 0]
        found += [layer for layer in layers if isinstance(layer, (nn.MultiheadAttention, nn.RNNBase)) and layer.dropout > 0]
    elif jax_modules._is(model, "flax.nnx", "Module"):
        nnx = sys.modules["flax.nnx"]
        layers = [layer for _, layer in nnx.iter_graph(model)]
        found = [layer for layer in layers if isinstance(layer, nnx.BatchNorm) and not layer.use_running_average]
        found += [layer for layer in layers if isinstance(layer, nnx.Dropout) and layer.rate > 0 and not layer.deterministic]
    elif jax_modules._is(model, "equinox", "Module"):
        kind = sys.modules["equinox"].nn.Dropout
        layers = sys.modules["jax"].tree.leaves(model, is_leaf=lambda node: isinstance(node, kind))
        found = [layer for layer in layers if isinstance(layer, kind) and layer.p > 0 and not layer.inference]
    else:
        return []
    return sorted({type(layer).__name__ for layer in found})
