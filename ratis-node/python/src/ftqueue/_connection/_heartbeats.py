"""Sends the extensions of a client's workers, so that none waits behind bulk data. Java's `Heartbeats` is the same."""

import asyncio
from collections.abc import Callable
from dataclasses import replace

from ..commands import Command
from ..errors import Reason, RejectedError
from ._dispatcher import Dispatcher
from ._session import Request
from ._settings import Settings

#: A node lets no smaller request wait for a turn.
_BULK_BYTES = 32 << 10

#: Receives the error of an extension, or None.
Answered = Callable[[BaseException | None], None]


class Heartbeats:
    """Confined to the engine's thread.

    A node stops reading a connection while a large request waits for its turn, and a session executes its commands in order.
    So from the first extension that would have to wait, extensions have a second connection and session.
    """

    def __init__(self, settings: Settings, main: Dispatcher, loop: asyncio.AbstractEventLoop) -> None:
        self._settings, self._main, self._loop = settings, main, loop
        self._second: Dispatcher | None = None
        #: The `replacements` of the main connection, to which the second one belongs.
        self._second_from = 0
        self._flushing = False

    def send(self, extension: Command[None], lease_from: int, answered: Answered) -> None:
        """`answered` gets up to two answers, each in a turn of the loop of its own."""

        def answered_beside(error: BaseException | None) -> None:
            if isinstance(error, RejectedError) and error.reason is not Reason.LEASE_LOST:
                if not on_main and not error.reason.retryable:
                    self._submit(self._main, extension, lease_from, answered)
            else:
                answered(error)

        second = self._second_for(lease_from)
        # The cluster may have no space for another connection or session.
        on_main = not (second and second.is_served())
        if on_main:
            self._submit(self._main, extension, lease_from, answered)
        if second:
            self._submit(second, extension, 0, answered_beside)

    def _submit(self, over: Dispatcher, extension: Command[None], lease_from: int, answered: Answered) -> None:
        def finished(value: object, error: BaseException | None) -> None:
            self._loop.call_soon(answered, error)

        request = Request.of(extension, finished)
        request.lease_from = lease_from
        over.add(request)
        if not self._flushing:
            self._flushing = True
            self._loop.call_soon(self._flush)

    def _flush(self) -> None:
        self._flushing = False
        self._main.flush()
        if self._second:
            self._second.flush()

    def _second_for(self, lease_from: int) -> Dispatcher | None:
        if self._main.closed or lease_from != self._main.replacements:
            return None
        if self._second_from != lease_from:
            self.abort("the cluster was replaced")
            self._second_from = lease_from
        if not self._second and self._main.has_backlog(_BULK_BYTES):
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
