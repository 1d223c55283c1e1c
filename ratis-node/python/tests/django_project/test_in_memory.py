"""The tasks of a test stay in memory. DjangoIT runs this beside a cluster, which must stay empty."""

from contextlib import suppress
from datetime import timedelta

from django.contrib.auth.models import Group
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.db import transaction
from django.tasks import default_task_backend, task
from django.test import TestCase, TransactionTestCase, override_settings
from django.utils import timezone

from ftqueue import RejectedError
from ftqueue.django import after_batch, after_batch_always, enqueue_many, once, testing, using


@task
def write(name):
    Group.objects.create(name=f"{name} {Group.objects.count()}")
    return name


@task
async def write_async(name):
    await Group.objects.acreate(name=name)


@task
def write_once(name):
    once("write", lambda: write.call(name))


@task
def fans_out_once():
    def fill():
        with after_batch(write, "last") as batch:
            enqueue_many(using(write, batch=batch), [["a"], ["b"]])

    once("fill", fill)


@task
def fails():
    raise KeyError("on purpose")


@task
def again(until):
    if not written():
        write.call("first")
        using(again, unique="k", until=until).enqueue(until)


def written():
    return [each.name.split()[0] for each in Group.objects.order_by("id")]


def backend(**options):
    return override_settings(TASKS={"default": {"BACKEND": "ftqueue.django.Backend", "OPTIONS": options}})


class Cases:
    def setUp(self):
        self.jobs = self.enterContext(testing.in_memory())

    def waiting(self):
        return [each.args[0] for each in self.jobs.waiting]

    def test_tasks_wait_until_the_test_runs_them(self):
        write.enqueue("a")
        write_async.enqueue(name="b")
        self.assertEqual(self.jobs.waiting[0], (write.module_path, ["a"], {}, "default", {}))
        self.assertEqual((written(), self.jobs.run(), written(), self.jobs.waiting), ([], 2, ["a", "b"], []))

    def test_a_test_sees_the_tasks_of_its_open_transaction_until_it_rolls_back(self):
        with transaction.atomic():
            write.enqueue("kept")
            with suppress(KeyError), transaction.atomic():
                using(write, unique="k").enqueue("dropped")
                self.assertEqual(self.waiting(), ["kept", "dropped"])
                raise KeyError
            self.assertEqual(self.waiting(), ["kept"])
        using(write, unique="k").enqueue("later")
        self.assertEqual((self.jobs.run(), written()), (2, ["kept", "later"]))

    def test_a_task_runs_twice_and_its_once_does_not(self):
        with testing.in_memory(twice=True) as jobs:
            write.enqueue("plain")
            write_once.enqueue("once")
            jobs.run()
        self.assertEqual(written(), ["plain", "plain", "once"])

    def test_time_moves(self):
        write.using(run_after=timezone.now() + timedelta(hours=1)).enqueue("late")
        using(write, ttl=60).enqueue("expired")
        self.jobs.advance(timedelta(minutes=59))
        self.assertEqual((self.jobs.run_due(), self.waiting()), (0, ["late"]))
        self.jobs.advance(60)
        self.assertEqual((self.jobs.run_due(), written()), (1, ["late"]))

    def test_a_follow_up_waits_for_its_members(self):
        with transaction.atomic(), after_batch(write, "last") as batch:
            enqueue_many(using(write, batch=batch), [("a",), {"name": "b"}])
            using(write, batch=batch).using(run_after=timezone.now() + timedelta(hours=1)).enqueue("c")
        self.assertEqual((self.jobs.run_due(), self.jobs.run(), written()), (2, 2, ["a", "b", "c", "last"]))

    def test_a_failed_member_blocks_a_batch_unless_it_comes_always(self):
        for kind in (after_batch, after_batch_always):
            with kind(write, kind.__name__) as batch:
                using(fails, batch=batch).enqueue()
            self.assertRaisesRegex(KeyError, "on purpose", self.jobs.run)
        self.assertEqual((self.jobs.run(), written()), (1, ["after_batch_always"]))

    def test_a_member_that_comes_after_the_closing_is_refused(self):
        with after_batch(write, "last") as batch:
            pass
        self.assertRaisesRegex(RejectedError, "BATCH_CLOSED", using(write, batch=batch).enqueue, "late")

    def test_a_job_fills_a_batch_in_once(self):
        fans_out_once.enqueue()
        self.assertEqual((self.jobs.run(), written()), (4, ["a", "b", "last"]))

    def test_a_job_cannot_enqueue_its_own_key_until_done(self):
        using(again, unique="k", until="done").enqueue("done")
        self.assertRaisesRegex(RuntimeError, "holds that unique key", self.jobs.run)

    def test_a_job_can_enqueue_its_own_key_until_started(self):
        using(again, unique="k", until="done").enqueue("started")
        self.assertEqual(self.jobs.run(), 2)

    def test_a_result_is_read(self):
        with backend(OUTBOX=False, KEEP_DONE=60):
            with transaction.atomic():
                result = write.enqueue("a")
            self.jobs.run()
            result.refresh()
        self.assertEqual(result.return_value, "a")


class UnderTestCase(Cases, TestCase):
    pass


class UnderTransactionTestCase(Cases, TransactionTestCase):
    pass


# DjangoIT checks that it does not reach the cluster.
write.enqueue("while the tests are collected")


class WithoutABlock(TransactionTestCase):
    def test_a_task_goes_nowhere(self):
        write.enqueue("direct")
        with transaction.atomic(), after_batch(write, "last"):
            write.enqueue("row")
        with transaction.get_connection().cursor() as cursor:
            self.assertEqual(cursor.execute("SELECT count(*) FROM ftq_outbox").fetchone(), (0,))

    def test_there_is_no_client_and_no_worker(self):
        self.assertRaisesRegex(ImproperlyConfigured, "'IN_MEMORY': False", lambda: default_task_backend.client)
        self.assertRaisesRegex((ImproperlyConfigured, CommandError), "IN_MEMORY", call_command, "ftqueue_worker")

    def test_a_setting_gives_a_test_the_cluster(self):
        with backend(IN_MEMORY=False):
            self.assertEqual(default_task_backend.client.queue_id("default"), -1)
