"""What `coordinator plan` predicts for four replicas on one Linux machine, beside what the training then needs: predicted, measured.

colour              32×32 colour images with the defaults of tempering.path: noise; they are made up, since only their shape matters
rungs:W, ladders:W  an MLP with two hidden layers of W units, with a rung or a quarter of the ladders on each replica
single:W            that MLP with one shard, on one replica"""
import argparse
import json
import tempfile

import numpy as np

from benchmarks.cluster.local_cluster import Cluster, cluster
from benchmarks.program import built

BACKENDS = ["go", "xla:cpu"]
REPLICAS = 4
STEPS = 8  # of each phase of colour; the first two are not timed, since they compile
COLOUR = f"""
name: colour
data: {{path: images.npy, divide: 255}}
tempering: {{path: noise, split: {REPLICAS}}}
loss: {{contrast_from: {STEPS}}}
train: {{steps: 1000}}
"""
# So few rows and chains that a step is little more than an update of the parameters.
WIDE = """
name: wide
data: {dataset: two_moons}
model: {kind: mlp}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 1}
tempering: {rungs: 2, chains: 4}
optimizer: {lr: 1.0e-5}
train: {steps: 1000000, batch: 4, frames: 0, cut_every: 1}
"""
LAYOUTS = {
    "single": [],
    "rungs": ["tempering.placement=rung", f"tempering.rungs={REPLICAS}"],
    "ladders": [f"tempering.split={REPLICAS}", f"tempering.chains={4 * REPLICAS}", f"train.batch={4 * REPLICAS}"],
}


def images(n: int) -> np.ndarray:
    """Returns [n, 3, 32, 32] bytes: squares of 4×4 pixels in random colours, with some noise."""
    random = np.random.default_rng(0)
    squares = random.integers(0, 224, (n, 3, 8, 8)).repeat(4, axis=2).repeat(4, axis=3)
    return (squares + random.integers(0, 32, squares.shape)).astype(np.uint8)


def write(c: Cluster, case: str) -> list[str]:
    """Writes the experiment of a case to x.yaml, and returns its further keys."""
    if case == "colour":
        np.save(c.folder / "images.npy", images(4096))
        (c.folder / "x.yaml").write_text(COLOUR)
        return []
    layout, width = case.split(":")
    (c.folder / "x.yaml").write_text(WIDE)
    return [*LAYOUTS[layout], f"model.hidden=[{width},{width}]"]


def compare(c: Cluster, case: str, backend: str, settings: list[str]) -> None:
    """Trains a case for at least 2·STEPS steps, and prints its row of the table."""
    keys = [*write(c, case), f"backend.kind={backend}", "train.log_every=1", *settings]
    experiment = ["x.yaml", *(f"--set={key}" for key in keys)]
    replicas = 1 if case.startswith("single") else REPLICAS
    plan = json.loads(c.run("plan", *experiment, "--replicas", str(replicas), "-o", "json"))
    c.train(replicas, *experiment)
    metrics = c.folder / "run" / "metrics.jsonl"
    steps = 2 * STEPS if case == "colour" else 10 * STEPS  # the MLP's are short, and its memory grows for some checkpoints
    c.until(lambda: metrics.exists() and metrics.read_text().count("\n") >= steps)
    predicted, measured = sorted(r["process"] / 1e6 for r in plan["replicas"]), sorted(c.peaks("r"))
    cell = "{:,.0f}, {:,}".format
    other = cell(predicted[-2], measured[-2]) if replicas > 1 else "–"
    row = [cell(predicted[-1], measured[-1]), other, cell(plan["coordinator"]["train"] / 1e6, c.peaks("c")[0])]
    times = ["–", "–"]
    if case == "colour":
        ends = [json.loads(line)["seconds"] for line in metrics.read_text().splitlines()[:steps]]
        times = [f"{plan['time'][key]:.2f}, {np.median(np.diff(ends[first + 1:first + STEPS])):.2f}" for key, first in (("shared_matching", 0), ("shared", STEPS))]
    print(f"| `{case}` | `{backend}` |", " | ".join(row + times), "|", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", default=["colour", "rungs:1584", "ladders:1584", "rungs:3168", "ladders:3168", "single:3168"])
    parser.add_argument("--backend", choices=BACKENDS, help="default: both")
    parser.add_argument("--set", action="append", default=[], help="a key of the experiment, such as tempering.chains=32")
    parser.add_argument("--coordinator", help="the program coordinator, with replica beside it; default: built from this repository")
    args = parser.parse_args()
    print("| case | backend | lead, MB | largest other replica | coordinator | step of score matching, s | with chains |\n|---|---|---|---|---|---|---|")
    with tempfile.TemporaryDirectory() as folder:
        programs = built(folder, args.coordinator, replica=True).parent
        for case in args.cases:
            for backend in [args.backend] if args.backend else BACKENDS:
                with cluster(programs) as c:
                    compare(c, case, backend, args.set)


if __name__ == "__main__":
    main()
