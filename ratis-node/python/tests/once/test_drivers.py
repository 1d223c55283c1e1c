"""`item.once` with each driver, and with SQLAlchemy."""

import asyncio
import os
import sqlite3
import time
from functools import partial
from unittest import TestCase, mock

import aiosqlite
import asyncpg
import psycopg
import psycopg2.extras
import pymysql
from sqlalchemy import NullPool, create_engine, event, orm, text
from sqlalchemy.exc import OperationalError
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine

from ftqueue import WorkerFaultError, create_once_table, current_item, testing
from ftqueue._worker import _presence
from ftqueue._worker._once import known
from tests import LIMIT
from tests.once.adoption import AdoptionCases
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

    def test_a_composed_savepoint_takes_its_pushes_back(self):
        self.own.statement = lambda sql: sql
        self.check_savepoints_in_sql(psycopg.sql.SQL("SAVEPOINT {}").format(psycopg.sql.Identifier("line")))

    def test_savepoints_can_share_a_name(self):
        async def write():
            for before, cents, after in (
                (["SAVEPOINT s"], 1, ["/* unseen */ SAVEPOINT s", "ROLLBACK TO s"]),
                (["SAVEPOINT s"], 2, ["SAVEPOINT s", "RELEASE s", "ROLLBACK TO s"]),
                ([], 4, []),
            ):
                for sql in before:
                    await self.own.execute(sql)
                await self.act(current_item(), f"book={cents} push={cents}")
                for sql in after:
                    await self.own.execute(sql)

        self.check_that_the_second_line_is_undone(write)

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


class SqliteTest(AdoptionCases, OnSqlite, TestCase):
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

    def test_pushes_that_fill_several_requests_arrive_in_order_also_from_a_process(self):
        def handle(item):
            connection = sqlite3.connect(self.file, timeout=LIMIT)
            for page in range(12):
                rows = range(page * 100, page * 100 + 100)
                item.once(connection, str(page), lambda rows=rows: any(item.push("next", str(n), ttl=900 + n) for n in rows))
            for n in range(1200, 2100):
                item.push("next", str(n), ttl=900 + n)

        for options in ({}, {"processes": 1}):
            self.reset()
            self.client.push(self.queue, "")
            self.client.work(self.queue, handle, count=1, **options)
            self.assertEqual([int(each.body) for each in self.client.items("next")], list(range(2100)))

    def test_the_pushes_of_a_killed_process_go_with_its_failure(self):
        def handle(item):
            item.once(sqlite3.connect(self.file, timeout=LIMIT), "a", lambda: item.push("next", "x") or None)
            os._exit(1)

        self.client.push(self.queue, "")
        self.client.work(self.queue, handle, count=1, processes=1)
        self.step_expect("next=x")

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

    def test_a_sweep_that_changes_the_row_of_pushes_costs_no_attempt(self):
        def change_the_row_after_the_snapshot(connection, cursor, statement, *rest):
            if statement.startswith("UPDATE ftq_once SET runs = runs + 1 WHERE") and not changed:
                changed.append(cursor.execute("SELECT 1"))
                self.sql("UPDATE ftq_once SET runs = runs")

        self.kill(partial(self.bill, killed_after=2))
        changed, self.engine = [], create_engine(self.url, poolclass=NullPool, isolation_level="REPEATABLE READ")
        event.listen(self.engine, "before_cursor_execute", change_the_row_after_the_snapshot)
        self.client.work(self.jobs, self.bill, count=1)
        self.assertEqual((len(changed), self.outcome()), (1, (list(range(10)), list(range(10)))))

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

    def test_an_idle_worker_sends_what_a_deleted_job_owes(self):
        engine, made = create_engine(self.url), []
        event.listen(engine, "connect", lambda connection, record: made.append(connection))
        for in_process in (False, True):
            self.reset()
            self.let_a_deleted_job_owe_a_push()
            with mock.patch.dict(known.given._sources, clear=True):
                if in_process:
                    self.client.push(self.queue, "starts the process")
                    self.idle_until_it_is_sent(processes=1, initializer=lambda: create_once_table(engine))
                else:
                    create_once_table(engine)
                    engine.dispose()
                    self.idle_until_it_is_sent()
            self.assertEqual([each.closed for each in made if not each.closed], [], "forks would share these connections")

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
