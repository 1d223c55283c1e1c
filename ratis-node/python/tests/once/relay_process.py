"""A relay for `MixedRelaysIT`. Its arguments are a JDBC URL, and `green` for gevent. It prints a line when it has started."""

import sys

if "green" in sys.argv:
    import gevent.monkey

    gevent.monkey.patch_all()

import importlib
import logging
import threading
from urllib.parse import urlsplit

import ftqueue
from ftqueue._outbox.relay import Relay


def connect():
    url = urlsplit(sys.argv[1].removeprefix("jdbc:"))
    if url.scheme == "sqlite":
        return importlib.import_module("sqlite3").connect(url.path)
    if url.scheme == "postgresql":
        return importlib.import_module("psycopg").connect(url.geturl())
    return importlib.import_module("MySQLdb").connect(host=url.hostname, port=url.port, user="root", database=url.path[1:])


logging.basicConfig(level=logging.INFO)
relay = Relay(connect, ftqueue.connect(), "the database")
relay.start()
relay.await_start(60)
print("started", flush=True)
while not threading.Event().wait(0.05):
    relay.wake()
