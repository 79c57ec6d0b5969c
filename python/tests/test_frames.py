"""Data frames keep their types and the relations of their categories, with the program from KELVIN_TEST_PROGRAM."""

import decimal
import itertools
import os
import pickle
import shutil

import kelvin
import numpy as np
import pytest
from kelvin import _frames, _program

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


def days(n=200):
    return pd.Series((np.datetime64("2024-01-01") + np.random.default_rng(0).integers(0, 300, n)).astype("datetime64[us]"))


def times():
    hours = pd.to_timedelta(np.arange(200) % 7 + 4, unit="h")
    return {
        "midnight in Berlin": days().dt.tz_localize("Europe/Berlin"),
        "hours in Berlin": (days() + hours).dt.tz_localize("Europe/Berlin"),
        "hours in Kolkata": (days() + hours).dt.tz_localize("Asia/Kolkata"),
        "a fixed offset": days().dt.tz_localize("-03:30"),
        "1600": (days() - np.timedelta64(155_000, "D")).astype("datetime64[s]"),
        "no end": days().mask(days().index % 3 == 0, pd.Timestamp("9999-12-31")),
        "dates": days().dt.date,
        "objects with a zone": days().dt.tz_localize("America/New_York").astype(object),
        "centuries": days() - pd.Timestamp("1500-01-01"),
    }


def arrow_columns():
    pa = pytest.importorskip("pyarrow")
    prices = [decimal.Decimal(int(cents)) / 100 for cents in np.random.default_rng(0).integers(100, 9999, 200)]
    return {
        "decimal": pd.Series(prices, dtype=pd.ArrowDtype(pa.decimal128(10, 2))),
        "dictionary": pd.Series(pd.arrays.ArrowExtensionArray(pa.array(["a", "b"] * 100).dictionary_encode())),
        "date": pd.Series(days().dt.date, dtype=pd.ArrowDtype(pa.date32())),
        "timestamp": days().dt.tz_localize("Europe/Berlin").astype(pd.ArrowDtype(pa.timestamp("us", "Europe/Berlin"))),
    }


def there_and_back(frame, name):
    column = _frames.describe(frame)[name]
    return column.restored(np.array(column.cells(frame[name].to_list())))


@pytest.mark.parametrize("columns", [times, arrow_columns])
def test_times_and_types_of_arrow_come_back(columns):
    frame = pd.DataFrame(columns())
    for name in frame:
        pd.testing.assert_series_equal(there_and_back(frame, name), frame[name], check_names=False)
    run = kelvin.open(train(frame).folder)
    samples = run.sample(200, seed=1).to_frame()
    assert samples.dtypes.to_dict() == frame.dtypes.to_dict()
    for name in {"midnight in Berlin", "timestamp", "hours in Kolkata"} & set(frame):
        assert (samples[name].dt.minute == 0).all() and ("hours" in name or (samples[name].dt.hour == 0).all())
    hidden = np.eye(frame.shape[1], dtype=bool)
    filled = run.fill(frame[: len(hidden)].mask(hidden), seed=1).x
    assert filled.notna().all(axis=None) and filled.dtypes.to_dict() == frame.dtypes.to_dict()


def test_a_frame_keeps_a_zone_of_dateutil():
    frame = pd.DataFrame({"c": days().dt.tz_localize("dateutil/Europe/Berlin")})
    assert [*map(str, there_and_back(frame, "c"))] == [*map(str, frame.c)]


def test_a_frame_of_polars_keeps_its_zone():
    pl = pytest.importorskip("polars")
    nine = pl.Series((days() + pd.Timedelta(hours=9)).to_numpy()).dt.replace_time_zone("Asia/Tokyo")
    samples = train(pl.DataFrame({"x": np.arange(200) ** 0.5, "c": nine})).sample(20, seed=1).to_frame()
    assert set(samples.c.dt.strftime("%H:%M %z")) == {"09:00 +0900"}


def test_a_time_without_a_zone_is_in_that_of_its_frame():
    frame = pd.DataFrame({"x": np.arange(200) ** 0.5, "c": times()["hours in Berlin"] + pd.Timedelta(minutes=17)})
    run, want = train(frame), pd.Timestamp("2024-06-01 09:17", tz="Europe/Berlin")
    for given in ("2024-06-01 09:17", np.datetime64("2024-06-01T09:17"), want.tz_convert("UTC")):
        assert (run.sample(5, given={"c": given}).to_frame().c == want).all()
    naive = frame[:3].assign(c=frame.c[:3].dt.tz_localize(None))
    np.testing.assert_array_equal(run.energy(naive), run.energy(frame[:3]))
    assert run.fill(naive.assign(c=naive.c.shift())).x.c.dtype == naive.c.dtype


def test_a_frame_of_an_earlier_version_keeps_its_hours_in_utc():
    stored = _frames.Column("datetime64[us, Europe/Berlin]", "time", unit=3600)
    midnight = pd.Timestamp("1970-01-02", tz="Europe/Berlin")
    assert stored.cells([midnight, "1970-01-02"]) == [23, 23] and stored.restored(np.array([23]))[0] == midnight


def test_columns_are_matched_by_name_and_no_row_vanishes(tmp_path):
    frame = customers()[["x", "single"]].astype(float)
    run = train(frame, read={})
    want = run.energy(frame[:3].to_numpy())
    tickets = pd.DataFrame({"ticket": ["#1", "#2", "A3"], "single": frame.single[:3], "x": frame.x[:3]})
    np.testing.assert_allclose([run.energy(tickets), run.energy(tickets[["single", "x"]])], [want, want])
    tickets.to_csv("tickets.csv", index=False)
    _program.run("energies", "tickets.csv", "--run", run.folder, "--out", "energies.csv")
    np.testing.assert_allclose(pd.read_csv("energies.csv").energy, want)


def test_frames_keep_the_shapes_of_earlier_versions():
    frame = customers()[["x", "region", "size"]]
    frame = frame.assign(text=[f"{i % 9}.5" for i in range(400)], weight=[f"{i % 50} kg" for i in range(400)])
    for read, width in [({}, 3), ({"categories": ["*"]}, 9)]:
        train(frame, read=read, out=str(width))
        run = train(frame, 2, read=read, out=str(width), resume=True)
        samples = run.sample(5, seed=1)
        assert samples.shape == run.energy(frame[:5], gradient=True)[1].shape == (5, width)
        assert run.fill(frame[:5].assign(x=np.nan)).x.weight.equals(frame.weight[:5])
    assert samples.to_frame()["size"].dtype == frame["size"].dtype


def test_an_unseen_category_in_a_frame_is_a_warning():
    frame = customers()[["x", "region"]]
    run, rows = train(frame), frame[:2].assign(x=[0.0, np.nan], region=["eu", "EU"])
    for ask in (run.energy, run.fill):
        with pytest.warns(kelvin.KelvinWarning, match='column region .* 1 of 2 rows: "eu" .the training has "EU"'):
            ask(rows)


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


def test_an_estimator_scores_in_the_units_of_the_data_and_fits_again():
    selection = pytest.importorskip("sklearn.model_selection")
    x = 100 * np.random.default_rng(0).normal(size=(300, 2))
    exact = np.mean(-((x / 100) ** 2).sum(1) / 2 - np.log(2 * np.pi * 100**2))
    sections = {**FAST, "model": {"hidden": [8]}, "read": {"standardise": True, "table": False}}
    estimator = kelvin.EnergyDensity(5, sections=sections, random_state=0, out="kept")
    assert estimator.fit(x).score(x) == pytest.approx(exact, abs=1)  # after five steps; the Jacobian is 9.2 nats
    assert selection.cross_val_score(estimator, x, cv=2, n_jobs=2) == pytest.approx([exact, exact], abs=1)
    assert sorted(name for name in os.listdir() if name.startswith("kept")) == ["kept", "kept-2", "kept-3"]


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


@pytest.mark.parametrize("read", [{"leave_out": ["person"]}, {"columns": ["x", "y"]}, {"subject": "person"}])
def test_an_own_network_gets_only_the_columns_that_are_read(read):
    torch = pytest.importorskip("torch")
    random = np.random.default_rng(0)
    frame = pd.DataFrame({"person": [f"name {i % 30}" for i in range(120)], "x": random.normal(size=120), "y": random.normal(size=120)})
    network = torch.nn.Sequential(torch.nn.Linear(2, 4), torch.nn.SiLU(), torch.nn.Linear(4, 1))
    short = {key: FAST[key] for key in ("evaluate", "tempering", "backend")}
    run = kelvin.train(frame, network, steps=1, read=read, progress=False, **short)
    assert run.energy(frame[:3]).shape == (3,)
    assert kelvin._exporter.run_files.setting(run.folder, "data", "subject") == "person"
