"""What a training step computes with the user's network and terms, and a batch at which Kelvin and the user's library both compute it."""

from __future__ import annotations

import dataclasses
import functools
import math
from collections.abc import Mapping
from typing import Any

import numpy as np

from . import _comparison, _inputs, _models, _terms

# The arrays of a batch by their names, which internal/energy/probes/step.go lists. Unlike there, x has the type that the network takes.
Batch = dict[str, np.ndarray]

NETWORK, SCORE, GENERATOR = "network", "score", "generator"  # with term0, term1, …, the names of the objectives in the program's answer

_MIN_ROWS, _MAX_ROWS = 4, 32
_BATCH_NUMBERS = 1 << 12  # in the states of a batch, which has fewer rows for images
_MIXED = 0.1  # the share of another row in a real negative, so that it is no row of the data
_FIRST_ORDER_LOSSES = (
    None,
    "parallel_tempering_cd",
    "persistent_cd",
    "short_run",
    "contrastive_divergence",
    "logistic_cd",
    "denoising_cd",
    "flow_matching",
    "custom",
)


@dataclasses.dataclass(frozen=True)
class Objective:
    """A part of a step whose gradient for the weights is compared."""

    name: str  # in the program's answer
    title: str  # in a message
    term: _terms.Term | None = None


@dataclasses.dataclass(frozen=True)
class Step:
    """The user's model as it was given, with its inputs, its terms in Python and the sections of its experiment."""

    model: Any
    inputs: _inputs.Inputs
    contexts: np.ndarray | None
    terms: list[_terms.Term]
    sections: Mapping[str, Any]
    classes: int  # of the labels, without the null label; 0 if nothing takes them

    @property
    def second_order(self) -> bool:
        """Whether the loss computes with the network's gradient for x, as score matching does."""
        loss = self.sections.get("loss") or {}
        energies = (self.sections.get("model", {}).get("energy"), loss.get("energy_type"))
        plain_field = self.inputs.field and all(energy in (None, "none") for energy in energies)
        return (
            loss.get("kind") not in _FIRST_ORDER_LOSSES and not plain_field and not self.inputs.opaque and self.inputs.encoding != "indices"
        )

    @property
    def objectives(self) -> list[Objective]:
        found = [] if self.inputs.opaque else [Objective(NETWORK, "the network")]
        found += [Objective(SCORE, "the network's score")] if self.second_order else []
        for i, term in enumerate(self.terms):  # a generator is the last
            name, title = (GENERATOR, "the generator") if term.is_generator else (f"term{i}", f"the loss term {term.item['name']}")
            found.append(Objective(name, title, term))
        return found

    def is_frozen(self, name: str) -> bool:
        """Reports whether model.frozen excludes a parameter from the training, by any of its names."""
        patterns = self.sections.get("model", {}).get("frozen") or ()
        names = self._tied_names.get(name, [name]) if patterns else []
        return any(_models.is_named(own, pattern) for own in names for pattern in patterns)

    @functools.cached_property
    def _tied_names(self) -> dict[str, list[str]]:
        return _models.group_names(self.model)

    def arguments(self, batch: Mapping[str, Any]) -> list[Any]:
        """Those of the network after x."""
        return [batch[name] for name in ("times", "labels", "contexts") if name in batch]

    def batch(self, states: np.ndarray) -> Batch | None:
        """A batch of some of the states [n, ...], with every label as far as its rows allow; None if all have missing values."""
        inputs, random = self.inputs, np.random.default_rng(0)
        shape, rows = inputs.states.shape[1:], _comparison.scanned(states)
        if len(rows) == 0:
            return None
        size = math.prod(shape) + (0 if self.contexts is None else self.contexts[0].size)
        n = min(_MAX_ROWS, max(_MIN_ROWS, _BATCH_NUMBERS // size // _MIN_ROWS * _MIN_ROWS))
        rows = np.resize(rows[_comparison.spaced(len(rows), 2 * n)], (2 * n, *shape))
        x, negatives = rows[::2], rows[1::2]
        batch = {"x": x.astype(inputs.dtype), "cotangent": random.normal(size=(n, inputs.dim if inputs.field else 1))}
        if inputs.opaque:
            del batch["cotangent"]
        if inputs.time:
            batch["times"] = np.linspace(0.05, 0.95, n)
        if inputs.noise:
            batch["times"] = np.geomspace(0.01, 2, n) * (np.ptp(x) or 1)
        if inputs.label:
            batch["labels"] = np.linspace(0, self.classes, n).round().astype("int64")
        if self.contexts is not None:
            batch["contexts"] = np.nan_to_num(self.contexts[np.linspace(0, len(self.contexts) - 1, n).astype(int)]).astype("float32")
        if self.second_order:
            batch["direction"] = random.normal(size=x.shape)
        if self.terms:
            batch["term_labels"] = random.permutation(np.linspace(0, max(0, self.classes - 1), n).round().astype("int64"))
            batch["negatives"] = (negatives if inputs.encoding else negatives + _MIXED * (x[::-1] - negatives)).astype(inputs.dtype)
            batch["source"] = batch["negatives"]
        for name, width in (item for term in self.terms for item in term.random.inputs.items()):
            batch[name] = (random.normal if name.startswith("normal") else random.uniform)(size=(n, width))
        return {name: np.ascontiguousarray(array, "float32" if array.dtype.kind == "f" else None) for name, array in batch.items()}

    def for_program(self, batch: Batch) -> Batch:
        """The batch in float64, with tokens as one-hot numbers."""
        values = self.inputs.dim // batch["x"][0].size
        tokens = ("x", "negatives", "source") if self.inputs.encoding == "indices" else ()
        return {name: np.asarray(a[..., None] == np.arange(values) if name in tokens else a, "float64") for name, a in batch.items()}
