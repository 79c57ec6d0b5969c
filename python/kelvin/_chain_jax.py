"""Makes a function of JAX look like a pair (f, params), whose params are the arrays in the variables that the function reads."""

from __future__ import annotations

import contextlib
import re
import sys
from collections.abc import Callable, Sequence
from typing import Any

import jax
import numpy as np

from . import _chain_variables, _models
from ._chain_calls import Call, ContextForm, first_line
from ._exporter import jax_modules

_ANCHOR = "anchor"  # the only weight of a function without arrays, since the program wants at least one


class Closure:
    """A function of the states, and perhaps of their contexts. Its weights are the floats of some kinds of arrays in its variables."""

    def __init__(self, function: Any, kinds: tuple[type, ...]):
        self._function, self._kinds = _chain_variables.opened(function), kinds
        self._variables = [v for v in _chain_variables.read_by(self._function, self._has_weights) if self._has_weights(v.value)]
        self._names: list[dict[int, str]] = []  # for each variable, of the weights by their positions among its leaves
        for number, variable in enumerate(self._variables):
            leaves = enumerate(jax.tree.leaves_with_path(variable.value))
            paths = {i: f"{number}.{variable.name}{jax.tree_util.keystr(key)}" for i, (key, leaf) in leaves if self._is_weight(leaf)}
            self._names.append({i: re.sub(r"\W+", ".", f"{path}.{i}", flags=re.ASCII) for i, path in paths.items()})

    def _is_weight(self, leaf: Any) -> bool:
        return isinstance(leaf, self._kinds) and bool(jax.numpy.issubdtype(getattr(leaf, "dtype"), jax.numpy.floating))

    def _has_weights(self, value: Any) -> bool:
        with contextlib.suppress(TypeError, ValueError):  # the keys of a dict may have no order
            return any(map(self._is_weight, jax.tree.leaves(value)))
        return False

    def modules(self) -> list[Any]:
        """The modules of Flax NNX and Equinox among the variables."""
        nodes = jax.tree.leaves([variable.value for variable in self._variables], is_leaf=jax_modules.is_jax_module)
        return list(filter(jax_modules.is_jax_module, nodes))

    def params(self) -> dict[str, Any]:
        """The present weights."""
        params = {}
        for variable, names in zip(self._variables, self._names):
            leaves = jax.tree.leaves(variable.value)
            params.update({name: leaves[i] for i, name in names.items() if i < len(leaves)})
        return params or {_ANCHOR: np.zeros((), "float32")}

    def pair(self) -> tuple[Callable[..., Any], dict[str, Any]]:
        """f(params, x) and the present params. During a call of f, the variables have these, and their modules are in eval mode."""

        def f(params: Any, x: Any, *more: Any) -> Any:
            with contextlib.ExitStack() as stack:
                for variable, names in zip(self._variables, self._names):
                    leaves, structure = jax.tree.flatten(variable.value)
                    value = structure.unflatten([params[names[i]] if i in names else leaf for i, leaf in enumerate(leaves)])
                    stack.callback(variable.holder.__setitem__, variable.name, variable.value)
                    variable.holder[variable.name] = jax.tree.map(in_eval_mode, value, is_leaf=jax_modules.is_jax_module)
                energies = self._function(x, *more)
            return energies + params[_ANCHOR] if _ANCHOR in params else energies

        return f, self.params()


def closure_of(function: Any, calls: Sequence[Call]) -> Closure | str:
    """The closure with the most weights for which a call works, or else why none does. An array is no weight if the function needs its
    values, as NumPy does."""
    fault = ""
    for kinds in ((jax.Array, np.ndarray), (jax.Array,), ()):
        closure = Closure(function, kinds)
        if not isinstance(form := context_form(closure.pair(), calls), str):
            return closure
        fault = form
    return fault


def context_form(model: Any, calls: Sequence[Call]) -> ContextForm | str:
    """The form in which a pair or a module takes contexts, or why no call works."""
    faults = []
    for call in calls:
        arrays = [array for array in (call.states, call.contexts) if array is not None]
        try:
            fault = call.fault(jax.eval_shape(_models.jax_function(taking(model, call.form)), *arrays))
        except Exception as error:
            fault = first_line(error)
        if not fault:
            return call.form
        faults.append(fault)
    return "; ".join(dict.fromkeys(faults))


def taking(model: Any, form: ContextForm) -> Any:
    """A pair or a module that takes contexts as the program has them, from one that takes them in a form."""
    if form == ContextForm():
        return model
    own, weights = model if _models.is_jax(model) else jax_modules.split_module(model)

    def f(params: Any, x: Any, *more: Any) -> Any:
        return own(params, x, *map(form.of, more))

    return f, weights


def in_eval_mode(node: Any) -> Any:
    """A copy of a module without dropout and batch statistics; anything else as it is."""
    if jax_modules._is(node, "flax.nnx", "Module"):
        node = sys.modules["flax.nnx"].clone(node)
        node.eval()
    return sys.modules["equinox"].nn.inference_mode(node) if jax_modules._is(node, "equinox", "Module") else node


def uses_batch_statistics(module: Any) -> bool:
    """Reports whether a module of Flax NNX has a batch norm in training mode."""
    if not jax_modules._is(module, "flax.nnx", "Module"):
        return False
    nnx = sys.modules["flax.nnx"]
    return any(isinstance(layer, nnx.BatchNorm) and not layer.use_running_average for _, layer in nnx.iter_graph(module))
