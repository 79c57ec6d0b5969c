"""kelvin.Chains on a machine with four GPUs, which the stand-in plugin of test/gpu imitates on the CPU."""

import collections
import json
import os
import pathlib
import shutil
import subprocess
import sys

import kelvin
import numpy as np
import pytest

jax = pytest.importorskip("jax")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]

DIM, WIDTH, CHAINS = 32, 256, 8
ROWS = np.random.default_rng(0).normal(size=(200, DIM)).astype("float32")
PARAMS = {"first": np.random.default_rng(1).normal(0, 0.1, (DIM, WIDTH)).astype("float32"), "last": np.full(WIDTH, 0.01, "float32")}


def chains_of(**keys):
    def energy(params, x):
        return jax.numpy.tanh(x @ params["first"]) @ params["last"] + (x * x).sum(1) / 2

    return kelvin.Chains((energy, PARAMS), ROWS, base="flat", tempering={"chains": CHAINS, "rungs": 4}, sampler={"steps": 1}, **keys)


@pytest.fixture(scope="module")
def plugins(tmp_path_factory):
    """The paths of the stand-in and of the plugin for the CPU."""
    if sys.platform != "linux" or not (shutil.which("cc") and shutil.which("go")):
        pytest.skip("the stand-in needs Linux, Go and a C compiler")
    found = json.loads(subprocess.check_output([os.environ["KELVIN_PROGRAM"], "backend", "list", "-o", "json"]))["plugins"]
    if not (cpu := [plugin["path"] for plugin in found or [] if plugin["kind"] == "xla:cpu"]):
        pytest.skip("no plugin for the CPU: make xla")
    root, standin = pathlib.Path(__file__).parents[2], tmp_path_factory.mktemp("plugin") / "standin_cuda.so"
    header = subprocess.check_output(["go", "list", "-m", "-f", "{{.Dir}}/pjrt", "github.com/gomlx/go-xla"], cwd=root, text=True)
    subprocess.check_call(["cc", "-I", header.strip(), "-shared", "-fPIC", root / "test/gpu/standin/standin.c", "-o", standin, "-ldl"])
    return str(standin), cpu[0]


@pytest.fixture
def calls(plugins, tmp_path, monkeypatch):
    """Returns the calls of the plugin so far, each as (what, size, name)."""
    (tmp_path / "dev").mkdir()
    for card in range(4):
        (tmp_path / "dev" / f"nvidia{card}").touch()
    variables = {"KELVIN_GPU_ROOT": tmp_path, "STANDIN_OUT": tmp_path, "KELVIN_PROGRAMS": "off"}
    for name, value in {**variables, "KELVIN_XLA_PLUGIN": plugins[0], "STANDIN_PLUGIN": plugins[1]}.items():
        monkeypatch.setenv(name, str(value))
    for name in ("KELVIN_BACKEND", "CUDA_VISIBLE_DEVICES", "XLA_CLIENT_MEM_FRACTION"):
        monkeypatch.delenv(name, raising=False)
    return lambda: [
        line.split()[:3] for file in sorted(tmp_path.glob("calls.*"), key=os.path.getmtime) for line in file.read_text().splitlines()
    ]


def test_the_card_is_that_of_the_rank_until_the_network_has_one(calls, monkeypatch):
    for name, value in {
        "RANK": "2",
        "LOCAL_RANK": "2",
        "WORLD_SIZE": "4",
        "LOCAL_WORLD_SIZE": "4",
        "CUDA_VISIBLE_DEVICES": "3,2,1,0",
    }.items():
        monkeypatch.setenv(name, value)
    with chains_of() as chains:
        monkeypatch.setattr(chains._network, "device", lambda: ("cuda", 0))
        chains.step(PARAMS)
        assert chains._process.variables.items() >= {"CUDA_VISIBLE_DEVICES": "3", "XLA_CLIENT_MEM_FRACTION": "0.5"}.items()
    assert [name for what, _, name in calls() if what == "client"] == ["1", "3"]


def test_a_fall_back_to_the_cpu_is_said_with_its_remedy(calls, monkeypatch):
    monkeypatch.setenv("STANDIN_FAULT", "client out of memory")
    with pytest.warns(kelvin.KelvinWarning) as heard:
        chains_of(backend={"precision": "bf16"}).close()
    fall_back, precision = (str(warning.message) for warning in heard)
    assert "run on the CPU" in fall_back and "choose a free card" in fall_back and "bf16 is for GPUs" in precision


def test_only_changed_weights_go_up_and_only_negatives_come_down(calls, tmp_path):
    def moved(params, **arguments):
        chains.step(params, **arguments)  # It may compile, or be followed by a check.
        before, params = len(calls()), {**params, **{name: 2 * params[name] for name in params if params[name] is not PARAMS[name]}}
        negatives, numbers = chains.step(params, **arguments), collections.Counter()
        for what, size, _ in calls()[before:]:
            numbers[what] += int(size) // 4
        np.testing.assert_array_equal(negatives, chains.states()[-1])
        assert not chains._compare().of_export
        return numbers["up"], numbers["down"]

    with chains_of(backend={"precision": "bf16"}) as chains:
        chains.step(PARAMS)
        up, down = moved(PARAMS)
        assert up < WIDTH and CHAINS * DIM <= down < 2 * CHAINS * DIM
        assert WIDTH <= moved({**PARAMS, "last": PARAMS["last"] + 0.1})[0] < 2 * WIDTH
        assert moved(PARAMS, starts=ROWS[:CHAINS])[1] == down
    assert any("bf16" in file.read_text(errors="ignore") for file in tmp_path.glob("*.mlir") if "self" not in file.name)
