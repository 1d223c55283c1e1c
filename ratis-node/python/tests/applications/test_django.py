"""The Django backend keeps the contract of Django's own, on Python 3.14."""

import json
import math
import os
import re
from datetime import timedelta
from importlib import import_module

import django

from ftqueue import JobCancelledError, Progress, ResultNotKeptError, Tasks
from ftqueue.django import _values, using
from tests.applications.project import WithProject

SHOP = "tests.applications.django_shop.tasks"
os.environ["DJANGO_SETTINGS_MODULE"] = "tests.applications.django_shop.settings"
django.setup()
shop = import_module(SHOP)


class DjangoTest(WithProject):
    def setUp(self):
        super().setUp()
        self.command, self.results = f"-m django ftqueue_worker --queue {self.queue}", []

    def enqueue(self, task, *args):
        self.results.append(task.using(queue_name=self.queue).enqueue(*args))
        return self.results[-1]

    def work(self, flags="--until-empty", code=0, **options):
        self.variables["OPTIONS"] = json.dumps(options)
        log = super().work(flags, code)
        for result in self.results:
            result.refresh()
        return log

    def test_values_and_times_are_those_of_the_immediate_backend(self):
        values = [
            {7: 2, "7": {None: [1.5, {True: math.inf}]}},
            math.nan,
            {"ftqueue.exact": 1},
            {"float": "x", 1: 1},
            "a \t",
            None,
        ]
        echoes, decorated = [self.enqueue(shop.echo, each) for each in values], self.enqueue(shop.decorated, 7)
        large, refused = self.enqueue(shop.echo, "a", 70_000), self.enqueue(shop.not_json)
        enqueued = [each.enqueued_at for each in self.results]
        self.work()
        self.assertEqual((repr([each.return_value for each in echoes]), decorated.return_value), (repr(values), ["acme", 7]))
        self.assertEqual((large.status, refused.status, refused.errors[0].exception_class), ("SUCCESSFUL", "FAILED", TypeError))
        self.assertRaisesRegex(ResultNotKeptError, "at most 65536 bytes", lambda: large.return_value)
        self.assertEqual([each.enqueued_at for each in self.results], enqueued)
        for each in self.results:
            self.assertTrue(each.enqueued_at <= each.started_at == each.last_attempted_at <= each.finished_at)
        self.assertGreaterEqual(echoes[0].finished_at - echoes[0].started_at, timedelta(milliseconds=19))
        # As version 0.5.0 reads it.
        self.assertEqual(json.loads(self.status(decorated.id).result), ["acme", 7])

    def test_a_job_and_a_result_of_0_5_0_are_read(self):
        self.client.configure(self.queue, keep_done=600)
        id = self.push(f"{SHOP}.echo", {"a": 1})
        self.client.ack(self.client.take(self.queue)[0], result='{"a": 1}')
        read = shop.echo.get_result(id)
        self.assertEqual((read.return_value, read.enqueued_at, read.started_at), ({"a": 1}, self.status(id).pushed_at, None))

    def test_the_stored_forms_are_those_of_0_6_0(self):
        result = self.enqueue(shop.echo, {7: math.inf})
        exact, at = '{"dict": [[7, {"float": "inf"}]]}', result.enqueued_at.isoformat()
        more = f'"enqueued_at": "{at}", "exact": [[{exact}], {{"dict": []}}]'
        self.assertEqual(
            self.status(result.id).text, f'{{"task": "{SHOP}.echo", "args": [{{"7": "Infinity"}}], "kwargs": {{}}, {more}}}'
        )
        stored, meant = b'{"ftqueue.exact": %s}\t\t ' % exact.encode(), ({7: math.inf}, timedelta(milliseconds=6))
        self.assertEqual((_values.encode_result("echo", *meant), _values.decode_result(stored)), (stored, meant))
        self.assertEqual(_values.decode_result(b'{"ftqueue.dropped": "why"}'), (_values.Dropped("why"), None))

    def test_tasks_without_django_also_leave_annotations_and_decorators_alone(self):
        for each in (shop.echo, shop.decorated):
            self.assertEqual(json.loads(Tasks().task(each.func).body(7))["args"], [7])

    def test_a_result_that_nobody_keeps_fails_no_job(self):
        self.push(f"{SHOP}.not_json")
        self.push(f"{SHOP}.echo", "a", 70_000)
        self.work(KEEP_DONE=None)
        self.assertEqual(self.client.details(self.queue).outcomes.acknowledged, 2)

    def test_jobs_share_the_loop_and_the_caches_but_no_context(self):
        for mode in self.in_modes("", "--processes 1"):
            for task in (shop.async_surroundings, shop.surroundings) * 2:
                self.enqueue(task)
            log = self.work(f"--count 4 {mode}", AROUND_PROCESS=[f"{SHOP}.lifespan"], AROUND_JOB=[f"{SHOP}.in_transaction"])
            expected = [["Europe/Berlin", True, True, True, number] for number in (1, 2, 3, 4)]
            self.assertEqual(([each.return_value for each in self.results], log.count("the process ends")), (expected, 1))

    def test_each_dead_job_makes_one_mail_and_one_error(self):
        for mode in self.in_modes("", "--processes 1"):
            self.client.configure(self.queue, max_deliveries=4)
            tasks = [shop.missing, shop.hangs, shop.exits, *[shop.crashes] * bool(mode)]
            missing, hangs, exits, *_ = map(self.enqueue, tasks)
            ids = [each.id for each in self.results] + [self.push("newer.unknown")]
            log = self.work(f"--count {len(tasks) + 2 + 4} {mode}")
            self.assertCountEqual(re.findall(r"Subject:\s+\[Django] ERROR: \S+ (\S+)", log), ids, log)
            self.assertCountEqual(re.findall(r" ERROR django.tasks.ftqueue: item (\S+)", log), ids)
            signalled = [*(each.name for each in tasks), "missing", "missing", "unknown"]
            self.assertCountEqual(re.findall(r"finished (\w+) FAILED", log), signalled)
            self.assertEqual(
                [each.errors[0].exception_class for each in (missing, hangs)], [shop.Order.DoesNotExist, TimeoutError]
            )
            self.assertIn("has called sys.exit", exits.errors[0].traceback)

    def test_a_job_passes_its_group_on_only_with_same_group(self):
        for flag in ("--same-group", ""):
            self.enqueue(using(shop.passes_on, group="acme"), f"{self.queue}-next")
            self.work(f"--count 1 {flag}")
        self.assertEqual([each.group for each in self.client.items(f"{self.queue}-next")], ["acme", None])

    def test_a_cancellation_or_a_stop_sends_no_failure(self):
        backend = shop.saves.get_backend()
        for mode in self.in_modes("", "--processes 1"):
            tasks = (shop.saves, shop.cancels_itself, shop.cancels_itself_async, shop.saves, shop.stops_its_worker)
            *cancelled, done, stopped = map(self.enqueue, tasks)
            self.assertEqual([backend.cancel(cancelled[0].id) for _ in range(2)], [True, False])
            self.assertNotRegex(self.work(mode), "FAILED|WARNING|ERROR|Traceback")
            ends = [(each.status, each.errors[0].exception_class) for each in cancelled]
            self.assertEqual((ends, done.return_value), ([("FAILED", JobCancelledError)] * 3, [7]))
            self.assertEqual((stopped.status, stopped.errors, backend.get_progress(stopped.id)), ("READY", [], Progress(1, 2)))

    def test_an_interrupted_task_without_steps_sends_task_finished_as_in_0_5_0(self):
        stopped = self.enqueue(shop.outlasts_the_grace)
        self.assertIn("FAILED", self.work("--grace 0"))
        self.assertEqual(stopped.status, "READY")

    def test_nothing_is_saved_inside_the_transaction_of_a_hook(self):
        self.client.configure(self.queue, max_deliveries=1)
        results = self.enqueue(shop.saves), self.enqueue(shop.saves_async)
        self.work(AROUND_JOB=[f"{SHOP}.in_transaction"])
        for each in results:
            self.assertIn("inside a database transaction", each.errors[0].traceback)
            self.assertEqual(self.status(each.id).checkpoints, {})

    def test_periodic_tasks_are_declared_in_the_settings(self):
        self.addCleanup(self.client.remove_schedule, self.queue)
        entry = {"task": f"{SHOP}.echo", "cron": "0 3 1 1 *", "args": [7]}
        self.work("--queue default --until-empty", PERIODIC={self.queue: entry})
        (added,) = [each for each in self.schedules("default") if each.name == self.queue]
        self.assertEqual((added.cron, added.zone, json.loads(added.item)["args"]), ("0 3 1 1 *", "Europe/Berlin", [7]))
        for wrong, error in (
            ({"args": []}, "do not fit"),
            ({"schedule": 1}, "'schedule' is unknown"),
            ({"cron": "x"}, "not a cron"),
        ):
            log = self.work("--queue default", code=1, PERIODIC={"report": entry | wrong})
            self.assertRegex(log, f"^CommandError: .*'report'.*{error}.*\n$")
