"""Exports models from PyTorch or JAX for Kelvin, and loads the trained weights back. Copy this file; there is nothing to install. It needs
torch, onnx, onnxscript and safetensors for PyTorch, or jax and safetensors for JAX. Kelvin itself needs none of them.
"""
from __future__ import annotations

import builtins
import contextlib
import functools
import glob
import math
import os
import re
import sys
import traceback
import types
import warnings
from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock

# A spectral norm always starts from the vectors in the file, so that the energy depends on the weights alone.
SPECTRAL_SQUARINGS = 10  # of the Gram matrix: 1,024 power iterations
SPECTRAL_VERSION = 1  # the model_version of files with these
SPECTRAL_ROUNDS = 16  # power iterations in files without it


def _singular_vectors(matrix: Any, u: Any, eps: float, version: int = SPECTRAL_VERSION) -> tuple[Any, Any]:
    """The vectors u [out] and v [in] of the largest singular value of a matrix [out, in], by power iteration from u."""
    import torch.nn.functional as F

    if version >= SPECTRAL_VERSION:
        wide = matrix.shape[0] <= matrix.shape[1]
        gram = matrix @ matrix.T if wide else matrix.T @ matrix
        for _ in range(SPECTRAL_SQUARINGS):
            gram = gram / (gram.norm() + eps * eps)
            gram = gram @ gram
        u = gram @ u if wide else matrix @ (gram @ (matrix.T @ u))
    for _ in range(1 if version >= SPECTRAL_VERSION else SPECTRAL_ROUNDS):
        v = F.normalize(matrix.T @ u, dim=0, eps=eps)
        u = F.normalize(matrix @ v, dim=0, eps=eps)
    return u, v


def _spectral_norms(vectors: Callable[[Any, Any, Any, float], tuple[Any, Any]]) -> contextlib.ExitStack:
    """A context in which both spectral norms of PyTorch use vectors(matrix, u, v, eps). As there, the vectors have no gradient."""
    import torch

    def normalised(weight: Any, matrix: Any, u: Any, v: Any, eps: float) -> Any:
        u, v = vectors(matrix.detach(), u, v, eps)
        return weight / (u.detach() @ (matrix @ v.detach()))

    def forward(self: Any, weight: Any) -> Any:  # of torch.nn.utils.parametrizations.spectral_norm
        if weight.ndim == 1:
            return torch.nn.functional.normalize(weight, dim=0, eps=self.eps)
        return normalised(weight, self._reshape_weight_to_matrix(weight), self._u, self._v, self.eps)

    def compute_weight(self: Any, module: Any, do_power_iteration: bool) -> Any:  # of the older torch.nn.utils.spectral_norm
        weight, u, v = (getattr(module, self.name + end) for end in ("_orig", "_u", "_v"))
        return normalised(weight, self.reshape_weight_to_matrix(weight), u, v, self.eps)

    stack = contextlib.ExitStack()
    stack.enter_context(mock.patch.object(torch.nn.utils.parametrizations._SpectralNorm, "forward", forward))
    stack.enter_context(mock.patch.object(torch.nn.utils.spectral_norm.__globals__["SpectralNorm"], "compute_weight", compute_weight))
    return stack


def update_spectral_norms(model: Any, version: int = SPECTRAL_VERSION) -> Any:
    """Sets the vectors of a module's spectral norms to those that Kelvin computes from them, and returns the module."""
    import torch

    def store(matrix: Any, u: Any, v: Any, eps: float) -> tuple[Any, Any]:
        new_u, new_v = _singular_vectors(matrix, u, eps, version)
        return u.copy_(new_u), v.copy_(new_v)

    with torch.no_grad(), _spectral_norms(store):
        for module in list(model.modules()):
            for hook in module._forward_pre_hooks.values():
                if type(hook).__name__ == "SpectralNorm":
                    hook(module, None)
            for name in getattr(module, "parametrizations", {}):
                getattr(module, name)
    return model


def _replaced():
    """Replacements for what the exporter does not know, treats as constant or spoils in the tails: distances, matrices and special
    functions with operations that Kelvin has."""
    import torch

    def operation(name, *inputs, like, **attributes):
        return torch.onnx.ops.symbolic("kelvin::" + name, inputs, attributes, dtype=like.dtype, shape=like.shape, version=1)

    def length(x):  # len() of a tensor would be the constant of the example
        return x.shape[0] if isinstance(x, torch.Tensor) and x.dim() > 0 else own_length(x)

    def distances(a, b, p=2.0, compute_mode=None):
        return (a.unsqueeze(-2) - b.unsqueeze(-3)).norm(p=p, dim=-1)

    def inverse(a):
        return operation("Inverse", a, like=a)

    def cholesky(a, upper=False):
        lower = operation("Cholesky", a, like=a)
        return lower.mT if upper else lower

    def solve(a, b):
        return inverse(a) @ b if b.dim() == a.dim() else (inverse(a) @ b.unsqueeze(-1)).squeeze(-1)

    def solve_triangular(a, b, *, upper, left=True, unitriangular=False):
        inverted = operation("InverseTriangular", a, like=a, upper=int(upper), unit=int(unitriangular))
        return inverted @ b if left else b @ inverted

    def cholesky_solve(b, factor, upper=False):
        lower = factor.mT if upper else factor
        return solve_triangular(lower.mT, solve_triangular(lower, b, upper=False), upper=True)

    def matrix_exp(a):  # the series for a/64, squared six times
        small, power = a / 64, torch.eye(a.shape[-1], dtype=a.dtype)
        for k in range(10, 0, -1):
            power = torch.eye(a.shape[-1], dtype=a.dtype) + small @ power / k
        for _ in range(6):
            power = power @ power
        return power

    def householder_product(a, factors):
        q = torch.eye(*a.shape[-2:], dtype=a.dtype)
        columns = a.tril(-1) + q
        for i in reversed(range(a.shape[-1])):
            v = columns[..., i : i + 1]
            q = q - factors[..., i, None, None] * v @ (v.mT @ q)
        return q

    def slogdet(a):
        return torch.return_types.linalg_slogdet((operation("SignDet", a, like=a[..., 0, 0]), operation("LogDet", a, like=a[..., 0, 0])))

    def logaddexp(a: Any, b: Any) -> Any:  # the exporter takes the logarithm of exponentials, which are 0 if energies are high
        apart = torch.where(a > b, b - a, a - b)
        return torch.where(apart.isnan(), a + b, torch.where(a > b, a, b) + torch.where(apart.isnan(), 0, apart).exp().log1p())

    def logaddexp2(a: Any, b: Any) -> Any:
        return logaddexp(a * math.log(2), b * math.log(2)) / math.log(2)

    def logcumsumexp(input: Any, dim: int) -> Any:  # the exporter subtracts the largest of all numbers, so that early sums underflow
        n, reach = input.shape[dim], 1
        while reach < n:
            sums = logaddexp(input.narrow(dim, reach, n - reach), input.narrow(dim, 0, n - reach))
            input, reach = torch.cat([input.narrow(dim, 0, reach), sums], dim), 2 * reach
        return input

    def log_ndtr(x: Any) -> Any:  # Kelvin computes this formula as one function
        return (torch.erfc(-x / math.sqrt(2)) / 2).log()

    def times_log(log: Any, edge: float) -> Any:  # the exporter's x log y has the slope 0 at x = 0, where log y is right
        def function(input: Any, other: Any) -> Any:
            y = 1.0 * other if isinstance(other, torch.Tensor) else torch.full_like(1.0 * input, other)
            return input * log(torch.where(((y <= edge) | (y == math.inf)) & (input == 0), edge + 1, y))

        return function

    own_length = builtins.len
    found = [(torch.special, "log_ndtr", log_ndtr), (torch, "cdist", distances), (builtins, "len", length), (torch, "matrix_exp", matrix_exp), (torch.linalg, "matrix_exp", matrix_exp),
             (torch.linalg, "householder_product", householder_product)]
    found += [(place, f.__name__, f) for place in (torch, torch.Tensor) for f in (logaddexp, logaddexp2, logcumsumexp)]
    found += [(place, "xlogy", times_log(torch.log, 0.0)) for place in (torch, torch.Tensor, torch.special)]
    found += [(torch.special, "xlog1py", times_log(torch.log1p, -1.0))]
    if hasattr(torch.onnx, "ops"):
        for place in (torch, torch.Tensor, torch.special):
            for name, kind in (("lgamma", "LogGamma"), ("gammaln", "LogGamma"), ("digamma", "Digamma"), ("psi", "Digamma"), ("erfcx", "Erfcx")):
                if hasattr(place, name):
                    found.append((place, name, lambda x, kind=kind: operation(kind, x, like=x)))
        found += [(torch, "cholesky_solve", cholesky_solve)]
        found += [(torch, "inverse", inverse), (torch, "slogdet", slogdet), (torch, "cholesky", cholesky), (torch, "logdet", lambda a: slogdet(a)[1])]
        found += [(torch.linalg, f.__name__, f) for f in (cholesky, solve, solve_triangular, slogdet)] + [(torch.linalg, "inv", inverse)]
    return [mock.patch.object(*f) for f in found]


def _unrolled(model, example):
    """Writes out the gradients that a model takes of itself: the exporter cannot follow PyTorch's autograd."""
    import torch
    from torch.fx.experimental.proxy_tensor import make_fx

    def weights():
        return {**dict(model.named_parameters()), **dict(model.named_buffers())}

    # the exporter treats equal sizes as the same size: that of the batch must be different from all sizes of the model
    taken = {n for a in [*weights().values(), *(x[0] for x in example)] for n in a.shape}
    batch = next(n for n in range(5, 1 << 30) if n not in taken)

    def fresh():
        return [x.detach()[torch.arange(batch) % x.shape[0]] for x in example]

    own, engine = model.forward, "_engine_run_backward" if hasattr(torch.autograd, "_engine_run_backward") else "grad"
    with mock.patch.object(torch.autograd, engine, wraps=getattr(torch.autograd, engine)) as slopes:
        model(*fresh())
    if not slopes.called:
        return contextlib.nullcontext()
    written = make_fx(lambda w, *x: torch.func.functional_call(model, w, x), tracing_mode="symbolic")(weights(), *fresh())

    @functools.wraps(own)
    def forward(*x):
        return written(weights(), *x)

    return mock.patch.object(model, "forward", forward)


def _restore_float64(graph):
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
                    node.attributes["value"] = ir.AttrTensor("value", ir.tensor(np.float64(number)[...]))
                    node.outputs[0].type = ir.TensorType(ir.DataType.DOUBLE)
                    break


@contextlib.contextmanager
def in_eval_mode(model: Any) -> Iterator[Any]:
    """A context in which a module is in eval mode. Afterwards each of its parts has the mode that it had."""
    modes = [(module, module.training) for module in model.modules()]
    try:
        yield model.eval()
    finally:
        for module, training in modes:
            module.training = training


def export(model, example, path="energy.onnx", *, train: bool = True):
    """Writes a module to one file. example is a batch of states, or a tuple: (x, sigma) for noise levels, (x, t) or (x, t, y) for a field.
    The context of a conditional model comes last.

    With train=False, for a module that is only sampled, spectral norms keep their vectors; otherwise these follow the weights."""
    import torch

    version = 0

    def vectors(matrix: Any, u: Any, v: Any, eps: float) -> tuple[Any, Any]:
        nonlocal version
        version = SPECTRAL_VERSION
        return _singular_vectors(matrix, u, eps) if train else (u, v)

    example = example if isinstance(example, tuple) else (example,)
    if example[0].shape[0] < 2:
        raise ValueError("want an example of at least two states: the exporter treats a batch of one as a constant")
    # optimize=False keeps every parameter under its own name; dynamic_shapes keeps the size of the batch variable, which the search for the
    # best order of an einsum would prevent; the exporter does not know the checks of torch.distributions
    with contextlib.ExitStack() as stack:
        for change in [torch.backends.opt_einsum.flags(enabled=False), mock.patch.object(torch.distributions.Distribution, "_validate_args", False), *_replaced()]:
            stack.enter_context(change)
        stack.enter_context(_spectral_norms(vectors))
        stack.enter_context(in_eval_mode(model))
        stack.enter_context(_unrolled(model, example))
        stack.enter_context(warnings.catch_warnings())
        warnings.filterwarnings("ignore", "# The axis name: batch will not be used")  # all inputs share it, as they should
        program = torch.onnx.export(model, example, dynamo=True, dynamic_shapes=[{0: "batch"}] * len(example), optimize=False)
    if version:
        program.model.model_version = version
    if example[0].dtype == torch.float64:
        _restore_float64(program.model.graph)
    for name, parameter in model.named_parameters():  # the exporter may remove frozen parameters: as buffers they stay
        if not parameter.requires_grad and name in program.model.graph.initializers:
            program.model.graph.initializers[name].metadata_props["pkg.torch.export.graph_signature.InputSpec.kind"] = "BUFFER"
    program.save(path, external_data=False)


def load(model, run):
    """Puts the trained weights of a run's folder into a module of the class that was exported, and returns the module. It is the network
    alone, without the base and the scaling of the model: see energy.

    Buffers and frozen parameters, which are not trained, come from the exported file, which a run keeps."""
    import onnx
    import torch
    from safetensors.torch import load_file

    trained, own, weights = load_file(os.path.join(run, "params.safetensors")), model.state_dict(), {}
    version, read = 0, set()
    for path in glob.glob(os.path.join(glob.escape(run), "model-*.onnx")):
        file = onnx.load(path)
        version, read = file.model_version, {name for node in file.graph.node for name in node.input}
        for array in file.graph.initializer:
            if array.name in own and array.name not in trained:
                values = onnx.numpy_helper.to_array(array)
                weights[array.name] = torch.tensor(values if values.dtype.kind in "biuf" else values.astype("float32"))  # bfloat16 is refused
    weights.update(trained)
    missing, unexpected = model.load_state_dict(weights, strict=False)  # what forward does not use is not in the file, and does not change
    if unexpected or len(missing) == len(own):
        raise ValueError(f"{run} is not a run of this module: it has {unexpected}")
    # A file that iterates reads the vector u of a spectral norm, and not its v.
    iterates = any(name.endswith("_u") and name in read and name[:-1] + "v" not in read for name in own)
    return update_spectral_norms(model, version) if iterates else model


def setting(run: str, section: str, key: str) -> str | None:
    """The value of a key in a run's experiment, as text; None if it has none."""
    with open(os.path.join(run, "experiment.yaml"), encoding="utf-8") as file:
        found = re.search(rf"^{section}:.*\n(?: .*\n)*?  {key}: (\S+)", file.read(), re.MULTILINE)
    return found[1] if found else None


def state_kind(run: str) -> str:
    """What the numbers of a run's data are: real, binary or categorical."""
    return setting(run, "data", "states") or ("categorical" if setting(run, "data", "dataset") == "fasta" else "real")


def stored_constants(run: str) -> dict[str, Any]:
    """The arrays of a run's model that are no weights, by their names in model.safetensors."""
    from safetensors import safe_open

    with safe_open(os.path.join(run, "model.safetensors"), "numpy") as file:
        return {name: file.get_tensor(name) for name in file.keys() if name.startswith("kelvin.")}


def target_noise(run: str) -> float | None:
    """The noise level of the target rung as the network gets it: a share of the range of the states. None off the path noise."""
    if setting(run, "tempering", "path") != "noise":
        return None
    low, high = stored_constants(run)["kelvin.fitted"].tolist()
    return float(setting(run, "tempering", "sigma_min")) * (high - low)


def energy_constants(run: str) -> dict[str, Any]:
    """The base and the scaling of a run for with_base, as arrays of float64."""
    import numpy as np

    saved = stored_constants(run)
    if "kelvin.transform" in saved or "kelvin.base.discrete" in saved:
        raise ValueError(f"{run}: it is the default model of tables, whose maps of the columns exist only in Kelvin: use its command energies")
    shift = saved["kelvin.data.shift"]
    rounded = shift.astype("float32").astype("float64")  # with the rest apart, float32 loses nothing of a large shift
    out = {"shift": rounded, "shift_rest": shift - rounded, "scale": saved["kelvin.data.scale"], "temperature": saved["kelvin.temperature"]}
    if "kelvin.base.mean" in saved:
        out.update(mean=saved["kelvin.base.mean"], std=saved["kelvin.base.std"])
    if "kelvin.context.scale" in saved:
        shift = saved["kelvin.context.shift"]
        rounded = shift.astype("float32").astype("float64")
        out.update(context_shift=rounded, context_shift_rest=shift - rounded, context_scale=saved["kelvin.context.scale"])
    if "kelvin.base.network" in saved:
        out.update(_mixture_network_constants(saved["kelvin.base.network"]))
    if "kelvin.base.logs" in saved:
        logs = saved["kelvin.base.logs"]  # log odds of bits, or log probabilities of categories
        out.update(site_logs=logs, site_normaliser=np.array(np.logaddexp(0, logs).sum() if state_kind(run) == "binary" else 0.0))
    if "kelvin.base.weights" in saved:
        out.update(_mixture_constants(saved), whitening_mean=saved["kelvin.whitening.mean"], whitening=saved["kelvin.whitening.matrix"])
    return out


def with_base(xp: Any, constants: dict[str, Any], network: Callable[..., Any], x: Any, context: Any = None) -> Any:
    """E(x) = (f(z) - log q(z)) / temperature [n] of rows x [n, dim] in the units of the data; z is x as the run has scaled it.

    xp is torch or jax.numpy, constants are those of energy_constants as its arrays, and network is f, from [n, dim] to n numbers.
    A conditional run needs contexts [n, numbers], which the network then gets too, as the run has scaled them."""
    c, log_q = constants, 0
    z = seen = (x - c["shift"] - c["shift_rest"]) * c["scale"]
    if "whitening" in c:
        seen = z - c["whitening_mean"]
        seen = seen * c["whitening"] if c["whitening"].ndim == 1 else seen @ c["whitening"].T
        log_q = _log_mixture(xp, c, z)
    if "mean" in c:
        log_q = -(((z - c["mean"]) / c["std"]) ** 2 / 2 + xp.log(c["std"]) + math.log(2 * math.pi) / 2).sum(1)
    if "site_logs" in c:
        log_q = (z * c["site_logs"]).sum(1) - c["site_normaliser"]
    if (context is None) == ("context_scale" in c):
        raise TypeError("context: missing, and the run is conditional" if context is None else "context: the run was trained without one")
    contexts = [] if context is None else [(context - c["context_shift"] - c["context_shift_rest"]) * c["context_scale"]]
    if "mdn_slope" in c:
        log_q = _log_mixture_network(xp, c, z, contexts[0])
    return (network(seen, *contexts).reshape(x.shape[0]) - log_q) / c["temperature"]


def _mixture_network_constants(numbers: Any) -> dict[str, Any]:
    """The arrays of a mixture density network from its stored vector; Kelvin's package internal/compute/mdn has the formula."""
    import numpy as np

    d, c, k, h, covariance = map(int, numbers[:5])
    shapes: dict[str, tuple[int, ...]] = {"x_shift": (c,), "x_scale": (c,), "y_shift": (d,), "y_scale": (d,)}
    for name, outputs, inputs in [("first", h, c), ("second", h, h), ("logit", k, h), ("mean", k * d, h), ("precision", k * d, h)]:
        shapes |= {name: (outputs, inputs), f"{name}_bias": (outputs,), **({"slope": (d, c)} if name == "mean" else {})}
    couplings: list[dict[str, tuple[int, ...]]] = [{}, {"lower": (k * d * d, h), "lower_bias": (k * d * d,)}, {"shared": (d, d)}]
    shapes |= couplings[covariance]  # diagonal, full or shared
    ends = np.cumsum([math.prod(shape) for shape in shapes.values()])
    if 5 + ends[-1] != len(numbers):
        raise ValueError(f"kelvin.base.network: {len(numbers)} numbers, want {5 + ends[-1]}: use the kelvin_model.py of the run's version")
    return {f"mdn_{name}": part.reshape(shape) for (name, shape), part in zip(shapes.items(), np.split(numbers[5:], ends))}


def _log_mixture_network(xp: Any, c: dict[str, Any], y: Any, x: Any) -> Any:
    """log q(y | x) [n] of scaled rows and contexts."""
    max_log_precision, wide_share, wide_std = 7, 0.001, 2

    def layer(name: str, inputs: Any) -> Any:
        return inputs @ c[f"mdn_{name}"].T + c[f"mdn_{name}_bias"]

    def silu(a: Any) -> Any:
        return a * (1 + xp.tanh(a / 2)) / 2

    def log_sum_exp(a: Any) -> Any:
        top = xp.amax(a, 1)
        return top + xp.log(xp.exp(a - top[:, None]).sum(1))

    (n, dim), u, v = y.shape, (x - c["mdn_x_shift"]) * c["mdn_x_scale"], (y - c["mdn_y_shift"]) * c["mdn_y_scale"]
    h = silu(layer("second", silu(layer("first", u))))
    logits = layer("logit", h)
    log_precisions = max_log_precision * xp.tanh(layer("precision", h) / max_log_precision).reshape(n, -1, dim)
    offsets = (v - u @ c["mdn_slope"].T)[:, None] - layer("mean", h).reshape(n, -1, dim)
    if "mdn_lower" in c:
        offsets = offsets + (xp.tril(layer("lower", h).reshape(n, -1, dim, dim), -1) * offsets[:, :, None]).sum(-1)
    if "mdn_shared" in c:
        offsets = offsets + offsets @ xp.tril(c["mdn_shared"], -1).T
    narrow = log_sum_exp(logits + (log_precisions - (offsets * xp.exp(log_precisions)) ** 2 / 2).sum(-1)) - log_sum_exp(logits)
    wide = math.log(wide_share) - dim * math.log(wide_std) - ((v / wide_std) ** 2).sum(1) / 2
    return xp.logaddexp(narrow + math.log1p(-wide_share), wide) + xp.log(c["mdn_y_scale"]).sum() - dim * math.log(2 * math.pi) / 2


def _mixture_constants(saved: dict[str, Any]) -> dict[str, Any]:
    import numpy as np

    w, m, factors, p, s = (np.asarray(saved[f"kelvin.base.{name}"]) for name in ("weights", "means", "factors", "shares", "widths"))
    diagonal, dim = factors.ndim == 2, m.shape[1]
    log_det = np.log(factors if diagonal else np.diagonal(factors, axis1=1, axis2=2)).sum(1)
    log_weights = (np.log(w) - log_det - dim / 2 * math.log(2 * math.pi))[:, None] + np.log(p) - dim * np.log(s)
    return {"means": m, "inverse_factors": 1 / factors if diagonal else np.linalg.inv(factors), "log_weights": log_weights, "widths": s}


def _log_mixture(xp: Any, c: dict[str, Any], z: Any) -> Any:
    apart, inverses = z[:, None] - c["means"], c["inverse_factors"]  # [n, K, dim]
    white = apart * inverses if inverses.ndim == 2 else xp.einsum("kij,nkj->nki", inverses, apart)
    terms = c["log_weights"] - (white * white).sum(2)[..., None] / (2 * c["widths"] ** 2)  # [n, K, J]
    largest = xp.amax(terms, (1, 2))
    return largest + xp.log(xp.exp(terms - largest[:, None, None]).sum((1, 2)))


def log_mixture(saved, z):
    """log q(z) of the mixture to which a run's network is added; saved has its constants: sum over k, j of w[k] p[j] N(z; m[k], s[j]^2 L[k]
    L[k]^T)."""
    import torch

    return _log_mixture(torch, {name: torch.tensor(values) for name, values in _mixture_constants(saved).items()}, z)


def energy(model, run):
    """Loads a run into a module of PyTorch, and returns its E(x) in float64, for x in the units of the data: with the base q and the scaling
    that the run used. x has the form that the module takes. On the path noise it is E(x, sigma), by default at the level of the target rung."""
    import torch

    load(model, run)
    constants = {name: torch.tensor(values) for name, values in energy_constants(run).items()}
    categorical = state_kind(run) == "categorical"

    def e(x, sigma=target_noise(run)):
        dtype, indices = next(model.parameters()).dtype, categorical and not x.is_floating_point()
        levels = [] if sigma is None else [torch.as_tensor(sigma, dtype=dtype).expand(len(x))]
        points = torch.nn.functional.one_hot(x, len(constants["scale"]) // x[0].numel()) if indices else x

        def network(z):
            return model(x if indices else z.reshape(x.shape).to(dtype), *levels).double()

        with in_eval_mode(model):
            return with_base(torch, constants, network, points.double().flatten(1))

    return e


def _replaced_in_jax():
    """Replacements for the special functions whose code has no derivatives, since it reads the bits of numbers, or wrong ones at whole
    numbers: the export loses JAX's own rules for them. Each branch gets numbers for which it is finite, since its gradient is multiplied
    by 0."""
    import jax
    import jax.numpy as jnp
    from jax import lax
    from jax._src.lax import other
    from jax._src.lax import special as rules
    from jax._src.scipy import special

    def called(primitive, slope):  # Kelvin knows a function of this name, and uses its own code for it
        def function(x, bind=primitive.bind):
            return bind(x)

        function.__name__ = function.__qualname__ = primitive.name + "_impl"
        named = jax.custom_jvp(lambda x: jax.jit(function)(x))  # otherwise the parts of its derivative would get the same name
        named.defjvps(lambda tangent, _, x: tangent * slope(x))
        return named

    erfc = called(lax.erfc_p, lambda x: -2 / math.sqrt(math.pi) * jnp.exp(-x * x))  # the slope of JAX's code is 0 at 0, and NaN in the tails

    def times_log(log, edge):  # x log y is 0 at x = 0, and has the slope log y there
        def function(x, y):
            return x * log(jnp.where((x == 0) & ((y <= edge) | (y == jnp.inf)), edge + 1.0, y))

        return function

    def logaddexp(a, b):  # one test selects both terms, so that their slopes fit where a equals b; softplus uses it too
        a, b = jnp.asarray(a), jnp.asarray(b)
        apart = jnp.where(a > b, b - a, a - b)
        return jnp.where(jnp.isnan(apart), a + b, jnp.where(a > b, a, b) + jnp.log1p(jnp.exp(jnp.where(jnp.isnan(apart), 0, apart))))

    def erfcx(x):  # from 5 on, the continued fraction 7.9.2 of NIST's Digital Library of Mathematical Functions (DLMF)
        near, far = jnp.where(x < 5, x, 0), jnp.where(x < 5, 5, x)
        fraction = far
        for k in range(16, 0, -1):
            fraction = far + k / 2 / fraction
        return jnp.where(x < 5, jnp.exp(near * near) * erfc(near), 1 / math.sqrt(math.pi) / fraction)

    def ndtr(x):
        return erfc(-x / math.sqrt(2)) / 2

    def log_ndtr(x):  # Kelvin computes this formula as one function
        return jnp.log(ndtr(x))

    def ndtri(p):  # Newton's method on log_ndtr, from the approximation 26.2.22 of Abramowitz and Stegun
        edge = (p == 0) | (p == 1)
        log = jnp.log(jnp.where(edge, 0.5, jnp.where(p > 0.5, 1 - p, p)))
        t = jnp.sqrt(-2 * log)
        x = (2.30753 + 0.27061 * t) / (1 + 0.99229 * t + 0.04481 * t * t) - t
        for _ in range(3 if p.dtype == "float64" else 2):
            half = erfcx(-x / math.sqrt(2)) / 2
            x -= (jnp.log(half) - x * x / 2 - log) * half * math.sqrt(2 * math.pi)
        x = jnp.where(edge, -jnp.inf, x)
        return jnp.where(p > 0.5, -x, x)

    def stirling(x):  # the series of DLMF 5.11.1
        return sum(c * (1 / x) ** (2 * k + 1) for k, c in enumerate([1 / 12, -1 / 360, 1 / 1260, -1 / 1680]))

    def betaln(a, b):  # for a large q, the leading terms of log Γ(q) − log Γ(p + q) cancel
        p, q = jnp.where(a < b, a, b), jnp.where(a < b, b, a)
        large = (q >= 8) & (p > 0)
        s, t = jnp.where(large, p, 1), jnp.where(large, q, 8)
        ratio = s - (t - 0.5) * jnp.log1p(s / t) - s * jnp.log(s + t) + stirling(t) - stirling(s + t)
        return lax.lgamma(p) + jnp.where(large, ratio, lax.lgamma(q) - lax.lgamma(p + q))

    def gammasgn(x):
        return jnp.where((x < 0) & (jnp.floor(x) % 2 == 1), -1.0, 1.0).astype(x.dtype)

    def gamma(x):
        return gammasgn(x) * jnp.exp(lax.lgamma(x))

    # The public functions call these names, so that it does not matter how a model has imported them.
    found = {"_erfcx": erfcx, "_ndtr": ndtr, "_log_ndtr": log_ndtr, "_ndtri": ndtri, "_betaln": betaln, "_betaln_impl": betaln, "gamma_real": gamma, "gammasgn": gammasgn}
    found = [(special, name, f) for name, f in found.items()] + [(rules, "exp_neg_sq", lambda x: jnp.exp(-x * x))]  # the slope of erfc
    # Only the functions of lax get other primitives: vmap binds the real ones again, and would never end.
    binds = {"lgamma_p": called(lax.lgamma_p, lax.digamma), "digamma_p": called(lax.digamma_p, lambda x: lax.polygamma(jnp.ones_like(x), x)), "erfc_p": erfc}
    found += [(rules, name, types.SimpleNamespace(bind=bind)) for name, bind in binds.items()]
    found += [(special.xlogy, "fun", times_log(jnp.log, 0)), (special.xlog1py, "fun", times_log(jnp.log1p, -1)), (other.logaddexp, "fun", logaddexp)]
    return [mock.patch.object(*f) for f in found if hasattr(*f[:2])]


def _kept_stop_gradient() -> Any:
    """A context in which jax.lax.stop_gradient, which an export drops, calls a function that Kelvin knows by its name."""
    import jax

    own = jax.lax.stop_gradient

    @jax.jit
    def stop_gradient_impl(x: Any) -> Any:
        return own(x)

    def stop_gradient(tree: Any) -> Any:
        # Custom derivative rules are dropped too, so Kelvin must differentiate through what such a function, or JAX itself, has stopped.
        callers = [frame.f_globals.get("__name__", "") for frame, _ in traceback.walk_stack(sys._getframe(1))]
        if callers[0].startswith("jax.") or "jax._src.custom_derivatives" in callers:
            return own(tree)
        return jax.tree.map(lambda leaf: stop_gradient_impl(leaf) if isinstance(leaf, jax.core.Tracer) else leaf, tree)

    return mock.patch.object(jax.lax, "stop_gradient", stop_gradient)


def _is(value: Any, library: str, name: str) -> bool:
    """isinstance for a class of a library that may not be installed: without its import there are no instances."""
    return library in sys.modules and isinstance(value, getattr(sys.modules[library], name, ()))


def is_jax_module(model: Any) -> bool:
    """Reports whether a model is a module of Flax NNX or Equinox."""
    return _is(model, "flax.nnx", "Module") or _is(model, "equinox", "Module")


def split_module(module: Any) -> tuple[Callable[..., Any], Any]:
    """(f, params) for export_jax, from a module of Flax NNX or Equinox. f runs it in inference mode, and maps it over the batch if it is
    written for one state."""
    import jax

    if _is(module, "flax.nnx", "Module"):
        from flax import nnx

        module = nnx.clone(module)
        module.eval()
        graph, params = nnx.split(module)
        merge = functools.partial(nnx.merge, graph)
    else:
        import equinox

        params, merge = module, equinox.nn.inference_mode

    def f(params: Any, x: Any, *more: Any) -> Any:
        def call(*inputs: Any) -> Any:
            return merge(params)(*inputs)

        sizes = {n for leaf in jax.tree.leaves(params) for n in getattr(leaf, "shape", ())} | set(x.shape[1:])
        batch = next(n for n in range(7, 1 << 30) if n not in sizes)  # so that no other axis passes for that of the batch
        try:
            shape = jax.eval_shape(call, *(jax.ShapeDtypeStruct((batch, *a.shape[1:]), a.dtype) for a in (x, *more))).shape
        except Exception:  # if it fails for one state too, the traceback has both errors
            return jax.vmap(call)(x, *more)
        return call(x, *more) if shape[:1] == (batch,) else jax.vmap(call)(x, *more)

    return f, params


def _trainable(tree: Any, numbers: bool = True) -> list[bool]:
    """For each leaf of a tree, whether it is a weight: an array of floats, or outside of modules a Python float. Batch statistics and
    random keys of NNX are not, nor are activations and settings of Equinox."""
    import jax

    def is_part(node: Any) -> bool:
        return node is not tree and (is_jax_module(node) or _is(node, "flax.nnx", "Variable"))

    if _is(tree, "flax.nnx", "Variable") and not _is(tree, "flax.nnx", "Param"):
        return [False] * len(jax.tree.leaves(tree))
    numbers = numbers and not is_jax_module(tree)
    flags = []
    for leaf in jax.tree.leaves(tree, is_leaf=is_part):
        if is_part(leaf):
            flags += _trainable(leaf, numbers)
        elif hasattr(leaf, "dtype") and hasattr(leaf, "shape"):
            flags.append(jax.numpy.issubdtype(leaf.dtype, jax.numpy.floating))
        else:
            flags.append(numbers and isinstance(leaf, float))
    return flags


def _with_weights_only(f: Callable[..., Any], params: Any) -> tuple[Callable[..., Any], Any]:
    """(f, params) with None for the leaves that are no weights, which f then has as constants. The other leaves keep their paths."""
    import jax

    leaves, structure = jax.tree.flatten(params)
    trainable = _trainable(params)
    statistics = isinstance(params, dict) and "batch_stats" in params  # of Flax Linen; model.frozen may name them, so they stay leaves
    if all(trainable) and not statistics:
        return f, params

    def of_weights(params: Any, x: Any, *more: Any) -> Any:
        weights = iter(jax.tree.leaves(params))
        whole = structure.unflatten([next(weights) if trained else leaf for leaf, trained in zip(leaves, trainable)])
        if statistics:
            whole["batch_stats"] = jax.lax.stop_gradient(whole["batch_stats"])
        return f(whole, x, *more)

    return of_weights, structure.unflatten([leaf if trained else None for leaf, trained in zip(leaves, trainable)])


def export_jax(f, params, example, path="energy.mlir", weights="first.safetensors"):
    """Writes f(params, x), and the first weights next to it. example is as for export. For a module, f and params are *split_module(module)."""
    import jax
    import numpy as np
    from safetensors.numpy import save_file

    example = example if isinstance(example, tuple) else (example,)
    (batch,) = jax.export.symbolic_shape("batch")
    shapes = [jax.ShapeDtypeStruct((batch, *a.shape[1:]), a.dtype) for a in example]
    f, params = _with_weights_only(f, params)

    def exported() -> str:
        with _kept_stop_gradient():  # a new partial, since JAX would reuse an earlier trace of f
            return jax.export.export(jax.jit(functools.partial(f)))(params, *shapes).mlir_module()

    text = exported()
    if re.search("bitcast_convert|lgamma|digamma|erfc|xlog1?p?y|logaddexp|softplus", text):  # the names of functions are in the locations
        with contextlib.ExitStack() as stack:
            for change in _replaced_in_jax():
                stack.enter_context(change)
            if hasattr(jax.config, "jax_accurate_erf_inv"):
                stack.callback(jax.config.update, "jax_accurate_erf_inv", jax.config.jax_accurate_erf_inv)
                jax.config.update("jax_accurate_erf_inv", False)
            jax.clear_caches()  # of traced functions, which would keep the old operations, and afterwards the new ones
            stack.callback(jax.clear_caches)
            text = exported()
    with open(path, "w", encoding="utf-8") as out:
        out.write(text)
    leaves, _ = jax.tree_util.tree_flatten_with_path(params)
    save_file({jax.tree_util.keystr(key): np.array(leaf, order="C") for key, leaf in leaves}, weights)


def load_jax(params, run):
    """The trained weights of a run's folder, as a tree like params. Frozen leaves come from the exported file. A module of Flax NNX is
    updated and returned; for one of Equinox the result is a new module."""
    import jax
    from safetensors.numpy import load_file

    weights = {}
    for path in [*glob.glob(os.path.join(glob.escape(run), "model-*.safetensors")), os.path.join(run, "params.safetensors")]:
        weights.update(load_file(path))
    if is_jax_module(params):
        weights = jax.tree.map(jax.numpy.asarray, weights)

    def trained(tree: Any) -> Any:
        return jax.tree_util.tree_map_with_path(lambda key, leaf: weights.get(jax.tree_util.keystr(key), leaf), tree)

    if _is(params, "flax.nnx", "Module"):
        from flax import nnx

        state = nnx.state(params, nnx.Param)
        if any(jax.tree_util.keystr(key) in weights for key, _ in jax.tree.leaves_with_path(state)):  # else the module itself was params
            nnx.update(params, trained(state))
            return params
    return trained(params)
