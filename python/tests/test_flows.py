"""A flow has a likelihood, maps rows to noise and back, and leaves Kelvin as a module or a file, all in the units of the data."""

import json
import pickle

import kelvin
import numpy as np
import pytest

torch, onnxruntime, integrate, stats = map(pytest.importorskip, ("torch", "onnxruntime", "scipy.integrate", "scipy.stats"))
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

SHARES, MEANS, UNITS, ORIGIN = np.array([0.75, 0.25]), np.array([[-1.5, 0], [1.5, 1]]), np.array([200, 0.01]), np.array([500, 3])
RANDOM = np.random.default_rng(0)
LABELS = RANDOM.choice(2, 4000, p=SHARES)
ROWS = (MEANS[LABELS] + 0.6 * RANDOM.normal(size=(4000, 2))) * UNITS + ORIGIN
EXACT = {"atol": 1e-6, "rtol": 1e-6}


def true_log_prob(x, shares=SHARES):
    densities = [stats.norm(mean * UNITS + ORIGIN, 0.6 * UNITS).pdf(x).prod(1) for mean in MEANS]
    return np.log(shares @ densities)


class Field(torch.nn.Module):
    def __init__(self, dim=2, activation=torch.nn.SiLU):
        super().__init__()
        torch.manual_seed(0)
        layers = torch.nn.Linear(dim + 2, 32), activation(), torch.nn.Linear(32, 32), activation(), torch.nn.Linear(32, dim)
        self.net = torch.nn.Sequential(*layers)

    def forward(self, x, t, y=None):
        return self.net(torch.cat([x, t[:, None], (torch.zeros_like(t) if y is None else y.to(t.dtype))[:, None]], 1))


def train(rows=ROWS, network=None, steps=30, loss=None, **keys):
    optimizer = {"kind": "adam", "lr": {"kind": "cosine", "start": 0.02, "end": 1e-4}}
    brief = {"progress": False, "backend": {"kind": "go"}, "evaluate": {"samples": 200, "figures": False}, "read": {"standardise": True}}
    loss = {"kind": "flow_matching", **(loss or {})}
    return kelvin.train(rows, network or Field(), steps=steps, loss=loss, optimizer=optimizer, train={"batch": 256}, **brief, **keys)


def integrate_back(field, row, *label):
    """log p of a row and its noise, by SciPy and the Jacobian of PyTorch in float64."""
    field = field.double()

    def drift(t, state):
        x = torch.tensor(field.noise_mean + field.noise_std * state[:-1])
        jacobian = torch.autograd.functional.jacobian(lambda x: field(x[None], t, *label)[0], x, vectorize=True)
        return [*field(x[None], t, *label)[0].detach().numpy() / field.noise_std, float(jacobian.trace())]

    first = [*(row - field.noise_mean) / field.noise_std, 0]
    *noise, integral = integrate.solve_ivp(drift, field.times[::-1], first, method="DOP853", rtol=1e-7, atol=1e-7).y[:, -1]
    return stats.norm(0, 1).logpdf(noise).sum() - np.log(field.noise_std).sum() + integral, noise


def test_a_trained_flow_has_the_density_of_its_mixture():
    run = train(steps=1500)
    held = ROWS[:400]
    log_prob, truth = run.log_prob(held), true_log_prob(held)
    assert abs((log_prob - truth).mean()) < 0.05 and np.abs(log_prob - truth).mean() < 0.2
    np.testing.assert_array_equal(run.energy(held), -log_prob)
    found = run.evaluation
    assert found["nll_kind"] == "divergence" and found["log_z"] == 0
    assert abs(found["nll"] + true_log_prob(ROWS).mean()) < 0.05 + 3 * found["nll_std_err"]
    baselines = {baseline["name"]: baseline["better"] for baseline in found["simple_estimates"]}
    assert abs(baselines["Gaussian mixture"]) < 0.06 and baselines["Gaussian"] < -0.2

    noise = np.asarray(run.sample(400, starts=held, sampler={"reverse": True, **EXACT}))
    assert np.abs(noise.mean(0)).max() < 0.2 and np.abs(noise.std(0) - 1).max() < 0.15  # four standard errors
    np.testing.assert_allclose((np.asarray(run.sample(400, starts=noise, sampler=EXACT)) - held) / UNITS, 0, atol=1e-3)
    for row, own, own_noise in zip(held[:3], log_prob, noise):
        want, want_noise = integrate_back(run.whole_field(Field()), row)
        np.testing.assert_allclose([own, *own_noise], [want, *want_noise], atol=2e-3)

    with pytest.raises(kelvin.KelvinError, match="give the rows as"):
        run.sample(4, sampler={"reverse": True})
    with pytest.raises(kelvin.KelvinError, match="standard normal noise"):
        run.sample(4, starts="data")
    with pytest.raises(kelvin.KelvinError, match="needs samples"):
        run.evaluate(sampler={"reverse": True})
    with pytest.raises(ValueError, match="whole_field"):
        run.load_into(Field())
    with pytest.raises(ValueError, match="does not compute the field"):
        run.whole_field(Field(activation=torch.nn.Tanh))


@pytest.mark.parametrize("path, prediction", [("linear", "noise"), ("cosine", "score"), ("vp", "noise"), ("vp", "velocity")])
def test_module_and_file_have_the_velocity(path, prediction):
    loss = {} if prediction == "velocity" else {"kind": "equilibrium_matching", "prediction": prediction, "time_invariant": False}
    run = train(loss={"interpolant": {"kind": path}, **loss}, sampler={"sample_eps": 0.1})
    field = run.whole_field(Field())
    run.export("flow.onnx")
    session = onnxruntime.InferenceSession("flow.onnx")
    x, t = np.float32(ROWS[:5]), np.float32([0.1, 0.3, 0.5, 0.7, 0.9])
    with torch.no_grad():
        np.testing.assert_allclose(session.run(["velocity"], {"x": x, "t": t})[0] / UNITS, field(x, t).numpy() / UNITS, atol=1e-3)
    metadata = session.get_modelmeta().custom_metadata_map
    for key in "times", "noise_mean", "noise_std":
        np.testing.assert_allclose(json.loads(metadata[key]), getattr(field, key))
    np.testing.assert_allclose(run.log_prob(ROWS[:1]), integrate_back(field, ROWS[0])[0], rtol=1e-3, atol=2e-3)


def test_labels_have_the_shares_of_the_training_rows():
    run = train(labels=LABELS)
    by_label = np.array([run.log_prob(ROWS[:5], label=label) for label in (0, 1)])
    np.testing.assert_allclose(by_label[1, 0], integrate_back(run.whole_field(Field()), ROWS[0], 1)[0], atol=2e-3)
    np.testing.assert_allclose(run.log_prob(ROWS[:5]), np.log(SHARES @ np.exp(by_label)), atol=0.06)  # the error of the smaller share
    archive = pickle.dumps(run).replace(run.folder.encode(), b"x" * len(run.folder.encode()), 1)  # as on another machine
    np.testing.assert_array_equal(pickle.loads(archive).log_prob(ROWS[:5]), run.log_prob(ROWS[:5]))
    run.export("flow.onnx")
    inputs = {"x": np.float32(ROWS[:3]), "t": np.full(3, 0.5, "float32"), "y": np.array([0, 1, 1])}
    want = run.whole_field(Field())(*inputs.values()).detach().numpy()
    np.testing.assert_allclose(onnxruntime.InferenceSession("flow.onnx").run(None, inputs)[0] / UNITS, want / UNITS, atol=1e-3)


def test_wide_rows_have_estimates_with_errors():
    rows = np.random.default_rng(1).normal(size=(300, 70))
    run = train(rows, Field(70))
    log_prob = run.log_prob(rows[:2])
    want = [integrate_back(run.whole_field(Field(70)), row)[0] for row in rows[:2]]
    assert (log_prob.std_err > 0).all() and (np.abs(log_prob - want) < 4 * log_prob.std_err).all()


@pytest.mark.parametrize(
    "keys, reason",
    [
        ({"loss": {"kind": "equilibrium_matching"}}, "equilibrium_matching"),
        ({"labels": LABELS, "loss": {"label_dropout": 0.2}, "sampler": {"guidance_scale": 2}}, "guidance_scale"),
    ],
)
def test_other_fields_say_why_they_have_no_likelihood(keys, reason):
    run = train(**keys)
    assert run.evaluation["nll"] is None and reason in run.evaluation["nll_note"]
    with pytest.raises(kelvin.KelvinError, match=reason):
        run.log_prob(ROWS[:2])
