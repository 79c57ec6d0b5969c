"""The networks of the comparison of losses. All take rows [n, dim]; a field also takes times [n], and returns [n, dim]."""
from typing import Any

import torch
from torch import Tensor, nn
from torchebm.models import DiT

from benchmarks.learning.tasks import NETWORKS

SIDE = 8  # of the images
TRANSFORMER: dict[str, Any] = {"patch_size": 4, "embed_dim": 32, "depth": 2, "num_heads": 2}


class DenseField(nn.Module):
    """An MLP of tasks.py, with the time as one more input."""

    def __init__(self, name: str, dim: int):
        super().__init__()
        layers = list(NETWORKS[name](dim + 1).children())
        self.layers = nn.Sequential(*layers[:-1], nn.Linear(layers[-1].in_features, dim))

    def forward(self, x: Tensor, t: Tensor) -> Tensor:
        return self.layers(torch.cat([x, t[:, None]], 1))


class ImageFeatures(nn.Module):
    """Two convolutions, from images [n, inputs, 8, 8] to features [n, 16, 4, 4]. A bias for each place tells them where they are."""

    channels = 16

    def __init__(self, inputs: int):
        super().__init__()
        self.first = nn.Conv2d(inputs, self.channels, 4, stride=2, padding=1)
        self.places = nn.Parameter(torch.zeros(self.channels, SIDE // 2, SIDE // 2))
        self.rest = nn.Sequential(nn.SiLU(), nn.Conv2d(self.channels, self.channels, 3, padding=1), nn.SiLU())

    def forward(self, images: Tensor) -> Tensor:
        return self.rest(self.first(images) + self.places)


class ImageEnergy(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.layers = nn.Sequential(ImageFeatures(1), nn.Flatten(), nn.Linear(ImageFeatures.channels * SIDE**2 // 4, 1))

    def forward(self, x: Tensor) -> Tensor:
        return self.layers(x.reshape(-1, 1, SIDE, SIDE))


class ImageField(nn.Module):
    """The time is a second channel."""

    def __init__(self) -> None:
        super().__init__()
        self.layers = nn.Sequential(ImageFeatures(2), nn.Conv2d(ImageFeatures.channels, 4, 3, padding=1), nn.PixelShuffle(2))

    def forward(self, x: Tensor, t: Tensor) -> Tensor:
        images = x.reshape(-1, 1, SIDE, SIDE)
        return self.layers(torch.cat([images, t[:, None, None, None].expand_as(images)], 1)).reshape(x.shape)


class Transformer(nn.Module):
    """TorchEBM's DiT, which is Kelvin's built-in transformer. Without times it is the energy x·f(x, 0)."""

    def __init__(self) -> None:
        super().__init__()
        self.field = DiT(input_size=SIDE, in_channels=1, **TRANSFORMER)

    def forward(self, x: Tensor, t: Tensor | None = None) -> Tensor:
        if t is None:
            return (x * self(x, torch.zeros(len(x)))).sum(1)
        return self.field(x.reshape(-1, 1, SIDE, SIDE), t).reshape(x.shape)


def build_network(name: str, dim: int, is_field: bool) -> nn.Module:
    if name == "transformer":
        return Transformer()
    if name == "cnn":
        return ImageField() if is_field else ImageEnergy()
    return DenseField(name, dim) if is_field else NETWORKS[name](dim)
