"""What only an NVIDIA GPU can tell, in eight minutes and in order of importance. `make gpu-check` starts it.

Each result is written at once, to the terminal and to table.txt beside the logs. A job that fails or hangs costs only its own time limit.
The exit status is 1 if one has failed or was late. The plugin is that in KELVIN_XLA_PLUGIN, or else that of this Python's JAX.
"""
import argparse
import contextlib
import dataclasses
import importlib.util
import json
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile

from benchmarks import ROOT
from benchmarks.gpu import folder, jobs, trainings
from benchmarks.gpu.jobs import Job

SECONDS = 480
MIN_CORES = 8  # for which the speed-ups are measured
BYTES_OF_JOB = 6e9  # of a card, on average
ON_CPU = {"CUDA_VISIBLE_DEVICES": ""}
# XLA then chooses its kernels by measuring, as in JAX.
NOT_DETERMINISTIC = "--xla_gpu_deterministic_ops=false --xla_gpu_enable_triton_gemm=true"
TRITON_SOFTMAX = "--xla_disable_hlo_passes=none"  # in place of the pass that Kelvin turns off
STEPS = (("mlp", "float32"), ("cnn", "tf32"), ("jem", "tf32"), ("transformer", "tf32"), ("graph", "float32"), ("wide", "float32"), ("jem", "bf16"))
ON_THREADS = ("narrow", "mlp", "cnn")


@dataclasses.dataclass
class Machine:
    programs: pathlib.Path
    work: pathlib.Path
    small: bool
    cards: list[str]
    cores: int
    slots: int  # jobs that can be on the first card at the same time

    def call(self, module: str, *arguments: str, options: tuple[str, ...] = ()) -> list[str]:
        """Returns the command of a module that times the program. options are those of coordinator train."""
        small = ["--small"] if self.small else []
        return [sys.executable, "-m", f"benchmarks.gpu.{module}", "--coordinator", str(self.programs / "coordinator"), *small, *arguments,
                *(["--", *options] if options else [])]  # fmt: skip

    def call_steps(self, action: str, network: str, precision: str = "float32", *options: str) -> list[str]:
        return self.call("steps", "--precision", precision, action, network, str(self.work), options=options)


def describe_probe(log: str) -> str:
    with contextlib.suppress(ValueError):
        probe = json.loads(log[log.index("{") :])
        return probe["fingerprint"] if probe["ok"] else probe["why"]
    return jobs.find_last_line(log)


def list_self_test(m: Machine) -> list[Job]:
    script = 'said=$("$0" doctor --probe xla:cuda); echo "$said"; case $said in *\'"ok": true\'*) ;; *) exit 1 ;; esac'
    return [Job("self-test", ["sh", "-c", script, str(m.programs / "coordinator")], 45, summarise=describe_probe)]


def count_tests(log: str, wanted: int) -> str:
    results = {result: re.findall(rf"(?m)^--- {result}: (\w+)", log) for result in ("PASS", "SKIP", "FAIL")}
    ended = {name for names in results.values() for name in names}
    running = [name for name in re.findall(r"(?m)^=== RUN +(\w+)$", log) if name not in ended]
    text = f"{len(results['PASS'])} of {wanted} passed"
    for what, names in ("failed", results["FAIL"]), ("ended in", running), ("skipped", results["SKIP"]):
        text += f"; {what} {' '.join(names)}" if names else ""
    return text if ended or running else jobs.find_last_line(log)


def list_tests(m: Machine) -> list[Job]:
    """Divides the tests among as many processes as there are cores, since each mostly compiles."""
    tests = {package: (m.programs / package / "tests.txt").read_text().split() for package in folder.PACKAGES}
    if m.small:
        tests = {package: names[:1] for package, names in tests.items()}
    env = {"KELVIN_TEST_BACKENDS": "xla:cuda", "REFERENCE_DIR": str(m.programs / "testdata/reference")}
    all_jobs = []
    for package, names in tests.items():
        parts = min(len(names), max(1, round(min(m.cores, m.slots) * len(names) / sum(map(len, tests.values())))))
        for part in range(parts):
            some = names[part::parts]
            command = [str(m.programs / package / "tests"), "-test.v", "-test.run", f"^({'|'.join(some)})$"]
            all_jobs.append(Job(f"tests of {package}, {part + 1} of {parts}", command, 130, env, m.programs / package,
                                lambda log, wanted=len(some): count_tests(log, wanted)))  # fmt: skip
    return all_jobs


def list_bits(m: Machine) -> list[Job]:
    pairs = {"loaded": "compiled and loaded", "processes": "one replica and three processes", "graphs": "convolutions in CUDA graphs"}
    if len(m.cards) > 1:
        pairs |= {"cards": "on two cards", "copies": "one card and two"}
    env = {"CUDA_VISIBLE_DEVICES": ",".join(m.cards)}
    return [Job(f"equal bits, {text}", m.call("trainings", case), 130, env) for case, text in pairs.items()]


def list_runs(m: Machine, on_gpu: bool) -> list[Job]:
    device, backend, env = ("GPU", "xla:cuda", {}) if on_gpu else ("CPU", "auto", ON_CPU)
    return [Job(f"default run, {case}, {device}", m.call("trainings", case, "--backend", backend), 70, env) for case in trainings.DEFAULT_RUNS]


def list_steps(m: Machine) -> list[Job]:
    return [Job(f"step, {network}, {precision}, {name}", m.call_steps(name.lower(), network, precision, "--backend", "xla:cuda"), 100)
            for network, precision in STEPS for name in ("Kelvin", "PyTorch")]  # fmt: skip


def list_flags(m: Machine) -> list[Job]:
    variants = (("not deterministic", NOT_DETERMINISTIC, STEPS[:4]), ("convolution graphs", trainings.CONVOLUTION_GRAPHS, STEPS[1:3]),
                ("Triton's softmax", TRITON_SOFTMAX, STEPS[3:4]))  # fmt: skip
    timed = [Job(f"step, {network}, {precision}, {text}", m.call_steps("kelvin", network, precision, "--backend", "xla:cuda"), 100,
                 trainings.add_flags(flags))
             for text, flags, steps in variants for network, precision in steps]  # fmt: skip
    return [*timed, Job("a ladder that stays on the card, in JAX", [sys.executable, "-m", "benchmarks.gpu.resident"], 100)]


def list_speedups(m: Machine) -> list[Job]:
    counts = [n for n in ((1, 2) if m.small else (2, 4, 8, 16, 32)) if n <= m.cores]
    threads = [Job(f"CPU, {network}, threads: {n}", m.call_steps("kelvin", network, "float32", "--set", f"backend.threads={n}"), 30, ON_CPU)
               for network in ON_THREADS for n in counts]  # fmt: skip
    options = ("--spawn", "process", "--set", "backend.threads=2", "--replicas")
    replicas = [Job(f"CPU, cnn, replicas of two threads: {n}", m.call_steps("kelvin", "cnn", "float32", *options, str(n)), 30, ON_CPU)
                for n in counts if n > 1 and (m.small or 2 * n <= m.cores)]  # fmt: skip
    return threads + replicas


def list_cards(m: Machine) -> list[Job]:
    command = [sys.executable, "-m", "benchmarks.speed.data_parallel", "--coordinator", str(m.programs / "coordinator"), "--keep", str(m.work)]
    env = {"CUDA_VISIBLE_DEVICES": ",".join(m.cards)}
    return [Job(f"JEM beside DistributedDataParallel, cards: {n}", [*command, "--cards", str(n)], 150, env) for n in (8, 4, 2, 1) if n <= len(m.cards)]


PARTS = ("self-test", "tests", "bits", "runs", "steps", "flags", "cores", "cards")


def run_parts(runner: jobs.Runner, m: Machine, parts: list[str]) -> None:
    """Jobs that are timed have the card for themselves. The others run side by side, and the networks are exported meanwhile."""
    if "self-test" in parts:
        runner.run(list_self_test(m))
    if "cores" in parts and m.cores < MIN_CORES and not m.small:
        parts.remove("cores")
        runner.record("speed-ups on the CPU", jobs.SKIPPED, 0, f"{m.cores} cores, want {MIN_CORES}")
    networks = [network for network, _ in STEPS] * ("steps" in parts or "flags" in parts) + list(ON_THREADS) * ("cores" in parts)
    exports = [Job(f"export, {network}", m.call_steps("export", network), 130, ON_CPU | {"OMP_NUM_THREADS": "1"}) for network in dict.fromkeys(networks)]
    untimed = (list_tests(m) if "tests" in parts else []) + (list_bits(m) if "bits" in parts else []) + exports
    if untimed:
        queues = min(len(untimed), 2 * m.cores)
        runner.run(*(untimed[i::queues] for i in range(queues)))
    if "runs" in parts:
        runner.run(list_runs(m, on_gpu=True), list_runs(m, on_gpu=False))
    runner.run_timed((list_steps(m) if "steps" in parts else []) + (list_flags(m) if "flags" in parts else []), min(m.slots, 2 * m.cores))
    if "cores" in parts:
        runner.run_timed(list_speedups(m), m.cores)
    if "cards" in parts and len(m.cards) > 1:
        runner.run(list_cards(m))


def find_plugin() -> str:
    """It does not import JAX, which would take seconds."""
    if named := os.environ.get("KELVIN_XLA_PLUGIN"):
        return named
    spec = importlib.util.find_spec("jax_plugins")
    for root in spec.submodule_search_locations or [] if spec else []:
        for flavor in ("cuda13", "cuda12"):
            if (path := pathlib.Path(root, f"xla_{flavor}", "xla_cuda_plugin.so")).exists():
                return str(path)
    sys.exit(f"gpu-check: {sys.executable} has no plugin for CUDA: `pip install -U 'jax[cuda13]<=0.11.2'`, or set PYTHON or KELVIN_XLA_PLUGIN")


def list_gpus() -> list[list[str]]:
    """Returns the number, the MiB, the name and the driver of each card; none if nvidia-smi does not answer."""
    with contextlib.suppress(OSError, subprocess.SubprocessError):
        command = ["nvidia-smi", "--query-gpu=index,memory.total,name,driver_version", "--format=csv,noheader,nounits"]
        return [line.split(", ") for line in subprocess.check_output(command, text=True, timeout=20).splitlines()]
    return []


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS, metavar="PART", help=f"some of {', '.join(PARTS)}")
    parser.add_argument("--seconds", type=float, default=SECONDS, help="the limit of the whole check; those of its jobs change in proportion")
    parser.add_argument("--out", type=pathlib.Path, default=pathlib.Path("gpu-check"), help="the folder for the table and the logs")
    parser.add_argument("--small", action="store_true", help="tiny networks and few tests, which try the check itself on test/gpu/standin")
    args = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    runner = jobs.Runner(args.out.resolve(), 0.98 * args.seconds, args.seconds / SECONDS)  # The rest is for cleaning up.
    plugin, gpus, cores = find_plugin(), list_gpus(), len(os.sched_getaffinity(0))
    cards = os.environ.get("CUDA_VISIBLE_DEVICES", ",".join(gpu[0] for gpu in gpus) or "0").split(",")
    memory = min((int(gpu[1]) << 20 for gpu in gpus if gpu[1].isdigit()), default=16e9)
    runner.say(f"{', '.join(f'{gpu[2]} with driver {gpu[3]}' for gpu in gpus) or 'nvidia-smi lists no card'}; {cores} cores; {plugin}")
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as work:
        os.environ |= {"KELVIN_XLA_PLUGIN": plugin, "KELVIN_NO_INSTALL": "1", "KELVIN_PROGRAMS": "off", "CUDA_VISIBLE_DEVICES": cards[0],
                       "XLA_PYTHON_CLIENT_PREALLOCATE": "false", "TMPDIR": work}  # fmt: skip
        programs = ROOT / folder.PROGRAMS
        if not programs.exists():
            programs = pathlib.Path(work, folder.PROGRAMS)
            runner.run([Job("unpack", [sys.executable, "-m", "tarfile", "-e", str(ROOT / f"{folder.PROGRAMS}.tar.xz"), work], SECONDS)])
        if jobs.FAILED not in runner.results:
            run_parts(runner, Machine(programs, pathlib.Path(work), args.small, cards, cores, max(1, int(memory // BYTES_OF_JOB))), list(args.only))
    failed, late = runner.results.count(jobs.FAILED), runner.results.count(jobs.LATE)
    runner.say(f"gpu-check: {runner.results.count(jobs.PASSED)} passed, {failed} failed, {late} late; the logs are in {args.out}")
    return int(failed + late > 0)


if __name__ == "__main__":
    sys.exit(main())
