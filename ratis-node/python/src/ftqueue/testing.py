"""Calls a handler or runs tasks in a test, without a cluster."""

import asyncio
import inspect
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from typing import Any

from ._tasks._memory_jobs import EnqueuedJob, MemoryJobs
from ._worker import _calls
from ._worker._simulated_job import Faults, Interrupts, Output, PushedItem, SimulatedJob, run_to_end
from .tasks import Tasks
from .worker import WorkItem

__all__ = ["EnqueuedJob", "MemoryJobs", "Output", "PushedItem", "call", "call_async", "in_memory"]


def call(
    handler: Callable[[WorkItem], object],
    body: bytes | str,
    *,
    twice: bool = False,
    interrupt_after: Interrupts = False,
    **fields: Any,
) -> Output:
    """Calls a plain or async handler with one item, and returns its results. Raises what the handler raises.

    `fields` set those of the item, such as `attributes`, `deliveries`, `group`, `batch` or `checkpoints`. With `twice`, the
    first acknowledgement is lost with the results outside `once`, and the job runs again. `interrupt_after` names
    checkpoints or steps, or is True for all: after each, the job is stopped once as by a deployment, and runs again.
    """
    if inspect.iscoroutinefunction(handler):
        return asyncio.run(call_async(handler, body, twice=twice, interrupt_after=interrupt_after, **fields))
    job = SimulatedJob(body, fields, faults := Faults(twice, interrupt_after))
    run_to_end(handler, job)
    faults.require_reached()
    return job.output


async def call_async(
    handler: Callable[[WorkItem], Awaitable[object]],
    body: bytes | str,
    *,
    twice: bool = False,
    interrupt_after: Interrupts = False,
    **fields: Any,
) -> Output:
    """As `call`, for an async handler in a test that has an event loop."""
    job = SimulatedJob(body, fields, faults := Faults(twice, interrupt_after))
    for item in job.runs():
        with job.running():
            await _calls.await_handler(handler, item)
            _calls.require_no_interrupt(item)
    faults.require_reached()
    return job.output


@contextmanager
def in_memory(tasks: Tasks, *, twice: bool = False, interrupt_after: Interrupts = False) -> Iterator[MemoryJobs]:
    """Keeps the jobs that are enqueued during the block, in any thread, until the test calls `run`. Options are as in `call`."""
    if not isinstance(tasks, Tasks):
        raise TypeError(f"this takes a Tasks, not a {type(tasks).__name__}; for Django, use ftqueue.django.testing.in_memory()")
    former, faults = tasks._store, Faults(twice, interrupt_after)
    jobs = tasks._store = MemoryJobs(tasks.handle, faults)
    try:
        yield jobs
    finally:
        tasks._store = former
    faults.require_reached()
