"""owe.py DATABASE END QUEUE...: the Python form of `OwingWorker`."""

import os
import sqlite3
import sys

import ftqueue

path, end, *queues = sys.argv[1:]
database = sqlite3.connect(path, check_same_thread=False)
ftqueue.create_once_table(database)


def crash(item):
    def push(body):
        item.push(f"{queues[0]}.receipts", body)

    item.once(database, "first", lambda: push("sent"))
    item.checkpoint("part", 1)
    item.once(database, "second", lambda: push("unsent"))
    os._exit(0)


def finish(item):
    item.once(database, "other", lambda: None, keep=1)


with ftqueue.connect() as client:
    client.work(queues, crash if end == "crash" else finish, name="worker", lease=5)
