"""Lets a loss term take a share of its batch, as in int(0.25 * len(x))."""

from __future__ import annotations

import contextlib
import os
import sys
from collections.abc import Callable
from typing import Any
from unittest import mock


class _FixedShare(BaseException):
    """int() would make a constant of a size; the argument has the globals of its caller. The exporter would catch an Exception."""


class _LikeInt(type):
    def __instancecheck__(cls, value: Any) -> bool:
        return isinstance(value, int)

    def __call__(cls, *args: Any, **kwargs: Any) -> Any:
        torch = sys.modules["torch"]
        return torch.sym_int(args[0]) if args and isinstance(args[0], torch.SymFloat) else int(*args, **kwargs)


def _with_variable_shares(export: Callable[[], Any]) -> Any:
    """The result of an export. Whenever a module rounds a multiple of a size, it begins again with another int() in that module."""
    import torch

    own = torch.SymFloat.__int__

    def rounded(size: Any) -> Any:
        caller = sys._getframe(1)
        if "int" in caller.f_globals or caller.f_code.co_filename.startswith(os.path.dirname(torch.__file__) + os.sep):
            return own(size)
        raise _FixedShare(caller.f_globals)

    with contextlib.ExitStack() as stack:
        stack.enter_context(mock.patch.object(torch.SymFloat, "__int__", rounded))
        while True:
            try:
                return export()
            except _FixedShare as found:
                found.args[0]["int"] = _LikeInt("int", (int,), {})
                stack.callback(found.args[0].pop, "int")
