"""The modules of the package import each other without a cycle, also inside functions and for annotations."""

import ast
import graphlib
import pathlib

import kelvin


def imported_by(path):
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.ImportFrom) and node.level:
            yield from [node.module] if node.module else (alias.name for alias in node.names)


def test_the_package_has_no_import_cycle():
    imports = {path.stem: set(imported_by(path)) for path in pathlib.Path(kelvin.__path__[0]).glob("*.py")}
    order = list(graphlib.TopologicalSorter(imports).static_order())  # raises CycleError with the modules of a cycle
    assert order.index("_conditional") < order.index("_run") and order.index("_torch_energy") < order.index("_whole_energy")
