"""`python -m ftqueue work`: the loop, imports, hooks, limits, dead jobs and reloading."""

import re
import socket
from datetime import timedelta

from tests import LIMIT, eventually
from tests.applications.project import WithProject

START = """
import asyncio, atexit, contextvars, functools, os, socket, sys, time
import ftqueue
from notes import QUEUE, note

tasks, user = ftqueue.Tasks(), contextvars.ContextVar("user", default=None)
task = functools.partial(tasks.task, queue=QUEUE)
"""
HOOKS = """
imported_by = os.getpid()

@tasks.around_process
async def lifespan():
    global loop
    loop, mine = asyncio.get_running_loop(), asyncio.current_task()
    note("start", imported_by == os.getpid())
    atexit.register(note, "exit")
    yield
    note("end", asyncio.current_task() is mine)

@tasks.around_job
def outer(job):
    note("before", job.task, user.get())
    try:
        yield
    except KeyError:
        note("raised")
        raise

@tasks.around_job
async def inner(job):
    user.set(job.args[0])
    yield
    note("after")

@task()
async def waits(name):
    note(user.get(), asyncio.get_running_loop() is loop, ftqueue.current_item().deliveries)

@task(max_deliveries=1)
def fails(name):
    note(user.get())
    raise KeyError
"""
IN_ONCE = """
import sqlite3
connect = functools.partial(sqlite3.connect, "database")
ftqueue.create_once_table(connect())
ftqueue.add_once_database(connect)
mail = tasks.task(name="mail", queue=f"{QUEUE}-mail")(lambda: None)
report = tasks.task(name="report", queue=f"{QUEUE}-mail")(lambda: note(ftqueue.current_item().attributes["done"]))

@task(name="credit")
def credit():
    item = ftqueue.current_item()

    def book():
        with report.after_batch(QUEUE) as batch:
            mail.using(batch=batch).enqueue()
        return 1 // (item.deliveries > 1)

    item.once(connect(), "book", book)
    return 1 // (item.deliveries == 3)
"""
LIMITS = """
@task(timeout=0.1, max_deliveries=2)
async def hangs():
    try:
        await asyncio.sleep(1000)
    finally:
        note(os.getpid())

@task(backoff=(500, 500))
def slow_retry():
    raise KeyError

@task(max_deliveries=50)
def later():
    raise ftqueue.RetryLaterError(7200)

@task()
def unkept():
    return {7}

@task(timeout=0.1, max_deliveries=1)
async def blocks():
    time.sleep(1000)

@task(timeout=0.1)
def outlasts():
    tasks.client.status(QUEUE, ftqueue.current_item().id, wait=1000)

@task(timeout=1000)
def patient(text):
    time.sleep(0.5)
    note(len(text))
"""


class WorkerTest(WithProject):
    def test_hooks_surround_each_process_and_each_job_in_a_fresh_context(self):
        start, end = [["start", True]], [["end", True], ["exit"]]
        first = [["before", "shop.waits", None], ["ann", True, 1], ["after"]]
        second = [["before", "shop.fails", None], ["bob"], ["raised"]]
        expected = {
            "": start + first + second + end,
            "--processes 1": start + first + second + end,
            "--processes 1 --preload --jobs-per-process 1": [["start", False], *first, end[0], ["start", False], *second, end[0]],
        }
        for mode in self.in_modes(*expected):
            self.write("shop.py", START, HOOKS)
            self.push("shop.waits", "ann")
            self.push("shop.fails", "bob")
            log = self.work(f"--count 2 {mode}")
            self.assertEqual(self.notes(), expected[mode], log)
            self.assertEqual(log.count(" ERROR "), 1, log)
            self.assertRegex(log, r"(?s)ERROR.*task 'shop.fails'.*in fails\n")

    def test_a_task_and_its_batch_commit_with_once_and_the_worker_relays_them(self):
        for mode in self.in_modes("", "--processes 1"):
            self.write("shop.py", START, IN_ONCE)
            self.push("credit")
            log = self.work(f"--count 5 {mode}")
            self.assertEqual((self.notes(), self.client.details(f"{self.queue}-mail").pushed), ([["1"]], 2), log)

    def test_async_jobs_run_together_also_in_threads_of_the_loop_and_after_an_exit_in_it(self):
        source = """
            together = __import__("threading").Barrier(40)

            async def leave():
                sys.exit(0)

            @task()
            async def meet():
                await asyncio.to_thread(together.wait)
                note(id(asyncio.get_running_loop()))
                await asyncio.create_task(leave())
        """
        self.write("shop.py", START, source)
        self.client.push(self.queue, *['{"task": "shop.meet"}'] * 40)
        self.work("--count 40 --parallel 40")
        self.assertEqual((self.notes(), self.client.details(self.queue).dead), (self.notes()[:1] * 40, 40))

    def test_each_task_has_its_own_attempts_timeout_and_delay(self):
        for mode in self.in_modes("", "--processes 1"):
            self.write("shop.py", START, LIMITS)
            ids = [self.push(f"shop.{name}") for name in ("hangs", "slow_retry", "later", "unkept")]
            log = self.work(f"--count 5 {mode}")
            hung, slow, later = map(self.status, ids[:3])
            self.assertEqual((hung.state, hung.deliveries, self.notes()), ("dead", 2, self.notes()[:1] * 2), log)
            (error,) = re.findall(" ERROR .*", log)
            self.assertRegex(error, f"{ids[0]} .*'shop.hangs'.* timeout after 0.1 s: CancelledError")
            for item, seconds in ((slow, 500), (later, 7200)):
                self.assertAlmostEqual(item.due_at - item.failure.at, timedelta(seconds=seconds), delta=timedelta(seconds=60))
            self.assertEqual(self.client.details(self.queue).outcomes.acknowledged, 1)
            self.assertIn(f"ftq queue set {self.queue} --max-attempts 50", log)
            self.assertEqual("only sets item.interrupted" in log, not mode)

    def test_exits_and_cancellations_do_not_end_the_worker_and_a_task_group_hides_nothing(self):
        source = """
            async def fail(kind):
                raise {"exit": SystemExit(3), "cancel": asyncio.CancelledError(), "key": KeyError(7)}.get(kind, permanent)

            @task(max_deliveries=1)
            async def grouped(kind):
                async with asyncio.TaskGroup() as group:
                    group.create_task(fail(kind))

            permanent = ftqueue.PermanentFailureError("never")
            task(max_deliveries=1)(fail), task()(note)
        """
        for mode in self.in_modes("", "--processes 1"):
            self.write("shop.py", START, source)
            ids = [self.push("shop.fail", kind) for kind in ("exit", "cancel", "exit")]
            ids += [self.push("shop.grouped", kind) for kind in ("key", "permanent")]
            self.push("notes.note")
            self.start(f"{self.command} {mode}")
            ended = [self.client.status(self.queue, id, wait=LIMIT) for id in ids]
            self.assertEqual({each.state for each in ended}, {"dead"}, self.log())
            for item, reason in zip(ended, ("Exit: 3", "CancelledError", "Exit: 3", "KeyError: 7", "^never"), strict=True):
                self.assertRegex(item.failure.reason, reason)

    def test_a_worker_whose_only_job_went_back_for_a_missing_module_exits_with_code_7(self):
        self.write("shop.py", START, "@task()\ndef resize():\n    import pillow_heif")
        self.push("shop.resize")
        self.assertRegex(self.work("--until-empty", code=7), "error: .*finished no job.*No module named 'pillow_heif'\n$")

    def test_an_import_is_outside_the_timeout_and_a_coroutine_that_blocks_is_killed(self):
        self.write("shop.py", START, LIMITS, "time.sleep(1.2)")
        self.push("shop.patient", "a" * 1_000_000)
        blocks = self.push("shop.blocks")
        self.work("--count 2 --processes 1 --timeout 1s")
        self.assertEqual(self.notes(), [[1_000_000]])
        self.assertIn("timeout after 0.1 s: the handler's process was killed by signal 9", self.status(blocks).failure.reason)

    def test_a_thread_that_outlasts_its_last_lease_is_reported(self):
        self.write("shop.py", START, LIMITS, "ftqueue.worker.GRACE_SECONDS = 0.2")
        self.client.configure(self.queue, max_deliveries=1)
        self.push("shop.outlasts")
        self.assertRegex(self.work("--count 1 --lease 1s"), "ERROR.*'shop.outlasts'.* dead letter.*timeout after")

    def test_forks_that_share_a_connection_get_a_warning(self):
        with socket.create_server(("127.0.0.1", 0)) as server:
            connect = f"tasks.client.size(QUEUE)\ndatabase = socket.create_connection({server.getsockname()})"
            self.write("shop.py", START, LIMITS, connect)
            self.assertIn(
                f"connections to 127.0.0.1:{server.getsockname()[1]};", self.work("--until-empty --processes 1 --preload")
            )

    def test_a_mistake_is_one_error_at_the_start(self):
        for source, flags, error in (
            ("task(backoff=5)(note)", "", r"shop.py, line \d+: backoff is the first and the longest"),
            ("task(timeout='5m')(note)", "", "timeout must be seconds or a timedelta"),
            ("tasks.periodic(job, cron='61 * * * *')", "", "periodic task 'notes.note': .*61"),
            ("tasks.periodic(job, cron='@daily', zone='Mars/Base')", "", "periodic task 'notes.note': .*Mars/Base"),
            ("tasks.periodic(job, every=60, args='abc')", "", "args must be a list"),
            ("tasks.around_job(lambda: None)", "", "one parameter, the job"),
            ("tasks.around_process(lambda: 1 / 0)", "--processes 1", "hook <lambda> raised ZeroDivisionError"),
        ):
            with self.subTest(source):
                self.write("shop.py", START, "job = task()(note)\n", source)
                log = self.work(flags, code=1)
                self.assertRegex(log, f"error: .*{error}.*\n$")
                self.assertNotIn("Traceback", log)

    def test_a_reloading_worker_follows_edits_also_of_periodic_tasks_and_survives_a_syntax_error(self):
        def run(version):
            self.write("shop.py", START, f"tasks.periodic(task()(note), every=1, args=[{version}], name=QUEUE)")
            eventually(lambda: self.notes()[-1:] == [[version]])

        self.write("shop.py", "def")
        worker = self.start(f"{self.command} --reload")
        eventually(lambda: "it restarts when a file changes" in self.log())
        for version in (1, 2, 1):
            run(version)
        worker.terminate()
        self.assertEqual((worker.wait(LIMIT), self.log().count("shop.py has changed")), (0, 3))
