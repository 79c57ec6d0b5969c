"""What `Chains.step` checks now and then: whether the chains have the user's energy, whether its sign is right, and whether they escape."""

from __future__ import annotations

import collections
import dataclasses
from collections.abc import Callable

import numpy as np

from ._chain_variables import Variable

INTERVAL = 50  # steps between two checks
_SHORT_INTERVAL = 10  # in the first steps, and while the sign is in doubt
_FIRST_STEPS = 100
_ROWS = 64  # of the data and of earlier negatives, whose energies show the sign

# Kelvin's energies may differ from the network's by so many nats and by this share of their spread, since it may compute in half precision.
_ATOL, _RTOL = 0.05, 0.05
_NOISE_FACTOR = 3  # in training mode, also by so many times the difference between two calls

_MIN_SEPARATION = 1.5  # of the rows from the negatives under a wrong sign, in standard deviations of the rows' energies
_MIN_CHECKS = 3  # in which the rows were so far above the negatives, and in which the updates had raised them
# The updates must have made this share of the gap. Chains that run away make most of it, so less is enough if every update has raised it.
_MIN_SHARE, _MIN_SHARE_OF_STEADY_RISE, _STEADY_CHECKS = 0.5, 0.1, 5

_MAX_SHARE_BEYOND = 0.1  # of the negatives, beyond the wall or escaped
_NEGLIGIBLE_SHARE = 0.01  # of them beyond the wall, which then changes log Z by a few hundredths of a nat
_NEW_ROWS_BEYOND = 5  # The mass beyond the farthest of n rows exceeds 5/n with a probability of exp(-5).
_SIGNIFICANT_ERRORS = 3
_WALL_STEPS = 200  # for which a new network may lean on the wall without progress
_MIN_PROGRESS = 0.8  # the factor by which the share beyond the wall must fall in that time
_ESCAPE_RADII = 5  # in units of the largest distance of a row from their mean
_RADIUS_ROWS = 4096


@dataclasses.dataclass(frozen=True)
class Batch:
    """States as the network takes them, with their contexts [n, numbers] if the chains have some."""

    states: np.ndarray
    contexts: np.ndarray | None

    def __len__(self) -> int:
        return len(self.states)

    def thinned(self, n: int) -> Batch:
        """A copy of at most n evenly spaced states."""
        chosen = np.linspace(0, len(self) - 1, min(n, len(self))).astype(int)
        return Batch(self.states[chosen], None if self.contexts is None else self.contexts[chosen])


def joined(batches: list[Batch]) -> Batch:
    contexts = [batch.contexts for batch in batches if batch.contexts is not None]
    return Batch(np.concatenate([batch.states for batch in batches]), np.concatenate(contexts) if contexts else None)


def difference(found: np.ndarray, own: np.ndarray, rounding: float, noise: float = 0) -> float:
    """The largest difference between the chains' energies [n] and those of the user's function; 0 if its relative rounding error or its
    noise in nats explains that."""
    finite = np.isfinite(found) & np.isfinite(own)
    if not finite.any():
        return 0
    largest = float(np.abs(found - own)[finite].max())
    tolerance = _ATOL + _RTOL * own[finite].std() + rounding * np.abs(own[finite]).max() + _NOISE_FACTOR * noise
    return largest if largest > tolerance else 0


class Schedule:
    """Says which steps begin with a check. A change of a variable that the energy reads brings it forward, once in an interval."""

    def __init__(self) -> None:
        self.step = 0  # the number of steps so far
        self._next = 1
        self._next_early = 0  # the first step at which a variable counts again
        self._values: list[tuple[Callable[[str], object], str, object]] = []

    def watch(self, variables: list[Variable]) -> None:
        self._values = [(variable.holder.get, variable.name, variable.value) for variable in variables]

    def is_due(self) -> bool:
        if self.step >= self._next:
            return True
        if self.step < self._next_early or all(get(name) is value for get, name, value in self._values):
            return False
        self._next_early = self.step + INTERVAL
        return True

    def checked(self, in_doubt: bool) -> None:
        """Plans the next check."""
        self._next = self.step + (_SHORT_INTERVAL if in_doubt or self.step < _FIRST_STEPS else INTERVAL)
        self._values = [(get, name, get(name)) for get, name, _ in self._values]


class Sign:
    """Contrastive divergence lowers the energy of the rows against that of the negatives. If the chains have minus the energy, the updates
    raise it instead. Chains that find a hole in the energy leave the rows above them too, but then the updates close the gap."""

    def __init__(self, rows: Batch, may_be_posterior: bool):
        """A loop lowers the energy at the samples of a posterior on purpose. That is a squared error, so it stays positive."""
        self._rows, self._may_be_posterior = rows.thinned(_ROWS), may_be_posterior
        self.forget()

    def forget(self) -> None:
        """Resets the state, for another energy or other chains."""
        self._earlier: Batch | None = None  # negatives of the last check
        self._gap = 0.0  # between the rows and these, at that check
        self._rises: list[float] = []  # of the gap by the updates between two checks, since it was last negative
        self._separated = 0  # checks in a row

    @property
    def in_doubt(self) -> bool:
        return self._separated > 0 and bool(self._rises) and self._rises[-1] > 0

    def batches(self) -> list[Batch]:
        """The states whose energies `observe` needs besides those of the negatives."""
        return [self._rows] if self._earlier is None else [self._rows, self._earlier]

    def observe(self, negatives: Batch, energies: np.ndarray, others: np.ndarray) -> str:
        """Takes the energies of the negatives and of the joined `batches`, and returns the warning of a wrong sign, or ""."""
        of_rows, of_earlier = np.split(others, [len(self._rows)])
        of_negatives = Batch(energies, None).thinned(_ROWS).states.mean()
        gap = float(of_rows.mean() - of_negatives)
        if not gap > 0:
            self._rises = []
        elif len(of_earlier):
            self._rises.append(float(of_rows.mean() - of_earlier.mean()) - self._gap)
        separated = gap > _MIN_SEPARATION * of_rows.std() and not (self._may_be_posterior and of_negatives > 0)
        self._separated = self._separated + 1 if separated else 0
        self._earlier, self._gap = negatives.thinned(_ROWS), gap
        raised = min(self._separated, sum(rise > 0 for rise in self._rises))
        is_steady = raised >= _STEADY_CHECKS and min(self._rises) > 0
        if raised < _MIN_CHECKS or sum(self._rises) < gap * (_MIN_SHARE_OF_STEADY_RISE if is_steady else _MIN_SHARE):
            return ""
        return (
            f"the energy seems to have the wrong sign: your updates keep raising it at the rows, which lie {gap:.3g} nats above the "
            "negatives; the chains sample exp(-energy), so if your network f gives a log density, pass lambda x: -f(x)"
        )


class Wall:
    """Watches whether the wall of a flat base holds more of the model's states than it would hold of new rows."""

    def __init__(self, rows: Batch):
        self._limit = min(max(_NEW_ROWS_BEYOND / len(rows), _NEGLIGIBLE_SHARE), _MAX_SHARE_BEYOND)
        self._has_contexts = rows.contexts is not None
        self.forget()

    def forget(self) -> None:
        """Resets the state, for other chains."""
        self._beyond: collections.deque[np.ndarray] = collections.deque(maxlen=INTERVAL)  # for each of the last steps, [chains]
        self._leaning: tuple[int, float] | None = None  # the step of the last progress, and the share beyond the wall there

    def add(self, states: np.ndarray, wall: np.ndarray | None) -> None:
        """Takes the negatives of all chains. wall has its means, standard deviations and radius, or is None without a flat base."""
        if wall is not None:
            mean, std = wall[:-1].reshape(2, -1)
            self._beyond.append(np.linalg.norm((states.reshape(len(states), -1) - mean) / std, axis=1) > wall[-1])

    def describe(self, beyond: np.ndarray, draws: int) -> str:
        """The warning, or "", if of so many draws of each chain, beyond [chains] lie beyond the wall."""
        allowed = self._limit * draws * len(beyond)
        if beyond.sum() > allowed + _SIGNIFICANT_ERRORS * allowed**0.5:
            which = f"{beyond.mean() / draws:.0%} of the negatives"
        elif self._has_contexts and draws >= INTERVAL and beyond.max() > draws / 2:  # Each context has a distribution of its own.
            which = f"{beyond.max() / draws:.0%} of the negatives of chain {beyond.argmax()}"
        else:
            return ""
        return (
            f"{which} have escaped beyond all rows, where only the wall of the flat base holds them, so exp(-energy) has more mass there "
            "than they and log Z show, or no finite integral: remove a penalty on squared energies from your loss, which keeps the energy "
            "flat and which a ladder does not need; else give rows that cover that mass, add a confining term, or train longer"
        )

    def describe_last_steps(self) -> str:
        """`describe` for the negatives of the last steps."""
        return self.describe(np.sum(self._beyond, 0), len(self._beyond)) if self._beyond else ""

    def observe(self, step: int) -> str:
        """Returns that warning if it lasts without progress, or ""."""
        warning = self.describe_last_steps()
        if not warning:
            self._leaning = None
            return ""
        share = float(np.mean(self._beyond))
        if self._leaning is None or share < _MIN_PROGRESS * self._leaning[1]:
            self._leaning = step, share
        return warning if step - self._leaning[0] >= _WALL_STEPS else ""


class Escape:
    """Watches for real states that leave the rows behind."""

    def __init__(self, rows: Batch):
        some = rows.thinned(_RADIUS_ROWS).states
        self._mean = some.reshape(len(some), -1).mean(0, "float64")
        self._radius = float(self._distances(some).max())
        self._escaped = False  # at the last check

    def _distances(self, states: np.ndarray) -> np.ndarray:
        return np.asarray(np.linalg.norm(states.reshape(len(states), -1) - self._mean, axis=1))

    def observe(self, states: np.ndarray, wall: np.ndarray | None) -> str:
        """Takes the negatives of a check, and returns the warning of a lasting escape, or "". See `Wall.add`."""
        distances = self._distances(states)
        before, self._escaped = self._escaped, bool((distances > _ESCAPE_RADII * self._radius).mean() > _MAX_SHARE_BEYOND)
        if not (before and self._escaped and self._radius > 0):
            return ""
        bounds = "" if wall is not None else ', or confine the chains by base="flat" on a ladder or by sampler={"clamp": [low, high]}'
        return (
            f"the chains have escaped to {distances.max() / self._radius:.3g} times the radius of the rows, so the energy may have no "
            f"finite integral: check its sign, lower the learning rate{bounds}"
        )
