"""Reads a Dataset or a DataLoader of PyTorch into arrays. The program draws its own batches, the same on any number of replicas."""

from __future__ import annotations

import itertools
import sys
from collections.abc import Iterator, Mapping
from typing import Any

import numpy as np

from . import _data, _findings, _samplers

_BATCH = 256  # items that are collated at once
# Limits for a dataset without a length, which may never end.
_MAX_ROWS, _MAX_BYTES = 10**7, 4 * 2**30


def is_loader(data: Any) -> bool:
    """Reports whether the data are a Dataset or a DataLoader."""
    module = sys.modules.get("torch.utils.data")
    return module is not None and isinstance(data, (module.Dataset, module.DataLoader))


def read(data: Any, seed: int = 0) -> tuple[np.ndarray, np.ndarray | None]:
    """The rows and the labels of `read_once`, each as often as the sampler draws it."""
    rows, labels, repeats = read_once(data, seed)
    if repeats is None:
        return rows, labels
    return np.repeat(rows, repeats, 0), None if labels is None else np.repeat(labels, repeats)


def read_once(data: Any, seed: int = 0) -> tuple[np.ndarray, np.ndarray | None, np.ndarray | None]:
    """The rows [n, ...] of items x, (x,), (x, y) or {"x": ..., "y": ...}, each once; their labels [n] if they have some; and how often the
    sampler draws each, [n], unless it draws all equally often."""
    rows, labels, repeats, count, size = [], [], [], 0, 0
    dataset = getattr(data, "dataset", data)
    for x, y, draws in _batches(data, seed):
        rows.append(x)
        labels += [] if y is None else [y]
        repeats.append(np.broadcast_to(draws, len(x)))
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
    drawn = np.concatenate(repeats)
    return np.concatenate(rows), _classes(np.concatenate(labels)) if labels else None, drawn if np.ptp(drawn) else None


def once_each(values: Any, repeats: np.ndarray) -> Any:
    """Labels or contexts for the rows of `read_once`, also if they were given for those of `read`."""
    if values is None or len(values) == len(repeats) or len(values) != repeats.sum():
        return values
    return _data.array(values)[np.minimum(np.cumsum(repeats) - repeats, len(values) - 1)]


def _batches(data: Any, seed: int) -> Iterator[tuple[np.ndarray, np.ndarray | None, Any]]:
    """Yields the states and targets of batches, with how often the sampler draws each state or all of them. The order does not depend
    on shuffling, so that the same call can resume a run."""
    from torch.utils.data import DataLoader, IterableDataset

    loader = data if isinstance(data, DataLoader) else DataLoader(data, batch_size=_BATCH)
    if isinstance(loader.dataset, IterableDataset):  # the dataset decides the order
        yield from ((*_split(batch), 1) for batch in loader)
        return
    collates = loader.batch_sampler is not None
    sampler = loader.batch_sampler if collates else loader.sampler
    batched = collates or _samplers.draws_batches(sampler, seed)
    counts = _samplers.counts(sampler, batched, seed)
    indices = list(counts)
    options = {key: getattr(loader, key) for key in ("collate_fn", "num_workers", "worker_init_fn", "multiprocessing_context")}
    if not batched:  # each item is a batch
        for index, batch in zip(indices, DataLoader(loader.dataset, batch_size=None, sampler=indices, **options)):
            yield *_split(batch), counts[index]
        return

    def load(batches: list[list[Any]]) -> Iterator[tuple[np.ndarray, np.ndarray | None]]:
        how: dict[str, Any] = {"batch_sampler": batches} if collates else {"batch_size": None, "sampler": batches}
        return map(_split, DataLoader(loader.dataset, **how, **options))

    batches = [indices[first : first + _BATCH] for first in range(0, len(indices), _BATCH)]
    for batch, (x, y) in zip(batches, load(batches)):
        draws = [counts[index] for index in batch]
        if len(set(draws)) == 1:
            yield x, y, draws[0]
        elif len(x) == len(batch):
            yield x, y, draws
        else:  # collate_fn drops or adds rows, so only items that are drawn equally often can share a batch
            runs = [list(run) for _, run in itertools.groupby(sorted(batch, key=counts.__getitem__), counts.get)]
            yield from ((*part, counts[run[0]]) for run, part in zip(runs, load(runs)))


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
    _findings.warn(
        "unused_labels", f"data: y of the items (x, y) is not used, since it is no class but {targets.dtype} {list(targets.shape[1:])}"
    )
    return None
