"""Checkpoints and steps as a handler sees them, in the test kit. `tests/cluster/test_long_jobs.py` has the real workers."""

import asyncio
import datetime
import enum
import gc
import math
import sqlite3
import sys
import threading
import unittest
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from unittest import mock

import ftqueue
from ftqueue import JobCancelledError, PermanentFailureError, Progress, Reason, commands, testing
from ftqueue._wire import _pushes
from tests import LIMIT, REPOSITORY, eventually
from tests.unit.fake import EXECUTE_AND_DROP
from tests.unit.test_worker import ACK, GIVE_BACK, TRANSACTION, WithEndlessQueue

PUSH, CHECKPOINT, UNCOUNTED = 0x03, 0x3B, 2


def texts(output):
    return [each.body.decode() for each in output]


class StepsTest(unittest.TestCase):
    def test_an_interrupt_after_any_step_repeats_no_step_and_no_push(self):
        def handler(item):
            item.push("q", "end")
            for name in "abc":
                item.step(name, lambda name=name: ran.append(name) or item.push("q", name))
            item.progress(3, 3, "done")

        for after, runs in ((False, 2), ("a", 3), (["b", "c"], 4), (True, 5)):
            ran = []
            output = testing.call(handler, "", interrupt_after=after, twice=True)
            self.assertEqual((ran, texts(output), output.runs), ([*"abc"], [*"abc", "end"], runs))
            self.assertEqual((output.checkpoints, output.progress), (dict.fromkeys("abc"), Progress(3, 3, "done")))
        self.assertRaisesRegex(AssertionError, "names 'x'", testing.call, handler, "", interrupt_after="x")

    def test_the_kit_shows_a_push_that_belongs_in_a_step(self):
        output = testing.call(lambda item: (item.push("q", "a"), item.checkpoint("row", 1)), "", interrupt_after=True)
        self.assertEqual(texts(output), ["a", "a"])

    def test_a_value_has_the_same_type_in_the_first_run_as_in_a_later_one(self):
        seen, value = [], (1, {"a": (2.0, enum.IntEnum("Size", "S").S)}, "é\0", 2**70)

        def handler(item):
            item.step("a", lambda: value).append("changes only this copy")
            seen.append(repr(item.checkpoints["a"]))

        testing.call(handler, "", twice=True)
        self.assertEqual(seen, [repr([1, {"a": [2.0, 1]}, "é\0", 2**70])] * 2)

    def test_a_value_that_json_would_change_is_refused_and_repeats_no_step(self):
        (cycle := []).append(cycle)
        for value in (math.nan, [math.inf], datetime.date(2027, 1, 1), "\udc80", {1: 2}, {1}, b"", cycle):
            with self.assertRaisesRegex(TypeError, "'a' is not JSON"):
                testing.call(lambda item, value=value: item.checkpoint("a", value), "")
            with self.assertRaisesRegex(PermanentFailureError, "'a' is not JSON"):
                testing.call(lambda item, value=value: item.step("a", lambda: value), "")

    def test_steps_go_by_name_in_any_order_and_no_error_is_stored(self):
        def handler(item):
            with suppress(ZeroDivisionError):
                item.step("failed", lambda: item.push("q", "dropped") or 1 / 0)
            item.result(str([item.step(name, lambda: 0) for name in ("b", "new", "a")]))

        output = testing.call(handler, "", checkpoints={"a": 1, "b": 2})
        self.assertEqual((output, output.result, output.checkpoints), ([], b"[2, 0, 1]", {"a": 1, "b": 2, "new": 0}))

    def test_each_mistake_has_a_clear_error(self):
        async def later():
            pass

        for handler, message in (
            (lambda item: item.step("a", later), "an async one needs 'await item.step'"),
            (lambda item: item.step("a", later()), "needs a function"),
            (lambda item: item.step("a", lambda: (yield)), "only returned a generator"),
            (lambda item: item.step("ftq.once", self.fail), "reserved"),
            (lambda item: item.step("", self.fail), "1 to 255"),
            (lambda item: item.checkpoint(7, 7), "must be a str"),
            (lambda item: item.step("a", lambda: item.checkpoint("a", 1)), "twice"),
            (lambda item: item.step("a", lambda: item.result("x")), "after the step"),
            (lambda item: item.step("a", sys.exit), "has called sys.exit"),
            (lambda item: (item.open_batch("b", "q", ""), item.step("a", lambda: item.push("q", "", batch="b"))), "batch 'b'"),
            (lambda item: (item.push("q", "", batch="b"), item.step("a", lambda: item.close_batch("b"))), "batch 'b'"),
            (lambda item: [item.checkpoint(name, "x" * 31_000) for name in "ab"], "too large"),
        ):
            with self.subTest(message):
                self.assertRaisesRegex(Exception, message, testing.call, handler, "")

    def test_a_forgotten_await_fails_the_job_before_anything_skips_its_work(self):
        async def at_the_end(item):
            item.step("a", self.fail)

        async def in_a_loop(item):
            item.checkpoint("a", 1), item.checkpoint("a", 2), self.fail()

        async def before_a_checkpoint(item):
            item.step("a", self.fail), await item.checkpoint("row", 1), self.fail()

        async def in_a_step(item):
            await item.step("outer", lambda: bool(item.step("a", self.fail))), self.fail()

        async def of_a_task(item):
            asyncio.ensure_future(item.step("a", lambda: asyncio.sleep(0))), await asyncio.sleep(0)

        for handler in (at_the_end, in_a_loop, before_a_checkpoint, in_a_step, of_a_task):
            with self.subTest(handler.__name__), warnings.catch_warnings():
                warnings.simplefilter("ignore", RuntimeWarning)
                self.assertRaisesRegex(RuntimeError, "'a' has not finished; in async code, await", testing.call, handler, "")
                gc.collect()

    def test_a_stop_lets_concurrent_steps_finish(self):
        ran = []

        async def handler(item):
            async def work(turns):
                ran.append(turns)
                for _ in range(turns):
                    await asyncio.sleep(0)
                item.push("q", str(turns))

            await asyncio.gather(*(item.step(str(each), lambda each=each: work(each)) for each in (20, 1, 40)))

        output = testing.call(handler, "", interrupt_after="1")
        self.assertEqual((ran, texts(output), output.runs), ([20, 1, 40], ["1", "20", "40"], 2))

    def test_a_stop_begins_no_further_step_of_a_busy_job(self):
        runs = {}

        async def handler(item):
            async def one(number):
                async with places:
                    runs[number] = await item.step(str(number), lambda: asyncio.sleep(number % 3 / 1000, item.lease.delivery))

            places = asyncio.Semaphore(4)
            await asyncio.gather(*map(one, range(50)), return_exceptions=True)

        testing.call(handler, "", interrupt_after="0")
        self.assertEqual([runs[each] for each in range(50)], [1] * 4 + [2] * 46)

    def test_a_step_that_is_cancelled_while_it_is_stored_can_be_called_again(self):
        async def handler(item):
            with suppress(asyncio.CancelledError):
                await asyncio.create_task(item.step("a", lambda: asyncio.current_task().cancel() and 7))
            item.result(str(await item.step("a", self.fail)))

        self.assertEqual(testing.call(handler, "").result, b"7")

    def test_a_failed_step_does_not_silently_drop_the_push_of_another_thread(self):
        def handler(item):
            with ThreadPoolExecutor(1) as pool, suppress(ZeroDivisionError):
                item.step("a", lambda: pool.submit(item.push, "q", "a").result() or 1 / 0)

        self.assertRaisesRegex(RuntimeError, "another thread has pushed", testing.call, handler, "")

    def test_the_pool_of_a_step_pushes_into_it_unless_that_is_ambiguous(self):
        both = threading.Barrier(2, timeout=LIMIT)

        def push(item):
            pool.submit(item.push, "q", "a").result()

        def beside(item):
            both.wait(), self.assertRaisesRegex(RuntimeError, "several steps", push, item), both.wait()

        with ThreadPoolExecutor(4) as pool:
            self.assertEqual(texts(testing.call(lambda item: item.step("a", lambda: push(item)), "", twice=True)), ["a"])
            testing.call(lambda item: [pool.submit(item.step, name, lambda: beside(item)) for name in "ab"], "")

    def test_a_blocking_handler_stays_blocking_in_an_async_test(self):
        async def main():
            return testing.call(lambda item: item.step("a", lambda: 1) + 1, "")

        self.assertEqual(asyncio.run(main()).checkpoints, {"a": 1})

    def test_progress_never_fails(self):
        with self.assertLogs("ftqueue") as logged:
            output = testing.call(lambda item: [item.progress(each, 2**70, 7) for each in (-1.5, math.nan, None)], "")
        self.assertEqual((output.progress, len(logged.output)), (Progress(0, 2**63 - 1, "7"), 1))

    def test_jobs_in_memory_are_interrupted_and_cancelled_and_no_hook_sees_an_error(self):
        tasks, ran = ftqueue.Tasks(), []

        @tasks.around_job
        def track(job):
            try:
                yield
            except Exception as error:
                ran.append(error)

        @tasks.task
        async def count(cancels):
            item = ftqueue.current_item()
            try:
                await item.step("a", lambda: ran.append("a") or (cancels and count.job(item.id).cancel()))
            except BaseException as error:
                raise OSError("wrapped by a library") from error
            return await item.step("b", lambda: ran.append("b") or 7)

        with testing.in_memory(tasks, interrupt_after=True):
            waiting, running, done = count.enqueue(False), count.enqueue(True), count.enqueue(False)
            self.assertEqual((waiting.cancel(), waiting.cancel(), done.result(wait=1), done.cancel()), (True, False, 7, False))
            for job in (waiting, running):
                self.assertRaises(JobCancelledError, job.result)
        self.assertEqual(ran, [*"aab"])


class WithOnceTest(unittest.TestCase):
    def setUp(self):
        self.db = sqlite3.connect(":memory:")
        self.addCleanup(self.db.close)
        ftqueue.create_once_table(self.db)

    def once(self, item, name, count=1):
        item.once(self.db, name, lambda: any(item.push("q", name, delay=5) for _ in range(count)))

    def test_its_pushes_go_once_before_a_checkpoint_inside_a_step_and_at_the_end(self):
        def handler(item):
            self.once(item, "a", 1500)
            item.checkpoint("row", 1)
            item.step("step", lambda: (self.once(item, "b"), item.checkpoint("row", 2), self.once(item, "c")))
            self.once(item, "d")
            item.step("last", list)

        output = testing.call(handler, "", interrupt_after=True, twice=True)
        self.assertEqual(output, [("q", each.encode(), {"delay": 5}) for each in "a" * 1500 + "bcd"])

    def test_its_pushes_outlast_a_step_that_fails_after_the_commit(self):
        def handler(item):
            for divisor in divisors:
                with suppress(ZeroDivisionError):
                    item.step("step", lambda divisor=divisor: self.once(item, "a") or 1 / divisor)
                    break
            item.push("q", "b")

        for divisors in ([0], [0, 0, 1]):
            self.assertEqual(texts(testing.call(handler, "", interrupt_after=True)), ["a", "b"], divisors)

    def test_a_cursor_cannot_be_ahead_of_its_transaction(self):
        with ThreadPoolExecutor(1) as pool:
            for save in (
                lambda item: item.checkpoint("a", 1),
                lambda item: item.step("a", self.fail),
                lambda item: pool.submit(item.checkpoint, "a", 1).result(),
            ):
                with self.assertRaisesRegex(RuntimeError, "inside a database transaction"):
                    testing.call(lambda item, save=save: item.once(self.db, "a", lambda: save(item)), "")

    def test_only_neighbours_without_a_key_are_merged(self):
        keyed = [commands.push("q", "a", **key) for key in ({"key": "k", "key_for": 1}, {"unique": "u"}) for _ in range(2)]
        apart = [*keyed, commands.close_batch("b"), commands.push("q", "a")]
        merged = _pushes.merged([*apart, *[commands.push("q", "a", group="g")] * 10_001], 1000)
        self.assertEqual(merged, [*apart, commands.push("q", *"a" * 10_000, group="g"), commands.push("q", "a", group="g")])


class UnknownOutcomeTest(WithEndlessQueue):
    def work(self, *faults):
        left = list(faults)

        def script(attempt):
            fault = left.pop(0) if left and attempt.command[:1] == bytes([TRANSACTION]) else None
            return self.fake.sessions.clear() if fault is Reason.SESSION_EXPIRED else fault

        self.fake.script = script
        self.connect(*self.fake.nodes).work("q", lambda item: (item.push("q", "a"), item.checkpoint("a", 1)), count=1)
        return [len(self.executed(each)) for each in (CHECKPOINT, PUSH, ACK)], [each[17] for each in self.executed(GIVE_BACK)]

    def test_a_lost_answer_is_asked_for(self):
        self.assertEqual(self.work(EXECUTE_AND_DROP), ([1, 1, 1], []))

    def test_pushes_are_not_sent_again_if_the_session_is_gone_too(self):
        self.assertEqual(self.work(EXECUTE_AND_DROP, Reason.SESSION_EXPIRED), ([1, 1, 0], [UNCOUNTED]))


class WaitsTest(WithEndlessQueue):
    def test_a_step_that_gather_leaves_behind_is_stored_or_ends_quietly(self):
        async def handler(item):
            async def sibling():
                while item._run.is_live if until == "closed" else not item._run.abandoned:  # noqa: ASYNC110
                    await asyncio.sleep(0)
                item.push("q", "a")

            await asyncio.gather(item.step("sibling", sibling), item.step("fails", lambda: 1 / 0))

        for until, pause, stored in (("closed", 0, 0), ("abandoned", LIMIT, 1)):
            with mock.patch("ftqueue._worker._steps._LONGEST_PAUSE_SECONDS", pause), self.assertNoLogs(level="ERROR"):
                self.work_async(handler, count=1)
            self.assertEqual((len(self.executed(CHECKPOINT)), len(self.executed(PUSH))), (stored, stored), until)

    def test_a_checkpoint_that_stays_refused_frees_its_handler_for_other_jobs(self):
        self.fake.script = lambda attempt: Reason.NO_SPACE if attempt.command[:1] == bytes([CHECKPOINT]) else None
        with mock.patch("ftqueue._worker._rules._CHECKPOINT_WAIT", 100):
            self.connect(*self.fake.nodes).work("q", lambda item: item.body[0] or item.checkpoint("a", 1), count=2)
        (returned,) = self.executed(GIVE_BACK)
        self.assertEqual((returned[17], int.from_bytes(returned[18:26], "big"), len(self.executed(ACK))), (UNCOUNTED, 5000, 1))

    def test_a_checkpoint_restarts_the_timeout_and_one_after_it_stores_nothing(self):
        deadlines = []

        def handler(item):
            for row in range(2):
                item.checkpoint("row", row)
                deadlines.append(item._run.deadline)
            item._run.restart_timeout(0)
            eventually(lambda: item._run.interrupted)
            with suppress(ftqueue.JobInterrupted):
                item.checkpoint("row", 2)

        self.connect(*self.fake.nodes).work("q", handler, count=1)
        self.assertLess(*deadlines)
        self.assertEqual((len(self.executed(CHECKPOINT)), self.executed(ACK)), (2, []))
        self.assertIn(b"timeout after 3600 s", self.executed(GIVE_BACK)[0])


class ManualTest(unittest.TestCase):
    def test_the_example_of_the_reference_runs(self):
        page, names = (REPOSITORY / "ratis-node/docs/reference/long-jobs.md").read_text("utf-8"), {}
        exec(page.split("```python\n")[1].partition("```")[0], names)
        self.assertEqual(texts(names["results"]), ["photo-64.jpg", "photo-512.jpg"])
