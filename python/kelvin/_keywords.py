"""Rewrites the program's advice, which names flags and keys of an experiment file, with the keywords of this package."""

from __future__ import annotations

import json
import re
import string

# The keyword of each flag that has one. With a dot it is a key of a section.
_FLAGS = {
    "beta": "beta",
    "chains": "tempering.chains",
    "dim": "dim",
    "ess": "ess",
    "label": "label",
    "log-z-error": "log_z_error",
    "lower": "bounds",
    "max-calls": "max_calls",
    "min-scans": "scans",
    "names": "names",
    "out": "out",
    "path": "tempering.path",
    "periodic": "periodic",
    "prior": "prior",
    "reference-std": "scale",
    "replicas": "replicas",
    "report": "out",
    "rungs": "tempering.rungs",
    "sampler": "sampler.kind",
    "samples": "n",
    "scale": "scale",
    "scans": "scans",
    "seed": "seed",
    "starts": "starts",
    "step-size": "sampler.step_size",
    "steps": "sampler.steps",
    "time": "time",
    "upper": "bounds",
}
# The names of the options of questions. An error that is about one with the name "" does not begin with it: it is a method here.
_OPTIONS = {
    **{option: option for option in ("cutoff", "distances", "figure", "given", "label", "mask", "numbering", "quick", "raw")},
    **{option: option for option in ("reference", "save", "separation", "times")},
    **dict.fromkeys(("classes", "log-prob", "odd-cells", "outliers", "run"), ""),
    "contexts": "context",
    "evaluate": "run.evaluate(save=True)",
    "gradients": "gradient",
    "min-scans": "scans",
    "quantiles": "quantiles",
    "samples": "n",
    "scans": "scans",
}
_NAMED = ("path", "sampler")  # flags whose value is a word

_NUMBER = r"-?\d+(?:\.\d+)?(?:e[+-]?\d+)?"
_VALUE = rf"\[[^\]]*\]|{_NUMBER}(?![\w-])|\w+|…"
_COMMAND = r"`(?:coordinator|kelvin) (?P<command>[^`]*)`"
_SETTING = rf"--(?P<setter>set|tempering) (?P<setting>[\w.]*\w)(?:=(?P<set_to>{_VALUE}))?"
_FLAG = rf"--(?:(?P<named>{'|'.join(_NAMED)}) (?P<word>\w+)|(?P<flag>[a-z][a-z-]*)(?: (?P<number>{_NUMBER})\b)?)"
_FLAGS_AND_COMMANDS = re.compile(rf"{_COMMAND}|(?<![^\s(])(?:{_SETTING}|{_FLAG})")

# A key is not part of a path or of a file's name, such as data.csv. It has a value if a clause ends after that: in
# "train.patience: no likelihood was certain" it has none.
_SECTIONS = "averaging|backend|buffer|data|evaluate|loss|model|optimizer|sampler|tempering|train"
_ENDINGS = "csv|json|mlir|npy|npz|onnx|parquet|safetensors|yaml"
_PLAIN_VALUES = "true|false|keep|drop|refuse"
_KEY = rf"(?P<key>(?:{_SECTIONS})\.(?!(?:{_ENDINGS})\b)[a-z]\w*)(?:: (?P<value>(?:{_PLAIN_VALUES})\b|(?:{_VALUE})(?=$|[,;.)]| and | or )))?"
_KEYS = re.compile(rf"`[^`]*`|(?<![^\s(]){_KEY}")
_RECORD_OF_FRAME = re.compile(r"\S*\bframe\.jsonl: record (\d+)")  # the file in which a data frame goes to the program


def refusal(template: str, flag: str | None) -> str:
    """The text of a refused question, from its template with {option} for each option, and the flag that it is about."""
    text = ""
    for literal, option, _, _ in string.Formatter().parse(template):
        text += flags(literal) + ("" if option is None else _OPTIONS.get(option) or flags(f"--{option}"))
    subject = "" if flag is None else _OPTIONS.get(flag.removeprefix("--"), flags(flag))
    return f"{subject}: {text}" if subject else text


def flags(text: str) -> str:
    """A message with keywords in place of flags: `--rungs 12` becomes `tempering={"rungs": 12}`. Keys stay, since errors are about them."""
    # This pair would give the same keyword twice.
    text = text.replace("--lower, --upper", "--lower")
    return _FLAGS_AND_COMMANDS.sub(_flag, text)


def advice(text: str) -> str:
    """A message with keywords in place of flags and keys: `optimizer.lr` becomes `optimizer={"lr": …}`."""
    text = _RECORD_OF_FRAME.sub(lambda m: f"position {int(m[1]) - 1} of the frame", text)
    text = text.replace("more train.steps", "more steps")
    return _KEYS.sub(lambda m: _keyword(m["key"], m["value"]) if m["key"] else m[0], flags(text))


def _flag(m: re.Match[str]) -> str:
    if m["command"]:
        return "kelvin.sample" if m["command"].startswith("sample --model") else f"`kelvin {m['command']}`"
    if m["setter"]:
        return _keyword(("tempering." if m["setter"] == "tempering" else "") + m["setting"], m["set_to"])
    flag = m["named"] or m["flag"]
    if flag == "resume":
        return "resume=True"
    if flag == "no-gradients":
        return "gradient=False"
    return _keyword(_FLAGS[flag], m["word"] or m["number"]) if flag in _FLAGS else f"the command line's {m[0]}"


def _keyword(key: str, value: str | None) -> str:
    """The argument that sets a key to a value of YAML."""
    if value is None or value == "…":
        value = "…"
    elif value in ("true", "false"):
        value = value.title()
    elif not re.fullmatch(rf"\[.*|{_NUMBER}", value):
        value = json.dumps(value)
    name, *inner = ["steps"] if key == "train.steps" else key.split(".")
    for part in reversed(inner):
        value = f'{{"{part}": {value}}}'
    return f"{'read' if name == 'data' else name}={value}"  # the argument data has the rows
