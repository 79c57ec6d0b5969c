"""The ONNX file of a trained model has its log_prob in onnxruntime."""

import glob
import json
import pathlib

import kelvin
import numpy as np
import pytest

onnx, onnxruntime, torch, jnp = map(pytest.importorskip, ("onnx", "onnxruntime", "torch", "jax.numpy"))
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]
SMALL = {"steps": 60, "progress": False, "backend": {"kind": "go"}, "train": {"frames": 0}, "evaluate": {"samples": 200, "figures": False}}
RANDOM = np.random.default_rng(1)
ROWS, FAR = RANDOM.normal(size=(600, 3)), 15 * RANDOM.normal(size=(20, 3))


def of_torch():
    torch.manual_seed(0)
    return torch.nn.Sequential(torch.nn.Linear(3, 16), torch.nn.Softplus(), torch.nn.Linear(16, 1))


def of_jax():
    random = np.random.default_rng(2)
    first = {name: random.normal(0, 0.3, shape).astype("float32") for name, shape in {"w": (3, 16), "b": (16,), "v": (16,)}.items()}
    return lambda p, x: jnp.logaddexp(0, x @ p["w"] + p["b"]) @ p["v"], first


def compare(run, x):
    run.export("model.onnx", gradient=True)
    for path in ["model.onnx", *glob.glob(f"{run.folder}/*.onnx")]:
        onnx.checker.check_model(path, full_check=True)
    session = onnxruntime.InferenceSession("model.onnx")
    for rows in x, x[:1]:
        log_prob, energy, gradient = session.run(None, {"x": rows})
        np.testing.assert_allclose(gradient, want := run.energy(rows, gradient=True)[1], rtol=1e-4, atol=1e-5 * np.abs(want).max())
        np.testing.assert_allclose(log_prob, run.log_prob(rows), rtol=1e-6, atol=1e-3)  # Both have the digits of float32.
        np.testing.assert_allclose(energy, run.energy(rows), rtol=1e-6, atol=1e-3)


@pytest.mark.parametrize(
    "model", [{"base": "flat"}, {"base": "gaussian"}, {"base": "mixture"}, {"base": "flat", "blend": True}, {"base": "student"}], ids=str
)
@pytest.mark.parametrize("network", [of_torch, of_jax])
def test_each_base(network, model):
    compare(kelvin.train(ROWS, network(), model=model, **SMALL), np.float32([*ROWS[:20], *FAR]))


def test_the_file_is_plain_and_describes_its_model():
    names = ['a "b" \\', "<i>x</i> & y", "=1+1, é"]
    run = kelvin.train(pytest.importorskip("pandas").DataFrame(ROWS, columns=names), of_torch(), **SMALL)
    run.export("model.onnx")
    file = onnx.load("model.onnx")
    assert (file.ir_version, file.opset_import[0].version) == (7, 13)
    assert [out.name for out in file.graph.output] == ["log_prob", "energy"]
    operators = {node.op_type for node in file.graph.node}
    assert "Gemm" in operators and not operators & {"Einsum", "Expand", "Scan"}
    metadata = {entry.key: entry.value for entry in file.metadata_props}
    assert json.loads(metadata["columns"]) == names and "<i>" in metadata["columns"]
    assert metadata["digest"] == json.loads(pathlib.Path(run.folder, "run.json").read_text())["digest"]
    assert float(metadata["log_z"]) == pytest.approx(-run.log_prob(ROWS[:1])[0] - run.energy(ROWS[:1])[0], abs=1e-5)
    assert float(metadata["log_z_std_err"]) == run.evaluation["log_z_std_err"]


def test_the_forces_are_those_of_pytorch():
    class Pairs(torch.nn.Module):
        def __init__(self):
            super().__init__()
            self.mlp = of_torch()

        def forward(self, x):
            return self.mlp((x - x.roll(1, 1)).norm(dim=2))

    frames, network = np.float32(RANDOM.normal(size=(600, 3, 2))), Pairs()
    run = kelvin.train(frames, network, model={"base": "gaussian"}, **SMALL)
    run.export("model.onnx", gradient=True)
    assert "Scan" not in {node.op_type for node in onnx.load("model.onnx").graph.node}
    (gradient,) = onnxruntime.InferenceSession("model.onnx").run(["gradient"], {"x": frames[:7]})
    x = torch.tensor(frames[:7], requires_grad=True)
    np.testing.assert_allclose(gradient, torch.autograd.grad(run.whole_energy(network)(x).sum(), x)[0], rtol=1e-4, atol=1e-5)


def test_rows_far_from_zero_stay_float64():
    offset = [1e9, 0, 0]
    compare(kelvin.train(ROWS + offset, of_jax(), read={"standardise": True}, **SMALL), np.array([*ROWS[:20], *FAR]) + offset)


@pytest.mark.parametrize(
    "rows, keys",
    [
        (ROWS % 2, {"model": {"bounds": [(0, 2), (0, 2), (0, None)], "periodic": [0]}}),
        (ROWS - ROWS.mean(1, keepdims=True), {"model": {"subspace": True}}),
        (ROWS, {"sampler": {"box": [-6, 6]}}),
    ],
    ids=["bounds", "subspace", "box"],
)
def test_the_density_ends_where_the_model_does(rows, keys):
    run, x = kelvin.train(rows, of_jax(), **keys, **SMALL), np.float32([*rows[:20], *rows[:5] + [4, 0, 0], *FAR])
    assert np.isinf(run.log_prob(x)).any()
    compare(run, x)


def test_without_log_z_there_is_only_the_energy():
    brief = {"samples": 4, "ladders": 1, "measure": 0, "figures": False}
    run = kelvin.train(ROWS, of_jax(), model={"base": "mixture"}, **{**SMALL, "evaluate": brief})
    with pytest.warns(kelvin.KelvinWarning, match="only the energy.*no reliable log Z"):
        run.export("model.onnx")
    assert [out.name for out in onnx.load("model.onnx").graph.output] == ["energy"]
    with pytest.raises(kelvin.KelvinError, match=r"^path: .*no folder"):
        run.export("nowhere/model.onnx")


def test_a_table_is_refused(tmp_path):
    with pytest.raises(kelvin.KelvinError, match="transforms") as caught:
        kelvin.train(ROWS, **SMALL).export(tmp_path / "model.onnx")
    assert caught.value.reason == "no_export" and not list(tmp_path.iterdir())
