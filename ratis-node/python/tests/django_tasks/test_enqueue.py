"""Counts the jobs of an `enqueue` for each place, database and value of OUTBOX. DjangoIT starts the node and the databases."""

import json
import re
from collections import Counter
from contextlib import suppress
from datetime import timedelta
from functools import partial
from unittest import mock

from asgiref.sync import async_to_sync
from django.conf import settings
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.core.handlers.base import BaseHandler
from django.core.management import call_command
from django.db import connections, transaction
from django.db.backends.dummy.base import DatabaseWrapper as Dummy
from django.db.backends.signals import connection_created
from django.tasks import task
from django.tasks.exceptions import TaskResultDoesNotExist
from django.tasks.signals import task_enqueued
from django.test import TestCase, override_settings
from django.utils import timezone

from ftqueue import testing
from ftqueue.django import _options, _outbox, current_item, once, using
from tests import eventually
from tests.django_tasks import settings as site
from tests.django_tasks import test_backend
from tests.django_tasks.tasks import add
from tests.django_tasks.test_backend import WithQueues, sql, work

setUpModule = test_backend.setUpModule

#: The backend for each value of OUTBOX.
BACKENDS = {None: "plain", True: "postgresql", False: "default"}
plain = add.using(backend="plain")


def rolled_back(alias, enqueue):
    with suppress(KeyError), transaction.atomic(alias):
        enqueue()
        raise KeyError


def behind_a_failing_hook(alias, enqueue):
    with suppress(ZeroDivisionError), transaction.atomic(alias):
        transaction.on_commit(lambda: 1 / 0, alias)
        enqueue()


def in_a_request(alias, enqueue):
    with mock.patch.dict(connections.settings[alias], ATOMIC_REQUESTS=True):
        BaseHandler().make_view_atomic(enqueue)()


#: Each place gets the alias of a database, and the call.
PLACES = {
    "outside": lambda alias, enqueue: enqueue(),
    "atomic": lambda alias, enqueue: transaction.atomic(alias)(enqueue)(),
    "rollback": rolled_back,
    "savepoint": lambda alias, enqueue: transaction.atomic(alias)(rolled_back)(alias, enqueue),
    "hook": lambda alias, enqueue: transaction.atomic(alias)(transaction.on_commit)(enqueue, alias),
    "hook without a transaction": lambda alias, enqueue: transaction.on_commit(enqueue, alias),
    "behind a failing hook": behind_a_failing_hook,
    "request": in_a_request,
    "once": lambda alias, enqueue: once("a", lambda: bool(enqueue()), using=alias),
    "failing once": lambda alias, enqueue: once("a", lambda: bool(enqueue()) and fail_twice(), using=alias),
}

#: What each place leaves outside a job, with OUTBOX unset, True and False.
OUTSIDE_A_JOB = {
    "outside": ("job", "row", "job"),
    "hook": ("row", "row", "job"),
    "hook without a transaction": ("row", "row", "job"),
    "atomic": ("row", "row", "job"),
    "behind a failing hook": ("row", "row", "job"),
    "request": ("row", "row", "job"),
    "once": ("row", "row", "job"),
    "rollback": (None, None, None),
    "savepoint": (None, None, None),
}

#: The jobs of each place after three runs of a job, whatever OUTBOX says. A transaction that commits three times has three.
IN_A_JOB = {"outside": 1, "hook": 1, "atomic": 3, "rollback": 0, "savepoint": 0, "once": 1, "failing once": 1}

#: Other calls outside a transaction, with their jobs after three runs.
CALLS = {
    "async": (1, lambda job, label: async_to_sync(job.aenqueue)(label)),
    "two equal calls": (2, lambda job, label: [job.enqueue(label) for _ in range(2)]),
    "another argument": (3, lambda job, label: job.enqueue(label, current_item().deliveries)),
    "another due time": (1, lambda job, label: job.using(run_after=timezone.now() + timedelta(hours=1)).enqueue(label)),
    "not remembered": (3, lambda job, label: using(job, remember=False).using(priority=0).enqueue(label)),
    "unique": (1, lambda job, label: using(job, unique=label).enqueue(label)),
    "before a checkpoint": (3, lambda job, label: (job.enqueue(label), current_item().checkpoint("at", 1))),
}

ids = []


def fail_twice():
    if current_item().deliveries < 3:
        raise OSError("on purpose")


@task(queue_name="urgent")
def in_place(backend, alias, place):
    PLACES[place](alias, partial(add.using(backend=backend).enqueue, f"{backend} {alias} {place}"))
    fail_twice()


@task(queue_name="urgent")
def with_call(backend, name):
    CALLS[name][1](add.using(backend=backend), f"{backend} {name}")
    fail_twice()


@task(queue_name="urgent")
def notes_ids():
    ids.append([add.using(backend=each).enqueue(each).id for each in BACKENDS.values()])
    fail_twice()


def rows(alias):
    return [json.loads(body)["args"][0] for (body,) in sql("SELECT body FROM ftq_outbox ORDER BY id", alias)]


def all_rows():
    return [each for alias in connections for each in rows(alias)]


class EnqueueTest(WithQueues):
    def jobs(self):
        return Counter(args[0] for args in self.bodies())

    def relay(self):
        """A worker of another queue moves the rows of all aliases."""
        self.client.create("default")
        eventually(lambda: work("--queue", "urgent", "--until-empty") or not all_rows())

    def test_outside_a_job(self):
        expected = {"job": Counter(), "row": Counter(), None: Counter()}
        for alias in connections:
            for place, outcomes in OUTSIDE_A_JOB.items():
                for backend, outcome in zip(BACKENDS.values(), outcomes, strict=True):
                    PLACES[place](alias, partial(add.using(backend=backend).enqueue, label := f"{backend} {alias} {place}"))
                    expected[outcome][label] += 1
        self.assertEqual((self.jobs(), Counter(all_rows())), (expected["job"], expected["row"]))
        self.relay()
        self.assertEqual(self.jobs(), expected["job"] + expected["row"])

    def test_in_a_job_that_fails_twice(self):
        expected = Counter()
        for backend in BACKENDS.values():
            for alias in connections:
                for place, count in IN_A_JOB.items():
                    in_place.enqueue(backend, alias, place)
                    expected[f"{backend} {alias} {place}"] = count
            for name, (count, _) in CALLS.items():
                with_call.enqueue(backend, name)
                expected[f"{backend} {name}"] = count
        work("--queue", "urgent", "--count", str(3 * len(expected)))
        self.assertEqual(self.client.details("urgent").outcomes.acknowledged, len(expected))
        self.relay()
        self.assertEqual(self.jobs(), +expected)

    def test_each_run_gets_the_ids_of_the_first(self):
        notes_ids.enqueue()
        work("--queue", "urgent", "--count", "3")
        self.assertEqual(ids, [[each.id for each in self.client.items("default")]] * 3)

    def test_a_row_needs_no_cluster_and_has_no_id_of_a_job(self):
        heard = self.listen(task_enqueued)
        with override_settings(TASKS={"default": site.backend(CONNECT="127.0.0.1:1", KEEP_DONE=1)}), transaction.atomic():
            result = add.enqueue(1)
            self.assertRaisesRegex(TaskResultDoesNotExist, "row of the outbox", result.refresh)
            self.assertEqual(heard, [])
        self.assertEqual((all_rows(), heard), ([1], ["READY"]))

    def test_a_commit_hook_needs_no_cluster(self):
        away = site.backend(CONNECT="127.0.0.1:1", CLIENT={"timeout": 0.1})
        with override_settings(TASKS={"default": away}), mock.patch.dict(_options._shared, clear=True), transaction.atomic():
            transaction.on_commit(partial(add.enqueue, "plain"))
            transaction.on_commit(lambda: async_to_sync(add.aenqueue)("async"), robust=True)
        self.assertEqual(all_rows(), ["plain", "async"])

    def test_a_commit_hook_uses_its_own_database(self):
        for alias in connections:
            PLACES["hook"](alias, partial(plain.enqueue, alias))
            self.assertEqual(rows(alias), [alias])

    def test_a_commit_hook_avoids_the_outbox_of_another_cluster(self):
        backends = {"default": site.backend(), "other": site.backend(CONNECT="127.0.0.1:1", OUTBOX=True)}
        with override_settings(TASKS=backends), mock.patch.dict(_options._shared, clear=True):
            PLACES["hook"]("default", partial(add.enqueue, "ours"))
        self.assertEqual((self.jobs(), all_rows()), ({"ours": 1}, []))

    def test_an_async_view_joins_the_transaction_around_it(self):
        async def view():
            await plain.aenqueue("async")

        for place in ("atomic", "rollback"):
            PLACES[place]("default", async_to_sync(view))
        self.assertEqual((all_rows(), self.jobs()), (["async"], {}))

    def test_of_two_transactions_the_row_joins_that_of_its_backend(self):
        for first, second in (("default", "mysql"), ("mysql", "default"), ("sqlite", "mysql")):
            with transaction.atomic(first), transaction.atomic(second):
                for backend in ("plain", "mysql"):
                    add.using(backend=backend).enqueue(backend)
        self.assertEqual([rows(each) for each in connections], [["plain"] * 2, ["mysql", "mysql", "plain", "mysql"], []])

    def test_without_autocommit_only_the_database_of_the_backend_is_in_a_transaction(self):
        for alias in ("default", "mysql"):
            for end in ("commit", "rollback"):
                transaction.set_autocommit(False, alias)
                plain.enqueue(f"{alias} {end}")
                getattr(transaction, end)(alias)
                transaction.set_autocommit(True, alias)
        self.assertEqual((all_rows(), list(self.jobs())), (["default commit"], ["mysql commit", "mysql rollback"]))

    def test_all_tenants_write_to_one_outbox(self):
        self.addCleanup(sql, "DROP SCHEMA acme CASCADE")
        sql("CREATE SCHEMA acme; CREATE TABLE acme.ftq_outbox (LIKE ftq_outbox INCLUDING ALL)")
        for path in ("acme", "acme, public", "nobody"):
            _outbox._located.clear()
            with transaction.atomic():
                sql(f"SET LOCAL search_path = {path}")
                plain.enqueue(path)
        self.addCleanup(connections["mysql"].close)
        with transaction.atomic("mysql"):
            sql("USE information_schema", "mysql")
            plain.enqueue("mysql")
        connections["mysql"].close()
        self.assertEqual(all_rows(), ["acme", "acme, public", "nobody", "mysql"])

    def test_an_outbox_in_another_schema_gets_rows_only_if_a_new_connection_finds_it(self):
        def set_path(connection, **details):
            connection.connection.execute("SET search_path = acme")

        @transaction.atomic
        def as_a_tenant(label):
            _outbox._located.clear()
            sql("SET LOCAL search_path = acme, public")
            plain.enqueue(label)

        self.addCleanup(_outbox._located.clear)
        self.addCleanup(sql, "ALTER TABLE acme.ftq_outbox SET SCHEMA public; DROP SCHEMA acme")
        self.addCleanup(connections["default"].close)
        sql("CREATE SCHEMA acme; ALTER TABLE ftq_outbox SET SCHEMA acme")
        self.assertRaisesRegex(ImproperlyConfigured, "SHARED_APPS.*migrate", as_a_tenant, "tenant")
        with mock.patch.dict(connections.settings["default"]["OPTIONS"], options="-c search_path=acme"):
            connections["default"].close()
            as_a_tenant("options")
        connections["default"].close()
        connection_created.connect(set_path)
        self.addCleanup(connection_created.disconnect, set_path)
        as_a_tenant("receiver")
        self.assertEqual(rows("default"), ["options", "receiver"])

    def test_a_missing_table_fails_an_enqueue_in_a_transaction_until_migrate(self):
        for alias in connections:
            _outbox._located.clear()
            sql("DROP TABLE ftq_outbox", alias)
            # The first migration of earlier releases has left SQLite out.
            call_command("migrate", "ftqueue", "0002" if alias == "sqlite" else "zero", database=alias, verbosity=0)
            enqueue = transaction.atomic(alias)(partial(plain.enqueue, alias))
            self.assertRaisesRegex(ImproperlyConfigured, f"manage.py migrate --database {alias}$", enqueue)
            plain.enqueue("outside")
            call_command("migrate", database=alias, verbosity=0)
            enqueue()
        self.assertEqual((all_rows(), self.jobs()), (list(connections), {"outside": 3}))

    def test_a_database_without_an_outbox_needs_the_explicit_option(self):
        with mock.patch.object(type(connections["default"]), "vendor", "oracle"):
            self.assertRaisesRegex(ImproperlyConfigured, "'OUTBOX': False", transaction.atomic(plain.enqueue), "lost")
            transaction.atomic(add.enqueue)("pushed")
            self.assertEqual([failed_checks(**each) for each in ({}, {"OUTBOX": True}, {"OUTBOX": False})], ["E001", "E001", ""])
        self.assertEqual(self.jobs(), {"pushed": 1})
        with mock.patch.object(type(connections["default"]), "vendor", Dummy.vendor):
            self.assertEqual([failed_checks(), failed_checks(OUTBOX=True)], ["", "E001"])

    def test_results_need_a_choice(self):
        self.assertEqual([failed_checks(KEEP_DONE=1, OUTBOX=each) for each in (None, True, False)], ["E002", "", ""])

    def test_a_file_of_sqlite_that_gets_rows_needs_immediate_transactions(self):
        def failed(mode, outbox="sqlite", **more):
            with mock.patch.dict(connections["sqlite"].settings_dict, OPTIONS={"transaction_mode": mode}, **more):
                return failed_checks(OUTBOX=outbox)

        self.assertEqual([failed(each) for each in (None, "DEFERRED", "immediate", "EXCLUSIVE")], ["E004", "E004", "", ""])
        self.assertEqual([failed(None, NAME=":memory:"), failed(None, None)], ["", ""])
        with mock.patch("ftqueue.django._backend.DEFAULT_DB_ALIAS", "sqlite"):
            self.assertEqual([failed(None, each) for each in (None, False)], ["E004", ""])

    def test_two_clusters_share_no_outbox(self):
        other = {"other": site.backend(CONNECT="127.0.0.1:1", OUTBOX="mysql")}
        outcomes = [failed_checks(other, OUTBOX=each) for each in (None, "mysql", True, False)]
        self.assertEqual(outcomes, ["E003", "E003 E003", "", ""])
        with (
            override_settings(TASKS={"default": site.backend(OUTBOX=True), **other}),
            mock.patch.dict(_options._shared, clear=True),
        ):
            self.assertRaisesRegex(ImproperlyConfigured, "no outbox for this", transaction.atomic("mysql")(add.enqueue), 1)
            add.enqueue("ours")
            add.using(backend="other").enqueue("theirs")
            self.client.create("default")
            eventually(lambda: work("--queue", "urgent", "--until-empty") or not rows("default"))
        self.assertEqual((self.jobs(), all_rows()), ({"ours": 1}, ["theirs"]))


def failed_checks(others=(), **options):
    backends = {"default": site.backend(**options), **dict(others)}
    with override_settings(TASKS=backends), mock.patch.dict(_options._shared, clear=True):
        return " ".join(each.id.removeprefix("ftqueue.") for each in checks.run_checks() if re.match(r"ftqueue\.E", each.id))


class UsersTest(TestCase):
    databases = frozenset(settings.DATABASES)

    def test_a_task_is_a_row_that_never_commits(self):
        plain.enqueue("outside")
        for place in ("atomic", "rollback"):
            PLACES[place]("mysql", partial(plain.enqueue, place))
        testing.call(lambda _: plain.enqueue("in a job"), "")
        self.assertEqual([rows(each) for each in connections], [["outside", "in a job"], ["atomic"], []])

    def test_the_test_kit_shows_the_tasks_of_once(self):
        for backend in BACKENDS.values():
            enqueue = partial(add.using(backend=backend).enqueue, backend)
            pushed = testing.call(lambda _, enqueue=enqueue: PLACES["once"]("default", enqueue), "", twice=True)
            self.assertEqual([json.loads(each.body)["args"] for each in pushed], [[backend]])
