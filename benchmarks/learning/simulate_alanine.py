"""Writes heavy.npy: frames of the ten heavy atoms of alanine dipeptide in Å, from a simulation in vacuum at 300 K (ff99SB-ILDN).

    python3 -m benchmarks.learning.simulate_alanine FOLDER

A bias on φ lets the molecule cross its barrier, and rejection then leaves unbiased frames. It needs OpenMM, and takes about two minutes.
With --proline it writes proline.npy, the twelve heavy atoms of proline dipeptide, in half a minute and without a bias.
"""
import argparse
import pathlib
from typing import Any

import numpy as np
import torch

from benchmarks.learning.internal_coordinates import Tree, to_cartesian, to_internal
from benchmarks.learning.molecules import HEAVY_ATOMS, PROLINE

ATOMS = [("ACE", "C"), ("ALA", "N"), ("ALA", "CA"), ("ALA", "C"), ("NME", "N"), ("ALA", "CB"), ("ACE", "CH3"), ("NME", "C"), ("ACE", "O"), ("ALA", "O")]
BONDS = [1.33, 1.46, 1.53, 1.33, 1.53, 1.52, 1.45, 1.23, 1.23]
DEGREES = [122, 110, 116, 110, 116, 122, 123, 121, -80, 70, -122, 180, 180, 180, 180]  # the angles and torsions of L-alanine
PROLINE_ATOMS = [(residue.replace("ALA", "PRO"), atom) for residue, atom in ATOMS] + [("PRO", "CG"), ("PRO", "CD")]
PROLINE_BONDS = [*BONDS, 1.53, 1.53]
PROLINE_DEGREES = [122, 110, 116, 103, 116, 122, 123, 121, 104, 103, -70, 70, -118, 180, 180, 180, 180, 25, -35]
PROLINE_FRAMES, PROLINE_STEPS = 8000, 100  # between two frames
KT, ORDERS = 2.494, np.arange(1, 7)  # in kJ/mol; and the waves of the bias
WAVES = [f"{function}({order}*theta)" for function in ("cos", "sin") for order in ORDERS]


def start_simulation(atoms: list[tuple[str, str]], tree: Tree, bonds: list[float], degrees: list[int]) -> tuple[Any, list[int]]:
    """Returns a context of OpenMM whose parameter c0, c1, … weigh the WAVES, and the indices of the heavy atoms."""
    import openmm
    from openmm import app, unit

    start = to_cartesian(torch.tensor([[*bonds, *np.radians(degrees)]]), tree)[0].numpy() / 10
    topology, positions = app.Topology(), []
    chain = topology.addChain()
    for name in ("ACE", atoms[1][0], "NME"):
        residue = topology.addResidue(name, chain)
        for (of, atom), position in zip(atoms, start):
            if of == name:
                topology.addAtom(atom, app.Element.getBySymbol(atom[0]), residue)
                positions.append(openmm.Vec3(*position))
    topology.createStandardBonds()
    field, model = app.ForceField("amber99sbildn.xml"), app.Modeller(topology, positions * unit.nanometer)
    platform = openmm.Platform.getPlatformByName("Reference")
    model.addHydrogens(field, platform=platform)
    by_name = {(atom.residue.name, atom.name): atom.index for atom in model.topology.atoms()}
    indices = [by_name[atom] for atom in atoms]
    bias = openmm.CustomTorsionForce("+".join(f"c{k}*{wave}" for k, wave in enumerate(WAVES)))
    for k in range(len(WAVES)):
        bias.addGlobalParameter(f"c{k}", 0)
    bias.addTorsion(*indices[:4])
    system = field.createSystem(model.topology, constraints=app.HBonds, hydrogenMass=3 * unit.amu)
    system.addForce(bias)
    integrator = openmm.LangevinMiddleIntegrator(300, 2, 0.003)
    integrator.setRandomNumberSeed(1)
    context = openmm.Context(system, integrator, platform)
    context.setPositions(model.positions)
    openmm.LocalEnergyMinimizer.minimize(context)
    return context, indices


def measure_waves(frames: np.ndarray) -> np.ndarray:
    """The WAVES at the φ of frames, [n, waves]."""
    phases = np.outer(to_internal(torch.tensor(frames), HEAVY_ATOMS)[:, 2 * len(HEAVY_ATOMS) - 1], ORDERS)
    return np.c_[np.cos(phases), np.sin(phases)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--frames", type=int, default=67_000, help="under the bias, of which about a sixth are kept")
    parser.add_argument("--proline", action="store_true")
    args = parser.parse_args()
    if args.proline:
        context, indices = start_simulation(PROLINE_ATOMS, PROLINE, PROLINE_BONDS, PROLINE_DEGREES)
    else:
        context, indices = start_simulation(ATOMS, HEAVY_ATOMS, BONDS, DEGREES)

    def advance(steps: int) -> np.ndarray:
        context.getIntegrator().step(steps)
        return 10 * np.array(context.getState(getPositions=True).getPositions(asNumpy=True)._value)[indices]

    if args.proline:
        advance(100 * PROLINE_STEPS)  # to warm up
        np.save(args.folder / "proline.npy", np.array([advance(PROLINE_STEPS) for _ in range(PROLINE_FRAMES)], "float32"))
        return
    bias = np.zeros(len(WAVES))
    for _ in range(4000):  # well-tempered metadynamics
        here = measure_waves(advance(100)[None])[0]
        bias += 0.03 * np.exp(-(here @ bias) / 5) * np.tile(np.exp(-((0.3 * ORDERS) ** 2) / 2), 2) * here
        for k, weight in enumerate(bias):
            context.setParameter(f"c{k}", KT * weight)
    frames = np.array([advance(60) for _ in range(args.frames)])
    log_weights = measure_waves(frames) @ bias
    is_kept = np.random.default_rng(0).random(len(frames)) < np.exp(log_weights - log_weights.max())
    np.save(args.folder / "heavy.npy", frames[is_kept][::2].astype("float32"))


if __name__ == "__main__":
    main()
