"""log_prob integrates to 1 or is refused, also after a continued training was interrupted."""

import json
import os
import signal
import subprocess

import kelvin
import numpy as np
import pytest

pytestmark = pytest.mark.usefixtures("real_program")


def mass(run):
    axis, width = np.linspace(-5, 5, 201, retstep=True)
    return np.exp(run.log_prob(np.stack(np.meshgrid(axis, axis), -1).reshape(-1, 2))).sum() * width**2


def test_new_weights_never_meet_an_old_log_z():
    program = os.environ["KELVIN_PROGRAM"]
    small = ["model.hidden=[16]", "evaluate.figures=false", "evaluate.samples=64", "train.frames=0"]
    train = [program, "train", "two-moons.yaml", "--backend", "go", "--quiet", *(f"--set={key}" for key in small)]
    subprocess.run([program, "init", "two-moons"], check=True, capture_output=True)
    subprocess.run([*train, "--set", "train.steps=20"], check=True, capture_output=True)
    run = kelvin.Run("runs/two-moons")
    assert mass(run) == pytest.approx(1, abs=0.02)

    with subprocess.Popen([*train, "--resume", "--set", "train.steps=20000", "--events", "-"], stdout=subprocess.PIPE) as longer:
        next(line for line in longer.stdout if json.loads(line).get("step", 0) >= 100)
        longer.send_signal(signal.SIGINT)
        longer.communicate()
    with pytest.raises(kelvin.KelvinError, match=r"of step 20, and the weights are of step \d+: .* run.evaluate\(save=True\)") as refusal:
        mass(run)
    assert refusal.value.reason == "no_log_z" and "not evaluated" in repr(run)

    assert run.evaluate(save=True)["step"] == run.evaluation["step"] >= 100
    assert mass(run) == pytest.approx(1, abs=0.02)
