"""The handler's side of checkpoints and steps. It is the same on threads, in tasks, in processes and in tests.

Each call is a coroutine. In a task the handler awaits it; elsewhere it blocks, and so ends without ever suspending.
"""

import asyncio
import inspect
import json
import time
from collections.abc import Callable, Coroutine, Iterable, Sequence
from concurrent.futures import Future
from typing import Any

from .. import commands
from .._connection._forms import finished
from .._wire import _checkpoints, _task_bodies, _tracing
from .._wire._pushes import overtaken_batch
from ..errors import JobInterrupted, PermanentFailureError
from . import _django_transactions, _driver_transactions, _sqlalchemy_writes
from ._messages import MayGoOn, Save, Verdict
from ._once.database import resolved
from ._output import Added, Scope, commands_of
from ._progress import ProgressReports
from ._run import Run, current_task, inside_once

#: Bounds the wait of a stop or a failure for other steps, which may in turn wait for the handler.
_LONGEST_PAUSE_SECONDS = 10
_POLL_SECONDS = 0.02


class Steps:
    """The checkpoints, steps and progress of one run. Thread-safe."""

    def __init__(self, run: Run) -> None:
        self._run, self._output = run, run.output
        self.progress = ProgressReports(run)
        #: Whether each name of this run is that of a step.
        self._names: dict[str, bool] = {}
        #: The steps that the worker is storing. A task that is cancelled meanwhile may call its step again.
        self._storing: dict[str, Future[Verdict]] = {}

    @staticmethod
    def of(run: Run) -> "Steps":
        with run.output.lock:
            steps = run.steps = run.steps if isinstance(run.steps, Steps) else Steps(run)
            return steps

    def checkpoint(self, name: str, value: object) -> Any:
        name = self._checked(name)
        call, encoded = f"checkpoint {name!r}", _checkpoints.encode(name, value)
        _refuse_unfinished(each.call for each in self._run.unstarted.copy().values() if each.call == call)
        self._claim(name, is_step=False)
        return self._start(call, lambda: self._checkpoint(name, encoded))

    def step(self, name: str, function: Callable[[], object]) -> Any:
        if not callable(function):
            _discard(function)
            raise TypeError(f"a step needs a function, not {type(function).__name__}; write 'lambda:' before the call")
        name = self._checked(name)
        self._claim(name, is_step=True)
        return self._start(f"step {name!r}", lambda: self._step(name, function))

    def finish(self) -> None:
        """For a handler that has returned: raises unless it is done."""
        self._require_complete()
        self._require_finished_within(self._output.whole)

    def wind_down(self) -> Any:
        """For a handler that has raised: lets running steps finish, as those that `gather` leaves behind. In a task, await it."""

        async def work() -> None:
            await self._pause_until(lambda: not self._output.open)
            self.progress.flush()

        return self._run_here(work())

    def _require_complete(self) -> None:
        self._run.raise_if_over()
        if self._output.incomplete:
            raise RuntimeError(self._output.incomplete)

    def _checked(self, name: str) -> str:
        self._run.raise_if_over()
        self._run.require_live()
        self._require_complete()
        name = _checkpoints.checked_name(name)
        # A stand-in stores nothing, so nothing can be ahead of a transaction.
        if inside_once.get() or (self._run.receive and (self._run.in_transaction or _django_transactions.is_any_open())):
            raise _in_transaction(name)
        return name

    def _claim(self, name: str, is_step: bool) -> None:
        with self._output.lock:
            if name in self._names and (is_step or self._names[name]):
                remedy = "in a loop, use a checkpoint, or a step with its own name for each page of rows"
                raise RuntimeError(f"the name of step {name!r} was used twice in one run; {remedy}")
            self._names[name] = is_step

    def _is_async(self) -> bool:
        return current_task() not in (None, self._run.policy.blocking_task)

    def _start(self, call: str, work: Callable[[], Coroutine[Any, Any, Any]]) -> Any:
        async def checkpoint_or_step() -> Any:
            del self._run.unstarted[work]
            return await work()

        self._run.expect_start(work, call)
        return self._run_here(checkpoint_or_step())

    def _run_here(self, work: Coroutine[Any, Any, Any]) -> Any:
        return work if self._is_async() else finished(work)

    async def _checkpoint(self, name: str, value: bytes) -> None:
        if self._run.unstarted and self._is_async():
            # Calls that were given to tasks start now. Any other is work that this checkpoint would skip for good.
            await asyncio.sleep(0)
            _refuse_unfinished(each.call for each in self._run.unstarted.copy().values() if each.task is current_task())
        scope = self._output.current()
        if not all(each.step for each in scope.chain()[1:]):
            raise _in_transaction(name)
        await self._require_committed(name, scope)
        await self._stop_if(await self._await(self._save(name, value, scope.chain())), scope)

    async def _step(self, name: str, function: Callable[[], object]) -> Any:
        try:
            if name in self._storing:
                await self._await(self._storing[name])
            value = self._run.saved.get(name) or await self._run_step(name, function)
        except BaseException:
            self._names.pop(name, None)
            raise
        return json.loads(value)

    async def _run_step(self, name: str, function: Callable[[], object]) -> bytes:
        with self._run.scope(name) as scope:
            if self._run.abandoned and scope.outer is self._output.whole:
                raise JobInterrupted("the handler has failed")
            await self._require_committed(name, scope)
            await self._stop_if(await self._await(self._run.ask(MayGoOn())), scope)
            value = await self._call(name, function)
            self._require_finished_within(scope)
            self._checked(name)
            encoded = _value_of_step(name, value)
            await self._require_committed(name, scope)
            self._storing[name] = self._save(name, encoded, [scope])
            scope.sent = True
            stops = await self._await(self._storing[name])
            del self._storing[name]
            await self._stop_if(stops, scope)
        return encoded

    async def _call(self, name: str, function: Callable[[], object]) -> object:
        value = function()
        while self._is_async() and inspect.isawaitable(value):
            value = await value
        if isinstance(value, Added):
            return None
        if _task_bodies.is_undone(value):
            _discard(value)
            remedy = "do the work in the function; an async one needs 'await item.step' in an async handler"
            raise TypeError(f"the function of step {name!r} has only returned a {type(value).__name__}; {remedy}")
        return value

    def _require_finished_within(self, scope: Scope) -> None:
        _refuse_unfinished(each.call for each in self._run.unstarted.copy().values() if scope in each.scope.chain())
        inner = [each for each in self._output.open if each is not scope and scope in each.chain()]
        _refuse_unfinished(f"step {each.step!r}" if each.step else "once" for each in inner)

    async def _require_committed(self, name: str, scope: Scope) -> None:
        """Otherwise the next run would skip writes that a stop or a failure has rolled back."""
        if not self._run.receive:
            return
        has_writes = _sqlalchemy_writes.has_uncommitted(self._run, scope)
        for connection in _driver_transactions.open_connections():
            has_writes = has_writes or await _driver_transactions.has_writes(connection, self._is_async())
        if has_writes:
            remedy = "commit before each checkpoint and step, and at the end of a step's function"
            raise RuntimeError(f"{name!r} cannot be stored beside uncommitted writes, which could still roll back; {remedy}")

    def _save(self, name: str, value: bytes, owners: Sequence[Scope]) -> Future[Verdict]:
        """Hands the results of the scopes to the worker. From then on they are stored, or else the run is over."""
        self._run.require_going_on()
        if excess := _checkpoints.excess({name: value}):
            self._run.end_here(PermanentFailureError(excess))
        with self._output.lock:
            self._output.drop_rolled_back(of_all_threads=False)
            # Any save takes what a step has left behind.
            entries = [each for each in self._output.entries if each.owner.ended or each.owner in owners]
            results = commands_of(entries)
            if results and (batch := overtaken_batch(results, commands_of(set(self._output.entries) - set(entries)))):
                remedy = "open, fill and close a batch either all in steps, or all outside them"
                raise PermanentFailureError(f"{name!r} would be stored before earlier calls for batch {batch!r}; {remedy}")
            try:
                _tracing.transaction([commands._checkpoint(self._run.item, name, value), *results])
            except ValueError as error:
                raise ValueError(f"{name!r} has too many pushes: {error}; save more often") from None
            stored = self._run.ask(Save(name, value, results))
            self._output.remove(entries)
            return stored

    async def _await(self, answer: Future[Verdict]) -> bool:
        """Returns whether the worker stops."""
        return await self._run.verdict(answer, self._is_async())

    async def _stop_if(self, stops: bool, own: Scope) -> None:
        """Nothing is stored after a stop, so it waits until the steps of other threads and tasks have come here too."""
        if not stops:
            return
        for scope in own.chain():
            scope.paused = True
        await self._pause_until(lambda: all(each.paused for each in self._output.open))
        self._run.end_here(JobInterrupted("the worker stops"))

    async def _pause_until(self, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + _LONGEST_PAUSE_SECONDS
        while not (self._run.raising or self._run.interrupted or condition()) and time.monotonic() < deadline:
            await resolved((asyncio.sleep if self._is_async() else time.sleep)(_POLL_SECONDS))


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
