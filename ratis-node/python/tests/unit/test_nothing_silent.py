"""Whatever a client or worker drops or gives up reaches its caller, or else the log."""

import asyncio
import copy
import multiprocessing
import signal
import threading
import time
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from multiprocessing.pool import ThreadPool
from unittest import mock

import ftqueue
from ftqueue import Reason, RejectedError, WorkerFaultError, commands
from ftqueue._connection import _dispatcher, _engine
from tests import LIMIT, eventually
from tests.clock import virtual_clock
from tests.unit.fake import SAY_NOTHING
from tests.unit.test_worker import ACK, GIVE_BACK, TAKE, WithEndlessQueue

PUSH, POP, COUNTED, UNCOUNTED = 0x03, 0x04, 1, 2


def push_result(item):
    item.push("results", item.body)


class NothingSilentTest(WithEndlessQueue):
    def setUp(self):
        super().setUp()
        self.client = self.connect(*self.fake.nodes, timeout=10_000)

    def given_back(self):
        return [each[17] for each in self.executed(GIVE_BACK)]

    def test_a_push_in_a_process_pool_or_on_a_copy_fails_its_job(self):
        with ProcessPoolExecutor(1, multiprocessing.get_context("fork")) as pool:
            pool.submit(int).result()
            for handler in (lambda item: pool.submit(push_result, item).result(), lambda item: push_result(copy.deepcopy(item))):
                self.client.work("q", handler, count=1)
                self.assertIn(b"processes=N", self.executed(GIVE_BACK)[-1])
        self.assertEqual((self.executed(ACK), self.given_back()), ([], [COUNTED] * 2))

    def test_a_push_after_the_end_of_the_handler_is_refused_and_logged(self):
        items = []
        self.client.work("q", items.append, count=1)
        with self.assertLogs("ftqueue"):
            self.assertRaisesRegex(WorkerFaultError, "has ended", push_result, items[0])

    def test_a_returned_future_decides_the_outcome(self):
        async def returns_a_task(item):
            return asyncio.create_task(asyncio.to_thread(divmod, 1, 0))

        with ThreadPoolExecutor(1) as executor, ThreadPool(1) as pool:
            for handler in (lambda item: executor.submit(divmod, 1, 0), lambda item: pool.apply_async(divmod, (1, 0))):
                self.client.work("q", handler, count=1)
                self.work_async(handler, count=1)
            self.work_async(returns_a_task, count=1)
            self.client.work("q", lambda item: executor.submit(push_result, item), count=1)
        self.assertEqual((self.given_back(), len(self.executed(ACK)), len(self.executed(PUSH))), ([COUNTED] * 5, 1, 1))

    def test_so_do_the_futures_and_tasks_in_a_returned_list(self):
        with ThreadPoolExecutor(1) as executor:
            self.client.work("q", lambda item: [executor.submit(divmod, 1, n) for n in (1, 0, 1)], count=1)
            self.work_async(lambda item: [asyncio.create_task(asyncio.to_thread(divmod, 1, n)) for n in (1, 0)], count=1)
            self.client.work("q", lambda item: (executor.submit(push_result, item), "other"), count=1)
            self.work_async(lambda item: [item.push("q", "a"), item.push("q", "b")], count=1)
        self.assertEqual((self.given_back(), len(self.executed(ACK)), len(self.executed(PUSH))), ([COUNTED] * 2, 2, 3))

    def test_a_result_may_be_awaited(self):
        async def handler(item):
            await item.push("results", "a")

        self.work_async(handler, count=1)
        self.assertEqual(len(self.executed(PUSH)), 1)

    def test_stuck_handlers_end_a_worker_that_has_no_others_or_that_stops(self):
        never, stop = threading.Event(), threading.Event()
        self.addCleanup(never.set)
        both = threading.Barrier(2, lambda: clock.advance(100 + 61), LIMIT)
        with (
            self.assertLogs("ftqueue") as logged,
            virtual_clock() as clock,
            self.assertRaisesRegex(WorkerFaultError, "ignores its timeout"),
        ):
            self.client.work("q", lambda item: (both.wait(), never.wait(LIMIT)), parallel=2, timeout=100)
        self.assertRegex("".join(logged.output), "has timed out.*is stuck")
        self.assertEqual(self.given_back(), [COUNTED] * 2)
        with virtual_clock() as clock, self.assertRaises(WorkerFaultError):
            self.client.work("q", lambda item: (stop.set(), clock.advance(1 + 6), never.wait(LIMIT)), timeout=1, stop=stop)

    def test_a_failure_during_the_stop_is_logged(self):
        stop = threading.Event()
        with self.assertLogs("ftqueue") as logged:
            self.client.work("q", lambda item: (stop.set(), 1 / 0), stop=stop)
        self.assertIn("uncounted: ZeroDivisionError", logged.output[0])

    def test_close_waits_as_long_as_answers_arrive(self):
        dispatcher, futures = self.client._engine().dispatcher, []
        self.fake.script = lambda attempt: eventually(lambda: dispatcher.closed) and None
        # Each answer takes five seconds of the client's clock.
        with (
            mock.patch.object(
                self.client._engine().loop, "time", lambda: time.monotonic() + 5 * sum(each.done() for each in futures)
            ),
            mock.patch.object(_dispatcher, "_SILENCE_SECONDS", 10_000),
            mock.patch.object(_engine, "_CLOSE_SECONDS", LIMIT),
        ):
            futures += [self.client.submit(commands.push("q", "a")) for _ in range(600)]
            self.client.close()
        self.assertEqual({each.exception() for each in futures}, {None})

    def test_close_counts_the_commands_that_it_gives_up(self):
        self.fake.script = lambda attempt: SAY_NOTHING if attempt.number else None
        for _ in range(300):
            self.client.submit(commands.push("q", "a"))
        eventually(lambda: len(self.fake.commands()) >= 256)
        with self.assertLogs("ftqueue") as logged, mock.patch.object(_engine, "_CLOSE_SECONDS", 0.05):
            self.client._engine().begin_close()
            self.client._engine().thread.join(LIMIT)
        self.assertIn("not executed: 44, outcome unknown: 256", logged.output[-1])

    def test_only_failures_that_are_not_read_are_logged(self):
        self.fake.script = lambda attempt: Reason.TOO_LARGE if attempt.number else None
        with self.assertLogs("ftqueue") as logged:
            self.assertRaises(RejectedError, self.client.push, "q", "a")
            self.client.submit(commands.push("q", "a")).add_done_callback(id)
            self.client.submit(commands.push("q", "a"))
            self.client.close()
        (line,) = logged.output
        self.assertIn("not read: 1; the first: RejectedError: TOO_LARGE", line)

    def cancel_in_flight(self, start, opcode):
        arrived, cancelled = threading.Event(), threading.Event()
        self.fake.script = lambda attempt: attempt.command[:1] == bytes([opcode]) and (arrived.set(), cancelled.wait(LIMIT))[0]

        async def main():
            async with ftqueue.connect_async(self.fake.nodes[0].address) as client:
                task = asyncio.create_task(start(client))
                await asyncio.to_thread(arrived.wait, LIMIT)
                task.cancel()
                await asyncio.wait([task])
                cancelled.set()

        asyncio.run(main())

    def test_the_items_of_a_cancelled_take_go_back_uncounted(self):
        self.cancel_in_flight(lambda client: client.take("q", 3), TAKE)
        self.assertEqual(self.given_back(), [UNCOUNTED] * 3)

    def test_the_items_of_a_cancelled_pop_are_logged(self):
        self.fake.reply_to = lambda command: b"\0\1\0\0\0\x017"
        for start in (lambda client: client.pop("q"), lambda client: client.qPop(1)):
            with self.assertLogs("ftqueue") as logged:
                self.cancel_in_flight(start, POP)
            self.assertIn("items lost: 1", logged.output[0])

    def test_an_async_worker_passes_a_signal_on_to_the_handler_of_the_program(self):
        heard = []
        self.addCleanup(signal.signal, signal.SIGTERM, signal.signal(signal.SIGTERM, lambda number, _: heard.append(number)))
        for number in (signal.SIGTERM, signal.SIGINT):
            self.work_async(lambda item, number=number: signal.raise_signal(number))
        self.assertEqual((heard, len(self.executed(ACK))), ([signal.SIGTERM], 2))
