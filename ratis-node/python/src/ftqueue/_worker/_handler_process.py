"""The program of a handler process: it starts up, and then answers each item of its worker."""

import inspect
import os
import socket
import sys
import threading
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from functools import partial
from itertools import count
from queue import SimpleQueue
from typing import Any

from .._connection._failures import DescribedError, describe, is_worker_fault, portable
from .._outbox.tables import Outbox
from ..errors import JobInterrupted, WorkerFaultError
from ..items import Lease
from . import _deaths, _presence, _spans
from ._calls import call
from ._handlers import stop_signals
from ._messages import CANCELLABLE, Message, Reply
from ._once.relays import Relays
from ._pipes import EXIT, REPORTED, Answer, BlockingPipe, IsRelayed, Question, Report, Response, Started
from ._run import run_of
from ._work_item import WorkItem
from ._work_options import WorkOptions


def flush_output() -> None:
    for stream in (sys.stdout, sys.stderr):
        with suppress(AttributeError, OSError, ValueError):
            stream.flush()


def _flush_reports() -> None:
    """Sentry sends from a thread, and the next job may kill this process. That wait is bounded by Sentry's own timeout."""
    flush_output()
    _spans.tracer.flush()
    if sentry := sys.modules.get("sentry_sdk"):
        with suppress(Exception):
            sentry.flush()


def _initialize(initializer: Callable[[], object]) -> None:
    try:
        returned = initializer()
    except BaseException as error:
        raise WorkerFaultError(f"the initializer raised {describe(error)}") from None
    if inspect.iscoroutine(returned):
        returned.close()
        raise WorkerFaultError("the initializer returned a coroutine; it must be a plain function")


class HandlerProcess:
    """SIGTERM and Ctrl-C leave it alone, since the worker decides when it ends. `pipes` are file descriptors."""

    def __init__(self, options: WorkOptions, pipes: Sequence[int]) -> None:
        self._options = options
        self._worker, self._side_pipe = (BlockingPipe(socket.socket(fileno=each)) for each in pipes)
        #: Acquired for good when the thread for the side pipe starts. A handler that needs none can fork safely.
        self._listening = threading.Lock()
        self._replies: dict[int, Callable[[Any], None]] = {}
        self._numbers, self._orphaned = count(), False
        self._item: WorkItem | None = None
        self._failed: WorkItem | None = None
        # A fork that returns from the handler must not answer too.
        os.register_at_fork(after_in_child=self._worker.socket.close)

    def serve(self) -> None:
        """Returns when the worker says so, or is gone."""
        with stop_signals(lambda: None), self._worker.socket, self._side_pipe.socket:
            with ExitStack() as hooks, suppress(EOFError, ConnectionError):
                # The worker relays for the databases that the program has named so far.
                databases = self._options.application.databases
                of_worker = {each.label for each in databases()}
                failure = self._start(hooks)
                own = Relays(
                    lambda: [each for each in databases() if each.label not in of_worker], self._options.cluster, watches=False
                )
                hooks.callback(hooks.enter_context(own).finish)
                self._worker.send(Started(failure))
                for message in iter(self._worker.receive, EXIT):
                    if isinstance(message, WorkItem):
                        self._worker.send(self._handle(message))
                    elif isinstance(message, Report) and self._failed:
                        self._report(self._failed, message.line)
            _flush_reports()

    def _start(self, hooks: ExitStack) -> str:
        try:
            if self._options.initializer:
                _initialize(self._options.initializer)
            hooks.enter_context(self._options.application.around_process())
        except WorkerFaultError as fault:
            return str(fault)
        finally:
            flush_output()
        return ""

    def _handle(self, item: WorkItem) -> Answer:
        self._item, self._failed, run = item, None, run_of(item)
        run.begin(item)
        run.tell, run.receive, run.cluster = self._tell, partial(self._ask, item.lease), self._options.cluster
        run.relayed_by_worker = self._relayed_by_worker
        with _presence.working(self._options.application.by_command):
            raised = call(self._options.handler, item)
        self._item = run.tell = None
        flush_output()
        # A fork lacks the threads of the program's log. A fault of the worker is settled only after other jobs have run.
        reports = bool(run.failure and self._options.application.launch) and raised is not None and not is_worker_fault(raised)
        self._failed = item if reports else None
        failure, steps = (None, run.output.commands()) if raised is None else (portable(raised), [])
        return Answer(failure, steps, run.output.whole.value, run.returned_text, run.task_failed, reports)

    def _report(self, item: WorkItem, line: str) -> None:
        _deaths.report_here(self._options.application.report_death, item, line, DescribedError(line))
        _flush_reports()
        self._worker.send(REPORTED)

    def _tell(self, message: object) -> None:
        if message == CANCELLABLE or isinstance(message, (Question, IsRelayed)):
            self._start_listening()
        self._worker.send(message)

    def _ask(self, lease: Lease, message: Message, reply: Reply) -> None:
        self._request(lambda number: Question(number, lease, message), reply)

    def _relayed_by_worker(self, found: Outbox, patiently: bool) -> tuple[Outbox, bool]:
        answers: SimpleQueue[tuple[Outbox, bool] | BaseException] = SimpleQueue()
        self._request(lambda number: IsRelayed(number, found, patiently), answers.put)
        if isinstance(answer := answers.get(), BaseException):
            raise answer
        return answer

    def _request(self, numbered: Callable[[int], object], reply: Callable[[Any], None]) -> None:
        self._replies[number := next(self._numbers)] = reply
        with suppress(OSError):  # The side pipe is closed too.
            self._tell(numbered(number))
        if self._orphaned:
            self._refuse_questions()

    def _start_listening(self) -> None:
        if self._listening.acquire(blocking=False):
            threading.Thread(target=self._listen, name="ftqueue-listen", daemon=True).start()

    def _listen(self) -> None:
        with suppress(EOFError, OSError):
            for message in iter(self._side_pipe.receive, None):
                if isinstance(message, Response):
                    self._replies.pop(message.number)(message.verdict)
                # An interrupt can cross the answer.
                elif (item := self._item) and item.lease == message.lease:
                    run_of(item).interrupt(message.withdrawn)
                    if cancel := run_of(item).cancel:
                        cancel()
        self._orphaned = True
        self._refuse_questions()

    def _refuse_questions(self) -> None:
        for number in list(self._replies):
            if reply := self._replies.pop(number, None):
                reply(JobInterrupted("the worker has ended"))
