"""Tells the program from which trained model a training begins. Whether its base and scaling can be kept is decided there."""

from __future__ import annotations

import dataclasses
import hashlib
import os
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _data, _findings, _frames, _models, _weights
from ._exporter import jax_modules, loading, run_files


@dataclasses.dataclass(frozen=True)
class Origin:
    """What a trained model has besides the weights of its network."""

    constants: dict[str, np.ndarray]  # the tensors "kelvin.…" of model.safetensors
    standardised: bool
    names: dict[str, str]  # metadata by which the program matches columns, categories and classes
    schema: _frames.Schema  # empty unless it was trained on a frame

    @classmethod
    def read(cls, files: str, run: str | None) -> Origin:
        """files is the folder of `_weights.in_use` for the run."""
        standardised = run_files.setting(files, "data", "standardise") == "true"
        return cls(run_files.stored_constants(files), standardised, _weights.names(files), _frames.load(run))

    @property
    def dim(self) -> int:
        return len(self.constants["kelvin.data.scale"])

    def write(self, folder: str) -> str:
        """Writes a file for --params without weights, since the export has them, and returns its path."""
        from safetensors.numpy import save_file

        path = os.path.join(folder, "base.safetensors")
        save_file(self.constants, path, self.names or None)
        return path

    def data_keys(self, read: Mapping[str, Any]) -> dict[str, Any]:
        """Defaults for the section `data`, with which the model can keep its scaling."""
        return {"standardise": True} if self.standardised and read.keys().isdisjoint(("standardise", "divide", "subtract")) else {}

    def model_keys(self, sections: Mapping[str, Any]) -> dict[str, Any]:
        """Defaults for the section `model` of an energy, with which it can keep its base. Other losses and paths decide their own."""
        loss, tempering = sections.get("loss", {}), sections.get("tempering", {})
        if not isinstance(loss, Mapping) or "kind" in loss or "path" in tempering or tempering.get("rungs") == 1:
            return {}
        if "kelvin.levels.gain" in self.constants:  # the network was on noise levels, as it will be again
            return {}
        if "kelvin.base.weights" in self.constants and "kelvin.base.ellipsoid" not in self.constants:
            return {"base": "mixture"}
        return {} if any(name.startswith("kelvin.base.") for name in self.constants) else {"base": "none"}


def in_earlier_units(schema: _frames.Schema, origin: Origin | None) -> _frames.Schema:
    """The schema of a frame whose times count as those of the earlier model did, since its base and its weights are in these units."""
    for name, earlier in origin.schema.items() if origin else ():
        column = schema.get(name)
        if column and column.kind == earlier.kind and (column.unit, column.local) != (earlier.unit, earlier.local):
            if column.unit < earlier.unit:
                _findings.warn(
                    "coarse_times",
                    f"warm start: column {name} has times in steps of {column.unit} s; it keeps the earlier model's steps of {earlier.unit} s",
                )
            schema[name] = dataclasses.replace(column, unit=earlier.unit, local=earlier.local)
    return schema


# The origins of the weights that were loaded in this process, by their digest. Parameters of JAX cannot carry an attribute, and a digest
# also finds copies of a module.
_loaded: dict[bytes, Origin] = {}
# The digests of the weights from which a training began without an origin.
_untrained: set[bytes] = set()


def load(model: Any, folder: str, network_alone: bool) -> Any:
    """See `Run.load_into`. Afterwards `origin_of` knows the result."""
    with _weights.in_use(folder, named=True) as files:
        if not network_alone and (others := loading.name_other_parts(files)):
            if run_files.setting(files, "model", "opaque") == "true":
                raise ValueError(
                    f"load_into: the network alone is not the model, which also has {others}: "
                    "use run.sample(n) for rows in the units of the data, or load_into(net, network_alone=True) for its weights"
                )
            is_field = run_files.setting(files, "model", "energy") == "none"
            raise ValueError(
                f"load_into: the network alone is not the model, which also has {others}: use "
                f"run.whole_{'field' if is_field else 'energy'}(net) for the model, or load_into(net, network_alone=True) for its weights"
            )
        return loading.set_eval_mode(load_files(model, files, folder))


def load_files(model: Any, files: str, run: str) -> Any:
    """`load` from the folder of `_weights.in_use` for a run."""
    before = _digest(model)
    check_parameters(model, files, run)
    loaded = _models.load(model, files)
    after = _digest(loaded)
    # If training has changed nothing, a new module of the same seed has these weights too. Equal digests alone do not show that, since
    # the trained weights may have been loaded in another way before.
    unchanged = after == before and after in _untrained
    if not unchanged and os.path.exists(os.path.join(files, "model.safetensors")):
        _loaded[after] = Origin.read(files, run)
    return loaded


def check_parameters(model: Any, files: str, run: str) -> None:
    """Raises ValueError if the weights of a run do not fit a tree or a module of JAX, which takes any. PyTorch's modules refuse them."""
    if _models.is_torch_module(model):
        return
    import jax
    from safetensors import safe_open

    tree = model[1] if _models.is_jax(model) else model
    trees = [tree, jax_modules.split_module(tree)[1]] if jax_modules.is_jax_module(tree) else [tree]
    own = {jax.tree_util.keystr(key): np.shape(leaf) for tree in trees for key, leaf in jax.tree.leaves_with_path(tree)}
    with safe_open(os.path.join(files, "params.safetensors"), "numpy") as file:
        trained = {name: tuple(file.get_slice(name).get_shape()) for name in file.keys()}
    if lacking := [name for name in trained if name not in own]:
        raise ValueError(f"model: it is not the network of {run}: it lacks {', '.join(lacking[:6])}: give the one that was trained")
    if other := [name for name, shape in trained.items() if own[name] != shape]:
        raise ValueError(f"model: it is not the network of {run}: {', '.join(other[:6])} has another shape: give the one that was trained")


def origin_of(model: Any) -> Origin | None:
    """The origin of a network whose weights are still those that `load` gave it; else None, and they then count as untrained."""
    if not (_models.is_torch_module(model) or _models.is_jax(model) or jax_modules.is_jax_module(model)):
        return None
    digest = _digest(model)
    if digest not in _loaded:
        _untrained.add(digest)
    return _loaded.get(digest)


def _digest(model: Any) -> bytes:
    if _models.is_torch_module(model):
        weights = [_data.array(parameter.float()) for parameter in model.parameters()]
    else:
        import jax

        tree = model[1] if _models.is_jax(model) else model
        tree = jax_modules.split_module(tree)[1] if jax_modules.is_jax_module(tree) else tree
        weights = [leaf for leaf, trained in zip(jax.tree.leaves(tree), jax_modules._trainable(tree)) if trained]
    digest = hashlib.sha256()
    for weight in weights:
        digest.update(np.asarray(weight, "float32").tobytes())
    return digest.digest()
