"""A step of persistent CD with ordinary networks at the sizes of a GPU, in Kelvin and in PyTorch, by the clock.

    python3 -m benchmarks.gpu.steps export cnn FOLDER
    python3 -m benchmarks.gpu.steps kelvin cnn FOLDER --precision tf32 [--coordinator PROGRAM] [-- OPTIONS OF TRAIN]
    python3 -m benchmarks.gpu.steps pytorch cnn FOLDER --precision tf32
"""
import argparse
import json
import pathlib
import signal
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable
from typing import TYPE_CHECKING

from benchmarks import program
from benchmarks.gpu import jobs

if TYPE_CHECKING:  # The jobs that time Kelvin would wait seconds for the import.
    import torch

# The rows and chains of a step, and its Langevin steps.
SIZES = {"narrow": (128, 10), "mlp": (256, 10), "wide": (4096, 10), "cnn": (128, 20), "jem": (64, 20), "transformer": (128, 10), "graph": (128, 10)}
SMALL_SIZE = (8, 2)
TIMED_SECONDS = 1.0


def build_network(name: str, small: bool) -> "tuple[torch.nn.Module, tuple[int, ...]]":
    """Returns the network and the shape of its rows."""
    import torch

    from benchmarks.speed import ordinary_modules as modules

    torch.manual_seed(0)
    particles, tokens = (5, 8) if small else (55, 128)
    builders = {
        "narrow": lambda: (modules.mlp(64), (32,)),
        "mlp": lambda: (modules.mlp(256), (32,)),
        "wide": lambda: (modules.mlp(64 if small else 2048, 256), (256,)),
        "cnn": lambda: (modules.cnn(), (1, 28, 28)),
        "jem": lambda: (modules.WideResNet(*((10, 1) if small else (28, 10))), (3, 32, 32)),
        "transformer": lambda: (modules.Transformer(32 if small else 384, tokens, 1 if small else 6), (tokens, 4)),
        "graph": lambda: (modules.EGNN(particles, 16 if small else 128, 3), (particles, 3)),
    }
    return builders[name]()


def export_network(args: argparse.Namespace) -> None:
    """Writes the network, its rows and its experiment."""
    import kelvin_model
    import numpy as np
    import torch

    from benchmarks.speed import persistent_cd

    folder = args.folder / args.network
    folder.mkdir(parents=True, exist_ok=True)
    net, shape = build_network(args.network, args.small)
    batch, steps = SMALL_SIZE if args.small else SIZES[args.network]
    rows = np.random.default_rng(0).normal(size=(max(512, 2 * batch), *shape)).astype("float32")
    kelvin_model.export(net.eval(), torch.tensor(rows[:2]), str(folder / "energy.onnx"))
    np.savez(folder / "rows.npz", x=rows)
    experiment = persistent_cd.experiment(batch, steps)
    del experiment["backend"]
    experiment["train"] |= {"steps": 1_000_000, "log_every": 10 if args.network in ("narrow", "mlp") else 2}
    (folder / "experiment.yaml").write_text(json.dumps(experiment))
    print(f"{sum(p.numel() for p in net.parameters()):,} weights, {batch} rows and chains, {steps} Langevin steps")


def time_calls(call: Callable[[], object]) -> float:
    """Returns the median of the milliseconds of a call, which must wait for its result."""
    times: list[float] = []
    while len(times) < 3 or sum(times) < TIMED_SECONDS:
        began = time.perf_counter()
        call()
        times.append(time.perf_counter() - began)
    return 1e3 * statistics.median(times)


def time_kelvin(args: argparse.Namespace) -> None:
    """The training waits after each record, so it does not compute before its turn."""
    experiment = args.folder / args.network / "experiment.yaml"
    each, began = json.loads(experiment.read_text())["train"]["log_every"], time.perf_counter()
    with tempfile.TemporaryDirectory(dir=args.folder) as work:
        command = [program.built(work, args.coordinator), "train", experiment, "--out", f"{work}/run", "--quiet", "--events", "-", "--callback",
                   "--set", f"backend.precision={args.precision}", *args.options]  # fmt: skip
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as child:
            records = (event for event in map(json.loads, child.stdout or []) if event["event"] == "metrics")

            def await_record() -> None:
                if next(records, None) is None:
                    raise SystemExit(child.wait() or 1)

            def make_steps() -> None:
                print("continue", file=child.stdin, flush=True)
                await_record()

            await_record()
            first = time.perf_counter() - began
            make_steps()
            jobs.await_turn()
            milliseconds = time_calls(make_steps) / each
            run = json.loads(pathlib.Path(work, "run", "run.json").read_text())
            child.send_signal(signal.SIGKILL)  # Saving a large state takes seconds. Replicas end with their parent.
    print(f"{milliseconds:.2f} ms on {run['backend']}; first steps after {first:.0f} s")


def time_pytorch(args: argparse.Namespace) -> None:
    """Eager, and on a GPU also as a CUDA graph; with the convolutions that cuDNN measures to be the fastest."""
    import torch

    from benchmarks.speed import persistent_cd

    device = "cuda" if torch.cuda.is_available() else "cpu"
    torch.backends.cudnn.benchmark = True
    torch.backends.cuda.matmul.allow_tf32 = torch.backends.cudnn.allow_tf32 = args.precision != "float32"
    net, shape = build_network(args.network, args.small)
    batch, steps = SMALL_SIZE if args.small else SIZES[args.network]
    net = net.to(device, memory_format=torch.channels_last) if len(shape) == 3 else net.to(device)
    data, chains = torch.randn(2, batch, *shape, device=device).unbind()
    adam = torch.optim.Adam(net.parameters(), persistent_cd.LEARNING_RATE, fused=True, capturable=device == "cuda")

    def make_step() -> torch.Tensor:
        with torch.autocast(device, torch.bfloat16, enabled=args.precision == "bf16", cache_enabled=False):
            chains.copy_(persistent_cd.langevin(net, chains.clone(), steps))
            loss = persistent_cd.loss(net, data, chains)
        persistent_cd.descend(net, adam, loss)
        return loss.detach()

    side = torch.cuda.Stream() if device == "cuda" else None  # A graph cannot be captured on the default stream.
    with torch.cuda.stream(side):
        for _ in range(3):
            make_step().item()
        jobs.await_turn()
        eager = f"{time_calls(lambda: make_step().item()):.2f} ms eager on {device}"
    print(eager)
    if side:
        graph = torch.cuda.CUDAGraph()
        with torch.cuda.graph(graph, stream=side):
            loss = make_step()
        print(f"{eager}, {time_calls(lambda: (graph.replay(), loss.item())):.2f} ms as a CUDA graph")


def main() -> None:
    actions = {"export": export_network, "kelvin": time_kelvin, "pytorch": time_pytorch}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("action", choices=actions)
    parser.add_argument("network", choices=SIZES)
    parser.add_argument("folder", type=pathlib.Path, help="of the exported networks")
    parser.add_argument("options", nargs="*", help="of coordinator train, after --")
    parser.add_argument("--precision", default="float32", choices=("float32", "tf32", "bf16"))
    parser.add_argument("--small", action="store_true", help="sizes for a machine without a GPU")
    parser.add_argument("--coordinator", help="the program; by default it is built")
    args = parser.parse_intermixed_args()
    actions[args.action](args)


if __name__ == "__main__":
    main()
