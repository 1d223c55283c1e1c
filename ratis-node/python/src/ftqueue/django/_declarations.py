"""Loads the hooks and periodic tasks that the OPTIONS of a backend name. Each mistake raises a ValueError with its place."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from django.conf import settings
from django.tasks import Task
from django.utils.json import normalize_json
from django.utils.module_loading import import_string

from .._tasks._hooks import Hooks
from .._tasks._periodic import Periodic
from .._wire._task_bodies import Call, require_arguments
from . import _registry, _values
from ._options import Options

_KEYS = ("task", "cron", "zone", "every", "args", "kwargs", "overlap", "group", "ttl", "until")


def hooks(options: Options) -> Hooks:
    found = Hooks()
    for key, add in (("AROUND_PROCESS", found.add_around_process), ("AROUND_JOB", found.add_around_job)):
        for path in options.paths[key]:
            with _at(f"{options.where}[{key!r}]"):
                add(import_string(path))
    return found


def periodic(options: Options, queues: set[str]) -> list[Periodic]:
    """`queues` are those of the backend; empty if it allows all."""
    found = []
    for name, entry in options.periodic.items():
        with _at(f"{options.where}['PERIODIC'][{name!r}]"):
            task, body = _job_of(entry)
            if queues and task.queue_name not in queues:
                raise ValueError(f"the queue {task.queue_name!r} of its task is not in QUEUES; add it there")
        zone = entry.get("zone", (settings.TIME_ZONE or "") if "cron" in entry else "")
        with _at(f"{options.where}['PERIODIC']"):
            more = {key: entry[key] for key in ("overlap", "group", "ttl", "until") if key in entry}
            found.append(Periodic(name, task.queue_name, body, entry.get("cron", ""), zone, entry.get("every", 0), **more))
    return found


def _job_of(entry: Any) -> tuple[Task, bytes]:
    if not isinstance(entry, Mapping) or not isinstance(entry.get("task"), str):
        raise ValueError("it must look like {'task': 'shop.tasks.report', 'cron': '0 3 * * *'}")
    if unknown := [key for key in entry if key not in _KEYS]:
        raise ValueError(f"the key {unknown[0]!r} is unknown; the keys are {', '.join(_KEYS)}")
    if not isinstance(task := import_string(entry["task"]), Task):
        raise ValueError(f"{entry['task']} is not a task; decorate it with django.tasks.task")
    args, kwargs = entry.get("args", []), entry.get("kwargs", {})
    require_arguments(args, kwargs)
    call = Call(task.module_path, normalize_json(args), normalize_json(kwargs))
    _registry.require_fit(task, call)
    return task, _values.for_body(call).encode()


@contextmanager
def _at(place: str) -> Iterator[None]:
    try:
        yield
    except (ImportError, TypeError, ValueError) as error:
        raise ValueError(f"{place}: {error}") from error
