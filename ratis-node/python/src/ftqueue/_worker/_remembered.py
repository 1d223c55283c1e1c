"""The pushes of a job that are stored at once, and that its later runs do not repeat.

The cluster remembers a call by its bytes and its occurrence, and forgets all calls at a checkpoint. An occurrence that is used
twice between two checkpoints would lose a push. So a call is counted from 1 again only if a checkpoint has surely followed it.
"""

import hashlib
import threading
from collections import Counter
from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from .. import commands
from ..commands import Command, Queue
from ..items import Lease, Pushed, PushedCall

#: Stands in for the cluster in a test: the reply to each call and occurrence.
Memory = dict[tuple[bytes, int], Pushed]
Execute = Callable[[Command[Any]], Awaitable[Any]]


def call_of(queue: Queue, body: bytes, options: Mapping[str, Any]) -> bytes:
    """Returns the same bytes for pushes that differ at most in their due time, or in the order of their attributes."""
    kept = {name: value for name, value in options.items() if name not in ("at", "delay")}
    kept["attributes"] = dict(sorted((options.get("attributes") or {}).items()))
    return commands.push(queue, body, ids=True, **kept).encoded


def is_cluster_of(run: Any, client: Any) -> bool:
    """Tells whether this client reaches the cluster that has the run's job. In a test, each does."""
    return not run.cluster or not set(run.cluster._settings.addresses).isdisjoint(client._settings.addresses)


class RememberedCalls:
    """Of one run. Thread-safe."""

    def __init__(self, lease: Lease, memory: Memory | None) -> None:
        self._lease, self._memory, self._lock = lease, memory, threading.Lock()
        self._counts: Counter[bytes] = Counter()
        self._in_flight: Counter[bytes] = Counter()
        #: For each checkpoint on its way, the calls that were complete when it began, and were not made since.
        self._before_checkpoints: dict[object, set[bytes]] = {}
        self.skipped = 0

    async def push(self, call: bytes, push: Command[Pushed], execute: Execute) -> Pushed:
        """Has `execute` send a push with ids, and raises what that raises. A skipped call returns the ids of the first."""
        call = hashlib.sha256(call).digest()
        with self._lock:
            self._in_flight[call] += 1
            occurrence = self._counts[call] = self._counts[call] + 1
            for complete in self._before_checkpoints.values():
                complete.discard(call)
        reply: PushedCall | None = None
        try:
            reply = await self._send(call, occurrence, push, execute)
            return reply.pushed._replace(stored=True) if reply.skipped else reply.pushed
        finally:
            with self._lock:
                self._in_flight -= Counter([call])
                self.skipped += bool(reply and reply.skipped)
                if not reply and self._counts[call] == occurrence:
                    self._counts[call] -= 1

    async def _send(self, call: bytes, occurrence: int, push: Command[Pushed], execute: Execute) -> PushedCall:
        if self._memory is None:
            reply: PushedCall = await execute(commands.push_remembered(self._lease, call, push, occurrence=occurrence))
            return reply
        if not (skipped := (call, occurrence) in self._memory):
            self._memory[call, occurrence] = await execute(push)
        return PushedCall(self._memory[call, occurrence], skipped, True)

    def checkpoint_begins(self, token: object) -> None:
        with self._lock:
            self._before_checkpoints[token] = self._counts.keys() - self._in_flight.keys()

    def checkpoint_is_stored(self, token: object) -> None:
        with self._lock:
            forgotten = self._before_checkpoints.pop(token, set())
            for call in forgotten:
                del self._counts[call]
