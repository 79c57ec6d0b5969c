"""MeanFlow (Geng et al. 2025, "Mean flows for one-step generative modeling") as a loss of your own: python mean_flow.py

The network gives the average velocity between two times, so one call carries the noise at t = 1 to the data at t = 0.
"""

import kelvin
import torch
from torch import nn


class AverageVelocity(nn.Module):
    def __init__(self, dim, width=128):
        super().__init__()
        hidden = [layer for _ in range(2) for layer in (nn.Linear(width, width), nn.SiLU())]
        self.net = nn.Sequential(nn.Linear(dim + 2, width), nn.SiLU(), *hidden, nn.Linear(width, dim))

    def forward(self, z, r, t):
        return self.net(torch.cat([z, t[:, None], (t - r)[:, None]], 1))


def mean_flow(model, x):
    """Regresses u on v − (t − r) du/dt, where the derivative follows the path. Half of the rows have r = t, which is flow matching."""
    noise, times = torch.randn_like(x), torch.rand(x.shape[0], 3)
    t = torch.maximum(times[:, 0], times[:, 1])
    r = torch.where(times[:, 2] < 0.5, t, torch.minimum(times[:, 0], times[:, 1]))
    v = noise - x
    u, du_dt = torch.func.jvp(model, (x + t[:, None] * v, r, t), (v, torch.zeros_like(r), torch.ones_like(t)))
    return (u - (v - (t - r)[:, None] * du_dt).detach()).square().mean()


def generate(model, noise):
    ones = torch.ones(noise.shape[0])
    return noise - model(noise, 0 * ones, ones)


def main(steps=3000, out="runs/mean-flow", **keys):
    torch.manual_seed(0)
    angles = 2 * torch.pi * torch.randint(8, (10_000,)) / 8
    rows = 2 * torch.stack([angles.cos(), angles.sin()], 1) + 0.1 * torch.randn(10_000, 2)  # eight modes on a circle
    loss = {"kind": "custom", "terms": [mean_flow]}
    run = kelvin.train(rows, AverageVelocity(2), loss=loss, model={"generator": generate}, steps=steps, out=out, **keys)
    samples = run.sample(2000, seed=1)
    radii = torch.tensor(samples).norm(dim=1)
    print(f"after one step, {((radii - 2).abs() < 0.3).float().mean():.0%} of the samples are near the circle")
    return run


if __name__ == "__main__":
    main()
