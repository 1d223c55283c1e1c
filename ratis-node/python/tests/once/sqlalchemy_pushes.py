"""The table of pushes for the events of SQLAlchemy, and what becomes of the push of a hook."""

import asyncio
from contextlib import suppress
from functools import partial

from sqlalchemy import NullPool, event, orm, text
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine

from tests import LIMIT
from tests.once.push_table import KILLED, Cell, PushTable, cells
from tests.once.sessions import Line

#: The relay also takes the lock of the file.
WAITING = {"connect_args": {"timeout": LIMIT}}
PLACES = ("transaction", "after_flush", "before_commit", "commit", "after_commit", "service in after_commit")
#: Listeners that each run adds before its transaction. One with "each" stays after it has fired.
EARLIER = ("earlier after_commit", "earlier each after_commit", "earlier each before_commit")


class Unique(orm.declarative_base()):
    __tablename__ = "unique_line"
    id: orm.Mapped[int] = orm.mapped_column(primary_key=True)


def listen_earlier(target, item, place):
    if place.startswith("earlier"):
        event.listen(target, place.split()[-1], lambda _: item.push("next", item.text), once="each" not in place)


def order(session, item, place, end=lambda: None):
    def push(*details):
        item.push("next", item.text)

    def service(*details):
        with session.get_bind().begin() as connection:
            connection.execute(text("SELECT 1"))
            push()

    session.add(Line(balance=1))
    if place == "transaction":
        push()
    elif place == "commit":
        event.listen(session.connection(), place, push, once=True)
    elif place not in EARLIER:
        event.listen(session, place.split()[-1], service if " " in place else push, once=True)
    end()


class SqlAlchemyPushes(PushTable):
    """For a subclass of `Cases` with the `url` of a SQLite file."""

    def test_each_cell_of_a_session_has_its_jobs(self):
        engines = {False: self.engine(**WAITING), True: self.engine(isolation_level="AUTOCOMMIT", **WAITING)}

        def transact(item, cell, end):
            with orm.Session(engines[cell.autocommit]) as session:
                listen_earlier(session, item, cell.place)
                function = partial(order, session, item, cell.place, end)
                if cell.once:
                    item.once(session, "order", function)
                else:
                    with session.begin():
                        function()

        table = cells(PLACES + EARLIER, ["item"], False) + [each for each in cells(PLACES, ["item"], True) if not each.once]
        self.run_cells(table, transact)
        self.assert_counts(table)
        self.client.purge("next")
        self.run_cells(table := [Cell(place, "item", False, True, KILLED) for place in PLACES + EARLIER], transact, processes=1)
        self.assert_counts(table)
        self.assert_refused("AUTOCOMMIT", lambda item: item.once(orm.Session(engines[True]), "order", self.fail))

    def test_each_cell_of_an_async_session_has_its_jobs(self):
        engine = create_async_engine(self.url.replace(":", "+aiosqlite:", 1), poolclass=NullPool, **WAITING)

        async def transact(item, cell, end):
            async with AsyncSession(engine) as session:
                listen_earlier(session.sync_session, item, cell.place)
                await item.once(session, "order", lambda: session.run_sync(order, item, cell.place, end))

        table = [each for each in cells(PLACES[:-1] + EARLIER, ["item"], False) if each.once]
        self.run_cells(table, lambda *arguments: asyncio.run(transact(*arguments)))
        self.assert_counts(table)

    def test_each_cell_of_a_connection_has_its_jobs(self):
        def transact(item, cell, end):
            with self.engine(**WAITING).connect() as connection:
                listen_earlier(connection, item, cell.place)
                item.once(connection, "order", end)

        self.run_cells(table := [each for each in cells(["earlier commit"], ["item"], False) if each.once], transact)
        self.assert_counts(table)

    def test_the_savepoint_of_a_session_on_the_connection_of_once_drops_its_pushes(self):
        def blocking(item, connection):
            with orm.Session(connection) as session:
                for line in ("kept", "dropped"):
                    with suppress(IntegrityError), session.begin_nested():
                        session.add(Unique(id=1))
                        item.push("next", line)
            with orm.Session(connection, join_transaction_mode="create_savepoint") as session:
                session.add(Unique(id=3))
                item.push("next", "dropped with its session")
                session.rollback()

        async def awaiting(item, connection):
            async with AsyncSession(connection) as session:
                for line in ("kept too", "dropped too"):
                    with suppress(IntegrityError):
                        async with session.begin_nested():
                            session.add(Unique(id=2))
                            item.push("next", line)

        async def with_async_engine(item):
            engine = create_async_engine(self.url.replace(":", "+aiosqlite:", 1), poolclass=NullPool, **WAITING)
            await item.once(engine, "awaiting", partial(awaiting, item))

        def handler(item):
            item.once(self.engine(**WAITING), "blocking", partial(blocking, item))
            asyncio.run(with_async_engine(item))

        Unique.metadata.create_all(self.engine(**WAITING))
        self.client.push(self.queue, "")
        self.client.work(self.queue, handler, count=1)
        self.assertEqual([each.body for each in self.client.items("next")], [b"kept", b"kept too"])

    def test_a_listener_that_fires_for_each_call_pushes_once_for_each_effect(self):
        def handler(item):
            for name, key in (("a", None), ("b", None), ("c", "shared"), ("c", "shared")):
                with orm.Session(self.engine(**WAITING)) as session:
                    event.listen(session, "after_commit", lambda _: item.push("next", "equal", delay=item.deliveries / 1000))
                    item.once(session, name, lambda: None, key)
                if name == "a" and item.deliveries == 1:
                    raise OSError("on purpose")

        self.client.push(self.queue, "", "")
        self.client.work(self.queue, handler, count=4, backoff=(0.001, 0.001))
        self.assertEqual(len(list(self.client.items("next"))), 5)

    def run_with_a_hook(self, inside=lambda session: None, afterwards=lambda: None):
        def handler(item):
            with orm.Session(self.engine(**WAITING)) as session:
                item.once(session, "order", lambda: order(session, item, "after_commit", partial(inside, session)))
            afterwards()

        self.client.push(self.queue, "0")
        self.client.work(self.queue, handler, count=1, backoff=(600, 600))

    def test_the_push_of_a_hook_is_sent_although_a_later_hook_fails(self):
        self.run_with_a_hook(lambda session: event.listen(session, "after_commit", lambda _: 1 / 0, once=True))
        self.step_expect("next=0")

    def test_the_push_of_a_hook_that_is_refused_goes_with_the_acknowledgement(self):
        self.step_queue("gone")
        with self.assertLogs("ftqueue", "WARNING") as logged:
            self.run_with_a_hook(afterwards=lambda: self.step_queue("back"))
        self.assertIn("a push of a hook of once waits", str(logged.output))
        self.step_expect("next=0")
