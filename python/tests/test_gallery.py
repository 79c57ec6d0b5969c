"""The methods in examples/python learn what is true of their data, in short trainings."""

import pathlib
import runpy

import kelvin
import pytest

torch = pytest.importorskip("torch")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]
pytestmark += [pytest.mark.filterwarnings(r"error:step \d+.:kelvin.KelvinWarning")]  # what the check of Chains.step finds

SHORT = {"samples": 64, "scans": 10, "measure": 50}


def main_of(name):
    return runpy.run_path(str(pathlib.Path(__file__).parents[2] / "examples" / "python" / f"{name}.py"))["main"]


def test_the_loop_of_the_article_ends_as_a_run_with_a_report():
    run = main_of("own_loop")(epochs=10, **SHORT)
    assert run.evaluation["nll"] < 1.6  # a Gaussian has 1.9
    assert run.metrics["step"][-1] == 240 and pathlib.Path(run.folder, "report.html").exists()


def test_a_latent_prior_learns_from_chains_of_the_prior_and_of_the_posterior():
    assert main_of("latent_prior")(steps=300) < 2  # the untrained model has more than 20


def test_recovery_likelihood_finds_the_modes_and_their_shares():
    shares, distance = main_of("recovery_likelihood")(steps=300)
    assert (shares - torch.tensor([0.6, 0.3, 0.1])).abs().max() < 0.15 and distance < 0.6  # the noise that it begins with has 1.5


def test_augmented_chains_find_the_ring_and_are_not_called_samples():
    with pytest.warns(kelvin.KelvinWarning, match="not in equilibrium"):
        radius, verdict = main_of("augmented_chains")(steps=200)
    assert radius == pytest.approx(2, abs=0.3) and verdict.startswith("not in equilibrium")


def test_info_nce_learns_both_actions():
    samples = main_of("info_nce")(steps=300, figures=False, **SHORT)
    assert (samples > 0).mean() == pytest.approx(0.5, abs=0.15) and abs(samples).mean() == pytest.approx(0.8, abs=0.1)


@pytest.mark.parametrize("name", ["mean_flow", "shortcut", "drifting"])
def test_a_generator_with_a_loss_of_its_own_finds_the_circle(name):
    run = main_of(name)(steps=500, train={"batch": 128}, evaluate={"samples": 200, "figures": False}, progress=False)
    samples = torch.tensor(run.sample(1000, seed=1))
    assert ((samples.norm(dim=1) - 2).abs() < 0.3).float().mean() > 0.5  # noise has 0.16
    assert samples.mean(0).norm() < 0.5  # a single mode has 2
