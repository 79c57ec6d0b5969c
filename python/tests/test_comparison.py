"""Kelvin samples and trains the function that the user wrote, and says so if it does not."""

import re
import warnings

import kelvin
import numpy as np
import pytest
from kelvin import _models

torch = pytest.importorskip("torch")
pytestmark = pytest.mark.usefixtures("real_program")

import torch.nn.functional as F  # noqa: E402

DIFFERS = "differs from your function"
RANDOM = np.random.default_rng(0)
COVARIATE = RANDOM.lognormal(0, 1.2, 400)
OUTCOME = RANDOM.uniform(size=400) < 1 / (1 + np.exp(1.5 * COVARIATE - 2))
U, Y = torch.tensor(COVARIATE).float(), torch.tensor(OUTCOME).float()
BRIEF = {"samples": 8, "scans": 1, "measure": 0, "figures": False}


def regression(w):
    return -torch.distributions.Bernoulli(logits=w[:, :1] + w[:, 1:] * U).log_prob(Y).sum(1) + (w * w).sum(1) / 50


def gaussian(x):
    return (x * x).sum(1) / 2


def quietly(energy, dim, **options):
    with warnings.catch_warnings():
        warnings.simplefilter("error", kelvin.KelvinWarning)
        return kelvin.sample(energy, dim, progress=False, **options)


@pytest.fixture
def exports(monkeypatch):
    """Lets the exporter write another function than the one that it gets."""
    export = _models.export
    return lambda other: monkeypatch.setattr(_models, "export", lambda _, *args: export(other, *args))


def test_a_logistic_regression_agrees_with_quadrature():
    a, b = np.meshgrid(np.linspace(-1, 5, 121), np.linspace(-4, 0, 161))
    z = a[..., None] + b[..., None] * COVARIATE
    p = np.exp(-(np.logaddexp(0, z) - OUTCOME * z).sum(-1) - (a * a + b * b) / 50)
    mean = np.average(b, weights=p)
    samples = quietly(regression, 2)
    assert samples.verdict.startswith("mixes")
    assert samples[:, 1].mean() == pytest.approx(mean, abs=0.03)  # five standard errors at an ESS of 1000
    assert samples[:, 1].std() == pytest.approx(np.average((b - mean) ** 2, weights=p) ** 0.5, rel=0.12)
    assert samples.log_z == pytest.approx(np.log(p.sum() * 0.05 * 0.025), abs=0.06)


def test_a_sigmoid_without_its_tail_is_caught(exports, tmp_path):
    def spoilt(w):
        z = w[:, :1] + w[:, 1:] * U
        return ((1 - Y) * z - (0.5 + 0.5 * (z / 2).tanh()).log()).sum(1) + (w * w).sum(1) / 50

    exports(spoilt)
    with pytest.warns(kelvin.KelvinWarning, match=rf"{DIFFERS}: at x = \[\S+, \S+\] the energy is \S+ in Kelvin and \S+ in your function"):
        samples = kelvin.sample(regression, 2, accept="wrong_energy", out=tmp_path, progress=False)
    assert samples.verdict.startswith(DIFFERS)
    report = (tmp_path / "report.html").read_text()
    assert DIFFERS in report and not re.search("(>|: )mixes", report.lower())


ON_DEVICE = {"sampler": {"kind": "mala"}, "tempering": {"rungs": 3}, "scans": 50}


@pytest.mark.parametrize("options", [{}, ON_DEVICE, {"given": {1: 0.5}}])
def test_a_false_wall_is_caught_although_all_samples_agree(exports, options):
    exports(lambda x: torch.where(x[:, 0] > 1.5, torch.inf, gaussian(x)))
    with pytest.raises(kelvin.KelvinError, match='the energy is inf in Kelvin.*accept="wrong_energy"'):
        kelvin.sample(gaussian, 2, progress=False, **options)
    with pytest.warns(kelvin.KelvinWarning, match="the energy is inf in Kelvin"):
        assert kelvin.sample(gaussian, 2, accept="wrong_energy", progress=False, **options).verdict.startswith(DIFFERS)


def test_an_energy_that_is_nowhere_finite_names_the_disagreement(exports):
    exports(lambda x: (-1 - gaussian(x)).log())
    with pytest.raises(kelvin.KelvinError, match=f"{DIFFERS}.* nan in Kelvin"):
        kelvin.sample(gaussian, 2, progress=False)


def test_a_custom_gradient_of_jax_is_caught():
    jax = pytest.importorskip("jax")
    doubled = jax.custom_jvp(lambda x: x)
    doubled.defjvps(lambda t, *_: 2 * t)
    with pytest.raises(kelvin.KelvinError, match="the gradient for coordinate"):
        kelvin.sample((lambda _, x: gaussian(doubled(x)), {}), 2, progress=False)


def test_an_energy_that_depends_on_the_batch_is_caught():
    with pytest.raises(kelvin.KelvinError, match=DIFFERS):
        kelvin.sample(lambda x: gaussian(x) + gaussian(x - x.mean(0)), 2, progress=False)


HARMLESS = {
    "a wall": lambda x: torch.where(x[:, 0] < 0.1, torch.inf, gaussian(x)),
    "a distribution that raises outside of its support": lambda x: -torch.distributions.Gamma(3.0, 1.0).log_prob(x).sum(1),
    "a kink at the start": lambda x: (x - 1).abs().sum(1) + (x - 1).norm(dim=1),
    "terms that cancel in float32": lambda x: ((x + 1000) ** 2 - 2000 * x - 1e6).sum(1),
    "a tail that only Kelvin keeps": lambda x: gaussian(x) - 0.1 * (1 - (x[:, 0] + 16).sigmoid()).log(),
}


@pytest.mark.parametrize("name", HARMLESS)
def test_rounding_is_no_disagreement(name):
    assert quietly(HARMLESS[name], 2, starts=[1, 1]).verdict.startswith("mixes")


class Elementwise(torch.nn.Module):
    def __init__(self, f):
        super().__init__()
        self.f, self.scale = f, torch.nn.Parameter(torch.ones(2))

    def forward(self, x):
        return self.f(self.scale * x).sum(1)


@pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")
@pytest.mark.parametrize("backend", ["go", "auto"])
@pytest.mark.parametrize(
    "f, at", [(F.logsigmoid, -20), (lambda x: (F.softplus(x) + 1e-6).log(), -16), (lambda x: F.softplus(x).log(), -50)]
)
def test_the_score_matching_loss_in_a_tail_is_that_of_pytorch(f, at, backend):
    x = np.random.default_rng(0).normal(at, 1, (64, 2)).astype("float32")
    wide = torch.tensor(x).double().requires_grad_()
    (slope,) = torch.autograd.grad(f(wide).sum(), wide, create_graph=True)
    loss = (slope**2 / 2 - torch.autograd.grad(slope.sum(), wide)[0]).sum(1).mean().item()
    settings = {"read": {"test_fraction": 0, "standardise": False}, "loss": {"kind": "score_matching"}, "backend": {"kind": backend}}
    settings["model"] = {"base": "none"}  # The loss is that of f alone, in the units of the rows.
    run = kelvin.train(x, Elementwise(f), steps=1, progress=False, train={"batch": "all", "log_every": 1}, evaluate=BRIEF, **settings)
    assert run.metrics["loss"][0] == pytest.approx(loss, abs=1e-4)
    assert not run.evaluation.get("verdict", "").startswith(DIFFERS)


def test_a_run_remembers_a_disagreement(exports, tmp_path):
    exports(Elementwise(lambda x: x.tanh() + 0.1))
    with pytest.warns(kelvin.KelvinWarning) as caught:
        x = np.random.default_rng(0).normal(size=(500, 2))
        kelvin.train(x, Elementwise(torch.tanh), steps=20, accept="wrong_energy", out=tmp_path / "r", progress=False)
        run = kelvin.open(tmp_path / "r")
        verdicts = [run.evaluation["verdict"], run.sample(100).verdict, run.sample(100, given={0: 1}).verdict]
    assert "with the initial weights" in next(str(w.message) for w in caught if w.category is kelvin.KelvinWarning)
    assert all(verdict.startswith(DIFFERS) and "with the trained weights" in verdict for verdict in verdicts)
    report = (tmp_path / "r" / "report.html").read_text()
    assert DIFFERS in report and not re.search("(>|: )mixes", report.lower())


def test_a_difference_that_only_the_trained_weights_show_is_an_error_and_stays_with_the_run(exports, tmp_path):
    class Shifted(Elementwise):
        def forward(self, x):
            return super().forward(x) + 100 * (self.scale - 1).square().sum().detach()

    exports(Shifted(torch.square))
    x, keys = np.random.default_rng(0).normal(size=(200, 2)), {"backend": {"kind": "go"}, "evaluate": BRIEF, "progress": False}
    with pytest.raises(kelvin.KelvinError, match=f"the trained model {DIFFERS}.*with the trained weights"):
        kelvin.train(x, Elementwise(torch.square), steps=20, optimizer={"lr": 0.05, "ema": 0}, out=tmp_path / "r", **keys)
    assert kelvin.open(tmp_path / "r").evaluation["verdict"].startswith(DIFFERS)


def test_a_function_whose_own_gradient_has_the_wrong_sign_is_refused():
    with pytest.raises(ValueError, match="it promises that the energy rises by.*gradient=False"):
        kelvin.sample(lambda x: (gaussian(x), -x), 2, gradient=True, progress=False)


def test_a_beta_density_has_its_slope_where_a_concentration_is_one():
    share = torch.linspace(0.1, 0.6, 20)

    def energy(w):
        return -torch.distributions.Beta(w[:, :1].exp(), w[:, 1:].exp()).log_prob(share).sum(1) + gaussian(w)

    assert quietly(energy, 2, starts=[0, 1]).status == "mixes"  # a wrong slope would give the status wrong_energy


@pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")
def test_a_run_resumes_with_another_export_of_its_model_but_not_with_another_model(tmp_path):
    x = np.random.default_rng(0).normal(size=(200, 2))
    settings = {"out": tmp_path / "r", "progress": False, "backend": {"kind": "go"}, "optimizer": {"lr": 1e-3}, "evaluate": BRIEF}
    kelvin.train(x, Elementwise(torch.tanh), steps=2, **settings)
    run = kelvin.train(x, Elementwise(lambda x: -(-x).tanh()), steps=4, resume=True, **settings)
    assert run.metrics["step"][-1] == 4
    assert not run.evaluation.get("verdict", "").startswith(DIFFERS)
    with pytest.raises(kelvin.KelvinError, match="began with the model in another form"):
        kelvin.train(x, Elementwise(lambda x: 1.02 * x.tanh()), steps=5, resume=True, **settings)
    with pytest.raises(kelvin.KelvinError, match="the experiment is not the run's"):
        kelvin.train(x, Elementwise(torch.cos), steps=6, resume=True, **settings)
    with pytest.raises(kelvin.KelvinError, match="seed cannot change.*use another out="):
        kelvin.train(x, resume=True, seed=1, **settings)
    with pytest.raises(kelvin.KelvinError, match="`coordinator resume .* --set optimizer.lr=…` to change it"):
        kelvin.train(x, resume=True, **{**settings, "optimizer": {"lr": 1e-2}})
