import sqlite3
from contextlib import closing
from unittest import TestCase

from ftqueue import testing


class DriverTransactionsTest(TestCase):
    def test_a_checkpoint_before_the_commit_warns(self):
        def imports_rows(item):
            with closing(sqlite3.connect(":memory:")) as connection:
                connection.execute("CREATE TABLE line (number)")
                connection.execute("INSERT INTO line VALUES (1)")
                if item.text == "commits":
                    connection.commit()
                item.checkpoint("line", 2)

        with self.assertNoLogs("ftqueue"):
            testing.call(imports_rows, "commits")
        with self.assertLogs("ftqueue") as logged:
            testing.call(imports_rows, "")
        self.assertIn("imports_rows stores a checkpoint", logged.output[0])
