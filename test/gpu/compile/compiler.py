"""Compiles StableHLO for a card that is not there, and reads launches and memory from XLA's dump."""
import dataclasses
import hashlib
import json
import os
import re
import subprocess
import tempfile
from pathlib import Path

import card


class CompileError(Exception):
    """A program does not compile, or only to a serial loop."""


@dataclasses.dataclass
class Compiled:
    launches: int  # kernels, copies and calls of cuBLAS or cuDNN; a loop counts as often as it runs
    bytes: int  # arguments, results and temporary arrays, without cuDNN's workspace
    aliases: int  # arguments that a result overwrites
    groups: list[int]  # the numbers of groups of channels in the calls of cuDNN


def launches(thunks: str, hlo: str) -> int:
    """Counts XLA's list of thunks, in which those of a loop are indented below it."""
    trips = [int(n) for n in re.findall(r'"known_trip_count":\{"n":"(\d+)"', hlo)]
    total, loops = 0, []  # the indentation of each open loop
    for indent, kind in re.findall(r"(?m)^([ \t]*)(?:\d+: )?k([A-Z]\w+)", thunks):
        while loops and len(indent) <= loops[-1]:
            loops.pop()
        if kind == "While":
            if len(set(trips)) != 1 or len(trips) != hlo.count(" while("):
                raise CompileError(f"loops of unknown or different lengths, {trips}: launches cannot be counted")
            loops.append(len(indent))
        elif kind not in ("Sequential", "CommandBuffer", "DynamicSliceFusion"):  # Their parts follow.
            total += trips[0] ** len(loops) if loops else 1
    return total


def refuse_added_loops(source: str, hlo: str) -> None:
    """XLA expands what it cannot run in parallel into a loop, such as a scatter of floating-point numbers that must be deterministic."""
    if (loops := hlo.count(" while(")) and "stablehlo.while" not in source:
        trips = sum(int(n) for n in re.findall(r'"known_trip_count":\{"n":"(\d+)"', hlo))
        raise CompileError(f"XLA has added {loops} serial loops of {trips} trips in all, want none: see cudaBuilder in pkg/backend")


class Compiler:
    """The plugin in a folder of pip's packages. Results are kept in a folder, by everything that they depend on."""

    def __init__(self, tool: Path, packages: Path, nvidia: Path, name: str, results: Path) -> None:
        self.tool, self.results = tool, results
        self.plugin = next(packages.glob("jax_plugins/*/xla_cuda_plugin.so"))
        self.version = next(packages.glob("jax_cuda*_pjrt-*.dist-info")).stem
        self.nvidia = next(nvidia.glob("nvidia/*/bin/ptxas")).parents[1]
        self.card = card.describe(name, int(self.plugin.parent.name[-2:]), driver=int(self.version.split(".")[1]) >= 10)
        sources = [Path(__file__), Path(__file__).with_name("deviceless.c")]
        self.identity = [self.version, str(self.nvidia), self.card, *(source.read_text() for source in sources)]
        results.mkdir(parents=True, exist_ok=True)

    def compile(self, program: Path, flags: str) -> Compiled:
        key = hashlib.sha256("\n".join([*self.identity, flags, program.read_text()]).encode()).hexdigest()
        kept = self.results / f"{key}.json"
        if kept.exists():
            return Compiled(**json.loads(kept.read_text()))
        with tempfile.TemporaryDirectory(dir=self.results) as folder:
            dump, description = Path(folder, "dump"), Path(folder, "card.txtpb")
            description.write_text(self.card)
            env = os.environ | {"XLA_FLAGS": f"{flags} --xla_gpu_cuda_data_dir={self.nvidia} --xla_dump_to={dump}", "TF_CPP_MIN_LOG_LEVEL": "2"}
            done = subprocess.run([self.tool, self.plugin, description, program], env=env, capture_output=True, text=True)
            if done.returncode:
                said = [line for line in done.stderr.splitlines() if re.match(r"error|F\d{4}", line)] or done.stderr.splitlines()
                raise CompileError(f"exit status {done.returncode}: {' '.join(said)[:600]}")

            def read(pattern: str) -> str:
                return "".join(path.read_text() for path in sorted(dump.glob(pattern))[:1])

            memory = re.search(r"Total bytes[^:]*: (\d+)", read("*memory-usage-report.txt"))
            hlo = read("*gpu_after_optimizations.txt")
            refuse_added_loops(program.read_text(), hlo)
            aliases = len(re.findall(r"(?:may|must)-alias", hlo.partition("\n")[0]))
            groups = sorted({int(n) for n in re.findall(r'feature_group_count=(\d+).*custom_call_target="__cudnn\$conv', hlo)})
            out = Compiled(launches(read("*.thunk_sequence.txt"), hlo), int(memory[1]) if memory else 0, aliases, groups)
            if not out.bytes:
                raise CompileError("XLA's dump has no report of memory")
            Path(folder, "result").write_text(json.dumps(dataclasses.asdict(out)))
            Path(folder, "result").rename(kept)
        return out
