"""A route for 'ftq work --url' that books an order twice if its answer is lost."""

import hmac
import json
import os
import sqlite3
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any


def book(job: dict[str, Any]) -> None:
    with closing(sqlite3.connect("shop.db")) as db:
        db.execute("INSERT INTO bookings VALUES (?)", [job["item"]])
        db.commit()
    print("booked", job["item"])
    call_warehouse()


def call_warehouse() -> None:
    """Stands for any slow call. It hangs as long as the test wants."""
    while Path("warehouse-hangs").exists():
        time.sleep(0.05)


class Route(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        job = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        secret = "Bearer " + os.environ["FTQ_URL_SECRET"]
        if not hmac.compare_digest(self.headers.get("Authorization", "").encode(), secret.encode()):
            self.send_error(401)
            return
        if not job.get("probe"):
            book(job)
        answer = json.dumps({"outcome": "done"}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)


with closing(sqlite3.connect("shop.db")) as setup:
    setup.execute("CREATE TABLE IF NOT EXISTS bookings (name TEXT)")
server = ThreadingHTTPServer(("127.0.0.1", 0), Route)  # any free port, so that tests can run side by side
Path("url").write_text(f"http://127.0.0.1:{server.server_port}/jobs")
print("listening")
server.serve_forever()
