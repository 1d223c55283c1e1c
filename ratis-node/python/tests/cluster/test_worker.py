"""What becomes of an item when its handler or its worker succeeds or fails."""

import asyncio
import signal
import subprocess
import sys
import threading
from queue import SimpleQueue

import ftqueue
from ftqueue import PermanentFailureError, RejectedError, WorkerFaultError, worker
from tests import LIMIT, eventually, start_python
from tests.clock import virtual_clock
from tests.cluster.nodes import WithNodes, ftq, listed

PROGRAM = """
import multiprocessing, time

def handle(item):
    child = multiprocessing.get_context("fork").Process(target=time.sleep, args=[1000])
    child.start()
    while child.is_alive():
        child.terminate()
        child.join(0.1)
    print("started", flush=True)
    if sys.stdin.readline() == "fail\\n":
        raise OSError("a signal reached it")
    item.push(sys.argv[2], item.body.upper())

ftqueue.worker.GRACE_SECONDS = 0.2
stop = ftqueue.worker.Worker.stop
ftqueue.worker.Worker.stop = lambda worker: (stop(worker), print("stopping", flush=True))
ftqueue.connect().work(sys.argv[1], handle)
"""


def raising(error, only=None):
    def handler(item):
        if only in (None, item.text):
            raise error

    return handler


class WorkerTest(WithNodes):
    def setUp(self):
        self.client = self.connect()

    def records(self, queue):
        """Returns state, counted deliveries and failure of each item."""
        return {
            body: (each["state"], each["deliveries"], each["failure"] and each["failure"]["reason"].splitlines()[0])
            for body, each in listed(queue).items()
        }

    def test_handlers_run_in_parallel_and_results_come_with_the_acknowledgement(self):
        jobs, results, together = self.queue(*"abcdefgh"), self.queue(), threading.Barrier(4)

        def handler(item):
            item.push(results, item.body.upper(), attributes={"from": item.id})
            together.wait(LIMIT)

        self.client.work(jobs, handler, parallel=4, until_empty=True)
        self.assertEqual((sorted(self.client.pop(results, 99)), listed(jobs)), ([bytes([each]) for each in b"ABCDEFGH"], {}))

    def test_groups_keep_their_order_and_a_rate_does_not_end_the_work(self):
        jobs, seen = self.queue(), []
        self.client.set_pace(jobs, rate=10, max_leased=2)
        for group in "xy":
            self.client.push(jobs, *"abcd", group=group)
        self.client.work(jobs, seen.append, parallel=4, until_empty=True)
        self.assertEqual(["".join(item.text for item in seen if item.group == group) for group in "xy"], ["abcd", "abcd"])
        self.client.set_pace(jobs, rate=0, per=60)
        self.assertIn('"rate":null,"maxLeased":2', ftq("queue", "show", jobs, "-o", "json"))

    def test_queues_are_served_by_priority_or_in_turn(self):
        for fair, expected in ((False, "abxy"), (True, "axby")):
            seen = []
            self.client.work([self.queue(*"ab"), self.queue(*"xy")], seen.append, fair=fair, count=4)
            self.assertEqual("".join(item.text for item in seen), expected)

    def test_the_exception_is_the_reason_and_results_of_a_failure_are_dropped(self):
        jobs, results, failures = self.queue("a"), self.queue(), []
        ftq("queue", "set", jobs, "--max-deliveries", "2")

        def handler(item):
            failures.append(item.failure and item.failure.reason)
            item.push(results, "never")
            raise ValueError(f"attempt {item.deliveries} with ftqkey_{'0' * 8}_{'1' * 64}") from KeyError("to")

        with self.assertLogs("ftqueue") as logged:
            self.client.work(jobs, handler, backoff=(0.01, 0.02), count=2)
        reason = "ValueError: attempt {} with [secret]; caused by KeyError: 'to'"
        reason += f"\n  at handler (cluster/test_worker.py:{handler.__code__.co_firstlineno + 3})"
        self.assertEqual((failures, self.client.size(results)), ([None, reason.format(1)], 0))
        self.assertEqual(listed(jobs)["a"]["state"], "dead")
        self.assertEqual(listed(jobs)["a"]["failure"]["reason"], reason.format(2))
        self.assertIn("in handler", logged.output[0])

    def test_what_a_handler_does_decides_whether_the_delivery_counts(self):
        small = self.queue()
        ftq("queue", "set", small, "--max-items", "2", "--max-bytes", "100")
        cases = [
            (lambda item: [item.push(small, "x") for _ in "123"], ("delayed", 0, "RejectedError: LIMIT_EXCEEDED")),
            (lambda item: [item.push(small, bytes(60)) for _ in "12"], ("delayed", 0, "RejectedError: LIMIT_EXCEEDED")),
            (raising(OSError("down")), ("delayed", 1, "OSError: down")),
            (raising(ImportError("no numpy")), ("delayed", 0, "ImportError: no numpy")),
            (lambda item: item.push("py-missing", "x"), ("delayed", 0, "RejectedError: NO_SUCH_QUEUE")),
            (
                lambda item: [item.push("q", bytes(600_000)) for _ in "12"],
                ("delayed", 1, "ValueError: a run holds at most 1 MiB"),
            ),
        ]
        for handler, (state, deliveries, reason) in cases:
            jobs = self.queue("a")
            self.client.work(jobs, handler, backoff=(600, 600), count=1)
            self.assertEqual(self.records(jobs)["a"][:2], (state, deliveries), reason)
            self.assertIn(reason, self.records(jobs)["a"][2])
        jobs = self.queue("a")
        self.client.work(jobs, raising(PermanentFailureError("not an address")), count=1)
        self.assertEqual(self.records(jobs)["a"][::2], ("dead", "not an address"))

    def test_the_backoff_doubles_with_jitter_within_its_bounds(self):
        options = worker.WorkOptions("q", print, backoff=(1, 600))
        for deliveries, least, most in ((1, 1, 1.5), (4, 8, 12), (10_000, 400, 600)):
            delays = {options.delay_after(deliveries) for _ in range(50)}
            self.assertTrue(len(delays) > 1 and least <= min(delays) and max(delays) <= most, delays)

    def test_the_lease_is_extended_while_the_handler_runs(self):
        jobs, started, finish = self.queue("a"), threading.Event(), threading.Event()
        with virtual_clock() as clock:
            ended, _ = self.start_worker(jobs, lambda item: (started.set(), finish.wait(LIMIT)), lease=600, count=1)
            started.wait(LIMIT)
            first = listed(jobs)["a"]["dueAt"]
            clock.advance(200)
            eventually(lambda: listed(jobs)["a"]["dueAt"] > first)
            finish.set()
            self.assertEqual((ended.result(LIMIT), listed(jobs)), (None, {}))

    def test_a_lost_lease_interrupts_the_handler_and_drops_its_results(self):
        jobs, results = self.queue("a"), self.queue()

        def handler(item):
            self.client.purge(jobs)
            clock.advance(200)
            eventually(lambda: item.interrupted)
            item.push(results, "too late")

        with self.assertLogs("ftqueue") as logged, virtual_clock() as clock:
            self.client.work(jobs, handler, lease=600, count=1)
        self.assertEqual(self.client.size(results), 0)
        self.assertIn("results are dropped: LEASE_LOST", logged.output[0])

    def test_a_lost_lease_does_not_keep_other_items_from_being_acknowledged(self):
        jobs = self.queue(*"abc")

        async def main():
            async with ftqueue.connect_async(timeout=LIMIT) as client:
                await client.work(jobs, lambda item: item.text == "b" and self.client.reject(item), parallel=3, count=3)

        with self.assertLogs("ftqueue") as logged:
            asyncio.run(main())
        self.assertEqual(({body: each["state"] for body, each in listed(jobs).items()}, len(logged.output)), ({"b": "dead"}, 1))

    def test_after_its_timeout_a_handler_is_interrupted_and_another_worker_gets_the_item(self):
        jobs, others = self.queue("a"), []

        def handler(item):
            clock.advance(100 + worker.GRACE_SECONDS + 1)
            others.extend([*self.client.take(jobs, wait=LIMIT), eventually(lambda: item.interrupted)])

        with virtual_clock() as clock:
            self.client.work(jobs, handler, lease=1, timeout=100, count=1)
        self.assertEqual((others[0].failure.reason, others[1]), ("lease expired", True))

    def test_results_wait_for_free_space_without_a_second_run_or_further_items(self):
        jobs, results, runs = self.queue(*"abcdef"), self.queue("in the way"), []
        ftq("queue", "set", results, "--max-items", "1")
        with self.assertLogs("ftqueue") as logged:
            ended, _ = self.start_worker(jobs, lambda item: (runs.append(item.text), item.push(results, item.body)), count=6)
            eventually(lambda: any("cannot be pushed yet: LIMIT_EXCEEDED" in line for line in logged.output))
        eventually(lambda: f"queue '{results}' holds 1 item" in ftq("-o", "json", "queue", "show", jobs))
        self.assertLessEqual(len(runs), 2)
        ftq("queue", "set", results, "--max-items", "99")
        ended.result(LIMIT)
        self.assertEqual((runs, self.client.size(results)), (list("abcdef"), 7))

    def test_a_broken_worker_ends_and_uses_up_no_delivery(self):
        for items, handler in (("abcd", raising(WorkerFaultError("no disk"))), ("a", lambda item: sys.exit("no disk"))):
            jobs = self.queue(*items)
            self.assertRaisesRegex(WorkerFaultError, "no disk", self.client.work, jobs, handler)
            self.assertEqual([record[:2] for record in self.records(jobs).values()], [("ready", 0)] * len(items))

    def test_one_odd_item_does_not_end_a_worker(self):
        jobs = self.queue("odd", "b", "c")
        self.client.work(jobs, raising(WorkerFaultError("needs a tool"), only="odd"), backoff=(600, 600), until_empty=True)
        self.assertEqual(self.records(jobs), {"odd": ("delayed", 0, "needs a tool")})

    def test_an_excusable_failure_counts_once_another_job_has_succeeded_also_after_a_restart(self):
        def handler(item):
            if item.text == "lost":
                item.push("py-missing", "x")
            elif item.text != "good":
                raise {"exit": SystemExit("no"), "import": ImportError(), "cancelled": asyncio.CancelledError()}[item.text]

        bad = ("exit", "import", "cancelled", "lost")
        jobs, first = self.queue(), self.queue()
        self.client.configure(jobs, max_deliveries=1)
        ids = self.client.push(jobs, *bad, ids=True).ids
        self.client.push(jobs, "good")
        self.client.work(jobs, handler, backoff=(600, 600), count=5)
        self.assertEqual({record[1] for record in self.records(jobs).values()}, {0})
        self.client.retry(jobs, *ids)
        self.client.push(first, "good")
        self.client.work([first, jobs], handler, backoff=(600, 600), count=5)
        self.assertEqual({body: record[0] for body, record in self.records(jobs).items()}, dict.fromkeys(bad, "dead"))

    def test_a_worker_that_cannot_start_says_why(self):
        async def handler(item):
            pass

        jobs = self.queue("a")
        self.assertRaisesRegex(RejectedError, "NO_SUCH_QUEUE", self.client.work, "py-missing", print)
        self.assertRaisesRegex(ValueError, "parallel must be", self.client.work, jobs, print, parallel=0)
        self.assertRaisesRegex(TypeError, "connect_async", self.client.work, jobs, handler)
        self.assertRaisesRegex(WorkerFaultError, "connect_async", self.client.work, jobs, lambda item: handler(item))
        self.assertRaisesRegex(WorkerFaultError, "generator", self.client.work, jobs, lambda item: (yield))
        cancelled = ftqueue.connect_async().work(self.queue("a"), raising(asyncio.CancelledError()))
        self.assertRaisesRegex(WorkerFaultError, "CancelledError", asyncio.run, cancelled)
        self.assertEqual(self.records(jobs)["a"][:2], ("ready", 0))

    def test_closing_the_client_gives_the_items_of_its_workers_back(self):
        jobs, other, items = self.queue("a"), self.connect(), SimpleQueue()
        ended, _ = self.start_worker(jobs, lambda item: (items.put(item), eventually(lambda: item.interrupted), 1 / 0), other)
        items.get(timeout=LIMIT)
        other.close()
        self.assertEqual((ended.result(LIMIT), self.records(jobs)), (None, {"a": ("ready", 0, None)}))

    def test_a_signal_lets_handlers_finish_and_a_second_one_gives_their_items_back(self):
        untouched = ("ready", 0, None)
        for first, then, left, pushed in (
            (signal.SIGTERM, "succeed", {"b": untouched}, [b"A"]),
            (signal.SIGINT, "fail", {"a": untouched, "b": untouched}, []),
            (signal.SIGTERM, None, {"a": untouched, "b": untouched}, []),
        ):
            jobs, results = self.queue(*"ab"), self.queue()
            with self.subTest(then), start_python(PROGRAM, jobs, results, stdin=subprocess.PIPE) as process:
                self.addCleanup(process.kill)
                self.assertEqual(process.stdout.readline(), "started\n")
                process.send_signal(first)
                self.assertEqual(process.stdout.readline(), "stopping\n")
                if then:
                    print(then, file=process.stdin, flush=True)
                else:
                    process.send_signal(signal.SIGINT)
                self.assertEqual((process.wait(LIMIT), self.records(jobs), self.client.pop(results)), (0, left, pushed))

    def test_async_handlers_are_tasks_that_a_timeout_or_a_cancellation_cancels(self):
        jobs, results = self.queue("quick", "slow"), self.queue()

        async def main():
            started = asyncio.Queue()

            async def handler(item):
                started.put_nowait(item.text)
                if item.text != "quick":
                    await clock.run_until_cancelled()
                item.push(results, item.body)

            async with ftqueue.connect_async(timeout=LIMIT) as client:
                await client.work(jobs, handler, parallel=2, timeout=1, backoff=(600, 600), count=2)
                await client.push(jobs, "cancelled")
                working = asyncio.create_task(client.work(jobs, handler))
                while await started.get() != "cancelled":
                    pass
                working.cancel()
                with self.assertRaises(asyncio.CancelledError):
                    await working

        with virtual_clock() as clock:
            asyncio.run(main())
        self.assertEqual(
            self.records(jobs), {"slow": ("delayed", 1, "timeout after 1 s: CancelledError"), "cancelled": ("ready", 0, None)}
        )
        self.assertEqual((self.client.pop(results, 9), signal.getsignal(signal.SIGTERM)), ([b"quick"], signal.SIG_DFL))
