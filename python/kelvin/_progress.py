"""Shows the progress of the program: as a line in a terminal, as a panel in a notebook, and as occasional lines in a log file."""

from __future__ import annotations

import base64
import glob
import html
import os
import shutil
import struct
import sys
import zlib
from types import TracebackType
from typing import Any

import numpy as np

from ._program import Event, make_printable

PHASES = {
    "compile": "compiling, only the first time",
    "evaluate": "evaluating",
    "sample": "sampling",
    "figures": "drawing the report",
}


def notebook() -> bool:
    """Reports whether a notebook shows the output."""
    shell = sys.modules.get("IPython") and sys.modules["IPython"].get_ipython()
    return shell is not None and hasattr(shell, "kernel")


def _columns() -> int:
    """The longest line that the terminal does not break."""
    return shutil.get_terminal_size().columns - 1


class Progress:
    """Shows events as they come. The picture of the landscape comes from the run's folder, which has its frames."""

    def __init__(self, folder: str | None, show: bool = True, interrupted: str = "interrupted: saved"):
        self._folder, self._text, self._step, self._steps = folder, "starting", 0, 0
        self._last_step = ""  # the latest line about a step, which stays when the work has ended
        self._panel: Any = None
        self._line = show and not notebook() and sys.stderr.isatty()
        self._log = show and not notebook() and not self._line
        self._notes, self._interrupted, self._bar = show, interrupted, False
        if show and notebook():
            from IPython.display import HTML, display

            self._panel = display(HTML("starting"), display_id=True)

    def __enter__(self) -> Progress:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self._bar = False
        if kind is None:
            end = "ready"
        elif issubclass(kind, (KeyboardInterrupt, TimeoutError)):
            end = self._interrupted
        else:
            end = "failed"
        self._text = ": ".join(filter(None, (end, self._last_step)))
        self._show()
        if self._line:
            print(file=sys.stderr)

    def __call__(self, event: Event) -> None:
        kind = event.get("event")
        if kind == "phase" and event["phase"] == "train":  # the line of its first step has come already
            return
        if kind == "phase":
            self._text = PHASES.get(phase := str(event["phase"]), phase)
        elif kind == "progress":  # worded by the program, as for its own command line
            self._text = make_printable(event["text"])
            if "step" in event:
                self._last_step, self._step, self._steps = self._text, event["step"], event["steps"]
            if self._log and event.get("log"):
                print(self._text, file=sys.stderr, flush=True)
        elif kind == "scans":
            self._text = f"sampling: scan {event['made']} of about {event['most']}" if event["made"] else "searching for modes"
        elif kind == "search":
            self._text = f"searching for modes: {event['modes']} found, {event['gradients']:,} gradients"
        else:
            if (kind == "python_note" or event.get("prominent")) and self._notes:
                self._print(f"note: {event['text']}")
            elif event.get("code") == "stopped" and self._notes:
                self._print(f"step {event['step']}: {event['text']}")
            return
        self._bar = event.get("bar", "step" in event)
        self._show()

    def conclude(self, lines: list[str]) -> None:
        """Shows the closing lines of a command, after the progress has ended."""
        if self._panel is not None:
            self._show("<pre style='white-space:pre-wrap'>" + html.escape("\n".join(lines)) + "</pre>")
        elif self._notes and lines:
            print(make_printable("\n".join(lines)), file=sys.stderr, flush=True)

    def _print(self, line: str) -> None:
        """Prints a line that stays, in place of the one that is redrawn."""
        line = make_printable(line)
        print("\r" + line.ljust(_columns()) if self._line else line, file=sys.stderr, flush=True)

    def _show(self, below: str = "") -> None:
        if self._line:
            width = _columns()
            text = self._text
            if len(text) > width:  # the parts at the end matter least
                text = text[: width + 2].rpartition("  ")[0] or text[:width]
            print("\r" + text.ljust(width), end="", file=sys.stderr, flush=True)
        if self._panel is not None:
            from IPython.display import HTML

            bar = f'<progress value="{self._step}" max="{self._steps}"></progress> ' if self._steps and self._bar else ""
            self._panel.update(HTML(f"<div>{bar}{html.escape(self._text)}</div>{self._landscape()}{below}"))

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
