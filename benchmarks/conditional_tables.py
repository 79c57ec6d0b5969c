"""Conditional models of real tables, beside a mixture density network in PyTorch.

    python3 benchmarks/conditional_tables.py FOLDER [TASK ...]

FOLDER has diamonds.csv and taxis.csv of github.com/mwaskom/seaborn-data, and housing.csv of github.com/ageron/data. A random fifth of the
rows is the test set, which neither side sees. Kelvin has its defaults. The control has two hidden layers of 64 units and full covariances;
its number of components and its step are selected on a tenth of the other rows. Times are processor seconds on one thread.
The variable KEEP_RUNS names a folder for the runs, which are otherwise deleted.
"""

import copy
import os
import sys
import tempfile

import kelvin
import numpy as np
import pandas as pd
import torch
from program import processor_time
from torch import nn

TASKS = {  # the file, y, and the context; None for all other columns
    "diamonds": ("diamonds.csv", ["price"], None),
    "housing": ("housing.csv", ["longitude", "latitude"], None),
    "taxis": ("taxis.csv", ["total"], ["passengers", "distance", "color", "payment", "pickup_borough", "dropoff_borough"]),
}
MAX_TEST_ROWS = 4000
LEVELS = [0.05, 0.25, 0.75, 0.95]
COMPONENTS, STEPS, BATCH = (3, 10, 30), 5000, 256


class MixtureNetwork(nn.Module):
    def __init__(self, inputs: int, dim: int, components: int):
        super().__init__()
        self.dim, self.components = dim, components
        outputs = components * (1 + 2 * dim + dim * dim)
        self.layers = nn.Sequential(nn.Linear(inputs, 64), nn.SiLU(), nn.Linear(64, 64), nn.SiLU(), nn.Linear(64, outputs))

    def forward(self, x: torch.Tensor) -> tuple[torch.Tensor, torch.Tensor, torch.Tensor]:
        """The log weights, the means, and the lower factors L of the precisions LᵀL."""
        out = self.layers(x).unflatten(1, (self.components, -1))
        logits, means, diagonal, lower = out.split([1, self.dim, self.dim, self.dim**2], -1)
        return logits[..., 0].log_softmax(1), means, lower.unflatten(2, (self.dim, self.dim)).tril(-1) + diagonal.exp().diag_embed()

    def log_prob(self, y: torch.Tensor, x: torch.Tensor) -> torch.Tensor:
        log_weights, means, factors = self(x)
        z = (factors * (y[:, None] - means)[..., None, :]).sum(-1)
        log_densities = (factors.diagonal(dim1=-2, dim2=-1).log() - z**2 / 2 - np.log(2 * np.pi) / 2).sum(-1)
        return (log_weights + log_densities).logsumexp(1)

    def cdf(self, y: torch.Tensor, x: torch.Tensor) -> torch.Tensor:
        """The distribution function of each coordinate, [n, dim]."""
        log_weights, means, factors = (part.double() for part in self(x))
        deviations = torch.linalg.inv(factors).norm(dim=-1)
        return (log_weights.exp()[..., None] * torch.special.ndtr((y[:, None] - means) / deviations)).sum(1)


def fit(y: torch.Tensor, x: torch.Tensor, components: int) -> tuple[float, MixtureNetwork]:
    """The validation NLL and the network of the best step."""
    torch.manual_seed(0)
    net, held = MixtureNetwork(x.shape[1], y.shape[1], components), len(y) // 10
    adam = torch.optim.Adam(net.parameters(), 0.01)
    rates, best = torch.optim.lr_scheduler.CosineAnnealingLR(adam, STEPS), (np.inf, net)
    for step in range(1, STEPS + 1):
        rows = torch.randint(held, len(y), (BATCH,))
        adam.zero_grad()
        (-net.log_prob(y[rows], x[rows]).mean()).backward()
        nn.utils.clip_grad_norm_(net.parameters(), 1)
        adam.step()
        rates.step()
        if step % 100 == 0 and (nll := -net.log_prob(y[:held], x[:held]).mean().item()) < best[0]:
            best = nll, copy.deepcopy(net)
    return best


def control(table: pd.DataFrame, targets: list[str], train: np.ndarray, test: np.ndarray) -> tuple[np.ndarray, list[float], int]:
    """The NLL of each test row, the coverage of the 50 % and 90 % intervals, and the number of components."""
    numbers = table.select_dtypes("number")
    scaled = table.assign(**((numbers - numbers.iloc[train].mean()) / numbers.iloc[train].std()))
    y, x = (torch.tensor(part.to_numpy("float32")) for part in (scaled[targets], pd.get_dummies(scaled.drop(columns=targets))))
    net = min((fit(y[train], x[train], components) for components in COMPONENTS), key=lambda fitted: fitted[0])[1]
    with torch.no_grad():
        nll = np.log(numbers.iloc[train].std()[targets]).sum() - net.log_prob(y[test], x[test]).double().numpy()
        distances = (net.cdf(y[test], x[test]) - 0.5).abs().numpy()
    return nll, [(distances <= level / 2).mean() for level in (0.5, 0.9)], net.components


def mean_and_error(values: np.ndarray) -> str:
    return f"{values.mean():.3f} ± {values.std() / np.sqrt(len(values)):.3f}"


def measure(folder: str, task: str) -> None:
    file, targets, context = TASKS[task]
    table = pd.read_csv(os.path.join(folder, file))
    context = context or [name for name in table if name not in targets]
    table = table[targets + context].dropna()
    order = np.random.default_rng(0).permutation(len(table))
    test, train = order[: len(table) // 5][:MAX_TEST_ROWS], order[len(table) // 5 :]
    rows = table.iloc[test]
    with tempfile.TemporaryDirectory() as runs:
        began = processor_time()
        run = kelvin.train(table.iloc[train], context=context, out=os.path.join(os.environ.get("KEEP_RUNS", runs), task), progress=False)
        seconds = processor_time() - began
        nll = -np.asarray(run.log_prob(rows))
        quantiles, y = run.predict(rows, LEVELS).quantiles, rows[targets].to_numpy()
        covered = [((quantiles[:, k] <= y) & (y <= quantiles[:, -1 - k])).mean() for k in (1, 0)]
        print(f"{task}: {len(train)} training rows, {len(test)} test rows; {run.evaluation['fit']}; {run.evaluation['verdict']}")
    print(f"  Kelvin: NLL {mean_and_error(nll)}, coverage {covered[0]:.3f} and {covered[1]:.3f}, {seconds:.0f} s", flush=True)
    began = processor_time()
    other, covered, components = control(table, targets, train, test)
    seconds = processor_time() - began
    print(
        f"  control, {components} components: NLL {mean_and_error(other)}, coverage {covered[0]:.3f} and {covered[1]:.3f}, {seconds:.0f} s"
    )
    print(f"  Kelvin's NLL less the control's: {mean_and_error(nll - other)}", flush=True)


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    torch.set_num_threads(1)
    for name in sys.argv[2:] or TASKS:
        measure(sys.argv[1], name)
