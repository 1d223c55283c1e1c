"""Counts the jobs of an `enqueue` for each place, database and value of OUTBOX. DjangoIT starts the node and the databases."""

import asyncio
import json
import re
from collections import Counter
from contextlib import ExitStack, closing, contextmanager, suppress
from datetime import timedelta
from functools import partial
from types import ModuleType, SimpleNamespace
from unittest import mock

from asgiref.sync import async_to_sync
from django.conf import settings
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.core.handlers.base import BaseHandler
from django.core.management import CommandError, call_command
from django.db import connections, transaction
from django.db.backends.dummy.base import DatabaseWrapper as Dummy
from django.db.backends.signals import connection_created
from django.db.migrations import Migration, RunPython
from django.db.migrations.executor import MigrationExecutor
from django.tasks import task
from django.tasks.exceptions import TaskResultDoesNotExist
from django.tasks.signals import task_enqueued
from django.test import TestCase, override_settings
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from ftqueue import commands, testing
from ftqueue._outbox.earlier import EarlierRows
from ftqueue._outbox.relay import Relay
from ftqueue._worker._once import relays
from ftqueue.django import _once, _options, _order, _outbox, current_item, once, using
from tests import LIMIT, eventually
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

#: The jobs of each place after three runs of a job, whatever OUTBOX says.
IN_A_JOB = {"outside": 3, "hook": 3, "atomic": 3, "rollback": 0, "savepoint": 0, "once": 1, "failing once": 1}

#: Calls with `remember=True` outside a transaction, with their jobs after three runs.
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
    CALLS[name][1](using(add, remember=True).using(backend=backend), f"{backend} {name}")
    fail_twice()


@task(queue_name="urgent")
def notes_ids():
    ids.append([using(add, remember=True).using(backend=each).enqueue(each).id for each in BACKENDS.values()])
    fail_twice()


@task(queue_name="urgent")
def adds_a_tenant():
    connections.settings["tenant_1"] = connections.settings["mysql"]
    eventually(lambda: add.get_backend().client.size("default"))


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

    def test_each_run_that_remembers_gets_the_ids_of_the_first(self):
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
        with configured(CONNECT="127.0.0.1:1", CLIENT={"timeout": 0.1}), transaction.atomic():
            transaction.on_commit(partial(add.enqueue, "plain"))
            transaction.on_commit(lambda: async_to_sync(add.aenqueue)("async"), robust=True)
        self.assertEqual(all_rows(), ["plain", "async"])

    def test_a_commit_hook_uses_its_own_database(self):
        for alias in connections:
            PLACES["hook"](alias, partial(plain.enqueue, alias))
            self.assertEqual(rows(alias), [alias])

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

    def test_a_table_that_a_router_has_kept_out_fails_an_enqueue_in_a_transaction_until_migrate(self):
        router = SimpleNamespace(allow_migrate=lambda database, app_label, **hints: app_label != "ftqueue")
        for alias in connections:
            _outbox._located.clear()
            sql("DROP TABLE ftq_outbox", alias)
            with override_settings(DATABASE_ROUTERS=[router]):
                call_command("migrate", database=alias, verbosity=0)
            enqueue = transaction.atomic(alias)(partial(plain.enqueue, alias))
            self.assertRaisesRegex(ImproperlyConfigured, f"routers.*manage.py migrate --database {alias}$", enqueue)
            plain.enqueue("outside")
            call_command("migrate", database=alias, verbosity=0)
            enqueue()
        self.assertEqual((all_rows(), self.jobs()), (list(connections), {"outside": 3}))

    def test_the_tables_exist_before_any_migration_and_without_migrations(self):
        def enqueue(apps, editor):
            plain.enqueue("backfill")

        backfill = Migration("0001_backfill", "django_tasks")
        backfill.operations = [RunPython(enqueue, atomic=True)]
        for alias in connections:
            for table in ("ftq_outbox", "ftq_outbox_identity", "ftq_once"):
                sql(f"DROP TABLE {table}", alias)
            with (
                override_settings(MIGRATION_MODULES={"ftqueue": None}),
                mock.patch.object(MigrationExecutor, "migration_plan", return_value=[(backfill, False)]),
            ):
                call_command("migrate", database=alias, run_syncdb=True, verbosity=0)
            sql("SELECT 1 FROM ftq_outbox_identity, ftq_once", alias)
            self.assertEqual(rows(alias), ["backfill"])

    def test_migrate_changes_no_table_that_exists_and_gives_a_tenant_no_second_outbox(self):
        self.addCleanup(connections["default"].close)
        self.addCleanup(sql, "DROP SCHEMA acme CASCADE")
        sql("CREATE SCHEMA acme; SET search_path = acme, public")
        for alias in connections:
            with CaptureQueriesContext(connections[alias]) as statements:
                call_command("migrate", database=alias, verbosity=0)
            self.assertNotRegex(str(statements.captured_queries), "CREATE|ALTER")

    def test_the_relay_must_know_the_driver(self):
        for driver, expected in (("pymysql", ""), ("mysql.connector", "E001")):
            with mock.patch.object(type(connections["mysql"]), "Database", ModuleType(driver)):
                self.assertEqual(failed_checks(), expected)

    def test_a_database_without_an_outbox_needs_the_explicit_option(self):
        with mock.patch.object(type(connections["default"]), "vendor", "oracle"):
            self.assertRaisesRegex(ImproperlyConfigured, "'OUTBOX': False", transaction.atomic(plain.enqueue), "lost")
            transaction.atomic(add.enqueue)("pushed")
            choices = {}, {"OUTBOX": True}, {"OUTBOX": False}, {"OUTBOX_DATABASES": ["mysql"]}
            self.assertEqual([failed_checks(**each) for each in choices], ["E001", "E001", "", ""])
        self.assertEqual(self.jobs(), {"pushed": 1})
        with mock.patch.object(type(connections["default"]), "vendor", Dummy.vendor):
            self.assertEqual([failed_checks(), failed_checks(OUTBOX=True)], ["", "E001"])

    def test_results_need_a_choice(self):
        self.assertEqual([failed_checks(KEEP_DONE=1, OUTBOX=each) for each in (None, True, False)], ["E002", "", ""])

    def test_a_file_of_sqlite_that_gets_rows_needs_immediate_transactions(self):
        def failed(mode, options=(), **more):
            with mock.patch.dict(connections["sqlite"].settings_dict, OPTIONS={"transaction_mode": mode}, **more):
                return failed_checks(**dict(options))

        self.assertEqual([failed(each) for each in (None, "DEFERRED", "immediate", "EXCLUSIVE")], ["", "E004", "", ""])
        self.assertEqual(failed("DEFERRED", NAME=":memory:"), "")
        self.assertEqual([failed("DEFERRED", each) for each in ({"OUTBOX": False}, {"OUTBOX_DATABASES": ["default"]})], ["", ""])

    def test_sqlite_begins_immediately_if_it_gets_rows_and_has_no_mode(self):
        def begins(mode, **options):
            with configured(**options), closing(connections.create_connection("sqlite")) as connection:
                connection.settings_dict = {**connection.settings_dict, "OPTIONS": mode}
                with CaptureQueriesContext(connection) as statements:
                    connection._start_transaction_under_autocommit()
                return statements[0]["sql"]

        self.assertEqual([begins({}), begins({"transaction_mode": "EXCLUSIVE"})], ["BEGIN IMMEDIATE", "BEGIN EXCLUSIVE"])
        self.assertEqual([begins({}, OUTBOX=False), begins({}, OUTBOX_DATABASES=["default"])], ["BEGIN"] * 2)

    def test_two_clusters_name_no_database_together(self):
        other = {"other": site.backend(CONNECT="127.0.0.1:1", OUTBOX="mysql", OUTBOX_DATABASES=["mysql", "eu_*"])}
        outcomes = [failed_checks(other, OUTBOX_DATABASES=each) for each in (["my*"], ["eu_1"], ["default", "us_*"], [])]
        self.assertEqual(outcomes, ["E003 E003", "E003 E003", "", ""])
        with configured(other, OUTBOX=True, OUTBOX_DATABASES=["default"]):
            add.enqueue("ours")
            add.using(backend="other").enqueue("theirs")
            self.client.create("default")
            eventually(lambda: work("--queue", "urgent", "--until-empty") or not rows("default"))
        self.assertEqual((self.jobs(), all_rows()), ({"ours": 1}, ["theirs"]))

    def test_several_aliases_or_clusters_need_named_databases(self):
        for outbox, line in ((None, '["default"]'), (False, '["default"]'), ("mysql", '["mysql"]')):
            with configured(OUTBOX=outbox, OUTBOX_DATABASES=None):
                self.assertIn(f'"OUTBOX_DATABASES": {line}', checks.run_checks()[0].hint)
        with configured(OUTBOX_DATABASES=None):
            self.assertRaisesRegex(ImproperlyConfigured, "OUTBOX_DATABASES", transaction.atomic("mysql")(add.enqueue), "lost")
            transaction.atomic(transaction.atomic("mysql")(add.enqueue))("kept")
        self.assertEqual(([rows(each) for each in connections], self.jobs()), ([["kept"], [], []], {}))
        other = {"other": site.backend(CONNECT="127.0.0.1:1", OUTBOX=False, OUTBOX_DATABASES=None)}
        with mock.patch.dict(connections.settings, {"default": connections.settings["default"]}, clear=True):
            self.assertEqual([failed_checks(each, OUTBOX_DATABASES=None) for each in ({}, other)], ["", "E005"])

    def test_a_database_that_is_left_out_gets_no_row(self):
        kept = [place for place, outcomes in OUTSIDE_A_JOB.items() if outcomes[0] == "row"]
        for named, expected in ((["sqlite"], ([[], [], kept], {"outside"})), ([], ([[], [], []], {"outside", *kept}))):
            with configured(OUTBOX_DATABASES=named):
                for place in OUTSIDE_A_JOB:
                    PLACES[place]("mysql", partial(add.enqueue, place))
            self.assertEqual(([rows(each) for each in connections], self.jobs().keys()), expected)
            sql("DELETE FROM ftq_outbox", "sqlite")

    def test_a_job_pushes_after_the_commit_of_a_database_that_is_left_out_and_not_in_its_once(self):
        sql("DELETE FROM ftq_outbox_identity", "mysql")
        with configured(OUTBOX=False, OUTBOX_DATABASES=[], others={"plain": site.backend(OUTBOX_DATABASES=["default"])}):
            for place in ("atomic", "rollback"):
                in_place.enqueue("plain", "mysql", place)
            work("--queue", "urgent", "--count", "6")
            in_place.enqueue("plain", "mysql", "once")
            self.assertRaisesRegex(CommandError, "add 'mysql' to OUTBOX_DATABASES", work, "--queue", "urgent", "--count", "1")
        self.assertEqual((self.jobs(), all_rows()), ({"plain mysql atomic": 3}, []))

    def test_a_worker_relays_an_alias_that_is_added_while_it_runs(self):
        for alias in ("default", "mysql"):
            PLACES["atomic"](alias, partial(plain.enqueue, alias))
        self.client.create("default")
        self.enterContext(mock.patch.dict(connections.settings))
        self.enterContext(mock.patch.object(relays, "_LISTING_SECONDS", 0.01))
        with configured(OUTBOX_DATABASES=["tenant_*"]):
            adds_a_tenant.enqueue()
            work("--queue", "urgent", "--count", "1")
        self.assertEqual((self.jobs(), all_rows()), ({"mysql": 1}, ["default"]))


class OrderTest(WithQueues):
    """No relay runs, and a push becomes a row without a wait."""

    def setUp(self):
        super().setUp()
        self.client.create("default")
        self.enterContext(mock.patch.object(_order, "_WAIT_SECONDS", 0))

    def add_row(self, alias, label, **options):
        transaction.atomic(alias)(using(plain, **options).enqueue)(label)

    def add_encoded_row(self, alias, **options):
        with connections[alias].cursor() as cursor:
            push = commands.push("default", "", **options).encoded
            cursor.execute("INSERT INTO ftq_outbox (token, queue, push) VALUES (1, 'default', %s)", [push])

    def test_a_push_waits_for_the_earlier_rows_of_its_group_and_for_no_later_one(self):
        def relay_and_add_a_row(alias):
            with mock.patch.object(_once, "wake_relay"):
                Relay(partial(_once.connect, alias), self.client, alias).flush()
                self.add_row(alias, "later", group="a")

        for alias in connections:
            self.add_row(alias, alias, group="a")
        with mock.patch.object(_order, "_WAIT_SECONDS", LIMIT), mock.patch.object(_once, "wake_relay", relay_and_add_a_row):
            result = using(plain, group="a").enqueue("closed")
        self.assertEqual((self.bodies(), all_rows()), ([[each] for each in (*connections, "closed")], ["later"] * 3))
        self.assertEqual(self.client.status("default", result.id).group, "a")

    def test_a_push_becomes_a_row_behind_those_that_stay(self):
        async def on_a_loop(enqueue):
            return enqueue()

        heard = self.listen(task_enqueued)
        for alias in connections:
            self.add_row(alias, "opened", group=alias)
            enqueue = partial(using(plain, group=alias).enqueue, "closed")
            ids = [enqueue().id, asyncio.run(on_a_loop(enqueue)).id]
            if alias != "default":
                transaction.set_autocommit(False, alias)
                ids.append(enqueue().id)
                connections[alias].close()
            self.assertEqual(
                [json.loads(body)["id"] for (body,) in sql("SELECT body FROM ftq_outbox ORDER BY id", alias)][1:], ids
            )
        self.assertEqual((self.bodies(), len(heard)), ([], len(all_rows())))

    def test_a_pattern_adds_only_the_databases_to_which_the_thread_is_connected(self):
        self.add_row("mysql", "opened", group="a")
        others = {"plain": site.backend(OUTBOX_DATABASES=["default", "my*"])}
        with configured(others, OUTBOX=False, OUTBOX_DATABASES=[]), mock.patch.object(_order, "_WAIT_SECONDS", 0):
            using(plain, group="a").enqueue("connected")
            connections["mysql"].close()
            using(plain, group="a").enqueue("not connected")
        self.assertEqual((self.bodies(), len(all_rows())), ([["not connected"]], 2))

    def test_other_pushes_overtake_and_most_need_no_statement(self):
        self.add_row("default", "row", group="a", unique="k")
        using(plain, group="b").enqueue("another group")
        with configured(OUTBOX_DATABASES=["mysql"]):
            using(add, group="a").enqueue("another database")
        sql("UPDATE ftq_outbox SET queue = 'urgent'")
        using(plain, group="a").enqueue("another queue")
        with ExitStack() as stack:
            statements = [stack.enter_context(CaptureQueriesContext(each)) for each in connections.all()]
            using(plain, unique="k").enqueue("no group")
            using(add, group="a").enqueue("no outbox")
        self.assertEqual((len(self.bodies()), all_rows(), list(map(len, statements))), (5, ["row"], [0] * 3))

    def test_readable_and_encoded_rows_are_found_by_group_and_by_replaced_key(self):
        def follows(alias, **options):
            earlier = EarlierRows.of("default", options)
            return bool(earlier and _order._last_id(connections[alias], earlier, None))

        for alias in connections:
            sql("INSERT INTO ftq_outbox (queue, body, group_key, unique_key) VALUES ('default', '', 'ü', 'k')", alias)
            self.add_encoded_row(alias, group="é\0", unique="j")
            found = [follows(alias, group=each) for each in ("ü", "é\0", "Ü", "é", "j")]
            found += [follows(alias, unique=key, replace=True) for key in "kjü"] + [follows(alias, unique="k")]
            self.assertEqual(found, [True, True, False, False, False, True, True, False, False], alias)

    def test_a_table_of_an_earlier_release_is_searched_and_a_missing_one_has_no_rows(self):
        for alias in ("default", "mysql"):
            self.addCleanup(sql, "ALTER TABLE ftq_outbox RENAME COLUMN hidden TO group_key", alias)
            sql("ALTER TABLE ftq_outbox RENAME COLUMN group_key TO hidden", alias)
            self.add_encoded_row(alias, group=alias)
            self.assertTrue(_order._last_id(connections[alias], EarlierRows.of("default", {"group": alias}), None))
        for alias in connections:
            self.addCleanup(sql, "ALTER TABLE hidden RENAME TO ftq_outbox", alias)
            sql("ALTER TABLE ftq_outbox RENAME TO hidden", alias)
        for label in ("located", "not located"):
            using(plain, group="mysql").enqueue(label)
            _outbox._located.clear()
        self.assertEqual(self.bodies(), [["located"], ["not located"]])


@contextmanager
def configured(others=(), **options):
    with (
        override_settings(TASKS={"default": site.backend(**options), **dict(others)}),
        mock.patch.dict(_options._shared, clear=True),
    ):
        yield


def failed_checks(others=(), **options):
    with configured(others, **options):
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
