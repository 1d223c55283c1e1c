"""Tasks beside FastAPI, SQLAlchemy, httpx and Sentry. POSTGRES_URL names a database."""

import gzip
import json
import os
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from importlib import import_module

import httpx
import psycopg2

from tests import LIMIT, REPOSITORY
from tests.applications.project import WithProject

JOBS = 500


class Receiver(BaseHTTPRequestHandler):
    """Stands for the service that gets receipts, and for Sentry."""

    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path == "/report":
            self.wfile.write(b"HTTP/1.1 429 Too Many Requests\r\nContent-Length: 0\r\n\r\n")
            return
        if self.path == "/receipts":
            self.server.receipts.append(int(body))
        else:
            codec = import_module("brotli") if self.headers["Content-Encoding"] == "br" else gzip
            _, kind, content, *_ = map(json.loads, codec.decompress(body).splitlines())
            self.server.events += [content] if kind["type"] == "event" else []
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")


class FastApiTest(WithProject):
    command = "-m ftqueue work tests.applications.fastapi_shop"

    def setUp(self):
        super().setUp()
        self.receiver = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Receiver))
        self.receiver.receipts, self.receiver.events = [], []
        threading.Thread(target=self.receiver.serve_forever).start()
        self.addCleanup(self.receiver.shutdown)
        self.database = os.environ["POSTGRES_URL"].removeprefix("jdbc:postgresql:")
        self.variables |= {"RECEIVER": f"127.0.0.1:{self.receiver.server_port}", "DATABASE": self.database}
        self.client.configure(self.queue, max_deliveries=2)

    def test_on_threads(self):
        self.run_the_shop("--parallel 8", crashes=0)

    def test_in_processes(self):
        self.run_the_shop("--processes 2", crashes=1)

    def test_a_cancellation_or_a_stop_makes_no_event(self):
        self.client.configure(self.queue, max_deliveries=1)
        ids = self.push("raises", None), self.push("cancelled"), self.push("stopped")
        self.work("")
        self.assertEqual([self.status(id).state for id in ids], ["dead", "cancelled", "ready"])
        self.assertEqual([each["extra"].get("ftqueue_item") for each in self.receiver.events], [ids[0]])

    def test_the_async_example_of_the_manual(self):
        page = (REPOSITORY / "ratis-node/docs/clients/tasks.md").read_text(encoding="utf-8")
        example = page.partition("## Async tasks")[2].split("```py\n")[1].partition("```")[0]
        example = example.replace("localhost:8000", self.variables["RECEIVER"])
        example = example.replace('cron="0 9 * * MON-FRI", zone="Europe/Berlin"', "every=1")
        self.write("shop.py", example.replace("tasks.task(", f"tasks.task(queue={self.queue!r}, "))
        self.command = WithProject.command
        self.assertRegex(self.work("--count 1"), "'shop.notify'.* RetryLaterError: retry after 60 s")

    def place_orders(self):
        with socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor(8) as browsers:
            file, url = listener.fileno(), f"http://127.0.0.1:{listener.getsockname()[1]}"
            self.start(f"-m uvicorn tests.applications.fastapi_shop:app --log-level warning --fd {file}", pass_fds=[file])
            with httpx.Client(base_url=url, timeout=LIMIT, trust_env=False, headers={"Connection": "close"}) as site:
                return list(browsers.map(lambda number: site.post(f"/orders/{number}").json(), range(JOBS)))

    def run_the_shop(self, mode, crashes):
        ids, numbers = self.place_orders(), list(range(JOBS))
        dead = {self.push("raises", user): ("raises", "KeyError", user) for user in ["ann"] * 8 + [None] * 2}
        dead |= {self.push("hangs"): ("hangs", "CancelledError", None), self.push("unknown"): ("unknown", None, None)}
        deliveries = JOBS + 2 * len(dead) + crashes
        dead |= {self.push("crashes"): ("crashes", None, None) for _ in range(crashes)}

        self.work(f"{mode} --count {deliveries}")

        self.assertEqual(sorted(self.receiver.receipts), numbers)
        with closing(psycopg2.connect(f"postgresql:{self.database}")) as connection, connection.cursor() as rows:
            rows.execute(f'SELECT number FROM "{self.queue}" ORDER BY number')
            self.assertEqual([number for (number,) in rows], numbers)
        with ThreadPoolExecutor(16) as readers:
            self.assertEqual([int(each.result) for each in readers.map(self.status, ids)], numbers)
        self.assertCountEqual([each["extra"].get("ftqueue_item") for each in self.receiver.events], dead)
        for event in self.receiver.events:
            (task, kind, user), exception = dead[event["extra"]["ftqueue_item"]], event["exception"]["values"][-1]
            self.assertIn(f"task '{task}'", event["logentry"]["formatted"])
            self.assertEqual(event.get("user", {}).get("id"), user)
            if kind:
                self.assertEqual(exception["type"], kind)
                self.assertIn(task, [frame["function"] for frame in exception["stacktrace"]["frames"]])
