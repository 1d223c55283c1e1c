"""Shows a call and its item as a TaskResult."""

import datetime as dt
from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.tasks import Task, TaskResult, TaskResultStatus
from django.utils import timezone

from .._wire._task_bodies import Call
from ..jobs import JobCancelledError, ResultNotKeptError
from ..records import QueuedItem
from . import _errors, _values

_STATUS = {
    "leased": TaskResultStatus.RUNNING,
    "dead": TaskResultStatus.FAILED,
    "cancelled": TaskResultStatus.FAILED,
    "done": TaskResultStatus.SUCCESSFUL,
}
_TIMES = ("enqueued_at", "started_at", "last_attempted_at", "finished_at")


@dataclass(frozen=True, slots=True, kw_only=True)
class _Result(TaskResult):
    @property
    def return_value(self) -> Any:
        """Also raises ResultNotKeptError, for a successful task whose value could not be stored."""
        value = TaskResult.return_value.fget(self)
        if isinstance(value, _values.Dropped):
            raise ResultNotKeptError(value.why)
        return value


def new_result(task: Task, backend: str, id: str, call: Call, **fields: Any) -> TaskResult:
    """Returns the result of a job that has not run, changed by `fields`. Raises for arguments that Django does not accept."""
    unset = {"status": TaskResultStatus.READY, "errors": [], "worker_ids": [], **dict.fromkeys(_TIMES)}
    kind: type[TaskResult] = _Result
    result = kind(task=task, id=id, args=call.args, kwargs=call.kwargs, backend=backend, **unset)
    update(result, **fields)
    return result


def update(result: TaskResult, **fields: Any) -> None:
    """The class is frozen for applications. Django's own backends change it in this way too."""
    for name, value in fields.items():
        if name in _TIMES and value and not settings.USE_TZ and timezone.is_aware(value):
            value = timezone.make_naive(value)
        object.__setattr__(result, name, value)


def enqueued_at(call: Call) -> dt.datetime | None:
    """Returns the time that `enqueue` has shown its caller, if the body has it."""
    try:
        return dt.datetime.fromisoformat(call.more["enqueued_at"]).astimezone(dt.timezone.utc)
    except (KeyError, TypeError, ValueError, OverflowError):
        return None


def of_item(task: Task, backend: str, call: Call, item: QueuedItem) -> TaskResult:
    """The cluster has only the last failure, the last worker, and the times of the last attempt."""
    failed_at, last_worker = (item.failure.at, item.failure.worker) if item.failure else (None, "")
    value, took = (None, None) if item.result is None else _values.decode_result(item.result)
    since = item.holder.since if item.holder else item._failed_since
    if item.done_at:
        since = None if took is None else item.done_at - took
    enqueued, finished = enqueued_at(call) or item.pushed_at, failed_at if item.state == "dead" else item.done_at
    # These times come from two clocks.
    since, finished = (max(each, enqueued) if each and enqueued else each for each in (since, finished))
    worker = item.holder.worker if item.holder else last_worker if item.state != "done" else ""
    return new_result(
        task,
        backend,
        item.id,
        call,
        status=_STATUS.get(item.state, TaskResultStatus.READY),
        enqueued_at=enqueued,
        started_at=since,
        last_attempted_at=since,
        finished_at=finished,
        errors=[_errors.of_exception(JobCancelledError(item.id, None))]
        if item.state == "cancelled"
        else _errors.of_failure(item.failure),
        worker_ids=worker_ids(item.deliveries, worker),
        _return_value=value,
    )


def worker_ids(deliveries: int, last: str) -> list[str]:
    """Django counts attempts by the length of this list."""
    return [""] * (deliveries - 1) + [last] if deliveries else []
