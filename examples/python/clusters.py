"""Compares samples of ../particles.yaml with its data, by the distances of their pairs and the share of compact clusters."""
import argparse
import pathlib

import numpy as np

DATA = pathlib.Path(__file__).parents[1] / "data" / "particles.npy"
BARRIER = 4  # the distance between the two wells of a pair
COMPACT = 4  # the pairs in the inner well, in a compact cluster


def describe(x: np.ndarray) -> str:
    """x is [n, 8], four particles in a plane."""
    p = x.reshape(-1, 4, 2)
    first, second = np.triu_indices(4, 1)
    distances = np.linalg.norm(p[:, first] - p[:, second], axis=2)
    inner = distances < BARRIER
    wells = " and ".join(f"{d.mean():.2f} ± {d.std():.2f}" for d in (distances[inner], distances[~inner]))
    return f"distances {wells}; {(inner.sum(1) == COMPACT).mean():.0%} compact clusters"


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("samples", help="a CSV file from coordinator sample")
    samples = np.loadtxt(parser.parse_args().samples, delimiter=",", skiprows=1)
    print("data:   ", describe(np.load(DATA)))
    print("samples:", describe(samples))
