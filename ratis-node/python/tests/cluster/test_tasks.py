"""Tasks on real nodes, with the worker's command."""

import asyncio
import json
import multiprocessing
import os
import re
import sqlite3
import subprocess
import sys
import tempfile
import threading
import uuid
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from unittest import mock

from ftqueue import (
    JobCancelledError,
    JobFailedError,
    PermanentFailureError,
    ResultNotKeptError,
    Tasks,
    connect_async,
    create_once_table,
    current_item,
    worker,
)
from tests import LIMIT, REPOSITORY, SOURCE, eventually
from tests.cluster.nodes import WithNodes

QUICKLY = (0.01, 0.01)


class TasksTest(WithNodes):
    def setUp(self):
        self.client, self.label = self.connect(), f"py-{uuid.uuid4().hex[:12]}"
        self.tasks = self.new_tasks(keep_done=60)
        self.double = self.define("double", lambda number: 2 * number)

    def new_tasks(self, **options):
        tasks = Tasks(timeout=LIMIT, **options)
        self.addCleanup(tasks.close)
        return tasks

    def define(self, name, function, tasks=None, **options):
        return (tasks or self.tasks).task(name=name, **{"queue": self.label} | options)(function)

    def start(self, tasks=None, **options):
        stop, thread = threading.Event(), ThreadPoolExecutor(1)
        self.addCleanup(thread.shutdown)
        self.addCleanup(stop.set)
        thread.submit((tasks or self.tasks).work, stop=stop, backoff=QUICKLY, **options)

    def test_a_worker_with_a_task_of_one_delivery_leaves_no_take_with_the_node(self):
        for most, holds in (2, True), (1, False):
            task = self.define(f"at-most-{most}", lambda: None, max_deliveries=most)
            with mock.patch.object(worker, "HoldingWait", wraps=worker.HoldingWait) as holding:
                task.enqueue()
                task.enqueue()
                self.tasks.work(count=2)
            self.assertEqual(holding.called, holds)

    def test_each_fork_of_a_task_stores_its_equal_call_also_inside_once(self):
        def in_forks():
            for _ in range(2):
                fork = multiprocessing.get_context("fork").Process(target=child.enqueue)
                fork.start()
                fork.join(LIMIT)

        def parent():
            in_forks()
            with closing(sqlite3.connect(":memory:")) as database:
                create_once_table(database)
                current_item().once(database, "forks", in_forks)

        child = self.define("child", lambda: None, queue=f"{self.label}-children")
        self.define("parent", parent).enqueue()
        self.tasks.work(self.label, count=1)
        self.assertEqual(self.client.size(child.queue), 4)

    def test_a_job_before_the_first_worker_creates_its_queue_and_has_a_result(self):
        job = self.double.enqueue(21)
        self.assertRaisesRegex(TimeoutError, "still ready", job.result, wait=0.01)
        self.start()
        self.assertEqual((job.result(wait=LIMIT), self.double.job(job.id).result()), (42, 42))

    def test_async_calls_need_no_thread_on_any_loop_and_in_a_fork(self):
        async def main():
            with mock.patch.object(asyncio.get_running_loop(), "run_in_executor", side_effect=AssertionError("a thread")):
                jobs = await asyncio.gather(*map(self.double.using(delay=600).enqueue_async, range(20)))
                waits = [asyncio.create_task(each.result_async(wait=LIMIT)) for each in jobs]
                self.assertEqual(await (await self.double.enqueue_async(21)).result_async(wait=LIMIT), 42)
                self.assertEqual([await each.cancel_async() for each in jobs], [True] * 20)
                self.assertEqual(set(map(type, await asyncio.gather(*waits, return_exceptions=True))), {JobCancelledError})
                async with connect_async() as client:
                    engine = client._engine()
                self.assertFalse(engine.thread.is_alive())

        asyncio.run(self.double.using(delay=600).enqueue_async(0))
        fork = multiprocessing.get_context("fork").Process(target=lambda: asyncio.run(main()))
        fork.start()
        self.start()
        with ThreadPoolExecutor(2) as threads:
            list(threads.map(asyncio.run, [main(), main()]))
        fork.join(LIMIT)
        self.assertEqual(fork.exitcode, 0)

    def test_a_cancelled_wait_for_a_result_ends_at_the_node_and_leaves_the_job(self):
        async def main():
            wait = asyncio.create_task(job.result_async(wait=10 * LIMIT))
            await asyncio.to_thread(eventually, lambda: dispatcher._awaits)
            wait.cancel()
            await asyncio.to_thread(eventually, lambda: not dispatcher._awaits)
            return wait.cancelled()

        job, dispatcher = self.double.enqueue(1), self.tasks.client._engine().dispatcher
        self.assertEqual((asyncio.run(main()), job.status().state), (True, "ready"))

    def test_without_keep_done_the_result_names_the_remedy_and_none_is_not_missed(self):
        tasks = self.new_tasks()
        job = self.define("nothing", lambda: None, tasks).enqueue()
        with self.assertNoLogs("ftqueue", "WARNING"):
            tasks.work(until_empty=True)
        self.assertRaisesRegex(ResultNotKeptError, "give keep_done", job.result)

    def test_failures_are_retried_until_their_limit(self):
        def flaky(good_delivery):
            if not good_delivery:
                raise PermanentFailureError("never")
            return 1 // (current_item().deliveries == good_delivery)

        task = self.define("flaky", flaky, max_deliveries=3)
        third, fourth, never = task.enqueue(3), task.enqueue(4), task.enqueue(0)
        self.start()
        self.assertEqual(third.result(wait=LIMIT), 1)
        self.assertRaisesRegex(JobFailedError, r"(?s)ZeroDivisionError.*at flaky \(", fourth.result, wait=LIMIT)
        self.assertRaisesRegex(JobFailedError, "is dead: never", never.result, wait=LIMIT)
        self.assertEqual(self.client.details(self.label).outcomes.failed, 2 + 3 + 1)

    def test_the_last_delivery_of_a_task_runs_alone_after_an_expired_lease(self):
        self.client.create(self.label)
        jobs = [self.define(f"at-most-{most}", lambda: None, max_deliveries=most).enqueue() for most in (2, 3)]
        self.client.take(self.label, 2, lease=1)
        eventually(lambda: self.client.details(self.label).ready == 2)
        with self.assertLogs("ftqueue", "WARNING") as logs:
            self.tasks.work(until_empty=True, parallel=4)
        (alone,) = [line for line in logs.output if "possible crash" in line]
        self.assertRegex(alone, f"item {jobs[0].id} .* runs alone after 1 possible crash:")

    def test_old_workers_leave_new_jobs_to_new_workers_and_bury_garbage(self):
        newer = self.new_tasks(keep_done=60)
        jobs = [
            self.define("triple", lambda number: 3 * number, newer, max_deliveries=1).enqueue(1),
            self.define("double", lambda number, plus: 2 * number + plus, newer, max_deliveries=1).enqueue(1, plus=5),
        ]
        (garbage,) = self.client.push(self.label, "double(1)", ids=True).ids
        self.tasks.work(count=3, parallel=3, backoff=QUICKLY)
        self.assertEqual(self.client.status(self.label, garbage).state, "dead")
        self.assertEqual([job.status().deliveries for job in jobs], [1, 1])
        self.start(newer)
        self.assertEqual([job.result(wait=LIMIT) for job in jobs], [3, 7])

    def test_delays_groups_and_unique_keys_of_two_tasks(self):
        later = self.double.using(delay=600, group="acme").enqueue(1).status()
        self.assertEqual((later.state, later.group), ("delayed", "acme"))
        for key in ("7", "7" * 300):
            first, second = (self.double.using(unique=key).enqueue(7) for _ in range(2))
            other = self.define(f"other{len(key)}", lambda: 0).using(unique=key).enqueue()
            self.assertEqual((first.stored, second.stored, second.id, other.stored), (True, False, first.id, True))

    def test_a_batch_with_members_from_a_task_and_a_transaction(self):
        counts = []
        report = self.define("report", lambda: counts.append(current_item().attributes["done"]), queue=f"{self.label}-reports")
        member = self.double.using(batch=self.label)
        split = self.define("split", lambda: member.enqueue_with(current_item(), 1))
        with report.after_batch(self.label) as batch:
            split.using(batch=batch).enqueue()
            with self.client.transaction() as transaction:
                member.enqueue_with(transaction, 2)
        self.start(parallel=2)
        self.assertEqual(eventually(lambda: counts), ["3"])

    def test_a_task_that_resumes_loses_no_call_that_equals_an_earlier_one(self):
        pay, unsent = self.define("pay", lambda cents: None, queue=f"{self.label}-payments"), [500, 700, 500]

        def refund():
            while unsent:
                pay.enqueue(unsent.pop())
                if current_item().deliveries == 1:
                    raise OSError("on purpose")

        self.define("refund", refund).enqueue()
        self.tasks.work(self.label, count=2, backoff=QUICKLY)
        self.assertEqual([json.loads(each.body)["args"] for each in self.client.items(pay.queue)], [[500], [700], [500]])

    def test_a_retry_enqueues_only_the_calls_that_differ_or_are_not_remembered(self):
        mail, ids = self.define("mail", lambda *words: None, queue=f"{self.label}-mail").using(remember=True), []
        report = self.define("report", lambda: None, queue=f"{self.label}-reports")

        async def parent():
            run = current_item().deliveries
            jobs = [mail.enqueue("equal"), await mail.enqueue_async("equal"), mail.using(delay=600 + run).enqueue("later")]
            with report.after_batch(self.label) as batch:
                jobs.append(mail.using(batch=batch).enqueue("member"))
            ids.append([each.id for each in jobs])
            mail.enqueue("differs", run)
            mail.using(remember=False).enqueue("again")
            mail.using(unique="k").enqueue("unique")
            mail.enqueue_with(current_item(), "with the acknowledgement")
            return 1 // (run == 3)

        self.define("parent", parent).enqueue()
        self.tasks.work(self.label, count=3, backoff=QUICKLY)
        once = dict.fromkeys(("later", "member", "unique", "with the acknowledgement"), 1)
        counts = Counter(json.loads(each.body)["args"][0] for each in self.client.items(mail.queue))
        self.assertEqual((counts, ids), ({"equal": 2, "differs": 3, "again": 3, **once}, ids[:1] * 3))

    def test_the_example_of_the_manual_runs_on_threads_and_in_processes(self):
        page = (REPOSITORY / "ratis-node/docs/clients/tasks.md").read_text(encoding="utf-8").replace('"mail"', f'"{self.label}"')
        module, producer, many, test, _ = re.findall(r"(?s)```py\n(.*?)```", page)
        command = re.search(r"(?m)^python (-m ftqueue work .*)$", page)[1]
        with tempfile.TemporaryDirectory() as directory:
            Path(directory, "shop.py").write_text(module)
            where = {"cwd": directory, "env": os.environ | {"PYTHONPATH": str(SOURCE)}, "text": True}
            subprocess.run([sys.executable, "-c", f"{test}\ntest_send()"], check=True, timeout=LIMIT, **where)
            for words in (command, command.replace("--parallel", "--processes")):
                with subprocess.Popen([sys.executable, *words.split()], stderr=subprocess.PIPE, **where) as worker:
                    try:
                        printed = subprocess.check_output([sys.executable, "-c", producer], timeout=LIMIT, **where)
                    finally:
                        worker.terminate()
                    first = ".* INFO ftqueue: the worker has changed queue .* to 1:00:00\n" if words == command else ""
                    self.assertRegex(worker.stderr.read(), f"^{first}.* INFO ftqueue: the worker takes jobs from {self.label}\n$")
                self.assertEqual((printed, worker.returncode), ("sent order 7\n", 0))
            self.client.destroy(self.label)
            subprocess.run([sys.executable, "-c", many], check=True, timeout=LIMIT, **where)
        self.assertEqual([json.loads(each.body)["args"] for each in self.client.items(self.label)], [[n] for n in range(5000)])
