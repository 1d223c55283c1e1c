"""Keeps a client's own threads out of the way of a fork.

A thread that connects holds locks of the import system, the resolver and OpenSSL. In a child they would stay locked for ever.
"""

import asyncio
import logging
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import TypeVar

T = TypeVar("T")

_PATIENCE_SECONDS = 5.0

log = logging.getLogger("ftqueue")


class ForkGuard:
    """Pauses one event loop, and the threads that work for it. Thread-safe."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._changed = threading.Condition()
        self._calls = self._forks = 0

    def call(self, function: Callable[[], T]) -> T:
        """Runs a function on a thread other than the loop's, but not during a fork."""
        with self._changed:
            self._changed.wait_for(lambda: not self._forks)
            self._calls += 1
        try:
            return function()
        finally:
            with self._changed:
                self._calls -= 1
                self._changed.notify_all()

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Waits for the calls first, so that the loop extends leases meanwhile. Goes on with a warning if that takes too long."""
        arrived, resumed = threading.Event(), threading.Event()

        def pause() -> None:
            arrived.set()
            resumed.wait()

        try:
            with self._changed:
                self._forks += 1
                idle = self._changed.wait_for(lambda: not self._calls, _PATIENCE_SECONDS)
            with suppress(RuntimeError):  # The loop is closed.
                self._loop.call_soon_threadsafe(pause)
                if not (arrived.wait(_PATIENCE_SECONDS) and idle) and not self._loop.is_closed():
                    log.warning("a handler process is forked while a callback or a name lookup blocks; it may inherit a lock")
            yield
        finally:
            resumed.set()
            with self._changed:
                self._forks -= 1
                self._changed.notify_all()
