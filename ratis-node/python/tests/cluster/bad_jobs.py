"""Starts a worker for each line `PREFIX SLOTS VARIABLE=VALUE...` of BadJobsIT, and prints the log of all."""

import logging
import sys
import threading

import ftqueue
from tests import LIMIT


def run(item, body=None):
    for statement in (body or item.text).split("; "):
        match statement.split():
            case "push", queue, count:
                item.push(queue, *"x" * int(count))
            case "send", queue, text:
                item.push(queue, text)
            case "join", queue, batch:
                item.push(queue, "x", batch=batch)
            case "open", queue, batch:
                item.open_batch(batch, queue, "x")
            case "close", batch:
                item.close_batch(batch)
            case ["checkpoint"]:
                item.checkpoint("a", 1)
            case _:
                assert statement == "x"


def work(prefix, slots, *variables):
    given = {name.removeprefix("FTQ_").lower(): value for name, value in (each.split("=", 1) for each in variables)}
    with ftqueue.connect(given.pop("connect"), timeout=LIMIT, only_these=True, **given) as client:
        client.work([prefix + "first", prefix + "second"], run, parallel=int(slots), backoff=(3600, 3600), until_empty=True)
    logging.getLogger().info("%s has ended", prefix)


if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(message)s")
    for line in sys.stdin:
        threading.Thread(target=work, args=line.strip().split("\t"), daemon=True).start()
