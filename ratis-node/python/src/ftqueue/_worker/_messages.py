"""What a handler asks of its worker during a run, on another thread or through a pipe."""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from ..commands import Command
from ..errors import JobInterrupted
from ..records import Progress

#: Tells the worker that the job of a handler process is a coroutine, so that it need not be killed.
CANCELLABLE = "cancellable"


class Save(NamedTuple):
    """A checkpoint with the results that it stores."""

    name: str
    value: bytes
    results: Sequence[Command[Any]]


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
