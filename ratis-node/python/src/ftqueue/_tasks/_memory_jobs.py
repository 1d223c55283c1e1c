"""Stands in for the cluster in a test of tasks. It has no clock and no retries."""

import asyncio
import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from .. import commands
from .._connection._failures import describe
from .._wire import _task_bodies
from .._worker._run import current_run
from .._worker._work_item import WorkItem
from ..commands import Duration
from ..errors import Reason, RejectedError
from ..items import Failure, Pushed
from ..records import ItemState, QueuedItem


class EnqueuedJob(NamedTuple):
    """A job that has not run. The arguments have been through JSON, and `options` has the keyword arguments of its push."""

    task: str
    args: Sequence[Any]
    kwargs: Mapping[str, Any]
    queue: str
    options: Mapping[str, Any]


class MemoryJobs:
    """The jobs of `testing.in_memory`. Any thread may enqueue."""

    def __init__(self, run: Callable[[bytes, Mapping[str, Any]], bytes | None]) -> None:
        self._run, self._lock = run, threading.RLock()
        self._items: dict[str, QueuedItem] = {}
        #: The options of each job that has not run, by its id.
        self._waiting: dict[str, Mapping[str, Any]] = {}
        #: The queue, the body and the group of the follow-up of each unfinished batch, and whether it comes always.
        self._follow_ups: dict[str, tuple[str, bytes, str | None, bool]] = {}
        self._closed: set[str] = set()

    @property
    def waiting(self) -> list[EnqueuedJob]:
        """The jobs that have not run, oldest first."""
        with self._lock:
            items = [(self._items[id], options) for id, options in self._waiting.items()]
        return [EnqueuedJob(*_task_bodies.decode(item.body)[:3], item.queue, options) for item, options in items]

    def run(self) -> int:
        """Runs all jobs in this thread, also delayed ones and those that they enqueue. Returns their number.

        Raises what a task raises. That job is dead then, and the others still wait.
        """
        count = 0
        while item := self._next():
            fields = {name: getattr(item, name) for name in ("id", "queue", "attributes", "group", "batch")}
            try:
                result = self._run(item.body, fields)
                with self._lock:
                    if self._items[item.id].state != "cancelled":
                        self._items[item.id] = replace(item, state="done", result=result)
            except Exception as error:
                self._items[item.id] = replace(item, state="dead", failure=Failure(describe(error), None, item.queue, "test"))
                raise
            count += 1
        return count

    async def push(self, queue: str, body: bytes, options: Mapping[str, Any], call: bytes | None, suspends: bool) -> Pushed:
        """Checks the options as the client does, and honours unique keys. A running job remembers the push as this `call`."""

        async def store(_: object) -> Pushed:
            return self._store(queue, body, options)

        push, run = commands.push(queue, body, ids=True, **options), current_run()
        return await (run.calls.push(call, push, store) if call and run and run.is_here and not run.cluster else store(push))

    def prepare_row(self, item: WorkItem, queue: str) -> None:
        """There are no queues to create."""

    def _store(self, queue: str, body: bytes, options: Mapping[str, Any]) -> Pushed:
        with self._lock:
            if (batch := options.get("batch")) and batch not in self._follow_ups:
                raise RejectedError(Reason.NO_SUCH_BATCH, f"there is no batch {batch!r}")
            for id, others in self._waiting.items() if options.get("unique") else ():
                if (self._items[id].queue, others.get("unique")) == (queue, options["unique"]):
                    if options.get("replace"):
                        self._items[id] = _ready(id, queue, body, options)
                    return Pushed(False, -1, (id,))
            id = f"1-{len(self._items)}"
            self._items[id], self._waiting[id] = _ready(id, queue, body, options), options
            return Pushed(True, len(self._waiting), (id,))

    async def status(self, queue: str, id: str, wait: Duration, suspends: bool) -> QueuedItem:
        """A wait runs the jobs, as a worker would meanwhile. They may block, so a task lets a thread run them."""
        if id not in self._items:
            raise RejectedError(Reason.NO_SUCH_ITEM, f"there is no item {id}")
        if wait and id in self._waiting:
            await asyncio.to_thread(self.run) if suspends else self.run()
        return self._items[id]

    async def cancel(self, queue: str, id: str, suspends: bool) -> ItemState | None:
        """Returns the state that the job had, as `Client.cancel` does."""
        with self._lock:
            item = self._items.get(id)
            if not item or item.state in ("done", "cancelled"):
                return None
            if item.state != "dead":
                self._waiting.pop(id, None)
                self._items[id] = replace(item, state="cancelled")
            return item.state

    def open_batch(self, name: str, queue: str, body: bytes, group: str | None = None, always: bool = False) -> None:
        self._follow_ups[name] = queue, body, group, always

    def close_batch(self, name: str) -> None:
        self._closed.add(name)

    def _next(self) -> QueuedItem | None:
        with self._lock:
            while self._closed and not self._waiting:
                name = self._closed.pop()
                states = [item.state for item in self._items.values() if item.batch == name]
                counts = {"batch": name, "done": str(states.count("done")), "failed": str(len(states) - states.count("done"))}
                queue, body, group, always = self._follow_ups[name]
                # Otherwise the batch is blocked for good, since nothing is retried.
                if always or counts["failed"] == "0":
                    del self._follow_ups[name]
                    self._store(queue, body, {"attributes": counts, "group": group})
            if not self._waiting:
                return None
            del self._waiting[id := next(iter(self._waiting))]
            self._items[id] = replace(self._items[id], state="leased", deliveries=1)
            return self._items[id]


def _ready(id: str, queue: str, body: bytes, options: Mapping[str, Any]) -> QueuedItem:
    unset: dict[str, Any] = dict.fromkeys(("pushed_at", "due_at", "expires_at", "holder", "failure", "done_at", "result"))
    given: dict[str, Any] = {name: options.get(name) for name in ("group", "batch")}
    given["attributes"] = options.get("attributes") or {}
    return QueuedItem(id=id, queue=queue, state="ready", deliveries=0, body=body, length=len(body), **given, **unset)
