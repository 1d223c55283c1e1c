"""The item that a handler gets, with what the handler adds to its acknowledgement."""

from collections.abc import Callable, Mapping
from contextvars import ContextVar
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, Concatenate, ParamSpec

from .. import commands
from .._wire import _checkpoints, _tracing
from ..commands import Command, Duration
from ..items import Item
from . import _output
from ._once.call import KEEP, Key, once
from ._output import Added
from ._run import Run, current_run
from ._steps import Steps

P = ParamSpec("P")


def _push(build: Callable[P, Command[Any]]) -> Callable[Concatenate["WorkItem", P], Added]:
    def push(item: "WorkItem", /, *args: P.args, **kwargs: P.kwargs) -> Added:
        """Pushes like `Client.push`, together with the enclosing step, the next checkpoint, or else the acknowledgement.

        Raises ValueError if that would exceed 10,000 pushes or 1 MiB; the earlier ones stay. A rollback of Django's `atomic()`
        drops the push. Inside `once`, it is a row of the outbox in that transaction.
        """
        kwargs.update(item._run.inherited(kwargs))
        return item._add_push(_tracing.traced(item.attributes, build, *args, **kwargs), kwargs)

    return push


def _open_batch(build: Callable[P, Command[Any]]) -> Callable[Concatenate["WorkItem", P], Added]:
    def open_batch(item: "WorkItem", /, *args: P.args, **kwargs: P.kwargs) -> Added:
        """Opens a batch like `Batches.open`, together and in order with the pushes of this item."""
        kwargs.update(item._run.inherited(kwargs))
        return item._run.add(build(*args, **kwargs))

    return open_batch


@dataclass
class WorkItem(Item):
    """The item of a handler. `interrupted` becomes True when it should give up: Python cannot interrupt a thread.

    A handler that has seen it True, and returns, has not done its work. One that finishes all the same sets it to False.
    """

    _run: Run = field(default_factory=Run, kw_only=True, repr=False, compare=False)
    interrupted: bool = field(default=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        # dataclasses.replace gives an item that shares the run.
        if not self._run.id:
            self._run.begin(self)

    @property
    def checkpoints(self) -> Mapping[str, Any]:
        """A read-only copy of the values that its checkpoints and steps have so far, as read from JSON."""
        return MappingProxyType(_checkpoints.values(self._saved))

    push = _push(commands.push)
    open_batch = _open_batch(commands.open_batch)

    def close_batch(self, name: str) -> Added:
        """Closes a batch together with the pushes of this item, after the members that were pushed so far."""
        return self._run.add(commands.close_batch(name))

    def result(self, value: bytes | str) -> Added:
        """Sets the result that `status` shows, of up to 64 KiB. The last call counts.

        It is kept for the queue's `keep_done`, or else for a day.
        """
        return self._run.set_result(commands._result(value))

    def once(
        self,
        connection: Any,
        name: str,
        function: Callable[..., object],
        key: Key | None = None,
        *,
        keep: Duration = KEEP,
    ) -> Any:
        """Calls the function in a transaction that commits once for this job and name, and returns its value as read from JSON.

        A later run does not call it, but gets the stored value and result. Its pushes arrive once, whatever becomes of the job.
        `connection` is of DB-API or SQLAlchemy, and has no transaction open; if it is async, await the call. The function takes
        that connection or no argument, and must not commit or roll back. Jobs with the same `key` share one effect, with its
        pushes. The row stays for `keep` after the job has ended. Raises JobInterrupted after an interrupt.
        """
        return once(self._run, connection, name, function, key, keep)

    def checkpoint(self, name: str, value: object) -> Any:
        """Stores a JSON value for later deliveries, together with the pushes so far. In async code, await it.

        Returns None when a majority has both, and restarts the timeout. Raises JobInterrupted if the run must end, TypeError for
        a value that is not JSON, and RuntimeError inside a transaction of Django or `once`, or beside uncommitted writes.
        """
        return Steps.of(self._run).checkpoint(name, value)

    def step(self, name: str, function: Callable[[], object]) -> Any:
        """Calls the function unless an earlier run has stored this step, and returns its value as read from JSON.

        The value is stored as a checkpoint, with the function's own pushes. A run can use each name once. In async code, await
        the call; the function may be async there. Raises what the function raises, or like `checkpoint`.
        """
        return Steps.of(self._run).step(name, function)

    def progress(self, done: int, total: int | None = None, text: str = "") -> Added:
        """Reports how far the job is. It neither blocks nor raises; the newest report is sent, at most once a second."""
        if self._run.is_live:
            Steps.of(self._run).progress.add(done, total, text)
        return Added()

    def _returned(self, value: bytes) -> None:
        """Sets the encoded return value of a task as the result."""
        self._run.set_result(_output.ReturnValue(value))

    def _add_push(self, command: Command[Any], options: Mapping[str, Any]) -> Added:
        added = self._run.add(command)
        self._run.batches.add(options.get("batch"))
        return added

    def _set_interrupted(self, interrupted: bool) -> None:
        self._run.interrupted, self._run.interrupt_pending = interrupted, False


if not TYPE_CHECKING:
    # It stays a field too, since it is a parameter of the constructor.
    WorkItem.interrupted = property(lambda item: item._run.notice_interrupt(), WorkItem._set_interrupted)

#: The item of the handler that runs in this thread or task.
handled: ContextVar[WorkItem | None] = _output.handled


def item_of(run: Run) -> WorkItem:
    assert isinstance(run.item, WorkItem)
    return run.item


def with_inherited_group(options: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the options of a push. In a job of a worker with `same_group`, they have that job's group unless they name one."""
    run = current_run()
    return {**options, **(run.inherited(options) if run else {})}


def check_close(batch: str) -> None:
    """Raises RuntimeError if the caller is a handler whose acknowledgement would be rejected once the batch is closed."""
    run = current_run()
    if run and run.is_live and batch != run.item.batch and batch in run.batches:
        raise RuntimeError(
            f"batch {batch!r} would be closed before its members exist, since a handler's pushes wait for its acknowledgement;"
            " call item.close_batch"
        )
