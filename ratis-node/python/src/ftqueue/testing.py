"""Calls a handler or runs tasks in a test, without a cluster."""

import asyncio
import inspect
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from typing import Any, NamedTuple

from . import _calls
from ._memory_jobs import EnqueuedJob, MemoryJobs
from ._results import Added
from .errors import PermanentFailureError, WorkerFaultError
from .items import Lease
from .tasks import Tasks
from .worker import WorkItem

__all__ = ["EnqueuedJob", "MemoryJobs", "Output", "PushedItem", "call", "call_async", "in_memory"]


class PushedItem(NamedTuple):
    """A result of a handler. `options` has the keyword arguments of its push."""

    queue: str | int
    body: bytes
    options: Mapping[str, Any]


class Output(list[PushedItem]):
    """What a handler has pushed. `result` is what it gave to `item.result`, or None."""

    result: bytes | None = None


def call(handler: Callable[[WorkItem], object], body: bytes | str, **fields: Any) -> Output:
    """Calls a plain or async handler with one item, and returns its results. Raises what the handler raises.

    `fields` set those of the item, such as `attributes`, `deliveries`, `group` or `batch`.
    """
    if inspect.iscoroutinefunction(handler):
        return asyncio.run(call_async(handler, body, **fields))
    item = _Recorded.of(body, fields)
    if (raised := _calls.call(handler, item)) is not None:
        excused = item._interrupted or isinstance(raised, (PermanentFailureError, WorkerFaultError, ImportError))
        if not excused and (used_up := item._run.limits.used_up(item.deliveries)):
            raise used_up from raised
        raise raised
    return item.pushed


async def call_async(handler: Callable[[WorkItem], Awaitable[object]], body: bytes | str, **fields: Any) -> Output:
    """As `call`, for an async handler in a test that has an event loop."""
    item = _Recorded.of(body, fields)
    await _calls.await_handler(handler, item)
    _calls.require_no_interrupt(item)
    return item.pushed


@contextmanager
def in_memory(tasks: Tasks) -> Iterator[MemoryJobs]:
    """Keeps the jobs that are enqueued during the block, in any thread, until the test calls `run`."""

    def run(body: bytes, fields: Mapping[str, Any]) -> bytes | None:
        output = call(tasks.handle, body, **fields)
        for each in output:
            jobs.push(str(each.queue), each.body, each.options)
        return output.result

    former = tasks._store
    jobs = tasks._store = MemoryJobs(run)
    try:
        yield jobs
    finally:
        tasks._store = former


def _bytes(body: bytes | str) -> bytes:
    return body.encode() if isinstance(body, str) else bytes(body)


class _Recorded(WorkItem):
    pushed: Output

    @classmethod
    def of(cls, body: bytes | str, fields: Mapping[str, Any]) -> "_Recorded":
        item = replace(cls(_bytes(body), Lease(1, 0, 1), "1-0", "test", 1, {}, None, None), **fields)
        item.pushed = Output()
        return item

    def push(self, queue: str | int, *items: bytes | str, **options: Any) -> Added:
        added = super().push(queue, *items, **options)
        self.pushed.extend(PushedItem(queue, _bytes(body), options) for body in items)
        return added

    def result(self, value: bytes | str) -> Added:
        added = super().result(value)
        self.pushed.result = self._results.value
        return added
