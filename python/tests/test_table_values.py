"""Tables keep their values, hide those that occur once, and give probabilities that their samples follow."""

import pathlib

import kelvin
import numpy as np
import pytest

pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

QUICK = {"steps": 1, "evaluate": {"samples": 200, "figures": False, "scans": 5, "measure": 10}, "backend": "go", "progress": False}


@pytest.fixture
def pandas():
    return pytest.importorskip("pandas")


def test_columns_of_two_values_get_no_third(pandas):
    table = pandas.DataFrame(np.random.default_rng(0).choice([-1, 1], (60, 4)), columns=list("abcd"))
    assert set(np.unique(kelvin.train(table, **QUICK).sample(300, seed=1, scans=1))) == {-1, 1}


def test_long_codes_stay_and_single_values_are_hidden(pandas, tmp_path):
    rng = np.random.default_rng(0)
    accounts = ["9007199254740993", "9007199254740995", "1234567890123456789", "1234567890123456701"]
    emails = [f"once{i}@example.org" if i < 40 else f"often{i % 8}@example.org" for i in range(300)]
    table = pandas.DataFrame({"account": rng.choice(accounts, 300), "email": rng.permutation(emails), "amount": rng.normal(50, 9, 300)})
    table.to_csv(tmp_path / "accounts.csv", index=False)
    run = kelvin.train(tmp_path / "accounts.csv", **QUICK)
    samples = pandas.read_csv(pathlib.Path(run.folder, "samples.csv"), dtype=str)
    assert set(samples.account) == set(accounts)
    assert "(rare)" in set(samples.email) and not samples.email.str.startswith("once").any()
    stored = b"".join(file.read_bytes() for file in pathlib.Path(run.folder).rglob("*.safetensors"))
    assert b"often1@" in stored and b"once" not in stored


def test_rows_that_break_a_rule_rank_as_outliers(pandas):
    rng = np.random.default_rng(0)
    visits = rng.lognormal(3, 2, 1000).astype(int) + 1
    table = pandas.DataFrame(
        {"visits": visits, "orders": rng.binomial(visits, 0.3), "clicks": (visits * rng.lognormal(0, 0.7, 1000)).round()}
    )
    new = table[800:].reset_index(drop=True)
    bad = np.flatnonzero(new.visits <= 10)[:10]
    new.loc[bad, "orders"] = new.visits[bad] + 1
    scores = kelvin.train(table[:800], **QUICK).outlier_score(new)
    assert set(bad) <= set(np.argsort(-np.asarray(scores))[:15])


def test_probabilities_sum_to_one_and_direct_samples_follow_them(pandas):
    rng = np.random.default_rng(1)
    ordered = rng.integers(0, 150, 2000)
    table = pandas.DataFrame({"ordered": ordered, "delivered": ordered + rng.choice([-1, 0, 1], 2000, p=[0.05, 0.9, 0.05])})
    grid = pandas.DataFrame([(a, a + d) for a in range(-30, 180) for d in range(-5, 6)], columns=table.columns)
    run = kelvin.train(table, **QUICK)
    p, samples = np.exp(run.log_prob(grid)), run.sample(4000, seed=1)
    assert p.sum() == pytest.approx(1, abs=0.02)
    assert (samples.x[:, 0] == samples.x[:, 1]).mean() == pytest.approx(p[grid.ordered == grid.delivered].sum(), abs=0.04)
    assert run.evaluation["kept_step"] == 0 and "without chains" in samples.verdict


def test_spellings_and_unmodelled_words_are_named(pandas):
    rng = np.random.default_rng(0)
    table = pandas.DataFrame({"town": rng.choice(["Paris", "PARIS", "Rome"], 100), "price": rng.normal(50, 9, 100)})
    with pytest.warns(kelvin.KelvinWarning, match="PARIS"):
        assert set(kelvin.train(table, read={"categories": ["*"]}, **QUICK).sample(50, seed=1).to_frame().town) == set(table.town)
    with pytest.warns(kelvin.KelvinWarning, match="column town .* to model it use read="):
        kelvin.train(table, **QUICK)
