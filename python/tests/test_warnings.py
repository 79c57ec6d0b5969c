"""Results that must not be used as they are raise a KelvinWarning, whose advice names Python's keywords."""

import json
import warnings

import kelvin
import numpy as np
import pytest
from kelvin import _keywords

APART = (
    "does not mix: the ladders disagree on energy, R̂ 1.369, want below 1.01; do: measure longer (--scans 6528) or raise --steps above 10"
)
MIXTURE = {"name": "Gaussian mixture", "setting": "12 components", "nll": 0.33, "std_err": 0.05}


@pytest.mark.parametrize(
    "said, meant",
    [
        ("measure longer (--scans 10080) or raise --steps above 10", 'measure longer (scans=10080) or raise sampler={"steps": …} above 10'),
        ("accept 12 %: use --rungs 43", 'accept 12 %: use tempering={"rungs": 43}'),
        ("use --tempering path=linear and --sampler mala.", 'use tempering={"path": "linear"} and sampler={"kind": "mala"}.'),
        ("a box, such as --set sampler.box=[-5,5]", 'a box, such as sampler={"box": [-5,5]}'),
        ("one that adapts (--set sampler.target_accept=0.6), or", 'one that adapts (sampler={"target_accept": 0.6}), or'),
        ("start the chains wider (--reference-std)", "start the chains wider (scale=…)"),
        ("more train.steps than 3000, or model.base: gaussian, which", 'more steps than 3000, or model={"base": "gaussian"}, which'),
        (
            "use tempering.reference: variational and tempering.rungs: 8",
            'use tempering={"reference": "variational"} and tempering={"rungs": 8}',
        ),
        ("set model.subspace: true to model them", 'set model={"subspace": True} to model them'),
        ("use data.standardise: true", 'use read={"standardise": True}'),
        ("train.patience: no likelihood was certain", 'train={"patience": …}: no likelihood was certain'),
        ("`coordinator sample --model FILE` fits one", "kelvin.sample fits one"),
        ("`coordinator train --set train.steps=5` continues", "`kelvin train --set train.steps=5` continues"),
        ("an earlier checkpoint (--from-cut)", "an earlier checkpoint (the command line's --from-cut)"),
        ("data.csv in runs/a--out/model.old has -- no rows", "data.csv in runs/a--out/model.old has -- no rows"),
    ],
)
def test_advice_is_in_keywords(said, meant):
    assert _keywords.advice(said) == meant


def test_errors_keep_their_keys_and_name_no_flags(program):
    program.plays(train={"errors": [{"code": "invalid", "text": "train.steps: 5: use --resume, or another --out"}], "exit": 2})
    with pytest.raises(kelvin.KelvinError, match="^train.steps: 5: use resume=True, or another out=…$"):
        kelvin.train(np.zeros((2, 2)))


def warned(call):
    """The result of a call, and the texts of its warnings."""
    with warnings.catch_warnings(record=True) as seen:
        warnings.simplefilter("always")
        result = call()
    assert all(w.category is kelvin.KelvinWarning and w.filename == __file__ for w in seen)
    return result, [str(w.message) for w in seen]


@pytest.mark.parametrize(
    "evaluation, wanted",
    [
        ({"verdict": "mixes: 9 restarts", "samples_verdict": "mixes, with 1 warning: …", "kept_step": 250}, []),
        ({"verdict": "", "samples_verdict": "", "simple_estimates": [{**MIXTURE, "better": -0.03}, {**MIXTURE, "better": None}]}, []),
        (
            {"kept_step": 0, "base": "a normal distribution"},
            ['the model is a normal distribution; use more rows, or model={"base": "gaussian"}'],
        ),
        ({"kept_step": 0, "base": "a normal distribution, with 9 boosted trees"}, []),
        ({"kept_step": 0, "base": "in other words", "findings": ["strong_base"], "simple_estimates": [{**MIXTURE, "better": 0.02}]}, []),
        ({"findings": ["baseline_leads"], "simple_estimates": [{**MIXTURE, "better": 0.005}]}, ["no better than a Gaussian mixture"]),
        ({"kept_step": 0}, ['the model has its first weights; use a smaller optimizer={"lr": …}, more rows, or train={"patience": 0}']),
        ({"simple_estimates": [{**MIXTURE, "better": 0.02}]}, ["no better than a Gaussian mixture (12 components)"]),
        ({"simple_estimates": [{**MIXTURE, "better": 1.5}], "nll_doubt": "no restarts"}, ["1.500 ± 0.050 nats, with log Z in doubt"]),
        (
            {
                "simple_estimates": [{**MIXTURE, "better": 1.5}],
                "advice": ["A Gaussian mixture is better: use more train.steps than 30."],
                "advice_codes": ["behind_baseline"],
            },
            ["A Gaussian mixture is better: use more steps than 30."],
        ),
        ({"verdict": "…", "samples_verdict": "…", "status": "too_short", "samples_status": "too_short"}, ['evaluate={"measure": …}']),
        ({"verdict": "mixes: 9 restarts", "samples_verdict": "not known: one rung, and no R̂"}, ["not known: one rung"]),
        (
            {"troubles": [{"key": "frozen", "text": "…"}, {"key": "collapsed", "text": "…"}], "advice": ["Frozen.", "Collapsed."]},
            ["Collapsed."],
        ),
    ],
)
def test_a_training_warns_of_its_evaluation(program, tmp_path, evaluation, wanted):
    (tmp_path / "run.json").write_text("{}")
    (tmp_path / "evaluation.json").write_text(json.dumps(evaluation))
    program.plays(train={"events": [{"event": "note", "level": "warning", "code": "frozen", "text": "frozen"}]})
    _, (first, *texts) = warned(lambda: kelvin.train(np.zeros((2, 2)), out=tmp_path))
    assert first == "frozen" and len(texts) == len(wanted), texts
    assert all(part in text for part, text in zip(wanted, texts)), texts


STUCK = "Rungs 0–1 have not swapped: nothing new arrives; use more rungs."
SYMPTOMS = " Probably from the same cause: an evaluation whose chains do not mix."


@pytest.mark.parametrize(
    "codes, has_cause, wanted",
    [
        (["dead_swaps", "cause"], True, [STUCK, "Rungs 0–1 have not swapped." + SYMPTOMS]),
        (["cause"], True, [STUCK + SYMPTOMS]),  # as when a finished run is resumed
        (["dead_swaps", "dead_swaps"], False, [STUCK]),
    ],
)
def test_a_remedy_is_given_once(program, tmp_path, codes, has_cause, wanted):
    evaluation = {"advice": [STUCK], "advice_codes": ["dead_swaps"]}
    if has_cause:
        evaluation["cause"] = {"code": "dead_swaps", "text": STUCK + SYMPTOMS, "folded": ["not_mixed"]}
    (tmp_path / "run.json").write_text("{}")
    (tmp_path / "evaluation.json").write_text(json.dumps(evaluation))
    program.plays(train={"events": [{"event": "note", "level": "warning", "code": code, "text": STUCK} for code in codes]})
    _, texts = warned(lambda: kelvin.train(np.zeros((2, 2)), out=tmp_path))
    assert texts == wanted


@pytest.mark.parametrize(
    "verdict, warns",
    [("mixes: R̂ 1.001", False), ("mixes, with 1 warning: …", True), (None, False), (APART, True)]
    + [(f"{words}: …", True) for words in ("not yet mixed", "too short to say", "not known", "misses the known distribution")],
)
def test_every_verdict_but_a_plain_mixes_warns(program, tmp_path, monkeypatch, verdict, warns):
    np.savez(tmp_path / "s.npz", x=np.zeros((4, 2)))
    (tmp_path / "run.json").write_text("{}")
    monkeypatch.setattr("kelvin._models.export", lambda *_: {"path": "energy.onnx"})
    monkeypatch.setattr("kelvin._comparison.of_samples", lambda *_: "")
    program.plays(
        sample={"copy": "s.npz", "events": [{"event": "samples", "verdict": verdict}]},
        session={"sample": {"copy": "s.npz", "result": {"verdict": verdict, "status": "does_not_mix" if verdict == APART else None}}},
        tempering={"out": json.dumps({"verdict": verdict})},
    )
    run = kelvin.open(tmp_path)
    s, of_energy = warned(lambda: kelvin.sample(object(), 2, 4))
    _, of_run = warned(lambda: run.sample(2000))
    _, of_ladder = warned(lambda: run.diagnose())
    assert [len(of_energy), len(of_run), len(of_ladder)] == [warns] * 3
    if verdict == APART:
        assert s.verdict.endswith('measure longer (scans=6528) or raise sampler={"steps": …} above 10') and of_energy[0].endswith(s.verdict)
        assert of_run[0].endswith("to measure longer, use scans=1000") and "--" not in of_run[0]


def test_samples_without_a_ladder_advise_the_keyword_of_their_method(program, tmp_path):
    np.savez(tmp_path / "s.npz", x=np.zeros((4, 2)))
    (tmp_path / "run.json").write_text("{}")
    result = {"verdict": "does not mix: the chains disagree; do: use a ladder (tempering.rungs: 6)", "status": "does_not_mix"}
    program.plays(session={"sample": {"copy": "s.npz", "result": result}})
    s, (text,) = warned(lambda: kelvin.open(tmp_path).sample(4))
    assert s.verdict.endswith("use a ladder (rungs=6)") and s.verdict in text


@pytest.mark.parametrize("status, scans", [("mixes", None), ("too_short", None), ("mixes", 90)])
def test_the_program_chooses_the_length_and_the_status_decides(program, tmp_path, status, scans):
    np.savez(tmp_path / "s.npz", x=np.zeros((12, 2)), trajectory=np.zeros((3, 4, 2)))
    (tmp_path / "run.json").write_text("{}")
    result = {"verdict": "any words", "status": status, "advice": [{"code": "rungs", "remedy": "use --rungs 9"}]}
    program.plays(session={"sample": {"copy": "s.npz", "result": result}})
    s, texts = warned(lambda: kelvin.open(tmp_path).sample(12, seed=5, scans=scans))
    assert [(call["seed"], call.get("min_scans")) for call in program.calls[1:]] == [(5, scans)]
    assert s.status == status and len(texts) == (status != "mixes")
    assert s.advice == [{"code": "rungs", "remedy": 'use tempering={"rungs": 9}'}]


@pytest.mark.parametrize(("level", "warns"), [("warn", 1), ("note", 0)])
def test_the_level_of_advice_decides_whether_mixed_chains_warn(program, tmp_path, level, warns):
    np.savez(tmp_path / "s.npz", x=np.zeros((4, 2)))
    (tmp_path / "run.json").write_text("{}")
    result = {"verdict": "any words", "status": "mixes", "advice": [{"code": "search", "level": level, "problem": "unfinished"}]}
    program.plays(session={"sample": {"copy": "s.npz", "result": result}})
    _, texts = warned(lambda: kelvin.open(tmp_path).sample(4))
    assert len(texts) == warns
