"""Kelvin's time divided by that of its best peer, for every question and sampler, in processor time on one thread (Linux). The worst comes first.

    python3 -m benchmarks.speed.ratios [PATTERN ...] [--runs FOLDER] [--coordinator PROGRAM] [--limit SECONDS]

A row is named work/input/interface/call, such as fill/wide-10/python/second; patterns such as 'fill/*' or '*/go/*' choose some. Models that
the folder of runs lacks are trained first, which takes minutes. The rows in Go are built from this checkout, whichever program is given.
"""
import argparse
import fnmatch
import importlib
import math
import os
import pathlib
import sys
import tempfile
import warnings
from typing import NamedTuple

from benchmarks.program import built, processor_time
from benchmarks.speed.bench import Bench, Row

SUBJECTS = ["questions", "samplers"]  # modules with list_rows; they are imported after the threads are limited


class Result(NamedTuple):
    """The seconds of a row."""

    name: str
    seconds: float
    peer: str
    peer_seconds: float


def measure(row: Row) -> Result:
    seconds, of_peers = row.kelvin(), {name: timer() for name, timer in row.peers.items()}
    best = min(of_peers, key=of_peers.__getitem__)
    return Result(row.name, seconds, best, of_peers[best])


def measure_all(rows: list[Row], limit: float) -> tuple[list[Result], list[str]]:
    """Returns the results, and a line for each row that has failed, as for a model that refuses its question. It shows its progress."""
    results, failures = [], []
    for row in rows:
        try:
            results.append(measure(row))
        except RuntimeError as error:
            failures.append(f"{row.name}: {error}")
        else:
            print(f"{processor_time():.0f} s", format_result(results[-1], limit), file=sys.stderr, flush=True)
    return results, failures


def bound_ratio(result: Result, limit: float) -> float:
    """The ratio, with the limit in place of a time that is over it."""
    own, peer = (limit if seconds == math.inf else seconds for seconds in (result.seconds, result.peer_seconds))
    return own / peer


def format_result(result: Result, limit: float) -> str:
    """A line of the table."""

    def format_number(value: float) -> str:
        return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"

    own, peer = (f"> {format_number(1e3 * limit)}" if s == math.inf else format_number(1e3 * s) for s in (result.seconds, result.peer_seconds))
    sign = {(True, False): "> ", (False, True): "< "}.get((result.seconds == math.inf, result.peer_seconds == math.inf), "")
    ratio = "–" if result.seconds == result.peer_seconds == math.inf else sign + format_number(float(f"{bound_ratio(result, limit):.2g}"))
    return f"| `{result.name}` | {own} | {result.peer} | {peer} | {ratio} |"


def limit_threads(program: pathlib.Path, scratch: pathlib.Path) -> None:
    """Gives this process and its children one core, and no compiled programs of earlier measurements."""
    os.environ |= dict.fromkeys(["GOMAXPROCS", "OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "MKL_NUM_THREADS"], "1")
    os.environ |= {"KELVIN_PROGRAM": str(program), "KELVIN_PROGRAMS": str(scratch / "programs"), "JAX_PLATFORMS": "cpu"}
    os.sched_setaffinity(0, [max(os.sched_getaffinity(0))])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("patterns", nargs="*", default=["*"], metavar="PATTERN", help="of the names of the rows; by default all")
    parser.add_argument("--runs", type=pathlib.Path, help="a folder in which trained runs are kept and used again; by default a temporary one")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    parser.add_argument("--limit", type=float, default=3, help="the processor seconds after which a call is ended (default: %(default)s)")
    args = parser.parse_args()
    if not args.limit > 0:
        parser.error(f"--limit: {args.limit}, want more than 0 seconds")
    warnings.simplefilter("ignore")  # They are about the answers, which other benchmarks judge.
    with tempfile.TemporaryDirectory() as temporary:
        scratch = pathlib.Path(temporary)
        bench = Bench(built(scratch, args.coordinator), (args.runs or scratch / "runs").resolve(), scratch, args.limit)
        bench.runs.mkdir(parents=True, exist_ok=True)
        limit_threads(bench.program, scratch)
        rows = [row for subject in SUBJECTS for row in importlib.import_module(f"benchmarks.speed.{subject}").list_rows(bench)]
        if unmatched := [pattern for pattern in args.patterns if not fnmatch.filter((row.name for row in rows), pattern)]:
            works = ", ".join(dict.fromkeys(row.name.partition("/")[0] for row in rows))
            parser.error(f"no row matches {unmatched[0]}, want work/input/interface/call with the works {works}")
        results, failures = measure_all([row for row in rows if any(fnmatch.fnmatch(row.name, pattern) for pattern in args.patterns)], args.limit)
    print("| row | Kelvin, ms | peer | its ms | ratio |\n|---|---|---|---|---|")
    for result in sorted(results, key=lambda result: -bound_ratio(result, args.limit)):
        print(format_result(result, args.limit))
    if failures:
        sys.exit("\n".join(failures))


if __name__ == "__main__":
    main()
