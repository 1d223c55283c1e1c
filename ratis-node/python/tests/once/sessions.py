"""Checkpoints and `once` beside the transactions of SQLAlchemy."""

import threading
import warnings
from contextlib import suppress

from sqlalchemy import insert, orm, select

import ftqueue
from ftqueue import testing
from tests import eventually


class Line(orm.declarative_base()):
    __tablename__ = "account"
    balance: orm.Mapped[int] = orm.mapped_column(primary_key=True, autoincrement=False)


class CheckpointCases:
    """They follow SQLAlchemy's events, so one database is enough. For a subclass of `Cases` with `engine`.

    The lines 1 to 10 are each wanted once.
    """

    def run_with_a_stop(self, handler, fails=False):
        """Returns the number of runs. The handler calls its second argument for each line."""
        self.reset()
        job, stop, runs = self.client.push(self.queue, "", ids=True).ids[0], threading.Event(), 0

        def reached(line):
            if line == 4 and runs == 1:
                stop.set()
            if line == 7 and runs == 1 and fails:
                raise OSError("on purpose")

        with self.assertLogs("ftqueue") as logged:
            while self.client.status(self.queue, job).state != "done" and (runs := runs + 1) < 4:
                stop.clear()
                self.client.work(self.queue, lambda item: handler(item, reached), count=1, stop=stop, backoff=(0.001, 0.001))
        self.assertIn("transaction of SQLAlchemy", str(logged.output))
        self.assertEqual([row[0] for row in self.sql("SELECT balance FROM account ORDER BY 1")], list(range(11)))
        self.assertEqual([int(each.body) for each in self.client.items("next")], list(range(1, 11)))
        return runs

    @staticmethod
    def load(item, reached, write, then=lambda: None):
        while (line := item.checkpoints.get("line", 1)) <= 10:
            write(line)
            item.push("next", str(line))
            reached(line)
            item.checkpoint("line", line + 1)
            then()

    def test_checkpoints_inside_one_transaction_wait_for_its_commit(self):
        def with_session(item, reached):
            with orm.Session(self.engine()) as session, session.begin():
                self.load(item, reached, lambda line: session.add(Line(balance=line)))

        def with_connection(item, reached):
            with self.engine().begin() as connection:
                self.load(item, reached, lambda line: connection.execute(insert(Line).values(balance=line)))
            eventually(lambda: self.client.status(self.queue, item.id).checkpoints == {"line": 11})

        def with_both(item, reached):
            with self.engine().begin() as connection, orm.Session(connection) as session:
                self.load(item, reached, lambda line: session.add(Line(balance=line)), session.commit)

        def with_steps(item, reached):
            with orm.Session(self.engine()) as session, session.begin():
                for line in range(1, 11):
                    item.step(str(line), lambda line=line: session.add(Line(balance=line)) or item.push("next", str(line)))
                    reached(line)

        for handler in (with_session, with_connection, with_both, with_steps):
            self.assertEqual((self.run_with_a_stop(handler), self.run_with_a_stop(handler, fails=True)), (1, 2))

    def test_a_job_that_commits_after_each_checkpoint_still_stops(self):
        def handler(item, reached):
            with orm.Session(self.engine()) as session:
                self.load(item, reached, lambda line: session.add(Line(balance=line)), session.commit)

        self.assertEqual(self.run_with_a_stop(handler), 2)

    def test_a_rollback_drops_its_checkpoint_and_a_read_defers_nothing(self):
        def handler(item):
            with orm.Session(self.engine()) as session:
                session.execute(select(Line)).all()
                item.checkpoint("read", 1)
                session.add(Line(balance=1))
                item.push("next", "plain")
                item.checkpoint("written", 1)
                item.step("step", lambda: item.push("next", "dropped"))
            with orm.Session(self.engine()) as session, session.begin(), suppress(OSError), session.begin_nested():
                item.step("in a savepoint", lambda: session.add(Line(balance=1)))
                raise OSError

        with self.assertLogs("ftqueue"):
            output = testing.call(handler, "")
        self.assertEqual((output.checkpoints, [each.body for each in output]), ({"read": 1}, [b"plain"]))

    def test_a_stop_repeats_no_step_that_precedes_its_commit(self):
        calls = []

        def handler(item, reached):
            with orm.Session(self.engine()) as session:
                for line in range(1, 11):
                    session.merge(Line(balance=line))
                    item.step(str(line), lambda line=line: calls.append(line) or reached(line) or item.push("next", str(line)))
                    session.commit()

        self.assertEqual((self.run_with_a_stop(handler), calls), (2, list(range(1, 11))))


class SessionCases:
    """For a subclass of `Cases` with `engine`."""

    def test_once_refuses_a_session_that_drops_its_changes(self):
        def write(connection):
            with orm.Session(connection) as session:
                session.add(Line(balance=1))
                if ftqueue.current_item().text:
                    session.flush()

        self.assertRaisesRegex(RuntimeError, "flush", testing.call, lambda item: item.once(self.engine(), "a", write), "")
        testing.call(lambda item: item.once(self.engine(), "a", write), "flushes")
        self.assertEqual(self.sql("SELECT count(*) FROM account")[0][0], 2)

    def test_an_option_that_the_session_would_ignore_commits_nothing(self):
        def run(engine, options):
            def write(session):
                with suppress(RuntimeError), warnings.catch_warnings(action="ignore"):
                    session.connection(execution_options=options)
                session.connection().exec_driver_sql("UPDATE account SET balance = balance + 1")

            with orm.Session(engine) as session:
                testing.call(lambda item: item.once(session, "a", write), "")

        level = "read_uncommitted" if self.vendor == "sqlite" else "SERIALIZABLE"
        for options in ({"isolation_level": level}, {"schema_translate_map": {None: "tenant"}}):
            self.reset()
            self.assertRaisesRegex(RuntimeError, "engine.execution_options", run, self.engine(), options)
            self.assertEqual((self.balance(), len(self.sql("SELECT 1 FROM ftq_once"))), (0, 0))
            run(self.engine().execution_options(**options), options)
            self.assertEqual(self.balance(), 1)

    def test_a_read_before_once_fails_its_own_job_and_not_the_worker(self):
        def handler(item):
            with orm.Session(self.engine()) as session:
                session.get(Line, 0)
                item.once(session, "a", self.fail)

        self.client.push(self.queue, *"1234")
        with self.assertLogs("ftqueue"):
            self.client.work(self.queue, handler, count=4, backoff=(600, 600))
        failed = list(self.client.items(self.queue, state="delayed"))
        self.assertEqual([(each.deliveries, "perhaps from a read" in each.failure.reason) for each in failed], [(1, True)] * 4)

    def test_a_run_that_calls_no_once_sends_what_its_job_owes(self):
        self.step_queue("gone")
        self.step_run("a job(book=5 push=x) crash")
        self.step_queue("back")
        self.client.retry(self.queue, self.jobs["a"])
        self.client.work(self.queue, lambda item: None, count=1, processes=1)
        self.step_expect("next=x")

    def test_a_rollback_to_a_savepoint_drops_its_pushes(self):
        def write(target):
            for line in (1, 0, 2):
                with suppress(OSError), target.begin_nested():
                    ftqueue.current_item().push("next", str(line))
                    if line == 0:
                        raise OSError("on purpose")

        with orm.Session(self.engine()) as session:
            for target in (session, self.engine()):
                self.reset()
                self.client.push(self.queue, "")
                self.client.work(self.queue, lambda item, target=target: item.once(target, "a", write), count=1)
                self.assertEqual([int(each.body) for each in self.client.items("next")], [1, 2])
