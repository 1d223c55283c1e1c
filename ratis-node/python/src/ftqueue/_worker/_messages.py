"""What a handler asks of its worker during a run, on another thread or through a pipe."""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from .._wire import _checkpoints
from ..commands import Command
from ..errors import JobInterrupted
from ..records import Progress

#: Tells the worker that the job of a handler process is a coroutine, so that it need not be killed.
CANCELLABLE = "cancellable"


class Save(NamedTuple):
    """A checkpoint with the results that it stores. With the name `ONCE`, it only carries these."""

    name: str
    value: bytes
    results: Sequence[Command[Any]]
    #: Of the committed effects among them: those that the item must remember, and those that are owed.
    serials: Sequence[int] = ()
    owed: Sequence[int] = ()

    def values(self, saved: _checkpoints.Saved) -> dict[str, bytes]:
        """Returns the checkpoints that it sets on an item which has these."""
        if self.serials or self.name == _checkpoints.ONCE:
            return {self.name: self.value, _checkpoints.ONCE: _checkpoints.with_serials(saved, self.serials)}
        return {self.name: self.value}


class MayGoOn(NamedTuple):
    """Asks whether the run may go on."""


class RunEnds(NamedTuple):
    """The cause decides how the item is settled, whatever the handler still does."""

    cause: BaseException


class TimedOut(JobInterrupted):
    """The one interrupt that is a failure of the job."""


Message = Save | MayGoOn | RunEnds | Progress
#: Whether the worker stops; or what the handler must raise, since its run is over.
Verdict = bool | BaseException
#: Is called once for each message, on any thread, and does not block. For a Progress, that is when the next may follow.
Reply = Callable[[Verdict], None]


def refuse_late(message: Message, reply: Reply) -> None:
    """Takes the messages of a handler that the worker no longer waits for."""
    reply(JobInterrupted("the worker has given the item back"))
