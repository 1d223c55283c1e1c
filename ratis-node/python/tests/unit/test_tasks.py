"""Tasks without a cluster: their bodies, their checks, the test kit, and the mistakes of the worker's command line."""

import asyncio
import collections
import datetime
import functools
import json
import os
import pickle
import re
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from ftqueue import JobFailedError, PermanentFailureError, RejectedError, Tasks, current_item, testing
from ftqueue._connection._failures import describe
from ftqueue.items import Failure
from tests import LIMIT, SOURCE, start_python


class WithTasks(unittest.TestCase):
    def setUp(self):
        self.tasks, self.calls = Tasks(), []
        memory = testing.in_memory(self.tasks)
        self.jobs = memory.__enter__()
        self.addCleanup(memory.__exit__, None, None, None)

        @self.tasks.task(name="echo", queue="mail")
        def echo(value, *, times=1):
            self.calls.append(value)
            return [value] * times

        self.echo = echo

    def handle(self, body, **fields):
        return testing.call(self.tasks.handle, body, **fields)


class BodiesTest(WithTasks):
    def test_a_body_is_readable_json(self):
        self.assertEqual(self.echo.body("é", times=2).decode(), '{"task": "echo", "args": ["é"], "kwargs": {"times": 2}}')

    def test_values_arrive_as_they_were_sent(self):
        for value in (None, True, 2**70, -0.5, '\0"\\\n😀', "\\\udc80", [], {"a": [{"b": None}]}):
            self.assertEqual(self.echo.enqueue(value).result(wait=1), [value])
        self.assertEqual(self.echo.enqueue((1, 2)).result(wait=1), [[1, 2]])

    def test_what_json_would_lose_or_change_raises_at_enqueue(self):
        circle = []
        circle.append(circle)
        point = collections.namedtuple("Point", "x")(1)
        for value in (b"a", {1}, {1: 2}, float("nan"), [{"a": datetime.date.today()}], object(), point, circle):
            with self.subTest(value), self.assertRaisesRegex(TypeError, "argument 1 of task echo is not JSON"):
                self.echo.enqueue(value)
        with self.assertRaisesRegex(ValueError, "1,048,576"):
            self.echo.enqueue("a" * 2**20)
        self.assertEqual(self.jobs.waiting, [])

    def test_arguments_that_do_not_fit_raise_at_enqueue_without_their_values(self):
        for args, kwargs in (((), {}), (("secret", 2), {}), (("secret",), {"tims": 2})):
            with self.assertRaisesRegex(TypeError, r"do not fit task echo\(value, times\)") as raised:
                self.echo.enqueue(*args, **kwargs)
            self.assertNotIn("secret", str(raised.exception))

    def test_a_body_that_is_not_well_formed_is_dead_at_once(self):
        bodies = ["", "echo", "[]", "{}", '{"task": 1}', '{"task": "echo", "args": {}}', '{"task": "echo", "args": [NaN]}']
        for body in (*bodies, "[" * 100_000, b"\xff", pickle.dumps(os.getpid)):
            with self.subTest(body[:30]), self.assertRaises(PermanentFailureError):
                self.handle(body)

    def test_an_unknown_task_and_other_arguments_are_retried_and_nothing_is_imported(self):
        with self.assertRaisesRegex(LookupError, "has no task 'colorsys.rgb_to_hls'"):
            self.handle('{"task": "colorsys.rgb_to_hls", "args": [1, 1, 1]}')
        self.assertNotIn("colorsys", sys.modules)
        with self.assertRaisesRegex(TypeError, "do not fit"):
            self.handle('{"task": "echo", "args": [1], "kwargs": {"newer": 1}}')
        self.assertEqual(self.handle('{"task": "echo", "args": [1], "newer": 1}').result, b"[1]")

    def test_a_return_value_that_cannot_be_stored_does_not_repeat_the_task(self):
        for name, value in (("set", {1}), ("long", "a" * 65_536)):
            task = self.tasks.task(name=name)(lambda value=value: value)
            with self.assertRaisesRegex(PermanentFailureError, "has run, but its return value cannot be stored"):
                self.handle(task.body())


class TasksTest(WithTasks):
    def test_a_task_keeps_its_function_and_gets_its_name(self):
        task = self.tasks.task(json.dumps)
        self.assertEqual((task([1]), task.name, task.queue, task.__doc__), ("[1]", "json.dumps", "default", json.dumps.__doc__))
        self.assertEqual(self.tasks.queues, ["mail", "default"])

    def test_wrong_definitions_raise(self):
        def generator():
            yield

        for error, define in (
            ("already a task 'echo'", lambda: self.tasks.task(name="echo")(json.dumps)),
            ("no name of its own", lambda: self.tasks.task(lambda: 1)),
            ("no name of its own", lambda: self.tasks.task(functools.partial(json.dumps, 1))),
            ("task.queue=", lambda: self.tasks.task("mail")),
            ("generator", lambda: self.tasks.task(generator)),
            ("1 to 255 bytes", lambda: self.tasks.task(queue="")(json.dumps)),
            ("timeot", lambda: Tasks(timeot=3)),
            ("no task is registered", Tasks().work),
        ):
            with self.subTest(error), self.assertRaisesRegex((TypeError, ValueError), error):
                define()

    def test_async_tasks_and_producers(self):
        @self.tasks.task
        async def deliveries():
            await asyncio.sleep(0)
            return current_item().deliveries

        async def main():
            return await (await deliveries.enqueue_async()).result_async(wait=1)

        self.assertEqual(asyncio.run(main()), 1)
        self.assertRaisesRegex(RuntimeError, "no job runs", current_item)

    def test_using_leaves_the_task_as_it_was(self):
        self.echo.using(delay=60).using(group="acme").enqueue(1)
        self.echo.enqueue(2)
        self.assertEqual([job.options for job in self.jobs.waiting], [{"delay": 60, "group": "acme"}, {}])

    def test_max_deliveries_bounds_failures_but_not_those_of_the_worker(self):
        @self.tasks.task(max_deliveries=2)
        def fail(module):
            raise ImportError if module else KeyError

        for deliveries, module, expected in ((1, 0, KeyError), (2, 0, PermanentFailureError), (2, 1, ImportError)):
            self.assertRaises(expected, self.handle, fail.body(module), deliveries=deliveries)
        self.assertRaises(KeyError, self.handle, fail.body(0), deliveries=2, interrupted=True)
        self.assertRaisesRegex(PermanentFailureError, "used its 2 deliveries", self.handle, fail.body(1), deliveries=3)

    def test_a_job_that_another_version_could_not_call_runs_once_beyond_max_deliveries(self):
        def failure(body):
            with self.assertRaises((LookupError, TypeError)) as raised:
                self.handle(body)
            return Failure(describe(raised.exception), None, "mail", "old")

        newer = Tasks()
        divide, echo = (newer.task(name=name, max_deliveries=1)(lambda a, b: a // b) for name in ("divide", "echo"))
        for task, other in ((divide, echo), (echo, divide)):
            run = functools.partial(testing.call, newer.handle, deliveries=2, failure=failure(task.body(6, 2)))
            self.assertEqual(run(task.body(6, 2)).result, b"3")
            self.assertRaisesRegex(PermanentFailureError, "used its 1 deliveries$", run, task.body(6, 0))
            self.assertRaisesRegex(PermanentFailureError, "the last failed with", run, other.body(6, 2))

    def test_an_exit_with_code_0_fails_for_good(self):
        task = self.tasks.task(name="exit")(lambda: sys.exit(0))
        self.assertRaisesRegex(PermanentFailureError, "has called sys.exit", testing.call, self.tasks.handle, task.body())


class InMemoryTest(WithTasks):
    def test_jobs_wait_until_the_test_runs_them(self):
        job = self.echo.enqueue(1, times=2)
        self.assertEqual(self.jobs.waiting, [("echo", [1], {"times": 2}, "mail", {})])
        self.assertRaisesRegex(TimeoutError, "still ready", job.result)
        self.assertEqual((self.jobs.run(), job.result(), self.jobs.waiting), (1, [1, 1], []))

    def test_a_failure_reaches_the_test_and_the_job(self):
        job = self.tasks.task(name="divide")(lambda: 1 / 0).enqueue()
        self.assertRaises(ZeroDivisionError, self.jobs.run)
        self.assertRaisesRegex(JobFailedError, "ZeroDivisionError", job.result)

    def test_unique_keys(self):
        first, second = self.echo.using(unique="k").enqueue(1), self.echo.using(unique="k", replace=True).enqueue(2)
        self.assertEqual((second.id, second.stored, second.result(wait=1)), (first.id, False, [2]))

    def test_a_job_cannot_enqueue_its_own_key_until_done_but_its_acknowledgement_can(self):
        runs = []

        @self.tasks.task
        def poll():
            runs.append(current_item().id)
            self.assertRaisesRegex(RuntimeError, "holds that unique key", lasting.enqueue)
            if len(runs) < 2:
                lasting.enqueue_with(current_item())

        lasting = poll.using(unique="k", until="done")
        self.assertEqual([lasting.enqueue().stored for _ in range(2)], [True, False])
        self.assertEqual(self.jobs.run(), 2)
        self.assertRaisesRegex(ValueError, "cannot be replaced", lasting.using(replace=True).enqueue)
        self.assertRaisesRegex(ValueError, "give unique", poll.using(until="done").enqueue)

    def test_a_job_that_runs_twice_enqueues_again_unless_it_remembers(self):
        @self.tasks.task
        def parent():
            self.echo.using(remember=True).using(group="acme").enqueue("remembered")
            self.echo.enqueue("again")

        with testing.in_memory(self.tasks, twice=True) as jobs, mock.patch.object(self.echo, "_run") as run:
            parent.enqueue()
            self.assertEqual(jobs.run(), 4)
        self.assertEqual([each.args[0].args for each in run.call_args_list[::2]], [["remembered"], ["again"], ["again"]])

    def test_the_follow_up_of_a_batch_runs_after_members_that_members_add(self):
        @self.tasks.task
        def split():
            self.echo.using(batch=current_item().batch).enqueue_with(current_item(), "member")

        self.assertRaises(RejectedError, split.using(batch="b").enqueue)
        with self.echo.after_batch("b", "follow-up") as batch:
            split.using(batch=batch).enqueue()
        self.assertEqual((self.jobs.run(), self.calls), (3, ["member", "follow-up"]))

    def test_only_a_follow_up_that_comes_always_runs_after_a_dead_member(self):
        @self.tasks.task
        def fail():
            raise ValueError("no page")

        for opening, name in ((self.echo.after_batch, "blocked"), (self.echo.after_batch_always, "always")):
            with opening(name, name) as batch:
                fail.using(batch=batch).enqueue()
            self.assertRaises(ValueError, self.jobs.run)
            self.jobs.run()
        self.assertEqual(self.calls, ["always"])


class CommandTest(unittest.TestCase):
    def python(self, *arguments, source="import ftqueue\napp = ftqueue.Tasks()\n@app.task\ndef f(): pass\nprint(f.name)"):
        with tempfile.TemporaryDirectory() as directory:
            Path(directory, "shop.py").write_text(source)
            variables = {"PYTHONPATH": str(SOURCE), "XDG_STATE_HOME": directory}
            command = [sys.executable, "-B", *arguments]
            return subprocess.run(command, cwd=directory, env=variables, capture_output=True, text=True, timeout=LIMIT)

    def test_a_script_names_its_tasks_as_the_worker_does(self):
        self.assertEqual([self.python(*words).stdout for words in (["shop.py"], ["-m", "shop"])], ["shop.f\n"] * 2)

    def test_each_mistake_gets_one_line_with_its_remedy(self):
        for words, code, line in (
            ("shop.py", 2, "write shop.jobs:tasks"),
            ("shoq:app", 2, "no module 'shoq'; start the worker in its directory"),
            ("shop:tasks", 2, "write shop:app"),
            ("shop:app --grace soon", 2, "one looks like 500ms"),
            ("shop:app --parallel 0", 1, "parallel must be 1 to"),
            ("shop:app", 1, "no cluster is chosen"),
        ):
            with self.subTest(words):
                ended = self.python("-m", "ftqueue", "work", *words.split())
                self.assertEqual(ended.returncode, code)
                self.assertRegex(ended.stderr, f"error: .*{re.escape(line)}.*\n$")
                self.assertNotIn("Traceback", ended.stderr)

    def test_sigterm_stops_a_worker_that_still_waits_for_the_cluster(self):
        quick_exit = "ftqueue._connection._engine._CLOSE_SECONDS = 0.2"
        program = f"{quick_exit}\ntasks = ftqueue.Tasks(sys.argv[1], timeout={2 * LIMIT})\ntasks.task(os.getcwd)\ntasks.work()"
        with socket.create_server(("127.0.0.1", 0)) as silent:
            silent.settimeout(LIMIT)
            with start_python(program, f"127.0.0.1:{silent.getsockname()[1]}") as worker:
                try:
                    with silent.accept()[0]:
                        worker.terminate()
                        errors = worker.communicate(timeout=LIMIT)[1]
                finally:
                    worker.kill()
        self.assertEqual(worker.returncode, 0, errors)
        self.assertNotRegex(errors, "Traceback|tries again")

    def test_an_error_of_the_module_keeps_its_traceback(self):
        self.assertIn('shop.py", line 1', self.python("-m", "ftqueue", "work", "shop", source="import shoq").stderr)
