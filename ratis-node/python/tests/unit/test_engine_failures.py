"""No call outlasts its timeout, whatever has become of the client's thread."""

import asyncio
import math
import random
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from unittest import mock

import ftqueue
from ftqueue import OutcomeUnknownError, UnavailableError, commands, worker
from ftqueue._connection import _deadlines
from ftqueue._wire import _codec
from tests import LIMIT, eventually
from tests.unit.fake import SAY_NOTHING
from tests.unit.test_worker import WithEndlessQueue


def raise_exit():
    raise SystemExit


@contextmanager
def blocked(client):
    began, ended = threading.Event(), threading.Event()
    client._engine().post(lambda: (began.set(), ended.wait(LIMIT)))
    began.wait(LIMIT)
    try:
        yield
    finally:
        ended.set()


class EngineFailuresTest(WithEndlessQueue):
    def setUp(self):
        super().setUp()
        self.threads = ThreadPoolExecutor(4)
        self.addCleanup(self.threads.shutdown, wait=False)
        quick = mock.patch.object(_deadlines, "_CHECK_SECONDS", 0.01)
        quick.start()
        self.addCleanup(quick.stop)

    def keep_silent(self):
        self.fake.attempts.clear()
        self.fake.script = lambda attempt: SAY_NOTHING if attempt.kind == _codec.COMMAND else None

    def await_commands(self, count):
        eventually(lambda: len({each.number for each in self.fake.commands()}) >= count)

    def test_a_client_may_have_no_timeout(self):
        client = self.connect(*self.fake.nodes, timeout=math.inf)
        client.push("q", "a")
        self.assertEqual(len(client.take("q")), 1)

    def test_an_engine_that_dies_fails_its_callers_and_is_replaced(self):
        for kill in (lambda engine: engine.post(raise_exit), lambda engine: engine.post(lambda: 1 / 0)):
            client = self.connect(*self.fake.nodes, timeout=10_000)
            client.take("q")
            self.keep_silent()
            calls = [lambda: client.push("q", "a"), lambda: client.pop("q", wait=1000), lambda: client.work("q", id)]  # noqa: B023
            push, pop, work = map(self.threads.submit, calls)
            self.await_commands(3)
            read = client.submit(commands.size("q"))
            with self.assertLogs("ftqueue", "ERROR"):
                kill(client._engine())
                errors = [each.exception(LIMIT) for each in (push, pop, work, read)]
            self.assertEqual([type(each) for each in errors], [OutcomeUnknownError] * 2 + [UnavailableError] * 2)
            self.assertIn("the client's thread has failed", str(errors[2]))
            self.fake.script = lambda attempt: None
            self.assertTrue(client.push("q", "b").stored)

    def test_so_it_does_for_an_async_client(self):
        async def main():
            async with ftqueue.connect_async(self.fake.nodes[0].address, timeout=10_000) as client:
                await client.take("q")
                self.keep_silent()
                calls = asyncio.gather(
                    client.push("q", "a"), client.take("q", wait=1000), client.work("q", id), return_exceptions=True
                )
                await asyncio.to_thread(self.await_commands, 3)
                client._engine().post(raise_exit)
                return [type(each) for each in await asyncio.wait_for(calls, LIMIT)]

        self.assertEqual(asyncio.run(main()), [OutcomeUnknownError, OutcomeUnknownError, UnavailableError])

    def test_a_call_that_a_blocked_engine_has_not_sent_is_never_executed(self):
        client = self.connect(*self.fake.nodes, timeout=0.05)
        client._engine().dispatcher._timeout = LIMIT
        with blocked(client):
            for call in (
                client.size,
                client.pop,
                client.take,
                lambda q: client.push(q, "a"),
                lambda q: client.status(q, "1-1", wait=0.01),
            ):
                self.assertRaisesRegex(UnavailableError, "is blocked", call, "q")
        client.submit(commands.push("q", "b")).result(LIMIT)
        client.close()
        self.assertEqual(self.fake.items(), ["b"])

    def test_a_call_that_it_has_sent_has_an_outcome_that_can_be_asked_for(self):
        client, answer = self.connect(*self.fake.nodes, timeout=LIMIT), threading.Event()
        self.fake.script = lambda attempt: None if attempt.kind != _codec.COMMAND or answer.wait(LIMIT) else SAY_NOTHING
        result = _deadlines.Deadline.result

        def block_and_time_out(deadline, future):
            self.await_commands(1)
            deadline.at = 0
            with blocked(client):
                answer.set()
                return result(deadline, future)

        with (
            mock.patch.object(_deadlines.Deadline, "result", block_and_time_out),
            self.assertRaisesRegex(OutcomeUnknownError, "is blocked") as raised,
        ):
            client.push("q", "a")
        client.push("q", "b")
        self.assertEqual(
            (client.ask(raised.exception.request_id, raised.exception.command).stored, self.fake.items()), (True, ["a", "b"])
        )

    def test_an_async_call_ends_too(self):
        async def main():
            async with ftqueue.connect_async(self.fake.nodes[0].address, timeout=0.05) as client:
                with blocked(client):
                    calls = asyncio.gather(client.push("q", "a"), client.take("q"), return_exceptions=True)
                    return [type(each) for each in await asyncio.wait_for(calls, LIMIT)]

        self.assertEqual((asyncio.run(main()), self.fake.executed), ([UnavailableError] * 2, []))

    def test_a_backoff_leaves_the_random_numbers_of_the_program_alone(self):
        state = random.getstate()
        worker.WorkOptions("q", id).delay_after(3)
        self.assertEqual(random.getstate(), state)
