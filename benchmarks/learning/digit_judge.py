"""Judges samples of the 8 × 8 digits of the examples by a measure that does not saturate as an AUROC does."""

import functools

import numpy as np
import torch
from torch import Tensor, nn

from benchmarks import ROOT
from benchmarks.images.frechet import frechet_distance

WHITE = 16


@functools.cache
def train_features() -> nn.Module:
    """The hidden layers of a classifier of all digits, from rows [n, 64] in [0, 1] to features [n, 32]. It is the same in every call."""
    digits = np.load(ROOT / "examples/data/digits.npz")
    x, y = torch.tensor(digits["images"]).flatten(1) / WHITE, torch.tensor(digits["labels"]).long()
    with torch.random.fork_rng():
        torch.manual_seed(0)
        net = nn.Sequential(nn.Linear(x.shape[1], 128), nn.ReLU(), nn.Linear(128, 32), nn.ReLU(), nn.Linear(32, 10))
        optimizer = torch.optim.Adam(net.parameters(), 0.005)
        for rows in torch.randint(len(x), (400, 64)):
            optimizer.zero_grad()
            nn.functional.cross_entropy(net(x[rows]), y[rows]).backward()
            optimizer.step()
    return net[:-1].requires_grad_(False)


def measure_distance(samples: Tensor, test: Tensor) -> float:
    """The Fréchet distance in those features between two sets of rows [n, 64] with pixels from 0 to 16."""
    of_samples, of_test = (train_features()(images.float() / WHITE).double() for images in (samples, test))
    return frechet_distance(of_samples, of_test)
