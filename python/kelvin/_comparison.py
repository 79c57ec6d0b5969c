"""Compares Kelvin with the function that the user wrote: chooses the points, gets Kelvin's values, and words the verdict.

An exporter, the importer or a backend may change a function, and chains mix as well for a wrong one. Each comparison returns a verdict
that begins with VERDICT, or "" if the two agree.
"""

from __future__ import annotations

import glob
import json
import os
import pathlib
from typing import Any

import numpy as np

from . import _agreement, _findings, _folders, _program, _report, _sites
from ._reference import Reference, Values
from ._samples import Samples

VERDICT = "differs from your function"
RUN_FILE = "disagreement.txt"  # in a run's folder, with the verdict
INITIAL, TRAINED = "with the initial weights", "with the trained weights"

_ADVICE = "look for Python state, random numbers, custom gradients or operations across the batch in it; without these, report a bug"
_POINTS = 32  # of each kind
_SCANNED_NUMBERS = 1 << 15  # of the states among which Kelvin looks for extreme and non-finite energies
_SCANNED_BYTES = 1 << 31  # those states times the size of the export, since a pretrained network takes long for each
_WIDENINGS = (2, 4)  # of states around their mean, as on hotter rungs
_NEGLIGIBLE = 50  # nats above the samples, plus one for each coordinate
_BACKEND_RTOL = 1e-4  # sums of many terms in float32
_TAPE_RTOL = {"float32": 2e-6, "float64": 1e-9}  # by the type of the function's constants
_SITES_ATOL = 0.02  # nats, the default standard error of log Z
_SITES_SHARE = 0.25  # of the samples, at which the energies must differ


def of_posterior(reference: Reference, probes: str, beta: float) -> str:
    """Compares at the points of `coordinator sample --probes`: final states, starts, and where the sampler found no finite energy."""
    found = read_values(probes)
    final = found.get("final")
    ceiling = _ceiling(final, beta) if final else np.inf
    if outside := found.get("non_finite"):
        rows = spaced(len(outside.x), 4 * _POINTS)
        if final:
            with np.errstate(all="ignore"):
                distances = np.abs((outside.x - final.x.mean(0)) / final.x.std(0)).max(1)
            rows = np.union1d(rows, np.argsort(distances)[:_POINTS])
        found["non_finite"] = outside[rows]
    for kind, where in [("final", "a sample"), ("non_finite", "a point that was rejected"), ("start", "a starting point")]:
        if kind in found and (text := _agreement.disagreement(reference, found[kind], rtol=_TAPE_RTOL[reference.dtype], ceiling=ceiling)):
            return _verdict(text, where)
    return ""


def of_sites(model: _sites.Model, samples: Samples) -> str:
    """Compares the energies of samples with the potential energy that the own samplers of NumPyro or PyMC use.

    `of_posterior` cannot see a fault in the function that Kelvin makes of a model. Such a fault is at most points, and rounding next to
    a bound only at a few.
    """
    if len(samples) == 0 or samples.energy is None:
        return ""
    rows = np.flatnonzero(model.comparable(samples.x))
    if len(rows) == 0:
        return ""
    rows = rows[spaced(len(rows))]
    x, energy = samples.x[rows], samples.energy[rows]
    try:
        own = model.potential_energy(x)
    except _sites.OtherSitesError as error:
        return f"{VERDICT}: {error}; do: report a bug"
    except Exception as error:  # these samplers refuse some models that have a density
        _findings.warn(
            "not_compared", f"Kelvin's energies were not compared with those of {model.reference}: {type(error).__name__}: {error}"
        )
        return ""
    rtol = _TAPE_RTOL["float64"] if model.float64 and x.dtype == "float64" else _BACKEND_RTOL
    differs = ~(np.abs(energy - own) <= _SITES_ATOL + rtol * np.abs(energy))
    if differs.mean() < _SITES_SHARE:
        return ""
    i = differs.argmax()
    point = np.array2string(x[i], separator=", ", threshold=8, max_line_width=1000)
    return _verdict(f"at x = {point} the energy is {energy[i]:.9g} in Kelvin and {own[i]:.9g} by {model.reference}", "a sample")


def of_bounded_loops(energy: Any, samples: np.ndarray, bounds: np.ndarray, probes: str, beta: float, limit: int) -> str:
    """Checks that the limit of iterations has cut nothing off a JAX function of batches. It looks only at rejected points close to the
    samples [n, ...] and within the bounds [2, dim], since elsewhere the function may never return."""
    found = read_values(probes)
    if "non_finite" not in found or "final" not in found:
        return ""
    rows, rejected = samples.reshape(len(samples), -1), found["non_finite"].x
    lower, upper = np.clip([rows.min(0) - rows.std(0), rows.max(0) + rows.std(0)], bounds[0], bounds[1])
    near = rejected[((rejected > lower) & (rejected < upper)).all(1)]
    if len(near) == 0:
        return ""
    near = near[spaced(len(near))]
    own = np.asarray(energy(near.reshape(-1, *samples.shape[1:]))).ravel()
    matters = np.flatnonzero(own < _ceiling(found["final"], beta))
    if len(matters) == 0:
        return ""
    i = matters[own[matters].argmin()]
    text = f"at x = {near[i].tolist()} the energy is nan in Kelvin and {own[i]:.9g} in your function"
    return f"{VERDICT}: {text} (a while loop was stopped); do: use max_loop_iterations={100 * limit}"


def of_samples(reference: Reference, samples: np.ndarray, beta: float = 1.0, backend: str | None = None) -> str:
    """Compares at and around samples [n, ...] on the backend that has drawn them, or on all that may have, for which XLA compiles."""
    return _on_backends(reference, samples, "among or near the samples", ["--backend", backend] if backend else [], beta=beta)


def of_energies(x: np.ndarray, energy: np.ndarray, own: np.ndarray, tolerance: float) -> str:
    """Compares Kelvin's energies [n] of samples x [n, ...] with those of the user's function, up to a tolerance in nats."""
    differences = np.nan_to_num(np.abs(energy - own), nan=np.inf)
    if differences[i := differences.argmax()] <= tolerance < np.inf:
        return ""
    point = np.array2string(x[i].ravel(), separator=", ", threshold=8, max_line_width=1000)
    return _verdict(f"at x = {point} the energy is {energy[i]:.9g} in Kelvin and {own[i]:.9g} in your function", "a sample")


def before_training(reference: Reference, data: np.ndarray) -> str:
    """Compares the network at and around rows [n, ...] of the data. It uses the Go backend, which compiles at once."""
    return _on_backends(reference, data, INITIAL, ["--backend", "go"])


def after_training(reference: Reference, states: np.ndarray, folder: str) -> str:
    """Compares the network, which has the weights of a run, at its `trained_states` and on its backends."""
    info = json.loads(pathlib.Path(folder, "run.json").read_text(encoding="utf-8"))
    backend = info["backend"] if info.get("chains_on") in (None, "", info["backend"]) else "auto"
    return _on_backends(reference, states, TRAINED, ["--trained", os.path.join(folder, "params.safetensors"), "--backend", backend])


def trained_states(data: np.ndarray, folder: str) -> np.ndarray:
    """Rows of the data [n, ...] and samples of a run, as its network gets them: [m, dim]."""
    states = [scanned(data)]
    if os.path.exists(path := os.path.join(folder, "samples.npz")):
        with np.load(path) as samples:
            states += [scanned(samples["x"])] if samples["x"][0].size == states[0].shape[1] else []
    return _network_inputs(np.concatenate(states), folder)


def stored_keys(keys: dict[str, Any], folder: str) -> dict[str, Any]:
    """The keys of an export, with the copies of its files that a run's folder has."""
    keys = dict(keys)
    for path in glob.glob(os.path.join(glob.escape(os.path.abspath(folder)), "model-*")):
        keys["params" if path.endswith(".safetensors") else "path"] = path
    return keys


def _network_inputs(x: np.ndarray, folder: str) -> np.ndarray:
    """Rows [n, dim] in the units of the data, scaled and whitened as a run does before it calls the network."""
    from safetensors import safe_open

    with safe_open(os.path.join(folder, "model.safetensors"), "numpy") as file:
        saved = {name.removeprefix("kelvin."): file.get_tensor(name) for name in file.keys() if name.startswith("kelvin.")}
    if len(saved.get("data.shift", ())) == x.shape[1]:
        x = (x - saved["data.shift"]) * saved["data.scale"]
    if "levels.gain" in saved:  # on noise levels the network gets standardised rows
        x = (x - x.mean()) / (x.std() or 1)
    if "whitening.matrix" in saved:
        x, matrix = x - saved["whitening.mean"], saved["whitening.matrix"]
        x = x * matrix if matrix.ndim == 1 else x @ matrix.T
    return x


def _on_backends(reference: Reference, states: np.ndarray, where: str, flags: list[Any], beta: float | None = None) -> str:
    """Lets Kelvin evaluate many states and wider copies of them, and compares some: evenly spaced, extreme and non-finite ones.

    With beta the states are samples of exp(-beta E), so that points of far higher energy do not matter.
    """
    states = scanned(states)
    if reference.contexts is not None:  # which may be images
        states = states[spaced(len(states), max(_POINTS, _SCANNED_NUMBERS // reference.contexts[0].size))]
    size = sum(os.path.getsize(reference.keys[key]) for key in ("path", "params") if key in reference.keys)
    states = states[spaced(len(states), max(_POINTS, _SCANNED_BYTES // size))]
    n = len(states)
    if n == 0:
        return ""
    mean = states.mean(0)
    x = np.concatenate([states, mean + np.resize(_WIDENINGS, (n, 1)) * (states - mean)])
    if reference.noise:
        levels = np.linspace(0.05, 0.95, 7) if reference.time else np.geomspace(0.01, 2, 7) * (np.ptp(states) or 1)
        x = np.column_stack([x, np.resize(levels, len(x))])
    try:
        engines = evaluate(reference.keys, reference.with_contexts(x).astype("float32"), [*flags, *reference.flags])
    except _program.KelvinError as error:
        _findings.warn("not_compared", f"Kelvin's energies were not compared with your function: {error}")
        return ""
    for engine, values in engines.items():
        broken = np.flatnonzero(~np.isfinite(values.energy) | ~np.isfinite(values.gradient).all(1))
        extremes = [values.energy[:n].argmin(), values.energy[:n].argmax()]
        rows = np.unique(np.concatenate([spaced(n), n + spaced(n, _POINTS - 2), extremes, broken[spaced(len(broken))]]))
        ceiling = _ceiling(values[:n], beta) if beta else np.inf
        if text := _agreement.disagreement(reference, values[rows], rtol=_BACKEND_RTOL, far=rows >= n, ceiling=ceiling):
            return _verdict(text, f"{where}, backend {engine}")
    return ""


def evaluate(keys: dict[str, Any], x: np.ndarray, flags: list[Any]) -> dict[str, Values]:
    """Kelvin's values of an exported function at rows x [n, dim], for each engine that the flags of `coordinator probe` select."""
    with _folders.Temporary() as folder:
        points, out = os.path.join(folder, "points.npz"), os.path.join(folder, "values.npz")
        np.savez(points, x=np.ascontiguousarray(x, "float64"))
        params = ["--params", keys["params"]] if "params" in keys else []
        _program.run("probe", points, "--model", keys["path"], *params, *flags, "--out", out)
        return read_values(out)


def read_values(path: str) -> dict[str, Values]:
    with np.load(path) as file:
        names = [key.removesuffix(".x") for key in file if key.endswith(".x")]
        return {name: Values(file[f"{name}.x"], file[f"{name}.energy"], file[f"{name}.gradient"]) for name in names}


def scanned(states: np.ndarray) -> np.ndarray:
    """Evenly spaced states as rows of float64, without those that have missing values."""
    size = int(np.prod(states.shape[1:]))
    rows = np.asarray(states[spaced(len(states), max(_POINTS, min(32 * _POINTS, _SCANNED_NUMBERS // size)))], "float64").reshape(-1, size)
    return np.asarray(rows[np.isfinite(rows).all(1)])


def spaced(n: int, count: int = _POINTS) -> np.ndarray:
    return np.linspace(0, n - 1, min(n, count)).astype(int)


def _ceiling(samples: Values, beta: float) -> float:
    finite = samples.energy[np.isfinite(samples.energy)]
    return float(finite.max() + (_NEGLIGIBLE + samples.x.shape[1]) / beta) if len(finite) else np.inf


def _verdict(text: str, where: str) -> str:
    return f"{VERDICT}: {text} ({where}); do: {_ADVICE}"


def record(folder: str, verdict: str) -> None:
    """Stores the outcome of a comparison in a run's folder."""
    path = pathlib.Path(folder, RUN_FILE)
    if verdict:
        path.write_text(verdict + "\n", encoding="utf-8")
        _report.overrule(folder, verdict)
    else:
        path.unlink(missing_ok=True)


def recorded(folder: str) -> str:
    """The disagreement that is stored in a run's folder; "" if there is none."""
    path = pathlib.Path(folder, RUN_FILE)
    return path.read_text(encoding="utf-8").strip() if path.exists() else ""


def overruled(found: dict[str, Any], verdict: str) -> dict[str, Any]:
    """An answer of the program with a disagreement in place of its verdicts, unless that is ""."""
    if not verdict:
        return found
    others = {"samples_verdict": verdict, "mixes": False, "status": "wrong_energy", "samples_status": "wrong_energy"}
    return {**found, "verdict": verdict, **{key: value for key, value in others.items() if key in found}}
