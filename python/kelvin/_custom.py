"""Networks whose whole loss the user has written: finds out what they are, and exports what only they have."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _data, _inputs, _models, _terms
from ._exporter import jax_modules


def recognise(
    model: Any, rows: np.ndarray, labelled: bool, read: Mapping[str, Any], sections: Mapping[str, Any], contexts: np.ndarray | None
) -> dict[str, Any]:
    """The keys of the section `model` that say whether a borrowed network is an energy, a field or neither."""
    keys, loss = sections["model"], sections.get("loss") or {}
    if "generator" in keys or keys.get("opaque"):
        return {"opaque": True}
    if loss.get("kind") != "custom" or "opaque" in keys or keys.get("energy") not in (None, "none") or "states" in read:
        return {}
    if contexts is not None:
        for found in ({}, {"energy": "none"}):
            with contextlib.suppress(TypeError):
                _inputs.with_context(model, rows, contexts, {**sections, "model": {**keys, **found}})
                return found
        return {"opaque": True}
    if "energy" not in keys and _inputs.is_energy(model, rows, read, sections, labelled):
        return {}
    # A field's own sampler starts at noise, and not at a source.
    if "source" not in loss and _inputs.is_field(model, rows, labelled, is_stated="energy" in keys):
        return {"energy": "none"}
    return {"opaque": True}


def export_weights(model: Any, example: np.ndarray, folder: str) -> dict[str, Any]:
    """`_models.export` for a network that is never called: the function of its file returns x. The file of a module of PyTorch gets
    its parameters from those of the terms."""
    if not _models.is_torch_module(model):
        pair = jax_modules.split_module(model) if jax_modules.is_jax_module(model) else model
        if not _models.is_jax(pair):
            raise TypeError(f"model: a {type(model).__name__} has no parameters for a loss of your own: want {_terms.MODELS}")
        return _models.export((lambda params, x: x, pair[1]), example, folder)
    from onnx import TensorProto, helper, save

    x, result = (helper.make_tensor_value_info(name, TensorProto.FLOAT, ["batch", *example.shape[1:]]) for name in ("x", "result"))
    graph = helper.make_graph([helper.make_node("Identity", ["x"], ["result"])], "weights", [x], [result])
    file = helper.make_model(graph, opset_imports=[helper.make_opsetid("", 18)], ir_version=10)
    helper.set_model_props(file, {"kelvin.exporter": "python"})
    save(file, path := os.path.join(folder, "weights.onnx"))
    return {"kind": "onnx", "path": path}


def write_source(loss: dict[str, Any], folder: str) -> None:
    """Replaces the rows of loss.source by the path of a file with them."""
    if (source := loss.get("source")) is None:
        return
    if _data.is_path(source):
        loss["source"] = os.path.abspath(source)
        return
    from safetensors.numpy import save_file

    loss["source"] = os.path.join(folder, "source.safetensors")
    save_file({"x": np.ascontiguousarray(_data.array(source), "float32")}, loss["source"])
