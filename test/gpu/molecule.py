"""Writes molecule.onnx, an MLP of the distances of five atoms, for molecule.yaml: python test/gpu/molecule.py"""
from pathlib import Path

import torch
from torch import nn

ATOMS = 5


class Distances(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.mlp = nn.Sequential(nn.Linear(ATOMS**2, 16), nn.SiLU(), nn.Linear(16, 1))

    def forward(self, x: torch.Tensor) -> torch.Tensor:
        p = x.reshape(-1, ATOMS, 3)
        return self.mlp((p[:, None] - p[:, :, None]).square().sum(3).flatten(1))[:, 0]


torch.manual_seed(0)
program = torch.onnx.export(Distances().eval(), (torch.zeros(2, 3 * ATOMS),), dynamic_shapes=({0: "batch"},), dynamo=True, optimize=False)
for node in program.model.graph:
    node.metadata_props.clear()  # they have the paths of this machine
program.model.graph.metadata_props.clear()
program.save(Path(__file__).with_name("molecule.onnx"))
