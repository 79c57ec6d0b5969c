"""Checks the ONNX files in a folder, and compares their results in onnxruntime with those in the JSON beside them."""

import json
import pathlib
import sys

import numpy as np
import onnx
import onnxruntime

failed = False
for path in sorted(pathlib.Path(sys.argv[1]).glob("*.onnx")):
    try:
        onnx.checker.check_model(path, full_check=True)
        assert not any(node.domain for node in onnx.load(path).graph.node)
        session = onnxruntime.InferenceSession(path)
        (given,) = session.get_inputs()
        x, want, *slopes = json.loads(path.with_suffix(".json").read_text())
        x = np.array(x, "float64" if "double" in given.type else "float32").reshape(len(want), *given.shape[1:])
        for n in 1, len(want):
            results = session.run(None, {given.name: x[:n]})
            np.testing.assert_allclose(results[0], want[:n], rtol=1e-5, atol=1e-3)
            if slopes and session.get_outputs()[-1].name == "gradient":  # along the direction of slopeOfRows
                gradient = results[-1].reshape(n, -1)
                found = gradient @ np.cos(np.arange(gradient.shape[1]))
                np.testing.assert_allclose(found, slopes[0][:n], rtol=1e-4, atol=1e-3 + 1e-5 * np.abs(gradient).max())
    except Exception as error:
        failed = True
        print(f"{path.stem}: {str(error)[:500]}")
sys.exit(failed)
