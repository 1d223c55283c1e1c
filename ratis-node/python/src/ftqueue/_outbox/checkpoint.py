"""The only item of an outbox's own queue. It lists the rows of the last round. Functions block."""

import enum
import shlex
import struct
from collections.abc import Sequence
from typing import Any, NamedTuple

from .. import commands
from .._connection._forms import BothForms
from .._wire import _replies
from .._wire._codec import Reader
from ..commands import Command
from ..errors import Reason, RejectedError
from ..items import Lease
from .table import Key

_FORMAT, _KEY = b"\x01", struct.Struct(">qq")
_LEASE_SECONDS = 5
_OPEN_OUTBOX, _OUTBOXES = b"\x63", b"\x65"
#: Running relays rewrite their checkpoint at least twice in this time.
_RUNNING_SECONDS = 180

Cluster = BothForms


class State(enum.Enum):
    """What a relay's queue holds. It is busy while a relay renews the checkpoint."""

    READY, EMPTY, PAUSED, BUSY = range(4)


class Queue(NamedTuple):
    label: str
    id: int
    #: Of the last item that came to it.
    number: int
    state: State
    age_seconds: float
    has_name: bool

    @property
    def is_relayed(self) -> bool:
        return self.state is State.READY and self.age_seconds < _RUNNING_SECONDS


class Report(NamedTuple):
    """The cluster as an owner of databases, and the queue of one checkpoint in that same cluster."""

    #: Differs after each restore and recovery.
    id: int
    restored_from: int
    adopts_restored: bool
    is_temporary: bool
    queue: Queue | None


class Checkpoint(NamedTuple):
    """It is replaced in the transaction that pushes the next round. That acknowledges it by its number: a compare-and-set."""

    queue_id: int
    number: int
    rows: Sequence[Key]

    def replaced(self, cluster: Cluster, keys: Sequence[Key], pushes: Sequence[bytes]) -> "Checkpoint":
        """Its own rows must have been deleted. Rejected with LEASE_LOST unless it is the current one."""
        steps: list[Command[Any]] = [
            commands.take(self.queue_id, lease=_LEASE_SECONDS),
            commands.ack(Lease(self.queue_id, self.number, 1)),
            commands.push(self.queue_id, _FORMAT + b"".join(_KEY.pack(*key) for key in keys)),
        ]
        cluster._execute(_transaction(steps + [Command(each, _replies.nothing) for each in pushes]))
        return Checkpoint(self.queue_id, self.number + 1, keys)

    def refusals_of(self, cluster: Cluster, pushes: Sequence[bytes]) -> list[RejectedError | None]:
        """Asks whether the cluster would refuse each push, and stores none. The requests are in flight together.

        Each comes before the acknowledgement of a delivery that does not exist, so its transaction fails at one of the two.
        """
        never: list[Command[Any]] = [
            commands.ack(Lease(self.queue_id, self.number, 2**31 - 1)),
            commands.push(self.queue_id, _FORMAT),
        ]
        refusals: list[RejectedError | None] = []
        for error in cluster._errors_of([_transaction([Command(each, _replies.nothing), *never]) for each in pushes]):
            if not isinstance(error, RejectedError):
                raise error or RuntimeError("the cluster has accepted a lease that it never gave")
            refusals.append(None if error.reason is Reason.LEASE_LOST else error)
        return refusals

    def renew(self, cluster: Cluster) -> None:
        """Replaces the current one with a copy. After a restore or an expired lease, it is not the one that `replaced` names."""
        (item,) = cluster._execute(commands.take(self.queue_id, lease=_LEASE_SECONDS))
        cluster._execute(commands.transaction([commands.ack(item), commands.push(self.queue_id, item.body)]))


def _transaction(steps: list[Command[Any]]) -> Command[Any]:
    try:
        return commands.transaction(steps)
    except ValueError as error:
        raise RejectedError(Reason.TOO_LARGE, str(error)) from None


def report(cluster: Cluster, label: str) -> Report:
    """Changes nothing."""
    try:
        return cluster._execute(Command(_OUTBOXES + commands._label(label) + bytes(4), _report))
    except RejectedError as error:
        if error.reason is Reason.MALFORMED:
            raise RuntimeError("this relay needs nodes of 0.11.0 or later; upgrade them, and run: ftq cluster upgrade") from error
        raise


def _report(reply: bytes) -> Report:
    reader = Reader(reply)
    owner, restored_from, adopts, is_temporary, _test_kit, count = (reader.number(size) for size in (8, 8, 1, 1, 8, 2))
    queue = None
    if count:
        label, (queue_id, number, state, age_millis) = reader.text(), (reader.number(size) for size in (4, 8, 1, 8))
        queue = Queue(label, queue_id, number, State(state), age_millis / 1000, bool(reader.text()))
    return Report(owner, restored_from, bool(adopts), bool(is_temporary), queue)


def create(cluster: Cluster, label: str, database: str, in_memory: bool) -> None:
    """Creates the queue and its first checkpoint, unless they exist, and names their database."""
    cluster._execute(commands.create(label))
    encoded = _OPEN_OUTBOX + commands._label(label) + commands._label(database) + bytes([in_memory])
    cluster._execute(Command(encoded, _replies.nothing))


def read(cluster: Cluster, queue: Queue) -> Checkpoint:
    """Reads the checkpoint of a queue whose state is known."""
    if queue.state is State.PAUSED:
        raise RuntimeError(f"the relays' queue is paused; run: ftq queue resume {shlex.quote(queue.label)}")
    if queue.state is not State.READY:
        raise RuntimeError(f"queue '{queue.label}' must hold one ready checkpoint; only relays may use it")
    # The number was read first. If the body is of a later checkpoint, its rows were pushed too, and the next replacement fails.
    body = cluster._execute(commands.top(queue.id))
    if len(body) % _KEY.size != 1 or body[:1] != _FORMAT:
        remedy = f"upgrade the application, or if no relay wrote it, run: ftq outbox forget {shlex.quote(queue.label)}"
        raise RuntimeError(f"the item in queue '{queue.label}' is not a checkpoint of this version; {remedy}")
    return Checkpoint(queue.id, queue.number, [Key(*each) for each in _KEY.iter_unpack(body[1:])])
