"""The cases on a connection that the application has opened itself."""

import asyncio
import sqlite3
import tempfile
from contextlib import AsyncExitStack, closing, suppress

import psycopg

import ftqueue
from ftqueue import testing
from ftqueue._worker._once import drivers, known
from ftqueue._worker._once.database import resolved
from tests.once.cases import BOOK, PORTS, Cases, PostgresCases, blocking

POSTGRES = f"postgresql://postgres@127.0.0.1:{PORTS['postgres']}/postgres"
MYSQL = {"host": "127.0.0.1", "port": PORTS["mysql"], "user": "root", "database": "shop"}


class Link:
    """One connection for all runs of a test, so that a run notices what an earlier one has left behind."""

    def __init__(self, test):
        self.loop, self.statement = asyncio.new_event_loop(), test.statement
        self.connection = self.loop.run_until_complete(resolved(test.connect()))
        self.is_async = drivers.is_async(self.connection)
        test.addCleanup(self.loop.close)
        test.addCleanup(lambda: self.finish(resolved(self.connection.close())))

    def source(self):
        return self.connection

    def finish(self, work):
        return self.loop.run_until_complete(work) if self.is_async else blocking(work)

    async def once(self, item, name, function, key):
        effect = function if self.is_async else lambda: blocking(function())
        return await resolved(item.once(self.connection, name, effect, key))

    async def execute(self, sql):
        executor = self.connection if hasattr(self.connection, "execute") else self.connection.cursor()
        await resolved(executor.execute(self.statement(sql)))

    async def call(self, method):
        await resolved(getattr(self.connection, method)() if hasattr(self.connection, method) else self.execute(method))


class OwnConnection(Cases):
    """A subclass gives `connect`, and sets `beside` to a connection with autocommit."""

    statement = str
    #: The statement that opens a transaction, where a write alone does not.
    begin = "SELECT 1"

    def link(self):
        return Link(self)

    def sql(self, statement):
        with closing(self.beside.cursor()) as cursor:
            cursor.execute(statement)
            return cursor.fetchall() if cursor.description else []

    def create_table(self):
        self.own.finish(resolved(ftqueue.create_once_table(self.own.connection)))

    def check_that_autocommit_is_off_inside(self):
        self.step_run("a job(book=1 rollback book=2)")
        self.step_expect("dead error=transaction balance=0")
        self.own.finish(self.own.execute(BOOK.format(4)))
        self.step_expect("balance=4")

    def check_that_the_second_line_is_undone(self, write):
        """Runs it in a worker, and in the test kit."""

        def handle(item):
            self.own.finish(self.own.once(item, "a", write, None))

        self.client.push(self.queue, "")
        self.client.work(self.queue, handle, count=1)
        self.step_expect("next=1,4 balance=5")
        self.assertEqual([each.body for each in testing.call(handle, "")], [b"1", b"4"])

    def check_nested_transactions(self):
        async def write():
            for cents, end in ((1, ""), (2, "raise"), (4, "")):
                with suppress(OSError):
                    async with AsyncExitStack() as block:
                        enter = block.enter_async_context if self.own.is_async else block.enter_context
                        await resolved(enter(self.own.connection.transaction()))
                        await self.act(ftqueue.current_item(), f"book={cents} push={cents} {end}")

        self.check_that_the_second_line_is_undone(write)

    def test_an_open_transaction_is_refused_and_not_committed(self):
        # On SQLite, a relay would wait for that transaction.
        known._sources.clear()
        self.own.finish(self.own.execute(self.begin))
        self.own.finish(self.own.execute(BOOK.format(1)))
        self.step_run("a job(book=5)")
        self.step_expect("dead error=open calls=0 balance=0")
        self.assertIsInstance(self.raised, ftqueue.WorkerFaultError)


class OnPostgres(OwnConnection, PostgresCases):
    def setUp(self):
        self.beside = self.enterContext(psycopg.connect(POSTGRES, autocommit=True, prepare_threshold=None))
        super().setUp()

    def open(self):
        return psycopg.connect(POSTGRES)

    def test_a_checkpoint_raises_only_if_the_open_transaction_has_written(self):
        async def handle(item):
            connection = self.own.connection
            await self.own.execute(self.begin)
            await self.own.execute(item.text)
            try:
                await resolved(item.checkpoint("a", str(connection)))
            finally:
                await self.own.call("rollback")

        def run(sql):
            if self.own.is_async:
                return self.own.finish(testing.call_async(handle, sql))
            return testing.call(lambda item: blocking(handle(item)), sql)

        self.assertIn("a", run("SELECT * FROM account").checkpoints)
        self.assertRaisesRegex(RuntimeError, "uncommitted writes", run, BOOK.format(1))

    def test_a_savepoint_drops_the_pushes_around_a_failed_statement(self):
        async def write():
            for cents in (1, 2):
                await self.own.execute("SAVEPOINT line")
                await self.act(ftqueue.current_item(), f"book={cents} push={cents}")
            for failing in ("SELECT 1 / 0", "RELEASE SAVEPOINT line"):
                with suppress(Exception):
                    await self.own.execute(failing)
            with suppress(Exception):
                ftqueue.current_item().push("next", "in a failed transaction")
            await self.own.execute("ROLLBACK TO line")
            await self.act(ftqueue.current_item(), "book=4 push=4")

        self.check_that_the_second_line_is_undone(write)


class OnMySql(OwnConnection):
    """A subclass gives the module `driver`."""

    vendor = "mysql"

    def setUp(self):
        self.beside = self.enterContext(self.driver.connect(**MYSQL, autocommit=True))
        super().setUp()

    def open(self):
        return self.driver.connect(**MYSQL)


class OnSqlite(OwnConnection):
    vendor = "sqlite"

    def setUp(self):
        self.file = self.enterContext(tempfile.TemporaryDirectory()) + "/bank.db"
        self.beside = self.enterContext(closing(sqlite3.connect(self.file, isolation_level=None)))
        self.sql("PRAGMA journal_mode = WAL")
        super().setUp()

    def open(self):
        return sqlite3.connect(self.file)
