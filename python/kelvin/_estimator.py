"""A density with scikit-learn's conventions."""

from __future__ import annotations

from typing import Any

import numpy as np
from sklearn.base import BaseEstimator, DensityMixin
from sklearn.utils import check_random_state
from sklearn.utils.validation import check_is_fitted, validate_data

from . import _program
from ._work import train


class EnergyDensity(DensityMixin, BaseEstimator):
    """An energy-based model of a table's rows, with the interface of scikit-learn's GaussianMixture.

    steps: training steps. sections: the sections of an experiment, as for `kelvin.train`, such as {"tempering": {"rungs": 6}}.
    out: the run's folder; by default a new one in runs/. After `fit`, run_ is the Run.
    """

    def __init__(self, steps: int = 3000, *, sections: dict[str, Any] | None = None, out: str | None = None, random_state: Any = None):
        self.steps = steps
        self.sections = sections
        self.out = out
        self.random_state = random_state

    def fit(self, X: Any, y: Any = None) -> EnergyDensity:
        """Trains on rows X [n, columns]; y is ignored."""
        X = validate_data(self, X, dtype="float64", ensure_min_samples=2)
        self.run_ = train(X, steps=self.steps, out=self.out, progress=False, **{"seed": self._seed(), **(self.sections or {})})
        return self

    def _seed(self) -> int:
        return int(check_random_state(self.random_state).randint(1, 2**31 - 1))

    def score_samples(self, X: Any) -> np.ndarray:
        """log p(x) [n] in nats. If log Z is not reliable, there is a warning: then only differences between rows can be trusted."""
        check_is_fitted(self)
        X = validate_data(self, X, dtype="float64", reset=False)
        found = self.run_.evaluation
        if found.get("log_z") is None or found.get("nll_doubt"):
            _program.warn(f"the level of score_samples is not reliable: {found.get('nll_doubt') or 'log Z was not measured'}")
        return np.asarray(-self.run_.energy(X) - (found.get("log_z") or 0.0), "float64")

    def score(self, X: Any, y: Any = None) -> float:
        """The mean of score_samples, which GridSearchCV maximises."""
        return float(np.mean(self.score_samples(X)))

    def sample(self, n_samples: int = 1) -> np.ndarray:
        """Draws rows [n_samples, columns] from the model; the same at each call if random_state is a number, as in scikit-learn."""
        check_is_fitted(self)
        return np.asarray(self.run_.sample(n_samples, seed=self._seed()))
