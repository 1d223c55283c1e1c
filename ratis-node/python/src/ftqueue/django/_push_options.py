"""Turns the properties of a task into the options of a push."""

from collections.abc import Mapping
from dataclasses import dataclass, fields
from datetime import datetime, timedelta, timezone
from typing import Any

from django.tasks import Task
from django.tasks.exceptions import InvalidTask

from .._wire import _task_bodies
from ..commands import Duration, Until

_LATEST = timedelta(days=366)


@dataclass(frozen=True, slots=True, kw_only=True)
class _TaskWithOptions(Task):
    group: str | None = None
    unique: str | None = None
    #: Pairs, so that the task stays hashable.
    attributes: tuple[tuple[str, str], ...] = ()
    remember: bool = False
    ttl: Duration | None = None
    replace: bool | None = None
    batch: str | None = None
    until: Until | None = None


def using(
    task: Task,
    *,
    group: str | None = None,
    unique: str | None = None,
    attributes: Mapping[str, str] | None = None,
    remember: bool | None = None,
    ttl: Duration | None = None,
    replace: bool | None = None,
    batch: str | None = None,
    until: Until | None = None,
) -> Task:
    """Returns a copy of the task with these options of `Client.push`, which `Task.using` lacks. Other backends ignore them.

    `remember=True` states that each run of the calling job makes the same calls, so that a retry skips an equal one.
    """
    given: dict[str, Any] = {
        "group": group,
        "unique": unique,
        "remember": remember,
        "ttl": ttl,
        "replace": replace,
        "batch": batch,
        "until": until,
    }
    given["attributes"] = None if attributes is None else tuple(attributes.items())
    former = {field.name: getattr(task, field.name) for field in fields(task if isinstance(task, _TaskWithOptions) else Task)}
    return _TaskWithOptions(**former | {name: value for name, value in given.items() if value is not None})


def is_remembered(task: Task) -> bool:
    return isinstance(task, _TaskWithOptions) and task.remember


def push_options(task: Task, run_after: datetime | None) -> dict[str, Any]:
    """`run_after` is that of the task, with a time zone."""
    options: dict[str, Any] = {}
    now = datetime.now(timezone.utc)
    if run_after and run_after > now:
        if run_after > now + _LATEST:
            raise InvalidTask(f"run_after must be at most {_LATEST.days} days ahead, not {run_after}")
        options["at"] = run_after
    if isinstance(task, _TaskWithOptions):
        if task.attributes:
            options["attributes"] = dict(task.attributes)
        options |= {
            name: value for name in ("group", "ttl", "replace", "batch", "until") if (value := getattr(task, name)) is not None
        }
        if task.unique is not None:
            options["unique"] = _task_bodies.unique_key(task.module_path, task.unique)
    return options
