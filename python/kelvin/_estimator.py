"""A density with scikit-learn's conventions."""

from __future__ import annotations

import contextlib
import itertools
import os
from collections.abc import Iterator
from typing import Any

import numpy as np
from sklearn.base import BaseEstimator, DensityMixin
from sklearn.utils import check_random_state
from sklearn.utils.validation import check_is_fitted

from . import _data, _findings, _frames
from ._work import train

try:
    from sklearn.utils.validation import validate_data
except ImportError as error:
    raise ImportError("EnergyDensity needs scikit-learn 1.6 or later: pip install -U scikit-learn") from error


class EnergyDensity(DensityMixin, BaseEstimator):
    """An energy-based model of a table's rows, with the interface of scikit-learn's GaussianMixture.

    steps: training steps. sections: the sections of an experiment, as for `kelvin.train`, such as {"tempering": {"rungs": 6}}.
    out: the run's folder; by default a new one in runs/. If it has a run already, as in cross-validation, a fit uses the first free one of
    out-2, out-3 and so on. After `fit`, run_ is the Run. A pickle has the model, and its rows only after `run_.pickle_rows = True`.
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
        X = self._validated(X, ensure_min_samples=2)
        with _free_folder(self.out) as folder:
            self.run_ = train(X, steps=self.steps, out=folder, progress=False, **settings)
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
        """log p(x) [n] in nats and in the units of the data, as `Run.log_prob`.

        If log Z is not reliable, there is a warning: then only differences between rows can be trusted.
        """
        check_is_fitted(self)
        log_prob, doubt = self.run_._log_prob(self._validated(X, reset=False), despite_doubt=True)
        if doubt:
            _findings.warn("log_z", f"the level of score_samples is not reliable: {doubt}")
        return np.asarray(log_prob, "float64")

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


@contextlib.contextmanager
def _free_folder(out: str | None) -> Iterator[str]:
    """Reserves a folder without a run by a file beside it, since scikit-learn fits clones of an estimator at the same time."""
    if out is None:
        folders: Iterator[str] = (os.path.join("runs", f"model-{n}") for n in itertools.count(1))
    else:
        out = os.path.abspath(out) if os.path.basename(os.path.normpath(out)) in (os.curdir, os.pardir) else os.path.normpath(out)
        folders = itertools.chain([out], (f"{out}-{n}" for n in itertools.count(2)))
    for folder in folders:
        os.makedirs(os.path.dirname(folder) or os.curdir, exist_ok=True)
        claim = f"{folder}.fitting"
        try:
            open(claim, "x").close()
        except FileExistsError:
            continue
        except PermissionError:  # the folder itself may be writable, as a mounted volume is
            if folder != out:
                raise
        try:
            if not os.path.exists(os.path.join(folder, "experiment.yaml") if folder == out else folder):
                yield folder
                return
        finally:
            with contextlib.suppress(FileNotFoundError):
                os.remove(claim)
