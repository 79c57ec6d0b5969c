"""Lists what the package itself can find, and what each finding means for the result. The program has such a list for its own findings."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal, NamedTuple

from . import _program

# The results are those of the program's list, in internal/support/advice/codes.go:
#   right      The result is right, and the finding says how to read it.
#   poorer     The result may be poorer than it could be, and Kelvin cannot know that it is wrong.
#   corrected  Kelvin has corrected the call, or withholds what would be wrong.
#   judged     A check of the chains or of the model, which goes into the verdict.
#   wrong      The result would be wrong, so the work stops with an error, unless `accept` has the code.
Result = Literal["right", "poorer", "corrected", "judged", "wrong"]


class Kind(NamedTuple):
    """Describes the findings with one code."""

    result: Result
    meaning: str


CODES = {
    "wrong_energy": Kind("wrong", "energies or gradients of Kelvin that are not those of your function"),
    "overwritten_parameter": Kind("wrong", "a call that overwrites a parameter behind the optimizer"),
    "no_gradient": Kind("wrong", "a network or a term that trains no parameter"),
    "wrong_sign": Kind("wrong", "a loop whose updates raise the energy of the rows"),
    "fixed_temperature": Kind("wrong", "a schedule of temperatures that the chains do not follow"),
    "not_compared": Kind("poorer", "a function that could not be compared with Kelvin's"),
    "late_export": Kind("poorer", "an energy that the chains follow some steps late"),
    "chains_astray": Kind("poorer", "chains that have left the rows, or that the wall holds"),
    "coarse_times": Kind("poorer", "times in the longer steps of an earlier model"),
    "not_mixed": Kind("judged", "samples or answers of chains that may not have mixed"),
    "log_z": Kind("judged", "an unreliable log Z"),
    "poor_fit": Kind("judged", "a model that fits its data poorly"),
    "mixture_unbeaten": Kind("judged", "a comparison in which no setting beats the mixture"),
    "recorded_difference": Kind("judged", "a run whose verdict says that it differs from your function"),
    "unchecked_evaluation": Kind("judged", "an evaluation whose weights the program could not confirm"),
    "no_score": Kind("corrected", "mutants that get NaN"),
    "no_evaluation": Kind("corrected", "a job without metrics"),
    "lost_journal": Kind("corrected", "calls of a function that are made again"),
    "lost_energies": Kind("corrected", "a pickle of samples without the energies that their model can no longer compute"),
    "other_job": Kind("corrected", "a job that gets another name"),
    "other_folder": Kind("corrected", "a later result that gets another folder"),
    "empty_columns": Kind("corrected", "columns without values, which are left out"),
    "eval_mode": Kind("right", "dropout and batch norm, which are trained and loaded in eval mode"),
    "changing_buffer": Kind("right", "a buffer that calls change, and on which no value depends"),
    "unused_labels": Kind("right", "labels or targets that the model does not learn"),
    "no_fitted_log_z": Kind("right", "a conditional energy that is not normalised"),
    "broken_rules": Kind("right", "rows that break the rules of a table, and are unlikely for that reason"),
    "other_settings": Kind("right", "a resumed job with the settings that its experiment has, on the same data and network"),
    "column_order": Kind("right", "columns in another order than in the job"),
    "cancelled_job": Kind("right", "a job that cannot continue"),
    "idle_replicas": Kind("right", "replicas without a shard"),
    "other_device": Kind("right", "chains on another device than the network"),
}


def warn(code: str, text: str) -> None:
    """Issues the warning of a finding whose result is not wrong."""
    assert CODES[code].result != "wrong", code
    _program.warn(text)


def refuse(code: str, text: str, sections: Mapping[str, Any] | None) -> None:
    """Raises KelvinError for a finding that means a wrong result, with the code as its reason. It only warns if the key accept of the
    call's sections has the code. sections is None for a call that takes no such key."""
    assert CODES[code].result == "wrong", code
    accepted = _list_accepted(sections or {})
    if code in accepted:
        _program.warn(text)
        return
    if sections is not None:
        codes = ", ".join(f'"{name}"' for name in [*accepted, code])
        text += f"; or take the wrong result with accept={f'[{codes}]' if accepted else codes}"
    raise _program.KelvinError(text, "invalid", 2, [{"text": text, "reason": code}])


def for_program(sections: Mapping[str, Any]) -> dict[str, Any]:
    """The sections without the codes in accept that only this package knows."""
    others = [code for code in _list_accepted(sections) if code not in CODES or CODES[code].result != "wrong"]
    return {name: keys for name, keys in sections.items() if name != "accept"} | ({"accept": others} if others else {})


def _list_accepted(sections: Mapping[str, Any]) -> list[str]:
    codes = sections.get("accept") or []
    if not isinstance(codes, (str, list, tuple)) or not all(isinstance(code, str) for code in codes):
        raise TypeError(f"accept: {codes!r}, want the code that an error has named, or a list of such codes")
    return [codes] if isinstance(codes, str) else list(codes)
