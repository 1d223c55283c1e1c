"""Base class of the tests that run the worker's command in the directory of a small application."""

import json
import os
import subprocess
import sys
import tempfile
import textwrap
import unittest
import uuid
from pathlib import Path

import ftqueue
from tests import LIMIT, SOURCE

NOTES = """
import json, os
QUEUE = os.environ["QUEUE"]

def note(*words):
    with open("notes", "a") as file:
        file.write(json.dumps(words) + "\\n")
"""


class WithProject(unittest.TestCase):
    #: The arguments of Python that start a worker.
    command = "-m ftqueue work shop:tasks"

    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory, self.queue = Path(directory.name), f"py-{uuid.uuid4().hex[:12]}"
        self.variables = os.environ | {"PYTHONPATH": f"{SOURCE}:{SOURCE.parent}", "QUEUE": self.queue, "NO_PROXY": "*"}
        self.client = ftqueue.connect(timeout=LIMIT)
        self.addCleanup(self.client.close)
        self.addCleanup(lambda queue=self.queue: [self.client.remove_schedule(each.name) for each in self.schedules(queue)])
        self.client.create(self.queue)
        self.write("notes.py", NOTES)
        self.write("notes", "")

    def write(self, name, *parts):
        (self.directory / "new").write_text("".join(map(textwrap.dedent, parts)))
        (self.directory / "new").replace(self.directory / name)

    def schedules(self, queue=None):
        return [each for each in self.client.schedules() if each.label == (queue or self.queue)]

    def push(self, task, *args):
        return self.client.push(self.queue, json.dumps({"task": task, "args": args}), ids=True).ids[0]

    def status(self, id):
        return self.client.status(self.queue, id)

    def notes(self):
        return [json.loads(line) for line in (self.directory / "notes").read_text().split("\n")[:-1]]

    def log(self):
        return (self.directory / "log").read_text()

    def start(self, words, **options):
        with open(self.directory / "log", "a") as log:
            command = [sys.executable, *words.split()]
            process = subprocess.Popen(command, cwd=self.directory, env=self.variables, stdout=log, stderr=log, **options)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def work(self, flags, code=0):
        """Runs a worker to its end, and returns its output."""
        self.write("log", "")
        try:
            ended = self.start(f"{self.command} --backoff 1ms {flags}").wait(3 * LIMIT)
        except subprocess.TimeoutExpired:
            ended = "still running"
        self.assertEqual(ended, code, self.log()[-5000:])
        return self.log()

    def in_modes(self, *modes):
        """Yields each, with a new project."""
        for mode in modes:
            yield mode
            self.doCleanups()
            self.setUp()
