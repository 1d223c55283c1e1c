"""The thread that moves the rows of one database. Any number of relays, also Java's, may serve it.

A relay is active while the newest checkpoint is its own, and then polls the table. The others are standbys: they move only rows
that the active one leaves waiting. That saves statements; correctness rests on `transfer` alone.
"""

import logging
import math
import os
import random
import shlex
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from typing import Any, NamedTuple

from ..errors import FtqError, MissingRight, Reason, RejectedError
from . import checkpoint
from .checkpoint import Cluster, State
from .connection import NoOutboxError, StandbyError
from .drivers import has_code
from .identity import NoOwnerColumnError
from .ownership import OtherOwnerError
from .table import Table
from .tables import Outbox
from .transfer import End, Transfer

DRAIN_SECONDS = 2.0
POLL_SECONDS = 0.05

_STANDBY_SECONDS, _START_SECONDS = 5.0, 1.0
#: A standby keeps its connection for so long after a commit of its own process, since the next may follow.
_LINGER_SECONDS = 1.0
#: Ages of the checkpoint at which the active relay rewrites it, and a standby does.
_REFRESH_SECONDS, _TAKE_OVER_SECONDS = 60, 90

log = logging.getLogger("ftqueue")
_started: list["Relay"] = []


class Pause(NamedTuple):
    seconds: float
    ends_at_wake: bool = False


#: After a round with space left, so that busy workers get larger ones.
_GATHER = Pause(0.01)
#: The time that a standby gives the active relay.
_SECOND_LOOK = Pause(0.2)


class Relay:
    """Takes a blocking engine of SQLAlchemy, or a function that opens a new blocking connection. `label` is for the log."""

    def __init__(
        self, connect: Any, cluster: Cluster, label: str, clock: Callable[[], float] = time.monotonic, poll: float = POLL_SECONDS
    ) -> None:
        self._poll, self._logged = poll, ""
        self._table, self._cluster, self._label, self._clock = Table(connect), cluster, label, clock
        self._transfer = Transfer(self._table, cluster, clock)
        self._turn = threading.Lock()
        self._woken, self._stops, self._tried = threading.Event(), threading.Event(), threading.Event()
        self._ended: Future[None] = Future()
        self._ended.set_running_or_notify_cancel()
        self._started_at: float | None = None
        self._ends_at, self._check_at = math.inf, -math.inf
        self._must_refresh = True
        #: It is denied if it lacks rights, and also if the outbox is foreign: that of another cluster.
        self._is_denied = self._is_foreign = self._lacks_tables = False
        self._end: End = "done"
        #: The id of the oldest row that it could have moved at its last look.
        self._seen = 0
        self._backoff = 0.0
        #: Why the thread moves nothing.
        self.failure: str | None = None
        self.refusals = self._transfer.refusals

    @property
    def outbox(self) -> Outbox | None:
        """None until the relay has found its tables."""
        return self._table.found

    def start(self) -> None:
        """Does not block. The thread logs and retries failures."""
        if self._started_at is None:
            self._started_at, self._must_refresh = time.monotonic(), True
            _started.append(self)
            threading.Thread(target=self._run, name="ftqueue-relay", daemon=True).start()

    def await_start(self, seconds: float = _START_SECONDS) -> None:
        """Blocks until the thread's first attempt has ended, but not beyond so many seconds after `start`."""
        if self._started_at is not None and self._is_here():
            self._tried.wait(self._started_at + seconds - time.monotonic())

    def wake(self) -> None:
        """Call it after a commit. Does not block."""
        if self._is_here():
            self._woken.set()

    def stop(self) -> Future[None]:
        """Lets the thread move the last rows, for `DRAIN_SECONDS` unless the database or the cluster hangs. Does not block."""
        with suppress(ValueError):
            _started.remove(self)
        self._ends_at = min(self._ends_at, time.monotonic() + DRAIN_SECONDS)
        if self._started_at is not None and self._is_here():
            self._stops.set()
            self._woken.set()
            # Nobody should wait for a database that has never answered.
            if self.outbox or self._lacks_tables:
                return self._ended
        ended: Future[None] = Future()
        ended.set_result(None)
        return ended

    def flush(self) -> None:
        """Moves all rows that the cluster accepts, on this thread, and raises any failure. For tests and short programs."""
        with self._turn:
            try:
                self._end = "overtaken"
                self._transfer.forget(ends_pause=True)
                if not self._glance()[0] and not self._must_refresh:
                    self._end = "done"
                while self._end != "done":
                    if self._end == "overtaken":
                        self._transfer.begin(probes=True)
                    self._round()
            finally:
                if self._started_at is None or self._end != "done":
                    self._table.close()
                self._end = "done"

    def _is_here(self) -> bool:
        """Unlike a thread, a greenlet survives a fork."""
        return self._table.pid == os.getpid()

    def _run(self) -> None:
        while not self._stops.is_set() and self._is_here():
            is_woken = self._woken.is_set()
            self._woken.clear()
            pause = self.attempt()
            self._tried.set()
            if pause.seconds > _LINGER_SECONDS and (self.failure or not (is_woken and self._woken.wait(_LINGER_SECONDS))):
                with self._turn:
                    self._table.release()
            # Each attempt on a database without the tables opens a connection.
            least = min(self._backoff, 1.0) if pause.ends_at_wake else pause.seconds
            if not self._stops.wait(least):
                self._woken.wait(pause.seconds - least)
        with self._turn:
            try:
                if (self.outbox or self._lacks_tables) and not self._is_denied:
                    self._drain()
            except Exception as error:
                line = "the outbox relay of %s has stopped; any remaining rows wait for the next relay: %s"
                log.log(logging.INFO if self.outbox else logging.DEBUG, line, self._label, error)
            self._table.close()
        self._ended.set_result(None)

    def attempt(self) -> Pause:
        """Does what is due, with at most one round, and logs a failure. Only tests call it in place of the thread."""
        with self._turn:
            try:
                pause = self._step()
            except Exception as error:
                self._end = "done"
                self._report(error)
                is_lasting = self._is_denied or self._lacks_tables or not self.outbox
                self._backoff = min(max(2 * self._backoff, 0.01), _STANDBY_SECONDS if is_lasting else 1.0)
                return Pause(self._backoff, self._lacks_tables)
        if self.failure and not self._lacks_tables:
            log.info("the outbox relay of %s works again", self._label)
        self.failure, self._backoff = None, 0.0
        self._is_denied = self._is_foreign = self._lacks_tables = False
        return pause

    def _step(self) -> Pause:
        transfer = self._transfer
        if self._end == "more":
            return self._round()
        if not self._must_refresh and self._clock() >= self._check_at:
            self._check()
        if self._must_refresh:
            transfer.begin()
            return self._round()
        began, (last, oldest) = self._clock(), self._glance()
        # A glance scans the rows that wait behind refusals, which can be many.
        least = min(4 * (self._clock() - began), 1.0)
        stays, self._seen = oldest == self._seen, oldest
        if oldest and (stays or transfer.is_active):
            transfer.begin()
            if stays or transfer.is_active:
                return self._round()
        elif last and transfer.has_due_retry():
            transfer.begin()
            transfer.round(only_retries=True)
        return _SECOND_LOOK if oldest and not transfer.is_active else self._idle(least)

    def _round(self) -> Pause:
        self._end = self._transfer.round(self._must_refresh)
        self._must_refresh, self._seen = False, 0
        if self._end == "more":
            return _GATHER if self._transfer.caught_up else Pause(0)
        return self._idle() if self._end == "done" else _SECOND_LOOK

    def _idle(self, least: float = 0) -> Pause:
        return Pause(max(self._poll, least if self._transfer.is_active else _STANDBY_SECONDS + random.uniform(-1, 1)), True)

    def _glance(self) -> tuple[int, int]:
        last, oldest = self._table.glance(self._transfer.movable())
        if not last:
            self._transfer.forget()
        return last, oldest

    def _check(self) -> None:
        """Learns whether another relay has taken over, and whether the checkpoint is old, which the cluster would report."""
        if queue := checkpoint.report(self._cluster, self._transfer.label).queue:
            self._transfer.notice(queue.id, queue.number)
        oldest = _REFRESH_SECONDS if self._transfer.is_active else _TAKE_OVER_SECONDS
        self._must_refresh = not queue or queue.state is State.EMPTY or queue.age_seconds >= oldest
        self._check_at = self._clock() + _STANDBY_SECONDS

    def _drain(self) -> None:
        """Moves the rows that are in the table now. Later ones are left to the relays that stay."""
        last, oldest = self._glance()
        while oldest and oldest <= last and time.monotonic() < self._ends_at:
            self._transfer.begin()
            self._transfer.round()
            _, oldest = self._glance()

    def _report(self, error: Exception) -> None:
        if not isinstance(error, (FtqError, OtherOwnerError)):
            self._table.close()
        self._lacks_tables = isinstance(error, (NoOutboxError, FileNotFoundError))
        failure, level = f"{type(error).__name__}: {error}".strip(), logging.WARNING
        line = f"the outbox relay of {self._label} cannot move rows, and keeps trying: {failure}"
        if isinstance(error, RejectedError) and error.reason is Reason.ACCESS_DENIED:
            name = error.detail.identity if isinstance(error.detail, MissingRight) else "NAME"
            last = self._table.identity.last
            grant = f"; run: ftq access grant {shlex.join([name, 'read,push,take,declare', last.label])}" if last else ""
            line = f"the outbox relay lacks rights on its queue, so it moves no rows: {error.hint}{grant}"
            level = logging.DEBUG if self._is_denied and not self._is_foreign else logging.ERROR
            self._is_denied, self._is_foreign, self._must_refresh = True, False, True
        elif isinstance(error, OtherOwnerError):
            failure, line, level = str(error), f"{self._label}: {error}", logging.ERROR
            self._is_denied = self._is_foreign = self._must_refresh = True
        elif has_code(error, "42501", 1142) or (self.outbox and isinstance(error, (NoOwnerColumnError, StandbyError))):
            self._is_denied = self._must_refresh = True
        elif self._lacks_tables and not self._table.identity.last:
            level = logging.DEBUG
        kind = error.kind if isinstance(error, OtherOwnerError) else failure
        if not (self.failure and kind == self._logged) and not self._stops.is_set():
            log.log(level, "%s", line)
        self.failure, self._logged = failure, kind


def _located(location: str) -> list[tuple[Outbox, Relay]]:
    for each in _started.copy():
        each.await_start()
    return [(outbox, each) for each in _started.copy() if (outbox := each.outbox) and outbox.location == location]


def resolved(found: Outbox) -> Outbox:
    """Returns the outbox that this process relays in that database, whatever a tenant's search path has found."""
    relayed = [outbox for outbox, _ in _located(found.location)]
    return relayed[0] if relayed and found not in relayed else found


def is_relayed_here(outbox: Outbox) -> bool:
    """Tells whether a relay with its rights runs in this process, or ran in its parent at the fork."""
    return any(own == outbox and not each._is_denied for own, each in _located(outbox.location))


def other_owner(outbox: Outbox) -> str | None:
    """Returns the error, with its remedy, if the relay of this process has found that another cluster owns the outbox."""
    return next((each.failure for own, each in _located(outbox.location) if own == outbox and each._is_foreign), None)


def is_running(cluster: Cluster, label: str) -> bool:
    """Tells whether the checkpoint in this queue shows a running relay. Blocks."""
    try:
        queue = checkpoint.report(cluster, label).queue
    except RejectedError as error:
        if error.reason is not Reason.ACCESS_DENIED:
            raise
        return False
    return queue is not None and queue.is_relayed
