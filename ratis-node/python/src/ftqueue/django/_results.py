"""Shows a call and its item as a TaskResult."""

import builtins
import json
import re
import sys
from typing import Any

from django.conf import settings
from django.tasks import Task, TaskResult, TaskResultStatus
from django.tasks.base import TaskError
from django.utils import timezone

from .._task_bodies import Call
from ..items import Failure
from ..records import QueuedItem

_STATUS = {"leased": TaskResultStatus.RUNNING, "dead": TaskResultStatus.FAILED, "done": TaskResultStatus.SUCCESSFUL}
_EXCEPTION = re.compile(r"(?:timeout after \S+ s: )?(?:([\w.]+)\.)?(\w+)(?:[:;\n]|$)")
_TIMES = ("enqueued_at", "started_at", "last_attempted_at", "finished_at")


def new_result(task: Task, backend: str, id: str, call: Call, **fields: Any) -> TaskResult:
    """Returns the result of a job that has not run, changed by `fields`. Raises for arguments that Django does not accept."""
    unset = {"status": TaskResultStatus.READY, "errors": [], "worker_ids": [], **dict.fromkeys(_TIMES)}
    result = TaskResult(task=task, id=id, args=call.args, kwargs=call.kwargs, backend=backend, **unset)
    update(result, **fields)
    return result


def update(result: TaskResult, **fields: Any) -> None:
    """The class is frozen for applications. Django's own backends change it in this way too."""
    for name, value in fields.items():
        if name in _TIMES and value and not settings.USE_TZ and timezone.is_aware(value):
            value = timezone.make_naive(value)
        object.__setattr__(result, name, value)


def of_item(task: Task, backend: str, call: Call, item: QueuedItem) -> TaskResult:
    """The cluster has only the last failure, the last worker, and the start of an attempt that still runs."""
    failed_at, last_worker = (item.failure.at, item.failure.worker) if item.failure else (None, "")
    since = item.holder.since if item.holder else None
    worker = item.holder.worker if item.holder else last_worker if item.state != "done" else ""
    return new_result(
        task,
        backend,
        item.id,
        call,
        status=_STATUS.get(item.state, TaskResultStatus.READY),
        enqueued_at=item.pushed_at,
        started_at=since if item.deliveries == 1 else None,
        last_attempted_at=since,
        finished_at=failed_at if item.state == "dead" else item.done_at,
        errors=errors_of(item.failure),
        worker_ids=worker_ids(item.deliveries, worker),
        _return_value=None if item.result is None else json.loads(item.result),
    )


def worker_ids(deliveries: int, last: str) -> list[str]:
    """Django counts attempts by the length of this list."""
    return [""] * (deliveries - 1) + [last] if deliveries else []


def errors_of(failure: Failure | None) -> list[TaskError]:
    """Django imports the path of an error. So it names a class that is loaded already, or else Exception."""
    if not failure:
        return []
    path = "builtins.Exception"
    if named := _EXCEPTION.match(failure.reason):
        module = sys.modules.get(named[1]) if named[1] else builtins
        found = getattr(module, "__dict__", {}).get(named[2])
        if isinstance(found, type) and issubclass(found, BaseException):
            path = f"{named[1] or 'builtins'}.{named[2]}"
    return [TaskError(exception_class_path=path, traceback=failure.reason)]
