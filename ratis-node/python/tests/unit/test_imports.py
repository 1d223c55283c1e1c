"""The modules of the package import each other without a cycle."""

import ast
import graphlib
import unittest

from tests import SOURCE


def imports(source, modules):
    """Returns the modules that a source imports anywhere, also in functions and for type checkers."""
    found = set()
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            found |= {each.name.partition(".")[2] or "__init__" for each in node.names if each.name.split(".")[0] == "ftqueue"}
        elif isinstance(node, ast.ImportFrom) and (node.level or node.module.split(".")[0] == "ftqueue"):
            module = node.module if node.level else node.module.partition(".")[2]
            found |= {module} if module else {each.name if each.name in modules else "__init__" for each in node.names}
    return found


def cycle(sources):
    try:
        graphlib.TopologicalSorter({name: imports(source, sources) for name, source in sources.items()}).prepare()
    except graphlib.CycleError as error:
        return error.args[1]
    return None


class ImportsTest(unittest.TestCase):
    def test_there_is_no_cycle(self):
        sources = {file.stem: file.read_text(encoding="utf-8") for file in (SOURCE / "ftqueue").glob("*.py")}
        self.assertIn("client", sources)
        self.assertIsNone(cycle(sources))

    def test_each_form_of_import_is_seen(self):
        for back in ("if TYPE_CHECKING:\n from .a import A", "def f():\n from . import a", "import ftqueue.a", "from . import A"):
            self.assertIsNotNone(cycle({"__init__": "from .a import A", "a": "from ftqueue.b import B", "b": back}), back)
