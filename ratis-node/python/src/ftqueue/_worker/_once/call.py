"""One call of `once`: it runs the function, or finds what an earlier run has stored."""

import asyncio
import inspect
import json
import logging
import time
import uuid
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from datetime import timedelta
from typing import Any
from urllib.parse import quote_plus

from ... import commands
from ..._connection._failures import MisuseError
from ..._wire import _checkpoints, _pushes, _serials, _tracing
from ...commands import Command, Duration
from ...errors import PermanentFailureError
from .. import _search_path
from .._output import Committed, commands_of
from .._presence import warn_once
from .._run import Run, inside_once
from .._sqlalchemy_writes import requiring_flush, warning_of_others
from . import dialects, drivers, known, outcome, owed, replays
from .cleanup import Cleanup
from .database import Database, resolved
from .guard import guarded
from .hooks import HookPushes
from .outcome import Outcome
from .row import MissingTableError, Row, RowGoneError
from .statements import following_savepoints

Key = str | int | uuid.UUID
KEEP = timedelta(days=7)

_RETRY_SECONDS = 0.05

log = logging.getLogger("ftqueue")
cleanup = Cleanup()


def once(
    run: Run | None, source: Any, name: str, function: Callable[..., object], key: Key | None, keep: Duration, push_once: bool
) -> Any:
    """Returns the value, or a coroutine for it if the connection is async. Without a run, `source` must be a Database."""
    call = _Call(name, function, key, keep, push_once)
    if drivers.is_engine(source) and not call.takes_connection:
        raise TypeError("with an engine, the function must take the connection of the transaction as its argument")
    if run:
        run.expect_start(call, "once")
        if noted := known.given.note(source):
            noted.usable_from = 0.0
    return drivers.finish(source, call.in_turn(run, source) if run else call.without_row(source))


class _Call:
    #: None in a test.
    _report: _serials.SentReport | None = None
    _owed: Committed | None = None
    #: An earlier run of this job has committed the effect.
    _of_earlier_run = False

    def __init__(self, name: str, function: Callable[..., object], key: Key | None, keep: Duration, push_once: bool) -> None:
        #: Each job with the key gets the pushes.
        self._shared = key is not None and not push_once
        self._name, self._function = _checked("name", name), function
        self._key = None if key is None else _checked("key", str(key) if type(key) is int or isinstance(key, uuid.UUID) else key)
        self._keep_millis = commands._millis("keep", keep, 3650)
        if self._keep_millis < 1000:
            raise ValueError(f"keep must be 1 second to 3650 days, not {keep}")
        if not callable(function):
            raise TypeError(f"once needs a function, not {type(function).__name__}; write 'lambda:' before the call")
        self.takes_connection = _needs_argument(function)
        self._called, self._hooks = False, HookPushes()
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
            try:
                self._hooks.settle(run, self._of_earlier_run)
            finally:
                effects.leave(self)
                inside_once.reset(token)

    async def _run(self, run: Run, source: Any) -> Any:
        effects, identity, scope = run.effects, (self._key or run.item.idempotency_key, self._name), run.output.current()
        earlier = effects.returned.get(identity)
        if earlier and self._key is None and not any(each.failed for each in earlier.chain()):
            raise RuntimeError(f"once {self._name!r} was called twice in one run; give each effect a name of its own")
        async with drivers.opened(source) as database:
            with self._hooks.during_call(run):
                found = await self._commit(run, database, identity[0])
            if self._of_earlier_run and not earlier and run.cluster:
                # That commit may have ended while this call waited.
                await owed.adopt(run, database, found=identity)
        effects.returned[identity] = scope
        effects.skipped += not self._called
        if self._owed:
            del effects.in_doubt[identity]
            await owed.add(run, self._owed, database.is_async)
        pushes_again = not found.for_other_jobs if self._called or self._of_earlier_run else self._shared
        if not earlier and pushes_again and found.steps and not _checkpoints.has_serial(run.saved, found.serial):
            effects.replayed.add(found.serial)
            run.add_committed(Committed(found.serial, found.steps))
        if not earlier and found.result is not None:
            run.set_result(found.result)
        run.require_live()
        return json.loads(found.value)

    async def without_row(self, database: Database) -> Any:
        # Released versions accept this, and a view with ATOMIC_REQUESTS may call a task directly.
        if await database.is_in_transaction():
            warn_once("once was called inside a transaction; in a worker that fails the job, so call it outside atomic()")
        async with database.transaction(with_hooks=True):
            return json.loads(await self._call(database))

    async def _commit(self, run: Run, database: Database, key: str) -> Outcome:
        cluster, item = run.cluster, run.item
        if await database.is_in_transaction() or (run.policy.may_crash and database.commits_later()):
            raise MisuseError(
                f"once {self._name!r} needs a transaction of its own, but the connection has one open, perhaps from a read;"
                " end that first, or move its statements into the function"
            )
        self._report = await owed.recent_report(run, database.is_async)
        await owed.adopt(run, database, owed.may_be_repeat(run, self._report))
        if cluster:
            await cleanup.run_if_due(database, cluster, self._keep_millis)
        job = f"{item.idempotency_key} {quote_plus(item.queue)}" if item.queue else ""
        try:
            return await self._with_row(run, database, Row(database, key, self._name, job, self._keep_millis))
        except MissingTableError:
            if run.policy.may_repeat:
                raise
        async with database.transaction(with_hooks=True):
            return self._split(run, await self._record(run, database))[0]

    async def _with_row(self, run: Run, database: Database, row: Row) -> Outcome:
        """Outlasts the database's lock timeout while another run has the row."""
        waits = False
        while True:
            try:
                with ExitStack() as until_committed:
                    async with database.transaction(with_hooks=True):
                        if not await row.insert():
                            return await self._later_run(run, row)
                        made = await self._first_run(run, database, row)
                        until_committed.enter_context(self._hooks.at_commit(run, database))
                        return made
            except Exception as error:
                if self._row_lost:
                    await row.mark_incomplete()
                if self._called or run.interrupted or not (isinstance(error, RowGoneError) or dialects.is_contention(error)):
                    raise
            if not waits:
                waits = True
                log.warning("once %r of item %s waits for another transaction", self._name, run.id)
            await resolved((asyncio.sleep if database.is_async else time.sleep)(_RETRY_SECONDS))

    async def _first_run(self, run: Run, database: Database, row: Row) -> Outcome:
        try:
            with _search_path.watching(row.switches):
                made, steps = self._split(run, await self._record(run, database))
        except Exception as error:
            # At a deadlock, it is the database that has rolled back.
            if not dialects.is_caused_by_contention(error) and not database.has_rolled_back() and await row.is_lost():
                raise self._rolled_back() from error
            raise
        if not await row.store(made.encode(run.item.batch)):
            self._row_lost = True
            raise self._rolled_back()
        if row.has_switched and self._key:
            warn_once(
                "the function of once switches schemas, so all tenants share its keys, and another tenant's job with the same"
                " key is skipped; put the tenant into the key"
            )
        if steps and self._report:
            await known.given.warn_if_unnamed(row.table)
            self._owed = await owed.insert(run, self._report, row, steps, database.is_async)
        elif made.steps and self._key and run.cluster:
            await replays.add_note(run, row, made)
        return made

    def _rolled_back(self) -> PermanentFailureError:
        """The function may have committed further writes, which each automatic retry would repeat."""
        return PermanentFailureError(
            f"the transaction of once {self._name!r} was rolled back inside the function; use a savepoint there, and before"
            " you retry the job, undo any writes that the function has committed by itself"
        )

    async def _later_run(self, run: Run, row: Row) -> Outcome:
        stored, self._of_earlier_run = await row.reuse()
        if stored is None:
            raise RuntimeError(
                f"once {self._name!r} is incomplete: an earlier run has ended its transaction in the middle; undo any writes"
                f" that it has committed, then delete the row of ftq_once with the job_key "
                f"{self._key or run.item.idempotency_key!r}"
            )
        if not (found := outcome.decode(stored, run.item.batch)):
            raise RuntimeError(f"the outcome of once {self._name!r} is damaged or of a later version; upgrade this worker")
        return found

    async def _record(self, run: Run, database: Database) -> Outcome:
        """Calls the function, and holds back what it adds to the item, since the transaction can still fail."""
        with run.scope() as scope, following_savepoints(database.connection):
            value = await self._call(database)
            steps = commands_of(run.output.plain_of([scope]))
        # A coroutine hears of an interrupt by its cancellation, which it may have swallowed.
        if run.interrupt_pending or (database.is_async and run.interrupted):
            raise InterruptedError(f"once {self._name!r} is rolled back: its function was interrupted, so it may not be done")
        return Outcome(value, scope.value, steps)

    def _split(self, run: Run, made: Outcome) -> tuple[Outcome, Sequence[Command[Any]]]:
        """Returns what a later call replays, and the steps that are owed. Raises ValueError if no request can carry them."""
        if not made.steps:
            return made, ()
        ack = commands.ack(run.item.lease, result=run.output.whole.value if made.result is None else made.result)
        head = [ack, commands._checkpoint(run.item.lease, _checkpoints.ONCE, b"[]")]
        steps = _tracing.fitting(head, made.steps)
        staying = commands_of(each for each in run.output.entries if not each.is_owed) if run.policy.may_crash else []
        # Such a close must wait for members that only a run can send.
        waiting = [each for each in steps if _pushes.closes_early(each, staying)]
        free = _pushes.with_their_opens([each for each in steps if each not in waiting], staying)
        if not self._report or (self._shared and waiting) or not _serials.count_fitting([_serials.guarded(1, free)]):
            if run.policy.may_crash and free:
                remedy = "push less in one call, and close batches outside it"
                warn_once(f"after a crash, the pushes of a once arrive only if the next run calls it again; {remedy}")
            return made._replace(steps=_tracing.fitting([*head, *staying], steps), serial=run.effects.next_serial()), ()
        replayed = steps if self._shared else waiting
        serial = run.effects.next_serial() if replayed else 0
        return made._replace(steps=replayed, serial=serial, for_other_jobs=self._shared), free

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
