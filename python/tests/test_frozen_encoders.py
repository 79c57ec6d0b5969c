"""Networks with large arrays that are not trained."""

import glob
import os

import kelvin
import numpy as np
import pytest

torch = pytest.importorskip("torch")
pytestmark = [pytest.mark.usefixtures("real_program"), pytest.mark.filterwarnings("ignore::kelvin.KelvinWarning")]

from torch import nn  # noqa: E402

TOKENS, WIDTH = 5000, 256
RANDOM = np.random.default_rng(0)
IDS = RANDOM.integers(TOKENS, size=(20, 3))[RANDOM.integers(20, size=300)].astype("float32")
Y = (np.sin(IDS[:, :1]) + 0.3 * RANDOM.normal(size=(300, 1))).astype("float32")
KEYS = {
    "progress": False,
    "steps": 6,
    "model": {"base": "gaussian"},
    "train": {"batch": 16, "frames": 0},
    "tempering": {"chains": 16, "rungs": 2},
    "evaluate": {"samples": 4, "scans": 1, "measure": 0, "figures": False},
    "backend": {"kind": "go", "threads": 1},
}


class Encoded(nn.Module):
    """A frozen table, layer and buffer under a trained head. Only tokens other than 0 count."""

    def __init__(self):
        super().__init__()
        torch.manual_seed(0)
        self.encoder = nn.Sequential(nn.Embedding(TOKENS, WIDTH), nn.Linear(WIDTH, WIDTH), nn.Tanh()).requires_grad_(False)
        self.register_buffer("projection", torch.randn(WIDTH, WIDTH) / WIDTH**0.5)
        self.text, self.head = nn.Linear(WIDTH, 4), nn.Sequential(nn.Linear(5, 8), nn.SiLU(), nn.Linear(8, 1))

    def forward(self, y, ids):
        features = (self.encoder(ids.long()) * (ids > 0)[..., None]).mean(1) @ self.projection
        return self.head(torch.cat([y, self.text(features)], 1))


def test_a_frozen_encoder_has_its_energies_and_stays_out_of_checkpoints():
    net = Encoded()
    run = kelvin.train(Y, net, context=IDS, **KEYS)
    assert not os.path.exists(f"{run.folder}/disagreement.txt")
    unseen = RANDOM.integers(TOKENS, size=(40, 3)).astype("float32")
    for ids in IDS[:40], unseen:
        own = run.whole_energy(net)(torch.tensor(Y[:40]), torch.tensor(ids)).detach()
        np.testing.assert_allclose(run.energy(Y[:40], context=ids), own, atol=1e-4)
    assert max(map(os.path.getsize, glob.glob(f"{run.folder}/cuts/*/*"))) < 4 * WIDTH**2


def test_chains_follow_a_frozen_encoder_that_changes():
    net, ids = Encoded(), torch.tensor(IDS[:16])
    with kelvin.Chains(net, Y, context=IDS, base="gaussian", backend=KEYS["backend"], tempering=KEYS["tempering"]) as chains:
        for _ in range(2):
            assert chains.step(context=ids).shape == (16, 1)
            assert chains.diagnose(scans=2)["status"] != "wrong_energy"
            net.projection.mul_(-3)


def test_an_encoder_of_jax_may_have_constants_frozen_leaves_and_a_loop():
    jax = pytest.importorskip("jax")
    table = jax.numpy.asarray(RANDOM.normal(size=(TOKENS, 8)), "float32")
    shapes = {"layer": (8, TOKENS), "head": (9, 4)}
    first = {name: (RANDOM.normal(size=shape) / 3).astype("float32") for name, shape in shapes.items()}

    @jax.jit
    def energy(p, y, ids):
        words = table[ids.astype(int)].swapaxes(0, 1)
        state, _ = jax.lax.scan(lambda h, word: (jax.numpy.tanh((h + word) @ p["layer"][:, :8]), None), 0 * words[0], words)
        return jax.nn.silu(jax.numpy.concatenate([y, state], 1) @ p["head"]).sum(1)

    run = kelvin.train(Y, (energy, first), context=IDS, **{**KEYS, "model": {"base": "gaussian", "frozen": ["['layer']"]}})
    own = run.whole_energy((energy, first))(Y[:40], IDS[:40])
    np.testing.assert_allclose(run.energy(Y[:40], context=IDS[:40]), own, atol=1e-4)
