"""Waits until an item is done, dead or cancelled, or a batch is finished or blocked by its members.

Between its reads, a wait adds nothing to the log.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Generic, TypeVar

from .. import commands
from ..commands import Command, Queue
from ..errors import Reason, RejectedError, UnavailableError
from ..records import BatchInfo, QueuedItem
from ._engine import Engine, NodeWait, Waiting
from ._session import Callback

T = TypeVar("T")


@dataclass(frozen=True)
class Subject(Generic[T]):
    """How to read the state of an item or a batch, and which states end a wait."""

    read: Command[T]
    has_ended: Callable[[T], bool]


def of_item(queue: Queue, item_id: str) -> Subject[QueuedItem]:
    return Subject(commands.status(queue, item_id), lambda item: item.state in ("done", "dead", "cancelled"))


def of_batch(name: str) -> Subject[BatchInfo]:
    return Subject(commands.show_batch(name), lambda batch: batch.state == "finished" or batch.blocked_by_members)


class EndWait(NodeWait, Generic[T]):
    """Registers at the node before each read, so that an end is either in the answer or announced later."""

    def __init__(self, engine: Engine, subject: Subject[T], seconds: float) -> None:
        super().__init__(engine)
        self._subject, self._deadline = subject, engine.loop.time() + seconds

    def start(self, callback: Callback) -> Waiting:
        """Has the callback called with the last state, and returns how to end the wait early. Any thread."""
        self._engine.spawn(self._run, self.cancel, callback)
        return Waiting(partial(self._engine.post, self.cancel), UnavailableError)

    async def _run(self) -> T:
        state: T | None = None
        while True:
            try:
                state = await self._register_and_read()
                if self._subject.has_ended(state) or self._is_over():
                    return state
                await self._watch(self._deadline)
                if self._cancelled:
                    return state
            except (UnavailableError, RejectedError) as error:
                # A wait outlasts an outage, but a wrong address is reported after the client's timeout.
                final = state is None if isinstance(error, UnavailableError) else not error.reason.retryable
                if state is not None and isinstance(error, RejectedError) and error.reason is Reason.BUSY and self._is_over():
                    return state
                if final or self._is_over():
                    raise
            finally:
                self._leave_line()

    async def _register_and_read(self) -> T:
        engine, read = self._engine, self._subject.read
        async with engine.end_reads.turn(woken=self._woken.done()):
            self._woken = engine.loop.create_future()
            self._awaits = [engine.dispatcher.await_end(read.encoded, self._wake)]
            return await engine.execute(read)

    def _is_over(self) -> bool:
        return self._cancelled or self._engine.loop.time() >= self._deadline
