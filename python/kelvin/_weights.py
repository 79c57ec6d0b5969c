"""Finds the weights with which a run answers questions. Its files have earlier ones after a continued training was interrupted."""

from __future__ import annotations

import contextlib
import glob
import os
import pathlib
import shutil
from collections.abc import Iterator
from typing import Any

from . import _folders, _program
from ._exporter import run_files

SEEN_ROWS = "kelvin.rows"  # the key in the metadata with the record of the trained rows, which a run has in seen_rows.json
_NAMES = ("kelvin.columns", SEEN_ROWS)  # The first has the names of the columns, their categories and the classes.


@contextlib.contextmanager
def in_use(folder: str, *, named: bool = False, whole: bool = False) -> Iterator[str]:
    """Yields a folder with a run's experiment and exports, whose params.safetensors and model.safetensors have the weights in use.

    That is the run's own folder, unless the program has to write them. named asks for files with `names`, and whole for
    the tails of the energy, which earlier versions left out.
    """
    current = run_files.has_current_weights(folder)
    if current and not run_files.lacks_blend(folder) and not (whole and run_files.lacks_tails(folder)) and (not named or names(folder)):
        yield folder
        return
    with _folders.Temporary(prefix="kelvin-weights-") as fresh:
        try:
            _program.run("params", "export", "--run", folder, "--in-use", fresh)
        except _program.KelvinError:
            if not current:
                raise
            fresh = folder  # a run of the first versions needs its data; the warm start then warns that it has no names
        else:
            for path in [os.path.join(folder, "experiment.yaml"), *glob.glob(os.path.join(glob.escape(folder), "model-*"))]:
                shutil.copy(path, fresh)
        yield fresh


def names(folder: str) -> dict[str, str]:
    """The metadata of a run's model that identifies its data; empty if it has none."""
    from safetensors import safe_open

    path = os.path.join(folder, "model.safetensors")
    if not os.path.exists(path):
        return {}
    with safe_open(path, "numpy") as file:
        found = {key: text for key, text in (file.metadata() or {}).items() if key in _NAMES}
    with contextlib.suppress(FileNotFoundError):
        found.setdefault(SEEN_ROWS, pathlib.Path(folder, "seen_rows.json").read_text())
    return found


def read(folder: str) -> dict[str, Any]:
    """See `Run.weights`."""
    from safetensors.numpy import load_file

    with in_use(folder) as files:
        return load_file(os.path.join(files, "params.safetensors"))
