"""Tests the package without the program that computes: what it passes on, and how it handles the answers."""

import _thread
import copy
import json
import os
import pickle
import signal
import subprocess
import sys
import threading
import time

import kelvin
import numpy as np
import pytest


def run_folder(path, **evaluation):
    path.mkdir(parents=True, exist_ok=True)
    (path / "run.json").write_text("{}")
    (path / "evaluation.json").write_text(json.dumps({"nll": 0.32, "log_z": 1.5, "nll_doubt": "", **evaluation}))
    return path


def experiment(program):
    """The inputs of the last training, with its data if they can be read."""
    inputs = f"{program.calls_file}.inputs"
    sent = json.loads(open(f"{inputs}/experiment.yaml").read())
    assert not os.path.exists(sent["data"]["path"])  # nothing is left behind
    sent["data"]["path"] = os.path.join(inputs, os.path.basename(sent["data"]["path"]))
    return sent


def test_the_file_of_a_buffer_is_found_from_the_working_directory(program, tmp_path):
    run_folder(tmp_path / "runs/model-1")
    kelvin.train(np.arange(12.0).reshape(6, 2), buffer={"file": "buffer.npz"}, out="runs/model-1")
    assert experiment(program)["buffer"] == {"file": os.path.abspath("buffer.npz")}


def test_an_array_is_trained_on_as_the_program_reads_it(program, tmp_path):
    run_folder(tmp_path / "runs/model-1")
    run = kelvin.train(
        np.arange(12.0).reshape(6, 2), steps=7, tempering={"rungs": 4}, optimizer={"lr": np.float64(0.5)}, out="runs/model-1"
    )
    sent = experiment(program)
    assert sent["train"] == {"steps": 7} and sent["tempering"] == {"rungs": 4} and sent["optimizer"] == {"lr": 0.5}
    assert np.array_equal(np.load(sent["data"]["path"])["x"], np.arange(12.0).reshape(6, 2))
    assert program.calls[-1][0] == "train" and "--end-with-parent" in program.calls[-1] and "--resume" not in program.calls[-1]
    assert run.folder == "runs/model-1" and "0.320 nats" in repr(run)


def test_labels_and_lists_and_single_numbers(program, tmp_path):
    run_folder(tmp_path / "r")
    kelvin.train([[1, 2], [3, 4]], labels=[0, 1], out="r", resume=True)
    data = experiment(program)["data"]
    assert data["labels"] == "y" and list(np.load(data["path"])["y"]) == [0, 1] and "--resume" in program.calls[-1]
    with pytest.raises(ValueError, match=r"data\[:, None\]"):
        kelvin.train([1.0, 2.0], out="r")


def test_shards_are_passed_as_paths_and_large_ones_are_not_copied(program, tmp_path, monkeypatch):
    run_folder(tmp_path / "r")
    (tmp_path / "parts").mkdir()
    files = [tmp_path / "parts" / name for name in ("b.npy", "a.npy")]
    for file in files:
        file.write_bytes(bytes(60))
    kelvin.train(files, out="r", steps=1)
    assert "--keep-data" in program.calls[-1]
    assert json.loads(kelvin._data.keys(files, None, "")["path"]) == [str(file) for file in files]
    monkeypatch.setattr(kelvin._data, "MOST_KEPT", 100)
    for data in (files, "parts", "parts/*.npy"):
        kelvin.train(data, out="r", steps=1)
        assert "--keep-data" not in program.calls[-1]


def test_a_frame_keeps_the_names_of_its_columns(program, tmp_path):
    pandas = pytest.importorskip("pandas")
    run_folder(tmp_path / "r")
    kelvin.train(pandas.DataFrame({"height": [1.5, 2.5], "größe, in m": [3.0, 4.0]}), out="r")
    data = experiment(program)["data"]
    assert data["dataset"] == "jsonl" and json.loads(open(data["path"]).readline()) == {"height": 1.5, "größe, in m": 3.0}


def test_new_runs_get_folders_of_their_own(program, tmp_path):
    run_folder(tmp_path / "runs/model-1")
    with pytest.raises(FileNotFoundError, match="model-2"):  # the replacement makes no run
        kelvin.train(np.zeros((2, 2)))
    assert program.calls[-1][program.calls[-1].index("--out") + 1] == os.path.join("runs", "model-2")


def test_every_fault_of_an_experiment_is_told(program):
    faults = [
        {
            "exit": 2,
            "code": "invalid",
            "key": "tempering.rung",
            "file": "e.yaml",
            "line": 8,
            "text": "unknown key `rung`",
            "meant": "rungs",
        },
        {"exit": 2, "code": "invalid", "key": "train.steps", "text": "steps: -1"},
    ]
    program.plays(train={"errors": ["computing on the CPU", *faults], "exit": 2})
    with pytest.raises(kelvin.KelvinError, match="e.yaml:8: unknown key `rung`\nsteps: -1") as caught:
        kelvin.train(np.zeros((2, 2)))
    error = caught.value
    assert (error.code, error.exit, error.key, error.line, len(error.faults)) == ("invalid", 2, "tempering.rung", 8, 2)


def test_warnings_of_the_program_are_warnings_of_the_line_that_called(program, tmp_path):
    run_folder(tmp_path / "r")
    program.plays(
        train={
            "events": [
                {"event": "note", "level": "warning", "code": "frozen_chains", "text": "chains stand still"},
                {"event": "note", "level": "info", "text": "quiet"},
            ]
        }
    )
    with pytest.warns(kelvin.KelvinWarning) as seen:
        kelvin.train(np.zeros((2, 2)), out="r")
    assert [str(w.message) for w in seen] == ["chains stand still"] and seen[0].filename == __file__


def test_an_interrupt_waits_until_the_program_has_saved(program, tmp_path):
    ready = tmp_path / "ready"
    program.plays(train={"wait": str(ready), "errors": [{"code": "interrupted", "text": "interrupted at step 5, saved in r"}], "exit": 130})

    def press():
        while not ready.exists():
            time.sleep(0.01)
        _thread.interrupt_main()

    threading.Thread(target=press).start()
    with pytest.raises(KeyboardInterrupt, match="saved in r"):
        kelvin.train(np.zeros((2, 2)), out="r")


def test_interrupts_within_a_second_count_as_one(monkeypatch):
    now, forwarded = [100.0], []
    monkeypatch.setattr(time, "monotonic", lambda: now[0])
    with kelvin._signals.forwarded(lambda: forwarded.append(now[0])):
        for now[0], want in [(100.0, 1), (100.0, 1), (100.5, 1), (100.9, 1), (101.5, 2), (101.6, 2)]:
            signal.raise_signal(signal.SIGINT)
            assert len(forwarded) == want
        now[0] = 103.0
        with pytest.raises(KeyboardInterrupt):
            signal.raise_signal(signal.SIGINT)


def test_the_program_ends_with_python(program, tmp_path):
    """Its standard input is closed when this process ends, however it does."""
    ready = tmp_path / "ready"
    program.plays(train={"wait": str(ready)})
    code = "import os, kelvin._program as p; q = p.start('train', stdout=-3, stderr=-3); print(q.pid, flush=True); os._exit(1)"
    out = subprocess.run(
        [sys.executable, "-c", code],
        capture_output=True,
        text=True,
        timeout=60,
        env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)},
    )
    started, until = int(out.stdout), time.monotonic() + 60
    while running(started):
        assert time.monotonic() < until, "the program outlives the one that started it"
        time.sleep(0.01)


def running(process):
    try:
        os.kill(process, 0)
    except ProcessLookupError:
        return False
    return True


def test_a_missing_program_is_named_with_the_way_out(monkeypatch, tmp_path):
    monkeypatch.setenv("KELVIN_PROGRAM", str(tmp_path / "none"))
    with pytest.raises(kelvin.KelvinError, match="none is not there.*force-reinstall"):
        kelvin.train(np.zeros((2, 2)), out=tmp_path / "r")


def test_samples_are_an_array_with_more(program, tmp_path):
    x, chains = np.arange(12.0).reshape(6, 2), np.zeros((3, 2, 2))
    np.savez(tmp_path / "s.npz", x=x, energy=np.arange(6.0), chain=np.arange(6) % 3, trajectory=chains)
    found = {"log_z": {"value": 1.25, "std_err": 0.01}, "verdict": "mixes"}
    program.plays(session={"sample": {"copy": str(tmp_path / "s.npz"), "result": found}})
    s = kelvin.open(run_folder(tmp_path / "r")).sample(6, seed=3)
    assert (s.log_z, s.log_z_error, s.verdict) == (1.25, 0.01, "mixes") and np.array_equal(s.energy, np.arange(6.0))
    assert len(s) == 6 and np.array_equal(s.x, x) and [len(column) for column in s.T] == [6, 6]
    assert type(s[s[:, 0] > 5]) is np.ndarray and type(s.mean(0)) is np.ndarray and s.mean() == 5.5 and type(s * 2) is np.ndarray
    assert program.calls[0][:3] == ["session", "--run", str(tmp_path / "r")]
    assert (program.calls[1]["samples"], program.calls[1]["seed"]) == (6, 3)


@pytest.mark.parametrize(
    "duplicate",
    [lambda s: s.copy(), copy.copy, copy.deepcopy, lambda s: s.astype("float64")]
    + [lambda s, p=p: pickle.loads(pickle.dumps(s, p)) for p in (2, pickle.HIGHEST_PROTOCOL)],
)
def test_copies_of_samples_keep_what_was_found(duplicate):
    s = kelvin.Samples(np.float32([[1, 2], [3, 4]]), energy=np.array([5.0, 6.0]), log_z=1.25, log_z_error=0.01, verdict="mixes")
    other = duplicate(s)
    assert type(other) is kelvin.Samples and other.tolist() == [[1, 2], [3, 4]] and not np.shares_memory(s, other)
    assert (other.log_z, other.log_z_error, other.verdict, list(other.energy), other.chain) == (1.25, 0.01, "mixes", [5, 6], None)


def test_a_run_that_has_answered_can_be_copied(program, tmp_path):
    np.savez(tmp_path / "e.npz", energy=np.array([1.0, 2.0]))
    program.plays(session={"energy": {"copy": str(tmp_path / "e.npz"), "result": {}}})
    run = kelvin.open(run_folder(tmp_path / "r"))
    run.energy(np.zeros((2, 2)))
    for other in (copy.deepcopy(run), pickle.loads(pickle.dumps(run))):
        assert list(other.energy(np.zeros((2, 2)))) == [1, 2]


def test_on_windows_the_command_waits_for_the_program_after_an_interrupt(program, tmp_path):
    """The program gets no signal here, and ends when its input does: it is as slow to save as the test wants."""
    ready = tmp_path / "ready"
    program.plays(version={"wait": str(ready), "errors": ["saved"], "exit": 130})
    code = "import signal, sys, kelvin._program as p; signal.signal(2, signal.default_int_handler); sys.platform = 'win32'; p.main()"
    env = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
    with subprocess.Popen([sys.executable, "-c", code, "version"], env=env, stdin=subprocess.PIPE, stderr=subprocess.PIPE) as command:
        while not ready.exists() and command.poll() is None:
            time.sleep(0.01)
        command.send_signal(signal.SIGINT)
        assert command.communicate()[1] == b"saved\n" and command.returncode == 130


def test_the_gradient_is_minus_the_score(program, tmp_path):
    np.savez(tmp_path / "e.npz", energy=np.array([1.0, 2.0]), score=np.ones((2, 2)))
    program.plays(session={"energy": {"copy": str(tmp_path / "e.npz"), "result": {}}})
    energy, gradient = kelvin.open(run_folder(tmp_path / "r")).energy(np.zeros((2, 2)), gradient=True)
    assert list(energy) == [1, 2] and np.array_equal(gradient, -np.ones((2, 2)))


def test_a_refusal_has_its_reason_and_names_keywords(program, tmp_path):
    refusal = {
        "code": "invalid",
        "reason": "no_log_z",
        "flag": "--log-prob",
        "text": "r{1}: no log_prob: use run.evaluate(save=True)",
        "template": "r{{1}}: no log_prob: use {evaluate}",
    }
    program.plays(session={"log_prob": {"error": refusal}})
    with pytest.raises(kelvin.KelvinError) as caught:
        kelvin.open(run_folder(tmp_path / "r")).log_prob(np.zeros((2, 2)))
    assert (caught.value.reason, str(caught.value)) == ("no_log_z", "r{1}: no log_prob: use run.evaluate(save=True)")


@pytest.mark.filterwarnings("error")
def test_an_evaluation_of_earlier_weights_is_not_shown_as_the_runs(program, tmp_path):
    program.plays(evaluate={"errors": [{"code": "invalid", "reason": "outdated", "text": "of step 100"}], "exit": 1})
    folder = run_folder(tmp_path / "r", poor_fit=True, fit="a Gaussian is better")
    (folder / "report.html").write_text("mixes")
    run = kelvin.open(folder)
    assert repr(run).endswith("r', not evaluated)") and "mixes" not in run._repr_html_()
    with pytest.raises(kelvin.KelvinError, match="of step 100") as refusal:
        run.evaluation
    assert refusal.value.reason == "outdated"


def test_a_session_says_what_is_wrong_and_ends_with_its_run(program, tmp_path):
    program.plays(session={"energy": {"error": {"code": "invalid", "text": "points: 3 columns, want 2"}}})
    run = kelvin.open(run_folder(tmp_path / "r"))
    for _ in range(2):  # one process answers both
        with pytest.raises(kelvin.KelvinError, match="3 columns, want 2") as caught:
            run.energy(np.zeros((2, 3)))
        assert caught.value.code == "invalid"
    assert [type(call) for call in program.calls] == [list, dict, dict]
    process = run._process()._process
    del caught
    os.utime(tmp_path / "r/run.json", (1, 1))  # the training continued
    with pytest.raises(kelvin.KelvinError):
        run.energy(np.zeros((2, 3)))
    assert process.returncode is not None and [type(call) for call in program.calls].count(list) == 2
    program.plays(session={"exit": 1, "errors": [{"code": "internal", "text": "no device"}]})
    with pytest.raises(kelvin.KelvinError, match="no device"):
        kelvin.open(tmp_path / "r").energy(np.zeros((2, 2)))


def test_curves_with_gaps_and_rungs(tmp_path):
    folder = run_folder(tmp_path / "r")
    (folder / "metrics.jsonl").write_text(
        '{"step": 5, "loss": 1.5, "beta": [0, 1]}\n{"step": 10, "loss": null, "test_nll": 0.4, "beta": [0, 1]}\n'
    )
    m = kelvin.open(folder).metrics
    assert list(m["step"]) == [5, 10] and m["beta"].shape == (2, 2) and np.isnan(m["loss"][1]) and np.isnan(m["test_nll"][0])


def test_the_command_line_imports_no_numpy():
    code = "import sys, kelvin._program; sys.exit('numpy' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}).returncode == 0


def test_a_function_of_numpy_is_refused_for_training_with_the_way_out(program):
    pytest.importorskip("torch")
    with pytest.raises(TypeError, match="write it with torch or jax.numpy"):
        kelvin.train(np.zeros((4, 2)), lambda x: np.sum(np.asarray(x.numpy()) ** 2, 1))


def test_a_density_of_the_landscape_is_a_picture():
    from kelvin._progress import density_colours, png

    colours = density_colours(np.array([[0.0, 50.0], [np.nan, 0.1]]))
    assert colours.shape == (2, 2, 3) and tuple(colours[0, 0]) == (252, 255, 164) and tuple(colours[0, 1]) == (13, 8, 33)
    assert png(colours).startswith(b"\x89PNG")
