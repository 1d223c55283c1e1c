"""What `once` does with every library. PythonOnceIT starts the node and the servers, and names them in the environment."""

import json
import os
import re
import sys
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from unittest import mock
from urllib.parse import quote_plus, urlsplit

import ftqueue
from ftqueue import testing
from ftqueue._connection._failures import NoRelayError
from ftqueue._connection._forms import finished
from ftqueue._outbox import relay
from ftqueue._outbox.sent import read_set_id
from ftqueue._worker._once import call, drivers, known, stored
from tests import LIMIT, REPOSITORY, eventually

SCENARIOS = REPOSITORY / "ratis-node/outbox/src/test/resources/org/ftqueue/outbox/once-scenarios.txt"
CALL = re.compile(r"crash|(\?)?(\w+)(?::(\S*?))?\((.*?)\)")
BOOK = "UPDATE account SET balance = balance + {}"
PUSH_OF_X = "01000000046e756c6c000000010000000e0302046e65787400010000000178"
PORTS = {name: urlsplit(os.environ[f"{name.upper()}_URL"][5:]).port for name in ("postgres", "mysql", "pgbouncer")}


def scenarios():
    text = re.sub(r"(?m)^#.*\n", "", SCENARIOS.read_text("utf-8"))
    return [[line.strip() for line in block.splitlines()] for block in text.strip().split("\n\n")]


def blocking(work):
    return drivers.finish(None, work)


class Cases:
    """A subclass gives `vendor`, `sql` for statements beside the jobs, `create_table`, `link` for a job's connection, and
    `open` for that of a relay.

    A link has `finish(coroutine)`, `source()`, and the coroutines `once(item, name, function, key)`, `execute(sql)` and
    `call(method)`.
    """

    #: Whether CI runs all scenarios, or only the first six.
    thorough = False
    #: Whether `once` can make the connection refuse `commit` and `rollback`.
    guarded = True

    @classmethod
    def setUpClass(cls):
        cls.client = cls.enterClassContext(ftqueue.connect())
        cls.client.create("follow-ups")

    def setUp(self):
        self.sql("CREATE TABLE IF NOT EXISTS account (balance INTEGER)")
        self.enterContext(mock.patch.dict(known._sources, clear=True))
        self.enterContext(mock.patch.object(relay, "DRAIN_SECONDS", LIMIT))
        ftqueue.add_once_database(self.open)
        self.own = self.link()
        self.reset()

    def reset(self):
        self.create_table()
        for statement in (
            "DELETE FROM ftq_once",
            "DELETE FROM ftq_outbox",
            "DELETE FROM account",
            "INSERT INTO account VALUES (0)",
        ):
            self.sql(statement)
        self.queue = "once jobs é"
        self.client.configure(self.client.create(self.queue), keep_done=600)
        self.client.purge(self.queue)
        self.client.purge(self.client.create("next"))
        self.jobs, self.calls, self.value, self.error = {}, 0, None, ""

    def balance(self):
        return self.sql("SELECT balance FROM account")[0][0]

    def test_scenarios(self):
        self.sql("DROP TABLE ftq_once")
        every = scenarios()
        self.assertGreater(len(every), 20)
        for title, *steps in every if self.thorough or os.environ.get("EVERY_SCENARIO") == "1" else every[:6]:
            with self.subTest(title):
                self.reset()
                for step in steps:
                    verb, _, rest = step.partition(" ")
                    getattr(self, f"step_{verb}")(rest)

    def step_run(self, words):
        job, _, calls = words.partition(" ")
        if job in self.jobs:
            self.client.retry(self.queue, self.jobs[job])
        else:
            self.jobs[job] = self.client.push(self.queue, job, ids=True).ids[0]
        self.error = ""
        # A scenario says when the sweep runs.
        with mock.patch.object(stored, "sweep_source"):
            self.client.work(self.queue, lambda item: self.own.finish(self.handle(item, calls)), count=1)
        self.last = self.client.status(self.queue, self.jobs[job])

    async def handle(self, item, calls):
        for found in CALL.finditer(calls):
            caught, name, key, actions = found.groups()
            if not name:
                raise ftqueue.PermanentFailureError("crash")
            try:
                self.value = await self.own.once(item, name, lambda actions=actions: self.act(item, actions), key)
            except Exception as error:
                self.error, self.raised = str(error), error
                if not caught:
                    raise ftqueue.PermanentFailureError from error

    async def act(self, item, actions):
        self.calls += 1
        value = None
        for action in actions.split():
            match action.split("=", 1):
                case ["book", cents]:
                    await self.own.execute(BOOK.format(cents))
                case ["push" | "member" as kind, body]:
                    item.push("next", body, batch=item.batch if kind == "member" else None)
                case ["batch", body]:
                    item.open_batch(batch := uuid.uuid4().hex, "follow-ups", "")
                    item.push("next", body, batch=batch)
                    item.close_batch(batch)
                case ["mark" | "undo" as verb]:
                    await self.own.execute("SAVEPOINT s" if verb == "mark" else "ROLLBACK TO SAVEPOINT s")
                case ["result", text]:
                    item.result(text)
                case ["value", text]:
                    value = json.loads(text)
                case ["not-json"]:
                    value = {1}
                case ["huge"]:
                    item.push("next", bytes(600_000))
                    item.push("next", bytes(600_000))
                case ["nest"]:
                    await self.own.once(item, "inner", lambda: self.act(item, ""), None)
                case ["begin" | "commit" | "rollback" as sql]:
                    await self.own.execute(sql)
                case ["call", method]:
                    with suppress(RuntimeError):
                        await self.own.call(method)
                case ["swallow"]:
                    with suppress(Exception):
                        await self.own.execute("SELECT * FROM missing")
                case ["raise"]:
                    raise OSError("on purpose")
                case ["exit"]:
                    sys.exit(0)
                case _:
                    sys.exit(f"unknown action {action}")
        return value

    def step_member(self, job):
        self.client.batches.open(batch := uuid.uuid4().hex, "follow-ups", "", always=True)
        self.jobs[job] = self.client.push(self.queue, job, batch=batch, ids=True).ids[0]
        self.client.batches.close(batch)

    def step_delete(self, job):
        self.client.delete(self.queue, self.jobs[job])

    def step_move(self, words):
        job, direction = words.split()
        queues = [self.queue, self.client.create("parked")]
        self.client.retry(self.queue, self.jobs[job])
        self.assertEqual(self.client.move(*queues if direction == "away" else reversed(queues)), 1)

    def step_age(self, days):
        self.sql(
            f"UPDATE ftq_once SET check_at_ms = check_at_ms - {int(days) * 86_400_000} WHERE check_at_ms < {stored.UNCONFIRMED}"
        )
        self.clean()

    def clean(self):
        async def one_round():
            async with drivers.opened(self.own.source()) as database:
                await stored.sweep(database, self.client, set_id, lambda: True)
                await call.cleanup.run(database, self.client, set_id)

        set_id = finished(read_set_id(self.client, False))
        self.own.finish(one_round())

    def step_load(self, release):
        self.sql("DROP TABLE ftq_once")
        for statement in SCENARIOS.with_name(f"released-once-{release}-{self.vendor}.sql").read_text().split(";")[:-1]:
            self.sql(statement)
        self.create_table()

    def step_queue(self, how):
        (self.client.destroy if how == "gone" else self.client.create)("next")

    def step_restart(self, job):
        self.client.retry(self.queue, self.jobs[job], from_start=True)

    def key_of(self, job):
        return self.client.status(self.queue, self.jobs[job]).idempotency_key

    def step_owe(self, words):
        """All tests have one cluster, so the serial is new."""
        (job, whose, digits), serial = words.split(), f"00{os.urandom(7).hex()}"
        set_id = finished(read_set_id(self.client, False)) if whose == "own" else 1
        name = f"ftq.pushes {1:016x} {1:08x} {serial} {set_id:016x}"
        values = f"'{self.key_of(job)}', '{name}', {self.line_of(job)}, {self.binary(digits + serial)}, 604800000"
        self.sql(
            f"INSERT INTO ftq_once (job_key, name, jobs, outcome, keep_ms, check_at_ms) VALUES ({values}, {stored.UNCONFIRMED})"
        )

    def step_claim(self, words):
        job, key = words.split()
        self.sql(f"UPDATE ftq_once SET jobs = {self.line_of(job)} WHERE job_key = '{key}'")

    def line_of(self, job):
        return f"'{self.key_of(job)} {quote_plus(self.queue)}'"

    def let_a_deleted_job_owe_a_push(self):
        self.step_run("a job(book=5) crash")
        self.step_owe(f"a own {PUSH_OF_X}")
        self.step_delete("a")

    def binary(self, digits):
        return f"decode('{digits}', 'hex')" if self.vendor == "postgresql" else f"X'{digits}'"

    def step_sql(self, statement):
        self.sql(statement)

    def step_store(self, words):
        job, name, digits = words.split()
        value = self.binary(digits)
        self.sql(f"UPDATE ftq_once SET outcome = {value} WHERE job_key = '{self.key_of(job)}' AND name = '{name}'")

    def flush(self):
        relay.Relay(self.open, self.client, "the test's database").flush()

    def step_expect(self, facts):
        found = {
            "balance": self.balance,
            "calls": lambda: self.calls,
            "retried": lambda: "no" if isinstance(self.raised, ftqueue.PermanentFailureError) else "yes",
            "all": lambda: self.sql("SELECT count(*) FROM ftq_once")[0][0],
            "rows": lambda: self.sql("SELECT count(*) FROM ftq_once WHERE substr(name, 1, 4) <> 'ftq.'")[0][0],
            "owed": lambda: self.sql(f"SELECT count(*) FROM ftq_once WHERE check_at_ms >= {stored.UNCONFIRMED}")[0][0],
            "next": lambda: self.flush() or ",".join(item.text for item in self.client.items("next")),
            "outbox": lambda: self.flush() or self.sql("SELECT count(*) FROM ftq_outbox")[0][0],
            "outcome": lambda: self.sql("SELECT outcome FROM ftq_once")[0][0].hex(),
            "result": lambda: (self.last.result or b"").decode(),
            "value": lambda: json.dumps(self.value, ensure_ascii=False, separators=(",", ":")),
        }
        for name, _, expected in (fact.partition("=") for fact in facts.split()):
            if name in ("done", "dead"):
                self.assertEqual(self.last.state, name, self.error or self.last.failure)
            elif name == "error":
                self.assertIn(expected, self.error)
            else:
                self.assertEqual(str(found[name]()), expected, f"{name}; {self.error}")

    def test_a_job_with_pushes_of_an_earlier_release_ends_only_in_a_worker_that_sends_them(self):
        self.step_run("a job(book=5) crash")
        self.step_owe(f"a own {PUSH_OF_X}")
        with mock.patch.dict(known._sources, clear=True):
            self.step_run("a job(book=5)")
        self.step_expect("error=earlier next=")
        self.assertIsInstance(self.raised, NoRelayError)
        self.step_run("a job(book=5)")
        self.clean()
        self.step_expect("done balance=5 next=x")

    def test_a_function_that_calls_rollback_and_commit_books_once(self):
        self.step_run("a job(call=rollback book=5 call=commit)")
        self.step_expect("error=rollback retried=yes balance=0" if self.guarded else "error=undo retried=no")
        self.step_run("a job(book=5)")
        self.step_expect("done balance=5" if self.guarded else "error=incomplete balance=5")

    def test_an_exit_rolls_back_and_makes_a_dead_letter(self):
        self.step_run("a job(book=5 exit)")
        self.step_expect("dead balance=0 rows=0")
        self.assertIn("has called sys.exit", self.last.failure.reason)

    def test_an_overlapping_run_waits_for_the_first(self):
        other, inside, release = self.link(), threading.Event(), threading.Event()

        def run(link, cents):
            async def book():
                await link.execute(BOOK.format(cents))
                inside.set()
                release.wait(LIMIT)
                return cents

            async def handle(item):
                item.result(str(await link.once(item, "job", book, "shared")))

            return testing.call(lambda item: link.finish(handle(item)), "").result

        with ThreadPoolExecutor() as threads, self.assertLogs("ftqueue") as logged:
            try:
                first = threads.submit(run, self.own, 5)
                eventually(lambda: inside.is_set() or first.done())
                second = threads.submit(run, other, 7)
                # The servers have short lock timeouts.
                eventually(lambda: "waits for another" in str(logged.output) or second.done())
            finally:
                release.set()
            self.assertEqual((first.result(), second.result(), self.balance()), (b"5", b"5", 5))


class PostgresCases(Cases):
    vendor = "postgresql"

    def test_a_swallowed_error_is_no_success(self):
        self.step_run("a job(book=5 swallow)")
        self.step_expect("dead error=transaction balance=0")

    def test_a_job_is_done_only_when_the_standby_has_its_commit(self):
        self.addCleanup(self.wait_for_standby, "")
        self.wait_for_standby("absent")
        for _ in range(2):
            self.cancelling_waits(self.step_run, "a job(book=5 push=x)")
            self.step_expect("dead error=standby balance=5")
            self.assertEqual(self.client.size("next"), 0)
        self.wait_for_standby("")
        self.step_run("a job(book=7)")
        self.step_expect("done balance=5 next=x")

    def wait_for_standby(self, name):
        self.sql(f"ALTER SYSTEM SET synchronous_standby_names = '{name}'")
        self.sql("SELECT pg_reload_conf()")
        eventually(lambda: self.sql("SHOW synchronous_standby_names")[0][0] == name)
        # The checkpointer publishes the setting.
        self.sql("CHECKPOINT")

    def cancelling_waits(self, action, *arguments):
        cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
        with ThreadPoolExecutor() as threads:
            running = threads.submit(action, *arguments)
            eventually(lambda: not self.sql(cancel) and running.done())
        running.result()
