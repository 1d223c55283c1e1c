"""Handlers are called without a cluster, and their results inherit a trace."""

import asyncio
import pickle
import unittest

from ftqueue import commands, testing
from ftqueue._wire import _tracing

TRACE = {"traceparent": "p" * 55, "tracestate": "s"}


class TestingTest(unittest.TestCase):
    def test_a_call_returns_the_results(self):
        pushed = testing.call(lambda item: item.push("out", item.text * item.deliveries, b"b", delay=5), "a", deliveries=2)
        self.assertEqual(pushed, [("out", b"aa", {"delay": 5}), ("out", b"b", {"delay": 5})])

    def test_an_async_handler_is_awaited(self):
        async def handler(item):
            await item.push("out", item.body)

        self.assertEqual(testing.call(handler, b"a"), [("out", b"a", {})])
        self.assertEqual(asyncio.run(testing.call_async(handler, b"a")), [("out", b"a", {})])

    def test_a_push_is_checked_as_in_a_worker(self):
        with self.assertRaisesRegex(ValueError, "key_for"):
            testing.call(lambda item: item.push("out", "a", key="k"), "")

    def test_results_inherit_the_trace_unless_they_have_one_or_it_does_not_fit(self):
        own, full = {"traceparent": "own"}, {"f": "x" * 16_383}

        def handler(item):
            for given, expected in ((None, TRACE), (own, own), (full, full)):
                item.push("out", "a", attributes=given)
                from_a_process = pickle.loads(pickle.dumps(item._run.output.commands()[-1]))
                self.assertEqual(from_a_process.encoded, commands.push("out", "a", attributes=expected).encoded)

        testing.call(handler, "", attributes={**TRACE, "other": "o"})

    def test_a_trace_does_not_make_a_transaction_too_large(self):
        steps = [_tracing.traced(TRACE, commands.push, "out", bytes(1040))] * 999
        self.assertEqual(
            _tracing.transaction(steps).encoded, commands.transaction([commands.push("out", bytes(1040))] * 999).encoded
        )
