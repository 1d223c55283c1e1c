"""Leaves the take of a waiting worker with the node, which puts it into the log entry of the next push."""

import asyncio
import logging
import math
from collections.abc import Callable
from functools import partial
from typing import Any

from .._connection._engine import Engine, ItemWait, complete
from .._connection._session import Refusal, Request
from .._wire import _codec
from ..commands import Command, Queue
from ..errors import FtqError, OutcomeUnknownError, Reason, RejectedError
from ..items import Item

#: After a session was refused or has ended. The worker takes without one meanwhile.
_REOPEN_SECONDS = 30
_CLOSE_SECONDS = 1
#: The cluster remembers a shorter answer until the next take, which may be hours later.
_MOST_REMEMBERED_BYTES = 16 << 10
#: The number of a command that only acknowledges answers.
_NEVER = 2**63 - 1
_NOTHING = Command(b"", bytes)

log = logging.getLogger("ftqueue")


class TakeSession:
    """Numbers held takes. In the client's session, one would hold up acknowledgements. Confined to the engine's thread."""

    def __init__(self, engine: Engine) -> None:
        self._engine, self._dispatcher = engine, engine.dispatcher
        self._id, self._cluster, self._number = _codec.NO_POSITION, 0, 1
        self._opens_at = -math.inf
        self._opening: asyncio.Future[bytes] | None = None

    def is_open(self) -> bool:
        # In a later cluster, the same id can be another client's.
        return self._id != _codec.NO_POSITION and self._cluster == self._dispatcher.replacements

    def open_if_due(self) -> None:
        def opened(answer: "asyncio.Future[bytes]") -> None:
            self._opening = None
            if not answer.exception():
                self._id, self._cluster, self._number = answer.result(), self._dispatcher.replacements, 1

        if not self._opening and self._engine.loop.time() >= self._opens_at:
            self._id, self._opens_at = _codec.NO_POSITION, self._engine.loop.time() + _REOPEN_SECONDS
            self._opening = self.send(self.request(_codec.OPEN))
            self._opening.add_done_callback(opened)

    def request(self, kind: int, command: Command[Any] = _NOTHING) -> Request:
        """Returns a request of this session; a command has the next number."""
        request = Request(kind, command, lambda value, error: None)
        request.session = self._id
        if kind == _codec.COMMAND:
            request.number, request.acknowledged = self._number, self._number - 1
        return request

    def send(self, request: Request) -> "asyncio.Future[Any]":
        """Returns the future of the answer, which nobody has to read."""
        answer = self._engine.loop.create_future()
        answer.add_done_callback(lambda done: done.cancelled() or done.exception())
        request.callback = partial(complete, answer)
        if request.command is _NOTHING:
            self._dispatcher.add(request)
            self._engine.flush_soon()
        else:
            self._engine.heartbeats.ask(request)
        return answer

    def advance(self, reply: bytes = b"") -> None:
        """Notes that the next number is used."""
        self._number += 1
        if len(reply) > _MOST_REMEMBERED_BYTES and self.is_open():
            acknowledgement = self.request(_codec.COMMAND)
            acknowledgement.number = _NEVER
            self.send(acknowledgement)

    async def close(self) -> None:
        """Does not wait for the answer. If that fails, the session expires."""
        if self._opening:
            await asyncio.wait([self._opening], timeout=_CLOSE_SECONDS)
        if self._opening:
            self._opening.add_done_callback(lambda _: self._close())
        self._close()

    def _close(self) -> None:
        if self.is_open():
            self.send(self.request(_codec.CLOSE))
        self._id = _codec.NO_POSITION


class HoldingWait(ItemWait):
    """A wait with a held take. The node may execute that at any time, so each attempt has to begin with `held_items`."""

    def __init__(
        self, engine: Engine, queues: list[Queue], session: TakeSession, take: Callable[[], Command[list[Item]]]
    ) -> None:
        super().__init__(engine, queues)
        self._session, self._build = session, take
        self._take: Command[list[Item]] | None = None
        self._answer: bytes | Refusal | None = None
        self._forget: Callable[[], object] = lambda: None

    @property
    def followed_a_push(self) -> bool:
        """Whether the node has submitted the last take, which it does only at an empty queue."""
        return isinstance(self._answer, bytes)

    def _owes_attempt(self) -> bool:
        return self._take is not None

    def _sleeping(self) -> None:
        def answered(answer: bytes | Refusal | None) -> None:
            self._answer = answer
            self._wake(0)

        dispatcher = self._engine.dispatcher
        if self._take or not dispatcher.is_connected():
            return
        if self._session.is_open():
            self._take, self._answer = self._build(), None
            self._forget = dispatcher.hold(self._awaits, self._session.request(_codec.COMMAND, self._take), answered)
        else:
            self._session.open_if_due()

    async def held_items(self) -> list[Item]:
        """Gets the held take answered. Returns no items if another take has to decide. Raises RejectedError with QUEUE_EMPTY."""
        take, self._take = self._take, None
        self._forget()
        while take and self._session.is_open():
            try:
                reply = await self._reply(take)
            except FtqError as error:
                if isinstance(error, RejectedError) and error.reason is Reason.QUEUE_EMPTY:
                    self._session.advance()
                    raise
                if isinstance(error, OutcomeUnknownError) and (error.reason is None or error.reason.retryable):
                    log.warning("%s; the worker tries again", error)
                else:
                    await self._session.close()  # The refusal may be about this session only.
            else:
                self._session.advance(reply)
                return take.decode(reply)
        return []

    async def _reply(self, take: Command[list[Item]]) -> bytes:
        if isinstance(self._answer, bytes):
            return self._answer
        if self._answer and self._answer.reason is Reason.QUEUE_EMPTY:
            raise self._answer.error()
        reply: bytes = await self._session.send(self._session.request(_codec.COMMAND, Command(take.encoded, bytes)))
        return reply
