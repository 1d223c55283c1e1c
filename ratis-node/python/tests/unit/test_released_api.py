"""A program that follows the manual of the previous release runs with this client."""

import importlib.util
import tempfile
import unittest
from pathlib import Path

import ftqueue
from tests import api, released

SAMPLE = """
import enum, typing
class Reason(enum.Enum):
    EMPTY = 2
class Lease(typing.NamedTuple):
    number: int
class Refusal(ValueError):
    def __init__(self):
        self.hint = ""
class _Base:
    def close(self): ...
class Client(_Base):
    def __enter__(self): ...
def pop(queue, count=1, *, wait=0): ...
"""


def describe(source):
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory, "m.py")
        file.write_text(source)
        spec = importlib.util.spec_from_file_location("m", file)
        module = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(module)
        return api.describe(module)


class ReleasedApiTest(unittest.TestCase):
    def test_shown_names_are_kept(self) -> None:
        self.assertEqual(released.unlisted_breaks("python-api.txt", api.describe(ftqueue)), [])

    def test_only_shown_names_are_recorded(self) -> None:
        names = describe(SAMPLE + "def top(queue): ...")
        self.assertEqual(names.keys() - api.shown(names, {"pop"}).keys(), {"m.Client.close", "m.top", "m.top(queue)"})
        self.assertEqual(api.shown(names, {"pop", "close", "top"}), names)

    def test_a_break_passes_only_with_its_step(self) -> None:
        broken = ["m.pop(wait)", "m.top", "m.top(queue)"]
        for change_log, expected in (
            ("## 2.0.0\n### Breaks\n- `wait=` and `m.top()` are gone.", []),
            ("## 2.0.0\n### Breaks\n- `top` is gone, and `pop` has no wait. See `it`.", ["m.pop(wait)"]),
            ("## 2.0.0\n### Breaks\n- `...`\n### Changes\n- `wait`, `top`", broken),
            ("## 2.0.0\n## 1.0.0\n### Breaks\n- `wait`, `top`", broken),
        ):
            with self.subTest(change_log):
                self.assertEqual(released.unlisted(broken, change_log, "2.0.0"), expected)

    def test_the_comparison_finds_breaks_and_allows_additions(self):
        for old, new, expected in (
            ("def close", "def shut", ["m.Client.close"]),
            ("__enter__", "enter", ["m.Client.__enter__"]),
            ("def pop", "async def pop", ["m.pop"]),
            ("count=1", "most=1", ["m.pop(count)"]),
            ("count=1", "count=2", ["m.pop(count)"]),
            ("count=1", "lease=0, count=1", ["m.pop(count)"]),
            ("wait=0", "wait=0, name", ["m.pop(name)"]),
            ("EMPTY = 2", "EMPTY = 3", ["m.Reason.EMPTY"]),
            ("number: int", "number: int; delivery: int = 0", ["m.Lease"]),
            ("ValueError", "Exception", ["m.Refusal < ValueError"]),
            ("self.hint", "self.text", ["m.Refusal.hint"]),
            ("*, wait=0", "lease=0, *, name='', wait=0", []),
            ("def pop", "def top(queue): ...\ndef pop", []),
            ("_Base", "_Shared", []),
        ):
            with self.subTest(new):
                self.assertEqual(api.broken(describe(SAMPLE), describe(SAMPLE.replace(old, new))), expected)
