"""Data get the recipe that they get on the command line, with the program from KELVIN_TEST_PROGRAM."""

import pathlib
import re

import numpy as np
import pytest

import kelvin
from kelvin import _program

RANDOM = np.random.default_rng(1)
BRIEF = {"samples": 16, "scans": 1, "measure": 0, "figures": False}


def recipe(experiment):
    return re.findall(r"^  (?:table|states|base|kind): \w+|^  path: (?:noise|linear)", experiment, re.MULTILINE)


@pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")
@pytest.mark.parametrize(
    ("rows", "key"),
    [
        (RANDOM.normal(size=(60, 3)), "  table: true"),
        (RANDOM.integers(9, size=(60, 3)), "  table: true"),
    ],
)
def test_an_array_and_its_file_get_the_same_recipe(real_program, rows, key):
    np.save("rows.npy", rows)
    want = recipe(_program.run("config", "explain", "rows.npy"))
    assert key in want
    for data in rows, "rows.npy":
        run = kelvin.train(data, steps=2, evaluate=BRIEF, progress=False)
        run = kelvin.train(data, steps=3, evaluate=BRIEF, progress=False, out=run.folder, resume=True)
        assert recipe(pathlib.Path(run.folder, "experiment.yaml").read_text()) == want


@pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")
def test_spins_stay_numbers(real_program):
    run = kelvin.train(RANDOM.choice([-1.0, 1.0], size=(60, 3)), steps=2, evaluate=BRIEF, progress=False)
    samples = run.sample(20, seed=1)
    assert samples.min() <= -1 and samples.max() >= 1  # discrete states would be 0 and 1
