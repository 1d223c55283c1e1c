"""How a job and a worker end, for threads, tasks and processes alike."""

import asyncio
import os
import sys
import threading
import unittest
from contextlib import suppress
from unittest import mock

import ftqueue
from ftqueue import WorkerFaultError, testing
from ftqueue._connection._failures import NoRelayError
from ftqueue._wire import _replies
from ftqueue._worker._excuses import Excuses
from tests import LIMIT, eventually, start_python
from tests.clock import virtual_clock
from tests.unit.test_worker import ACK, EXTEND, GIVE_BACK, TAKE, TRANSACTION, WithEndlessQueue

PUSH, PUSH_WITH_OPTIONS, OPEN_BATCH, CLOSE_BATCH, COUNTED, UNCOUNTED, REJECTED = 0x03, 0x10, 0x56, 0x23, 1, 2, 3
MODES = ("threads", "tasks", "processes")
PROGRAM = """
import asyncio, time

def handle(item):
    print("started", flush=True)
    time.sleep(1000)

async def handle_async(item):
    print("started", flush=True)
    await asyncio.sleep(1000)

async def main():
    async with ftqueue.connect_async(sys.argv[1]) as client:
        await client.work("q", handle_async, grace=0.1)

ftqueue.worker.GRACE_SECONDS = 0.2
if sys.argv[2] == "tasks":
    asyncio.run(main())
else:
    with ftqueue.connect(sys.argv[1]) as client:
        client.work("q", handle, processes=1 if sys.argv[2] == "processes" else None, grace=0.1)
"""


class JobEndsTest(WithEndlessQueue):
    def work(self, mode, handler, **options):
        """Returns the settlements of one worker, each as ACK, COUNTED or UNCOUNTED."""
        self.fake.executed.clear()
        if mode == "tasks":
            self.work_async(handler, **options)
        else:
            with self.connect(*self.fake.nodes) as client:
                client.work("q", handler, processes=1 if mode == "processes" else None, **options)
        return self.settlements()

    def settlements(self):
        return [ACK] * len(self.executed(ACK)) + [each[17] for each in self.executed(GIVE_BACK)]

    def at_timeout_and_at_stop(self, mode, handler):
        stop = threading.Event()
        stopping = lambda item: stop.set() or handler(item)  # noqa: E731
        at_timeout = self.work(mode, handler, timeout=0.01, count=1)
        with virtual_clock():
            return at_timeout + self.work(mode, stopping, stop=stop, grace=0)

    def test_a_thread_that_has_seen_the_interrupt_is_done_only_if_it_clears_it(self):
        def gives_up(item):
            eventually(lambda: item.interrupted)

        def finishes(item):
            gives_up(item)
            item.interrupted = False

        def never_looks(item):
            eventually(lambda: item._run.interrupted)
            repr(item)

        def exits(item):
            never_looks(item)
            sys.exit(0)

        for handler, done in ((gives_up, False), (exits, False), (finishes, True), (never_looks, True)):
            with self.subTest(handler.__name__):
                self.assertEqual(self.at_timeout_and_at_stop("threads", handler), [ACK, ACK] if done else [COUNTED, UNCOUNTED])

    def test_a_task_that_swallows_its_cancellation_is_done_only_if_it_takes_it_back(self):
        async def swallows(item):
            with suppress(asyncio.CancelledError):
                await asyncio.sleep(LIMIT)

        async def clears(item):
            await swallows(item)
            item.interrupted = False

        async def uncancels(item):
            await swallows(item)
            asyncio.current_task().uncancel()

        self.assertEqual(self.at_timeout_and_at_stop("tasks", swallows), [COUNTED, UNCOUNTED])
        for handler in (clears, uncancels) if sys.version_info >= (3, 11) else (clears,):
            self.assertEqual(self.at_timeout_and_at_stop("tasks", handler), [ACK, ACK])

    def test_an_exit_is_never_success(self):
        for mode in MODES:
            for code in (0, None):
                with self.assertLogs("ftqueue"):
                    settled = self.work(mode, lambda item, code=code: (item.push("q", "a"), sys.exit(code)), count=1)
                self.assertEqual((settled, self.executed(PUSH)), ([REJECTED], []), mode)
            self.assertRaisesRegex(WorkerFaultError, r"SystemExit\(1\)", self.work, mode, lambda item: sys.exit(1), count=1)
        self.assertRaisesRegex(ftqueue.PermanentFailureError, "standalone_mode", testing.call, lambda item: sys.exit(), "")

    def test_one_signal_ends_the_program_after_the_grace_period_and_uses_up_no_delivery(self):
        for mode in MODES:
            self.fake.executed.clear()
            with self.subTest(mode), start_python(PROGRAM, self.fake.nodes[0].address, mode) as process:
                self.addCleanup(process.kill)
                self.assertEqual(process.stdout.readline(), "started\n")
                process.terminate()
                self.assertEqual((process.wait(LIMIT), self.settlements()), (0, [UNCOUNTED]))
                self.assertRegex(process.stderr.read(), r"item 1-\d\.1 of queue 'q' goes back uncounted")

    def test_a_job_may_finish_within_the_grace_period(self):
        stop = threading.Event()

        def handler(item):
            stop.set()
            for extensions in (1, 2):
                clock.advance(49)
                eventually(lambda extensions=extensions: len(self.executed(EXTEND)) == extensions)
            self.assertFalse(item.interrupted)

        with virtual_clock() as clock:
            self.assertEqual(self.work("threads", handler, stop=stop, grace=100, lease=30), [ACK])
        self.assertRaisesRegex(ValueError, "grace must be", self.work, "threads", id, grace=-1)

    def test_the_jobs_that_were_done_before_a_long_job_met_a_fault_prove_nothing(self):
        def long_job_comes_back(command):
            if command[0] == TAKE and self.taken >= 4:
                self.taken = 0
            return self.reply_to(command)

        def handler(item):
            if item.body == b"\0":
                runs.append(item)
                eventually(lambda: len(runs) == 2 and (item is runs[0] or self.executed(GIVE_BACK)))
                raise ImportError

        runs = []
        self.fake.reply_to = long_job_comes_back
        self.assertEqual(self.work("threads", handler, parallel=2, count=5), [ACK] * 3 + [UNCOUNTED] * 2)

    def test_a_missing_relay_is_uncounted_although_other_jobs_succeed(self):
        def first_job_comes_back(command):
            if command[0] == TAKE and self.taken >= 3:
                self.taken = 0
            return self.reply_to(command)

        def handler(item):
            if item.body == b"\0":
                raise fault("broken")

        self.fake.reply_to = first_job_comes_back
        for mode in ("threads", "processes"):
            for fault, uncounted in ((WorkerFaultError, 1), (NoRelayError, 2)):
                with self.subTest(mode=mode, fault=fault):
                    self.taken = 0
                    self.assertEqual(self.work(mode, handler, count=5).count(UNCOUNTED), uncounted)

    def test_a_worker_that_has_finished_no_job_logs_its_faults_as_one_error(self):
        def errors(*ends):
            left = list(ends)

            def handler(item):
                if end := left.pop(0):
                    raise end("no pillow")

            with self.assertLogs("ftqueue") as logged, suppress(WorkerFaultError):
                self.work("threads", handler, count=len(ends))
            return [each.getMessage() for each in logged.records if each.levelname == "ERROR"]

        (line,) = errors(*[ImportError] * 7)
        self.assertRegex(line, "finished no job.* 3 times.*ImportError: no pillow")
        (line,) = errors(*[WorkerFaultError] * 4)
        self.assertIn("the worker has ended", line)
        self.assertEqual(errors(ImportError, ImportError, KeyError, KeyError) + errors(None, *[ImportError] * 4), [])

    def test_a_returned_text_is_reported_once(self):
        for mode, returned in zip(MODES, ("4", b"4", "4"), strict=True):
            with self.assertLogs("ftqueue") as logged:
                self.work(mode, lambda item, returned=returned: returned, count=3)
            (line,) = logged.output
            self.assertRegex(line, "of queue 'q' is dropped.*item.result")
        with self.assertNoLogs("ftqueue"):
            self.work("threads", lambda item: 4, count=1)

    def test_a_dict_as_an_item_gets_its_own_hint(self):
        self.assertRaisesRegex(TypeError, "dict; encode it, for example with json.dumps", ftqueue.commands.push, "q", {"a": 1})
        self.assertRaisesRegex(TypeError, r"\*items", ftqueue.commands.push, "q", ["a"])

    def test_a_child_batch_is_opened_filled_and_closed_in_the_acknowledgement(self):
        def handler(item):
            item.open_batch("child", "q", "then", parent="parent")
            item.push("q", "a", batch="child")
            item.close_batch("child")

        for mode in MODES:
            self.work(mode, handler, count=1)
            (done,) = [each for each in self.fake.executed if each[0] == TRANSACTION]
            self.assertEqual([step[0] for step in _replies.bodies(done[1:])], [ACK, OPEN_BATCH, PUSH_WITH_OPTIONS, CLOSE_BATCH])

    def test_a_handler_cannot_close_a_batch_ahead_of_its_members(self):
        client, async_client = self.connect(*self.fake.nodes), ftqueue.connect_async(self.fake.nodes[0].address)
        for mode in MODES:
            close = (async_client if mode == "tasks" else client).batches.close
            self.work(mode, lambda item, close=close: item.push("q", "a", batch="child") or close("child"), count=1)
            self.assertIn(b"call item.close_batch", self.executed(GIVE_BACK)[0])
        self.assertEqual(self.work("threads", lambda item: client.batches.close("other"), count=1), [ACK])

    def test_each_process_is_initialized_and_replaced_after_its_jobs(self):
        initialized = []

        def handler(item):
            item.push("q", f"{os.getpid()} {initialized == [os.getpid()]}")

        self.work("processes", handler, count=5, jobs_per_process=2, initializer=lambda: initialized.append(os.getpid()))
        pids, ready = zip(*(each[10:].split() for each in self.executed(PUSH)), strict=True)
        self.assertEqual(([pids.count(each) for each in pids], set(ready)), ([2, 2, 2, 2, 1], {b"True"}))
        self.assertRaisesRegex(ValueError, "give processes too", self.work, "threads", id, jobs_per_process=2)

    def test_an_initializer_that_fails_is_a_fault_of_the_worker(self):
        for initializer, told in (
            (lambda: 1 / 0, "the initializer raised ZeroDivisionError"),
            (lambda: os._exit(3), "exited with code 3 in the initializer"),
            (lambda: asyncio.sleep(0), "plain function"),
        ):
            self.assertRaisesRegex(WorkerFaultError, told, self.work, "processes", id, initializer=initializer)
            self.assertEqual((set(self.settlements()), len(self.settlements()) >= 3), ({UNCOUNTED}, True))


def item(number, uncounted=0, taken=0, failed=0):
    lease = ftqueue.Lease(1, number, 1 + uncounted)
    failure = ftqueue.Failure("fault", _replies._time(failed.to_bytes(8, "big")), "q", "")
    return ftqueue.Item(b"", lease, f"1-{number}", "q", 1, {}, None, failure, _taken_millis=taken)


class ExcusesTest(unittest.TestCase):
    def setUp(self):
        self.excuses = Excuses()

    def test_a_worker_that_never_succeeded_excuses_everything(self):
        self.assertTrue(all(self.excuses.excuse(item(1, take, take, take - 1), take) for take in range(1, 50)))

    def test_only_a_success_since_the_first_excuse_counts(self):
        self.excuses.succeeded(item(9, taken=100), 1)
        self.assertTrue(self.excuses.excuse(item(1, taken=200), 2))
        self.assertTrue(self.excuses.excuse(item(1, 1, 300, 250), 3))
        self.excuses.succeeded(item(8, taken=200), 2)
        self.assertTrue(self.excuses.excuse(item(1, 2, 400, 350), 4))
        self.excuses.succeeded(item(7, taken=300), 3)
        self.assertFalse(self.excuses.excuse(item(1, 3, 500, 450), 5))

    def test_the_record_tells_of_an_excuse_by_another_worker(self):
        self.excuses.succeeded(item(9, taken=100), 1)
        self.assertEqual([self.excuses.excuse(item(at, 1, 200, at), 2) for at in (100, 101)], [False, True])

    def test_any_success_counts_after_ten_excuses(self):
        self.excuses.succeeded(item(99), 1)
        self.assertEqual([self.excuses.excuse(item(each, each), 2) for each in (9, 10)], [True, False])

    def test_only_the_latest_items_are_remembered(self):
        with mock.patch("ftqueue._worker._excuses._MOST_REMEMBERED", 2):
            for number in (1, 2, 1, 3):
                self.excuses.excuse(item(number), 1)
            self.excuses.succeeded(item(9), 2)
            self.assertEqual([self.excuses.excuse(item(each), 3) for each in (1, 3, 2)], [False, False, True])
