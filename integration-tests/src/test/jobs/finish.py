"""finish.py DATABASE QUEUE...: the Python form of the workers of UnsentPushesIT."""

import sqlite3
import sys
from contextlib import closing

import ftqueue

path, *queues = sys.argv[1:]


def finish(item):
    with closing(sqlite3.connect(path)) as database:
        item.once(database, "other", lambda: None)


ftqueue.add_once_database(lambda: sqlite3.connect(path))
for count in (2, None):
    with ftqueue.connect() as client:
        client.work(queues, finish, count=count)
