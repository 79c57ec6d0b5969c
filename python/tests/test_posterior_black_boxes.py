"""Functions of NumPy: without a gradient or with their own, within limits, and in a pool."""

import math
import multiprocessing
import os
import shutil
import subprocess
import sys
import time

import kelvin
import numpy as np
import pytest

pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("error::kelvin.KelvinWarning")]

LOG_Z = math.log(2 * math.pi * 0.5)
WIDTHS = np.array([1.0, 0.5])


def normal(x):
    return np.square((np.asarray(x) - 1) / WIDTHS).sum(-1) / 2


def slope(x):
    return (x - 1) / WIDTHS**2


class Counted:
    def __init__(self, energy):
        self.energy, self.calls = energy, 0

    def __call__(self, x):
        self.calls += np.asarray(x).size // 2
        return self.energy(x)


def sample(energy, **options):
    return kelvin.sample(energy, 2, bounds=(-9, 9), progress=False, **options)


@pytest.mark.parametrize("error", [0, 1e-3])
def test_a_black_box_takes_few_calls(error):
    energy = Counted(lambda x: normal(x) + error * np.sin(1e9 * x.sum(-1)))
    samples = sample(energy)
    assert samples.log_z == pytest.approx(LOG_Z, abs=0.03)
    np.testing.assert_allclose(samples.std(0), WIDTHS, rtol=0.1)
    probes = math.log(20) / samples.search["basin"]
    assert probes == pytest.approx(20_000) and energy.calls - probes < 20_000 and abs(energy.calls - samples.search["calls"]) < 50


@pytest.mark.parametrize("limit", [100, 2000, 8000])
def test_max_calls_is_never_exceeded_and_never_mixes(limit):
    energy = Counted(normal)
    with pytest.warns(kelvin.KelvinWarning, match=rf"the {limit} calls ran out .*\(max_calls={4 * limit}\)"):
        samples = sample(energy, max_calls=limit, ess=10_000)
    assert energy.calls <= limit and samples.status == "too_short" and samples.log_z is None and len(samples) > 0


def test_more_calls_continue_from_the_checkpoint(tmp_path):
    energy = Counted(normal)
    with pytest.warns(kelvin.KelvinWarning, match="before the requested precision"):
        sample(energy, max_calls=15_000, ess=10_000, out=tmp_path)
    resumed = sample(energy, max_calls=100_000, ess=10_000, out=tmp_path, resume=True)
    assert resumed.status == "mixes" and resumed.log_z == pytest.approx(LOG_Z, abs=0.01)
    assert energy.calls < resumed.search["calls"] + 500


def test_the_time_limits_the_calls_of_a_slow_function():
    energy = Counted(lambda x: time.sleep(0.01 * len(x)) or normal(x))
    with pytest.warns(kelvin.KelvinWarning, match="the time ran out"):
        sample(energy, time=1)
    assert energy.calls < 200  # 120 fit into the limit with its overtime, and fewer on a busy machine


def test_a_checkpoint_with_differences_continues_with_them(tmp_path):
    """As those that 296dadf4 has stored for every function of NumPy."""
    first = kelvin.sample(normal, 2, gradient="differences", bounds=(-9, 9), out=tmp_path / "a", progress=False)
    shutil.copytree(tmp_path / "a", tmp_path / "b")
    again = sample(normal, out=tmp_path / "b", resume=True)
    np.testing.assert_array_equal(again, first)
    assert "finite differences" in again.notes[0] and again.trajectory.shape[0] == 32


def test_a_pool_gives_the_same_samples():
    class Backwards:
        def map(self, function, items):
            return reversed([function(item) for item in reversed(items)])

    alone = sample(normal)
    np.testing.assert_array_equal(sample(normal, pool=Backwards()), alone)
    with multiprocessing.get_context("spawn").Pool(2) as pool:
        np.testing.assert_array_equal(sample(normal, pool=pool), alone)
        with pytest.raises(TypeError, match="define it at the top level"):
            sample(lambda x: normal(x), pool=pool)


def test_a_function_with_its_own_gradient():
    buffer = np.empty(2)

    def of_one_state(x):  # as BridgeStan's log_density_gradient with out=
        buffer[:] = slope(x)
        return float(normal(x)), buffer

    first = sample(of_one_state, gradient=True)
    assert first.log_z == pytest.approx(LOG_Z, abs=0.03) and "calls" not in first.search
    np.testing.assert_array_equal(sample(lambda x: (normal(x), slope(x)), gradient=True), first)
    np.testing.assert_array_equal(sample(normal, gradient=slope), first)


@pytest.mark.parametrize(
    "energy, options, error, said",
    [
        (lambda x: (normal(x), slope(x)), {}, ValueError, "give gradient=True"),
        (normal, {"gradient": True}, ValueError, "want the pair"),
        (lambda x: (normal(x), x[..., :1]), {"gradient": True}, ValueError, "gradient: the shape"),
        (normal, {"gradient": lambda x: -slope(x)}, ValueError, "minus that of the log density"),
        (normal, {"gradient": "yes"}, ValueError, "gradient: 'yes'"),
        (normal, {"pool": 4}, TypeError, "pool: int"),
        (normal, {"max_calls": 5}, kelvin.KelvinError, "max_calls.*at least 100"),
        (normal, {"periodic": ["phase"]}, ValueError, "periodic: "),
    ],
)
def test_mistakes_are_named(energy, options, error, said):
    with pytest.raises(error, match=said):
        sample(energy, **options)


def test_a_mode_across_the_seam_of_a_periodic_coordinate():
    def energy(x):
        assert ((x[:, 0] >= 0) & (x[:, 0] <= 2 * np.pi)).all()
        return -8 * np.cos(x[:, 0] - 0.1)

    samples = kelvin.sample(energy, 1, 2000, bounds=(0, 2 * np.pi), names=["phase"], periodic=["phase"], progress=False)
    assert samples.search["modes"] == 1 and samples.log_z == pytest.approx(math.log(2 * np.pi * np.i0(8)), abs=0.03)
    assert samples.min() >= 0 and (samples > np.pi).mean() == pytest.approx(0.39, abs=0.05)  # Φ(−0.1·√7.75)


def test_a_function_of_numpy_does_not_import_pytorch():
    code = "import kelvin, numpy, sys; kelvin.sample(lambda x: numpy.cosh(2 * x[0]), 1); assert not {'torch', 'jax'} & set(sys.modules)"
    subprocess.run([sys.executable, "-c", code], check=True, env={**os.environ, "PYTHONPATH": os.path.dirname(kelvin.__path__[0])})
