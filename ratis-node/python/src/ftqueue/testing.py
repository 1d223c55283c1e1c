"""Calls a handler or runs tasks in a test, without a cluster."""

import asyncio
import inspect
import threading
import time
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime, timezone
from typing import Any, NamedTuple

from . import _calls, _tracing, commands
from ._memory_jobs import EnqueuedJob, MemoryJobs
from ._once.outcome import read_push
from ._results import Added
from .errors import PermanentFailureError, WorkerFaultError
from .items import Lease
from .tasks import Tasks
from .worker import WorkItem

__all__ = ["EnqueuedJob", "MemoryJobs", "Output", "PushedItem", "call", "call_async", "in_memory"]

_push_lock = threading.Lock()
_last_push_millis = 0


class PushedItem(NamedTuple):
    """A result of a handler. `options` has the keyword arguments of its push."""

    queue: str | int
    body: bytes
    options: Mapping[str, Any]


class Output(list[PushedItem]):
    """What a handler has pushed. `result` is what it gave to `item.result`, or None."""

    result: bytes | None = None


def call(handler: Callable[[WorkItem], object], body: bytes | str, *, twice: bool = False, **fields: Any) -> Output:
    """Calls a plain or async handler with one item, and returns its results. Raises what the handler raises.

    `fields` set those of the item, such as `attributes`, `deliveries`, `group` or `batch`. With `twice`, the first
    acknowledgement is lost: the handler gets the same job again, and only the results of that run count.
    """
    if inspect.iscoroutinefunction(handler):
        return asyncio.run(call_async(handler, body, twice=twice, **fields))
    for item in _Recorded.runs(body, fields, twice):
        if (raised := _calls.call(handler, item)) is not None:
            excused = item._interrupted or isinstance(raised, (PermanentFailureError, WorkerFaultError, ImportError))
            if not excused and (used_up := item._run.limits.used_up(item.deliveries)):
                raise used_up from raised
            raise raised
    return item.output()


async def call_async(
    handler: Callable[[WorkItem], Awaitable[object]], body: bytes | str, *, twice: bool = False, **fields: Any
) -> Output:
    """As `call`, for an async handler in a test that has an event loop."""
    for item in _Recorded.runs(body, fields, twice):
        await _calls.await_handler(handler, item)
        _calls.require_no_interrupt(item)
    return item.output()


@contextmanager
def in_memory(tasks: Tasks, *, twice: bool = False) -> Iterator[MemoryJobs]:
    """Keeps the jobs that are enqueued during the block, in any thread, until the test calls `run`. `twice` is as in `call`."""

    def run(body: bytes, fields: Mapping[str, Any]) -> bytes | None:
        output = call(tasks.handle, body, twice=twice, **fields)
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
    #: The options of each encoded push. The runs of a job share it, since `once` repeats pushes from their bytes.
    _options: dict[bytes, Mapping[str, Any]]

    @classmethod
    def runs(cls, body: bytes | str, fields: Mapping[str, Any], twice: bool) -> Iterator["_Recorded"]:
        pushed_at = _new_push_time()
        options: dict[bytes, Mapping[str, Any]] = {}
        for earlier in range(2 if twice else 1):
            item = replace(cls(_bytes(body), Lease(1, 0, 1 + earlier), "1-0", "test", 1, {}, pushed_at, None), **fields)
            item.deliveries += earlier
            item._options, item._may_repeat = options, twice
            yield item

    def push(self, queue: str | int, *items: bytes | str, **options: Any) -> Added:
        added = super().push(queue, *items, **options)
        self._options[_tracing.traced(self.attributes, commands.push, queue, *items, **options).encoded] = options
        return added

    def output(self) -> Output:
        output = Output()
        for step in self._results:
            if push := read_push(step.encoded):
                output.extend(PushedItem(push.queue, body, self._options.get(step.encoded, {})) for body in push.bodies)
        output.result = self._results.value
        return output


def _new_push_time() -> datetime:
    """Returns the time, or a millisecond after that of the last job, so that each job has its own idempotency key."""
    global _last_push_millis
    with _push_lock:
        _last_push_millis = max(_last_push_millis + 1, time.time_ns() // 1_000_000)
        return datetime.fromtimestamp(_last_push_millis / 1000, timezone.utc)
