"""Runs the program's commands against a cluster. A token is only ever passed in the environment."""

from __future__ import annotations

import dataclasses
import os
import re
from collections.abc import Callable, Sequence
from typing import Any

from . import _program

_Path = str | os.PathLike[str]


@dataclasses.dataclass(frozen=True)
class Connection:
    """Where the coordinators are, and how a client authenticates. What is not given is left to the program's variables and contexts."""

    flags: tuple[str, ...]
    token: str | None = dataclasses.field(repr=False)

    @classmethod
    def to(
        cls, server: str | Sequence[str] | None, cluster: str | None, token: str | None, token_file: _Path | None, ca: _Path | None
    ) -> Connection:
        """Checks the arguments of `submit`. The errors quote no value, since a token may have been given in the place of any."""
        if server is not None and cluster is not None:
            raise ValueError("server, cluster: both name a cluster, want one of them")
        if token is not None and token_file is not None:
            raise ValueError("token, token_file: both are given, want one of them")
        if token is not None and not (isinstance(token, str) and re.fullmatch(r"\s*[!-~]+\s*", token)):
            raise ValueError("token: want one word of ASCII, as `kelvin token create` prints it")
        flags = [] if cluster is None else [f"--context={cluster}"]
        if server is not None:
            urls = server if isinstance(server, str) else ",".join(server)
            if not urls or re.search(r"[@?#]", urls):
                raise ValueError("server: want URLs such as https://a.lab:8443, without credentials or a query; give a token as token=")
            flags.append(f"--server={urls}")
        for keyword, path in (("token_file", token_file), ("ca", ca)):
            if path is None:
                continue
            if not os.path.isfile(path):
                raise FileNotFoundError(f"{keyword}: no such file, want the path of one; give a token itself as token=")
            flags.append(f"--{keyword.replace('_', '-')}={os.path.abspath(path)}")
        return cls(tuple(flags), token and token.strip())

    def run(self, *args: object, events: Callable[[_program.Event], None] | None = None) -> str:
        """`_program.run` for a command that talks to the coordinators."""
        return _program.run(*args, *self.flags, events=events, variables={"KELVIN_TOKEN": self.token} if self.token else None)

    def __getstate__(self) -> dict[str, Any]:
        """A pickle has no token: the process that loads it takes KELVIN_TOKEN, or that of the context."""
        return {"flags": self.flags, "token": None}
