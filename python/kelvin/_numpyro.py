"""Turns a NumPyro model with its data into an energy of flat rows, and rows back into the values of its sites."""

from __future__ import annotations

import contextlib
import itertools
import math
import warnings
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import numpy as np

from ._reference import jax_x64
from ._samples import Samples, element_names

_ROWS_PER_CALL = 512


class OtherSitesError(Exception):
    """NumPyro's samplers find other latent sites in a model than Kelvin has, or other shapes."""


class Model:
    """The posterior of a model. A row has the latent sites in the model's order, in NumPyro's unconstrained coordinates. Sites on a fixed
    interval are the exception: they keep their values and get bounds, along which Kelvin looks for narrow modes.

    Use it within `jax_x64(model.float64)`.
    """

    def __init__(self, model: Callable[..., Any], args: Sequence[Any], kwargs: Mapping[str, Any]):
        self._call: Callable[[], Any] = lambda: model(*args, **kwargs)
        self._params: dict[str, Any] = {}  # the initial values of numpyro.param
        self._shapes: dict[str, tuple[int, ...]] = {}  # of the latent sites, unconstrained
        self._labels: dict[str, str] = {}
        self._intervals: dict[str, np.ndarray] = {}  # [2, ...]
        try:
            self.float64 = True
            with jax_x64():
                self._inspect()
        except TypeError:  # for example, the state of a loop is written in float32
            self.float64 = False
            self._inspect()
        self.names = [name for site, shape in self._shapes.items() for name in element_names(self._labels[site], shape)]

    def _inspect(self) -> None:
        import jax
        import jax.numpy as jnp
        from jax.interpreters import partial_eval
        from numpyro.distributions import biject_to, constraints, transforms

        def constants_at(number: Any) -> tuple[dict[str, Any], dict[str, Any]]:
            intervals, params = {}, {}
            for name, site in self._trace_at(number).items():
                if site["type"] in ("param", "mutable"):
                    params[name] = site["value"]
                if site["type"] != "sample" or site["is_observed"]:
                    continue
                support = site["fn"].support
                shape = self._shapes[name] = tuple(biject_to(support).inverse_shape(jnp.shape(site["value"])))
                while isinstance(support, constraints.independent):
                    support = support.base_constraint
                labels = {transforms.IdentityTransform: name, transforms.ExpTransform: f"log {name}"}
                self._labels[name] = labels.get(type(biject_to(support)), f"unconstrained {name}")
                # The bounds within a scan are stacked in the order of its inputs, which need not be that of its steps.
                if isinstance(support, constraints.interval) and not site.get("_control_flow_done"):
                    intervals[name] = jnp.stack([jnp.broadcast_to(end, shape) for end in (support.lower_bound, support.upper_bound)])
            return intervals, params

        traced, (shapes, params) = jax.make_jaxpr(constants_at, return_shape=True)(0.0)
        if not self._shapes:
            raise TypeError("dim: not given, and the function has no latent site of NumPyro: give the dimension of an energy")
        intervals, self._params = jax.jit(constants_at)(0.0) if shapes or params else ({}, {})
        for name in intervals:
            wanted = [other == name for other in sorted(shapes)] + [False] * len(jax.tree.leaves(params))
            _, (depends_on_sites,) = partial_eval.dce_jaxpr(traced.jaxpr, wanted)
            if not depends_on_sites:
                self._intervals[name] = np.asarray(intervals[name], "float64")
                self._labels[name] = name

    def _trace_at(self, number: Any) -> dict[str, Any]:
        """The trace in which every unconstrained coordinate is the number. Only a finished trace has all steps of a site within a scan."""
        import jax.numpy as jnp
        from numpyro import handlers
        from numpyro.distributions import biject_to

        def value_of(site: dict[str, Any]) -> Any:
            name = site["name"]
            if site["type"] == "plate" and site["args"][1] not in (None, site["args"][0]):
                raise ValueError(f"plate {name!r}: subsample_size {site['args'][1]} makes the energy random: leave it out")
            if site["type"] != "sample" or site["is_observed"]:
                return None
            if site["fn"].support.is_discrete:
                raise ValueError(f"site {name!r}: discrete and not observed: give its data, or sum it out, as MixtureSameFamily does")
            transform = biject_to(site["fn"].support)
            return transform(jnp.full(transform.inverse_shape(site["fn"].shape(site["kwargs"]["sample_shape"])), number))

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

    def bounds(self) -> np.ndarray:
        """Lower and upper bounds [dim, 2] of the coordinates."""
        unbounded = {name: np.tile([-np.inf, np.inf], (math.prod(shape), 1)) for name, shape in self._shapes.items()}
        return np.concatenate(list({**unbounded, **{name: ends.reshape(2, -1).T for name, ends in self._intervals.items()}}.values()))

    def _split(self, row: Any) -> tuple[Any, dict[str, Any], dict[str, Any]]:
        """The model with the bounded sites of a row fixed, the values of these, and the unconstrained values of the others."""
        from numpyro import handlers

        ends = itertools.accumulate(map(math.prod, self._shapes.values()))
        values = {name: row[end - math.prod(shape) : end].reshape(shape) for (name, shape), end in zip(self._shapes.items(), ends)}
        bounded = {name: values.pop(name) for name in self._intervals}
        return handlers.substitute(self._model, data=bounded), bounded, values

    def energy(self, _: Any, x: Any) -> Any:
        """The negative log joint density [n] of rows x [n, dim], with the Jacobians of the transforms: log Z is the log evidence."""
        import jax
        from numpyro.infer.util import potential_energy

        def of_row(row: Any) -> Any:
            model, _, unconstrained = self._split(row)
            return potential_energy(model, (), {}, unconstrained)

        return jax.vmap(of_row)(x)

    def potential_energy(self, x: np.ndarray) -> np.ndarray:
        """What `energy` must be at rows x [n, dim], computed from NumPyro's `initialize_model`, which NUTS uses."""
        import jax
        from numpyro import handlers
        from numpyro.distributions import biject_to
        from numpyro.infer.util import initialize_model

        def of_rows(x: Any) -> Any:
            # Under jit the search for a valid initial point is never run, since nothing uses its result.
            info = initialize_model(jax.random.key(0), handlers.substitute(self._call, data=self._params), validate_grad=False)
            shapes = {name: value.shape for name, value in info.param_info.z.items()}
            if shapes != self._shapes:
                raise OtherSitesError(f"the latent sites are {self._shapes} in Kelvin and {shapes} by NumPyro's initialize_model")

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
            return np.asarray(jax.jit(of_rows)(np.asarray(x, "float64")))

    def rows(self, keyword: str, values: Any) -> np.ndarray:
        """Rows [m, dim] from the values of all latent sites, by name, for one point or for m points."""
        import jax

        if not isinstance(values, Mapping) or set(self._shapes) - set(values):
            raise ValueError(f"{keyword}: want a dict with a value for each of the sites {', '.join(self._shapes)}")
        shapes = jax.eval_shape(self._sites, np.zeros(len(self.names)))
        batch = {name: np.asarray(values[name], "float64").reshape(-1, *shapes[name].shape) for name in self._shapes}
        return np.asarray(jax.jit(jax.vmap(lambda point: self._row(point, jax.random.key(0))))(batch))

    def prior_rows(self, count: int, seed: int) -> np.ndarray | None:
        """Up to count draws [m, dim] of the prior; None if it has none, as an improper one."""
        import jax

        with contextlib.suppress(NotImplementedError):
            rows = np.asarray(jax.jit(jax.vmap(lambda key: self._row({}, key)))(jax.random.split(jax.random.key(seed), count)))
            lower, upper = self.bounds().T
            inside = ((rows > lower) & (rows < upper)).all(1)  # vague priors have draws that round to the edge of their support
            if inside.mean() > 0.5:
                return np.asarray(rows[inside])
        return None

    def _row(self, values: dict[str, Any], key: Any) -> Any:
        import jax.numpy as jnp
        from numpyro import handlers
        from numpyro.distributions import biject_to

        trace = handlers.trace(handlers.substitute(handlers.seed(self._model, key), data=values)).get_trace()
        parts = []
        for name in self._shapes:
            value = trace[name]["value"]
            parts.append(jnp.ravel(value if name in self._intervals else biject_to(trace[name]["fn"].support).inv(value)))
        return jnp.concatenate(parts)

    def _sites(self, row: Any) -> dict[str, Any]:
        from numpyro.infer.util import constrain_fn

        model, bounded, unconstrained = self._split(row)
        return {**bounded, **constrain_fn(model, (), {}, unconstrained, return_deterministic=True)}

    def constrained(self, samples: Samples) -> Samples:
        """Samples whose columns are the values of the latent sites, followed by the deterministic ones."""
        import jax

        sites = jax.jit(jax.vmap(self._sites))
        size = (_ROWS_PER_CALL, len(self.names))
        shapes = {name: value.shape[1:] for name, value in sites.eval_shape(np.zeros(size)).items()}
        shapes = {name: shapes[name] for name in [*self._shapes, *shapes]}
        names = [name for site, shape in shapes.items() for name in element_names(site, shape)]

        def convert(x: np.ndarray) -> np.ndarray:
            rows = x.reshape(-1, size[1]).astype("float64")
            columns = np.empty((len(rows), len(names)))
            for first in range(0, len(rows), _ROWS_PER_CALL):
                part = rows[first : first + _ROWS_PER_CALL]
                values = sites(np.resize(part, size))
                columns[first : first + len(part)] = np.hstack([np.asarray(values[n]).reshape(size[0], -1) for n in shapes])[: len(part)]
            return columns.reshape(*x.shape[:-1], len(names))

        trajectory = None if samples.trajectory is None else convert(samples.trajectory)
        found = {**samples._found(), "trajectory": trajectory, "names": names, "indicator_of": None, "site_shapes": shapes}
        return Samples(convert(samples.x), **found)
