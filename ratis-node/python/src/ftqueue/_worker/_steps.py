"""The handler's side of checkpoints and steps. It is the same on threads, in tasks, in processes and in tests.

Each call is a coroutine. In a task the handler awaits it; elsewhere it blocks, and so ends without ever suspending.
"""

import asyncio
import inspect
import json
import time
from collections.abc import Callable, Coroutine, Iterable, Sequence
from concurrent.futures import Future
from typing import Any, NoReturn, Protocol

from .. import commands
from .._wire import _checkpoints, _task_bodies, _tracing
from .._wire._pushes import overtaken_batch
from ..errors import JobInterrupted, PermanentFailureError
from ..items import Lease
from . import _django_transactions
from ._once.database import resolved
from ._progress import ProgressReports
from ._results import Added, Block, Results, current_task, inside_once
from ._run import Message, Run, RunEnds, Save, StepBegins, TimedOut, Verdict, note_rollback

#: Bounds the wait of a stop or a failure for other steps, which may in turn wait for the handler.
_LONGEST_PAUSE_SECONDS = 10
_POLL_SECONDS = 0.02


class Job(Protocol):
    """The part of a WorkItem that its steps use."""

    id: str
    lease: Lease
    _saved: dict[str, bytes]
    _interrupted: bool
    _results: Results
    _run: Run


class Steps:
    """The checkpoints, steps and progress of one run. Thread-safe."""

    def __init__(self, item: Job) -> None:
        self._item, self._results, self._run = item, item._results, item._run
        self.progress = ProgressReports(item._run)
        #: Whether each name of this run is that of a step.
        self._names: dict[str, bool] = {}
        #: The steps that the worker is storing. A task that is cancelled meanwhile may call its step again.
        self._storing: dict[str, Future[Verdict]] = {}
        #: What each further call raises, since the run is over.
        self._ending: BaseException | None = None

    def checkpoint(self, name: str, value: object) -> Any:
        name = self._checked(name)
        call, encoded = f"checkpoint {name!r}", _checkpoints.encode(name, value)
        _refuse_unfinished(each.call for each in self._results.unstarted.copy().values() if each.call == call)
        self._claim(name, is_step=False)
        return self._start(call, lambda: self._checkpoint(name, encoded))

    def step(self, name: str, function: Callable[[], object]) -> Any:
        if not callable(function):
            _discard(function)
            raise TypeError(f"a step needs a function, not {type(function).__name__}; write 'lambda:' before the call")
        name = self._checked(name)
        self._claim(name, is_step=True)
        return self._start(f"step {name!r}", lambda: self._step(name, function))

    def raise_if_over(self) -> None:
        if self._ending:
            self._run.withdrawn |= type(self._ending) is JobInterrupted
            raise self._ending

    def finish(self) -> None:
        """For a handler that has returned: raises unless it is done."""
        self.raise_if_over()
        self._require_complete()
        self._require_finished_within(self._results)

    def wind_down(self) -> Any:
        """For a handler that has raised: lets running steps finish, as those that `gather` leaves behind. In a task, await it."""

        async def work() -> None:
            await self._pause_until(lambda: not self._results.open)
            self.progress.flush()

        self._results.abandoned = True
        return self._run_here(work())

    def _require_complete(self) -> None:
        if self._results.incomplete:
            raise RuntimeError(
                "another thread has pushed during a step that has failed, so the job must run again;"
                " to catch the failure of a step, push only from its own thread"
            )

    def _checked(self, name: str) -> str:
        self.raise_if_over()
        self._results._accepted(self._item.id)
        self._require_complete()
        name = _checkpoints.checked_name(name)
        # A stand-in stores nothing, so nothing can be ahead of a transaction.
        if inside_once.get() or (self._run.receive and (self._run.in_transaction or _django_transactions.is_any_open())):
            raise _in_transaction(name)
        return name

    def _claim(self, name: str, is_step: bool) -> None:
        with self._results.lock:
            if name in self._names and (is_step or self._names[name]):
                raise RuntimeError(f"the name of step {name!r} was used twice in one run; in a loop, add the row's id to it")
            self._names[name] = is_step

    def _is_async(self) -> bool:
        return current_task() not in (None, self._run.blocking_task)

    def _start(self, call: str, work: Callable[[], Coroutine[Any, Any, Any]]) -> Any:
        async def checkpoint_or_step() -> Any:
            del self._results.unstarted[work]
            return await work()

        self._results.expect_start(work, call)
        return self._run_here(checkpoint_or_step())

    def _run_here(self, work: Coroutine[Any, Any, Any]) -> Any:
        if self._is_async():
            return work
        try:
            work.send(None)
        except StopIteration as end:
            return end.value
        raise AssertionError("a blocking call has suspended")

    async def _checkpoint(self, name: str, value: bytes) -> None:
        if self._results.unstarted and self._is_async():
            # Calls that were given to tasks start now. Any other is work that this checkpoint would skip for good.
            await asyncio.sleep(0)
            _refuse_unfinished(each.call for each in self._results.unstarted.copy().values() if each.task is current_task())
        block = self._results.current()
        if not all(each.step for each in block.chain()[1:]):
            raise _in_transaction(name)
        await self._stop_if(await self._await(self._save(name, value, block.chain())), block)

    async def _step(self, name: str, function: Callable[[], object]) -> Any:
        try:
            if name in self._storing:
                await self._await(self._storing[name])
            if name not in self._item._saved:
                await self._run_step(name, function)
        except BaseException:
            del self._names[name]
            raise
        return json.loads(self._item._saved[name])

    async def _run_step(self, name: str, function: Callable[[], object]) -> None:
        with self._results.diverted(name) as block:
            if self._results.abandoned and block.outer is self._results:
                raise JobInterrupted("the handler has failed")
            await self._stop_if(await self._await(self._ask(StepBegins())), block)
            value = await self._call(name, function)
            self._require_finished_within(block)
            self._storing[name] = self._save(self._checked(name), _value_of_step(name, value), [block])
            block.sent = True
            stops = await self._await(self._storing[name])
            del self._storing[name]
            await self._stop_if(stops, block)

    async def _call(self, name: str, function: Callable[[], object]) -> object:
        try:
            value = function()
            while self._is_async() and inspect.isawaitable(value):
                value = await value
        except SystemExit as raised:
            note_rollback(raised, f"has ended step {name!r} before it was stored")
            raise
        if isinstance(value, Added):
            return None
        if _task_bodies.is_undone(value):
            _discard(value)
            remedy = "do the work in the function; an async one needs 'await item.step' in an async handler"
            raise TypeError(f"the function of step {name!r} has only returned a {type(value).__name__}; {remedy}")
        return value

    def _require_finished_within(self, block: Block) -> None:
        _refuse_unfinished(each.call for each in self._results.unstarted.copy().values() if each.block.is_within(block))
        inner = [each for each in self._results.open if each is not block and each.is_within(block)]
        _refuse_unfinished(f"step {each.step!r}" if each.step else "once" for each in inner)

    def _save(self, name: str, value: bytes, blocks: Sequence[Block]) -> Future[Verdict]:
        """Hands the results of the blocks to the worker. From then on they are stored, or else the run is over."""
        if excess := _checkpoints.excess({name: value}):
            self._end(PermanentFailureError(excess))
        with self._results.lock:
            others = [each for each in (self._results, *self._results.open) if not any(each is block for block in blocks)]
            orphans = [(block, each) for block in others for each in block.committed if each.orphaned]
            results = [command for each in (*(each.commands for _, each in orphans), *blocks) for command in each]
            committed = [*(each for _, each in orphans), *(each for block in blocks for each in block.committed)]
            sent = set(map(id, results))
            if results and (
                batch := overtaken_batch(results, [each for block in others for each in block if id(each) not in sent])
            ):
                remedy = "open, fill and close a batch either all in steps, or all outside them"
                raise PermanentFailureError(f"{name!r} would be stored before earlier calls for batch {batch!r}; {remedy}")
            save = Save(name, value, results, [each.serial for each in committed if each.serial and each.commands])
            checkpoints = [commands._checkpoint(self._item.lease, *each) for each in save.values(self._item._saved).items()]
            try:
                save = save._replace(results=_tracing.fitting(checkpoints, results))
            except ValueError as error:
                raise ValueError(f"{name!r} has too many pushes: {error}; save more often") from None
            stored = self._ask(save)
            for block, orphan in orphans:
                block.remove_committed(orphan)
            for block in blocks:
                block.clear()
                block.committed, block.guessed = [], False
            return stored

    def _ask(self, message: Message) -> Future[Verdict]:
        self.raise_if_over()
        self._results._accepted(self._item.id)
        if self._item._interrupted:
            why = "the handler was interrupted before its checkpoint or step"
            self._end(InterruptedError(why), (JobInterrupted if self._run.withdrawn else TimedOut)(why))
        answer: Future[Verdict] = Future()
        answer.set_running_or_notify_cancel()

        def reply(verdict: Verdict) -> None:
            if isinstance(verdict, BaseException):
                self._ending = self._ending or verdict
            elif isinstance(message, Save):
                self._item._saved.update(message.values(self._item._saved))
            answer.set_result(verdict)

        self._run.send(message, reply)
        return answer

    async def _await(self, answer: Future[Verdict]) -> bool:
        """Returns whether the worker stops."""
        if answer.done() and self._is_async():
            # Other tasks and a cancellation get their turn, however fast the answer is.
            await asyncio.sleep(0)
        verdict = await asyncio.wrap_future(answer) if self._is_async() else answer.result()
        self.raise_if_over()
        return verdict is True

    async def _stop_if(self, stops: bool, own: Block) -> None:
        """Nothing is stored after a stop, so it waits until the steps of other threads and tasks have come here too."""
        if not stops:
            return
        for block in own.chain():
            block.paused = True
        await self._pause_until(lambda: all(each.paused for each in self._results.open))
        self._end(JobInterrupted("the worker stops"))

    async def _pause_until(self, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + _LONGEST_PAUSE_SECONDS
        while not (self._ending or self._item._interrupted or condition()) and time.monotonic() < deadline:
            await resolved((asyncio.sleep if self._is_async() else time.sleep)(_POLL_SECONDS))

    def _end(self, cause: BaseException, raised: BaseException | None = None) -> NoReturn:
        self.raise_if_over()
        self._run.send(RunEnds(cause))
        self._ending = raised or cause
        self._run.withdrawn |= type(self._ending) is JobInterrupted
        raise self._ending


def _value_of_step(name: str, value: object) -> bytes:
    """A retry would only repeat the effects of the step."""
    try:
        return _checkpoints.encode(name, value)
    except TypeError as error:
        raise PermanentFailureError(f"a step has run, but {error}") from None


def _in_transaction(name: str) -> RuntimeError:
    remedy = "call checkpoint and step outside atomic() and once, and put those inside the step"
    return RuntimeError(f"{name!r} cannot be stored inside a database transaction, which could still roll back; {remedy}")


def _refuse_unfinished(calls: Iterable[str]) -> None:
    for call in calls:
        raise RuntimeError(f"{call} has not finished; in async code, await it, and wait for the threads and tasks that run steps")


def _discard(value: object) -> None:
    if inspect.iscoroutine(value):
        value.close()
