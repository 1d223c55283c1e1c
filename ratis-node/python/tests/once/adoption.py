"""Pushes that a run finds in a database keep their place among its own."""

import sqlite3
import tempfile
from contextlib import closing

import ftqueue


class Breaking(sqlite3.Connection):
    """Can lose the answer of its next commit."""

    loses = late = False

    def commit(self):
        if self.loses and self.late:
            # As with a commit that is still on its way, the row of pushes appears when the next effect claims its own.
            self.execute("UPDATE ftq_once SET name = '-' || name WHERE name LIKE 'ftq.pushes %'")
            show = "UPDATE ftq_once SET name = substr(name, 2) WHERE name LIKE '-%'"
            self.execute(f"CREATE TRIGGER late BEFORE INSERT ON ftq_once BEGIN {show}; END")
        super().commit()
        if self.loses:
            self.loses = False
            raise sqlite3.OperationalError("the connection is broken")


def once(database, name, loses=False):
    def effect():
        ftqueue.current_item().push("next", name)
        database.loses = loses

    ftqueue.current_item().once(database, name, effect)


class AdoptionCases:
    """For a subclass of `Cases`."""

    def database(self, late=False):
        file = self.enterContext(tempfile.TemporaryDirectory()) + "/shop.db"
        database = self.enterContext(closing(sqlite3.connect(file, factory=Breaking, check_same_thread=False)))
        ftqueue.create_once_table(database)
        database.late = late
        return database

    def lose_answer(self, database, name):
        self.assertRaisesRegex(sqlite3.OperationalError, "broken", once, database, name, loses=True)

    def check_pushes(self, expected, handler, first_run=None):
        def fail(item):
            first_run()
            raise ftqueue.PermanentFailureError("on purpose")

        job = self.client.push(self.queue, "", ids=True).ids[0]
        if first_run:
            self.client.work(self.queue, fail, count=1)
            self.client.retry(self.queue, job)
        self.client.work(self.queue, handler, count=1)
        self.last = self.client.status(self.queue, job)
        self.step_expect(f"done next={expected}")

    def test_a_repeated_call_gets_the_pushes_of_a_commit_that_ends_while_it_waits(self):
        def handler(item):
            self.lose_answer(database := self.database(late=True), "a")
            once(database, "a")
            once(database, "b")

        for first_run in (None, lambda: None):
            self.reset()
            self.check_pushes("a,b", handler, first_run)

    def test_a_call_on_another_database_leaves_the_doubt(self):
        def handler(item):
            self.lose_answer(first := self.database(), "a")
            once(self.database(), "other")
            once(first, "b")

        self.check_pushes("other,a,b", handler)

    def test_a_step_stores_the_pushes_of_its_lost_answer(self):
        def step():
            once(database := self.database(), "a")
            self.lose_answer(database, "b")
            once(database, "b")

        self.check_pushes("a,b,plain", lambda item: item.push("next", "plain") or item.step("step", step))

    def test_what_an_earlier_run_has_left_in_another_database_goes_first(self):
        def handler(item):
            item.push("next", "plain")
            once(first, "a")
            once(second, "early")

        first, second = self.database(), self.database()
        self.check_pushes("early,plain,a", handler, lambda: self.lose_answer(second, "early"))

    def test_what_an_overlapping_run_commits_overtakes_nothing(self):
        def handler(item):
            item.push("next", "plain")
            once(database, "a")
            once(database, "b")

        database = self.database(late=True)
        self.check_pushes("plain,a,b", handler, lambda: self.lose_answer(database, "b"))
