"""Enqueues Django's tasks, and reads their results."""

import datetime
import logging
import re
import uuid
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from asgiref.sync import sync_to_async
from django.apps import apps
from django.core import checks
from django.db import DEFAULT_DB_ALIAS, connections
from django.tasks import Task, TaskResult
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.exceptions import TaskResultDoesNotExist
from django.tasks.signals import task_enqueued
from django.utils import timezone

from .. import commands
from .._connection._forms import execute, finished
from .._tasks._task_queues import item_in_once
from .._wire import _push_hooks
from .._wire._task_bodies import Call, task_of
from .._worker import _remembered
from .._worker._work_item import with_inherited_group
from ..client import Client
from ..errors import Moved, PermanentFailureError, Reason, RejectedError
from ..jobs import Job
from ..records import Progress, QueuedItem
from . import _once, _outbox, _registry, _results, _values
from ._commits import Hook, after_commits, in_transaction
from ._options import Options
from ._push_options import is_remembered, push_options

#: Begins the id of a job that waits for a commit. The cluster gives the real one.
_UNCOMMITTED = "uncommitted-"
#: The id of a task that was enqueued as a row. It is random, and the cluster does not know it.
_OF_A_ROW = re.compile("[0-9a-f]{32}")
_READ_LATER = "read the id after the atomic() block or in transaction.on_commit, or give the view transaction.non_atomic_requests"

log = logging.getLogger("ftqueue")


class Backend(BaseTaskBackend):
    """In a transaction, a task is a row of the outbox, and commits with the data. A running job remembers its other tasks."""

    supports_defer = True
    supports_async_task = True
    #: A queue has one order. A worker can serve several queues in order.
    supports_priority = False

    def __init__(self, alias: str, params: Mapping[str, Any]) -> None:
        super().__init__(alias, params)
        self.settings = Options.shared(alias, self.options)
        # The cluster finds a job by an id that it gives at the push, and the relay pushes after `enqueue` has returned.
        self.supports_get_result = self.settings.keeps_done and not self.settings.outbox

    @property
    def client(self) -> Client:
        """The client of this backend, which all threads of the process share."""
        return self.settings.cluster.client

    def validate_task(self, task: Task) -> None:
        super().validate_task(task)
        _registry.add(task)

    def enqueue(self, task: Task, args: Sequence[Any], kwargs: Mapping[str, Any]) -> TaskResult:
        """Raises at once for arguments or options that cannot work, also if the push waits for a commit."""
        self.validate_task(task)
        cluster, queue, item = self.settings.cluster, task.queue_name, item_in_once()
        in_job = cluster.running_job() is not None
        connection = None if item else _outbox.connection_for(self.settings, in_job)
        row_id = uuid.uuid4().hex if item or connection else None
        result = _results.new_result(
            task, self.alias, row_id or _UNCOMMITTED + uuid.uuid4().hex, Call(task.module_path, args, kwargs)
        )
        now = datetime.datetime.now(datetime.timezone.utc)
        call = Call(task.module_path, result.args, result.kwargs)
        _registry.require_fit(task, call)
        run_after = task.run_after
        if run_after and timezone.is_naive(run_after):
            run_after = timezone.make_aware(run_after)
        more = {"enqueued_at": now.isoformat()} if self.supports_get_result else {}
        body = _values.for_body(call._replace(id=row_id, more=more)).encode()
        options = with_inherited_group(push_options(task, run_after))
        commands.push(queue, body, **options)

        if item:
            cluster.prepare_row(item, queue)
            item.push(queue, body, **options)
            after_commits(partial(self._enqueued, result, now))
        elif connection:
            with _push_hooks.pushing(False, queue, body, **options) as options:
                _outbox.insert(connection, commands.push(queue, body, **options))
            committed = partial(self._row_committed, connection.alias, result, now)
            if connection.in_atomic_block:
                Hook(connection, committed)
            else:
                committed()
        elif in_transaction():
            with _push_hooks.pushing(True, queue, body, **options) as options:
                pass
            after_commits(partial(self._push_after_commit, result, body, options, now))
        else:
            is_call = in_job and is_remembered(task)
            remembered = _remembered.call_of(queue, _values.for_body(call).encode(), options) if is_call else None
            with _push_hooks.pushing(False, queue, body, **options) as options:
                _results.update(result, id=finished(cluster.push(queue, body, options, remembered, suspends=False)).ids[0])
            self._enqueued(result, now)
        return result

    def _row_committed(self, database: str, result: TaskResult, at: datetime.datetime) -> None:
        _once.wake_relay(database)
        self._enqueued(result, at)

    def _push_after_commit(self, result: TaskResult, body: bytes, options: Mapping[str, Any], at: datetime.datetime) -> None:
        """Serves only `OUTBOX: False`. Raises only if the later pushes would wait for the cluster in vain."""
        try:
            pushed = finished(self.settings.cluster.push(result.task.queue_name, body, options, None, suspends=False))
            _results.update(result, id=pushed.ids[0])
        except RejectedError as error:
            if error.reason.retryable:
                raise
            name = result.task.module_path
            log.error("a job of task %s is lost, since its push after the commit was rejected: %s", name, error)
        else:
            self._enqueued(result, at)

    def _enqueued(self, result: TaskResult, at: datetime.datetime) -> None:
        _results.update(result, enqueued_at=at)
        task_enqueued.send_robust(type(self), task_result=result)

    def get_result(self, result_id: str) -> TaskResult:
        """Raises TaskResultDoesNotExist with the cause, or NotImplementedError with `OUTBOX: True`."""
        return finished(self._result(result_id, suspends=False))

    async def aget_result(self, result_id: str) -> TaskResult:
        """As `get_result`. Only an import of the tasks needs Django's thread."""
        return await self._result(result_id, suspends=True)

    async def _result(self, result_id: str, suspends: bool) -> TaskResult:
        if self.settings.outbox:
            raise NotImplementedError("results cannot be read with the option OUTBOX; have the task save its outcome in a model")
        if not (item := await self._status(result_id, suspends)):
            raise TaskResultDoesNotExist(f"job {result_id} is no longer kept; set the option KEEP_DONE, or a longer one")
        try:
            call = _values.call_of(item.body)
        except PermanentFailureError:
            raise TaskResultDoesNotExist(f"item {item.id} is not a task, or too large to be read with its result") from None
        if not _registry.find(call.task):
            discover = partial(_registry.discover, self.settings.imports)
            await sync_to_async(discover)() if suspends else discover()
        task = _registry.find(call.task)
        queue = item.failure.queue if item.state == "dead" and item.failure else item.queue
        if not task or (self.queues and queue not in self.queues):
            raise TaskResultDoesNotExist(f"item {item.id} is not a task of backend {self.alias!r}")
        if item.state == "done" and item.result is None:
            raise TaskResultDoesNotExist(f"job {item.id} is done, but space was too short to keep its result")
        return _results.of_item(replace(task, backend=self.alias, queue_name=queue), self.alias, call, item)

    def cancel(self, result_id: str) -> bool:
        """Ends a job, also while it runs. Returns False if it has ended before. Raises like `get_progress`."""
        item = self._unless_ended(result_id)
        return item is not None and Job[object](self.settings.cluster, item.queue, item.id).cancel()

    def get_progress(self, result_id: str) -> Progress | None:
        """Returns the last report of a job that has not ended, or None. Raises TaskResultDoesNotExist for a wrong id."""
        item = self._unless_ended(result_id)
        return item.progress if item else None

    def _unless_ended(self, id: str) -> QueuedItem | None:
        """Returns None for a job that has ended. An id can be guessed, so it must name a task of ours."""
        if not (item := finished(self._status(id, suspends=False))) or item.state in ("done", "cancelled", "dead"):
            return None
        if not task_of(item.body) or (self.queues and item.queue not in self.queues):
            raise TaskResultDoesNotExist(f"item {item.id} is not a task of backend {self.alias!r}")
        return item

    async def _status(self, id: str, suspends: bool) -> QueuedItem | None:
        """Returns None for a job that has ended and is no longer kept."""
        if str(id).startswith(_UNCOMMITTED):
            raise TaskResultDoesNotExist(f"this id was read before the commit, and never names a job; {_READ_LATER}")
        if _OF_A_ROW.fullmatch(str(id)):
            raise TaskResultDoesNotExist(
                "a task that was enqueued as a row of the outbox has no job's id; have the task save current_item().id"
            )
        try:
            commands._id(id)
        except (TypeError, ValueError):
            raise TaskResultDoesNotExist(f"{str(id)[:40]!r} is not the id of a job") from None
        try:
            # An id begins with that of its queue.
            return await execute(self.client, commands.status(int(id.partition("-")[0]), id), suspends)
        except RejectedError as error:
            if isinstance(error.detail, Moved):
                raise TaskResultDoesNotExist(f"job {id} was moved to another queue, where it can still run") from None
            if error.reason is Reason.ITEM_GONE:
                return None
            if error.reason in (Reason.NO_SUCH_ITEM, Reason.NO_SUCH_QUEUE):
                raise TaskResultDoesNotExist(f"there is no job {id}") from None
            raise

    def check(self, **kwargs: Any) -> Iterator[checks.CheckMessage]:
        """Asks neither the cluster nor the database."""
        if not apps.is_installed("ftqueue.django"):
            hint = "Add 'ftqueue.django' to INSTALLED_APPS."
            yield checks.Warning("The command ftqueue_worker and the outbox's migration are missing.", hint, id="ftqueue.W001")
        outbox, where = self.settings.outbox, self.settings.where
        database = connections[outbox or DEFAULT_DB_ALIAS]
        # Django's vendor for an alias without settings, which has no transactions.
        if outbox is not False and not _outbox.is_supported(database) and (outbox or database.vendor != "unknown"):
            hint = f"Set 'OUTBOX': False in {where}. A crash or an outage after a commit can then lose its tasks."
            yield checks.Error("The outbox needs PostgreSQL, MySQL, MariaDB or SQLite.", hint, id="ftqueue.E001")
        if outbox is None and self.settings.keeps_done:
            problem = (
                "KEEP_DONE is set, but a task that is enqueued in a transaction is a row of the outbox, and has no job's id."
            )
            hint = (
                f"Set OUTBOX in {where}. With True, tasks commit with their data, and get_result is not supported. With False,"
                " get_result works, but a crash or an outage after a commit can lose its tasks."
            )
            yield checks.Error(problem, hint, id="ftqueue.E002")
        others = self.settings.of_other_clusters
        if others and outbox is not False and (outbox is None or outbox in others):
            hint = f"Set OUTBOX in {where} to False, or to the alias of a database that no other cluster's backend has."
            yield checks.Error("Backends of different clusters cannot share the outbox of a database.", hint, id="ftqueue.E003")
        if outbox is not False and database.vendor == "sqlite" and not database.is_in_memory_db():
            mode = database.settings_dict["OPTIONS"].get("transaction_mode")
            if str(mode).upper() not in ("IMMEDIATE", "EXCLUSIVE"):
                problem = "The outbox's relay also writes to SQLite, so deferred transactions can fail with 'database is locked'."
                hint = f'Add "OPTIONS": {{"transaction_mode": "IMMEDIATE"}} to DATABASES[{database.alias!r}].'
                yield checks.Error(problem, hint, id="ftqueue.E004")
        has_atomic_requests = any(each.get("ATOMIC_REQUESTS") for each in connections.settings.values())
        if outbox is False and self.supports_get_result and has_atomic_requests:
            problem = "With ATOMIC_REQUESTS, the id that a view gets from enqueue is a placeholder, which get_result cannot find."
            yield checks.Warning(problem, f"Where a view needs the id, {_READ_LATER}.", id="ftqueue.W002")
