"""What only Python's relay has. Java's tests of the outbox run the other cases on it, through `relay_bridge`."""

import os
import sqlite3
import tempfile
import threading
import uuid
from contextlib import closing
from datetime import datetime, timedelta, timezone
from functools import partial
from pathlib import Path
from unittest import TestCase

import psycopg
import psycopg2.extras
import pymysql
from sqlalchemy import create_engine, orm, text

import ftqueue
from ftqueue import commands
from ftqueue._outbox import readable, relay, rows, tables
from ftqueue._outbox.drivers import with_marks
from ftqueue._outbox.relay import Relay
from ftqueue._outbox.tables import Outbox
from tests import LIMIT, eventually
from tests.once.links import MYSQL, POSTGRES


def run(connect, *statements, parameters=()):
    with closing(connect()) as connection, closing(connection.cursor()) as cursor:
        for sql in statements:
            cursor.execute(sql, *[parameters] * bool(parameters))
        found = cursor.fetchall() if cursor.description else []
        connection.commit()
        return found


class Recording:
    """Keeps the transactions that the cluster has applied."""

    def __init__(self, client):
        self._client, self.sent = client, b""

    def _execute(self, command):
        reply = self._client._execute(command)
        self.sent += command.encoded
        return reply


class RelayTest(TestCase):
    def setUp(self):
        self.client = self.enterContext(ftqueue.connect())
        self.queue = f"relay-{uuid.uuid4()}"
        self.queue_id = self.client.create(self.queue)
        self.addCleanup(self.client.destroy, self.queue)
        self.file = Path(self.enterContext(tempfile.TemporaryDirectory()), "shop.db")
        self.connects = {
            "postgresql": partial(psycopg.connect, POSTGRES),
            "mysql": partial(pymysql.connect, **MYSQL),
            "sqlite": partial(sqlite3.connect, self.file, timeout=LIMIT),
        }

    def create(self, kind):
        dropped = ("DROP TABLE IF EXISTS ftq_outbox", "DROP TABLE IF EXISTS ftq_outbox_identity")
        run(self.connects[kind], *dropped, *tables.statements(kind))
        return self.connects[kind]

    def insert(self, kind, command=None):
        sql, parameters = rows.insert(Outbox(kind), command or commands.push(self.queue, "x"))
        run(self.connects[kind], with_marks(sql, "qmark" if kind == "sqlite" else "format"), parameters=parameters)

    def started(self, source):
        started = Relay(source, self.client, "the database")
        started.start()
        self.addCleanup(lambda: started.stop().result(LIMIT))
        started.await_start(LIMIT)
        return started

    def await_jobs(self, count):
        eventually(lambda: self.client.size(self.queue) == count)

    def test_each_command_reaches_the_cluster_as_it_was_given(self):
        push, due = partial(commands.push, self.queue), datetime.now(timezone.utc) + timedelta(hours=1)
        for kind in self.connects:
            with self.subTest(kind):
                connect, batch, cluster = self.create(kind), f"{self.queue} 🎈 {kind}", Recording(self.client)
                given = [
                    *(push(body) for body in ("", "Grüße 🎈 %s ? \\ '", "a\0", b"\xff", bytes(1 << 20))),
                    push("a", delay=1.5, key=kind, key_for=60),
                    push("a", at=due, ttl=7200, group="g", unique=kind, replace=True, attributes={"b": "\0ü", "a": "1"}),
                    push("a", group="\0"),
                    push("a", "b", key=kind * 2, key_for=60),
                    commands.push(self.queue_id, "a", delay=1),
                    commands.open_batch(batch, self.queue, "follow-up", within=60, group="g"),
                    push("member", batch=batch),
                    commands.close_batch(batch),
                ]
                for command in [*given, push("with", "ids", ids=True)]:
                    self.insert(kind, command)
                self.assertEqual(run(connect, "SELECT count(body) FROM ftq_outbox")[0][0], 5)
                Relay(connect, cluster, kind).flush()
                for command in [*given, push("with", "ids")]:
                    self.assertTrue(len(command.encoded).to_bytes(4, "big") + command.encoded in cluster.sent, command)
                self.assertEqual(run(connect, "SELECT count(*) FROM ftq_outbox")[0][0], 0)

    def test_what_a_row_cannot_keep_is_refused_at_the_insert(self):
        far = commands.push("q", "a", at=datetime.now(timezone.utc) + timedelta(days=367))
        self.assertRaisesRegex(ValueError, "366 days", rows.insert, Outbox("sqlite"), far)
        self.assertRaisesRegex(ValueError, "parent", rows.insert, Outbox("sqlite"), commands.open_batch("b", "q", "", parent="p"))

    def test_attributes_are_read_as_in_java(self):
        def read(text):
            return readable._attributes({"attributes": text.replace("'", '"').encode()})

        given = "{'a': 12345678901234567890, 'b': -1.50, 'c': true, 'd': null, 'e': 'null'}"
        self.assertEqual(read(given), {"a": "12345678901234567890", "b": "-1.50", "c": "true", "e": "null"})
        self.assertEqual([read(each) for each in ("null", "[ ]", "{}")], [{}, {}, {}])
        for bad in ("[1]", "1", "''", "{'a':01}", "{'a':{}}", "{'a':NaN}", "{'a':'b','a':'c'}", "{'a':'\\ud83c'}", "[" * 99_999):
            self.assertRaisesRegex(ValueError, "JSON object", read, bad)

    def test_each_kind_of_source_works_and_the_pool_keeps_its_settings(self):
        connect = self.create("postgresql")
        engine = create_engine(POSTGRES.replace("postgresql", "postgresql+psycopg", 1), pool_size=1, max_overflow=0)
        self.addCleanup(engine.dispose)
        as_dicts = partial(psycopg2.connect, POSTGRES, cursor_factory=psycopg2.extras.RealDictCursor)
        sources = engine, engine.connect, engine.raw_connection, orm.sessionmaker(engine), as_dicts
        for count, source in enumerate(sources, 1):
            self.insert("postgresql", commands.push(self.queue, b"\xff"))
            Relay(source, self.client, "the database").flush()
            self.assertEqual(self.client.size(self.queue), count)
            with engine.connect() as connection:
                connection.execute(text("INSERT INTO ftq_outbox (queue, body) VALUES ('q', 'rolled back')"))
            self.assertEqual(run(connect, "SELECT id FROM ftq_outbox"), [])

    def test_the_outbox_is_found_whatever_a_tenants_search_path_is(self):
        connect = self.create("postgresql")
        run(connect, "CREATE SCHEMA tenant", "CREATE TABLE tenant.ftq_outbox (id INTEGER)")
        self.addCleanup(run, connect, "DROP SCHEMA tenant CASCADE")
        own = Outbox.of("postgresql", run(connect, "SET search_path = tenant", tables.locating("postgresql"))[0])
        tenants = own._replace(schema="tenant")
        self.assertEqual((own.table(), relay.resolved(tenants)), ('"public".ftq_outbox', tenants))
        self.assertEqual((relay.is_relayed_here(own), run(connect, own.checkpoint_query)), (False, []))
        self.started(connect)
        self.assertEqual(
            (relay.resolved(tenants), relay.is_relayed_here(own), relay.is_relayed_here(tenants)), (own, True, False)
        )
        ((label,),) = run(connect, own.checkpoint_query)
        self.assertEqual([relay.is_running(self.client, each) for each in (label, "ftq.outbox." + 16 * "0")], [True, False])

    def test_a_missing_file_is_neither_created_nor_reported_and_a_new_one_is_found(self):
        with self.assertNoLogs("ftqueue", "INFO"):
            started = self.started(create_engine(f"sqlite:///{self.file}"))
        self.assertFalse(self.file.exists())
        for count in (1, 2):
            self.create("sqlite")
            self.insert("sqlite")
            started.wake()
            self.await_jobs(count)
            eventually(lambda: not run(self.connects["sqlite"], "SELECT id FROM ftq_outbox"))
            self.file.unlink()

    def test_a_database_that_hangs_delays_no_stop(self):
        answers = threading.Event()
        self.addCleanup(answers.set)
        hanging = Relay(answers.wait, self.client, "the database")
        hanging.start()
        self.assertTrue(hanging.stop().done())

    def test_a_fork_inherits_no_open_file_of_sqlite_and_leaves_the_relay_working(self):
        run(self.create("sqlite"), "PRAGMA journal_mode = wal")
        started = self.started(self.connects["sqlite"])
        for count in range(1, 21):
            if not (child := os.fork()):
                code = 1
                try:
                    opened = [os.path.realpath(each) for each in Path("/proc/self/fd").iterdir()]
                    started.wake()
                    self.insert("sqlite")
                    code = int(str(self.file.resolve()) in opened or not relay.is_relayed_here(started.outbox))
                finally:
                    os._exit(code)
            self.assertEqual(os.waitpid(child, 0)[1], 0)
            if count % 2:
                self.await_jobs(count)
        self.await_jobs(20)
        self.assertIsNone(started.failure)
