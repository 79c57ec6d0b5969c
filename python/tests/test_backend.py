"""scripts/wheels.py as the build backend of `pip install`."""

import importlib
import pathlib

import pytest


@pytest.fixture
def wheels(monkeypatch):
    monkeypatch.syspath_prepend(pathlib.Path(__file__).parents[2] / "scripts")
    return importlib.import_module("wheels")


@pytest.mark.parametrize("libc, xla", [(("glibc", "2.36"), True), (("musl", "1.2.5"), False), (("", ""), False), (("libc", ""), False)])
def test_only_glibc_gets_the_plugin_of_xla(wheels, monkeypatch, libc, xla):
    monkeypatch.setattr("sysconfig.get_platform", lambda: "linux-x86_64")
    monkeypatch.setattr("shutil.which", lambda name: f"/usr/bin/{name}")
    monkeypatch.setattr("platform.libc_ver", lambda: libc)
    assert wheels.here().xla == xla and ("xla-cpu-pjrt" in wheels.metadata(wheels.here())) == xla


def test_a_source_archive_is_refused_as_pep_517_asks(wheels, tmp_path):
    with pytest.raises(wheels.UnsupportedOperation, match="--wheel"):
        wheels.build_sdist(str(tmp_path))


def test_without_go_no_package_of_an_index_is_advised(wheels, monkeypatch, tmp_path):
    monkeypatch.setenv("GO", str(tmp_path / "go"))
    with pytest.raises(SystemExit, match="install Go") as ended:
        wheels.build_wheel(str(tmp_path))
    assert "pip install" not in str(ended.value)  # anybody could register the name
