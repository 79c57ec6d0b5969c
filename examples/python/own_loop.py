"""The training loop of TorchEBM's article on two moons, with tempered negatives: python own_loop.py"""

import kelvin
import torch
from torch import nn
from torch.utils.data import DataLoader


def two_moons(n):
    angle, upper = torch.pi * torch.rand(n), torch.rand(n, 1) < 0.5
    arc = torch.stack([angle.cos(), angle.sin()], 1)
    return torch.where(upper, arc, torch.tensor([1, 0.5]) - arc) + 0.05 * torch.randn(n, 2)


def main(epochs=100, out="runs/own-loop", **evaluate):
    torch.manual_seed(0)
    rows, held_out = two_moons(3000), two_moons(1000)
    loader = DataLoader(rows, batch_size=128, shuffle=True)
    net = nn.Sequential(nn.Linear(2, 64), nn.SiLU(), nn.Linear(64, 64), nn.SiLU(), nn.Linear(64, 1))
    # The chains follow the weights with a delay, which a small momentum takes into account.
    optimizer = torch.optim.Adam(net.parameters(), lr=1e-2, betas=(0.5, 0.999))
    schedule = torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, epochs)

    with kelvin.Chains(net, rows) as chains:
        for epoch in range(epochs):
            for batch in loader:
                data, model = net(batch), net(chains.step())
                loss = data.mean() - model.mean() + 1e-4 * (data.square().mean() + model.square().mean())
                optimizer.zero_grad()
                loss.backward()
                nn.utils.clip_grad_norm_(net.parameters(), 1.0)
                optimizer.step()
            schedule.step()
            if epoch % 10 == 9:
                metrics = chains.metrics
                print(f"epoch {epoch + 1}: swap rates {metrics['swap_accept'][-1].round(2)}, {metrics['restarts'][-1]:.0f} restarts")
        run = chains.to_run(out, test=held_out, evaluate=evaluate)
    print(run, run.evaluation["verdict"])
    return run


if __name__ == "__main__":
    main()
