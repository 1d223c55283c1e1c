"""What each operation does."""

import asyncio
import random
import re
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta, timezone
from unittest import mock

import ftqueue
from ftqueue import RejectedError
from ftqueue._connection import _engine
from tests import LIMIT, REPOSITORY, eventually, start_python
from tests.cluster.nodes import WithNodes, ftq, listed


def examples_of_the_manual():
    pages = ("clients/python.md", "reference/python.md", "clients/testing.md")
    text = "".join((REPOSITORY / "ratis-node/docs" / page).read_text(encoding="utf-8") for page in pages)
    return re.findall(r"(?s)```python\n(.*?)```", text)


class OperationTest(WithNodes):
    def setUp(self):
        self.client = self.connect()

    def test_the_seven_classic_operations(self):
        client = self.client
        self.assertEqual(client.qId(4307), -1)
        queue = client.qCreate(4307)
        self.assertEqual((client.qCreate(4307), client.qId(4307), client.queue_id("4307")), (queue,) * 3)
        self.assertRaisesRegex(RejectedError, "QUEUE_EMPTY", client.qPop, queue)
        self.assertIsNone(client.qPush(queue, -1))
        client.push(queue, "007")
        self.assertEqual((client.qSize(queue), client.qTop(queue), client.qPop(queue)), (2, -1, -1))
        self.assertRaisesRegex(RejectedError, "NOT_AN_INT", client.qPop, queue)
        self.assertEqual(client.qDestroy(queue), 1)
        for missing in (queue, -1):
            self.assertRaisesRegex(RejectedError, "NO_SUCH_QUEUE", client.qSize, missing)

    def test_a_schedule_pushes_until_it_is_removed(self):
        client = self.client
        client.create("ticks")
        self.assertRaisesRegex(RejectedError, "MALFORMED.*MON-FRI", client.add_schedule, "tick", "ticks", "x", cron="daily")
        self.assertEqual([client.add_schedule("tick", "ticks", "x", every=1) for _ in range(2)], [True, False])
        (item,) = client.take("ticks", wait=LIMIT)
        self.assertEqual((item.body, item.attributes["schedule"]), (b"x", "tick"))
        self.assertEqual([(each.name, each.pushes > 0) for each in client.schedules()], [("tick", True)])
        client.remove_schedule("tick")
        self.assertRaisesRegex(RejectedError, "NO_SUCH_SCHEDULE", client.remove_schedule, "tick")

    def test_items_keep_their_bytes_and_order(self):
        largest = random.Random(1).randbytes(1 << 20)
        first, second = self.queue(b"", "é"), self.queue()
        self.assertEqual((self.client.push(first, largest).ready, self.client.top(first)), (3, b""))
        self.assertEqual((self.client.move(first, second, 2), self.client.pop(second, 5)), (2, [b"", "é".encode()]))
        self.assertRaisesRegex(RejectedError, "QUEUE_NOT_EMPTY", self.client.destroy, first, if_empty=True)
        self.assertEqual(([item.body for item in self.client.take(first)], self.client.pop(first)), ([largest], []))
        self.assertEqual(self.client.purge(first), 1)

    def test_all_options_of_a_push(self):
        client, queue = self.client, self.queue()
        client.push(queue, "delayed", delay=timedelta(hours=1))
        client.push(queue, "tomorrow", at=datetime.now(timezone.utc) + timedelta(days=1))
        self.assertEqual(
            [client.push(queue, "once", key="k", key_for=600, ids=ids).stored for ids in (False, True)], [True, False]
        )
        pushed = client.push(queue, "a", "b", attributes={"tenant": "acme"}, ids=True)
        _once, *taken = client.take(queue, 9)
        self.assertEqual(
            [(item.id, item.attributes, item.queue) for item in taken], [(each, {"tenant": "acme"}, queue) for each in pushed.ids]
        )
        client.push(queue, "expires", ttl=0.01)
        eventually(lambda: listed(queue)["expires"]["state"] == "dead")
        self.assertEqual([listed(queue)[body]["state"] for body in ("delayed", "tomorrow")], ["delayed"] * 2)

    def test_a_rejection_has_its_detail(self):
        jobs = self.queue("a")
        ftq("queue", "set", jobs, "--max-items", "2")
        ftq("queue", "pause", jobs)
        refused = (ftqueue.commands.push(jobs, *"bcd"), ftqueue.commands.pop(jobs))
        details = [self.client.submit(each).exception(LIMIT).detail for each in refused]
        self.assertEqual(details, [ftqueue.QueueFull(jobs, False, 1, 2, 3), ftqueue.Obstacle.PAUSED])

    def test_settlements(self):
        client, queue = self.client, self.queue("a")
        (item,) = client.take([self.queue(), queue], name="first")
        client.extend(item, 60)
        client.release(item, reason="too early")
        self.assertRaisesRegex(RejectedError, "LEASE_LOST", client.ack, item)
        (item,) = client.take(queue)
        self.assertEqual((item.deliveries, item.failure.reason, item.failure.worker), (2, "too early", "first"))
        client.release(item.lease, uncounted=True)
        (item,) = client.take(queue)
        self.assertEqual((item.deliveries, item.lease.delivery), (2, 3))
        client.reject(item, reason="never")
        (item,) = client.take(queue + ".dead")
        self.assertEqual((item.text, item.failure.reason, item.failure.queue), ("a", "never", queue))
        client.ack(item)
        self.assertEqual(listed(queue), {})

    def test_a_transaction_is_applied_whole_or_not_at_all(self):
        client, jobs, results = self.client, self.queue("a", "b"), self.queue()
        (item,) = client.take(jobs)
        with self.assertRaisesRegex(RejectedError, "NO_SUCH_QUEUE"), client.transaction() as transaction:
            refused = transaction.ack(item)
            transaction.push("py-missing", "A")
        self.assertRaisesRegex(RuntimeError, "not applied", lambda: refused.value)
        with self.assertRaises(ZeroDivisionError), client.transaction() as transaction:
            transaction.ack(item)
            raise ZeroDivisionError
        with client.transaction() as transaction:
            transaction.ack(item)
            pushed, taken = transaction.push(results, "A"), transaction.take(jobs)
        self.assertEqual((pushed.value.ready, taken.value[0].text), (1, "b"))
        self.assertRaisesRegex(RuntimeError, "committed", transaction.commit)

    def test_a_waiting_pop_is_woken_by_the_node_and_ended_by_close(self):
        queue, waiter = self.queue(), self.connect()

        def await_waiter():
            eventually(lambda: waiter._engine().dispatcher._awaits)

        self.assertEqual(self.client.pop(queue, wait=0.05), [])
        with mock.patch.object(_engine, "_CHECK_SECONDS", 1000), ThreadPoolExecutor(1) as thread:
            popped = thread.submit(waiter.pop, queue, wait=1000)
            await_waiter()
            self.client.push(queue, "a")
            self.assertEqual(popped.result(LIMIT), [b"a"])
            taken = thread.submit(waiter.take, queue, wait=1000)
            await_waiter()
            waiter.close()
            self.assertEqual(taken.result(LIMIT), [])

    def test_asyncio(self):
        jobs, results = self.queue(), self.queue()

        async def main():
            async with ftqueue.connect_async(timeout=LIMIT) as client:
                with self.assertRaises(asyncio.TimeoutError):
                    await asyncio.wait_for(client.pop(jobs, wait=1000), 0.1)
                # A command after the cancelled one shows that its last attempt has been answered.
                await client.purge(results)
                (item,), _ = await asyncio.gather(client.take(jobs, wait=LIMIT), client.push(jobs, "a"))
                async with client.transaction() as transaction:
                    transaction.ack(item)
                    transaction.push(results, item.body.upper())
                return await client.pop(results)

        self.assertEqual(asyncio.run(main()), [b"A"])

    def test_the_examples_of_the_manual_run(self):
        examples = [block for block in examples_of_the_manual() if "  client.work(" not in block]
        self.assertGreater(len(examples), 2)
        with start_python("\n".join(examples)) as process:
            errors = process.communicate(timeout=LIMIT)[1]
        self.assertEqual((process.returncode, errors), (0, ""))
        for label in ("jobs", "results"):
            ftq("queue", "destroy", label, "--force")

    def test_the_workers_of_the_manual_run(self):
        examples = [block for block in examples_of_the_manual() if "  client.work(" in block]
        self.assertEqual(len(examples), 2)
        for example in examples:
            self.client.create("jobs")
            self.client.create("results")
            self.client.push("jobs", "one", "two")
            with self.subTest(example), start_python(example) as process:
                try:
                    results = self.client.pop("results", wait=LIMIT) + self.client.pop("results", wait=LIMIT)
                finally:
                    process.terminate()
                errors = process.communicate(timeout=LIMIT)[1]
                self.assertEqual((sorted(results), process.returncode, errors), ([b"ONE", b"TWO"], 0, ""))
            for label in ("jobs", "results"):
                ftq("queue", "destroy", label, "--force")
