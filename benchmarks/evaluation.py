"""How much faster a trained model is evaluated on two replicas than on one, each with one core. Needs Linux and an idle machine. The results
must be the same. The control is two independent evaluations, one on each core: no program gains more from the machine's second core."""
import argparse
import json
import os
import pathlib
import subprocess
import tempfile
import time

from program import built


def timed(command: list[str], *processes: list[int]) -> tuple[float, dict[str, object]]:
    """Returns the wall time of evaluations that run at once, each with a replica on each of its cores, and the result of the last."""
    began = time.perf_counter()
    running = []
    for cores in processes:
        os.sched_setaffinity(0, cores)
        environment = {**os.environ, "GOMAXPROCS": str(len(cores))}
        running.append(subprocess.Popen([*command, "--replicas", str(len(cores))], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, env=environment))
    outputs = [process.communicate()[0] for process in running]
    codes = [process.returncode for process in running]
    assert not any(codes), f"exit codes {codes}"
    return time.perf_counter() - began, json.loads(outputs[-1])


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, epilog="Further flags, such as --measure, are passed to coordinator evaluate.")
    parser.add_argument("run", help="the folder of a trained run")
    parser.add_argument("--repeats", type=int, default=1)
    parser.add_argument("--program", help="the coordinator; built if it is left out")
    args, flags = parser.parse_known_args()
    first, second = sorted(os.sched_getaffinity(0))[:2]
    with tempfile.TemporaryDirectory() as folder:
        evaluate = [str(built(pathlib.Path(folder), args.program)), "evaluate", "--run", args.run, "--checkpoint", "none", "-o", "json", *flags]
        for _ in range(args.repeats):
            one, alone = timed(evaluate, [first])
            two, shared = timed(evaluate, [first, second])
            both, _ = timed(evaluate, [first], [second])
            assert alone == shared, "the results differ"
            speed_up, control = one / two, 2 * one / both
            print(f"{one:.0f} s on one replica, {two:.0f} s on two: {speed_up:.2f} times as fast, {speed_up / control:.2f} of the control's {control:.2f}")
            print(alone.get("verdict"), flush=True)
