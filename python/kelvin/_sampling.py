"""Gets a fixed energy to the program's sampler: as an exported file if possible, else by evaluating it in this process."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import json
import os
import sys
from collections.abc import Callable
from typing import Any

import numpy as np

from . import _black_box, _comparison, _data, _discrete, _functions, _interrupted, _models, _pools, _program, _server, _signals
from ._cancellation import Cancellation
from ._journal import Journal
from ._reference import Reference
from ._run import make_samples
from ._samples import Samples

_MAX_REASON = 200  # characters of the exporter's error in a note
_AS_BLACK_BOX = "; it is a black box, sampled without gradients and with few calls"


@dataclasses.dataclass
class Sampling:
    """One call of `coordinator sample`, without its model."""

    flags: list[object]
    folder: str  # temporary
    file: str  # for the samples
    example: np.ndarray  # two states
    beta: float
    show: Callable[[_program.Event], None]
    bounds: np.ndarray  # [2, dim]
    scale: np.ndarray  # [dim]
    max_loop_iterations: int
    gradient: Any = None  # as in kelvin.sample
    pool: Any = None
    own_kernel: bool = False  # the user has chosen a kernel or a ladder that needs an export
    found: dict[str, Any] = dataclasses.field(default_factory=dict)  # the program's event "samples"

    def of(self, energy: Any) -> tuple[Samples, str]:
        """Returns the samples, and the verdict of the comparison with the user's function, which is "" if they agree."""
        own_gradient = self.gradient if self.gradient is True or callable(self.gradient) else None
        if own_gradient is not None or self.pool is not None:
            return self._served(_functions.recognise(energy, self.example, own_gradient, numpy_only=True), None)
        function = None
        if callable(energy) and not _models.is_torch_module(energy) and _black_box.needs_numbers(energy, self.example.shape[1:]):
            with contextlib.suppress(Exception):  # the exporter may still succeed, and else it is raised below
                function = _functions.recognise(energy, self.example)
            if function and function.library == "numpy":
                return self._served(function, None)
        outcome = self._exported(energy)
        if not isinstance(outcome, Exception):
            return outcome
        if not callable(energy) and not _models.is_jax(energy):
            raise outcome
        function = function or _functions.recognise(energy, self.example)
        batched = function.batched()
        without_onnx = function.library == "jax" and isinstance(outcome, ImportError)  # plain operators suit both libraries
        if without_onnx or function.one_state and function.library != "numpy":
            outcome = self._exported((lambda _, x: batched(x), {}) if function.library == "jax" else batched)
            if not isinstance(outcome, Exception):
                return outcome
        return self._served(function, outcome)

    def of_discrete(self, energy: Any, sites: _discrete.Sites) -> tuple[Samples, str]:
        """`of` for an energy of bits, spins or categories."""
        network = _discrete.Network(energy, sites, self.example.shape[1:])
        samples = self._run(network.export(self.folder))
        return samples, network.compare(samples)

    def _exported(self, energy: Any) -> tuple[Samples, str] | Exception:
        """Samples an export of the energy, or returns why there is none that the program accepts."""
        try:
            keys, dtype = _models.export_fixed(energy, self.example, self.folder)
        except Exception as error:
            return error
        reference = Reference(energy, keys, self.example.shape[1:], dtype)
        try:
            params = ["--params", keys["params"]] if "params" in keys else []
            samples = self._run(["--model", keys["path"], *params, *["--no-gradients"] * (self.gradient is False)])
        except _program.KelvinError as error:
            if os.path.exists(self._probes):
                if disagreement := _comparison.of_posterior(reference, self._probes, self.beta):
                    error.args = (f"{error}\nKelvin {disagreement}",)
                raise
            try:  # whether the fault is in the file or in the options
                _comparison.evaluate(keys, self.example.reshape(2, -1), ["--backend", "go"])
            except _program.KelvinError:
                return error
            raise
        if os.path.exists(self._probes):
            return samples, _comparison.of_posterior(reference, self._probes, self.beta)
        return samples, _comparison.of_samples(reference, samples.x, self.beta, self.found.get("backend"))

    def _served(self, function: _functions.Function, refusal: Exception | None) -> tuple[Samples, str]:
        evaluator = _functions.Evaluator(function, self.example, self.bounds, self.scale, self.max_loop_iterations, self.pool)
        reason = "it is no function of PyTorch or JAX"
        if refusal and function.library != "numpy":
            lines = str(refusal.__cause__ or refusal).replace(self.folder + os.sep, "").strip().splitlines()
            reason = f"it cannot be exported ({''.join(lines[:1])[:_MAX_REASON]})"
        note = f"the energy is evaluated in this Python process, which is slower, because {reason}"
        if self.pool is not None:
            note = "the energy is evaluated by the pool"
        elif function.gradient is not None:
            note = "the energy and its own gradient are evaluated in this Python process"
        by_differences = f"; each gradient takes {2 * len(self.scale)} more evaluations, by finite differences"
        black_box = not self.own_kernel and (self.gradient is False or evaluator.differences and self.gradient != "differences")
        if black_box:
            note += _AS_BLACK_BOX
        elif evaluator.differences:
            note += by_differences
        if evaluator.has_loops:
            note += f"; points at which a while loop exceeds max_loop_iterations={self.max_loop_iterations} are rejected"
        self.show({"event": "python_note", "text": note})

        path = os.path.join(self.folder, "energy.caller")
        with open(path, "w", encoding="utf-8") as file:
            json.dump({"dim": len(self.scale)}, file)
        try:
            samples = self._run_served(["--model", path, *["--no-gradients"] * black_box], evaluator)
        except _program.KelvinError as error:
            error.args = (f"{error}\nNote: {note}",)
            raise
        finally:
            if _signals.is_terminating():
                _pools.end_workers(self.pool)
        if "calls" not in (samples.search or {}):  # it has continued from a checkpoint with gradients
            note = note.replace(_AS_BLACK_BOX, by_differences * evaluator.differences)
        samples.notes = [note]
        if not evaluator.has_loops:
            return samples, ""
        return samples, _comparison.of_bounded_loops(
            function.batched(), samples.x, self.bounds, self._probes, self.beta, self.max_loop_iterations
        )

    def _run_served(self, model: list[str], evaluate: _server.Evaluate) -> Samples:
        """Samples a function of this process. With a checkpoint, the calls so far survive an interrupt and an exception."""
        dim = len(self.scale)
        cancellation = Cancellation()
        evaluate = cancellation.guarded(evaluate)
        if not self._is_saved:
            return self._run(model, functools.partial(_server.serving, evaluate, dim), cancellation)
        journal = Journal(evaluate, dim, self.file)
        if "--resume" in self.flags:
            journal.load()
        try:
            samples = self._run(model, functools.partial(_server.serving, journal, dim), cancellation)
        except _program.KelvinError:  # it has its own way out
            journal.save()
            raise
        except BaseException as error:
            _add_advice(error, journal.save())
            raise
        journal.remove()
        return samples

    @property
    def _is_saved(self) -> bool:
        return os.path.dirname(self.file) != self.folder  # without out, nothing is kept

    @property
    def _probes(self) -> str:
        return os.path.join(self.folder, "probes.npz")  # only the sampler of posteriors writes it

    def _run(self, model: list[str], service: _program.Service | None = None, cancellation: Cancellation | None = None) -> Samples:
        def hear(event: _program.Event) -> None:
            if event.get("event") == "samples":
                self.found.update(event)
            self.show(event)

        os.makedirs(os.path.dirname(self.file), exist_ok=True)
        output = ["--probes", self._probes, "--trajectory", "--out", self.file]
        with _interrupted.with_samples(lambda: self._read() if self.found else None, self._is_saved):
            _program.run("sample", *model, *self.flags, *output, events=hear, service=service, cancellation=cancellation)
        return self._read()

    def _read(self) -> Samples:
        return make_samples(_data.load_arrays(self.file), self.found, self.example.shape[1:])


def _add_advice(error: BaseException, advice: str) -> None:
    """Adds a sentence to an exception, without changing the arguments of a user's."""
    if advice and isinstance(error, KeyboardInterrupt):
        error.args = (f"interrupted; {advice}",)
    elif advice and sys.version_info >= (3, 11):
        error.add_note(f"Kelvin: {advice}.")
