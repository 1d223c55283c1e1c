"""Checkpoints, progress and cancellation on real nodes, for threads, tasks and processes alike."""

import asyncio
import multiprocessing
import os
import signal
import sqlite3
import tempfile
from contextlib import closing, suppress
from functools import partial
from unittest import mock

import ftqueue
from ftqueue import Cancelled, JobCancelledError, Progress, RejectedError, commands
from ftqueue._outbox import relay
from ftqueue._worker._once import known
from tests import LIMIT
from tests.clock import virtual_clock
from tests.cluster.long_handlers import Job, finished
from tests.cluster.nodes import WithNodes


class WithJob(WithNodes):
    def setUp(self):
        self.client = self.connect()
        self.jobs, self.results = self.queue(), self.queue()
        self.client.configure(self.jobs, keep_done=600)
        (self.id,) = self.client.push(self.jobs, "job", ids=True).ids

    def status(self, **options):
        return self.client.status(self.jobs, self.id, **options)

    def outcomes(self):
        found = self.client.details(self.jobs).outcomes
        return {name: count for name in ("acknowledged", "failed", "cancelled") if (count := getattr(found, name))}


class ClientTest(WithJob):
    def test_checkpoints_stay_with_a_dead_letter_until_a_retry_from_the_start(self):
        (item,) = self.client.take(self.jobs)
        with self.client.transaction() as transaction:
            transaction.checkpoint(item, "é", (1, "\n"))
        self.client.progress(item, 3, text="é" * 200)
        self.assertEqual((self.status().checkpoints, self.status().progress), ({"é": [1, "\n"]}, Progress(3, None, "é" * 128)))
        for from_start, expected in ((False, {"é": [1, "\n"]}), (True, {})):
            self.client.reject(item)
            self.assertEqual(self.client.retry(self.jobs, self.id, from_start=from_start), ["dead"])
            (item,) = self.client.take(self.jobs)
            self.assertEqual(item.checkpoints, expected)

    def test_a_cancellation_or_the_acknowledgement_wins(self):
        self.client.push(self.jobs, "other")
        first, second = self.client.take(self.jobs, 2)
        self.client.ack(second)

        async def main():
            async with ftqueue.connect_async(timeout=LIMIT) as client:
                waiting = client.status(self.jobs, first.id, wait=LIMIT)
                return await asyncio.gather(waiting, client.cancel(self.jobs, first.id, second.id))

        ended, states = asyncio.run(main())
        self.assertEqual((ended.state, states), ("cancelled", ["leased", None]))
        self.assertEqual(self.client.submit(commands.ack(first)).exception(LIMIT).detail, Cancelled())
        self.assertRaises(RejectedError, self.client.checkpoint, first, "a", 1)
        listed = [[each.id for each in self.client.items(self.jobs, state=state)] for state in ("cancelled", "done", "dead")]
        self.assertEqual((listed, self.outcomes()), ([[first.id], [second.id], []], {"acknowledged": 1, "cancelled": 1}))

    def test_the_job_of_a_task_is_cancelled(self):
        tasks = ftqueue.Tasks(timeout=LIMIT)
        self.addCleanup(tasks.close)
        job = tasks.task(queue=self.jobs)(print).using(delay=600).enqueue()
        self.assertEqual((asyncio.run(job.cancel_async()), job.cancel()), (True, False))
        self.assertRaises(JobCancelledError, job.result, wait=LIMIT)


class ThreadsTest(WithJob):
    def work(self, handler, **options):
        self.client.work(self.jobs, lambda item: finished(handler(Job(item))), count=1, backoff=(0, 0), **options)

    def test_each_stop_hands_the_job_over_without_a_failure_or_a_repeated_push(self):
        async def handler(job):
            for row in range(job.item.checkpoints.get("row", 0), 3):
                job.item.push(self.results, str(row))
                job.item.progress(row, 3), job.item.progress(row + 1, 3)
                stop.set()
                with suppress(Exception):
                    await job.checkpoint("row", row + 1)

        with self.assertNoLogs("ftqueue", "WARNING"):
            for row in (1, 2, 3):
                self.work(handler, stop=(stop := multiprocessing.Event()))
                item = self.status()
                self.assertEqual((item.checkpoints, item.progress, item.deliveries), ({"row": row}, Progress(row, 3), 0))
            self.work(handler)
        self.assertEqual((self.client.pop(self.results, 9), self.outcomes()), ([b"0", b"1", b"2"], {"acknowledged": 1}))

    def test_a_stale_worker_stores_neither_value_nor_push(self):
        async def handler(job):
            self.client.release(job.item)
            self.client.checkpoint(self.client.take(self.jobs)[0], "row", "newer")
            job.item.push(self.results, "stale")
            with suppress(BaseException):
                await job.checkpoint("row", "stale")

        self.work(handler)
        self.assertEqual((self.status().checkpoints, self.client.size(self.results)), ({"row": "newer"}, 0))

    def test_a_retry_has_the_newest_cursor_and_no_later_push(self):
        async def handler(job):
            for row in range(20):
                await job.checkpoint("row", row)
                job.item.push(self.results, "a")
            self.crash()

        self.work(handler)
        self.assertEqual((self.status().checkpoints, self.client.size(self.results)), ({"row": 19}, 19))
        self.assertEqual(self.outcomes(), {"failed": 1})

    def crash(self):
        raise OSError("on purpose")

    def test_a_cancellation_interrupts_at_the_next_extension_and_is_no_failure(self):
        async def handler(job):
            self.client.cancel(self.jobs, self.id)
            clock.advance(200)
            await job.until(lambda: job.item.interrupted)

        with self.assertNoLogs("ftqueue", "WARNING"), virtual_clock() as clock:
            self.work(handler, lease=600)
        self.assertEqual(self.outcomes(), {"cancelled": 1})

    def test_the_cancellation_of_a_running_job_with_a_group_gets_a_warning(self):
        async def handler(job):
            self.client.cancel(self.jobs, job.item.id)

        self.client.purge(self.jobs)
        self.client.push(self.jobs, "a", group="g")
        with self.assertLogs("ftqueue", "WARNING") as logs:
            self.work(handler)
        self.assertIn("the next job of group 'g' may have run beside it", logs.output[0])

    def test_a_cancellation_keeps_only_the_pushes_of_what_once_has_committed(self):
        async def handler(job):
            with closing(connect()) as database:
                for part in "abc":
                    job.item.once(database, part, lambda part=part: bool(job.item.push(self.results, part)))
                    if part == "b":
                        job.item.push(self.results, "dropped")
                        self.client.cancel(self.jobs, self.id)
                    await job.checkpoint("part", part)

        self.addCleanup((directory := tempfile.TemporaryDirectory()).cleanup)
        connect = partial(sqlite3.connect, f"{directory.name}/shop.db", timeout=LIMIT)
        with closing(connect()) as database:
            ftqueue.create_once_table(database)
        with mock.patch.dict(known._sources), mock.patch.object(relay, "DRAIN_SECONDS", LIMIT):
            ftqueue.add_once_database(connect)
            self.work(handler)
        self.assertEqual((self.client.pop(self.results, 9), self.outcomes()), ([b"a", b"b"], {"cancelled": 1}))

    def test_checkpoints_that_are_too_large_together_make_a_dead_letter(self):
        async def handler(job):
            for name in "ab":
                with suppress(BaseException):
                    await job.step(name, lambda: "x" * 31_000)

        self.work(handler)
        self.assertEqual((self.status().state, [*self.status().checkpoints]), ("dead", ["a"]))
        self.assertIn("too large", self.status().failure.reason)


class ProcessesTest(ThreadsTest):
    def work(self, handler, **options):
        super().work(handler, processes=1, **options)

    def crash(self):
        os.kill(os.getpid(), signal.SIGKILL)


class AsyncioTest(ThreadsTest):
    def work(self, handler, **options):
        async def main():
            async with ftqueue.connect_async(timeout=LIMIT) as client:
                await client.work(self.jobs, lambda item: handler(Job(item)), count=1, backoff=(0, 0), **options)

        asyncio.run(main())
