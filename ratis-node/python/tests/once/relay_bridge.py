"""Lets Java's tests of the outbox drive Python's relay; see `PythonRelays`. Run it with the drivers for PostgreSQL and MySQL.

Each side calls the other with lines of JSON. The relay uses a real driver, and the cluster, clock and log of the test.
"""

import importlib
import itertools
import json
import logging
import os
import sqlite3
import sys
import threading
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import closing
from urllib.parse import parse_qsl, urlsplit

from ftqueue import Reason, RejectedError
from ftqueue._outbox import connection
from ftqueue._outbox.relay import DRAIN_SECONDS, Relay
from ftqueue._wire import _details

postgresql, mysql = map(importlib.import_module, sys.argv[1:])
relays, answers, numbers, writing = {}, {}, itertools.count(), threading.Lock()


def write(**message):
    with writing:
        print(json.dumps(message), flush=True)


def ask(relay, call, text=""):
    answers[number := next(numbers)] = answer = Future()
    write(id=number, relay=relay, call=call, text=text)
    if "error" in (message := answer.result()):
        raise OSError(message["error"])
    return message["value"]


def connect(settings):
    """Opens a connection with the settings of the test's own."""
    url = urlsplit(settings["url"].removeprefix("jdbc:"))
    if url.scheme == "sqlite":
        return sqlite3.connect(url.path)
    place = {"host": url.hostname, "port": url.port, "user": settings["user"].partition("@")[0]}
    if url.scheme == "postgresql":
        opened = postgresql.connect(dbname=url.path[1:], options=dict(parse_qsl(url.query)).get("options"), **place)
    else:
        opened = mysql.connect(database=url.path[1:], charset=settings["charset"].replace("utf8mb3", "utf8"), **place)
    with closing(opened.cursor()) as cursor:
        cursor.execute(settings["setup"])
    return opened


class Cluster:
    def __init__(self, relay):
        self._relay = relay

    def _execute(self, command):
        call = "read" if command.is_query else "submit"
        outcome = ask(self._relay, call, command.encoded.hex())
        if "reply" in outcome:
            return command.decode(bytes.fromhex(outcome["reply"]))
        raise RejectedError(Reason[outcome["reason"]], outcome["hint"], 0, *_details.decode(bytes.fromhex(outcome["details"])))

    def _errors_of(self, commands):
        return [each.exception() for each in [pool.submit(self._execute, command) for command in commands]]


def create(number, is_watched):
    """The test's DataSource sees each statement of a watched relay, and can send it to another server."""
    settings = {}

    def reconnect():
        settings.update(ask(number, "settings"))
        return connect(settings)

    def execute(sql):
        table, routed = relay._table, ask(number, "begin", sql)
        own = table._driver
        try:
            if routed["url"] != settings["url"]:
                table._driver = connection.Connection(lambda: connect(routed))._open()
            return connection.Connection._execute(table, sql)
        finally:
            if table._driver is not own:
                table._driver.close()
            table._driver = own
            ask(number, "end")

    relays[number] = relay = Relay(reconnect, Cluster(number), "the test's database", lambda: ask(number, "clock") / 1e9)
    if is_watched:
        relay._table._execute = execute


CALLS = {
    "start": Relay.start,
    "wake": Relay.wake,
    "flush": Relay.flush,
    "close": lambda relay: bool(wait([relay.stop()], DRAIN_SECONDS)),
    "failure": lambda relay: relay.failure,
    "isActive": lambda relay: relay._transfer.is_active,
    "attempt": Relay.attempt,
    "refusals": lambda relay: relay.refusals(),
    "moved": lambda relay: relay._transfer.moved,
    "missingQueues": lambda relay: [
        name for name, each in relay._transfer._queues.items() if each.reason is Reason.NO_SUCH_QUEUE
    ],
}


def serve(message):
    try:
        number, call = message["relay"], message["call"]
        write(answers=message["id"], value=CALLS[call](relays[number]) if call in CALLS else create(number, call == "watched"))
    except Exception as error:
        write(answers=message["id"], error=str(error))


class JavaLog(logging.Handler):
    def emit(self, record):
        ask(min(relays), record.levelname, record.getMessage())


logging.basicConfig(level=logging.INFO, handlers=[JavaLog()])
pool = ThreadPoolExecutor(64)
for line in sys.stdin:
    if "answers" in (received := json.loads(line)):
        answers.pop(received["answers"]).set_result(received)
    else:
        pool.submit(serve, received)
os._exit(0)
