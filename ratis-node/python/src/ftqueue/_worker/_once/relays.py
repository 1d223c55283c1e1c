"""What a worker does for the databases that it knows: it runs a relay for each, and looks for the rows of earlier releases."""

import asyncio
import os
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, wait
from contextlib import suppress
from functools import partial
from typing import Any, NamedTuple, TypeVar
from weakref import WeakKeyDictionary

from ..._connection._failures import NoRelayError, describe
from ..._outbox import relay, tables
from ..._outbox.drivers import text_of
from ..._outbox.tables import Outbox
from .._presence import warn_once
from .._run import Cluster, Run
from . import stored
from .database import Database
from .known import Listing
from .sources import Source

T = TypeVar("T")

#: A call trusts an earlier one's answer to "does a relay serve this database?" for so long.
_SERVED_SECONDS = 10
_POLL_SECONDS, _PATIENT_SECONDS, _LISTING_SECONDS, _SWEEP_SECONDS = 0.01, 5.0, 5.0, 60.0
_CREATE_TABLES = (
    "create it with 'ftq outbox create-tables', ftqueue.create_once_table(connection), or Django's 'manage.py migrate'"
)

#: Those of this process that are entered.
_running: list["Relays"] = []
#: By the place of a database: its outbox, and until when that counts as served.
_served: WeakKeyDictionary[Cluster, dict[object, tuple[Outbox, float]]] = WeakKeyDictionary()
os.register_at_fork(after_in_child=_running.clear)


class Wake(NamedTuple):
    """Tells the worker of a handler process that rows have committed in this outbox, or in the source with this label."""

    target: Outbox | str


class Relays:
    """Unless it `watches` the listing for new databases, it has no thread until it knows one. Thread-safe."""

    def __init__(self, listing: Listing, cluster: Cluster | None, watches: bool = True) -> None:
        self._listing, self._cluster, self._watches = listing, cluster, watches
        self._relays: dict[Source, relay.Relay] = {}
        self._sweeps: dict[Source, Future[None]] = {}
        self._lock, self._ends = threading.Lock(), threading.Event()
        self._has_left = False

    def __enter__(self) -> "Relays":
        _running.append(self)
        self.start_new()
        if self._watches and self._cluster:
            in_thread("ftqueue-databases", self._watch)
        return self

    def __exit__(self, *error: object) -> None:
        self._has_left = True
        self._stop()
        with suppress(ValueError):  # This is a fork.
            _running.remove(self)

    def start_new(self) -> None:
        """Does not block."""
        with self._lock:
            for source in self._listing() if not self._ends.is_set() else ():
                if self._cluster and source not in self._relays and (opener := source.opener()):
                    self._relays[source] = relay.Relay(opener, self._cluster, source.label, poll=source.poll)
                    self._relays[source].start()
                    self._sweeps[source] = in_thread("ftqueue-sweep", partial(self._sweep, source))

    def _sweep(self, source: Source) -> None:
        assert self._cluster
        is_last = False
        while not self._has_left:
            stored.sweep_source(self._cluster, source, lambda: not self._has_left)
            if is_last:
                return
            is_last = self._ends.wait(_SWEEP_SECONDS)

    def _watch(self) -> None:
        while not self._ends.wait(_LISTING_SECONDS):
            start_new()

    async def move_rows(self) -> bool:
        """Waits for a bounded time until the committed rows are jobs. Returns False if there is no relay."""
        flushes = [in_thread("ftqueue-flush", partial(_flush, each)) for each in self._relays.copy().values()]
        await _wait_in_task(flushes)
        return bool(flushes)

    def finish(self) -> None:
        """Blocks for a bounded time, while the relays move the last rows."""
        wait(self._stop(), relay.DRAIN_SECONDS)

    async def finish_in_task(self) -> None:
        """As `finish`. It needs no thread of the loop's pool, which stuck handlers may have filled."""
        await _wait_in_task(self._stop())

    def _stop(self) -> list[Future[None]]:
        with self._lock:
            self._ends.set()
            # A database that has never answered delays no end.
            sweeps = [self._sweeps[source] for source, each in self._relays.items() if each.outbox or each.failure]
            return [*sweeps, *(each.stop() for each in self._relays.values())]


def _flush(own: relay.Relay) -> None:
    own.await_start()
    with suppress(Exception):  # Its thread reports a failure.
        if own.outbox:
            own.flush()


async def _wait_in_task(futures: list[Future[None]]) -> None:
    if futures:
        await asyncio.wait(list(map(asyncio.wrap_future, futures)), timeout=relay.DRAIN_SECONDS)


def in_thread(name: str, work: Callable[[], Any]) -> Future[Any]:
    """Runs work that may hang, and so must not keep the program alive."""

    def run() -> None:
        try:
            ended.set_result(work())
        except Exception as error:
            ended.set_exception(error)

    ended: Future[Any] = Future()
    ended.set_running_or_notify_cancel()
    threading.Thread(target=run, name=name, daemon=True).start()
    return ended


def start_new() -> None:
    """Starts the relays of databases that the program has added. Does not block."""
    for running in _running.copy():
        try:
            running.start_new()
        except Exception as error:
            warn_once(f"the worker cannot list its databases, so it relays no new one: {describe(error)}")


def wake(run: Run | None, target: Outbox | str) -> None:
    """Is called after a commit with rows. Does not block."""
    for running in _running.copy():
        for source, each in running._relays.copy().items():
            if target in (source.label, each.outbox):
                each.wake()
    if run and (tell := run.tell):
        with suppress(OSError):  # The worker is gone.
            tell(Wake(target))


def relayed(found: Outbox, patiently: bool) -> tuple[Outbox, bool]:
    """Returns the outbox for a connection that has found this one, and whether this process serves it. Blocks.

    A relay may still be connecting, or may have looked before the tables were created. Only a patient call waits for that.
    """
    for running in _running.copy():
        running.start_new()
        late = [each for each in running._relays.copy().values() if patiently and not each.outbox]
        flushes, deadline = {each: in_thread("ftqueue-flush", each.flush) for each in late}, time.monotonic() + _PATIENT_SECONDS
        # On SQLite, the end of a flush waits for the caller's transaction.
        while time.monotonic() < deadline and any(not each.outbox and not flush.done() for each, flush in flushes.items()):
            time.sleep(_POLL_SECONDS)
    return (outbox := relay.resolved(found)), relay.is_relayed_here(outbox)


async def _blocking(suspends: bool, call: Callable[..., T], *arguments: Any) -> T:
    """Makes a call of the relays, which block in their database drivers."""
    return await asyncio.to_thread(call, *arguments) if suspends else call(*arguments)


async def _find(database: Database) -> Outbox:
    kind = database.dialect.kind
    return Outbox.of(kind, (await database.execute(tables.locating(kind))).rows[0])


async def _of_worker(run: Run, found: Outbox, patiently: bool, suspends: bool) -> tuple[Outbox, bool]:
    """As `relayed`, but a handler process also asks its worker."""
    outbox, is_served = await _blocking(suspends, relayed, found, patiently)
    if not is_served and run.relayed_by_worker:
        return await _blocking(suspends, run.relayed_by_worker, found, patiently)
    return outbox, is_served


async def _no_relay(database: Database, outbox: Outbox, problem: str) -> NoRelayError:
    remedy = await _blocking(database.is_async, relay.other_owner, outbox) or database.remedy
    return NoRelayError(f"{problem}; {remedy}")


async def require_sweep(run: Run, database: Database) -> None:
    """Is called inside a transaction. Raises NoRelayError if the job has stored pushes that this worker would never send.

    Another relay does not count, since `ftq outbox relay` sends none.
    """
    if not run.cluster or not await stored.has_unsent(database, run.item.idempotency_key):
        return
    outbox = found = await _find(database)
    for patiently in (False, True):
        outbox, is_served = await _of_worker(run, found, patiently, database.is_async)
        if is_served:
            return
    problem = "an earlier release has left pushes of this job in ftq_once, and this worker is no relay of that database"
    if not outbox.schema:
        raise NoRelayError(f"{problem}, which lacks the table ftq_outbox; {_CREATE_TABLES}")
    raise await _no_relay(database, outbox, problem)


async def outbox_of(run: Run, database: Database, place: object) -> Outbox:
    """Is called inside a transaction. Raises NoRelayError unless a relay is known to serve its database."""
    assert run.cluster
    served, place = _served.setdefault(run.cluster, {}), place or await _find(database)
    if (known := served.get(place)) and time.monotonic() < known[1]:
        return known[0]
    found = place if isinstance(place, Outbox) else await _find(database)
    for patiently in (False, True):
        outbox, is_served = await _of_worker(run, found, patiently, database.is_async)
        for (label,) in (await database.execute(outbox.checkpoint_query)).rows if outbox.schema and not is_served else ():
            is_served = await _blocking(database.is_async, relay.is_running, run.cluster, text_of(label))
        if is_served:
            served[place] = outbox, time.monotonic() + _SERVED_SECONDS
            return outbox
    if not outbox.schema:
        raise NoRelayError(f"the database lacks the table ftq_outbox, which a push in once needs; {_CREATE_TABLES}")
    raise await _no_relay(database, outbox, "no relay is known to serve the outbox of this database, so once cannot push")
