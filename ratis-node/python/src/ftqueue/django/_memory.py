"""Keeps the tasks of Django's tests away from every cluster, as their data is kept away from the real database."""

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager

from .._tasks._memory_jobs import MemoryJobs
from .._worker._simulated_job import Faults

#: The first gets the jobs of tests that do not look at them, and runs none. Each block of `in_memory` adds one.
_memories = [MemoryJobs(lambda item: None, Faults(twice=False, interrupt_after=False), checks_batches=False)]


def current(under_test_runner: bool) -> MemoryJobs | None:
    """Returns None if jobs go to the cluster. Django's runner calls `setup_test_environment`; pytest sets its variable."""
    state = getattr(sys.modules.get("django.test.utils"), "_TestState", None)
    is_test = hasattr(state, "saved_data") or "PYTEST_VERSION" in os.environ
    return _memories[-1] if len(_memories) > 1 or (under_test_runner and is_test) else None


@contextmanager
def using(jobs: MemoryJobs) -> Iterator[MemoryJobs]:
    _memories.append(jobs)
    try:
        yield jobs
    finally:
        _memories.remove(jobs)
