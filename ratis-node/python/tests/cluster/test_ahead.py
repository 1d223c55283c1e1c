"""The jobs that a worker of tasks takes beyond its free processes. TakeAheadTest has the rules by which a node delivers them."""

import multiprocessing
import subprocess
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from unittest import mock

from ftqueue import Tasks, current_item
from ftqueue._worker import _ahead
from tests import LIMIT, eventually, start_python
from tests.clock import virtual_clock
from tests.cluster.nodes import WithNodes

#: With one process and a clock that stands still, takes get 1, 2, 4 and 8 jobs. So this job is the first of 8.
SLOW, AHEAD, JOBS = 7, 7, 20
PROGRAM = """
ftqueue._worker._clock.now = lambda: 0.0
tasks = ftqueue.Tasks()
tasks.task(queue=sys.argv[1], name="job")(lambda number: number == int(sys.argv[2]) and (print(flush=True), sys.stdin.read()))
tasks.work(processes=1, lease=3)
"""


class AheadTest(WithNodes):
    def setUp(self):
        self.client, self.label, forks = self.connect(), f"py-{uuid.uuid4().hex[:12]}", multiprocessing.get_context("fork")
        self.tasks, self.stop = Tasks(timeout=LIMIT), threading.Event()
        self.begun, self.slow_began, self.slow_may_end = forks.SimpleQueue(), forks.Semaphore(0), forks.Semaphore(0)
        self.stack = ExitStack()
        self.addCleanup(self.stack.close)
        self.stack.callback(self.tasks.close)
        self.clock = self.stack.enter_context(virtual_clock())
        self.stack.enter_context(self.assertNoLogs("ftqueue", "WARNING"))
        self.client.create(self.label)
        task = self.tasks.task(queue=self.label, name="job")(self.job)
        self.ids = self.client.push(self.label, *map(task.body, range(JOBS)), ids=True).ids

    def job(self, number):
        self.begun.put((number, current_item().deliveries))
        if number == SLOW:
            self.slow_began.release()
            self.slow_may_end.acquire(timeout=LIMIT)

    def leased_beside_the_slow_job(self):
        eventually(lambda: self.client.details(self.label).outcomes.acknowledged == SLOW)
        return self.client.details(self.label).leased - 1

    def start(self, **options):
        """Returns how many jobs wait at the worker while the slow one runs."""
        self.worker = self.stack.enter_context(ThreadPoolExecutor(1)).submit(
            self.tasks.work, processes=1, stop=self.stop, **options
        )
        self.stack.callback(self.slow_may_end.release)
        self.stack.callback(self.stop.set)
        self.assertTrue(self.slow_began.acquire(timeout=LIMIT))
        return self.leased_beside_the_slow_job()

    def await_their_return(self):
        eventually(lambda: not self.leased_beside_the_slow_job())

    def assert_runs(self, numbers):
        """Lets the worker end, and checks that these jobs have begun in this order, each in its first counted delivery."""
        self.slow_may_end.release()
        self.worker.result(LIMIT)
        self.begun.put(None)
        self.assertEqual(list(iter(self.begun.get, None)), [(each, 1) for each in numbers])

    def test_jobs_behind_a_slow_one_go_back_and_keep_their_order(self):
        self.assertEqual(self.start(until_empty=True), AHEAD)
        self.clock.advance(2 * _ahead.WAIT_SECONDS)
        self.await_their_return()
        self.assert_runs(range(JOBS))

    def test_a_timeout_counts_from_the_start_of_its_job(self):
        spy = mock.patch.object(_ahead.JobsAhead, "add", autospec=True, side_effect=_ahead.JobsAhead.add)
        added = self.stack.enter_context(spy)
        self.assertEqual(self.start(count=SLOW + 2, timeout=1), 1)
        self.clock.advance(0.8 * _ahead.WAIT_SECONDS)
        (waiting,) = added.call_args.args[1]
        self.assert_runs(range(SLOW + 2))
        self.assertEqual(waiting.deadline, self.clock.now() + 1)

    def test_a_count_bounds_them(self):
        self.assertEqual(self.start(count=SLOW + 3), 2)
        self.clock.advance(2 * _ahead.WAIT_SECONDS)
        self.await_their_return()
        self.assert_runs(range(SLOW + 3))
        self.assertEqual(self.client.size(self.label), JOBS - SLOW - 3)

    def test_a_stop_returns_them_while_the_slow_job_runs(self):
        self.assertEqual(self.start(), AHEAD)
        self.stop.set()
        self.await_their_return()
        self.assert_runs(range(SLOW + 1))
        self.assertEqual({each.deliveries for each in self.client.take(self.label, JOBS)}, {1})

    def test_none_begins_later_than_its_wait_after_a_cancellation(self):
        self.assertEqual(self.start(until_empty=True), AHEAD)
        self.client.cancel(self.label, self.ids[SLOW + 2])
        self.clock.advance(2 * _ahead.WAIT_SECONDS)
        self.assert_runs(each for each in range(JOBS) if each != SLOW + 2)

    def test_none_begins_later_than_its_wait_after_a_pause(self):
        self.assertEqual(self.start(), AHEAD)
        self.client.pause(self.label)
        self.clock.advance(2 * _ahead.WAIT_SECONDS)
        self.slow_may_end.release()
        eventually(lambda: not self.client.details(self.label).leased)
        self.stop.set()
        self.assert_runs(range(SLOW + 1))

    def test_a_worker_of_two_queues_takes_none(self):
        self.assertEqual(self.start(queues=[self.queue(), self.label], fair=False), 0)

    def test_a_worker_with_a_task_of_one_delivery_takes_none(self):
        self.tasks.task(queue=self.label, name="once", max_deliveries=1)(print)
        self.assertEqual(self.start(), 0)

    def test_a_fair_queue_delivers_none(self):
        self.client.configure(self.label, fair=True)
        self.assertEqual(self.start(until_empty=True), 0)
        self.assert_runs(range(JOBS))

    def test_a_killed_worker_makes_none_a_dead_letter(self):
        self.client.configure(self.label, max_deliveries=2)
        with start_python(PROGRAM, self.label, str(SLOW), stdin=subprocess.PIPE) as worker:
            try:
                worker.stdout.readline()
                self.assertEqual(self.leased_beside_the_slow_job(), AHEAD)
            finally:
                worker.kill()
        eventually(lambda: not self.client.details(self.label).leased)
        again = self.client.take(self.label, 1 + AHEAD)
        self.assertEqual([each.id for each in again], list(self.ids[SLOW : SLOW + 1 + AHEAD]))
        self.assertEqual({(each._expired_leases, each._is_last_attempt) for each in again}, {(1, True)})
