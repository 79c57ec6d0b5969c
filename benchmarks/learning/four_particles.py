"""Draws the README's picture: four particles, learnt by parallel tempering and by its controls.

    python3 -m benchmarks.learning.four_particles [--seeds 1 2 3] [--figure docs/images/particles.png]
    python3 -m benchmarks.learning.four_particles --losses KIND ...   # the example with only its loss changed
    python3 -m benchmarks.learning.four_particles --write-data        # examples/data/particles.npy

Tempering is examples/particles.yaml. Persistent CD is the same experiment on one rung, with as many gradients of the energy in a step;
its chains start in all modes. Score matching and noise-contrastive estimation (NCE) train the same network in PyTorch, for at least as long.
Validation rows choose the setting of each control, and test rows give the results; both are new draws.
log Z and the samples of the networks come from this script's sequential Monte Carlo (SMC), not from Kelvin.
"""
import argparse
import itertools
import math
import pathlib
import subprocess
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TypeVar

import kelvin_model
import numpy as np
import torch
from matplotlib import pyplot as plt
from particles import Energy as Network
from sklearn.mixture import GaussianMixture

from benchmarks import ROOT
from benchmarks.learning.controls import BATCH, batch_of, minimise, shares_left
from benchmarks.learning.mixtures import Mixture
from benchmarks.program import built

Energy = Callable[[torch.Tensor], torch.Tensor]
Loss = Callable[[Energy], torch.Tensor]  # on a new batch
Setting = TypeVar("Setting")

EXPERIMENT, DATA = ROOT / "examples" / "particles.yaml", ROOT / "examples" / "data" / "particles.npy"
DIM, ROWS, BARRIER = 8, 10_000, 4  # the barrier is the distance between the two wells of a pair
OPEN, COMPACT = 2, 4  # the pairs in the inner well, in the two kinds of cluster
PAIRS = torch.stack([torch.eye(4)[i] - torch.eye(4)[j] for i, j in itertools.combinations(range(4), 2)], 1)  # [4, 6]: takes differences

# The ladder has 7 rungs that make 2 steps each, and has a base that confines its chains.
PERSISTENT_CD = ["loss.kind=persistent_cd", "tempering.rungs=1", "sampler.steps=14", "model.base=gaussian"]
PERSISTENT_CHAINS = ["sampler.steps=14", "buffer.init=data"]  # under the example's own recipe
# The example's length, and an eighth of it: persistent CD loses a mode in the long run.
LENGTHS = ([], ["train.steps=1000", "optimizer.ema=0.996"])
SETTINGS = [
    [*length, f"optimizer.lr={{kind: cosine, start: {rate}, end: {rate / 100:.5f}}}", *sampler, f"buffer={{size: {size}, init: {init}, reinit: {reinit}}}"]
    for length in LENGTHS
    for rate in (0.01, 0.003, 0.001)
    for sampler in (["sampler.kind=mala", "sampler.step_size=0.01"], ["sampler.kind=langevin", "sampler.step_size=0.002"])
    for size, init, reinit in ((128, "data", 0), (1024, "data", 0), (1024, "data", 0.05), (1024, "data", 0.5), (1024, "reference", 0.05))
]
COMPONENTS = (32, 64, 128, 256)
SECONDS = 48  # of the methods without chains
RATES = (0.1, 0.03, 0.01)
NCE_SETTINGS = list(itertools.product((1, 128), RATES))  # the components of the noise, and the rate
# Persistent CD and score matching get the shares right by chance, so a single seed would choose a lucky setting instead of a good one.
TUNING_SEEDS = (0, 100, 101)
FINALISTS = 8
COLOURS = ("#0072b2", "#00805e", "#946800", "#d55e00", "#a8508a")


def distances(x: torch.Tensor) -> torch.Tensor:
    """The six distances [batch, 6] between the four particles of states [batch, 8]."""
    return ((x[:, 0::2] @ PAIRS).square() + (x[:, 1::2] @ PAIRS).square()).sqrt()


def true_energy(x: torch.Tensor) -> torch.Tensor:
    """The double well of DW-4 at half its temperature for each pair, and a trap that gives the centre of mass a standard normal distribution."""
    offset = (distances(x) - BARRIER).square()
    return (1.8 * offset.square() - 8 * offset).sum(1) + (x[:, 0::2].mean(1).square() + x[:, 1::2].mean(1).square()) / 2


@torch.no_grad()
def smc(energy: Energy, n: int, seed: int) -> tuple[torch.Tensor, float]:
    """Returns n samples of exp(−energy) and its log Z, along the geometric path from a normal distribution, with random-walk moves."""
    width, moves = 2.5, 6
    torch.manual_seed(seed)

    def reference(x: torch.Tensor) -> torch.Tensor:
        return (x / width).square().sum(1) / 2 + DIM * math.log(width * math.sqrt(2 * math.pi))

    x, previous, log_z = width * torch.randn(n, DIM), 0.0, 0.0
    excess = energy(x) - reference(x)
    for beta in [*np.geomspace(1e-3, 1, 36).tolist(), 1.0, 1.0]:
        if beta > previous:
            log_weights = (previous - beta) * excess
            log_z += float(log_weights.logsumexp(0)) - math.log(n)
            evenly = (torch.rand(1) + torch.arange(n)) / n  # systematic resampling
            kept = torch.searchsorted(log_weights.double().softmax(0).cumsum(0), evenly.double()).clamp(max=n - 1)
            x, excess, previous = x[kept], excess[kept], beta
        for _ in range(moves):
            proposal = x + min(1.0, 0.09 / math.sqrt(beta)) * torch.randn(n, DIM)
            there = energy(proposal) - reference(proposal)
            accept = torch.rand(n).log() < beta * (excess - there) + reference(x) - reference(proposal)
            x, excess = torch.where(accept[:, None], proposal, x), torch.where(accept, there, excess)
    return x[torch.randperm(n)], log_z


def true_rows(n: int, seed: int) -> tuple[torch.Tensor, float]:
    """Rows of the true distribution, and its log Z. Random rotations and permutations remove the traces of SMC's common ancestors."""
    x, log_z = smc(true_energy, n, seed)
    turned = torch.view_as_complex(x.reshape(n, 4, 2)) * torch.exp(2j * math.pi * torch.rand(n, 1))
    return torch.view_as_real(turned.gather(1, torch.rand(n, 4).argsort(1))).reshape(n, DIM), log_z


@dataclass
class Model:
    """A normalised density, with samples of it."""

    log_prob: Energy
    samples: torch.Tensor

    def nll(self, rows: torch.Tensor) -> float:
        with torch.no_grad():
            return -float(self.log_prob(rows).mean())


Methods = dict[str, Callable[[int], Model]]  # by name; each trains with a seed


@dataclass
class Result:
    """Samples of a trained model, and its KL divergence from the truth in nats."""

    samples: torch.Tensor
    kl: float


@torch.no_grad()
def normalised(energy: Energy, rows: torch.Tensor, true_log_z: float, seed: int) -> Model:
    """Pools true rows with SMC's samples of an energy, which find its spurious modes. Bennett's bridge gives log Z and their weights."""
    particles = 3000
    pooled = torch.cat([rows, smc(energy, particles, seed)[0]])
    excess = (energy(pooled) - true_energy(pooled)).double()
    low, high = -1e6, 1e6  # bounds of log(Z / true Z), at which the weights sum to one
    for _ in range(50):
        middle = (low + high) / 2
        weights = 1 / (particles + len(rows) * (excess + middle).exp())
        low, high = (middle, high) if weights.sum() > 1 else (low, middle)
    return Model(lambda x: -energy(x) - true_log_z - middle, pooled[torch.multinomial(weights, len(rows), replacement=True)])


def trained(program: pathlib.Path, sets: list[str]) -> Energy:
    """The energy of the example after a training with these settings, and without Kelvin's evaluation."""
    with tempfile.TemporaryDirectory() as run:
        sets = [*sets, "backend.threads=1", "train.frames=0", "evaluate={samples: 16, scans: 2, measure: 0, figures: false}"]
        subprocess.run([program, "train", EXPERIMENT, "--out", run, "--quiet", *(f"--set={s}" for s in sets)], check=True, capture_output=True)
        energy = kelvin_model.energy(Network(), run)
    return lambda x: energy(x).float()


def training_rows() -> torch.Tensor:
    """As many rows as Kelvin trains and validates on."""
    return torch.tensor(np.load(DATA)[: ROWS * 4 // 5])


def fit_gaussians(components: int, seed: int) -> Mixture:
    """Gaussians with full covariances."""
    fit = GaussianMixture(components, random_state=seed).fit(training_rows().double().numpy())
    factors = torch.linalg.cholesky(torch.tensor(fit.covariances_))
    return Mixture(torch.tensor(fit.weights_), torch.tensor(fit.means_), factors, shares=torch.ones(1), widths=torch.ones(1))


def mixture(components: int, seed: int) -> Model:
    torch.manual_seed(seed)
    gaussians = fit_gaussians(components, seed)
    return Model(gaussians.log_prob, gaussians.sample(ROWS))


def score_matching() -> Loss:
    """Exact score matching (Hyvärinen 2005)."""
    rows = training_rows()

    def loss(energy: Energy) -> torch.Tensor:
        x = batch_of(rows).repeat(DIM, 1, 1).requires_grad_()  # A copy for each axis gives the Laplacian in one pass.
        slopes = torch.autograd.grad(energy(x.flatten(0, 1)).sum(), x, create_graph=True)[0].diagonal(dim1=0, dim2=2)
        curvatures = torch.autograd.grad(slopes.sum(), x, create_graph=True)[0].diagonal(dim1=0, dim2=2)
        return (slopes.square() / 2 - curvatures).sum(1).mean()

    return loss


def noise_contrastive(components: int, seed: int) -> Loss:
    """NCE (Gutmann and Hyvärinen 2010) against a mixture of Gaussians. The network alone is the model, and log Z is fitted to each batch."""
    size = 4 * BATCH
    iterations = 5
    noise = fit_gaussians(components, seed)
    rows = training_rows()

    def loss(energy: Energy) -> torch.Tensor:
        batch = torch.cat([batch_of(rows, size), noise.sample(size)])  # Few draws overlap the rows, so a fixed set would be overfitted.
        logits = -energy(batch) - noise.log_prob(batch)
        with torch.no_grad():
            log_z = logits.median()
            for _ in range(iterations):
                p = torch.sigmoid(logits - log_z)
                log_z += ((p.sum() - size) / (1 + (p * (1 - p)).sum())).clamp(-1, 1)
        of_real, of_fake = (logits - log_z).chunk(2)
        return (torch.nn.functional.softplus(-of_real) + torch.nn.functional.softplus(of_fake)).mean()

    return loss


def trained_without_chains(loss: Loss, rate: float, seed: int) -> Energy:
    """The example's network on a wide Gaussian base, after SECONDS of processor time."""
    torch.manual_seed(seed)
    net, width = Network(), 2 * training_rows().std()

    def energy(x: torch.Tensor) -> torch.Tensor:
        return net(x) + (x / width).square().sum(1) / 2

    optimizer = torch.optim.Adam(net.parameters(), rate)
    for left in shares_left(SECONDS):
        minimise(optimizer, loss(energy), left)
    return energy


def short_pairs(x: torch.Tensor) -> torch.Tensor:
    """For each state, the number of pairs in the inner well."""
    return (distances(x) < BARRIER).sum(1)


def share(x: torch.Tensor, pairs: int) -> float:
    return float((short_pairs(x) == pairs).float().mean())


def draw_clusters(axes: plt.Axes, test: torch.Tensor) -> None:
    """Draws a row of each kind, with lines between the pairs in the inner well."""
    for centre, pairs, name in ((0, OPEN, "open"), (7.5, COMPACT, "compact")):
        state = test[short_pairs(test) == pairs][0].reshape(4, 2)
        state = state - state.mean(0)
        state = state @ torch.linalg.svd(state).Vh.T.flip(1) + torch.tensor([centre, 0])  # along its principal axes
        for a, b in itertools.combinations(state, 2):
            if (a - b).norm() < BARRIER:
                axes.plot(*torch.stack([a, b]).T, color="0.6", linewidth=2)
        axes.plot(*state.T, "o", color="0.25", markersize=11)
        axes.text(centre, -4.5, f"{name}\n{share(test, pairs):.0%}", ha="center", va="top")
    axes.set(xlim=(-4, 10.5), ylim=(-7.5, 4.5), aspect="equal", title="Data: four particles,\nin two kinds of cluster", anchor="N")
    axes.axis("off")


def draw(test: torch.Tensor, results: dict[str, list[Result]], path: str) -> None:
    """Draws, for every seed of each method, the pair distances and the share of compact clusters beside those of the data."""
    plt.rcParams.update({"font.size": 12, "axes.titlesize": 13, **{f"axes.spines.{side}": False for side in ("top", "right", "left")}})
    layout = [["data", *results], ["data", *(f"shares of {name}" for name in results)]]
    figure, axes = plt.subplot_mosaic(layout, figsize=(13.5, 3.7), height_ratios=[6, 1], layout="constrained")
    draw_clusters(axes["data"], test)
    bins = np.linspace(1.5, 6.5, 70)
    max_share = max(100 * share(result.samples, COMPACT) for seeds in results.values() for result in seeds)
    for (name, seeds), colour in zip(results.items(), COLOURS):
        histogram, shares, kl = axes[name], axes[f"shares of {name}"], [result.kl for result in seeds]
        peak = histogram.hist(distances(test).flatten(), bins, density=True, color="0.8", label="data")[0].max()
        for i, result in enumerate(seeds):
            density = np.histogram(distances(result.samples), bins, density=True)[0]
            histogram.plot((bins[1:] + bins[:-1]) / 2, density, color=colour, linewidth=1.1, label=None if i else f"{len(seeds)} seeds")
        histogram.set_title(f"{name}\nKL {min(kl):.3f} to {max(kl):.3f}", color=colour)
        histogram.set(xlabel="distance of a pair", yticks=[], ylim=(0, 1.5 * peak))
        histogram.legend(frameon=False, loc="upper center", handlelength=0.9, handletextpad=0.4, fontsize=11)
        shares.axvline(100 * share(test, COMPACT), color="0.7", linewidth=5)
        shares.plot([100 * share(result.samples, COMPACT) for result in seeds], np.linspace(-1, 1, len(seeds)), "o", color=colour, markersize=5)
        shares.set(xlabel="compact clusters, %", xlim=(-1.5, max_share + 10), ylim=(-1.7, 1.7), yticks=[])
    figure.savefig(path, dpi=140)


def choose_setting(method: str, settings: Sequence[Setting], train: Callable[[Setting, int], Model], validation: torch.Tensor) -> Setting:
    """Returns the setting with the lowest mean NLL of the validation rows over TUNING_SEEDS. Only the best of the first seed get the others."""

    def validate(setting: Setting, seed: int) -> float:
        nll = train(setting, seed).nll(validation)
        print(f"{method} with {setting}, seed {seed}: validation NLL {nll:.3f}", flush=True)
        return nll if math.isfinite(nll) else math.inf

    first = [validate(setting, TUNING_SEEDS[0]) for setting in settings]
    finalists = np.argsort(first)[:FINALISTS]
    best = min(finalists, key=lambda i: first[i] + sum(validate(settings[i], seed) for seed in TUNING_SEEDS[1:]))
    print(f"{method} gets {settings[best]}", flush=True)
    return settings[best]


class Truth:
    """Test rows, with the log Z and the entropy of the true distribution."""

    def __init__(self) -> None:
        self.test, self.log_z = true_rows(5 * ROWS, 2)
        self.entropy = float(true_energy(self.test).mean()) + self.log_z
        print(f"data: entropy {self.entropy:.3f}, shares {share(self.test, OPEN):.3f} and {share(self.test, COMPACT):.3f}")

    def judge(self, name: str, seed: int, model: Model) -> Result:
        """Prints the result too."""
        kl = model.nll(self.test) - self.entropy
        print(f"{name}, seed {seed}: KL {kl:.3f}, compact clusters {share(model.samples, COMPACT):.3f}", flush=True)
        return Result(model.samples, kl)


def compare_losses(program: pathlib.Path, kinds: list[str], seeds: list[int]) -> None:
    """Prints the results of the example under each loss, with the same base, optimizer, length and average of the weights."""
    truth = Truth()
    for seed, kind in itertools.product(seeds, kinds):
        energy = trained(program, [f"loss.kind={kind}", f"seed={seed}", *(PERSISTENT_CHAINS if kind == "persistent_cd" else [])])
        truth.judge(kind, seed, normalised(energy, truth.test, truth.log_z, seed))


def compare(program: pathlib.Path, seeds: list[int]) -> tuple[torch.Tensor, dict[str, list[Result]]]:
    """Prints all results. Returns the test rows, and each method's result for each seed."""
    validation = true_rows(2 * ROWS, 1)[0][:3000]
    truth = Truth()
    test, log_z = truth.test, truth.log_z

    def train_with_chains(sets: list[str], rows: torch.Tensor, seed: int) -> Model:
        return normalised(trained(program, [*sets, f"seed={seed}"]), rows, log_z, seed)

    def train_in_torch(loss: Loss, rate: float, rows: torch.Tensor, seed: int) -> Model:
        return normalised(trained_without_chains(loss, rate, seed), rows, log_z, seed)

    def train_by_nce(setting: tuple[int, float], rows: torch.Tensor, seed: int) -> Model:
        components, rate = setting
        return train_in_torch(noise_contrastive(components, seed), rate, rows, seed)

    cd_setting = choose_setting("Persistent CD", SETTINGS, lambda s, seed: train_with_chains([*PERSISTENT_CD, *s], validation, seed), validation)
    components = choose_setting("Gaussians", COMPONENTS, mixture, validation)
    score_rate = choose_setting("Score matching", RATES, lambda rate, seed: train_in_torch(score_matching(), rate, validation, seed), validation)
    nce_setting = choose_setting("NCE", NCE_SETTINGS, lambda s, seed: train_by_nce(s, validation, seed), validation)
    methods: Methods = {
        "Kelvin": lambda seed: train_with_chains([], test, seed),
        "NCE, tuned": lambda seed: train_by_nce(nce_setting, test, seed),
        "Score matching, tuned": lambda seed: train_in_torch(score_matching(), score_rate, test, seed),
        "Persistent CD, tuned": lambda seed: train_with_chains([*PERSISTENT_CD, *cd_setting], test, seed),
        f"{components} Gaussians": lambda seed: mixture(components, seed),
    }
    return test, {name: [truth.judge(name, seed, method(seed)) for seed in seeds] for name, method in methods.items()}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", type=int, nargs="+", default=[1, 2, 3], help="of the final trainings; the controls are tuned with others")
    parser.add_argument("--figure", default="particles.png")
    parser.add_argument("--losses", nargs="+", metavar="KIND", help="only train the example with each of these as its loss.kind")
    parser.add_argument("--write-data", action="store_true", help="only draw the example's rows again")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    torch.set_num_threads(1)
    if args.write_data:
        np.save(DATA, true_rows(5 * ROWS, 0)[0][:ROWS].numpy())
        return
    with tempfile.TemporaryDirectory() as folder:
        program = built(folder, args.coordinator)
        if args.losses:
            compare_losses(program, args.losses, args.seeds)
        else:
            draw(*compare(program, args.seeds), args.figure)


if __name__ == "__main__":
    main()
