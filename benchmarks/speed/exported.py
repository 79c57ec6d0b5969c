"""The time of one row in an exported model, beside that in the network's own file, in onnxruntime on one thread.

    KELVIN_DATA=FOLDER python3 -m benchmarks.speed.exported [TASK:NETWORK ...] [--steps 100]

The cases are those of benchmarks.learning. Their trainings are short, since the operators do not depend on the weights.
"""
import argparse
import pathlib
import subprocess
import tempfile
import time

import numpy as np
import onnxruntime

from benchmarks.learning.case import Case
from benchmarks.program import built

CASES = ["rings:silu32", "curved20:silu256", "few16:silu", "miniboone:silu", "miniboone:silu256"]
ROUNDS, CALLS = 30, 200


def time_row(files: list[pathlib.Path], row: np.ndarray) -> list[float]:
    """Returns the processor seconds of a call for each file, in its quickest round. The files take turns, so that they see the same machine."""
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    sessions = [onnxruntime.InferenceSession(str(file), options, providers=["CPUExecutionProvider"]) for file in files]

    def time_calls(session: onnxruntime.InferenceSession) -> float:
        inputs, began = {session.get_inputs()[0].name: row}, time.process_time()
        for _ in range(CALLS):
            session.run(None, inputs)
        return (time.process_time() - began) / CALLS

    rounds = [[time_calls(session) for session in sessions] for _ in range(ROUNDS)]
    return [min(seconds) for seconds in zip(*rounds)]


def time_case(name: str, program: pathlib.Path, steps: int) -> list[float]:
    """Trains a case, and returns the seconds of a row in the network's file and in the exported one."""
    task, _, network = name.partition(":")
    case = Case(task, network, seed=0)
    with tempfile.TemporaryDirectory() as temporary:
        folder = pathlib.Path(temporary)
        experiment, run, exported = case.write_experiment(folder, has_figures=False), folder / "run", folder / "model.onnx"
        subprocess.run([program, "train", experiment, "--out", run, "--quiet", f"--set=train.steps={steps}"], check=True, stdout=subprocess.DEVNULL)
        subprocess.run([program, "params", "export", "--run", run, "--out", exported], check=True, stdout=subprocess.DEVNULL)
        return time_row([folder / "energy.onnx", exported], case.embed(case.test[:1]).numpy())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", default=CASES, metavar="TASK:NETWORK", help=f"by default {', '.join(CASES)}")
    parser.add_argument("--steps", type=int, default=100, help="the length of the trainings")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        program = built(folder, args.coordinator)
        print("| case | network, µs | exported, µs | ratio |\n|---|---|---|---|")
        for name in args.cases:
            own, exported = time_case(name, program, args.steps)
            print(f"| {name} | {1e6 * own:.1f} | {1e6 * exported:.1f} | {exported / own:.1f} |", flush=True)


if __name__ == "__main__":
    main()
