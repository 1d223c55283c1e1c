"""Lists and runs the tasks of a test, without a cluster."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.tasks import task_backends

from .._tasks._memory_jobs import MemoryJobs
from .._worker._simulated_job import Faults, Interrupts
from .._worker._work_item import WorkItem
from . import _declarations, _memory, _registry, _values
from ._backend import Backend
from ._handler import Handler

__all__ = ["in_memory"]


@contextmanager
def in_memory(*, twice: bool = False, interrupt_after: Interrupts = False) -> Iterator[MemoryJobs]:
    """As `ftqueue.testing.in_memory`, for the tasks of all backends of FTQueue."""
    if not _backends():
        raise TypeError("no backend in TASKS is 'ftqueue.django.Backend'; use it also in tests")
    faults = Faults(twice, interrupt_after)
    with _memory.using(MemoryJobs(_handle, faults)) as jobs:
        yield jobs
    faults.require_reached()


def _backends() -> list[Backend]:
    return [each for each in task_backends.all() if isinstance(each, Backend)]


def _handle(item: WorkItem) -> None:
    """Runs a job as the worker of its task's backend would."""
    task = _registry.find(_values.call_of(item.body).task)
    backend = min(_backends(), key=lambda each: not task or each.alias != task.backend)
    Handler(backend, "test", _declarations.hooks(backend.settings)).run(item)
