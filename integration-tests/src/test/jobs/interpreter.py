"""Runs the programs of GeneratedJobsIT on Python's worker. Statement.java has their language, and Interpreter.java the orders.

The argument is the JDBC URL of the database. A run is named by the address at which it reaches the node.

    reads    start ADDRESS QUEUE GRACEFUL    order ADDRESS POINT ORDER
    prints   at ADDRESS POINT LEASE          ended ADDRESS [EXCEPTION]
"""

import os
import sqlite3
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from functools import partial
from queue import SimpleQueue
from typing import NamedTuple
from urllib.parse import urlsplit

import psycopg
import pymysql

import ftqueue
from ftqueue._connection import _forms
from ftqueue._worker import _remembered, _run

URL = urlsplit(sys.argv[1].removeprefix("jdbc:"))
ATTEMPTS = 3
LIMIT_SECONDS = 60

printing = threading.Lock()
awaited_orders = {}


class PlannedError(Exception):
    pass


class Killed(BaseException):
    pass


class Statement(NamedTuple):
    line: int
    verb: str
    name: str
    times: int
    body: list
    end_line: int

    def name_for(self, index):
        return self.name.replace("$", str(index))


def parse(lines, line=1):
    verb, name, times, *_ = [*lines[line - 1].split(), "", ""]
    body, last = [], line
    if verb not in ("write", "push", "enqueue", "fail", "flaky", "pause"):
        while lines[last].strip() != "end":
            body.append(parse(lines, last + 1))
            last = body[-1].end_line
        last += 1
    return Statement(line, verb, name, int(times or 0), body, last)


class LosingAnswers:
    """Lets a connection's commit raise after it has succeeded."""

    loses_answer = False

    def commit(self):
        super().commit()
        if self.loses_answer:
            self.loses_answer = False
            raise self.OperationalError("the answer to the commit is lost")


class Sqlite(LosingAnswers, sqlite3.Connection):
    pass


class Postgres(LosingAnswers, psycopg.Connection):
    pass


class MariaDb(LosingAnswers, pymysql.Connection):
    pass


def connect():
    if URL.scheme == "postgresql":
        return Postgres.connect(URL.geturl())
    if URL.scheme != "sqlite":
        return MariaDb(host=URL.hostname, port=URL.port, user="root", database="shop")
    connection = Sqlite(URL.path, timeout=LIMIT_SECONDS)
    connection.execute("PRAGMA synchronous = OFF")
    return connection


def sql(connection, statement, *parameters):
    with closing(connection.cursor()) as cursor:
        cursor.execute(statement if URL.scheme == "sqlite" else statement.replace("?", "%s"), parameters)
        return cursor.fetchall() if cursor.description else []


class Stop(threading.Event):
    """Tells when the worker, which polls it, has seen it set."""

    def __init__(self):
        super().__init__()
        self.seen = threading.Event()

    def is_set(self):
        if super().is_set():
            self.seen.set()
        return self.seen.is_set()


def tell(*words):
    with printing:
        print(*words, flush=True)


class Run:
    def __init__(self, address, queue):
        self.address, self.queue = address, queue
        self.client = ftqueue.connect(address, only_these=True)
        self.stop, self.failed_at, self.thrown, self.item = Stop(), set(), "", None

    def work(self, graceful):
        try:
            with self.client:
                self.client.work(self.queue, self.handle, count=1, lease=3600, stop=self.stop, grace=None if graceful else 0)
        except Exception as error:
            self.thrown = repr(error)
        tell("ended", self.address, self.thrown)

    def handle(self, item):
        self.item = item
        try:
            self.body(parse(item.body.decode().splitlines()), 0)
        except BaseException as error:
            self.thrown = repr(error)
            raise

    def body(self, block, index, transaction=None):
        for statement in block.body:
            self.execute(statement, index, transaction)
        if block.verb not in ("try", "retry", "undo"):
            self.reach(f"{block.end_line}.{index}", transaction)

    def execute(self, statement, index, transaction=None):
        item, verb, name, point = self.item, statement.verb, statement.name_for(index), f"{statement.line}.{index}"
        self.reach(point, transaction)
        match verb:
            case "write":
                sql(transaction, "INSERT INTO writes (job, name) VALUES (?, ?)", self.queue, name)
            case "push":
                item.push(f"{self.queue}-out", name)
            case "enqueue":
                # An enqueue with remember=True does this, but with the client of the process.
                push = ftqueue.commands.push(f"{self.queue}-out", name, ids=True)
                call = _remembered.call_of(f"{self.queue}-out", name.encode(), {})
                _forms.finished(_run.current_run().calls.push(call, push, partial(_forms.execute, self.client, suspends=False)))
            case "fail" | "flaky":
                if verb == "fail" or point not in self.failed_at:
                    self.failed_at.add(point)
                    raise PlannedError
            case "pause":
                time.sleep(0.005)
            case "once" | "keyed-once":
                with closing(connect()) as connection:
                    key = self.queue if verb == "keyed-once" else None
                    item.once(connection, name, lambda: self.body(statement, index, connection), key)
            case "undo":
                sql(transaction, "SAVEPOINT part")
                self.body(statement, index, transaction)
                sql(transaction, "ROLLBACK TO SAVEPOINT part")
            case "step":
                item.step(name, lambda: self.body(statement, index))
            case "try":
                with suppress(PlannedError):
                    self.body(statement, index)
            case "retry":
                self.retry(statement, index)
            case "threads":
                with ThreadPoolExecutor(len(statement.body)) as pool:
                    for future in [pool.submit(self.execute, each, index) for each in statement.body]:
                        future.result()
            case "if-written" | "if-unwritten":
                if (name in self.written()) == (verb == "if-written"):
                    self.body(statement, index)
            case "each-unwritten":
                written = self.written()
                for each in range(statement.times):
                    if statement.name_for(each) not in written:
                        self.body(statement, each)
            case "each-unsaved":
                for each in range(item.checkpoints.get(name, 0), statement.times):
                    self.body(statement, each)
                    item.checkpoint(name, each + 1)
            case _:
                raise ValueError(f"unknown verb {verb}")

    def retry(self, block, index):
        for _ in range(ATTEMPTS - 1):
            with suppress(Exception):
                return self.body(block, index)
        return self.body(block, index)

    def written(self):
        with closing(connect()) as connection:
            return {name for (name,) in sql(connection, "SELECT name FROM writes WHERE job = ?", self.queue)}

    def reach(self, point, transaction):
        while True:
            order = awaited_orders[self.address, point] = SimpleQueue()
            tell("at", self.address, point, self.item.lease)
            match order.get():
                case "GO_ON":
                    return
                case "THROW":
                    raise OSError("a fault")
                case "DIE":
                    threading.Thread(target=self.client.close).start()
                    raise Killed
                case "STOP":
                    self.stop.set()
                    self.stop.seen.wait()
                case "AWAIT_INTERRUPT":
                    self.item.progress(0, 1)
                    while not self.item.interrupted:
                        time.sleep(0.002)
                    # After an assignment, the handler counts as one that has not looked at the flag.
                    self.item.interrupted = True
                case "LOSE_COMMIT_ANSWER":
                    transaction.loses_answer = True


def main():
    ftqueue.add_once_database(connect)
    for line in sys.stdin:
        match line.split():
            case "start", address, queue, graceful:
                threading.Thread(target=Run(address, queue).work, args=[graceful == "true"]).start()
            case "order", address, point, order:
                awaited_orders.pop((address, point)).put(order)
    # Killed workers would delay an ordinary exit.
    os._exit(0)


if __name__ == "__main__":
    main()
