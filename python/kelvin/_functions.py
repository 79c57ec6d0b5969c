"""Finds out how an energy is to be called, and evaluates it in this process if it cannot be exported."""

from __future__ import annotations

import contextlib
import dataclasses
import sys
import warnings
from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock

import numpy as np

from . import _black_box, _models, _pools
from ._reference import jax_x64, torch_context

MAX_LOOP_ITERATIONS = 1000

Evaluate = Callable[[np.ndarray], tuple[np.ndarray, np.ndarray]]  # from x [n, dim] to energies [n] and gradients [n, dim]

_JAX_BATCH = 32  # rows of every call, so that JAX compiles once and a row's bits do not depend on the size of a request
_DIFFERENCE_NUMBERS = 1 << 16  # in the states of one call for finite differences
_STEPS = {"float64": (1e-6, 1e-10), "float32": (1e-2, 1e-6)}  # of finite differences: times the scale, plus times |x|
_REPEAT_RTOL = 1e-4
_REPEAT_ATOL = 1e-3  # nats
_SLOPE_STEP, _SLOPE_RTOL = 1e-4, 0.1  # of the check of a function's own gradient


@dataclasses.dataclass
class Function:
    """An energy, with the library whose arrays it takes ("torch", "jax" or "numpy"), and whether it takes one state or a batch."""

    energy: Any
    library: str
    one_state: bool
    gradient: Any = None  # as in _black_box.Plain

    def batched(self) -> Any:
        """A function from a batch of states to their energies."""
        if not self.one_state:
            return self.energy
        if self.library == "numpy":
            return lambda x: np.array([np.asarray(self.energy(state)).reshape(()) for state in x])
        return sys.modules[self.library].vmap(self.energy)


def recognise(energy: Any, example: np.ndarray, gradient: Any = None, numpy_only: bool = False) -> Function:
    """Tries an energy on states [2, ...] in each way to call it. If none works, it raises the most telling of the exceptions.

    gradient is True if the energy returns its own, or the function that does. It then takes arrays of NumPy, as with numpy_only.
    """
    energy = _models.jax_function(energy)
    rows = next(n for n in range(5, 1 << 30) if n not in example.shape)  # so that no other axis passes for that of the batch
    x = np.resize(example, (rows, *example.shape[1:]))
    ways = [Function(energy, library, one) for library in ("jax", "torch", "numpy") if library in sys.modules for one in (False, True)]
    if torch := sys.modules.get("torch"):  # vmap refuses branches on values
        ways.append(Function(lambda x: torch.stack([energy(state) for state in x]), "torch", False))
        ways += [Function(lambda x: energy(torch.tensor(x)), "numpy", one) for one in (False, True)]  # it leaves PyTorch on the way
    if numpy_only or gradient is not None:
        ways = [Function(energy, "numpy", one, gradient) for one in (False, True)]
    errors = []
    for function in ways:
        try:
            with _models.preserved(energy):
                shape = _result_shape(function, x)
        except Exception as error:
            errors.append(error)
            continue
        if shape in ((rows,), (rows, 1)):
            return function
        errors.append(ValueError(f"energy: it returns the shape {shape} for states of {x.shape}, want one number for each state"))
    raise next((error for error in errors if not _is_about_the_call(error)), errors[0])


def _result_shape(function: Function, x: np.ndarray) -> tuple[int, ...]:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        if function.gradient is not None:
            try:
                return _black_box.Plain(function.energy, function.gradient, function.one_state, x.shape[1:])(x.reshape(len(x), -1), True)[
                    0
                ].shape
            except ValueError as error:
                if function.one_state or not str(error).startswith("energy: it returns the shape"):
                    raise
                raise TypeError(str(error)) from None  # it may be a function of one state, whose error is the telling one
        if function.library == "numpy":
            result = function.batched()(x.copy())
            if isinstance(result, tuple) and len(result) == 2:
                raise ValueError("energy: it returns a pair, want one number for each state: give gradient=True if that is its gradient")
            return tuple(np.asarray(result, "float64").shape)
        library = sys.modules[function.library]
        if function.library == "jax":
            return tuple(library.eval_shape(lambda x: function.batched()(x), x).shape)
        with torch_context(float64=True), mock.patch.object(library.Tensor, "__float__", _no_float):
            return tuple(function.batched()(library.tensor(x, requires_grad=True).clone()).size())


def _no_float(tensor: Any) -> float:
    """Replaces float(tensor): the module math takes tensors, and silently drops their gradient."""
    if tensor.requires_grad:
        raise TypeError("energy: it turns a tensor into a float, which has no gradient: use the functions of torch, or only those of NumPy")
    return float(tensor.item())


def _is_about_the_call(error: Exception) -> bool:
    """Reports whether an exception is of the kind that arrays of another library, or of another rank, cause."""
    signs = ("numpy()", "vmap", "data pointer", "is ambiguous", "values to unpack", "one element tensors")
    return isinstance(error, (TypeError, AttributeError, IndexError)) or any(sign in str(error) for sign in signs)


class Evaluator:
    """Evaluates a function, and its gradient if that is asked for: its own, by automatic differentiation, or else by central differences.

    A Metropolis test corrects every move, so an inexact gradient costs time but not accuracy. example has two states; bounds [2, dim] are
    never crossed, and scale [dim] sets the steps of the differences. A function of NumPy runs in the pool, if there is one.
    """

    def __init__(
        self, function: Function, example: np.ndarray, bounds: np.ndarray, scale: np.ndarray, max_loop_iterations: int, pool: Any = None
    ):
        self._shape, self._bounds, self._scale = example.shape[1:], bounds, scale
        self._function = function.batched()
        self._max_loop_iterations = max_loop_iterations
        self._dtype = "float64"
        self.has_loops = False  # while loops of JAX, which are bounded
        self.differences = False
        x = example.reshape(len(example), -1)
        self._energies: Callable[[np.ndarray], np.ndarray] = lambda x: self._evaluate(x)[0]  # unless there is a cheaper way
        if function.library == "jax":
            self._evaluate = self._in_jax()
        elif function.library == "torch":
            self._evaluate = self._in_torch(x)
        else:
            self._evaluate = self._in_numpy(_black_box.Plain(function.energy, function.gradient, function.one_state, self._shape), pool)
        self._check_repeatable(x)
        if function.gradient is not None:
            self._check_gradient(x)

    def __call__(self, x: np.ndarray, with_gradient: bool = True) -> tuple[np.ndarray, np.ndarray]:
        """Energies [n] at x [n, dim], and gradients [n, dim] or [n, 0]. The function gets only states within the bounds; others have NaN."""
        energy, gradient = np.full(len(x), np.nan), np.full((len(x), x.shape[1] * with_gradient), np.nan)
        inside = ((x > self._bounds[0]) & (x < self._bounds[1])).all(1)
        if inside.any():
            try:
                with np.errstate(all="ignore"):
                    if with_gradient:
                        energy[inside], gradient[inside] = self._evaluate(x[inside])
                    else:
                        energy[inside] = self._energies(x[inside])
            except Exception as error:
                if sys.version_info >= (3, 11) and not isinstance(error, _pools.UnknownFunctionError):
                    error.add_note(
                        f"Kelvin called the energy with coordinates from {x[inside].min():.6g} to {x[inside].max():.6g}: "
                        "return inf outside of its support, or give bounds."
                    )
                raise
        return energy, gradient

    def _check_repeatable(self, x: np.ndarray) -> None:
        """Raises a ValueError unless two states have the same energies in another call with other neighbours."""
        first, again = self(x, False)[0], self(x[[1, 1, 1, 0]], False)[0][[3, 0]]
        if not np.allclose(first, again, _REPEAT_RTOL, _REPEAT_ATOL, equal_nan=True):
            raise ValueError(
                f"energy: it returns {first} and then {again} for the same two states: "
                "remove random numbers and operations across the batch, and call eval() of a module"
            )

    def _check_gradient(self, x: np.ndarray) -> None:
        """Refuses a function whose own gradient is not that of its energy at both of two states. The search for modes relies on it."""
        step = _SLOPE_STEP * self._scale * np.random.default_rng(0).normal(size=x.shape)
        (above, slope_above), (below, slope_below) = self(x + step), self(x - step)
        rise, promised = above - below, ((slope_above + slope_below) * step).sum(1)
        if (np.abs(rise - promised) > _SLOPE_RTOL * np.maximum(np.abs(rise), np.abs(promised))).all():
            raise ValueError(
                f"gradient: near {x[0].tolist()} it promises that the energy rises by {promised[0]:.3g}, and it rises by {rise[0]:.3g}: "
                "return the gradient of the energy, which is minus that of the log density, or sample the energy alone with gradient=False"
            )

    def _in_numpy(self, function: _black_box.Plain, pool: Any) -> Evaluate:
        call = function if pool is None else _black_box.in_pool(function, pool)

        def energies(x: np.ndarray) -> np.ndarray:
            energy = call(x, False)[0]
            if energy.dtype == "float32":
                self._dtype = "float32"
            return energy

        self._energies = energies
        return self._by_differences(energies) if function.gradient is None else lambda x: call(x, True)

    def _in_torch(self, example: np.ndarray) -> Evaluate:
        import torch

        def with_gradient(x: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
            with torch_context(float64=True):
                states = torch.tensor(x, requires_grad=True)
                energy = self._function(states.reshape(-1, *self._shape).clone()).reshape(len(x))
                gradient = torch.autograd.grad(energy.sum(), states)[0] if energy.requires_grad else torch.zeros_like(states)
            return energy.detach().numpy(), gradient.numpy()

        def energies(x: np.ndarray) -> Any:
            with torch_context(float64=True):
                return self._function(torch.tensor(x).reshape(-1, *self._shape)).detach().reshape(len(x)).numpy()

        self._energies = energies
        with contextlib.suppress(RuntimeError):  # an operation has no derivative
            if with_gradient(example)[1].any():
                return with_gradient
        return self._by_differences(energies)

    def _in_jax(self) -> Evaluate:
        import jax

        def energies(x: Any) -> Any:
            return self._function(x.reshape(-1, *self._shape)).reshape(len(x))

        def reverse(x: Any) -> Any:
            energy, back = jax.vjp(energies, x)
            return jax.numpy.column_stack([energy, back(jax.numpy.ones_like(energy))[0]])

        def forward(x: Any) -> Any:  # while loops have no reverse mode
            return jax.numpy.column_stack([energies(x), jax.jacfwd(lambda shift: energies(x + shift))(jax.numpy.zeros_like(x[0]))])

        def compiled(function: Any, rows: int = _JAX_BATCH) -> Callable[[np.ndarray], np.ndarray]:
            with jax_x64(self._dtype == "float64"), jax.default_matmul_precision("highest"), self._bounded_loops():
                program = jax.jit(function).lower(batch[:rows].astype(self._dtype)).compile()

            def at(x: np.ndarray) -> np.ndarray:
                padded = np.concatenate([x, x[[-1] * (-len(x) % rows)]], dtype=self._dtype)
                with jax_x64(self._dtype == "float64"):
                    return np.concatenate([np.asarray(program(part)) for part in padded.reshape(-1, rows, x.shape[1])])[: len(x)]

            return at

        batch = np.zeros((_JAX_BATCH, len(self._scale)))
        try:
            with jax_x64(), warnings.catch_warnings():
                warnings.simplefilter("ignore")
                traced = jax.make_jaxpr(energies)(batch)
            if not jax.config.jax_enable_x64 and "callback" in str(traced):  # it may run in a thread that does not have our setting
                self._dtype = "float32"
        except TypeError:  # for example, the state of a loop is written in float32
            self._dtype = "float32"
        for mode in (reverse, forward):
            try:
                both = compiled(mode)
            except (TypeError, ValueError, NotImplementedError):
                continue

            def evaluate(x: np.ndarray, both: Any = both) -> tuple[np.ndarray, np.ndarray]:
                values = both(x)
                return values[:, 0], values[:, 1:]

            return evaluate
        self._energies = compiled(energies, rows=1)  # padding would call a black box more often than Kelvin counts
        return self._by_differences(self._energies)

    @contextlib.contextmanager
    def _bounded_loops(self) -> Iterator[None]:
        """Within it, while loops of JAX give NaN if they are too long. The search for modes tries values at which the solver of an ODE
        would never end, and compiled code cannot be interrupted."""
        import jax
        import jax.numpy as jnp

        unbounded = jax.lax.while_loop

        def while_loop(cond_fun: Any, body_fun: Any, init_val: Any) -> Any:
            self.has_loops = True
            limit = self._max_loop_iterations
            count, state = unbounded(lambda s: cond_fun(s[1]) & (s[0] <= limit), lambda s: (s[0] + 1, body_fun(s[1])), (0, init_val))
            return jax.tree.map(lambda a: jnp.where(count > limit, jnp.nan, a) if jnp.issubdtype(a.dtype, jnp.inexact) else a, state)

        jax.clear_caches()  # traces of the user's functions have the other kind of loop, before and after
        try:
            with mock.patch.object(jax.lax, "while_loop", while_loop):
                yield
        finally:
            jax.clear_caches()

    def _by_differences(self, energies: Callable[[np.ndarray], np.ndarray]) -> Evaluate:
        self.differences = True
        dim = len(self._scale)
        axes = np.arange(dim)
        rows_per_call = max(1, _DIFFERENCE_NUMBERS // (2 * dim * dim))

        def evaluate(x: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
            energy = np.asarray(energies(x.copy()), "float64")
            of_scale, of_value = _STEPS[self._dtype]
            room = np.minimum(x - self._bounds[0], self._bounds[1] - x)
            step = np.minimum(of_scale * np.minimum(self._scale, room) + of_value * np.abs(x), room / 4)
            gradient = np.zeros(x.shape)
            inside = np.flatnonzero(np.isfinite(energy))
            for first in range(0, len(inside), rows_per_call):
                rows = inside[first : first + rows_per_call]
                ends = np.stack([x[rows] - step[rows], x[rows] + step[rows]])
                points = np.tile(x[rows, None], (2, 1, dim, 1))
                points[:, :, axes, axes] = ends
                values = np.asarray(energies(points.reshape(-1, dim)), "float64").reshape(ends.shape)
                usable = np.isfinite(values)  # beside a wall the difference is one-sided
                values, ends = np.where(usable, values, energy[rows, None]), np.where(usable, ends, x[rows])
                gradient[rows] = np.where(ends[1] > ends[0], (values[1] - values[0]) / (ends[1] - ends[0]), 0)
            return energy, gradient

        return evaluate
