"""TorchEBM as the control of the comparison of losses. It gets more than its article's loop has: standardised rows, a Gaussian base, steps
and noise that suit such rows, an average of its weights, and the time of sampling that equilibrium matching implies."""
import copy
import time
from collections.abc import Callable
from typing import NamedTuple

import torch
from torch import Tensor, nn
from torch.nn.attention import SDPBackend, sdpa_kernel
from torchebm import losses
from torchebm.core import BaseModel
from torchebm.samplers import FlowSampler, LangevinDynamics

from benchmarks.learning.controls import WIDE_BASE, batch_of, minimise, on_gaussian_base

RATES = (0.002, 0.006, 0.02)
BATCH, IMAGE_BATCH = 256, 128
AVERAGED_SHARE = 0.1  # of the steps so far
FLOW_STEPS, SAMPLING_STEPS = 25, 300


class Noise(NamedTuple):
    """In deviations of the rows. TorchEBM's defaults are 0.001 and 0.01."""

    langevin_step: float = 0.01
    sigma: float = 0.1  # of denoising


class Confined(BaseModel):
    """A network on a wide Gaussian, so that it has a finite integral."""

    def __init__(self, net: nn.Module):
        super().__init__()
        self.net = net

    def forward(self, x: Tensor) -> Tensor:
        return on_gaussian_base(self.net, torch.tensor(0.0), torch.tensor(WIDE_BASE))(x)


LOSSES: dict[str, Callable[[nn.Module, Noise], nn.Module]] = {
    "persistent": lambda model, noise: losses.ContrastiveDivergence(model, LangevinDynamics(model, noise.langevin_step), persistent=True, init_steps=0),
    "cd": lambda model, noise: losses.ContrastiveDivergence(model, LangevinDynamics(model, noise.langevin_step)),
    "exact": lambda model, _: losses.ScoreMatching(model),
    "sliced": lambda model, _: losses.SlicedScoreMatching(model),
    "denoising": lambda model, noise: losses.DenoisingScoreMatching(model, noise.sigma),
    "equilibrium": lambda model, _: losses.EquilibriumMatchingLoss(model),
    "flow": lambda model, _: losses.FlowMatchingLoss(model),
}
FIELD_LOSSES = ("equilibrium", "flow")


class Control:
    """A training of a network of rows [n, dim]. Its rate is constant and its weights are averaged, so that it can be judged at any time."""

    def __init__(self, loss: str, net: nn.Module, rows: Tensor, rate: float, batch: int, noise: Noise):
        self.name = loss
        self.rate = rate
        self.batch = batch
        self.noise = noise
        self.mean, self.std = rows.mean(0), rows.std(0)
        self.rows = (rows - self.mean) / self.std
        self.model = net if loss in FIELD_LOSSES else Confined(net)
        self.average = copy.deepcopy(self.model).requires_grad_(False)
        self.loss = LOSSES[loss](self.model, noise)
        self.optimizer = torch.optim.Adam(self.model.parameters(), rate, fused=True)
        self.steps = 0
        self.seconds = 0.0

    @sdpa_kernel(SDPBackend.MATH)  # The fast attention has no second derivative.
    def train_until(self, seconds: float) -> None:
        """Continues until the whole training has taken so many processor seconds."""
        begin = time.process_time() - self.seconds
        averages, weights = list(self.average.parameters()), [weight.data for weight in self.model.parameters()]
        while self.seconds < seconds:
            value = self.loss(batch_of(self.rows, self.batch))
            minimise(self.optimizer, value[0] if isinstance(value, tuple) else value, left=1)
            self.steps += 1
            torch._foreach_lerp_(averages, weights, min(1, 1 / (AVERAGED_SHARE * self.steps)))
            self.seconds = time.process_time() - begin

    def energy(self, x: Tensor) -> Tensor:
        """[n] for rows in the units of the data."""
        return self.average((x - self.mean) / self.std)

    def sample(self, n: int) -> Tensor:
        """Rows [n, dim] in the units of the data, by Langevin's chains or the flow from standard normal noise."""
        starts = torch.randn(n, len(self.mean))
        if self.name not in FIELD_LOSSES:
            z = LangevinDynamics(self.average, self.noise.langevin_step).sample(x=starts, n_steps=SAMPLING_STEPS)
        else:
            z = FlowSampler(self.velocity, integrator="heun").sample(x=starts, n_steps=FLOW_STEPS)
        return self.mean + self.std * z.detach()

    def velocity(self, x: Tensor, t: Tensor) -> Tensor:
        if self.name == "flow":
            return self.average(x, t)
        return -self.average(x, torch.zeros_like(t)) / self.loss.ct_multiplier
