#!/usr/bin/env python3
"""Builds the wheels of the Python package kelvin-ebm: its source, and the programs for a platform. The standard library is enough.

    python3 scripts/wheels.py [PLATFORM…]     by default all of them, to dist/ or the folder in DIST

The same commit gives the same bytes. This file is also the build backend that pyproject.toml names: `pip install` of a checkout or of a git
URL builds the programs for this machine, with Go.
"""

from __future__ import annotations

import base64
import contextlib
import csv
import hashlib
import io
import json
import os
import platform as machine
import re
import shlex
import shutil
import subprocess
import sys
import sysconfig
import tempfile
import time
import zipfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
MODULE = "github.com/kelvin-ebm/kelvin"
# The exporter of PyTorch 2.6 refuses names in dynamic_shapes, and that of 2.7 imports onnxscript._framework_apis.torch_2_7.
EARLIEST_JAX = "0.8.3"  # whose plugin for CUDA has compiled Kelvin's programs
TORCH_EXTRA = ("torch>=2.7", "onnx", "onnxscript>=0.2.2")
PROGRAMS = ("coordinator", "replica")
ENTRY_POINTS = b"""[console_scripts]
kelvin = kelvin._program:main
coordinator = kelvin._program:main
replica = kelvin._program:replica
"""


@dataclass(frozen=True)
class Platform:
    """The platform of a wheel, and how its program is built."""

    name: str
    tags: str  # platform tags of the wheel, separated by dots
    env: dict[str, str] = field(default_factory=dict)  # for `go build`; empty: the wheel has no program
    xla: bool = False  # the program can use XLA's plugin, which the wheel requires

    @property
    def suffix(self) -> str:
        """The ending of a program's name."""
        return ".exe" if self.env.get("GOOS", sys.platform[:3]) in ("windows", "win") else ""


PLATFORMS = [
    Platform(
        "linux-x86_64",
        "manylinux_2_28_x86_64",
        {"GOOS": "linux", "GOARCH": "amd64", "CGO_ENABLED": "1", "CC": str(ROOT / "scripts/cc-glibc.sh")},
        xla=True,
    ),
    Platform("musl-x86_64", "musllinux_1_2_x86_64", {"GOOS": "linux", "GOARCH": "amd64", "CGO_ENABLED": "0"}),
    Platform("linux-aarch64", "manylinux_2_17_aarch64.musllinux_1_2_aarch64", {"GOOS": "linux", "GOARCH": "arm64", "CGO_ENABLED": "0"}),
    Platform("macos-arm64", "macosx_12_0_arm64", {"GOOS": "darwin", "GOARCH": "arm64", "CGO_ENABLED": "0"}),
    Platform("macos-x86_64", "macosx_12_0_x86_64", {"GOOS": "darwin", "GOARCH": "amd64", "CGO_ENABLED": "0"}),
    Platform("windows-x86_64", "win_amd64", {"GOOS": "windows", "GOARCH": "amd64", "CGO_ENABLED": "0"}),
    Platform("any", "any"),
]


def here() -> Platform:
    """This machine, for which its own compiler is enough."""
    tag = re.sub(r"[-.]", "_", sysconfig.get_platform())
    xla = (
        tag == "linux_x86_64"
        and any(shutil.which(c) for c in (os.environ.get("CC", "cc"), "gcc", "clang"))
        and machine.libc_ver()[0] == "glibc"  # on musl the name is empty in older Pythons
    )
    return Platform("here", tag, {"CGO_ENABLED": "1" if xla else "0"}, xla=xla)


def git(*args: str) -> str:
    try:
        return subprocess.run(["git", *args], cwd=ROOT, check=True, capture_output=True, text=True).stdout.strip()
    except (OSError, subprocess.CalledProcessError):
        return ""


def version() -> str:
    """The tag v0.3.0 gives 0.3.0, the fifth commit after it 0.3.1.dev5; KELVIN_VERSION overrides this."""
    if named := os.environ.get("KELVIN_VERSION"):
        return named
    found = re.fullmatch(r"v(\d+)\.(\d+)\.(\d+)-(\d+)-g\w+", git("describe", "--tags", "--long", "--match", "v[0-9]*"))
    if not found:
        return f"0.1.0.dev{git('rev-list', '--count', 'HEAD') or 0}"
    major, minor, patch, after = map(int, found.groups())
    return f"{major}.{minor}.{patch + 1}.dev{after}" if after else f"{major}.{minor}.{patch}"


def tell_terminal(text: str) -> None:
    """Writes a line to the user's terminal, if there is one: without --verbose, pip shows the output of a build only if that fails."""
    with contextlib.suppress(OSError), open("CONOUT$" if os.name == "nt" else "/dev/tty", "w", encoding="utf-8") as terminal:
        terminal.write(f"\n  {text}\n")


def choose_toolchain(go: str) -> dict[str, str]:
    """The variable with which an older Go than go.mod wants downloads the release that it names, as in scripts/toolchain.sh."""
    said = subprocess.run([go, "env", "GOVERSION"], env={**os.environ, "GOTOOLCHAIN": "local"}, capture_output=True, text=True).stdout
    module = dict(re.findall(r"(?m)^(go|toolchain) (\S+)", (ROOT / "go.mod").read_text()))
    installed = re.match(r"go1\.(\d+)", said)
    return {"GOTOOLCHAIN": module["toolchain"]} if installed and int(installed[1]) < int(module["go"].split(".")[1]) else {}


def build_programs(to: Platform, folder: str, for_pip: bool = False) -> list[Path]:
    """Builds the programs with Go and returns their paths. If that fails, this process ends with the reason.

    A program for distribution has no paths of this machine. One for pip has them, and so shares Go's cache with `make`.
    """
    go = os.environ.get("GO", "go")
    if not shutil.which(go):
        sys.exit(
            "kelvin: the program inside of this package is written in Go, and there is no Go here: install Go 1.26 or later from "
            "https://go.dev/dl/, or build a wheel with `python3 scripts/wheels.py` on a machine that has Go"
        )
    released = git("describe", "--tags", "--always", "--dirty") or version()
    symbol = (ROOT / "scripts/version-symbol.txt").read_text().strip()
    # -v names each package that is compiled, and every such line turns pip's spinner.
    flags = ["-v" if for_pip else "-trimpath", "-buildvcs=false", f"-ldflags=-s -w -X {symbol}={released}"]
    if for_pip:
        tell_terminal("kelvin: Go is building the programs: minutes the first time, and less after `make build` in this checkout")
        flags += shlex.split((ROOT / "scripts/goflags.txt").read_text(), comments=True)
    env = {"GOGC": "400", **os.environ, **choose_toolchain(go), **to.env}  # the compiler is quicker if it collects garbage less often
    packages = [f"./cmd/{name}" for name in PROGRAMS]
    if subprocess.run([go, "build", *flags, "-o", folder + os.sep, *packages], cwd=ROOT, env=env).returncode:
        sys.exit("kelvin: `go build` failed for the reason above, want Go 1.26 or later and a network for its modules and its toolchain")
    programs = [Path(folder) / (name + to.suffix) for name in PROGRAMS]
    for program in programs:
        check_glibc(program, to.tags)
    return programs


def check_glibc(program: Path, tags: str) -> None:
    """Ends this process if a program needs a later glibc than the tag manylinux_2_N promises."""
    promised = re.match(r"manylinux_2_(\d+)_", tags)
    needed = max((int(n) for n in re.findall(rb"\0GLIBC_2\.(\d+)", program.read_bytes())), default=0)
    if promised and needed > int(promised[1]):
        sys.exit(f"wheels: {program.name} needs glibc 2.{needed}, and {tags} promises 2.{promised[1]}: build it with scripts/cc-glibc.sh")


def pinned(flavor: str) -> str:
    """The version of a plugin of XLA in the lock file."""
    wheels: list[dict[str, str]] = json.loads((ROOT / "pkg/backend/plugins.lock.json").read_text())
    return next(w["version"] for w in wheels if w["flavor"] == flavor)


def metadata(to: Platform) -> str:
    lines = [
        "Metadata-Version: 2.4",
        "Name: kelvin-ebm",
        f"Version: {version()}",
        "Summary: Energy-based models by parallel tempering",
        f"Project-URL: Source, https://{MODULE}",
        "License-Expression: Apache-2.0",
        "License-File: LICENSE",
        "Requires-Python: >=3.10",
        "Requires-Dist: numpy>=1.24",
        "Requires-Dist: safetensors>=0.4",
        *([f"Requires-Dist: xla-cpu-pjrt=={pinned('cpu')}"] if to.xla else []),
        "Provides-Extra: torch",
        *(f'Requires-Dist: {name}; extra == "torch"' for name in TORCH_EXTRA),
        "Provides-Extra: sklearn",
        'Requires-Dist: scikit-learn>=1.6; extra == "sklearn"',
        "Provides-Extra: pandas",
        'Requires-Dist: pandas>=2; extra == "pandas"',
        # JAX's own extras keep the plugin at the version of jaxlib, which rejects any other.
        *describe_cuda_extra("cuda13"),
        *describe_cuda_extra("cuda12"),
        "Description-Content-Type: text/markdown",
    ]
    return "\n".join(lines) + "\n\n" + (ROOT / "python/README.md").read_text(encoding="utf-8")


def describe_cuda_extra(flavor: str) -> list[str]:
    """The pinned JAX needs Python 3.12, so an earlier Python gets the last JAX that it can have."""
    return [
        f"Provides-Extra: {flavor}",
        f'Requires-Dist: jax[{flavor}]>={pinned(flavor)}; python_version >= "3.12" and extra == "{flavor}"',
        f'Requires-Dist: jax[{flavor}]>={EARLIEST_JAX}; python_version < "3.12" and extra == "{flavor}"',
    ]


def write_wheel(to: Platform, folder: Path, programs: list[Path]) -> Path:
    """Writes a wheel, with the programs in the order of PROGRAMS inside the package, where they are found however the package is installed."""
    info = f"kelvin_ebm-{version()}.dist-info"
    files: dict[str, bytes] = {}
    for path in sorted((ROOT / "python/kelvin").rglob("*")):
        if path.suffix == ".py" or path.name == "py.typed":
            files[path.relative_to(ROOT / "python").as_posix()] = path.read_bytes()
    files["kelvin/kelvin_model.py"] = (ROOT / "examples/python/kelvin_model.py").read_bytes()
    for name, program in zip(PROGRAMS, programs):
        files[f"kelvin/bin/{name}{to.suffix}"] = program.read_bytes()
    files[f"{info}/licenses/LICENSE"] = (ROOT / "LICENSE").read_bytes()
    files[f"{info}/entry_points.txt"] = ENTRY_POINTS
    files[f"{info}/METADATA"] = metadata(to).encode()
    tags = "".join(f"Tag: py3-none-{tag}\n" for tag in to.tags.split("."))
    files[f"{info}/WHEEL"] = f"Wheel-Version: 1.0\nGenerator: kelvin\nRoot-Is-Purelib: {str(not programs).lower()}\n{tags}".encode()
    record = io.StringIO()
    rows = csv.writer(record, lineterminator="\n")
    for name, content in files.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
        rows.writerow([name, f"sha256={digest}", len(content)])
    rows.writerow([f"{info}/RECORD", "", ""])
    files[f"{info}/RECORD"] = record.getvalue().encode()
    wheel = folder / f"kelvin_ebm-{version()}-py3-none-{to.tags}.whl"
    # Zip archives cannot have times before 1980. The time is that of the commit, so that it does not depend on the machine.
    moment = time.gmtime(max(int(git("log", "-1", "--format=%ct") or 0), 315532800))[:6]
    with zipfile.ZipFile(wheel, "w") as archive:
        for name, content in files.items():
            item = zipfile.ZipInfo(name, moment)
            item.compress_type, item.create_system = zipfile.ZIP_DEFLATED, 3  # with Unix permissions, on Windows too
            item.external_attr = (0o100755 if "/bin/" in name else 0o100644) << 16
            archive.writestr(item, content, compresslevel=6)
    return wheel


def build(to: Platform, folder: Path, for_pip: bool = False) -> Path:
    with tempfile.TemporaryDirectory() as made:
        return write_wheel(to, folder, build_programs(to, made, for_pip) if to.env else [])


# The hooks of PEP 517.


class UnsupportedOperation(NotImplementedError):
    """Tells a frontend that there is no source archive, so that it may build a wheel from the checkout."""


def get_requires_for_build_wheel(config_settings: Any = None) -> list[str]:
    return []


def prepare_metadata_for_build_wheel(metadata_directory: str, config_settings: Any = None) -> str:
    """Without this hook, pip would compile while it says that it prepares metadata, and before it has resolved the requirements."""
    info = Path(metadata_directory) / f"kelvin_ebm-{version()}.dist-info"
    info.mkdir(parents=True, exist_ok=True)
    (info / "METADATA").write_bytes(metadata(here()).encode())
    (info / "entry_points.txt").write_bytes(ENTRY_POINTS)
    return info.name


def build_wheel(wheel_directory: str, config_settings: Any = None, metadata_directory: Any = None) -> str:
    return build(here(), Path(wheel_directory), for_pip=True).name


def build_sdist(sdist_directory: str, config_settings: Any = None) -> str:
    raise UnsupportedOperation("there is no source archive: the program is built from a checkout, with `python -m build --wheel`")


def main() -> None:
    names = {p.name: p for p in [*PLATFORMS, here()]}
    wanted = sys.argv[1:] or [p.name for p in PLATFORMS]
    if unknown := [name for name in wanted if name not in names]:
        sys.exit(f"wheels: {', '.join(unknown)}: want some of {', '.join(names)}")
    dist = Path(os.environ.get("DIST", ROOT / "dist"))
    dist.mkdir(parents=True, exist_ok=True)
    for name in wanted:
        wheel = build(names[name], dist)
        print(f"{wheel}  {wheel.stat().st_size / 1e6:.0f} MB  sha256 {hashlib.sha256(wheel.read_bytes()).hexdigest()}", flush=True)


if __name__ == "__main__":
    main()
