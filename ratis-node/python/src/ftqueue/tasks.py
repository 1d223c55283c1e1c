"""Functions as tasks: a decorator registers them, `enqueue` pushes a call as JSON, and a worker runs it."""

from __future__ import annotations

import copy
import inspect
import sys
from collections.abc import Callable, Coroutine, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime
from functools import update_wrapper
from pathlib import Path
from typing import Any, Generic, ParamSpec, Protocol, TypeVar, overload

from . import commands
from ._connection._forms import finished
from ._tasks import _own_key
from ._tasks._hooks import Hook, Hooks
from ._tasks._periodic import Periodic
from ._tasks._task_queues import TaskQueues, item_in_once
from ._tasks._task_worker import Definition, TaskWorker
from ._wire import _push_hooks, _task_bodies
from ._wire._task_bodies import Call, UnknownTaskError
from ._worker import _event_loop, _remembered
from ._worker._limits import Limits
from ._worker._run import run_of
from ._worker._work_item import WorkItem, handled, with_inherited_group
from .client import AsyncTransaction, Client, Transaction
from .commands import Duration, Until
from .errors import FtqError, PermanentFailureError
from .items import Pushed
from .jobs import Job, _Jobs

P = ParamSpec("P")
R = TypeVar("R")
H = TypeVar("H", bound=Hook)


class _Store(_Jobs, Protocol):
    """Where jobs go: the cluster, or the memory of a test."""

    async def push(
        self, queue: str, bodies: Sequence[bytes], options: Mapping[str, Any], call: bytes | None, suspends: bool
    ) -> Pushed: ...

    def prepare_row(self, item: WorkItem, queue: str) -> None: ...

    def open_batch(self, name: str, queue: str, body: bytes, group: str | None = None, always: bool = False) -> None: ...

    def close_batch(self, name: str) -> None: ...


class _Decorator(Protocol):
    @overload
    def __call__(self, function: Callable[P, Coroutine[Any, Any, R]], /) -> Task[P, R]: ...

    @overload
    def __call__(self, function: Callable[P, R], /) -> Task[P, R]: ...


def current_item() -> WorkItem:
    """Returns the item of the task or handler that runs in this thread. Raises RuntimeError elsewhere."""
    if (item := handled.get()) is None:
        raise RuntimeError(
            "no job runs in this thread; in a test, run the task with ftqueue.testing.in_memory."
            " In Django, ftqueue.django.current_item() also works without a worker"
        )
    return item


class Tasks:
    """The tasks of an application. It connects when it is first used, and threads and forks may share it.

    `addresses` and `options` are the arguments of `connect`. A worker gives its queues `keep_done` when it starts.
    """

    def __init__(
        self, addresses: str | Iterable[str] | None = None, *, keep_done: Duration | None = None, **options: Any
    ) -> None:
        self._cluster = TaskQueues({"addresses": addresses, **options}, keep_done)
        self._store: _Store = self._cluster
        self._tasks: dict[str, Task[..., Any]] = {}
        self._periodic: dict[str, Periodic] = {}
        self._hooks = Hooks()

    @property
    def client(self) -> Client:
        """The client that these tasks use."""
        return self._cluster.client

    @property
    def queues(self) -> list[str]:
        """The queues of all tasks, in the order of their first use."""
        return list(dict.fromkeys(task.queue for task in self._tasks.values()))

    @overload
    def task(self, function: Callable[P, Coroutine[Any, Any, R]], /) -> Task[P, R]: ...

    @overload
    def task(self, function: Callable[P, R], /) -> Task[P, R]: ...

    @overload
    def task(
        self,
        /,
        *,
        queue: str = "default",
        name: str | None = None,
        max_deliveries: int | None = None,
        timeout: Duration | None = None,
        backoff: tuple[Duration, Duration] | None = None,
    ) -> _Decorator: ...

    def task(
        self,
        function: Any = None,
        /,
        *,
        queue: str = "default",
        name: str | None = None,
        max_deliveries: int | None = None,
        timeout: Duration | None = None,
        backoff: tuple[Duration, Duration] | None = None,
    ) -> Any:
        """Registers a function under `name` (default: MODULE.FUNCTION).

        `max_deliveries` can be lower than that of the queue. `timeout` and `backoff` replace those of the worker.
        """

        def register(function: Callable[..., Any]) -> Task[..., Any]:
            task: Task[..., Any] = Task(self, function, queue, name, max_deliveries, timeout, backoff)
            former = self._tasks.get(task.name)
            if former and not _is_redefinition(former.function, function):
                raise ValueError(f"there is already a task {task.name!r}; give this one another name")
            self._tasks[task.name] = task
            return task

        return register if function is None else register(function)

    def periodic(
        self,
        task: Task[..., Any],
        /,
        *,
        cron: str = "",
        zone: str = "",
        every: Duration = 0,
        args: Sequence[Any] = (),
        kwargs: Mapping[str, Any] | None = None,
        name: str | None = None,
        overlap: bool = True,
    ) -> None:
        """Declares that a task runs by `cron` in `zone` (default: UTC), or `every` so long. Its workers add the schedule.

        `name` is that of the schedule (default: that of the task). A run is skipped while the previous one has not begun. With
        `overlap=False`, a run also waits until the previous one has ended.
        """
        if not isinstance(task, Task):
            raise TypeError(f"periodic needs a task, not a {type(task).__name__}; decorate the function with task first")
        _task_bodies.require_arguments(args, kwargs or {})
        new = Periodic(
            name or task.name, task.queue, task.body(*args, **kwargs or {}), cron, zone, every, overlap, **task._options
        )
        if self._periodic.setdefault(new.name, new).digest != new.digest:
            raise ValueError(f"there is already a periodic task {new.name!r}; give this one another name")

    def around_process(self, hook: H, /) -> H:
        """Registers a plain or async function with one `yield`, which surrounds all jobs of each process that runs tasks."""
        self._hooks.add_around_process(hook)
        return hook

    def around_job(self, hook: H, /) -> H:
        """Registers a plain or async function that gets a `RunningJob`. Its `yield` runs the task, and raises what that does."""
        self._hooks.add_around_job(hook)
        return hook

    def handle(self, item: WorkItem) -> None:
        """Runs the task that the item names, and sets the item's result. This is the handler of `work`."""
        call = _task_bodies.decode(item.body)
        if call.task not in self._tasks:
            raise UnknownTaskError(call.task)
        self._tasks[call.task]._run(call, item)

    def work(self, queues: str | Sequence[str] | None = None, **options: Any) -> None:
        """Runs jobs of `queues` (default: all), and creates those that are missing. The options are those of `Client.work`.

        Several queues are served in turn, unless `fair` is False. `processes` are forks of this program.
        """
        named = self.queues if queues is None else [queues] if isinstance(queues, str) else list(queues)
        self._worker().work(named, options)

    def _worker(self) -> TaskWorker:
        if not self._tasks:
            raise ValueError("no task is registered; import the modules that define them")
        defined = [Definition(each.name, each.queue, each.function, each._limits) for each in self._tasks.values()]
        return TaskWorker(self._cluster, self.handle, self._hooks, defined, list(self._periodic.values()))

    def close(self) -> None:
        """Closes the client. That also happens at exit. The next use connects again."""
        self._cluster.close()


class Task(Generic[P, R]):
    """A registered function with the parameters P, whose jobs have the result R. Immutable."""

    def __init__(
        self,
        tasks: Tasks,
        function: Callable[..., Any],
        queue: str,
        name: str | None,
        max_deliveries: int | None,
        timeout: Duration | None = None,
        backoff: tuple[Duration, Duration] | None = None,
    ) -> None:
        if not callable(function):
            raise TypeError(f"a task must be a function, not {type(function).__name__}; name a queue with task(queue=...)")
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise TypeError("a generator cannot be a task, since a call does not run it; return a list")
        if not isinstance(queue, str) or not isinstance(name, str | None):
            raise TypeError("the queue and the name of a task must each be a str")
        commands._label(queue)
        self._limits = Limits.of(max_deliveries, timeout, backoff)
        update_wrapper(self, function, updated=())
        self.function, self.queue, self.name = function, queue, name or _default_name(function)
        self._tasks, self._signature = tasks, _task_bodies.signature_of(function)
        self._options: dict[str, Any] = {}
        self._remember = False

    def __repr__(self) -> str:
        return f"<task {self.name} of queue {self.queue!r}>"

    def __call__(self, /, *args: P.args, **kwargs: P.kwargs) -> Any:
        """Calls the function here, without a queue."""
        return self.function(*args, **kwargs)

    def using(
        self,
        *,
        delay: Duration | None = None,
        at: datetime | None = None,
        ttl: Duration | None = None,
        unique: str | None = None,
        replace: bool | None = None,
        group: str | None = None,
        batch: str | None = None,
        attributes: Mapping[str, str] | None = None,
        remember: bool | None = None,
        until: Until | None = None,
    ) -> Task[P, R]:
        """Returns a copy that enqueues with these options of `Client.push`. A `unique` key holds for this task only.

        `remember=True` states that each run of the calling job makes the same calls. A retry then stores nothing for an equal
        call, and gets the first id.
        """
        key = None if unique is None else _task_bodies.unique_key(self.name, unique)
        given = {"delay": delay, "at": at, "ttl": ttl, "unique": key, "replace": replace, "group": group, "batch": batch}
        given["until"] = until
        changed = copy.copy(self)
        changed._options = self._options | {name: value for name, value in given.items() if value is not None}
        if attributes is not None:
            changed._options["attributes"] = dict(attributes)
        if remember is not None:
            changed._remember = remember
        return changed

    def body(self, /, *args: P.args, **kwargs: P.kwargs) -> bytes:
        """Returns the call as the body of an item, for example for a schedule. Raises TypeError for wrong arguments."""
        call = Call(self.name, args, kwargs)
        call.require_fit(self._signature)
        return call.encode()

    def enqueue(self, /, *args: P.args, **kwargs: P.kwargs) -> Job[R]:
        """Returns when the job is stored, and creates its queue if that is missing. Raises like `body` and `Client.push`.

        A retry of the calling job enqueues again. Inside `once`, the job commits with that transaction, and has no id.
        """
        return finished(self._enqueue(self.body(*args, **kwargs), suspends=False))

    async def enqueue_async(self, /, *args: P.args, **kwargs: P.kwargs) -> Job[R]:
        """As `enqueue`, for any event loop. A cancelled call may still store its job."""
        return await self._enqueue(self.body(*args, **kwargs), suspends=True)

    async def _enqueue(self, body: bytes, suspends: bool) -> Job[R]:
        store, options = self._tasks._store, _own_key.marked(with_inherited_group(self._options))
        _own_key.require_other(self.queue, options)
        if item := item_in_once():
            # This never suspends, since the transaction could end meanwhile.
            store.prepare_row(item, self.queue)
            item.push(self.queue, body, **options)
            return Job(store, self.queue, "")
        call = _remembered.call_of(self.queue, body, options) if self._remember and handled.get() else None
        with _push_hooks.pushing(False, self.queue, body, **options) as options:
            pushed = await store.push(self.queue, [body], options, call, suspends)
        return Job(store, self.queue, pushed.ids[0], pushed.stored)

    def enqueue_with(self, commit: WorkItem | Transaction | AsyncTransaction, /, *args: P.args, **kwargs: P.kwargs) -> None:
        """Enqueues only if the run of this item succeeds, as `item.push` does, or with a transaction. The queue must exist."""
        commit.push(self.queue, self.body(*args, **kwargs), **_own_key.marked(with_inherited_group(self._options)))

    @contextmanager
    def after_batch(self, batch: str, /, *args: P.args, **kwargs: P.kwargs) -> Iterator[str]:
        """Opens a batch whose follow-up is this call, and yields its name. The block closes it, unless the block raises.

        The call runs only if all members are done.
        """
        yield from self._batch(batch, self.body(*args, **kwargs), always=False)

    @contextmanager
    def after_batch_always(self, batch: str, /, *args: P.args, **kwargs: P.kwargs) -> Iterator[str]:
        """As `after_batch`, but the call also runs if members have failed, and after 30 days."""
        yield from self._batch(batch, self.body(*args, **kwargs), always=True)

    def _batch(self, batch: str, body: bytes, *, always: bool) -> Iterator[str]:
        if self._options.keys() - {"group"}:
            raise ValueError("the follow-up of a batch has no options but its group; leave the others out of using")
        store, item = self._tasks._store, item_in_once()
        if item:
            store.prepare_row(item, self.queue)
        group = with_inherited_group(self._options).get("group")
        (item or store).open_batch(batch, self.queue, body, group=group, always=always)
        yield batch
        (item or store).close_batch(batch)

    def job(self, id: str) -> Job[R]:
        """Returns the handle of an earlier job of this task."""
        commands._id(id)
        return Job(self._tasks._store, self.queue, id)

    def _run(self, call: Call, item: WorkItem) -> None:
        call.require_fit(self._signature)

        def invoke() -> object:
            value = self.function(*call.args, **call.kwargs)
            return _event_loop.run(value) if inspect.iscoroutine(value) else value

        value = self._tasks._hooks.run(call, self._limits, item, invoke)
        try:
            item._returned(_task_bodies.encode_result(self.name, value))
        except PermanentFailureError as error:
            if _task_bodies.is_undone(value) or _keeps_results(item):
                raise
            _task_bodies.note_dropped(self.name, error)


def _keeps_results(item: WorkItem) -> bool:
    """The test kit keeps all results. A worker that cannot read its queue's settings does not fail a job that is done."""
    try:
        return not (cluster := run_of(item).cluster) or bool(cluster._execute(commands.details(item.queue)).settings.keep_done)
    except FtqError:
        return False


def _default_name(function: Callable[..., Any]) -> str:
    """A script that enqueues is `__main__`, but a worker imports it under the name of its file."""
    module, name = function.__module__, getattr(function, "__qualname__", "<lambda>")
    if name.endswith("<lambda>"):
        raise ValueError("this task has no name of its own; give one with task(name=...)")
    if module in ("__main__", "__mp_main__"):
        main = sys.modules[module]
        module = main.__spec__.name if main.__spec__ else Path(getattr(main, "__file__", module)).stem
    return f"{module}.{name}"


def _is_redefinition(former: Callable[..., Any], function: Callable[..., Any]) -> bool:
    """Tells whether a module or a cell of a notebook was run again."""
    places = {(each.__module__, getattr(each, "__qualname__", "<lambda>")) for each in (former, function)}
    return len(places) == 1 and "<" not in places.pop()[1]
