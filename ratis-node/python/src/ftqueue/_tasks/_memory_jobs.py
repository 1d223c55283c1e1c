"""Stands in for the cluster and its worker in a test of tasks."""

import asyncio
import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from .. import commands
from .._connection._failures import describe
from .._wire import _task_bodies
from .._worker import _django_transactions
from .._worker._run import current_run
from .._worker._simulated_job import Faults, SimulatedJob, run_to_end
from .._worker._work_item import WorkItem
from ..commands import Command, Duration
from ..errors import Reason, RejectedError
from ..items import Pushed
from ..records import ItemState, QueuedItem
from ._memory_queues import MemoryQueues


class EnqueuedJob(NamedTuple):
    """A job that has not run. The arguments have been through JSON, and `options` has the keyword arguments of its push."""

    task: str
    args: Sequence[Any]
    kwargs: Mapping[str, Any]
    queue: str
    options: Mapping[str, Any]


class _Row(NamedTuple):
    """A command of a database transaction. `stored` gets its reply."""

    command: Command[Any]
    options: Mapping[str, Any]
    stored: Callable[[Pushed], None]


class MemoryJobs:
    """The jobs of `testing.in_memory`. Any thread may enqueue."""

    def __init__(self, handler: Callable[[WorkItem], object], faults: Faults, checks_batches: bool = True) -> None:
        self._handler, self._faults, self._lock = handler, faults, threading.RLock()
        self._queues = MemoryQueues(checks_batches)
        self._rows: list[tuple[_Row, Sequence[_django_transactions.Hook]]] = []

    @property
    def waiting(self) -> list[EnqueuedJob]:
        """The jobs that have not run, oldest first. Those of Django's open transactions are among them."""
        with self._lock:
            self._settle()
            queues = self._queues.copy()
            for row in _django_transactions.not_rolled_back(self._rows):
                queues.execute(row.command, row.options)
        items = [(queues.items[id], job.options) for id, job in queues.waiting.items()]
        return [EnqueuedJob(*_task_bodies.decode(item.body)[:3], item.queue, options) for item, options in items]

    def run(self) -> int:
        """Runs all jobs in this thread, also delayed ones and those that they enqueue. Returns their number.

        Raises what a task raises. That job is dead then, and the others still wait.
        """
        return self._run_all(only_due=False)

    def run_due(self) -> int:
        """As `run`, but a delayed job waits until `advance` has reached its time."""
        return self._run_all(only_due=True)

    def advance(self, duration: Duration) -> None:
        """Moves the time of these jobs, and no other clock. A job whose `ttl` ends is dead, and does not run."""
        with self._lock:
            self._settle()
            self._queues.advance(commands._millis("duration", duration))

    def _run_all(self, only_due: bool) -> int:
        count = 0
        while item := self._take(only_due):
            self._run(item)
            count += 1
        return count

    def _take(self, only_due: bool) -> QueuedItem | None:
        with self._lock:
            self._settle(also_open=True)
            return self._queues.take(only_due)

    def _run(self, item: QueuedItem) -> None:
        items, results = self._queues.items, list[tuple[Command[Any], Mapping[str, Any]]]()
        fields = {name: getattr(item, name) for name in ("id", "queue", "attributes", "group", "batch")}
        job = SimulatedJob(
            item.body, fields, self._faults, lambda: items[item.id].state == "cancelled", lambda *each: results.append(each)
        )
        try:
            run_to_end(self._handler, job)
            with self._lock:
                if items[item.id].state != "cancelled":
                    items[item.id] = replace(items[item.id], state="done", result=job.output.result)
        except Exception as error:
            self._queues.fail(item.id, describe(error))
            raise
        finally:
            for command, options in results:
                self._execute(command, options, item.batch)

    def _execute(self, command: Command[Any], options: Mapping[str, Any], of_member: str | None = None) -> Pushed:
        with self._lock:
            self._settle()
            return self._queues.execute(command, options, of_member)

    def _add_row(self, command: Command[Any], options: Mapping[str, Any], stored: Callable[[Pushed], None]) -> None:
        """Executes the command unless one of this thread's open `atomic` blocks rolls back."""
        with self._lock:
            self._rows.append((_Row(command, options, stored), _django_transactions.marks()))

    def _settle(self, also_open: bool = False) -> None:
        with self._lock:
            rows, ended, self._rows = self._rows, self._rows[:0], []
            for each in rows:
                (ended if also_open or _django_transactions.is_decided(each[1]) else self._rows).append(each)
            for row in _django_transactions.not_rolled_back(ended):
                row.stored(self._queues.execute(row.command, row.options))

    async def push(
        self, queue: str, bodies: Sequence[bytes], options: Mapping[str, Any], call: bytes | None, suspends: bool
    ) -> Pushed:
        """Checks the options as the client does, and honours unique keys. A running job remembers the push as this `call`."""

        async def store(_: object) -> Pushed:
            return self._execute(push, options)

        push, run = commands.push(queue, *bodies, ids=True, **options), current_run()
        return await (run.calls.push(call, push, store) if call and run and run.is_here and not run.cluster else store(push))

    def prepare_row(self, item: WorkItem, queue: str) -> None:
        """There are no queues to create."""

    async def status(self, queue: str, id: str, wait: Duration, suspends: bool) -> QueuedItem:
        """A wait runs the jobs, as a worker would meanwhile. They may block, so a task lets a thread run them."""
        if id not in self._queues.items:
            raise RejectedError(Reason.NO_SUCH_ITEM, f"there is no item {id}")
        if wait and id in self._queues.waiting:
            await asyncio.to_thread(self.run) if suspends else self.run()
        return self._queues.items[id]

    async def cancel(self, queue: str, id: str, suspends: bool) -> ItemState | None:
        """Returns the state that the job had, as `Client.cancel` does."""
        with self._lock:
            item = self._queues.items.get(id)
            if not item or item.state in ("done", "cancelled"):
                return None
            if item.state != "dead":
                self._queues.waiting.pop(id, None)
                self._queues.items[id] = replace(item, state="cancelled")
            return item.state

    def open_batch(self, name: str, queue: str, body: bytes, group: str | None = None, always: bool = False) -> None:
        self._execute(commands.open_batch(name, queue, body, group=group, always=always), {})

    def close_batch(self, name: str) -> None:
        self._execute(commands.close_batch(name), {})
