"""The table of pushes for the events of SQLAlchemy, and the ends of a run at which such a push cannot be sent."""

import asyncio
from functools import partial

from sqlalchemy import NullPool, create_engine, event, orm, text
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine

import ftqueue
from tests.once.push_table import PushTable, cells
from tests.once.sessions import Line

PLACES = ("transaction", "after_flush", "before_commit", "commit", "after_commit", "service in after_commit")
#: Listeners that each run adds before its transaction. One with "each" stays after it has fired.
EARLIER = ("earlier after_commit", "earlier each after_commit", "earlier each before_commit")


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
        engines = {False: create_engine(self.url), True: create_engine(self.url, isolation_level="AUTOCOMMIT")}
        for engine in engines.values():
            self.addCleanup(engine.dispose)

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
        self.assert_refused("AUTOCOMMIT", lambda item: item.once(orm.Session(engines[True]), "order", self.fail))

    def test_each_cell_of_an_async_session_has_its_jobs(self):
        engine = create_async_engine(self.url.replace(":", "+aiosqlite:", 1), poolclass=NullPool)

        async def transact(item, cell, end):
            async with AsyncSession(engine) as session:
                listen_earlier(session.sync_session, item, cell.place)
                await item.once(session, "order", lambda: session.run_sync(order, item, cell.place, end))

        table = [each for each in cells(("before_commit", "after_commit", EARLIER[1]), ["item"], False) if each.once]
        self.run_cells(table, lambda *arguments: asyncio.run(transact(*arguments)))
        self.assert_counts(table)

    def test_each_cell_of_a_connection_has_its_jobs(self):
        def transact(item, cell, end):
            with self.engine().connect() as connection:
                listen_earlier(connection, item, cell.place)
                item.once(connection, "order", end)

        self.run_cells(table := [each for each in cells(["earlier commit"], ["item"], False) if each.once], transact)
        self.assert_counts(table)

    def test_an_earlier_listener_makes_up_for_a_run_that_has_sent_nothing(self):
        def handler(item):
            with orm.Session(self.engine()) as session:
                listen_earlier(session, item, EARLIER[1])
                item.once(session, "order", lambda: None)
            if item.lease.delivery == 1:
                self.client.release(item)
            if item.lease.delivery < 3:
                raise OSError("on purpose")

        self.client.push(self.queue, "0")
        with self.assertLogs("ftqueue"):
            self.client.work(self.queue, handler, until_empty=True, backoff=(0.001, 0.001))
        self.step_expect("next=0")

    def run_with_a_hook(self, inside=lambda session: None, afterwards=lambda item: None, **options):
        def handler(item):
            with orm.Session(self.engine()) as session:
                item.once(session, "order", lambda: order(session, item, "after_commit", partial(inside, session)))
            afterwards(item)
            raise ftqueue.PermanentFailureError("on purpose")

        self.client.push(self.queue, "0")
        self.client.work(self.queue, handler, count=1, **options)

    def test_the_push_of_a_hook_follows_those_of_the_function_also_from_a_process(self):
        with self.assertLogs("ftqueue") as logged:
            self.run_with_a_hook(lambda session: ftqueue.current_item().push("next", "inside"), processes=1)
        self.assertNotIn("may be lost", str(logged.output))
        self.step_expect("next=inside,0")

    def test_the_push_of_a_hook_that_cannot_be_sent_is_an_error(self):
        def fail_at_the_commit(session):
            event.listen(session, "after_commit", lambda _: 1 / 0, once=True)

        for how in (
            {"inside": fail_at_the_commit},
            {"afterwards": lambda item: self.client.release(item, delay=600)},
            {"afterwards": lambda item: self.client.destroy("next")},
        ):
            with self.assertLogs("ftqueue", "ERROR") as logged:
                self.run_with_a_hook(**how)
            self.assertEqual(sum("a commit hook" in line for line in logged.output), 1, how)
