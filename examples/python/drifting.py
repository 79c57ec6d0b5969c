"""A drifting generator (Deng et al. 2026, "Generative modeling via drifting") as a loss of your own: python drifting.py

The rows of a batch attract the network's samples, and these repel each other. Where the two pulls cancel, the distributions are equal.
"""

import kelvin
import torch
from torch import nn

LATENT = 16  # numbers of the noise
TEMPERATURES = (0.05, 0.2, 1.0)  # widths of the kernels, for each number of a row; the widest one finds distant modes


class Generator(nn.Module):
    def __init__(self, dim, width=128):
        super().__init__()
        hidden = [layer for _ in range(2) for layer in (nn.Linear(width, width), nn.SiLU())]
        self.net = nn.Sequential(nn.Linear(LATENT, width), nn.SiLU(), *hidden, nn.Linear(width, dim))

    def forward(self, noise):
        return self.net(noise)


def generate(model, noise):
    """The noise that Kelvin gives has the shape of the rows, so this draws its own."""
    return model(torch.randn(noise.shape[0], LATENT))


def drifting(model, x):
    """Moves each sample towards the kernel's mean of the rows, and away from that of the other samples."""
    samples = generate(model, x)
    with torch.no_grad():
        to_rows = torch.cdist(samples, x)
        to_others = torch.cdist(samples, samples) + 1e6 * torch.eye(x.shape[0])
        widths = [temperature * x.shape[1] ** 0.5 for temperature in TEMPERATURES]
        target = samples + sum((-to_rows / w).softmax(1) @ x - (-to_others / w).softmax(1) @ samples for w in widths)
    return (samples - target).square().mean()


def main(steps=3000, out="runs/drifting", **keys):
    torch.manual_seed(0)
    angles = 2 * torch.pi * torch.randint(8, (10_000,)) / 8
    rows = 2 * torch.stack([angles.cos(), angles.sin()], 1) + 0.1 * torch.randn(10_000, 2)  # eight modes on a circle
    loss = {"kind": "custom", "terms": [drifting]}
    run = kelvin.train(rows, Generator(2), loss=loss, model={"generator": generate}, steps=steps, out=out, **keys)
    samples = run.sample(2000, seed=1)
    radii = torch.tensor(samples).norm(dim=1)
    print(f"after one call, {((radii - 2).abs() < 0.3).float().mean():.0%} of the samples are near the circle")
    return run


if __name__ == "__main__":
    main()
