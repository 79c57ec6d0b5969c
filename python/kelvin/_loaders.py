"""Reads a Dataset or a DataLoader of PyTorch into arrays. The program draws its own batches, the same on any number of replicas."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import numpy as np

from . import _data, _program

_BATCH = 256  # items that are collated at once
# Limits for a dataset without a length, which may never end.
_MAX_ROWS, _MAX_BYTES = 10**7, 4 * 2**30


def is_loader(data: Any) -> bool:
    """Reports whether the data are a Dataset or a DataLoader."""
    module = sys.modules.get("torch.utils.data")
    return module is not None and isinstance(data, (module.Dataset, module.DataLoader))


def read(data: Any) -> tuple[np.ndarray, np.ndarray | None]:
    """The rows [n, ...] of one pass over items x, (x,), (x, y) or {"x": …, "y": …}, and their labels [n] if they have some."""
    rows, labels, count, size = [], [], 0, 0
    dataset = getattr(data, "dataset", data)
    for batch in _batches(data):
        x, y = _split(batch)
        rows.append(x)
        labels += [] if y is None else [y]
        count, size = count + len(x), size + x.nbytes
        if not hasattr(dataset, "__len__") and (count > _MAX_ROWS or size > _MAX_BYTES):
            raise ValueError(
                f"data: {type(dataset).__name__} has no length, and has not ended after {count:,} rows with {size:,} bytes: "
                "give a finite dataset, or write the rows to files and give their path"
            )
    if count == 0:
        raise ValueError(f"data: {type(dataset).__name__} has no items, want a row for each state")
    if len(shapes := {x.shape[1:] for x in rows}) > 1:
        raise ValueError(f"data: items of the shapes {sorted(shapes)}, want one shape: pad them in the dataset")
    return np.concatenate(rows), _classes(np.concatenate(labels)) if labels else None


def _batches(data: Any) -> Iterator[Any]:
    """Yields collated batches. Their order does not depend on shuffling, so that the same call can resume a run."""
    from torch.utils.data import DataLoader, IterableDataset, RandomSampler

    loader = data if isinstance(data, DataLoader) else DataLoader(data, batch_size=_BATCH)
    if isinstance(loader.dataset, IterableDataset) or loader.batch_sampler is None:  # the dataset decides the order, or the batches
        yield from loader
        return
    chosen: Iterable[int] = loader.sampler
    if loader.batch_size is None:
        chosen = (i for batch in loader.batch_sampler for i in batch)
    elif type(chosen) is RandomSampler:
        chosen = range(len(loader.sampler.data_source))
    indices = sorted(chosen)
    batches = [indices[first : first + _BATCH] for first in range(0, len(indices), _BATCH)]
    workers = {"num_workers": loader.num_workers, "worker_init_fn": loader.worker_init_fn}
    yield from DataLoader(loader.dataset, batch_sampler=batches, collate_fn=loader.collate_fn, **workers)


def _split(batch: Any) -> tuple[np.ndarray, np.ndarray | None]:
    """The states of a batch, and its targets."""
    parts = list(batch) if isinstance(batch, (list, tuple)) else [batch]
    if isinstance(batch, Mapping):
        if len(batch) > 1 and set(batch) != {"x", "y"}:
            raise TypeError(f"data: items with the keys {list(batch)}, want x and y: select them in the dataset or its collate_fn")
        parts = [batch[key] for key in sorted(batch)]
    if len(parts) not in (1, 2) or not hasattr(parts[0], "shape"):
        raise TypeError(
            f"data: items of {len(parts)} parts, the first a {type(next(iter(parts), None)).__name__}, want a tensor x or (x, y)"
        )
    return _data.array(parts[0]), _data.array(parts[1]) if len(parts) == 2 else None


def _classes(targets: np.ndarray) -> np.ndarray | None:
    """The targets of the items as labels [n]; None, with a warning, if they are no classes."""
    if targets.size == len(targets) and (targets.dtype.kind != "f" or (targets == targets.round()).all()):
        return targets.ravel().astype("int64") if targets.dtype.kind in "bf" else targets.ravel()
    _program.warn(f"data: y of the items (x, y) is not used, since it is no class but {targets.dtype} {list(targets.shape[1:])}")
    return None
