"""Adds a run's base and scaling to its network, in PyTorch or JAX."""

from __future__ import annotations

import functools
import math
from collections.abc import Callable
from typing import Any

from .base_constants import _mixture_constants


def _state_in_cell(xp: Any, c: dict[str, Any], y: Any, j: int, node: int) -> tuple[Any, Any]:
    """The coordinate [n] of a node in the intervals that the values y [n] of column j stand for, and what the map adds to their energy."""
    tail_scale = 10
    knots, images, masses, places = (c[f"map_{j}_{name}"] for name in ("x", "z", "masses", "places"))
    step, width, low, high, low_wall, high_wall, low_cost, high_cost = c[f"map_{j}_form"]
    cost = xp.where(y < low_wall, low_cost, xp.where(y > high_wall, high_cost, 0))
    y = xp.where(y < low_wall, low, xp.where(y > high_wall, high, y))
    y = y + xp.where((abs(y[:, None] - masses) <= width / 1000).any(1), width, step) * (places[node] - 0.5)
    i = xp.clip(xp.searchsorted(knots, y) - 1, 0, len(knots) - 2)
    slope = (images[i + 1] - images[i]) / (knots[i + 1] - knots[i])
    inside = xp.where(y < knots[0], knots[0], xp.where(y > knots[-1], knots[-1], y))
    beyond = xp.log1p(slope * abs(y - inside) / tail_scale)
    return images[i] + slope * (inside - knots[i]) + tail_scale * xp.sign(y - inside) * beyond, cost - xp.log(slope) + beyond


def levels_energy(xp: Any, c: dict[str, Any], network: Callable[..., Any], z: Any, sigma: Any) -> Any:
    """E(z, sigma) [n] of scaled rows [n, dim] at noise levels [n], for a network of x alone that corrects the Gaussian of the data at every
    level. The other arguments are those of with_base; pkg/models/noise_around.go of Kelvin explains the formula."""
    gain_floor, gain_per_root, knot_gain, log_factor_bound = 0.7, 2, 1.4, 2
    (n, dim), left, right = z.shape, c["axes_left"], c["axes_right"]
    (mean, std), (low, high), (sigma_min, sigma_max) = c["pixel_moments"], c["pixel_range"], c["noise_range"]
    t = 2 * xp.log(sigma / sigma_min) / xp.log(sigma_max / sigma_min) - 1
    features = xp.stack([xp.ones_like(t), t, t * t, xp.sin(3 * t), xp.cos(3 * t)], 1)

    def at_level(name: str) -> Any:
        return features @ c[f"levels_{name}"].T

    def factor(name: str) -> Any:
        return xp.exp(log_factor_bound * xp.tanh(at_level(name) / log_factor_bound))

    centred = (z - c["axes_mean"]).reshape(n, len(left), len(right))
    coefficients = (xp.swapaxes(centred @ right.T, 1, 2) @ left.T).reshape(n, dim)
    variance = c["axes_variances"] + sigma[:, None] ** 2
    gaussian = (factor("precision") * (coefficients / xp.sqrt(variance) - at_level("mean")) ** 2 + xp.log(2 * math.pi * variance)).sum(
        1
    ) / 2

    filtered = (coefficients * c["axes_variances"] / variance * factor("filter")).reshape(n, len(right), len(left))
    clean = (xp.swapaxes(filtered @ left, 1, 2) @ right).reshape(n, dim) + c["axes_mean"]
    middle, half = (low + high) / 2, (high - low) / 2
    seen = (middle + half * xp.tanh((clean - middle) / half) - mean) / std + at_level("shift")
    learnt = network(seen).reshape(n) * gain_per_root * math.sqrt(dim) * xp.exp(at_level("gain"))[:, 0]
    slopes = at_level("knots")
    place = (clean - low) * (slopes.shape[1] - 1) / (high - low)
    for knot in range(slopes.shape[1]):
        learnt = learnt + knot_gain * slopes[:, knot] * xp.sqrt(1 + (place - knot) ** 2).sum(1)
    return gaussian + learnt / ((sigma / std) ** 2 + gain_floor) + math.sqrt(dim) * at_level("offset")[:, 0]


def with_base(xp: Any, constants: dict[str, Any], network: Callable[..., Any], x: Any, context: Any = None) -> Any:
    """E(x) = (f(z) - log q(z)) / temperature [n] of rows x [n, dim] in the units of the data; z is x as the run has scaled it.

    xp is torch or jax.numpy, constants are those of energy_constants as its arrays, and network is f, from [n, dim] to n numbers.
    A conditional run needs contexts [n, numbers], which the network then gets too, as the run has scaled them. Its energy is normalised if
    the constants include those of log_z_constants."""
    c = constants
    if (context is None) == ("context_scale" in c):
        raise TypeError("context: missing, and the run is conditional" if context is None else "context: the run was trained without one")
    contexts = [] if context is None else [(context - c["context_shift"] - c["context_shift_rest"]) * c["context_scale"]]
    if "map_0_places" in c:  # a value has the mean density of its interval
        logs: list[Any] = []
        nodes = len(c["map_0_places"])
        for node in range(nodes):
            states, costs = zip(*(_state_in_cell(xp, c, x[:, j], j, node) for j in range(x.shape[1])))
            logs.append(-_energy_of_states(xp, c, network, xp.stack(states, 1), contexts) - sum(costs))
        energies = math.log(nodes) - functools.reduce(xp.logaddexp, logs)
    else:
        energies = _energy_of_states(xp, c, network, (x - c["shift"] - c["shift_rest"]) * c["scale"], contexts)
    if "log_z_mdn_slope" in c:
        fit = {name.removeprefix("log_z_"): array for name, array in c.items() if name.startswith("log_z_")}
        u, h = _mixture_network_features(xp, fit, contexts[0])
        energies = energies + (_layer(fit, "mean", h) + u @ fit["mdn_slope"].T)[:, 0] / fit["mdn_y_scale"] + fit["mdn_y_shift"]
    return energies + c["log_z"] if "log_z" in c else energies


def _energy_of_states(xp: Any, c: dict[str, Any], network: Callable[..., Any], z: Any, contexts: list[Any]) -> Any:
    """(f(z) - log q(z)) / temperature [n], or its blend. contexts has the scaled contexts of a conditional run as its only entry."""
    if "is_angle" in c:
        z = z - c["is_angle"] * c["angle_period"] * xp.floor((z - c["angle_start"]) / c["angle_period"])
    if "ignored_normals" in c:  # Tensor cores would round a matrix product.
        offsets = ((z - c["subspace_origin"])[:, None] * c["ignored_normals"]).sum(2)
        z = z - (offsets[:, :, None] * c["ignored_normals"]).sum(1)
    seen, log_q = z, 0
    if "whitening" in c:
        seen = z - c["whitening_mean"]
        seen = seen * c["whitening"] if c["whitening"].ndim == 1 else seen @ c["whitening"].T
        log_q = _log_mixture(xp, c, z)
    if "mean" in c:
        terms = ((z - c["mean"]) / c["std"]) ** 2 / 2 + xp.log(c["std"]) + math.log(2 * math.pi) / 2
        log_q = -(terms * c["is_open"] if "is_open" in c else terms).sum(1)
    if "flat" in c:
        log_q = 0 if "without_wall" in c else -_measure_wall(xp, c, z)
    elif "ellipsoid" in c:
        seen = _project_states(xp, c, c["ellipsoid"], z)
    if "outer_ellipsoid" in c:
        seen = _project_states(xp, c, c["outer_ellipsoid"], z)
    if "student_degrees" in c:
        log_q = log_q + _log_students(xp, _select_prefixed(c, "student_"), seen)
    if "molecule_wall" in c:
        log_q = log_q - _measure_wall_of_molecule(xp, c, seen)
    if "site_logs" in c:
        log_q = (z * c["site_logs"]).sum(1) - c["site_normaliser"]
    if "mdn_slope" in c:
        members = [{name: c[name][i] for name in c if name.startswith("mdn_")} for i in range(len(c["mdn_slope"]))]
        log_q = functools.reduce(xp.logaddexp, (_log_mixture_network(xp, m, z, contexts[0]) for m in members)) - math.log(len(members))
    energies = (network(seen, *contexts).reshape(z.shape[0]) - log_q) / c["temperature"]
    if "blend_beta" in c:
        mixture = _select_prefixed(c, "blend_")
        log_q = (_log_students if "degrees" in mixture else _log_mixture)(xp, mixture, z)
        energies = c["blend_beta"] * energies - c["blend_power"] * log_q
    if "floor_level" in c:
        highest = c["floor_level"] - _log_students(xp, _select_prefixed(c, "floor_"), z)
        share = xp.clip(2 * _measure_excess(xp, c["inner_ellipsoid"], z) ** 2, 0, 1)
        energies = xp.where(energies > highest, share * highest + (1 - share) * energies, energies)
    return energies + _domain_penalty(xp, c, z)


def _measure_wall(xp: Any, c: dict[str, Any], z: Any) -> Any:
    """The energy [n] of the wall at states z [n, dim]. Kelvin's internal/energy/flat and tails have the formulas."""
    stiffness, power = 2, 1 + z.shape[1] / 2
    wall = stiffness * _measure_excess(xp, c.get("ellipsoid", c["flat"]), z) ** 2
    if "outer_nats" not in c:
        return wall
    inner = xp.minimum(wall, c["outer_nats"])
    return inner + power * xp.log1p((wall - inner) / power)


def _measure_wall_of_molecule(xp: Any, c: dict[str, Any], z: Any) -> Any:
    """The energy [n] of the wall on the distances within frames z [n, dim]. Kelvin's internal/energy/molecule has the formula."""
    stiffness = 2
    between = (z.reshape(len(z), 1, -1, 3) * c["molecule_pairs"][:, :, None]).sum(2)
    return stiffness * _measure_excess(xp, c["molecule_wall"], xp.sqrt((between**2).sum(2))) ** 2


def _project_states(xp: Any, c: dict[str, Any], ellipsoid: Any, z: Any) -> Any:
    """States z [n, dim], of which those beyond an ellipsoid are moved onto it. Angles stay."""
    excess = _measure_excess(xp, ellipsoid, z)[:, None]
    return z - (z - ellipsoid[: z.shape[1]]) * (1 - c.get("is_angle", 0)) * excess / (excess + ellipsoid[-1])


def _select_prefixed(c: dict[str, Any], prefix: str) -> dict[str, Any]:
    return {name.removeprefix(prefix): array for name, array in c.items() if name.startswith(prefix)}


def _log_students(xp: Any, c: dict[str, Any], z: Any) -> Any:
    """log q(z) [n] of a Student mixture. Kelvin's internal/fit/students has the formula."""
    count, rank = c["offsets"].shape
    white = ((z - c["centre"]) @ c["whitening"].T).reshape(-1, count, rank) - c["offsets"]
    terms = c["log_peaks"] - (c["degrees"] + rank) / 2 * xp.log1p((white * white).sum(2) / c["degrees"])
    largest = xp.amax(terms, 1)
    return largest + xp.log(xp.exp(terms - largest[:, None]).sum(1))


def _measure_excess(xp: Any, ellipsoid: Any, z: Any) -> Any:
    """How far states z [n, dim] lie beyond an ellipsoid, [n] in standard deviations."""
    dim = z.shape[1]
    centred = z - ellipsoid[:dim]
    shape = ellipsoid[dim:-1]
    radius = ellipsoid[-1]
    whitened = centred / shape if len(shape) == dim else centred @ shape.reshape(dim, dim).T
    return xp.sqrt(xp.maximum((whitened**2).sum(1), radius**2)) - radius


def _domain_penalty(xp: Any, c: dict[str, Any], z: Any) -> Any:
    """What the energy gains outside of the bounds and the subspace, [n] or 0. Kelvin's internal/energy/domain has the formula."""
    bound_width = 1e-4
    subspace_width = 0.1

    def parabola(values: Any, lower: Any, upper: Any, width: Any) -> Any:
        return (((values - xp.minimum(xp.maximum(values, lower), upper)) / width) ** 2).sum(1)

    penalty = parabola(z, c["lower_bound"], c["upper_bound"], bound_width) if "lower_bound" in c else 0
    if "subspace_normals" in c:
        offsets = ((z - c["subspace_origin"])[:, None] * c["subspace_normals"]).sum(2)  # Tensor cores would round a matrix product.
        tolerance = c["subspace_tolerance"]
        penalty = penalty + parabola(offsets, -tolerance, tolerance, subspace_width * tolerance)
    return penalty


def _layer(c: dict[str, Any], name: str, inputs: Any) -> Any:
    return inputs @ c[f"mdn_{name}"].T + c[f"mdn_{name}_bias"]


def _mixture_network_features(xp: Any, c: dict[str, Any], x: Any) -> tuple[Any, Any]:
    """The inputs and the last hidden layer of one mixture density network, for scaled contexts."""

    def silu(a: Any) -> Any:
        return a * (1 + xp.tanh(a / 2)) / 2

    u = (x - c["mdn_x_shift"]) * c["mdn_x_scale"]
    return u, silu(_layer(c, "second", silu(_layer(c, "first", u))))


def _log_mixture_network(xp: Any, c: dict[str, Any], y: Any, x: Any) -> Any:
    """log q(y | x) [n] of scaled rows and contexts, for one member."""
    max_log_precision, wide_share, wide_std = 7, 0.001, 2
    layer = functools.partial(_layer, c)

    def log_sum_exp(a: Any) -> Any:
        top = xp.amax(a, 1)
        return top + xp.log(xp.exp(a - top[:, None]).sum(1))

    (n, dim), (u, h), v = y.shape, _mixture_network_features(xp, c, x), (y - c["mdn_y_shift"]) * c["mdn_y_scale"]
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


def _log_mixture(xp: Any, c: dict[str, Any], z: Any) -> Any:
    apart, inverses = z[:, None] - c["means"], c["inverse_factors"]  # [n, K, dim]
    white = apart * inverses if inverses.ndim == 2 else xp.einsum("kij,nkj->nki", inverses, apart)
    terms = c["log_weights"] - (white * white).sum(2)[..., None] / (2 * c["widths"] ** 2)  # [n, K, J]
    largest = xp.amax(terms, (1, 2))
    return largest + xp.log(xp.exp(terms - largest[:, None, None]).sum((1, 2)))


def log_mixture(saved: dict[str, Any], z: Any) -> Any:
    """log q(z) of the mixture to which a run's network is added; saved has its constants: sum over k, j of w[k] p[j] N(z; m[k], s[j]^2 L[k]
    L[k]^T)."""
    import torch

    return _log_mixture(torch, {name: torch.tensor(values) for name, values in _mixture_constants(saved).items()}, z)
