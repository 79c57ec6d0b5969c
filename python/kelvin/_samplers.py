"""Finds out how often the sampler of a DataLoader draws each item, so that the items can be split before any is repeated."""

from __future__ import annotations

import collections
import contextlib
import random
from collections.abc import Iterator
from typing import Any

import numpy as np

# Weights are met by repeating items. The rarest item occurs once, unless that takes more rows than the sampler draws, and more than this
# many for each item.
_MAX_MEAN_REPEATS = 10


def counts(sampler: Any, batched: bool, seed: int) -> dict[Any, int]:
    """How often each index occurs in the training, by the indices in their order. An index with 0 may still be a test row.

    batched says that the sampler yields batches of indices. The result depends on the seed, and not on earlier draws, so that the same
    call can resume a run.
    """
    from torch.utils.data import BatchSampler, RandomSampler, WeightedRandomSampler

    if type(sampler) is BatchSampler:
        sampler, batched = sampler.sampler, False
    if type(sampler) is RandomSampler:
        return dict.fromkeys(range(len(sampler.data_source)), 1)
    if type(sampler) is WeightedRandomSampler and sampler.replacement:
        return _in_proportion(sampler.weights.cpu().numpy(), sampler.num_samples)
    with _seeded(sampler, seed):
        draws = ([*map(_plain, draw)] if batched else [_plain(draw)] for draw in sampler)
        drawn = collections.Counter(index for draw in draws for index in draw)
    return dict(sorted(drawn.items()))


def draws_batches(sampler: Any, seed: int) -> bool:
    """Reports whether a sampler yields lists of indices."""
    with _seeded(sampler, seed):
        return isinstance(_plain(next(iter(sampler), None)), list)


def _plain(draw: Any) -> Any:
    """An index or a list of them as values of Python. Equal tensors would be different keys."""
    if isinstance(draw, (list, range)):
        return [*map(_plain, draw)]
    return draw.tolist() if hasattr(draw, "tolist") else draw


def _in_proportion(weights: np.ndarray, draws: int) -> dict[Any, int]:
    """Whole numbers in proportion to the positive weights. Systematic rounding in the order of the weights gives each class its share."""
    if not (np.isfinite(weights).all() and weights.min() >= 0 and weights.max() > 0):
        raise ValueError("data: the weights of the WeightedRandomSampler must be finite and not negative, and some positive")
    chosen = np.flatnonzero(weights)
    order = np.argsort(weights[chosen], kind="stable")
    shares = weights[chosen][order] / weights.sum()
    total = min(1 / shares[0], max(draws, _MAX_MEAN_REPEATS * len(chosen)))
    repeats = np.empty(len(chosen), "int64")
    repeats[order] = np.diff(np.floor(np.cumsum(shares) * total + 0.5), prepend=0)
    return dict(zip(chosen.tolist(), repeats.tolist()))


@contextlib.contextmanager
def _seeded(sampler: Any, seed: int) -> Iterator[None]:
    """A context in which the global generators have a seed. Afterwards they and the sampler's own are as they were."""
    import torch

    own = getattr(sampler, "generator", None)
    with contextlib.ExitStack() as stack:
        stack.callback(random.setstate, random.getstate())
        stack.callback(np.random.set_state, np.random.get_state())
        for generator in [torch.default_generator, *([own] if isinstance(own, torch.Generator) else [])]:
            stack.callback(generator.set_state, generator.get_state())
        random.seed(seed)
        np.random.seed(seed % 2**32)
        torch.default_generator.manual_seed(seed)
        yield
