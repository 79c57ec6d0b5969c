"""Exports models from PyTorch or JAX for Kelvin, and loads the trained weights back. Copy this file; there is nothing to install. It needs
torch, onnx, onnxscript and safetensors for PyTorch, or jax and safetensors for JAX. Kelvin itself needs none of them.
"""
import builtins
import contextlib
import functools
import glob
import math
import os
import re
import types
from unittest import mock

SPECTRAL_ROUNDS = 16  # power iterations of a spectral norm, which always starts from the same vectors in a file


def _spectral(matrix, u, v, eps):
    """The largest singular value of a matrix. As in PyTorch, its vectors have no gradient."""
    import torch.nn.functional as F

    fixed = matrix.detach()
    for _ in range(SPECTRAL_ROUNDS):
        v = F.normalize(fixed.T @ u, dim=0, eps=eps)
        u = F.normalize(fixed @ v, dim=0, eps=eps)
    return u.detach() @ (matrix @ v.detach())


def _replaced():
    """Replacements for what the exporter does not know or treats as constant: distances, matrices and gamma functions with operations that
    Kelvin has, and spectral norms that follow their weights."""
    import torch

    def operation(name, *inputs, like, **attributes):
        return torch.onnx.ops.symbolic("kelvin::" + name, inputs, attributes, dtype=like.dtype, shape=like.shape, version=1)

    def length(x):  # len() of a tensor would be the constant of the example
        return x.shape[0] if isinstance(x, torch.Tensor) and x.dim() > 0 else own_length(x)

    def spectral(self, weight):  # of torch.nn.utils.parametrizations.spectral_norm
        if weight.ndim == 1:
            return torch.nn.functional.normalize(weight, dim=0, eps=self.eps)
        return weight / _spectral(self._reshape_weight_to_matrix(weight), self._u, self._v, self.eps)

    def spectral_before(self, module, do_power_iteration):  # of the older torch.nn.utils.spectral_norm
        weight, u, v = (getattr(module, self.name + end) for end in ("_orig", "_u", "_v"))
        return weight / _spectral(self.reshape_weight_to_matrix(weight), u, v, self.eps)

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

    def logaddexp(a, b):  # the exporter takes the logarithm of exponentials, which are 0 if energies are high
        return torch.logsumexp(torch.stack(torch.broadcast_tensors(a, b)), 0)

    own_length = builtins.len
    found = [(torch, "logaddexp", logaddexp), (torch.Tensor, "logaddexp", logaddexp), (torch, "cdist", distances), (builtins, "len", length), (torch, "matrix_exp", matrix_exp), (torch.linalg, "matrix_exp", matrix_exp),
             (torch.linalg, "householder_product", householder_product)]
    found += [(torch.nn.utils.parametrizations._SpectralNorm, "forward", spectral), (torch.nn.utils.spectral_norm.__globals__["SpectralNorm"], "compute_weight", spectral_before)]
    if hasattr(torch.onnx, "ops"):
        for place in (torch, torch.Tensor, torch.special):
            for name, kind in (("lgamma", "LogGamma"), ("gammaln", "LogGamma"), ("digamma", "Digamma")):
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


def export(model, example, path="energy.onnx"):
    """Writes a module to one file. example is a batch of states, or a tuple: (x, sigma) for noise levels, (x, t) or (x, t, y) for a field."""
    import torch

    example = example if isinstance(example, tuple) else (example,)
    if example[0].shape[0] < 2:
        raise ValueError("want an example of at least two states: the exporter treats a batch of one as a constant")
    # optimize=False keeps every parameter under its own name; dynamic_shapes keeps the size of the batch variable, which the search for the
    # best order of an einsum would prevent; the exporter does not know the checks of torch.distributions
    with contextlib.ExitStack() as stack:
        for change in [torch.backends.opt_einsum.flags(enabled=False), mock.patch.object(torch.distributions.Distribution, "_validate_args", False), *_replaced()]:
            stack.enter_context(change)
        stack.enter_context(_unrolled(model.eval(), example))
        program = torch.onnx.export(model, example, dynamo=True, dynamic_shapes=[{0: "batch"}] * len(example), optimize=False)
    if example[0].dtype == torch.float64:
        _restore_float64(program.model.graph)
    for name, parameter in model.named_parameters():  # the exporter may remove frozen parameters: as buffers they stay
        if not parameter.requires_grad and name in program.model.graph.initializers:
            program.model.graph.initializers[name].metadata_props["pkg.torch.export.graph_signature.InputSpec.kind"] = "BUFFER"
    program.save(path, external_data=False)


def load(model, run):
    """Puts the trained weights of a run's folder into a module of the class that was exported, and returns the module.

    Buffers and frozen parameters, which are not trained, come from the exported file, which a run keeps."""
    import onnx
    import torch
    from safetensors.torch import load_file

    trained, own, weights = load_file(os.path.join(run, "params.safetensors")), model.state_dict(), {}
    for path in glob.glob(os.path.join(glob.escape(run), "model-*.onnx")):
        for array in onnx.load(path).graph.initializer:
            if array.name in own and array.name not in trained:
                values = onnx.numpy_helper.to_array(array)
                weights[array.name] = torch.tensor(values if values.dtype.kind in "biuf" else values.astype("float32"))  # bfloat16 is refused
    weights.update(trained)
    missing, unexpected = model.load_state_dict(weights, strict=False)  # what forward does not use is not in the file, and does not change
    if unexpected or len(missing) == len(own):
        raise ValueError(f"{run} is not a run of this module: it has {unexpected}")
    with torch.no_grad():  # spectral norms start from the vectors in the file and continue like Kelvin
        for module in list(model.modules()):
            for hook in module._forward_pre_hooks.values():
                if type(hook).__name__ == "SpectralNorm":
                    with mock.patch.object(hook, "n_power_iterations", SPECTRAL_ROUNDS):
                        hook.compute_weight(module, do_power_iteration=True)
            for name, steps in getattr(module, "parametrizations", {}).items():
                for step in steps:
                    if type(step).__name__ == "_SpectralNorm":
                        with mock.patch.object(step, "n_power_iterations", SPECTRAL_ROUNDS), mock.patch.object(step, "training", True):
                            getattr(module, name)
    return model


def energy(model, run):
    """E(x) of a run, for x in the units of the data: with the base q and the scaling of the data that the run used."""
    import torch
    from safetensors.torch import load_file

    load(model, run).eval()
    saved = load_file(os.path.join(run, "model.safetensors"))

    def e(x):
        z = x.double().flatten(1)
        if "kelvin.data.shift" in saved:
            z = (z - saved["kelvin.data.shift"]) * saved["kelvin.data.scale"]
        seen = z
        if "kelvin.whitening.matrix" in saved:
            w, seen = saved["kelvin.whitening.matrix"], z - saved["kelvin.whitening.mean"]
            seen = seen * w if w.dim() == 1 else seen @ w.T
        f = model(seen.reshape(x.shape).to(next(model.parameters()).dtype)).reshape(len(x)).double()
        if "kelvin.base.weights" in saved:
            f = f - log_mixture(saved, z)
        if "kelvin.base.mean" in saved:
            f = f - torch.distributions.Normal(saved["kelvin.base.mean"], saved["kelvin.base.std"]).log_prob(z).sum(1)
        return f

    return e


def log_mixture(saved, z):
    """log q(z) of the mixture to which a run's network is added; saved has its constants: sum over k, j of w[k] p[j] N(z; m[k], s[j]^2 L[k]
    L[k]^T)."""
    import torch

    w, m, factors, p, s = (saved[f"kelvin.base.{name}"] for name in ("weights", "means", "factors", "shares", "widths"))
    if factors.dim() == 2:  # diagonals
        factors = torch.diag_embed(factors)
    dim = z.shape[1]
    white = torch.linalg.solve_triangular(factors, (z[None] - m[:, None]).transpose(1, 2), upper=False)  # [K, dim, n]
    scale = w.log() - torch.linalg.diagonal(factors).log().sum(1) - dim / 2 * math.log(2 * math.pi)
    terms = scale[:, None, None] + (p.log() - dim * s.log())[:, None] - white.square().sum(1)[:, None] / (2 * s.square())[:, None]
    return terms.flatten(0, 1).logsumexp(0)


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

    own_erfc = lax.erfc_p.bind

    def erfc(x):  # JAX's starts from |x|, so that its slope at 0 would be 0
        near = jnp.abs(x) < 0.5
        return jnp.where(near, 1 - lax.erf(x), own_erfc(jnp.where(near, 1, x)))

    def called(primitive):  # Kelvin knows a function of this name, and uses its own code for it
        def function(x, bind=primitive.bind):
            return bind(x)

        function.__name__ = function.__qualname__ = primitive.name + "_impl"
        return jax.jit(function)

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

    def log_ndtr(x):
        low = jnp.where(x > 0, -x, x)
        tail = jnp.log(erfcx(-low / math.sqrt(2)) / 2) - low * low / 2
        return jnp.where(x > 0, jnp.log1p(-jnp.exp(tail)), tail)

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
    binds = {"lgamma_p": called(lax.lgamma_p), "digamma_p": called(lax.digamma_p), "erfc_p": erfc}
    found += [(rules, name, types.SimpleNamespace(bind=bind)) for name, bind in binds.items()]
    found += [(special.xlogy, "fun", times_log(jnp.log, 0)), (special.xlog1py, "fun", times_log(jnp.log1p, -1)), (other.logaddexp, "fun", logaddexp)]
    return [mock.patch.object(*f) for f in found if hasattr(*f[:2])]


def export_jax(f, params, example, path="energy.mlir", weights="first.safetensors"):
    """Writes f(params, x), and the first weights next to it. example is as for export."""
    import jax
    import numpy as np
    from safetensors.numpy import save_file

    example = example if isinstance(example, tuple) else (example,)
    (batch,) = jax.export.symbolic_shape("batch")
    shapes = [jax.ShapeDtypeStruct((batch, *a.shape[1:]), a.dtype) for a in example]
    text = jax.export.export(jax.jit(f))(params, *shapes).mlir_module()
    if re.search("bitcast_convert|lgamma|digamma|erfc|xlog1?p?y|logaddexp|softplus", text):  # the names of functions are in the locations
        with contextlib.ExitStack() as stack:
            for change in _replaced_in_jax():
                stack.enter_context(change)
            if hasattr(jax.config, "jax_accurate_erf_inv"):
                stack.callback(jax.config.update, "jax_accurate_erf_inv", jax.config.jax_accurate_erf_inv)
                jax.config.update("jax_accurate_erf_inv", False)
            jax.clear_caches()  # of traced functions, which would keep the old operations, and afterwards the new ones
            stack.callback(jax.clear_caches)
            text = jax.export.export(jax.jit(f))(params, *shapes).mlir_module()
    with open(path, "w", encoding="utf-8") as out:
        out.write(text)
    leaves, _ = jax.tree_util.tree_flatten_with_path(params)
    save_file({jax.tree_util.keystr(key): np.array(leaf, order="C") for key, leaf in leaves}, weights)


def load_jax(params, run):
    """The trained weights of a run's folder, as a tree like params. Frozen leaves come from the exported file."""
    import jax
    from safetensors.numpy import load_file

    weights = {}
    for path in [*glob.glob(os.path.join(glob.escape(run), "model-*.safetensors")), os.path.join(run, "params.safetensors")]:
        weights.update(load_file(path))
    return jax.tree_util.tree_map_with_path(lambda key, leaf: weights.get(jax.tree_util.keystr(key), leaf), params)
