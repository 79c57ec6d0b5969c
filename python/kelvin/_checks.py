"""Warns of results that must not be used as they are."""

from __future__ import annotations

from collections.abc import Container
from typing import Any

from . import _findings, _program


def fails(found: dict[str, Any], prefix: str = "") -> bool:
    """Reports whether an answer has a verdict, and its status is not "mixes". Flows have none."""
    if status := found.get(f"{prefix}status"):
        return bool(status != "mixes")
    verdict = found.get(f"{prefix}verdict")  # earlier versions have stored only the words
    return bool(verdict and not verdict.startswith("mixes"))


def of_mixed(found: dict[str, Any], subject: str) -> None:
    """Warns of the findings about chains that have mixed. They may have missed a mode all the same, as after an unfinished search."""
    verdict, others = found.get("verdict") or "", found.get("warnings") or []
    if "advice" in found:
        doubted = any(advice.get("level") == "warn" for advice in found["advice"] or [])
    else:  # earlier versions have stored only the words
        doubted = verdict.startswith("mixes, with")
    if others or doubted:
        _findings.warn("not_mixed", "; also: ".join([f"{subject} may not be reliable: {verdict}", *others]))


def sampling(found: dict[str, Any]) -> None:
    """Warns unless the chains of `coordinator sample` have mixed without a warning."""
    if fails(found):
        _findings.warn("not_mixed", "; ".join([f"the samples are not reliable: {found['verdict']}", *found.get("warnings", [])]))
    else:
        of_mixed(found, "the samples")


def ladder(found: dict[str, Any]) -> None:
    """Warns unless the ladder of `coordinator tempering diagnose` has mixed without a warning."""
    if fails(found):
        _findings.warn("not_mixed", f"the ladder is not reliable: {found['verdict']}")
    else:
        of_mixed(found, "the ladder")


def unseen(summary: dict[str, Any]) -> None:
    """Warns of categories that no training row has, in the rows of `coordinator energies` or `fill`."""
    for note in summary.get("unseen", []):
        _program.warn(note)


def training(evaluation: dict[str, Any], warned: Container[str]) -> None:
    """Warns of what an evaluation has found. warned has the codes of the warnings during the training, which are not repeated."""
    for warning in evaluation.get("diagnosis", {}).get("warnings", []):
        if text := warning.get("reminder" if warning["code"] in warned else "text"):
            _program.warn(text)
    if "not_mixed" in evaluation.get("cause", {}).get("folded", []):
        return
    # Where each discrete sample has its own chain, no length gives them an R̂: the ladder judges the mixing.
    single = evaluation.get("verdict") and evaluation.get("pairs_half") and evaluation.get("samples_status") == "too_short"
    prefixes = [""] if single else ["", "samples_"]
    for prefix in prefixes:
        if fails(evaluation, prefix):
            _findings.warn("not_mixed", f"the evaluation is not reliable: {evaluation[f'{prefix}verdict']}")
            return  # The report has both verdicts.
