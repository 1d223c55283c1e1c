"""The modules of the package import each other without a cycle, and only downwards."""

import ast
import graphlib
import unittest
from importlib.util import resolve_name

from tests import SOURCE

#: From the lowest up, each with the public modules that belong to it.
LAYERS = (
    ("_wire", "commands", "errors", "items", "records"),
    ("_connection",),
    ("_outbox",),
    ("_worker", "worker"),
    ("client", "batches", "jobs"),
    ("_tasks", "tasks", "testing", "__init__", "__main__"),
    ("django", "opentelemetry"),
)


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


def upwards(sources):
    """Raises KeyError for a module outside all layers."""
    heights = {name: height for height, layer in enumerate(LAYERS) for name in layer}
    height = {name: heights[name.partition(".")[0]] for name in sources}
    return [(name, other) for name in sources for other in imports(name, sources) if height[other] > height[name]]


class ImportsTest(unittest.TestCase):
    def test_there_is_no_cycle_and_no_import_of_a_higher_layer(self):
        root = SOURCE / "ftqueue"
        sources = {".".join(file.relative_to(root).with_suffix("").parts): file.read_text("utf-8") for file in root.rglob("*.py")}
        self.assertLessEqual({"client", "django._backend"}, sources.keys())
        self.assertIsNone(cycle(sources))
        self.assertEqual(upwards(sources), [])

    def test_an_import_of_a_higher_layer_is_seen(self):
        self.assertEqual(upwards({"_wire.a": "from ..client import Client", "client": ""}), [("_wire.a", "client")])

    def test_each_form_of_import_is_seen(self):
        for back in ("if TYPE_CHECKING:\n from .a import A", "def f():\n from . import a", "import ftqueue.a", "from . import A"):
            self.assertIsNotNone(cycle({"__init__": "from .a import A", "a": "from ftqueue.b import B", "b": back}), back)
        self.assertIsNotNone(cycle({"a": "from .p import B", "p.__init__": "from .b import B", "p.b": "from .. import a"}))
