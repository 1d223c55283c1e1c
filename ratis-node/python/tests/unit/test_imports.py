"""The modules of the package import each other without a cycle."""

import ast
import graphlib
import unittest
from importlib.util import resolve_name

from tests import SOURCE


def imports(name, sources):
    """Returns the modules that a module imports anywhere, also in functions and for type checkers."""
    found = set()
    for node in ast.walk(ast.parse(sources[name])):
        if isinstance(node, ast.Import):
            found |= {each.name for each in node.names}
        elif isinstance(node, ast.ImportFrom):
            base = resolve_name("." * node.level + (node.module or ""), f"ftqueue.{name}".rpartition(".")[0])
            inner = {f"{base}.{each.name}" for each in node.names}
            found |= {each if each.removeprefix("ftqueue.") in sources else base for each in inner}
    names = {each for module in found for each in (module, f"{module}.__init__") if each.startswith("ftqueue.")}
    return {each.removeprefix("ftqueue.") for each in names} & sources.keys()


def cycle(sources):
    try:
        graphlib.TopologicalSorter({name: imports(name, sources) for name in sources}).prepare()
    except graphlib.CycleError as error:
        return error.args[1]
    return None


class ImportsTest(unittest.TestCase):
    def test_there_is_no_cycle(self):
        root = SOURCE / "ftqueue"
        sources = {".".join(file.relative_to(root).with_suffix("").parts): file.read_text("utf-8") for file in root.rglob("*.py")}
        self.assertLessEqual({"client", "django._backend"}, sources.keys())
        self.assertIsNone(cycle(sources))

    def test_each_form_of_import_is_seen(self):
        for back in ("if TYPE_CHECKING:\n from .a import A", "def f():\n from . import a", "import ftqueue.a", "from . import A"):
            self.assertIsNotNone(cycle({"__init__": "from .a import A", "a": "from ftqueue.b import B", "b": back}), back)
        self.assertIsNotNone(cycle({"a": "from .p import B", "p.__init__": "from .b import B", "p.b": "from .. import a"}))
