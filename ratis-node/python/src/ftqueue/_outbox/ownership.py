"""A relay's right to move the rows of a database, by the rules of Java's `Ownership`.

The column `owner` has the id of one cluster and the name of the database, and a relay goes on only if both are its own.
`may_claim` lists the cases in which it writes them itself; in any other, an operator must run `ftq outbox adopt`.
"""

from typing import NamedTuple

from . import checkpoint
from .checkpoint import Cluster, Queue, Report, State
from .identity import UNCLAIMED, Identity, new_label
from .table import Table

_TEMPORARY = "temporary-"
#: So many always fit a label.
_NAME_CHARACTERS = 63


class OtherOwnerError(RuntimeError):
    """The database does not belong to the relay's cluster."""

    def __init__(self, cause: str, rows: int, remedy: str) -> None:
        super().__init__(f"{cause}, so this relay moves no rows (waiting: {rows}); {remedy}")
        #: Differs from that of an earlier error if the cause does, or if about twice as many rows wait.
        self.kind = f"{cause}{rows.bit_length()}"


def require(table: Table, cluster: Cluster) -> Queue:
    """Makes sure that the outbox is this cluster's, and has a checkpoint. The table then gives rows only while that holds.

    Blocks, and raises OtherOwnerError if the relay must not move the rows.
    """
    while True:
        identity = table.identity.read()
        found = _Ownership(identity, checkpoint.report(cluster, identity.label))
        queue = found.cluster.queue
        if identity.owner != found.claim(identity.name):
            if not found.may_claim():
                raise OtherOwnerError(found.description(), table.count(), found.remedy())
            # Copies of a database that was used in a test must not share a checkpoint. Any other claim keeps it, with its grants.
            is_new = identity.is_copied or identity.owner.startswith(_TEMPORARY)
            table.identity.replace(identity, found.claim(identity.name), new_label() if is_new else identity.label)
        elif not queue or queue.state is State.EMPTY or not queue.has_name:
            name = identity.name.removesuffix(".public") or f"sqlite:{table.outbox.location or ':memory:'}"
            in_memory = not (identity.name or table.outbox.location)
            checkpoint.create(cluster, identity.label, name[-_NAME_CHARACTERS:], in_memory)
        else:
            table.is_owned = table.identity.is_still(identity)
            return queue


def _claim(cluster_id: int, database: str) -> str:
    return f"{cluster_id:016x}" + (f" {database}" if database else "")


class _Ownership(NamedTuple):
    identity: Identity
    cluster: Report

    def claim(self, database: str) -> str:
        """Returns what the column `owner` has while this cluster owns the outbox."""
        return _TEMPORARY * self.cluster.is_temporary + _claim(self.cluster.id, database)

    def may_claim(self) -> bool:
        owner = self.identity.owner
        if not owner:
            # An older release has relayed it.
            return not (self.identity.is_copied or self._is_restored()) and self._has_checkpoint(State.READY, State.BUSY)
        return (
            owner == UNCLAIMED
            or (owner.startswith(_TEMPORARY) and not owner.startswith(self.claim("")))
            or (self.cluster.adopts_restored and self._is_of_backup())
        )

    def _is_restored(self) -> bool:
        """No operator has adopted the backup's databases yet. Below level 10, only the pause tells of a restore."""
        is_new = self.cluster.restored_from != 0 and not self.cluster.adopts_restored
        return self._has_checkpoint(*(State if is_new else [State.PAUSED]))

    def _has_checkpoint(self, *states: State) -> bool:
        return self.cluster.queue is not None and self.cluster.queue.state in states

    def _is_of_backup(self) -> bool:
        """A database that the original has adopted since has a new label, which this cluster lacks."""
        return self._has_checkpoint(*State) and self.identity.owner == _claim(self.cluster.restored_from, self.identity.name)

    def _awaits_adoption(self) -> bool:
        return self._is_of_backup() or (not self.identity.owner and self._is_restored())

    def _former_name(self) -> str | None:
        name = self.identity.owner.partition(" ")[2] or self.identity.stored_name
        return None if name == self.identity.name else name

    def description(self) -> str:
        cluster = self.identity.owner.partition(" ")[0]
        if cluster == self.claim(""):
            owner = "this cluster"
        elif self._awaits_adoption():
            owner = "the cluster from which this one was restored"
        else:
            owner = f"another cluster ({cluster})" if cluster else "the cluster that has relayed it before 0.11.0"
        if (former := self._former_name()) is None:
            return f"the outbox of this database belongs to {owner}"
        return f"the database {self.identity.name!r} was copied or renamed: its outbox belongs to {former!r} and {owner}"

    def remedy(self) -> str:
        if self._awaits_adoption() and self._former_name() is None:
            return "unless this is a rehearsal, run: ftq outbox adopt --restored"
        command = "ftq outbox adopt " + ("--database URL" if self.identity.name else "--sql")
        return f"check the addresses of database and cluster. To give the database to this cluster, run: {command}"
