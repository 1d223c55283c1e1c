"""The queues and batches of a test, on a clock that only the test moves. Nothing is retried."""

import copy
import time
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from .. import commands
from .._wire import _pushes
from ..commands import Command
from ..errors import Reason, RejectedError
from ..items import Failure, Pushed
from ..records import QueuedItem


class Waiting(NamedTuple):
    """A job that has not begun. Times are milliseconds of the test's clock."""

    options: Mapping[str, Any]
    due: float
    expires: float


class MemoryQueues:
    """Not thread-safe."""

    def __init__(self, checks_batches: bool = True) -> None:
        self._checks_batches = checks_batches
        self.now = 0
        self.items: dict[str, QueuedItem] = {}
        #: By their ids, oldest first.
        self.waiting: dict[str, Waiting] = {}
        #: The id of the last job that has begun with each queue and key, if that lasts until done.
        self._lasting: dict[tuple[str, str], str] = {}
        self._unfinished: dict[str, _pushes.Opening] = {}
        self._closed: set[str] = set()
        self._finished: set[str] = set()

    def copy(self) -> "MemoryQueues":
        other = MemoryQueues()
        vars(other).update({name: copy.copy(value) for name, value in vars(self).items()})
        return other

    def execute(self, command: Command[Any], options: Mapping[str, Any], of_member: str | None = None) -> Pushed:
        """Takes a push with its keyword arguments, or a command that opens or closes a batch.

        The results of a member may join its batch, `of_member`, although that is closed.
        """
        if push := _pushes.read_push(command.encoded):
            if (batch := options.get("batch")) and batch != of_member and self._checks_batches:
                self._require_open(batch)
            stored = [self._store(str(push.queue), body, options) for body in push.bodies]
            return stored[-1]._replace(ids=tuple(each.ids[0] for each in stored))
        if name := _pushes.opened_batch(command).decode():
            if name not in self._finished:
                self._unfinished[name] = _pushes.read_opening(command)
        elif (name := _pushes.needed_batch(command).decode()) in self._unfinished:
            self._closed.add(name)
        return Pushed(False, -1, ())

    def _require_open(self, batch: str) -> None:
        if batch in self._closed or batch in self._finished:
            raise RejectedError(
                Reason.BATCH_CLOSED, f"batch {batch!r} is closed; add members before its block ends, or use a new name"
            )
        if batch not in self._unfinished:
            raise RejectedError(Reason.NO_SUCH_BATCH, f"there is no batch {batch!r}")

    def _store(self, queue: str, body: bytes, options: Mapping[str, Any]) -> Pushed:
        if id := self._holder(queue, options):
            if options.get("replace"):
                self.items[id] = _ready(id, queue, body, options)
            return Pushed(False, -1, (id,))
        at = options.get("at")
        due = self.now + (
            max(0, at.timestamp() - time.time()) * 1000 if at else commands._millis("delay", options.get("delay", 0))
        )
        expires = due + (commands._millis("ttl", options.get("ttl", 0)) or float("inf"))
        id = f"1-{len(self.items)}"
        self.items[id], self.waiting[id] = _ready(id, queue, body, options), Waiting(options, due, expires)
        return Pushed(True, len(self.waiting), (id,))

    def _holder(self, queue: str, options: Mapping[str, Any]) -> str | None:
        if not (key := options.get("unique")):
            return None
        begun = self._lasting.get((queue, key)) if options.get("until") == "done" else None
        if begun and self.items[begun].state == "leased":
            return begun
        same = (id for id, job in self.waiting.items() if (self.items[id].queue, job.options.get("unique")) == (queue, key))
        return next(same, None)

    def advance(self, millis: int) -> None:
        self.now += millis
        for id in [id for id, job in self.waiting.items() if job.expires <= self.now]:
            del self.waiting[id]
            self.fail(id, "expired")

    def fail(self, id: str, reason: str) -> None:
        self.items[id] = replace(self.items[id], state="dead", failure=Failure(reason, None, self.items[id].queue, "test"))

    def take(self, only_due: bool) -> QueuedItem | None:
        """Leases the oldest job. Follow-ups come after all others."""
        if not (id := self._first(only_due)):
            self._finish_batches()
            if not (id := self._first(only_due)):
                return None
        if (options := self.waiting.pop(id).options).get("until") == "done":
            self._lasting[self.items[id].queue, options["unique"]] = id
        self.items[id] = replace(self.items[id], state="leased", deliveries=1)
        return self.items[id]

    def _first(self, only_due: bool) -> str | None:
        return next((id for id, job in self.waiting.items() if not only_due or job.due <= self.now), None)

    def _finish_batches(self) -> None:
        for name in sorted(self._closed):
            states = [item.state for item in self.items.values() if item.batch == name]
            follow_up, failed = self._unfinished[name], len(states) - states.count("done")
            # After a failure, a batch is blocked for good, since nothing is retried.
            if "ready" not in states and "leased" not in states and (follow_up.always or not failed):
                self._closed.remove(name)
                self._finished.add(name)
                del self._unfinished[name]
                counts = {"batch": name, "done": str(states.count("done")), "failed": str(failed)}
                self._store(follow_up.queue, follow_up.body, {"attributes": counts, "group": follow_up.group})


def _ready(id: str, queue: str, body: bytes, options: Mapping[str, Any]) -> QueuedItem:
    unset: dict[str, Any] = dict.fromkeys(("pushed_at", "due_at", "expires_at", "holder", "failure", "done_at", "result"))
    given: dict[str, Any] = {name: options.get(name) for name in ("group", "batch")}
    given["attributes"] = options.get("attributes") or {}
    return QueuedItem(id=id, queue=queue, state="ready", deliveries=0, body=body, length=len(body), **given, **unset)
