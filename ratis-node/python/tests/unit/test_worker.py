"""Which requests a worker sends, and when."""

import asyncio
import os
import random
import struct
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import ftqueue
from ftqueue import OutcomeUnknownError, Reason, WorkerFaultError, commands, worker
from ftqueue._connection import _dispatcher, _engine
from ftqueue._wire import _crc32c, _replies
from ftqueue._wire._codec import sized
from ftqueue._worker._insisting import insist
from ftqueue._worker._work_options import Application
from tests import LIMIT, eventually
from tests.clock import virtual_clock
from tests.unit.fake import DROP, EXECUTE_AND_DROP, EXECUTE_AND_SAY_UNKNOWN, SAY_NOTHING, WithFakeNodes, rejection

ACK, EXTEND, TRANSACTION, TAKE, GIVE_BACK = 0x0A, 0x0C, 0x0E, 0x12, 0x13
AT_ITS_RATE = rejection(Reason.QUEUE_EMPTY, 1, "queue 'q' has reached its rate, 1/s", b"\x02")


class WithEndlessQueue(WithFakeNodes):
    def setUp(self):
        self.fake, self.taken = self.cluster(), 0
        self.fake.reply_to = self.reply_to

    def reply_to(self, command):
        """Replies like a queue that is never empty. The body of an item is its number."""
        count = int.from_bytes(command[1:3], "big")
        if command[0] != TAKE:
            return command[1:3] + sized(4, bytes(8)) * count if command[0] == TRANSACTION else bytes(8)
        numbers = range(self.taken, self.taken + count)
        self.taken += count
        record = sized(1, b"q") + struct.pack(">BIIxHI", 0, 1, 1, 0, 1)
        return command[1:3] + b"".join(_replies.LEASE.pack(1, each, 1) * 2 + record + bytes([each]) for each in numbers)

    def executed(self, opcode):
        """Returns the executed commands and steps of transactions with this opcode."""
        steps = [_replies.bodies(each[1:]) if each[0] == TRANSACTION else [each] for each in self.fake.executed]
        return [step for each in steps for step in each if step[0] == opcode]

    def work_async(self, handler, **options):
        async def main():
            async with ftqueue.connect_async(self.fake.nodes[0].address, timeout=LIMIT) as client:
                await client.work("q", handler, **options)

        asyncio.run(main())


class WorkerTest(WithEndlessQueue):
    def test_a_handler_that_blocks_the_event_loop_uses_up_only_its_own_timeout(self):
        async def handler(item):
            if item.body == b"\x01":
                clock.run_until(lambda: item.interrupted)
                unblocked.set()
            await unblocked.wait()
            await asyncio.sleep(0.01)

        unblocked = asyncio.Event()
        with virtual_clock() as clock:
            self.work_async(handler, parallel=3, count=3, timeout=1)
        (failed,) = self.executed(GIVE_BACK)
        self.assertEqual((_replies.LEASE.unpack_from(failed, 1)[1], len(self.executed(ACK))), (1, 2))
        self.assertIn(b"timeout after 1 s", failed)

    def test_a_worker_whose_event_loop_hangs_stops_extending(self):
        handlers = mock.Mock(**{"blocker.return_value": "other code"})
        engine = mock.Mock()
        with virtual_clock():
            watched = worker.Worker(engine, worker.WorkOptions("q", print, timeout=100), handlers)
        item = worker.WorkItem(b"", ftqueue.Lease(1, 1, 1), "1-1", "q", 1, {}, None, None)
        item._run.extend_at = 10
        watched._begin(item._run)
        for second in range(1000):
            watched._watch(second)
        self.assertEqual((engine.heartbeats.send.call_count, item.interrupted), (10, False))

    def test_a_dead_letter_with_a_slow_report_is_not_logged_as_unsettled_too(self):
        def report(item, line, raised):
            stop.set()
            eventually(lambda: clock.advance(0.2) or ended.is_set())

        def reply_to(command):
            return struct.pack(">BQ", 1, 0) + sized(1, b"q.dead") if command[0] == GIVE_BACK else self.reply_to(command)

        stop, ended, self.fake.reply_to = threading.Event(), threading.Event(), reply_to
        self.addCleanup(ended.set)
        client, application = self.connect(*self.fake.nodes), Application(report_death=report)
        with virtual_clock() as clock, self.assertNoLogs("ftqueue", "WARNING"):
            client.work("q", lambda item: 1 / 0, count=1, stop=stop, grace=0, _application=application)
        self.assertTrue(stop.is_set())

    def test_the_failure_of_an_unsettled_item_is_logged_before_its_last_line(self):
        def script(attempt):
            if attempt.command[:1] != bytes([GIVE_BACK]):
                return None
            stop.set()
            return SAY_NOTHING

        def move_clock():
            stop.wait(LIMIT)
            eventually(lambda: clock.advance(0.2) or ended.is_set())

        stop, ended, self.fake.script = threading.Event(), threading.Event(), script
        client = self.connect(*self.fake.nodes)
        with virtual_clock() as clock, self.assertLogs("ftqueue", "WARNING") as logged, ThreadPoolExecutor() as pool:
            pool.submit(move_clock)
            try:
                client.work("q", lambda item: 1 / 0, count=1, stop=stop, grace=0)
            finally:
                self.fake.script = lambda attempt: None
                ended.set()
        self.fake.nodes[0].disconnect()
        failure, last = (line for line in logged.output if "of queue 'q'" in line)
        self.assertIn("failed in delivery 1", failure)
        self.assertIn("may be delivered again", last)

    def test_a_lease_is_extended_at_once_if_the_answer_to_its_take_was_late(self):
        client = self.connect(*self.fake.nodes)
        self.fake.script = lambda attempt: clock.advance(1500 - clock.now()) if attempt.command[:1] == bytes([TAKE]) else None
        with virtual_clock() as clock:
            client.work("q", lambda item: eventually(lambda: self.executed(EXTEND)), lease=3000, count=1)
            client.close()
        self.assertEqual((len(self.executed(EXTEND)), len(self.executed(ACK))), (1, 1))

    def test_an_extension_passes_a_large_result_in_a_second_session_that_ends_with_the_client(self):
        def script(attempt):
            if attempt.command[:1] == bytes([TRANSACTION]) and not self.executed(EXTEND):
                clock.advance(1500 - clock.now())
                return Reason.BUSY
            return None

        client, self.fake.script = self.connect(*self.fake.nodes), script
        with virtual_clock() as clock:
            client.work("q", lambda item: item.push("results", bytes(40_000)), lease=3000, count=1)
            client.close()
        self.assertEqual((len(self.executed(ACK)), self.fake.opened, self.fake.sessions), (1, 2, {}))

    def test_handlers_that_end_together_are_acknowledged_with_one_command(self):
        self.work_async(lambda item: None, parallel=64, count=200)
        self.assertLess(len(self.fake.executed), 100)
        self.assertEqual((self.taken, len(set(self.executed(ACK))), len(self.executed(ACK))), (200, 200, 200))

    def test_each_item_is_handled_and_acknowledged_once_under_random_faults(self):
        chance, handled = random.Random(1), []
        faults = [DROP, EXECUTE_AND_DROP, EXECUTE_AND_SAY_UNKNOWN, Reason.BUSY, Reason.NO_LEADER]
        self.fake.script = lambda attempt: chance.choice(faults) if chance.random() < 0.03 else None

        def handler(item):
            handled.append(item.body[0])
            time.sleep(item.body[0] % 3 / 1000)

        self.connect(*self.fake.nodes).work("q", handler, parallel=16, count=250)
        acknowledged = [_replies.LEASE.unpack_from(each, 1)[1] for each in self.executed(ACK)]
        self.assertEqual((sorted(handled), sorted(acknowledged)), (list(range(250)),) * 2)

    def test_a_free_handler_does_not_wait_for_the_take_of_another(self):
        client, second_may_end = self.connect(*self.fake.nodes), threading.Event()

        def takes():
            return {each.number for each in self.fake.commands() if each.command[0] == TAKE}

        self.fake.script = lambda attempt: SAY_NOTHING if attempt.number > 1 else None
        with mock.patch.object(_dispatcher, "_SILENCE_SECONDS", 1000), ThreadPoolExecutor(1) as thread:
            handler = lambda item: item.body == b"\x01" and second_may_end.wait(LIMIT)  # noqa: E731
            ended = thread.submit(client.work, "q", handler, parallel=2, count=4)
            try:
                eventually(lambda: len(takes()) == 2)
                second_may_end.set()
                eventually(lambda: len(takes()) == 3)
            finally:
                self.fake.script = lambda attempt: None
                self.fake.nodes[0].disconnect()
            ended.result(LIMIT)
        self.assertEqual((self.taken, len(self.executed(ACK))), (4, 4))

    def test_a_lease_of_the_former_cluster_settles_nothing_in_a_restored_one(self):
        def handler(item):
            if item.body != b"\x02":
                self.fake.id = uuid.uuid4()
                self.fake.nodes[0].disconnect()
                client.size("q")
            if item.body == b"\x01":
                raise ValueError("fails")

        client = self.connect(self.fake.nodes[0])
        client.work("q", handler, count=3)
        self.assertEqual([_replies.LEASE.unpack_from(each, 1)[1] for each in self.executed(ACK) + self.executed(GIVE_BACK)], [2])

    def test_a_lease_is_extended_while_a_huge_result_waits_for_the_checksum_of_another_thread(self):
        client = self.connect(self.fake.nodes[0])
        with ThreadPoolExecutor(1) as thread, mock.patch.object(_crc32c, "_computing", [os.getpid()]) as computing:
            try:
                working = thread.submit(client.work, "q", lambda item: item.push("out", bytes(300_000)), count=1, lease=1)
                eventually(lambda: len(self.executed(EXTEND)) >= 3)
                self.assertEqual(self.executed(ACK), [])
            finally:
                computing.pop()
            working.result(LIMIT)
        self.assertEqual(len(self.executed(ACK)), 1)

    def test_it_does_not_ask_a_restored_cluster_under_an_id_of_the_former_one(self):
        engine, ids = mock.Mock(**{"dispatcher.closed": False, "dispatcher.replacements": 0}), []

        async def execute(command, lease_from, lazy):
            ids.append(None)
            if len(ids) == 1:
                raise OutcomeUnknownError("late", "5-0.2", command, None)

        def ask(request):
            ids.append(request.id)
            engine.dispatcher.replacements += 1
            request.end_unknown("late")

        engine.execute, engine.heartbeats.ask, engine.loop.create_future = execute, ask, asyncio.Future
        asyncio.run(insist(engine, commands.pop("q")))
        self.assertEqual(ids, [None, "5-0.2", None])

    def test_an_odd_first_item_of_a_paced_queue_does_not_end_the_worker(self):
        def reply_to(command):
            return AT_ITS_RATE if command[0] == TAKE and len(self.executed(TAKE)) == 2 else self.reply_to(command)

        def handler(item):
            if item.body == b"\x00":
                raise WorkerFaultError("no converter")

        self.fake.reply_to = reply_to
        with mock.patch.object(_engine, "_CHECK_SECONDS", 0.01):
            self.connect(*self.fake.nodes).work("q", handler, count=2)
        self.assertEqual((len(self.executed(GIVE_BACK)), len(self.executed(ACK))), (1, 1))
