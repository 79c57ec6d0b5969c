"""Writes the files of this folder: PYTHONPATH=../../../../python python record.py

The model has the energy w·x and the logits V x, which the energy does not use. The term is the cross entropy of the logits plus the mean
squared energy of the negatives. The first weights are W and V below.
"""

import jax
import jax.numpy as jnp
import numpy as np
import onnx
import torch
import torch.nn.functional as F

import kelvin
from kelvin._exporter import jax_export, torch_export

W = np.array([0.5, -1.0], "float32")
V = np.array([[1.0, 0.0], [-0.5, 0.25], [0.0, 2.0]], "float32")
X = np.zeros((2, 2), "float32")


class Linear(torch.nn.Module):
    def __init__(self):
        super().__init__()
        self.w, self.v = torch.nn.Parameter(torch.tensor(W)), torch.nn.Parameter(torch.tensor(V))

    def forward(self, x):
        return (x * self.w).sum(1)


def classify(model, x, labels):
    return F.cross_entropy(x @ model.v.T, labels)


def both(model, x, labels, negatives):
    return classify(model, x, labels) + model(negatives).square().mean()


def energy_in_jax(params, x):
    return x @ params["w"]


def both_in_jax(params, x, labels, negatives):
    log_p = jax.nn.log_softmax(x @ params["v"].T)
    return -jnp.take_along_axis(log_p, labels[:, None], 1).mean() + jnp.square(energy_in_jax(params, negatives)).mean()


torch_export.export(Linear(), torch.tensor(X), "model.onnx")
for term in (classify, both):
    kelvin.export_term(Linear(), term, X, f"{term.__name__}.onnx", model_path="model.onnx")
params = {"w": W, "v": V}
jax_export.export_jax(energy_in_jax, params, X, "model.mlir", "model.safetensors")
kelvin.export_term((energy_in_jax, params), both_in_jax, X, "both.mlir")

# Stack traces and locations have the paths of this machine.
for path in ("model.onnx", "classify.onnx", "both.onnx"):
    file = onnx.load(path)
    for node in file.graph.node:
        del node.metadata_props[:]
    onnx.save(file, path)
for path in ("model.mlir", "both.mlir"):
    with open(path, encoding="utf-8") as text:
        lines = [line for line in text if not line.startswith("#loc")]
    with open(path, "w", encoding="utf-8") as text:
        text.writelines(lines)
