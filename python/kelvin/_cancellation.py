"""Ends the calls of a user's function after an interrupt, so that the program, which waits for their results, can save and end."""

from __future__ import annotations

import _thread
import contextlib
import queue
import signal
import sys
import threading
from collections.abc import Callable, Iterator
from typing import Any, TypeVar

_T = TypeVar("_T")

_GRACE_SECONDS = 2.0  # in which a fast function finishes the scan, so that the program also writes the samples so far


class Cancellation:
    """Lets calls go on for a grace period after the first interrupt, and then raises KeyboardInterrupt in them.

    The handler of SIGINT must call `expires` and `interrupt`, within `watching`.
    """

    def __init__(self) -> None:
        self._interrupts = 0
        self._calling = False
        self._overdue = False  # the grace period is over
        self._signalled = False  # the next signal is that of the watcher
        self._wake: queue.SimpleQueue[None] = queue.SimpleQueue()  # a signal handler may write to it, unlike to an Event

    def guarded(self, function: Callable[..., _T]) -> Callable[..., _T]:
        """The function, which can be cancelled. A call during which an interrupt arrives is repeated: Ctrl-C also reaches the processes
        that the function has started, and it may take their failure for a result."""

        def call(*args: Any) -> _T:
            self._calling = True
            try:
                while not self._overdue:
                    before = self._interrupts
                    result = function(*args)
                    if self._interrupts == before:
                        return result
                raise KeyboardInterrupt
            finally:
                self._calling = False

        return call

    def interrupt(self) -> None:
        """Notes an interrupt. The first one starts the grace period."""
        self._interrupts += 1
        self._wake.put(None)

    def expires(self) -> bool:
        """Reports whether a signal is the end of the grace period instead of an interrupt. Within a call, it raises KeyboardInterrupt."""
        if not self._signalled:
            return False
        self._signalled = False
        self._interrupts += 1  # a function with a bare `except` returns a wrong result
        if self._calling:
            raise KeyboardInterrupt
        return True

    @contextlib.contextmanager
    def watching(self) -> Iterator[None]:
        """Within it, a thread signals the main thread at the end of the grace period."""
        ended = threading.Event()
        watcher = threading.Thread(target=self._watch, args=(ended, threading.get_ident()), daemon=True)
        watcher.start()
        try:
            yield
        finally:
            ended.set()
            self._wake.put(None)
            watcher.join()

    def _watch(self, ended: threading.Event, main_thread: int) -> None:
        self._wake.get()
        if ended.wait(_GRACE_SECONDS):
            return
        self._overdue = True
        if not self._calling:
            return
        self._signalled = True
        if sys.platform == "win32":
            _thread.interrupt_main()
        else:  # only a real signal ends a wait for a lock, a pipe or a process
            signal.pthread_kill(main_thread, signal.SIGINT)
