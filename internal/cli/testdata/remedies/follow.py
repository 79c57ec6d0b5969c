"""Follows remedies in Python. TestRemediesCanBeFollowed adds the calls."""

import re
import warnings

import kelvin
import numpy as np

rows = np.loadtxt("rows.csv", delimiter=",", dtype="float32")
run = kelvin.Run("run")
SMALL = {"sampler": {"kind": "mala", "steps": 2}, "tempering": {"rungs": 3, "chains": 4}, "seed": 1}


def merge(usual, remedy):
    return {**usual, **{name: {**usual.get(name, {}), **value} if isinstance(value, dict) else value for name, value in remedy.items()}}


def show(call):
    with warnings.catch_warnings(record=True) as seen:
        warnings.simplefilter("always")
        try:
            result = repr(call())
        except ImportError:
            result = "needs PyTorch"
        except Exception as error:
            result = f"error: {error!r}"
    wrong = [str(w.message) for w in seen if re.search(r"--[a-z]|…[})]", re.sub(r"`[^`]*`", "", str(w.message)))]
    print(f"error: no Python: {wrong}" if wrong else result, flush=True)


def train(**remedy):
    usual = {"steps": 20, "read": {"standardise": False}, "model": {"kind": "mlp", "hidden": [4], "base": "gaussian"}, "train": {"batch": 16}}
    usual["evaluate"] = {"samples": 16, "scans": 20, "measure": 20}
    return kelvin.train(rows, progress=False, **merge({**SMALL, **usual}, remedy)).energy(rows[:4]).tolist()


def sample_run(**remedy):
    return run.sample(16, seed=1, **remedy).tolist()


def sample_given(**remedy):
    return run.sample(16, given={0: 0.0}, **merge(SMALL, remedy)).tolist()


def sample_energy(**remedy):
    import torch

    return kelvin.sample(lambda x: torch.sum(x * x, 1), 1, 16, progress=False, **merge(SMALL, remedy)).tolist()


def diagnose_chains(scans=50, **remedy):
    import torch

    torch.manual_seed(0)
    network = torch.nn.Sequential(torch.nn.Linear(3, 4), torch.nn.Tanh(), torch.nn.Linear(4, 1))
    with kelvin.Chains(network, rows, **merge({**SMALL, "model": {"base": "gaussian"}}, remedy)) as chains:
        return chains.step().tolist(), chains.diagnose(scans=scans)["verdict"]


# CALLS
