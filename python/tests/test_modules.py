"""Modules of PyTorch, Flax and Equinox are trained as they are, and return as the function that Kelvin has trained."""

import copy
import warnings

import kelvin
import numpy as np
import pytest

torch = pytest.importorskip("torch")
nnx = pytest.importorskip("flax.nnx")
eqx = pytest.importorskip("equinox")
pytestmark = pytest.mark.usefixtures("real_program")

import flax.linen  # noqa: E402
import jax  # noqa: E402
import jax.numpy as jnp  # noqa: E402
from kelvin._exporter import loading

X = np.random.default_rng(0).uniform(size=(200, 16)).astype("float32")
X[:20], X[20:40] = 0, 1
POINTS, SIGMA = X[-8:], np.full(8, 0.1, "float32")


def train(model):
    """A few steps on the noise ladder, during which Kelvin must compare the model and find no disagreement."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        ladder = {"path": "noise", "sigma_min": 0.1, "rungs": 3, "chains": 2}
        brief = {"samples": 4, "scans": 1, "measure": 0, "figures": False}
        run = kelvin.train(X, model, steps=20, progress=False, tempering=ladder, evaluate=brief, backend={"kind": "go"})
    assert not [str(w.message) for w in caught if "your function" in str(w.message)]
    return run


def confined(x, sigma):
    return (x * x).sum(-1) / (2 + 2 * sigma * sigma)


class Spectral(torch.nn.Module):
    def __init__(self, norm):
        super().__init__()
        torch.manual_seed(0)
        self.tall, self.wide = norm(torch.nn.Conv2d(1, 32, 3, 1, 1)), norm(torch.nn.Conv2d(32, 32, 3, 2, 1, groups=2))

    def forward(self, x, sigma):
        return self.wide(torch.nn.functional.silu(self.tall(x.view(-1, 1, 4, 4)))).tanh().sum((1, 2, 3)) + confined(x, sigma)


@pytest.mark.parametrize("norm", [torch.nn.utils.parametrizations.spectral_norm, torch.nn.utils.spectral_norm])
def test_spectral_norms_return_unchanged(norm):
    net = Spectral(norm)
    before = copy.deepcopy(net.state_dict())
    run = train(net)
    torch.testing.assert_close(net.state_dict(), before, rtol=0, atol=0)
    energy = loading.energy(net, run.folder)(torch.tensor(POINTS))
    np.testing.assert_allclose(energy.detach(), run.energy(POINTS), atol=1e-4)
    for layer in (net.tall, net.wide):
        assert torch.linalg.matrix_norm(layer.weight.flatten(1), 2).item() == pytest.approx(1, abs=1e-4)


class WithState(nnx.Module):
    def __init__(self):
        rngs = nnx.Rngs(0)
        self.first, self.last = nnx.Linear(17, 8, rngs=rngs), nnx.Linear(8, 1, rngs=rngs)
        self.norm, self.dropout = nnx.BatchNorm(8, rngs=rngs), nnx.Dropout(0.1, rngs=rngs)

    def __call__(self, x, sigma):
        return self.last(self.dropout(nnx.gelu(self.norm(self.first(jnp.c_[x, sigma])))))[:, 0] + confined(x, sigma)


@pytest.mark.parametrize("split", [False, True])
def test_only_the_parameters_of_an_nnx_module_are_trained(split):
    net = WithState()
    first = np.array(net.first.kernel[...])
    if split:
        net.eval()
        graph, state = nnx.split(net)
        run = train((lambda state, x, sigma: nnx.merge(graph, state)(x, sigma), state))
    else:
        run = train(net)
        assert not net.dropout.deterministic
    assert np.array_equal(net.first.kernel[...], first)
    assert run.load_into(net) is net
    np.testing.assert_allclose(net(POINTS, SIGMA), run.energy(POINTS), atol=1e-4)
    assert not np.array_equal(net.first.kernel[...], first)
    assert (net.norm.mean[...] == 0).all() and (net.norm.var[...] == 1).all()


class Fourier(eqx.Module):
    mlp: eqx.nn.MLP
    dropout: eqx.nn.Dropout
    frequencies: jax.Array

    def __call__(self, x, sigma):
        return self.mlp(self.dropout(jnp.r_[x, jnp.sin(sigma * jax.lax.stop_gradient(self.frequencies))])) + confined(x, sigma)


@pytest.mark.parametrize("as_params", [False, True])
def test_an_equinox_module_of_one_state_is_trained(as_params):
    net = Fourier(eqx.nn.MLP(20, "scalar", 8, 1, jax.nn.silu, key=jax.random.key(0)), eqx.nn.Dropout(0.5), jnp.arange(1.0, 5))

    def f(net, x, sigma):
        return jax.vmap(eqx.nn.inference_mode(net))(x, sigma)

    run = train((f, net) if as_params else net)
    trained = run.load_into(net)
    np.testing.assert_allclose(f(trained, POINTS, SIGMA), run.energy(POINTS), atol=1e-4)
    assert not np.array_equal(trained.mlp.layers[0].weight, net.mlp.layers[0].weight)
    assert np.array_equal(trained.frequencies, net.frequencies) and trained.dropout.p == 0.5 and trained.dropout.inference


def test_batch_statistics_of_linen_are_not_trained():
    class Normalised(flax.linen.Module):
        @flax.linen.compact
        def __call__(self, x, sigma):
            return jnp.tanh(flax.linen.BatchNorm(use_running_average=True)(x)).sum(1) + confined(x, sigma)

    first = Normalised().init(jax.random.key(0), POINTS, SIGMA)
    trained = train((Normalised().apply, first)).load_into(first)
    assert jax.tree.all(jax.tree.map(np.array_equal, trained["batch_stats"], first["batch_stats"]))
    assert not jax.tree.all(jax.tree.map(np.array_equal, trained["params"], first["params"]))


def test_an_equinox_module_is_sampled():
    class Gaussian(eqx.Module):
        mean: jax.Array

        def __call__(self, x):
            return jnp.sum((x - self.mean) ** 2) / 2

    samples = kelvin.sample(Gaussian(jnp.array([3.0, -1.0])), 2, progress=False)
    assert samples.verdict.startswith("mixes")
    np.testing.assert_allclose(samples.mean(0), [3, -1], atol=0.15)
