"""The push that exceeds what a run holds raises, and all that a run holds fits its request."""

import unittest
from collections.abc import Callable
from itertools import count
from typing import Any

from ftqueue import Lease, WorkItem, commands
from ftqueue._wire import _tracing
from ftqueue._worker._run import run_of

LEASE = Lease(3, 1042, 1)
TRACE = {"traceparent": "00-" + "1" * 32 + "-" + "2" * 16 + "-01"}


def new_item(attributes: dict[str, str] | None = None) -> WorkItem:
    return WorkItem(b"", LEASE, "3-1042", "jobs", 1, attributes or {}, None, None)


def acknowledgement(item: WorkItem) -> commands.Command[Any]:
    return _tracing.transaction([run_of(item).acknowledgement(), *run_of(item).output.commands()])


class RunLimitsTest(unittest.TestCase):
    def fill(self, item: WorkItem, add: Callable[[int], object], limit: str) -> int:
        """Returns how many calls the run has accepted."""
        numbers = count()
        with self.assertRaisesRegex(ValueError, f"a run holds at most {limit}.*checkpoint or a step"):
            for number in numbers:
                add(number)
        accepted = next(numbers) - 1
        self.assertEqual(len(run_of(item).output.commands()), accepted)
        self.assertEqual(acknowledgement(item).encoded[0], 0x5A if limit == "10,000 pushes" else 0x0E)
        return accepted

    def test_10_000_different_pushes_fit(self) -> None:
        item = new_item(TRACE)
        self.assertEqual(self.fill(item, lambda n: item.push(f"q{n % 2}", "x", group=str(n)), "10,000 pushes"), 10_000)

    def test_equal_neighbours_count_as_one_and_are_limited_by_their_bytes(self) -> None:
        item = new_item()
        self.assertEqual(self.fill(item, lambda n: item.push("q", bytes(46)), "1 MiB"), 21_790)

    def test_batch_commands_have_a_limit_of_their_own(self) -> None:
        item = new_item()
        self.assertEqual(self.fill(item, lambda n: item.close_batch(str(n)), "998 commands"), 998)

    def test_the_result_shares_the_request(self) -> None:
        item = new_item()
        item.push("q", bytes(1 << 20))
        with self.assertRaisesRegex(ValueError, "1 MiB of pushes"):
            item.result(bytes(64 << 10))
        item.result(bytes(40_000))
        with self.assertRaisesRegex(ValueError, "1 MiB of pushes"):
            item.push("q", bytes(2_000))
        item.push("q", "small")
        self.assertEqual(acknowledgement(item).encoded[:3], b"\x0e\x00\x03")

    def test_a_step_has_a_request_of_its_own_and_a_checkpoint_makes_space(self) -> None:
        item = new_item()
        item.push("q", bytes(1 << 20))
        item.step("a", lambda: item.push("q", bytes(1 << 20)))
        item.checkpoint("b", 1)
        item.push("q", bytes(1 << 20))
        self.assertEqual(len(run_of(item).output.commands()), 1)

    def test_only_an_explicit_result_asks_to_be_kept(self) -> None:
        item = new_item()
        item.result("7")
        self.assertEqual(run_of(item).acknowledgement().encoded, commands.ack(LEASE, result="7").encoded)
        item._returned(b"7")
        self.assertEqual(run_of(item).acknowledgement().encoded, commands.ack(LEASE, result="7", keep=False).encoded)
