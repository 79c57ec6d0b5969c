"""Packs a run's folder into a pickle, so that this stays the same model if the folder is deleted or used again."""

from __future__ import annotations

import io
import pathlib
import re
import zipfile

from . import _folders, _program, _weights

_NOT_NEEDED = ("frames", "events.out.")  # beginnings of paths
# The model with its history. Reports and figures show rows, and other files may be the user's filled tables.
_MODEL = re.compile(
    r"experiment\.yaml|metrics\.jsonl|evaluation\.outdated|ladders\.cbor|(disagreement|job)\.txt"
    r"|(run|evaluation|tempering|frame|network|notes)\.json"
    r"|(model|params|classifier)\.safetensors|[a-z]+-[0-9a-f]{16}\.\w+|(cuts|best|trajectory)/.*"
)
_FIRST_CHECKPOINT = "cuts/00000000/"  # its chains may be at training rows
# Hashes of rows, as the headers of safetensors name them: in the files of a warm start, and in the weights of earlier versions.
_HASHES = (b'"earlier_rows"', f'"{_weights.SEEN_ROWS}"'.encode())
_IDENTIFYING = ("run.json", "model.safetensors")


def pack(folder: str, with_rows: bool) -> bytes:
    """A zip archive of a run: of its model, or with_rows also of its copy of the data, its report and its other files."""
    paths = _list_files(folder)
    names = [name for name in paths if not name.startswith(_NOT_NEEDED) and (with_rows or _MODEL.fullmatch(name))]
    later = [name for name in names if not name.startswith(_FIRST_CHECKPOINT)]
    if not with_rows and any(name.startswith("cuts/") and name.endswith("/manifest.json") for name in later):
        names = later
    content = _zip({name: paths[name] for name in names})
    if with_rows or not any(mark in content for mark in _HASHES):
        return content
    with unpack(content) as copy:
        _program.run("params", "export", "--run", copy, "--remove-row-hashes")
        return _zip({name: path for name, path in _list_files(copy).items() if _MODEL.fullmatch(name)})


def _list_files(folder: str) -> dict[str, pathlib.Path]:
    return {path.relative_to(folder).as_posix(): path for path in sorted(pathlib.Path(folder).rglob("*")) if path.is_file()}


def _zip(paths: dict[str, pathlib.Path]) -> bytes:
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, path in paths.items():
            archive.writestr(zipfile.ZipInfo(name), path.read_bytes())  # without dates, so that equal runs have equal pickles
    return content.getvalue()


def is_in(content: bytes, folder: str) -> bool:
    """Reports whether a folder still has the run of an archive."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        paths = {name: pathlib.Path(folder, name) for name in _IDENTIFYING if name in archive.namelist()}
        return all(
            path.is_file() and _identify(name, path.read_bytes()) == _identify(name, archive.read(name)) for name, path in paths.items()
        )


def _identify(name: str, content: bytes) -> bytes:
    """A file without the header of safetensors, which may have lost its hashes."""
    return content[8 + int.from_bytes(content[:8], "little") :] if name.endswith(".safetensors") else content


def unpack(content: bytes) -> _folders.Temporary:
    """A temporary folder with the run of an archive. It is deleted with the result."""
    folder = _folders.Temporary(prefix="kelvin-run-")
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        archive.extractall(folder.path)
    return folder
