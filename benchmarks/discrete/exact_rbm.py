"""The exact likelihood and exact samples of a restricted Boltzmann machine with few hidden units, by a sum over their states."""
import pathlib

import numpy as np
from safetensors.numpy import load_file

PARTS = 64  # of the hidden states, so that an array over states and sites stays small


def solve(run: pathlib.Path, rows: np.ndarray, n: int) -> tuple[float, np.ndarray]:
    """The mean log likelihood in nats of rows [rows, sites] under the last parameters of a run, and samples [n, sites]."""
    params, mean = load_file(run / "params.safetensors"), load_file(run / "model.safetensors")["kelvin.fitted"].astype(float)
    weights = params["weights"].astype(float)
    visible, hidden = params["visible_bias"] - weights.sum(1) / 2, params["hidden_bias"] - mean @ weights  # without the centring
    units = ((np.arange(2 ** len(hidden))[:, None] >> np.arange(len(hidden))) & 1).astype(float)
    logs = np.concatenate([part @ hidden + np.logaddexp(0, visible + part @ weights.T).sum(1) for part in np.array_split(units, PARTS)])
    log_z = np.logaddexp.reduce(logs)
    energy = -(rows @ visible) - np.logaddexp(0, rows @ weights + hidden).sum(1)
    rng, chances = np.random.default_rng(0), np.exp(logs - log_z)
    drawn = units[rng.choice(len(units), n, p=chances / chances.sum())]
    samples = rng.random((n, len(visible))) < 1 / (1 + np.exp(-np.clip(drawn @ weights.T + visible, -80, 80)))
    return -float(energy.mean() + log_z), samples
