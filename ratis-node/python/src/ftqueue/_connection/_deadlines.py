"""Ends the calls that their engine does not end in time, because a callback or a log handler blocks its thread.

The caller keeps these deadlines itself. It counts checks and not time, since a process that was paused has not read its answers.
"""

import asyncio
import threading
import time
from collections.abc import Callable
from concurrent import futures
from typing import Any, TypeVar

from ..errors import FtqError
from ._engine import Engine, Mailbox, complete

T = TypeVar("T")

_CHECK_SECONDS = 0.1
#: How many checks a call may be late.
_MOST_CHECKS = 10
_BLOCKED = "the client's thread is blocked; a callback of a future or a log handler must not block"


class Deadline:
    """That of one call, for its caller's thread. `give_up` gets a cause, and returns the error with which the call ends.

    A call of several requests may take longer while its `engine` responds, since each request has a timeout of its own.
    """

    __slots__ = ("_checks", "_engine", "_give_up", "at")

    def __init__(self, seconds: float, give_up: Callable[[str], FtqError], engine: Engine | None = None) -> None:
        self.at, self._give_up, self._engine, self._checks = time.monotonic() + seconds, give_up, engine, 0

    def check(self) -> FtqError | None:
        """For a call that is late: returns its error if it must end now."""
        self._checks += 1
        if self._checks == 1 and self._engine:
            self._engine.post(self._responded)
        return self._give_up(_BLOCKED) if self._checks > _MOST_CHECKS else None

    def _responded(self) -> None:
        self._checks = 0

    def result(self, future: "futures.Future[T]") -> T:
        """Waits for the future, and returns or raises its outcome."""
        seconds = min(self.at - time.monotonic(), threading.TIMEOUT_MAX)
        while True:
            try:
                return future.result(seconds)
            except futures.TimeoutError as timeout:
                if future.done() and future.exception() is timeout:
                    raise
            if not future.done() and (error := self.check()):
                raise error
            seconds = _CHECK_SECONDS


class LoopCalls(Mailbox):
    """Brings answers to a caller's event loop, and watches the deadlines of its calls with one timer."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        super().__init__(loop)
        self._deadlines: dict[asyncio.Future[Any], Deadline] = {}
        self._checking = False

    def watch(self, future: "asyncio.Future[Any]", deadline: Deadline) -> None:
        """Also looks for answers that an engine has left here without waking the loop, since it died or is blocked."""
        self._deadlines[future] = deadline
        if not self._checking:
            self._checking = True
            self.loop.call_later(_CHECK_SECONDS, self._check)

    def complete(self, future: "asyncio.Future[Any]", value: Any, error: BaseException | None) -> None:
        self._deadlines.pop(future, None)
        complete(future, value, error)

    def _check(self) -> None:
        self.run()
        now = time.monotonic()
        for future, deadline in [each for each in self._deadlines.items() if each[1].at <= now]:
            if future.done():
                del self._deadlines[future]
            elif error := deadline.check():
                self.complete(future, None, error)
        self._checking = bool(self._deadlines)
        if self._checking:
            self.loop.call_later(_CHECK_SECONDS, self._check)
