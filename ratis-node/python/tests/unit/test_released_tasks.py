"""The jobs that a release has enqueued run, and its worker's flags and its test kit stay."""

import json
import os
import subprocess
import sys
import unittest

from ftqueue import Tasks, testing
from tests import LIMIT, SOURCE, api, released


class ReleasedTasksTest(unittest.TestCase):
    def test_bodies_keep_their_arguments(self):
        tasks, calls = Tasks(), []

        @tasks.task
        def record(*args, **kwargs):
            calls.append([list(args), kwargs])

        samples = [([], {}), ([None, True, 2**70, -0.5, '\0"\\\n😀', "\udc80"], {"größe": {"a": [{}]}})]
        bodies = {json.dumps(sample): record.body(*sample[0], **sample[1]).decode() for sample in samples}
        for release in released.records("task-bodies.txt", bodies):
            for arguments, body in release.items():
                testing.call(tasks.handle, body)
                self.assertEqual(calls.pop(), json.loads(arguments))
                # Workers of that release get the jobs of this one.
                self.assertEqual(json.loads(bodies[arguments]), json.loads(body))

    def test_flags_and_the_test_kit_stay(self):
        command = [sys.executable, "-B", "-m", "ftqueue", "work", "--help"]
        usage = subprocess.check_output(command, env={**os.environ, "PYTHONPATH": str(SOURCE)}, text=True, timeout=LIMIT)
        now = released.flags(usage) | api.describe(testing)
        self.assertEqual(released.unlisted_breaks("tasks-api.txt", now), [])
