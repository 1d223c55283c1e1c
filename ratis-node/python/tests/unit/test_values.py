"""Durations and cron expressions as people write them."""

import unittest
from datetime import timedelta
from typing import Any

from ftqueue import commands
from ftqueue._connection import _settings


class ValuesTest(unittest.TestCase):
    def test_a_text_as_duration_names_the_forms_that_work(self) -> None:
        text: Any = "10m"
        with self.assertRaisesRegex(TypeError, "delay must be seconds or a timedelta.*not '10m'"):
            commands.push("jobs", "x", delay=text)

    def test_the_timeout_may_be_a_timedelta(self) -> None:
        self.assertEqual(_settings.resolve("127.0.0.1:1", timeout=timedelta(minutes=1)).timeout, 60)

    def test_tabs_separate_the_fields_of_cron(self) -> None:
        tabs, spaces = (commands.add_schedule("s", "jobs", "x", cron=f"17 *{gap}* * *") for gap in "\t ")
        self.assertEqual(tabs, spaces)
