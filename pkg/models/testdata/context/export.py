"""Writes the conditional energies of context_test.go into this folder: a convolution encodes an image, and a small head reads it with y."""

import pathlib
import re

import jax
import jax.numpy as jnp
import numpy as np
import safetensors.numpy
import torch

HERE = pathlib.Path(__file__).parent


class Energy(torch.nn.Module):
    def __init__(self):
        super().__init__()
        self.convolution, self.encoder = torch.nn.Conv2d(1, 2, 3), torch.nn.Linear(8, 7)
        self.head = torch.nn.Sequential(torch.nn.Linear(9, 5), torch.nn.Tanh(), torch.nn.Linear(5, 1))

    def forward(self, y, x):
        return self.head(torch.cat([y, self.encoder(self.convolution(x).tanh().flatten(1)).tanh()], 1))


def energy(p, y, x):
    code = jnp.tanh(x.reshape(x.shape[0], 16) @ p["encoder"])
    return jnp.tanh(jnp.concatenate([y, code], 1) @ p["head"]).sum(1)


torch.manual_seed(0)
axes = {name: {0: "batch"} for name in "yx"}
torch.onnx.export(Energy(), (torch.zeros(2, 2), torch.zeros(2, 1, 4, 4)), HERE / "energy.onnx", input_names=["y", "x"], dynamic_axes=axes, dynamo=False)

rng = np.random.default_rng(0)
params = {"encoder": rng.normal(size=(16, 7)).astype("float32") / 4, "head": rng.normal(size=(9, 5)).astype("float32")}
(batch,) = jax.export.symbolic_shape("batch")
shapes = [jax.ShapeDtypeStruct((batch, *shape), "float32") for shape in [(2,), (1, 4, 4)]]
text = jax.export.export(jax.jit(energy))(params, *shapes).mlir_module()
(HERE / "energy.mlir").write_text(re.sub(r'(?m)^#loc.*\.py".*\n', "", text))
safetensors.numpy.save_file({f"['{name}']": value for name, value in params.items()}, HERE / "energy.safetensors")
