"""Turns a NumPyro model with its data into an energy of flat rows, and rows back into the values of its sites."""

from __future__ import annotations

import contextlib
import importlib.util
import math
import warnings
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import numpy as np

from . import _simplex, _sites
from ._reference import jax_jit, jax_x64
from ._sites import Sites

_UNWRAPPED, _FACTOR = "_unwrapped", "_factor"  # the endings of the two sites that CircularReparam puts in place of an angle
_FLOOR = 30  # nats below a likelihood, see Model._marginal_likelihoods


class Model(_sites.Model):
    """The posterior of a NumPyro model. Its discrete latent sites are summed out, as NUTS does, and drawn afterwards."""

    reference = "NumPyro's initialize_model"

    def __init__(self, model: Callable[..., Any], args: Sequence[Any], kwargs: Mapping[str, Any]):
        super().__init__()
        self._call: Callable[[], Any] = lambda: model(*args, **kwargs)
        self._params: Sites = {}  # the initial values of numpyro.param
        self._discrete: list[str] = []  # latent sites
        self._unwrapped: set[str] = set()  # the angles of CircularReparam, whose flat priors are proper within their intervals
        self._simplexes: set[str] = set()  # which `_simplex` transforms
        self._plate_nesting = 0
        try:
            with jax_x64():
                self._inspect()
        except TypeError:  # for example, the state of a loop is written in float32
            self.float64 = False
            self._inspect()

    def _inspect(self) -> None:
        import jax
        import jax.numpy as jnp
        from jax.interpreters import partial_eval
        from numpyro.distributions import biject_to, constraints, transforms

        def constants_at(number: Any) -> tuple[Sites, Sites]:
            intervals, params = {}, {}
            trace = self._trace_at(number)
            self._discrete = [name for name, site in trace.items() if _is_latent(site) and site["fn"].support.is_discrete]
            for name, site in trace.items():
                if site["type"] in ("param", "mutable"):
                    params[name] = site["value"]
                if site["type"] == "sample":
                    self._plate_nesting = max([self._plate_nesting, *(-frame.dim for frame in site["cond_indep_stack"] if frame.dim)])
                if not _is_latent(site) or name in self._discrete:
                    continue
                support = site["fn"].support
                shape = self._shapes[name] = tuple(biject_to(support).inverse_shape(jnp.shape(site["value"])))
                while isinstance(support, constraints.independent):
                    support = support.base_constraint
                labels = {transforms.IdentityTransform: name, transforms.ExpTransform: f"log {name}"}
                self._labels[name] = labels.get(type(biject_to(support)), f"unconstrained {name}")
                if name.endswith(_UNWRAPPED) and name.removesuffix(_UNWRAPPED) + _FACTOR in trace and support is constraints.real:
                    self._unwrapped.add(name)
                    support = constraints.circular  # the density repeats along the real line, and one period has its integral
                if _is_flat(site["fn"]) and name not in self._unwrapped and name not in self.flat:
                    self.flat.append(name)
                if _simplex.suits(site):
                    self._simplexes.add(name)
                if support is constraints.circular:
                    self._angles.add(name)
                # The bounds within a scan are stacked in the order of its inputs, which need not be that of its steps.
                if isinstance(support, constraints.interval) and (name in self._angles or not site.get("_control_flow_done")):
                    intervals[name] = jnp.stack([jnp.broadcast_to(end, shape) for end in (support.lower_bound, support.upper_bound)])
            return intervals, params

        traced, (shapes, params) = jax.make_jaxpr(constants_at, return_shape=True)(0.0)
        if self._discrete and not self._shapes:
            raise ValueError(
                f"site {self._discrete[0]!r}: discrete and not observed, as are all latent sites: use NumPyro's infer_discrete"
            )
        if not self._shapes:
            raise TypeError("dim: not given, and the function has no latent site of NumPyro: give the dimension of an energy")
        if self._discrete and not importlib.util.find_spec("funsor"):
            raise ImportError(f"site {self._discrete[0]!r}: NumPyro sums out discrete sites with funsor: pip install funsor")
        intervals, self._params = jax_jit(constants_at)(0.0) if shapes or params else ({}, {})
        for name in intervals:
            wanted = [other == name for other in sorted(shapes)] + [False] * len(jax.tree.leaves(params))
            _, (depends_on_sites,) = partial_eval.dce_jaxpr(traced.jaxpr, wanted)
            if not depends_on_sites:
                self._intervals[name] = np.asarray(intervals[name], "float64")
                self._labels[name] = name

    def _trace_at(self, number: Any) -> Sites:
        """The trace in which every unconstrained coordinate is the number. Only a finished trace has all steps of a site within a scan."""
        import jax.numpy as jnp
        from numpyro import handlers
        from numpyro.distributions import biject_to

        def value_of(site: dict[str, Any]) -> Any:
            name = site["name"]
            if site["type"] == "plate" and site["args"][1] not in (None, site["args"][0]):
                raise ValueError(f"plate {name!r}: subsample_size {site['args'][1]} makes the energy random: leave it out")
            if not _is_latent(site):
                return None
            shape = site["fn"].shape(site["kwargs"]["sample_shape"])
            if site["fn"].support.is_discrete:
                if not site["fn"].has_enumerate_support:
                    raise ValueError(f"site {name!r}: discrete and not observed, and its values cannot be enumerated: give its data")
                return jnp.broadcast_to(site["fn"].enumerate_support(False)[0], shape) + (0 * number).astype(int)
            transform = biject_to(site["fn"].support)
            return transform(jnp.full(transform.inverse_shape(shape), number))

        return dict(handlers.trace(handlers.substitute(handlers.seed(self._call, 0), substitute_fn=value_of)).get_trace())

    def _model(self) -> None:
        """Runs the model as NumPyro's samplers do: each `numpyro.param` keeps its initial value, and `numpyro.prng_key` is constant."""
        import jax
        from numpyro import handlers, primitives

        class ConstantKey(primitives.Messenger):
            def process_message(self, site: dict[str, Any]) -> None:
                if site["type"] == "prng_key" and site["value"] is None:
                    site["value"] = jax.random.key(0)

        with ConstantKey(), handlers.substitute(data=self._params):
            self._call()

    def _split(self, row: Any) -> tuple[Any, Sites, Sites]:
        """The model with the bounded sites of a row fixed, the values of these, and the unconstrained values of the others."""
        from numpyro import handlers

        values = self._values(row)
        bounded = {name: values.pop(name) for name in self._intervals}
        return handlers.substitute(self._model, data=bounded), bounded, values

    def _split_exactly(self, row: Any) -> tuple[Any, Sites, Any]:
        """The model with the bounded sites and the simplexes of a row fixed, the unconstrained values of the others, and the log Jacobian
        of the simplexes."""
        from numpyro import handlers

        model, _, unconstrained = self._split(row)
        exact = {name: _simplex.constrained(unconstrained.pop(name)) for name in sorted(self._simplexes)}
        model = handlers.substitute(model, data={name: point for name, (point, _) in exact.items()})
        return model, unconstrained, sum(log_jacobian for _, log_jacobian in exact.values())

    def _enumerated(self, model: Any) -> Any:
        """The model with all values of its discrete sites at once, if it has any."""
        if not self._discrete:
            return model
        from numpyro.contrib import funsor

        return funsor.enum(funsor.config_enumerate(model), -self._plate_nesting - 1)

    def energy(self, _: Any, x: Any) -> Any:
        import jax
        from numpyro.infer.util import potential_energy

        def of_row(row: Any) -> Any:
            model, unconstrained, log_jacobian = self._split_exactly(row)
            return potential_energy(self._enumerated(model), (), {}, unconstrained, enum=bool(self._discrete)) - log_jacobian

        return jax.vmap(of_row)(x)

    def potential_energy(self, x: np.ndarray) -> np.ndarray:
        import jax
        from numpyro import handlers
        from numpyro.distributions import biject_to
        from numpyro.infer.util import initialize_model

        def of_rows(x: Any) -> Any:
            # Under jit the search for a valid initial point is never run, since nothing uses its result.
            info = initialize_model(jax.random.key(0), handlers.substitute(self._call, data=self._params), validate_grad=False)
            shapes = {name: value.shape for name, value in info.param_info.z.items()}
            if shapes != self._shapes:
                raise _sites.OtherSitesError(f"the latent sites are {self._shapes} in Kelvin and {shapes} by {self.reference}")

            def of_row(row: Any) -> Any:
                _, bounded, values = self._split(row)
                log_jacobian = 0.0
                for name, value in bounded.items():
                    transform = biject_to(info.model_trace[name]["fn"].support)
                    values[name] = transform.inv(value)
                    log_jacobian += transform.log_abs_det_jacobian(values[name], value).sum()
                return info.potential_fn(values) + log_jacobian

            return jax.vmap(of_row)(x)

        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # NumPyro's advice on plates
            return np.asarray(jax_jit(of_rows)(np.asarray(x, "float64")))

    def comparable(self, x: np.ndarray) -> np.ndarray:
        in_simplex = np.repeat([name in self._simplexes for name in self._shapes], [math.prod(shape) for shape in self._shapes.values()])
        return _simplex.is_accurate(x[:, in_simplex])

    def check_plates(self) -> None:
        """Raises NumPyro's error if a model with discrete sites has batches outside of plates, which enumeration would sum wrongly."""
        import jax
        from numpyro.infer.util import initialize_model

        if self._discrete:
            with warnings.catch_warnings():
                warnings.simplefilter("ignore")
                jax.eval_shape(lambda key: initialize_model(key, self._model, validate_grad=False).param_info.z, jax.random.key(0))

    def rows(self, keyword: str, values: Any) -> np.ndarray:
        if isinstance(values, Mapping):  # the user knows only the angle
            angles = {name: name.removesuffix(_UNWRAPPED) for name in self._unwrapped}
            values = {**{name: values[angle] for name, angle in angles.items() if angle in values}, **values}
        return super().rows(keyword, values)

    def _rows(self, values: Mapping[str, Any]) -> np.ndarray:
        import jax

        shapes = jax.eval_shape(lambda row: _values_in(_trace_of(self._at(row), 0, {})), np.zeros(len(self.names)))
        batch = {name: np.asarray(values[name], "float64").reshape(-1, *shapes[name].shape) for name in self._shapes}
        return np.asarray(jax_jit(jax.vmap(lambda point: self._row(point, jax.random.key(0))))(batch))

    def _prior_rows(self, count: int, seed: int) -> np.ndarray:
        import jax

        def draw(key: Any) -> Any:
            angles = {
                name: jax.random.uniform(jax.random.fold_in(key, i), self._shapes[name], minval=-math.pi, maxval=math.pi)
                for i, name in enumerate(sorted(self._unwrapped))
            }
            return self._row(angles, key)

        return np.asarray(jax_jit(jax.vmap(draw))(jax.random.split(jax.random.key(seed), count)))

    def _row(self, values: Sites, key: Any) -> Any:
        import jax.numpy as jnp
        from numpyro.distributions import biject_to

        trace = _trace_of(self._model, key, values)
        parts = []
        for name in self._shapes:
            value = trace[name]["value"]
            parts.append(jnp.ravel(value if name in self._intervals else biject_to(trace[name]["fn"].support).inv(value)))
        return jnp.concatenate(parts)

    def _at(self, row: Any) -> Any:
        """The model with its continuous sites fixed at a row. Values from a finished trace would not do: a reversed scan flips them."""
        from numpyro import handlers
        from numpyro.distributions import biject_to

        model, unconstrained, _ = self._split_exactly(row)

        def value_of(site: dict[str, Any]) -> Any:
            if site["type"] == "sample" and site["name"] in unconstrained:
                return biject_to(site["fn"].support)(unconstrained[site["name"]])
            return None

        return handlers.substitute(model, substitute_fn=value_of)

    def _discrete_at(self, row: Any, key: Any) -> Sites:
        """Draws of the discrete sites, given the others and the data."""
        from numpyro import handlers

        if not self._discrete:
            return {}
        from numpyro.contrib import funsor

        trace = handlers.trace(funsor.infer_discrete(funsor.config_enumerate(self._at(row)), temperature=1, rng_key=key)).get_trace()
        return {name: trace[name]["value"] for name in self._discrete}

    def _outputs(self) -> _sites.Outputs:
        import jax
        from numpyro import distributions

        def trace_at(row: Any, key: Any) -> Sites:
            return _trace_of(self._at(row), key, self._discrete_at(row, key))

        def observed_in(trace: Sites) -> Sites:
            """The sites with data; factors count only if there are no others."""
            priors = {name.removesuffix(_UNWRAPPED) + _FACTOR for name in self._unwrapped}
            sites = {name: site for name, site in trace.items() if site["type"] == "sample" and site["is_observed"] and name not in priors}
            return {name: site for name, site in sites.items() if not isinstance(_inner(site["fn"]), distributions.Unit)} or sites

        def data_in(trace: Sites) -> Sites:
            return {name: site for name, site in observed_in(trace).items() if 0 not in np.shape(site["value"])}

        def sites(row: Any, key: Any) -> Sites:
            return _values_in(trace_at(row, key))

        def likelihoods(row: Any, key: Any) -> Sites:
            observed = observed_in(trace_at(row, key))
            given_all = {name: site["fn"].log_prob(site["value"]) for name, site in observed.items()}
            if not self._discrete:
                return given_all
            return self._marginal_likelihoods(row, {n: v for n, v in given_all.items() if not observed[n].get("_control_flow_done")})

        def predictions(row: Any, key: Any) -> Sites:
            drawn = {}
            for i, (name, site) in enumerate(data_in(trace_at(row, key)).items()):
                fn, shape = site["fn"], np.shape(site["value"])
                batch = np.broadcast_shapes(fn.batch_shape, shape[: len(shape) - fn.event_dim])
                with contextlib.suppress(NotImplementedError, ValueError, TypeError, AssertionError):  # not all can be drawn from
                    drawn[name] = (fn if batch == fn.batch_shape else fn.expand(batch)).sample(jax.random.fold_in(key, i))
            return drawn

        dims: dict[str, list[str]] = {}
        constant: dict[str, np.ndarray] = {}

        def inspect(row: Any) -> Sites:
            trace = _trace_of(self._at(row), jax.random.key(0), {})
            dims.update({name: _axes(site, trace) for name, site in trace.items() if site["type"] in ("sample", "deterministic")})
            data = {name: site["value"] for name, site in data_in(trace).items()}
            constant.update({name: np.array(value) for name, value in data.items() if not isinstance(value, jax.core.Tracer)})
            return {name: value for name, value in data.items() if name not in constant}

        row = np.where(np.isfinite(self.bounds()).all(1), np.nan_to_num(self.bounds(), posinf=0, neginf=0).mean(1), 0)
        if jax.eval_shape(inspect, row):  # the model computes its data, or a scan stacks them
            constant.update({name: np.array(value) for name, value in jax_jit(inspect)(row).items()})
        try:
            if self._discrete:
                jax.eval_shape(sites, row, jax.random.key(0))
        except Exception as error:  # as for a Markov chain within a scan; the other sites are worth keeping
            note = f"the samples lack {', '.join(self._discrete)} and what depends on it, since NumPyro's infer_discrete fails: {error!r}"
            return _sites.Outputs(self._without_discrete(row), {}, constant, dims, notes=[note])
        return _sites.Outputs(sites, {"log_likelihood": likelihoods, "posterior_predictive": predictions}, constant, dims)

    def _without_discrete(self, example: np.ndarray) -> Callable[[Any, Any], Sites]:
        """A function of a row and a key that returns the sites which depend on no discrete one. example is a row."""
        import jax
        from jax.interpreters import partial_eval

        def all_sites(row: Any, key: Any) -> Sites:
            return _values_in(_trace_of(self._at(row), key, {}))

        traced, shapes = jax.make_jaxpr(all_sites, return_shape=True)(example, jax.random.key(0))
        kept = set(self._shapes)
        for name in shapes:
            _, (_, depends_on_key) = partial_eval.dce_jaxpr(traced.jaxpr, [other == name for other in sorted(shapes)])
            if not depends_on_key:
                kept.add(name)
        return lambda row, key: {name: value for name, value in all_sites(row, key).items() if name in kept}

    def _marginal_likelihoods(self, row: Any, given_all: Sites) -> Sites:
        """The log likelihood of each observation given the other ones, with the discrete sites summed out. That given their draws would
        make leave-one-out far too optimistic.

        If a tiny ε is added to one likelihood, the log density rises by ε divided by the wanted likelihood, so one gradient has all of them.
        """
        import jax
        import jax.numpy as jnp
        from numpyro import distributions, primitives
        from numpyro.contrib import funsor

        class Floored(distributions.Distribution):
            def __init__(self, fn: Any, floor: Any):
                self.fn, self.floor = fn, floor
                super().__init__(np.broadcast_shapes(fn.batch_shape, floor.shape), fn.event_shape, validate_args=False)

            @property
            def support(self) -> Any:
                return self.fn.support

            def log_prob(self, value: Any) -> Any:
                return jnp.logaddexp(self.fn.log_prob(value), self.floor)

        def log_density(floors: Sites) -> Any:
            class AddFloors(primitives.Messenger):
                def process_message(self, site: dict[str, Any]) -> None:
                    if site["type"] == "sample" and site["name"] in floors:
                        site["fn"] = Floored(site["fn"], floors[site["name"]])

            model = AddFloors(self._at(row))
            return funsor.log_density(self._enumerated(model), (), {}, {})[0]

        floors = {name: value - _FLOOR for name, value in given_all.items()}
        return {name: floors[name] - jnp.log(slope) for name, slope in jax.grad(log_density)(floors).items()}


def _is_latent(site: dict[str, Any]) -> bool:
    return bool(site["type"] == "sample" and not site["is_observed"])


def _is_flat(fn: Any) -> bool:
    """Reports whether a distribution is ImproperUniform or wholly masked, also within plates."""
    from numpyro import distributions

    if isinstance(fn, distributions.ImproperUniform) or isinstance(fn, distributions.MaskedDistribution) and fn._mask is False:
        return True
    return hasattr(fn, "base_dist") and _is_flat(fn.base_dist)


def _trace_of(model: Any, key: Any, values: Sites) -> Sites:
    """The trace with these values of sites, and draws of the prior for those that have none."""
    from numpyro import handlers

    return dict(handlers.trace(handlers.substitute(handlers.seed(model, key), data=values)).get_trace())


def _values_in(trace: Sites) -> Sites:
    """The values of the latent and the deterministic sites."""
    return {name: site["value"] for name, site in trace.items() if _is_latent(site) or site["type"] == "deterministic"}


def _inner(fn: Any) -> Any:
    """A distribution without what plates and masks have wrapped around it."""
    return _inner(fn.base_dist) if hasattr(fn, "base_dist") else fn


def _axes(site: dict[str, Any], trace: Sites) -> list[str]:
    """The names of the axes of a site: those of its plates, and else ArviZ's. A deterministic site does not say how many belong to an event."""
    shape = np.shape(site["value"])
    names = [f"{site['name']}_dim_{axis}" for axis in range(len(shape))]
    plates = [
        frame for frame in site.get("cond_indep_stack", []) if frame.dim and trace.get(frame.name, {}).get("type", "plate") == "plate"
    ]
    for event_dim in [site["fn"].event_dim] if site["type"] == "sample" else range(len(shape)):
        axes = [len(shape) - event_dim + plate.dim for plate in plates]
        if all(axis >= 0 and shape[axis] == plate.size for axis, plate in zip(axes, plates)):
            for axis, plate in zip(axes, plates):
                names[axis] = plate.name
            break
    return names
