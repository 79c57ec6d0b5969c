"""Writes the files of mean-flow.yaml from examples/python/mean_flow.py, with a narrow network: python test/gpu/mean_flow.py"""
import runpy
import shutil
import tempfile
from pathlib import Path

import kelvin
import torch

HERE = Path(__file__).parent
example = runpy.run_path(str(HERE.parents[1] / "examples" / "python" / "mean_flow.py"))
torch.manual_seed(0)
with tempfile.TemporaryDirectory() as folder:  # A run keeps the files without the paths of this machine.
    loss, model = {"kind": "custom", "terms": [example["mean_flow"]]}, {"generator": example["generate"]}
    kelvin.train(torch.randn(100, 2), example["AverageVelocity"](2, 16), loss=loss, model=model, steps=1, out=f"{folder}/run", backend="go")
    for part in "model", "term", "generator":
        shutil.copy(next(Path(folder, "run").glob(f"{part}-*.onnx")), HERE / f"mean-flow-{part}.onnx")
