"""Which acknowledgements may wait for the next log entry."""

from unittest import mock

from ftqueue import Lease, Reason, commands
from ftqueue._connection import _dispatcher
from tests import eventually
from tests.unit.fake import SAY_NOTHING, rejection
from tests.unit.test_worker import ACK, TAKE, WithEndlessQueue


class LazyAcknowledgementsTest(WithEndlessQueue):
    def reply_to(self, command):
        """Delivers one job at a time, and only when the one before is acknowledged."""
        if command[0] != TAKE:
            return super().reply_to(command)
        if self.taken > len(self.executed(ACK)):
            return rejection(Reason.QUEUE_EMPTY, 1)
        return super().reply_to(command[:1] + b"\0\1")

    def lazy_of_ten_jobs(self, handler=lambda item: None, parallel=4, **options):
        # The fake node wakes no wait, so the worker has to poll.
        with mock.patch.object(_dispatcher.Dispatcher, "await_item", return_value=0):
            self.connect(*self.fake.nodes).work("q", handler, count=10, parallel=parallel, **options)
        self.assertEqual(len(self.executed(ACK)), 10)
        return len(self.fake.lazy)

    def test_all_but_the_last_which_ends_the_worker(self):
        self.assertEqual(self.lazy_of_ten_jobs(), 9)

    def test_none_while_each_take_gets_all_that_it_asks_for(self):
        self.assertEqual(self.lazy_of_ten_jobs(parallel=1), 0)

    def test_none_with_pushes(self):
        self.assertEqual(self.lazy_of_ten_jobs(lambda item: item.push("q", "more")), 0)

    def test_none_of_a_worker_that_ends_at_an_empty_queue(self):
        self.assertEqual(self.lazy_of_ten_jobs(until_empty=True), 0)

    def test_a_read_does_not_wait_for_one(self):
        client = self.connect(*self.fake.nodes)
        engine = client._engine()
        self.fake.script = lambda attempt: SAY_NOTHING if attempt.number else None
        engine.post(lambda: engine.execute(commands.ack(Lease(1, 1, 1)), lazy=True))
        eventually(self.fake.commands)

        client.size("q")

        self.assertEqual(len(self.fake.commands()), 1)
        self.fake.script = lambda attempt: None
        self.fake.nodes[0].disconnect()
