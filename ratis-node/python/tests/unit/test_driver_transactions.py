import sqlite3
from contextlib import closing
from unittest import TestCase

from ftqueue import testing


class DriverTransactionsTest(TestCase):
    def test_a_checkpoint_or_step_raises_only_beside_uncommitted_writes(self):
        def imports_rows(item):
            with closing(sqlite3.connect(":memory:")) as connection:
                connection.execute("CREATE TABLE line (number)")
                for statement in item.text.split("; "):
                    connection.execute(statement)
                item.checkpoint("line", 2)
                item.step("more", lambda: [connection.execute(each).rowcount for each in item.attributes.values()])

        write, read = "INSERT INTO line VALUES (1)", "SELECT * FROM line"
        for harmless in (f"{write}; COMMIT", f"{write}; COMMIT; BEGIN; {read}"):
            self.assertEqual(testing.call(imports_rows, harmless).checkpoints, {"line": 2, "more": []})
        self.assertRaisesRegex(RuntimeError, "'line' .* uncommitted writes", testing.call, imports_rows, f"{write}; {read}")
        self.assertRaisesRegex(RuntimeError, "'more' .* uncommitted", testing.call, imports_rows, read, attributes={"a": write})

    def test_the_connection_of_the_code_around_the_handler_does_not_count(self):
        with closing(sqlite3.connect(":memory:")) as connection:
            connection.execute("CREATE TABLE line (number)")
            connection.execute("INSERT INTO line VALUES (1)")
            self.assertEqual(testing.call(lambda item: item.checkpoint("a", 1), "").checkpoints, {"a": 1})
