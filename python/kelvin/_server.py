"""Answers the program's requests for energies and gradients. internal/sampling describes the protocol."""

from __future__ import annotations

import contextlib
import functools
import hmac
import secrets
import socket
import struct
import threading
from collections.abc import Callable, Iterator

import numpy as np

# From x [n, dim] and whether gradients are wanted, to energies [n] and gradients [n, dim] or [n, 0].
Evaluate = Callable[[np.ndarray, bool], tuple[np.ndarray, np.ndarray]]
Task = Callable[[], None]

_NUMBER = np.dtype("<f8")
_HEADER = struct.Struct("<II")  # the rows, and whether they need no gradients
_POLL_SECONDS = 0.2
_TOKEN_SECONDS = 60


@contextlib.contextmanager
def serving(evaluate: Evaluate, dim: int, submit: Callable[[Task], None]) -> Iterator[dict[str, str]]:
    """Listens on the loopback interface, and yields the environment with which the program connects.

    Requests go to submit as tasks. The thread that called Kelvin runs them: it has the user's contexts, and gets the exceptions. After
    an exception the connection is closed, so that the program saves and ends.
    """
    token = secrets.token_hex(16)
    ended = threading.Event()

    def answer(connection: socket.socket, x: np.ndarray, with_gradient: bool) -> None:
        try:
            energy, gradient = evaluate(x, with_gradient)
        except BaseException:
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)  # forked workers keep a closed socket open
            raise
        with contextlib.suppress(OSError):  # the program has ended, and says why
            connection.sendall(np.concatenate([energy, gradient.ravel()]).astype(_NUMBER).tobytes())

    def read(connection: socket.socket) -> None:
        with connection, connection.makefile("rb") as stream, contextlib.suppress(OSError):
            connection.settimeout(_TOKEN_SECONDS)
            if not hmac.compare_digest(stream.read(len(token)), token.encode()):  # other users of the machine can reach the port
                return
            connection.settimeout(None)
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while len(header := stream.read(_HEADER.size)) == _HEADER.size:
                rows, energies_only = _HEADER.unpack(header)
                size = rows * dim * _NUMBER.itemsize
                request = stream.read(size)
                if len(request) == size:
                    submit(functools.partial(answer, connection, np.frombuffer(request, _NUMBER).reshape(-1, dim), not energies_only))

    def accept() -> None:
        with listener:
            while not ended.is_set():
                with contextlib.suppress(TimeoutError, ConnectionError):
                    threading.Thread(target=read, args=(listener.accept()[0],), daemon=True).start()

    listener = socket.create_server(("127.0.0.1", 0))
    listener.settimeout(_POLL_SECONDS)  # closing a socket does not wake a thread that waits for it
    threading.Thread(target=accept, daemon=True).start()
    try:
        yield {"KELVIN_ENERGY_SERVER": f"{listener.getsockname()[1]}:{token}"}
    finally:
        ended.set()
