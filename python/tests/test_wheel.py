"""The wheel: what is in it, and that it works however it is installed. KELVIN_TEST_PROGRAM names the program for it."""

import base64
import csv
import hashlib
import os
import pathlib
import subprocess
import sys
import zipfile

import pytest

REAL = os.environ.get("KELVIN_TEST_PROGRAM", "")
pytestmark = pytest.mark.skipif(not REAL, reason="KELVIN_TEST_PROGRAM names no program")
ROOT = pathlib.Path(__file__).parents[2]


@pytest.fixture(scope="module")
def wheel(tmp_path_factory):
    sys.path.insert(0, str(ROOT / "scripts"))
    import wheels

    replica = tmp_path_factory.mktemp("bin") / "replica"  # a stand-in, since the real one would double the time of packing
    replica.write_text('#!/bin/sh\necho "replica got $@"\n')
    made = [wheels.write_wheel(wheels.here(), tmp_path_factory.mktemp("dist"), [pathlib.Path(REAL), replica]) for _ in range(2)]
    assert made[0].name == made[1].name and made[0].read_bytes() == made[1].read_bytes()
    return made[0]


def pip(*args):
    subprocess.run(
        [sys.executable, "-m", "pip", "install", "-q", "--no-index", "--no-deps", "--disable-pip-version-check", *map(str, args)],
        check=True,
    )


def run(*command, **env):
    clean = {k: v for k, v in os.environ.items() if k not in ("PYTHONPATH", "KELVIN_PROGRAM")}
    return subprocess.run(list(map(str, command)), check=True, capture_output=True, text=True, env={**clean, **env}).stdout


def test_every_file_is_recorded_and_the_program_may_run(wheel):
    with zipfile.ZipFile(wheel) as z:
        record = next(n for n in z.namelist() if n.endswith("/RECORD"))
        rows = list(csv.reader(z.read(record).decode().splitlines()))
        assert sorted(r[0] for r in rows) == sorted(z.namelist())
        for name, digest, size in rows:
            if digest:
                content = z.read(name)
                assert digest == "sha256=" + base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode() and int(
                    size
                ) == len(content)
        modes = {i.filename: i.external_attr >> 16 & 0o777 for i in z.infolist()}
        assert modes["kelvin/bin/coordinator"] == 0o755 and modes["kelvin/__init__.py"] == 0o644
        assert "kelvin/kelvin_model.py" in modes and "kelvin/_exporter/loading.py" in modes


def test_it_works_in_an_environment_and_in_a_folder(wheel, tmp_path):
    pip("--target", tmp_path / "folder", wheel)
    assert "this" in run(sys.executable, "-m", "kelvin", "version", PYTHONPATH=str(tmp_path / "folder"))
    version = run(sys.executable, "-c", "import kelvin; print(kelvin.__version__)", PYTHONPATH=str(tmp_path / "folder"))
    assert version.strip() == wheel.name.split("-")[1]
    run(sys.executable, "-m", "venv", "--without-pip", tmp_path / "env")
    site = next((tmp_path / "env").glob("lib/python*/site-packages"))
    pip("--prefix", tmp_path / "env", "--ignore-installed", wheel)
    assert (site / "kelvin").exists()
    for name in ("kelvin", "coordinator"):
        assert "Usage" in run(tmp_path / "env/bin" / name, "--help", PYTHONPATH=str(site))
    assert run(tmp_path / "env/bin/replica", "--id", "r0", PYTHONPATH=str(site)) == "replica got --id r0\n"


def test_without_go_a_checkout_says_what_is_missing(tmp_path):
    code = "import sys; sys.path.insert(0, 'scripts'); import wheels; wheels.build_wheel(sys.argv[1])"
    out = subprocess.run(
        [sys.executable, "-c", code, str(tmp_path)], cwd=ROOT, capture_output=True, text=True, env={**os.environ, "GO": "no-such-go"}
    )
    assert out.returncode != 0 and "there is no Go here: install Go 1.26 or later" in out.stderr


def backend(call, tmp_path):
    """Calls a function of the build backend with a stand-in for Go, and returns the arguments that this got."""
    go = tmp_path / "go"
    builds = 'while [ "$1" != -o ]; do shift; done; out=$2; shift 2; for package; do echo program >"$out/${package##*/}"; done'
    go.write_text(f'#!/bin/sh\n[ "$1" != env ] || exec echo go1.26.8\necho "$GOTOOLCHAIN $@" >"{tmp_path}/arguments"\n{builds}\n')
    go.chmod(0o755)
    code = f"import pathlib, sys; sys.path.insert(0, 'scripts'); from wheels import *; out = pathlib.Path(sys.argv[1]); {call}"
    subprocess.run(
        [sys.executable, "-B", "-c", code, tmp_path], cwd=ROOT, env={**os.environ, "GO": str(go)}, check=True, start_new_session=True
    )
    return (tmp_path / "arguments").read_text().split() if (tmp_path / "arguments").exists() else None


def test_only_a_wheel_for_distribution_is_compiled_with_other_flags_than_go_run(tmp_path):
    assert "-trimpath" not in backend("build_wheel(out)", tmp_path)
    assert "-trimpath" in backend("build(here(), out)", tmp_path)


def test_an_older_go_builds_with_the_toolchain_of_the_module(tmp_path, monkeypatch):
    monkeypatch.setenv("GOTOOLCHAIN", "local")
    assert backend("build_wheel(out)", tmp_path)[0] == "go1.27.3"


def test_the_metadata_needs_no_build_and_bounds_the_extras(wheel, tmp_path):
    assert backend("prepare_metadata_for_build_wheel(out)", tmp_path) is None
    (metadata,) = tmp_path.glob("*.dist-info/METADATA")
    with zipfile.ZipFile(wheel) as z:
        assert metadata.read_bytes() == z.read(f"{metadata.parent.name}/METADATA")
    assert 'torch>=2.7; extra == "torch"' in metadata.read_text()
    assert "jax[cuda13]>=" in metadata.read_text() and "plugin[with-cuda]" not in metadata.read_text()
