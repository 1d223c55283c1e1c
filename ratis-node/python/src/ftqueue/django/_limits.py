"""The options of one task for which Django's decorator has no parameters."""

from collections.abc import Callable
from typing import TypeVar

from django.tasks import Task

from .._worker._limits import Limits
from ..commands import Duration

T = TypeVar("T")

_ATTRIBUTE = "_ftqueue_limits"


def limits(
    *, max_deliveries: int | None = None, timeout: Duration | None = None, backoff: tuple[Duration, Duration] | None = None
) -> Callable[[T], T]:
    """Returns a decorator for above or below `@task`, with these options of `Tasks.task`. Other backends ignore them."""
    checked = Limits.of(max_deliveries, timeout, backoff)

    def decorate(task: T) -> T:
        setattr(task.func if isinstance(task, Task) else task, _ATTRIBUTE, checked)
        return task

    return decorate


def limits_of(task: Task) -> Limits:
    return getattr(task.func, _ATTRIBUTE, Limits())
