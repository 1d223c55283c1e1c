"""Stands in for worker and cluster during the runs of one job in a test."""

import threading
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime, timezone
from types import MappingProxyType
from typing import Any, NamedTuple

from .. import commands
from .._wire import _checkpoints
from .._wire._pushes import read_push
from ..commands import Command
from ..errors import JobInterrupted, PermanentFailureError, WorkerFaultError
from ..items import Lease
from ..records import Progress
from . import _calls
from ._messages import Message, Reply, RunEnds, Save, Verdict
from ._output import Added
from ._remembered import Memory
from ._run import Policy, Run, current_task, run_of
from ._work_item import WorkItem

#: The names of checkpoints and steps, or True for all.
Interrupts = bool | str | Collection[str]

_MOST_RUNS = 10_000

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
    #: The checkpoints and steps that the job had at its end.
    checkpoints: Mapping[str, Any] = MappingProxyType({})
    #: Its last report, or None.
    progress: Progress | None = None
    #: How often the handler was called.
    runs = 0


class Faults:
    """What a test does to each of its jobs."""

    def __init__(self, twice: bool, interrupt_after: Interrupts) -> None:
        self.twice, self.after_each = twice, interrupt_after is True
        names = [interrupt_after] if isinstance(interrupt_after, str) else interrupt_after
        self.names = set() if isinstance(names, bool) else set(names)
        self.reached: set[str] = set()

    def require_reached(self) -> None:
        """A misspelt name would make a test pass that has interrupted nothing."""
        if missed := sorted(self.names - self.reached):
            raise AssertionError(f"interrupt_after names {missed[0]!r}, but the stored names are {sorted(self.reached)}")


class _Recorded(WorkItem):
    #: The options of pushes, by their encoded form.
    _options: dict[bytes, Mapping[str, Any]]

    def _add_push(self, command: commands.Command[Any], options: Mapping[str, Any]) -> Added:
        added = super()._add_push(command, options)
        if push := read_push(command.encoded):
            self._options[push.prefix] = options
        return added


class SimulatedJob:
    """`output` has what a cluster would have stored so far."""

    def __init__(
        self,
        body: bytes | str,
        fields: Mapping[str, Any],
        faults: Faults,
        is_cancelled: Callable[[], bool] = lambda: False,
        cluster: Callable[[Command[Any], Mapping[str, Any]], object] = lambda command, options: None,
    ) -> None:
        """`cluster` gets each command that takes effect, with the options of a push."""
        self._cluster = cluster
        self._body, self._fields = body.encode() if isinstance(body, str) else bytes(body), dict(fields)
        self._faults, self._is_cancelled, self.output = faults, is_cancelled, Output()
        given = self._fields.pop("checkpoints", {})
        self._saved = {_checkpoints.checked_name(name): _checkpoints.encode(name, value) for name, value in given.items()}
        self._options: dict[bytes, Mapping[str, Any]] = {}
        self._calls: Memory = {}
        self._interrupted_at: set[object] = set()
        self._stopping = self._stopped = False

    def runs(self, blocking_task: object = None) -> Iterator[WorkItem]:
        """Yields an item for each run. The caller calls the handler inside `running`."""
        pushed_at, lost_acknowledgements, faults = _new_push_time(), 0, self._faults
        for self.output.runs in range(1, _MOST_RUNS + 1):
            item = _Recorded(self._body, Lease(1, 0, self.output.runs), "1-0", "test", 1, {}, pushed_at, None)
            item = replace(item, _run=Run(), _saved=dict(self._saved), **self._fields)
            item.deliveries += lost_acknowledgements
            run, item._options = run_of(item), self._options
            run.policy = Policy(faults.twice or faults.after_each or bool(faults.names), self._store, blocking_task, self._calls)
            run.receive, self._stopping, self._stopped = self._receive, False, False
            yield item
            if self._is_cancelled():
                return
            if self._stopped:
                continue
            if lost_acknowledgements or not faults.twice:
                self._push(run.output.commands())
                self.output.result, self.output.checkpoints = run.output.whole.value, _checkpoints.values(self._saved)
                return
            lost_acknowledgements += 1
        raise AssertionError(f"the job is not done after {_MOST_RUNS:,} interrupts; it must go on from item.checkpoints")

    @contextmanager
    def running(self) -> Iterator[None]:
        """Ignores what a handler raises after a stop or a cancellation, as a worker does."""
        try:
            yield
        except BaseException as raised:
            if isinstance(raised, (AssertionError, KeyboardInterrupt)) or not (self._stopped or self._is_cancelled()):
                raise

    def _receive(self, message: Message, reply: Reply) -> None:
        if isinstance(message, Progress):
            self.output.progress = message
        elif isinstance(message, RunEnds):
            self._stopped = isinstance(message.cause, JobInterrupted)
        if self._is_cancelled():
            reply(JobInterrupted("the job was cancelled"))
        else:
            reply(self._save(message) if isinstance(message, Save) else self._stopping)

    def _save(self, save: Save) -> Verdict:
        saved, faults = self._saved | {save.name: save.value}, self._faults
        if excess := _checkpoints.excess(saved, len(self._body)):
            return PermanentFailureError(excess)
        self._saved = saved
        self._calls.clear()
        self._push(save.results)
        faults.reached.add(save.name)
        place = (save.name, save.value) if faults.after_each else save.name
        if (faults.after_each or save.name in faults.names) and place not in self._interrupted_at:
            self._interrupted_at.add(place)
            self._stopping = True
        return self._stopping

    def _store(self, command: Command[Any]) -> None:
        self._push([command])

    def _push(self, results: Iterable[Command[Any]]) -> None:
        for each in results:
            options: Mapping[str, Any] = {}
            if push := read_push(each.encoded):
                options = self._options.get(push.prefix, {})
                self.output.extend(PushedItem(push.queue, body, options) for body in push.bodies)
            self._cluster(each, options)


def run_to_end(handler: Callable[[WorkItem], object], job: SimulatedJob) -> None:
    """Raises what the handler raises."""
    for item in job.runs(current_task()):
        with job.running():
            if (raised := _calls.call(handler, item)) is not None:
                excused = run_of(item).interrupted or isinstance(raised, (PermanentFailureError, WorkerFaultError, ImportError))
                if not excused and (used_up := run_of(item).limits.used_up(item.deliveries)):
                    raise used_up from raised
                raise raised


def _new_push_time() -> datetime:
    """Returns the time, or a millisecond after that of the last job, so that each job has its own idempotency key."""
    global _last_push_millis
    with _push_lock:
        _last_push_millis = max(_last_push_millis + 1, time.time_ns() // 1_000_000)
        return datetime.fromtimestamp(_last_push_millis / 1000, timezone.utc)
