"""kelvin.sample of bits, spins and categories, against sums over all states."""

import itertools

import kelvin
import numpy as np
import pytest

pytestmark = pytest.mark.usefixtures("real_program")
TABLE = np.array([[0.0, 0.7, -0.4], [0.2, -1.0, 0.5], [0.3, 0.0, 0.9]], "float32")


def check(samples, energies):
    """Compares log Z and the mean energy with those of the energies of all states."""
    weights = np.exp(-energies)
    assert samples.status == "mixes" and abs(samples.log_z - np.log(weights.sum())) < 0.03  # its error is below 0.01
    assert abs(samples.energy.mean() - np.average(energies, weights=weights)) < 0.15  # five errors of 1,000 samples


@pytest.mark.parametrize("states, values", [("binary", (0, 1)), ("spins", (-1, 1))])
def test_bits_and_spins(states, values):
    torch = pytest.importorskip("torch")

    def energy(x):
        return -(0.4 * x * x.roll(1, 2) + 0.2 * x).sum((1, 2))

    samples = kelvin.sample(energy, (2, 3), states=states, progress=False)
    assert samples.shape == (1000, 2, 3) and set(np.unique(samples)) == set(values)
    check(samples, energy(torch.tensor(list(itertools.product(values, repeat=6))).reshape(-1, 2, 3)).numpy())


@pytest.mark.parametrize("library", ["torch", "jax"])
def test_categories(library):
    module = pytest.importorskip(library)

    def of_tokens(tokens):
        rows = module.nn.functional.embedding(tokens, module.tensor(TABLE))
        return (rows[:, 1:] * rows[:, :-1]).sum((1, 2))

    def of_one_hot(x):
        rows = x @ TABLE
        return (rows[:, 1:] * rows[:, :-1]).sum((1, 2))

    samples = kelvin.sample(of_tokens if library == "torch" else of_one_hot, 4, states="categorical", values=3, progress=False)
    assert samples.shape == (1000, 4) and set(np.unique(samples)) == {0, 1, 2}
    check(samples, of_one_hot(np.eye(3)[np.array(list(itertools.product(range(3), repeat=4)))]))


@pytest.mark.parametrize(
    "options, message",
    [
        ({"states": "bits"}, "want one of real, binary"),
        ({"states": "categorical"}, "values: None"),
        ({"states": "categorical", "values": 257}, "3 to 256"),
        ({"states": "categorical", "values": 2}, 'states="binary"'),
        ({"values": 3}, 'states="categorical"'),
        ({"states": "binary", "bounds": (0, 1), "periodic": [0]}, "bounds, periodic: only for real numbers"),
    ],
)
def test_options_that_do_not_suit_the_states(options, message):
    with pytest.raises(ValueError, match=message):
        kelvin.sample(lambda x: x.sum(1), 4, **options)
