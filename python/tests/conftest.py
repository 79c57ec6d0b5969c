import functools
import gc
import importlib.util
import json
import os
import random
import secrets
import stat
import sys

import pytest

# PyTorch and JAX keep millions of objects, which the default of 700 allocations makes the collector visit again and again.
gc.set_threshold(100_000)


def hide_broken_libraries():
    """The newest releases of two libraries need not fit each other. One that cannot be imported counts as missing, so that its tests are
    skipped with the reason in the summary. That never applies to PyTorch, JAX, NumPyro and PyMC."""
    broken = []
    for name in "flax.nnx", "equinox", "funsor", "arviz":
        try:
            importlib.import_module(name)
        except (ImportError, AttributeError) as error:
            sys.modules[name] = None
            broken.append(f"{name} cannot be imported, and its tests are skipped: {error}")
    return broken


BROKEN = hide_broken_libraries() if os.environ.get("KELVIN_TEST_NEWEST") else []


def pytest_terminal_summary(terminalreporter):
    for line in BROKEN:
        terminalreporter.write_line(line)


def pytest_runtest_setup(item):
    """Fixes the random numbers of a test and its fixtures: the seeds that the package draws for calls without one, and PyTorch's."""
    secrets.randbits = random.Random(f"{item.path.name}::{item.name}").getrandbits
    if torch := sys.modules.get("torch"):
        torch.manual_seed(secrets.randbits(63))


@pytest.fixture(scope="session", autouse=True)
def own_contexts(tmp_path_factory):
    """Hides the user's contexts, which name real clusters."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("KELVIN_CONFIG", str(tmp_path_factory.mktemp("contexts") / "config.yaml"))
        yield


@pytest.fixture(scope="session", autouse=True)
def one_onnx_registry():
    """Lets all exports share PyTorch's table of ONNX functions. It otherwise parses their sources for every export, which is more than half
    of the time of a small one. Only a custom_translation_table would change the table (export_compat in torch.onnx), and Kelvin has none."""
    with pytest.MonkeyPatch.context() as patch:
        if "torch" in sys.modules and importlib.util.find_spec("onnxscript"):
            from torch.onnx._internal.exporter._registration import ONNXRegistry

            patch.setattr(ONNXRegistry, "from_torchlib", staticmethod(functools.cache(ONNXRegistry.from_torchlib)))
        yield


class Program:
    """A replacement for the program: its output for each command, and how it was called."""

    def __init__(self, folder, monkeypatch):
        self.calls_file, self._monkeypatch = folder / "calls", monkeypatch
        script = folder / "coordinator"
        script.write_text(f'#!/bin/sh\nexec "{sys.executable}" "{os.path.dirname(__file__)}/program.py" "$@"\n')
        script.chmod(script.stat().st_mode | stat.S_IXUSR)
        monkeypatch.setenv("KELVIN_PROGRAM", str(script))
        monkeypatch.setenv("CALLS", str(self.calls_file))

    def plays(self, **commands):
        self._monkeypatch.setenv("PLAY", json.dumps(commands))

    @property
    def calls(self):
        return [json.loads(line) for line in self.calls_file.read_text().splitlines()]


@pytest.fixture
def program(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return Program(tmp_path, monkeypatch)


@pytest.fixture(scope="module")
def real_program(tmp_path_factory):
    """Lets the package use the program in KELVIN_TEST_PROGRAM, in a temporary folder."""
    if not os.environ.get("KELVIN_TEST_PROGRAM"):
        pytest.skip("KELVIN_TEST_PROGRAM names no program")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("KELVIN_PROGRAM", os.environ["KELVIN_TEST_PROGRAM"])
        patch.chdir(tmp_path_factory.mktemp("work"))
        yield
