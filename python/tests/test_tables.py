"""Tables from start to end, with the program from KELVIN_TEST_PROGRAM."""

import os
import shutil
import warnings

import kelvin
import numpy as np
import pytest

REAL = os.environ.get("KELVIN_TEST_PROGRAM", "")
pytestmark = pytest.mark.skipif(not REAL, reason="KELVIN_TEST_PROGRAM names no program")


@pytest.fixture(autouse=True)
def program(tmp_path, monkeypatch):
    monkeypatch.setenv("KELVIN_PROGRAM", os.path.abspath(REAL))
    monkeypatch.chdir(tmp_path)


def test_a_frame_with_empty_cells_and_all_defaults():
    pd = pytest.importorskip("pandas")
    random = np.random.default_rng(0)
    x = random.normal(size=600)
    frame = pd.DataFrame({"x": x, "y": 2 * x + random.normal(0, 0.5, 600), "z": random.normal(size=600)})
    frame.loc[::10, "y"] = np.nan
    frame.loc[3::25, "z"] = np.nan
    with pytest.warns(kelvin.KelvinWarning) as seen:
        shutil.move(kelvin.train(frame).folder, "moved")
    said = " ".join(str(w.message) for w in seen)
    assert "84 cells in 84 rows" in said and "not reliable" not in said
    with warnings.catch_warnings():
        warnings.simplefilter("error", kelvin.KelvinWarning)
        run = kelvin.open("moved")
        samples = run.sample(seed=1).to_frame(missing=False)
        filled = run.fill(frame, seed=1).x
    assert not run.evaluation["poor_fit"] and run.evaluation["simple_estimates"]

    # 390 rows are fitted, so the slope has a standard error of 0.03.
    assert samples.shape == (1000, 3) and samples.notna().all(axis=None)
    assert np.polyfit(samples.x, samples.y, 1)[0] == pytest.approx(2, abs=0.15)
    assert np.std(samples.y - 2 * samples.x) == pytest.approx(0.5, abs=0.1)
    assert filled.notna().all(axis=None) and np.array_equal(filled.x, frame.x)
    assert np.abs(filled.y - 2 * frame.x)[::10].mean() < 0.15

    # A row without y has the density of its two standard normal cells.
    rows = frame[::10]
    assert np.abs(run.log_prob(rows) + (rows.x**2 + rows.z**2) / 2 + np.log(2 * np.pi)).mean() < 0.25
    assert np.isfinite(run.outlier_score(rows)).tolist() == [True] * len(rows)


def test_a_poor_fit_of_numpy_rows_warns_when_trained_and_when_opened():
    random = np.random.default_rng(0)
    rows = random.normal(size=(500, 1)) + random.normal(0, 0.1, (500, 3))
    with pytest.warns(kelvin.KelvinWarning) as seen:
        run = kelvin.train(rows, {"base": "gaussian", "hidden": [8]}, steps=2, backend={"kind": "go"}, evaluate={"figures": False})
    said = " ".join(str(w.message) for w in seen)
    assert run.evaluation["verdict"].startswith("mixes") and "poor fit" in repr(run)
    assert "explains the test rows better" in said and "easily tells the samples" in said
    with pytest.warns(kelvin.KelvinWarning, match="fits its data poorly: behind its baseline"):
        kelvin.open(run.folder)


@pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")
def test_ordinary_columns_need_no_keys():
    pd = pytest.importorskip("pandas")
    random, n = np.random.default_rng(0), 900
    x = random.normal(size=n)
    hours = pd.Timestamp("2024-03-01") + pd.to_timedelta(random.integers(500, size=n), unit="h")
    frame = pd.DataFrame({"x": x, "sign": np.where(x > 0, "up", "down"), "zip": [f"{i % 300:05}" for i in range(n)], "when": hours})
    frame = frame.assign(clock=random.permutation(hours.time), day=random.permutation(hours.strftime("%Y-%m-%d")))
    frame["count"] = pd.Series(random.poisson(5, n), dtype="Int64").where(x > 0)
    quick = {"model": {"components": 4}, "evaluate": {"figures": False, "scans": 10, "measure": 20}, "backend": {"kind": "go"}}
    kelvin.train(frame, steps=1, out="run", seed=1, **quick)
    run = kelvin.train(frame, steps=2, out="run", seed=1, resume=True, **quick)

    samples = run.sample(500, seed=1).to_frame()
    assert samples.dtypes.equals(frame.dtypes)
    assert samples.zip.isin(frame.zip).all() and samples.zip.nunique() > 200  # 243 are expected
    assert samples.clock.isin(frame.clock).all() and samples.day.isin(frame.day).all() and (samples.when.dt.minute == 0).all()
    assert (samples["count"].isna() == (samples.x < 0)).mean() > 0.9

    start = pd.Timestamp("2024-03-10")
    within = run.sample(200, given={"x": (0.5, 1), "when": (start, None)}, seed=1).to_frame()
    assert within.x.between(0.5, 1).all() and (within.when >= start).all() and (within.sign == "up").mean() > 0.9

    filled = run.fill(frame[:7].mask(np.eye(7, dtype=bool)), seed=1).x
    assert all(filled[name].isin(frame[name]).all() for name in ("zip", "clock", "day"))


@pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")
def test_samples_keep_the_rules_of_a_frame():
    pd = pytest.importorskip("pandas")
    random = np.random.default_rng(0)
    start, lost = random.integers(0, 300, 300), random.integers(0, 2, 300)
    frame = pd.DataFrame({"start": start, "end": start + random.integers(0, 3, 300), "lost": lost, "damage": random.normal(size=300)})
    frame.loc[lost == 0, "damage"] = np.nan
    short = {"samples": 32, "scans": 2, "measure": 4, "figures": False}
    run = kelvin.train(frame, steps=1, model={"components": 2}, backend={"kind": "go"}, evaluate=short, progress=False)
    assert run.evaluation["rules"] == ["start <= end", "if lost = 0 then damage is empty"]
    made = run.sample(300, seed=1, scans=1).to_frame()
    assert (made.start <= made.end).all() and made.damage[made.lost == 0].isna().all()
    wrong = frame[:2].assign(end=[-1, 400])
    assert run.broken_rules(wrong).tolist() == ["start <= end", ""]
    assert run.fill(frame[:9], seed=1).x.damage.isna().tolist() == (lost[:9] == 0).tolist()


@pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")
def test_trees_correct_what_the_mixture_misses():
    x = np.random.default_rng(0).normal(size=(1500, 4))
    x[:, 1] = np.copysign(x[:, 1], x[:, 0])  # a single Gaussian keeps the sign in 72 % of its rows
    short = {"samples": 32, "scans": 2, "measure": 4, "figures": False}
    run = kelvin.train(x, steps=1, seed=1, model={"components": 1, "trees": 30}, backend={"kind": "go"}, evaluate=short, progress=False)
    made = run.sample(1000, seed=1, scans=1).x
    assert "boosted trees" in run.evaluation["base"] and (made[:, 0] * made[:, 1] > 0).mean() > 0.85
