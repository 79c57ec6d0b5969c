"""Calls modules of PyTorch without leaving a trace in them."""

from __future__ import annotations

import contextlib
import sys
from collections.abc import Iterator
from typing import Any

OUTSIDE = "kelvin_outside"  # the submodule under which an export of kelvin.Chains has what the user's module uses and does not own


def unwrapped(model: Any) -> Any:
    """The module inside of torch.compile, DataParallel and DistributedDataParallel. A run's weights have its names."""
    import torch

    compiled = getattr(sys.modules.get("torch._dynamo.eval_frame"), "OptimizedModule", ())
    while isinstance(model, (compiled, torch.nn.DataParallel, torch.nn.parallel.DistributedDataParallel)):
        model = model._orig_mod if isinstance(model, compiled) else model.module
    return model


def tensor_slots(model: Any) -> dict[str, tuple[dict[str, Any], str]]:
    """For each parameter, buffer and tensor attribute of a module, by its name, the dict that holds it and its key there."""
    import torch

    return {
        f"{prefix}.{key}" if prefix else key: (holder, key)
        for prefix, module in model.named_modules(remove_duplicate=False)
        for holder in (module._parameters, module._buffers, vars(module))
        for key, value in holder.items()
        if isinstance(value, torch.Tensor) and value.layout == torch.strided
    }


def tensors_of(model: Any) -> dict[str, Any]:
    """The parameters, buffers and tensor attributes of a module, by their names."""
    return {name: holder[key] for name, (holder, key) in tensor_slots(model).items()}


def group_names(model: Any) -> dict[str, list[str]]:
    """For each name of `tensors_of`, all names of its tensor. A tied weight has several, and an export uses one of them."""
    tensors = tensors_of(model)
    groups: dict[int, list[str]] = {}
    for name, tensor in tensors.items():
        groups.setdefault(id(tensor), []).append(name)
    return {name: groups[id(tensor)] for name, tensor in tensors.items()}


@contextlib.contextmanager
def _same_attributes(model: Any) -> Iterator[None]:
    """A context after which the attributes of a module and of its parts, and the items of their lists, sets and dicts, are the objects
    that they were."""
    attributes = [vars(module) for module in model.modules()]
    containers = attributes + [value for of in attributes for value in of.values() if isinstance(value, (list, set, dict))]
    contents = [dict(container) if isinstance(container, dict) else list(container) for container in containers]

    def identities(items: Any) -> list[int]:
        return list(map(id, [*items, *items.values()] if isinstance(items, dict) else items))

    try:
        yield
    finally:
        for container, content in zip(containers, contents):
            if identities(container) != identities(content):
                container.clear()
                (container.extend if isinstance(container, list) else container.update)(content)


@contextlib.contextmanager
def preserved(model: Any) -> Iterator[Any]:
    """A context after which a module is as it was: its attributes and modes, and the values, types and devices of its tensors.

    A deep copy would not do, since hooks and loss terms may refer to the module itself, and some modules cannot be copied."""
    import torch

    tensors = tensors_of(model)
    for name, tensor in tensors.items():
        if torch.nn.parameter.is_lazy(tensor):
            raise ValueError(f"model: {name} has no values yet, since its layer is lazy: call the module once with a batch of rows")
    distinct = {id(tensor): tensor for tensor in tensors.values()}.values()
    saved = [(tensor, tensor.data, tensor.data.clone(), tensor.requires_grad) for tensor in distinct]
    try:
        with _same_attributes(model):
            yield model
    finally:
        for tensor, data, values, requires_grad in saved:
            with torch.inference_mode(tensor.is_inference()):
                if not torch.equal(data, values):
                    data.copy_(values)
                tensor.data = data
                if tensor.is_leaf:
                    tensor.requires_grad_(requires_grad)


def has_other_floats(model: Any) -> bool:
    """Reports whether a module has tensors in float64 or in half precision."""
    import torch

    return any(tensor.is_floating_point() and tensor.dtype != torch.float32 for tensor in tensors_of(model).values())


@contextlib.contextmanager
def borrowed(model: Any, float32: bool = False) -> Iterator[Any]:
    """Yields the module inside of a model's wrappers for calls that leave no trace, see `preserved`. It is on the CPU, is not compiled,
    has gradients switched on, and with float32 is cast to that type."""
    import torch

    with contextlib.ExitStack() as stack:
        model = stack.enter_context(preserved(unwrapped(model)))
        stack.enter_context(torch.inference_mode(False))
        stack.enter_context(torch.enable_grad())
        if "torch._dynamo" in sys.modules and hasattr(torch.compiler, "set_stance"):  # without the import, nothing is compiled
            stack.enter_context(torch.compiler.set_stance("force_eager"))
        if float32:
            stack.callback(torch.set_default_dtype, torch.get_default_dtype())
            torch.set_default_dtype(torch.float32)
        for tensor in tensors_of(model).values():
            dtype = torch.float32 if float32 and tensor.is_floating_point() else tensor.dtype
            if tensor.dtype != dtype or tensor.device.type != "cpu":
                tensor.data = tensor.data.to("cpu", dtype)
        yield model


@contextlib.contextmanager
def in_eval_mode(model: Any) -> Iterator[Any]:
    """A context in which a module is in eval mode. Afterwards each of its parts has the mode that it had."""
    modes = [(module, module.training) for module in model.modules()]
    try:
        yield model.eval()
    finally:
        for module, training in modes:
            module.training = training
