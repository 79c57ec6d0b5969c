"""Reads the settings and the arrays in a run's folder."""

from __future__ import annotations

import json
import os
from typing import Any


def has_current_weights(run: str) -> bool:
    """Reports whether params.safetensors has the weights that a run uses. It has earlier ones while a training continues, and after that
    was interrupted."""
    from safetensors import safe_open

    info, params = os.path.join(run, "run.json"), os.path.join(run, "params.safetensors")
    if not os.path.exists(info):  # the files were copied out of their run
        return True
    with open(info, encoding="utf-8") as file:
        state = json.load(file)
    if state.get("finished") or not os.path.exists(params):
        return bool(state.get("finished"))
    with safe_open(params, "numpy") as file:
        return bool((file.metadata() or {}).get("kelvin.checkpoint") == state.get("digest"))


def setting(run: str, section: str, key: str) -> str | None:
    """The value of a key in a run's experiment, as text; None if it has none."""
    within = None
    with open(os.path.join(run, "experiment.yaml"), encoding="utf-8-sig") as file:
        for line in file:  # Every version has stored one key on each line.
            name, colon, value = line.partition(":")
            if colon and name.isidentifier():
                within = name
            elif within == section and name.strip() == key:
                return value.strip() if '"' in value else value.partition(" #")[0].strip()
    return None


def state_kind(run: str) -> str:
    """What the numbers of a run's data are: real, binary or categorical."""
    return setting(run, "data", "states") or ("categorical" if setting(run, "data", "dataset") == "fasta" else "real")


def stored_constants(run: str) -> dict[str, Any]:
    """The arrays of a run's model that are no weights, by their names in model.safetensors."""
    from safetensors import safe_open

    with safe_open(os.path.join(run, "model.safetensors"), "numpy") as file:
        return {name: file.get_tensor(name) for name in file.keys() if name.startswith("kelvin.")}


def lacks_blend(run: str) -> bool:
    """Reports whether a run's model is a blend whose model.safetensors has only the network, as it does before the evaluation."""
    if not all(os.path.exists(os.path.join(run, name)) for name in ("experiment.yaml", "model.safetensors")):
        return False
    return setting(run, "model", "blend") == "true" and "kelvin.blend.beta" not in stored_constants(run)


def lacks_tails(run: str) -> bool:
    """Reports whether a run's model.safetensors has an ellipsoid around the rows and no tails, as that of an earlier version has."""
    if not os.path.exists(os.path.join(run, "model.safetensors")):
        return False
    names = stored_constants(run).keys()
    return "kelvin.tails" not in names and bool(names & {"kelvin.base.flat", "kelvin.base.ellipsoid"})


def target_noise(run: str) -> float | None:
    """The noise level of the target rung as the network gets it: a share of the range of the states. None off the path noise."""
    if setting(run, "tempering", "path") != "noise":
        return None
    low, high = stored_constants(run)["kelvin.fitted"].tolist()
    return float(setting(run, "tempering", "sigma_min") or "nan") * float(high - low)
