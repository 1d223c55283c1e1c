"""book.py DATABASE QUEUE END: one run of a job that books twice with `once`, with a checkpoint in between.

`integration-tests/fixtures` lets a release `stop` at the checkpoint, and then `fail` at the end. Later versions `finish` the job.
"""

import json
import sqlite3
import sys
import threading

import ftqueue

path, queue, end = sys.argv[1:]
database = sqlite3.connect(path, check_same_thread=False)
database.execute("CREATE TABLE IF NOT EXISTS bookings (queue TEXT, part TEXT)")
ftqueue.create_once_table(database)
if end != "finish":
    # The last run repeats no push, so it needs no relay.
    ftqueue.add_once_database(lambda: sqlite3.connect(path))
stop = threading.Event()


def book(item, part):
    def write():
        database.execute("INSERT INTO bookings VALUES (?, ?)", (queue, part))
        item.push(f"{queue}.booked", part)
        return f"{part} in the run '{end}'"

    return item.once(database, part, write)


def handle(item):
    checkpoints = dict(item.checkpoints)
    first = book(item, "debit")
    item.checkpoint("part", 1)
    while end == "stop":
        # A checkpoint raises when the worker has noticed the stop.
        stop.set()
        item.checkpoint("part", 1)
    second = book(item, "credit")
    if end == "fail":
        raise ftqueue.PermanentFailureError("failed on purpose")
    (bookings,) = database.execute("SELECT COUNT(*) FROM bookings WHERE queue = ?", (queue,)).fetchone()
    print(json.dumps({"checkpoints": checkpoints, "values": [first, second], "bookings": bookings}))


with ftqueue.connect() as client:
    client.work(queue, handle, name="worker", count=1, stop=stop)
