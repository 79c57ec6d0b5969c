"""The tasks of the benchmark of learning with frames of dipeptides at 300 K. Their files are in the folder $KELVIN_DATA.

ala2_coordinates.npy  Five backbone atoms in Å, from examples/data of github.com/coarse-graining/cgnet (Wang et al. 2019, BSD 3-Clause).
heavy.npy             All ten heavy atoms in Å, by `python3 -m benchmarks.learning.simulate_alanine`.
proline.npy           The twelve heavy atoms of proline dipeptide in Å, five of which are a ring, by the same script with --proline.

The KL divergence of these tasks is that of the Ramachandran plot, and rare_error is that of the free energy of the state φ > 0, in kT.
"""
import functools
import math
from collections.abc import Callable

import numpy as np
import torch
from numpy.random import Generator
from torch import Tensor, nn

from benchmarks.learning import judge
from benchmarks.learning.controls import batch_of, minimise, shares_left
from benchmarks.learning.internal_coordinates import InternalMixture, Tree, measure_parts, to_cartesian, to_internal
from benchmarks.learning.mixtures import Mixture
from benchmarks.learning.physics import Solver, System
from benchmarks.learning.shapes import find_file
from benchmarks.learning.tasks import Energy, Error, mlp

BACKBONE: Tree = [(0,), (1, 0), (2, 1, 0), (3, 2, 1)]
# After the backbone come the β carbon, the two methyl carbons and the two oxygens.
HEAVY_ATOMS: Tree = [*BACKBONE, (2, 1, 3), (0, 1, 2), (4, 3, 2), (0, 1, 6), (3, 2, 4)]
# The ring of proline goes on from the β carbon, and ends at the nitrogen.
PROLINE: Tree = [*HEAVY_ATOMS, (5, 2, 1), (10, 5, 2)]
BINS, DRAWS, RARE_PHI = 24, 100_000, (0, 2.2)


class Beads(nn.Module):
    """An MLP of standardised bonds, angles, torsions and distances, plus fixed harmonic bonds and angles, like CGnet."""

    mean: Tensor
    std: Tensor

    def __init__(self, rows: Tensor, tree: Tree):
        super().__init__()
        self.tree, self.stiff = tree, 2 * len(tree) - 1
        self.pairs = [list(side) for side in zip(*((i, j) for j in range(1, len(tree) + 1) for i in range(j) if tree[j - 1][0] != i))]
        features = self.measure(rows)
        variances, torsions = features.var(0), slice(self.stiff, self.stiff + 2 * (len(tree) - 2))
        variances[torsions] = variances[torsions].view(2, -1).mean(0).repeat(2)  # A cosine and its sine keep their circle.
        self.register_buffer("mean", features.mean(0).float())
        self.register_buffer("std", variances.sqrt().float())
        self.mlp = mlp(nn.SiLU, [64, 64], features.shape[1])

    def measure(self, x: Tensor) -> Tensor:
        distances = (x[:, self.pairs[0]] - x[:, self.pairs[1]]).square().sum(2).sqrt()
        return torch.cat([*measure_parts(x, self.tree), distances], 1)

    def forward(self, x: Tensor) -> Tensor:
        z = (self.measure(x) - self.mean) / self.std
        return self.mlp(z)[:, 0] + z[:, : self.stiff].square().sum(1) / 2


class Molecule(System):
    """Frames [n, beads, 3] of a file, in the form that a function gives them. Every fifth frame is a test frame, or the last fifth."""

    networks = ("formula",)

    def __init__(self, file: str, tree: Tree, form: Callable[[np.ndarray], np.ndarray] = lambda x: x, tests_last: bool = False):
        self.file, self.tree, self.form, self.dim, self.tests_last = file, tree, form, 3 * len(tree) + 3, tests_last

    @functools.cached_property
    def parts(self) -> list[np.ndarray]:
        frames = self.form(np.load(find_file(self.file)))
        is_test = np.arange(len(frames)) >= 0.8 * len(frames) if self.tests_last else np.arange(len(frames)) % 5 == 4
        return [frames[~is_test], frames[is_test]]

    @functools.cached_property
    def frames(self) -> Tensor:
        """The training frames in float64."""
        return torch.tensor(self.parts[0]).double()

    @functools.cached_property
    def mixture(self) -> InternalMixture:
        return InternalMixture(self.frames, self.tree)

    def split(self, test_rows: int, rng: Generator) -> list[np.ndarray]:
        return self.parts

    def draw(self, n: int, rng: Generator) -> np.ndarray:
        return self.parts[1][:n]

    def energy(self, x: Tensor) -> Tensor:
        raise ValueError("the true energy of a molecule's beads is not known")

    def formula(self) -> nn.Module:
        return Beads(self.frames, self.tree)

    def count_torsions(self, q: Tensor, weights: Tensor | None = None, bins: int = BINS) -> tuple[np.ndarray, float]:
        """The Ramachandran plot of internal coordinates, [bins, bins], and the free energy of the rare state in kT."""
        phi, psi = ((q[:, self.mixture.stiff :][:, :2] + math.pi) % (2 * math.pi) - math.pi).T.numpy()
        shares = np.full(len(q), 1 / len(q)) if weights is None else weights.numpy()
        rare = max(shares[(phi > RARE_PHI[0]) & (phi < RARE_PHI[1])].sum(), 1e-9)
        return np.histogram2d(phi, psi, bins, [[-math.pi, math.pi]] * 2, weights=shares)[0], math.log((1 - rare) / rare)

    def compare_torsions(self, q: Tensor, weights: Tensor | None = None) -> tuple[float, float]:
        """The KL divergence of that plot from the training frames', and the error of that free energy."""
        (found, rare), (true, true_rare) = self.count_torsions(q, weights), self.count_torsions(to_internal(self.frames, self.tree))
        return float((true * np.log(np.maximum(true, 1e-12) / np.maximum(found, 1e-6))).sum()), abs(rare - true_rare)

    @torch.random.fork_rng(devices=[])
    def error(self, energy: Energy, rows: Tensor | None = None, mixture: Mixture | None = None, anneal: judge.Annealing | None = None) -> Error:
        """Importance sampling in internal coordinates. It sees intact molecules only, and the energy must not depend on rotations."""
        torch.manual_seed(0)
        q = self.mixture.propose(DRAWS)
        log_weights = -judge.evaluate(energy, to_cartesian(q, self.tree)) - self.mixture.log_proposal(q)
        log_z = float(log_weights.logsumexp(0)) - math.log(DRAWS)
        test = torch.tensor(self.parts[1]).double()
        nll = float(judge.evaluate(energy, test - test.mean(1, keepdim=True)).mean()) + log_z
        kl, rare_error = self.compare_torsions(q, log_weights.softmax(0))
        return Error(kl, nll, log_z, judge.effective_size(log_weights), rare_error=rare_error)

    def contrast_potential(self, net: nn.Module, _rows: Tensor, seconds: float = 20) -> Energy:
        """NCE against the mixture in internal coordinates, as in potential contrasting (Ding and Zhang 2022)."""
        sets = [(to_cartesian(q, self.tree).float(), self.mixture.log_proposal(q).float())
                for q in (to_internal(self.frames, self.tree), self.mixture.propose(2 * DRAWS))]
        shift = float((judge.evaluate(net, sets[0][0]) + sets[0][1]).mean())
        optimizer = torch.optim.AdamW(net.parameters(), 0.003, weight_decay=0.05)
        for left in shares_left(seconds):
            chosen = [batch_of(torch.arange(len(x)), 256) for x, _ in sets]
            x, log_noise = (torch.cat([part[k][i] for part, i in zip(sets, chosen)]) for k in range(2))
            real, noise = (net(x) + log_noise - shift).chunk(2)
            minimise(optimizer, (nn.functional.softplus(real) + nn.functional.softplus(-noise)).mean(), left)
        return net

    def controls(self) -> dict[str, Solver]:
        return {"mixture in internal coordinates": lambda _net, _rows: self.mixture.energy, "potential contrasting": self.contrast_potential}


def centre(frames: np.ndarray) -> np.ndarray:
    """As users do it, in the float32 of the file."""
    return frames - frames.mean(1, keepdims=True)


TASKS = {
    "beads5": Molecule("ala2_coordinates.npy", BACKBONE),
    "beads5_centred": Molecule("ala2_coordinates.npy", BACKBONE, centre),
    "beads5_xtc": Molecule("ala2_coordinates.npy", BACKBONE, lambda x: centre(x).round(2)),  # An XTC file keeps a thousandth of a nanometre.
    "atoms10": Molecule("heavy.npy", HEAVY_ATOMS),
    "beads5_block": Molecule("ala2_coordinates.npy", BACKBONE, tests_last=True),
    "atoms10_block": Molecule("heavy.npy", HEAVY_ATOMS, tests_last=True),
    # No default may be chosen on the following ones.
    "proline": Molecule("proline.npy", PROLINE, tests_last=True),
    # The backbone and the two oxygens, in nanometres.
    "beads7": Molecule("heavy.npy", [*BACKBONE, (0, 1, 2), (3, 2, 4)], lambda x: x[:, [0, 1, 2, 3, 4, 8, 9]] / 10),
}
