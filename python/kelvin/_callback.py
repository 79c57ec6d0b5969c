"""Passes the metrics of a training to the user's callback, and its decision back to the program, which waits for it."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator
from typing import Any

from . import _program

Callback = Callable[[dict[str, Any]], Any]


def check(callback: Any) -> None:
    """Refuses an argument that is neither a callback nor None."""
    if callback is not None and not callable(callback):
        raise TypeError(f"callback: a {type(callback).__name__}, want a function that takes a dict of metrics")


def stops(callback: Callback, metrics: dict[str, Any]) -> bool:
    """Calls a callback, and reports whether it asks to end the training."""
    try:
        return _is_true(callback(metrics))
    except StopIteration:  # as in SciPy's optimizers
        return True


@contextlib.contextmanager
def answering(callback: Callback | None) -> Iterator[Callable[[_program.Event], str | None] | None]:
    """Yields the argument `answer` of `_program.run` for `train --callback`. An exception of the callback interrupts the training, and is
    raised when the program has saved the run."""
    if callback is None:
        yield None
        return
    raised: list[Exception] = []

    def answer(event: _program.Event) -> str | None:
        if event.get("event") != "metrics" or raised:
            return None
        try:
            return "stop" if stops(callback, {key: value for key, value in event.items() if key not in ("event", "run")}) else "continue"
        except Exception as error:
            raised.append(error)
            return "interrupt"

    try:
        yield answer
    except _program.KelvinError:
        if not raised:
            raise
    if raised:
        raise raised[0]


def _is_true(result: Any) -> bool:
    """Only a boolean stops a run: a callback that merely logs may return what its logger does, such as a count of bytes."""
    return (result.item() if getattr(result, "shape", None) == () else result) is True
