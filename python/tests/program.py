"""Replaces the program: records how it was called, and plays the list in PLAY, of [stream, text] and [wait]."""

import json
import os
import select
import shutil
import signal
import sys

calls = os.environ["CALLS"]
with open(calls, "a", encoding="utf-8") as f:
    f.write(json.dumps(sys.argv[1:]) + "\n")
if sys.argv[1] == "train":  # the inputs are deleted afterwards
    shutil.copytree(os.path.dirname(sys.argv[2]), calls + ".inputs", dirs_exist_ok=True)
play = json.loads(os.environ.get("PLAY", "{}")).get(sys.argv[1], {})
heard = []
signal.signal(signal.SIGINT, lambda *_: heard.append(1))
for event in play.get("events", []):
    print(json.dumps(event), flush=True)
print(play.get("out", ""), end="", flush=True)
if "wait" in play:  # until it is interrupted, or the parent ends
    open(play["wait"], "w").close()
    while not heard and not (select.select([sys.stdin], [], [], 0.01)[0] and not sys.stdin.buffer.read1()):
        pass
if sys.argv[1] == "session" and not play.get("exit"):
    print(json.dumps({"event": "ready"}), flush=True)
    for line in sys.stdin.buffer:
        if line.startswith(b"@"):  # a file
            sys.stdin.buffer.read(int(line.split()[1]))
            continue
        asked = json.loads(line)
        with open(calls, "a", encoding="utf-8") as f:
            f.write(json.dumps(asked) + "\n")
        answer, arrays = play[asked["call"]], {}
        if "copy" in answer:
            import numpy

            arrays = dict(numpy.load(answer["copy"]))
        described = [{"name": name, "dtype": a.dtype.str, "shape": a.shape} for name, a in arrays.items()]
        whole = json.dumps({"id": None, **answer, "arrays": described}).encode() + b"\n" + b"".join(a.tobytes() for a in arrays.values())
        sys.stdout.buffer.write(whole[: answer.get("cut")])
        sys.stdout.buffer.flush()
        if "cut" in answer:
            break
if "copy" in play:  # the result of a command at its --out
    out = sys.argv[sys.argv.index("--out") + 1]
    with open(play["copy"], "rb") as f, open(out, "wb") as to:
        to.write(f.read())
for line in play.get("errors", []):
    print(line if isinstance(line, str) else json.dumps(line), file=sys.stderr)
sys.exit(play.get("exit", 0))
