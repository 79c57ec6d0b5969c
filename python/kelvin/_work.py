"""Training and sampling: passes the inputs to the program and returns its results."""

from __future__ import annotations

import gc
import inspect
import json
import math
import operator
import os
import sys
from collections.abc import Mapping, Sequence
from typing import Any, Literal

import numpy as np

from . import (
    _callback,
    _checks,
    _comparison,
    _conditional,
    _coordinates,
    _data,
    _discrete,
    _experiment,
    _findings,
    _folders,
    _frames,
    _functions,
    _interrupted,
    _models,
    _numpyro,
    _program,
    _pymc,
    _questions,
    _report,
    _signals,
    _sites,
)
from ._progress import Progress
from ._reference import jax_x64
from ._run import Run, make_samples
from ._samples import Samples
from ._sampling import Sampling

_CHAINS = 32  # ladders in parallel if scans are given
_PRIOR_DRAWS = 2000
_FLAT_PRIORS = "_flat_priors"  # a keyword by which a model passes the names of such sites to `sample`


def train(
    data: Any,
    network: Any = None,
    *,
    context: Any = None,
    model: Any = None,
    steps: int | None = None,
    out: str | os.PathLike[str] | None = None,
    labels: Any = None,
    weights: Any = None,
    read: dict[str, Any] | None = None,
    resume: bool = False,
    warm_start: Run | str | os.PathLike[str] | Literal[False] | None = None,
    replicas: int | None = None,
    callback: _callback.Callback | None = None,
    progress: bool = True,
    **sections: Any,
) -> Run:
    """Trains a model on the data and returns its Run.

    data: rows [n, ...] of NumPy, PyTorch, JAX, pandas or polars, or the path of a file or a folder, a pattern or a list of shards.
        The run keeps a copy of the data without the values of unused columns, except of files with more than 1 GB. The dtypes of a frame
        come back in samples.
        A Dataset or a DataLoader of PyTorch, with items x or (x, label), is read once; batches are Kelvin's own, see train={"batch": ...}.
    network: None for the recipe that suits the data, as `kelvin train FILE` chooses it; a module of PyTorch, Flax NNX or Equinox, or
        (f, params) of JAX with f(params, x) -> [n]. On images, Kelvin puts it on noise levels around the data's Gaussian;
        loss={"kind": "short_run"} is the short-run recipe. With tempering={"path": "noise"} it may take (x, sigma), with sigma [n]. For a loss
        that learns a field it is f(x, t) or f(x, t, y), with times and labels [n]. With read={"states": "categorical"} it takes whole
        numbers [n, sites] (PyTorch only), or one-hot ones. It is trained in eval mode, and the object that you pass does not change.
    context: makes the model conditional, p(y | x) for the data y: contexts x [n, ...] as an array or a data frame, or the names of columns
        of the data. A network is then net(y, x), or f(y, t, x) for a field; it gets images in their shape, and a category as one indicator
        for each value, in alphabetical order. model={"bounds": (lower, upper)} bounds y, as in `sample`. See `Run.predict`.
    model: keys of the section `model`, such as {"hidden": [128, 128]} or, beside a network, {"base": "none"}. Each of the two arguments
        may also be given in place of the other. {"bounds": (0, 2 * math.pi), "periodic": True} declares angles; both keys are as in `sample`.
        {"blend": True} makes the blend of a dense network and its mixture the model; with resume=True also for a finished run.
    steps: training steps, by default 3000, and 800 for an alignment. For images they follow from the data. Without them, your own
        network trains until validation rows stop improving, for at most 4000 or 6600 steps, or 9000 on discrete data. With them, and
        for a formula, all steps are made, and validation rows only choose the weights. A fifth of the rows is held out for tests.
        Large jobs get more steps. In place of steps, train={"max_time": "2h"} gives a time, as seconds or as a duration.
    out: the run's folder; by default a new one in runs/. A folder that contains a run is refused unless resume is true.
    labels: a class for each row, for an energy E(x, y), a field or a loss term that takes labels, and for `Run.class_prob`.
    weights: a number of at least 0 for each row, such as that of a reweighted simulation. The training and the evaluation use them.
        0 removes a row, and a common factor changes nothing.
    read: keys of the section `data`, such as {"categories": ["*"]} to model the columns of words of a table too.
    warm_start: a finished Run or its folder. The training begins at its model: with its weights, and with its base and its scaling, unless
        these do not suit the rows. That is the default for a network that `Run.load_into` has loaded; False keeps only its weights.
    replicas: the number of workers, each with a GPU of its own if there are several. A new run gets up to as many shards, unless
        tempering={"split": ...} or train={"split": ...} sets them. For given shards, the results do not depend on it.
    callback: a function that gets a dict of metrics every train={"log_every": 10} steps, while the training waits. If it returns True or
        raises StopIteration, the run is finished and evaluated at that step. Another exception saves the state and is raised.
    sections: the other sections of an experiment, with the keys of the reference: tempering={"rungs": 8}, optimizer={"lr": 1e-3}, seed=7.
        loss may also be a function term(network, x), whose one number is added to the default loss; loss={"kind": ..., "terms": [term,
        (other, weight)]} adds several to any kind, and with the kind "custom" they are the whole loss. `kelvin.export_term` lists what a
        term may take. With "custom" the network may have any inputs and outputs; model={"generator": function(network, noise)} then draws
        its samples, and loss={"source": rows} is a second set of rows. For a loop of your own, see `kelvin.Chains`.

    An interrupt, such as a notebook's stop button, saves the state; the same call with resume=True continues from there.

    There is a KelvinWarning if the chains do not mix, if the model is no better than a simple estimate, or if the network was discarded.
    Your own model and its terms are compared with what Kelvin computes, before and after training: their values, and their gradients for
    the weights. A difference raises KelvinError with the reason "wrong_energy", before the first step if the initial weights show it. So do
    calls that overwrite a parameter or train none, each with its reason. accept="wrong_energy", or a list of reasons, trains all the same.
    """
    _callback.check(callback)
    folder = os.fspath(out) if out is not None else _experiment.new_folder("runs", "model")
    resumed = folder if resume else None
    name = _experiment.read_name(resumed) or os.path.basename(os.path.abspath(folder))
    anchored = _folders.Anchored(folder)  # a callback may change the directory
    # The run keeps copies of the experiment's files.
    prepared = _experiment.prepare(
        data, network, model, steps, labels, read, warm_start, sections, context=context, weights=weights, name=name, resumed=resumed
    )
    with _signals.deferred_termination(), prepared as experiment:
        flags: list[object] = [*experiment.flags, *([] if _data.is_large(data) else ["--keep-data"])]
        if experiment.params and not (resume and os.path.exists(os.path.join(folder, "run.json"))):
            flags += ["--params", experiment.params]
        elif resume:  # a run keeps the settings with which it began; only its length and its blend may change
            flags += ["--resume", *([] if experiment.steps is None else ["--set", f"train.steps={experiment.steps}"])]
            for key in "patience", "max_time":
                if (value := (sections.get("train") or {}).get(key)) is not None:
                    flags += ["--set", f"train.{key}={value}"]
            if accepted := _findings.for_program(sections).get("accept"):
                flags += ["--set", f"accept={json.dumps(accepted)}"]
            if (blend := experiment.sections["model"].get("blend")) is not None:
                flags += ["--set", f"model.blend={str(blend).lower()}"]
        flags += [] if replicas is None else ["--replicas", operator.index(replicas)]
        flags += [] if callback is None else ["--callback"]
        warned: set[str] = set()
        evaluation: dict[str, Any] = {}
        closing: list[str] = []
        with Progress(folder, show=progress) as shown, _callback.answering(callback) as answer:

            def hear(event: dict[str, Any]) -> None:
                if event.get("event") == "note" and event.get("level") == "warning":
                    warned.add(event.get("code", ""))
                if experiment.schema and event.get("phase") in ("train", "evaluate"):  # the program has accepted the folder
                    _frames.save(experiment.schema, os.fspath(anchored))
                evaluation.update(event.get("evaluation", {}))
                if event.get("event") == "summary":
                    closing.extend(line for line in event["lines"] if not line.startswith("warning: "))  # those become Python's
                shown(event)

            _program.run("train", experiment.file, "--out", folder, *flags, events=hear, answer=answer)
        if experiment.own:
            experiment.own.after_training(os.fspath(anchored))
    run = Run(anchored)
    _checks.training(run._overruled(evaluation), warned)
    _conditional.warn_of_exceptions(run._overruled(evaluation))
    if disagreement := _comparison.recorded(os.fspath(anchored)):  # the program's figures are those of another function
        closing[:-1] = [f"verdict: {disagreement}"]
    shown.conclude(closing)
    return run


def sample(
    energy: Any,
    dim: int | tuple[int, ...] | None = None,
    n: int = 1000,
    *,
    model_args: Sequence[Any] = (),
    model_kwargs: Mapping[str, Any] | None = None,
    max_loop_iterations: int = _functions.MAX_LOOP_ITERATIONS,
    gradient: Any = None,
    pool: Any = None,
    bounds: Any = None,
    periodic: Sequence[int | str] = (),
    prior: Any = None,
    starts: Any = None,
    names: Sequence[str] | None = None,
    states: Literal["real", "binary", "spins", "categorical"] = "real",
    values: int | None = None,
    given: _questions.Given | None = None,
    times: Sequence[Any] = (),
    scale: float | None = None,
    ess: float | None = None,
    log_z_error: float | None = None,
    time: float | None = None,
    max_calls: int | None = None,
    scans: int | None = None,
    beta: float = 1.0,
    seed: int = 1,
    out: str | os.PathLike[str] | None = None,
    resume: bool = False,
    replicas: int | None = None,
    progress: bool = True,
    **sections: Any,
) -> Samples:
    """Draws n states from the density exp(-energy) / Z by parallel tempering.

    energy: a function in torch or jax.numpy that takes states [batch, dim] and returns [batch], a module of PyTorch, Flax NNX or Equinox,
        or (f, params) of JAX. It may be +inf or NaN outside of its support. The samples are float64 if it is written so.
        A function of one state works too. One that cannot be exported, as with NumPy or an ODE solver, is evaluated in this process, with
        a note; its exceptions are raised as they are. max_loop_iterations limits the while loops of JAX there.
    dim: the shape of a state. Without it, energy is a pymc.Model, or a NumPyro model, which is called with model_args and model_kwargs. The
        result then has its sites by name, samples["tau"], and log_z is the log evidence; prior and starts are dicts of the values of sites.
    gradient: by default that of JAX or PyTorch; any other function is a black box, which is sampled without gradients and with few calls.
        False makes every function one. True says that it returns (energy, gradient) as arrays of NumPy, and a function returns the
        gradient alone. "differences" gives a black box gradients by finite differences.
    pool: an object with map(function, items), such as a pool of multiprocessing or MPI, that evaluates a function of NumPy one state at a
        time. The samples do not depend on it.
    bounds: (lower, upper) for all coordinates, or such a pair for each; None stands for no bound.
    periodic: the positions or names of coordinates, such as angles, whose two bounds are the same point.
    prior: draws [m, dim] of the prior, a distribution of SciPy, PyTorch or NumPyro, or a list with one for each coordinate. It says where
        to search for modes; the energy must still contain the prior.
    starts: points [m, dim] from which modes are searched too.
    names: one for each coordinate, for the verdict, the report, to_frame() and to_arviz().
    states: "binary" for sites with 0 or 1, "spins" for -1 or 1, or "categorical" for sites with the whole numbers below `values`, from 3
        to 256. The energy gets bits and spins as floats, and categories as in `train`. It must be written in PyTorch or JAX. The ladder on
        the device samples these, and takes of the other options only time, scans, beta, seed, out, resume, replicas and the sections.
    given: known coordinates, by their positions from 0 on; the others are sampled. times: further energies, runs or model files whose
        densities multiply this one, each alone or as (model, weight). Runs and files take only seed and the sections. With other
        options, given takes names too and ranges (low, high), and the files in out have only the coordinates that are sampled.
    scale: the width around 0 at which the search for modes begins, 1 by default.
    ess, log_z_error: sampling ends at this minimum effective sample size (n, at least 1000) and this standard error of log Z (0.02,
        and more above 100 coordinates).
    time: a limit in seconds, after the export. The result then has what is known so far, and may have fewer than n states.
    max_calls: a limit on the states at which the energy is evaluated, at least 100. If they run out, the status is not "mixes".
    scans: the number of scans to measure at least.
    out: a folder for samples.npz, report.html and a checkpoint. resume continues from that, also to a larger n or a higher precision.
    replicas: the number of processes that share the work; the samples do not depend on it.
    sections: `tempering` and `sampler` with the keys of their reference, such as tempering={"rungs": 12}, sampler={"kind": "hmc"}. Keys
        other than rungs and chains select the ladder on the device, which computes in float32 and takes no bounds, prior or starts.

    The result is an array with energy, log_z and a verdict in words, see Samples. Unless the verdict is "mixes" without a warning,
    there is a KelvinWarning. If Kelvin's energies or gradients are not those of your function, a KelvinError names the point and both values;
    accept="wrong_energy" returns the samples with that verdict. A density without an integral, a float32 that is too coarse for it, and
    mass that is lost next to a bound are errors too, which name their code for accept.

    After an interrupt, the KeyboardInterrupt has the attribute `samples`: those so far, or None before the first.
    """
    out = None if out is None else os.path.abspath(out)  # a simulator may change the directory
    options = dict(locals())
    sites = _discrete.read_sites(options)
    if dim is None:
        try:
            return _sample_model(**options)
        finally:
            # Cached and dead traces hold JAX's float64 views of the user's arrays, which would break their next call in float32.
            if (jax := sys.modules.get("jax")) and not jax.config.jax_enable_x64:
                jax.clear_caches()
            gc.collect()
    if _pymc.is_model(energy):
        raise TypeError(f"dim: {dim!r}, but a PyMC model has its own: leave dim out")
    _check_calls(energy, gradient, pool, max_calls, replicas)
    if model_args or model_kwargs:
        raise TypeError(f"dim: {dim!r}, but model_args and model_kwargs are for a NumPyro model, which has its own: leave dim out")
    if max_loop_iterations < 1:
        raise ValueError(f"max_loop_iterations: {max_loop_iterations}, want at least 1")
    if resume and out is None:
        raise ValueError("resume: needs the folder of the checkpoint: give out")
    shape = (dim,) if isinstance(dim, int) else tuple(dim)
    size = int(np.prod(shape))
    if given or times:
        others = (gradient, pool, bounds, prior, starts, names, scale, ess, log_z_error, time, max_calls, scans, out)
        if beta != 1 or replicas or len(periodic) or any(option is not None for option in others):
            return _sample_conditioned(shape, options)
        with _interrupted.with_samples(lambda: None), _questions.Factors(energy, times, shape, sections) as factors:
            asked: list[object] = [f"--given={text}" for text in _questions.given_texts(given)]
            asked += ["--samples", n, "--seed", seed, *_ladder_flags(sections, n, None, None)]
            return make_samples(*_questions.sample(factors, asked), shape)
    flat_priors = [f"--flat-prior={name}" for name in sections.pop(_FLAT_PRIORS, ())]
    flags: list[object] = ["--samples", n, "--beta", beta, "--seed", seed, *_ladder_flags(sections, n, scans, scale)]
    flags += sites.flags if sites else ["--dim", size]
    for flag, value in (("--ess", ess), ("--log-z-error", log_z_error), ("--time", None if time is None else f"{time:.3f}s")):
        flags += [] if value is None else [flag, value]
    flags += [] if max_calls is None else ["--max-calls", int(max_calls)]
    flags += flat_priors
    flags += [] if replicas is None else ["--replicas", replicas]
    flags += ["--checkpoint", "none"] if out is None else ["--resume"] * resume
    box = _bounds(bounds, size)
    if bounds is not None:
        flags += [f"{flag}={','.join(map(repr, side.tolist()))}" for flag, side in zip(("--lower", "--upper"), box)]
    box = np.broadcast_to(box, (2, size))
    if names is not None:
        if isinstance(names, str) or len(names) != size:
            raise ValueError(f"names: {names!r}, want a list of {size}, one for each coordinate")
        flags += ["--names", ",".join('"' + str(name).replace('"', '""') + '"' for name in names)]  # as a row of CSV
    if len(periodic):
        flags += ["--periodic", ",".join(map(str, _positions(periodic, names, size)))]
    shown = Progress(None, show=progress, interrupted="interrupted" if out is None else "interrupted: saved")
    with _signals.deferred_termination(), _folders.Temporary() as folder, shown:
        told = {"prior": None if prior is None else _draws(prior, size, seed), "starts": starts}
        points = {name: _rows(name, rows, shape) for name, rows in told.items() if rows is not None}
        for name, rows in points.items():
            np.save(os.path.join(folder, f"{name}.npy"), rows)
            flags += [f"--{name}", os.path.join(folder, f"{name}.npy")]
        if out is not None:
            flags += ["--report", os.fspath(out)]
        file = os.path.join(folder if out is None else out, "samples.npz")
        example = _example_states(points, box, scale or 1.0).reshape(2, *shape)
        widths = np.full(size, scale or 1.0)
        if "prior" in points:
            widths = np.subtract(*np.quantile(points["prior"], [0.7, 0.3], axis=0))
        sampling = Sampling(
            flags, folder, file, example, beta, shown, box, widths, max_loop_iterations, gradient, pool, _has_own_kernel(sections)
        )
        with _models.preserved(energy), _models.in_eval_mode(energy):
            samples, disagreement = sampling.of_discrete(energy, sites) if sites else sampling.of(energy)
        found = sampling.found
    if disagreement:
        samples.verdict = found["verdict"] = disagreement
        samples.status = found["status"] = "wrong_energy"
        if out is not None:
            _report.overrule(os.fspath(out), disagreement)
        _findings.refuse("wrong_energy", f"Kelvin {disagreement}", sections)
    else:
        _checks.sampling(found)
    return samples


def _sample_conditioned(shape: tuple[int, ...], options: dict[str, Any]) -> Samples:
    """`sample` with given or times, and with options of a posterior: it samples the free coordinates of the product as one energy."""
    if options["gradient"] not in (None, False, "differences") or options["pool"] is not None:
        raise ValueError("given, times: take no pool and no gradient of your own: write the given values and the factors into the energy")
    size, names, sections = math.prod(shape), options["names"], options.pop("sections")
    if names is not None and (isinstance(names, str) or len(names) != size):
        raise ValueError(f"names: {names!r}, want a list of {size}, one for each coordinate")
    box = np.broadcast_to(_bounds(options["bounds"], size), (2, size))
    part = _coordinates.Conditioned(options["given"] or {}, names, box)
    told = {"prior": None if options["prior"] is None else _draws(options["prior"], size, options["seed"]), "starts": options["starts"]}
    points = {name: _rows(name, rows, shape) for name, rows in told.items() if rows is not None}
    example = _example_states(points, box, options["scale"] or 1.0).reshape(2, *shape)
    periodic = _positions(options["periodic"], names, size)
    with _models.preserved(options["energy"]), _models.in_eval_mode(options["energy"]):
        options.update({name: rows[:, part.free] for name, rows in points.items()})
        options.update(energy=part.energy(options["energy"], options["times"], example), dim=len(part.free), given=None, times=())
        options.update(names=part.names, periodic=[k for k, j in enumerate(part.free) if j in periodic])
        options.update(bounds=part.bounds if np.isfinite(part.bounds).any() else None)
        with _interrupted.converting(lambda rows: part.restored(rows, shape)):
            return part.restored(sample(**options, **sections), shape)


def _check_calls(energy: Any, gradient: Any, pool: Any, max_calls: Any, replicas: int | None) -> None:
    """Raises an error unless the options that say how an energy is called are valid."""
    if not (
        gradient is None or isinstance(gradient, bool) or callable(gradient) or isinstance(gradient, str) and gradient == "differences"
    ):
        raise ValueError(f'gradient: {gradient!r}, want True, False, "differences" or a function')
    if max_calls is not None and not 0 < max_calls < 2**63:
        raise ValueError(f"max_calls: {max_calls!r}, want a positive number")
    if pool is not None and not callable(getattr(pool, "map", None)):
        raise TypeError(f"pool: {type(pool).__name__}, want an object with a method map, such as multiprocessing.Pool(4)")
    if pool is not None and replicas:
        raise ValueError("pool, replicas: give only one: a pool evaluates a Python function, and replicas an exported one")
    if (pool is not None or gradient is True or callable(gradient)) and not callable(energy):
        raise TypeError("pool, gradient: need an energy that is a function of NumPy arrays: leave them out, or use replicas")


def _positions(periodic: Sequence[int | str], names: Sequence[str] | None, size: int) -> list[int]:
    """The positions of the periodic coordinates."""
    known: dict[int | str, int] = {j: j for j in range(size)}
    known.update({name: j for j, name in enumerate(() if names is None else names)})
    if isinstance(periodic, str) or any(isinstance(c, (bool, np.bool_)) or c not in known for c in periodic):
        raise ValueError(f"periodic: {periodic!r}, want a list of positions from 0 to {size - 1}, or of the names of coordinates")
    return [known[coordinate] for coordinate in periodic]


def _model_of(energy: Any, model_args: Any, model_kwargs: Any) -> _sites.Model:
    """The posterior of a model of PyMC or NumPyro."""
    if _pymc.is_model(energy):
        if len(model_args) or model_kwargs:
            raise TypeError("model_args, model_kwargs: a PyMC model has its data: leave them out, or use pymc.set_data")
        with jax_x64():
            return _pymc.Model(energy)
    if "numpyro" not in sys.modules:
        raise TypeError("dim: not given, want the dimension of a state; only a model of NumPyro or PyMC needs none")
    if not isinstance(model_args, (tuple, list)):
        raise TypeError(f"model_args: {type(model_args).__name__}, want a tuple of the model's arguments, such as (x,)")
    try:
        inspect.signature(energy).bind(*model_args, **(model_kwargs or {}))
    except TypeError as error:
        raise TypeError(f"energy: {error}: give dim for an energy, or the data of a NumPyro model as model_args=(...)") from None
    model = _numpyro.Model(energy, model_args, model_kwargs or {})
    with jax_x64(model.float64):
        model.check_plates()
    return model


def _sample_model(energy: Any, model_args: Any, model_kwargs: Any, sections: dict[str, Any], **options: Any) -> Samples:
    """`sample` for a model of NumPyro or PyMC."""
    model = _model_of(energy, model_args, model_kwargs)
    if options["bounds"] is not None or options["names"] is not None or len(options["periodic"]) or options["given"] or options["times"]:
        raise ValueError("bounds, names, periodic, given, times: a model has its own: write them into it, as with handlers.condition")
    if options["beta"] != 1:
        raise ValueError(f"beta: {options['beta']} would temper the prior and the Jacobians too: use handlers.scale in the model")
    with jax_x64(model.float64), _interrupted.converting(lambda rows: model.constrained(rows, options["seed"])):
        for keyword in ("prior", "starts"):
            if options[keyword] is not None:
                options[keyword] = model.rows(keyword, options[keyword])
        options.update({"dim": len(model.names), _FLAT_PRIORS: model.flat})
        if _has_own_kernel(sections):
            if model.untranslated:
                raise ValueError(f"sampler, tempering: a kernel of your own needs a model in JAX ({model.untranslated}): leave them out")
            logits = _coordinates.Logits(model.bounds())
            options.update(names=logits.names(model.names))
            with _interrupted.converting(logits.restored):
                rows = logits.restored(sample((logits.energy(model.energy), {}), **options, **sections))
        else:
            if options["prior"] is None and options["scale"] is None:
                options["prior"] = model.prior_rows(_PRIOR_DRAWS, options["seed"])
            options.update(names=model.names, bounds=model.bounds(), periodic=model.periodic())
            rows = sample(model.potential_energy if model.untranslated else (model.energy, {}), **options, **sections)
            if model.untranslated:
                rows.notes = [f"the model has no translation to JAX ({model.untranslated})", *(rows.notes or [])]
        if rows.status != "wrong_energy" and (disagreement := _comparison.of_sites(model, rows)):
            rows.verdict, rows.status = disagreement, "wrong_energy"
            if options["out"] is not None:
                _report.overrule(os.fspath(options["out"]), disagreement)
            _findings.refuse("wrong_energy", f"Kelvin {disagreement}", sections)
        samples = model.constrained(rows, options["seed"])
    if options["out"] is not None:
        np.savez(os.path.join(options["out"], "sites.npz"), **dict[str, Any](samples.to_dict()))
    return samples


def _has_own_kernel(sections: dict[str, Any]) -> bool:
    """Reports whether the sections select the ladder on the device."""
    tempering = sections.get("tempering", {})
    return bool(sections.get("sampler") or set(tempering) - {"rungs", "chains"} or tempering.get("rungs") == 1)


def _ladder_flags(sections: dict[str, Any], n: int, scans: int | None, scale: float | None) -> list[object]:
    sections = _findings.for_program(sections)
    accepted = sections.pop("accept", [])
    if unknown := set(sections) - {"tempering", "sampler"}:
        raise TypeError(f"{', '.join(sorted(unknown))}: no section of sampling, want tempering or sampler")
    tempering, sampler = dict(sections.get("tempering", {})), dict(sections.get("sampler", {}))
    flags: list[object] = [f"--accept={code}" for code in accepted]
    if scale is not None:
        flags += ["--reference-std" if _has_own_kernel(sections) else "--scale", scale]
    if scans is not None:
        if scans < 1:
            raise ValueError(f"scans: {scans}, want at least 1")
        # --scans would be the most: the gap between the rows of a chain sets the fewest.
        chains = tempering.setdefault("chains", _CHAINS)
        flags += ["--gap", math.ceil(scans / max(1, math.ceil(n / max(1, chains))))]
    for key, flag in (("kind", "--sampler"), ("steps", "--steps"), ("step_size", "--step-size")):
        if key in sampler:
            flags += [flag, json.dumps(sampler.pop(key), default=_experiment.plain).strip('"')]
    for key, value in tempering.items():
        flags += (
            [f"--{key}", value] if key in ("rungs", "chains") else ["--tempering", f"{key}={json.dumps(value, default=_experiment.plain)}"]
        )
    for key, value in sampler.items():
        flags += ["--set", f"sampler.{key}={json.dumps(value, default=_experiment.plain)}"]
    return flags


def _bounds(bounds: Any, size: int) -> np.ndarray:
    """Lower and upper bounds, [2, 1] for all coordinates or [2, size]."""
    pairs = np.array((None, None) if bounds is None else bounds, object)
    if pairs.shape not in ((2,), (size, 2)):
        raise ValueError(f"bounds: {bounds!r}, want (lower, upper), or {size} such pairs, one for each coordinate")
    sides = zip(pairs.reshape(-1, 2).T, (-math.inf, math.inf))
    return np.array([[float(none if v is None else v) for v in side] for side, none in sides])


def _example_states(points: dict[str, np.ndarray], box: np.ndarray, scale: float) -> np.ndarray:
    """Two rows [2, dim] that are likely to be in the support of an energy, outside of which it may raise an exception."""
    x = np.random.default_rng(0).normal(0, scale, (2, box.shape[1]))
    lower, upper = box
    with np.errstate(invalid="ignore"):
        inwards = np.minimum(upper - lower, scale) / (1 + np.exp(x / scale))
        moved = np.where(np.isfinite(lower), lower + inwards, upper - inwards)
    x = points.get("starts", points.get("prior", x))[[0, -1]]
    return np.where((x > lower) & (x < upper), x, moved)


def _draws(prior: Any, size: int, seed: int) -> Any:
    """Draws of a distribution of SciPy, NumPyro or PyTorch; one of single numbers is that of every coordinate, and those of a list
    follow each other. An array stays."""
    if isinstance(prior, (list, tuple)) and prior and all(hasattr(p, "rvs") or hasattr(p, "sample") for p in prior):
        return np.column_stack([_draws(p, 1, seed + i) for i, p in enumerate(prior)])
    if hasattr(prior, "rvs"):
        # For a univariate distribution, which has .dist, the size includes the shape of its parameters.
        batch = np.shape(prior.rvs(random_state=seed)) if hasattr(prior, "dist") else ()

        def draw(n: int) -> Any:
            return prior.rvs(size=(n, *batch) if batch else n, random_state=seed)

    elif type(prior).__module__.startswith("scipy") and hasattr(prior, "sample"):

        def draw(n: int) -> Any:
            return prior.sample((n,), rng=np.random.default_rng(seed))

    elif type(prior).__module__.startswith("numpyro"):
        import jax

        def draw(n: int) -> Any:
            return prior.sample(jax.random.key(seed), (n,))

    elif hasattr(prior, "rsample"):
        import torch

        def draw(n: int) -> Any:
            with torch.random.fork_rng():
                torch.manual_seed(seed)
                return prior.sample((n,))

    else:
        return prior
    draws = np.asarray(draw(_PRIOR_DRAWS))
    return np.asarray(draw(_PRIOR_DRAWS * size)).reshape(-1, size) if draws.ndim == 1 else draws


def _rows(name: str, points: Any, shape: tuple[int, ...]) -> np.ndarray:
    """One state or several as rows of float64."""
    rows, size = np.asarray(points.detach() if hasattr(points, "detach") else points, "float64"), int(np.prod(shape))
    if rows.size == 0 or not (rows.shape in (shape, (size,)) or rows.shape[1:] in (shape, (size,)) or size == 1 and rows.ndim < 2):
        raise ValueError(f"{name}: an array of {rows.shape}, want states of {shape}, one below the other")
    return rows.reshape(-1, size)
