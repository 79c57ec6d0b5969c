"""Every warning of the package has a code, which says whether the result is wrong. A wrong result stops the work unless it is accepted."""

import ast
import pathlib

import kelvin
import pytest
from kelvin import _findings

PACKAGE = pathlib.Path(kelvin.__file__).parent
# These pass on the texts of the program, whose own list has their codes.
RELAYS = {"_findings.py", "_chain_process.py", "_chain_program.py", "_chains.py", "_checks.py"}


def calls_of(*names):
    """The calls of functions or methods with these names in the package and its exporter, each with its file and its callee."""
    for path in sorted(PACKAGE.glob("**/_*.py")) + sorted(PACKAGE.glob("_exporter/[a-z]*.py")):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.Call) and (callee := ast.unparse(node.func)).rpartition(".")[2] in names:
                yield path.name, callee, node


def test_every_warning_has_a_code_that_says_whether_the_result_is_wrong():
    used = set()
    for file, callee, call in calls_of("warn", "warn_explicit", "refuse"):
        place, first = f"{file}:{call.lineno}", call.args[0]
        if callee.startswith("_findings."):
            assert isinstance(first, ast.Constant) and first.value in _findings.CODES, f"{place}: give it a code of _findings.CODES"
            assert (_findings.CODES[first.value].result == "wrong") == (callee == "_findings.refuse"), f"{place}: refuse what is wrong"
            used.add(first.value)
        else:
            is_relay = file in RELAYS and callee == "_program.warn" and isinstance(first, ast.Name)
            assert is_relay or file == "_program.py", f"{place}: use _findings.warn or _findings.refuse"
    assert used == set(_findings.CODES)


def test_a_wrong_result_is_an_error_unless_its_own_code_is_accepted():
    with pytest.raises(kelvin.KelvinError, match=r'^bad; or take the wrong result with accept=\["periodic", "wrong_sign"\]$') as refusal:
        _findings.refuse("wrong_sign", "bad", {"accept": "periodic"})
    assert (refusal.value.code, refusal.value.reason) == ("invalid", "wrong_sign")
    with pytest.warns(kelvin.KelvinWarning, match="^bad$"):
        _findings.refuse("wrong_sign", "bad", {"accept": ["periodic", "wrong_sign"]})
    with pytest.raises(TypeError, match="accept: True"):
        _findings.refuse("wrong_sign", "bad", {"accept": True})


def test_the_program_gets_only_the_codes_that_the_package_does_not_accept_itself():
    assert _findings.for_program({"seed": 1, "accept": "wrong_energy"}) == {"seed": 1}
    assert _findings.for_program({"accept": ["wrong_energy", "periodic", "misspelt"]}) == {"accept": ["periodic", "misspelt"]}
