"""A worker with one slot, for OnceDeploymentsIT. The arguments are the database's URL for SQLAlchemy, and the number of jobs."""

import sys
from functools import partial

from sqlalchemy import create_engine

import ftqueue

engine = create_engine(sys.argv[1])


def push(item, queue, body, connection):
    item.push(queue, body)


def handle(item):
    if item.text == "large":
        item.once(engine, "large", partial(push, item, "mial", bytes(600_000)))
        item.push("mail", bytes(600_000))
    for number in range(100 if item.text == "bill" else 0):
        item.once(engine, str(number), partial(push, item, "mial" if number == 2 else "mail", str(number)))


with ftqueue.connect() as client:
    client.work("jobs", handle, count=int(sys.argv[2]))
