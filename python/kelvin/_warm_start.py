"""Tells the program from which trained model a training begins. Whether its base and scaling can be kept is decided there."""

from __future__ import annotations

import dataclasses
import hashlib
import os
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _data, _models


@dataclasses.dataclass(frozen=True)
class Origin:
    """What a trained model has besides the weights of its network."""

    constants: dict[str, np.ndarray]  # the tensors "kelvin.…" of model.safetensors
    standardised: bool

    @classmethod
    def read(cls, folder: str) -> Origin:
        return cls(_models._helper().stored_constants(folder), _models._helper().setting(folder, "data", "standardise") == "true")

    @property
    def dim(self) -> int:
        return len(self.constants["kelvin.data.scale"])

    def write(self, folder: str) -> str:
        """Writes a file for --params without weights, since the export has them, and returns its path."""
        from safetensors.numpy import save_file

        path = os.path.join(folder, "base.safetensors")
        save_file(self.constants, path)
        return path

    def data_keys(self, read: Mapping[str, Any]) -> dict[str, Any]:
        """Defaults for the section `data`, with which the model can keep its scaling."""
        return {"standardise": True} if self.standardised and read.keys().isdisjoint(("standardise", "divide", "subtract")) else {}

    def model_keys(self, sections: Mapping[str, Any]) -> dict[str, Any]:
        """Defaults for the section `model` of an energy, with which it can keep its base. Other losses and paths decide their own."""
        loss, tempering = sections.get("loss", {}), sections.get("tempering", {})
        if not isinstance(loss, Mapping) or "kind" in loss or "path" in tempering or tempering.get("rungs") == 1:
            return {}
        if "kelvin.base.weights" in self.constants:
            return {"base": "mixture"}
        return {} if any(name.startswith("kelvin.base.") for name in self.constants) else {"base": "none"}


# The origins of the weights that were loaded in this process, by their digest. Parameters of JAX cannot carry an attribute, and a digest
# also finds copies of a module.
_loaded: dict[bytes, Origin] = {}
# The digests of the weights from which a training began without an origin.
_untrained: set[bytes] = set()


def load(model: Any, folder: str) -> Any:
    """`_models.load`, after which `origin_of` knows the result."""
    before = _digest(model)
    loaded = _models.load(model, folder)
    after = _digest(loaded)
    # If training has changed nothing, a new module of the same seed has these weights too. Equal digests alone do not show that, since
    # the trained weights may have been loaded in another way before.
    unchanged = after == before and after in _untrained
    if not unchanged and os.path.exists(os.path.join(folder, "model.safetensors")):
        _loaded[after] = Origin.read(folder)
    return loaded


def origin_of(model: Any) -> Origin | None:
    """The origin of a network whose weights are still those that `load` gave it; else None, and they then count as untrained."""
    if not (_models.is_torch_module(model) or _models.is_jax(model) or _models._helper().is_jax_module(model)):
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
        tree = _models._helper().split_module(tree)[1] if _models._helper().is_jax_module(tree) else tree
        weights = [leaf for leaf, trained in zip(jax.tree.leaves(tree), _models._helper()._trainable(tree)) if trained]
    digest = hashlib.sha256()
    for weight in weights:
        digest.update(np.asarray(weight, "float32").tobytes())
    return digest.digest()
