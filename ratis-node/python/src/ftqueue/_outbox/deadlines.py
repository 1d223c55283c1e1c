"""Ends a relay's wait for a database that has gone silent, as after a failover. The drivers would wait for many minutes."""

import os
import socket
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, wait
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Any, TypeVar

T = TypeVar("T")

#: A server that answers has so long to obey a cancellation.
GRACE_SECONDS = 5.0


def within(seconds: float, work: Callable[[], T], discard: Callable[[T], object]) -> T:
    """Runs work on a thread of its own, and raises TimeoutError if it takes longer. `discard` gets a late result."""

    def run() -> None:
        try:
            ended.set_result(work())
        except BaseException as error:
            ended.set_exception(error)

    ended: Future[T] = Future()
    threading.Thread(target=run, name="ftqueue-connect", daemon=True).start()
    if not wait([ended], seconds).done:
        ended.add_done_callback(lambda late: late.exception() or discard(late.result()))
        raise TimeoutError(f"the database has not accepted a connection within {seconds:g} s")
    return ended.result()


@dataclass
class _Statement:
    driver: Any
    due_at: float
    is_cancelled: bool = False
    is_cut: bool = False


class Watchdog:
    """Cancels a statement at its deadline, and then shuts its socket down. It has a thread only while statements run."""

    def __init__(self) -> None:
        self._lock, self._pid = threading.Lock(), os.getpid()
        self._statement: _Statement | None = None
        self._runs = False

    @contextmanager
    def watching(self, driver: Any, seconds: float) -> Iterator[None]:
        """Raises TimeoutError if it had to cut the connection. For one block at a time."""
        with self._lock:
            statement = self._statement = _Statement(driver, time.monotonic() + seconds)
            if not self._runs:
                threading.Thread(target=self._run, name="ftqueue-deadline", daemon=True).start()
                self._runs = True
        try:
            yield
        except Exception as error:
            if statement.is_cut:
                raise TimeoutError(f"the database has not answered within {seconds:g} s") from error
            raise
        finally:
            with self._lock:
                self._statement = None

    def _run(self) -> None:
        while True:
            time.sleep(0.5)
            # Unlike a thread, a greenlet survives a fork.
            if self._pid != os.getpid():
                return
            with self._lock:
                if not (statement := self._statement):
                    self._runs = False
                    return
                late = time.monotonic() - statement.due_at
                if late >= 0 and not statement.is_cancelled:
                    statement.is_cancelled = True
                    threading.Thread(target=_cancel, args=[statement.driver], name="ftqueue-cancel", daemon=True).start()
                elif late >= GRACE_SECONDS and not statement.is_cut:
                    statement.is_cut = True
                    _cut(statement.driver)


def _cancel(driver: Any) -> None:
    """Only PostgreSQL's drivers can. This also ends the wait of a commit for its standby, which no setting does."""
    with suppress(Exception):
        driver.cancel()


def _cut(driver: Any) -> None:
    # PyMySQL shows its socket only as an attribute.
    with suppress(Exception), socket.socket(fileno=os.dup(getattr(driver, "_sock", driver).fileno())) as same:
        same.shutdown(socket.SHUT_RDWR)
