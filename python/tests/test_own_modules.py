"""`kelvin.train` takes fields, categories, loaders, replicas and callbacks; a run returns its whole energy, and can be a warm start."""

import copy
import json
import pathlib
import pickle
import warnings

import kelvin
import numpy as np
import pytest

torch = pytest.importorskip("torch")
jax = pytest.importorskip("jax")
pytestmark = pytest.mark.usefixtures("real_program")

import jax.numpy as jnp  # noqa: E402
from torch import nn  # noqa: E402
from torch.utils.data import DataLoader, IterableDataset, SubsetRandomSampler, TensorDataset  # noqa: E402

RANDOM = np.random.default_rng(0)
LABELS = RANDOM.integers(3, size=300)
X = (RANDOM.normal(size=(300, 3)) + 2 * LABELS[:, None]).astype("float32")
WIDE = (X * [0.05, 1, 300] + 5).astype("float32")
TOKENS = RANDOM.choice(4, (300, 5), p=[0.5, 0.3, 0.1, 0.1])
FLOW = {"kind": "flow_matching"}
KEEP = {"warm_base": "keep"}  # The warm starts below lack a class, so their mixture would be fitted again.
ALONE = {"blend": False}  # A warm start keeps the network and its base, but not the mixture of a blend.
INNER = np.flatnonzero(LABELS == 1)[:10]  # These rows lie within the wall, which every run fits to its own rows.
BRIEF = {"progress": False, "backend": {"kind": "go"}}


def train(data, *network, steps=4, heard=None, **keys):
    """A few steps, during which Kelvin must find no disagreement with the network, and must be able to keep the base of a warm start."""
    brief = {"samples": 8, "figures": False} | ({} if "loss" in keys else {"scans": 1, "measure": 0})
    if "loss" not in keys:
        keys["tempering"] = {"rungs": 3, "chains": 8, **keys.get("tempering", {})}
    keys["train"] = {"batch": 32, "log_every": 2, "frames": 0, **keys.get("train", {})}
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        run = kelvin.train(data, *network, steps=steps, evaluate=brief, **BRIEF, **keys)
    texts = [str(w.message) for w in caught]
    assert not [text for text in texts if "your function" in text or "earlier model" in text]
    if heard is not None:
        heard += texts
    return run


def info(run):
    return json.loads(pathlib.Path(run.folder, "run.json").read_text())


def mlp(inputs=3, outputs=1):
    torch.manual_seed(0)
    return nn.Sequential(nn.Linear(inputs, 8), nn.SiLU(), nn.Linear(8, outputs))


def in_jax(inputs=3, outputs=1):
    def f(params, x):
        return jnp.tanh(x.reshape(x.shape[0], inputs) @ params["first"]) @ params["last"]

    random = np.random.default_rng(1)
    return f, {"first": random.normal(size=(inputs, 8)).astype("float32"), "last": random.normal(size=(8, outputs)).astype("float32") / 4}


def assert_whole_energy(run, model, x):
    """Energies agree to 1e-4, and gradients to 1e-4 for a change of one standard deviation."""
    whole = run.whole_energy(model)
    if isinstance(whole, nn.Module):
        points = torch.tensor(x, requires_grad=True)
        energy = whole(points)
        energy, gradient = energy.detach(), torch.autograd.grad(energy.sum(), points)[0]
    else:
        energy, gradient = jax.jit(lambda x: (whole(x), jax.grad(lambda x: whole(x).sum())(x)))(x)
    want, want_gradient = run.energy(x, gradient=True)
    np.testing.assert_allclose(energy, want, rtol=1e-6, atol=1e-4)
    np.testing.assert_allclose(np.asarray(gradient) * x.std(0), want_gradient * x.std(0), rtol=1e-6, atol=1e-4)
    return whole


@pytest.mark.parametrize("make", [mlp, in_jax])
@pytest.mark.parametrize("data, read", [(X, {}), (WIDE, {"standardise": True})], ids=["raw", "standardised"])
def test_the_whole_energy_is_that_of_the_run_and_of_a_warm_start(make, data, read):
    model = make()
    run = train(data, model, read=read, model=ALONE)
    assert_whole_energy(run, model, data[:20])
    loaded = run.load_into(model, network_alone=True)
    loaded = copy.deepcopy(loaded) if make is mlp else (model[0], loaded)
    warm = train(data[LABELS > 0], loaded, steps=1, optimizer={"lr": 1e-12}, train=KEEP, model=ALONE)
    np.testing.assert_allclose(warm.energy(data[INNER]), run.energy(data[INNER]), atol=1e-4)


def test_a_warm_start_follows_weights_that_the_module_had_already():
    model = mlp()
    run = train(X, model, model=ALONE)
    model.load_state_dict(run.whole_energy(model).network.state_dict())
    kelvin._warm_start._loaded.clear()  # as if they came from a file
    warm = train(X[LABELS > 0], run.load_into(model, network_alone=True), steps=1, optimizer={"lr": 1e-12}, train=KEEP, model=ALONE)
    np.testing.assert_allclose(warm.energy(X[INNER]), run.energy(X[INNER]), atol=1e-4)


def test_a_warm_start_can_be_named_resumed_and_declined():
    model, still = in_jax(), {"optimizer": {"lr": 1e-12}, "model": ALONE}
    run = train(X, model, model=ALONE)
    for steps in (2, 4):
        warm = train(X[LABELS > 0], model, steps=steps, warm_start=run, out="warm", resume=True, train=KEEP, **still)
        np.testing.assert_allclose(warm.energy(X[INNER]), run.energy(X[INNER]), atol=1e-4)
    still["read"] = {"test_fraction": 0, "validation_fraction": 0}  # A warm start would hold out other rows than a cold one.
    cold = train(X[LABELS > 0], (model[0], run.load_into(model, network_alone=True)), warm_start=False, **still)
    assert np.abs(cold.energy(X[INNER]) - run.energy(X[INNER])).max() > 0.5
    for steps in (2, 4):
        refitted = train(X[LABELS > 0], model, steps=steps, warm_start=run, out="refitted", resume=True, **still)
        np.testing.assert_allclose(refitted.energy(X[INNER]), cold.energy(X[INNER]), atol=1e-4)


def test_a_built_in_network_has_a_warm_start_and_no_whole_energy():
    run = train(WIDE, model={"hidden": [8]})
    warm = train(WIDE[LABELS > 0], {"hidden": [8]}, warm_start=run.folder, optimizer={"lr": 1e-12})
    np.testing.assert_allclose(warm.energy(WIDE[:20]), run.energy(WIDE[:20]), atol=1e-4)
    with pytest.raises(ValueError, match="built in"):
        run.whole_energy(mlp())


@pytest.mark.parametrize("make, base", [(mlp, "mixture"), (in_jax, "mixture"), (in_jax, "none")])
def test_keys_of_model_choose_the_base_of_a_network(make, base):
    model = make()
    run = train(X, model, model={"base": base})
    assert f"base: {base}" in pathlib.Path(run.folder, "experiment.yaml").read_text()
    assert_whole_energy(run, model, X[:20])
    warm = train(X[LABELS > 0], model, warm_start=run, optimizer={"lr": 1e-12}, train=KEEP)
    np.testing.assert_allclose(warm.energy(X[:20]), run.energy(X[:20]), atol=1e-4)


def test_the_whole_energy_has_the_temperature_of_the_loss():
    assert_whole_energy(train(X, in_jax(), loss={"kind": "energy_matching"}), in_jax(), X[:20])


class Embedded(nn.Module):
    def __init__(self):
        super().__init__()
        self.embed, self.net = nn.Embedding(4, 2), mlp(10)

    def forward(self, x):
        return self.net(self.embed(x).flatten(1))


@pytest.mark.parametrize(
    "make, data, states",
    [
        (Embedded, TOKENS, None),
        (lambda: nn.Sequential(nn.Flatten(), mlp(20)), TOKENS, "categorical"),
        (lambda: in_jax(20), TOKENS, "categorical"),
        (lambda: in_jax(5), TOKENS % 2, "binary"),
    ],
    ids=["embedding", "one-hot", "one-hot in JAX", "bits"],
)
def test_discrete_states_are_trained(make, data, states):
    model = make()
    run = train(data, model, read={"states": states} if states else {})
    with torch.no_grad():
        np.testing.assert_allclose(run.whole_energy(model)(data[:20]), run.energy(data[:20]), atol=1e-4)


class Field(nn.Module):
    def __init__(self):
        super().__init__()
        self.embed, self.net = nn.Embedding(4, 2), mlp(6, 3)

    def forward(self, x, t, y=None):
        label = x.new_zeros(x.shape[0], 2) if y is None else self.embed(y)
        return self.net(torch.cat([x, t[:, None], label], 1))


def field_in_jax():
    f, params = in_jax(4, 3)
    return lambda params, x, t: f(params, jnp.c_[x, t]), params


@pytest.mark.parametrize("make, labels", [(Field, None), (Field, LABELS), (field_in_jax, None)])
def test_a_field_is_trained_and_sampled(make, labels):
    model = make()
    run = train(X, model, labels=labels, loss=FLOW)
    assert np.isfinite(run.sample(6)).all()
    if labels is not None:
        assert not np.array_equal(run.sample(6, seed=1, label=0), run.sample(6, seed=1, label=2))
    with pytest.raises(ValueError, match="vector field"):
        run.whole_energy(model)
    assert run.whole_field(model)(X[:5], 0.5, *[] if labels is None else [1]).shape == (5, 3)  # It compares itself with a step of the run.


def test_the_energy_of_a_field_is_whole():
    run = train(X, field_in_jax(), model={"energy": "dot"})
    assert_whole_energy(run, field_in_jax(), X[:20])


def test_a_built_in_flow_is_sampled():
    assert train(X, loss=FLOW).sample(10).shape == (10, 3)


def test_inputs_that_do_not_fit_are_explained():
    with pytest.raises(TypeError, match="takes t after x"):
        train(X, Field())
    with pytest.raises(TypeError, match="categories with 4 values"):
        train(TOKENS, mlp(7), read={"states": "categorical"})


def test_replicas_choose_shards_and_do_not_change_their_results():
    one = train(X, mlp(), tempering={"split": 4})
    heard = []
    four = train(X, mlp(), replicas=4, heard=heard)
    assert not any("shard" in text for text in heard)
    assert info(four)["replicas"] == 4 and info(four)["digest"] == info(one)["digest"]
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", kelvin.KelvinWarning)
        alone, shared = one.sample(16, seed=1, scans=1, replicas=1), one.sample(16, seed=1, scans=1, replicas=2)
    assert np.array_equal(alone, shared) and alone.verdict == shared.verdict and np.array_equal(alone.trajectory, shared.trajectory)


def test_loaders_give_their_rows_in_order():
    class Stream(IterableDataset):
        def __iter__(self):
            return iter(X)

    pairs = TensorDataset(torch.tensor(X), torch.tensor(LABELS))
    for data, rows in [
        (pairs, slice(None)),
        (DataLoader(pairs, batch_size=7, shuffle=True, drop_last=True), slice(None)),
        (DataLoader(pairs, sampler=SubsetRandomSampler(range(50))), slice(50)),
    ]:
        x, labels = kelvin._loaders.read(data)
        assert np.array_equal(x, X[rows]) and np.array_equal(labels, LABELS[rows])
    assert np.array_equal(kelvin._loaders.read(Stream())[0], X)
    assert info(train(DataLoader(X, shuffle=True), in_jax()))["digest"] == info(train(X, in_jax()))["digest"]


def test_a_module_keeps_its_mode_in_a_training_and_is_loaded_in_eval_mode():
    net, heard = nn.Sequential(nn.Linear(3, 8), nn.BatchNorm1d(8), nn.SiLU(), nn.Dropout(0.2), nn.Linear(8, 1)), []
    net[0].eval()
    modes, state = [layer.training for layer in net.modules()], copy.deepcopy(net.state_dict())
    run = train(X, net, heard=heard)
    assert any("BatchNorm1d, Dropout" in text for text in heard)
    whole = pickle.loads(pickle.dumps(assert_whole_energy(run, net, X[:20]))).train().float()
    np.testing.assert_allclose(whole(torch.tensor(X[:20])).detach(), run.energy(X[:20]), atol=1e-4)
    torch.testing.assert_close(net.state_dict(), state, rtol=0, atol=0)
    assert [layer.training for layer in net.modules()] == modes
    points = torch.tensor(X[:20])
    torch.testing.assert_close(run.load_into(net, network_alone=True)(points), whole.eval().network(points))


@pytest.mark.parametrize("replicas", [None, 2])
def test_a_callback_stops_a_run_that_stays_usable(replicas):
    seen, keys = [], {"steps": 8, "tempering": {"split": 2}, "replicas": replicas}

    def callback(metrics):
        seen.append(metrics)
        return metrics["step"] == 4

    run = train(X, in_jax(), callback=callback, **keys)
    assert [m["step"] for m in seen] == [2, 4] and np.array_equal([m["loss"] for m in seen], run.metrics["loss"])
    assert info(run)["steps"] == 4 and run.evaluation and np.isfinite(run.energy(X[:2])).all()
    assert info(train(X, in_jax(), out=run.folder, resume=True, **keys))["digest"] == info(train(X, in_jax(), **keys))["digest"]


def test_an_exception_of_a_callback_saves_the_run():
    with pytest.raises(ZeroDivisionError):
        train(X, in_jax(), steps=8, out="raised", callback=lambda metrics: 1 / 0)
    assert info(kelvin.open("raised"))["steps"] == 2
