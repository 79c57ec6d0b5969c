"""Writes the folder with all that the check of a GPU needs on a machine without Go and without a network.

    python3 -m benchmarks.gpu.folder .gpu [--unpacked]
"""
import argparse
import lzma
import pathlib
import re
import shlex
import shutil
import tarfile

from benchmarks import ROOT, program

PACKAGES = ("pkg/backend", "pkg/models", "pkg/losses", "pkg/samplers", "internal/engine")  # whose tests run graphs on the backends
PROGRAMS = "programs"  # the folder that is packed
SOURCES = ("benchmarks/*.py", "benchmarks/gpu/*.py", "benchmarks/speed/*.py", "examples/python/kelvin_model.py", "examples/replicas.yaml",
           "examples/digits/conv.yaml", "examples/data/digits.npz", "examples/data/orders.csv", "examples/data/README.md")  # fmt: skip
# The programs have most of their code in common, so the dictionary reaches from one to the next.
COMPRESSION = [{"id": lzma.FILTER_LZMA2, "preset": 3, "dict_size": 128 << 20}]


def find_backend_tests(package: pathlib.Path) -> list[str]:
    """Returns the tests of a package that run on the backends of KELVIN_TEST_BACKENDS, by themselves or through a function of their files."""
    text = "".join(file.read_text() for file in sorted(package.glob("*_test.go")))
    calls = {name: set(re.findall(r"\w+(?:\.\w+)?(?=\()", body)) for name, body in re.findall(r"(?ms)^func (\w+)(.*?)(?=^func |\Z)", text)}
    found = {"testutil.Backends", "testutil.Chains"}
    while more := {name for name, called in calls.items() if called & found} - found:
        found |= more
    return [name for name in calls if name in found and name.startswith("Test")]


def build_programs(folder: pathlib.Path) -> None:
    """Writes coordinator, and for each package its tests, the names of those to run, and their data."""
    settings = [*shlex.split((ROOT / "scripts/goflags.txt").read_text(), comments=True), "-ldflags=-s -w"]
    program.run_go("build", *settings, "-o", folder / "coordinator", "./cmd/coordinator")
    shutil.copytree(ROOT / "testdata/reference", folder / "testdata/reference")
    for package in PACKAGES:
        program.run_go("test", "-c", "-vet=off", *settings, "-o", folder / package / "tests", "./" + package)
        (folder / package / "tests.txt").write_text("\n".join(find_backend_tests(ROOT / package)))
        if (ROOT / package / "testdata").exists():
            shutil.copytree(ROOT / package / "testdata", folder / package / "testdata")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--unpacked", action="store_true", help="do not compress the programs, which takes minutes")
    args = parser.parse_args()
    folder = args.folder.resolve()
    programs, archive = folder / PROGRAMS, folder / f"{PROGRAMS}.tar.xz"
    shutil.rmtree(programs, ignore_errors=True)
    archive.unlink(missing_ok=True)
    for file in (file for pattern in SOURCES for file in ROOT.glob(pattern)):
        copy = folder / file.relative_to(ROOT)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, copy)
    shutil.copy(ROOT / "scripts/gpu-check.sh", folder)
    build_programs(programs)
    if not args.unpacked:
        with lzma.open(archive, "wb", filters=COMPRESSION) as compressed, tarfile.open(fileobj=compressed, mode="w|") as tar:
            tar.add(programs, PROGRAMS)
        shutil.rmtree(programs)
        megabytes = sum(file.stat().st_size for file in folder.rglob("*") if file.is_file()) / 1e6
        print(f"gpu-check: copy the folder {args.folder} ({megabytes:.0f} MB) to the machine with the GPU, and run {args.folder}/gpu-check.sh there")


if __name__ == "__main__":
    main()
