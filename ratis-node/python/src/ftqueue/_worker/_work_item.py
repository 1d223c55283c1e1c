"""The item that a handler gets, with what the handler adds to its acknowledgement."""

from collections.abc import Callable, Mapping
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Concatenate, ParamSpec

from .. import commands
from .._wire import _tracing
from ..commands import Command, Duration
from ..items import Item
from . import _results
from ._once.call import KEEP, Key, once
from ._results import Added, Results
from ._run import Run
from ._steps import Steps

P = ParamSpec("P")


def _push(build: Callable[P, Command[Any]]) -> Callable[Concatenate["WorkItem", P], Added]:
    def push(item: "WorkItem", /, *args: P.args, **kwargs: P.kwargs) -> Added:
        """Pushes like `Client.push`, together with the enclosing step, the next checkpoint, or else the acknowledgement."""
        kwargs.update(item._inherited(kwargs))
        added = item._results.add(item.id, _tracing.traced(item.attributes, build, *args, **kwargs))
        item._results.batches.add(kwargs.get("batch"))
        return added

    return push


def _open_batch(build: Callable[P, Command[Any]]) -> Callable[Concatenate["WorkItem", P], Added]:
    def open_batch(item: "WorkItem", /, *args: P.args, **kwargs: P.kwargs) -> Added:
        """Opens a batch like `Batches.open`, together and in order with the pushes of this item."""
        kwargs.update(item._inherited(kwargs))
        return item._results.add(item.id, build(*args, **kwargs))

    return open_batch


@dataclass
class WorkItem(Item):
    """The item of a handler. `interrupted` becomes True when it should give up: Python cannot interrupt a thread.

    A handler that has seen it True, and returns, has not done its work. One that finishes all the same sets it to False.
    """

    interrupted: bool = field(default=False, repr=False, compare=False)
    _results: Results = field(default_factory=Results, repr=False)
    _run: Run = field(default_factory=Run, repr=False, compare=False)

    #: The value of `interrupted`, for the worker's own use.
    _interrupted = False
    #: The handler knows of the interrupt, and has not cleared it.
    _interrupt_pending = False
    #: False in a test that runs the job only once. There `once` needs no table.
    _may_repeat = True
    #: The option `same_group` of its worker.
    _same_group = False

    push = _push(commands.push)
    open_batch = _open_batch(commands.open_batch)

    def close_batch(self, name: str) -> Added:
        """Closes a batch together with the pushes of this item, after the members that were pushed so far."""
        return self._results.add(self.id, commands.close_batch(name))

    def result(self, value: bytes | str) -> Added:
        """Sets the result that `status` shows, of up to 64 KiB. The last call counts. The queue needs `keep_done`."""
        return self._results.set_value(self.id, commands._result(value))

    def once(
        self, connection: Any, name: str, function: Callable[..., object], key: Key | None = None, *, keep: Duration = KEEP
    ) -> Any:
        """Calls the function in a transaction that commits once for this job and name, and returns its value as read from JSON.

        A later run does not call it, but gets the stored value, pushes and result. `connection` is of DB-API or SQLAlchemy, and
        has no transaction open; if it is async, await the call. The function takes that connection or no argument, and must not
        commit or roll back. Jobs with the same `key` share one effect. The row stays for `keep` after the job has ended.
        """
        return once(self, connection, name, function, key, keep)

    def checkpoint(self, name: str, value: object) -> Any:
        """Stores a JSON value for later deliveries, together with the pushes so far. In async code, await it.

        Returns None when a majority has both, and restarts the timeout. Raises JobInterrupted if the run must end, TypeError for
        a value that is not JSON, and RuntimeError inside a transaction of Django or `once`.
        """
        return self._steps().checkpoint(name, value)

    def step(self, name: str, function: Callable[[], object]) -> Any:
        """Calls the function unless an earlier run has stored this step, and returns its value as read from JSON.

        The value is stored as a checkpoint, with the function's own pushes. A run can use each name once. In async code, await
        the call; the function may be async there. Raises what the function raises, or like `checkpoint`.
        """
        return self._steps().step(name, function)

    def progress(self, done: int, total: int | None = None, text: str = "") -> Added:
        """Reports how far the job is. It neither blocks nor raises; the newest report is sent, at most once a second."""
        if self._results.is_live():
            self._steps().progress.add(done, total, text)
        return Added()

    def _steps(self) -> Steps:
        if self._run.steps is None:
            with self._results.lock:
                self._run.steps = self._run.steps or Steps(self)
        steps: Steps = self._run.steps
        return steps

    def _raise_if_over(self) -> None:
        """Raises what a checkpoint or step has ended the run with, which the handler may have caught or wrapped."""
        if self._run.steps:
            self._steps().raise_if_over()

    def _require_finished(self) -> None:
        """Raises if the handler, which has returned, has left a checkpoint, a step or a call of `once` undone."""
        self._results.require_once_awaited()
        if self._run.steps:
            self._steps().finish()

    def _wind_down(self) -> Any:
        """Is called for a handler that has raised. In a task, await it."""
        return self._steps().wind_down() if self._run.steps and self._results.is_live() else Added()

    def _inherited(self, options: Mapping[str, Any]) -> dict[str, Any]:
        return {"group": self.group} if self._same_group and self.group and options.get("group") is None else {}

    def _ack(self) -> Command[bool | None]:
        return commands.ack(self, result=self._results.value)

    def _notice_interrupt(self) -> bool:
        interrupted = self._interrupt_pending = self._interrupted
        return interrupted

    def _set_interrupted(self, interrupted: bool) -> None:
        self._interrupted, self._interrupt_pending = interrupted, False


if not TYPE_CHECKING:
    # It stays a field too, since it is a parameter of the constructor.
    WorkItem.interrupted = property(WorkItem._notice_interrupt, WorkItem._set_interrupted)

#: The item of the handler that runs in this thread or task.
handled: ContextVar[WorkItem | None] = _results.handled


def with_inherited_group(options: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the options of a push. In a job of a worker with `same_group`, they have that job's group unless they name one."""
    item = handled.get()
    return {**options, **(item._inherited(options) if item else {})}


def check_close(batch: str) -> None:
    """Raises RuntimeError if the caller is a handler whose acknowledgement would be rejected once the batch is closed."""
    item = handled.get()
    if item and not item._results.closed and batch != item.batch and batch in item._results.batches:
        raise RuntimeError(
            f"batch {batch!r} would be closed before its members exist, since a handler's pushes wait for its acknowledgement;"
            " call item.close_batch"
        )
