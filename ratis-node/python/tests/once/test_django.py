"""`ftqueue.django.once` on each database, and Django's driver for MySQL on its own."""

import io
import json
import os
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from types import SimpleNamespace
from unittest import TestCase, addModuleCleanup, mock

import django
import django.test
import MySQLdb
from asgiref.sync import sync_to_async
from django.conf import settings
from django.core.management import call_command
from django.db import connections, transaction
from django.tasks import task

import ftqueue
from ftqueue import testing
from ftqueue._worker import _presence
from ftqueue._worker._once import known
from ftqueue.django import _once, current_item, once
from tests import REPOSITORY
from tests.django_tasks.settings import DATABASES, TASKS
from tests.once.cases import BOOK, PORTS, PUSH_OF_X, Cases, PostgresCases, blocking
from tests.once.links import MYSQL, OnMySql
from tests.once.push_table import PushTable, cells

directory = tempfile.TemporaryDirectory()
addModuleCleanup(directory.cleanup)
SQLITE = {"ENGINE": "django.db.backends.sqlite3", "NAME": f"{directory.name}/db", "OPTIONS": {"timeout": 0.05}}
POOLED = {**DATABASES["default"], "PORT": PORTS["pgbouncer"]}
settings.configure(DATABASES={**DATABASES, "sqlite": SQLITE, "pooled": POOLED}, TASKS=TASKS, INSTALLED_APPS=["ftqueue.django"])
django.setup()


def sql(statement, alias="default"):
    with connections[alias].cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall() if cursor.description else []


@task(queue_name="urgent")
def receipt(text):
    pass


def notify(text):
    receipt.enqueue(text)


@task
def credit():
    def book():
        sql(BOOK.format(5))
        with suppress(OSError), transaction.atomic():
            receipt.enqueue("rolled back")
            raise OSError
        transaction.on_commit(partial(receipt.enqueue, "kept"))

    once("credit", book)
    if ftqueue.current_item().deliveries == 1:
        raise OSError("after the commit")


@task
async def credit_async():
    await sync_to_async(credit.func)()


@task
def in_parts():
    item = current_item()
    once("start", lambda: notify("start"))
    for row in range(item.checkpoints.get("row", 0), 2):
        once(f"row {row}", partial(notify, row))
        item.checkpoint("row", row + 1)
        item.progress(row + 1, 2)
    return item.step("end", lambda: (once("end", lambda: notify("end")),))


@task
def in_a_pool(alias, how):
    item = current_item()

    def one(number):
        def book():
            return once(f"credit {number}", lambda: sql(BOOK.format(1), alias), number if how == "key" else None, alias)

        try:
            return item.step(str(number), book) if how == "step" else book()
        finally:
            connections.close_all()

    # Calls that cannot tell their job do not take turns, and the servers have short lock timeouts.
    with ThreadPoolExecutor(4 if how == "step" else 1) as pool:
        list(pool.map(one, range(20)))
    if item.deliveries == 1:
        raise OSError("after the commits")


@task
def reads_first(alias):
    with transaction.atomic(alias):
        once("credit", lambda: sql(BOOK.format(100), alias), using=alias)


def order(item, cell, end):
    def push():
        if cell.call == "item":
            item.push("next", item.text)
        else:
            receipt.using(backend=cell.call, queue_name="default").enqueue(item.text)

    def failing():
        raise ZeroDivisionError

    if cell.place == "behind a failing hook":
        transaction.on_commit(failing)
    if cell.place in ("transaction", "behind a failing hook"):
        push()
    else:
        transaction.on_commit(transaction.atomic(lambda: push()) if cell.place == "service in a hook" else push)
    if cell.place == "before a failing hook":
        transaction.on_commit(failing)
    end()


def transact(item, cell, end):
    connection = connections["default"]
    try:
        connection.set_autocommit(cell.autocommit)
        with suppress(ZeroDivisionError):
            if cell.once:
                once("order", partial(order, item, cell, end))
            else:
                transaction.atomic(order)(item, cell, end)
        connection.commit()
    finally:
        # With the setting AUTOCOMMIT = False, a connection ends without a return to autocommit.
        if not cell.autocommit:
            connection.close()


class Link:
    def __init__(self, alias):
        self.alias = alias

    def source(self):
        return _once._Django(connections[self.alias], None)

    def finish(self, work):
        try:
            return blocking(work)
        finally:
            connections.close_all()

    async def once(self, item, name, function, key):
        return once(name, lambda: blocking(function()), key, self.alias)

    async def execute(self, statement):
        sql(statement, self.alias)

    async def call(self, method):
        getattr(transaction, method)(self.alias)


class InDjango(Cases):
    def link(self):
        return Link(self.alias)

    def open(self):
        return _once.connect(self.alias)

    def sql(self, statement):
        return sql(statement, self.alias)

    def create_table(self):
        if "ftq_once" not in connections[self.alias].introspection.table_names():
            call_command("migrate", database=self.alias, verbosity=0)

    def run_tasks(self, deliveries, *calls, backoff="1ms"):
        self.client.destroy(self.client.create("default"))
        ids = [job.enqueue(self.alias, *arguments).id for job, *arguments in calls]
        call_command("ftqueue_worker", "--queue", "default", "--count", str(deliveries), "--backoff", backoff, verbosity=0)
        return [self.client.status("default", each) for each in ids]

    def test_a_thread_of_a_pool_books_once_or_raises(self):
        for how in ("key", "step"):
            self.reset()
            self.assertEqual((self.run_tasks(2, (in_a_pool, how))[0].state, self.balance()), ("done", 20))
        with _presence.working(by_command=True):
            self.assertIn("cannot tell its job", self.run_tasks(1, (in_a_pool, "plain"))[0].failure.reason)
        self.step_expect("balance=20")

    def test_a_mistake_fails_its_own_job_and_not_the_worker(self):
        jobs = self.run_tasks(5, *[(reads_first,)] * 4, (in_a_pool, "key"), backoff="10m")
        self.assertEqual(([each.deliveries for each in jobs], self.balance()), ([1] * 5, 20))
        self.assertIn("transaction of its own", jobs[0].failure.reason)


class PostgresTest(InDjango, PostgresCases, PushTable, TestCase):
    alias, thorough = "default", True

    def work(self, job):
        call_command("migrate", verbosity=0)
        for queue in ("default", "urgent"):
            self.client.destroy(self.client.create(queue))
        self.client.create("urgent")
        known._sources.clear()
        result = job.enqueue()
        call_command("ftqueue_worker", "--queue", "default", "--count", "2", "--backoff", "1ms", verbosity=0)
        result.refresh()
        self.assertEqual((result.status, self.balance()), ("SUCCESSFUL", 5), result.errors)

    def test_each_cell_has_its_jobs(self):
        call_command("migrate", verbosity=0)
        self.client.purge(self.client.create("default"))
        # The other calls are backends: without the outbox, with the default, and with `OUTBOX: True`.
        calls = "item", "default", "plain", "postgresql"
        table = cells(("transaction", "hook", "service in a hook", "behind a failing hook", "before a failing hook"), calls, True)
        # Without autocommit, Django runs no hook.
        table += [each for each in cells(["transaction"], calls, False) if not each.once]
        self.run_cells(table, transact)
        self.assert_counts(table, [json.loads(each.body)["args"][0] for each in self.client.items("default")])
        self.assert_refused("transaction of its own", lambda item: transact(item, table[-1]._replace(once=True), self.fail))

    def test_a_task_that_the_function_enqueues_arrives_once(self):
        for job in (credit, credit_async):
            self.reset()
            self.work(job)
            self.assertEqual([json.loads(item.body)["args"] for item in self.client.items("urgent")], [["kept"]])

    def test_a_push_in_another_transaction_goes_unless_that_rolls_back(self):
        def handler(item):
            with transaction.atomic():
                transaction.on_commit(lambda: item.checkpoint("in a hook", 1))
                item.push("next", "before")
                with suppress(OSError), transaction.atomic():
                    item.push("next", "savepoint")
                    raise OSError
            with suppress(OSError), transaction.atomic("sqlite"), transaction.atomic():
                item.push("next", "rolled back")
                raise OSError
            with transaction.atomic():
                item.push("next", "after")

        self.assertEqual([each.body for each in testing.call(handler, "")], [b"before", b"after"])

    def test_a_rollback_to_a_savepoint_drops_its_tasks_and_pushes(self):
        def write():
            receipt.enqueue("kept")
            savepoint = transaction.savepoint()
            receipt.enqueue("undone")
            transaction.savepoint_rollback(savepoint)
            with suppress(OSError), transaction.atomic():
                current_item().push("next", "undone")
                raise OSError("on purpose")

        self.reset()
        outcome = str(testing.call(lambda _: once("a", write), ""))
        self.assertEqual(("kept" in outcome, "undone" in outcome), (True, False))

    def run_twice_with(self, hook):
        """Returns the pushes of the second run, which calls no hook."""
        return testing.call(lambda _: once("a", lambda: (sql(BOOK.format(5)), transaction.on_commit(hook))), "", twice=True)

    def test_the_task_of_a_hook_is_stored_with_the_row(self):
        module = SimpleNamespace(receipt=receipt)
        for hook in (
            lambda: receipt.enqueue("7"),
            lambda: module.receipt.using(queue_name="urgent").enqueue(str(7)),
            lambda job=receipt: job.enqueue(*["7"]),
            lambda: receipt.enqueue("".join([str(each) for each in (7,)]) or "8"),
            lambda: receipt.enqueue("7" if module else "8"),
            partial(notify, "7"),
        ):
            self.assertEqual([json.loads(push.body)["args"] for push in self.run_twice_with(hook)], [["7"]])

    def test_a_hook_that_enqueues_beside_other_work_runs_after_the_commit_with_a_warning(self):
        seen, immediate = [], receipt.using(backend="immediate", queue_name="default")

        def both():
            receipt.enqueue("x")
            seen.append(connections["default"].in_atomic_block)

        def in_a_test():
            if seen:
                immediate.enqueue("x")

        with self.assertLogs("ftqueue") as logged:
            self.run_twice_with(both)
            once("a", lambda: transaction.on_commit(in_a_test))
        self.assertRegex(str(logged.output), "both enqueues.*in_a_test enqueues")
        self.assertEqual((seen, self.balance()), ([False], 5))

    def test_a_hook_for_another_queue_system_waits_for_the_commit(self):
        other = mock.Mock()
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.run_twice_with(lambda: other.enqueue(connections["default"].in_atomic_block))
        self.assertRegex(logged.output[0], "skips the on_commit hook .*another_queue_system")
        other.enqueue.assert_called_once_with(False)

    def test_a_write_to_another_alias_is_logged(self):
        sql("CREATE TABLE IF NOT EXISTS account (balance INTEGER)", "sqlite")
        _presence.warn_once.cache_clear()
        with self.assertNoLogs("ftqueue", "WARNING"):
            testing.call(lambda _: once("a", lambda: sql("SELECT 1", "sqlite")), "")
        connections["sqlite"].close()
        del connections["sqlite"]
        with self.assertLogs("ftqueue", "WARNING") as logged:
            testing.call(lambda _: once("a", lambda: sql(BOOK.format(0), "sqlite")), "")
        self.assertIn("using='sqlite'", logged.output[0])
        self.assertEqual(connections["sqlite"].execute_wrappers, [])

    def test_a_worker_sweeps_only_the_named_schemas_of_each_alias(self):
        self.let_a_deleted_job_owe_a_push()
        self.client.purge(self.client.create("default"))
        self.addCleanup(sql, "DROP SCHEMA shop_1 CASCADE")
        self.addCleanup(_once._source.cache_clear)
        sql("CREATE SCHEMA shop_1; CREATE TABLE shop_1.ftq_once AS TABLE ftq_once; DELETE FROM ftq_once")
        for setting, expected in ((["other_*"], "next="), ({"pooled": ["shop_*"]}, "next=x")):
            _once._source.cache_clear()
            with django.test.override_settings(FTQUEUE_ONCE_SCHEMAS=setting):
                call_command("ftqueue_worker", "--queue", "default", "--until-empty", verbosity=0)
            self.step_expect(expected)

    def test_a_safe_enqueue_gets_no_warning(self):
        _presence.warn_once.cache_clear()
        with self.assertNoLogs("ftqueue", "WARNING"):
            testing.call(lambda _: once("a", lambda: notify("early")), "")
            self.run_twice_with(partial(receipt.enqueue, "x"))

    def test_an_atomic_block_around_it_is_refused(self):
        with self.assertRaisesRegex(ftqueue.WorkerFaultError, "transaction of its own"):
            testing.call(transaction.atomic(lambda _: once("a", self.fail)), "")

    def test_outside_a_worker_it_is_only_a_transaction(self):
        for _ in range(2):
            self.assertEqual(once("a", lambda: (sql(BOOK.format(5)), 7), key=1), [[], 7])
        self.assertRaisesRegex(TypeError, "JSON", once, "a", lambda: (sql(BOOK.format(5)), {7}))
        self.step_expect("balance=10 rows=0")

    def test_it_works_behind_pgbouncer_and_keeps_rows_as_long_as_the_setting_says(self):
        with django.test.override_settings(FTQUEUE_ONCE_KEEP=60):
            for _ in range(10):
                testing.call(lambda _: once("a", lambda: sql(BOOK.format(1), "pooled"), using="pooled"), "", twice=True)
        self.assertEqual((self.balance(), sql("SELECT DISTINCT keep_ms FROM ftq_once")), (10, [(60_000,)]))


class MySqlTest(InDjango, TestCase):
    alias = vendor = "mysql"


class SqliteTest(InDjango, TestCase):
    alias = vendor = "sqlite"


class MysqlclientTest(OnMySql, TestCase):
    driver, begin = MySQLdb, "BEGIN"

    def connect(self):
        return MySQLdb.connect(**MYSQL, autocommit=True)

    def test_old_rows_are_deleted_with_safe_updates(self):
        for job in "abc":
            self.step_run(f"{job} job()")
        self.own.finish(self.own.execute("SET sql_safe_updates = 1"))
        self.step_run("d job() crash")
        self.step_owe(f"d own {PUSH_OF_X}")
        self.step_run("d job()")
        for days in (1, 8):
            self.step_age(days)
        self.step_expect("done rows=0 next=x")

    def test_autocommit_is_off_inside(self):
        self.check_that_autocommit_is_off_inside()


class UsersTest(django.test.TestCase):
    def test_a_task_runs_twice_inside_the_transaction_of_a_test(self):
        call_command("migrate", verbosity=0)
        calls = []
        pushed = testing.call(lambda _: once("a", lambda: calls.append(receipt.enqueue("x"))), "", twice=True)
        self.assertEqual((len(calls), [each.queue for each in pushed]), (1, ["urgent"]))

    def test_a_long_task_is_interrupted_there_and_enqueues_each_task_once(self):
        call_command("migrate", verbosity=0)
        pushed = testing.call(lambda _: in_parts.call(), "", interrupt_after=True)
        self.assertEqual(([json.loads(each.body)["args"][0] for each in pushed], pushed.runs), (["start", 0, 1, "end"], 4))

    def test_the_import_of_the_manual_enqueues_a_task_for_each_row(self):
        call_command("migrate", verbosity=0)
        page = (REPOSITORY / "ratis-node/docs/reference/long-jobs.md").read_text("utf-8")
        model = type("Customer", (SimpleNamespace,), {"objects": SimpleNamespace(bulk_create=list)})
        names = {"task": task, "Customer": model, "welcome": receipt, "read_rows": lambda _: [{"pk": n} for n in range(1100)]}
        exec(page.split("```py\n")[1].partition("```")[0], names)
        pushed = testing.call(lambda _: names["import_customers"].call("file"), "", interrupt_after=True)
        self.assertEqual([json.loads(each.body)["args"][0] for each in pushed], list(range(1100)))

    def test_a_long_task_runs_on_the_immediate_backend(self):
        self.assertEqual(in_parts.using(backend="immediate").enqueue().return_value, [None])

    def test_a_checkpoint_in_a_further_atomic_block_raises(self):
        for save in (lambda item: item.checkpoint("a", 1), lambda item: item.step("a", self.fail)):
            self.assertRaisesRegex(RuntimeError, "inside a database transaction", testing.call, transaction.atomic(save), "")


class UrlTest(TestCase):
    def url(self, alias, **changes):
        with mock.patch.dict(connections[alias].settings_dict, changes):
            return call_command("ftqueue_database_url", database=alias, stdout=io.StringIO())

    def test_ftq_connects_with_the_settings_and_obeys_their_tls(self):
        for url, failure in (
            (self.url("default", PASSWORD="a/b?#&% @é", OPTIONS={"pool": True, "assume_role": "postgres"}), "^$"),
            (self.url("mysql", OPTIONS={"ssl": {"ca": "ca.pem"}}), "ssl not enabled"),
        ):
            command = [os.environ["FTQ"], "outbox", "create-tables"]
            ended = subprocess.run(command, env=os.environ | {"FTQ_DATABASE_URL": url}, capture_output=True, text=True)
            self.assertRegex(ended.stderr, failure)

    def test_sockets_and_lists_of_hosts_are_kept(self):
        self.assertEqual(self.url("mysql", HOST="/run/my.sock", PORT=""), "mysql://root:@%2Frun%2Fmy.sock/shop")
        self.assertEqual(self.url("default", HOST="a,::1", PORT="1,2"), "postgresql://postgres:@a,[::1]/postgres?port=1,2")
