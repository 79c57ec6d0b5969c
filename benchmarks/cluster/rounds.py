"""Measures an averaging round on simulated cards, beside the estimate of `coordinator plan`.

    python3 -m benchmarks.cluster.rounds [--machines 2 8] [--width 3000]

Each machine is a task of `coordinator run` with one thread, one card of the stand-in (test/gpu/standin), and shared memory of its own, so
that slices take TLS over loopback. A step is a sleep, and computes nothing. A round is the difference between a training with one after
every step and a training with one at the end. Its wall time is that of separate machines only if each task has a free core. It needs Linux,
a C compiler and `unshare`.
"""
import argparse
import itertools
import json
import os
import pathlib
import shlex
import statistics
import subprocess
import sys
import tempfile

from benchmarks import ROOT
from benchmarks.program import built, run_go

STANDIN = ROOT / "test" / "gpu" / "standin"
STEPS, STEP_MS, CARDS = 16, 80, 8
OWN_SHARED_MEMORY = ["unshare", "--map-root-user", "--mount", "sh", "-c", 'mount -t tmpfs tmpfs /dev/shm && exec "$@"', "sh"]


def output(*command: object) -> str:
    return subprocess.check_output([str(word) for word in command], cwd=ROOT, text=True, stderr=subprocess.DEVNULL)


def card(program: pathlib.Path, folder: pathlib.Path) -> dict[str, str]:
    """Returns the environment of a machine with one simulated card."""
    header = run_go("list", "-m", "-f", "{{.Dir}}", "github.com/gomlx/go-xla").strip() + "/pjrt"
    output("cc", "-I", header, "-shared", "-fPIC", STANDIN / "standin.c", "-o", folder / "standin_cuda.so", "-ldl")
    (folder / "dev").mkdir()
    (folder / "dev" / "nvidia0").touch()
    cpu = next(p["path"] for p in json.loads(output(program, "backend", "list", "-o", "json"))["plugins"] if p["kind"] == "xla:cpu")
    return os.environ | {
        "KELVIN_XLA_PLUGIN": str(folder / "standin_cuda.so"), "KELVIN_GPU_ROOT": str(folder), "KELVIN_PROGRAMS": "off", "GOMAXPROCS": "1",
        "STANDIN_PLUGIN": cpu, "STANDIN_OUT": str(folder), "STANDIN_MS": f"learn={STEP_MS}",
        "STANDIN_REWRITE": shlex.join([sys.executable, "-S", str(STANDIN / "rewrite.py"), "dry"]),
    }  # fmt: skip


def experiment(folder: pathlib.Path, width: int, machines: int, every: int, split: int) -> pathlib.Path:
    keys = {
        "data": {"dataset": "two_moons", "samples": 256, "test_samples": 0}, "model": {"kind": "mlp", "hidden": [width, width]},
        "sampler": {"kind": "mala", "steps": 1}, "tempering": {"rungs": 3, "chains": CARDS, "split": split}, "optimizer": {"kind": "sgd"},
        "averaging": {"groups": machines, "every": every, "outer": "nesterov"}, "backend": {"kind": "xla:cuda", "threads": 1},
        "train": {"steps": STEPS, "batch": CARDS, "cut_every": 0, "log_every": 1, "frames": 0, "trajectory_bytes": 0},
        "evaluate": {"samples": 16, "scans": 2, "measure": 0, "figures": False},
    }  # fmt: skip
    (folder / "x.yaml").write_text(json.dumps(keys))
    return folder / "x.yaml"


def uploads(calls: pathlib.Path, size: int) -> int:
    """Counts the transfers of at least size bytes to a card, in the stand-in's log of a process."""
    return sum(kind == "up" and int(number) >= size for kind, number, *_ in map(str.split, calls.read_text().splitlines()))


def measured(program: pathlib.Path, env: dict[str, str], file: pathlib.Path, machines: int, size: int) -> tuple[float, float, float]:
    """Returns the median seconds of a step, and for the tasks without the coordinator their mean processor seconds and uploads of size bytes."""
    with tempfile.TemporaryDirectory(dir=file.parent) as run:
        command = [*OWN_SHARED_MEMORY, program, "run", file, "--out", run, "--interface", "lo", "--quiet"]
        place = {"WORLD_SIZE": str(machines), "LOCAL_WORLD_SIZE": "1", "LOCAL_RANK": "0"}
        tasks = [subprocess.Popen(command, env=env | place | {"RANK": str(rank)}, stdout=subprocess.DEVNULL) for rank in range(machines)]
        ends = [os.wait4(task.pid, 0) for task in tasks]
        if any(status for _, status, _ in ends) or json.loads(pathlib.Path(run, "run.json").read_text())["generations"] > 1:
            sys.exit("rounds: a task has failed or was lost, want a machine that is less busy")
        times = [json.loads(line)["seconds"] for line in pathlib.Path(run, "metrics.jsonl").read_text().splitlines()][:STEPS]
    steps = sorted(b - a for a, b in itertools.pairwise(times))
    processor = statistics.mean(usage.ru_utime + usage.ru_stime for _, _, usage in ends[1:])
    return steps[len(steps) // 2], processor, statistics.mean(uploads(file.parent / f"calls.{task.pid}", size) for task in tasks[1:])


def estimated(program: pathlib.Path, file: pathlib.Path) -> float:
    """Returns the seconds for which the plan lets the cards wait in a step, without the wire."""
    plan = output(program, "plan", file, "--link-speed", "100Tbit", "--step-time", f"{STEP_MS}ms", "-o", "json")
    return float(json.loads(plan)["efficiency"]["waiting"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--machines", type=int, nargs="+", default=[2])
    parser.add_argument("--width", type=int, default=3000, help="of the two layers; 6000 has 36 million parameters")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    size = 4 * (args.width**2 + 5 * args.width + 1)  # bytes of the parameters
    with tempfile.TemporaryDirectory(dir="/var/tmp") as name:  # TMPDIR may be in /dev/shm, which the tasks do not share.
        folder = pathlib.Path(name)
        program = built(folder, args.coordinator)
        env = card(program, folder)
        for machines in args.machines:
            often, once = (measured(program, env, experiment(folder, args.width, machines, every, 1), machines, size) for every in (1, STEPS))
            with_rounds, without = (estimated(program, experiment(folder, args.width, machines, every, CARDS)) for every in (1, 10**9))
            wall, (processor, uploaded) = often[0] - once[0], ((a - b) / (STEPS - 1) for a, b in zip(often[1:], once[1:]))
            print(f"{machines} machines, {size / 1e6:.1f} MB: a step takes {1e3 * once[0]:.0f} ms, and a round {1e3 * wall:.0f} ms, "
                  f"or {1e3 * processor:.0f} processor ms and {uploaded:.2f} uploads in a process; plan estimates {1e3 * (with_rounds - without):.0f} ms", flush=True)  # fmt: skip


if __name__ == "__main__":
    main()
