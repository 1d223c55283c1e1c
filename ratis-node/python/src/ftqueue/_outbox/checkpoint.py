"""The only item of an outbox's own queue. It lists the rows of the last round. Functions block."""

import shlex
import struct
from collections.abc import Sequence
from typing import Any, NamedTuple, TypeVar

from .. import commands
from .._connection._forms import BothForms
from .._wire import _replies
from ..commands import Command
from ..errors import Reason, RejectedError
from ..items import Lease
from . import ownership
from .table import Key

T = TypeVar("T")

_FORMAT, _KEY = b"\x01", struct.Struct(">qq")
_LEASE_SECONDS = 5

Cluster = BothForms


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
        try:
            transaction = commands.transaction(steps + [Command(each, _replies.nothing) for each in pushes])
        except ValueError as error:
            raise RejectedError(Reason.TOO_LARGE, str(error)) from None
        cluster._execute(transaction)
        return Checkpoint(self.queue_id, self.number + 1, keys)

    def renew(self, cluster: Cluster) -> None:
        """Replaces the current one with a copy. One that an operator has taken is past the delivery that `replaced` names."""
        (item,) = cluster._execute(commands.take(self.queue_id, lease=_LEASE_SECONDS))
        cluster._execute(commands.transaction([commands.ack(item), commands.push(self.queue_id, item.body)]))


def read(cluster: Cluster, label: str) -> Checkpoint:
    """Creates it if there is none. Raises OtherClusterError if it must not."""
    queue = unless(cluster, commands.details(label), Reason.NO_SUCH_QUEUE)
    if not queue:
        ownership.require(cluster, label)
    if not queue or not queue.ready + queue.leased + queue.delayed:
        queue_id = cluster._execute(commands.create(label))
        # With a limit of one item, only one of several relays pushes the first checkpoint.
        cluster._execute(commands.configure(queue_id, max_deliveries=0, dead_letters="", max_items=1))
        unless(cluster, commands.push(queue_id, _FORMAT), Reason.LIMIT_EXCEEDED)
        queue = cluster._execute(commands.details(queue_id))
    if queue.paused or queue.leased or queue.delayed or queue.ready != 1:
        raise RuntimeError(
            f"queue '{label}' must hold one ready item and must not be paused; only relays may use it."
            f" After a paused restore, run: ftq queue resume {shlex.quote(label)}"
        )
    # The number is read first. If the body is of a later checkpoint, its rows were pushed too, and the next replacement fails.
    return Checkpoint(queue.id, queue.pushed - 1, _keys(label, cluster._execute(commands.top(queue.id))))


def rows_in(cluster: Cluster, label: str) -> list[Key]:
    """Returns no rows if there is no checkpoint. Changes nothing."""
    return _keys(label, unless(cluster, commands.top(label), Reason.NO_SUCH_QUEUE, Reason.QUEUE_EMPTY) or _FORMAT)


def unless(cluster: Cluster, command: Command[T], *reasons: Reason) -> T | None:
    """Returns None if the command is rejected for one of these reasons."""
    try:
        return cluster._execute(command)
    except RejectedError as error:
        if error.reason not in reasons:
            raise
    return None


def _keys(label: str, body: bytes) -> list[Key]:
    if len(body) % _KEY.size != 1 or body[:1] != _FORMAT:
        remedy = "upgrade the application, or delete the item if no relay wrote it"
        raise RuntimeError(f"the item in queue '{label}' is not a checkpoint of this version; {remedy}")
    return [Key(*each) for each in _KEY.iter_unpack(body[1:])]
