"""A local switch of schemas lasts for the whole function of `once`, also if an inner block has made it."""

from unittest import TestCase

from ftqueue._worker import _search_path

BEGIN, END, UNDO = 'SAVEPOINT "s1"', 'RELEASE SAVEPOINT "s1"', 'ROLLBACK TO SAVEPOINT "s1"'
SWITCH, WRITE = "SET LOCAL search_path TO acme", "INSERT INTO bills VALUES (1)"


def warns(*statements):
    with _search_path.watching(seen := _search_path.Switches()):
        for statement in statements:
            _search_path.follow(statement)
    return seen.is_used_after_block


class InnerSwitchTest(TestCase):
    def test_a_statement_after_the_block_gets_a_warning(self):
        self.assertTrue(warns(BEGIN, SWITCH, WRITE, END, WRITE))

    def test_none_where_a_plain_transaction_would_do_the_same(self):
        self.assertFalse(warns(SWITCH, WRITE, BEGIN, WRITE, END, WRITE))
        self.assertFalse(warns(BEGIN, SWITCH, WRITE, END))
        self.assertFalse(warns(BEGIN, SWITCH, WRITE, END, BEGIN, SWITCH, WRITE, END))
        self.assertFalse(warns(BEGIN, SWITCH, UNDO, END, WRITE))

    def test_none_after_the_function_has_set_the_path_back(self):
        self.assertFalse(warns(BEGIN, SWITCH, WRITE, END, "SET LOCAL search_path TO public", WRITE))

    def test_a_later_block_without_a_switch_gets_a_warning(self):
        self.assertTrue(warns(BEGIN, SWITCH, WRITE, END, BEGIN, WRITE, END))

    def test_a_savepoint_that_is_rolled_back_and_never_released_hides_nothing(self):
        self.assertTrue(warns("SAVEPOINT s0", "ROLLBACK TO SAVEPOINT s0", BEGIN, SWITCH, END, WRITE))
        self.assertTrue(warns(BEGIN, SWITCH, "SAVEPOINT s2", "ROLLBACK TO s2", END, WRITE))
        self.assertFalse(warns(BEGIN, "SAVEPOINT s2", SWITCH, "RELEASE s2", UNDO, WRITE))
