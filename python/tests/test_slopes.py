"""Gradients of special functions at whole numbers and at ties, where the code that JAX exports has other slopes than its own rules."""

import os
import subprocess

import numpy as np
import pytest
from kelvin import _models

pytestmark = pytest.mark.skipif(not os.environ.get("KELVIN_TEST_PROGRAM"), reason="needs the program in KELVIN_TEST_PROGRAM")


def test_slopes_are_those_of_jax(tmp_path):
    jax = pytest.importorskip("jax")
    from jax.scipy import special, stats

    at_zero = [special.ndtr, special.log_ndtr, special.erfc, jax.nn.softplus, jax.nn.log_sigmoid, jax.numpy.arcsinh]
    at_zero += [lambda x: special.xlogy(x, 0.3), lambda x: special.xlog1py(x, 0.3)]
    at_zero += [lambda x: jax.numpy.where(x >= 0, x, 0) + jax.numpy.log1p(jax.numpy.exp(-abs(x)))]  # PyTensor's softplus
    functions = [special.gammaln, special.digamma, special.gamma, lambda x: special.betaln(x, 2.0), lambda x: jax.numpy.logaddexp(x, 2.0)]
    functions += [lambda x: stats.t.logpdf(0.3, x), lambda x: stats.nbinom.logpmf(3, x, 0.4), lambda x: stats.beta.logpdf(0.7, x, 2.0)]
    functions += [lambda x, f=f: f(x - 1) for f in at_zero]

    energy = jax.vmap(lambda x: sum(f(x[j]) for j, f in enumerate(functions)))  # as for a model of NumPyro

    points = np.tile(np.array([[0.5], [1], [2], [3]], "float32"), len(functions))
    np.save(tmp_path / "x.npy", points)
    model = _models.export(energy, points, str(tmp_path))["path"]
    flags = ["--model", model, "--gradients", "--backend", "go", "--out", tmp_path / "e.npz"]
    subprocess.run([os.environ["KELVIN_TEST_PROGRAM"], "energies", tmp_path / "x.npy", *flags], check=True, capture_output=True)
    np.testing.assert_allclose(-np.load(tmp_path / "e.npz")["score"], jax.jit(jax.grad(lambda x: energy(x).sum()))(points), atol=1e-4)
