"""One call of `enqueue`: its task becomes a row of the outbox, or a direct push."""

import datetime
import logging
import uuid
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from django.tasks import Task
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.signals import task_enqueued
from django.utils import timezone

from .. import commands
from .._connection._forms import finished
from .._outbox.earlier import EarlierRows
from .._tasks._task_queues import item_in_once
from .._wire import _push_hooks
from .._wire._task_bodies import Call
from .._worker import _remembered
from .._worker._work_item import WorkItem, with_inherited_group
from ..errors import RejectedError
from . import _once, _order, _outbox, _registry, _results, _values
from ._commits import Hook, after_commits, in_transaction
from ._options import Options
from ._push_options import is_remembered, push_options

#: Begins the id of a job that waits for a commit. The cluster gives the real one.
UNCOMMITTED = "uncommitted-"

log = logging.getLogger("ftqueue")


class Enqueue:
    """Confined to the thread of the call, on which the hooks of its commits also run."""

    def __init__(self, backend: BaseTaskBackend, task: Task, args: Sequence[Any], kwargs: Mapping[str, Any]) -> None:
        self._backend, self._queue = backend, task.queue_name
        self._settings: Options = backend.settings
        self._row_id, self._at = uuid.uuid4().hex, datetime.datetime.now(datetime.timezone.utc)
        self.result = _results.new_result(task, backend.alias, UNCOMMITTED + self._row_id, Call(task.module_path, args, kwargs))
        self._call = Call(task.module_path, self.result.args, self.result.kwargs)
        _registry.require_fit(task, self._call)
        run_after = task.run_after
        if run_after and timezone.is_naive(run_after):
            run_after = timezone.make_aware(run_after)
        self._options = with_inherited_group(push_options(task, run_after))

    def store(self) -> None:
        settings = self._settings
        in_job = settings.cluster.running_job() is not None
        if item := item_in_once():
            self._in_once(item)
        elif connection := _outbox.connection_in_transaction(settings):
            self._add_row(connection, self._body(as_row=True))
        elif in_transaction():
            self._after_commits(None if in_job else _outbox.connection_after_commit(settings))
        # A job that cannot push is retried, so it needs no row.
        elif not in_job and (connection := _outbox.connection_outside_transaction(settings)):
            self._add_row(connection, self._body(as_row=True))
        else:
            self._push(self._body(as_row=False))

    def _body(self, as_row: bool) -> bytes:
        """Also checks the push. The result of a row gets its id."""
        more = {"enqueued_at": self._at.isoformat()} if self._backend.supports_get_result else {}
        body = _values.for_body(self._call._replace(id=self._row_id if as_row else None, more=more)).encode()
        commands.push(self._queue, body, **self._options)
        if as_row:
            _results.update(self.result, id=self._row_id)
        return body

    def _in_once(self, item: WorkItem) -> None:
        body = self._body(as_row=True)
        self._settings.cluster.prepare_row(item, self._queue)
        item.push(self._queue, body, **self._options)
        after_commits(self._enqueued)

    def _add_row(self, connection: Any, body: bytes) -> None:
        with _push_hooks.pushing(False, self._queue, body, **self._options) as options:
            _outbox.insert(connection, commands.push(self._queue, body, **options))
        if connection.in_atomic_block:
            Hook(connection, partial(self._row_committed, connection.alias))
        else:
            self._row_committed(connection.alias)

    def _row_committed(self, database: str) -> None:
        _once.wake_relay(database)
        self._enqueued()

    def _after_commits(self, connection: Any) -> None:
        body = self._body(as_row=connection is not None)
        if connection:
            after_commits(partial(self._add_row, connection, body))
        elif self._settings.outbox is not False:
            after_commits(partial(self._push, body))
        else:
            with _push_hooks.pushing(True, self._queue, body, **self._options) as options:
                pass
            after_commits(partial(self._push_or_log, body, options))

    def _push(self, body: bytes) -> None:
        is_call = is_remembered(self.result.task)
        call = _remembered.call_of(self._queue, _values.for_body(self._call).encode(), self._options) if is_call else None
        with _push_hooks.pushing(False, self._queue, body, **self._options) as options:
            if not (database := self._follow_earlier_rows(options)):
                self._send(body, options, call)
        self._row_committed(database) if database else self._enqueued()

    def _follow_earlier_rows(self, options: Mapping[str, Any]) -> str | None:
        """Returns the alias of a database if the task has become a row there."""
        if self._settings.outbox is False or not (earlier := EarlierRows.of(self._queue, options)):
            return None
        return _order.wait_or_add_row(
            self._settings, earlier, lambda: commands.push(self._queue, self._body(as_row=True), **options)
        )

    def _push_or_log(self, body: bytes, options: Mapping[str, Any]) -> None:
        """Serves only `OUTBOX: False`. Raises only if the later pushes would wait for the cluster in vain."""
        try:
            self._send(body, options, None)
        except RejectedError as error:
            if error.reason.retryable:
                raise
            log.error("a job of task %s is lost, since its push after the commit was rejected: %s", self._call.task, error)
        else:
            self._enqueued()

    def _send(self, body: bytes, options: Mapping[str, Any], call: bytes | None) -> None:
        pushed = finished(self._settings.cluster.push(self._queue, body, options, call, suspends=False))
        _results.update(self.result, id=pushed.ids[0])

    def _enqueued(self) -> None:
        _results.update(self.result, enqueued_at=self._at)
        task_enqueued.send_robust(type(self._backend), task_result=self.result)
