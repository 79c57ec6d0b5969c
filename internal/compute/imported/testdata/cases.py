"""Writes the operation cases of the installed onnx package to standard output, for TestOperationsOfONNX.

Each case is a list of byte strings, each after its length in 4 bytes, little-endian: the name, the model, the relative and the absolute
tolerance as text, the number of inputs, the inputs as TensorProto, and the outputs in the same way. With an argument, only cases whose
names contain it are written.
"""
import struct
import sys
import warnings
from collections.abc import Sequence
from typing import Any

import numpy as np
from onnx import TensorProto, numpy_helper
from onnx.backend.test.case.node import collect_testcases

warnings.filterwarnings("ignore")


def tensor(value: Any) -> bytes | None:
    """A value as the bytes of a TensorProto; None for a sequence or nothing."""
    if value is None or isinstance(value, (list, dict)):
        return None
    return (value if isinstance(value, TensorProto) else numpy_helper.from_array(np.asarray(value))).SerializeToString()


def write(parts: Sequence[bytes]) -> None:
    for part in (str(len(parts)).encode(), *parts):
        sys.stdout.buffer.write(struct.pack("<I", len(part)) + part)


for case in collect_testcases(None):
    if case.model is None or len(sys.argv) > 1 and sys.argv[1] not in case.name:
        continue
    for given, wanted in case.data_sets or ():
        values = [tensor(v) for v in (*given, *wanted)]
        if None not in values:
            write([case.name.encode(), case.model.SerializeToString(), str(case.rtol).encode(), str(case.atol).encode(), str(len(given)).encode(), *values])
