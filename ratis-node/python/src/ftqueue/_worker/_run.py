"""What a handler and its worker tell each other about one run of a job, apart from its results."""

from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import Future
from contextvars import Context
from typing import Any, NamedTuple, Protocol, TypeVar

from .. import commands
from .._wire import _checkpoints
from ..commands import Command, Duration
from ..errors import FtqError, JobInterrupted, PermanentFailureError
from ..records import Progress
from . import _clock
from ._results import Committed

T = TypeVar("T")

#: The attribute that `note_rollback` sets.
ROLLED_BACK = "_ftqueue_rolled_back"
#: Tells the worker that the job of a handler process is a coroutine, so that it need not be killed.
CANCELLABLE = "cancellable"


def note_rollback(raised: BaseException | None, effect: str = "has rolled back a database transaction") -> None:
    """Notes that this exception has undone work. If it is an exit with code 0, its job becomes a dead letter."""
    if isinstance(raised, SystemExit) and not hasattr(raised, ROLLED_BACK):
        setattr(raised, ROLLED_BACK, effect)


def timeout_seconds(timeout: Duration) -> float:
    """Raises TypeError or ValueError for a wrong timeout."""
    return commands._within("timeout in milliseconds", commands._millis("timeout", timeout), 1, 2**40) / 1000


def backoff_seconds(backoff: tuple[Duration, Duration]) -> tuple[float, float]:
    """Raises TypeError or ValueError for a wrong backoff."""
    form = "backoff is the first and the longest delay, such as (1, 600)"
    try:
        first, longest = backoff
    except (TypeError, ValueError) as error:
        raise type(error)(form) from None
    delays = commands._millis("backoff", first) / 1000, commands._millis("backoff", longest) / 1000
    if delays[0] > delays[1]:
        raise ValueError(form)
    return delays


class Limits(NamedTuple):
    """The options of one task, in seconds. None leaves one to the queue or the worker."""

    max_deliveries: int | None = None
    timeout: float | None = None
    backoff: tuple[float, float] | None = None

    @staticmethod
    def of(max_deliveries: int | None, timeout: Duration | None, backoff: tuple[Duration, Duration] | None) -> "Limits":
        """Raises TypeError or ValueError for a wrong option."""
        return Limits(
            None if max_deliveries is None else commands._within("max_deliveries", max_deliveries, 1, 2**31 - 1),
            None if timeout is None else timeout_seconds(timeout),
            None if backoff is None else backoff_seconds(backoff),
        )

    def used_up(self, deliveries: int) -> PermanentFailureError | None:
        """Returns why a job that has failed in so many deliveries is dead; None if it gets another."""
        if self.max_deliveries and deliveries >= self.max_deliveries:
            return PermanentFailureError(f"the task has used its {self.max_deliveries} deliveries")
        return None


class Cluster(Protocol):
    """A blocking `Client`."""

    def submit(self, command: Command[T]) -> Future[T]: ...

    def _execute(self, command: Command[T]) -> T: ...


class FailureHolder(Protocol):
    """A handler process that keeps the exception of its last job, and runs no other until it is released."""

    def report(self, line: str) -> Awaitable[bool]:
        """Has it log the death of that job. The answer says whether it did."""

    def release(self) -> None: ...


class Save(NamedTuple):
    """A checkpoint with the results that it stores. `serials` are of the calls of `once` among them."""

    name: str
    value: bytes
    results: Sequence[Command[Any]]
    serials: Sequence[int]

    def values(self, saved: _checkpoints.Saved) -> dict[str, bytes]:
        """Returns the checkpoints that it sets on an item which has these."""
        of_once = {_checkpoints.ONCE: _checkpoints.with_serials(saved, self.serials)} if self.serials else {}
        return {self.name: self.value, **of_once}


class StepBegins:
    """Asks whether the run may go on."""


class RunEnds(NamedTuple):
    """The cause decides how the item is settled, whatever the handler still does."""

    cause: BaseException


class TimedOut(JobInterrupted):
    """The one interrupt that is a failure of the job."""


Message = Save | StepBegins | RunEnds | Progress | Committed
#: Whether the worker stops; or what the handler must raise, since its run is over.
Verdict = bool | BaseException
#: Is called once for each message, on any thread, and does not block. For a Progress, that is when the next may follow.
Reply = Callable[[Verdict], None]


class Run:
    """A handler process and its worker each have one for a job. On threads and tasks, both share it."""

    limits = Limits()
    #: The cluster of the worker; None in a test. A handler process connects at its first use.
    cluster: Cluster | None = None
    #: When the run times out, by `_clock.now`, if its timeout has restarted since the take.
    deadline: float | None = None
    #: What a task has raised, and its context variables at that moment. An error tracker reads both.
    failure: tuple[BaseException, Context] | None = None
    #: In the worker: how often its cluster had been replaced at the take.
    lease_from = 0
    #: The handler has ended with `sys.exit(0)`.
    exited = False
    #: The framework of the task has been told of its failure.
    task_failed = False
    #: Cancels the coroutine that the handler waits for. Any thread may call it.
    cancel: Callable[[], object] | None = None
    #: In a handler process: sends a message to the worker.
    tell: Callable[[object], None] | None = None
    #: In the worker: the handler process that has `failure`.
    holder: FailureHolder | None = None
    #: The `Steps` of the handler, from its first checkpoint, step or progress on.
    steps: Any = None
    #: Takes the messages of checkpoints, steps and progress: the worker, the pipe to it, or a test.
    receive: Callable[[Message, Reply], None] | None = None
    #: Runs an action on the thread of `receive`, if that needs a certain one. Raises FtqError if that thread has ended.
    post: Callable[[Callable[[], object]], None] | None = None
    #: A stop, a cancellation or a lost lease has interrupted the handler, so what it raises is no failure of the job.
    withdrawn = False
    #: A hook has opened a transaction of Django around the task, which an async task cannot see from its thread.
    in_transaction = False
    #: The task of a test that calls a blocking handler.
    blocking_task: object = None

    def __reduce__(self) -> tuple[Any, ...]:
        return Run, ()

    def limit(self, limits: Limits) -> None:
        """Applies the options of the job's task. Its timeout begins now."""
        self.limits = limits
        if limits.timeout:
            self.restart_timeout(limits.timeout)
        if self.tell and any(limits):
            self.tell(limits)

    def send(self, message: Message, reply: Reply = lambda verdict: None) -> None:
        """Any thread of the handler may call it. Without a receiver, nothing is stored."""
        if not (receive := self.receive):
            reply(False)
        elif not self.post:
            receive(message, reply)
        else:
            try:
                self.post(lambda: receive(message, reply))
            except FtqError as error:
                reply(JobInterrupted(str(error)))

    def restart_timeout(self, seconds: float) -> None:
        self.deadline = _clock.now() + seconds

    def settled(self) -> None:
        """Drops the failure, whose frames refer to the item."""
        if self.holder:
            self.holder.release()
        self.failure = self.holder = None
