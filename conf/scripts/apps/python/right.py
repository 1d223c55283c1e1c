"""A worker that books each order once, however often its job runs."""

import sqlite3
import time
from contextlib import closing
from pathlib import Path

import ftqueue


def book(item: ftqueue.WorkItem) -> None:
    with closing(sqlite3.connect("shop.db")) as db:

        def insert() -> None:
            db.execute("INSERT INTO bookings VALUES (?)", [item.text])

        item.once(db, "book", insert)  # commits with a row for the job, so a second run skips it
    print("booked", item.text)
    call_warehouse()


def call_warehouse() -> None:
    """Stands for any slow call. It hangs as long as the test wants."""
    while Path("warehouse-hangs").exists():
        time.sleep(0.05)


with closing(sqlite3.connect("shop.db")) as setup:
    setup.execute("CREATE TABLE IF NOT EXISTS bookings (name TEXT)")
    ftqueue.create_once_table(setup)
ftqueue.add_once_database(lambda: sqlite3.connect("shop.db"))
with ftqueue.connect() as client:
    client.work("orders", book, lease=2)
