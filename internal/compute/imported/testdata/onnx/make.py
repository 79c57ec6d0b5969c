"""Writes small ONNX models for rare cases of operations in which mistakes are easy, and cases.json with their results.

    python make.py      # needs onnx and numpy

The expected values follow ONNX's specification, computed by hand or with NumPy; a case with an error must be refused.
"""
import json
from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
from onnx import NodeProto, TensorProto as T, helper, numpy_helper

INF = float("inf")
cases: list[dict[str, Any]] = []


def case(name: str, x: Any, nodes: Sequence[NodeProto], want: Any, *, opset: int = 18, consts: Mapping[str, Any] | None = None, error: str = "") -> None:
    """Writes NAME.onnx, a function of x with the result y."""
    x = np.asarray(x, np.float32)
    arrays = [numpy_helper.from_array(np.asarray(a), n) for n, a in (consts or {}).items()]
    graph = helper.make_graph(nodes, "g", [helper.make_tensor_value_info("x", T.FLOAT, x.shape)], [helper.make_tensor_value_info("y", T.FLOAT, None)], initializer=arrays)
    model = helper.make_model(graph, opset_imports=[helper.make_opsetid("", opset)])
    model.ir_version, model.producer_name = 10, ""
    with open(name + ".onnx", "wb") as out:
        out.write(model.SerializeToString())
    y = np.asarray(want, np.float64)
    cases.append({"name": name, "shape": x.shape, "x": [str(v) for v in x.ravel()], "to": y.shape, "want": [str(v) for v in y.ravel()], "error": error})


def attention(q: np.ndarray, k: np.ndarray, v: np.ndarray, seen: np.ndarray) -> np.ndarray:
    """Attention of [1, 1, length, width] with a mask of visible keys, [length, length]."""
    e = np.where(seen, np.exp(q[0, 0] @ k[0, 0].T / np.sqrt(q.shape[-1])), 0)
    return (e / np.maximum(e.sum(1, keepdims=True), 1e-30) @ v[0, 0])[None, None]


node = helper.make_node
to_float = node("Cast", ["i"], ["y"], to=T.FLOAT)

case("topk-minus-inf", [[3, 1]], [node("Concat", ["x", "inf"], ["c"], axis=1), node("TopK", ["c", "k"], ["v", "i"]), node("Softmax", ["v"], ["y"], axis=1)],
     [[1 / (1 + np.exp(-2)), 1 / (1 + np.exp(2)), 0]], consts={"k": np.array([3]), "inf": np.full((1, 2), -INF, np.float32)})
case("topk-places-of-infinities", [[1, -1, 0]], [node("Where", ["m", "x", "inf"], ["c"]), node("TopK", ["c", "k"], ["v", "i"]), to_float], [[0, 1, 2]],
     consts={"k": np.array([3]), "m": np.array([[True, False, False]]), "inf": np.float32(-INF)})
case("relu-nan", [-1, 4], [node("Sqrt", ["x"], ["a"]), node("Relu", ["a"], ["y"])], [np.nan, 2])
case("max-nan", [-1, 4], [node("Sqrt", ["x"], ["a"]), node("Max", ["one", "a"], ["y"])], [np.nan, 2], consts={"one": np.float32([1, 1])})
case("max-pool-nan", [[[-1, 4, 9, 1]]], [node("Sqrt", ["x"], ["a"]), node("MaxPool", ["a"], ["y"], kernel_shape=[2])], [[[np.nan, 3, 3]]])
case("largest-nan", [[-1, 4, 9], [4, 1, 0]], [node("Sqrt", ["x"], ["a"]), node("ReduceMax", ["a", "one"], ["y"], keepdims=0)], [np.nan, 2], consts={"one": np.array([1])})
case("is-inf-positive", [[1, 0, -1]], [node("Div", ["x", "zero"], ["a"]), node("IsInf", ["a"], ["i"], detect_negative=0), to_float], [[1, 0, 0]], consts={"zero": np.float32(0)})
case("cast-uint8", [255, 256, 300, -1], [node("Cast", ["x"], ["i32"], to=T.INT32), node("Cast", ["i32"], ["i"], to=T.UINT8), to_float], [255, 0, 44, 255])
case("cast-int8", [127, 128, 300, -129], [node("Cast", ["x"], ["i32"], to=T.INT32), node("Cast", ["i32"], ["i"], to=T.INT8), to_float], [127, -128, 44, 127])
case("sum-uint8", [200, 100], [node("Cast", ["x"], ["a"], to=T.UINT8), node("Reshape", ["a", "s"], ["b"]), node("Add", ["b", "b"], ["i"]), to_float], [[144], [200]],
     consts={"s": np.array([2, 1])})
case("product-uint32", [60000, 70000], [node("Cast", ["x"], ["a"], to=T.UINT32), node("Mul", ["a", "a"], ["i"]), to_float], [60000**2, 70000**2 % 2**32])
case("shares-uint32", [60000, 65535], [node("Cast", ["x"], ["a"], to=T.UINT32), node("Mul", ["a", "a"], ["b"]), node("Div", ["b", "k"], ["c"]), node("Mod", ["b", "k"], ["d"]), node("Add", ["c", "d"], ["i"]), to_float],
     [sum(divmod(60000**2, 1000)), sum(divmod(65535**2, 1000))], consts={"k": np.uint32([1000])})
case("largest-uint32", [60000, 70000], [node("Cast", ["x"], ["a"], to=T.UINT32), node("Mul", ["a", "a"], ["b"]), node("Max", ["b", "a"], ["c"]), node("Less", ["a", "c"], ["i"]), to_float], [1, 1])
# Kelvin computes half precision in float32, where nothing overflows: docs/networks.md.
case("cast-float16", [70000, 0.5], [node("Cast", ["x"], ["a"], to=T.FLOAT16), node("Cast", ["a"], ["y"], to=T.FLOAT)], [70000, 0.5])
case("large-int64", [1, 2], [node("Cast", ["x"], ["a"], to=T.INT64), node("Add", ["a", "big"], ["i"]), to_float], [0], consts={"big": np.array(10**10)}, error="10000000000")
case("zeros-normalized", [[0, 0], [3, 4]], [node("LpNormalization", ["x"], ["y"], axis=1)], [[0, 0], [.6, .8]], opset=22)
case("wrap-after-cropping", [1, 2, 3, 4], [node("Pad", ["x", "p"], ["y"], mode="wrap")], [2, 3, 4, 2, 3], opset=19, consts={"p": np.array([-1, 2])})
case("conv-transpose-output-shape", np.ones((1, 1, 2)), [node("ConvTranspose", ["x", "w"], ["y"], strides=[2], output_shape=[5])], [[[1, 1, 1, 1, 0]]], consts={"w": np.ones((1, 1, 2), np.float32)})
case("resize-antialias", [[[8, 16, 24, 40]]], [node("Resize", ["x", "", "s"], ["y"], mode="linear", antialias=1)], [[[13, 31]]], consts={"s": np.float32([1, 1, .5])})
case("space-to-depth-crd", np.arange(16.).reshape(1, 4, 2, 2), [node("SpaceToDepth", ["x"], ["y"], blocksize=2, mode="CRD")], np.arange(16.).reshape(1, 16, 1, 1), opset=28)
case("average-pool-open", np.ones((1, 1, 4, 4)), [node("AveragePool", ["x"], ["y"], kernel_shape=[2, 2], strides=[2, 2], dilations=[2, 2], ceil_mode=1, count_include_pad=1)], [0], opset=19,
     error="runtimes make different averages")
case("unknown-attribute", [1, 2], [node("Relu", ["x"], ["y"], slope=2.)], [0], error="attribute slope")
case("unknown-operand", [1, 2], [node("Relu", ["x", "x"], ["y"])], [0], error="operand 2")
case("unknown-version", [1, 2], [node("Relu", ["x"], ["y"])], [0], opset=99, error="version 99")

r = np.random.default_rng(0)
q, k, v = (r.normal(size=(1, 1, 4, 2)).astype(np.float32) for _ in range(3))
row, column = np.indices((4, 4))
call = ["x", "k", "v"]
case("attention-window", q, [node("Attention", call, ["y"], is_causal=1, left_window_size=1)], attention(q, k, v, (column <= row) & (column >= row - 1)), opset=25, consts={"k": k, "v": v})
case("attention-lengths", q, [node("Attention", [*call, "", "", "", "n"], ["y"])], attention(q, k, v, column < 2), opset=24, consts={"k": k, "v": v, "n": np.array([2])})
case("attention-nothing-seen", q, [node("Attention", [*call, "m"], ["y"])], attention(q, k, v, row > 0), opset=23, consts={"k": k, "v": v, "m": row > 0})

graph = helper.make_graph([node("Add", ["x", "onnx::c"], ["a"]), node("Sub", ["a", "onnx::c"], ["y"])], "g", [helper.make_tensor_value_info("x", T.DOUBLE, ["batch", 1])],
                          [helper.make_tensor_value_info("y", T.DOUBLE, None)], initializer=[numpy_helper.from_array(np.array(1e8), "onnx::c")])
model = helper.make_model(graph, opset_imports=[helper.make_opsetid("", 18)])
model.ir_version, model.producer_name = 10, ""
with open("double.onnx", "wb") as out:
    out.write(model.SerializeToString())

with open("cases.json", "w") as out:
    json.dump(cases, out, indent=1)
