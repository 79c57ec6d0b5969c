"""Shows the progress of the program: as a line in a terminal, as a panel in a notebook."""

from __future__ import annotations

import base64
import glob
import html
import os
import struct
import sys
import time
import zlib
from types import TracebackType
from typing import Any

import numpy as np

from ._program import Event

PHASES = {
    "compile": "compiling, only the first time",
    "train": "training",
    "evaluate": "evaluating",
    "sample": "sampling",
    "figures": "drawing the report",
}


def notebook() -> bool:
    """Reports whether a notebook shows the output."""
    shell = sys.modules.get("IPython") and sys.modules["IPython"].get_ipython()
    return shell is not None and hasattr(shell, "kernel")


class Progress:
    """Shows events as they come. The picture of the landscape comes from the run's folder, which has its frames."""

    def __init__(self, folder: str | None, show: bool = True, interrupted: str = "interrupted: saved"):
        self._folder, self._phase, self._metrics, self._steps = folder, "starting", Event(), 0
        self._panel: Any = None
        self._line = show and not notebook() and sys.stderr.isatty()
        self._shown = 0.0
        self._notes, self._interrupted, self._bar = show, interrupted, False
        if show and notebook():
            from IPython.display import HTML, display

            self._panel = display(HTML("starting"), display_id=True)

    def __enter__(self) -> Progress:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self._bar = False
        if kind is None:
            self._phase = "ready"
        elif issubclass(kind, (KeyboardInterrupt, TimeoutError)):
            self._phase = self._interrupted
        else:
            self._phase = "failed"
        self._show()
        if self._line:
            print(file=sys.stderr)

    def __call__(self, event: Event, at_once: bool = False) -> None:
        kind = event.get("event")
        if kind == "phase":
            phase = str(event["phase"])
            self._phase, self._steps = PHASES.get(phase, phase), int(event.get("steps", self._steps))
            self._bar = event.get("bar", phase == "train")
        elif (kind == "python_note" or event.get("prominent")) and self._notes:
            print(f"note: {event['text']}", file=sys.stderr)
        elif kind == "metrics":
            self._metrics = event
        elif kind == "scans":
            self._phase = f"sampling: scan {event['made']} of about {event['most']}" if event["made"] else "searching for modes"
        elif kind == "search":
            self._phase = f"searching for modes: {event['modes']} found, {event['gradients']:,} gradients"
        if at_once or kind in ("phase", "scans", "search") or kind == "metrics" and time.monotonic() - self._shown > 0.5:
            self._show()

    def _text(self) -> str:
        """The phase, and the latest values if there are any."""
        m = self._metrics
        found = [f"step {m['step']}" + (f" of {self._steps}" if self._steps else "")] if "step" in m else []
        if m.get("loss") is not None:
            found.append(f"loss {m['loss']:.3f}")
        if m.get("learning_rate_factor"):
            found.append(f"lr ×{m['learning_rate_factor']:.2g}")
        if m.get("swap_accept"):
            found.append(f"swaps {min(m['swap_accept']):.2f}")
        if m.get("steps_per_second"):
            found.append(f"{m['steps_per_second']:.0f} steps/s")
        return ": ".join(filter(None, (self._phase, ", ".join(found))))

    def _show(self) -> None:
        self._shown = time.monotonic()
        if self._line:
            print("\r" + self._text()[:78].ljust(78), end="", file=sys.stderr, flush=True)
        if self._panel is not None:
            from IPython.display import HTML

            done = self._metrics.get("step", 0)
            bar = f'<progress value="{done}" max="{self._steps}"></progress> ' if self._steps and self._bar else ""
            self._panel.update(HTML(f"<div>{bar}{html.escape(self._text())}</div>{self._landscape()}"))

    def _landscape(self) -> str:
        """The run's latest picture of a two-dimensional model, as an HTML element."""
        frames = sorted(glob.glob(os.path.join(glob.escape(self._folder), "frames", "*.safetensors"))) if self._folder else []
        if not frames:
            return ""
        from safetensors import SafetensorError
        from safetensors.numpy import load_file

        try:
            energy = load_file(frames[-1])["energy"]
        except (OSError, SafetensorError):  # it is being written
            return ""
        picture = base64.b64encode(png(density_colours(energy[::-1]))).decode()
        return f'<img alt="density of the model" width="288" height="288" style="image-rendering:pixelated" src="data:image/png;base64,{picture}">'


def density_colours(energy: np.ndarray) -> np.ndarray:
    """The density of energies [h, w] as colours [h, w, 3], from dark for low to light for high density."""
    density = np.exp(-(energy - np.nanmin(energy)).clip(0, 50))
    stops = np.array(
        [[13, 8, 33], [87, 16, 110], [188, 55, 84], [249, 142, 9], [252, 255, 164]], float
    )  # evenly spaced colours of the map inferno
    places = np.nan_to_num(density) * (len(stops) - 1)
    return np.stack([np.interp(places, range(len(stops)), stops[:, c]) for c in range(3)], -1).astype(np.uint8)


def png(pixels: np.ndarray) -> bytes:
    """A picture [h, w, 3] of bytes as a PNG file (ISO/IEC 15948): every row without a filter."""

    def chunk(kind: bytes, body: bytes) -> bytes:
        return struct.pack(">I", len(body)) + kind + body + struct.pack(">I", zlib.crc32(kind + body))

    head = struct.pack(">2I5B", pixels.shape[1], pixels.shape[0], 8, 2, 0, 0, 0)
    rows = b"".join(b"\0" + row.tobytes() for row in pixels)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", head) + chunk(b"IDAT", zlib.compress(rows)) + chunk(b"IEND", b"")
