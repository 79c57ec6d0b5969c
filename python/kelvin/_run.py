"""The folder of a training run, and its results."""

from __future__ import annotations

import builtins
import copy
import html
import json
import math
import operator
import os
import secrets
from collections.abc import Mapping, Sequence
from typing import Any, Optional

import numpy as np

from . import (
    _checks,
    _comparison,
    _conditional,
    _data,
    _family,
    _findings,
    _folders,
    _frames,
    _interrupted,
    _pickles,
    _program,
    _questions,
    _report,
    _session,
    _warm_start,
    _weights,
    _whole_energy,
    _whole_field,
)
from ._exporter import run_files
from ._figure import Figure
from ._samples import Samples

_Section = Optional[Mapping[str, Any]]
_UNCHECKED = "the evaluation may be about other weights"


def open(folder: str | os.PathLike[str]) -> Run:
    """The Run of an existing folder, which was trained from Python, on the command line or in a cluster.

    There is a KelvinWarning if the evaluation of its weights has found a poor fit.
    """
    run = Run(folder)
    if fit := run._poor_fit():
        _findings.warn("poor_fit", f"{run.folder}: the model fits its data poorly: {fit}")
    return run


class Run:
    """A trained model and the history of its training. Everything is read from the folder when it is needed.

    Several threads may use it at once; their questions are answered one after another.

    A pickle has the model, and no rows unless pickle_rows is set to True. Without them it answers the same, but cannot measure on held-out
    rows, fit a classifier to them or start chains at them.
    """

    pickle_rows = False

    def __init__(self, folder: str | os.PathLike[str]):
        self._folder = _folders.Anchored(folder)
        self._sessions: dict[int, _session.Slot] = {}  # by process id: a forked child cannot use its parent's session or lock
        if not os.path.exists(self._path("run.json")):
            raise FileNotFoundError(f"{self.folder}: no run.json in it, want the folder of a run")

    @property
    def folder(self) -> str:
        """The folder of the run. A relative path stays as it was given, and is absolute after a change of directory."""
        return os.fspath(self._folder)

    @folder.setter
    def folder(self, path: str) -> None:
        self._folder = _folders.Anchored(path)

    def __getstate__(self) -> dict[str, Any]:
        """A pickle contains the files of the model."""
        state = {name: value for name, value in self.__dict__.items() if name not in ("_folder", "_sessions")}
        archive = _pickles.pack(self.folder, self.pickle_rows)
        return {**state, "folder": self.folder, "_session": None, "_unpacked": None, "_archive": archive}

    def __setstate__(self, state: dict[str, Any]) -> None:
        """Uses the folder if it still has this run, else a temporary one. Pickles of earlier versions only name theirs."""
        self.__dict__.update(state, _sessions={})
        self.folder = self.__dict__.pop("folder")
        archive = self.__dict__.pop("_archive", None)
        if archive and (state.get("_temporary") or not _pickles.is_in(archive, self.folder)):  # a temporary one ends with its owner
            self._unpacked = _pickles.unpack(archive)
            self.folder, self._temporary = self._unpacked.path, True

    def __copy__(self) -> Run:
        """A copy names the same folder, and starts its own process."""
        other = object.__new__(type(self))
        other.__dict__.update(self.__dict__, _sessions={})
        return other

    def __deepcopy__(self, memo: Any) -> Run:
        return self.__copy__()

    def _typed(self, samples: Samples) -> Samples:
        samples._schema = _frames.load(self)
        return samples

    def _path(self, name: str) -> str:
        return os.path.join(self.folder, name)

    def _process(self) -> _session.Session:
        """The process that keeps this model."""
        return self._slot().open(self.folder)

    def _slot(self) -> _session.Slot:
        return self._sessions.get(os.getpid()) or self._sessions.setdefault(os.getpid(), _session.Slot())

    def _ask(self, call: str, **fields: Any) -> tuple[dict[str, Any], _session.Arrays]:
        with self._slot().lock:
            answer, arrays = self._process().ask(call, **fields)
        return self._overruled(answer), arrays

    @property
    def context_columns(self) -> list[str] | None:
        """The names of the numbers that the network gets as its context, with column=value for the indicator of a category. It is None
        unless the context is columns of a table."""
        return _conditional.columns(self)

    def _overruled(self, found: dict[str, Any]) -> dict[str, Any]:
        return _comparison.overruled(found, _comparison.recorded(self.folder))

    def _text(self, name: str) -> str:
        with builtins.open(self._path(name), encoding="utf-8") as f:
            return f.read()

    @property
    def metrics(self) -> dict[str, np.ndarray]:
        """Curves over the training, each [records] or [records, rungs]; pandas.DataFrame takes those of one dimension."""
        return curves([json.loads(line) for line in self._text("metrics.jsonl").splitlines()])

    @property
    def evaluation(self) -> dict[str, Any]:
        """Likelihood, distances, log Z and remarks about them, with the names of `coordinator evaluate -o json`.

        Likelihoods are in the units of the data, like log_prob.
        Figures of earlier weights, as after a training that was continued and interrupted, are refused with the reason "outdated".
        """
        found, doubt = self._checked_evaluation()
        if doubt.startswith(_UNCHECKED):
            _findings.warn("unchecked_evaluation", f"{self.folder}: {doubt}")
        elif doubt:
            raise _program.KelvinError(f"{self.folder}: {doubt}", "invalid", 2, [{"text": doubt, "reason": "outdated"}])
        return found

    def _stored_evaluation(self) -> dict[str, Any]:
        """The evaluation in the folder, whichever weights it is about."""
        return self._overruled(json.loads(self._text("evaluation.json")))

    def _checked_evaluation(self, task: str = "train") -> tuple[dict[str, Any], str]:
        """The stored evaluation with the advice for a task, and why it is not about the run's weights; "" if it is."""
        found = self._stored_evaluation()
        try:
            said = _program.run("evaluate", "--run", self.folder, "--stored", "-o", "json", variables={"KELVIN_CALLER": f"python:{task}"})
        except _program.KelvinError as refusal:
            return found, str(refusal) if refusal.reason == "outdated" else f"{_UNCHECKED}: {refusal}"
        found.pop("nll_offset", None)  # the program converts what earlier versions have stored, and adds what they have not
        return self._overruled({**found, **json.loads(said or "{}")}), ""

    def _outdated(self) -> bool:
        return os.path.exists(self._path("evaluation.json")) and bool(self._checked_evaluation()[1])

    def evaluate(
        self, *, save: bool = False, model: _Section = None, sampler: _Section = None, tempering: _Section = None, **keys: Any
    ) -> dict[str, Any]:
        """Measures the model on its held-out rows again, as `coordinator evaluate` does, and returns metrics like those of `evaluation`.

        keys: those of the section `evaluate`, such as measure=2000 for a more precise log Z.
        save: replace the run's evaluation and report, so that log_prob uses the new log Z.
        model: {"blend": True} measures the blend of network and mixture, and leaves the run as it is.
        sampler, tempering: as for `sample`.
        """
        flags = [f"--set={key}" for key in _list_keys(evaluate=keys, model=model, sampler=sampler, tempering=tempering)]
        flags += ["--save"] if save else []
        found = self._overruled(json.loads(_program.run("evaluate", "--run", self.folder, *flags, "--checkpoint", "none", "-o", "json")))
        if save and (disagreement := _comparison.recorded(self.folder)):
            _report.overrule(self.folder, disagreement)
        return found

    @property
    def split(self) -> dict[str, np.ndarray]:
        """The indices of the rows by their set: "train", "validation" and "test". With data.test_path, "test" has those in that file."""
        with _folders.Temporary() as folder:
            out = os.path.join(folder, "split.npz")
            _program.run("data", "split", "--run", self.folder, "--out", out)
            return dict(_data.load_arrays(out))

    @property
    def mixture(self) -> Mixture:
        """The Student mixture of the training rows, with which a plain energy or a flow of real numbers is compared."""
        return Mixture(self)

    @property
    def method(self) -> str:
        """A paragraph that states the training with its numbers, for a paper. The report has it too."""
        if not (text := self.evaluation.get("method")):
            raise ValueError(f"{self.folder}: an earlier version has evaluated it, without the method: call evaluate(save=True)")
        return str(text)

    @property
    def weights(self) -> dict[str, np.ndarray]:
        """The trained parameters by their names: those that `energy` and `sample` use, also after a training was interrupted."""
        return _weights.read(self.folder)

    def load_into(self, model: Any, *, network_alone: bool = False) -> Any:
        """Puts the trained weights into a module of PyTorch or Flax NNX and returns it; for Equinox and params of JAX it returns a copy.

        A module is then in eval mode, in which it was trained. On the flat base it computes the model's energy where the rows are.
        If the energy also has another base, a blend or a scaling of the data, the network alone is not the model. That raises ValueError
        before anything changes, unless network_alone is true; `whole_energy` or `whole_field` has the model. `kelvin.train` with the
        result is a warm start, which keeps these parts as long as they suit its rows.
        """
        return _warm_start.load(model, self.folder, network_alone)

    def whole_energy(self, model: Any) -> Any:
        """The function `energy` in PyTorch or JAX: E(x) [n] of states x [n, ...] in the units of the data, with base and scaling.

        model: what was trained, or a new one of its class; it does not change. For a module of PyTorch the result is a torch.nn.Module with a
        trained copy as `network`. For (f, params) and modules of Flax NNX and Equinox it is a function for jax.jit and jax.grad.
        Categories are whole numbers [n, sites] or one-hot [n, sites, values]. On the path noise, a second argument is the noise level.
        For a conditional model it is E(y, context), with contexts [n, ...] of numbers in the units of the data; see `context_columns`.
        With the fitted log Z(x) of model.normalise that is about -log p(y | x), and can serve as a likelihood.

        It raises ValueError for a built-in network, for a vector field, and if the result would differ from `energy`, as for a model with
        another activation.
        """
        return _whole_energy.build(model, self.folder, lambda: self._process().ready, self.energy)

    def whole_field(self, model: Any) -> Any:
        """The vector field in PyTorch or JAX, with its scaling: f(x, t), or f(x, t, y) with labels or contexts, in the units of the data.

        model and the type of the result are those of `whole_energy`. For a flow, f is the velocity dx/dt, whatever the network predicts.
        Between the two `times` of the result it carries normal noise with its `noise_mean` and `noise_std` to samples. A field that is not
        sampled by a flow gives the gradient of its energy.
        """
        return _whole_field.build(model, self.folder, lambda: self._process().ready, self.sample)

    def export(self, path: str | os.PathLike[str], *, gradient: bool = False) -> None:
        """Writes the whole trained model to a file .onnx for other runtimes: scaling, network, base or blend, and log Z.

        Its input x has any number of rows in the units of the data, and its outputs are log_prob and energy. Without a reliable log Z it
        has only the energy, and there is a KelvinWarning. gradient adds the output `gradient`, that of the energy for x; forces are its
        negative. The file of a vector field is like `whole_field`. Other models than these and plain energies of real numbers are refused,
        with the reason "no_export".
        """
        if not os.fspath(path).lower().endswith(".onnx"):
            raise ValueError(f"path: {os.fspath(path)}, want a name that ends in .onnx")
        _program.run(
            "params", "export", "--run", self.folder, "--out", os.fspath(path), *["--gradient"] * bool(gradient), events=lambda _: None
        )
        if disagreement := _comparison.recorded(self.folder):
            _findings.warn("recorded_difference", f"the file may not be your model: Kelvin {disagreement}")

    def sample(
        self,
        n: int = 1000,
        *,
        context: Any = None,
        seed: int | None = None,
        label: int | str | None = None,
        guidance: float | None = None,
        given: _questions.Given | None = None,
        times: Sequence[Any] = (),
        scans: int | None = None,
        raw: bool = False,
        quick: bool = False,
        replicas: int | None = None,
        sampler: Mapping[str, Any] | None = None,
        starts: Any = None,
        rungs: int | None = None,
        tempering: _Section = None,
    ) -> Samples:
        """Draws n states from the model, in the units of the data. A field with labels draws them by their shares.

        context: for a conditional model, contexts [m, ...] or a data frame, which give ConditionalSamples [m, n, ...]; or a single context,
        as an array or a dict of columns, which gives [n, ...]. Only seed and scans go with it, see `predict`.
        label: draw only rows of this class. guidance: the power of p(label | x), or for a field the scale of classifier-free guidance.
        given: known values by the names of their columns, or by their positions from 0 on.
        Residues of sequences are named as in the reference: {"E105": "W"}. For a table, (low, high) is a range that includes its ends, of which one may be None.
        times: further runs or model files whose densities multiply this one, each alone or as (model, weight). With any of these, log_z of
        the result is the log likelihood of what is given, or the integral of the product; it is None unless every log Z is known.

        Each call gives new rows, unless it has the same seed; to_frame() of the result is a data frame.
        If the chains have not mixed, there is a KelvinWarning.

        scans: the number of scans to measure at least. By default they are those that the rows need, or more if a ladder cannot show in
        so few that it mixes; scans=1 is fastest.
        raw, quick: on the path noise and with a scale mixture the rows are denoised, unless raw is true. quick gives approximate rows without
        a ladder.
        replicas: the number of processes that share the ladders of an unconditional sampling. The samples are the same for every
        number, and differ from those without one.
        sampler: keys of the section `sampler` for this call, such as {"steps": 1} for a flow, or {"kind": "langevin", "repulsion": 0.15,
        "sigma_w": 4} for samples that push each other apart. The kinds "gradient_descent" and "nesterov" give minima of the energy.
        starts: where the chains or descents start: "data" (training rows), "reference" (such as independent sites), or in turn
        at the rows of a file, a list of sequences, an array or a frame. From rows, the shares of the modes are those of the starts. For
        sequences whose chains do not mix the default is "data", with a KelvinWarning. "subfamilies" runs ladders for each subfamily of a
        Potts model, which gives the model's own shares. Under the loss short_run, "reference" starts new chains instead of the buffer's.
        From rows of real numbers, a chain makes `scans` scans. The starts of a flow are standard normal noise; with
        sampler={"reverse": True} they are rows in the units of the data, and the result is their noise.
        rungs: the rungs of the ladder, unless they are noise levels. tempering: {"chains": 8} sets the number of ladders.
        """
        if context is not None:
            if (
                label is not None
                or guidance is not None
                or given
                or times
                or raw
                or quick
                or sampler
                or tempering
                or replicas not in (None, 1)
            ):
                raise ValueError("context: works only with seed and scans: leave the other options out")
            return _conditional.sample(self, n, context, seed, scans)
        if (given or times) and (raw or quick):
            raise ValueError("raw, quick: do not work with given, times or the label of an energy: leave them out")
        if scans is not None and scans < 1:
            raise ValueError(f"scans: {scans}, want at least 1")
        if quick and scans is not None:
            raise ValueError(f"scans: {scans} with quick, which runs no chains: leave one of the two out")
        schema = _frames.load(self)
        factors = _questions.Factors(self, times, None)
        optional = {
            "given": _questions.given_texts(given, schema),
            "times": factors.times,
            "label": None if label is None else str(label),
            "min_scans": None if scans is None else operator.index(scans),
            "raw": bool(raw),
            "quick": bool(quick),
            "starts": None if starts is None else _family.starts_field(starts, schema),
            "rungs": None if rungs is None else operator.index(rungs),
            "set": _list_keys(sampler=sampler, tempering=tempering),
        }
        fields: dict[str, Any] = {"samples": operator.index(n), "seed": secrets.randbits(63) if seed is None else operator.index(seed)}
        fields |= {name: value for name, value in optional.items() if value}
        if guidance is not None:
            fields["guidance"] = float(guidance)
        is_separate = quick or (sampler or {}).get("kind") in ("gradient_descent", "nesterov")
        is_separate = is_separate or fields.get("starts") not in (None, "reference", "subfamilies")
        if replicas is None or replicas == 1 and (given or times or label is not None or is_separate or not self._has_ladder()):
            found, arrays, deferred = self._sample_in_session(fields)
        else:
            found, arrays, deferred = *self._sample_on_replicas(operator.index(replicas), fields), {}
        if "normalised" in found:  # only conditionals and products have it
            found = _questions.checked(factors, arrays["x"], found)
            return self._typed(make_samples(arrays, found if found["normalised"] else {**found, "log_z": None}))
        if (sampler or {}).get("reverse"):  # Noise has none of the columns' types.
            return make_samples(arrays, found)
        samples = self._typed(make_samples(arrays, found))
        for name, value in deferred.items():
            setattr(samples, name, value)
        samples._often_missing = [name for name, column in schema.items() if column.often_missing]
        if found.get("starts"):
            if found["status"] == "does_not_mix" or found.get("advice"):
                _findings.warn("not_mixed", found["verdict"])
        elif not quick:
            _checks.sampling(found)
        return samples

    def _has_ladder(self) -> bool:
        return int(run_files.setting(self.folder, "tempering", "rungs") or 1) > 1

    def _sample_in_session(self, fields: dict[str, Any]) -> tuple[dict[str, Any], _session.Arrays, dict[str, _session.Deferred]]:
        """Answers a request for samples. The energies of a table take longer than its samples, so the last result has the attributes of
        Samples that are computed when they are read."""
        slot = self._slot()
        with slot.lock:
            found, arrays = self._ask("sample", trajectory_if_any=True, **fields)
            if not found.get("energies_deferred"):
                return found, arrays, {}
            twin = copy.copy(self)  # It keeps the folder of a pickle, but not the session.
            x = arrays["x"].copy()  # The caller may change the samples.
            deferred = {"energy": slot.defer(lambda: twin.folder, lambda session: _score_samples(session, x))}
            if "trajectory" in arrays:
                chains = arrays["trajectory"].copy()
                deferred["sample_stats"] = slot.defer(lambda: twin.folder, lambda session: {"energy": _score_samples(session, chains)})
        return found, arrays, deferred

    def _sample_on_replicas(self, replicas: int, fields: dict[str, Any]) -> tuple[dict[str, Any], _session.Arrays]:
        """Answers a request for samples by the command, since a session is a single process."""
        has_chains = run_files.setting(self.folder, "loss", "kind") != "short_run"  # else each sample has its own
        flags = ["--replicas", replicas, *["--trajectory"] * has_chains, "--checkpoint", "none"]
        events: dict[str, _program.Event] = {}
        with _folders.Temporary() as folder, _interrupted.with_samples(lambda: None):
            out = os.path.join(folder, "samples.npz")
            for name, value in {**fields, "out": out}.items():
                value = value.save(folder) if isinstance(value, _session.Sent) else value
                flags += [f"--{name.replace('_', '-')}={item}" for item in (value if isinstance(value, list) else [value])]
            _program.run("sample", "--run", self.folder, *flags, events=lambda event: events.update({event["event"]: event}))
            return self._overruled(events["samples"]), _data.load_arrays(out)

    def fill(self, x: Any, **options: Any) -> _questions.Filled:
        """Fills the NaN of rows x [n, ...], or the missing values of a data frame; `kelvin.fill` describes the options."""
        return _questions.fill(self, x, **options)

    def odd_cells(self, x: Any) -> dict[str, np.ndarray]:
        """The cell of each row that is least likely given the others: its column, its value and the expected one, as text, and its score,
        by how many nats the others make the value less likely; [n] each. pandas.DataFrame takes the result."""
        found = self._score(x, odd_cells=True)[0]
        return {key: found[f"odd_{key}"] for key in ("column", "value", "expected", "score")}

    def class_prob(self, x: Any) -> dict[str, np.ndarray]:
        """p(class | x) [n] for each class, by its name. The first call fits a classifier to the labels of the training rows."""
        return {key[2:]: column for key, column in self._score(x, classes=True)[0].items() if key.startswith("p_")}

    def mutants(
        self,
        table: Any = None,
        *,
        measured: str | None = None,
        reference: str | os.PathLike[str] | None = None,
        figure: str | os.PathLike[str] | None = None,
    ) -> _family.Mutants:
        """Scores mutants such as "A42G" or "A42G,K50R" of a run on aligned sequences, as `coordinator mutants` does.

        table: a file, a data frame, a list of mutants, or a dict of mutants and measured values; None gives all single mutants.
        measured: the column to compare the scores with; by default all with numbers.
        reference: the name of a sequence in the alignment, or a FASTA file with the wild type. figure: a file for the heat map.
        If some mutants cannot be scored, there is a KelvinWarning.
        """
        return _family.mutants(self, table, measured=measured, reference=reference, figure=figure)

    def contacts(
        self,
        distances: Any = None,
        *,
        numbering: str | None = None,
        cutoff: float | None = None,
        separation: int = 5,
        reference: str | os.PathLike[str] | None = None,
        figure: str | os.PathLike[str] | None = None,
    ) -> _family.Contacts:
        """Ranks the pairs of columns of a Potts model that are at least separation apart, as `coordinator contacts` does.

        distances: a file or rows [n, 3] of two positions and their distance; below cutoff, 8 by default, they are contacts.
        numbering: "columns" or "residues", if the positions may be both. reference: as for mutants. figure: a file for the contact map.
        """
        return _family.contacts(
            self, distances, numbering=numbering, cutoff=cutoff, separation=separation, reference=reference, figure=figure
        )

    def predict(
        self, context: Any, quantiles: Sequence[float] | float = (0.05, 0.5, 0.95), *, scans: int | None = None, seed: int | None = None
    ) -> _conditional.Prediction:
        """Summarises p(y | x) of a conditional model for each context: the most likely y, mean, standard deviation, quantiles and log Z(x).

        context: as for `sample`. quantiles: probabilities between 0 and 1.
        scans: gives each context ladders with so many measured scans. By default y in one or two dimensions is integrated on a grid, and
        other contexts get ladders only where importance sampling from the model's mixture is not precise.

        If the answers for some contexts are not reliable, there is a KelvinWarning that names them.
        """
        return _conditional.predict(self, context, quantiles, seed, scans)

    def energy(self, x: Any, gradient: bool = False, *, context: Any = None) -> Any:
        """E(x) [n] of rows x [n, ...], or of a data frame with words; with gradient also ∇E, of x's shape. Low energies are likely.

        A row with NaN gets the energy of its known values. Outside of the model's bounds and subspace the energy rises steeply.
        context: for a conditional model one for each row, or a single one for all. It may be left out if x is a frame that has its columns.
        """
        found, shape = self._score(x, context=context, gradient=gradient)
        return (found["energy"], -found["score"].reshape(shape or found["score"].shape)) if gradient else found["energy"]

    def broken_rules(self, x: Any) -> np.ndarray:
        """The rules of the table that each row breaks, [n], separated by semicolons; "" for a row that keeps all. evaluation["rules"]
        lists the rules."""
        found = self._score(x, warns=False)[0]
        return np.asarray(found.get("broken_rules", [""] * len(found["energy"])))

    def outlier_score(self, x: Any) -> np.ndarray:
        """How odd each row is, [n], for the default model of tables: about -log of the share of the model's rows that are as odd."""
        return np.asarray(self._score(x, outliers=True)[0]["outlier_score"])

    def _score(
        self, x: Any, call: str = "energy", context: Any = None, *, warns: bool = True, **fields: Any
    ) -> tuple[dict[str, Any], tuple[int, ...] | None]:
        """The arrays of `coordinator energies` with its summary, and the shape of x unless its columns were matched by their names."""
        schema, shape = _frames.load(self), None
        if _data.is_frame(x) and (_frames.has_columns_of(x, schema) or _data.array(x).dtype.kind in "OMm" or self._matches_by_name(x)):
            points = _frames.encode(x, schema)
        else:
            rows = _data.array(x)
            points, shape = _session.Sent.of_array("x", rows if context is None else _conditional.as_rows(self, rows)), rows.shape
        if context is not None:
            fields["contexts"] = _conditional.encode(self, context)[0]
        summary, found = self._ask(call, points=points, **fields)
        _checks.unseen(summary)
        if warns and summary.get("breaches"):
            _findings.warn("broken_rules", "; ".join(summary["breaches"]))
        return dict(found, summary=summary), shape

    def _matches_by_name(self, frame: Any) -> bool:
        """Reports whether a frame has all named columns of the model. It raises ValueError if it has other names."""
        names = self._process().ready.get("columns", [])
        if all(name.isdigit() for name in names) or not all(isinstance(label, str) for label in frame.columns):
            return False
        has = {_frames.word(label).casefold() for label in frame.columns}
        if lacking := [name for name in names if name.casefold() not in has]:
            raise ValueError(
                f"x: it has no column {', '.join(lacking)}, want {', '.join(names)}: rename its columns, or give x.to_numpy() to take them "
                "by position"
            )
        return True

    def log_prob(
        self, x: Any, *, context: Any = None, label: int | str | None = None, scans: int | None = None, seed: int | None = None
    ) -> np.ndarray:
        """log p(x) of rows x [n, ...], in nats and in the units of the data; for a row with NaN, that of its known values. That is an
        estimate, so the result is then a LogProb, whose std_err has the standard error of each row, without that of log Z.

        It is refused, with the reason "no_log_z", unless a reliable log Z was measured on the run's weights; `evaluate` measures it again.
        On the path noise and with a scale mixture, p is the density of rows with the noise evaluation["nll_noise"].

        A flow needs no log Z, but complete rows. Its labels have the shares of the training rows, unless label names one. With more than 64
        numbers in a row, the result is a LogProb of estimates, whose standard errors are its std_err.

        For a conditional model it is log p(y | x), with context as for `energy`. log Z(x) is then measured for each different context, with
        scans and seed as in `predict`, and the result is a LogProb: an array with log_z and log_z_error of each row.
        """
        if disagreement := _comparison.recorded(self.folder):
            _findings.warn("recorded_difference", f"log_prob may not be that of your model: Kelvin {disagreement}")
        fields = {**_conditional.effort(seed, scans), **({} if label is None else {"label": str(label)})}
        found = self._score(x, "log_prob", context, warns=True, **fields)[0]
        return _conditional.log_prob(self, found) if "log_z" in found or "std_err" in found else np.asarray(found["log_prob"])

    def _log_prob(self, x: Any, despite_doubt: bool = False) -> tuple[np.ndarray, str]:
        """log p(x), and why its level is not reliable, which is "" unless despite_doubt allows that."""
        found = self._score(x, "log_prob", despite_doubt=despite_doubt)[0]
        return found["log_prob"], found["summary"].get("log_z_doubt", "")

    def diagnose(self, scans: int | None = None) -> dict[str, Any]:
        """How well the ladder mixes, as `coordinator tempering diagnose` finds it in so many scans, by default 1000. If it does not mix,
        there is a KelvinWarning."""
        flags = [] if scans is None else ["--scans", operator.index(scans)]
        found = self._overruled(json.loads(_program.run("tempering", "diagnose", "--run", self.folder, *flags, "-o", "json")))
        _checks.ladder(found)
        return found

    def plot(self, kind: str = "landscape") -> Figure:
        """A figure by the program: landscape, samples, curves, ladder, barrier, trips and others of `coordinator plot`. A notebook shows
        it, and its method save writes it to a file."""
        return Figure(self.folder, kind)

    def to_arviz(self, n: int = 4000, *, seed: int | None = None) -> Any:
        """Chains with n states together, as ArviZ's InferenceData."""
        return self.sample(n, seed=seed).to_arviz()

    def _repr_html_(self) -> str:
        """In a notebook a run shows its report, unless that is about earlier weights."""
        if not os.path.exists(self._path("report.html")) or self._outdated():
            return f"<pre>{html.escape(repr(self))}</pre>"
        report = self._text("report.html").replace('href="#', 'href="about:srcdoc#')  # else links would load the notebook into the frame
        return f'<iframe srcdoc="{html.escape(report)}" style="width:100%;height:600px;border:0"></iframe>'

    def __repr__(self) -> str:
        figures = ""
        found, outdated = self._checked_evaluation() if os.path.exists(self._path("evaluation.json")) else ({}, "")
        if outdated:
            return f"Run({self.folder!r}, not evaluated)"
        if (nll := found.get("nll")) is not None:
            figures = f", {nll:.3f} nats per row" + (" (in doubt)" if found.get("nll_doubt") else "")
        if (blend := found.get("blend", {})).get("in_use"):
            figures += f", a blend of {blend['beta']:.2f} network and {1 - blend['beta']:.2f} mixture"
        elif found.get("base"):
            figures += ", a mixture " + ("whose network was discarded" if found.get("kept_step") == 0 else "that the network corrects")
        if (gain := found.get("gain")) is not None:
            figures += f", {gain:+.3f} over the mixture"
        if found.get("poor_fit"):
            figures += ", poor fit"
        return f"Run({self.folder!r}{figures})"

    def _poor_fit(self) -> str:
        """Why the evaluation of the run's weights calls the fit poor; "" if it does not, or if there is none."""
        found = self._stored_evaluation() if os.path.exists(self._path("evaluation.json")) else {}
        found, outdated = self._checked_evaluation() if found.get("poor_fit") else ({}, "")
        return "" if outdated else str(found.get("fit", ""))


class Mixture:
    """The mixture of a run as a model of its own. It is normalised, and a row with NaN gets NaN."""

    def __init__(self, run: Run):
        self._run = run

    def log_prob(self, x: Any) -> np.ndarray:
        """log p(x) of rows x [n, ...] or of a data frame, in nats and in the units of the data."""
        return -self.energy(x)

    def energy(self, x: Any) -> np.ndarray:
        """-log p(x), [n]."""
        return np.asarray(self._run._score(x, mixture=True)[0]["energy"])

    def __repr__(self) -> str:
        return f"Mixture(of {self._run.folder!r})"


def _list_keys(**sections: _Section) -> list[str]:
    """The keys of some sections, each as section.key=value."""
    return [
        f"{name}.{key}={json.dumps(np.asarray(value).tolist())}" for name, keys in sections.items() for key, value in (keys or {}).items()
    ]


def curves(rows: list[dict[str, Any]]) -> dict[str, np.ndarray]:
    """Records of metrics as arrays [records] or [records, rungs] by their keys, with NaN where a record lacks one."""
    found = {}
    for key in dict.fromkeys(k for row in rows for k in row):
        column = [row.get(key) for row in rows]
        width = max((len(v) for v in column if isinstance(v, list)), default=0)
        nothing: Any = [np.nan] * width if width else np.nan
        try:
            found[key] = np.array([nothing if v is None else v for v in column], float)
        except (TypeError, ValueError):  # text, or a number of rungs that changed
            continue
    return found


def _shape_states(states: np.ndarray, axes: int, shape: tuple[int, ...]) -> np.ndarray:
    """Gives the states behind so many leading axes a shape. Those with more numbers than that are one-hot."""
    values = math.prod(states.shape[axes:]) // math.prod(shape)
    if values > 1:
        return np.asarray(states.reshape(*states.shape[:axes], *shape, values).argmax(-1))
    return states.reshape(*states.shape[:axes], *shape)


def _score_samples(session: _session.Session, x: np.ndarray) -> np.ndarray:
    """The energies [...] of a table's samples [..., dim]."""
    points = _session.Sent.of_array("samples", x.reshape(-1, x.shape[-1]))
    return session.ask("energy", points=points, of_samples=True)[1]["energy"].reshape(x.shape[:-1])


def make_samples(arrays: _session.Arrays, found: dict[str, Any], shape: tuple[int, ...] | None = None) -> Samples:
    """The states among the arrays of `coordinator sample`, with the command's remarks. shape is the shape of a state, if it is known;
    one-hot states of so many sites become whole numbers."""
    if "trajectory_diverging" in arrays:
        arrays["trajectory_diverging"] = arrays["trajectory_diverging"].astype(bool)
    x, trajectory = arrays["x"], arrays.get("trajectory")
    if shape is not None:
        x = _shape_states(x, 1, shape)
        trajectory = _shape_states(trajectory, 2, shape) if trajectory is not None else None
    log_z, verdict = found.get("log_z") or {}, found.get("verdict")
    if verdict and not _checks.fails(found):  # it counts its warnings, and quotes only one
        verdict = "; also: ".join([verdict, *found.get("warnings", [])])
    return Samples(
        x,
        energy=arrays.get("energy"),
        chain=arrays.get("chain"),
        trajectory=trajectory,
        names=arrays["columns"].tolist() if "columns" in arrays else None,
        indicator_of=arrays["indicator_of"].tolist() if "indicator_of" in arrays else None,
        _text=dict(zip(arrays["text_columns"].tolist(), arrays["text"].T)) if "text" in arrays else None,
        _missing=arrays.get("missing"),
        _empty=arrays.get("empty"),
        log_z=log_z.get("value"),
        log_z_error=log_z.get("std_err"),
        verdict=verdict or None,
        status=found.get("status"),
        advice=found.get("advice", []),
        warnings=found.get("warnings", []),
        search=found.get("search"),
        sample_stats={name.removeprefix("trajectory_"): a for name, a in arrays.items() if name.startswith("trajectory_")},
    )
