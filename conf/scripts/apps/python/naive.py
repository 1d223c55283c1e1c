"""A worker that books an order twice if it dies after its commit."""

import sqlite3
import time
from contextlib import closing
from pathlib import Path

import ftqueue


def book(item: ftqueue.WorkItem) -> None:
    with closing(sqlite3.connect("shop.db")) as db:
        db.execute("INSERT INTO bookings VALUES (?)", [item.text])
        db.commit()
    print("booked", item.text)
    call_warehouse()


def call_warehouse() -> None:
    """Stands for any slow call. It hangs as long as the test wants."""
    while Path("warehouse-hangs").exists():
        time.sleep(0.05)


with closing(sqlite3.connect("shop.db")) as setup:
    setup.execute("CREATE TABLE IF NOT EXISTS bookings (name TEXT)")
with ftqueue.connect() as client:
    client.work("orders", book, lease=2)
