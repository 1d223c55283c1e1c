"""The tasks that this process has defined. Django keeps no such list, and a name from a queue must never cause an import."""

import sys
from collections.abc import Iterable
from functools import cache
from importlib import import_module

from django.tasks import Task
from django.utils.module_loading import autodiscover_modules

from .._wire._task_bodies import Call, UnknownTaskError, signature_of

_tasks: dict[str, Task] = {}
_queues: dict[tuple[str, str], None] = {}

_signature = cache(signature_of)


class _StandIn(Task):
    def __post_init__(self) -> None:
        """It is neither checked nor registered."""


def add(task: Task) -> None:
    """Is called for each task that Django creates. The copies of `using` have the options of one job, and replace nothing."""
    known = _tasks.get(task.module_path)
    if known is None or known.func is not task.func:
        _tasks[task.module_path] = task
    _queues[task.backend, task.queue_name] = None


def discover(modules: Iterable[str]) -> None:
    """Imports the module `tasks` of each installed app, and these."""
    autodiscover_modules("tasks")
    for module in modules:
        import_module(module)


def find(path: str) -> Task | None:
    """Also finds a task of another backend in a loaded module, since `using(backend=...)` can send that here."""
    if path in _tasks:
        return _tasks[path]
    module, _, name = path.rpartition(".")
    found = getattr(sys.modules.get(module), "__dict__", {}).get(name)
    return found if isinstance(found, Task) else None


def stand_in(path: str, backend: str, queue: str) -> Task:
    """Returns a task that has only the name of an unknown one, for the receivers of a signal."""

    def function(*args: object, **kwargs: object) -> None:
        raise UnknownTaskError(path)

    function.__module__, _, function.__name__ = ascii(path[:200])[1:-1].rpartition(".")
    function.__qualname__ = function.__name__
    return _StandIn(func=function, backend=backend, queue_name=queue, priority=0, run_after=None)


def require_fit(task: Task, call: Call) -> None:
    """Raises TypeError unless the function of the task accepts the arguments."""
    call._replace(args=[None, *call.args] if task.takes_context else call.args).require_fit(_signature(task.func))


def tasks() -> list[Task]:
    return list(_tasks.values())


def queues(backend: str) -> list[str]:
    """Returns the queues that the tasks of a backend name."""
    return [queue for alias, queue in list(_queues) if alias == backend]
