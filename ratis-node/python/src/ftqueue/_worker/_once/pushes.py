"""The pushes of one call of `once`. Each is a row of the outbox in its transaction, so the database decides savepoints.

`item.push` is not awaited. So with an async driver, its row waits, and is written before the connection's next statement.
A hook after the commit is too late for a row. Its pushes are sent before the call returns, and the job remembers them.
"""

import logging
import secrets
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, nullcontext
from functools import partial
from typing import Any

from ..._connection._forms import execute
from ..._outbox import rows
from ..._outbox.tables import Outbox
from ..._wire import _pushes, _tracing
from ...commands import Command
from ...errors import FtqError
from ...items import Pushed
from .. import _django_transactions
from .._remembered import Execute
from .._run import Run, open_once
from . import dialects, drivers, interception, relays
from .database import Database

#: A test needs no outbox. This table only tells which of its pushes a savepoint has dropped.
_IN_A_TEST = "CREATE TEMPORARY TABLE IF NOT EXISTS ftq_pushed (number BIGINT)"

log = logging.getLogger("ftqueue")


class Pushes:
    """Without a run, it only knows whether the transaction is open. Any thread may call `take`."""

    def __init__(self, run: Run | None, database: Database) -> None:
        self.run, self._database, self._thread = run, database, threading.current_thread()
        #: Tells the database from others, if that has cost no statement.
        self.place: object = None
        #: The function's transaction has committed before, and with it the rows of its hooks.
        self.is_repeat = False
        self._has_returned = self._has_ended = False
        self._outbox: Outbox | None = None
        self._open_batches: set[bytes] = set()
        self._waiting: list[Command[Any]] = []
        self._failure: BaseException | None = None
        self._of_hooks: list[tuple[Command[Any], Sequence[_django_transactions.Hook]]] = []
        self._in_a_test: list[Command[Any] | None] = []
        self._first_number = 0 if run and run.cluster else secrets.randbits(62)

    @property
    def is_open(self) -> bool:
        return not self._has_ended and (not self._has_returned or self._database.is_before_commit())

    @contextmanager
    def taking(self) -> Iterator[None]:
        """Takes what the item gets in this context, for a block that ends after the commit."""
        database, token = self._database, open_once.set(self)
        try:
            with (
                interception.awaiting_first(database.connection, database.core, self._write_waiting)
                if database.is_async
                else nullcontext()
            ):
                yield
        finally:
            self._has_ended = True
            open_once.reset(token)

    def take(self, command: Command[Any]) -> bool:
        """Returns False after the call's end. Raises if the outbox cannot keep the command, or like the driver."""
        if not self.is_open:
            if not self._has_ended:
                self._of_hooks.append((command, _django_transactions.marks()))
            return not self._has_ended
        if not self.is_repeat:
            self._check(command)
            # No other thread may use a blocking connection, so its rows wait for the function's end.
            if self._database.is_async or threading.current_thread() is not self._thread:
                self._waiting.append(command)
            else:
                drivers.finish(None, self._write(command))
        return True

    def _check(self, command: Command[Any]) -> None:
        """The relay could come when a batch has finished."""
        assert self.run
        rows.insert(Outbox(self._database.dialect.kind), command)
        batch = _pushes.needed_batch(command)
        if opened := _pushes.opened_batch(command):
            self._open_batches.add(opened)
        elif command.encoded[0] == _pushes.CLOSE_BATCH and not _pushes.closes_early(command, self.run.output.commands()):
            self._open_batches.discard(batch)
        elif batch and batch not in self._open_batches:
            remedy = "return what is needed from the function, and push or close after once"
            raise RuntimeError(f"once cannot use batch {batch.decode()!r}, which its transaction has not opened; {remedy}")

    async def _write(self, command: Command[Any]) -> None:
        assert self.run
        database = await self._database.for_rows()
        if not self.run.cluster:
            await database.execute(_IN_A_TEST)
            await database.execute("INSERT INTO ftq_pushed VALUES (?)", self._first_number + len(self._in_a_test))
            self._in_a_test.append(command)
            return
        self._outbox = self._outbox or await relays.outbox_of(self.run, database, self.place)
        sql, parameters = rows.insert(self._outbox, command)
        await database.execute(sql, *parameters)

    async def _write_waiting(self) -> None:
        """The function may catch a failure, since it comes from a statement of its own."""
        waiting, self._waiting = self._waiting, []
        try:
            for command in waiting:
                await self._write(command)
        except BaseException as error:
            # Only a rollback to an earlier savepoint can follow, which would drop them too.
            if not dialects.is_aborted(error):
                self._failure = self._failure or error
                raise

    async def finish_function(self, of_other_threads: Sequence[Command[Any]]) -> None:
        """Writes all that still waits. Raises if a push of the function has no row."""
        for command in of_other_threads:
            self.take(command)
        await self._write_waiting()
        if self._failure:
            raise self._failure
        if self._in_a_test:
            database = await self._database.for_rows()
            await database.execute(_IN_A_TEST)
            kept = {number for (number,) in (await database.execute("SELECT number FROM ftq_pushed")).rows}
            self._in_a_test = [
                each if number in kept else None for number, each in enumerate(self._in_a_test, self._first_number)
            ]

    def commit_begins(self) -> None:
        self._has_returned = True

    def committed(self) -> None:
        if self.run and (store := self.run.policy.store):
            for command in filter(None, self._in_a_test):
                store(command)

    async def settle(self, effect: tuple[str, str], with_hooks: bool) -> None:
        """Is called after any end of the transaction. `effect` tells the pushes of its hooks from those of other calls."""
        assert self.run
        if self._outbox:
            relays.wake(self.run, self._outbox)
        if with_hooks and self._has_returned:
            late = self._waiting + _django_transactions.not_rolled_back(self._of_hooks)
            if late:
                await _send(self.run, repr(effect).encode(), late, self._database.is_async)


async def _send(run: Run, effect: bytes, commands: list[Command[Any]], suspends: bool) -> None:
    """A retry may skip the hook. So what cannot be sent now stays with the run, whose acknowledgement waits for the cluster."""
    try:
        while commands and (push := _pushes.read_push(commands[0].encoded)):
            send: Execute = partial(execute, run.cluster, suspends=suspends) if run.cluster else partial(_store, run, commands[0])
            plain = _pushes.read_push(_tracing.untraced(commands[0]).encoded) or push
            await run.calls.push(effect + plain.with_ids(timed=False).encoded, push.with_ids(), send)
            del commands[0]
    except FtqError as error:
        log.warning("a push of a hook of once waits for the next checkpoint or the end of item %s: %s", run.id, error)
    for command in commands:
        run.add(command)


async def _store(run: Run, command: Command[Any], with_ids: object) -> Pushed:
    assert run.policy.store
    run.policy.store(command)
    return Pushed(True, 0)
