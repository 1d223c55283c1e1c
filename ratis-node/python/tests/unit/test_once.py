"""`once` in the test kit, on SQLite, and its stored bytes. `tests/once` has the real workers and servers."""

import random
import sqlite3
import unittest
from unittest import mock

import ftqueue
from ftqueue import commands, testing
from ftqueue._wire._codec import sized
from ftqueue._worker._once import dialects, drivers, outcome, schema, stored
from tests import REPOSITORY


class OnceTest(unittest.TestCase):
    def setUp(self):
        self.db = sqlite3.connect(":memory:")
        self.addCleanup(self.db.close)
        self.db.execute("CREATE TABLE credits (cents INTEGER)")
        ftqueue.create_once_table(self.db)

    def book(self):
        self.db.execute("INSERT INTO credits VALUES (5)")
        ftqueue.current_item().push("receipts", "a", delay=5)

    def credit(self, item):
        item.once(self.db, "credit", self.book)

    def balance(self):
        return self.db.execute("SELECT total(cents) FROM credits").fetchone()[0]

    def test_twice_shows_whether_a_handler_repeats_its_effect(self):
        for handler, balance in ((self.credit, 5), (self.credit, 10), (lambda _: self.book(), 20)):
            self.assertEqual(testing.call(handler, "", twice=True), [("receipts", b"a", {"delay": 5})])
            self.assertEqual(self.balance(), balance)

    def test_the_pushes_arrive_if_the_second_run_takes_another_path(self):
        self.assertEqual(len(testing.call(lambda item: self.balance() or self.credit(item), "", twice=True)), 1)

    def test_a_run_logs_how_many_effects_it_has_skipped(self):
        with self.assertLogs("ftqueue", "INFO") as logged:
            testing.call(lambda item: [item.once(self.db, "a", self.book, key=17) for _ in range(5)], "")
        self.assertIn("has skipped 4 of", logged.output[0])

    def test_a_task_commits_with_it_and_has_no_id(self):
        tasks = ftqueue.Tasks()
        mail = tasks.task(name="mail")(lambda text: None)

        def book(text):
            self.assertRaisesRegex(RuntimeError, "inside once has no id", mail.enqueue(text).result)
            return 1 // (text == "kept")

        @tasks.task
        def handle():
            self.assertRaises(ZeroDivisionError, ftqueue.current_item().once, self.db, "a", lambda: book("rolled back"))
            ftqueue.current_item().once(self.db, "b", lambda: book("kept"))

        with testing.in_memory(tasks, twice=True) as jobs:
            handle.enqueue()
            self.assertEqual(jobs.run(), 2)

    def test_a_push_through_the_client_inside_it_is_refused(self):
        client = mock.Mock()

        def push():
            ftqueue.Client.push(client, "next", "a")

        testing.call(lambda item: self.credit(item) or push(), "")
        with self.assertRaisesRegex(RuntimeError, "call item.push"):
            testing.call(lambda item: item.once(self.db, "a", lambda: self.book() or push()), "")
        self.assertEqual((client._execute.call_count, self.balance()), (1, 5))

    def test_a_savepoint_drops_its_pushes_without_an_outbox(self):
        def write():
            for statement in ("SAVEPOINT a", "ROLLBACK TO a", "RELEASE a"):
                self.db.execute(statement)
                ftqueue.current_item().push("next", statement[:2])

        self.db.execute("DROP TABLE ftq_outbox")
        for _ in range(2):
            self.assertEqual(
                [each.body for each in testing.call(lambda item: item.once(self.db, "a", write), "")], [b"RO", b"RE"]
            )

    def test_only_a_batch_of_its_own_transaction_takes_members(self):
        def run(*calls):
            def handle(item):
                item.push("q", "", batch="outer")
                item.once(self.db, "a", lambda: any(each(item) for each in calls))

            return len(testing.call(handle, ""))

        opens, closes = (lambda item: item.open_batch("b", "q", "")), (lambda item: item.close_batch("b"))
        joins = lambda item: item.push("q", "", batch="b")  # noqa: E731
        self.assertEqual((run(opens, joins, closes), run(closes)), (2, 1))
        for calls in ([joins], [opens, closes, joins], [lambda item: item.close_batch("outer")]):
            self.assertRaisesRegex(RuntimeError, "has not opened", run, *calls)
        self.assertRaisesRegex(ValueError, "parent", run, lambda item: item.open_batch("b", "q", "", parent="outer"))

    def test_tasks_in_memory_run_twice(self):
        tasks, runs = ftqueue.Tasks(), []

        @tasks.task
        def count():
            runs.append(ftqueue.current_item().deliveries)
            return ftqueue.current_item().once(self.db, "count", lambda: len(runs))

        with testing.in_memory(tasks, twice=True):
            self.assertEqual([count.enqueue().result(wait=1), count.enqueue().result(wait=1)], [1, 3])
        self.assertEqual(runs, [1, 2, 1, 2])

    def test_a_function_that_gives_up_at_an_interrupt_is_rolled_back_and_none_begins_after_one(self):
        def gives_up():
            self.book()
            ftqueue.current_item().interrupted = True
            return ftqueue.current_item().interrupted

        with self.assertRaisesRegex(InterruptedError, "rolled back"):
            testing.call(lambda item: item.once(self.db, "a", gives_up), "")
        self.assertRaises(ftqueue.JobInterrupted, testing.call, self.credit, "", interrupted=True)
        self.assertEqual(self.balance(), 0)

    def test_only_a_single_run_needs_no_table(self):
        self.db.execute("DROP TABLE ftq_once")
        testing.call(self.credit, "")
        self.assertRaisesRegex(ftqueue.WorkerFaultError, "create_once_table", testing.call, self.credit, "", twice=True)
        self.assertEqual(self.balance(), 5)

    def test_each_mistake_has_a_clear_error_and_no_effect(self):
        async def later():
            pass

        for arguments, message in (
            ((self.db.cursor(), "a", self.book), "cannot hold a transaction on a sqlite3.Cursor"),
            ((self.db, "a", None), "needs a function"),
            ((self.db, "a", later), "is async"),
            ((self.db, "a" * 256, self.book), "name of once must have"),
            ((self.db, "a", self.book, 1.5), "key of once must be"),
            ((self.db, "a", lambda: self.book() or float("nan")), "not JSON"),
            ((self.db, "a", lambda: self.book() or "x" * 2**20), "more than 1 MiB"),
            ((self.db, "a", lambda: testing.call(self.credit, "")), "another job has its transaction"),
        ):
            with self.subTest(message), self.assertRaisesRegex(Exception, message):
                testing.call(lambda item, arguments=arguments: item.once(*arguments), "")
        self.assertEqual(self.balance(), 0)

    def test_stored_steps_follow_the_batch_of_their_job(self):
        def steps(batch):
            return [
                commands.push(7, "a", "b"),
                commands.push("q", "a", delay=1, key="k", key_for=1),
                commands.push("q", "a", batch=batch),
                commands.push("q", "a", delay=1, batch=batch),
                commands.push("q", "a", key="k", key_for=1, batch=batch),
                commands.push("q", "a", ids=True, batch=batch),
                commands.push("q", "a", group="g", attributes={"a": "b"}, batch=batch),
                commands.open_batch("inner", "q", "a", parent=batch),
                commands.push("q", "a", batch="inner"),
                commands.close_batch("inner"),
            ]

        listed = b"".join(sized(4, each.encoded) for each in steps("old"))
        column = b"\x01" + sized(4, b"7") + sized(1, b"old") + b"\x00\x00\x0a" + listed + (9).to_bytes(8, "big")
        for batch in ("old", "new", None):
            self.assertEqual(stored.commands_of(outcome.decode(column), batch), steps(batch))
        self.assertEqual((outcome.decode(column).serial, outcome.decode(column[:-8]).serial), (9, 0))
        for damaged in (column + b"x", *(column[:end] for end in range(len(column)) if end != len(column) - 8)):
            self.assertIsNone(outcome.decode(damaged))

    def test_the_serials_of_replayed_pushes_are_a_set_that_stays_small(self):
        def handle(item):
            for serial in [*serials, *serials]:
                found = outcome.Outcome(b"7", None, [commands.push("q", str(serial)).encoded], serial=serial)
                drivers.finish(None, stored.replay(item._run, found, False))
            item.result(item._saved["ftq.once"])

        serials = random.Random(1).sample(range(1, 60), 59)
        output = testing.call(handle, "", twice=True)
        self.assertEqual(([int(each.body) for each in output], output.result), (serials, b"[1,59]"))

    def test_the_table_is_that_of_ftq(self):
        for vendor in ("postgresql", "mysql", "sqlite"):
            script = (REPOSITORY / f"ratis-node/outbox/src/main/resources/org/ftqueue/outbox/once-{vendor}.sql").read_text()
            self.assertEqual(";".join([*schema.statements(dialects.named(vendor)), ""]).split(), script.split())
