"""An application's code around each process that runs its tasks, and around each job."""

import inspect
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractAsyncContextManager, AbstractContextManager, ExitStack, asynccontextmanager, contextmanager
from contextvars import copy_context
from dataclasses import dataclass
from typing import Any

from .._connection._failures import describe, verdict_in
from .._wire import _task_bodies
from .._wire._task_bodies import Call
from .._worker import _django_transactions, _event_loop
from .._worker._calls import exit_failure
from .._worker._limits import Limits
from .._worker._run import run_of
from .._worker._work_item import WorkItem
from ..errors import PermanentFailureError, WorkerFaultError

Hook = Callable[..., object]


@dataclass(frozen=True)
class RunningJob:
    """The argument of a hook around a job. `task` is the name of its task."""

    task: str
    args: Sequence[Any]
    kwargs: Mapping[str, Any]
    item: WorkItem


class Hooks:
    """The first hook of each kind is the outermost."""

    def __init__(self) -> None:
        self.of_process: list[Hook] = []
        self._of_job: list[Hook] = []

    def add_around_process(self, hook: Hook) -> None:
        """Raises TypeError for a function that cannot be this hook."""
        self.of_process.append(_checked(hook, 0, "a hook around a process has no parameters"))

    def add_around_job(self, hook: Hook) -> None:
        """Raises TypeError for a function that cannot be this hook."""
        self._of_job.append(_checked(hook, 1, "a hook around a job has one parameter, the job"))

    @contextmanager
    def around_process(self) -> Iterator[None]:
        """Raises WorkerFaultError if a hook cannot start. The code after a yield also runs if the worker has failed."""
        stack = ExitStack()
        try:
            for hook in self.of_process:
                try:
                    _enter(stack, hook)
                except Exception as error:
                    raise WorkerFaultError(f"the hook {_name(hook)} raised {describe(error)}") from None
            yield
        finally:
            stack.close()

    def run(self, call: Call, limits: Limits, item: WorkItem, function: Callable[[], object]) -> object:
        """Calls a task's function within its limits and the hooks around a job, and returns its value."""
        if used_up := limits.used_up(item.deliveries - 1):
            reason = item.failure.reason if item.failure else ""
            # Workers of another version may have used up the deliveries without calling the function.
            if not _task_bodies.was_not_understood(call.task, reason):
                raise PermanentFailureError(f"{used_up}; the last failed with {reason}") if reason else used_up
        run = run_of(item)
        run.limit(limits)
        value = context = None
        try:
            with ExitStack() as stack:
                for hook in self._of_job:
                    _enter(stack, hook, RunningJob(call.task, call.args, call.kwargs, item))
                run.in_transaction = bool(self._of_job) and _django_transactions.is_any_open()
                try:
                    value = function()
                    run.require_finished()
                finally:
                    context = copy_context()
                    run.raise_if_over()
        except BaseException as error:
            run.failure = error, context or copy_context()
            if verdict := verdict_in(error) or exit_failure(item, error):
                raise verdict from verdict.__cause__
            raise
        return value


def _checked(hook: Hook, arguments: int, rule: str) -> Hook:
    if not callable(hook):
        raise TypeError(f"a hook must be a function, not {type(hook).__name__}")
    try:
        _task_bodies.signature_of(hook).bind(*[None] * arguments)
    except TypeError:
        raise TypeError(f"{_name(hook)} has the wrong parameters; {rule}") from None
    if inspect.isasyncgenfunction(hook):
        return asynccontextmanager(hook)
    return contextmanager(hook) if inspect.isgeneratorfunction(hook) else hook


def _enter(stack: ExitStack, hook: Hook, *arguments: object) -> None:
    """A function without a yield runs at the start only."""
    returned = hook(*arguments)
    if isinstance(returned, AbstractAsyncContextManager):
        stack.enter_context(_event_loop.Entered(returned))
    elif isinstance(returned, AbstractContextManager):
        stack.enter_context(returned)
    elif inspect.isawaitable(returned):
        _event_loop.run(returned)
    elif inspect.isgenerator(returned) or inspect.isasyncgen(returned):
        raise WorkerFaultError(f"a decorator hides the yield of the hook {_name(hook)}; put contextlib.contextmanager below it")


def _name(hook: Hook) -> str:
    return getattr(hook, "__name__", type(hook).__name__)
