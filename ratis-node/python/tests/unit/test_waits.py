"""When a waiting pop or take is sent again."""

import asyncio
import math
import unittest
from unittest import mock

from ftqueue import Obstacle, Reason, RejectedError
from ftqueue._connection import _dispatcher, _engine
from ftqueue._wire._codec import APPLIED, EMPTY, NO_POSITION, REJECTED, THROTTLED
from tests.unit.fake import rejection


class WaitTest(unittest.TestCase):
    def checks_between_attempts(self, states, **options):
        """Waits for two queues at a node that answers checks with these states, and then no more. Returns how many it got."""
        checks = []

        async def main():
            loop = asyncio.get_running_loop()
            dispatcher = _dispatcher.Dispatcher(mock.Mock(addresses=[]), loop)

            def send(frame):
                if frame[8] == 0x13:
                    checks.append(int.from_bytes(frame[9:], "big"))
                    if states:
                        dispatcher.answered(checks[-1], APPLIED, NO_POSITION, states.pop(0))

            dispatcher._route = mock.Mock(send=send)
            wait = _engine.ItemWait(mock.Mock(loop=loop, dispatcher=dispatcher), ["a", "b"], **options)
            empty = RejectedError(Reason.QUEUE_EMPTY, "queue 'a' has reached its rate, 1/s", 1, detail=Obstacle.RATE)
            self.assertEqual(await wait.retry(mock.AsyncMock(side_effect=[empty, ["item"]]), math.inf), ["item"])

        with mock.patch.object(_engine, "_CHECK_SECONDS", 0.001):
            asyncio.run(main())
        return len(checks)

    def test_it_waits_until_the_node_advises_an_attempt(self):
        self.assertEqual(self.checks_between_attempts([EMPTY] * 19 + [b"\x00"]), 20)

    def test_a_refused_wait_is_tried_again_only_after_its_check(self):
        events = []

        async def main():
            loop = asyncio.get_running_loop()
            dispatcher = _dispatcher.Dispatcher(mock.Mock(addresses=[]), loop)

            def send(frame):
                correlation = int.from_bytes(frame[9:17], "big")
                if frame[8] == 0x05:
                    events.append("refused")
                    loop.call_soon(dispatcher.answered, correlation, REJECTED, NO_POSITION, rejection(Reason.BUSY)[2])
                elif frame[8] == 0x13:
                    events.append("check")
                    dispatcher.answered(correlation, APPLIED, NO_POSITION, b"\x00")

            async def attempt():
                events.append("attempt")
                if events.count("attempt") < 3:
                    raise RejectedError(Reason.QUEUE_EMPTY, "queue 'a' is empty", 1)
                return ["item"]

            dispatcher._route = mock.Mock(send=send)
            loop.set_exception_handler(lambda _, context: events.append(context))
            wait = _engine.ItemWait(mock.Mock(loop=loop, dispatcher=dispatcher), ["a"])
            self.assertEqual(await wait.retry(attempt, math.inf), ["item"])

        with mock.patch.object(_engine, "_CHECK_SECONDS", 0.001):
            asyncio.run(main())
        self.assertEqual(events, ["attempt", "refused", "check"] * 2 + ["attempt"])

    def test_it_tries_again_if_a_check_has_no_answer(self):
        self.assertEqual(self.checks_between_attempts([EMPTY] * 3), 4)

    def test_a_worker_that_ends_with_empty_queues_waits_while_one_is_throttled(self):
        self.assertEqual(self.checks_between_attempts([THROTTLED, EMPTY] * 5 + [EMPTY] * 9, only_while_throttled=True), 12)
