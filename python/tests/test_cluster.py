"""Jobs on the cluster of scripts/cluster.sh, with the program from KELVIN_TEST_PROGRAM and the replica beside it."""

import inspect
import json
import os
import pathlib
import pickle
import socket
import subprocess
import sys
import warnings

import kelvin
import numpy as np
import pytest

pytestmark = pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")  # the trainings are too short to be good

SCRIPT = pathlib.Path(__file__).parents[2] / "scripts/cluster.sh"
X = np.random.default_rng(0).normal([1, -2], [0.5, 2], (400, 2))
SMALL = {
    "model": {"hidden": [8], "base": "gaussian"},
    "tempering": {"rungs": 3, "chains": 8, "split": 2},
    "backend": {"kind": "go"},
    "evaluate": {"samples": 64, "scans": 20, "measure": 20, "figures": False},
}
ENDLESS = 10**6  # steps
SECRET = "kelvin-not-for-the-eyes-of-others"


def free_ports(count):
    for first in range(31_000, 32_000, 20):
        try:
            for port in range(first, first + count):
                socket.create_server(("127.0.0.1", port)).close()
        except OSError:
            continue
        return first
    pytest.fail("no free ports")


@pytest.fixture(scope="module")
def cluster(real_program):
    """Three coordinators and two replicas, as the current context `local`. It yields the URL of a coordinator and a token."""
    programs = pathlib.Path(os.environ["KELVIN_TEST_PROGRAM"]).parent
    if not (programs / "replica").exists():
        pytest.skip("there is no replica beside KELVIN_TEST_PROGRAM")
    first = free_ports(12)
    with pytest.MonkeyPatch.context() as patch:
        folders = {"KELVIN_BIN": programs, "KELVIN_CLUSTER": "cluster", "KELVIN_CONFIG": "contexts.yaml", "XDG_CACHE_HOME": "cache"}
        for name, path in folders.items():
            patch.setenv(name, os.path.abspath(path))
        patch.setenv("KELVIN_PORTS", str(first))
        patch.delenv("KELVIN_SERVER", raising=False)
        patch.delenv("KELVIN_TOKEN", raising=False)
        try:
            subprocess.run([SCRIPT, "start"], check=True)
            subprocess.run([SCRIPT, "replicas", "2"], check=True)
            yield f"http://127.0.0.1:{first}", pathlib.Path("cluster/token").read_text().strip()
        finally:
            subprocess.run([SCRIPT, "stop"], check=True)


def digest(run):
    return json.loads(pathlib.Path(run.folder, "run.json").read_text())["digest"]


def test_submit_takes_the_arguments_of_train():
    submit = inspect.signature(kelvin.submit).parameters
    for name, parameter in inspect.signature(kelvin.train).parameters.items():
        assert (submit[name].kind, submit[name].default) == (parameter.kind, parameter.default)


def test_a_job_and_its_warm_start_end_like_local_trainings(cluster):
    seen = []
    job = kelvin.submit(X, steps=30, cluster="local", callback=seen.append, **SMALL)
    run, local = job.wait(), kelvin.train(X, steps=30, **SMALL)
    assert digest(run) == digest(local) and run.evaluation["nll"] == local.evaluation["nll"]
    assert (job.status.phase, job.status.step, job.status.done) == ("completed", 30, True)
    assert [m["step"] for m in seen] == job.metrics["step"].tolist() == local.metrics["step"].tolist()
    assert job.wait().folder == run.folder == os.path.join("runs", job.name)
    job.cancel()
    assert job.status.phase == "completed"

    shifted = X + 0.3  # a base that is fitted again would differ
    warm = kelvin.submit(shifted, steps=10, warm_start=run, out="runs/Warm start", **SMALL)
    assert warm.name == "warm-start"
    assert digest(warm.wait()) == digest(kelvin.train(shifted, steps=10, warm_start=run, **SMALL))


def test_another_process_gets_a_frame_back_with_its_dtypes(cluster, tmp_path):
    pandas = pytest.importorskip("pandas")
    frame = pandas.DataFrame({"size": X[:, 0], "code": pandas.Categorical(np.where(X[:, 1] > -2, 7, 11))})
    settings = {**SMALL, "model": {"hidden": [8]}}
    kelvin.submit(frame, steps=10, name="frame", **settings)
    code = "import kelvin; print(kelvin.attach('frame').wait().sample(20).to_frame()['code'].cat.categories.tolist())"
    env = {**os.environ, "PYTHONPATH": os.path.dirname(kelvin.__path__[0])}
    said = subprocess.run([sys.executable, "-c", code], cwd=tmp_path, env=env, stdout=subprocess.PIPE, text=True, check=True).stdout
    assert said.strip() == "[7, 11]"
    assert digest(kelvin.open(tmp_path / "runs/frame")) == digest(kelvin.train(frame, steps=10, **settings))


def test_a_job_is_resumed_and_cancelled(cluster):
    job = kelvin.submit(X, steps=ENDLESS, name="endless", **SMALL)
    kelvin._program.run("wait", "endless", "--for", "running")
    with pytest.raises(TimeoutError, match="endless is running"):
        job.wait(timeout=0)
    with pytest.raises(kelvin.KelvinError, match="endless"):
        kelvin.submit(X, steps=ENDLESS, name="endless", **SMALL)
    with pytest.raises(ValueError, match="kelvin resume endless --set train.steps=5"):
        kelvin.submit(X, steps=5, name="endless", resume=True, **SMALL)
    kelvin._program.run("pause", "endless", "--wait")
    again = kelvin.submit(X, steps=ENDLESS, name="endless", resume=True, **SMALL)
    assert (again.status.details["uid"], again.status.details["desired"]) == (job.status.details["uid"], "run")
    again.cancel()
    with pytest.raises(kelvin.KelvinError, match="endless is cancelled"):
        job.wait()
    assert np.isfinite(job.export("part").energy(X)).all()
    with pytest.raises(FileExistsError, match="part"):
        job.export("part")
    assert os.path.exists("part/run.json")

    kelvin._program.run("delete", "endless")
    kelvin.submit(X, steps=1, name="endless", **SMALL)
    with pytest.raises(kelvin.KelvinError, match="another has its name"):
        job.cancel()


def test_a_callback_ends_a_job_with_an_evaluated_run(cluster):
    run = kelvin.submit(X, steps=ENDLESS, callback=lambda metrics: metrics["step"] >= 20, **SMALL).wait()
    assert 20 <= run.evaluation["step"] < ENDLESS and np.isfinite(run.log_prob(X)).all()


def test_mistakes_are_refused_at_once(cluster):
    with pytest.raises(kelvin.KelvinError, match="rungz"):
        kelvin.submit(X, name="mistaken", tempering={"rungz": 3})
    other = kelvin.train(X, steps=1, **{**SMALL, "model": {"hidden": [4], "base": "gaussian"}})
    with pytest.raises(kelvin.KelvinError, match="params"):
        kelvin.submit(X, name="mistaken", warm_start=other, **SMALL)
    with pytest.raises(FileExistsError):
        kelvin.submit(X, name="mistaken", out=other.folder, **SMALL)
    with pytest.raises(ValueError, match="upload"):
        kelvin.submit(X, name="mistaken", upload=False, **SMALL)
    with pytest.raises(kelvin.KelvinError) as refusal:
        kelvin.attach("mistaken")
    assert refusal.value.code == "not_found"


def test_a_token_is_on_no_command_line_and_in_no_error(cluster, monkeypatch):
    server, token = cluster
    commands, popen = [], subprocess.Popen
    monkeypatch.setattr(subprocess, "Popen", lambda command, **options: commands.append(command) or popen(command, **options))
    job = kelvin.submit(X, steps=1, server=[server], token=token, **SMALL)
    job.wait()
    assert len(commands) > 2 and token not in repr((commands, job, vars(job), job.status.details))
    assert token.encode() not in pickle.dumps(job)

    in_url = server.replace("//", f"//me:{SECRET}@")
    for wrong in ({"token": SECRET}, {"token": SECRET + "\nmore"}, {"token_file": SECRET}, {"server": in_url}):
        with pytest.raises((kelvin.KelvinError, ValueError, FileNotFoundError), match="token") as refusal:
            kelvin.attach(job.name, **{"server": server, **wrong})
        assert SECRET not in repr((refusal.value, vars(refusal.value), commands))


def test_resume_returns_no_job_of_other_data_in_silence(cluster):
    def submit(rows, out, **keys):
        with warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always", kelvin.KelvinWarning)
            job = kelvin.submit(rows, steps=2, out=out, resume=True, **{**SMALL, **keys})
        return job, " ".join(str(w.message) for w in caught)

    first, _ = submit(X, "first/same")
    second, said = submit(X + 50, "second/same")
    assert (first.name, second.name[:5]) == ("same", "same-") and "job same is another training: the data differ (400 of 400" in said
    assert second.wait().sample(50, seed=1, scans=1).mean() == pytest.approx(49.5, abs=2)
    for rows, out, earlier in [(X, "first/same", first), (X[::-1], "moved/same", first), (X + 50, "second/same", second)]:
        job, said = submit(rows, out)
        assert (job.name, said) == (earlier.name, "")
    with pytest.raises(ValueError, match="job same is another training.*100 of 400 rows are missing"):
        submit(X[:300], "first/same")
    job, said = submit(X, "third/same", seed=5)
    assert job.name not in (first.name, second.name) and "seed is 5" in said


def test_resume_compares_the_network_of_a_job(cluster):
    jnp = pytest.importorskip("jax.numpy")

    def submit(seed, activation):
        network = (lambda params, x: activation(x @ params["w"]).sum(1)), {"w": np.random.default_rng(seed).normal(size=(2, 4)).astype("f")}
        with warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always", kelvin.KelvinWarning)
            kelvin.submit(X, network, steps=2, name="own", resume=True, **{**SMALL, "model": {}})
        return " ".join(str(w.message) for w in caught)

    assert submit(0, jnp.tanh) == submit(1, jnp.tanh) == ""
    with pytest.raises(ValueError, match="the network differs"):
        submit(0, jnp.cos)


def test_a_study_on_three_replicas_has_the_table_of_one_machine(cluster):
    pandas = pytest.importorskip("pandas")
    subprocess.run([SCRIPT, "replicas", "3"], check=True)
    settings = {"loss.kind": ["parallel_tempering_cd", "score_matching", "denoising_score_matching"], "seed": [1, 2]}
    study = {key: SMALL[key] for key in ("model", "backend", "evaluate")} | {"settings": settings, "steps": 10}
    here, there = kelvin.sweep(X, out="here", **study), kelvin.sweep(X, out="there", cluster="local", **study)
    assert here["rank"].tolist() == [1, 2, 3]
    for table in there, kelvin.compare("there-*", cluster="local"):
        pandas.testing.assert_frame_equal(*(t.filter(regex="^(?!seconds|runs)") for t in (here, table)), check_exact=True)


def test_a_sweep_of_networks_is_compared_by_their_names(cluster):
    jnp = pytest.importorskip("jax.numpy")
    pytest.importorskip("pandas")

    def maker(width):
        return lambda seed: (lambda p, x: jnp.tanh(x @ p).sum(1), np.random.default_rng(seed).normal(size=(2, width)).astype("f"))

    settings = {"network": {"narrow": maker(2), "wide": maker(4)}, "seed": [1, 2]}
    kelvin.sweep(X, settings=settings, out="nets", cluster="local", steps=2, **{key: SMALL[key] for key in ("backend", "evaluate")})
    table = kelvin.compare("nets-*", cluster="local")
    assert sorted(table["network"]) == ["narrow", "wide"] and [len(runs) for runs in table["runs"]] == [2, 2]


def test_a_job_is_paused_scaled_and_resumed_with_other_settings(cluster):
    job = kelvin.submit(X, steps=ENDLESS, cluster="local", **SMALL)
    subprocess.run([os.environ["KELVIN_TEST_PROGRAM"], "wait", job.name, "--for", "running"], check=True)
    job.pause()
    paused = job.status
    assert paused.phase == "paused"
    job.scale(1)
    with pytest.raises(kelvin.KelvinError, match="cannot change"):
        job.resume(model={"hidden": [9]})
    job.resume(steps=paused.step + 20, optimizer={"lr": 1e-4})
    info = json.loads(pathlib.Path(job.wait().folder, "run.json").read_text())
    assert info["steps"] == paused.step + 20 and job.status.details["replicas"] == 1
    assert "optimizer.lr" in {change["key"] for change in info["changes"]}
