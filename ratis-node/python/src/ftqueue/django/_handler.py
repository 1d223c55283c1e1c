"""Runs one job of Django's tasks, and treats database connections as a request does."""

import inspect
import logging
import os
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import replace
from functools import partial

from asgiref.sync import SyncToAsync, async_to_sync
from django.core.cache import caches
from django.db import close_old_connections, connections, reset_queries
from django.tasks import Task, TaskContext, TaskResult, TaskResultStatus
from django.tasks.signals import task_finished, task_started
from django.utils import timezone
from django.utils.json import normalize_json

from .._tasks._hooks import Hooks
from .._wire import _task_bodies
from .._wire._task_bodies import Call, UnknownTaskError
from .._worker import _deaths, _event_loop
from .._worker._run import run_of
from .._worker._work_item import WorkItem
from ..errors import PermanentFailureError, WorkerFaultError
from . import _errors, _registry, _results, _values
from ._backend import Backend
from ._limits import limits_of

#: Below `django`, so that a dead job reaches whoever hears of a failed request, such as ADMINS.
DEATH_LOG = logging.getLogger("django.tasks.ftqueue")

_finishing = ContextVar("ftqueue finishing", default=False)


class Handler:
    """The handler of `Client.work` for a backend. `worker` is the name that results show. Thread-safe."""

    def __init__(self, backend: Backend, worker: str, hooks: Hooks) -> None:
        self._backend, self._worker, self._hooks = backend, worker, hooks
        self._of_thread = threading.local()
        logging.getLogger("django.tasks").addFilter(_attempt_is_a_warning)

    def __call__(self, item: WorkItem) -> None:
        result, call = self._find(item)
        with self._as_in_a_request():
            try:
                self._run(result, call, item)
            except (PermanentFailureError, WorkerFaultError):
                raise
            except Exception as error:
                raise _errors.with_class_path(error) from None

    def run(self, item: WorkItem) -> None:
        """Runs the job of a test, whose connections must stay open."""
        self._run(*self._find(item), item)

    def _find(self, item: WorkItem) -> tuple[TaskResult, Call]:
        call = _values.call_of(item.body)
        if not (task := _registry.find(call.task)):
            raise UnknownTaskError(call.task)
        _registry.require_fit(task, call)
        return self._result_of(task, call, item), call

    def report_death(self, item: WorkItem, line: str, raised: BaseException) -> None:
        """Logs a dead job. Also sends `task_finished` if its last attempt could not: it was killed, or never began."""
        try:
            _deaths.log_death(item, line, raised, DEATH_LOG)
            if not run_of(item).task_failed:
                with suppress(PermanentFailureError):  # The body is no call.
                    call = _values.call_of(item.body)
                    task = _registry.find(call.task) or _registry.stand_in(call.task, self._backend.alias, str(item.queue))
                    self._finish(self._result_of(task, call, item), raised)
        finally:
            connections.close_all()

    @contextmanager
    def _as_in_a_request(self) -> Iterator[None]:
        # As under ASGI, async_to_sync then uses the loop of the process, and sync_to_async comes back to this thread.
        SyncToAsync.threadlocal.main_event_loop, SyncToAsync.threadlocal.main_event_loop_pid = _event_loop.shared(), os.getpid()
        # Django keeps caches in the context, so each job would otherwise connect to Redis again.
        kept = vars(self._of_thread)
        for alias, cache in kept.items():
            caches[alias] = cache
        reset_queries()
        close_old_connections()
        try:
            yield
        finally:
            close_old_connections()
            kept.update({alias: caches[alias] for alias in caches if hasattr(caches._connections, alias)})

    def _result_of(self, task: Task, call: Call, item: WorkItem) -> TaskResult:
        alias, now = self._backend.alias, timezone.now()
        if (task.backend, task.queue_name) != (alias, item.queue):
            task = replace(task, backend=alias, queue_name=item.queue)
        return _results.new_result(
            task,
            alias,
            call.id or item.id,
            call,
            status=TaskResultStatus.RUNNING,
            enqueued_at=_results.enqueued_at(call) or item.pushed_at,
            started_at=now,
            last_attempted_at=now,
            errors=_errors.of_failure(item.failure),
            worker_ids=_results.worker_ids(item.deliveries, self._worker),
        )

    def _run(self, result: TaskResult, call: Call, item: WorkItem) -> None:
        task_started.send_robust(type(self._backend), task_result=result)
        try:
            self._store(self._hooks.run(call, limits_of(result.task), item, partial(_invoke, result)), result, item)
        except BaseException as error:
            # Receivers may pair the two signals, so only a long job, for which a stop is routine, leaves this one out.
            if not (run_of(item).withdrawn and run_of(item).steps):
                run_of(item).task_failed = True
                self._finish(result, error)
            raise
        self._finish(result, None)

    def _store(self, value: object, result: TaskResult, item: WorkItem) -> None:
        """A value that Django refuses fails the job only where results can be read, and never repeats the task."""
        name, kept = result.task.module_path, self._backend.supports_get_result
        try:
            value = normalize_json(value)
        except (TypeError, ValueError, RecursionError) as error:
            why = PermanentFailureError(f"{type(error).__name__}: {error}; task {name} has run, but its return value is not JSON")
            if kept or _task_bodies.is_undone(value):
                raise why from None
            item._returned(_values.dropped(name, why))
        else:
            item._returned(_values.encode_result(name, value, timezone.now() - result.started_at if kept else None))
        _results.update(result, _return_value=value)

    def _finish(self, result: TaskResult, error: BaseException | None) -> None:
        """Django logs a receiver that raises. That must not repeat a task that has run."""
        if error is not None:
            result.errors.append(_errors.of_exception(error))
        status = TaskResultStatus.SUCCESSFUL if error is None else TaskResultStatus.FAILED
        _results.update(result, status=status, finished_at=timezone.now())
        token = _finishing.set(True)
        task_finished.send_robust(type(self._backend), task_result=result)
        _finishing.reset(token)


def _invoke(result: TaskResult) -> object:
    task = result.task
    args = [TaskContext(task_result=result), *result.args] if task.takes_context else result.args
    value = (task.acall if inspect.iscoroutinefunction(task.func) else task.call)(*args, **result.kwargs)
    return async_to_sync(_event_loop.cancellable)(value) if inspect.iscoroutine(value) else value


def _attempt_is_a_warning(record: logging.LogRecord) -> bool:
    """Django logs an error for each `task_finished` that has failed, since its own backends do not retry."""
    if _finishing.get() and record.levelno == logging.ERROR:
        record.levelno, record.levelname = logging.WARNING, "WARNING"
        return logging.getLogger(record.name).isEnabledFor(logging.WARNING)
    return True
