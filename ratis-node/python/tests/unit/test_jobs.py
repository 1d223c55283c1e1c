"""The bytes and arguments of management and results, and the text of failures."""

import copy
import pickle
import unittest

import ftqueue
from ftqueue import WorkerFaultError, commands, testing
from ftqueue._connection import _failures
from ftqueue._wire import _listings
from tests.unit.test_bytes import LEASE, golden

IDS = ("3-1042", "1-7.9f3a1c2e")


class JobBytesTest(unittest.TestCase):
    def test_commands_are_those_of_the_golden_files(self):
        for name, command in {
            "command-configure": commands.configure(
                1, max_deliveries=5, dead_letters="", drop_expired=True, max_items=100, max_bytes=0
            ),
            "command-delete": commands.delete("jobs", *IDS),
            "command-retry": commands.retry("jobs", *IDS),
            "command-pause": commands.pause(1),
            "command-resume": commands.resume(1),
            "command-ack-result": commands.ack(LEASE, result="ok", keep=False),
            "command-ack-and-keep": commands.ack(LEASE, result="ok"),
            "command-push-remembered": commands.push_remembered(LEASE, b"mail", commands.push(1, "42", ids=True), occurrence=2),
            "command-give-back-forgetting": commands.release(LEASE, delay=5, reason="boom", forget_calls=True),
            "command-keep-done": commands.configure(1, keep_done=60),
            "command-push-unique": commands.push(1, "ok", unique="k", replace=True, batch="b"),
            "command-push-until-done": commands.push(1, "ok", unique="k", until="done"),
            "command-open-batch": commands.open_batch("b", "jobs", "ok", within=60, parent="p", always=True),
            "command-open-batch-all-done": commands.open_batch("b", "jobs", "ok", within=60, parent="p", group="acme"),
            "command-close-batch-always": commands.close_batch_always("b"),
            "command-close-batch": commands.close_batch("b"),
            "command-remove-batch": commands.remove_batch("b"),
            "query-show-batch": commands.show_batch("b"),
            "query-item-status": commands.status(1, "3-1042"),
            "query-describe": commands.details("jobs"),
        }.items():
            self.assertEqual(pickle.loads(pickle.dumps(command)).encoded, golden(name), name)

    def test_a_batch_that_its_members_block(self):
        batch = commands.show_batch("b").decode(golden("reply-batch-blocked"))
        self.assertEqual((batch.always, batch.blocked_by_members, batch.failure), (False, True, "1 member has failed"))
        self.assertTrue(commands.show_batch("b").decode(golden("reply-batch")).always)

    def test_details_without_outcomes(self):
        queue = commands.details(1).decode(golden("reply-description"))
        self.assertEqual((queue.ready, queue.popped, queue.dead, queue.oldest_ready.seconds, queue.waiting), (2, 3, 4, 5, 5))
        self.assertEqual((queue.pushes_per_second, queue.pops_per_second, queue.outcomes), (2.5, None, ftqueue.QueueOutcomes()))

    def test_wrong_arguments_are_refused_before_anything_is_sent(self):
        for message, call in (
            ("give unique", lambda: commands.push("q", "a", replace=True)),
            ("one item, not 2", lambda: commands.push("q", "a", "b", unique="k")),
            ("unique key must be a str", lambda: commands.push("q", "a", unique=True)),
            ("batch name must have 1 to 255", lambda: commands.push("q", "a", batch="")),
            ("True or False", lambda: commands.add_schedule("s", "q", "", every=1, unique="k")),
            ("bytes or a str, not int", lambda: commands.ack(LEASE, result=7)),
            ("not 65538", lambda: commands.ack(LEASE, result="é" * 32_769)),
            ("not an item id", lambda: commands.status("q", str(LEASE))),
            ("not list", lambda: commands.retry("q", list(IDS))),
            ("1 to 1,000, not 0", lambda: commands.delete("q")),
            ("at least one setting", lambda: commands.configure("q")),
            ("max_deliveries", lambda: commands.configure("q", max_deliveries=-1)),
            ("its own parent", lambda: commands.open_batch("b", "q", "", parent="b")),
            ("0 to 16,384", lambda: commands.open_batch("b", "q", bytes(16_385))),
            ("cancelled or retrying, not 'failed'", lambda: _listings.items("q", state="failed")),
            ("0 to 255", lambda: _listings.items("q", match="x" * 256)),
        ):
            self.assertRaisesRegex((ValueError, TypeError), message, call)


class HandlerTest(unittest.TestCase):
    def test_the_helper_has_result_and_batch(self):
        output = testing.call(lambda item: (item.result("é"), item.push("q", "a", batch=item.batch)), "", batch="b")
        self.assertEqual((output.result, output), ("é".encode(), [("q", b"a", {"batch": "b"})]))
        self.assertIsNone(testing.call(lambda item: None, "").result)

    def test_a_result_that_would_be_lost_is_refused(self):
        items = []
        testing.call(items.append, "")
        self.assertRaisesRegex(WorkerFaultError, "has ended", items[0].result, "late")
        self.assertRaisesRegex(WorkerFaultError, "a copy", testing.call, lambda item: copy.deepcopy(item).result("r"), "")

    def test_a_failure_has_the_innermost_frames_that_fit(self):
        def inner():
            raise KeyError

        def outer(depth):
            return outer(depth - 1) if depth else inner()

        try:
            outer(50)
        except KeyError as error:
            raised = error
        innermost = f"\n  at inner (unit/test_jobs.py:{inner.__code__.co_firstlineno + 1})"
        wrapper = ftqueue.PermanentFailureError()
        wrapper.__cause__ = raised
        for each in (raised, wrapper, *pickle.loads(pickle.dumps([_failures.portable(raised), _failures.portable(wrapper)]))):
            text = _failures.with_frames("first", each)
            self.assertTrue(text.startswith(f"first{innermost}\n  at outer") and 980 < len(text) <= 1024, text)
            long = "é" + "x" * (1022 - len(innermost))
            self.assertEqual(_failures.with_frames(long, each), long + innermost)
            self.assertEqual(_failures.with_frames(long + "x", each), long + "x")
