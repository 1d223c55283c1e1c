"""A worker waits for its level, and NOT_YET uses up no delivery."""

import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from ftqueue import PermanentFailureError, Reason, RejectedError
from ftqueue._tasks._task_queues import TaskQueues
from ftqueue._wire import _codec
from ftqueue._worker import _level
from tests import LIMIT, eventually
from tests.unit.fake import SAY_NOTHING, rejection
from tests.unit.test_worker import ACK, GIVE_BACK, TAKE, WithEndlessQueue

TOO_LOW = (
    "WARNING:ftqueue:this worker needs level 10, and the cluster is at level 5;"
    " it takes no job until 'ftq cluster upgrade' raises the level"
)
COUNTED, UNCOUNTED, REJECTED = 1, 2, 3
#: Of a give back, after its opcode and its lease.
HOW = 17


class LevelWaitTest(WithEndlessQueue):
    def setUp(self):
        super().setUp()
        self.fake.level, self.stop = 5, threading.Event()
        self.client, self.threads = self.connect(*self.fake.nodes), ThreadPoolExecutor()
        self.addCleanup(self.threads.shutdown)
        self.addCleanup(self.stop.set)
        quick = mock.patch.object(_level, "_POLL_SECONDS", 0.001)
        quick.start()
        self.addCleanup(quick.stop)

    def start(self, handler=lambda item: None, **options):
        return self.threads.submit(self.client.work, "q", handler, stop=self.stop, **options)

    def await_polls(self):
        before = self.fake.statuses
        eventually(lambda: self.fake.statuses > before + 5)

    def reads(self):
        return [each.command for each in self.fake.attempts if each.kind == _codec.READ]

    def test_it_takes_nothing_warns_once_and_starts_after_the_raise(self):
        with self.assertLogs("ftqueue") as logged:
            ended = self.start(count=1, until_empty=True)
            self.await_polls()
            self.assertEqual((self.fake.commands(), self.reads(), ended.done()), ([], [b"\x45"], False))
            self.fake.level = 10
            ended.result(LIMIT)
        self.assertEqual((logged.output, len(self.executed(ACK))), ([TOO_LOW], 1))

    def test_a_node_that_replays_its_log_causes_no_warning(self):
        self.fake.applied_index = 0
        with self.assertNoLogs("ftqueue"):
            ended = self.start(count=1)
            self.await_polls()
            with self.fake.lock:
                self.fake.level, self.fake.applied_index = 10, 1
            ended.result(LIMIT)

    def test_a_node_without_a_leader_gets_reads_whose_refusal_leads_to_another_node(self):
        with self.assertLogs("ftqueue"):
            self.start()
            self.await_polls()
        self.fake.leader = None
        eventually(lambda: len(self.reads()) > 1)

    def test_a_higher_level_is_enough(self):
        self.fake.level = 11
        self.start(count=1).result(LIMIT)

    def test_a_stop_ends_the_wait_also_while_a_request_has_no_answer(self):
        self.fake.script = lambda attempt: SAY_NOTHING
        ended = self.start()
        eventually(self.reads)
        with mock.patch("ftqueue.worker.GRACE_SECONDS", 10 * LIMIT):
            self.stop.set()
            ended.result(LIMIT)
        self.assertEqual(self.fake.commands(), [])
        self.fake.script = lambda attempt: None
        self.fake.nodes[0].disconnect()

    def test_it_waits_again_in_a_restored_cluster(self):
        def restore(item):
            with self.fake.lock:
                self.fake.id, self.fake.level = uuid.uuid4(), 5
            self.fake.nodes[0].disconnect()
            self.client.size("q")

        self.fake.level = 10
        with self.assertLogs("ftqueue") as logged:
            self.start(restore)
            eventually(lambda: TOO_LOW in logged.output)
        self.assertEqual(len(self.executed(TAKE)), 1)

    def test_the_worker_of_tasks_prepares_its_queues_after_the_raise(self):
        queues, prepared = TaskQueues({}, None), mock.Mock()
        queues._clients[None] = self.client
        with self.assertLogs("ftqueue") as logged:
            ended = self.threads.submit(queues.prepare, [], self.stop, prepared)
            self.await_polls()
            prepared.assert_not_called()
            self.fake.level = 10
            self.assertTrue(ended.result(LIMIT))
        self.assertEqual((logged.output, prepared.call_count), ([TOO_LOW], 1))


class RefusedJobTest(WithEndlessQueue):
    """After a job that has succeeded, a fault of the worker would count."""

    code = Reason.NOT_YET.value

    def settlements(self, handler, refused=(), **options):
        """Runs the same job three times between others, and returns how it was given back."""

        def reply_to(command):
            if command[0] in refused:
                return rejection(self.code, 1)
            self.taken %= 2
            return self.reply_to(command)

        self.fake.reply_to, self.taken = reply_to, 0
        self.fake.executed.clear()
        self.client = self.connect(*self.fake.nodes)
        with self.assertLogs("ftqueue"):
            self.client.work("q", lambda item: item.body == b"\x01" and handler(item), count=6, **options)
        self.assertEqual([each[0] for each in self.fake.executed].count(ACK), 3)
        return [each[HOW] for each in self.executed(GIVE_BACK)]

    def test_a_refused_push_result_or_checkpoint(self):
        for opcode, handler in (
            (0x0E, lambda item: item.push("results", "r")),
            (0x5B, lambda item: item.result("r")),
            (0x3B, lambda item: item.checkpoint("row", 1)),
        ):
            with self.subTest(opcode):
                self.assertEqual(self.settlements(handler, [opcode]), [UNCOUNTED] * 3)

    def test_a_rejection_that_the_handler_lets_escape_or_wraps(self):
        def wrapping(kind):
            def handler(item):
                try:
                    self.client.pause("q")
                except RejectedError as error:
                    raise kind("cannot pause") from error

            return handler

        def fails_afterwards(item):
            try:
                self.client.pause("q")
            except RejectedError:
                return 1 / 0

        for handler, how in (
            (lambda item: self.client.pause("q"), UNCOUNTED),
            (wrapping(RuntimeError), UNCOUNTED),
            (wrapping(PermanentFailureError), REJECTED),
            (fails_afterwards, COUNTED),
        ):
            for options in ({}, {"processes": 1}):
                with self.subTest(how=how, **options):
                    self.assertEqual(self.settlements(handler, [0x16], **options), [how] * 3)


class UnknownReasonTest(RefusedJobTest):
    code = 999
