"""NumPyro's stick-breaking transform without its clipping.

NumPyro clips each break at 1 - 2⁻⁵². Under a sparse Dirichlet prior much of the mass has smaller remainders, and its energy is wrong there.
Logarithms resolve them down to 1e-304.
"""

from __future__ import annotations

from typing import Any

import numpy as np

_ACCURATE_BELOW = 20  # the magnitude of a coordinate up to which NumPyro's own transform keeps seven digits
_MIN_LOG = -700  # of a share; beyond it processors differ in what underflows


def suits(site: dict[str, Any]) -> bool:
    """Reports whether a latent site of a trace is a simplex whose Jacobian NumPyro adds as it is: not scaled, masked or within a scan."""
    from numpyro.distributions import MaskedDistribution, biject_to, transforms

    plain = site["scale"] is None and not isinstance(site["fn"], MaskedDistribution) and not site.get("_control_flow_done")
    return plain and isinstance(biject_to(site["fn"].support), transforms.StickBreakingTransform)


def constrained(y: Any) -> tuple[Any, Any]:
    """The points [..., k + 1] of the simplex for NumPyro's coordinates y [..., k], and the sum of their log Jacobians, which is -inf if a
    share underflows."""
    import jax
    import jax.numpy as jnp

    y = y - np.log(np.arange(y.shape[-1], 0, -1))
    taken, left = jax.nn.log_sigmoid(y), jax.nn.log_sigmoid(-y)
    zero = jnp.zeros((*y.shape[:-1], 1), y.dtype)
    logs = jnp.concatenate([taken, zero], -1) + jnp.concatenate([zero, jnp.cumsum(left, -1)], -1)
    log_jacobian = jnp.where((logs < _MIN_LOG).any(), -jnp.inf, (logs[..., :-1] + left).sum())
    return jnp.exp(jnp.maximum(logs, _MIN_LOG)), log_jacobian


def is_accurate(y: np.ndarray) -> np.ndarray:
    """Whether NumPyro's transform agrees with `constrained`, [n], at rows y [n, k] of coordinates."""
    return np.asarray(np.abs(y).max(1, initial=0) < _ACCURATE_BELOW)
