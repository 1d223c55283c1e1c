"""One delivery of a job, from its take until it is settled. `Run` owns all of its state; the `WorkItem` is only its public face.

    RUNNING -> ENDING -> RETURNED -> SETTLING -> SETTLED

A run only moves to the right, and may skip states. Its handler and its worker share it. A handler process has a second one, and
messages keep the two in step. These must stay true:

- What a handler adds is stored, or the job is not acknowledged. After RETURNED, adding raises.
- From ENDING on, `ending` decides the settlement, whatever the handler returns or catches.
"""

import asyncio
import logging
import math
import os
import weakref
from collections.abc import Awaitable, Callable, Iterator, Mapping
from concurrent.futures import Future
from contextlib import contextmanager
from contextvars import Context, ContextVar
from enum import IntEnum, auto
from typing import Any, NamedTuple, NoReturn, Protocol, TypeVar

from .. import commands
from .._connection._failures import MisuseError
from .._connection._forms import BothForms
from .._outbox.tables import Outbox
from .._wire import _checkpoints, _task_bodies
from ..commands import Command
from ..errors import FtqError, JobInterrupted
from ..items import Item
from ..records import Progress
from . import _clock
from ._effects import Effects
from ._limits import Limits
from ._messages import Message, Reply, RunEnds, Save, TimedOut, Verdict, refuse_late
from ._output import Added, PendingOutput, ReturnValue, Scope, handled
from ._remembered import Memory, RememberedCalls
from ._rules import Cause, Decision

T = TypeVar("T")

#: True during a call of `once`, including the commit hooks of its database.
inside_once = ContextVar("ftqueue inside once", default=False)
#: The pushes of the call of `once` whose transaction this thread or task has.
open_once: ContextVar["OncePushes | None"] = ContextVar("ftqueue open once", default=None)

log = logging.getLogger("ftqueue")


class State(IntEnum):
    #: The handler decides.
    RUNNING = auto()
    #: A stop, a refusal or a lost lease has decided, and the handler has not ended yet.
    ENDING = auto()
    #: The handler has returned or raised.
    RETURNED = auto()
    #: The worker no longer waits for the handler, and acknowledges the item or gives it back.
    SETTLING = auto()
    SETTLED = auto()


class Cluster(BothForms, Protocol):
    """A blocking `Client`."""

    def submit(self, command: Command[T]) -> Future[T]: ...


class FailureHolder(Protocol):
    """A handler process that keeps the exception of its last job, and runs no other until it is released."""

    def report(self, line: str) -> Awaitable[bool]:
        """Has it log the death of that job. The answer says whether it did."""

    def release(self) -> None: ...


class StepsOfRun(Protocol):
    """What the end of a handler needs of its `Steps`."""

    def finish(self) -> None: ...

    def wind_down(self) -> Any: ...


class OncePushes(Protocol):
    """What a run needs of the `Pushes` of a call of `once`."""

    @property
    def run(self) -> "Run | None": ...

    @property
    def is_open(self) -> bool: ...

    def take(self, command: Command[Any]) -> bool: ...


class Unstarted(NamedTuple):
    """A call that has returned a coroutine, and where it was made."""

    call: str
    scope: Scope
    task: object


class Policy(NamedTuple):
    """What a run may assume about its surroundings. The defaults are those of a worker, and a test kit passes in others."""

    #: Whether the job can run again. If not, `once` needs no table.
    may_repeat: bool = True
    #: Takes the pushes of `once`, if there is no outbox and no cluster.
    store: Callable[[Command[Any]], None] | None = None
    #: The task that calls a blocking handler.
    blocking_task: object = None
    #: What remembers the job's calls, if no cluster does.
    memory: Memory | None = None


class Run:
    """Times are those of `_clock.now`."""

    state = State.RUNNING

    # ---- Set before the handler starts.
    item: Item
    id = ""
    limits = Limits()
    same_group = False
    #: The cluster of the worker; None in a test. A handler process connects at its first use.
    cluster: Cluster | None = None
    #: How often the worker's cluster had been replaced at the take.
    lease_from = 0
    #: The number of the take that delivered it.
    take = 1
    policy = Policy()
    #: Takes the messages of checkpoints, steps and progress: the worker, the pipe to it, or a test.
    receive: Callable[[Message, Reply], None] | None = None
    #: Runs an action on the thread of `receive`, if that needs a certain one. Raises FtqError if that thread has ended.
    post: Callable[[Callable[[], object]], None] | None = None
    #: In a handler process: sends the worker a message that has no answer.
    tell: Callable[[object], None] | None = None
    #: In a handler process: waits for the worker's answer to `relays.relayed`.
    relayed_by_worker: Callable[[Outbox, bool], tuple[Outbox, bool]] | None = None

    # ---- The interrupt.
    interrupted = False
    #: The handler knows of the interrupt, and has not cleared it.
    interrupt_pending = False
    #: A stop, a cancellation or a lost lease has interrupted the handler, so what it raises is no failure of the job.
    withdrawn = False
    #: Cancels the coroutine that the handler waits for. Any thread may call it.
    cancel: Callable[[], object] | None = None

    # ---- Written by the handler's threads.
    #: From the first checkpoint, step or progress on.
    steps: StepsOfRun | None = None
    #: A hook has opened a transaction of Django around the task, which an async task cannot see from its thread.
    in_transaction = False
    #: What each further checkpoint, step and effect raises.
    raising: BaseException | None = None
    #: The job will not be done by this run, so what the handler adds too late is no loss.
    abandoned = False
    #: What a task has raised, and its context variables at that moment. An error tracker reads both.
    failure: tuple[BaseException, Context] | None = None
    #: Has only the variables that make this attempt's span the current one. Run code in a copy of it.
    span_context = Context()
    #: The handler has returned a str or bytes, which is no result.
    returned_text = False
    #: The framework of the task has been told of its failure.
    task_failed = False
    _effects: Effects | None = None
    _calls: RememberedCalls | None = None
    _pid: int | None = None

    # ---- Written by the engine's thread.
    deadline = extend_at = ending_at = math.inf
    #: When the answer to its take arrived.
    taken_at = 0.0
    #: Since when its work is not stored.
    started_at = 0.0
    overdue = has_saved = outlasts_cancellation = False
    #: The log says that the job is dead or cancelled. Its report may still keep the run.
    end_is_logged = False
    #: The refusal which has said that the lease is lost.
    lost: BaseException | None = None
    ending: BaseException | None = None
    #: The last that the handler has reported.
    progress: Progress | None = None
    #: What the rules have said of a refused acknowledgement or checkpoint.
    decided: tuple[Cause, Decision] | None = None
    #: Its newest checkpoint that the cluster has not answered. Each waits for the one before.
    saving: "asyncio.Task[None] | None" = None
    #: The handler process that has `failure`.
    holder: FailureHolder | None = None

    def __init__(self) -> None:
        self.output = PendingOutput()
        #: By a token of each call, which removes it when it starts.
        self.unstarted: dict[object, Unstarted] = {}
        #: The transactions of SQLAlchemy that the job has used, and in which scopes.
        self.transactions: dict[Any, set[Scope]] = {}
        #: The batches that the handler's pushes name.
        self.batches: set[object] = set()

    def __reduce__(self) -> tuple[Any, ...]:
        """A copy refuses all results until it has `begin`."""
        return Run, (), {name: getattr(self, name) for name in ("id", "same_group", "lease_from", "interrupted")}

    def __str__(self) -> str:
        """Returns what follows the word 'item' in a log line."""
        task = _task_bodies.task_of(self.item.body)
        return f"{self.id} of queue {self.item.queue!r}" + (f" (task {task[:200]!r})" if task else "")

    @property
    def saved(self) -> dict[str, bytes]:
        """The JSON text of each stored checkpoint, also of reserved ones."""
        return self.item._saved

    @property
    def effects(self) -> Effects:
        with self.output.lock:
            self._effects = self._effects or Effects()
            return self._effects

    @property
    def calls(self) -> RememberedCalls:
        with self.output.lock:
            self._calls = self._calls or RememberedCalls(self.item.lease, self.policy.memory)
            return self._calls

    @property
    def is_here(self) -> bool:
        """False in a fork of the handler, which has only a copy of the run, of its counts and of its transaction."""
        return self._pid == os.getpid()

    @property
    def in_once(self) -> bool:
        """Whether a push of this thread or task joins the transaction of a `once`."""
        pushes = open_once.get()
        return pushes is not None and pushes.run is self and self.is_here and pushes.is_open

    # ---- The states.

    def begin(self, item: Item) -> None:
        """Makes it the run of this item in this process."""
        self.item, self.id, self._pid = item, item.id, os.getpid()

    def end(self, cause: BaseException) -> None:
        """The first cause counts."""
        self.ending, self.ending_at = self.ending or cause, min(self.ending_at, _clock.now())
        self._advance(State.ENDING)

    def close(self) -> None:
        """Notes that the handler has returned or raised."""
        self._advance(State.RETURNED)
        if self.output.entries:
            self.output.drop_rolled_back(of_all_threads=True)
        if self._effects and (skipped := self._effects.skipped):
            log.info("item %s has skipped %d of its calls of once, whose effects had committed before", self.id, skipped)
        if self._calls and (skipped := self._calls.skipped):
            log.info("item %s has skipped %d of its pushes, which an earlier run had stored", self.id, skipped)

    def leave_handler(self) -> None:
        self.abandoned, self.receive = self.abandoned or self.ending is not None, refuse_late
        self._advance(State.SETTLING)

    def settled(self) -> None:
        """Drops what refers back to the item, so that its body is freed without the garbage collector."""
        if self.holder:
            self.holder.release()
        self.failure = self.holder = None
        self.item = weakref.proxy(self.item)
        self._advance(State.SETTLED)

    def _advance(self, state: State) -> None:
        with self.output.lock:
            self.state = max(self.state, state)

    @property
    def awaits_handler(self) -> bool:
        return self.state < State.SETTLING

    @property
    def is_live(self) -> bool:
        """Whether it accepts results."""
        return self.state < State.RETURNED and self.is_here

    # ---- Time and interrupts.

    def limit(self, limits: Limits) -> None:
        """Applies the options of the job's task. Its timeout begins now."""
        self.limits = limits
        if limits.timeout:
            self.restart_timeout(limits.timeout)
        if self.tell and any(limits):
            self.tell(limits)

    def restart_timeout(self, seconds: float) -> None:
        with self.output.lock:
            self.deadline = self.deadline if self.overdue else _clock.now() + seconds

    def postpone_timeout(self, seconds: float) -> None:
        with self.output.lock:
            self.deadline += 0 if self.overdue else seconds

    def interrupt(self, withdrawn: bool) -> None:
        self.withdrawn, self.interrupted = self.withdrawn or withdrawn, True

    def notice_interrupt(self) -> bool:
        interrupted = self.interrupt_pending = self.interrupted
        return interrupted

    # ---- What the handler adds.

    def inherited(self, options: Mapping[str, Any]) -> dict[str, Any]:
        """Returns what a push with these options gets from the job."""
        group = self.item.group if self.same_group and self._pid and options.get("group") is None else None
        return {"group": group} if group else {}

    def add(self, command: Command[Any]) -> Added:
        """Raises like `require_live`, and inside `once` like its `take`."""
        pushes = open_once.get()
        # Checked afterwards, so that a result is never both accepted and too late.
        if self.is_live and not (pushes and pushes.run is self and pushes.take(command)):
            self.output.add(command)
        return self.require_live()

    def set_result(self, value: bytes) -> Added:
        """Raises like `require_live`, and RuntimeError inside a step."""
        if self.is_live:
            self.output.set_value(value)
        return self.require_live()

    def note_stored(self, save: Save) -> None:
        with self.output.lock:
            self.saved[save.name] = save.value

    def acknowledgement(self) -> Command[bool | None]:
        result = self.output.whole.value
        return commands.ack(self.item.lease, result=result, keep=not isinstance(result, ReturnValue))

    @contextmanager
    def scope(self, step: str | None = None) -> Iterator[Scope]:
        """As `PendingOutput.scope`. The code in it can tell its job, also on a thread of a pool."""
        with self.output.scope(step) as scope:
            token = handled.set(self.item if self.receive else handled.get())
            try:
                yield scope
            finally:
                handled.reset(token)

    def expect_start(self, token: object, call: str) -> None:
        """Notes a call that does nothing unless it is awaited."""
        self.unstarted[token] = Unstarted(call, self.output.by_context(), current_task())

    def require_live(self) -> Added:
        """Raises MisuseError in a copy, in another process, and after the handler's end."""
        if not self.is_here:
            why = "this is a copy of the item, as in a process pool; push in the handler itself, or use work(processes=N)"
        elif self.state < State.RETURNED:
            return Added()
        elif self.abandoned:
            raise JobInterrupted("the run is over")
        else:
            why = "its handler has ended; a handler must wait for its threads and tasks"
        error = MisuseError(f"a result of item {self.id} is refused: {why}")
        # The future of a pool is rarely read.
        log.error("%s", error)
        raise error

    def require_finished(self) -> None:
        """Raises if the handler, which has returned, has left a checkpoint, a step or a call of `once` undone."""
        self.raise_if_over()
        unawaited = self.unstarted and any(each.call == "once" for each in self.unstarted.copy().values())
        if unawaited or (self._effects and self._effects.are_running):
            raise MisuseError("the handler returned before its call of once had ended; with an async connection, await it")
        if self.steps:
            self.steps.finish()

    def wind_down(self) -> Any:
        """Is called for a handler that has raised. In a task, await it."""
        self.abandoned |= bool(self.steps or self._effects)
        return self.steps.wind_down() if self.steps and self.is_live else Added()

    # ---- What the handler asks of its worker.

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

    def ask(self, message: Message) -> Future[Verdict]:
        """Raises like `require_going_on`. The results of a save are then stored, or else the run is over."""
        self.require_going_on()
        answer: Future[Verdict] = Future()
        answer.set_running_or_notify_cancel()
        calls = self._calls if isinstance(message, Save) and message.name != _checkpoints.ONCE else None
        if calls:
            calls.checkpoint_begins(answer)

        def reply(verdict: Verdict) -> None:
            if isinstance(verdict, BaseException):
                self.raising = self.raising or verdict
            elif isinstance(message, Save):
                self.note_stored(message)
                if calls:
                    calls.checkpoint_is_stored(answer)
            answer.set_result(verdict)

        self.send(message, reply)
        return answer

    async def verdict(self, answer: Future[Verdict], suspends: bool) -> bool:
        """Returns whether the worker stops. It blocks unless it `suspends`."""
        if answer.done() and suspends:
            # Other tasks and a cancellation get their turn, however fast the answer is.
            await asyncio.sleep(0)
        verdict = await asyncio.wrap_future(answer) if suspends else answer.result()
        self.raise_if_over()
        return verdict is True

    def require_going_on(self) -> None:
        """Raises unless a checkpoint, a step or an effect may begin."""
        self.raise_if_over()
        self.require_live()
        if self.interrupted:
            why = "the handler was interrupted before its checkpoint, step or once"
            self.end_here(InterruptedError(why), (JobInterrupted if self.withdrawn else TimedOut)(why))

    def end_here(self, cause: BaseException, raised: BaseException | None = None) -> NoReturn:
        """Ends the run from a thread of the handler."""
        self.raise_if_over()
        self.send(RunEnds(cause))
        self.raising = raised or cause
        self.withdrawn |= type(self.raising) is JobInterrupted
        raise self.raising

    def raise_if_over(self) -> None:
        """Raises what the run has ended with, which the handler may have caught or wrapped."""
        if self.raising:
            self.withdrawn |= type(self.raising) is JobInterrupted
            raise self.raising


def run_of(item: Any) -> Run:
    """Returns the run of a WorkItem."""
    run: Run = item._run
    return run


def current_run() -> Run | None:
    """Returns the run whose handler has this thread or task."""
    item = handled.get()
    return None if item is None else run_of(item)


def current_task() -> object:
    """Returns None outside a task."""
    return asyncio.current_task() if asyncio._get_running_loop() else None
