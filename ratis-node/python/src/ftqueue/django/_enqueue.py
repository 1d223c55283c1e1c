"""The calls of one task that are enqueued together."""

import datetime
import logging
import os
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import Any

from django.tasks import Task, TaskResult
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.signals import task_enqueued
from django.utils import timezone

from .. import commands
from .._connection._forms import finished
from .._outbox.earlier import EarlierRows
from .._tasks import _own_key
from .._tasks._memory_jobs import MemoryJobs
from .._wire import _push_hooks, _pushes
from .._wire._task_bodies import Call
from .._worker import _remembered
from .._worker._work_item import WorkItem, with_inherited_group
from ..errors import RejectedError
from ..items import Pushed
from . import _order, _outbox, _registry, _results, _values
from ._push_options import is_remembered, push_options
from ._request import Request

#: Begins the id of a job that waits for a commit. The cluster gives the real one.
UNCOMMITTED = "uncommitted-"

Arguments = tuple[Sequence[Any], Mapping[str, Any]]

#: The batches that have lost a member after a commit, until their blocks would close them.
incomplete_batches: set[str] = set()

log = logging.getLogger("ftqueue")


class Enqueue(Request):
    """The calls share their options, so up to 10,000 of them are one push. Each has its own row, since a relay splits none."""

    def __init__(self, backend: BaseTaskBackend, task: Task, calls: Sequence[Arguments]) -> None:
        super().__init__(backend.settings)
        self._backend, self._task, self._queue = backend, task, task.queue_name
        self._at, name = datetime.datetime.now(datetime.timezone.utc), task.module_path
        self._row_ids = [os.urandom(16).hex() for _ in calls]
        self.results = [
            _results.new_result(task, backend.alias, UNCOMMITTED + id, Call(name, args, kwargs))
            for id, (args, kwargs) in zip(self._row_ids, calls, strict=True)
        ]
        self._calls = [Call(name, each.args, each.kwargs) for each in self.results]
        # Only the number and the names of the arguments can be wrong.
        for call in {(len(each.args), *each.kwargs): each for each in self._calls}.values():
            _registry.require_fit(task, call)
        run_after = task.run_after
        if run_after and timezone.is_naive(run_after):
            run_after = timezone.make_aware(run_after)
        self._options = _own_key.marked(with_inherited_group(push_options(task, run_after)))
        _own_key.require_other(self._queue, self._options)
        if len(calls) > 1 and "unique" in self._options:
            raise ValueError("these calls would share one unique key; enqueue each with its own")
        self._parts: list[list[bytes]] = []
        self._as_row = False

    def _prepare(self, as_row: bool) -> None:
        more = {"enqueued_at": self._at.isoformat()} if self._backend.supports_get_result else {}
        bodies = [
            _values.for_body(Call(call.task, call.args, call.kwargs, id if as_row else None, more)).encode()
            for call, id in zip(self._calls, self._row_ids, strict=True)
        ]
        self._parts = _pushes.parts(bodies, len(commands._attributes(self._options.get("attributes", {}))))
        commands.push(self._queue, max(bodies, key=len), **self._options)
        self._as_row = as_row
        if as_row:
            self._set_ids(self.results, self._row_ids)

    def _with_results(self) -> Iterator[tuple[list[bytes], list[TaskResult]]]:
        start = 0
        for part in self._parts:
            yield part, self.results[start : start + len(part)]
            start += len(part)

    def _in_once(self, item: WorkItem) -> None:
        self._settings.cluster.prepare_row(item, self._queue)
        for part in self._parts:
            for body in part:
                item.push(self._queue, body, **self._options)

    def _insert(self, connection: Any) -> None:
        for part in self._parts:
            with _push_hooks.pushing(False, self._queue, *part, **self._options) as options:
                _outbox.insert(connection, commands.push(self._queue, *part, **options))

    def _add_rows_to(self, memory: MemoryJobs) -> None:
        for part, results in self._with_results():
            with _push_hooks.pushing(False, self._queue, *part, **self._options) as options:
                memory._add_row(commands.push(self._queue, *part, **options), options, partial(self._pushed, results))

    def _send(self) -> None:
        if database := self._follow_earlier_rows():
            self._rows_committed(database)
            return
        for part, results in self._with_results():
            with _push_hooks.pushing(False, self._queue, *part, **self._options) as options:
                self._push(part, results, options, self._call_of(results))
        self._stored()

    def _follow_earlier_rows(self) -> str | None:
        """Returns the alias of a database if the calls have become rows there."""
        if self._settings.outbox is False or self._settings.memory or not (earlier := EarlierRows.of(self._queue, self._options)):
            return None

        def insert(connection: Any) -> None:
            self._prepare(as_row=True)
            self._insert(connection)

        return _order.wait_or_add_rows(self._settings, earlier, insert)

    def _call_of(self, results: Sequence[TaskResult]) -> bytes | None:
        if not is_remembered(self._task):
            return None
        bodies = [_values.for_body(Call(self._task.module_path, each.args, each.kwargs)).encode() for each in results]
        return _remembered.call_of(self._queue, b"".join(bodies), self._options)

    def _sender_without_outbox(self) -> Callable[[], None]:
        pushes = []
        for part, results in self._with_results():
            with _push_hooks.pushing(True, self._queue, *part, **self._options) as options:
                pushes.append(partial(self._push, part, results, options, None))
        return partial(self._push_or_log, pushes)

    def _push_or_log(self, pushes: Sequence[Callable[[], None]]) -> None:
        """Raises only if the later pushes would wait for the cluster in vain."""
        try:
            for push in pushes:
                push()
        except RejectedError as error:
            if error.reason.retryable:
                raise
            if batch := self._options.get("batch"):
                incomplete_batches.add(batch)
            log.error("a job of task %s is lost, since its push after the commit was rejected: %s", self._task.module_path, error)
        else:
            self._stored()

    def _push(self, part: list[bytes], results: list[TaskResult], options: Mapping[str, Any], call: bytes | None) -> None:
        store = self._settings.memory or self._settings.cluster
        self._pushed(results, finished(store.push(self._queue, part, options, call, suspends=False)))

    def _pushed(self, results: Sequence[TaskResult], pushed: Pushed) -> None:
        if not self._as_row:
            self._set_ids(results, pushed.ids)

    @staticmethod
    def _set_ids(results: Sequence[TaskResult], ids: Sequence[str]) -> None:
        for result, id in zip(results, ids, strict=True):
            _results.update(result, id=id)

    def _stored(self) -> None:
        for result in self.results:
            _results.update(result, enqueued_at=self._at)
            task_enqueued.send_robust(type(self._backend), task_result=result)
