"""Checkpoints and `once` beside the transactions of SQLAlchemy."""

import warnings
from contextlib import suppress
from functools import partial

from sqlalchemy import insert, orm, select

import ftqueue
from ftqueue import testing


class Line(orm.declarative_base()):
    __tablename__ = "account"
    balance: orm.Mapped[int] = orm.mapped_column(primary_key=True, autoincrement=False)


class CheckpointCases:
    """They follow SQLAlchemy's events, so one database is enough. For a subclass of `Cases` with `engine`."""

    def test_a_checkpoint_or_step_beside_uncommitted_writes_raises(self):
        def with_session(save):
            with orm.Session(self.engine()) as session, session.begin():
                session.add(Line(balance=1))
                save()

        def with_connection(save):
            with self.engine().begin() as connection:
                connection.execute(insert(Line).values(balance=1))
                save()

        def with_both(save):
            with self.engine().begin() as connection, orm.Session(connection) as session:
                session.add(Line(balance=1))
                session.commit()
                save()

        for writing in (with_session, with_connection, with_both):
            for save in (lambda: ftqueue.current_item().checkpoint("a", 1), lambda: ftqueue.current_item().step("a", self.fail)):
                with self.assertRaisesRegex(RuntimeError, "uncommitted writes"):
                    testing.call(lambda item, writing=writing, save=save: writing(save), "")
        self.assertEqual(self.sql("SELECT count(*) FROM account")[0][0], 1)

    def test_a_job_may_commit_and_read_before_each_checkpoint_also_in_the_transaction_of_a_test(self):
        def handler(bind, item):
            with orm.Session(bind, join_transaction_mode="create_savepoint") as session:
                while (line := item.checkpoints.get("line", 1)) <= 3:
                    session.add(Line(balance=line))
                    session.commit()
                    session.execute(select(Line)).all()
                    item.checkpoint("line", line + 1)
                item.result(str(len(session.execute(select(Line)).all())))

        with self.engine().connect() as fixture:
            fixture.begin()
            for bind in (fixture, self.engine()):
                self.assertEqual(testing.call(partial(handler, bind), "", interrupt_after=True).result, b"4")
                fixture.rollback()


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
