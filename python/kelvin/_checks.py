"""Warns of results that must not be used as they are."""

from __future__ import annotations

import itertools
import re
from collections.abc import Container
from typing import Any

from ._program import warn

_MORE_SCANS_MAY_HELP = ("not_yet_mixed", "too_short", "does_not_mix")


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
        warn("; also: ".join([f"{subject} may not be reliable: {verdict}", *others]))


def sampling(found: dict[str, Any], longer: str = "") -> None:
    """Warns unless the chains of `coordinator sample` have mixed without a warning.

    longer says how to measure longer, if the program does not.
    """
    if fails(found):
        warn(
            _with_longer(
                "; ".join([f"the samples are not reliable: {found['verdict']}", *found.get("warnings", [])]), found.get("status"), longer
            )
        )
    else:
        of_mixed(found, "the samples")


def ladder(found: dict[str, Any], folder: str) -> None:
    """Warns unless the ladder of `coordinator tempering diagnose` has mixed without a warning."""
    if fails(found):
        longer = f"run `kelvin tempering diagnose --run {folder} --scans N`"
        warn(_with_longer(f"the ladder is not reliable: {found['verdict']}", found.get("status"), longer))
    else:
        of_mixed(found, "the ladder")


def unseen(summary: dict[str, Any]) -> None:
    """Warns of categories that no training row has, in the rows of `coordinator energies` or `fill`."""
    for note in summary.get("unseen", []):
        warn(note)


def training(evaluation: dict[str, Any], warned: Container[str]) -> None:
    """Warns of what an evaluation has found. warned has the codes of the warnings during the training, which are not repeated."""
    # The advice of earlier versions has no codes, and begins with a sentence for each trouble.
    codes = evaluation.get("advice_codes") or [trouble["key"] for trouble in evaluation.get("troubles", [])]
    cause = evaluation.get("cause") or {}
    folded = [cause["code"], *cause["folded"]] if cause else []
    if cause:
        warn(_drop_remedy(cause["text"], evaluation["advice"][0]) if cause["code"] in warned else cause["text"])
    for text, code in itertools.zip_longest(evaluation.get("advice", []), codes, fillvalue=""):
        if text and code not in warned and code not in folded:
            warn(text)
    findings = evaluation["findings"] if "findings" in evaluation else _findings_of_earlier_version(evaluation)
    if evaluation.get("kept_step") == 0 and "strong_base" not in findings:
        warn(_discarded(evaluation.get("base")))
    if "baseline_leads" in findings and not cause and "behind_baseline" not in codes:  # the advice names only a certain difference
        best = min((e for e in evaluation["simple_estimates"] if (e["better"] or 0) > 0), key=lambda e: e["nll"])
        warn(
            f"the model is no better than a {best['name']} ({best['setting']}), which explains the test rows better by "
            f"{best['better']:.3f} ± {best['std_err']:.3f} nats{', with log Z in doubt' if evaluation.get('nll_doubt') else ''}: "
            "use that, or more train.steps, a larger network or more rows"
        )
    if "not_mixed" in folded:
        return
    # Where each discrete sample has its own chain, no length gives them an R̂: the ladder judges the mixing.
    single = evaluation.get("verdict") and evaluation.get("pairs_half") and evaluation.get("samples_status") == "too_short"
    prefixes = [""] if single else ["", "samples_"]
    for prefix in prefixes:
        if fails(evaluation, prefix):
            text = f"the evaluation is not reliable: {evaluation[f'{prefix}verdict']}"
            warn(_with_longer(text, evaluation.get(f"{prefix}status"), "raise evaluate.samples and evaluate.measure"))
            return  # The report has both verdicts.


def _drop_remedy(text: str, advice: str) -> str:
    """Shortens the advice with which the text of a cause begins to its first clause, which names the problem."""
    problem = re.split("[:;] ", advice, maxsplit=1)[0]
    return text.replace(advice, problem.removesuffix(".") + ".")


def _findings_of_earlier_version(evaluation: dict[str, Any]) -> list[str]:
    """The codes for an evaluation up to commit 843e5c29, from the words and the threshold of that version."""
    base = evaluation.get("base") or ""
    found = {
        "strong_base": "boosted trees" in base or "contexts" in evaluation and "mixture" in base,
        "baseline_leads": any((e["better"] or 0) > 0.01 for e in evaluation.get("simple_estimates", [])),
    }
    return [code for code, holds in found.items() if holds]


def _with_longer(text: str, status: str | None, how: str) -> str:
    """Adds how to measure longer to a verdict, if that may help."""
    return f"{text}; to measure longer, {how}" if how and status in _MORE_SCANS_MAY_HELP else text


def _discarded(base: str | None) -> str:
    why = "the network was discarded, since no step of the training made held-out rows more likely"
    if base:
        return f"{why}: the model is {base}; use more rows, or model.base: gaussian, with which the network learns the density itself"
    return (
        f"{why}: the model has its first weights; use a smaller optimizer.lr, more rows, or train.patience: 0, which keeps the last weights"
    )
