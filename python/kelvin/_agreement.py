"""Decides whether Kelvin's energies and gradients agree with those of the user's function, up to rounding."""

from __future__ import annotations

import numpy as np

from . import _findings
from ._reference import Reference, Values

# Differences below these need no explanation.
_ENERGY_ATOL = 5e-3  # nats
_GRADIENT_ATOL = 1e-4  # nats per standard deviation of a coordinate
_GRADIENT_RTOL = 5e-3  # of the largest entry
# Where there is no mass, either side may be in a tail in which its formulas have lost most digits.
_FAR_ENERGY_RTOL = 0.05
_FAR_GRADIENT_RTOL = 0.5

# A larger difference is compared with the function's own rounding error, which is measured in two ways: by moving the point in its last
# digits, which also reveals kinks and walls, and by running the function in float64.
_PERTURBATIONS = 8
_PERTURBATION = 16  # machine epsilons
_ROUNDING_FACTOR = 4
_MAX_ROUNDING = 1.0  # nats; a function that is less certain does not show that the energy is finite

_SHOWN_COORDINATES = 8


@np.errstate(all="ignore")
def disagreement(reference: Reference, kelvin: Values, *, rtol: float, far: np.ndarray | bool = False, ceiling: float = np.inf) -> str:
    """Describes the point of lowest energy at which Kelvin's values differ from the reference beyond rounding; "" if there is none.

    rtol is the relative rounding error of Kelvin's energies. far [n] marks points outside of the distribution. Points at which both
    energies are above the ceiling are far too, and it does not matter whether their energy is finite.
    """
    own, returned = reference.at(kelvin.x)
    if not returned.any():
        if np.isfinite(kelvin.energy).any():
            _findings.warn("not_compared", f"Kelvin's energies were not compared with your function, which raised {reference.error!r}")
        return ""
    lowest = np.minimum(_or_inf(kelvin.energy), _or_inf(own.energy))
    far = far | (lowest > ceiling)
    finite = np.isfinite(kelvin.energy), np.isfinite(own.energy)
    widths = _widths(kelvin.x)

    energy_size = np.abs(own.energy)
    energy_slack = _ENERGY_ATOL + np.where(far, _FAR_ENERGY_RTOL, rtol) * (energy_size + _median(energy_size[~far]))
    energy_excess = np.where(finite[0] & finite[1], np.abs(kelvin.energy - own.energy) - energy_slack, 0)

    gradient_size = np.abs(own.gradient * widths).max(1)
    gradient_slack = _GRADIENT_ATOL + np.where(far, _FAR_GRADIENT_RTOL, _GRADIENT_RTOL) * (gradient_size + _median(gradient_size[~far]))
    gradient_errors = _or_inf(np.abs(kelvin.gradient - own.gradient) * widths)
    comparable = finite[0] & finite[1] & np.isfinite(gradient_size) & (~far | np.isfinite(kelvin.gradient).all(1))
    # Formulas have special cases at 0, which no chain visits, and the search only starts there.
    comparable &= kelvin.x.any(1)
    gradient_excess = np.where(comparable, gradient_errors.max(1) - gradient_slack, 0)

    only_own_finite = finite[1] & ~finite[0] & (lowest <= ceiling)
    only_kelvin_finite = finite[0] & ~finite[1] & returned & ~far
    rows = np.flatnonzero((energy_excess > 0) | (gradient_excess > 0) | only_own_finite | only_kelvin_finite)
    if len(rows) == 0:
        return ""
    rows = rows[np.argsort(lowest[rows])]
    energy_rounding, gradient_rounding = _rounding(reference, own[rows], widths)
    wrong_energy = energy_excess[rows] > _ROUNDING_FACTOR * energy_rounding
    wrong_energy |= (only_own_finite | only_kelvin_finite)[rows] & (energy_rounding < _MAX_ROUNDING)
    # At a kink any slope is as good as another, also none.
    at_kink = np.isinf(gradient_excess[rows]) & (gradient_rounding > gradient_slack[rows])
    wrong_gradient = (gradient_excess[rows] > _ROUNDING_FACTOR * gradient_rounding) & ~at_kink
    if wrong_energy.any():
        i = rows[wrong_energy][0]
        return f"{_point(reference, kelvin.x[i])} the energy is {kelvin.energy[i]:.9g} in Kelvin and {own.energy[i]:.9g} in your function"
    if wrong_gradient.any():
        i = rows[wrong_gradient][0]
        j = gradient_errors[i].argmax()
        both = f"{kelvin.gradient[i, j]:.7g} in Kelvin and {own.gradient[i, j]:.7g} in your function"
        return f"{_point(reference, kelvin.x[i])} the gradient for coordinate {j} is {both}"
    return ""


def _rounding(reference: Reference, own: Values, widths: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """How much rounding changes the function's energies [n] and gradients [n]; inf where it decides whether they are finite."""
    steps = _PERTURBATION * np.finfo(reference.dtype).eps * np.where(own.x == 0, 1, own.x)
    signs = np.random.default_rng(0).choice([-1, 1], (_PERTURBATIONS // 2, *own.x.shape))
    others = [reference.at(own.x + sign * steps)[0] for sign in [*signs, *-signs]]
    if reference.dtype != "float64":
        wide, returned = reference.at(own.x, "float64")
        others += [wide] if returned.any() else []
    energies = np.array([_or_inf(other.energy) for other in others])
    energy = np.where(energies == _or_inf(own.energy), 0, _or_inf(np.abs(energies - own.energy)))
    gradient = _or_inf(np.abs(np.array([other.gradient for other in others]) - own.gradient) * widths)
    return energy.max(0), gradient.max((0, 2))


def _or_inf(values: np.ndarray) -> np.ndarray:
    return np.where(np.isfinite(values), values, np.inf)


def _median(values: np.ndarray) -> float:
    """That of the finite values; 0 without any."""
    return float(np.median(values[np.isfinite(values)])) if np.isfinite(values).any() else 0.0


def _widths(x: np.ndarray) -> np.ndarray:
    """A robust spread [dim] of each coordinate, which makes the entries of a gradient comparable; 1 where there is none."""
    low, high = np.quantile(x, [0.16, 0.84], axis=0)
    return np.where(high > low, (high - low) / 2, 1)


def _point(reference: Reference, row: np.ndarray) -> str:
    state = row[: int(np.prod(reference.shape))]
    numbers = [str(v) for v in state[:_SHOWN_COORDINATES].astype(reference.dtype)]
    if len(state) > _SHOWN_COORDINATES:
        numbers.append(f"… of {len(state)}")
    return f"at x = [{', '.join(numbers)}]" + (f", {'t' if reference.time else 'sigma'} = {row[len(state)]:.7g}" if reference.noise else "")
