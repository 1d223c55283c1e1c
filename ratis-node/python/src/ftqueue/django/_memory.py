"""Keeps the tasks of Django's tests away from every cluster, as their data is kept away from the real database."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager

from .._tasks._memory_jobs import MemoryJobs
from .._worker._simulated_job import Faults

#: The first gets the jobs of tests that do not look at them, and runs none. Each block of `in_memory` adds one.
_memories = [MemoryJobs(lambda item: None, Faults(twice=False, interrupt_after=False), checks_batches=False)]


def current(under_test_runner: bool) -> MemoryJobs | None:
    """Returns None if jobs go to the cluster. Django's runner and pytest-django both call `setup_test_environment`."""
    state = getattr(sys.modules.get("django.test.utils"), "_TestState", None)
    return _memories[-1] if len(_memories) > 1 or (under_test_runner and hasattr(state, "saved_data")) else None


@contextmanager
def using(jobs: MemoryJobs) -> Iterator[MemoryJobs]:
    _memories.append(jobs)
    try:
        yield jobs
    finally:
        _memories.remove(jobs)
