"""Far beyond the training rows, all interfaces give the same density, and it falls as a heavy-tailed one does."""

import kelvin
import numpy as np
import pytest

torch = pytest.importorskip("torch")
onnxruntime = pytest.importorskip("onnxruntime")
stats = pytest.importorskip("scipy.stats")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]
QUICK = {"progress": False, "evaluate": {"figures": False, "samples": 200}, "backend": {"kind": "go"}}


class Formula(torch.nn.Module):
    def __init__(self, energy, dim):
        super().__init__()
        self.energy, self.p = energy, torch.nn.Parameter(torch.zeros(dim))

    def forward(self, x):
        return self.energy(self.p, x)


def make_mlp(dim):
    torch.manual_seed(0)
    return torch.nn.Sequential(torch.nn.Linear(dim, 32), torch.nn.SiLU(), torch.nn.Linear(32, 1))


def score_everywhere(run, net, points, tmp_path):
    """Returns log_prob, after comparing it with energy, whole_energy and the exported file."""
    points = np.asarray(points, "float32")
    log_prob, energy = np.asarray(run.log_prob(points)), run.energy(points)
    assert np.ptp(log_prob + energy) < 1e-3
    np.testing.assert_allclose(run.whole_energy(net)(torch.tensor(points)).detach(), energy, rtol=1e-4, atol=2e-3)
    run.export(tmp_path / "model.onnx")
    exported = onnxruntime.InferenceSession(tmp_path / "model.onnx").run(["log_prob"], {"x": points})[0]
    np.testing.assert_allclose(exported, log_prob, rtol=1e-4, atol=2e-3)
    return log_prob


@pytest.mark.parametrize("n", [3000, 400])  # The network alone, and its blend.
def test_a_dense_network_has_heavy_tails(n, tmp_path):
    truth, net = stats.multivariate_t(np.zeros(3), np.eye(3), df=3, seed=0), make_mlp(3)
    run = kelvin.train(truth.rvs(n), net, steps=200, out=tmp_path / "run", **QUICK)
    points = np.outer([0, 1, 100, 300, 1e4], [1, 0, 0])
    errors = score_everywhere(run, net, points, tmp_path) - truth.logpdf(points)
    assert np.abs(errors).max() < np.log(n) + 3  # The tails have the weight of one row.
    with_gap = run.log_prob(np.array([[300, 0, np.nan]]))[0]
    assert abs(with_gap - stats.multivariate_t(np.zeros(2), np.eye(2), df=3).logpdf([300, 0])) < np.log(n) + 3


def test_a_formula_that_confines_itself_keeps_its_tails(tmp_path):
    net = Formula(lambda p, x: (p.exp() * x.abs()).sum(1), 2)
    run = kelvin.train(np.random.default_rng(0).laplace(size=(3000, 2)), net, steps=200, out=tmp_path / "run", **QUICK)
    rates, points = np.exp(run.weights["p"]), np.array([[0, 0], [30, 1], [-5, 400]])
    want = stats.laplace(scale=1 / rates).logpdf(points).sum(1)
    np.testing.assert_allclose(score_everywhere(run, net, points, tmp_path), want, atol=0.02)


@pytest.mark.parametrize(
    "energy",
    [lambda p, x: (p.exp() * x**2 / 2 - 1e-4 * x**4).sum(1), lambda p, x: -20 * (-(p.exp() * x**2).sum(1) / 40).exp()],
    ids=["falling", "level"],
)
def test_other_formulas_get_a_wall_that_rises_slowly(energy, tmp_path):
    net, rows = Formula(energy, 3), np.random.default_rng(0).normal(size=(2000, 3))
    run = kelvin.train(rows, net, steps=100, model={"base": "flat"}, out=tmp_path / "run", **QUICK)
    log_prob = score_everywhere(run, net, np.outer([0, 5, 20, 1e3, 1e4], [1, 0.2, 0]), tmp_path)
    assert (np.diff(log_prob) < 0).all()
    assert log_prob[3] - log_prob[4] == pytest.approx(5 * np.log(10), abs=0.1)


def test_a_typo_among_the_test_rows_does_not_decide_their_likelihood(tmp_path):
    random = np.random.default_rng(0)
    rows, held_out = random.normal(size=(2000, 4)), random.normal(size=(800, 4))
    clean = -stats.norm.logpdf(held_out).sum(1).mean()
    held_out[0, 0] = 100
    np.savez(tmp_path / "test.npz", x=held_out)
    run = kelvin.train(rows, make_mlp(4), read={"test_path": str(tmp_path / "test.npz")}, steps=300, out=tmp_path / "run", **QUICK)
    assert run.evaluation["nll"] == pytest.approx(-np.mean(run.log_prob(held_out)), abs=1e-3)
    assert run.evaluation["nll"] < clean + 0.2
    assert run.evaluation["blend"]["nll"] < clean + 0.2
