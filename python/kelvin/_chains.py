"""Tempered chains as the source of negatives in the user's own training loop."""

from __future__ import annotations

import contextlib
import json
import math
import operator
import os
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np

from . import _chain_check, _chain_settings, _chain_variables, _checks, _comparison, _data, _experiment, _findings, _live_network, _program
from ._chain_calls import first_line
from ._chain_check import Batch
from ._chain_process import ChainProcess
from ._chain_program import ChainProgram, numbers
from ._energy_recipe import Recipe
from ._progress import Progress
from ._run import Run, curves

_MAX_CLASS = 2**24  # the program has contexts in float32
_QUIET_EXPORTS = 3  # the first, and those for two changes
_KEEP_IN_ARRAYS = "keep what changes in a tensor or an array, and change it in place or pass it as params"


class _Comparison(NamedTuple):
    """The outcome of evaluating the user's function. The differences are in nats, and 0 if they are within the tolerance."""

    negatives: Batch
    energies: np.ndarray  # of these, [chains]
    others: np.ndarray  # of the other states that were asked for
    of_export: float  # the difference from the chains' energies
    of_mode: float  # that between the user's mode and eval mode


class Chains(ChainProgram):
    """Persistent chains on a ladder of temperatures, which follow an energy while your own loop trains it.

        chains = kelvin.Chains(net, rows)
        for batch in loader:
            negatives = chains.step()
            loss = net(batch).mean() - net(negatives).mean()

    network: what gives one energy for each row: a function or a module of PyTorch or JAX, such as lambda x: -f(x) / temperature, or
        (f, params) of JAX. The chains follow the modules and arrays that it uses, also frozen ones, and call it as in eval mode. Under
        DistributedDataParallel each rank gets other chains; give all of them the same data, so that their bases agree.
    data: rows [n, ...] as the network gets them, or a Dataset or a DataLoader of PyTorch. They set the base and the scales of the steps,
        and are the training rows of `to_run`. For a latent prior they are draws of its base.
    base: by default the chains sample p(x) ∝ exp(-network(x)). With "flat", the default of a ladder, a wall beyond the rows keeps real states
        from escaping, unless the sampler has bounds or is Langevin's on one rung; "none", the default of one rung and of the path power,
        never has one. With "gaussian", or "sites" for bits and categories, they sample exp(-network(x)) q(x) for a fixed q around the
        rows, which drops out of such a loss; the model is then `energy`, and not the network alone.
    short_run: True gives the short Langevin chains from a replay buffer with which energies of images are usually trained, in place of the
        ladder. Their negatives are no samples of the model, and your loss should penalise squared energies, as the recipe's does with the
        weight 0.1. The keys of `sampler` and `buffer` change it.
    context: a context for each row of the data, for network(x, context). Whole numbers reach it as such if it needs them. Every chain
        then has a context of its own: at first those of the first rows, and then what `step` gets.
    read: keys of the section `data`. {"states": "binary"} is for bits of 0 and 1, and {"states": "categorical"} for whole numbers.
    replicas: the number of processes that share the chains. The negatives are the same for every number, and differ from those without one.
    sections: `tempering`, `sampler`, `buffer`, `model` and `backend` with the keys of their reference, and `seed`. A step returns
        tempering={"chains": 128} negatives. tempering={"rungs": 1} gives plain chains. The default of backend.precision is float32.
        accept takes the reason of a KelvinError about a wrong result, or a list of them, and turns it into a warning.

    A separate program computes the chains, on the network's GPU or on that of the rank. It ends with `close`, at the end of a with
    statement, when this object is collected, or with Python. After a KeyboardInterrupt the chains can go on. One thread may use them at a
    time. A copy or a pickle has the energy, the rows and the state, and starts its own program at its first use.
    """

    def __init__(
        self,
        network: Any,
        data: Any,
        *,
        base: str | None = None,
        short_run: bool = False,
        context: Any = None,
        read: Mapping[str, Any] | None = None,
        replicas: int | None = None,
        **sections: Any,
    ):
        super().__init__(_chain_settings.of(data, context, base, short_run, read or {}, sections, replicas))
        self._dormant: dict[str, Any] | None = None  # the energy and the state of a copy that has not been used yet
        try:
            for text in self._open(network):
                _program.warn(text)
            self._warn_of_device()
            self._check_choices(sections)
        except BaseException:
            self.close()
            raise

    def _open(self, network: Any) -> list[str]:
        warnings = super()._open(network)
        contexts = self._contexts
        self._rows = Batch(self._inputs.states, None if contexts is None else contexts.reshape(len(contexts), -1))
        self._classes = (0, 0) if contexts is None else (contexts.min(), contexts.max())  # the range that the energy is known to take
        self._schedule, self._said = _chain_check.Schedule(), set[str]()
        self._sign = _chain_check.Sign(self._rows, may_be_posterior=contexts is not None and self._network.form.dtype is None)
        self._escape = _chain_check.Escape(self._rows) if self._kind == "real" else None
        self._wall = _chain_check.Wall(self._rows)
        self._exports = 1
        self._schedule.watch(self._network.variables())
        return warnings

    def _check_choices(self, sections: Mapping[str, Any]) -> None:
        """Refuses defaults and modes with which the negatives would not be those of the user's model."""
        has_default_ladder = "rungs" not in sections.get("tempering", {}) and self._process.rungs > 1
        if self._kind == "real" and has_default_ladder and _chain_settings.are_images(self._settings.rows):
            raise ValueError(
                "data: they seem to be images, on which this ladder rarely mixes and gives noise: pass short_run=True for the usual short "
                'Langevin chains, or use kelvin.train, whose ladder has noise levels; tempering={"rungs": 6} keeps this one'
            )
        if isinstance(self._network, _live_network.Jax) and self._network.uses_batch_statistics:
            _findings.refuse(
                "wrong_energy",
                "network: its batch norm is in training mode, and the chains use the running statistics, since an energy must depend on "
                "its state alone: use layer or group norm, or put it in eval mode",
                sections,
            )

    @property
    def _process(self) -> ChainProcess:
        self._wake()
        return super()._process

    def _wake(self) -> None:
        """Starts the program of a copy."""
        if (dormant := self._dormant) is None:
            return
        if dormant["network"] is None:
            raise ValueError(
                "chains: their energy was a lambda or a local function, which pickle cannot save: make new Chains, and give their "
                "load_state_dict the state_dict() of these"
            )
        self._dormant = None
        try:
            self._open(dormant["network"])
            if dormant["state"] is None:
                self.close()
            else:
                self.load_state_dict(dormant["state"])
        except BaseException:
            self._resources.close()
            self._dormant = dormant
            raise

    def step(self, params: Any = None, *, starts: Any = None, context: Any = None) -> Any:
        """Moves the chains under the present weights, adapts the ladder and the step sizes, and returns the negatives [chains, ...].

        They are an array of the network's library on its device, without a gradient, in the form that the network takes. While a dense
        network learns rows with outliers on the flat base, up to one in 128 is a spurious minimum instead of a chain's state.

        params: the present params of (f, params), or the present module of Equinox. Modules of PyTorch and Flax NNX need none.
        starts: states [n, ...] from which the chains start on all rungs, or [rungs, n, ...] as `states` returns them.
        context: a new context for each chain, [n, ...], which it keeps until it gets another.

        If n is smaller than the number of chains, as in the last batch of an epoch, the first n chains get them and are returned.
        New starts and contexts break the equilibrium until the ladder has renewed the states, see `diagnose`.

        Every 50 steps, and more often at first, it checks the chains against your function. If that has changed, as by a new temperature,
        it is exported again. It raises KelvinError with the reason "wrong_energy" if the function cannot be followed or computes something
        else in training mode, and with "wrong_sign" if your updates raise the energy of the rows. There is a KelvinWarning if the chains
        escape. The check changes neither buffers nor random streams.

        It raises KelvinError with the code "diverged" for weights that are not finite, and ValueError if their shapes have changed. The
        chains are then as they were.
        """
        process = self._with_weights(params, required=True)
        is_due = self._schedule.is_due()
        if is_due or self._schedule.step == 0:
            self._follow_device()
            if is_due:
                self._check()
            process = self._process
        started = 0 if starts is None else self._put_states("starts", starts)
        contexts = 0 if context is None else self._put_contexts(context)
        if started and contexts and started != contexts:
            raise ValueError(f"starts: {started} for {contexts} contexts, want one for each")
        process.step(started, contexts)
        self._schedule.step += 1
        negatives = self._get_states(process, started or contexts or process.chains)
        if len(negatives) == process.chains:
            self._wall.add(negatives, self._constants.get("flat"))
        return self._network.array(negatives)

    def sample(
        self,
        x: Any = None,
        dim: Any = None,
        n_steps: int | None = None,
        n_samples: int = 1,
        *,
        model_kwargs: Mapping[str, Any] | None = None,
        generator: Any = None,
    ) -> Any:
        """The method by which the losses of TorchEBM ask their sampler for negatives. It makes as many steps as give one for each row of
        x, or else n_samples. Chains on one rung and without a replay buffer start at x; the others persist.

        model_kwargs: at most one item, which has the contexts.
        dim, n_steps, generator: for TorchEBM's own samplers. The chains have the shape of their rows, sampler.steps, and their seed.
        """
        process, contexts = self._process, list((model_kwargs or {}).values())
        if len(contexts) > 1:
            raise TypeError(f"model_kwargs: it has {', '.join(model_kwargs or ())}, want at most one item: join them into one context")
        n, size = operator.index(n_samples) if x is None else len(x), process.chains
        if n < 1:
            raise ValueError(f"x, n_samples: they ask for {n} negatives, want at least 1")
        starts = x if process.rungs == 1 and not self._settings.has_buffer else None
        parts = []
        for first in range(0, n, size):
            rows = slice(first, first + size)
            parts.append(self.step(starts=None if starts is None else starts[rows], context=contexts[0][rows] if contexts else None))
        return self._network.xp.concatenate(parts)[:n]

    def register_scheduler(self, name: str, scheduler: Any) -> None:
        """The method by which TorchEBM's Energy Matching sets the temperature of its sampler. The chains keep theirs, so it raises
        KelvinError unless they accept "fixed_temperature"."""
        self._wake()
        if "scheduler" not in self._said:
            _findings.refuse(
                "fixed_temperature",
                f"the loss schedules the {name} of its sampler, and the chains do not follow that: they sample exp(-energy), so give them "
                "lambda x: model(x) / epsilon_max, or use kelvin.train with the loss energy_matching",
                self._settings.sections,
            )
            self._said.add("scheduler")

    def states(self) -> Any:
        """A copy of the states on all rungs, [rungs, chains, ...], from the hottest rung on. The last rung has the last negatives."""
        process = self._process
        process.ask("states")
        states = self._get_states(process, process.rungs * process.chains)
        return self._network.array(states.reshape(process.rungs, process.chains, *states.shape[1:]))

    def set_states(self, states: Any) -> None:
        """Replaces the states, for example by augmented ones: [rungs, chains, ...], or [chains, ...] for all rungs.

        With a replay buffer, these go back into it at the next step, whereas starts replace the states that come out of it.
        """
        self._process.ask("set_states", states=self._put_states("states", states))

    def _put_contexts(self, context: Any) -> int:
        """Writes contexts into the shared memory, and returns their number."""
        process, x = self._process, numbers(context)
        if self._settings.contexts is None:
            raise TypeError(
                "context: the chains were made without one: give Chains(network, data, context=...) one for each row of the data"
            )
        shape = self._settings.contexts.shape[1:]
        if x.ndim < 1 or (x.shape[1:] or (1,)) != (shape or (1,)) or not 0 < len(x) <= process.chains:
            raise ValueError(
                f'context: of shape {list(x.shape)}, want {[process.chains, *shape]}; tempering={{"chains": ...}} sets their number'
            )
        if self._network.form.dtype == "int64":
            self._check_classes(x.reshape(len(x), -1))
        process.contexts[: len(x)] = x.reshape(len(x), -1)
        return len(x)

    def _check_classes(self, contexts: np.ndarray) -> None:
        """Raises an error unless the energy takes these whole numbers. The program would give one beyond an embedding its last row."""
        if (wrong := (contexts != np.round(contexts)) | (np.abs(contexts) > _MAX_CLASS)).any():
            raise ValueError(f"context: it has {contexts[wrong][0]}, want whole numbers of at most {_MAX_CLASS}")
        low, high = min(contexts.min(), self._classes[0]), max(contexts.max(), self._classes[1])
        if (low, high) == self._classes:
            return
        states = np.resize(self._rows.states[: len(contexts)], (len(contexts), *self._rows.states.shape[1:]))
        try:
            with self._network.evaluating() as evaluate:
                evaluate(lambda: self.energy(states, contexts))
        except Exception as error:
            raise ValueError(f"context: it has numbers from {low:g} to {high:g}, which the energy refuses: {first_line(error)}") from error
        self._classes = low, high

    def energy(self, x: Any, context: Any = None, *, params: Any = None) -> Any:
        """The energy with its base, [n], in the network's library and with gradients. exp(-energy) / Z is the model's density.

        context: one for each row, if the chains have contexts. params: as for `step`; by default those of the last step.
        It also works after `close`.
        """
        self._wake()
        live, shape = self._network, None if self._contexts is None else self._contexts.shape[1:]
        constants = {name: live.floats(values) for name, values in self._constants.items()}
        recipe = Recipe(self._inputs.dim, self._kind, None, None, False, shape)
        if shape is not None:
            return recipe.conditional_energy(
                live.xp, constants, live.function(params), live.floats(x), None if context is None else live.contexts(context)
            )
        if context is not None:
            raise TypeError("context: the chains were made without one: leave it out")
        x = live.floats(x)
        if self._inputs.encoding == "flat" and math.prod(x.shape[1:]) == self._inputs.dim:
            x = x.reshape(len(x), *self._settings.rows.shape[1:], -1)
        return recipe.energy(live.xp, constants, live.function(params), x, None, lambda sites, values: self._inputs.encoding)

    @property
    def metrics(self) -> dict[str, np.ndarray]:
        """Curves over the steps as in `Run.metrics`, such as "swap_accept" [records, rungs - 1], "restarts", "explorer_accept", "beta" and
        "step_size". There is a record every 10 steps; early ones are thinned in a long training."""
        return curves(self._process.ask("metrics"))

    def diagnose(self, params: Any = None, *, scans: int | None = None) -> dict[str, Any]:
        """Whether the negatives are samples of the present model: a dict with "verdict" in words, "status" and a list of "warnings".

        The status is one of `Samples.status`, or "not_in_equilibrium" if negatives still depend on starts, states or contexts that you have
        changed. Unless that or a single rung decides, a copy of the ladder is measured for at least so many scans, 500 by default, which
        leaves the chains as they are. Unless it mixes without a warning, there is a KelvinWarning.
        """
        found = dict(self._with_weights(params).ask("diagnose", weights=True, scans=_scans(scans)))
        comparison = self._compare()
        if disagreement := _disagreement(comparison):
            found.update(status="wrong_energy", verdict=disagreement)
        self._wall.add(comparison.negatives.states, self._constants.get("flat"))
        if at_wall := self._wall.describe_last_steps():
            found["warnings"].append(at_wall)
        if _checks.fails(found):
            _findings.warn(
                "not_mixed", "; also: ".join([f"the negatives may not be samples of the model: {found['verdict']}", *found["warnings"]])
            )
        else:
            _checks.of_mixed(found, "the negatives")
        return found

    def _check(self) -> None:
        """Follows the energy, and says what is wrong with the negatives of the last step."""
        if "unchecked" in self._said:
            self._schedule.checked(in_doubt=False)
            return
        try:
            comparison = self._followed(self._sign.batches())
        except (_program.KelvinError, Warning):
            raise
        except Exception as error:
            self._said.add("unchecked")
            _findings.warn("not_compared", f"the chains are no longer checked against your function, whose call fails: {first_line(error)}")
            return
        step, sections = f"step {self._schedule.step}", self._settings.sections
        if comparison.of_mode and "mode" not in self._said:
            _findings.refuse("wrong_energy", f"{step}: Kelvin {_disagreement(comparison._replace(of_export=0))}", sections)
            self._said.add("mode")
        if (sign := self._sign.observe(comparison.negatives, comparison.energies, comparison.others)) and "sign" not in self._said:
            _findings.refuse("wrong_sign", f"{step}: {sign}", sections)
            self._said.add("sign")
        escape = ""
        if self._escape:
            wall = self._constants.get("flat")
            self._wall.add(comparison.negatives.states, wall)  # A step that returns only some chains adds nothing.
            escape = self._wall.observe(self._schedule.step) or self._escape.observe(comparison.negatives.states, wall)
        self._schedule.checked(in_doubt=self._sign.in_doubt and "sign" not in self._said)
        if escape and "escape" not in self._said:
            self._said.add("escape")
            _findings.warn("chains_astray", f"{step}: {escape}")

    def _compare(self, others: Sequence[Batch] = ()) -> _Comparison:
        """Evaluates the user's function at the negatives and at other states. The present weights must be in the shared memory."""
        process = self._process
        found = np.array(process.ask("energies", weights=True), float)
        negatives = Batch(self._get_states(process, process.chains), None if self._contexts is None else process.contexts.copy())
        rounding, of_mode = self._network.rounding(), 0.0
        with self._network.evaluating() as evaluate:

            def at(batch: Batch, as_set: bool = False) -> Any:
                return evaluate(lambda: self.energy(batch.states, batch.contexts), as_set)

            own, of_others = np.split(at(_chain_check.joined([negatives, *others])), [len(negatives)])
            if (as_set := at(negatives, True)) is not None and _chain_check.difference(as_set, own, rounding):
                noise = float(np.abs(as_set - at(negatives, True)).max())  # It may be random, as with F.dropout.
                of_mode = _chain_check.difference(as_set, own, rounding, noise)
        return _Comparison(negatives, own, of_others, _chain_check.difference(found, own, rounding), of_mode)

    def _followed(self, others: Sequence[Batch] = ()) -> _Comparison:
        """`_compare`, after a new export if the function has changed."""
        comparison = self._compare(others)
        if not comparison.of_export or "stale" in self._said:
            return comparison
        try:
            self._export_again()
        except Exception as error:
            cause = f"a new export fails: {first_line(error)}"
        else:
            self._exports += 1
            self._schedule.watch(self._network.variables())
            self._sign.forget()
            comparison, cause = self._compare(self._sign.batches() if others else ()), "a new export does not cure that"
        step = f"step {self._schedule.step}"
        if comparison.of_export:
            _findings.refuse("wrong_energy", f"{step}: Kelvin {_disagreement(comparison)}; {cause}", self._settings.sections)
            self._said.add("stale")
        elif self._exports > _QUIET_EXPORTS and "exports" not in self._said:
            self._said.add("exports")
            _findings.warn(
                "late_export",
                f"{step}: the energy keeps changing in other things than its weights, which the chains follow up to "
                f"{_chain_check.INTERVAL} steps late, and each time by a slow export: {_KEEP_IN_ARRAYS}",
            )
        return comparison

    def log_z(self, params: Any = None, *, scans: int | None = None) -> tuple[Any, Any]:
        """Measures log ∫ exp(-energy) of the present model, and returns it with its standard error, in nats. With contexts both are arrays
        [chains], for the present context of each chain. The arguments are those of `diagnose`.

        If it is not reliable, or if the wall of a flat base lowers it, there is a KelvinWarning.
        """
        self._with_weights(params)
        if "unchecked" not in self._said:
            self._followed()
        found = self._process.ask("log_z", weights=True, scans=_scans(scans))
        value, error = np.array([one["numbers"] for one in found], float).T
        if doubts := [one["doubt"] for one in found if one["doubt"]]:
            share = "" if self._contexts is None else f" for {len(doubts)} of {len(found)} contexts"
            _findings.warn("log_z", f"log Z is not reliable{share}: {doubts[0]}")
        if at_wall := self._wall.describe(np.array([one["beyond_wall"] for one in found]), max(one["samples"] for one in found)):
            _findings.warn("log_z", f"log Z includes the wall: {at_wall}")
        return (float(value[0]), float(error[0])) if self._contexts is None else (value, error)

    def state_dict(self) -> dict[str, Any]:
        """The state of the chains with their base and reference, and without the weights, for a checkpoint such as torch.save."""
        if self._dormant and self._dormant["state"]:
            return dict(self._dormant["state"])
        state = np.fromfile(self._save(), "uint8")
        return {
            "state": self._network.stored(state),
            "inputs": list(self._network.inputs),
            **({"clamp": self._clamp} if self._clamp else {}),
        }

    def load_state_dict(self, state: Mapping[str, Any]) -> None:
        """Continues from a `state_dict` of chains with the same settings. Their base and reference replace those that were fitted to the
        rows. With the same weights, the negatives have the same bits as if these had gone on. If it raises an error, the chains are as
        they were."""
        self._process.wait()
        if not isinstance(state, Mapping) or "state" not in state:
            raise TypeError(f"state: a {type(state).__name__} without the key 'state', want the result of state_dict()")
        clamp = [*map(float, state["clamp"])] if "clamp" in state else None
        self._load(_data.array(state["state"]).astype("uint8"), sorted(state.get("inputs", ())), clamp)
        self._sign.forget()
        self._wall.forget()

    def to_run(
        self,
        out: str | os.PathLike[str] | None = None,
        *,
        params: Any = None,
        test: Any = None,
        test_context: Any = None,
        evaluate: Mapping[str, Any] | None = None,
        progress: bool = True,
    ) -> Run:
        """Writes the present model as an ordinary Run, with its evaluation and its report. The chains can go on afterwards.

        out: a new or empty folder; by default a new one in runs/. params: as for `diagnose`.
        test, test_context: rows on which your loop has not trained, and their contexts. Without them the evaluation has no likelihood.
        evaluate: keys of the section `evaluate`.

        The warnings are those of `kelvin.train`.
        """
        folder = os.fspath(out) if out is not None else _experiment.new_folder("runs", "model")
        _experiment.check_free(folder)
        keys = {"name": os.path.basename(os.path.abspath(folder)), **{f"evaluate.{key}": value for key, value in (evaluate or {}).items()}}
        temporary = self._restored_folder()
        if test is not None or test_context is not None:
            keys["data.test_path"] = _chain_settings.write_test(test, test_context, self._contexts is not None, temporary)
        sets = [f"{key}={json.dumps(value, default=_experiment.plain)}" for key, value in keys.items()]
        self._with_weights(params)
        if disagreement := _disagreement(self._followed()):
            _findings.refuse("wrong_energy", f"Kelvin {disagreement}", self._settings.sections)
        with contextlib.ExitStack() as stack:
            if inputs := self._network.inputs:  # a run would take them for trained weights
                self._restart([])
                stack.callback(self._restart, inputs)
            self._process.ask("run", path=os.path.abspath(folder), set=sets)
        flags = ["--out", folder, "--resume", "--keep-data", "--replicas", self._settings.replicas or 1]
        with Progress(folder, show=progress) as shown:
            _program.run(
                "train",
                os.path.join(folder, "experiment.yaml"),
                *flags,
                events=shown,
                variables={**self._process.variables, "KELVIN_CALLER": "python:own_loop"},
            )
        _comparison.record(folder, disagreement)
        run = Run(folder)
        _checks.training(run._checked_evaluation("own_loop")[0], ())
        return run

    def close(self) -> None:
        """Ends the program and its replicas. Closing again does nothing."""
        if self._dormant:
            self._dormant["state"] = None
        else:
            self._close()

    def __enter__(self) -> Chains:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _saved(self) -> dict[str, Any]:
        """The energy, and the state unless the chains are closed."""
        if self._dormant:
            return dict(self._dormant)
        return {"network": self._network.last_given(), "state": self.state_dict() if self._resources.process else None}

    def __getstate__(self) -> dict[str, Any]:
        saved = self._saved()
        return {**saved, "network": None if _chain_variables.is_local(saved["network"]) else saved["network"], "settings": self._settings}

    def __setstate__(self, saved: dict[str, Any]) -> None:
        super().__init__(saved["settings"])
        self._dormant = {"network": saved["network"], "state": saved["state"]}

    def __copy__(self) -> Chains:
        twin = object.__new__(type(self))
        twin.__setstate__({**self._saved(), "settings": self._settings})
        return twin

    def __deepcopy__(self, memo: dict[int, Any]) -> Chains:
        twin = memo[id(self)] = self.__copy__()  # It shares the rows, which never change.
        assert twin._dormant
        twin._dormant["network"] = _chain_variables.copied(twin._dormant["network"], memo)
        return twin

    def __repr__(self) -> str:
        if self._dormant and self._dormant["state"]:
            return "Chains(not started)"
        process = self._resources.process
        return (
            "Chains(closed)" if process is None else f"Chains(chains={process.chains}, rungs={process.rungs}, backend={process.backend!r})"
        )


def _disagreement(comparison: _Comparison) -> str:
    """The verdict if the chains' energies of the negatives are not those of the user's function; else ""."""
    if comparison.of_export:
        return f"{_comparison.VERDICT}: its energies of the negatives differ by up to {comparison.of_export:.3g}; do: {_KEEP_IN_ARRAYS}"
    if comparison.of_mode:
        return (
            f"{_comparison.VERDICT}: the chains sample it in eval mode, and in training mode its energies of the negatives differ by up to "
            f"{comparison.of_mode:.3g}; do: replace batch norm by layer or group norm, compute the same in both modes, or call eval()"
        )
    return ""


def _scans(scans: int | None) -> int:
    if scans is not None and operator.index(scans) < 1:
        raise ValueError(f"scans: {scans}, want at least 1")
    return operator.index(scans or 0)
