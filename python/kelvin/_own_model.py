"""Prepares the user's own network for a training: exports it, and compares it with what Kelvin computes."""

from __future__ import annotations

import dataclasses
import json
import pathlib
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _comparison, _custom, _data, _export_errors, _findings, _gradients, _inputs, _models, _side_effects, _step, _terms
from ._exporter import torch_modules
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
        if contexts is not None and read.get("states") in ("binary", "categorical"):
            raise ValueError(
                f"context: the states are {read['states']}, and a conditional model has real ones: give the rows one-hot as floats, "
                "with a little noise, and leave out states"
            )
        rows = _data.array(data)
        keys = sections["model"]
        if "generator" in keys and keys["generator"] is None:
            del keys["generator"]
        with _models.borrowed(model, _has_other_floats(model)) as network:
            keys |= _custom.recognise(network, rows, labels is not None, read, sections, contexts)
        try:
            self._float32 = bool(keys.get("opaque")) and _has_other_floats(model)
            self.inputs = inputs = _find_inputs(model, self._float32, rows, labels is not None, read, sections, contexts)
        except Exception:
            if not _has_other_floats(model):
                raise
            self._float32 = True
            self.inputs = inputs = _find_inputs(model, True, rows, labels is not None, read, sections, contexts)
        if layers := _models.find_training_layers(model):
            _findings.warn(
                "eval_mode",
                f"model: {', '.join(layers)}: Kelvin trains in eval mode, since an energy must depend on its state alone: dropout is off, "
                "and batch norm keeps its present statistics; use layer or group norm, or put the model in eval mode to confirm",
            )
        second = inputs.noise or inputs.time
        self._loss = sections.get("loss") or {}
        with _models.borrowed(model, self._float32) as network, _export_errors.explained():
            if inputs.by_class:
                _inputs.check_classes(network, rows, _count_classes(labels))
            if inputs.opaque:
                files = _custom.export_weights(network, inputs.states, folder)
            else:
                files = _models.export(network, inputs.states, folder, second, inputs.dtype, True, inputs.label, contexts)
            example = inputs.states[:2].astype(inputs.dtype)
            terms = _terms.export_all(self._loss, model, example, contexts, files["path"], folder)
            generators = _terms.export_generator(keys, model, example, files["path"], folder)
        _custom.write_source(self._loss, folder)
        draws_classes = any("labels" in generator.inputs for generator in generators)
        if draws_classes and labels is None:
            raise TypeError("model.generator: it takes labels, and the data have none: give labels=...")
        read_by_term = len(terms) < len(self._loss.get("terms", [])) or any("labels" in term.inputs for term in terms)  # a file may
        read_by_term |= draws_classes
        if labels is not None and not (read_by_term or inputs.label):
            _terms.warn_of_unused_labels()
        self._reference = Reference(network, files, inputs.states.shape[1:], noise=second, time=inputs.time, contexts=contexts)
        classes = _count_classes(labels) if labels is not None and (read_by_term or inputs.label) else 0
        self._classes = classes if inputs.label and inputs.field or draws_classes else None
        classes -= inputs.by_class  # a step ends its labels with the null label, which only a field has
        self._step = _step.Step(model, inputs, contexts, terms + generators, sections, keys.get("num_classes") or classes)
        self.disagreement = ""  # found before the training
        self._side_effect = ""  # that disagreement, if the calls of the module change it

    def before_training(self, own_loop: bool) -> dict[str, Any]:
        """Compares the initial network, and returns the keys of the section `model`. It raises KelvinError for a difference that is not
        accepted. The user's own loop updates the weights and the buffers itself, so for that only the function of the states matters."""
        keys, states = self._reference.keys, self.inputs.states
        iterations = _models.power_iterations(keys)
        with _models.borrowed(self._step.model, self._float32) as network:
            if not own_loop:
                self._side_effect = _side_effects.check(self._step, network, iterations)
                self.disagreement = self._side_effect or _gradients.before_training(self._step, network, keys, iterations)
            if not self.disagreement and self.inputs.comparable:
                with _models.as_trained(network, None, iterations) as energy:
                    self.disagreement = _comparison.before_training(dataclasses.replace(self._reference, energy=energy), states)
        if self.disagreement:
            _findings.refuse("wrong_energy", f"Kelvin {self.disagreement}", self._step.sections)
        return {**keys, **({"num_classes": self._classes} if self._classes else {})}

    def after_training(self, folder: str) -> None:
        """Compares the trained network, which is what `Run.load_into` returns, and stores the outcome in the run's folder. It raises
        KelvinError for a difference that only the trained weights show, unless that is accepted."""
        keys, states = _comparison.stored_keys(self._reference.keys, folder), self.inputs.states
        if self.inputs.encoding != "indices":
            states = _comparison.trained_states(states, folder)
        backend = json.loads(pathlib.Path(folder, "run.json").read_text(encoding="utf-8"))["backend"]
        with _models.borrowed(self._step.model, self._float32) as network, _models.as_trained(network, folder) as energy:
            verdict = self._side_effect or _gradients.after_training(self._step, energy, keys, states, _terms.stored_paths(folder), backend)
            if not verdict and self.inputs.comparable:
                verdict = _comparison.after_training(dataclasses.replace(self._reference, energy=energy, keys=keys), states, folder)
        _comparison.record(folder, verdict or self.disagreement)
        if verdict and not self.disagreement:
            _findings.refuse("wrong_energy", f"{folder}: the trained model {verdict}", self._step.sections)


def _has_other_floats(model: Any) -> bool:
    return _models.is_torch_module(model) and bool(torch_modules.has_other_floats(model))


def _find_inputs(
    model: Any,
    float32: bool,
    rows: np.ndarray,
    labelled: bool,
    read: Mapping[str, Any],
    sections: Mapping[str, Any],
    contexts: np.ndarray | None,
) -> _inputs.Inputs:
    """The inputs of a model, which is cast with float32. A module in another precision raises its error unless it takes them."""
    with _models.borrowed(model, float32) as network:
        if contexts is None:
            inputs = _inputs.find(network, rows, read, sections, labelled)
        else:
            inputs = _inputs.with_context(network, rows, contexts, sections)
        if _has_other_floats(network) and not inputs.opaque:
            import torch

            example = _models.example_inputs(network, inputs.states, inputs.noise or inputs.time, inputs.dtype, inputs.label, contexts)
            network.eval()(*map(torch.tensor, example))
        return inputs


def _count_classes(labels: Any) -> int:
    values = _data.array(labels)
    return int(np.nanmax(values)) + 1 if values.dtype.kind in "biuf" else len(np.unique(values))
