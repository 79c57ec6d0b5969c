"""Sweeps and comparisons on one machine."""

import inspect
import io
import pathlib

import kelvin
import numpy as np
import pytest
from kelvin import _program

pandas = pytest.importorskip("pandas")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

X = np.random.default_rng(0).normal([1, -2], [0.5, 2], (400, 2))
SMALL = {
    "model": {"hidden": [8], "base": "gaussian"},
    "tempering": {"rungs": 3, "chains": 8},
    "backend": {"kind": "go"},
    "evaluate": {"samples": 64, "scans": 20, "measure": 20, "figures": False},
    "steps": 10,
}
SHORT = {"samples": 64, "figures": False}


def test_sweep_takes_the_arguments_of_train():
    sweep = inspect.signature(kelvin.sweep).parameters
    for name, parameter in inspect.signature(kelvin.train).parameters.items():
        assert name == "callback" or (sweep[name].kind, sweep[name].default) == (parameter.kind, parameter.default)


def test_a_sweep_averages_its_seeds_and_goes_on():
    table = kelvin.sweep(X, settings={"optimizer.lr": [0.001], "train.batch": [8, 16], "seed": [1, 2]}, out="study", **SMALL)
    assert table["rank"].tolist() == [1, 2] and sorted(table["train.batch"]) == [8, 16] and table["seeds"].tolist() == [2, 2]
    assert table["validation_nll"].is_monotonic_increasing and table.attrs["lead"]["difference"] == table["validation_nll"].diff()[1]
    a, b = (kelvin.open(folder).evaluation for folder in table["runs"][0])
    assert a["checksum"] == b["checksum"]
    assert table["nll"][0] == pytest.approx((a["nll"] + b["nll"]) / 2)
    assert table["nll_seed_err"][0] == pytest.approx(abs(a["nll"] - b["nll"]) / 2)
    assert "\nseed: 1\n" in pathlib.Path("study/best.yaml").read_text()
    _program.run("config", "validate", "study/best.yaml")

    pandas.testing.assert_frame_equal(kelvin.compare("study"), table)
    written = pandas.read_csv(io.StringIO(_program.run("compare", "study", "-o", "csv")))
    pandas.testing.assert_frame_equal(written.drop(columns="runs"), table.drop(columns="runs"), check_dtype=False)

    with pytest.raises(FileExistsError):
        kelvin.sweep(X, settings={"seed": [1, 2]}, out="study", **SMALL)
    with pytest.raises(ValueError, match="other data"):
        kelvin.sweep(X + 1, settings={"seed": [1, 2]}, out="study", resume=True, **SMALL)
    more = kelvin.sweep(
        X, settings={"optimizer.lr": [0.001], "train.batch": [8, 16, 32], "seed": [1, 2]}, out="study", resume=True, **SMALL
    )
    assert len(more) == 3 and set(table["seconds"]) < set(more["seconds"])


def test_a_sweep_goes_on_only_with_its_network():
    jnp = pytest.importorskip("jax.numpy")

    def sweep(seed, activation, width=4):
        weights = {"w": np.random.default_rng(seed).normal(size=(2, width)).astype("f")}
        network = (lambda params, x: activation(x @ params["w"]).sum(1)), weights
        options = {**SMALL, "model": {"base": "gaussian"}, "steps": 2}
        return kelvin.sweep(X, network, settings={"seed": [1, 2]}, out="own", resume=True, **options)

    def read_runs():
        return {path: path.read_bytes() for path in pathlib.Path("own").glob("0*/*") if path.is_file()}

    table, before = sweep(0, jnp.tanh), read_runs()
    for other in (jnp.cos, 4), (jnp.tanh, 5):
        with pytest.raises(kelvin.KelvinError, match="the network is not that of the sweep"):
            sweep(0, *other)
    pandas.testing.assert_frame_equal(sweep(1, jnp.tanh), table)
    assert read_runs() == before


def test_a_refused_sweep_leaves_its_folder_free():
    with pytest.raises(kelvin.KelvinError, match="did you mean"):
        kelvin.sweep(X, settings={"optimizer.lrr": [0.1, 0.2]}, out="refused", **SMALL)
    assert not list(pathlib.Path("refused").iterdir())


def test_figures_are_in_the_units_of_the_data():
    """Standardised rows and their thousandfold are the same training."""
    small, large = (kelvin.train(scale * X, read={"standardise": True}, **SMALL) for scale in (1, 1024))
    table = kelvin.compare([small, large])
    assert table["sliced_w2"][1] / table["sliced_w2"][0] == pytest.approx(1024, rel=1e-3)
    assert table["nll"].diff()[1] == pytest.approx(2 * np.log(1024), abs=1e-3)
    assert table["rank"].isna().all() and "other rows" in table.attrs["notes"][0]
    assert sorted(table["nll"]) == [small.evaluation["nll"], large.evaluation["nll"]]


def test_a_run_has_what_a_paper_needs():
    rows, weights = 10 * X, np.r_[0.0, np.ones(len(X) - 1)]
    quick = {"steps": 10, "backend": "go", "evaluate": SHORT, "weights": weights}
    energy = kelvin.train(rows, model={"kind": "mlp", "hidden": [8]}, loss={"kind": "denoising_score_matching"}, **quick)
    flow = kelvin.train(rows, model={"kind": "field_mlp", "hidden": [8]}, loss={"kind": "flow_matching"}, **quick)
    for run in energy, flow:
        split, found = run.split, run.evaluation
        assert sorted(np.concatenate(list(split.values()))) == list(range(1, len(X)))
        assert -run.log_prob(rows[split["test"]]).mean() == pytest.approx(found["nll"], abs=0.01)
        assert -run.mixture.log_prob(rows[split["test"]]).mean() == pytest.approx(found["mixture_nll"], abs=1e-3)
        assert found["gain"] == pytest.approx(found["mixture_nll"] - found["nll"], abs=1e-3)
        assert f"trained on {len(split['train'])} rows" in run.method and "Student mixture" in run.method
        assert "What was the method?" in pathlib.Path(run.folder, "report.html").read_text()
    assert f"σ = {energy.evaluation['loss_sigma']:.3g} in whitened" in energy.method


def test_a_split_without_known_indices_is_refused():
    rows = X.copy()
    rows[5, 0] = np.nan
    run = kelvin.train(pandas.DataFrame(rows, columns=["a", "b"]), read={"missing": "drop"}, **SMALL)
    with pytest.raises(kelvin.KelvinError, match="indices of the others are not known"):
        run.split


def test_a_mixture_in_disguise_says_so():
    jnp = pytest.importorskip("jax.numpy")
    rng = np.random.default_rng(0)
    rows, network = (
        rng.standard_t(3, size=(1500, 1)) * rng.normal(size=(1500, 40)),
        (lambda p, x: jnp.tanh(x @ p).sum(1), rng.normal(size=(40, 8)).astype("f")),
    )
    with pytest.warns(kelvin.KelvinWarning, match="network adds next to nothing"):
        run = kelvin.train(rows, network, steps=1, backend="go", evaluate=SHORT)
    assert f"a blend of {run.evaluation['blend']['beta']:.2f} network" in repr(run)


def test_a_sweep_compares_networks():
    jnp = pytest.importorskip("jax.numpy")

    def energy(seed):
        return (lambda p, x: jnp.tanh(x @ p).sum(1)), np.random.default_rng(seed).normal(size=(2, 4)).astype("f")

    networks = {
        "own": {"network": energy, "loss": {"kind": "denoising_score_matching"}},
        "flow": {"model": {"kind": "field_mlp", "hidden": [8]}, "loss": {"kind": "flow_matching"}},
    }
    options = {"settings": {"network": networks, "seed": [1, 2]}, "steps": 3, "backend": "go", "evaluate": SHORT}
    with pytest.warns(kelvin.KelvinWarning, match="no setting beats the mixture"):
        table = kelvin.sweep(X**3, out="networks", **options)
    assert sorted(table["network"]) == ["flow", "own"] and table["seeds"].tolist() == [2, 2] and "loss" not in table
    assert table["mixture_nll"].tolist() == [table.attrs["mixture"]["nll"]] * 2
    assert table["gain"].tolist() == pytest.approx((table["mixture_nll"] - table["nll"]).tolist(), abs=1e-3)
    again = kelvin.compare("networks")
    assert list(again)[:3] == ["rank", "network", "seeds"]
    assert again["runs"].tolist() == table["runs"].tolist() and not any("first weights" in note for note in again.attrs["notes"])
    assert len({path.read_bytes() for path in pathlib.Path("networks").glob("0*/model-*.safetensors")}) == 2
    _program.run("config", "validate", "networks/best.yaml")
    pandas.testing.assert_frame_equal(kelvin.sweep(X**3, out="networks", resume=True, **options), table)


def test_an_array_under_an_unknown_keyword_is_named():
    with pytest.raises(TypeError, match="test: an array"):
        kelvin.train(X, test=X)


def test_an_energy_takes_guidance():
    run = kelvin.train(X, labels=(X[:, 0] > np.random.default_rng(1).normal(1, 0.7, len(X))).astype(int), **SMALL)
    plain, guided = (run.sample(200, label=1, guidance=guidance, seed=1).x[:, 0].mean() for guidance in (0.1, 4))
    assert guided > plain + 0.1
