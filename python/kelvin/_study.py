"""Trains an experiment with many settings, and compares runs."""

from __future__ import annotations

import contextlib
import filecmp
import importlib.util
import json
import operator
import os
import pathlib
import shutil
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Literal

from . import _cluster, _experiment, _findings, _folders, _frames, _networks, _program, _signals
from ._connection import Connection
from ._job import Job, metadata_flags
from ._progress import Progress
from ._run import Run

if TYPE_CHECKING:
    import pandas

_Path = str | os.PathLike[str]
_INPUTS = ".inputs"  # in the folder of a sweep; the program knows the name
_NETWORK_FILES = (".onnx", ".mlir", ".safetensors")


def sweep(
    data: Any,
    network: Any = None,
    *,
    settings: Mapping[str, Iterable[Any] | str],
    context: Any = None,
    model: Any = None,
    steps: int | None = None,
    out: _Path | None = None,
    labels: Any = None,
    weights: Any = None,
    read: dict[str, Any] | None = None,
    resume: bool = False,
    warm_start: Run | _Path | Literal[False] | None = None,
    replicas: int | None = None,
    progress: bool = True,
    by: str | None = None,
    samples: int | None = None,
    stop_early: bool = False,
    parallel: int | None = None,
    server: str | Sequence[str] | None = None,
    cluster: str | None = None,
    token: str | None = None,
    token_file: _Path | None = None,
    ca: _Path | None = None,
    **sections: Any,
) -> pandas.DataFrame:
    """Trains every combination of some settings on one split of the data, and returns the table of `kelvin.compare`.

        table = kelvin.sweep(x, network, settings={"loss.kind": ["score_matching", "denoising_score_matching"], "seed": [1, 2, 3]})
        best = kelvin.open(table["runs"][0][0])

    It takes the arguments of `kelvin.train` except callback, and these:

    settings: the values to try, by keys such as "optimizer.lr". Those of "seed" are repetitions of each setting.
    "network" has a dict of networks by their names, or a list, which replace the argument. In place of a network there may be a dict with
    its own sections, such as {"network": field, "loss": {"kind": "flow_matching"}}, or {"model": {"hidden": [64]}} for a built-in one.
    A network that is a function with the argument seed is called for each seed, so that these also vary the first weights.
    samples: the number of random combinations, in place of all. Values may then be a range, such as "1e-4..1e-2:log".
    by: the figure that ranks, such as "mmd2"; by default the NLL if all models have one. It is taken on the validation rows.
    stop_early: end runs that are worse than half of the others. parallel: runs at a time; by default one, and on a cluster all.
    server, cluster: if one is given, the runs are jobs of that cluster, named after out. token, token_file and ca are as in `kelvin.submit`.

    out gets a folder for each run, a copy of the data and the network, the curves as compared.png, and the best setting as best.yaml.
    With resume=True the same call continues an interrupted sweep, or adds values to a finished one. Other rows or another network are
    refused; the sweep keeps the first weights with which it began.
    """
    if "callback" in sections:
        raise TypeError("callback: a sweep has none: use stop_early=True, or train with kelvin.train and call kelvin.compare")
    _need_pandas("sweep")
    if isinstance(network, list) and isinstance(settings, Mapping) and "network" not in settings:
        settings = {"network": network, **settings}
    named = _networks.name_all(settings["network"]) if isinstance(settings, Mapping) and "network" in settings else {}
    values = _list_values({**settings, "network": list(named)} if named else settings)
    on_cluster = server is not None or cluster is not None
    if not on_cluster and (token, token_file, ca) != (None, None, None):
        raise ValueError("token, token_file, ca: these are for a cluster, name it with server or cluster")
    connection = Connection.to(server, cluster, token, token_file, ca)
    folder = os.fspath(out) if out is not None else _experiment.new_folder("runs", "sweep")
    if not (resume and os.path.exists(os.path.join(folder, "sweep.json"))):
        _experiment.check_free(folder)
    options = {"replicas": replicas, "samples": samples, "parallel": parallel}
    flags: list[object] = [f"--set={key}={_spell(given)}" for key, given in values.items()]
    flags += [f"--{name}={operator.index(n)}" for name, n in options.items() if n is not None]
    flags += [*([f"--by={by}"] if by else []), *(["--stop-early"] if stop_early else []), *(["--submit"] if on_cluster else [])]
    name = _read_name(folder) or _cluster._name_for(out)
    variants = _networks.list_variants(network, named, values.get("seed"))
    result: dict[str, Any] = {}
    with _signals.deferred_termination(), contextlib.ExitStack() as stack:
        experiments = []
        for v in variants:
            keys = _with_first_kinds({**sections, **v.sections}, values)
            arguments = data, v.network, keys.pop("model", model), keys.pop("steps", steps), labels, read, warm_start, keys
            prepared = _experiment.prepare(*arguments, context=context, weights=weights, name=name, network_name=v.name)
            experiments.append(stack.enter_context(prepared))
        exports: list[dict[str, Any]] = []
        stack.callback(_free_if_refused, folder)
        for variant, experiment in zip(variants, experiments):
            kept = pathlib.Path(folder, _INPUTS, *map(str, variant.chosen_by.values()))
            given = experiment.file if (kept / "experiment.yaml").exists() else ""  # The program compares what the networks compute.
            file = _keep_inputs(experiment, folder, kept, on_cluster, exports[0]["file"] if exports else None)
            exports.append({"set": [f"{key}={value}" for key, value in variant.chosen_by.items()], "file": file, "given": given})
        listing = pathlib.Path(stack.enter_context(_folders.Temporary(prefix="kelvin-")), "exports.json")
        listing.write_text(json.dumps(exports), encoding="utf-8")
        flags += [f"--exports={listing}", *dict.fromkeys(flag for experiment in experiments for flag in experiment.flags)]
        with Progress(None, show=progress) as shown:

            def hear(event: _program.Event) -> None:
                if event.get("event") == "sweep":
                    result.update(event)
                elif event.get("event") == "progress" and "run" in event:
                    event = {**event, "text": f"{os.path.basename(event['run'])}  {event['text']}"}
                shown(event)

            connection.run("sweep", exports[0]["file"], f"--out={folder}", *flags, events=hear)
        for trial in result["trials"]:
            experiment = next(e for e, export in zip(experiments, exports) if set(export["set"]) <= set(trial["set"]))
            if trial["state"] == "finished" and experiment.schema:
                _frames.save(experiment.schema, trial["dir"])
            if trial["state"] == "finished" and experiment.own:
                experiment.own.after_training(trial["dir"])
    table = _make_table(result)
    shown.conclude(table.attrs["notes"])
    return table


def compare(
    *runs: Run | Job | _Path | Iterable[Run | Job | _Path],
    by: str | None = None,
    figure: _Path | None = None,
    server: str | Sequence[str] | None = None,
    cluster: str | None = None,
    token: str | None = None,
    token_file: _Path | None = None,
    ca: _Path | None = None,
) -> pandas.DataFrame:
    """Returns a data frame of pandas with a row for each setting, the best first. Runs that differ only in their seeds are one setting.

    runs: Runs, Jobs, folders of runs or of sweeps, names of jobs or patterns of these, or lists of any.
    by: the figure that ranks, as in `kelvin.sweep`. figure: a .png, .svg or .pdf file for the curves.
    server, cluster, token, token_file, ca: as in `kelvin.submit`; by default the cluster of the Jobs.

    The columns are those of `kelvin compare -o csv`: rank, missing without a comparable figure; the keys that tell the settings apart; seeds,
    the number of runs that are ranked; the mean of each figure in the units of the data, such as validation_nll and nll of the test rows,
    with its standard errors over the seeds, nll_seed_err, and over the rows, nll_row_err; and runs, a list of folders or names.
    mixture_nll is that of the mixture which Kelvin fits without a network, gain the nats over it, and blend_beta the weight of the network
    in a blend. If no setting beats the mixture, there is a KelvinWarning.
    `attrs` has notes in words; mixture, its figures or None; and lead: the difference of the first two settings, its std_err and
    within_error, or None.
    """
    _need_pandas("compare")
    given = [one for run in runs for one in ([run] if isinstance(run, (Run, Job, str, os.PathLike)) else run)]
    connections = {run._connection for run in given if isinstance(run, Job)}
    if len(connections) > 1 and server is None and cluster is None:
        raise ValueError(
            "runs: jobs from different connections, want one cluster: give server or cluster, or compare what job.wait() returns"
        )
    is_named = (server, cluster, token, token_file, ca) != (None,) * 5
    connection = connections.pop() if connections and not is_named else Connection.to(server, cluster, token, token_file, ca)
    names = [run.folder if isinstance(run, Run) else run.name if isinstance(run, Job) else os.fspath(run) for run in given]
    with _folders.Temporary(prefix="kelvin-") as scratch:
        flags = [f"--figure={os.fspath(figure or os.path.join(scratch, 'unused.svg'))}", *([f"--by={by}"] if by else [])]
        return _make_table(json.loads(connection.run("compare", *names, "-o", "json", *flags)))


def _need_pandas(function: str) -> None:
    if importlib.util.find_spec("pandas") is None:
        raise ModuleNotFoundError(f"kelvin.{function} returns a data frame, and pandas is missing: pip install pandas", name="pandas")


def _list_values(settings: Mapping[str, Iterable[Any] | str]) -> dict[str, list[Any] | str]:
    """The values of each key as a list, or as the text of a range."""
    if not isinstance(settings, Mapping):
        raise TypeError(f"settings: a {type(settings).__name__}, want a dict such as {{'optimizer.lr': [0.001, 0.01]}}")
    values: dict[str, list[Any] | str] = {}
    for key, given in settings.items():
        if isinstance(given, Mapping) or not isinstance(given, Iterable):
            raise TypeError(f"settings: {key}: {given!r}, want a list of values, under a whole key such as 'optimizer.lr'")
        values[key] = given if isinstance(given, str) else list(given)
        if not values[key]:
            raise ValueError(f"settings: {key}: no values, want some")
    return values


def _spell(values: list[Any] | str) -> str:
    """Values in the form of --set. Plain words have no quotes, as in a table of the command line."""
    if isinstance(values, str):
        return values
    return ",".join(v if isinstance(v, str) and v.isidentifier() else json.dumps(v, default=_experiment.plain) for v in values)


def _with_first_kinds(sections: dict[str, Any], values: Mapping[str, list[Any] | str]) -> dict[str, Any]:
    """The sections with the first value of the settings that decide which arguments a network takes."""
    for section, key in ("loss", "kind"), ("tempering", "path"):
        if isinstance(given := values.get(f"{section}.{key}"), list):
            keys = sections.get(section, {})
            sections = {**sections, section: {**({"terms": [keys]} if callable(keys) else keys), key: given[0]}}
    return sections


def _read_name(folder: str) -> str | None:
    """The name with which the sweep in a folder began; None if there is none."""
    file = next(pathlib.Path(folder, _INPUTS).rglob("experiment.yaml"), None)
    return str(json.loads(file.read_bytes())["name"]) if file else None


def _free_if_refused(folder: str) -> None:
    """Leaves the folder of a sweep that has not begun free for the next call."""
    if not os.path.exists(os.path.join(folder, "sweep.json")):
        shutil.rmtree(os.path.join(folder, _INPUTS), ignore_errors=True)


def _keep_inputs(experiment: _experiment.Experiment, folder: str, kept: pathlib.Path, on_cluster: bool, first: str | None) -> str:
    """Copies an experiment and its files to kept, in the folder of a sweep, and returns its file there. Equal files are shared with the
    first experiment. A sweep that continues keeps its own, and other data or settings are a ValueError."""
    file = pathlib.Path(experiment.file)
    inside = json.dumps(os.path.join(file.parent, ""))[:-1]
    content = json.loads(file.read_text(encoding="utf-8").replace(inside, '"'))
    if experiment.params:
        content["train"]["params"] = pathlib.Path(shutil.copy(experiment.params, file.with_name("warm-start.safetensors"))).name
    if on_cluster and metadata_flags(experiment):
        content["train"]["metadata"] = "metadata.json"
    file.write_text(json.dumps(content, indent=1), encoding="utf-8")

    def copy(source: str, target: str) -> None:
        twin = os.path.join(os.path.dirname(first or source), os.path.basename(source))
        with contextlib.suppress(OSError):  # The first has no such file, or the file system has no links.
            if first and filecmp.cmp(source, twin, shallow=False):
                return os.link(twin, target)
        shutil.copy2(source, target)

    if not (kept / file.name).exists():
        shutil.copytree(file.parent, kept, copy_function=copy, dirs_exist_ok=True)
        return str(kept / file.name)
    names = [path.name for path in file.parent.iterdir() if path.is_file() and path.name not in ("rows.yaml", "rows.npz")]
    _, different, missing = filecmp.cmpfiles(file.parent, kept, names, shallow=False)
    if others := [name for name in different + missing if not name.endswith(_NETWORK_FILES)]:
        what = "arguments" if others == [file.name] else "data"
        raise ValueError(f"resume: the sweep in {folder} began with other {what}: repeat its call, or give another out")
    return str(kept / file.name)


def _make_table(compared: Mapping[str, Any]) -> pandas.DataFrame:
    """The data frame of a comparison, from its JSON."""
    import pandas

    settings = compared["settings"]
    columns: dict[str, Any] = {"rank": pandas.array([setting.get("rank") for setting in settings], dtype="Int64")}
    columns |= {key: [_read_value(setting["values"].get(key)) for setting in settings] for key in compared["keys"]}
    columns["seeds"] = [setting["counts"].get(compared["by"], 0) for setting in settings]
    parts = ("", "figures"), ("_seed_err", "errors"), ("_row_err", "row_errors")
    for key in [*compared["figures"], "mixture_nll", "blend_beta"]:
        for suffix, part in parts if key in compared["figures"] else parts[:1]:
            if any(key in setting[part] for setting in settings):
                columns[key + suffix] = [setting[part].get(key, float("nan")) for setting in settings]
    table = pandas.DataFrame({**columns, "runs": [setting["runs"] for setting in settings]})
    ends = [f"{run['name']} {run['state']}: {run['why']}" for run in compared["runs"] if run["state"] == "failed"]
    table.attrs.update(by=compared["by"], lead=compared.get("lead"), notes=ends + compared["notes"])
    table.attrs["mixture"] = compared.get("mixture", {}).get("figures")
    if compared.get("mixture_unbeaten"):
        _findings.warn("mixture_unbeaten", "no setting beats the mixture, which has no network: see the column gain, and attrs['notes']")
    return table


def _read_value(text: str | None) -> Any:
    """A value of a setting as a number, a list or a word."""
    try:
        return None if text is None else json.loads(text)
    except ValueError:
        return text
