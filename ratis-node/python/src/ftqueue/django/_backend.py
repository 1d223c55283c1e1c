"""Enqueues Django's tasks, and reads their results."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from asgiref.sync import sync_to_async
from django.core import checks
from django.tasks import Task, TaskResult
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.exceptions import TaskResultDoesNotExist

from .. import commands
from .._connection._forms import execute, finished
from .._wire._task_bodies import task_of
from ..client import Client
from ..errors import Moved, PermanentFailureError, Reason, RejectedError
from ..jobs import Job
from ..records import Progress, QueuedItem
from . import _checks, _registry, _results, _values
from ._enqueue import UNCOMMITTED, Arguments, Enqueue
from ._options import Options

#: The id of a task that was enqueued as a row. It is random, and the cluster does not know it.
_OF_A_ROW = re.compile("[0-9a-f]{32}")


class Backend(BaseTaskBackend):
    """In a transaction, a task is a row of the outbox, and commits with the data."""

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
        """The client of this backend, which all threads of the process share. Raises ImproperlyConfigured in a test."""
        self.settings.require_cluster()
        return self.settings.cluster.client

    def validate_task(self, task: Task) -> None:
        super().validate_task(task)
        _registry.add(task)

    def enqueue(self, task: Task, args: Sequence[Any], kwargs: Mapping[str, Any]) -> TaskResult:
        """Raises at once for arguments or options that cannot work, also if the push waits for a commit."""
        return self._enqueue_all(task, [(args, kwargs)])[0]

    def _enqueue_all(self, task: Task, calls: Sequence[Arguments]) -> list[TaskResult]:
        self.validate_task(task)
        enqueue = Enqueue(self, task, calls)
        enqueue.store()
        return enqueue.results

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
        return item is not None and Job[object](self.settings.memory or self.settings.cluster, item.queue, item.id).cancel()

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
        if str(id).startswith(UNCOMMITTED):
            raise TaskResultDoesNotExist(f"this id was read before the commit, and never names a job; {_checks.READ_LATER}")
        if _OF_A_ROW.fullmatch(str(id)):
            raise TaskResultDoesNotExist(
                "a task that was enqueued as a row of the outbox has no job's id; have the task save current_item().id"
            )
        try:
            commands._id(id)
        except (TypeError, ValueError):
            raise TaskResultDoesNotExist(f"{str(id)[:40]!r} is not the id of a job") from None
        try:
            if memory := self.settings.memory:
                return await memory.status("", id, 0, suspends)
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
        return _checks.of_backend(self.settings)
