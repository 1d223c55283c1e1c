"""Keeps the relays of a second cluster away from a database, as Java's `Ownership` does. Functions that take a cluster block.

A relay needs the checkpoint's queue, and creates it only if its own cluster has chosen the label, or has a grant on exactly that
label. A label shows who chose it: its last 6 digits are a hash of the first 10 and of the cluster's set id.
"""

import hashlib
import secrets
import shlex
from typing import NamedTuple

from .._connection._forms import BothForms, finished
from .._wire._codec import Reader
from ..commands import Command
from ..errors import Reason, RejectedError
from .sent import read_set_id

RIGHTS = "read,push,take,declare"

_PREFIX, _RANDOM_DIGITS, _HASH_DIGITS = "ftq.outbox.", 10, 6
#: In place of a set id. Java's test kit may relay any database, and owns none.
_TEST_KIT = 0


class OtherClusterError(RuntimeError):
    """The database does not belong to the relay's cluster."""


class _Rules(NamedTuple):
    is_enabled: bool
    #: The name and the pattern of each grant.
    grants: list[tuple[str, str]]


class _AccessQuery(Command[_Rules]):
    _machine = 3


def new_label(cluster: BothForms) -> str:
    """Returns a label that this cluster has chosen."""
    return _signed(_PREFIX + secrets.token_hex(8), _set_id(cluster) if _rules(cluster) else _TEST_KIT)


def is_left_by_test_kit(cluster: BothForms, label: str) -> bool:
    """Tells whether this is a real cluster, and the label is that of a test kit."""
    return label == _signed(label, _TEST_KIT) and _rules(cluster) is not None


def require(cluster: BothForms, label: str) -> None:
    """Checks that a relay may create the missing queue with this label; raises OtherClusterError otherwise."""
    rules = _rules(cluster)
    if not rules or any(pattern == label for _, pattern in rules.grants) or label == _signed(label, _set_id(cluster)):
        return
    # Only an admin sees the grants of others, and an admin needs no grant on the queue.
    names = {name for name, _ in rules.grants}
    remedy = ["access", "grant", *names, RIGHTS] if rules.is_enabled and len(names) == 1 else ["queue", "create"]
    raise OtherClusterError(
        "the outbox of this database belongs to another cluster, so this relay moves no rows; check the addresses of database"
        f" and cluster. If no other cluster uses the database any more, run: ftq {shlex.join([*remedy, label])}"
    )


def _signed(label: str, set_id: int) -> str:
    start = label[: len(_PREFIX) + _RANDOM_DIGITS]
    return start + hashlib.sha256(f"{start} {set_id}".encode()).hexdigest()[:_HASH_DIGITS]


def _set_id(cluster: BothForms) -> int:
    return finished(read_set_id(cluster, suspends=False))


def _rules(cluster: BothForms) -> _Rules | None:
    """Returns None for Java's test kit, which has only queues."""

    def decode(reply: bytes) -> _Rules:
        reader = Reader(reply)
        is_enabled, grants = reader.number(1), [(reader.text(), reader.take(1), reader.text()) for _ in range(reader.number(2))]
        return _Rules(bool(is_enabled), [(name, pattern) for name, _, pattern in grants])

    try:
        return cluster._execute(_AccessQuery(b"\x41", decode))
    except RejectedError as error:
        if error.reason is not Reason.MALFORMED:
            raise
    return None
