"""A relay for `MixedRelaysIT`. Its arguments are a JDBC URL, its fate, and `green` for gevent."""

import sys

if "green" in sys.argv:
    import gevent.monkey

    gevent.monkey.patch_all()

import importlib
import itertools
import logging
import os
import signal
import threading
from urllib.parse import urlsplit

import ftqueue
from ftqueue._outbox import connection
from ftqueue._outbox.relay import Relay


def connect():
    url = urlsplit(sys.argv[1].removeprefix("jdbc:"))
    if url.scheme == "sqlite":
        return importlib.import_module("sqlite3").connect(url.path)
    if url.scheme == "postgresql":
        return importlib.import_module("psycopg").connect(url.geturl())
    return importlib.import_module("MySQLdb").connect(host=url.hostname, port=url.port, user="root", database=url.path[1:])


def send(driver, sql, real=connection.send):
    if sys.argv[2] == "KILL" and "DELETE" in sql and next(count) == 3:
        os.kill(os.getpid(), signal.SIGKILL)
    answer = real(driver, sql)
    if sys.argv[2] == "STOP" and "longest" in sql and answer[0] and next(count) == 3:
        os.kill(os.getpid(), signal.SIGSTOP)
    return answer


connection.send, count = send, itertools.count(1)
logging.basicConfig(level=logging.INFO)
relay = Relay(connect, ftqueue.connect(), "the database")
relay.start()
while not threading.Event().wait(0.05):
    relay.wake()
