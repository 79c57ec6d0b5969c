"""A shortcut model (Frans et al. 2024, "One step diffusion via shortcut models") as a loss of your own: python shortcut.py

The network also gets the length of its step, and learns each step from two of half the length.
"""

import kelvin
import torch
from torch import nn

HALVINGS = 5  # from one step to the shortest one, which is taken as 0
STEPS = 4  # of a sample


class Shortcut(nn.Module):
    def __init__(self, dim, width=128):
        super().__init__()
        hidden = [layer for _ in range(2) for layer in (nn.Linear(width, width), nn.SiLU())]
        self.net = nn.Sequential(nn.Linear(dim + 2, width), nn.SiLU(), *hidden, nn.Linear(width, dim))

    def forward(self, x, t, d):
        return self.net(torch.cat([x, t, d], 1))


def shortcut(model, x):
    """Flow matching at d = 0, from noise at t = 0 to the data at t = 1, plus the consistency of longer steps."""
    noise, t = torch.randn_like(x), torch.rand(x.shape[0], 1)
    flow = (model(noise + t * (x - noise), t, 0 * t) - (x - noise)).square().mean()

    d = 0.5 ** torch.randint(HALVINGS, t.shape).float()
    t = (t / d).floor() * d
    start = noise + t * (x - noise)
    with torch.no_grad():
        half = torch.where(d > 2 * 0.5**HALVINGS, d / 2, 0)
        first = model(start, t, half)
        second = model(start + d / 2 * first, t + d / 2, half)
    return flow + (model(start, t, d) - (first + second) / 2).square().mean()


def generate(model, noise):
    x, d = noise, torch.full((noise.shape[0], 1), 1 / STEPS)
    for step in range(STEPS):
        x = x + d * model(x, step * d, d)
    return x


def main(steps=3000, out="runs/shortcut", **keys):
    torch.manual_seed(0)
    angles = 2 * torch.pi * torch.randint(8, (10_000,)) / 8
    rows = 2 * torch.stack([angles.cos(), angles.sin()], 1) + 0.1 * torch.randn(10_000, 2)  # eight modes on a circle
    loss = {"kind": "custom", "terms": [shortcut]}
    run = kelvin.train(rows, Shortcut(2), loss=loss, model={"generator": generate}, steps=steps, out=out, **keys)
    samples = run.sample(2000, seed=1)
    radii = torch.tensor(samples).norm(dim=1)
    print(f"after {STEPS} steps, {((radii - 2).abs() < 0.3).float().mean():.0%} of the samples are near the circle")
    return run


if __name__ == "__main__":
    main()
