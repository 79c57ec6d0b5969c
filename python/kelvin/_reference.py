"""Evaluates the user's own function, in PyTorch or JAX, at points where Kelvin has evaluated its export."""

from __future__ import annotations

import contextlib
import dataclasses
import functools
import inspect
import warnings
from collections.abc import Iterator
from typing import Any
from unittest import mock

import numpy as np

from . import _models

_BATCH = 32  # rows per call; always as many, so that JAX compiles once
# Options of XLA with which a small network compiles in a quarter of the time.
_QUICK_COMPILATION = {
    "xla_backend_optimization_level": 0,
    "xla_llvm_disable_expensive_passes": True,
    "xla_cpu_use_fusion_emitters": False,
    "xla_cpu_parallel_codegen_split_count": 1,
}


@dataclasses.dataclass
class Values:
    """Points x [n, dim], their energy [n] and its gradient [n, dim]. With a noise level, that is the last column, and its gradient 0."""

    x: np.ndarray
    energy: np.ndarray
    gradient: np.ndarray

    def __getitem__(self, rows: Any) -> Values:
        return Values(self.x[rows], self.energy[rows], self.gradient[rows])


@dataclasses.dataclass
class Reference:
    """An energy as `_models.export` got it, with the keys of its files, the shape of a state, and the type in which it is written."""

    energy: Any
    keys: dict[str, Any]
    shape: tuple[int, ...]
    dtype: str = "float32"
    noise: bool = False
    time: bool = False  # with noise: the second input is the time of a field, from 0 to 1
    contexts: np.ndarray | None = None  # [n, ...] of a conditional model; a point then ends with the numbers of one
    error: Exception | None = None  # the last one that the function has raised

    def with_contexts(self, x: np.ndarray) -> np.ndarray:
        """Rows x [n, ...] followed by contexts of the training, if the function takes any."""
        if self.contexts is None:
            return x
        rows = np.linspace(0, len(self.contexts) - 1, len(x)).astype(int)
        return np.column_stack([x, self.contexts[rows].reshape(len(x), -1)])

    @property
    def flags(self) -> list[Any]:
        """Those of `coordinator probe` that describe the points."""
        return [] if self.contexts is None else ["--context-dim", self.contexts[0].size]

    def at(self, x: np.ndarray, dtype: str | None = None) -> tuple[Values, np.ndarray]:
        """The values at rows x [n, dim], and for each row whether the function has returned; else its values are NaN."""
        values = Values(x, np.full(len(x), np.nan), np.full(x.shape, np.nan))
        returned = np.zeros(len(x), bool)
        batches = [np.arange(first, min(first + _BATCH, len(x))) for first in range(0, len(x), _BATCH)]
        while batches:
            rows = batches.pop()
            try:
                values.energy[rows], values.gradient[rows] = self._batch(x[rows], dtype or self.dtype)
                returned[rows] = True
            except Exception as error:  # PyTorch raises for a whole batch if one matrix is singular; JAX never looks at values
                self.error = error
                if len(rows) > 1 and self.keys["kind"] == "onnx":
                    batches += np.array_split(rows, 2)
        return values, returned

    def _batch(self, rows: np.ndarray, dtype: str) -> tuple[np.ndarray, np.ndarray]:
        size = int(np.prod(self.shape))
        evaluate = self._in_torch if self.keys["kind"] == "onnx" else self._in_jax
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # of overflows at far points, and of float64 where the function was written for float32
            full = np.resize(rows, (_BATCH, rows.shape[1])).astype(dtype)
            further = [full[:, size]] if self.noise else []
            if self.contexts is not None:
                further.append(full[:, size + self.noise :].reshape(-1, *self.contexts.shape[1:]))
            energy, gradient = evaluate(full[:, :size].reshape(-1, *self.shape), *further)
        gradient = np.pad(np.asarray(gradient).reshape(_BATCH, size), ((0, 0), (0, rows.shape[1] - size)))
        return np.asarray(energy)[: len(rows)], gradient[: len(rows)]

    def _in_torch(self, x: np.ndarray, *sigma: np.ndarray) -> tuple[Any, Any]:
        import torch

        wide = x.dtype != self.dtype  # a module would keep in float64 what it stores
        with _models.preserved(self.energy if wide else None), torch_context(float64=wide), _models.in_eval_mode(self.energy):
            states = torch.tensor(x, requires_grad=True)
            energy = self.energy(states.clone(), *map(torch.tensor, sigma)).reshape(len(x), -1).sum(1)
            if not energy.requires_grad:
                return energy.double(), np.full(x.shape, np.nan)
            return energy.detach().double(), torch.autograd.grad(energy.sum(), states, materialize_grads=True)[0]

    def _in_jax(self, x: np.ndarray, *sigma: np.ndarray) -> tuple[Any, Any]:
        import jax

        # A GPU would round products to 11 bits.
        with jax_x64(x.dtype != self.dtype), jax.default_matmul_precision("highest"), jax.debug_nans(False):
            gradient, energy = self._jax_gradient(x, *sigma)
        return energy, gradient

    @functools.cached_property
    def _jax_gradient(self) -> Any:
        import jax

        function = _models.jax_function(self.energy)

        def total(x: Any, *sigma: Any) -> tuple[Any, Any]:
            energy = function(x, *sigma).reshape(len(x), -1).sum(1)
            return energy.sum(), energy

        return jax_jit(jax.grad(total, has_aux=True))


def jax_jit(function: Any) -> Any:
    """jax.jit for a function that is called a few times, so that compiling it quickly matters more than its speed."""
    import jax

    plain = jax.jit(function)
    if "compiler_options" not in inspect.signature(jax.jit).parameters:
        return plain
    quick = jax.jit(function, compiler_options=_QUICK_COMPILATION)

    def call(*args: Any) -> Any:
        try:
            return quick(*args)
        except jax.errors.JaxRuntimeError:  # another version of XLA may not know an option
            return plain(*args)

    return call


def jax_x64(enable: bool = True) -> Any:
    """A context in which JAX has float64, in this thread. Without enable it keeps the user's setting."""
    import jax
    import jax.experimental

    module = jax if hasattr(jax, "enable_x64") else jax.experimental
    return module.enable_x64(True) if enable else contextlib.nullcontext()


@contextlib.contextmanager
def torch_context(float64: bool) -> Iterator[None]:
    """A context with gradients, in which distributions do not check their arguments, as in an export."""
    import torch
    from torch.utils.checkpoint import CheckpointFunction

    distribution = torch.distributions.Distribution
    validate = distribution._validate_args
    distribution.set_default_validate_args(False)
    try:
        with torch.inference_mode(False), torch.enable_grad(), _torch_in_float64()() if float64 else contextlib.nullcontext():
            # A reentrant checkpoint refuses torch.autograd.grad, and has the gradient of the plain call.
            with mock.patch.object(CheckpointFunction, "apply", lambda function, _, *inputs: function(*inputs)):
                yield
    finally:
        distribution.set_default_validate_args(validate)


@functools.cache
def _torch_in_float64() -> Any:
    """The class of a context in which PyTorch's operations take and return float64 in place of narrower types, also for tensors in closures."""
    import torch

    def widened(value: Any) -> Any:
        if type(value) in (list, tuple):
            return type(value)(map(widened, value))
        return value.double() if isinstance(value, torch.Tensor) and value.is_floating_point() else value

    class InFloat64(torch.overrides.TorchFunctionMode):
        def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
            return widened(function(*widened(args), **{key: widened(value) for key, value in (kwargs or {}).items()}))

    return InFloat64
