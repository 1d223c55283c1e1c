"""Keeps the tasks of Django's tests away from every cluster, as their data is kept away from the real database."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager

from django.tasks import task_backends

from .._tasks._memory_jobs import MemoryJobs
from .._worker._simulated_job import Faults
from .._worker._work_item import WorkItem
from . import _registry, _values


def _handle(item: WorkItem) -> None:
    """Runs a job as the worker of its task's backend would."""
    # These import this module.
    from . import _declarations
    from ._backend import Backend
    from ._handler import Handler

    task = _registry.find(_values.call_of(item.body).task)
    ours = [each for each in task_backends.all() if isinstance(each, Backend)]
    backend = min(ours, key=lambda each: not task or each.alias != task.backend)
    Handler(backend, "test", _declarations.hooks(backend.settings)).run(item)


#: The first gets the jobs of tests that do not look at them. Each further one is that of an open block of `in_memory`.
_memories = [MemoryJobs(_handle, Faults(twice=False, interrupt_after=False))]


def current(under_test_runner: bool) -> MemoryJobs | None:
    """Returns None if jobs go to the cluster. Django's runner and pytest-django both call `setup_test_environment`."""
    state = getattr(sys.modules.get("django.test.utils"), "_TestState", None)
    return _memories[-1] if len(_memories) > 1 or (under_test_runner and hasattr(state, "saved_data")) else None


@contextmanager
def fresh(faults: Faults) -> Iterator[MemoryJobs]:
    _memories.append(jobs := MemoryJobs(_handle, faults))
    try:
        yield jobs
    finally:
        _memories.remove(jobs)
