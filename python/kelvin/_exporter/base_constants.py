"""Unpacks the constants of a run's base, scaling and transform."""

from __future__ import annotations

import base64
import json
import math
from typing import Any

from .run_files import lacks_blend, setting, state_kind, stored_constants


def energy_constants(run: str) -> dict[str, Any]:
    """The base and the scaling of a run for with_base, as arrays of float64."""
    import numpy as np

    if lacks_blend(run):
        raise ValueError(f"{run}: it has model.blend, and no evaluation has chosen beta: use the command resume, which ends with one")
    saved = stored_constants(run)
    mapped = "kelvin.transform" in saved and "kelvin.context.scale" in saved
    if "kelvin.transform" in saved and not mapped or "kelvin.base.discrete" in saved:
        raise ValueError(
            f"{run}: it is the default model of tables, whose maps of the columns exist only in Kelvin: use its command energies"
        )
    shift = saved["kelvin.data.shift"]
    rounded = shift.astype("float32").astype("float64")  # with the rest apart, float32 loses nothing of a large shift
    out = {"shift": rounded, "shift_rest": shift - rounded, "scale": saved["kelvin.data.scale"], "temperature": saved["kelvin.temperature"]}
    if mapped:
        out.update(_map_constants(saved["kelvin.transform"].tobytes()))
    if "kelvin.base.mean" in saved:
        out.update(mean=saved["kelvin.base.mean"], std=saved["kelvin.base.std"])
    if "kelvin.base.flat" in saved:
        out.update(flat=saved["kelvin.base.flat"])
    if "kelvin.base.ellipsoid" in saved:
        out.update(ellipsoid=saved["kelvin.base.ellipsoid"])
    if "kelvin.domain" in saved:
        out.update(_domain_constants(saved["kelvin.domain"], len(shift), int(saved.get("kelvin.symmetries", [0])[0])))
    if "kelvin.molecule" in saved:
        out.update(_molecule_constants(saved["kelvin.molecule"], len(shift) // 3))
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
    if "kelvin.blend.log_factors" in saved:  # The network corrects the mixture, which beta does not multiply.
        numbers, log_factors = saved["kelvin.base.student"].copy(), saved["kelvin.blend.log_factors"]
        numbers[2 + int(numbers[1]) :][: len(log_factors)] += log_factors
        saved = {name: array for name, array in saved.items() if name != "kelvin.base.student"} | {"kelvin.blend.student": numbers}
    if "kelvin.base.student" in saved:
        out.update({f"student_{name}": array for name, array in _student_constants(saved["kelvin.base.student"], len(shift)).items()})
    if "kelvin.blend.beta" in saved:
        large = saved.get("kelvin.blend.student")  # Blends of earlier versions have a Gaussian mixture.
        mixture = _mixture_constants(saved, "blend") if large is None else _student_constants(large, len(shift))
        out.update({f"blend_{name}": array for name, array in mixture.items()}, blend_beta=saved["kelvin.blend.beta"])
        out.update(blend_power=np.array(1.0 if "kelvin.blend.log_factors" in saved else 1 - out["blend_beta"]))
    if "kelvin.tails" in saved:
        out.update(_tails_constants(saved, out))
    if "kelvin.levels.gain" in saved:
        out.update(_levels_constants(saved, [float(setting(run, "tempering", key) or "nan") for key in ("sigma_min", "sigma_max")]))
    return out


def log_z_constants(fitted: dict[str, Any] | None) -> dict[str, Any]:
    """Further constants for with_base that normalise a conditional energy, from fitted_log_z of the run's evaluation."""
    import numpy as np

    out: dict[str, Any] = {"log_z": np.array(float(fitted["constant"]))} if fitted else {}
    if fitted and fitted.get("network"):
        numbers = np.frombuffer(base64.b64decode(fitted["network"]), "<f4").astype("float64")
        out.update({f"log_z_{name}": arrays[0] for name, arrays in _mixture_network_constants(numbers).items()})
    return out


def _tails_constants(saved: dict[str, Any], base: dict[str, Any]) -> dict[str, Any]:
    """The arrays that change an energy far from the rows; base has those of its wall. Kelvin's internal/energy/tails has the shapes."""
    import numpy as np

    floored, own, softened, projected = 1, 2, 3, 4
    (shape, level, inner), dim = saved["kelvin.tails"], len(base["shift"])
    outer_nats, stiffness = 8 + dim / 2, 2
    ellipsoid = base["ellipsoid" if "ellipsoid" in base else "flat"]
    out = {}
    if shape == floored:
        out = {f"floor_{name}": array for name, array in _student_constants(saved["kelvin.tails.floor"], dim).items()}
        out.update(floor_level=np.array(level), inner_ellipsoid=np.append(ellipsoid[:-1], inner))
    if shape == own:
        out.update(without_wall=np.array(1.0))
    if shape in (softened, projected):
        out.update(outer_nats=np.array(outer_nats))
    if shape in (floored, projected) and "flat" in base:
        out.update(outer_ellipsoid=np.append(ellipsoid[:-1], ellipsoid[-1] + math.sqrt(outer_nats / stiffness)))
    return out


def _domain_constants(numbers: Any, dim: int, ignored: int) -> dict[str, Any]:
    """The arrays that wrap angles, mark the coordinates of a Gaussian base, and describe the bounds and the subspace, whose first normals
    the network ignores. Kelvin's internal/energy/domain has the layout."""
    import numpy as np

    lower, upper, periodic = numbers[: 3 * dim].reshape(3, dim)
    no_bound, angles = np.finfo("float64").max, periodic != 0
    start, end = np.where(angles, lower, 0), np.where(angles, upper, 1)
    is_open = (lower == -no_bound) | (upper == no_bound)
    out = {"angle_start": start, "angle_period": end - start, "is_angle": angles.astype("float64"), "is_open": is_open.astype("float64")}
    out["lower_bound"] = np.where(angles | (lower == -no_bound), -np.inf, lower)
    out["upper_bound"] = np.where(angles | (upper == no_bound), np.inf, upper)
    if len(numbers) > 3 * dim:
        vectors = numbers[3 * dim : -1].reshape(-1, dim)
        out.update(subspace_origin=vectors[0], subspace_normals=vectors[1 + ignored :], subspace_tolerance=numbers[-1:])
        if ignored:
            out.update(ignored_normals=vectors[1 : 1 + ignored])
    return out


def _molecule_constants(numbers: Any, count: int) -> dict[str, Any]:
    """The pairs of atoms as differences [pairs, count], and the wall of their distances. Kelvin's internal/energy/molecule has the layout."""
    import numpy as np

    atoms, parents = numbers[: 2 * count].astype(int).reshape(2, count)
    ends = np.eye(count)[atoms]
    pairs = np.concatenate([(ends - ends[parents])[1:], (ends - ends[parents[parents]])[2:]])
    return {"molecule_pairs": pairs, "molecule_wall": numbers[-2 * len(pairs) - 1 :]}


def _map_constants(transform: bytes) -> dict[str, Any]:
    """The arrays of _state_in_cell, from the JSON of a conditional run's transform; Kelvin's internal/data/columns has the formulas."""
    import numpy as np

    cell_nodes, coarse_step, breach_cost = 32, 0.002, 6 * math.log(10)
    columns = json.loads(transform)["numbers"]
    out: dict[str, Any] = {}
    nodes = cell_nodes if any("point_masses" in n or n.get("step", 0) > coarse_step * n["std"] for n in columns) else 1
    for j, n in enumerate(columns):
        masses, step, width = [mass["value"] for mass in n.get("point_masses", [])], n.get("step", 0), n.get("width", 0)
        bounds = [n.get("min", -math.inf), n.get("max", math.inf)]
        walls = [bound + sign * (width if bound in masses else step) / 2 for bound, sign in zip(bounds, (-1, 1))]
        costs = [math.inf if n.get(given) else breach_cost for given in ("given_min", "given_max")]
        places = (np.arange(nodes) * (12 * j + 1) + 5 * j) % nodes
        arrays = {
            "x": n["x"],
            "z": n["z"],
            "masses": masses,
            "form": [step, width, *bounds, *walls, *costs],
            "places": (places + 0.5) / nodes,
        }
        out.update({f"map_{j}_{name}": np.array(values, "float64") for name, values in arrays.items()})
    return out


def _levels_constants(saved: dict[str, Any], shares: list[float]) -> dict[str, Any]:
    """The arrays of levels_energy. shares has the lowest and the highest level as shares of the range."""
    import numpy as np

    out = {name.replace("kelvin.levels.", "levels_"): saved[name].astype("float64") for name in saved if name.startswith("kelvin.levels.")}
    numbers, (low, high) = saved["kelvin.covariance"], saved["kelvin.fitted"]
    rows, columns = map(int, numbers[:2])
    mean, variances, left, right = np.split(numbers[2:], np.cumsum([rows * columns, rows * columns, rows * rows]))
    out.update(axes_mean=mean, axes_variances=variances, axes_left=left.reshape(rows, rows), axes_right=right.reshape(columns, columns))
    pixel_moments = np.array([mean.mean(), np.sqrt(mean.var() + variances.mean())])
    return out | {"pixel_moments": pixel_moments, "pixel_range": np.array([low, high]), "noise_range": np.array(shares) * (high - low)}


def _mixture_network_constants(numbers: Any) -> dict[str, Any]:
    """The arrays [members, ...] of averaged mixture density networks from their stored vector; Kelvin's package internal/energy/mdn has
    the formula."""
    import numpy as np

    d, c, k, h, covariance = map(int, numbers[:5])
    shapes: dict[str, tuple[int, ...]] = {"x_shift": (c,), "x_scale": (c,), "y_shift": (d,), "y_scale": (d,)}
    for name, outputs, inputs in [("first", h, c), ("second", h, h), ("logit", k, h), ("mean", k * d, h), ("precision", k * d, h)]:
        shapes |= {name: (outputs, inputs), f"{name}_bias": (outputs,), **({"slope": (d, c)} if name == "mean" else {})}
    couplings: list[dict[str, tuple[int, ...]]] = [{}, {"lower": (k * d * d, h), "lower_bias": (k * d * d,)}, {"shared": (d, d)}]
    shapes |= couplings[covariance]  # diagonal, full or shared
    ends = np.cumsum([math.prod(shape) for shape in shapes.values()])
    if len(numbers) % (5 + ends[-1]):
        raise ValueError(f"kelvin.base.network: {len(numbers)} numbers, want {5 + ends[-1]}: use the kelvin_model.py of the run's version")
    parts = np.split(numbers.reshape(-1, 5 + ends[-1])[:, 5:], ends, 1)
    return {f"mdn_{name}": part.reshape(-1, *shape) for (name, shape), part in zip(shapes.items(), parts)}


def _student_constants(numbers: Any, dim: int) -> dict[str, Any]:
    """The arrays of a Student mixture for states of dim numbers, from its stored vector. Kelvin's internal/fit/students has the layout."""
    import numpy as np

    count, rank = map(int, numbers[:2])
    ends = np.cumsum([rank, count, count, count * rank])
    columns, log_weights, degrees, means, packed = np.split(np.asarray(numbers[2:], "float64"), ends)
    columns, means = columns.astype(int), means.reshape(count, rank)
    rows, within = (np.arange(rank),) * 2 if len(packed) == count * rank else np.tril_indices(rank)
    whitening = np.zeros((count, rank, dim))
    whitening[:, rows, columns[within]] = packed.reshape(count, -1)
    centre = np.zeros(dim)
    centre[columns] = (np.exp(log_weights - np.logaddexp.reduce(log_weights)) @ means).astype("float32")
    log_gamma = np.vectorize(math.lgamma)
    log_peaks = log_weights + log_gamma((degrees + rank) / 2) - log_gamma(degrees / 2) - rank / 2 * np.log(degrees * math.pi)
    return {
        "centre": centre,
        "whitening": whitening.reshape(count * rank, dim),
        "offsets": np.einsum("kij,kj->ki", whitening[:, :, columns], means - centre[columns]),
        "log_peaks": log_peaks + np.log(whitening[:, np.arange(rank), columns]).sum(1),
        "degrees": degrees,
    }


def _mixture_constants(saved: dict[str, Any], part: str = "base") -> dict[str, Any]:
    import numpy as np

    w, m, factors, p, s = (np.asarray(saved[f"kelvin.{part}.{name}"]) for name in ("weights", "means", "factors", "shares", "widths"))
    diagonal, dim = factors.ndim == 2, m.shape[1]
    log_det = np.log(factors if diagonal else np.diagonal(factors, axis1=1, axis2=2)).sum(1)
    log_weights = (np.log(w) - log_det - dim / 2 * math.log(2 * math.pi))[:, None] + np.log(p) - dim * np.log(s)
    return {"means": m, "inverse_factors": 1 / factors if diagonal else np.linalg.inv(factors), "log_weights": log_weights, "widths": s}
