"""Names the construct that has most likely made Kelvin's gradients differ from those of the user's library."""

from __future__ import annotations

import contextlib
import graphlib
import re
from typing import Any

from . import _models
from ._autodiff import Jax, Torch, Weights
from ._step import Batch, Objective

_WRITE_OUT = "do: write it with plain operations and {stop}, as in y + {stop_form}"
_REPORT = "do: use other operations for it, and report a bug"
_MAX_NAMES = 4
_ARRANGEMENTS = {"AccumulateGrad", "T", "Transpose", "Permute", "View", "UnsafeView", "Reshape", "Expand", "Clone", "Squeeze", "Unsqueeze"}


def likely(library: Torch | Jax, objective: Objective, weights: Weights, batch: Batch, parameters: set[str], values: bool) -> str:
    """The likely cause and the way out, for the parameters whose gradients differ. values says whether the objective's values do too."""
    cause = ""
    with contextlib.suppress(Exception):  # the difference is reported without it
        if isinstance(library, Torch):
            cause = _in_torch(library, objective, weights, batch, parameters, values)
        elif not values:
            cause = _in_jax(library, objective, weights, batch)
    if cause:
        return f"the likely cause is {cause}"
    if values:
        return "the likely cause is Python state, a random number, or a branch on the size of the batch; do: remove it, or report a bug"
    return f"the likely cause is a wrong derivative of an operation that follows this parameter; {_REPORT}"


def _in_torch(library: Torch, objective: Objective, weights: Weights, batch: Batch, parameters: set[str], values: bool) -> str:
    import torch

    seen = []
    write_out = _WRITE_OUT.format(stop="detach()", stop_form="(z - y).detach() for the value z with the gradient of y")

    class Watch(torch.overrides.TorchFunctionMode):
        def __torch_function__(self, function: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
            kwargs, name = kwargs or {}, getattr(function, "__name__", "")
            if name == "register_hook":
                seen.append(f"a gradient hook (register_hook), which an export cannot keep; {write_out}")
            if name == "layer_norm" and not values and torch.autograd.forward_ad._current_level >= 0:
                seen.append(
                    "a gradient through the jvp of layer_norm, where PyTorch holds the mean and the variance fixed; "
                    "do: detach() the derivative, or write the norm out"
                )
            if kwargs.get("scale_grad_by_freq"):
                seen.append(f"scale_grad_by_freq of {name}, which the exporter drops; do: switch it off")
            if name == "interpolate" and values and kwargs.get("scale_factor") is not None:
                seen.append("scale_factor of interpolate, which the exporter may round; do: give size instead")
            return function(*args, **kwargs)

    with library.having(weights), _models.in_eval_mode(library.module):
        with Watch():
            root = library.build(objective, batch)[1].grad_fn
        tensors = library.parameters()
    for name in sorted(parameters & tensors.keys()):
        if tensors[name]._backward_hooks:
            seen.append(f"the gradient hook of {name}, which an export cannot keep; {write_out}")
    for name, module in library.module.named_modules():
        if module._backward_hooks or module._backward_pre_hooks:
            seen.append(f"the backward hook of {name or 'the module'}, which an export cannot keep; {write_out}")
    if seen or values or root is None:
        return seen[0] if seen else ""

    inputs = _inputs_of_nodes(root)
    order = list(graphlib.TopologicalSorter(inputs).static_order())  # the parameters first
    below: dict[Any, set[str]] = {}  # the parameters to which a node passes its gradient
    for node in order:
        own = {name for name, tensor in tensors.items() if tensor is getattr(node, "variable", None)} if not inputs[node] else set()
        below[node] = own.union(*(below[other] for other in inputs[node]))
    for node in order:
        if hasattr(node, "_forward_cls") and below[node] & parameters:
            return f"the backward of the autograd.Function {node._forward_cls.__name__}, which Kelvin cannot reproduce; {write_out}"
    if not parameters & below[root]:
        return "a way of stopping the gradient that the export has lost; do: use detach() or torch.no_grad(), and report a bug"
    # The wrong derivative is at the edge of the part of the graph below which all gradients differ.
    wrong = {node for node in order if below[node] and below[node] <= parameters}
    top = next(node for node in reversed(order) if node in wrong)
    chain = [node for node in order if top in inputs[node]][:1] + [top]
    while len(following := inputs[chain[-1]]) > 0 and not any(hasattr(node, "variable") for node in following):
        chain.append(max(following, key=lambda node: len(below[node])))
    names = [
        name for name in dict.fromkeys(re.sub(r"Backward\d*$", "", type(node).__name__) for node in chain) if name not in _ARRANGEMENTS
    ]
    return f"the derivative of one of the operations {', '.join(names[-_MAX_NAMES:])}; {_REPORT}" if names else ""


def _inputs_of_nodes(root: Any) -> dict[Any, list[Any]]:
    """The graph of PyTorch's autograd below a node."""
    inputs: dict[Any, list[Any]] = {}
    pending = [root]
    while pending:
        if (node := pending.pop()) not in inputs:
            inputs[node] = [other for other, _ in node.next_functions if other is not None]
            pending += inputs[node]
    return inputs


def _in_jax(library: Jax, objective: Objective, weights: Weights, batch: Batch) -> str:
    import jax

    text = str(jax.make_jaxpr(lambda *arrays: library.build(objective, *arrays))(weights, batch))
    rules = re.findall(r"(custom_[jv][jv]p)_call\[\s*name=(\S+)", text)
    for kind, name in rules:
        if not any(hasattr(module, name.lstrip("_")) for module in (jax.nn, jax.numpy, jax.scipy.special)):  # Kelvin knows JAX's own
            write_out = _WRITE_OUT.format(
                stop="jax.lax.stop_gradient", stop_form="stop_gradient(z - y) for the value z with the gradient of y"
            )
            return f"the {kind} rule of {name}, which an export drops; {write_out}"
    return ""
