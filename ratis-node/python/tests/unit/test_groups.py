"""The bytes and arguments of fair queues."""

import unittest
from datetime import timedelta

from ftqueue import commands
from ftqueue._wire import _group_steps
from ftqueue._worker._full_groups import FullGroups
from tests.unit.test_bytes import golden


class GroupBytesTest(unittest.TestCase):
    def test_commands_are_those_of_the_golden_files(self):
        for name, command in {
            "command-configure-fair": commands.configure(1, fair=True, group_max_leased=5, group_rate=10, group_max_items=1000),
            "command-set-group": commands.set_group(1, "acme", max_leased=2, rate=10, priority=1),
            "command-unset-group": commands.unset_group(1, "acme"),
            "command-pause-group": commands.pause_group(1, "acme"),
            "command-resume-group": commands.resume_group(1, "acme"),
            "command-purge-group": _group_steps.purge_group(1, "acme"),
            "command-move-group": _group_steps.move_group(1, "acme", to=2).decode(golden("reply-group-step")).next,
            "command-open-batch-in-group": commands.open_batch("b", "jobs", "ok", within=60, group="acme", always=True),
            "query-groups": commands.groups(1),
        }.items():
            self.assertEqual(command.encoded, golden(name), name)

    def test_replies(self):
        queue = commands.details(1).decode(golden("reply-description-fair"))
        settings = queue.settings
        self.assertEqual((settings.fair, settings.group_max_leased, settings.group_max_items, queue.groups), (True, 5, 1000, 2))
        self.assertEqual((settings.group_rate, settings.group_per, settings.rate), (10, timedelta(seconds=1), 0))
        self.assertEqual(
            [tuple(vars(group).values()) for group in commands.groups(1).decode(golden("reply-groups"))],
            [
                ("acme", 7, 2, 1, 3, 2, 10, timedelta(seconds=1), "max_leased", True),
                (None, 3, 0, 0, 3, 5, 10, timedelta(seconds=1), None, False),
            ],
        )

    def test_wrong_arguments_are_refused_before_anything_is_sent(self):
        for message, call in (
            ("fair must be True or False, not 'off'", lambda: commands.configure("q", fair="off")),
            ("group_rate must be an int, not str", lambda: commands.configure("q", group_rate="10/s")),
            ("group_per in milliseconds must be", lambda: commands.configure("q", group_rate=1, group_per=0.5)),
            ("priority must be 1 to 5, not 0", lambda: commands.set_group("q", "g", priority=0)),
            ("give max_leased, rate or priority", lambda: commands.set_group("q", "g")),
            ("a group must have 1 to 255 bytes", lambda: commands.unset_group("q", "")),
            ("a group must be a str", lambda: _group_steps.purge_group("q", None)),
            ("a group must be a str", lambda: _group_steps.retry_group("q", None)),
            ("count must be 1 to 1,000", lambda: commands.groups("q", 1001)),
        ):
            self.assertRaisesRegex((ValueError, TypeError), message, call)


class FullGroupsTest(unittest.TestCase):
    def test_a_tenant_that_is_known_to_be_full_waits_only_while_no_other_succeeds(self):
        groups = FullGroups()
        groups.went_back("ann")
        self.assertFalse(groups.holds_up_others("ann"))
        groups.succeeded(None)
        self.assertTrue(groups.holds_up_others("ann"))
        groups.succeeded("ann")
        self.assertFalse(groups.holds_up_others("ann"))
