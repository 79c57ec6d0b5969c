"""Loss terms that are written in PyTorch or JAX: exports them as graphs over the parameters of the model."""

from __future__ import annotations

import contextlib
import dataclasses
import inspect
import io
import logging
import os
import re
import tempfile
import warnings
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import numpy as np

from . import _data, _models, _program

_OPTIONAL_INPUTS = ("labels", "negatives")
_MODELS = "a module of PyTorch, Flax NNX or Equinox, or (f, params) of JAX"
_PREFIX = "model."  # of the parameters in a term of PyTorch, which is a module around the model
_EXAMPLE_ROWS = 2  # the exporter treats a batch of one as a constant


@dataclasses.dataclass(frozen=True)
class Term:
    """A term in Python, with its item of loss.terms, whose path is that of the export."""

    function: Callable[..., Any]
    item: dict[str, Any]

    @property
    def inputs(self) -> tuple[str, ...]:
        """Which of labels and negatives it takes."""
        return _inputs_of(self.function)


def export_term(
    model: Any,
    term: Callable[..., Any],
    example: Any,
    path: str | os.PathLike[str],
    *,
    model_path: str | os.PathLike[str] | None = None,
) -> None:
    """Writes a loss term to a file for loss.terms of an experiment. `kelvin.train` does this itself.

    model: a module of PyTorch, Flax NNX or Equinox, or (f, params) of JAX.
    term: term(model, x), which returns one number. It gets the module, or params, and a batch of rows as the model gets them. If it has
        arguments named labels or negatives, it also gets the classes of these rows, [batch], and as many samples of the model.
    example: at least two states, with the shape and the type for which the model was exported.
    model_path: the ONNX file of a PyTorch model. Its export leaves out the parameters that forward does not use, such as a second head;
        those that the term uses are added to it, so that they are trained.
    """
    names = _inputs_of(term)
    states = np.ascontiguousarray(_data.array(example)[:_EXAMPLE_ROWS])
    examples = {"labels": np.zeros(len(states), "int64"), "negatives": states.copy()}
    inputs = (states, *(examples[name] for name in names))

    def call(of: Any, x: Any, *more: Any) -> Any:
        value = term(of, x, **dict(zip(names, more)))
        if not hasattr(value, "shape") or tuple(value.shape) not in ((), (1,)):
            found = "an array with several numbers" if hasattr(value, "shape") else type(value).__name__
            raise TypeError(
                f"the loss term {_name_of(term)} returns {found}: want one number that is computed from the model, such as a mean"
            )
        return value

    if _models.is_torch_module(model):
        _export_torch(model, call, names, inputs, os.fspath(path))
        if model_path is not None:
            _add_parameters(os.fspath(path), os.fspath(model_path))
    elif _models.is_jax(model) or _models._helper().is_jax_module(model):
        _export_jax(model, call, names, inputs, os.fspath(path))
    else:
        raise TypeError(f"model: a {type(model).__name__} has no parameters for the loss term {_name_of(term)}: want {_MODELS}")


def _name_of(term: Any) -> str:
    """The name of a function, also behind functools.partial, or that of a callable object's class."""
    function = getattr(term, "func", term)
    return re.sub(r"[^A-Za-z0-9_]", "", getattr(function, "__name__", type(function).__name__)) or "loss"


def _inputs_of(term: Any) -> tuple[str, ...]:
    """Which of the optional inputs a term takes, by the names of its arguments."""
    signature = inspect.signature(term)
    names = tuple(name for name in _OPTIONAL_INPUTS if name in signature.parameters)
    try:
        signature.bind(None, None, **dict.fromkeys(names))
    except TypeError:
        raise TypeError(
            f"the loss term {_name_of(term)} takes ({', '.join(signature.parameters)}): "
            "want the model and x, and then labels, negatives, both or none, under these names"
        ) from None
    return names


def first_argument(model: Any) -> Any:
    """What a term gets of a module of PyTorch: the module inside of its wrappers. A term for DataParallel finds it as `.module` too."""
    import torch

    inner = _models.unwrapped(model)
    if inner is model or _models.unwrapped(getattr(model, "module", None)) is not inner:
        return inner

    class Parallel(torch.nn.Module):
        def forward(self, *args: Any, **kwargs: Any) -> Any:
            return inner(*args, **kwargs)

    parallel = Parallel().eval()
    parallel.module = inner
    return parallel


def _export_torch(model: Any, call: Callable[..., Any], names: tuple[str, ...], inputs: tuple[np.ndarray, ...], path: str) -> None:
    import torch

    argument = first_argument(model)
    forwards = {  # the inputs of the file get the names of these arguments
        (): lambda self, x: call(argument, x),
        ("labels",): lambda self, x, labels: call(argument, x, labels),
        ("negatives",): lambda self, x, negatives: call(argument, x, negatives),
        ("labels", "negatives"): lambda self, x, labels, negatives: call(argument, x, labels, negatives),
    }
    module = type("Term", (torch.nn.Module,), {"forward": forwards[names]})()
    module.model = _models.unwrapped(model)
    with contextlib.ExitStack() as stack:
        stack.enter_context(warnings.catch_warnings())
        warnings.filterwarnings("ignore", "# The axis name")  # all inputs have the same batch on purpose
        stack.enter_context(contextlib.redirect_stdout(io.StringIO()))  # the exporter prints its steps
        stack.callback(logging.disable, logging.root.manager.disable)
        logging.disable(logging.WARNING)
        _models._helper().export(module, tuple(map(torch.tensor, inputs)), path, rowwise=False)


def _add_parameters(term_path: str, model_path: str) -> None:
    """Copies the named arrays of a term's file that the model's file lacks into that one, with their roles, and with the marks of
    the spectral norms that only the term uses."""
    import onnx

    term, model = onnx.load(term_path).graph, onnx.load(model_path)
    arrays = {array.name: array for array in term.initializer}
    known = {_PREFIX + array.name for array in model.graph.initializer}
    missing = [info for info in term.value_info if info.name in arrays and info.name.startswith(_PREFIX) and info.name not in known]
    for info in missing:
        array = arrays[info.name]
        array.name = info.name = info.name.removeprefix(_PREFIX)
        model.graph.initializer.append(array)
        model.graph.value_info.append(info)
    helper = _models._helper()
    followed = helper.power_iterations_of(model.graph)
    for of_term in helper.power_iterations_of(term):
        iteration = helper.PowerIteration(*(part.removeprefix(_PREFIX) if isinstance(part, str) else part for part in of_term))
        if iteration not in followed:
            model.graph.node.append(onnx.helper.make_node("Identity", [model.graph.input[0].name], [iteration.mark]))
    if missing:
        onnx.save(model, model_path)


def _export_jax(model: Any, call: Callable[..., Any], names: tuple[str, ...], inputs: tuple[np.ndarray, ...], path: str) -> None:
    merge, params = split(model)

    def f(params: Any, x: Any, *more: Any) -> Any:
        return call(merge(params), x, *more)

    inputs = tuple(a.astype("int32") if a.dtype == np.int64 else a for a in inputs)
    with tempfile.TemporaryDirectory() as folder:  # the weights are those of the model's file
        exported = os.path.join(folder, "term.mlir")
        _models._helper().export_jax(f, params, inputs, exported, os.path.join(folder, "first.safetensors"))
        with open(exported, encoding="utf-8") as file:
            text = file.read()
    for i, name in enumerate(names):  # JAX names the inputs after the arguments of f
        text = text.replace(f'loc("more[{i}]")', f'loc("{name}")')
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)


def split(model: Any) -> tuple[Callable[[Any], Any], Any]:
    """The params of a JAX model as its own export has them, and a function that makes the first argument of a term from them."""
    if _models.is_jax(model):
        return (lambda params: params), model[1]
    params = _models._helper().split_module(model)[1]
    if params is model:
        import equinox

        return equinox.nn.inference_mode, params
    from flax import nnx

    clone = nnx.clone(model)
    clone.eval()
    graph = nnx.graphdef(clone)
    return (lambda state: nnx.merge(graph, state)), params


def section(loss: Any, built_in: bool) -> dict[str, Any]:
    """The argument loss of `kelvin.train` as a section: a function is a term of the default loss. Paths become absolute, since the
    experiment is written into another folder. built_in says that the network is not the user's."""
    keys = {"terms": [loss]} if callable(loss) else dict(loss)
    if "terms" in keys:
        keys["terms"] = _listed(keys["terms"])
        if built_in and any(callable(item["path"]) for item in keys["terms"]):
            raise TypeError(f"loss: a term in Python computes with the parameters of your own network, and there is none: pass {_MODELS}")
    coupling = keys.get("coupling")
    if isinstance(coupling, Mapping) and "teacher" in coupling:
        teacher: Any = coupling["teacher"]
        keys["coupling"] = {**coupling, "teacher": os.path.abspath(teacher.folder if hasattr(teacher, "folder") else teacher)}
    return keys


def _listed(terms: Any) -> list[dict[str, Any]]:
    """Terms as items of loss.terms, with a function as the path of those that are not exported yet."""
    if callable(terms):
        terms = [terms]
    named = terms.items() if isinstance(terms, Mapping) else [(None, term) for term in terms]
    items = []
    for name, term in named:
        item: dict[str, Any]
        if isinstance(term, Mapping) and "path" in term:
            item = {**term, "path": os.path.abspath(term["path"])}
        elif callable(term):
            item = {"name": _name_of(term), "path": term}
        elif isinstance(term, Sequence) and len(term) == 2 and callable(term[0]):
            item = {"name": _name_of(term[0]), "path": term[0], "weight": term[1]}
        else:
            raise TypeError(
                f"loss terms: {term!r}, want a function, a pair (function, weight), or the keys name, path and weight of a file"
            )
        items.append(item if name is None else {**item, "name": name})
    return items


def export_all(loss: dict[str, Any], model: Any, example: Any, model_path: str | None, folder: str) -> list[Term]:
    """Exports the functions among the terms of a section into a folder, puts their paths in their place, and returns them."""
    terms = []
    for i, item in enumerate(loss.get("terms", [])):
        if callable(item["path"]):
            terms.append(Term(item["path"], item))
            item["path"] = os.path.join(folder, f"term-{i}")
            export_term(model, terms[-1].function, example, item["path"], model_path=model_path)
    return terms


def stored_paths(folder: str) -> dict[str, str]:
    """The files of a run's terms, by the names of these; none if the run begins now."""
    try:
        with open(os.path.join(folder, "experiment.yaml"), encoding="utf-8") as file:
            stored = re.findall(r'name: "?(\w+)"?, path: (term-[0-9a-f]+\.\w+)', file.read())
    except FileNotFoundError:
        return {}
    return {name: os.path.abspath(os.path.join(folder, path)) for name, path in stored}


def warn_of_unused_labels() -> None:
    """Says that a module is trained without its labels, and how it can learn from them."""
    _program.warn(
        "labels: no part of the loss reads them, so your network does not learn them (run.class_prob fits a separate classifier); "
        "to train on them, add a term such as `loss=lambda model, x, labels: F.cross_entropy(model.logits(x), labels)`"
    )
