"""Logs the failures that no caller hears of."""

import asyncio
import logging
from collections.abc import Callable
from concurrent.futures import Future
from typing import Any, TypeVar

T = TypeVar("T")

_WAIT_SECONDS = 1.0

log = logging.getLogger("ftqueue")


class WatchedFuture(Future[T]):
    """Knows whether a caller has read it, waits for it, or has added a callback."""

    read = False

    def result(self, timeout: float | None = None) -> T:
        before, self.read = self.read, True
        try:
            return super().result(timeout)
        except BaseException:
            self.read = before or self.done()
            raise

    def exception(self, timeout: float | None = None) -> BaseException | None:
        error = super().exception(timeout)
        self.read = True
        return error

    def add_done_callback(self, fn: Callable[[Future[T]], object]) -> None:
        self.read = True
        super().add_done_callback(fn)


class UnreadFailures:
    """Reports failures that are still unread after a second or two, in one line a second. Confined to the loop's thread."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._failures: list[tuple[BaseException, WatchedFuture[Any] | None]] = []

    def add(self, error: BaseException, future: WatchedFuture[Any] | None = None) -> None:
        """Without a future, the failure can never be read."""
        self._failures.append((error, future))
        if len(self._failures) == 1:
            self._loop.call_later(_WAIT_SECONDS, self.report, 1)

    def report(self, count: int | None = None) -> None:
        """Reports the oldest `count` failures, or all."""
        if unread := [error for error, future in self._failures[:count] if not (future and future.read)]:
            first = unread[0]
            log.warning(
                "failed operations whose results were not read: %d; the first: %s: %s", len(unread), type(first).__name__, first
            )
        del self._failures[:count]
        if self._failures:
            self._loop.call_later(_WAIT_SECONDS, self.report, len(self._failures))

    def discard(self) -> None:
        """Forgets the failures so far."""
        self._failures.clear()
