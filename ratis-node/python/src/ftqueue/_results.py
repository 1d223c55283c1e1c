"""Collects what a handler pushes, and refuses a result that would never reach the cluster."""

import asyncio
import logging
import os
import threading
from collections.abc import Generator, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from .commands import Command
from .errors import WorkerFaultError

log = logging.getLogger("ftqueue")

_diverting = ContextVar("ftqueue diverting", default=False)


class Added:
    """What `item.push` and the like return. An async handler may await it, as it awaits the client's push."""

    def __await__(self) -> Generator[None, None, None]:
        yield from ()

    def __bool__(self) -> bool:
        return False


class Results(list[Command[Any]]):
    """The results of one run of a handler. Any thread may add one."""

    def __init__(self, pushes: Iterable[Command[Any]] = (), copied: bool = False) -> None:
        super().__init__(pushes)
        self._owner = None if copied else os.getpid()
        #: Set when the handler has ended.
        self.closed = False
        #: The result that the acknowledgement carries.
        self.value: bytes | None = None
        #: The batches that the pushes name.
        self.batches: set[object] = set()
        #: The handler has returned a str or bytes, which is no result.
        self.returned_text = False
        #: The key and name of each call of `once` that has added its results.
        self.once_committed: set[tuple[str, str]] = set()
        #: Held during a call of `once`.
        self.once_running = threading.Lock()
        #: The calls of `once` whose coroutines have not started.
        self.once_unstarted: set[object] = set()
        self._diverted: Results | None = None

    def __reduce__(self) -> tuple[Any, ...]:
        return Results, (list(self), True)

    def add(self, item_id: str, push: Command[Any]) -> Added:
        """Raises WorkerFaultError in a copy, in another process, and after the handler's end."""
        # Checked afterwards, so that a result is never both accepted and too late.
        if not self.closed:
            self._target().append(push)
        return self._accepted(item_id)

    def set_value(self, item_id: str, value: bytes) -> Added:
        """Raises like `add`."""
        if not self.closed:
            self._target().value = value
        return self._accepted(item_id)

    @contextmanager
    def diverted(self) -> Iterator["Results"]:
        """Collects apart what the block adds, with its tasks. Threads count as the block's, since they inherit no context."""
        self._diverted, token = Results(), _diverting.set(True)
        try:
            yield self._diverted
        finally:
            self._diverted = None
            _diverting.reset(token)

    def _target(self) -> "Results":
        diverted = self._diverted
        return self if diverted is None or (not _diverting.get() and asyncio._get_running_loop()) else diverted

    def require_once_awaited(self) -> None:
        """Raises WorkerFaultError if the handler, which has returned, has left a call of `once` undone."""
        if self.once_unstarted or self.once_running.locked():
            raise WorkerFaultError("the handler returned before its call of once had ended; with an async connection, await it")

    def _accepted(self, item_id: str) -> Added:
        if self._owner != os.getpid():
            why = "this is a copy of the item, as in a process pool; push in the handler itself, or use work(processes=N)"
        elif self.closed:
            why = "its handler has ended; a handler must wait for its threads and tasks"
        else:
            return Added()
        error = WorkerFaultError(f"a result of item {item_id} is refused: {why}")
        # The future of a pool is rarely read.
        log.error("%s", error)
        raise error
