"""The same step of persistent CD in eager PyTorch and as an experiment of Kelvin: Langevin steps, then Adam on the contrastive loss."""
from collections.abc import Callable
from typing import Any

import torch

STEP_SIZE = 0.001
LEARNING_RATE = 1e-5
ENERGY_PENALTY = 1e-4


def langevin(net: torch.nn.Module, chains: torch.Tensor, steps: int) -> torch.Tensor:
    for _ in range(steps):
        x = chains.requires_grad_()
        chains = x.detach() - STEP_SIZE * torch.autograd.grad(net(x).float().sum(), x)[0] + (2 * STEP_SIZE) ** 0.5 * torch.randn_like(x)
    return chains


def loss(energy: Callable[[torch.Tensor], torch.Tensor], data: torch.Tensor, chains: torch.Tensor) -> torch.Tensor:
    real, fake = energy(torch.cat([data, chains])).float().chunk(2)
    return real.mean() - fake.mean() + ENERGY_PENALTY * (real.square().mean() + fake.square().mean())


def descend(net: torch.nn.Module, adam: torch.optim.Optimizer, value: torch.Tensor) -> None:
    adam.zero_grad()
    value.backward()
    torch.nn.utils.clip_grad_norm_(net.parameters(), 1)
    adam.step()


def experiment(batch: int, langevin_steps: int) -> dict[str, Any]:
    """For a folder with energy.onnx and rows.npz. There are as many chains as a batch has rows."""
    return {
        "data": {"dataset": "npz", "path": "rows.npz"},
        "model": {"kind": "onnx", "path": "energy.onnx", "frozen": [], "base": "none"},
        "loss": {"kind": "persistent_cd"},
        "sampler": {"kind": "langevin", "steps": langevin_steps, "step_size": STEP_SIZE},
        "tempering": {"rungs": 1, "chains": batch},
        "buffer": {"reinit": 0, "init": "normal"},
        "optimizer": {"lr": LEARNING_RATE},
        "backend": {"threads": 1},
        "train": {"batch": batch, "steps": 1000, "log_every": 1, "frames": 0, "cut_every": 0, "trajectory_bytes": 0},
    }
