"""Starts and stops the workers of one run, and reports what they do in the terms of Java's `WorkerHistory`."""

import logging
import re
import sqlite3
from collections import defaultdict
from functools import partial
from typing import Any
from unittest import mock

import ftqueue
from ftqueue._connection import _engine
from ftqueue._connection._settings import resolve
from ftqueue._wire import _codec, _details
from ftqueue._worker._handlers import HandlerTasks
from ftqueue._worker._process_turns import ProcessTurns
from ftqueue._worker._run import Run
from ftqueue.commands import Command
from ftqueue.worker import Worker, WorkOptions
from tests.simulation import scripts
from tests.simulation.lockstep import VirtualLoop, exchange, say

#: A Python worker has no listener. These lines of its log say how a delivery has ended; the first match counts.
_ENDS = {
    "failed in delivery": "failed",
    "is a dead letter": "dead",
    "goes back uncounted": "returned",
    "is stopped,": "stopped",
    "was cancelled": "cancelled",
    "may be delivered again, and": "lost",
    "may be delivered again:": "unsettled",
}
_END = re.compile(rf"item \S+ of queue \S+ \[(\S+)] ({'|'.join(_ENDS)})")


class _ThreadlessEngine(_engine.Engine):
    """Leaves it to the run to turn its loop."""

    def _run(self) -> None:
        _engine._running.discard(self)


class _DirectCluster:
    """Answers the blocking calls of `once` without any passing of time."""

    def _execute(self, command: Command[Any]) -> Any:
        (body,), _ = _codec.split_frames(bytes.fromhex(exchange("ask", command.encoded.hex())))
        _, status, _, reply = _codec.read_answer(body)
        if status != _codec.APPLIED:
            raise ftqueue.RejectedError(*_details.read_rejection(reply))
        return command.decode(reply)


class Workers(logging.Handler):
    """Each worker has an engine of its own, and all share one database. It must be a handler of the log `ftqueue`."""

    def __init__(self, loop: VirtualLoop, database: sqlite3.Connection) -> None:
        super().__init__()
        self._loop, self._database = loop, database
        self._workers: dict[str, Worker] = {}
        self._engines: dict[str, _engine.Engine] = {}
        self._processes: dict[str, ProcessTurns] = defaultdict(ProcessTurns)
        #: The worker of each lease whose handler has started.
        self._owners: dict[str, str] = {}
        loop.verbs |= {"start": self._start, "stop": lambda name: self._workers[name].stop(), "kill": self._kill}

    def _kill(self, name: str) -> None:
        self._engines[name].dispatcher.abort("killed")
        self._engines[name].heartbeats.abort("killed")
        self._workers[name].stop_now()

    def _start(self, name: str, process: str, queues: str, slots: str, *settings: str) -> None:
        lease, timeout, backoff, grace = (int(millis) / 1000 for millis in settings[:4])
        same_group, until_empty = (flag == "true" for flag in settings[4:])
        options = WorkOptions(
            queues.split(","),
            partial(self._handle, name),
            parallel=int(slots),
            lease=lease,
            timeout=timeout,
            backoff=(backoff, backoff),
            name=name,
            grace=grace,
            same_group=same_group,
            until_empty=until_empty,
        )
        options.cluster = _DirectCluster()
        with mock.patch.object(_engine, "ClientLoop", lambda _: self._loop):
            engine = self._engines[name] = _ThreadlessEngine(resolve("127.0.0.1:1", timeout=1, only_these=True))
        engine.thread.join()
        self._loop.set_exception_handler(lambda _, context: say("raised", context["message"], repr(context.get("exception"))))
        handlers = HandlerTasks(options, engine, _engine.Mailbox(self._loop))
        worker = self._workers[name] = Worker(engine, options, handlers, self._processes[process])
        engine.spawn(worker.run, worker.stop_now, lambda _, error: say("ended", name, repr(error) if error else ""))

    async def _handle(self, name: str, item: ftqueue.WorkItem) -> None:
        self._owners[str(item.lease)] = name
        await scripts.handle(name, self._engines[name], self._database, item)

    def emit(self, record: logging.LogRecord) -> None:
        line = record.getMessage()
        if end := _END.match(line):
            self._heard(_ENDS[end[2]], end[1])
        say("logged", line)

    def acknowledged(self, run: Run) -> None:
        """Reports the one end that has no line in the log."""
        self._heard("done", str(run.item.lease))

    def _heard(self, end: str, lease: str) -> None:
        if lease in self._owners:
            say("heard", self._owners[lease], end, lease)
