"""One call of `once`: it runs the function, or finds what an earlier run has stored."""

import asyncio
import inspect
import json
import logging
import time
import uuid
from collections.abc import AsyncIterator, Callable
from contextlib import ExitStack, asynccontextmanager
from datetime import timedelta
from typing import Any
from urllib.parse import quote_plus

from ... import commands
from ..._connection._failures import MisuseError
from ...commands import Duration
from ...errors import PermanentFailureError
from .. import _search_path
from .._output import commands_of
from .._presence import warn_once
from .._run import Run, inside_once
from .._sqlalchemy_writes import requiring_flush, warning_of_others, watch
from . import dialects, drivers, outcome, relays, stored
from .cleanup import Cleanup
from .database import Database, resolved
from .guard import guarded
from .interception import following_search_path
from .outcome import Outcome
from .pushes import Pushes
from .row import CLUSTER, MissingTableError, Row, RowGoneError

Key = str | int | uuid.UUID
KEEP = timedelta(days=7)

_RETRY_SECONDS = 0.05

log = logging.getLogger("ftqueue")
cleanup = Cleanup()


def once(run: Run | None, source: Any, name: str, function: Callable[..., object], key: Key | None, keep: Duration) -> Any:
    """Returns the value, or a coroutine for it if the connection is async. Without a run, `source` must be a Database."""
    call = _Call(name, function, key, keep)
    if drivers.is_engine(source) and not call.takes_connection:
        raise TypeError("with an engine, the function must take the connection of the transaction as its argument")
    if run:
        run.expect_start(call, "once")
    return drivers.finish(source, call.in_turn(run, source) if run else call.without_row(source))


class _Call:
    #: An earlier run of this job has committed the effect.
    _of_earlier_run = False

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

    async def in_turn(self, run: Run, source: Any) -> Any:
        del run.unstarted[self]
        run.require_going_on()
        effects = run.effects
        if inside_once.get() and effects.are_running:
            raise RuntimeError(f"once {self._name!r} was called inside another; call them one after the other")
        if not run.output.note_own_effects():
            problem = "was taken for a part of another thread's once, so it can be lost or repeated"
            log.warning("a push of item %s %s; on several threads, push inside once or inside a step", run.id, problem)
        token = inside_once.set(True)
        try:
            await effects.await_turn(self, drivers.is_async(source), run.require_going_on)
            return await self._run(run, source)
        finally:
            effects.leave(self)
            inside_once.reset(token)

    async def _run(self, run: Run, source: Any) -> Any:
        effects, identity, scope = run.effects, self._identity(run), run.output.current()
        earlier = effects.returned.get(identity)
        if earlier and self._key is None and not any(each.failed for each in earlier.chain()):
            raise RuntimeError(f"once {self._name!r} was called twice in one run; give each effect a name of its own")
        async with drivers.opened(source) as database:
            found = await self._commit(run, database)
        effects.returned[identity] = scope
        effects.skipped += not self._called
        if self._of_earlier_run and not earlier:
            await stored.replay(run, found, database.is_async)
        if not earlier and found.result is not None:
            run.set_result(found.result)
        run.require_live()
        return json.loads(found.value)

    async def without_row(self, database: Database) -> Any:
        # Released versions accept this, and a view with ATOMIC_REQUESTS may call a task directly.
        if await database.is_in_transaction():
            warn_once("once was called inside a transaction; in a worker that fails the job, so call it outside atomic()")
        async with self._transaction(None, database):
            return json.loads(await self._call(database))

    @asynccontextmanager
    async def _transaction(self, run: Run | None, database: Database) -> AsyncIterator[Pushes]:
        """The one transaction of a call that the application's hooks see."""
        pushes = Pushes(run, database)
        try:
            with ExitStack() as until_committed:
                async with database.transaction(with_hooks=True):
                    until_committed.enter_context(pushes.taking())
                    yield pushes
                    pushes.commit_begins()
            pushes.committed()
        finally:
            if run:
                # A listener from before the call also fires if another job, or this run, has made the effect.
                with_hooks = self._called or (self._of_earlier_run and self._identity(run) not in run.effects.returned)
                await pushes.settle(self._identity(run), with_hooks)

    def _identity(self, run: Run) -> tuple[str, str]:
        return self._key or run.item.idempotency_key, self._name

    async def _commit(self, run: Run, database: Database) -> Outcome:
        cluster, item = run.cluster, run.item
        if await database.is_in_transaction() or (not run.policy.store and database.commits_later()):
            raise MisuseError(
                f"once {self._name!r} needs a transaction of its own, but the connection has one open, perhaps from a read;"
                " end that first, or move its statements into the function"
            )
        queue = quote_plus(item.queue)
        job = [f"{item.idempotency_key} {queue}"] if queue else []
        if cluster:
            set_id = await cleanup.set_id_of(run, database.is_async)
            job.append(f"{CLUSTER}{set_id} {queue}")
            await cleanup.run_if_due(database, cluster, set_id, self._keep_millis)
        try:
            return await self._with_row(run, database, Row(database, *self._identity(run), job, self._keep_millis))
        except MissingTableError:
            if run.policy.may_repeat:
                raise
        async with self._transaction(run, database) as pushes:
            return await self._record(run, database, pushes)

    async def _with_row(self, run: Run, database: Database, row: Row) -> Outcome:
        """Outlasts the database's lock timeout while another run has the row."""
        waits = False
        while True:
            try:
                async with self._transaction(run, database) as pushes:
                    # The first run has committed the rows of the listeners that fire again.
                    pushes.is_repeat = not await row.insert()
                    pushes.place = row.place
                    if not pushes.is_repeat:
                        return await self._first_run(run, database, row, pushes)
                    await relays.require_sweep(run, database)
                    return await self._later_run(run, row)
            except Exception as error:
                if self._row_lost:
                    await row.mark_incomplete()
                if self._called or run.interrupted or not (isinstance(error, RowGoneError) or dialects.is_contention(error)):
                    raise
            if not waits:
                waits = True
                log.warning("once %r of item %s waits for another transaction", self._name, run.id)
            await resolved((asyncio.sleep if database.is_async else time.sleep)(_RETRY_SECONDS))

    async def _first_run(self, run: Run, database: Database, row: Row, pushes: Pushes) -> Outcome:
        try:
            with _search_path.watching(row.switches):
                made = await self._record(run, database, pushes)
        except Exception as error:
            # At a deadlock, it is the database that has rolled back.
            if not dialects.is_caused_by_contention(error) and not database.has_rolled_back() and await row.is_lost():
                raise self._rolled_back() from error
            raise
        if not await row.store(made.encode()):
            self._row_lost = True
            raise self._rolled_back()
        if row.has_switched and self._key:
            warn_once(
                "the function of once switches schemas, so all tenants share its keys, and another tenant's job with the same"
                " key is skipped; put the tenant into the key"
            )
        return made

    def _rolled_back(self) -> PermanentFailureError:
        """The function may have committed further writes, which each automatic retry would repeat."""
        return PermanentFailureError(
            f"the transaction of once {self._name!r} was rolled back inside the function; use a savepoint there, and before"
            " you retry the job, undo any writes that the function has committed by itself"
        )

    async def _later_run(self, run: Run, row: Row) -> Outcome:
        column, self._of_earlier_run = await row.reuse()
        if column is None:
            raise RuntimeError(
                f"once {self._name!r} is incomplete: an earlier run has ended its transaction in the middle; undo any writes"
                f" that it has committed, then delete the row of ftq_once with the job_key "
                f"{self._key or run.item.idempotency_key!r}"
            )
        if not (found := outcome.decode(column)):
            raise RuntimeError(f"the outcome of once {self._name!r} is damaged or of a later version; upgrade this worker")
        return found

    async def _record(self, run: Run, database: Database, pushes: Pushes) -> Outcome:
        """Calls the function. Its scope gets the result, and the pushes of threads that have no context."""
        watch()
        with run.scope() as scope, following_search_path(database.connection):
            value = await self._call(database)
            of_other_threads = commands_of(run.output.owned_by([scope]))
        await pushes.finish_function(of_other_threads)
        # A coroutine hears of an interrupt by its cancellation, which it may have swallowed.
        if run.interrupt_pending or (database.is_async and run.interrupted):
            raise InterruptedError(f"once {self._name!r} is rolled back: its function was interrupted, so it may not be done")
        return Outcome(value, scope.value)

    async def _call(self, database: Database) -> bytes:
        self._called = True
        with guarded(database.connection), requiring_flush(database.connection), warning_of_others(database.connection):
            value = self._function(database.connection) if self.takes_connection else self._function()
            if database.is_async:
                value = await resolved(value)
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
