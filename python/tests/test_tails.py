"""Functions and densities of PyTorch and JAX from 1e-8 to 1e4, through their exporters, on XLA, the Go backend and the tape, against float64."""

import dataclasses

import numpy as np
import pytest
from kelvin import _comparison, _models

torch = pytest.importorskip("torch")
jax = pytest.importorskip("jax")
pytestmark = pytest.mark.usefixtures("real_program")

import jax.numpy as jnp  # noqa: E402
import torch.distributions as D  # noqa: E402
import torch.nn.functional as F  # noqa: E402
from jax.scipy import special as J  # noqa: E402
from torch import special as S  # noqa: E402

POSITIVE = np.r_[np.geomspace(1e-8, 1e4, 38)[:-1], 5.25, 9.25, 17.5, 32.5, 50.5, 65.5, 120.5, 9999.5]
REAL = np.r_[POSITIVE, -POSITIVE]
UNIT = np.r_[POSITIVE[POSITIVE < 1], 1 - POSITIVE[(POSITIVE > 1e-6) & (POSITIVE < 1)]]
SIGNED_UNIT = np.r_[UNIT, -UNIT]
MODERATE = REAL[abs(REAL) < 70]  # exp is a normal float32
EPS = np.finfo("float32").eps


@dataclasses.dataclass
class Case:
    """A function. terms is the size of the terms that cancel in it, and slope_terms in its slope: a number, or a function of |x|."""

    f: object
    points: object = None
    terms: object = 0
    slope_terms: object = 0
    exact: object = None  # in PyTorch, if f is not, or cancels in float64 too
    jax: object = None


def t(value, like):
    return torch.full_like(like, value)


def pair(x, other=0.0):
    return torch.stack([x, t(other, x)], -1)


def ndtr(x):
    return torch.erfc(-x / 2**0.5) / 2


def log_ndtr(x):  # PyTorch's slope cancels at −1e4
    return torch.where(x < 0, (S.erfcx(x.abs() / 2**0.5) / 2).log() - x * x / 2, S.log_ndtr(x.abs()))


def sigmoid(x):
    return F.logsigmoid(x).exp()


def density(f, points=POSITIVE):
    return Case(f, points, terms=4, slope_terms=lambda a: 1 + 1 / a)


def gamma_density(f):
    return Case(f, POSITIVE, terms=lambda a: 10 + a * np.log1p(a), slope_terms=lambda a: 10 + 1 / a)


CASES = {
    "exp": Case(torch.exp, MODERATE, jax=jnp.exp),
    "exp2": Case(torch.exp2, MODERATE, jax=jnp.exp2),
    "expm1": Case(torch.expm1, MODERATE, exact=lambda x: torch.where(x < -1, x.exp() - 1, x.expm1()), jax=jnp.expm1),
    "log": Case(torch.log, POSITIVE, jax=jnp.log),
    "log10": Case(torch.log10, POSITIVE, jax=jnp.log10),
    "log1p": Case(torch.log1p, np.r_[POSITIVE, -UNIT], jax=jnp.log1p),
    "log(-expm1)": Case(lambda x: (-torch.expm1(-x)).log(), POSITIVE, 1, 1, jax=lambda x: jnp.log(-jnp.expm1(-x))),
    "sqrt": Case(torch.sqrt, POSITIVE, jax=jnp.sqrt),
    "rsqrt": Case(torch.rsqrt, POSITIVE, jax=jax.lax.rsqrt),
    "reciprocal of exp": Case(lambda x: 1 / x.exp(), REAL[abs(REAL) < 40]),
    "power": Case(lambda x: x**1.7, POSITIVE, jax=lambda x: x**1.7),
    "negative power": Case(lambda x: x**-3, POSITIVE),
    "reciprocal of a cube": Case(lambda x: 1 / x**3, POSITIVE[POSITIVE > 1e-6], jax=lambda x: x**-3),  # as JAX exports it
    "sin": Case(torch.sin, jax=jnp.sin),
    "cos": Case(torch.cos, jax=jnp.cos),
    "tan": Case(torch.tan, jax=jnp.tan),
    "sinh": Case(torch.sinh, MODERATE, jax=jnp.sinh),
    "cosh": Case(torch.cosh, MODERATE, jax=jnp.cosh),
    "tanh": Case(torch.tanh, slope_terms=1, jax=jnp.tanh),
    "asin": Case(torch.asin, SIGNED_UNIT, jax=jnp.arcsin),
    "acos": Case(torch.acos, SIGNED_UNIT, jax=jnp.arccos),
    "atan": Case(torch.atan, jax=jnp.arctan),
    "atan2": Case(lambda x: torch.atan2(x, t(-2, x)), jax=lambda x: jnp.arctan2(x, -2.0)),
    "asinh": Case(torch.asinh, jax=jnp.arcsinh),
    "acosh": Case(torch.acosh, 1 + POSITIVE[POSITIVE > 1e-6], jax=jnp.arccosh),
    "atanh": Case(torch.atanh, SIGNED_UNIT, jax=jnp.arctanh),
    "erf": Case(torch.erf, jax=J.erf),
    "erfc": Case(torch.erfc, jax=J.erfc),
    "erfcx": Case(lambda x: S.erfcx(x), REAL[REAL > -8]),
    "log erfc": Case(lambda x: torch.erfc(x).log(), REAL[REAL < 20], terms=1, jax=lambda x: jnp.log(J.erfc(x))),
    "ndtr": Case(S.ndtr, exact=ndtr, jax=J.ndtr),
    "log_ndtr": Case(lambda x: S.log_ndtr(x), exact=log_ndtr, jax=J.log_ndtr),
    "log of Normal.cdf": Case(lambda x: D.Normal(0.0, 1.0).cdf(x).log(), exact=log_ndtr),
    "lgamma": Case(lambda x: x.lgamma(), terms=4, slope_terms=2, jax=J.gammaln),
    "digamma": Case(lambda x: x.digamma(), terms=2, jax=J.digamma),
    "sigmoid": Case(torch.sigmoid, exact=sigmoid, jax=jax.nn.sigmoid),
    "expit": Case(S.expit, exact=sigmoid, jax=J.expit),
    "logit": Case(torch.logit, UNIT, terms=1, jax=J.logit),
    "logsigmoid": Case(F.logsigmoid, jax=jax.nn.log_sigmoid),
    "log(1 - sigmoid)": Case(lambda x: (1 - x.sigmoid()).log(), exact=lambda x: F.logsigmoid(-x), jax=lambda x: jnp.log1p(-J.expit(x))),
    "softplus": Case(F.softplus, jax=jax.nn.softplus),
    "softplus with beta": Case(lambda x: F.softplus(x, beta=3)),
    "log softplus": Case(lambda x: F.softplus(x).log(), REAL[REAL > -70], terms=1, jax=lambda x: jnp.log(jax.nn.softplus(x))),
    "softplus with a floor": Case(lambda x: (F.softplus(x) + 1e-6).log(), terms=1),
    "softplus with a well": Case(lambda x: F.softplus(x) - 5 * torch.exp(-((x - 32) ** 2))),
    "silu": Case(F.silu, jax=jax.nn.silu),
    "mish": Case(F.mish, jax=jax.nn.mish),
    "gelu": Case(F.gelu, exact=lambda x: x * ndtr(x), jax=lambda x: jax.nn.gelu(x, approximate=False)),
    "gelu by tanh": Case(lambda x: F.gelu(x, approximate="tanh"), exact=lambda x: x * sigmoid((8 / np.pi) ** 0.5 * (x + 0.044715 * x**3))),
    "elu": Case(F.elu, jax=jax.nn.elu),
    "selu": Case(F.selu, jax=jax.nn.selu),
    "celu": Case(F.celu, jax=jax.nn.celu),
    "logaddexp": Case(lambda x: torch.logaddexp(x, t(0, x)), jax=lambda x: jnp.logaddexp(x, 0.0)),
    "logaddexp2": Case(lambda x: torch.logaddexp2(x, t(0, x))),
    "logsumexp": Case(lambda x: pair(x).logsumexp(-1), terms=1, slope_terms=1),
    "logcumsumexp": Case(lambda x: pair(x).logcumsumexp(-1).sum(-1), terms=1, slope_terms=1),
    "log_softmax": Case(lambda x: pair(x).log_softmax(-1)[:, 0], terms=1, slope_terms=1),
    "softmax": Case(lambda x: pair(x).softmax(-1)[:, 0], slope_terms=1),
    "xlogy": Case(lambda x: torch.xlogy(x, x), POSITIVE, slope_terms=1, jax=lambda x: J.xlogy(x, x)),
    "xlog1py": Case(lambda x: S.xlog1py(t(2, x), x), POSITIVE, jax=lambda x: J.xlog1py(2.0, x)),
    "soft margin loss": Case(lambda x: F.soft_margin_loss(x, t(1, x), reduction="none"), exact=lambda x: -F.logsigmoid(x)),
    "Bernoulli, 0": density(lambda x: D.Bernoulli(logits=x).log_prob(t(0, x)), REAL),
    "Bernoulli, 1": Case(lambda x: D.Bernoulli(logits=x).log_prob(t(1, x)), exact=F.logsigmoid),
    "Bernoulli by probs": density(lambda x: D.Bernoulli(probs=x).log_prob(t(1, x)), UNIT[UNIT > 1e-6]),
    "Beta": density(lambda x: D.Beta(t(0.5, x), t(3, x)).log_prob(x), UNIT),
    "Beta by shape": gamma_density(lambda x: D.Beta(x, t(3, x)).log_prob(t(0.25, x))),
    "Binomial": density(lambda x: D.Binomial(10, logits=x).log_prob(t(3, x)), REAL),
    "Categorical": density(lambda x: D.Categorical(logits=pair(x)).log_prob(t(1, x).long()), REAL),
    "Cauchy": density(lambda x: D.Cauchy(0.0, x).log_prob(t(2, x))),
    "Dirichlet": gamma_density(lambda x: D.Dirichlet(pair(x, 2)).log_prob(pair(t(0.25, x), 0.75))),
    "Exponential": density(lambda x: D.Exponential(x).log_prob(t(2, x))),
    "Gamma": density(lambda x: D.Gamma(2.5, 2.0).log_prob(x)),
    "Gamma by shape": gamma_density(lambda x: D.Gamma(x, 2.0).log_prob(t(3, x))),
    "Geometric": density(lambda x: D.Geometric(probs=x).log_prob(t(3, x)), UNIT),
    "Gumbel": density(lambda x: D.Gumbel(x, 1.0).log_prob(t(0, x)), MODERATE),
    "HalfCauchy": density(lambda x: D.HalfCauchy(2.0).log_prob(x)),
    "HalfNormal": density(lambda x: D.HalfNormal(2.0).log_prob(x)),
    "InverseGamma": density(lambda x: D.InverseGamma(2.5, 2.0).log_prob(x)),
    "Laplace": density(lambda x: D.Laplace(0.0, x).log_prob(t(2, x))),
    "LogNormal": density(lambda x: D.LogNormal(0.5, 2.0).log_prob(x)),
    "NegativeBinomial": density(lambda x: D.NegativeBinomial(4.0, logits=x).log_prob(t(3, x)), REAL),
    "NegativeBinomial by count": gamma_density(lambda x: D.NegativeBinomial(x, logits=t(0.5, x)).log_prob(t(3, x))),
    "Normal": density(lambda x: D.Normal(0.0, x).log_prob(t(2, x))),
    "Pareto": density(lambda x: D.Pareto(1.0, x).log_prob(t(2, x))),
    "Poisson": density(lambda x: D.Poisson(x).log_prob(t(3, x))),
    "StudentT": density(lambda x: D.StudentT(4.0).log_prob(x), REAL),
    "StudentT by degrees": gamma_density(lambda x: D.StudentT(x).log_prob(t(2, x))),
    "VonMises": density(lambda x: D.VonMises(x, 2.0).log_prob(t(1, x)), REAL),
    "Weibull": density(lambda x: D.Weibull(2.0, 1.5).log_prob(x)),
}
FUNCTIONS = {"torch": {name: c.f for name, c in CASES.items()}, "jax": {name: c.jax for name, c in CASES.items() if c.jax}}


def points_of(name):
    return np.float32(REAL if CASES[name].points is None else CASES[name].points)


@pytest.fixture(scope="module")
def computed(real_program, tmp_path_factory):
    """Values by library, function and engine. One export has all functions of a library, each in a column; the last one selects."""
    found = {}
    for library, where in [("torch", torch.where), ("jax", jnp.where)]:
        functions = FUNCTIONS[library]

        def energy(x):
            return sum(where(x[:, -1] == i, f(x[:, i]), 0) for i, f in enumerate(functions.values()))

        case = np.concatenate([np.full(len(points_of(name)), i) for i, name in enumerate(functions)])
        x = np.column_stack([np.full((len(case), len(functions)), 0.5), case])
        x[np.arange(len(case)), case] = np.concatenate([points_of(name) for name in functions])
        keys = _models.export(energy if library == "torch" else (lambda _, x: energy(x), {}), x, str(tmp_path_factory.mktemp(library)))
        engines = _comparison.evaluate(keys, x, ["--tape"])
        assert {"go", "tape"} <= set(engines)
        for i, name in enumerate(functions):
            found[library, name] = {engine: (v.energy[case == i], v.gradient[case == i, i]) for engine, v in engines.items()}
    return found


@pytest.mark.parametrize("library, name", [(library, name) for library in FUNCTIONS for name in FUNCTIONS[library]])
def test_relative_accuracy(library, name, computed):
    case, x = CASES[name], points_of(name).astype("float64")

    def exact(x):
        x = torch.tensor(x, requires_grad=True)
        y = (case.exact or case.f)(x)
        return np.array([y.detach().numpy(), torch.autograd.grad(y.sum(), x)[0].numpy()])

    # 16 roundings of the result and of terms that cancel, 4 of the argument, and what underflows. The tape has constants of float32 too.
    want = exact(x)
    terms = [size(abs(x)) if callable(size) else np.full(len(x), size) for size in (case.terms, case.slope_terms)]
    tolerance = 16 * EPS * (abs(want) + terms) + abs(exact(x * (1 - 4 * EPS)) - want) + 1e-30
    errors = [
        f"{engine}: {['value', 'slope'][order]} at {x[i]:g} is {got[order][i]:.8g}, want {want[order, i]:.8g}"
        for engine, got in computed[library, name].items()
        for order, i in np.argwhere(~(abs(got - want) <= tolerance))[:2]
    ]
    assert not errors, "; ".join(errors)
