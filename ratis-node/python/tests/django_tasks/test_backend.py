"""The backend of django.tasks on real nodes, PostgreSQL and MySQL. DjangoIT starts those."""

import asyncio
import json
import os
import re
import socket
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import datetime, timedelta
from unittest import mock
from urllib.request import ProxyHandler, build_opener

import django
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db import connections, transaction
from django.tasks import task_backends
from django.tasks.exceptions import InvalidTask, TaskResultDoesNotExist, TaskResultMismatch
from django.tasks.signals import task_enqueued, task_finished, task_started
from django.test import TestCase, modify_settings, override_settings
from django.utils import timezone

from ftqueue import RejectedError
from ftqueue._outbox import tables
from ftqueue.django import Backend, using
from tests import LIMIT, eventually
from tests.django_tasks.tasks import add, add_async, elsewhere, flaky, query

django.setup()


def setUpModule():
    for database in connections:
        call_command("migrate", database=database, verbosity=0)
    unittest.addModuleCleanup(connections.close_all)


def work(*flags):
    call_command("ftqueue_worker", *(flags or ["--until-empty"]), "--backoff", "1ms", verbosity=0)


def sql(statement, alias="default"):
    with connections[alias].cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall() if cursor.description else []


def finished(result):
    eventually(lambda: result.refresh() or result.is_finished)
    return result


@contextmanager
def running(*command, **options):
    with subprocess.Popen(command, stdout=sys.stderr, **options) as process:
        try:
            yield process
        finally:
            process.terminate()


class WithQueues(unittest.TestCase):
    def setUp(self):
        self.client = task_backends["default"].client
        for queue in self.client.queues():
            if not queue.label.startswith("ftq."):
                self.client.destroy(queue.id)
        for alias in connections:
            self.addCleanup(sql, "DELETE FROM ftq_outbox", alias)

    def bodies(self):
        self.client.create("default")
        return [json.loads(item.body)["args"] for item in self.client.items("default")]

    def listen(self, signal):
        heard = []

        def receiver(task_result, **_):
            heard.append(task_result.status)

        signal.connect(receiver, weak=False)
        self.addCleanup(signal.disconnect, receiver)
        return heard


class BackendTest(WithQueues):
    def test_plain_and_async_tasks_have_results_and_signals(self):
        heard = [self.listen(each) for each in (task_enqueued, task_started, task_finished)]
        results = [add.enqueue(1, b=2), add_async.enqueue("a", "é"), elsewhere.using(backend="default").enqueue()]
        results[0].refresh()
        self.assertEqual((results[0].status, results[0].attempts), ("READY", 0))
        work()
        self.assertEqual([finished(each).return_value for each in results], [3, "aé", "ran"])
        self.assertEqual(heard, [["READY"] * 3, ["RUNNING"] * 3, ["SUCCESSFUL"] * 3])
        read = add.get_result(results[0].id)
        self.assertEqual((read.args, read.kwargs, read.attempts, read.errors), ([1], {"b": 2}, 1, []))
        self.assertLessEqual(read.enqueued_at, read.finished_at)
        self.assertRaises(TaskResultMismatch, add.get_result, results[1].id)
        with mock.patch.object(Backend, "get_result", side_effect=AssertionError("it blocks a thread")):
            self.assertEqual(asyncio.run(add.aget_result(results[0].id)), read)

    def test_a_failure_is_retried_and_has_its_class(self):
        result, ends = flaky.enqueue(3), self.listen(task_finished)
        work("--count", "1")
        result.refresh()
        self.assertEqual((result.status, result.errors[0].exception_class), ("READY", json.JSONDecodeError))
        self.assertRegex(result.errors[0].traceback, r"(?s)^Traceback.*in flaky\n    json.loads.*JSONDecodeError: Expecting")
        work("--count", "2")
        self.assertEqual((finished(result).return_value, ends), ([3, result.id], ["FAILED", "FAILED", "SUCCESSFUL"]))
        never = flaky.enqueue(0)
        work()
        self.assertEqual((finished(never).status, never.attempts, never.errors[0].traceback), ("FAILED", 1, "never"))

    def test_a_leased_job_is_running(self):
        result = add.enqueue(1)
        self.client.take("default", name="ann")
        result.refresh()
        self.assertEqual((result.status, result.worker_ids, result.started_at is None), ("RUNNING", ["ann"], False))

    def test_a_task_waits_for_the_commit_of_every_open_transaction(self):
        with transaction.atomic():
            result = add.enqueue(1)
            self.assertRaisesRegex(TaskResultDoesNotExist, "before the commit", result.refresh)
            with suppress(KeyError), transaction.atomic():
                add.enqueue(2)
                raise KeyError
            with suppress(KeyError), transaction.atomic(using="mysql"):
                add.enqueue(3)
                raise KeyError
            with transaction.atomic(using="mysql"):
                add.enqueue(4)
            self.assertEqual(self.bodies(), [])
        result.refresh()
        self.assertEqual(self.bodies(), [[1], [4]])

    def test_a_receiver_that_raises_costs_no_later_task(self):
        def receiver(**_):
            raise KeyError

        task_enqueued.connect(receiver)
        self.addCleanup(task_enqueued.disconnect, receiver)
        with self.assertLogs("django.dispatch", "ERROR"), transaction.atomic():
            add.enqueue(1)
            add.enqueue(2)
        self.assertEqual(self.bodies(), [[1], [2]])

    def test_a_rejected_push_is_logged_and_costs_no_later_task(self):
        add_async.enqueue(1, 1)
        self.client.configure("urgent", max_items=1)
        self.assertRaises(RejectedError, add_async.enqueue, 2, 2)
        heard = self.listen(task_enqueued)
        with self.assertLogs("ftqueue", "ERROR") as logged, transaction.atomic():
            lost = add_async.enqueue(3, 3)
            add.enqueue(4)
        self.assertRegex(logged.output[0], "add_async is lost.*LIMIT_EXCEEDED")
        self.assertEqual((self.bodies(), lost.enqueued_at, len(heard)), ([[4]], None, 1))

    def test_an_id_from_before_the_commit_has_a_warning_and_a_remedy_that_works(self):
        ids = []
        with transaction.atomic():
            result = add.enqueue(1)
            ids.append(result.id)
            transaction.on_commit(lambda: ids.append(result.id))
        self.assertRaisesRegex(TaskResultDoesNotExist, "on_commit.*non_atomic_requests", add.get_result, ids[0])
        self.assertEqual(add.get_result(ids[1]).args, [1])
        with mock.patch.dict(connections.settings["mysql"], ATOMIC_REQUESTS=True):
            self.assertEqual([each.id for each in checks.run_checks()], ["ftqueue.W002"])

    def test_the_commit_hooks_of_a_test_case_push(self):
        with transaction.atomic(), TestCase.captureOnCommitCallbacks(execute=True):
            add.enqueue(1)
            transaction.set_rollback(True)
        self.assertEqual(self.bodies(), [[1]])

    def test_mistakes_raise_at_enqueue_also_in_a_transaction(self):
        for kind, enqueue in (
            (TypeError, add.enqueue),
            (TypeError, lambda: flaky.enqueue(1, 2)),
            (TypeError, lambda: add.enqueue(timezone.now())),
            (ValueError, lambda: add.enqueue("a" * 2**20)),
            (ValueError, lambda: using(add, group="").enqueue(1)),
            (InvalidTask, lambda: add.using(priority=1)),
            (InvalidTask, lambda: add.using(run_after=timezone.now() + timedelta(days=367)).enqueue(1)),
        ):
            with transaction.atomic():
                self.assertRaises(kind, enqueue)

    def test_run_after_groups_and_unique_keys(self):
        task = using(add, group="acme", unique="k").using(run_after=timezone.now() + timedelta(hours=1))
        first, second = task.enqueue(1), task.enqueue(2)
        item = self.client.status("default", first.id)
        self.assertEqual((item.state, item.group, second.id), ("delayed", "acme", first.id))
        self.assertEqual(using(add, group="acme").using(backend="immediate").enqueue(3).return_value, 3)
        with override_settings(USE_TZ=False):
            naive = add.using(run_after=datetime.now() + timedelta(hours=1)).enqueue(1)
        self.assertLess(abs(self.client.status("default", naive.id).due_at - item.due_at), timedelta(minutes=10))

    def test_the_options_of_one_job_do_not_show_in_another(self):
        plain = add.enqueue(1)
        using(add, group="acme").using(run_after=timezone.now())
        self.assertEqual(add.get_result(plain.id).task, add)

    def test_unknown_tasks_and_other_arguments_are_retried_and_garbage_is_dead(self):
        self.client.create("default")
        bodies = [{"task": "colorsys.rgb_to_hls"}, {"task": "os.getpid"}, {"task": add.module_path}, []]
        ids = self.client.push("default", *map(json.dumps, bodies), ids=True).ids
        work("--count", "4", "--parallel", "4", "--queue", "default")
        self.assertEqual([self.client.status("default", id).state == "dead" for id in ids], [False, False, False, True])
        self.assertEqual(self.client.details("default").outcomes.failed, 4)
        self.assertNotIn("colorsys", sys.modules)

    def test_only_jobs_of_the_backend_have_results(self):
        self.client.create("private")
        (foreign,) = self.client.push("private", json.dumps({"task": add.module_path, "args": [1]}), ids=True).ids
        for id in (foreign, "", "x", "99999-1", foreign + "0000", None):
            self.assertRaises(TaskResultDoesNotExist, add.get_result, id)

    def test_it_declares_results_only_where_they_can_be_read(self):
        for options, expected in (({}, False), ({"KEEP_DONE": 1}, True), ({"KEEP_DONE": 1, "OUTBOX": True}, False)):
            self.assertIs(Backend("other", {"OPTIONS": options}).supports_get_result, expected)
        self.assertRaises(NotImplementedError, task_backends["postgresql"].get_result, "1-0")

    def test_wrong_settings_are_named(self):
        for options in (
            *({"OUTBOKS": True}, {"OUTBOX": "none"}, {"KEEP_DONE": "1h"}, {"CLIENT": {"tls": 1}}, {"IMPORTS": "a"}),
            *({"OUTBOX_DATABASES": "default"}, {"OUTBOX_DATABASES": ["mysql"], "OUTBOX": True}),
        ):
            self.assertRaisesRegex(ImproperlyConfigured, next(iter(options)), Backend, "other", {"OPTIONS": options})
        with modify_settings(INSTALLED_APPS={"remove": ["ftqueue.django"]}):
            self.assertEqual({each.id for each in checks.run_checks()}, {"ftqueue.W001", "ftqueue.E004"})
        self.assertRaisesRegex(CommandError, "not an FTQueue backend", work, "--backend", "immediate")
        self.assertRaisesRegex(CommandError, "'mail' is not in", work, "--queue", "mail")
        only_default = {"default": {"BACKEND": "ftqueue.django.Backend"}}
        with override_settings(TASKS=only_default, FTQUEUE_ONCE_SCHEMAS={"mysql": ["shop_*"]}):
            self.assertRaisesRegex(CommandError, "'mysql'.*OUTBOX_DATABASES", work)


class OutboxTest(WithQueues):
    def test_the_migration_has_the_statements_of_ftq(self):
        for name in ("postgresql", "mysql", "sqlite"):
            printed = subprocess.check_output([os.environ["FTQ"], "outbox", "schema", name], text=True)
            printed = printed.partition("CREATE TABLE IF NOT EXISTS ftq_once")[0]
            self.assertEqual((";".join(tables.statements(name)) + ";").split(), re.sub(r"(?m)^\s*--.*", "", printed).split())

    def test_a_task_commits_with_the_data(self):
        self.client.create("default")
        for backend, database in (("postgresql", "default"), ("mysql", "mysql")):
            task, due = add.using(backend=backend), (timezone.now() + timedelta(hours=1)).replace(microsecond=0)
            with self.subTest(backend):
                with suppress(KeyError), transaction.atomic(using=database):
                    task.enqueue("rolled back")
                    raise KeyError
                with transaction.atomic(using=database):
                    result = using(task, group="ü", unique="k").using(run_after=due).enqueue("😀\0'%s\\")
                    self.assertEqual((len(sql("SELECT id FROM ftq_outbox", database)), result.enqueued_at), (1, None))
                self.assertIsNotNone(result.enqueued_at)
                using(task, unique="k").enqueue("a duplicate")
                task.enqueue("outside a transaction")
                eventually(lambda: work("--queue", "urgent", "--until-empty") or len(self.bodies()) == 2)
                self.assertCountEqual(self.bodies(), [["😀\0'%s\\"], ["outside a transaction"]])
                (item,) = self.client.items("default", state="delayed")
                self.assertEqual((item.group, json.loads(item.body)["id"]), ("ü", result.id))
                self.assertLess(abs(item.due_at - due), timedelta(minutes=1))
                self.client.purge("default")


class ProcessesTest(WithQueues):
    def test_a_lost_database_connection_costs_at_most_one_attempt(self):
        others = "SELECT count(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity WHERE pid = %s"
        for age, flags, failures in (("0", [], 0), ("600", [], 1), ("600", ["--processes", "1"], 1)):
            self.setUp()
            command = [sys.executable, "-m", "django", "ftqueue_worker", "--backoff", "1ms", "-v0", *flags]
            options = {"env": os.environ | {"CONN_MAX_AGE": age}, "stderr": subprocess.DEVNULL}
            with self.subTest(age=age, flags=flags), running(*command, **options) as worker:
                pid, connection = finished(query.enqueue("SELECT pg_backend_pid()")).return_value
                self.assertEqual(pid == worker.pid, not flags)
                with connections["default"].cursor() as cursor:
                    cursor.execute(others, [connection])
                results = [query.enqueue("SELECT 7") for _ in range(20)]
                self.assertEqual([finished(each).return_value[1] for each in results], [7] * 20)
                self.assertEqual(self.client.details("default").outcomes.failed, failures)
            self.assertEqual(worker.returncode, 0)

    def test_pages_enqueue_under_gunicorn_gevent_and_uvicorn_with_one_client_for_each_process(self):
        gunicorn = "gunicorn django.core.wsgi:get_wsgi_application() --log-level warning --no-control-socket -b fd://{}"
        for server, pages in (
            (gunicorn + " -w 2 --preload", ["sync", "async"]),
            (gunicorn + " -k gevent", ["sync"]),
            (
                "uvicorn --factory django.core.asgi:get_asgi_application --lifespan off --log-level warning --fd {}",
                ["sync", "async"],
            ),
        ):
            with self.subTest(server), socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor(8) as browsers:
                urls = [f"http://127.0.0.1:{listener.getsockname()[1]}/{pages[n % len(pages)]}/{n}" for n in range(24)]
                with running(sys.executable, "-m", *server.format(listener.fileno()).split(), pass_fds=[listener.fileno()]):
                    answers = list(browsers.map(get, urls))
                self.assertEqual([add.get_result(each["id"]).args for each in answers], [[n] for n in range(24)])
                clients = {(each["process"], each["client"]) for each in answers}
                self.assertEqual(len(clients), len(dict(clients)))


def get(url):
    with build_opener(ProxyHandler({})).open(url, timeout=LIMIT) as response:
        return json.load(response)
