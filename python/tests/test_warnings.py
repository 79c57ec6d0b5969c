"""Results that must not be used as they are raise a KelvinWarning, whose advice names Python's keywords."""

import json
import warnings

import kelvin
import numpy as np
import pytest

APART = "does not mix: the ladders disagree on energy, R̂ 1.369, want below 1.01; do: measure longer (scans=6528)"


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
        ({"verdict": "mixes: 9 restarts", "samples_verdict": "not known: one rung, and no R̂"}, ["not known: one rung"]),
        ({"verdict": "…", "status": "does_not_mix", "cause": {"folded": ["not_mixed"]}}, []),
        ({"diagnosis": {"warnings": [{"code": "frozen", "text": "Frozen."}, {"code": "collapsed", "text": "Collapsed."}]}}, ["Collapsed."]),
        ({"diagnosis": {"warnings": [{"code": "frozen", "text": "Frozen: use more.", "reminder": "Frozen."}]}}, ["Frozen."]),
    ],
)
def test_a_training_warns_of_its_evaluation(program, tmp_path, evaluation, wanted):
    (tmp_path / "run.json").write_text("{}")
    program.plays(
        train={
            "events": [
                {"event": "note", "level": "warning", "code": "frozen", "text": "frozen"},
                {"event": "evaluation", "evaluation": evaluation},
            ]
        }
    )
    _, (first, *texts) = warned(lambda: kelvin.train(np.zeros((2, 2)), out=tmp_path))
    assert first == "frozen" and len(texts) == len(wanted), texts
    assert all(part in text for part, text in zip(wanted, texts)), texts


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
        assert s.verdict == APART and of_energy[0].endswith(APART) and of_run[0].endswith(APART)


@pytest.mark.parametrize("status, scans", [("mixes", None), ("too_short", None), ("mixes", 90)])
def test_the_program_chooses_the_length_and_the_status_decides(program, tmp_path, status, scans):
    np.savez(tmp_path / "s.npz", x=np.zeros((12, 2)), trajectory=np.zeros((3, 4, 2)))
    (tmp_path / "run.json").write_text("{}")
    result = {"verdict": "any words", "status": status, "advice": [{"code": "rungs", "remedy": "use rungs=9"}]}
    program.plays(session={"sample": {"copy": "s.npz", "result": result}})
    s, texts = warned(lambda: kelvin.open(tmp_path).sample(12, seed=5, scans=scans))
    assert [(call["seed"], call.get("min_scans")) for call in program.calls[1:]] == [(5, scans)]
    assert s.status == status and len(texts) == (status != "mixes")
    assert s.advice == result["advice"]


@pytest.mark.parametrize(("level", "warns"), [("warn", 1), ("note", 0)])
def test_the_level_of_advice_decides_whether_mixed_chains_warn(program, tmp_path, level, warns):
    np.savez(tmp_path / "s.npz", x=np.zeros((4, 2)))
    (tmp_path / "run.json").write_text("{}")
    result = {"verdict": "any words", "status": "mixes", "advice": [{"code": "search", "level": level, "problem": "unfinished"}]}
    program.plays(session={"sample": {"copy": "s.npz", "result": result}})
    _, texts = warned(lambda: kelvin.open(tmp_path).sample(4))
    assert len(texts) == warns
