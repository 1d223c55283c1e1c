"""Calls a handler or runs tasks in a test, without a cluster."""

import asyncio
import inspect
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ._connection._forms import finished
from ._tasks._memory_jobs import EnqueuedJob, MemoryJobs
from ._worker import _calls
from ._worker._run import current_task, run_of
from ._worker._simulated_job import Faults, Interrupts, Output, PushedItem, SimulatedJob
from .errors import PermanentFailureError, WorkerFaultError
from .jobs import Job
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
    _run(handler, job)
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

    def run(body: bytes, fields: Mapping[str, Any]) -> bytes | None:
        handle = Job[object](jobs, fields["queue"], fields["id"])
        job = SimulatedJob(body, fields, faults, lambda: handle.status().state == "cancelled")
        try:
            _run(tasks.handle, job)
        finally:
            for each in job.output:
                finished(jobs.push(str(each.queue), each.body, each.options, None, suspends=False))
        return job.output.result

    former, faults = tasks._store, Faults(twice, interrupt_after)
    jobs = tasks._store = MemoryJobs(run)
    try:
        yield jobs
    finally:
        tasks._store = former
    faults.require_reached()


def _run(handler: Callable[[WorkItem], object], job: SimulatedJob) -> None:
    for item in job.runs(current_task()):
        with job.running():
            if (raised := _calls.call(handler, item)) is not None:
                excused = run_of(item).interrupted or isinstance(raised, (PermanentFailureError, WorkerFaultError, ImportError))
                if not excused and (used_up := run_of(item).limits.used_up(item.deliveries)):
                    raise used_up from raised
                raise raised
