"""`item.once` with each driver, and with SQLAlchemy."""

import asyncio
import sqlite3
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from contextvars import copy_context
from functools import partial
from unittest import TestCase, mock

import aiosqlite
import asyncpg
import psycopg
import psycopg2.extras
import pymysql
from sqlalchemy import NullPool, create_engine, orm, text
from sqlalchemy.exc import OperationalError
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine

from ftqueue import WorkerFaultError, add_once_database, create_once_table, current_item, testing
from ftqueue._outbox import relay
from ftqueue._worker import _presence
from ftqueue._worker._once import known
from tests import LIMIT, eventually
from tests.once.cases import BOOK, PORTS
from tests.once.deployments import DeploymentCases
from tests.once.links import MYSQL, POSTGRES, OnMySql, OnPostgres, OnSqlite
from tests.once.sessions import CheckpointCases, SessionCases
from tests.once.sqlalchemy_pushes import SqlAlchemyPushes


def book(connection):
    connection.execute(text(BOOK.format(5)))


class PsycopgTest(OnPostgres, TestCase):
    thorough = True

    def connect(self):
        return psycopg.connect(POSTGRES, row_factory=psycopg.rows.dict_row, options="-c lock_timeout=0")

    def test_a_nested_transaction_takes_its_pushes_back(self):
        self.check_nested_transactions()

    def test_a_push_that_would_wait_for_its_own_stream_is_refused(self):
        def streams(own):
            with closing(own.cursor().stream("SELECT generate_series(1, 3)")) as rows:
                return [current_item().push("next", str(row)) for row in rows]

        self.assertRaisesRegex(
            RuntimeError, "streaming", testing.call, lambda item: item.once(self.own.connection, "a", streams), ""
        )

    def test_the_function_has_the_lock_timeout_of_its_session(self):
        def handle(item):
            shown = item.once(self.own.connection, "a", lambda own: own.execute("SHOW lock_timeout").fetchone())
            self.assertEqual(shown, {"lock_timeout": "0"})

        testing.call(handle, "")

    def test_it_works_behind_pgbouncer(self):
        with psycopg.connect(POSTGRES, port=PORTS["pgbouncer"]) as pooled:
            for cents in range(10):
                testing.call(
                    lambda item: item.once(pooled, "a", lambda: pooled.execute(BOOK.format(item.text)).rowcount),
                    str(cents),
                    twice=True,
                )
        self.assertEqual(self.balance(), 45)

    def test_the_cleanup_passes_a_row_that_a_frozen_worker_holds(self):
        self.step_run("a one(book=1) two(book=1)")
        self.sql("UPDATE ftq_once SET check_at_ms = 0, ended = TRUE")
        with self.connect() as frozen:
            frozen.execute("SELECT 1 FROM ftq_once WHERE name = 'one' FOR UPDATE")
            self.clean()
        self.assertEqual(self.sql("SELECT name FROM ftq_once"), [("one",)])


class AsyncPsycopgTest(OnPostgres, TestCase):
    begin = "BEGIN"

    def connect(self):
        return psycopg.AsyncConnection.connect(POSTGRES, autocommit=True)

    def test_autocommit_is_off_inside(self):
        self.check_that_autocommit_is_off_inside()

    def test_a_nested_transaction_takes_its_pushes_back(self):
        self.check_nested_transactions()

    def test_the_push_of_another_task_is_not_stored(self):
        async def handle(item):
            inside, pushed = asyncio.Event(), asyncio.Event()

            async def effect():
                inside.set()
                await pushed.wait()
                item.push("next", "inside")

            once = asyncio.create_task(item.once(self.own.connection, "a", effect))
            once.add_done_callback(lambda _: inside.set())
            await inside.wait()
            item.push("next", "beside")
            pushed.set()
            await once

        output = self.own.finish(testing.call_async(handle, "", twice=True))
        self.assertEqual([each.body for each in output], [b"inside", b"beside"])


class Psycopg2Test(OnPostgres, TestCase):
    guarded = False

    def connect(self):
        return psycopg2.connect(POSTGRES, cursor_factory=psycopg2.extras.RealDictCursor)


class AsyncpgTest(OnPostgres, TestCase):
    begin, guarded = "BEGIN", False

    def connect(self):
        return asyncpg.connect(POSTGRES)

    def test_a_nested_transaction_takes_its_pushes_back(self):
        self.check_nested_transactions()

    def test_a_connection_of_a_pool_works(self):
        async def handle(item):
            async with asyncpg.create_pool(POSTGRES, min_size=1) as pool, pool.acquire() as connection:
                await item.once(connection, "a", lambda: connection.execute(BOOK.format(5)))

        testing.call(handle, "", twice=True)
        self.assertEqual(self.balance(), 5)


class PyMySqlTest(OnMySql, TestCase):
    driver, thorough = pymysql, True

    def connect(self):
        return pymysql.connect(**MYSQL, charset="latin1", cursorclass=pymysql.cursors.DictCursor)

    def test_a_push_that_would_cut_a_stream_short_is_refused(self):
        def streams(own):
            with own.cursor(pymysql.cursors.SSCursor) as rows:
                rows.execute("SELECT 1 UNION SELECT 2")
                return [current_item().push("next", str(row)) for row in rows]

        self.assertRaisesRegex(
            RuntimeError, "streaming", testing.call, lambda item: item.once(self.own.connection, "a", streams), ""
        )

    def test_a_checkpoint_raises_after_a_write(self):
        def handle(item):
            with self.own.connection.cursor() as cursor:
                cursor.execute(item.text)
                item.checkpoint("a", 1)

        testing.call(handle, "SELECT * FROM account")
        self.assertRaisesRegex(RuntimeError, "uncommitted writes", testing.call, handle, BOOK.format(1))


class SqliteTest(OnSqlite, TestCase):
    thorough, guarded = True, False

    def connect(self):
        return sqlite3.connect(self.file, timeout=0, check_same_thread=False)

    def test_autocommit_is_off_inside(self):
        self.own.connection.isolation_level = None
        self.check_that_autocommit_is_off_inside()

    def test_a_connection_without_autocommit_works(self):
        self.own.connection.autocommit = False
        self.step_run("a ?job(book=1 raise) job(book=5) crash")
        self.step_run("a job(book=7)")
        self.step_expect("done balance=5")

    def test_pushes_that_fill_several_rounds_arrive_in_order_also_from_a_process(self):
        def handle(item):
            connection = sqlite3.connect(self.file, timeout=LIMIT)
            for page in range(3):
                rows = range(page * 400, page * 400 + 400)
                item.once(connection, str(page), lambda rows=rows: any(item.push("next", str(n), ttl=900 + n) for n in rows))

        for options in ({}, {"processes": 1}):
            self.reset()
            self.client.push(self.queue, "")
            self.client.work(self.queue, handle, count=1, **options)
            self.assertEqual([int(each.body) for each in self.client.items("next")], list(range(1200)))

    def test_a_push_without_a_relay_is_a_fault_of_the_worker_and_stops_no_other_job(self):
        known._sources.clear()
        for remedy in ("add_once_database", "create_once_table"):
            self.reset()
            if remedy == "create_once_table":
                self.sql("DROP TABLE ftq_outbox")
            self.step_run("a job(book=1)")
            self.assertRaisesRegex(WorkerFaultError, remedy, self.run_uncaught, "book=5 push=x")
            self.step_expect("done balance=1")
            self.assertEqual([each.deliveries for each in self.client.items(self.queue, state="ready")], [0])

    def run_uncaught(self, actions, **options):
        def handle(item):
            self.own.finish(self.own.once(item, "a", lambda: self.act(item, actions), None))

        self.client.push(self.queue, "")
        self.client.work(self.queue, handle, count=1, **options)

    def test_the_tables_may_come_after_the_start(self):
        def handle(item):
            eventually(lambda: all(each.failure for each in relay._started))
            self.create_table()
            item.once(self.own.connection, "a", lambda: bool(item.push("next", "x")))

        self.sql("DROP TABLE ftq_outbox")
        self.client.push(self.queue, "")
        self.client.work(self.queue, handle, count=1)
        self.assertEqual(self.client.size("next"), 1)

    def test_the_relay_of_another_process_is_enough(self):
        known._sources.clear()
        self.flush()
        self.run_uncaught("push=x")
        self.step_expect("next=x")

    def test_a_commit_wakes_the_relay_also_from_a_process(self):
        def handle(item):
            with closing(self.open()) as connection:
                item.once(connection, "a", lambda: bool(item.push("next", "x")))
            eventually(lambda: self.client.size("next"))

        def look_only_when_woken(own):
            own._woken.wait = lambda seconds: threading.Event.wait(own._woken)
            start(own)

        start = relay.Relay.start
        for options in ({}, {"processes": 1}):
            self.reset()
            job = self.client.push(self.queue, "", ids=True).ids[0]
            with mock.patch.object(relay.Relay, "start", look_only_when_woken):
                self.client.work(self.queue, handle, count=1, **options)
            self.assertEqual(self.client.status(self.queue, job).state, "done")

    def test_a_database_that_hangs_delays_no_job_and_no_end(self):
        self.addCleanup((answers := threading.Event()).set)
        hanging = []
        add_once_database(lambda: hanging.append(answers.wait(LIMIT / 2)) or self.open())
        self.run_uncaught("push=x")
        self.assertEqual((self.client.size("next"), hanging), (1, []))

    def test_the_pushes_of_other_threads_commit_too(self):
        def effect(item):
            with ThreadPoolExecutor(1) as pool:
                pool.submit(item.push, "next", "plain").result()
                pool.submit(copy_context().run, item.push, "next", "with-context").result()
            return 1 // (item.deliveries - 1)

        self.client.push(self.queue, "")
        self.client.work(
            self.queue, lambda item: item.once(self.own.connection, "a", partial(effect, item)), count=2, backoff=(0.001, 0.001)
        )
        self.assertCountEqual([each.text for each in self.client.items("next")], ["plain", "with-context"])

    def test_later_jobs_delete_old_rows_also_in_processes(self):
        def handle(item):
            connection = sqlite3.connect(self.file, timeout=LIMIT)
            item.once(connection, "new", lambda: None)
            connection.close()

        self.step_run("a old(book=1)")
        self.sql("UPDATE ftq_once SET check_at_ms = 0, keep_ms = 0")
        deadline = time.monotonic() + LIMIT
        while self.sql("SELECT 1 FROM ftq_once WHERE name = 'old'"):
            self.assertLess(time.monotonic(), deadline)
            self.client.push(self.queue, *"x" * 100)
            self.client.work(self.queue, handle, processes=1, until_empty=True)


class AiosqliteTest(OnSqlite, TestCase):
    def connect(self):
        return aiosqlite.connect(self.file, timeout=0)

    def test_calls_in_parallel_steps_wait_for_each_other(self):
        async def handle(item):
            def part(name):
                return item.step(name, lambda: self.own.once(item, name, lambda: self.act(item, f"book=1 push={name}"), None))

            await asyncio.gather(*map(part, map(str, range(30))))

        output = self.own.finish(testing.call_async(handle, ""))
        self.assertEqual(([int(each.body) for each in output], self.balance()), (list(range(30)), 30))

    def test_a_push_that_cannot_be_written_fails_the_call_although_the_function_catches_it(self):
        async def effect():
            current_item().push("next", "x")
            with suppress(Exception):
                await self.own.execute("SELECT 1")

        self.sql("CREATE TRIGGER full BEFORE INSERT ON ftq_outbox BEGIN SELECT RAISE(FAIL, 'on purpose'); END")
        job = self.client.push(self.queue, "", ids=True).ids[0]
        self.client.work(self.queue, lambda item: self.own.finish(self.own.once(item, "a", effect, None)), count=1)
        self.assertIn("on purpose", self.client.status(self.queue, job).failure.reason)
        self.step_expect("rows=0")

    def test_a_forgotten_await_is_no_success(self):
        async def handle(item):
            item.once(self.own.connection, "a", self.fail).close()

        self.assertRaisesRegex(WorkerFaultError, "await it", testing.call, handle, "")


class Alchemy(SessionCases):
    """A subclass gives `url`."""

    statement = staticmethod(text)

    def engine(self, **options):
        return create_engine(self.url, poolclass=NullPool, **options)

    def test_a_failure_in_a_session_on_that_connection_can_be_retried(self):
        def fail(connection):
            with orm.Session(connection) as session, session.begin():
                book(session)
                raise OSError

        self.assertRaises(OSError, testing.call, lambda item: item.once(self.engine(), "a", fail), "")
        self.step_expect("balance=0 rows=0")

    def test_an_engine_gives_the_function_a_connection(self):
        testing.call(lambda item: item.once(self.engine(), "a", book), "", twice=True)
        with self.assertRaisesRegex(TypeError, "must take the connection"):
            testing.call(lambda item: item.once(self.engine(), "a", lambda: None), "")
        with self.assertRaisesRegex(WorkerFaultError, "AUTOCOMMIT"):
            testing.call(lambda item: item.once(self.engine(isolation_level="AUTOCOMMIT"), "a", book), "")
        self.step_expect("balance=5 rows=1")


class PostgresDeploymentTest(DeploymentCases, TestCase):
    url, switch = POSTGRES.replace(":", "+psycopg:", 1), "SET search_path = {}"

    def test_a_local_switch_in_the_function_gives_one_bill(self):
        for switch, has_table in (("SET LOCAL search_path = {}", True), ("SELECT set_config('search_path', '{}', true)", False)):
            self.assertEqual(self.switch_inside(switch, has_table), ([], 1))
            self.assertEqual(self.outcome(), ([0], [0]))
        self.assertEqual(self.switch_inside(switch, has_table, fails_first=True), (["on purpose"], 2))
        self.assertEqual(self.outcome(), ([0], [0]))
        self.assertIn("SET LOCAL", self.switch_inside(switch.replace("true", "false"), has_table)[0][0])

    def test_a_lasting_switch_to_a_tenant_with_the_table_gives_one_bill(self):
        _presence.warn_once.cache_clear()
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.assertEqual(self.switch_inside(self.switch, True), ([], 1))
        self.assertEqual(self.outcome(), ([0], [0]))
        self.assertIn("where later jobs would begin", str(logged.output))

    def bill_without_the_row(self, deliveries=1):
        self.engine.dispose()
        with self.engine.begin() as connection:
            connection.exec_driver_sql("DELETE FROM ftq_once")
        return self.switch_inside(self.switch, True, key=self.schema, deliveries=deliveries)

    def test_a_copy_stops_another_job_with_its_key_only_until_keep_has_passed(self):
        self.assertEqual(self.bill_without_the_row(), ([], 1))
        self.assertIn("has committed before", self.bill_without_the_row()[0][0])
        self.sql("UPDATE ftq_once SET check_at_ms = check_at_ms - 2 * keep_ms")
        self.assertEqual(self.bill_without_the_row(), ([], 1))

    def test_a_row_that_a_retry_has_used_stops_another_job_until_its_own_has_ended(self):
        self.assertEqual(self.bill_without_the_row(deliveries=2), ([], 1))
        self.sql("UPDATE ftq_once SET check_at_ms = check_at_ms - 2 * keep_ms")
        self.assertIn("has committed before", self.bill_without_the_row()[0][0])
        self.sql("UPDATE ftq_once SET ended = TRUE, check_at_ms = check_at_ms + keep_ms * 3 / 2")
        self.assertEqual(self.bill_without_the_row(), ([], 1))

    def test_a_local_role_does_not_vouch_for_an_unseen_switch(self):
        self.sql(f"CREATE FUNCTION choose() RETURNS void LANGUAGE sql AS 'SET search_path = {self.schema}'")
        errors, _ = self.switch_inside("SET LOCAL ROLE postgres; SELECT {}.choose()", False)
        self.assertEqual((len(errors), self.outcome()), (2, ([], [])))

    def test_a_key_that_tenants_would_share_is_logged(self):
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.switch_inside("SET LOCAL search_path = {}", True, key=self.schema)
        self.assertIn("put the tenant into the key", str(logged.output))

    def test_the_table_may_have_partitions(self):
        self.sql("ALTER TABLE ftq_once RENAME TO part")
        self.sql("CREATE TABLE ftq_once (LIKE part INCLUDING ALL) PARTITION BY HASH (job_key)")
        self.sql("ALTER TABLE ftq_once ATTACH PARTITION part FOR VALUES WITH (MODULUS 1, REMAINDER 0)")
        self.client.push(self.jobs, "")
        self.client.work(self.jobs, self.bill, count=1)
        self.assertEqual(self.outcome(), (list(range(10)), list(range(10))))


class MySqlDeploymentTest(DeploymentCases, TestCase):
    url, switch = f"mysql+pymysql://root@127.0.0.1:{MYSQL['port']}/{MYSQL['database']}", "USE {}"


class SessionTest(Alchemy, CheckpointCases, OnPostgres, TestCase):
    url = POSTGRES.replace(":", "+psycopg2:", 1)

    def connect(self):
        return orm.Session(self.engine())

    def test_a_worker_or_its_process_serves_the_engine_that_has_created_the_tables(self):
        def handle(item):
            item.once(self.engine(), "a", lambda connection: bool(item.push("next", "y")))

        engine = self.engine()
        for options in ({}, {"processes": 1, "initializer": lambda: create_once_table(engine)}):
            self.reset()
            self.let_a_deleted_job_owe_a_push()
            known._sources.clear()
            if not options:
                create_once_table(engine)
            self.client.push(self.queue, "")
            self.client.work(self.queue, handle, count=1, **options)
            self.assertCountEqual([each.text for each in self.client.items("next")], "xy")

    def test_the_function_cannot_close_its_session(self):
        self.step_run("a job(call=close book=5)")
        self.step_expect("error=close balance=0 rows=0")

    def test_objects_of_a_scoped_session_commit_with_the_row(self):
        class Account(orm.declarative_base()):
            __tablename__ = "account"
            balance: orm.Mapped[int] = orm.mapped_column(primary_key=True)

        session = orm.scoped_session(self.connect)
        testing.call(lambda item: item.once(session, "a", lambda: session.add(Account(balance=7))), "", twice=True)
        split = orm.Session(self.engine(), binds={Account: self.engine()})
        with self.assertRaisesRegex(RuntimeError, "two databases"):
            testing.call(lambda item: item.once(split, "a", lambda: split.add(Account(balance=9))), "")
        self.assertEqual(self.sql("SELECT sum(balance) FROM account"), [(7,)])


class MySqlConnectionTest(Alchemy, OnMySql, TestCase):
    driver, url = pymysql, f"mysql+pymysql://root@127.0.0.1:{PORTS['mysql']}/shop"

    def connect(self):
        return self.engine().connect()

    def test_a_deadlock_that_another_error_hides_is_retried(self):
        def victim(connection):
            with connection.begin_nested():
                # What InnoDB does to the victim.
                connection.exec_driver_sql("ROLLBACK")
                connection.exec_driver_sql("SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213")

        with self.assertRaisesRegex(OperationalError, "1305"):
            testing.call(lambda item: item.once(self.engine(), "a", victim), "")


class SqliteConnectionTest(Alchemy, SqlAlchemyPushes, OnSqlite, TestCase):
    url = property(lambda self: f"sqlite:///{self.file}?timeout=0&check_same_thread=false")

    def connect(self):
        return self.engine().connect()


class AsyncSessionTest(OnPostgres, TestCase):
    statement, thorough = staticmethod(text), True

    def engine(self, **options):
        return create_async_engine(POSTGRES.replace(":", "+asyncpg:", 1), **options)

    def link(self):
        self.pool = pool = self.engine()
        link = super().link()
        self.addCleanup(lambda: link.finish(pool.dispose()))
        self.addCleanup(lambda: link.finish(link.connection.close()))
        return link

    def connect(self):
        return AsyncSession(self.pool)

    def test_a_nested_transaction_takes_its_pushes_back(self):
        async def write():
            for cents in (1, 2, 4):
                with suppress(OSError):
                    async with self.own.connection.begin_nested():
                        await self.act(current_item(), "push=2 raise" if cents == 2 else f"push={cents} book={cents}")

        self.check_that_the_second_line_is_undone(write)

    def test_a_cancelled_call_on_an_engine_leaves_nothing(self):
        async def cancelled(connection):
            await connection.run_sync(book)
            asyncio.current_task().cancel()
            await asyncio.sleep(LIMIT)

        async def handle(item):
            with self.assertRaisesRegex(WorkerFaultError, "AUTOCOMMIT"):
                await item.once(self.pool.execution_options(isolation_level="AUTOCOMMIT"), "a", cancelled)
            with self.assertRaises(asyncio.CancelledError):
                await asyncio.create_task(item.once(self.pool, "a", cancelled))
            await item.once(self.pool, "a", lambda connection: connection.run_sync(book))

        self.own.finish(testing.call_async(handle, ""))
        self.step_expect("balance=5 rows=1")


class AsyncSqliteConnectionTest(OnSqlite, TestCase):
    statement = staticmethod(text)

    def connect(self):
        return create_async_engine(f"sqlite+aiosqlite:///{self.file}?timeout=0", poolclass=NullPool).connect()
