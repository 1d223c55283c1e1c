"""A program that was written for the client of a release runs with this one."""

import importlib.util
import tempfile
import unittest
from pathlib import Path

import ftqueue
from tests import REPOSITORY, api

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
    def test_nothing_that_a_release_had_has_changed(self):
        lists = sorted(REPOSITORY.glob("integration-tests/src/test/resources/releases/*/python-api.txt"))
        self.assertTrue(lists)
        for file in lists:
            released = dict(line.split(" = ", 1) for line in file.read_text().splitlines())
            self.assertEqual(api.broken(released, api.describe(ftqueue)), [], f"keep these as in {file}")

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
