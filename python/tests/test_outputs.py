"""What a run writes neither leaks nor destroys, with the program from KELVIN_TEST_PROGRAM."""

import os
import pathlib
import pickle
import shutil
import warnings

import kelvin
import numpy as np
import pytest
from kelvin import _experiment, _program, _progress

pd = pytest.importorskip("pandas")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

FAST = {
    "model": {"components": 2, "hidden": [8]},
    "evaluate": {"figures": False, "samples": 100, "scans": 10, "measure": 20},
    "tempering": {"chains": 16},
    "backend": {"kind": "go"},
}
READ = {"categories": ["*"], "leave_out": ["illness"]}


def people(n=200):
    random = np.random.default_rng(0)
    columns = {
        "name": [f"SECRET-{i}" for i in range(n)],
        "id": 4711471100 + random.permutation(n),
        "illness": pd.Categorical(random.choice(["SECRET-a", "SECRET-b"], n)),
        "town": random.choice(["Ulm", "Jena"], n),
        "age": random.uniform(20, 80, n),
        "income": random.normal(3e4, 5e3, n),
    }
    return pd.DataFrame(columns)


def train(data, **options):
    return kelvin.train(data, steps=2, progress=False, seed=1, **{"read": READ, **FAST, **options})


def find_secrets(folder):
    files = [path for path in pathlib.Path(folder).rglob("*") if path.is_file()]
    assert files
    return [path for path in files if any(secret in path.read_bytes() for secret in (b"SECRET", b"47114711"))]


@pytest.mark.parametrize("ending", ["frame", "csv", "jsonl", "parquet"])
def test_a_run_keeps_its_rows_without_unused_columns(ending):
    data = frame = people()
    if ending != "frame":
        if ending == "parquet":
            pytest.importorskip("pyarrow")
        options = {"orient": "records", "lines": True} if ending == "jsonl" else {"index": False}
        getattr(frame, f"to_{ending.removesuffix('l')}")(data := f"people.{ending}", **options)
    run = train(data)
    if ending != "frame":
        os.remove(data)
    assert find_secrets(run.folder) == []
    assert run.evaluate()["nll"] == pytest.approx(run.evaluation["nll"])


def test_the_files_for_a_cluster_have_no_unused_columns():
    with _experiment.prepare(people(), None, None, 2, None, READ, None, {}, name="people") as experiment:
        folder = pathlib.Path(experiment.file).parent
        assert find_secrets(folder) == [] and "SECRET" not in repr(experiment.schema)


def test_a_pickle_answers_the_same_without_rows():
    frame = people()
    run, gaps = train(frame), frame[:4].assign(age=np.nan)

    def ask(model):
        answers = [model.energy(frame), model.log_prob(frame), model.outlier_score(frame), model.sample(20, seed=1)]
        return [np.asarray(answer).tolist() for answer in [*answers, model.fill(gaps, seed=1).x]]

    want, content = ask(run), pickle.dumps(run)
    run.pickle_rows = True
    whole = pickle.dumps(run)
    shutil.rmtree(run.folder)
    ages = [repr(age).encode() for age in frame["age"]]
    assert sum(age in content for age in ages) < len(ages) / 4  # the model has quantiles of each column
    assert all(age in whole for age in ages) and b"SECRET" not in whole
    assert ask(pickle.loads(content)) == want
    assert pickle.loads(whole).evaluate()["nll"] is not None


def test_a_pickle_has_no_hashes_of_rows():
    first = train(people())
    warm = train(people(), warm_start=first)
    want, contents = warm.log_prob(people()), [pickle.dumps(run) for run in (first, warm)]
    assert not any(b'"keys' in content for content in contents)
    shutil.rmtree(warm.folder)
    np.testing.assert_array_equal(pickle.loads(contents[1]).log_prob(people()), want)


def test_a_figure_does_not_replace_an_input():
    people().to_csv("people.csv", index=False)
    figure = train("people.csv").plot("curves")
    os.symlink("people.csv", "curves.svg")
    with pytest.raises(kelvin.KelvinError, match="curves.svg is an input of the run"):
        figure.save("curves.svg")


def test_control_characters_are_spelled_out(capsys):
    name, spelled = "b\x1b[31m\x07\x9b", r"b\u001b[31m\u0007\u009b"
    with warnings.catch_warnings(record=True) as heard:
        warnings.simplefilter("always")
        _program.warn(name)
    with _progress.Progress(None) as shown:
        shown({"event": "progress", "text": name, "log": True})
        shown({"event": "note", "text": name, "prominent": True})
    shown.conclude([name])
    assert str(heard[0].message) == str(kelvin.KelvinError(name)) == spelled
    assert capsys.readouterr().err == f"{spelled}\nnote: {spelled}\n{spelled}\n"


def test_an_export_does_not_replace_the_network_of_its_run():
    torch = pytest.importorskip("torch")
    network = torch.nn.Sequential(torch.nn.Linear(2, 4), torch.nn.SiLU(), torch.nn.Linear(4, 1))
    run = train(people()[["age", "income"]].to_numpy(), network=network, model=None, read=None)
    shutil.copy(next(pathlib.Path(run.folder).glob("model-*.onnx")), "first.onnx")
    with pytest.raises(kelvin.KelvinError, match="first.onnx is an input of the run"):
        run.export("first.onnx")
    run.export("trained.onnx")
    run.export("trained.onnx")
