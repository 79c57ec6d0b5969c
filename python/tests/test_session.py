"""The pipe to a model's session: what passes it, and that nothing leaves it out of step."""

import copy
import gc
import os
import pickle
import shutil
import signal
import tempfile

import kelvin
import numpy as np
import pytest

QUICK = {"steps": 2, "backend": {"kind": "go"}, "evaluate": {"figures": False}}
pytestmark = pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")


@pytest.fixture(scope="module")
def frame():
    pd, random = pytest.importorskip("pandas"), np.random.default_rng(0)
    x = random.normal(size=300)
    return pd.DataFrame({"x": x.round(1), "y": (x + random.normal(size=300)).round(2), "side": np.where(x > 0.5, "high", "low")})


@pytest.fixture(scope="module")
def trained(real_program, frame):
    return os.path.abspath(kelvin.train(frame, read={"categories": ["side"]}, **QUICK).folder)


@pytest.fixture
def run(trained, tmp_path):
    return kelvin.open(shutil.copytree(trained, tmp_path / "run"))


def test_questions_write_no_files(run, frame, monkeypatch):
    want = run.energy(frame)
    monkeypatch.setattr(tempfile, "mkdtemp", lambda **_: pytest.fail("a question makes a folder"))
    rows = run.sample(20, seed=1)
    assert np.allclose(rows.energy, run.energy(rows), atol=1e-4) and np.array_equal(run.energy(frame[::-1])[::-1], want)
    assert np.array_equal(run.energy(np.asfortranarray(rows.x.astype(">f8"))), run.energy(rows))
    assert run.fill(frame[:3].assign(side=None, x=[2, -2, 3])).x.side.tolist() == ["high", "low", "high"]
    assert np.array_equal(run.outlier_score(frame[:9]), run.outlier_score(frame)[:9])
    assert np.isfinite(run.energy(frame[["x", "y"]][:2])).all()  # without its categories


def test_a_refused_call_leaves_the_session_in_step(run, frame):
    want, session = run.energy(frame), run._process()
    lines = np.frombuffer(b'{"call": "x"}\n@a 9\n ' * 100_000, "uint8").reshape(-1, 20)  # more than a pipe holds, and like requests
    with pytest.raises(kelvin.KelvinError, match="x.npy: rows of 20 numbers, want 4"):
        run.energy(lines)
    with pytest.raises(kelvin.KelvinError, match="more than 1024 KiB"):
        run.log_prob(lines, label="x" * 2**20)
    assert np.array_equal(run.energy(frame), want) and run._process() is session


@pytest.mark.parametrize("method", ["flush", "_read_array"])
def test_an_interrupt_does_not_give_its_answer_to_the_next_call(run, frame, method, monkeypatch):
    want, session = run.energy(frame[:2]), run._process()
    owner = session._process.stdin if method == "flush" else session  # within the request, or within the answer
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(owner, method, lambda *_: signal.default_int_handler(signal.SIGINT, None))
        run.energy(frame)
    assert np.array_equal(run.energy(frame[:2]), want) and session._process.returncode is not None


@pytest.mark.parametrize("cut", [10, -1])
def test_an_answer_that_is_cut_off_is_an_error(program, tmp_path, cut):
    np.savez("e.npz", energy=np.ones(2))
    (tmp_path / "run.json").write_text("{}")
    program.plays(session={"energy": {"copy": "e.npz", "result": {}, "cut": cut}, "errors": ["out of memory"]})
    with pytest.raises(kelvin.KelvinError, match="out of memory"):
        kelvin.open(tmp_path).energy(np.zeros((2, 2)))


def test_energies_of_samples_are_those_of_the_file_whenever_they_are_read(run, tmp_path):
    kelvin._program.run("sample", "--run", run.folder, "--samples", 30, "--seed", 1, "--out", tmp_path / "s.npz")
    want = np.load(tmp_path / "s.npz")["energy"]
    changed, copied, earlier = (run.sample(30, seed=1) for _ in range(3))
    changed[:] = 0
    assert np.array_equal(changed.energy, want) and np.array_equal(pickle.loads(pickle.dumps(copied.copy())).energy, want)
    assert np.array_equal(copy.copy(run).sample(30, seed=1).energy, want)  # Its session has ended.
    orphan = copy.copy(run).sample(30, seed=1)
    gc.collect()
    os.utime(os.path.join(run.folder, "run.json"), (1, 1))  # as by a further training
    run.sample(1)
    shutil.rmtree(run.folder)
    assert np.array_equal(earlier.energy, want)
    with pytest.raises(kelvin.KelvinError, match="has changed or is gone"):
        orphan.energy
    with pytest.warns(kelvin.KelvinWarning, match="the pickle has no energy"):
        assert np.array_equal(pickle.loads(pickle.dumps(orphan)), copied)
