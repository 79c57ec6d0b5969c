"""Writes a function of JAX as StableHLO."""

from __future__ import annotations

import contextlib
import functools
import math
import re
import sys
import traceback
import types
from collections.abc import Callable
from typing import Any
from unittest import mock

from .jax_modules import _with_weights_only


def _replaced_in_jax() -> list[Any]:
    """Replacements for the special functions whose code has no derivatives, since it reads the bits of numbers, or wrong ones at whole
    numbers: the export loses JAX's own rules for them. Each branch gets numbers for which it is finite, since its gradient is multiplied
    by 0."""
    import jax
    import jax.numpy as jnp
    from jax import lax
    from jax._src.lax import other
    from jax._src.lax import special as rules
    from jax._src.scipy import special

    def called(primitive: Any, slope: Callable[[Any], Any]) -> Any:  # Kelvin knows a function of this name, and uses its own code for it
        def function(x: Any, bind: Any = primitive.bind) -> Any:
            return bind(x)

        function.__name__ = function.__qualname__ = primitive.name + "_impl"
        named = jax.custom_jvp(lambda x: jax.jit(function)(x))  # otherwise the parts of its derivative would get the same name
        named.defjvps(lambda tangent, _, x: tangent * slope(x))
        return named

    erfc = called(
        lax.erfc_p, lambda x: -2 / math.sqrt(math.pi) * jnp.exp(-x * x)
    )  # the slope of JAX's code is 0 at 0, and NaN in the tails

    def times_log(log: Callable[[Any], Any], edge: float) -> Any:  # x log y is 0 at x = 0, and has the slope log y there
        def function(x: Any, y: Any) -> Any:
            return x * log(jnp.where((x == 0) & ((y <= edge) | (y == jnp.inf)), edge + 1.0, y))

        return function

    def logaddexp(a: Any, b: Any) -> Any:  # one test selects both terms, so that their slopes fit where a equals b; softplus uses it too
        a, b = jnp.asarray(a), jnp.asarray(b)
        apart = jnp.where(a > b, b - a, a - b)
        return jnp.where(jnp.isnan(apart), a + b, jnp.where(a > b, a, b) + jnp.log1p(jnp.exp(jnp.where(jnp.isnan(apart), 0, apart))))

    def erfcx(x: Any) -> Any:  # from 5 on, the continued fraction 7.9.2 of NIST's Digital Library of Mathematical Functions (DLMF)
        near, far = jnp.where(x < 5, x, 0), jnp.where(x < 5, 5, x)
        fraction = far
        for k in range(16, 0, -1):
            fraction = far + k / 2 / fraction
        return jnp.where(x < 5, jnp.exp(near * near) * erfc(near), 1 / math.sqrt(math.pi) / fraction)

    def ndtr(x: Any) -> Any:
        return erfc(-x / math.sqrt(2)) / 2

    def log_ndtr(x: Any) -> Any:  # Kelvin computes this formula as one function
        return jnp.log(ndtr(x))

    def ndtri(p: Any) -> Any:  # Newton's method on log_ndtr, from the approximation 26.2.22 of Abramowitz and Stegun
        edge = (p == 0) | (p == 1)
        log = jnp.log(jnp.where(edge, 0.5, jnp.where(p > 0.5, 1 - p, p)))
        t = jnp.sqrt(-2 * log)
        x = (2.30753 + 0.27061 * t) / (1 + 0.99229 * t + 0.04481 * t * t) - t
        for _ in range(3 if p.dtype == "float64" else 2):
            half = erfcx(-x / math.sqrt(2)) / 2
            x -= (jnp.log(half) - x * x / 2 - log) * half * math.sqrt(2 * math.pi)
        x = jnp.where(edge, -jnp.inf, x)
        return jnp.where(p > 0.5, -x, x)

    def stirling(x: Any) -> Any:  # the series of DLMF 5.11.1
        return sum(c * (1 / x) ** (2 * k + 1) for k, c in enumerate([1 / 12, -1 / 360, 1 / 1260, -1 / 1680]))

    def betaln(a: Any, b: Any) -> Any:  # for a large q, the leading terms of log Γ(q) − log Γ(p + q) cancel
        p, q = jnp.where(a < b, a, b), jnp.where(a < b, b, a)
        large = (q >= 8) & (p > 0)
        s, t = jnp.where(large, p, 1), jnp.where(large, q, 8)
        ratio = s - (t - 0.5) * jnp.log1p(s / t) - s * jnp.log(s + t) + stirling(t) - stirling(s + t)
        return lax.lgamma(p) + jnp.where(large, ratio, lax.lgamma(q) - lax.lgamma(p + q))

    def gammasgn(x: Any) -> Any:
        return jnp.where((x < 0) & (jnp.floor(x) % 2 == 1), -1.0, 1.0).astype(x.dtype)

    def gamma(x: Any) -> Any:
        return gammasgn(x) * jnp.exp(lax.lgamma(x))

    # The public functions call these names, so that it does not matter how a model has imported them.
    by_name = {
        "_erfcx": erfcx,
        "_ndtr": ndtr,
        "_log_ndtr": log_ndtr,
        "_ndtri": ndtri,
        "_betaln": betaln,
        "_betaln_impl": betaln,
        "gamma_real": gamma,
        "gammasgn": gammasgn,
    }
    found: list[tuple[Any, str, Any]] = [(special, name, f) for name, f in by_name.items()]
    found += [(rules, "exp_neg_sq", lambda x: jnp.exp(-x * x))]  # the slope of erfc
    # Only the functions of lax get other primitives: vmap binds the real ones again, and would never end.
    binds = {
        "lgamma_p": called(lax.lgamma_p, lax.digamma),
        "digamma_p": called(lax.digamma_p, lambda x: lax.polygamma(jnp.ones_like(x), x)),
        "erfc_p": erfc,
    }
    # Later versions of JAX give bind options, such as the accuracy, which Kelvin's own code for these functions does not have.
    found += [(rules, name, types.SimpleNamespace(bind=lambda x, f=f, **_: f(x))) for name, f in binds.items()]
    found += [
        (special.xlogy, "fun", times_log(jnp.log, 0)),
        (special.xlog1py, "fun", times_log(jnp.log1p, -1)),
        (other.logaddexp, "fun", logaddexp),
    ]
    return [mock.patch.object(*f) for f in found if hasattr(*f[:2])]


def _kept_stop_gradient() -> Any:
    """A context in which jax.lax.stop_gradient, which an export drops, calls a function that Kelvin knows by its name."""
    import jax

    own = jax.lax.stop_gradient

    def stop_gradient_impl(x: Any) -> Any:
        return own(x)

    named = jax.jit(stop_gradient_impl)

    def stop_gradient(tree: Any) -> Any:
        # Custom derivative rules are dropped too, so Kelvin must differentiate through what such a function, or JAX itself, has stopped.
        callers = [frame.f_globals.get("__name__", "") for frame, _ in traceback.walk_stack(sys._getframe(1))]
        if callers[0].startswith("jax.") or "jax._src.custom_derivatives" in callers:
            return own(tree)
        return jax.tree.map(lambda leaf: named(leaf) if isinstance(leaf, jax.core.Tracer) else leaf, tree)

    # Programs also import the function by its name.
    modules = [module for name, module in list(sys.modules.items()) if name.partition(".")[0] != "jax" and type(module) is types.ModuleType]
    places = [(module, name) for module in modules for name, value in list(vars(module).items()) if value is own]
    stack = contextlib.ExitStack()
    for module, name in [(jax.lax, "stop_gradient"), *places]:
        stack.enter_context(mock.patch.object(module, name, stop_gradient))
    return stack


def export_jax(f: Callable[..., Any], params: Any, example: Any, path: str = "energy.mlir", weights: str = "first.safetensors") -> None:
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
            return str(jax.export.export(jax.jit(functools.partial(f)))(params, *shapes).mlir_module())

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
        out.write(text.rstrip("\n") + "\n// kelvin.exporter\n")  # A file of another exporter must come with model.frozen.
    leaves, _ = jax.tree_util.tree_flatten_with_path(params)
    save_file({jax.tree_util.keystr(key): np.array(leaf, order="C") for key, leaf in leaves}, weights)
