"""Clients in programs of gevent and eventlet. They run on Debian's Python, with its Django and gunicorn."""

import os
import socket
import subprocess
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection
from pathlib import Path

from tests import LIMIT, REPOSITORY, SOURCE, eventually
from tests.unit.fake import DROP
from tests.unit.test_worker import ACK, WithEndlessQueue

PYTHON = "/usr/bin/python3"
HERE = Path(__file__).parent
LIBRARIES = ("gevent", "eventlet")
PUSH = 0x03


class GreenTest(WithEndlessQueue):
    def setUp(self):
        super().setUp()
        self.address = self.fake.nodes[0].address
        self.variables = os.environ | {"PYTHONPATH": str(SOURCE), "PYTHONDONTWRITEBYTECODE": "1", "FTQ_CONNECT": self.address}

    def run_python(self, *arguments):
        try:
            return subprocess.run([PYTHON, *arguments], env=self.variables, capture_output=True, text=True, timeout=LIMIT)
        except subprocess.TimeoutExpired as hung:
            self.fail(f"it hangs after {hung.stdout} {hung.stderr}")

    def pushes_to(self, label):
        return [each for each in self.executed(PUSH) if each[3 : 3 + each[2]] == label]

    def test_clients_and_workers_are_guests(self):
        self.fake.script = lambda attempt: DROP if b"slow" in attempt.command and not self.pushes_to(b"gate") else None
        for library in LIBRARIES:
            for when in ("before", "after", "late"):
                self.fake.executed.clear()
                with self.subTest(f"{library} {when}"):
                    ended = self.run_python(HERE / "green_program.py", library, when, self.address)
                    self.assertEqual((ended.returncode, ended.stdout), (0, "ok\n"), ended.stderr)
                    # Each thread that began before the patch ends with a KeyError in the module threading.
                    self.assertTrue(when == "late" or "Traceback" not in ended.stderr, ended.stderr)
                    self.assertEqual((len(self.executed(ACK)), len(self.pushes_to(b"results")), self.fake.sessions), (3, 3, {}))

    def test_handler_processes_are_refused(self):
        program = "import ftqueue, gevent.monkey; gevent.monkey.patch_all(); ftqueue.connect().work('q', id, processes=1)"
        self.assertIn("would copy all greenlets of gevent", self.run_python("-c", program).stderr)

    def test_the_django_examples_of_the_manual_run(self):
        ended = self.run_python(HERE / "django_manual.py", REPOSITORY / "ratis-node/docs/reference/python.md")
        self.assertEqual((ended.stdout, ended.stderr), ("shipped to ann\n", ""))
        self.assertEqual([b'{"order": 1}' in each for each in self.pushes_to(b"orders")], [True])

    def test_django_pages_under_gunicorn_push_and_query(self):
        for library in LIBRARIES:
            self.fake.executed.clear()
            with self.subTest(library), socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor(8) as browsers:
                options = ["-k", library, "-b", f"fd://{listener.fileno()}", "--log-level", "warning", "django_site"]
                command = [PYTHON, "-m", "gunicorn", *options]
                with subprocess.Popen(command, cwd=HERE, env=self.variables, pass_fds=[listener.fileno()]) as server:
                    try:
                        pages = list(browsers.map(get, [listener.getsockname()[1]] * 24))
                    finally:
                        server.terminate()
                self.assertEqual((pages, len(self.pushes_to(b"jobs")), server.returncode), ([(200, b"7")] * 24, 24, 0))
                eventually(lambda: not self.fake.sessions)


def get(port):
    connection = HTTPConnection("127.0.0.1", port, timeout=LIMIT)
    try:
        connection.request("GET", "/jobs")
        response = connection.getresponse()
        return response.status, response.read()
    finally:
        connection.close()
