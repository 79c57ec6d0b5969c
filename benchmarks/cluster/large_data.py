"""What large data cost before the first step, and whether they train in half their size of memory. Linux only; needs NumPy.

    python3 -m benchmarks.cluster.large_data FOLDER [train] [replicas] [submit] [upload] [limit]

FOLDER gets 100 shards of random images, 1.5 GB, which later calls use again; the case upload needs 3 GB more. The model costs nothing, so
that only the data count. Private memory is the largest RssAnon that was seen. The case limit needs the right to make a control group of
version 1 below its own, or else systemd-run.
"""
import argparse
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Iterator

import numpy as np

from benchmarks import program
from benchmarks.cluster.local_cluster import cluster

SHARDS, SHARD_BYTES, IMAGE = 100, 15_360_000, (3, 32, 32)
EXPERIMENT = """name: large
data: {path: DTYPE, dequantise: NOISE, divide: 256, flatten: true}
model: {kind: mlp, hidden: [8]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 1}
tempering: {rungs: 2, chains: 4, placement: rung}
train: {steps: 100000, batch: 16, log_every: 1, frames: 0}
"""


def write_data(folder: pathlib.Path, dtype: str) -> pathlib.Path:
    """Writes the shards that are missing, and returns the experiment's file."""
    (folder / dtype).mkdir(parents=True, exist_ok=True)
    shape = (SHARD_BYTES // np.dtype(dtype).itemsize // int(np.prod(IMAGE)), *IMAGE)
    for i in range(SHARDS):
        if not (path := folder / dtype / f"part-{i}.npy").exists():
            random = np.random.default_rng(i)
            np.save(path, random.integers(0, 256, shape, dtype=np.uint8) if dtype == "uint8" else 256 * random.random(shape, dtype=np.float32))
    file = folder / f"{dtype}.yaml"
    file.write_text(EXPERIMENT.replace("DTYPE", dtype).replace("NOISE", "uniform" if dtype == "uint8" else "none"))
    return file


@contextlib.contextmanager
def running(*argv: object, **options: object) -> Iterator[subprocess.Popen[bytes]]:
    """A process that is killed at the end, with its children."""
    process = subprocess.Popen([str(word) for word in argv], stdout=subprocess.DEVNULL, start_new_session=True, **options)  # type: ignore[call-overload]
    try:
        yield process
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, 9)
        process.wait()


def children(pid: int) -> list[int]:
    found = []
    for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            if int(stat.read_text().rsplit(")", 1)[1].split()[1]) == pid:
                found.append(int(stat.parent.name))
    return found


def report(case: str, processes: Callable[[], dict[str, int]], stepped: Callable[[], bool]) -> None:
    """Watches processes, given by their names and ids, until the first step, and prints what each has used."""
    private: dict[str, float] = {}
    deadline = time.monotonic() + 900
    while not stepped():
        if time.monotonic() > deadline:
            sys.exit(f"{case}: no step")
        for name, pid in processes().items():
            status = dict(line.split(":", 1) for line in pathlib.Path(f"/proc/{pid}/status").read_text().splitlines())
            if "RssAnon" not in status:
                sys.exit(f"{case}: {name} has ended")
            private[name] = max(private.get(name, 0), int(status["RssAnon"].split()[0]) * 1024 / 1e6)
        time.sleep(0.1)
    for name, pid in processes().items():
        ticks = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[11:13]
        print(f"| {case} | {name} | {sum(map(int, ticks)) / os.sysconf('SC_CLK_TCK'):.1f} s | {private[name]:.0f} MB |", flush=True)


def train(coordinator: pathlib.Path, file: pathlib.Path, work: pathlib.Path, case: str) -> None:
    events = work / "events"
    flags = ["--replicas", 2, "--spawn", "process"] if case == "replicas" else []
    with running(coordinator, "train", file, "-q", "--events", events, "--out", work / "run", *flags) as p:
        report(case, lambda: {"train": p.pid, **{f"replica {i}": pid for i, pid in enumerate(children(p.pid))}},
               lambda: events.exists() and '"metrics"' in events.read_text())


def submit(coordinator: pathlib.Path, file: pathlib.Path, work: pathlib.Path, case: str) -> None:
    with cluster(coordinator.parent, work) as c:
        c.serve()
        c.run("submit", str(file), "--min-replicas", "2", *(["--dir", str(file.parent)] if case == "submit" else []))
        c.join(2)
        report(case, lambda: {f"replica {i}": c.processes[f"r{i}"].pid for i in range(2)},
               lambda: json.loads(c.run("get", "experiment", "large", "-o", "json")).get("step", 0) > 0)


def limit(coordinator: pathlib.Path, file: pathlib.Path, work: pathlib.Path, case: str) -> None:
    """Trains and evaluates without a limit, then with half the size of the data, page cache included."""
    most, digests = SHARDS * SHARD_BYTES // 2, []
    own = [line.split(":")[2] for line in pathlib.Path("/proc/self/cgroup").read_text().splitlines() if line.split(":")[1] == "memory"]
    group = pathlib.Path(f"/sys/fs/cgroup/memory{own[0]}/kelvin-{os.getpid()}") if own else None
    prefix = ["systemd-run", "--user", "--scope", "-q", "-p", f"MemoryMax={most}", "-p", "MemorySwapMax=0"]
    with contextlib.ExitStack() as stack:
        if group:
            group.mkdir()
            stack.callback(group.rmdir)
            (group / "memory.limit_in_bytes").write_text(str(most))
            (group / "memory.swappiness").write_text("0")
            prefix = ["sh", "-c", 'echo $$ > "$0" && exec "$@"', str(group / "cgroup.procs")]
        for name, before in {"no limit": [], f"{most / 1e6:.0f} MB": prefix}.items():
            for shard in (file.parent / file.stem).iterdir():  # pages count for the group that reads them first
                with open(shard) as f:
                    os.fsync(f)
                    os.posix_fadvise(f.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            out, start = work / name, os.times()
            subprocess.run([*before, coordinator, "train", file, "-q", "--out", out, "--set", "train.steps=300", "--set", "data.test_fraction=0.002",
                            "--set", "evaluate={samples: 16, scans: 10, measure: 0}"], check=True, stdout=subprocess.DEVNULL)
            end, run = os.times(), json.loads((out / "run.json").read_text())
            digests.append(run["digest"])
            print(f"| {case} | {name} | {sum(end[2:4]) - sum(start[2:4]):.1f} processor s, {end.elapsed - start.elapsed:.0f} s | digest {digests[-1][:12]} |", flush=True)
        if group:
            print("the limit was reached", (group / "memory.failcnt").read_text().strip(), "times")
    if digests[0] != digests[1]:
        sys.exit("the limit has changed the training")


def main() -> None:
    cases = {"train": train, "replicas": train, "submit": submit, "upload": submit, "limit": limit}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("cases", nargs="*", help="default: all")
    parser.add_argument("--dtype", choices=["uint8", "float32"], default="uint8")
    parser.add_argument("--coordinator", help="the program coordinator, with replica beside it; default: built from this repository")
    args = parser.parse_args()
    if unknown := set(args.cases) - set(cases):
        parser.error(f"cases {sorted(unknown)}, want some of {list(cases)}")
    folder = args.folder.resolve()
    file, coordinator = write_data(folder, args.dtype), program.built(folder, args.coordinator, replica=True)
    for case in args.cases or cases:
        work = folder / "work"
        shutil.rmtree(work, ignore_errors=True)
        work.mkdir()
        cases[case](coordinator, file, work, case)
        shutil.rmtree(work)


if __name__ == "__main__":
    main()
