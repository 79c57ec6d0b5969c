"""Loss terms that are written in PyTorch or JAX: exports them as graphs over the parameters of the model."""

from __future__ import annotations

import contextlib
import dataclasses
import inspect
import io
import logging
import os
import re
import warnings
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import numpy as np

from . import _data, _findings, _folders, _models, _term_random
from ._exporter import jax_export, jax_modules, spectral_norms, torch_export

GENERATOR = "model.generator"  # its name among the terms, which no other can have
_KEY = "key"  # the argument from which a term of JAX draws random numbers
MODELS = "a module of PyTorch, Flax NNX or Equinox, or (f, params) of JAX"
_PREFIX = "model."  # of the parameters in a term of PyTorch, which is a module around the model
_EXAMPLE_ROWS = 2  # the exporter treats a batch of one as a constant


@dataclasses.dataclass(frozen=True)
class Term:
    """A term in Python, with its item of loss.terms, whose path is that of the export."""

    function: Callable[..., Any]
    item: dict[str, Any]
    is_torch: bool
    arguments: dict[str, str]  # the names of its optional arguments, by what they get
    random: _term_random.Plan = _term_random.Plan()
    is_generator: bool = False  # it gets noise as x and returns rows, and its item is not one of the loss

    @property
    def inputs(self) -> tuple[str, ...]:
        """The inputs of its export after x."""
        return (*(name for name in self.arguments if name != _KEY), *self.random.inputs)

    def call(self, model: Any, x: Any, inputs: Mapping[str, Any], take: _term_random.Take | None = None) -> Any:
        """Its value for arrays under the names of its inputs. take replaces the random ones."""
        given = {argument: _term_random.Key() if name == _KEY else inputs[name] for name, argument in self.arguments.items()}
        drawing = _term_random.in_torch if self.is_torch else _term_random.in_jax
        draws = take or self.random.draws or _KEY in self.arguments
        with drawing(take or self.random.taking(inputs)) if draws else contextlib.nullcontext():
            value = self.function(model, x, **given)
        if self.is_generator:
            if tuple(getattr(value, "shape", ())) != tuple(x.shape):
                found = f"rows of {list(value.shape[1:])}" if hasattr(value, "shape") else type(value).__name__
                raise TypeError(
                    f"model.generator: {_name_of(self.function)} returns {found}: want one row of {list(x.shape[1:])} for each of its input"
                )
        elif not hasattr(value, "shape") or tuple(value.shape) not in ((), (1,)):
            found = "an array with several numbers" if hasattr(value, "shape") else type(value).__name__
            raise TypeError(
                f"the loss term {_name_of(self.function)} returns {found}: want one number that is computed from the model, such as a mean"
            )
        return value


def export_term(
    model: Any,
    term: Callable[..., Any],
    example: Any,
    path: str | os.PathLike[str],
    *,
    model_path: str | os.PathLike[str] | None = None,
    context: Any = None,
) -> None:
    """Writes a loss term to a file for loss.terms of an experiment. `kelvin.train` does this itself.

    model: a module of PyTorch, Flax NNX or Equinox, or (f, params) of JAX.
    term: term(model, x), which returns one number. It gets the module, or params, and a batch of rows as the model gets them. If it has
        arguments named labels, negatives, context or source, it also gets the classes of these rows, [batch], as many samples of the
        model, the contexts of the rows, and as many random rows of loss.source. It may draw random numbers, which are new at every step:
        with torch.randn, rand, randint and their _like forms, normal and bernoulli; in JAX from an argument named key, with
        jax.random.normal, uniform, bernoulli, randint, rademacher, split and fold_in.
    example: at least two states, with the shape and the type for which the model was exported.
    model_path: the ONNX file of a PyTorch model. Its export leaves out the parameters that forward does not use, such as a second head;
        those that the term uses are added to it, so that they are trained.
    context: the contexts of the example, for a conditional model.
    """
    _export(model, term, {}, example, context, os.fspath(path), None if model_path is None else os.fspath(model_path))


def _export(
    model: Any,
    function: Callable[..., Any],
    item: dict[str, Any],
    example: Any,
    context: Any,
    path: str,
    model_path: str | None,
    is_generator: bool = False,
) -> Term:
    is_torch = _models.is_torch_module(model)
    if not (is_torch or _models.is_jax(model) or jax_modules.is_jax_module(model)):
        raise TypeError(f"model: a {type(model).__name__} has no parameters for the loss term {_name_of(function)}: want {MODELS}")
    term = Term(function, item, is_torch, _arguments_of(function, context is not None, is_torch, is_generator), is_generator=is_generator)

    def batch(rows: int, of: Term) -> dict[str, np.ndarray]:
        def repeated(array: Any) -> np.ndarray:
            return np.array(_data.array(array)[np.arange(rows) % _EXAMPLE_ROWS], order="C")

        arrays = {"labels": np.zeros(rows, "int64" if is_torch else "int32"), "negatives": repeated(example), "source": repeated(example)}
        arrays |= {} if context is None else {"context": repeated(context).astype("float32")}
        arrays |= {name: np.full((rows, width), 0.5, "float32") for name, width in of.random.inputs.items()}
        return {"x": repeated(example), **{name: arrays[name] for name in of.inputs}}

    term = dataclasses.replace(term, random=_random_plan(model, term, lambda rows: batch(rows, term)))
    inputs = tuple(batch(_EXAMPLE_ROWS, term).values())

    def call(of: Any, x: Any, *more: Any) -> Any:
        return term.call(of, x, dict(zip(term.inputs, more)))

    (_export_torch if is_torch else _export_jax)(model, call, term.inputs, inputs, path)
    if is_torch and model_path is not None:
        _add_parameters(path, model_path)
    return term


def _random_plan(model: Any, term: Term, batch: Callable[[int], dict[str, np.ndarray]]) -> _term_random.Plan:
    """Finds the random arrays of a term by trial calls with batches of some rows."""
    if term.is_torch:
        import torch

        def in_torch(rows: int, take: _term_random.Take) -> None:
            arrays = {name: torch.tensor(array) for name, array in batch(rows).items()}
            with _models.borrowed(model, True) as module, _models.in_eval_mode(module), torch.random.fork_rng([]):
                term.call(first_argument(model), arrays["x"], arrays, take)

        return _term_random.Plan.of(_name_of(term.function), in_torch, torch.zeros)
    if _KEY not in term.arguments:
        return _term_random.Plan()
    import jax

    merge, params = split(model)

    def in_jax(rows: int, take: _term_random.Take) -> None:
        jax.eval_shape(lambda arrays: term.call(merge(params), arrays["x"], arrays, take), batch(rows))

    return _term_random.Plan.of(_name_of(term.function), in_jax, jax.numpy.zeros)


def _name_of(term: Any) -> str:
    """The name of a function, also behind functools.partial, or that of a callable object's class."""
    function = getattr(term, "func", term)
    return re.sub(r"[^A-Za-z0-9_]", "", getattr(function, "__name__", type(function).__name__)) or "loss"


def _arguments_of(term: Any, conditional: bool, is_torch: bool, is_generator: bool) -> dict[str, str]:
    """The names of a term's optional arguments, by what they get. As in net(y, x), the third may have any name if it is the context."""
    signature = inspect.signature(term)
    offered = ("labels", *["negatives"] * (not is_generator), *["context"] * conditional, *[_KEY] * (not is_torch))
    offered += ("source",) * (not is_generator)
    arguments = {name: name for name in offered if name in signature.parameters}
    third = [*signature.parameters.values()][2:3]
    if (
        conditional
        and "context" not in arguments
        and third
        and third[0].name not in (*offered, _KEY)
        and third[0].default is third[0].empty
    ):
        arguments["context"] = third[0].name
    try:
        signature.bind(None, None, **dict.fromkeys(arguments.values()))
    except TypeError:
        what, second = ("model.generator:", "noise") if is_generator else ("the loss term", "x")
        raise TypeError(
            f"{what} {_name_of(term)} takes ({', '.join(signature.parameters)}): "
            f"want the model and {second}, and then any of {', '.join(offered)}, under these names"
        ) from None
    return arguments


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

    def forward(self: Any, *inputs: Any) -> Any:
        return call(argument, *inputs)

    # The inputs of the file get the names of these arguments.
    parameters = [inspect.Parameter(name, inspect.Parameter.POSITIONAL_OR_KEYWORD) for name in ("self", "x", *names)]
    setattr(forward, "__signature__", inspect.Signature(parameters))
    module = type("Term", (torch.nn.Module,), {"forward": forward})()
    module.model = _models.unwrapped(model)
    with contextlib.ExitStack() as stack:
        stack.enter_context(warnings.catch_warnings())
        warnings.filterwarnings("ignore", "# The axis name")  # all inputs have the same batch on purpose
        stack.enter_context(contextlib.redirect_stdout(io.StringIO()))  # the exporter prints its steps
        stack.callback(logging.disable, logging.root.manager.disable)
        logging.disable(logging.WARNING)
        torch_export.export(module, tuple(map(torch.tensor, inputs)), path, rowwise=False)


def _add_parameters(term_path: str, model_path: str) -> None:
    """Copies the named arrays of a term's file that the model's file lacks into that one, with their roles, and with the marks of
    the spectral norms that only the term uses."""
    import onnx

    file, model = onnx.load(term_path), onnx.load(model_path)
    term, read = file.graph, {name for node in file.graph.node for name in node.input}
    model.model_version = max(model.model_version, file.model_version)
    arrays = {array.name: array for array in term.initializer}
    known = {_PREFIX + array.name for array in model.graph.initializer}
    missing = [info for info in term.value_info if info.name in arrays and info.name.startswith(_PREFIX) and info.name not in known]
    for info in missing:
        array = arrays[info.name]
        if info.name in read and info.name.endswith(("_u", "_v")):  # loading looks at which vectors of a spectral norm a file reads
            model.graph.node.append(onnx.helper.make_node("Identity", [info.name.removeprefix(_PREFIX)], [f"{info.name}.read"]))
        array.name = info.name = info.name.removeprefix(_PREFIX)
        model.graph.initializer.append(array)
        model.graph.value_info.append(info)
    followed = spectral_norms.power_iterations_of(model.graph)
    for of_term in spectral_norms.power_iterations_of(term):
        iteration = spectral_norms.PowerIteration._make(part.removeprefix(_PREFIX) if isinstance(part, str) else part for part in of_term)
        if iteration not in followed:
            model.graph.node.append(onnx.helper.make_node("Identity", [model.graph.input[0].name], [iteration.mark]))
    if missing:
        onnx.save(model, model_path)


def _export_jax(model: Any, call: Callable[..., Any], names: tuple[str, ...], inputs: tuple[np.ndarray, ...], path: str) -> None:
    merge, params = split(model)

    def f(params: Any, x: Any, *more: Any) -> Any:
        return call(merge(params), x, *more)

    inputs = tuple(a.astype("int32") if a.dtype == np.int64 else a for a in inputs)
    with _folders.Temporary() as folder:  # the weights are those of the model's file
        exported = os.path.join(folder, "term.mlir")
        jax_export.export_jax(f, params, inputs, exported, os.path.join(folder, "first.safetensors"))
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
    params = jax_modules.split_module(model)[1]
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
            raise TypeError(f"loss: a term in Python computes with the parameters of your own network, and there is none: pass {MODELS}")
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


def export_all(loss: dict[str, Any], model: Any, example: Any, context: Any, model_path: str | None, folder: str) -> list[Term]:
    """Exports the functions among the terms of a section into a folder, puts their paths in their place, and returns them."""
    terms = []
    for i, item in enumerate(loss.get("terms", [])):
        if callable(item["path"]):
            function, item["path"] = item["path"], os.path.join(folder, f"term-{i}")
            terms.append(_export(model, function, item, example, context, item["path"], model_path))
    if loss.get("kind") == "custom" and any("negatives" in term.inputs for term in terms):
        loss.setdefault("chains", True)
    return terms


def export_generator(keys: dict[str, Any], model: Any, example: Any, model_path: str, folder: str) -> list[Term]:
    """`export_all` for the generator among the keys of the section `model`."""
    function = keys.get("generator")
    if not callable(function):
        keys.update({} if function is None else {"generator": os.path.abspath(function)})
        return []
    path = keys["generator"] = os.path.join(folder, "generator")
    return [_export(model, function, {"name": GENERATOR, "path": path}, example, None, path, model_path, is_generator=True)]


def stored_paths(folder: str) -> dict[str, str]:
    """The files of a run's terms, by the names of these, and of its generator; none if the run begins now."""
    try:
        with open(os.path.join(folder, "experiment.yaml"), encoding="utf-8") as file:
            text = file.read()
    except FileNotFoundError:
        return {}
    stored = re.findall(r'name: "?(\w+)"?, path: (term-[0-9a-f]+\.\w+)', text)
    stored += [(GENERATOR, path) for path in re.findall(r"generator: (generator-[0-9a-f]+\.\w+)", text)]
    return {name: os.path.abspath(os.path.join(folder, path)) for name, path in stored}


def warn_of_unused_labels() -> None:
    """Says that a module is trained without its labels, and how it can learn from them."""
    _findings.warn(
        "unused_labels",
        "labels: no part of the loss reads them, so your network does not learn them (run.class_prob fits a separate classifier); "
        "to train on them, add a term such as `loss=lambda model, x, labels: F.cross_entropy(model.logits(x), labels)`",
    )
