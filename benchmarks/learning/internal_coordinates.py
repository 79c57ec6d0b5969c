"""Bonds, angles and torsions of a molecule, in which the benchmark judges its energies without Kelvin. Rows are [n, beads, 3]."""
import math

import torch
from torch import Tensor
from torch.linalg import cross

# Entry i places bead i + 1: by its distance from the first bead of the entry, its angle with the second, and its torsion with the third.
Tree = list[tuple[int, ...]]


def normalise(v: Tensor) -> Tensor:
    return v / v.square().sum(-1, keepdim=True).sqrt()


def measure_parts(x: Tensor, tree: Tree) -> list[Tensor]:
    """Bonds [n, beads − 1], angles [n, beads − 2], and the cosines and the sines of the torsions, each [n, beads − 3]."""
    first, second, third = ([entry[k] for entry in tree[k:]] for k in range(3))
    bonds = x[:, 1:] - x[:, first]
    outer, axis, inner = normalise(bonds[:, 1:]), normalise(x[:, first[1:]] - x[:, second]), x[:, second[1:]] - x[:, third]
    before, after = normalise(cross(inner, axis[:, 1:])), normalise(cross(axis[:, 1:], outer[:, 1:]))
    angles = (-(outer * axis).sum(-1)).clamp(-1 + 1e-6, 1 - 1e-6).acos()
    return [bonds.square().sum(-1).sqrt(), angles, (before * after).sum(-1), (cross(before, after) * axis[:, 1:]).sum(-1)]


def to_internal(x: Tensor, tree: Tree) -> Tensor:
    """[n, 3·beads − 6]: the bonds, the angles, then the torsions."""
    bonds, angles, cosines, sines = measure_parts(x, tree)
    return torch.cat([bonds, angles, torch.atan2(sines, cosines)], 1)


def to_cartesian(q: Tensor, tree: Tree) -> Tensor:
    """The inverse of to_internal, as centred frames in one orientation."""
    bonds, angles, torsions = q.split([len(tree), len(tree) - 1, len(tree) - 2], 1)
    axes = torch.eye(3, dtype=q.dtype)
    x = [0 * q[:, :3], bonds[:, :1] * axes[0]]
    for i, entry in enumerate(tree[1:], 1):
        axis = normalise(x[entry[0]] - x[entry[1]])
        normal = normalise(cross(x[entry[1]] - x[entry[2]] if i > 1 else x[0] + axes[1], axis))
        angle, torsion = angles[:, i - 1, None], torsions[:, i - 2, None] if i > 1 else 0 * q[:, :1]
        across = torsion.cos() * cross(normal, axis) + torsion.sin() * normal
        x.append(x[entry[0]] + bonds[:, i, None] * (angle.sin() * across - angle.cos() * axis))
    frames = torch.stack(x, 1)
    return frames - frames.mean(1, keepdim=True)


def measure_log_volume(q: Tensor, tree: Tree) -> Tensor:
    """The Jacobian from internal coordinates and all rotations to orthonormal coordinates of centred frames, [n]."""
    bonds, angles = q[:, : len(tree)], q[:, len(tree) : 2 * len(tree) - 1]
    return 2 * bonds.abs().log().sum(1) + angles.sin().abs().log().sum(1) + math.log(8 * math.pi**2 / (len(tree) + 1) ** 1.5)


class InternalMixture:
    """Twelve Gaussians in internal coordinates, with each torsion cut where the rows are rarest. As a proposal it has a wide part too, with
    independent coordinates and a uniform φ and ψ, which are the first two torsions."""

    components, wide_share, widening = 12, 0.2, 1.25

    def __init__(self, rows: Tensor, tree: Tree):
        from sklearn.mixture import GaussianMixture

        self.tree, self.stiff = tree, 2 * len(tree) - 1
        q, grid = to_internal(rows.double(), tree), torch.linspace(-math.pi, math.pi, 73).double()
        self.cuts = grid[(4 * (grid[:, None, None] - q[:, self.stiff :]).cos()).exp().mean(1).argmin(0)]
        q = self.wrap(q)
        self.mean, self.std = q.mean(0), q.std(0)
        fit = GaussianMixture(self.components, random_state=0, reg_covar=1e-4).fit((q - self.mean) / self.std)
        weights, means, covariances = map(torch.tensor, (fit.weights_, fit.means_, fit.covariances_))
        parts = torch.distributions.MultivariateNormal(self.mean + self.std * means, self.std * covariances * self.std[:, None])
        self.fitted = torch.distributions.MixtureSameFamily(torch.distributions.Categorical(weights), parts)
        self.wide = torch.distributions.Normal(self.mean, self.widening * self.std)
        self.is_free = torch.isin(torch.arange(len(self.mean)), torch.tensor([self.stiff, self.stiff + 1]))

    def wrap(self, q: Tensor) -> Tensor:
        return torch.cat([q[:, : self.stiff], (q[:, self.stiff :] - self.cuts) % (2 * math.pi) + self.cuts], 1)

    def energy(self, x: Tensor) -> Tensor:
        """−log p of frames under the twelve Gaussians, [n]."""
        q = self.wrap(to_internal(x.double().view(len(x), -1, 3), self.tree))
        return measure_log_volume(q, self.tree) - self.fitted.log_prob(q)

    def log_proposal(self, q: Tensor) -> Tensor:
        """The log density of the proposal's frames at internal coordinates, [n]."""
        q = self.wrap(q)
        wide = self.wide.log_prob(q).masked_fill(self.is_free, -math.log(2 * math.pi)).sum(1)
        both = torch.logaddexp(wide + math.log(self.wide_share), self.fitted.log_prob(q) + math.log1p(-self.wide_share))
        return both - measure_log_volume(q, self.tree)

    def propose(self, n: int) -> Tensor:
        """The internal coordinates of about n draws of the proposal. The few beyond a cut are left out."""
        wide = self.wide.sample((int(self.wide_share * n),))
        wide = self.wrap(torch.where(self.is_free, 2 * math.pi * torch.rand_like(wide), wide))
        fitted = torch.cat([self.fitted.sample((1000,)) for _ in range((n - len(wide)) // 1000)])
        return torch.cat([wide, fitted[((self.wrap(fitted) - fitted).abs() < 1).all(1)]])
