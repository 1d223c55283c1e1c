"""Sends the extensions of a client's workers, so that none waits behind bulk data. Java's `Heartbeats` is the same."""

import asyncio
from collections.abc import Callable
from dataclasses import replace

from ..commands import Command
from ..errors import Reason, RejectedError
from ._dispatcher import BULK_BYTES, Dispatcher
from ._session import Request
from ._settings import Settings

#: Receives the error of an extension, or None.
Answered = Callable[[BaseException | None], None]


class Heartbeats:
    """Confined to the engine's thread.

    A node stops reading a connection while a large request waits for its turn, and a session executes its commands in order.
    So from a worker's first large request, or the first extension that would have to wait, extensions have a second connection
    and session. Questions about earlier requests use that connection too, since an answer can hold a new lease.
    """

    def __init__(self, settings: Settings, main: Dispatcher, loop: asyncio.AbstractEventLoop) -> None:
        self._settings, self._main, self._loop = settings, main, loop
        self._second: Dispatcher | None = None
        #: The `replacements` of the main connection, to which the second one belongs.
        self._second_from = 0
        self._flushing = False

    def send(self, extension: Command[None], lease_from: int, answered: Answered, before_bulk: bool = False) -> None:
        """`answered` gets up to two answers, each in a turn of the loop of its own.

        An extension `before_bulk` precedes a large request, and gives the second connection a whole lease to open.
        """

        def answered_beside(error: BaseException | None) -> None:
            if isinstance(error, RejectedError) and error.reason is not Reason.LEASE_LOST:
                if not on_main and not error.reason.retryable:
                    self._submit(self._main, extension, lease_from, answered)
            else:
                answered(error)

        second = self._second_for(lease_from, before_bulk)
        # The cluster may have no space for another connection or session.
        on_main = not (second and second.is_served())
        if on_main:
            self._submit(self._main, extension, lease_from, answered)
        if second:
            self._submit(second, extension, 0, answered_beside)

    def is_apart(self) -> bool:
        """Tells whether extensions go over the second connection alone."""
        return bool(self._second and self._second.is_served())

    def ask(self, request: Request) -> None:
        """Sends a request that has its number already. A small one passes bulk data."""
        passes = len(request.command.encoded) < BULK_BYTES and self._main.has_backlog(BULK_BYTES)
        if second := self._second_for(self._main.replacements, True) if passes else None:
            second.connect()
        self._add(second if second and second.is_connected() else self._main, request)

    def _submit(self, over: Dispatcher, extension: Command[None], lease_from: int, answered: Answered) -> None:
        def finished(value: object, error: BaseException | None) -> None:
            self._loop.call_soon(answered, error)

        request = Request.of(extension, finished)
        request.lease_from = lease_from
        self._add(over, request)

    def _add(self, over: Dispatcher, request: Request) -> None:
        over.add(request)
        if not self._flushing:
            self._flushing = True
            self._loop.call_soon(self._flush)

    def _flush(self) -> None:
        self._flushing = False
        if self._second:
            self._second.flush()
        self._main.flush()

    def _second_for(self, lease_from: int, is_needed: bool) -> Dispatcher | None:
        if self._main.closed or lease_from != self._main.replacements:
            return None
        if self._second_from != lease_from:
            self.abort("the cluster was replaced")
            self._second_from = lease_from
        if not self._second and (is_needed or self._main.has_backlog(BULK_BYTES)):
            # The configured nodes may all have been replaced, and their addresses may lead to another cluster.
            addresses, cluster_id = self._main.whereabouts()
            self._second = Dispatcher(replace(self._settings, addresses=addresses, cluster_id=cluster_id), self._loop)
        return self._second

    async def close(self, seconds: float) -> None:
        """Closes the second session and its connection, if there is one."""
        if self._second:
            await self._second.close(seconds)

    def abort(self, why: str) -> None:
        """Drops the second connection, if there is one."""
        second, self._second = self._second, None
        if second:
            second.abort(why)
