"""Runs one job for OnceDeploymentsIT. The argument is the database's URL for SQLAlchemy."""

import sys
from functools import partial

from sqlalchemy import create_engine

import ftqueue

engine = create_engine(sys.argv[1])
ftqueue.add_once_database(engine)


def push(item, queue, body, connection):
    item.push(queue, body)


def handle(item):
    for number in range(100):
        item.once(engine, str(number), partial(push, item, "mial" if number == 2 else "mail", str(number)))


with ftqueue.connect() as client:
    client.work("jobs", handle, count=1)
