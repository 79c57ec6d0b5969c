"""Keeps the results of a user's function since the last checkpoint, so that a sampling that failed repeats none of its calls.

The program saves only between two steps, and a step may take many calls. It is deterministic, so after a checkpoint it makes the same requests
again, and these are answered from the journal.
"""

from __future__ import annotations

import collections
import contextlib
import hashlib
import os
import shutil
import zipfile
from typing import NamedTuple

import numpy as np

from . import _findings
from ._server import Evaluate

_MAX_BYTES = 256 << 20  # of the entries; the oldest are dropped first
_ENTRY_BYTES = 512  # that Python needs for an entry besides its numbers
_KEY_BYTES = 16
_CHECKED_STATES = 8
_RTOL = 1e-9  # of the energies of these states, as for those of a checkpoint


class _Entry(NamedTuple):
    """The answer to one request, and one of its states."""

    answer: np.ndarray  # [n, 1] energies, or [n, 1 + dim] with the gradients
    witness: np.ndarray  # [dim + 1], a state and its energy, which is finite if one of the request is

    @property
    def size(self) -> int:
        return self.answer.nbytes + self.witness.nbytes + _ENTRY_BYTES


class Journal:
    """A function that records its answers. samples is the file of the samples, beside which the checkpoint and the journal are."""

    def __init__(self, evaluate: Evaluate, dim: int, samples: str):
        self._evaluate = evaluate
        self._dim = dim
        self._path = samples + ".journal"
        self._checkpoint = samples + ".checkpoint"
        self._checkpoint_version = self._version()
        self._stored: dict[bytes, _Entry] = {}  # of an earlier call, and not yet requested
        self._recent: collections.deque[tuple[bytes, _Entry]] = collections.deque()
        self._recent_bytes = 0

    def __call__(self, x: np.ndarray, with_gradient: bool) -> tuple[np.ndarray, np.ndarray]:
        if (version := self._version()) != self._checkpoint_version:  # it has all that was answered so far
            self._checkpoint_version = version
            self._recent.clear()
            self._recent_bytes = 0
        key = hashlib.sha256(bytes([with_gradient]) + x.tobytes()).digest()[:_KEY_BYTES]
        entry = self._stored.pop(key, None)
        if entry is None:
            energy, gradient = self._evaluate(x, with_gradient)
            row = np.isfinite(energy).argmax()
            entry = _Entry(np.column_stack([energy, gradient]), np.append(x[row], energy[row]))
        self._recent.append((key, entry))
        self._recent_bytes += entry.size
        while self._recent_bytes > _MAX_BYTES:
            self._recent_bytes -= self._recent.popleft()[1].size
        return entry.answer[:, 0], entry.answer[:, 1:]

    def _version(self) -> tuple[int, int] | None:
        try:
            found = os.stat(self._checkpoint)
        except OSError:
            return None
        return found.st_ino, found.st_mtime_ns

    def load(self) -> None:
        """Reads the journal of an earlier call, if there is one and the function still has its values."""
        try:
            stored = self._read()
        except FileNotFoundError:
            return
        except (OSError, ValueError, KeyError, IndexError, EOFError, MemoryError, zipfile.BadZipFile) as error:
            _findings.warn(
                "lost_journal", f"{self._path}: it cannot be read ({error}), so the calls since the last checkpoint are made again"
            )
            return
        witnesses = [entry.witness for entry in stored.values() if len(entry.witness) == self._dim + 1 and np.isfinite(entry.witness[-1])]
        if not witnesses:
            return
        checked = np.array(witnesses)[np.unique(np.linspace(0, len(witnesses) - 1, _CHECKED_STATES).astype(int))]
        if np.allclose(self._evaluate(checked[:, :-1], False)[0], checked[:, -1], _RTOL, _RTOL):
            self._stored = stored

    def _read(self) -> dict[bytes, _Entry]:
        with zipfile.ZipFile(self._path) as archive:
            if (size := sum(member.file_size for member in archive.infolist())) > 2 * _MAX_BYTES:
                raise ValueError(f"{size} bytes, want at most {2 * _MAX_BYTES}")
        with np.load(self._path) as file:
            keys, shapes, answers, witnesses = (file[name] for name in ("keys", "shapes", "answers", "witnesses"))
        parts = np.split(answers, shapes.prod(1).cumsum()[:-1])
        rows = zip(keys, shapes, parts, witnesses, strict=True)
        return {key.tobytes(): _Entry(part.reshape(shape), witness) for key, shape, part, witness in rows}

    def save(self) -> str:
        """Writes the journal after the program has ended early. It returns a sentence on how to continue, or "" if nothing is saved."""
        entries = dict(self._recent)
        room = _MAX_BYTES - self._recent_bytes
        for key, entry in self._stored.items():
            room -= entry.size
            if room >= 0:
                entries[key] = entry
        try:
            if entries:
                self._write(entries)
        except OSError as error:
            return f"the calls since the last checkpoint are not saved: {error}"
        if not entries and self._version() is None:
            return ""
        return f"the sampling is saved in {os.path.dirname(self._path)}: the same call with resume=True continues it"

    def _write(self, entries: dict[bytes, _Entry]) -> None:
        partial = self._path + ".tmp"
        try:
            with open(partial, "wb") as file:
                with contextlib.suppress(FileNotFoundError):
                    shutil.copymode(self._path, partial)
                np.savez(
                    file,
                    keys=np.frombuffer(b"".join(entries), "uint8").reshape(-1, _KEY_BYTES),
                    shapes=np.array([entry.answer.shape for entry in entries.values()]),
                    answers=np.concatenate([entry.answer.ravel() for entry in entries.values()]),
                    witnesses=np.array([entry.witness for entry in entries.values()]),
                )
            os.replace(partial, self._path)
        finally:
            with contextlib.suppress(OSError):
                os.remove(partial)

    def remove(self) -> None:
        """Deletes the file of an earlier call."""
        with contextlib.suppress(OSError):
            os.remove(self._path)
