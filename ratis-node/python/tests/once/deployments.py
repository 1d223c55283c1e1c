"""One billing job with a plain transaction, with `once`, and with `once` and a kill, in several deployments."""

import os
import random
import signal
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from unittest import mock

from sqlalchemy import NullPool, create_engine, orm

import ftqueue
from ftqueue import testing
from ftqueue._worker import _last_pushes, _presence
from ftqueue._worker._once import call, known, sweeper
from tests import LIMIT, eventually


class DeploymentCases:
    """A subclass gives the `url` of an engine, and the SQL that `switch`es to a schema."""

    def setUp(self):
        self.client = self.enterContext(ftqueue.connect())
        self.enterContext(mock.patch.dict(vars(known.given), vars(known.Given())))
        self.enterContext(mock.patch.object(sweeper, "_AT_THE_END_SECONDS", LIMIT))
        _presence.warn_once.cache_clear()
        self.engine, self.schema = create_engine(self.url, poolclass=NullPool), f"tenant_{uuid.uuid4().hex}"
        self.jobs, self.mail = f"{self.schema}-jobs", f"{self.schema}-mail"
        for queue in (self.jobs, self.mail):
            self.client.create(queue)
        ftqueue.create_once_table(self.engine)
        with self.engine.begin() as connection:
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
        """Runs a handler that kills its process, under a worker that sends nothing either."""
        job = self.client.push(self.jobs, "", ids=True).ids[0]
        with mock.patch.object(_last_pushes, "send"):
            self.client.work(self.jobs, handler, count=1, processes=1, backoff=(0.001, 0.001))
        return job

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
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.client.work(self.jobs, self.bill, count=1)
        self.assertEqual(self.outcome(), plain)
        self.assertEqual(sum(f"schemas=['{self.schema}']" in line for line in logged.output), 1)

    def test_a_named_schema_needs_no_further_call_also_beside_many_databases(self):
        self.kill(partial(self.bill, killed_after=9))
        ftqueue.add_once_database(self.engine, [self.schema[:-1] + "*"])
        for _ in range(9):
            ftqueue.add_once_database(create_engine(self.url, poolclass=NullPool))
        with mock.patch.object(sweeper.Sweeper, "round"):
            self.client.work(self.jobs, self.bill, count=1)
        self.assertEqual(self.outcome(), (list(range(10)), list(range(10))))

    def test_a_short_lived_worker_sweeps(self):
        self.client.cancel(self.jobs, self.kill(partial(self.bill, killed_after=2)))
        ftqueue.add_once_database(self.engine.connect, [self.schema])
        self.client.work(self.jobs, self.bill, until_empty=True)
        self.assertEqual(self.outcome(), ([0, 1, 2], [0, 1, 2]))

    def test_a_loop_passes_a_bounded_queue_in_one_run(self):
        self.client.configure(self.mail, max_items=200)
        self.client.push(self.jobs, "")
        stop, received = threading.Event(), []
        with ThreadPoolExecutor() as pool:
            pool.submit(self.client.work, self.mail, lambda item: received.append(int(item.text)), stop=stop)
            try:
                self.client.work(self.jobs, partial(self.bill, orders=510), count=1)
                self.assertEqual(list(self.client.items(self.jobs)), [])
                eventually(lambda: len(received) >= 510)
            finally:
                stop.set()
        self.assertEqual(received, list(range(510)))

    def test_generated_deployments_bill_alike_with_once_and_after_a_kill(self):
        thorough = os.environ.get("EVERY_SCENARIO") == "1"
        first = int(os.environ.get("DEPLOYMENT_SEED", random.randrange(2**32) if thorough else 1))
        for seed in range(first, first + (15 if thorough else 1)):
            with self.subTest(DEPLOYMENT_SEED=seed), mock.patch.dict(vars(known.given), vars(known.Given())):
                self.check_deployment(random.Random(seed))

    def check_deployment(self, dice):
        isolation = dice.choice(["READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"])
        self.engine = create_engine(self.url, poolclass=NullPool, isolation_level=isolation)
        named, killed_after = dice.random() < 0.6, dice.randrange(9)
        if named:
            ftqueue.add_once_database(self.engine, [self.schema])
            killed_after = dice.choice([killed_after, 9])
        for _ in range(dice.choice([0, 9])):
            ftqueue.add_once_database(create_engine(self.url, poolclass=NullPool))
        self.client.configure(self.mail, max_items=dice.choice([10, 1000]))
        options = dice.choice([{}, {"processes": 1}, {"processes": 1, "jobs_per_process": 1}])
        outcomes = []
        for once in (False, True):
            self.client.push(self.jobs, "")
            self.client.work(self.jobs, partial(self.bill, once=once), count=1, **options)
            outcomes.append(self.outcome())
        killed = self.kill(partial(self.bill, killed_after=killed_after))
        if named and dice.random() < 0.4:
            self.client.cancel(self.jobs, killed)
            self.client.work(self.jobs, self.bill, until_empty=True, **options)
            self.client.push(self.jobs, "")
        self.client.work(self.jobs, self.bill, count=1, **options)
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

    def test_recycled_processes_share_one_range_of_serials(self):
        for orders in "123":
            self.client.push(self.jobs, orders)
        self.client.work(self.jobs, lambda item: self.bill(item, int(item.text)), count=3, processes=1, jobs_per_process=1)
        serials = sorted(int(name.split()[3], 16) for name in self.sql("SELECT name FROM ftq_once WHERE name > 'ftq'"))
        self.assertEqual([each - serials[0] for each in serials], [0, 1, 2])

    def test_a_write_on_another_connection_is_logged(self):
        def run(function):
            testing.call(lambda item: item.once(orm.Session(self.engine), "a", function), "")

        with self.assertNoLogs("ftqueue", "WARNING"):
            run(lambda session: session.connection().exec_driver_sql(f"DELETE FROM {self.schema}.bills").rowcount)
            run(lambda: self.sql("SELECT 1"))
        with self.assertLogs("ftqueue", "WARNING") as logged:
            run(lambda: self.sql("DELETE FROM bills"))
        self.assertIn("another connection", logged.output[0])

    def test_a_skipped_call_with_an_own_key_is_logged_if_its_row_has_its_pushes(self):
        def charge(key, item):
            item.once(self.engine, "charge", lambda _: bool(item.push(self.mail, "1")), key=f"{self.schema}-{key}")
            if item.deliveries == 1:
                os.kill(os.getpid(), signal.SIGKILL)

        # As for pushes that are too large to be owed, and in the rows that were written below level 7.
        with mock.patch.object(call._serials, "count_fitting", return_value=0):
            self.kill(partial(charge, "repeated"))
            with self.assertNoLogs("ftqueue", "ERROR"):
                self.client.work(self.jobs, partial(charge, "repeated"), count=1)
            self.kill(partial(charge, "skipped"))
            with self.assertLogs("ftqueue", "ERROR") as logged:
                self.client.work(self.jobs, lambda item: None, count=1)
        self.assertIn(f"{self.schema}-skipped", logged.output[0])
