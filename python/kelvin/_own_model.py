"""Prepares the user's own network for a training: exports it, and compares it with what Kelvin computes."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _comparison, _data, _inputs, _models, _program, _terms
from ._reference import Reference


class OwnModel:
    """A module, or (f, params) of JAX, that has been exported to a folder."""

    def __init__(
        self,
        model: Any,
        data: Any,
        labels: Any,
        read: Mapping[str, Any],
        sections: Mapping[str, Any],
        folder: str,
        contexts: np.ndarray | None = None,
    ):
        if _data.is_files(data):
            raise TypeError("a model of your own needs the data as an array: the shape of a state is not known from a path")
        if contexts is None:
            inputs = _inputs.find(model, _data.array(data), read, sections, labelled=labels is not None)
        else:
            inputs = _inputs.with_context(model, data, contexts, sections)
        self.inputs = inputs
        if layers := _switched_off(model):
            _program.warn(
                f"model: {', '.join(layers)}: Kelvin trains in eval mode, since an energy must depend on its state alone: dropout is off, "
                "and batch norm keeps its present statistics; use layer or group norm, or put the model in eval mode to confirm"
            )
        second = inputs.noise or inputs.time
        files = _models.export(model, inputs.states, folder, second, inputs.dtype, True, inputs.label, contexts)
        self._loss = sections.get("loss") or {}
        read_by_term = _terms.export_all(self._loss, model, inputs.states[:2].astype(inputs.dtype), files["path"], folder)
        if labels is not None and not (read_by_term or inputs.label):
            _terms.warn_of_unused_labels()
        self._reference = Reference(model, files, inputs.states.shape[1:], noise=second, time=inputs.time, contexts=contexts)
        self._classes = _count_classes(labels) if inputs.label and labels is not None else None
        self.disagreement = ""  # found before the training

    def before_training(self, resumed: str | None) -> dict[str, Any]:
        """Compares the initial network, and returns the keys of the section `model`. resumed is the folder of a run that continues."""
        if resumed is not None:
            _terms.use_stored(self._loss, resumed)
        if self.inputs.comparable:
            if resumed is not None:
                self._reference = _comparison.for_resuming(self._reference, self.inputs.states, resumed)
            self.disagreement = _comparison.before_training(self._reference, self.inputs.states)
        if self.disagreement:
            _program.warn(f"Kelvin {self.disagreement}")
        return {**self._reference.keys, **({"num_classes": self._classes} if self._classes else {})}

    def after_training(self, folder: str) -> None:
        """Compares the trained network, and stores the outcome in the run's folder."""
        if self.inputs.comparable:
            _comparison.record(folder, _comparison.after_training(self._reference, self.inputs.states, folder) or self.disagreement)


def _count_classes(labels: Any) -> int:
    values = _data.array(labels)
    return int(values.max()) + 1 if values.dtype.kind in "biuf" else len(np.unique(values))


def _switched_off(model: Any) -> list[str]:
    """The kinds of layers of a module that are in training mode, and compute something else in eval mode."""
    if _models.is_torch_module(model):
        nn = sys.modules["torch"].nn
        layers = [layer for layer in model.modules() if layer.training]
        found = [layer for layer in layers if getattr(layer, "track_running_stats", False)]
        found += [layer for layer in layers if isinstance(layer, nn.modules.dropout._DropoutNd) and layer.p > 0]
        found += [layer for layer in layers if isinstance(layer, (nn.MultiheadAttention, nn.RNNBase)) and layer.dropout > 0]
    elif _models._helper()._is(model, "flax.nnx", "Module"):
        nnx = sys.modules["flax.nnx"]
        layers = [layer for _, layer in nnx.iter_graph(model)]
        found = [layer for layer in layers if isinstance(layer, nnx.BatchNorm) and not layer.use_running_average]
        found += [layer for layer in layers if isinstance(layer, nnx.Dropout) and layer.rate > 0 and not layer.deterministic]
    elif _models._helper()._is(model, "equinox", "Module"):
        kind = sys.modules["equinox"].nn.Dropout
        layers = sys.modules["jax"].tree.leaves(model, is_leaf=lambda node: isinstance(node, kind))
        found = [layer for layer in layers if isinstance(layer, kind) and layer.p > 0 and not layer.inference]
    else:
        return []
    return sorted({type(layer).__name__ for layer in found})
