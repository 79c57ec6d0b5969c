"""Writes a module of PyTorch as ONNX."""

from __future__ import annotations

import contextlib
import inspect
import os
import re
import traceback
import warnings
from collections.abc import Callable, Sequence
from typing import Any
from unittest import mock

from .spectral_norms import PowerIteration, SPECTRAL_VERSION, _find_power_iterations, _singular_vectors, _spectral_norms
from .torch_functions import _replaced
from .torch_gradients import _faithful_call, _trial
from .torch_modules import borrowed, group_names, has_other_floats, in_eval_mode, preserved, tensors_of
from .torch_shares import _with_variable_shares
from .torch_tangents import _tangents_by_gradients


def _traced(model: Any, call: Callable[..., Any], example: tuple[Any, ...]) -> Callable[..., Any]:
    """A module's call as plain operations: the exporter can follow neither PyTorch's autograd nor vmap."""
    import torch
    from torch.fx.experimental.proxy_tensor import make_fx

    def weights() -> dict[str, Any]:
        return {**dict(model.named_parameters()), **dict(model.named_buffers())}

    # the exporter treats equal sizes as the same size: that of the batch must be different from all sizes of the model
    taken = {n for a in [*weights().values(), *(x[0] for x in example)] for n in a.shape}
    batch = next(n for n in range(5, 1 << 30) if n not in taken)
    inputs = [x.detach()[torch.arange(batch) % x.shape[0]] for x in example]
    # The trace cannot tell the module's detach() from those of autograd's saved tensors, which must pass gradients. So it gets a copy.
    aten, own = torch.ops.aten, torch.detach
    with contextlib.ExitStack() as stack:
        stack.enter_context(mock.patch.object(model, "_call_impl", call))
        for place in (torch, torch.Tensor):
            stack.enter_context(mock.patch.object(place, "detach", lambda x: torch.detach_copy(own(x))))
        trace = make_fx(lambda w, *x: torch.func.functional_call(model, w, x), tracing_mode="symbolic", _allow_non_fake_inputs=True)
        traced = trace(weights(), *inputs)  # The module may use tensors that it does not own, which become constants.
    targets = {aten.detach.default: aten.alias.default, aten.detach_copy.default: aten.detach.default}
    # The trace may read a size from a tensor that a product has since squeezed in place.
    targets |= {aten.squeeze_.dim: aten.squeeze.dim, aten.squeeze_.dims: aten.squeeze.dims}
    for node in traced.graph.nodes:
        node.target = targets.get(node.target, node.target)
    traced.recompile()
    return lambda *x: traced(weights(), *x)


def _line_that_fixes_the_batch(model: Any, example: tuple[Any, ...]) -> str | None:
    """The line of a module that needs the size of the batch as a Python number, as a loop over the rows does; None if none does."""
    import torch

    places = []

    def watched(own: Any) -> Any:
        def method(self: Any, *args: Any, **kwargs: Any) -> Any:
            size = self.shape[[*args, *kwargs.values(), 0][0]] if isinstance(self, torch.Tensor) else self  # of the axis that is split
            if isinstance(size, torch.SymInt):
                own_files = (__file__, _faithful_call.__code__.co_filename, _replaced.__code__.co_filename)
                libraries = (os.path.dirname(torch.__file__) + os.sep, *own_files)
                frame = [frame for frame in traceback.extract_stack() if not frame.filename.startswith(libraries)][-1]
                places.append(f"{os.path.basename(frame.filename)}:{frame.lineno}: {frame.line}")
            return own(self, *args, **kwargs)

        return method

    with contextlib.ExitStack() as stack, contextlib.suppress(Exception):
        stack.enter_context(preserved(model))
        for cls, name in [(torch.SymInt, "__index__"), (torch.SymInt, "__int__"), (torch.Tensor, "__iter__"), (torch.Tensor, "unbind")]:
            stack.enter_context(mock.patch.object(cls, name, watched(getattr(cls, name))))
        torch.export.export(model, example, dynamic_shapes=_variable_batch(model, example, torch.export.Dim.DYNAMIC), strict=False)
        return None
    return places[0] if places else None


def _variable_batch(model: Any, example: tuple[Any, ...], batch: Any = "batch") -> list[Any]:
    """The argument dynamic_shapes of an export, which has one item for each parameter of forward, also for *args."""
    shapes = [{0: batch}] * len(example)
    kinds = [parameter.kind for parameter in inspect.signature(model.forward).parameters.values()][: len(example)]
    if inspect.Parameter.VAR_POSITIONAL not in kinds:
        return shapes
    named = kinds.index(inspect.Parameter.VAR_POSITIONAL)
    return [*shapes[:named], tuple(shapes[named:])]


def _restore_float64(graph: Any) -> None:
    """The exporter writes a Python float as a constant of float32 that is cast afterwards, so 2459000.36 becomes 2459000.25. This
    takes the exact number from the description of the operation that the constant was made for."""
    import numpy as np
    from onnxscript import ir

    for node in graph:
        if node.op_type != "Constant" or not all(use.op_type in ("Cast", "CastLike") and i == 0 for use, i in node.outputs[0].uses()):
            continue
        ((key, attribute),) = node.attributes.items()
        rounded = attribute.value.numpy() if key == "value" else np.float32(attribute.value) if key == "value_float" else None
        if rounded is None or rounded.dtype != np.float32 or rounded.ndim > 0:
            continue
        arguments = node.metadata_props.get("pkg.torch.onnx.fx_node", "").partition("(args = ")[2]
        for number in map(float, re.findall(r"(?<![\w.])-?\d+(?:\.\d+)?(?:e[-+]\d+)?", arguments)):
            with np.errstate(over="ignore"):
                if np.float32(number) == rounded:
                    node.attributes.clear()
                    node.attributes["value"] = ir.AttrTensor("value", ir.tensor(np.array(number, "float64")))
                    node.outputs[0].type = ir.TensorType(ir.DataType.DOUBLE)
                    break


def export(model: Any, example: Any, path: str = "energy.onnx", *, train: bool = True, rowwise: bool = True) -> None:
    """Writes a module to one file. example is a batch of states, or a tuple: (x, sigma) for noise levels, (x, t) or (x, t, y) for a field.
    The context of a conditional model comes last. The module does not change. If it refuses an example in float32, it is cast to that.

    With train=False, for a module that is only sampled, spectral norms keep their vectors, and only detach() stops a gradient. Otherwise
    the vectors follow the weights, and the gradients are those of PyTorch. rowwise says that the result of a row does not depend on the
    others, as that of an energy must not; a module with a loop over its batch is then exported for one row, and vectorised."""
    import torch
    from onnxscript import ir

    example = example if isinstance(example, tuple) else (example,)
    if example[0].shape[0] < 2:
        raise ValueError("want an example of at least two states: the exporter treats a batch of one as a constant")
    cast = False
    if has_other_floats(model) and not any(x.is_floating_point() and x.dtype != torch.float32 for x in example):
        with borrowed(model) as module, in_eval_mode(module):
            try:
                module(*(x.clone() for x in example))
            except (RuntimeError, ValueError) as error:
                cast = "type" in str(error)  # as in "must have the same dtype", and not in the error of a singular matrix
    with borrowed(model, cast) as module:
        example = tuple(x.detach().cpu().clone() for x in example)
        iterations = _find_power_iterations(module, example) if train else []
        program = _exported(module, example, train, rowwise, iterations)
        names = group_names(module)
        frozen = [
            name for name, tensor in tensors_of(module).items() if isinstance(tensor, torch.nn.Parameter) and not tensor.requires_grad
        ]
    graph = program.model.graph
    if example[0].dtype == torch.float64:
        _restore_float64(graph)
    for name in frozen:  # the exporter may remove frozen parameters: as buffers they stay
        if name in graph.initializers:
            graph.initializers[name].metadata_props["pkg.torch.export.graph_signature.InputSpec.kind"] = "BUFFER"
    for name, array in graph.initializers.items():
        if len(names.get(name, ())) > 1:  # model.frozen may use any of them
            array.metadata_props["kelvin.names"] = "\n".join(names[name])
    for iteration in iterations:
        graph.append(ir.Node("", "Identity", [graph.inputs[0]], outputs=[ir.Value(name=iteration.mark)]))
    program.model.metadata_props["kelvin.exporter"] = "python"  # A file of another exporter must come with model.frozen.
    program.save(path, external_data=False)


def _exported(model: Any, example: tuple[Any, ...], train: bool, rowwise: bool, iterations: Sequence[PowerIteration]) -> Any:
    """The ONNXProgram of a borrowed module; `export` describes the arguments."""
    import torch

    version = 0

    def vectors(matrix: Any, u: Any, v: Any, eps: float) -> tuple[Any, Any]:
        nonlocal version
        version = SPECTRAL_VERSION
        return _singular_vectors(matrix, u, eps) if train else (u, v)

    def program_of(call: Callable[..., Any]) -> Any:
        # optimize=False keeps every parameter under its own name
        with mock.patch.object(model, "_call_impl", call):
            return torch.onnx.export(model, example, dynamo=True, dynamic_shapes=_variable_batch(model, example), optimize=False)

    with contextlib.ExitStack() as stack:
        stack.enter_context(in_eval_mode(model))
        stack.enter_context(mock.patch.object(torch.distributions.Distribution, "_validate_args", False))  # the exporter does not know them
        stack.enter_context(_tangents_by_gradients())
        trial = None
        with contextlib.suppress(Exception):  # a matrix may be singular at the example, which the replacements below do not notice
            trial = _trial(model, example)
        stack.enter_context(torch.backends.opt_einsum.flags(enabled=False))  # the search for the best order would fix the size of the batch
        for change in [*_replaced(), _spectral_norms(vectors), warnings.catch_warnings()]:
            stack.enter_context(change)
        warnings.filterwarnings("ignore", "# The axis name: batch will not be used")  # all inputs share it, as they should
        written, custom, differentiates = trial or _trial(model, example)
        custom = custom if train else set()
        call = _faithful_call(model, train, written, custom, iterations)

        def attempt() -> Any:
            return program_of(_traced(model, call, example) if differentiates or custom else call)

        try:
            program = attempt() if rowwise else _with_variable_shares(attempt)
        except Exception:
            with mock.patch.object(model, "_call_impl", call):
                line = _line_that_fixes_the_batch(model, example) if train else None
            if line is None:
                raise
            program = None
            with contextlib.suppress(Exception):  # the cause below says more than PyTorch's error would
                if rowwise:
                    program = program_of(_traced(model, torch.vmap(lambda *row: call(*(x[None] for x in row))[0]), example))
            if program is None:
                raise ValueError(
                    f"{'model' if rowwise else 'loss term'}: it loops over the rows of its batch, or needs their number in Python "
                    f"({line}), and Kelvin changes that number: use operations on whole tensors, such as torch.arange(x.shape[0])"
                ) from None
    if version:
        program.model.model_version = version
    return program
