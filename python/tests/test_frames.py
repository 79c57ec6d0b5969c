"""Data frames keep their types and the relations of their categories, with the program from KELVIN_TEST_PROGRAM."""

import itertools
import os
import pickle
import shutil

import kelvin
import numpy as np
import pytest
from kelvin import _program

pd = pytest.importorskip("pandas")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

FAST = {
    "model": {"components": 4, "hidden": [8]},
    "evaluate": {"figures": False, "samples": 100, "scans": 10, "measure": 20},
    "tempering": {"chains": 16},
    "backend": {"kind": "go"},
}


def train(data, steps=1, **options):
    return kelvin.train(data, steps=steps, progress=False, seed=1, **{"read": {"categories": ["*"]}, **FAST, **options})


def customers(n=400):
    random = np.random.default_rng(0)
    x, days = random.normal(size=n), pd.to_timedelta(random.integers(0, 300, n), unit="D")
    columns = {
        "x": x,
        "single": (x + random.normal(size=n)).astype("float32"),
        "kids": pd.array(random.poisson(2, n), "Int64"),
        "member": pd.array(x > 0, "boolean"),
        "shop": pd.Categorical(random.choice([10, 250, 7000], n)),
        "zip": random.choice(["01234", "02138", "90210"], n),
        "region": random.choice(["NA", "EU", "None"], n),
        "size": pd.Categorical(random.choice(["S", "M", "L"], n), ["S", "M", "L"], ordered=True),
        "note": pd.array(random.choice(["=1+1", "@home", "#1"], n), "string"),
        "day": pd.Timestamp("2020-01-01") + days,
        "seen": pd.Timestamp("2020-01-01", tz="UTC") + pd.to_timedelta(random.integers(0, 10**7, n), unit="s"),
        "wait": pd.to_timedelta(random.integers(0, 5000, n), unit="s"),
    }
    return pd.DataFrame(columns, index=[f"r{i}" for i in range(n)])


def test_dtypes_and_known_cells_come_back():
    frame = customers()
    run = kelvin.open(train(frame.assign(empty=np.nan)).folder)
    samples = run.sample(500, seed=1).to_frame()
    assert samples.dtypes.to_dict() == frame.dtypes.to_dict()
    assert all(set(samples[name]) == set(frame[name]) for name in ("shop", "zip", "region", "size", "note"))
    assert (samples.day == samples.day.dt.normalize()).all() and abs(samples.day.mean() - frame.day.mean()).days < 30
    hidden = np.eye(12, dtype=bool)
    gaps = frame[:12].mask(hidden)
    filled = run.fill(gaps, seed=1).x
    assert filled.notna().all(axis=None)
    pd.testing.assert_frame_equal(filled.mask(hidden), gaps)
    assert run.fill(frame[:2].assign(shop=np.nan)).x.shop.dtype == frame.shop.dtype
    assert run.sample(200, given={"member": True, "zip": "01234"}).to_frame().x.gt(0).mean() > 0.8
    scores = run.outlier_score(gaps[1:].assign(x=[*gaps.x[1:-1], 12]))
    assert np.isfinite(scores).all() and scores.argmax() == 10
    assert run.odd_cells(frame[:3].assign(x=[12, 12, 12]))["column"].tolist() == ["x"] * 3


def test_columns_are_matched_by_name_and_no_row_vanishes(tmp_path):
    frame = customers()[["x", "single"]].astype(float)
    run = train(frame, read={})
    want = run.energy(frame[:3].to_numpy())
    tickets = pd.DataFrame({"ticket": ["#1", "#2", "A3"], "single": frame.single[:3], "x": frame.x[:3]})
    np.testing.assert_allclose([run.energy(tickets), run.energy(tickets[["single", "x"]])], [want, want])
    tickets.to_csv("tickets.csv", index=False)
    _program.run("energies", "tickets.csv", "--run", run.folder, "--out", "energies.csv")
    np.testing.assert_allclose(pd.read_csv("energies.csv").energy, want)


def test_words_are_modelled_unless_no_categories_are_wanted():
    frame = customers()[["x", "region", "size"]]
    frame = frame.assign(text=[f"{i % 9}.5" for i in range(400)], weight=[f"{i % 50} kg" for i in range(400)])
    for read, width in [({"categories": []}, 3), ({}, 9)]:
        train(frame, read=read, out=str(width))
        run = train(frame, 2, read=read, out=str(width), resume=True)
        samples = run.sample(5, seed=1)
        assert samples.shape == run.energy(frame[:5], gradient=True)[1].shape == (5, width)
        assert run.fill(frame[:5].assign(x=np.nan)).x.weight.equals(frame.weight[:5])
    assert samples.to_frame()["size"].dtype == frame["size"].dtype


def test_only_frequent_gaps_are_sampled_by_default():
    frame = customers()[["x", "single", "kids"]]
    frame.iloc[::2, 1] = None
    frame.iloc[::40, 2] = None
    run = train(frame)
    samples = run.sample(2000, seed=1)
    assert samples.to_frame().isna().any().tolist() == [False, True, False]
    assert samples.to_frame(missing=True).isna().any().tolist() == [False, True, True]
    assert run.sample(100, given={"x": 0}).to_frame().notna().all(axis=None)


def towns(n=1500):
    random = np.random.default_rng(1)
    town = random.integers(0, 9, n)
    columns = {"town": np.array(list("abcdefghi"))[town], "code": 7 * town % 9, "region": np.array(["=1+1", "south", "west"])[town // 3]}
    return pd.DataFrame({**columns, "kids": random.choice(["0", "1", "3+"], n)})


def test_strict_relations_hold_and_probabilities_sum_to_one():
    frame = towns()
    frame.mask(np.random.default_rng(0).random(frame.shape) < 0.03).to_csv("towns.csv", index=False)
    run = train("towns.csv", steps=30, train={"patience": 0}, optimizer={"lr": 0.01})
    possible = set(map(tuple, frame.to_numpy()))
    assert np.mean([tuple(row) in possible for row in run.sample(2000, seed=1).to_frame(missing=False).to_numpy()]) > 0.99
    every = pd.DataFrame(itertools.product(*(frame[name].unique() for name in frame)), columns=frame.columns)
    assert np.exp(run.log_prob(every)).sum() == pytest.approx(1, abs=0.02)
    assert run.log_prob(frame).mean() == pytest.approx(-np.log(27), abs=0.06)
    assert run.log_prob(frame[:200].assign(town=None, code=None)).mean() == pytest.approx(-np.log(9), abs=0.06)
    assert run.fill(frame[:50].assign(town=None, region=None)).x.to_numpy().tolist() == frame[:50].to_numpy().tolist()

    # A spreadsheet gets text, and Kelvin reads the same category.
    _program.run("sample", "--run", run.folder, "--out", "rows.csv")
    _program.run("energies", "rows.csv", "--run", run.folder, "--out", "energies.csv")
    rows = pd.read_csv("rows.csv")
    assert set(rows.region) == {"'=1+1", "south", "west"}
    np.testing.assert_allclose(pd.read_csv("energies.csv").energy, run.energy(rows.replace("'=1+1", "=1+1")), atol=1e-4)


def test_a_frame_resumes_and_trains_alike_on_replicas():
    settings = {"train": {"patience": 0}, "optimizer": {"lr": 0.01}, "tempering": {"chains": 16, "split": 2}}
    whole = train(customers(), 6, **settings)
    train(customers(), 3, out="parts", **settings)
    _program.run("train", os.path.join(whole.folder, "experiment.yaml"), "--replicas", 2, "--out", "two")
    np.testing.assert_equal(train(customers(), 6, out="parts", resume=True, **settings).weights, whole.weights)
    np.testing.assert_equal(kelvin.open("two").weights, whole.weights)


def test_the_pickle_of_an_estimator_contains_its_model():
    pytest.importorskip("sklearn")
    frame = customers()[["x", "zip", "size"]]
    frame.iloc[::7, 0] = np.nan
    estimator = kelvin.EnergyDensity(1, sections=FAST, random_state=0, out="run").fit(frame)
    score, content = estimator.score(frame), pickle.dumps(estimator)
    assert estimator.sample(3).dtypes.equals(frame.dtypes) and pickle.loads(content).run_.folder == "run"
    shutil.rmtree("run")
    assert pickle.loads(content).score(frame) == score
    estimator.fit(100 * frame[["x"]].assign(y=np.arange(400) ** 0.5))
    assert pickle.loads(pickle.dumps(pickle.loads(content))).score(frame) == score
    earlier = object.__new__(kelvin.Run)
    earlier.__setstate__({"folder": "run", "_session": None})
    assert earlier.evaluation == estimator.run_.evaluation
