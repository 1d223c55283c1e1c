"""One call of `once`: it runs the function, or finds what an earlier run has stored."""

import asyncio
import inspect
import json
import logging
import time
import uuid
from collections.abc import Callable
from datetime import timedelta
from typing import Any, Protocol
from urllib.parse import quote_plus

from ... import commands
from ..._wire import _checkpoints, _tracing
from ...commands import Duration
from ...errors import PermanentFailureError, WorkerFaultError
from ...items import Lease
from .._results import Committed, Results, inside_once
from .._run import Run, note_rollback
from . import dialects, drivers, outcome
from .cleanup import Cleanup
from .database import Database, resolved
from .guard import guarded
from .outcome import Outcome
from .row import MissingTableError, Row, RowGoneError

Key = str | int | uuid.UUID
KEEP = timedelta(days=7)

_RETRY_SECONDS = 0.05

log = logging.getLogger("ftqueue")
cleanup = Cleanup()


class Job(Protocol):
    """The part of a WorkItem that a call uses."""

    id: str
    lease: Lease
    queue: str | int
    batch: str | None
    _taken_millis: int
    _interrupted: bool
    _interrupt_pending: bool
    _may_repeat: bool
    _saved: dict[str, bytes]
    _results: Results
    _run: Run

    @property
    def idempotency_key(self) -> str: ...


def once(item: Job | None, source: Any, name: str, function: Callable[..., object], key: Key | None, keep: Duration) -> Any:
    """Returns the value, or a coroutine for it if the connection is async. Without an item, `source` must be a Database."""
    call = _Call(name, function, key, keep)
    if drivers.is_engine(source) and not call.takes_connection:
        raise TypeError("with an engine, the function must take the connection of the transaction as its argument")
    if item:
        item._results.expect_start(call, "once")
    return drivers.finish(source, call.run(item, source) if item else call.without_row(source))


class _Call:
    def __init__(self, name: str, function: Callable[..., object], key: Key | None, keep: Duration) -> None:
        self._name, self._function = _checked("name", name), function
        self._key = None if key is None else _checked("key", str(key) if type(key) is int or isinstance(key, uuid.UUID) else key)
        self._keep_millis = commands._millis("keep", keep, 3650)
        if self._keep_millis < 1000:
            raise ValueError(f"keep must be 1 second to 3650 days, not {keep}")
        if not callable(function):
            raise TypeError(f"once needs a function, not {type(function).__name__}; write 'lambda:' before the call")
        self.takes_connection = _needs_argument(function)
        self._called = False
        #: The function has returned outside the transaction in which it began.
        self._row_lost = False

    async def run(self, item: Job, source: Any) -> Any:
        results, identity = item._results, (self._key or item.idempotency_key, self._name)
        del results.unstarted[self]
        results._accepted(item.id)
        if self._key is None and item._run.cluster and not item._taken_millis:
            raise WorkerFaultError("once needs a Raft cluster at level 3 or above, or a key of your own")
        if not results.once_running.acquire(blocking=False):
            raise RuntimeError(f"once {self._name!r} was called inside or beside another; call them one after the other")
        token = inside_once.set(True)
        try:
            if not results.once_committed.get(identity, True) and self._key is None:
                raise RuntimeError(f"once {self._name!r} was called twice in one run; give each effect a name of its own")
            async with drivers.opened(source) as database:
                found = await self._commit(item, database, identity[0])
        finally:
            results.once_running.release()
            inside_once.reset(token)
        is_new, results.once_committed[identity] = identity not in results.once_committed, False
        unsent = found.steps if is_new and not _checkpoints.has_serial(item._saved, found.serial) else ()
        results.add_committed(item.id, committed := Committed(identity, found.serial, unsent))
        if unsent and found.serial:
            item._run.send(committed)
        if is_new and found.result is not None:
            results.set_value(item.id, found.result)
        return json.loads(found.value)

    async def without_row(self, database: Database) -> Any:
        async with database.transaction():
            return json.loads(await self._call(database))

    async def _commit(self, item: Job, database: Database, key: str) -> Outcome:
        cluster = item._run.cluster
        if await database.is_in_transaction() or (cluster and database.commits_later()):
            raise WorkerFaultError(
                f"once {self._name!r} needs a transaction of its own, but the connection has one open, perhaps from a read;"
                " end that first, or move its statements into the function"
            )
        if cluster:
            await cleanup.run_if_due(database, cluster, self._keep_millis)
        job = f"{item.idempotency_key} {quote_plus(item.queue) if isinstance(item.queue, str) else ''}"
        try:
            return await self._with_row(item, database, Row(database, key, self._name, job, self._keep_millis))
        except MissingTableError:
            if item._may_repeat:
                raise
        async with database.transaction():
            return await self._record(item, database)

    async def _with_row(self, item: Job, database: Database, row: Row) -> Outcome:
        """Outlasts the database's lock timeout while another run has the row."""
        waits = False
        while True:
            try:
                async with database.transaction():
                    return await (self._first_run(item, database, row) if await row.insert() else self._later_run(item, row))
            except Exception as error:
                if self._row_lost:
                    await row.mark_incomplete()
                if self._called or item._interrupted or not (isinstance(error, RowGoneError) or dialects.is_contention(error)):
                    raise
            if not waits:
                waits = True
                log.warning("once %r of item %s waits for another transaction", self._name, item.id)
            await resolved((asyncio.sleep if database.is_async else time.sleep)(_RETRY_SECONDS))

    async def _first_run(self, item: Job, database: Database, row: Row) -> Outcome:
        try:
            made = await self._record(item, database)
        except Exception as error:
            # At a deadlock, it is the database that has rolled back.
            if not dialects.is_contention(error) and not database.has_rolled_back() and await row.is_lost():
                raise self._rolled_back() from error
            raise
        if not await row.store(made.encode(item.batch)):
            self._row_lost = True
            raise self._rolled_back()
        return made

    def _rolled_back(self) -> PermanentFailureError:
        """The function may have committed further writes, which each automatic retry would repeat."""
        return PermanentFailureError(
            f"the transaction of once {self._name!r} was rolled back inside the function; use a savepoint there, and before"
            " you retry the job, undo any writes that the function has committed by itself"
        )

    async def _later_run(self, item: Job, row: Row) -> Outcome:
        stored = await row.reuse()
        if stored is None:
            raise RuntimeError(
                f"once {self._name!r} is incomplete: an earlier run has ended its transaction in the middle; undo any writes"
                f" that it has committed, then delete the row of ftq_once with the job_key {self._key or item.idempotency_key!r}"
            )
        if not (found := outcome.decode(stored, item.batch)):
            raise RuntimeError(f"the outcome of once {self._name!r} is damaged or of a later version; upgrade this worker")
        return found

    async def _record(self, item: Job, database: Database) -> Outcome:
        """Calls the function, and holds back what it adds to the item, since the transaction can still fail."""
        with item._results.diverted() as added:
            value = await self._call(database)
        # A coroutine hears of an interrupt by its cancellation, which it may have swallowed.
        if item._interrupt_pending or (database.is_async and item._interrupted):
            raise InterruptedError(f"once {self._name!r} is rolled back: its function was interrupted, so it may not be done")
        ack = commands.ack(item.lease, result=item._results.value if added.value is None else added.value)
        serials = commands._checkpoint(item.lease, _checkpoints.ONCE, b"[]")
        # Raises if no acknowledgement or checkpoint could ever carry these steps.
        steps = _tracing.fitting([ack, serials, *item._results.current()], list(added))
        return Outcome(value, added.value, steps, item._results.next_serial() if steps else 0)

    async def _call(self, database: Database) -> bytes:
        self._called = True
        try:
            with guarded(database.connection):
                value = self._function(database.connection) if self.takes_connection else self._function()
                if database.is_async:
                    value = await resolved(value)
        except SystemExit as raised:
            note_rollback(raised)
            raise
        if inspect.iscoroutine(value):
            value.close()
            raise TypeError(f"the function of once {self._name!r} is async, but the connection is not; use a plain function")
        encoded = outcome.as_json(self._name, value)
        await database.flush()
        return encoded


def _checked(what: str, text: object) -> str:
    if not isinstance(text, str):
        raise TypeError(f"the {what} of once must be a str, not {type(text).__name__}")
    if not 0 < len(text.encode()) <= 255 or "\0" in text:
        raise ValueError(f"the {what} of once must have 1 to 255 bytes of UTF-8, and no NUL")
    # A driver would store the name of an enum's member.
    return str.__str__(text)


def _needs_argument(function: Callable[..., object]) -> bool:
    try:
        inspect.signature(function).bind()
    except TypeError:
        return True
    except ValueError:
        pass
    return False
