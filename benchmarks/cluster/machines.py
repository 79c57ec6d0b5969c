"""Times one model's steps on simulated machines: processes in network namespaces, with limited links and stand-in cards.

    python3 -m benchmarks.cluster.machines [--machines 2 4 8] [--exchanges split bf16 delay] [--figure FILE]
    python3 -m benchmarks.cluster.machines --host

By default, card and link are ten times slower than for JEM at 25 Gbit/s, so that the processor is not the limit. The script prints the
median step in wall time, beside the estimate of `coordinator plan` and the time of card and wire alone. With --host the links are not limited
and the cards compute nothing, and it prints the processor time that a second machine adds to a step of a process, for a megabyte of
parameters. It needs Linux, root, `ip`, `tc`, `unshare` and a C compiler, and touches no network but its own.
"""
import argparse
import itertools
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time
from typing import Any

from benchmarks.cluster.rounds import card, output
from benchmarks.program import built

ROWS = 4  # and chains, of a machine
WARM_STEPS = 3  # They compile, and fill the links.
TIME_LIMIT = 420  # seconds of a training
INSIDE = "KELVIN_OWN_NETWORK"
EXCHANGES = {
    "split": "one split, float32",
    "fp32": "sync, float32",
    "bf16": "sync, bfloat16",
    "delay": "sync, bfloat16, delayed",
}


def connect(machines: int, mbit: float) -> None:
    """Makes a bridge with a namespace for each machine; mbit 0 is no limit. The caller has a network and mounts of its own."""
    script = ["mount -t tmpfs tmpfs /run", "ip link add br0 type bridge", "ip link set br0 up"]
    for m in range(machines):
        script += [
            f"ip netns add m{m}; ip link add port{m} type veth peer name eth0 netns m{m}; ip link set port{m} master br0 up",
            f"ip -n m{m} addr add 10.77.0.{m + 1}/24 dev eth0; ip -n m{m} link set eth0 up; ip -n m{m} link set lo up",
            f"ip -n m{m} route replace 10.77.0.0/24 dev eth0 congctl cubic",
        ]
        if mbit:
            limit = f"root tbf rate {mbit}mbit burst 32kb latency 500ms"
            script.append(f"tc -n m{m} qdisc add dev eth0 {limit}; tc qdisc add dev port{m} {limit}")
    subprocess.run(["sh", "-ec", "\n".join(script)], check=True)


def count_weights(width: int) -> int:
    return width**2 + 5 * width + 1


def write_experiment(folder: pathlib.Path, width: int, steps: int, machines: int, exchange: str) -> pathlib.Path:
    split = machines if exchange == "split" else 1
    keys: dict[str, Any] = {
        "data": {"dataset": "two_moons", "samples": 256, "test_samples": 0},
        "model": {"kind": "mlp", "hidden": [width, width]},
        "loss": {"kind": "persistent_cd"},
        "sampler": {"kind": "langevin", "steps": 1, "step_size": 0.001},
        "tempering": {"rungs": 1, "chains": ROWS * split, "split": split},
        "optimizer": {"kind": "sgd"},
        "backend": {"kind": "xla:cuda", "threads": 1},
        "train": {"steps": steps, "batch": ROWS * split, "cut_every": 0, "log_every": 1, "frames": 0, "trajectory_bytes": 0},
        "evaluate": {"samples": 4, "scans": 2, "measure": 0, "figures": False},
    }
    if machines > split:
        keys["averaging"] = {"groups": machines, "outer": "sync", "format": "fp32" if exchange == "fp32" else "bf16"}
        keys["averaging"] |= {"delay": True} if exchange == "delay" else {}
    file = folder / "x.yaml"
    file.write_text(json.dumps(keys))
    return file


def read_processor_seconds(task: subprocess.Popen[bytes]) -> float:
    return sum(map(int, pathlib.Path(f"/proc/{task.pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


def read_records(run: pathlib.Path) -> list[dict[str, Any]]:
    """The complete lines of a run's metrics after its first steps."""
    file = run / "metrics.jsonl"
    lines = file.read_text().split("\n")[:-1] if file.exists() else []
    return [record for record in map(json.loads, lines) if "loss" in record and record["step"] >= WARM_STEPS]


def train(program: pathlib.Path, env: dict[str, str], file: pathlib.Path, machines: int) -> tuple[float, float]:
    """Returns the median seconds of a step, and the processor seconds of a step in the last task."""
    with tempfile.TemporaryDirectory(dir=file.parent) as name:
        run = pathlib.Path(name)
        own_memory = ["sh", "-c", 'mount -t tmpfs tmpfs /dev/shm && exec "$@"', "sh"]
        command = [*own_memory, str(program), "run", str(file), "--out", name, "--interface", "eth0", "--quiet"]
        env = env | {"WORLD_SIZE": str(machines), "LOCAL_WORLD_SIZE": "1", "LOCAL_RANK": "0"}
        tasks = [subprocess.Popen(["ip", "netns", "exec", f"m{m}", *command], env=env | {"RANK": str(m)}, stdout=subprocess.DEVNULL) for m in range(machines)]
        marks: dict[int, float] = {}
        deadline = time.monotonic() + TIME_LIMIT
        try:
            while tasks[-1].poll() is None and time.monotonic() < deadline:
                if records := read_records(run):
                    marks.setdefault(records[-1]["step"], read_processor_seconds(tasks[-1]))
                time.sleep(0.05)
            codes = [task.wait(max(1, deadline - time.monotonic())) for task in tasks]
        finally:
            for task in tasks:
                task.kill()
        if any(codes) or json.loads((run / "run.json").read_text())["generations"] > 1:
            sys.exit("machines: a task has failed or was lost, want a machine that is less busy")
        times = [record["seconds"] for record in read_records(run)]
    first, *_, last, _ = sorted(marks)  # The last mark may have some of the evaluation.
    return statistics.median(b - a for a, b in itertools.pairwise(times)), (marks[last] - marks[first]) / (last - first)


def estimate(program: pathlib.Path, file: pathlib.Path, mbit: float, card_ms: int) -> float:
    """The seconds of a step by `coordinator plan`."""
    flags = ["--link-speed", f"{mbit}Mbit", "--step-time", f"{card_ms}ms", "--gpus-per-machine", 1, "-o", "json"]
    return card_ms / 1e3 + float(json.loads(output(program, "plan", file, *flags))["efficiency"]["waiting"])


def measure_steps(program: pathlib.Path, folder: pathlib.Path, args: argparse.Namespace) -> list[dict[str, Any]]:
    env = card(program, folder) | {"STANDIN_MS": f"gradient={args.card_ms}"}
    del env["STANDIN_REWRITE"]
    results = []
    for exchange, machines in itertools.product(args.exchanges, args.machines):
        file = write_experiment(folder, args.width, 12, machines, exchange)
        sent_bits = 16 * count_weights(args.width) * 2 * (machines - 1) / machines
        seconds = {"step": train(program, env, file, machines)[0], "plan": estimate(program, file, args.mbit, args.card_ms)}
        seconds["card_and_wire"] = args.card_ms / 1e3 + sent_bits / (1e6 * args.mbit)
        results.append({"exchange": exchange, "machines": machines} | {f"{key}_ms": round(1e3 * value) for key, value in seconds.items()})
        print(json.dumps(results[-1]), flush=True)
    return results


def measure_host(program: pathlib.Path, folder: pathlib.Path, exchanges: list[str]) -> None:
    width, steps = 2000, 120
    env = card(program, folder) | {"STANDIN_MS": "gradient=20,learn=20"}
    alone = train(program, env, write_experiment(folder, width, steps, 1, "split"), 1)[1]
    for exchange in exchanges:
        together = train(program, env, write_experiment(folder, width, steps, 2, exchange), 2)[1]
        each = 1e3 * (together - alone) / (4e-6 * count_weights(width))
        print(f"{EXCHANGES[exchange]}: {1e3 * together:.0f} processor ms in a step, and {1e3 * alone:.0f} alone: {each:.2f} for a megabyte", flush=True)


def draw(results: list[dict[str, Any]], card_ms: int, file: pathlib.Path) -> None:
    import matplotlib.pyplot as plt

    figure, (speed, step) = plt.subplots(1, 2, figsize=(8.4, 3.8), layout="constrained")
    for colour, (exchange, group) in enumerate(itertools.groupby(results, lambda result: result["exchange"])):
        rows = list(group)
        machines = [row["machines"] for row in rows]
        speed.plot(machines, [row["machines"] * card_ms / row["step_ms"] for row in rows], "o-", color=f"C{colour}", label=EXCHANGES[exchange])
        step.plot(machines, [row["step_ms"] for row in rows], "o-", color=f"C{colour}")
        step.plot(machines, [row["plan_ms"] for row in rows], "x:", color=f"C{colour}")
    step.plot([], [], "x:", color="0.3", label="estimates of plan")
    step.plot(machines, [row["card_and_wire_ms"] for row in rows], "--", color="0.3", label="card and wire, bfloat16")
    step.axhline(card_ms, color="0.7", label="cards alone", zorder=0)
    speed.plot([1, *machines], [1, *machines], color="0.7", zorder=0)
    speed.set(ylabel="rows a second, relative to one card", ylim=(0, None), xticks=[1, *machines])
    step.set(ylabel="step in ms", ylim=(0, None), xticks=machines)
    for panel in speed, step:
        panel.set_xlabel("machines, each with a simulated card")
    figure.legend(frameon=False, loc="outside lower center", ncols=3)
    figure.savefig(file, dpi=110)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--machines", type=int, nargs="+", default=[2, 4, 8])
    parser.add_argument("--exchanges", nargs="+", choices=EXCHANGES, default=["split", "bf16", "delay"])
    parser.add_argument("--width", type=int, default=600, help="of the two layers; 600 has 1.45 MB of parameters")
    parser.add_argument("--mbit", type=float, default=25, help="the speed of a link")
    parser.add_argument("--card-ms", type=int, default=800, help="the time of a card in a step")
    parser.add_argument("--host", action="store_true", help="measure the processor time instead")
    parser.add_argument("--figure", type=pathlib.Path)
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory(dir="/var/tmp") as name:  # TMPDIR may be in /dev/shm, which the tasks do not share.
        program = built(name, args.coordinator)
        if INSIDE not in os.environ:
            again = [sys.executable, "-m", "benchmarks.cluster.machines", *sys.argv[1:], "--coordinator", str(program)]
            sys.exit(subprocess.call(["unshare", "--net", "--mount", *again], env=os.environ | {INSIDE: "1"}))
        connect(max(args.machines), 0 if args.host else args.mbit)
        if args.host:
            measure_host(program, pathlib.Path(name), args.exchanges)
            return
        results = measure_steps(program, pathlib.Path(name), args)
    if args.figure:
        draw(results, args.card_ms, args.figure)


if __name__ == "__main__":
    main()
