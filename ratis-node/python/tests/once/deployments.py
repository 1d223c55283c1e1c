"""One billing job with a plain transaction, with `once`, and with `once` and a kill, in several deployments."""

import os
import random
import signal
import uuid
from contextlib import contextmanager
from functools import partial
from unittest import mock

from sqlalchemy import NullPool, create_engine, orm

import ftqueue
from ftqueue import testing
from ftqueue._outbox import relay
from ftqueue._worker import _presence
from ftqueue._worker._once import known
from tests import LIMIT, eventually


class DeploymentCases:
    """A subclass gives the `url` of an engine, and the SQL that `switch`es to a schema."""

    def setUp(self):
        self.client = self.enterContext(ftqueue.connect())
        self.enterContext(mock.patch.dict(known._sources, clear=True))
        self.enterContext(mock.patch.object(relay, "DRAIN_SECONDS", LIMIT))
        _presence.warn_once.cache_clear()
        self.engine, self.schema = create_engine(self.url, poolclass=NullPool), f"tenant_{uuid.uuid4().hex}"
        self.jobs, self.mail = f"{self.schema}-jobs", f"{self.schema}-mail"
        for queue in (self.jobs, self.mail):
            self.client.create(queue)
        ftqueue.create_once_table(self.engine)
        with self.engine.begin() as connection:
            connection.exec_driver_sql("DELETE FROM ftq_outbox")
            connection.exec_driver_sql(f"CREATE SCHEMA {self.schema}")
        with self.tenant() as connection:
            ftqueue.create_once_table(connection)
        self.sql("CREATE TABLE bills (number INTEGER)")

    @contextmanager
    def tenant(self):
        with self.engine.connect() as connection:
            connection.exec_driver_sql(self.switch.format(self.schema))
            connection.commit()
            yield connection

    def sql(self, statement):
        with self.tenant() as connection, connection.begin():
            result = connection.exec_driver_sql(statement)
            return list(result.scalars()) if result.returns_rows else []

    def bill(self, item, orders=10, once=True, killed_after=None):
        def one(number, connection):
            connection.exec_driver_sql(f"INSERT INTO bills VALUES ({number})")
            item.push(self.mail, str(number))

        with self.tenant() as connection:
            for number in range(len(self.sql("SELECT number FROM bills")), orders):
                if once:
                    item.once(connection, str(number), partial(one, number))
                else:
                    with connection.begin():
                        one(number, connection)
                if number == killed_after:
                    os.kill(os.getpid(), signal.SIGKILL)

    def kill(self, handler):
        """Runs a handler that kills its process, under a worker whose relays move nothing."""
        job = self.client.push(self.jobs, "", ids=True).ids[0]
        with mock.patch.object(relay.Transfer, "round", return_value="done"), mock.patch.object(relay.Relay, "_drain"):
            self.client.work(self.jobs, handler, count=1, processes=1, backoff=(0.001, 0.001))
        return job

    def has_no_rows(self):
        with self.engine.connect() as connection:
            return not connection.exec_driver_sql("SELECT id FROM ftq_outbox").all()

    def outcome(self):
        found = sorted(self.sql("SELECT number FROM bills")), [int(each.body) for each in self.client.items(self.mail)]
        self.assertEqual(list(self.client.items(self.jobs)), [])
        self.sql("DELETE FROM bills")
        self.client.purge(self.mail)
        return found

    def test_a_tenant_gets_the_same_bills_and_receipts_after_a_kill(self):
        self.client.push(self.jobs, "")
        self.client.work(self.jobs, partial(self.bill, once=False), count=1)
        plain = self.outcome()
        self.kill(partial(self.bill, killed_after=5))
        self.client.work(self.jobs, self.bill, count=1)
        self.assertEqual(self.outcome(), plain)

    def test_a_worker_that_ends_at_an_empty_queue_first_runs_the_jobs_of_the_outbox(self):
        def handler(item):
            self.bill(item, orders=5) if item.queue == self.jobs else received.append(int(item.text))

        self.client.cancel(self.jobs, self.kill(partial(self.bill, killed_after=2)))
        self.client.push(self.jobs, "")
        received = []
        self.client.work([self.mail, self.jobs], handler, until_empty=True)
        self.assertEqual(received, list(range(5)))

    def test_generated_deployments_bill_alike_with_once_and_after_a_kill(self):
        thorough = os.environ.get("EVERY_SCENARIO") == "1"
        first = int(os.environ.get("DEPLOYMENT_SEED", random.randrange(2**32) if thorough else 1))
        for seed in range(first, first + (15 if thorough else 1)):
            with self.subTest(DEPLOYMENT_SEED=seed), mock.patch.dict(known._sources, clear=True):
                self.check_deployment(random.Random(seed))

    def check_deployment(self, dice):
        isolation = dice.choice(["READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"])
        self.engine = create_engine(self.url, poolclass=NullPool, isolation_level=isolation)
        killed_after = dice.randrange(10)
        for _ in range(dice.choice([1, 3])):
            ftqueue.add_once_database(create_engine(self.url, poolclass=NullPool))
        self.client.configure(self.mail, max_items=dice.choice([10, 1000]))
        options = dice.choice([{}, {"processes": 1}, {"processes": 1, "jobs_per_process": 1}])
        outcomes = []
        for once in (False, True):
            self.client.push(self.jobs, "")
            self.client.work(self.jobs, partial(self.bill, once=once), count=1, **options)
            outcomes.append(self.outcome())
        killed = self.kill(partial(self.bill, killed_after=killed_after))
        if dice.random() < 0.4:
            self.client.cancel(self.jobs, killed)
            self.client.work(self.jobs, self.bill, until_empty=True, **options)
            self.client.push(self.jobs, "")
        self.client.work(self.jobs, self.bill, count=1, **options)
        if killed_after == 9:
            # That run had no call of once left, so its worker may have ended before its relay reached the database.
            eventually(lambda: self.client.work(self.jobs, self.bill, until_empty=True) or self.has_no_rows())
        self.assertEqual([*outcomes, self.outcome()], 3 * [(list(range(10)), list(range(10)))])

    def switch_inside(self, statement, tenant_has_table, fails_first=False, key=None, deliveries=2):
        """Delivers a job so often on one connection. Returns its errors, and how often the function was called."""
        errors, calls = [], []

        def function(connection):
            calls.append(connection.exec_driver_sql(statement.format(self.schema)))
            connection.exec_driver_sql("INSERT INTO bills VALUES (0)")
            ftqueue.current_item().push(self.mail, "0")
            if fails_first and len(calls) == 1:
                raise OSError("on purpose")

        def handler(item):
            try:
                item.once(connection, "bill", function, key)
            except Exception as error:
                errors.append(str(error))
            if item.deliveries < deliveries:
                raise OSError("on purpose")

        if not tenant_has_table:
            self.sql("DROP TABLE IF EXISTS ftq_once")
        self.client.push(self.jobs, "")
        with self.engine.connect() as connection:
            self.client.work(self.jobs, handler, count=deliveries, backoff=(0.001, 0.001))
        return errors, len(calls)

    def test_a_lasting_switch_in_the_function_is_refused_and_undone(self):
        # On PostgreSQL, a tenant's table would get a copy of the row instead.
        table = self.switch.startswith("USE")
        for tenant_has_table, fails_first in ((table, False), (table, True), (False, False)):
            errors, calls = self.switch_inside(self.switch, tenant_has_table, fails_first)
            self.assertEqual((calls, self.outcome()), (2, ([], [])))
            self.assertRegex(errors[0], "on purpose" if fails_first else "Choose the tenant before once")
            self.assertIn("Choose the tenant before once", errors[1])

    def test_a_write_on_another_connection_is_logged(self):
        def run(function):
            testing.call(lambda item: item.once(orm.Session(self.engine), "a", function), "")

        with self.assertNoLogs("ftqueue", "WARNING"):
            run(lambda session: session.connection().exec_driver_sql(f"DELETE FROM {self.schema}.bills").rowcount)
            run(lambda: self.sql("SELECT 1"))
        with self.assertLogs("ftqueue", "WARNING") as logged:
            run(lambda: self.sql("DELETE FROM bills"))
        self.assertIn("another connection", logged.output[0])
