"""The cluster that benchmarks start on one Linux machine."""
import contextlib
import os
import pathlib
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator


def free_address() -> str:
    with socket.create_server(("127.0.0.1", 0)) as s:
        return f"127.0.0.1:{s.getsockname()[1]}"


class Cluster:
    """A coordinator and replicas on loopback."""

    def __init__(self, programs: pathlib.Path, folder: pathlib.Path) -> None:
        self.programs, self.folder = programs, folder
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.url = ""

    def start(self, name: str, program: str, *args: str) -> None:
        with open(self.folder / f"{name}.log", "w") as log:
            self.processes[name] = subprocess.Popen([self.programs / program, *args], cwd=self.folder, stdout=log, stderr=log)

    def serve(self) -> None:
        """Starts a coordinator as c0."""
        listen, admin, peer, nats, route = (free_address() for _ in range(5))
        self.start("c0", "coordinator", "serve", "--name", "c0", "--data-dir", "c0", "--listen", listen, "--admin-listen", admin, "--peer-listen", peer,
                   "--nats-listen", nats, "--nats-cluster-listen", route, "--ready-file", "ready", "--log", "text")
        self.until((self.folder / "ready").exists)
        self.url = f"http://{listen}"
        self.run("token", "bootstrap", "--out", "token")
        self.run("token", "create", "join", "--scope", "join", "--out", "join")

    def run(self, *args: str) -> str:
        token = self.folder / "token"
        env = dict(os.environ, KELVIN_SERVER=self.url, KELVIN_TOKEN=token.read_text().strip() if token.exists() else "")
        done = subprocess.run([self.programs / "coordinator", *args], cwd=self.folder, env=env, check=False, capture_output=True, text=True)
        if done.returncode != 0:
            raise SystemExit(done.stderr)
        return done.stdout

    def join(self, replicas: int) -> None:
        """Starts replicas r0, r1, … that share a cache for data."""
        for i in range(replicas):
            self.start(f"r{i}", "replica", "--coordinator", self.url, "--token-file", "join", "--id", f"r{i}", "--data-cache", "cache")

    def train(self, replicas: int, *args: str) -> None:
        """Starts `coordinator train` as c0, with the run folder "run", and its replicas r0, r1, …"""
        address = free_address()
        (self.folder / "token").write_text("a-token-for-this-benchmark")
        self.start("c0", "coordinator", "train", *args, "--out", "run", "--spawn", "none", "--replicas", str(replicas), "--listen", address, "--token-file", "token")
        for i in range(replicas):
            self.start(f"r{i}", "replica", "--coordinator", f"nats://{address}", "--token-file", "token", "--id", f"r{i}")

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
def cluster(programs: pathlib.Path, within: pathlib.Path | None = None) -> Iterator[Cluster]:
    """A cluster without processes, in a temporary folder. Those that it starts are killed at the end."""
    with tempfile.TemporaryDirectory(dir=within) as folder:
        c = Cluster(programs, pathlib.Path(folder))
        try:
            yield c
        finally:
            for name in list(c.processes):
                c.kill(name)
