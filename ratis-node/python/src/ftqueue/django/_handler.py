"""Runs one job of Django's tasks, and treats database connections as a request does."""

import traceback
from dataclasses import replace
from typing import Any

from django.db import close_old_connections, reset_queries
from django.tasks import TaskContext, TaskResult, TaskResultStatus
from django.tasks.base import TaskError
from django.tasks.signals import task_finished, task_started
from django.utils import timezone
from django.utils.json import normalize_json

from .. import _task_bodies
from .._failures import portable
from .._task_bodies import UnknownTaskError
from .._work_item import WorkItem
from ..errors import PermanentFailureError, WorkerFaultError
from . import _registry, _results
from ._backend import Backend


class Handler:
    """The handler of `Client.work` for a backend. `worker` is the name that results show. Thread-safe."""

    def __init__(self, backend: Backend, worker: str) -> None:
        self._backend, self._worker = backend, worker

    def __call__(self, item: WorkItem) -> None:
        result = self._result_of(item)
        reset_queries()
        close_old_connections()
        try:
            self._run(result, item)
        except (PermanentFailureError, WorkerFaultError):
            raise
        except Exception as error:
            # `get_result` needs the class of the exception with its module, and the cluster stores only a text.
            described = portable(error)
            if type(error).__module__ != "builtins":
                described.args = (f"{type(error).__module__}.{described}",)
            raise described from None
        finally:
            close_old_connections()

    def _result_of(self, item: WorkItem) -> TaskResult:
        call, alias, now = _task_bodies.decode(item.body), self._backend.alias, timezone.now()
        if not (task := _registry.find(call.task)):
            raise UnknownTaskError(call.task)
        call._replace(args=[None, *call.args] if task.takes_context else call.args).require_fit(_registry.signature(task.func))
        if (task.backend, task.queue_name) != (alias, item.queue):
            task = replace(task, backend=alias, queue_name=item.queue)
        return _results.new_result(
            task,
            alias,
            call.id or item.id,
            call,
            status=TaskResultStatus.RUNNING,
            enqueued_at=item.pushed_at,
            started_at=now if item.deliveries == 1 else None,
            last_attempted_at=now,
            errors=_results.errors_of(item.failure),
            worker_ids=_results.worker_ids(item.deliveries, self._worker),
        )

    def _run(self, result: TaskResult, item: WorkItem) -> None:
        task = result.task
        # A task that ends with sys.exit(0) is done too.
        item.result(_task_bodies.NO_VALUE)
        task_started.send_robust(type(self._backend), task_result=result)
        try:
            context = [TaskContext(task_result=result)] if task.takes_context else []
            value = _normalized(task.call(*context, *result.args, **result.kwargs))
            item.result(_task_bodies.encode_result(task.module_path, value))
        except BaseException as error:
            if isinstance(error, SystemExit) and error.code in (0, None):
                self._finish(result, TaskResultStatus.SUCCESSFUL)
            else:
                path = f"{type(error).__module__}.{type(error).__qualname__}"
                result.errors.append(TaskError(exception_class_path=path, traceback=traceback.format_exc()))
                self._finish(result, TaskResultStatus.FAILED)
            raise
        self._finish(result, TaskResultStatus.SUCCESSFUL, value)

    def _finish(self, result: TaskResult, status: TaskResultStatus, value: object = None) -> None:
        """Django logs a receiver that raises. That must not repeat a task that has run."""
        _results.update(result, status=status, finished_at=timezone.now(), _return_value=value)
        task_finished.send_robust(type(self._backend), task_result=result)


def _normalized(value: Any) -> Any:
    """Returns a value that Django refuses as it is, so that storing it fails with the usual message."""
    try:
        return normalize_json(value)
    except (TypeError, ValueError, RecursionError):
        return value
