"""What large and slow checkpoints cost a cluster on one Linux machine.

memory [LAYOUT:REPLICAS …]  The peak resident memory of coordinators and replicas with 10 million parameters: after six checkpoints, and
                            again after the loss of a replica, an export, a backup and its restoration.
                            LAYOUT is rungs, ladders, sync or mean.
train [LAYOUT:REPLICAS …]   The same for `coordinator train` with replica processes, which saves checkpoints in the folder of its run.
slow                        In how many of 99 seconds a step is made while checkpoints of 15 MB are written at 1 MB/s.
"""
import argparse
import contextlib
import json
import os
import pathlib
import socket
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterable, Iterator

# So few rows and chains that a step is little more than an update of the parameters.
EXPERIMENT = """
name: wide
data: {dataset: two_moons}
model: {kind: mlp, hidden: [3168, 3168]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 1}
tempering: {rungs: 2, chains: 4}
optimizer: {lr: 1.0e-5}
backend: {kind: go}
train: {steps: 1000000, batch: 4, log_every: 100000, frames: 0, cut_every: 1}
"""
LAYOUTS: dict[str, Callable[[int], list[str]]] = {
    "rungs": lambda n: ["tempering.placement=rung", f"tempering.rungs={n}"],
    "ladders": lambda n: [f"tempering.split={n}", f"tempering.chains={4 * n}", f"train.batch={4 * n}"],
    "sync": lambda n: [f"averaging.groups={n}", "averaging.outer=sync"],
    "mean": lambda n: [f"averaging.groups={n}", "averaging.every=1"],
}


def sets(settings: Iterable[str]) -> list[str]:
    return [word for setting in settings for word in ("--set", setting)]


def free_address() -> str:
    with socket.create_server(("127.0.0.1", 0)) as s:
        return f"127.0.0.1:{s.getsockname()[1]}"


class Cluster:
    """Coordinators and replicas on loopback."""

    def __init__(self, programs: pathlib.Path, folder: pathlib.Path) -> None:
        self.programs, self.folder = programs, folder
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.url, self.admin = "", ""

    def start(self, name: str, program: str, *args: str) -> None:
        with open(self.folder / f"{name}.log", "w") as log:
            self.processes[name] = subprocess.Popen([self.programs / program, *args], cwd=self.folder, stdout=log, stderr=log)

    def serve(self, coordinators: int, *flags: str) -> None:
        """Starts the coordinators; the first one leads."""
        first: list[str] = []
        for i in range(coordinators):
            listen, admin, peer, route = (free_address() for _ in range(4))
            self.start(f"c{i}", "coordinator", "serve", "--name", f"c{i}", "--data-dir", f"c{i}", "--listen", listen, "--admin-listen", admin, "--peer-listen", peer,
                       "--nats-listen", free_address(), "--nats-cluster-listen", route, "--ready-file", f"ready{i}", "--log", "text", *first, *flags)
            self.until((self.folder / f"ready{i}").exists)
            if i == 0:
                self.url, self.admin, first = f"http://{listen}", f"http://{admin}", ["--join", peer, "--nats-routes", route]
                self.run("token", "bootstrap", "--out", "token")
                self.run("token", "create", "join", "--scope", "join", "--out", "join")

    def run(self, *args: str) -> str:
        token = self.folder / "token"
        env = dict(os.environ, KELVIN_SERVER=self.url, KELVIN_TOKEN=token.read_text().strip() if token.exists() else "")
        done = subprocess.run([self.programs / "coordinator", *args], cwd=self.folder, env=env, check=False, capture_output=True, text=True)
        if done.returncode != 0:
            raise SystemExit(done.stderr)
        return done.stdout

    def train(self, replicas: int, *settings: str) -> None:
        for i in range(replicas):
            self.start(f"r{i}", "replica", "--coordinator", self.url, "--token-file", "join", "--id", f"r{i}", "--data-cache", "cache")
        (self.folder / "wide.yaml").write_text(EXPERIMENT)
        self.run("submit", "wide.yaml", "--min-replicas", str(replicas), *sets(settings))

    def metric(self, name: str) -> float:
        with urllib.request.urlopen(f"{self.admin}/metrics") as answer:
            lines = answer.read().decode().splitlines()
        return sum(float(line.split()[-1]) for line in lines if line.split("{")[0] == name)

    def until(self, done: Callable[[], bool]) -> None:
        deadline = time.monotonic() + 900
        while not done():
            ended = [name for name, p in self.processes.items() if p.poll() is not None]
            if ended or time.monotonic() > deadline:
                raise SystemExit((self.folder / f"{(ended or ['c0'])[0]}.log").read_text()[-3000:])
            time.sleep(0.5)

    def peaks(self, prefix: str) -> list[int]:
        """The peak resident memory in MB of the processes whose names begin with prefix."""
        statuses = [pathlib.Path(f"/proc/{p.pid}/status").read_text() for name, p in self.processes.items() if name.startswith(prefix)]
        return [round(int(status.split("VmHWM:")[1].split()[0]) * 1024 / 1e6) for status in statuses]

    def kill(self, name: str) -> None:
        process = self.processes.pop(name)
        process.kill()
        process.wait()


@contextlib.contextmanager
def cluster(programs: pathlib.Path) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as folder:
        c = Cluster(programs, pathlib.Path(folder))
        try:
            yield c
        finally:
            for name in list(c.processes):
                c.kill(name)


def memory(c: Cluster, case: str, coordinators: int) -> None:
    layout, replicas = case.split(":")
    c.serve(coordinators)
    c.train(int(replicas), *LAYOUTS[layout](int(replicas)))
    c.until(lambda: c.metric("kelvin_cut_seconds_count") >= 6)
    size = json.loads(c.run("get", "cuts", "wide", "-o", "json"))["items"][-1]["bytes"] / 1e6
    row = [f"{layout}, {replicas}", f"{size:.0f}", c.peaks("c"), sorted(c.peaks("r"), reverse=True)]
    c.kill("r0")
    cuts = c.metric("kelvin_cut_seconds_count")
    c.until(lambda: c.metric("kelvin_cut_seconds_count") >= cuts + 2)  # one may have been on its way
    for name in [name for name in c.processes if name.startswith("r")]:
        c.kill(name)
    c.run("export", "wide", "--out", "exported")
    c.run("get", "buffer", "wide")
    c.run("backup", "backup.tar")
    c.run("restore", "backup.tar", "--force", json.loads(c.run("version", "-o", "json"))["server"]["cluster"])
    print("|", " | ".join(str(cell).strip("[]") for cell in [*row, c.peaks("c")]), "|", flush=True)


def train(c: Cluster, case: str) -> None:
    layout, replicas = case.split(":")
    address = free_address()
    (c.folder / "wide.yaml").write_text(EXPERIMENT)
    (c.folder / "token").write_text("a-token-for-this-benchmark")
    c.start("c0", "coordinator", "train", "wide.yaml", "--out", "run", "--spawn", "none", "--replicas", replicas, "--listen", address, "--token-file", "token",
            *sets(LAYOUTS[layout](int(replicas))))
    for i in range(int(replicas)):
        c.start(f"r{i}", "replica", "--coordinator", f"nats://{address}", "--token-file", "token", "--id", f"r{i}")
    seen: set[pathlib.Path] = set()

    def six() -> bool:
        seen.update(c.folder.glob("run/cuts/0*"))
        return len(seen) >= 6

    c.until(six)
    print(f"{layout}, {replicas}: coordinator {c.peaks('c')[0]} MB", flush=True)


def slow(c: Cluster) -> None:
    c.serve(1, "--blob-write-rate", "1")
    c.train(1, "model.hidden=[1116,1116]", "train.cut_every=10")
    c.until(lambda: c.metric("kelvin_step") > 0)
    steps = []
    for _ in range(100):
        steps.append(c.metric("kelvin_step"))
        time.sleep(1)
    moving = [a < b for a, b in zip(steps, steps[1:])]
    print("".join("#" if m else "." for m in moving))
    print(f"{sum(moving)} of {len(moving)} seconds with a step, {c.metric('kelvin_cut_seconds_count'):.0f} checkpoints")
    print(*(line for line in (c.folder / "c0.log").read_text().splitlines() if "checkpoint" in line), sep="\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["memory", "train", "slow"])
    parser.add_argument("cases", nargs="*", default=["rungs:4", "ladders:4", "sync:4", "mean:4"])
    parser.add_argument("--coordinators", type=int, default=1)
    parser.add_argument("--programs", type=pathlib.Path, help="a folder with coordinator and replica; default: those of this repository")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as built:
        if not args.programs:
            subprocess.run(["go", "build", "-o", built, "./cmd/..."], check=True, cwd=pathlib.Path(__file__).resolve().parent.parent)
        programs = (args.programs or pathlib.Path(built)).resolve()
        if args.what == "slow":
            with cluster(programs) as c:
                slow(c)
            return
        if args.what == "memory":
            print("| layout, replicas | checkpoint, MB | coordinators | replicas | coordinators after a loss, export, backup and restore |\n|---|---|---|---|---|")
        for case in args.cases:
            with cluster(programs) as c:
                if args.what == "memory":
                    memory(c, case, args.coordinators)
                else:
                    train(c, case)


if __name__ == "__main__":
    main()
