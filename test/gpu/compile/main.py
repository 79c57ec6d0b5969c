"""`make gpu-compile`: compiles the examples' trainings and evaluations for a GPU on a machine without one, and counts what a step costs.

The stand-in plugin records the programs and calls of a short run, in which it computes nothing: so no count depends on the processor. XLA's
plugin for CUDA then compiles each program. The exit status is 1 if one does not compile or gets a serial loop, if a count is a tenth above that
of counts.json, or if a limit is exceeded. Run it from the project's root, with bin/coordinator built and the plugin for the CPU installed.
"""
import argparse
import collections
import concurrent.futures
import dataclasses
import fcntl
import hashlib
import itertools
import json
import math
import os
import random
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import card
from compiler import Compiled, CompileError, Compiler

HERE = Path(__file__).resolve().parent
WORK = Path("bin/gpu-compile").resolve()
CACHE = Path(subprocess.check_output([HERE.parents[2] / "scripts" / "cache.sh"], text=True).rstrip("\n"), "gpu-compile")
COORDINATOR = "bin/coordinator"
MIB = 2**20

SHORT = "--set evaluate.scans=2 --set evaluate.measure=0"
WITH_LOG_Z = "--set evaluate.scans=2 --set evaluate.measure=2"  # for a model whose log Z has a ladder of its own
EVERY = "--set train.cut_every=0 --set evaluate.figures=false --set evaluate.samples=64"
CIFAR = shlex.quote(str(WORK / "cifar-size.yaml"))
CIFAR_FILES = f"--set data.path={shlex.quote(str(WORK / 'cifar10'))}"
LAPTOP, EIGHT, GROUPED = "U-Net for a laptop", "U-Net, eight shards on one card", "grouped convolutions, bf16"
SYNC, SYNC_GROUPS = "groups in bfloat16", 2
LARGE = "large mixture"  # whose fit screens its rows on the card, and whose blend is drawn there
CORRECTION = "correction of that mixture"
TRAININGS = {
    "two moons": f"examples/two-moons.yaml {SHORT}",
    "two moons, bf16": f"examples/two-moons.yaml {SHORT} --set backend.precision=bf16",
    GROUPED: "test/gpu/grouped.yaml --set backend.precision=bf16",
    "indexing": f"test/gpu/indexing.yaml --set data.path={shlex.quote(str(WORK / 'particles.npy'))}",
    "ONNX, HMC and slices": f"examples/python/two-moons.yaml {SHORT} --set sampler.kind=hmc --set sampler.slices=1 --set optimizer.ema=0",
    "mixture reference": f"examples/particles.yaml {WITH_LOG_Z} --set tempering.reference=mixture --set tempering.rungs=3",
    LARGE: f"{shlex.quote(str(WORK / 'wide.yaml'))} {SHORT}",
    CORRECTION: f"{shlex.quote(str(WORK / 'wide.yaml'))} {SHORT} --set model.base=student_mixture --set loss.kind=logistic_cd",
    "score prior and SOAP": f"examples/python/two-moons.yaml {SHORT} --set optimizer.kind=soap",
    "molecule": f"test/gpu/molecule.yaml {SHORT} --set data.path={shlex.quote(str(WORK / 'frames.npy'))}",
    "flow matching": "examples/flow-matching.yaml",
    "MeanFlow": "test/gpu/mean-flow.yaml",
    "score matching": f"examples/score-matching.yaml {SHORT}",
    "conditional": f"{shlex.quote(str(WORK / 'conditional.yaml'))} {SHORT}",
    "digits, convolutional": f"examples/digits/conv.yaml {SHORT}",
    "digits, transformer": "examples/digits/transformer.yaml",
    "digits, noise ladder": f"examples/digits/noise.yaml {SHORT} --set loss.contrast_from=4",
    "RBM": f"examples/rbm-digits.yaml {WITH_LOG_Z}",
    "Ising": f"examples/ising.yaml {SHORT}",
    "Potts": f"examples/rna/potts.yaml {SHORT}",
    SYNC: f"examples/two-moons.yaml {SHORT} --set 'averaging={{groups: {SYNC_GROUPS}, outer: sync, format: bf16}}'",
    "CIFAR size": CIFAR,
    "CIFAR size, patches": f"{CIFAR} --set backend.convolutions=patches",
    # Noise and rungs are the defaults for the real images.
    LAPTOP: f"examples/cifar10/laptop.yaml {SHORT} {CIFAR_FILES} --set loss.contrast_from=2 --set tempering.sigma_min=0.083 --set tempering.rungs=13",
    # Eight cards run the same programs, each for one of the shards.
    EIGHT: f"examples/cifar10/gpus.yaml {SHORT} {CIFAR_FILES} --set loss.contrast_from=2 --set optimizer.lr=1.0e-4"
    " --set tempering.split=8 --set tempering.chains=16 --set train.batch=256",
}
# Options that `coordinator bench step` and benchmarks/speed/jax_step.py both have.
STEPS = {"MLP step": "--batch 128 --hidden 64 --steps 10", "convolutional step": "--image 28 --batch 16 --steps 5"}
LIMITS = {("two moons", "waits"): 3, ("Potts", "launches"): 1999, ("Potts", "bytes_up"): 9999, ("CIFAR size", "learning"): 3 * 2**30,
          (EIGHT, "all_programs"): 40 * 10**9}  # fmt: skip
# Parameters, both moments and the average are updated in place, and cuDNN gets the depthwise layer.
MINIMA = {("CIFAR size", "aliases"): 4, (EIGHT, "aliases"): 4, (GROUPED, "groups"): 16}
UNRECORDED = ("evaluation", "all_programs", "aliases", "groups")  # they have limits of their own
LEARNING = ("learn", "gradient")  # how the names of the programs begin with which a step begins


@dataclasses.dataclass
class Recording:
    """What the stand-in saw of a run."""

    programs: list[Path]
    flags: str  # those that Kelvin gave XLA
    step: list[tuple[str, int, str]]  # the calls of a usual step: what, bytes or arguments, and the name of a program
    evaluation: set[str] = dataclasses.field(default_factory=set)  # the programs that have run after the last step


def run(*command: object, env: dict[str, str] | None = None) -> str:
    done = subprocess.run([str(word) for word in command], env=env, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if done.returncode:
        sys.exit(f"gpu-compile: {shlex.join(map(str, command))}: exit status {done.returncode}\n{done.stderr[-4000:]}")
    return done.stdout


def install() -> Path:
    """Returns the folder with the packages of requirements.txt. It waits for another process that installs them."""
    needs = HERE / "requirements.txt"
    packages = CACHE / f"packages-{hashlib.sha256(needs.read_bytes()).hexdigest()[:12]}"
    with open(CACHE / "packages.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not packages.exists():
            part = CACHE / "packages.part"
            shutil.rmtree(part, ignore_errors=True)
            run(sys.executable, "-m", "pip", "install", "--quiet", "--no-deps", "--no-compile", "--target", part, "-r", needs)
            part.rename(packages)
    return packages


def prepare(packages: Path) -> dict[str, str]:
    """Builds the two C programs and the data, and returns the environment in which Kelvin finds one card and the stand-in."""
    header = run(os.environ.get("GO", "go"), "list", "-m", "-f", "{{.Dir}}", "github.com/gomlx/go-xla").strip() + "/pjrt"
    standin = HERE.parent / "standin"
    run("cc", "-O2", "-I", header, "-shared", "-fPIC", standin / "standin.c", "-o", WORK / "standin_cuda.so", "-ldl")
    run("cc", "-O2", "-I", header, HERE / "deviceless.c", "-o", WORK / "deviceless", "-ldl")
    shutil.copy(HERE / "cifar-size.yaml", WORK)
    images = "import sys, numpy as n; n.savez(sys.argv[1], images=n.random.default_rng(0).integers(0, 256, (512, 32, 32, 3), 'uint8'))"
    run(sys.executable, "-c", images, WORK / "noise.npz", env=os.environ | {"PYTHONPATH": str(packages)})
    particles = "import sys, numpy as n; n.save(sys.argv[1], n.random.default_rng(0).normal(size=(256, 165)).astype('float32'))"
    run(sys.executable, "-c", particles, WORK / "particles.npy", env=os.environ | {"PYTHONPATH": str(packages)})
    wide = "import sys, numpy as n; n.save(sys.argv[1], n.random.default_rng(0).normal(size=(1000, 32)).astype('float32'))"
    run(sys.executable, "-c", wide, WORK / "wide.npy", env=os.environ | {"PYTHONPATH": str(packages)})
    (WORK / "wide.yaml").write_text("data: {path: wide.npy}\nmodel: {kind: mlp, base: student, blend: true}\n")
    frames = "import sys, numpy as n; r = n.random.default_rng(0); n.save(sys.argv[1], r.normal(size=15) + r.normal(0, 0.02, (512, 15)))"
    run(sys.executable, "-c", frames, WORK / "frames.npy", env=os.environ | {"PYTHONPATH": str(packages)})
    write_cifar(WORK / "cifar10")
    write_rings(WORK)
    (WORK / "dev").mkdir(exist_ok=True)
    (WORK / "dev" / "nvidia0").touch()
    env = {name: value for name, value in os.environ.items() if not name.startswith(("KELVIN_", "XLA_", "CUDA_", "NVIDIA_"))}
    plugins = json.loads(run(COORDINATOR, "backend", "list", "-o", "json", env=env))["plugins"]
    cpu = next((p["path"] for p in plugins if p["kind"] == "xla:cpu"), None) or sys.exit("gpu-compile: no plugin for the CPU: `make xla`")
    return env | {
        "KELVIN_XLA_PLUGIN": str(WORK / "standin_cuda.so"), "KELVIN_GPU_ROOT": str(WORK), "KELVIN_PROGRAMS": "off", "KELVIN_NO_INSTALL": "1",
        "STANDIN_PLUGIN": cpu, "STANDIN_REWRITE": shlex.join([sys.executable, "-S", str(standin / "rewrite.py"), "dry"]),
    }  # fmt: skip


def write_rings(folder: Path) -> None:
    """Writes a table of points on rings whose radius is the context, and its experiment."""
    rng = random.Random(0)
    rows = [(rng.uniform(1, 2), rng.uniform(0, 2 * math.pi)) for _ in range(1000)]
    lines = [f"{r:.4f},{r * math.cos(angle) + rng.gauss(0, 0.1):.4f},{r * math.sin(angle) + rng.gauss(0, 0.1):.4f}" for r, angle in rows]
    (folder / "rings.csv").write_text("\n".join(["radius,a,b", *lines, ""]))
    (folder / "conditional.yaml").write_text("data: {path: rings.csv, context: radius}\nmodel: {base: gaussian}\ntrain: {patience: 0}\n")


def write_cifar(folder: Path) -> None:
    """Writes random images in the format of CIFAR-10's binary version: a label, then the pixels."""
    folder.mkdir(exist_ok=True)
    rng = random.Random(0)
    for name in [*(f"data_batch_{i}" for i in range(1, 6)), "test_batch"]:
        (folder / f"{name}.bin").write_bytes(b"".join(bytes([i % 10]) + smooth_image(rng) for i in range(20)))


def smooth_image(rng: random.Random) -> bytes:
    """Returns [3, 32, 32] pixels whose neighbours are correlated. White noise would not get the defaults of photographs, nor their programs."""
    channels, side, contrast = 3, 32, 32
    means = [rng.randrange(256 - contrast) for _ in range(channels)]
    return bytes(mean + rng.randrange(contrast) for mean in means for _ in range(side * side))


def folder_of(name: str) -> Path:
    folder = WORK / "runs" / "".join(c if c.isalnum() else "-" for c in name)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    return folder


def record_blend(trained: Path, folder: Path, env: dict[str, str]) -> None:
    """Adds the programs of each method that samples a blend. The stand-in's weights are all equal, so its evaluation chooses the first."""
    file = trained / "evaluation.json"
    evaluation = json.loads(file.read_text())
    methods = {"thin": {"thinned": True}, "anneal": {"annealing_step_sizes": [0.1] * 8}}
    for word, method in methods.items():
        file.write_text(json.dumps(evaluation | {"explorer": "none", "importance": method}))
        recorded = folder / word
        recorded.mkdir()
        command = ["sample", "--run", trained, "--samples", "1", "--out", recorded / "one.npz", "--backend", "xla:cuda"]
        run(COORDINATOR, *command, env=env | {"STANDIN_OUT": str(recorded)})
        programs = list(recorded.glob(f"*{word}*.mlir"))
        if not programs:
            sys.exit(f"gpu-compile: {LARGE}: the card has not run the programs that {word} the draws of a blend")
        for program in programs:
            program.rename(folder / program.name)


def record(name: str, env: dict[str, str]) -> Recording:
    folder = folder_of(name)
    with tempfile.TemporaryDirectory() as out:  # a run of CIFAR's size writes 0.8 GB of past models
        if name in STEPS:
            command = ["bench", "step", "--repeat", "8", *STEPS[name].split()]
        else:
            sets = f"{EVERY} --set train.steps={8 if name in (LAPTOP, EIGHT) else 60 if name.startswith('CIFAR') else 300}"  # so that some steps save no past model
            command = ["train", *shlex.split(TRAININGS[name]), *sets.split(), "--quiet", "--out", f"{out}/run"]
        run(COORDINATOR, *command, "--backend", "xla:cuda", env=env | {"STANDIN_OUT": str(folder)})
        if name == LARGE:
            record_blend(Path(out, "run"), folder, env)
    calls = [(what, int(n), rest) for what, n, rest in (line.split(" ", 2) for line in next(folder.glob("calls.*")).read_text().splitlines())]
    flags = next(rest for what, _, rest in calls if what == "flags")
    flags = " ".join(flag for flag in flags.split() if "cuda_data_dir" not in flag and "compilation_parallelism" not in flag)  # They differ between machines.
    ran = [program for what, _, program in calls if what == "execute"]
    if name == LARGE and not any(program.startswith("screen") for program in ran):
        sys.exit(f"gpu-compile: {name}: the fit has not used the card")
    after_training = itertools.takewhile(lambda program: not program.startswith((*LEARNING, "descend")), reversed(ran))
    return Recording(sorted(folder.glob("*.mlir")), flags, usual_step(calls, SYNC_GROUPS if name == SYNC else 1), set(after_training))


def find_step_starts(calls: list[tuple[str, int, str]], groups: int) -> list[int]:
    """Returns the index of each step's first call.

    A step reaches from one program that learns to the next; if several shards compute gradients, from one of the optimizer to the next. The
    calls of several groups interleave in any order, except where all wait for the mean gradient: their common step begins with its upload."""
    if groups > 1:
        gradients = [i for i, (what, _, name) in enumerate(calls) if what == "execute" and name.startswith("gradient")]
        return [next(i for i in range(last, len(calls)) if calls[i][0] == "up") for last in gradients[groups - 1 :: groups]]
    first = ("descend",) if any(name.startswith("descend") for _, _, name in calls) else LEARNING
    return [i for i, (what, _, name) in enumerate(calls) if what == "execute" and name.startswith(first)]


def usual_step(calls: list[tuple[str, int, str]], groups: int) -> list[tuple[str, int, str]]:
    """Returns the step of all groups with the fewest calls in the second half of a run: others also adapt, measure or save."""
    calls = [call for call in calls if call[0] in ("execute", "up", "down", "wait")]
    starts = find_step_starts(calls, groups)
    starts = starts[len(starts) // 2 :]
    # Which steps draw a picture depends on the clock, so a tie is not decided by the position.
    return min((calls[a:b] for a, b in zip(starts, starts[1:])), key=lambda step: (len(step), sorted((what, n, name.split("-")[0]) for what, n, name in step)))


def record_jax(name: str, packages: Path, flags: str) -> Recording:
    program = folder_of(name + " in JAX") / "step.mlir"
    program.write_text(run(sys.executable, "-B", HERE / "jax_programs.py", *STEPS[name].split(), env=os.environ | {"PYTHONPATH": str(packages)}))
    return Recording([program], flags, [("execute", 0, "step")])


def count(r: Recording, compiled: dict[str, Compiled]) -> dict[str, int]:
    """Memory is that of the step's largest program, learning that of the one with the gradient, and evaluation that of the largest after the last step.

    all_programs is the memory if the step's programs shared none, and aliases are those of the program with the optimizer."""
    calls = collections.Counter(what for what, _, _ in r.step)
    ran = [name for what, _, name in r.step if what == "execute"]
    return {
        "launches": sum(compiled[name].launches for name in ran), "memory": max(compiled[name].bytes for name in ran),
        "learning": max((compiled[name].bytes for name in ran if name.startswith(LEARNING)), default=0), "executions": len(ran),
        "evaluation": max((compiled[name].bytes for name in r.evaluation), default=0),
        "all_programs": sum(compiled[name].bytes for name in set(ran)),
        "aliases": max((compiled[name].aliases for name in ran if name.startswith(("learn", "descend"))), default=0),
        "groups": max((n for name in ran for n in compiled[name].groups), default=0),
        "uploads": calls["up"], "bytes_up": sum(n for what, n, _ in r.step if what == "up"),
        "downloads": calls["down"], "bytes_down": sum(n for what, n, _ in r.step if what == "down"), "waits": calls["wait"],
    }  # fmt: skip


def planned(name: str, env: dict[str, str]) -> dict[str, int]:
    """The bytes that `coordinator plan` promises for a single card: in the training, in the evaluation, and for the card that learns if each
    has one rung."""

    def last_replica(*sets: str) -> dict:
        plan = run(COORDINATOR, "plan", *shlex.split(f"{TRAININGS[name]} {EVERY}"), *sets, "--time=false", "--backend", "xla:cuda", "-o", "json", env=env)
        return json.loads(plan)["replicas"][-1]

    single = last_replica()
    promised = {"memory": single["memory"]["total"]}
    if name == EIGHT:
        promised["evaluation"] = single["evaluation"]
    else:
        promised["learning"] = last_replica("--set", "tempering.placement=rung")["memory"]["total"]
    return promised


def faults(counts: dict[str, dict[str, int]], before: dict[str, dict[str, int]], plans: dict[str, dict[str, int]]) -> Iterator[str]:
    for name, row in counts.items():
        if name not in before:
            yield f"{name}: not in counts.json; `make gpu-compile GPU_COMPILE=--update` adds it"
        for key, was in before.get(name, {}).items():
            if row[key] > 1.1 * was:
                yield f"{name}: {key} {row[key]}, more than a tenth above {was}; if that is meant, `make gpu-compile GPU_COMPILE=--update`"
        for (of, key), most in LIMITS.items():
            if of == name and row[key] > most:
                yield f"{name}: {key} {row[key]}, want at most {most}"
        for (of, key), minimum in MINIMA.items():
            if of == name and row[key] < minimum:
                yield f"{name}: {key} {row[key]}, want at least {minimum}"
        for key, factor in (("launches", 1.1), ("memory", 2)) if name in STEPS else ():
            if row[key] > factor * (jax := counts[name + " in JAX"][key]):
                yield f"{name}: {key} {row[key]}, want at most {factor} times JAX's {jax}"
        for key, promised in plans.get(name, {}).items():
            if abs(promised - row[key]) > row[key] / 4:
                yield f"{name}: {key}: plan says {promised} bytes, want within a quarter of {row[key]}"


def table(counts: dict[str, dict[str, int]]) -> str:
    lines = ["| step | launches | MiB | executions | uploads | downloads | waits |", "|---|---|---|---|---|---|---|"]
    for name, c in counts.items():
        calls = f"{c['executions']} | {c['uploads']}, {c['bytes_up'] / 1e3:,.1f} kB | {c['downloads']}, {c['bytes_down'] / 1e3:,.1f} kB | {c['waits']}"
        lines.append(f"| {name} | {c['launches']:,} | {c['memory'] / MIB:,.1f} | {'– | – | – | –' if name.endswith('JAX') else calls} |")
    return "\n".join(lines)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--update", action="store_true", help="write the counts to counts.json")
    parser.add_argument("--install", action="store_true", help="only install the packages")
    parser.add_argument("--only", action="append", choices=[*TRAININGS, *STEPS], metavar="STEP", help="a row of the table; may be repeated")
    parser.add_argument("--card", default="a100", choices=card.CARDS, help="counts are only checked for the default")
    parser.add_argument("--plugin", type=Path, help="a folder into which pip installed another jax-cuda*-pjrt; counts are then not checked")
    parser.add_argument("--jobs", type=int, default=min(8, len(os.sched_getaffinity(0))), help="programs that are compiled at the same time")
    args = parser.parse_args()
    checked = args.card == "a100" and not args.plugin
    if args.update and not checked:
        parser.error("--update: counts.json is for the default card and plugin")
    WORK.mkdir(parents=True, exist_ok=True)
    CACHE.mkdir(exist_ok=True)
    packages = install()
    if args.install:
        return 0
    env = prepare(packages)
    plugin = (args.plugin or packages).resolve()
    compiler = Compiler(WORK / "deviceless", plugin, plugin if any(plugin.glob("nvidia/*/bin/ptxas")) else packages, args.card, CACHE / "results")

    counts, failed = {}, []
    with concurrent.futures.ThreadPoolExecutor(args.jobs) as pool:
        names = args.only or [*TRAININGS, *STEPS]
        recordings = {}
        for name, r in zip(names, pool.map(lambda name: record(name, env), names)):
            recordings[name] = r
            if name in STEPS:
                recordings[name + " in JAX"] = record_jax(name, packages, r.flags)
        jobs: dict[tuple[bytes, str], concurrent.futures.Future[Compiled]] = {}  # runs have programs in common
        for r in recordings.values():
            for p in r.programs:
                if (key := (p.read_bytes(), r.flags)) not in jobs:
                    jobs[key] = pool.submit(compiler.compile, p, r.flags)
        for name, r in recordings.items():
            compiled = {}
            for p in r.programs:
                try:
                    compiled[p.stem] = jobs[p.read_bytes(), r.flags].result()
                except CompileError as err:
                    failed.append(f"{name}: {p} does not compile: {err}")
            if len(compiled) == len(r.programs):
                counts[name] = count(r, compiled)
    print(table(counts))
    plans = {name: planned(name, env) for name in counts if name.startswith("CIFAR") or name == EIGHT}
    for name, promised in plans.items():
        print(f"{name}:", "; ".join(f"{key} {counts[name][key] / MIB:,.0f} MiB, plan says {n / MIB:,.0f}" for key, n in promised.items()))
    if EIGHT in counts:
        print(f"{EIGHT}: all programs of a step together {counts[EIGHT]['all_programs'] / MIB:,.0f} MiB")
    if checked and not failed:
        file = HERE / "counts.json"
        before = json.loads(file.read_text())
        if args.update:
            before |= {name: {key: n for key, n in row.items() if key not in UNRECORDED} for name, row in counts.items()}
            file.write_text("{\n" + ",\n".join(f"  {json.dumps(name)}: {json.dumps(row)}" for name, row in before.items()) + "\n}\n")
        failed += faults(counts, before, plans)
    for fault in failed:
        print("gpu-compile:", fault, file=sys.stderr)
    if not failed:
        print(f"gpu-compile: {len(jobs)} programs compile for {args.card} with {compiler.version}")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())
