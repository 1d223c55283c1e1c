"""Enqueues many calls at once, and runs a task after a batch of others."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any
from uuid import uuid4

from django.tasks import Task, TaskResult
from django.utils.json import normalize_json

from .. import commands
from .._tasks._memory_jobs import MemoryJobs
from .._wire._task_bodies import Call
from .._worker._work_item import WorkItem, check_close, with_inherited_group
from . import _order, _outbox, _registry, _values
from ._backend import Backend
from ._enqueue import Arguments, incomplete_batches, log
from ._options import Options
from ._push_options import push_options
from ._request import Request


def enqueue_many(task: Task, calls: Iterable[Sequence[Any] | Mapping[str, Any]]) -> list[TaskResult]:
    """Does what a loop over `enqueue` does, with one request for up to 10,000 calls or 1 MiB, or with few INSERTs.

    Each call is a tuple or list of positional arguments, or a dict of keyword arguments. A wrong one raises before any is stored.
    """
    arguments, backend = [_arguments(each) for each in calls], task.get_backend()
    if arguments and isinstance(backend, Backend):
        return backend._enqueue_all(task, arguments)
    return [task.enqueue(*args, **kwargs) for args, kwargs in arguments]


def _arguments(call: object) -> Arguments:
    if isinstance(call, (tuple, list)):
        return call, {}
    if isinstance(call, Mapping):
        return (), call
    raise TypeError(f"a call is a tuple of arguments, such as (7,), or a dict of keyword arguments, not a {type(call).__name__}")


@contextmanager
def after_batch(task: Task, /, *args: object, **kwargs: object) -> Iterator[str]:
    """Opens a batch whose follow-up is this call of the task, and yields its new name. The block closes it, unless it raises.

    `using(member, batch=name)` adds members. The call runs only if all are done. In a transaction, all commits with the data.
    """
    yield from _batch(task, (args, kwargs), always=False)


@contextmanager
def after_batch_always(task: Task, /, *args: object, **kwargs: object) -> Iterator[str]:
    """As `after_batch`, but the call also runs if members have failed, and after 30 days."""
    yield from _batch(task, (args, kwargs), always=True)


def _batch(task: Task, arguments: Arguments, *, always: bool) -> Iterator[str]:
    backend = task.get_backend()
    if not isinstance(backend, Backend):
        raise TypeError(f"TASKS[{task.backend!r}] has no batches; they need the backend 'ftqueue.django.Backend', also in tests")
    backend.validate_task(task)
    options = with_inherited_group(push_options(task, None))
    if task.run_after or options.keys() - {"group"}:
        raise ValueError("the follow-up of a batch has no options but its group; leave the others out of using")
    call = Call(task.module_path, normalize_json(arguments[0]), normalize_json(arguments[1]))
    _registry.require_fit(task, call)
    # With a name that was used before, the members would be refused after their transaction has committed.
    name = f"{task.name[:40]}-{uuid4().hex}"
    _Open(backend.settings, name, task.queue_name, _values.for_body(call).encode(), options.get("group"), always).store()
    yield name
    _Close(backend.settings, name).store()


class _OfBatch(Request):
    def __init__(self, settings: Options, name: str, command: commands.Command[bool]) -> None:
        super().__init__(settings)
        self._name, self._command = name, command

    def _insert(self, connection: Any) -> None:
        _outbox.insert(connection, self._command)

    def _add_rows_to(self, memory: MemoryJobs) -> None:
        memory._add_row(self._command, {}, lambda reply: None)


class _Open(_OfBatch):
    def __init__(self, settings: Options, name: str, queue: str, body: bytes, group: str | None, always: bool) -> None:
        super().__init__(settings, name, commands.open_batch(name, queue, body, group=group, always=always))
        self._queue, self._body, self._group, self._always = queue, body, group, always

    def _in_once(self, item: WorkItem) -> None:
        self._settings.cluster.prepare_row(item, self._queue)
        item.open_batch(self._name, self._queue, self._body, group=self._group, always=self._always)

    def _send(self) -> None:
        store = self._settings.memory or self._settings.cluster
        store.open_batch(self._name, self._queue, self._body, self._group, self._always)


class _Close(_OfBatch):
    """It follows the rows of its members. A relay keeps that order only within one database."""

    def __init__(self, settings: Options, name: str) -> None:
        super().__init__(settings, name, commands.close_batch(name))

    def _in_once(self, item: WorkItem) -> None:
        item.close_batch(self._name)

    def _insert(self, connection: Any) -> None:
        def in_others(aliases: list[str]) -> list[str]:
            return _order.with_rows_of_batch([each for each in aliases if each != connection.alias], self._name)

        if others := _order.on_databases(self._settings, in_others):
            raise RuntimeError(
                f"batch {self._name!r} has rows in the databases {connection.alias!r} and {others[0]!r}, and its follow-up could"
                " overtake members; fill a batch in the transactions of one database"
            )
        super()._insert(connection)

    def _send(self) -> None:
        check_close(self._name)
        settings = self._settings
        if self._name in incomplete_batches:
            incomplete_batches.remove(self._name)
            log.error("batch %r stays open, since members are lost; enqueue them and close it, or remove it", self._name)
        elif settings.memory or settings.outbox is False or not _order.on_databases(settings, self._follows_rows):
            (settings.memory or settings.cluster).close_batch(self._name)

    def _follows_rows(self, aliases: list[str]) -> bool:
        if found := _order.with_rows_of_batch(aliases, self._name):
            with _order.with_autocommit(found[0]) as connection:
                self._add_rows(connection)
        return bool(found)
