"""The ONNX file of a trained model has its log_prob in onnxruntime."""

import glob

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
    run.export("model.onnx")
    for path in ["model.onnx", *glob.glob(f"{run.folder}/*.onnx")]:
        onnx.checker.check_model(path, full_check=True)
    session = onnxruntime.InferenceSession("model.onnx")
    for rows in x, x[:1]:
        log_prob, energy = session.run(["log_prob", "energy"], {"x": rows})
        np.testing.assert_allclose(log_prob, run.log_prob(rows), rtol=1e-6, atol=1e-3)  # Both have the digits of float32.
        np.testing.assert_allclose(energy, run.energy(rows), rtol=1e-6, atol=1e-3)


@pytest.mark.parametrize("model", [{"base": "flat"}, {"base": "gaussian"}, {"base": "mixture"}, {"base": "flat", "blend": True}], ids=str)
@pytest.mark.parametrize("network", [of_torch, of_jax])
def test_each_base(network, model):
    compare(kelvin.train(ROWS, network(), model=model, **SMALL), np.float32([*ROWS[:20], *FAR]))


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
    run = kelvin.train(ROWS, of_jax(), **{**SMALL, "evaluate": {"samples": 20, "measure": 0, "figures": False}})
    with pytest.warns(kelvin.KelvinWarning, match="only the energy.*no reliable log Z"):
        run.export("model.onnx")
    assert [out.name for out in onnx.load("model.onnx").graph.output] == ["energy"]
    with pytest.raises(kelvin.KelvinError, match=r"^path: .*no folder"):
        run.export("nowhere/model.onnx")


def test_a_table_is_refused(tmp_path):
    with pytest.raises(kelvin.KelvinError, match="transforms") as caught:
        kelvin.train(ROWS, **SMALL).export(tmp_path / "model.onnx")
    assert caught.value.reason == "no_export" and not list(tmp_path.iterdir())
