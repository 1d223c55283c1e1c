"""Outcomes, results, unique jobs and batches, and the management of queues."""

import asyncio
import dataclasses
import pickle
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from unittest import mock

import ftqueue
from ftqueue import QueueOutcomes, RejectedError, ScheduleOptions, commands
from ftqueue._connection import _engine
from ftqueue._wire import _listings
from tests import LIMIT, eventually
from tests.clock import virtual_clock
from tests.cluster.nodes import WithNodes, listed


class WithJobs(WithNodes):
    def setUp(self):
        self.client = self.connect()
        self.jobs, self.reports = self.queue(), self.queue()
        self.client.configure(self.jobs, keep_done=timedelta(hours=1))
        self.name = f"é {self.jobs}"

    def push(self, *items, **options):
        return self.client.push(self.jobs, *items, ids=True, **options).ids

    def texts(self, **options):
        return [item.text for item in self.client.items(self.jobs, **options)]

    def assert_rejected(self, reason, call, *arguments, **options):
        self.assertRaisesRegex(RejectedError, f"^{reason}: ", call, *arguments, **options)


class ManagementTest(WithJobs):
    def test_items_are_counted_listed_retried_and_deleted_in_each_state(self):
        client, jobs = self.client, self.jobs
        ids = self.push("done", "dead", "retrying", "leased", "ready") + self.push("delayed", delay=600, attributes={"a": "b"})
        done, dead, retrying, _ = client.take(jobs, 4, name="w", lease=600)
        self.assertIsNone(client.ack(done))
        client.reject(dead, reason="never")
        client.release(retrying, delay=600, reason="later")
        queue = client.details(jobs)
        self.assertEqual((queue.ready, queue.leased, queue.delayed, queue.dead, queue.pushed), (1, 1, 2, 1, 6))
        self.assertEqual(queue.outcomes, QueueOutcomes(acknowledged=1, failed=2, dead_lettered=1, done=1))
        for state in ("done", "dead", "retrying", "leased", "ready"):
            self.assertEqual(self.texts(state=state), [state])
        with mock.patch.object(_listings, "_PAGE_ROWS", 1):
            self.assertEqual(self.texts(), ["retrying", "leased", "ready", "delayed", "dead"])
            self.assertEqual([each.label for each in client.queues(jobs + "*")], [jobs, jobs + ".dead"])
        self.assertEqual(self.texts(match="never", body_bytes=2), ["de"])
        self.assertEqual(
            {each.id: each.state for each in client.items(jobs)}, {each["id"]: each["state"] for each in listed(jobs).values()}
        )
        self.assertEqual(client.status(jobs, ids[3]).holder.worker, "w")
        self.assertEqual(client.retry(jobs, *ids[:3]), [None, "dead", "delayed"])
        self.assertEqual(client.delete(jobs, *ids), [None, "ready", "ready", "leased", "ready", "delayed"])

    def test_a_change_leaves_the_other_settings(self):
        expected = self.client.details(self.jobs).settings
        for change in (
            {"max_deliveries": 3},
            {"dead_letters": self.reports},
            {"skip_dead": True},
            {"max_deliveries": 0, "drop_expired": True, "max_items": 5, "max_bytes": 600},
            {"rate": 7, "per": timedelta(minutes=1), "max_leased": 8, "keep_done": timedelta(days=1)},
            {"dead_letters": "", "drop_expired": False, "max_items": 0, "keep_done": timedelta(0)},
        ):
            self.client.configure(queue=self.jobs, **change)
            expected = dataclasses.replace(expected, **change)
            self.assertEqual(self.client.details(self.jobs).settings, expected)

    def test_a_paused_queue_delivers_nothing(self):
        client, jobs = self.client, self.queue("a")
        self.assertEqual([client.pause(jobs), client.pause(jobs), client.details(jobs).paused], [True, False, True])
        self.assertEqual(
            [client.pop(jobs), client.resume(jobs), client.resume(jobs), client.pop(jobs)], [[], True, False, [b"a"]]
        )

    def test_a_worker_that_ends_at_a_paused_queue_names_the_pause(self):
        self.client.push(self.jobs, "a")
        self.client.pause(self.jobs)
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.client.work(self.jobs, self.fail, until_empty=True)
        self.assertIn(f"although jobs may wait: queue '{self.jobs}' is paused", "".join(logged.output))

    def test_a_worker_that_ends_at_a_held_group_says_so(self):
        self.client.push(self.jobs, "bad", "next", group="g")
        self.client.reject(self.client.take(self.jobs)[0].lease)
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.client.work(self.jobs, self.fail, until_empty=True)
        self.assertRegex("".join(logged.output), "although jobs may wait: .* dead letter")

    def test_a_handler_that_ignores_its_cancellation_is_reported_once(self):
        def hang(item):
            self.client.cancel(self.jobs, item.id)
            clock.advance(200)
            eventually(lambda: item.interrupted)
            clock.advance(11)
            eventually(lambda: logged.output)

        self.client.push(self.jobs, "a")
        with self.assertLogs("ftqueue", "WARNING") as logged, virtual_clock() as clock:
            self.client.work(self.jobs, hang, count=1, lease=600)
        self.assertEqual(["ignores its cancellation, and keeps its slot" in line for line in logged.output], [True])

    def test_a_worker_that_ends_names_the_paused_one_of_its_queues(self):
        done = []
        self.client.push(self.jobs, "a")
        self.client.push(self.reports, "b")
        self.client.pause(self.jobs)
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.client.work([self.jobs, self.reports], lambda item: done.append(item.text), until_empty=True)
        self.assertEqual([done, len(logged.output)], [["b"], 1])
        self.assertIn(f"although queue '{self.jobs}' has ready jobs", logged.output[0])

    def test_a_rejected_job_that_cannot_become_a_dead_letter_is_reported(self):
        def reject(item):
            raise ftqueue.PermanentFailureError("no address")

        self.client.configure(self.reports, max_items=1)
        self.client.configure(self.jobs, dead_letters=self.reports)
        self.client.push(self.jobs, "fits", "does not fit")
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.client.work(self.jobs, reject, until_empty=True)
        self.assertEqual([sum(text in line for line in logged.output) for text in ("is a dead letter", "will run again")], [1, 1])


class ResultTest(WithJobs):
    def test_a_status_has_the_result(self):
        for result in (None, b"", bytes(range(256)) * 256):
            (job,) = self.push("a", attributes={"k": "v"})
            self.assertEqual(self.client.status(self.jobs, job, wait=0.01).state, "ready")
            self.assertIs(self.client.ack(*self.client.take(self.jobs), result=result), None if result is None else True)
            item = self.client.status(self.jobs, job, wait=1000)
            self.assertEqual((item.state, item.result, item.body, item.attributes), ("done", result, b"a", {"k": "v"}))
            self.assertIsNotNone(item.done_at)
        self.assert_rejected("NO_SUCH_ITEM", self.client.status, self.jobs, job + "000", wait=1000)
        self.client.configure(self.jobs, keep_done=0)
        self.assert_rejected("ITEM_GONE", self.client.status, self.jobs, job)

    def test_results_of_threads_and_processes_are_kept_unless_too_large(self):
        def handler(item):
            item.result("replaced")
            item.result(bytes(int(item.text)))
            if item.text == "1":
                item.push(self.reports, "x")

        for options in ({"parallel": 3}, {"processes": 1}):
            ids = self.push("0", "1", "65537")
            self.client.work(self.jobs, handler, count=3, backoff=(600, 600), **options)
            items = [self.client.status(self.jobs, each) for each in ids]
            self.assertEqual([(each.result, each.deliveries) for each in items], [(b"", 1), (b"\0", 1), (None, 1)])
            self.assertRegex(items[2].failure.reason, r"^ValueError: a result has at most 65536 .*\n  at handler \(.*\)$")
        self.assertEqual(self.client.size(self.reports), 2)

    def test_an_explicit_result_is_kept_in_a_queue_that_keeps_no_done_jobs(self):
        for parallel, pushes in ((1, False), (1, True), (3, False)):

            def handler(item, pushes=pushes):
                item.result("r")
                if pushes:
                    item.push(self.reports, "x")

            ids = self.client.push(jobs := self.queue(), "a", "b", "c", ids=True).ids
            with self.assertNoLogs("ftqueue", "WARNING"):
                self.client.work(jobs, handler, count=3, parallel=parallel)
            self.assertEqual([self.client.status(jobs, each).result for each in ids], [b"r"] * 3)

    def test_a_job_pushes_to_10_000_groups(self):
        def handler(item):
            for number in range(10_000):
                item.push(self.reports, "x", group=str(number))

        self.client.work(self.queue("a"), handler, count=1)
        self.assertEqual(self.client.purge(self.reports), 10_000)

    def test_a_job_remembers_its_calls_until_it_forgets_them(self):
        def call(item):
            return self.client.push_remembered(item, b"mail", ftqueue.commands.push(self.reports, "x", ids=True))

        (item,) = self.client.take(jobs := self.queue("a"))
        first = call(item)
        self.client.release(item)
        (item,) = self.client.take(jobs)
        self.assertEqual((first[1:], call(item)), ((False, True), ((False, -1, first.pushed.ids), True, True)))
        self.client.release(item, forget_calls=True)
        self.assertFalse(call(*self.client.take(jobs)).skipped)

    def test_the_node_wakes_many_waits_of_the_asyncio_client(self):
        async def handler(item):
            if item.text == "0":
                raise ftqueue.PermanentFailureError
            await item.result(item.text.ljust(60_000))  # Too large for one transaction of all.

        async def main():
            async with ftqueue.connect_async(timeout=LIMIT) as client:
                await client.configure(self.jobs, max_deliveries=5)
                await client.batches.open(self.name, self.reports, "")
                ids = (await client.push(self.jobs, *map(str, range(20)), batch=self.name, ids=True)).ids
                await client.batches.close(self.name)
                waits = asyncio.gather(
                    client.batches.show(self.name, wait=1000), *(client.status(self.jobs, each, wait=1000) for each in ids)
                )
                while len(client._engine().dispatcher._awaits) <= len(ids) and not waits.done():
                    await client.size(self.jobs)
                await client.work(self.jobs, handler, parallel=20, count=20)
                batch, dead, *done = await asyncio.wait_for(waits, LIMIT)
                self.assertEqual((batch.state, batch.done, batch.failed, dead.state), ("blocked", 19, 1, "dead"))
                self.assertEqual([int(each.result) for each in done], list(range(1, 20)))
                self.assertCountEqual([each.id async for each in client.items(self.jobs, state="done")], ids[1:])
                self.assertIn(batch, await client.batches.list())

        with mock.patch.object(_engine, "_CHECK_SECONDS", 1000):
            asyncio.run(main())


class UniqueTest(WithJobs):
    def test_a_duplicate_gets_the_id_of_the_waiting_item(self):
        first = self.push("a", unique="k")
        self.assertEqual(self.client.push(self.jobs, "b", unique="k", ids=True), (False, -1, first))
        self.assertEqual(self.texts(), ["a"])
        with self.client.transaction() as transaction:
            pushed = transaction.push(self.jobs, "c", unique="k", replace=True)
        self.assertEqual((pushed.value.stored, self.texts()), (False, ["c"]))
        self.client.work(self.jobs, lambda item: [item.push(self.jobs, each, unique="k") for each in "de"], count=1)
        self.assertEqual(self.texts(), ["d"])

    def test_a_schedule_pushes_with_its_options(self):
        client, jobs = self.client, self.jobs
        client.add_schedule(jobs, jobs, "tick", every=1, unique=True, ttl=600, group="g", attributes={"a": "b"})
        self.addCleanup(client.remove_schedule, jobs)
        (schedule,) = pickle.loads(pickle.dumps([each for each in client.schedules() if each.name == jobs]))
        self.assertEqual(schedule.options, ScheduleOptions({"a": "b"}, timedelta(minutes=10), "g", f"schedule:{jobs}"))
        (item,) = client.take(jobs, wait=LIMIT)
        self.assertEqual((item.group, item.attributes["a"]), ("g", "b"))
        with self.assertRaisesRegex(RejectedError, "the cluster sets the attributes"):
            client.add_schedule(jobs, jobs, "", every=1, attributes={"schedule": "x"})


class BatchTest(WithJobs):
    def finished(self):
        """Fails unless the wait ends before its timeout, whose read would hide a missing wake-up."""
        thread = ThreadPoolExecutor(1)
        self.addCleanup(thread.shutdown, wait=False)
        return thread.submit(self.client.batches.show, self.name, wait=1000).result(LIMIT)

    def test_a_process_adds_members_to_a_closed_batch_whose_follow_up_has_a_parent(self):
        batches, name, parent = self.client.batches, self.name, self.reports
        batches.open(parent, self.reports, "all")
        self.assertEqual([batches.open(name, self.reports, "part", parent=parent) for _ in "12"], [True, False])
        self.assert_rejected("BATCH_CONFLICT", batches.open, name, self.reports, "other")
        self.push("aa", batch=name)
        self.assertEqual([batches.close(name), batches.close(name)], [True, False])
        self.assert_rejected("BATCH_CLOSED", self.push, "late", batch=name)
        batch = batches.show(name, wait=0.01)
        self.assertEqual((batch.state, batch.pending, batch.parent, batch.time_left.days >= 29), ("closed", 1, parent, True))
        self.client.work(
            self.jobs, lambda item: item.body and item.push(self.jobs, item.body[1:], batch=item.batch), processes=1, count=3
        )
        (report,) = self.client.take(self.reports)
        self.assertEqual((report.attributes, report.batch), ({"batch": name, "done": "3", "failed": "0"}, parent))
        self.assertEqual(batches.show(name).follow_up, report.id)
        batches.remove(parent)
        self.assert_rejected("NO_SUCH_BATCH", batches.show, parent, wait=1000)

    def test_a_batch_ends_at_its_time_limit(self):
        self.client.batches.open(self.name, self.reports, "", within=0.2, always=True)
        batch = self.finished()
        self.assertEqual((batch.state, batch.timed_out), ("finished", True))

    def test_a_dead_member_blocks_its_batch_and_ends_the_wait(self):
        batches = self.client.batches
        batches.open(self.name, self.reports, "")
        self.push("a", batch=self.name)
        batches.close(self.name)
        self.client.reject(self.client.take(self.jobs)[0])
        batch = self.finished()
        self.assertEqual((batch.state, batch.failure, self.client.size(self.reports)), ("blocked", "1 member has failed", 0))
        self.assertEqual([batches.close(self.name, always=True) for _ in "12"], [True, False])
        self.assertEqual(self.client.take(self.reports)[0].attributes["failed"], "1")

    def test_a_blocked_batch_says_why_and_is_waited_for(self):
        batches = self.client.batches
        batches.open(self.name, self.reports, "")
        self.client.destroy(self.reports)
        batches.close(self.name)
        self.assertIn("NO_SUCH_QUEUE", batches.show(self.name).failure)
        self.client.create(self.reports)
        self.assertEqual(self.finished().state, "finished")

    def test_a_handler_splits_its_job_into_a_child_batch(self):
        jobs, pages, chapters = self.queue("one"), self.queue(), self.queue()

        def split(item):
            item.open_batch(jobs, chapters, item.body)
            item.push(pages, "a", "b", batch=jobs)
            item.close_batch(jobs)

        self.client.work(jobs, split, processes=1, count=1)
        self.assertEqual((self.client.batches.show(jobs).state, self.client.size(chapters)), ("closed", 0))
        self.client.pop(pages, 2)
        self.assertEqual(self.client.take(chapters, wait=LIMIT)[0].attributes["done"], "2")

    def test_a_rejected_member_is_a_counted_failure(self):
        (job,) = self.push("a")
        self.client.work(self.jobs, lambda item: item.push(self.jobs, "b", batch=self.name), count=1, backoff=(600, 600))
        item = self.client.status(self.jobs, job)
        self.assertEqual((item.state, item.deliveries), ("delayed", 1))
        self.assertRegex(item.failure.reason, "^RejectedError: NO_SUCH_BATCH: .*$")

    def test_the_list_has_all_pages(self):
        names = [f"{self.name} {number:03}" for number in range(501)]
        for name in names:
            self.client.submit(commands.open_batch(name, self.reports, ""))
            self.addCleanup(self.client.submit, commands.remove_batch(name))
        self.assertEqual([each.name for each in self.client.batches.list() if each.queue == self.reports], names)
