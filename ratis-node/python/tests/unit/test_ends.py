"""Which frames a wait for an item or a batch sends."""

import asyncio
import unittest
from unittest import mock

from ftqueue import Reason, RejectedError, UnavailableError, commands
from ftqueue._connection import _dispatcher, _end_reads, _ends, _engine
from ftqueue._wire._codec import APPLIED, EMPTY, NO_POSITION

SUBJECT = _ends.Subject(commands.show_batch("b"), lambda state: state == "finished")
FRAMES = {0x17: "await", 0x13: "check", 0x06: "cancel"}


class EndWaitTest(unittest.IsolatedAsyncioTestCase):
    async def exchange(self, script):
        """Runs a wait against a node that answers as the script says after '>', and compares what it got with the script."""
        loop, steps = asyncio.get_running_loop(), script.split()
        dispatcher = _dispatcher.Dispatcher(mock.Mock(addresses=[]), loop)

        def step(sent):
            expected, _, answer = steps.pop(0).partition(">")
            self.assertEqual(sent, expected, steps)
            if answer == "ready":
                dispatcher.item_ready(max(dispatcher._awaits), 0)
            elif answer == "lost":
                dispatcher.link_lost()
            elif answer == "cancelled":
                wait.cancel()
            elif answer == "unavailable":
                raise UnavailableError
            elif answer == "late-and-busy":
                wait._deadline = 0
                raise RejectedError(Reason.BUSY, "paced")
            return answer

        def send(frame):
            if reply := {"ok": EMPTY, "retry": b"\x00"}.get(step(FRAMES[frame[8]])):
                dispatcher.answered(int.from_bytes(frame[9:], "big"), APPLIED, NO_POSITION, reply)

        dispatcher._route = mock.Mock(send=send)
        execute = mock.AsyncMock(side_effect=lambda command: step("read"))
        wait = _ends.EndWait(
            mock.Mock(loop=loop, dispatcher=dispatcher, execute=execute, end_reads=_end_reads.EndReads()), SUBJECT, 1000
        )
        with mock.patch.object(_engine, "_CHECK_SECONDS", 0.001):
            await wait._run()
        self.assertEqual(steps, [])

    async def test_it_registers_first_and_reads_again_only_for_a_reason(self):
        for start in (
            "await read" + " check>ok" * 20 + " check>ready cancel",
            "await read>ready cancel",
            "await read check>retry cancel",
            "await read check cancel",
            "await read check>lost await read>unavailable cancel",
        ):
            await self.exchange(start + " await read>finished cancel")

    async def test_the_last_state_stands_if_the_read_at_the_timeout_is_busy(self):
        await self.exchange("await read check>retry cancel await read>late-and-busy cancel")

    async def test_a_cancelled_wait_leaves_the_node(self):
        await self.exchange("await read check>cancelled cancel")

    async def test_a_cluster_that_was_never_reached_is_reported(self):
        with self.assertRaises(UnavailableError):
            await self.exchange("await read>unavailable cancel")

    async def test_few_reads_are_in_flight_and_the_others_share_their_outage(self):
        reads, sent = _end_reads.EndReads(), []

        async def read(woken):
            async with reads.turn(woken):
                sent.append(woken)
                await asyncio.sleep(0)
                raise UnavailableError("away")

        errors = await asyncio.gather(*map(read, [False] * 99 + [True]), return_exceptions=True)
        self.assertEqual((sent, set(map(str, errors))), ([False] * 8 + [True], {"away"}))
