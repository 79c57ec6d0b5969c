"""A density with scikit-learn's conventions."""

from __future__ import annotations

from typing import Any

import numpy as np
from sklearn.base import BaseEstimator, DensityMixin
from sklearn.utils import check_random_state
from sklearn.utils.validation import check_is_fitted, validate_data

from . import _data, _frames, _program
from ._work import train


class EnergyDensity(DensityMixin, BaseEstimator):
    """An energy-based model of a table's rows, with the interface of scikit-learn's GaussianMixture.

    steps: training steps. sections: the sections of an experiment, as for `kelvin.train`, such as {"tempering": {"rungs": 6}}.
    out: the run's folder; by default a new one in runs/. After `fit`, run_ is the Run.
    """

    _typed = False  # whether it was fitted to a frame with more than numbers

    def __init__(self, steps: int = 3000, *, sections: dict[str, Any] | None = None, out: str | None = None, random_state: Any = None):
        self.steps = steps
        self.sections = sections
        self.out = out
        self.random_state = random_state

    def fit(self, X: Any, y: Any = None) -> EnergyDensity:
        """Trains on rows X [n, columns], which may have missing values, and in a data frame categories, words and times; y is ignored."""
        self._typed = _data.is_frame(X) and any(c.kind not in ("number", "boolean") for c in _frames.describe(X).values())
        settings: dict[str, Any] = {"seed": self._seed(), **(self.sections or {})}
        if self._typed:
            settings["read"] = {"categories": ["*"], **settings.get("read", {})}
        self.run_ = train(self._validated(X, ensure_min_samples=2), steps=self.steps, out=self.out, progress=False, **settings)
        return self

    def _validated(self, X: Any, reset: bool = True, **checks: Any) -> Any:
        if self._typed:
            return validate_data(self, X, reset=reset, skip_check_array=True)
        return validate_data(self, X, reset=reset, dtype="float64", ensure_all_finite="allow-nan", **checks)

    def __sklearn_tags__(self) -> Any:
        tags = super().__sklearn_tags__()
        tags.input_tags.allow_nan = True
        return tags

    def _seed(self) -> int:
        return int(check_random_state(self.random_state).randint(1, 2**31 - 1))

    def score_samples(self, X: Any) -> np.ndarray:
        """log p(x) [n] in nats. If log Z is not reliable, there is a warning: then only differences between rows can be trusted."""
        check_is_fitted(self)
        X = self._validated(X, reset=False)
        found = self.run_.evaluation
        if found.get("log_z") is None or found.get("nll_doubt"):
            _program.warn(f"the level of score_samples is not reliable: {found.get('nll_doubt') or 'log Z was not measured'}")
        return np.asarray(-self.run_.energy(X) - (found.get("log_z") or 0.0), "float64")

    def score(self, X: Any, y: Any = None) -> float:
        """The mean of score_samples, which GridSearchCV maximises."""
        return float(np.mean(self.score_samples(X)))

    def sample(self, n_samples: int = 1) -> Any:
        """Draws rows [n_samples, columns] from the model; the same at each call if random_state is a number, as in scikit-learn.

        They are a data frame if that of `fit` had more than numbers.
        """
        check_is_fitted(self)
        samples = self.run_.sample(n_samples, seed=self._seed())
        return samples.to_frame(missing=False) if self._typed else np.asarray(samples)
