"""Keeps the program behind `Chains` on the user's present energy and device: exports the energy, starts the program, and replaces it."""

from __future__ import annotations

import contextlib
import json
import math
import os
import pathlib
import weakref
from collections.abc import Collection
from typing import Any

import numpy as np

from . import _chain_calls, _data, _experiment, _export_errors, _findings, _folders, _live_network, _models, _program
from ._chain_process import ChainProcess
from ._chain_settings import Settings
from ._exporter import base_constants, run_files

_STATE, _BACKUP = "state.safetensors", "backup.safetensors"


class ChainProgram:
    """The part of `Chains` that owns the files and the process. Most attributes are set by `_open`."""

    def __init__(self, settings: Settings):
        self._settings, self._resources = settings, _Resources()
        self._close = weakref.finalize(self, self._resources.close)

    def _open(self, network: Any) -> list[str]:
        """Exports the energy, starts its chains, and returns the program's warnings."""
        given, files = self._settings, self._resources.files
        self._calls = _chain_calls.calls(given.rows, given.contexts, given.read)
        self._contexts = None if given.contexts is None else _chain_calls.as_floats(given.contexts)
        live, sections = _live_network.of(network, self._calls, given.like), dict(given.sections)
        with live.for_export() as model:
            keys = sections.pop("model")
            prepared = _experiment.prepare(
                given.rows, model, keys, None, None, given.read, None, sections, context=self._contexts, name="chains", own_loop=True
            )
            experiment = files.enter_context(prepared)
        assert experiment.own
        self._file, self._inputs = pathlib.Path(experiment.file), experiment.own.inputs
        self._folder = files.enter_context(_folders.Temporary(prefix="kelvin-"))
        self._pinned = [_folders.Pinned(folder) for folder in (os.path.dirname(experiment.file), self._folder)]
        for pinned in self._pinned:
            files.callback(pinned.close)
        self._arguments: list[object] = [experiment.file, "--group", _live_network.rank(), "--replicas", given.replicas or 1]
        self._arguments += ["--params", experiment.params] if experiment.params else []
        self._keys = json.loads(self._file.read_text(encoding="utf-8"))["model"]
        self._clamp = given.clamp
        self._use(live)
        warnings = self._start()
        self._kind = run_files.state_kind(self._folder)
        return warnings

    def _use(self, network: _live_network.Torch | _live_network.Jax) -> None:
        """Follows a network whose export is in the files of the experiment."""
        self._network = network
        network.exported(self._keys)
        if isinstance(network, _live_network.Torch):
            self._resources.viewers.add(network)

    def _start(self, state: str | None = None) -> list[str]:
        """Starts the program in place of one that is running, and returns its warnings. The chains are new, or those in a file."""
        self._resources.end_process()
        kind, index = self._device = self._network.device()
        arguments, variables = [*self._arguments, *(["--state", state] if state else [])], {}
        if kind == "cuda":  # The index counts in CUDA's default order, and the program has another one.
            arguments += ["--card", index]
            variables["CUDA_DEVICE_ORDER"] = os.environ.get("CUDA_DEVICE_ORDER", "FASTEST_FIRST")
        process = self._resources.process = ChainProcess(self._folder, *arguments, variables=variables)
        self._constants = base_constants.energy_constants(self._folder)
        self._network.attach(process.weights)
        self._network.write(None, process)
        if self._contexts is not None:
            process.contexts[...] = np.resize(self._contexts[: process.chains], process.contexts.shape)
        process.ask("start", weights=True, contexts=0 if self._contexts is None else process.chains)
        if state and not process.ask("load", path=state):
            raise ValueError("state: its base does not suit these chains: give them the settings of those that were saved")
        return process.warnings

    def _warn_of_device(self) -> None:
        """Warns if the chains cannot run on the device of the network."""
        kind, backend = self._device[0], self._process.backend
        if kind not in ("cpu", "cuda") and "kind" not in self._settings.sections["backend"]:
            text = f"the chains run on {backend}, since Kelvin has no backend for the network's device {kind}"
            _findings.warn("other_device", f'{text}; to confirm that, pass backend={{"kind": "{backend}"}}')

    @property
    def _process(self) -> ChainProcess:
        """The program, when it is ready for a request."""
        process = self._resources.process
        if process is None:
            raise ValueError("chains: they are closed: make new Chains, and continue with load_state_dict")
        process.wait()
        return process

    def _restored_folder(self) -> str:
        """The folder for passing files, after restoring what a cleaner of temporary files has removed during a long training."""
        self._process.wait()  # closed chains have no files
        for pinned in self._pinned:
            pinned.restore()
        return self._folder

    def _save(self, name: str = _STATE) -> str:
        """Writes the state of the chains to a file, and returns its path."""
        path = os.path.join(self._restored_folder(), name)
        self._process.ask("save", path=path)
        return path

    def _load(self, state: np.ndarray, inputs: list[str], clamp: list[float] | None) -> None:
        """Continues from the bytes of a saved state, whose chains had these constants as inputs, and this clamp from their rows."""
        if inputs != self._network.inputs:
            self._restart(inputs)
        path, before = os.path.join(self._restored_folder(), _STATE), self._clamp
        clamp = clamp if before and clamp else before
        state.tofile(path)
        if clamp == before and self._process.ask("load", path=path):
            return
        backup = None
        with contextlib.suppress(_program.KelvinError):  # Chains that have diverged cannot be saved, and have nothing to lose.
            backup = self._save(_BACKUP)
        try:
            self._set_clamp(clamp)
            self._start(path)
        except Exception:
            self._set_clamp(before)
            self._start(backup)
            raise

    def _set_clamp(self, clamp: list[float] | None) -> None:
        if clamp != self._clamp:
            experiment = json.loads(self._file.read_text(encoding="utf-8"))
            self._clamp = experiment["sampler"]["clamp"] = clamp
            self._file.write_text(json.dumps(experiment), encoding="utf-8")

    def _restart(self, inputs: Collection[str]) -> None:
        """Continues in a program for which these constants of the network are inputs."""
        path = self._save()
        self._network.rewrite(inputs)
        self._start(path)
        if fixed := [name for name in inputs if name not in self._process.weights]:
            self._close()
            raise ValueError(
                f"network: {fixed[0]} has changed, and its export has it as a constant: register it as a buffer, and do not freeze it"
            )

    def _follow_device(self) -> None:
        """Continues on the device of the network if that has moved, as it does when Lightning begins a training."""
        if self._network.device() != self._device:
            said = self._process.warnings
            for text in self._start(self._save()):
                if text not in said:
                    _program.warn(text)
            self._warn_of_device()

    def _export_again(self) -> None:
        """Continues with a new export of the energy. After an error the chains have the earlier one."""
        path, earlier, process = self._save(), self._network, self._process
        files = {key: pathlib.Path(self._keys[key]) for key in ("path", "params") if key in self._keys}
        kept = {key: file.read_bytes() for key, file in files.items()}
        live = _live_network.of(earlier.last_given(), self._calls, self._settings.like)
        with _folders.Temporary(prefix="kelvin-") as folder:
            with live.for_export() as model, _export_errors.explained():
                keys = _models.export(model, self._inputs.states, folder, dtype=self._inputs.dtype, contexts=self._contexts)
            try:
                for key, file in files.items():
                    file.write_bytes(pathlib.Path(keys[key]).read_bytes())  # in place, since they are pinned
                self._use(live)
                self._start(path)
            except Exception:
                for key, file in files.items():
                    file.write_bytes(kept[key])
                self._network = earlier
                if self._resources.process is not process:
                    self._start(path)
                raise

    def _with_weights(self, params: Any, required: bool = False) -> ChainProcess:
        """The program, with the present weights in its memory."""
        process = self._process
        if changed := self._network.write(params, process, required):
            self._restart([*self._network.inputs, *changed])
            return self._process
        return process

    def _put_states(self, name: str, states: Any) -> int:
        """Writes states into the shared memory, and returns the number of their chains."""
        process, shape, x = self._process, self._inputs.states.shape[1:], numbers(states)
        if x.shape[1:] == shape:
            x = np.broadcast_to(x, (process.rungs, *x.shape))
        if x.ndim < 2 or x.shape[2:] != shape or x.shape[0] != process.rungs or not 0 < x.shape[1] <= process.chains:
            raise ValueError(
                f"{name}: of shape {list(numbers(states).shape)}, want {[process.chains, *shape]} or "
                f'{[process.rungs, process.chains, *shape]}; tempering={{"chains": ...}} sets their number'
            )
        n = int(x.shape[1])
        if self._inputs.encoding == "indices":
            values = np.arange(process.dim // math.prod(shape))
            if not np.isin(x, values).all():
                raise ValueError(f"{name}: it has {x[~np.isin(x, values)][0]}, want whole numbers from 0 to {values[-1]}")
            x = x[..., None] == values
        process.states[: x.size].reshape(x.shape)[...] = x
        return n

    def _get_states(self, process: ChainProcess, n: int) -> np.ndarray:
        """A copy of the first n states in the shared memory, as the network takes them."""
        shape = self._inputs.states.shape[1:]
        x = process.states[: n * process.dim]
        return np.asarray(x.reshape(n, *shape, -1).argmax(-1)) if self._inputs.encoding == "indices" else x.reshape(n, *shape).copy()


class _Resources:
    """What must end with some Chains. It does not refer to them, so that they can be collected."""

    def __init__(self) -> None:
        self.process: ChainProcess | None = None
        self.files = contextlib.ExitStack()
        self.viewers: weakref.WeakSet[_live_network.Torch] = weakref.WeakSet()  # of its memory; a module may hold its Chains
        self._owner = os.getpid()

    def end_process(self) -> None:
        process, self.process = self.process, None
        for viewer in self.viewers:
            viewer.detach()
        if process:
            process.close()

    def close(self) -> None:
        if os.getpid() == self._owner:
            self.end_process()
            self.files.close()


def numbers(x: Any) -> np.ndarray:
    """NumPy's array of states or contexts, also of those in bfloat16, which it lacks."""
    return _data.array(x.float() if hasattr(x, "detach") and x.is_floating_point() else x)
