"""Decodes a rejection. Nodes before 0.4.0 send no detail, so that is read from their hints, whose words are fixed."""

import re

from ..errors import Cancelled, Detail, GroupFull, Moved, Obstacle, QueueFull, Reason
from ._codec import Reader

_QUEUE_FULL, _GROUP_FULL, _MOVED, _CANCELLED = 16, 20, 32, 33
_HINT_ENDS = {
    Obstacle.PAUSED: r"' is paused; 'ftq queue resume' lets it deliver again$",
    Obstacle.RATE: r"' has reached its rate, \S+$",
    Obstacle.MAX_LEASED: r"' has reached its limit on leased items, \d+$",
    Obstacle.SEARCHING: r"' is still searching for an item that no earlier item of its group holds back$",
    Obstacle.GROUPS: r"' waits for an earlier item of its group, which is leased or delayed$",
    Obstacle.STALLED: r"'ftq queue skip-lost' deletes them$",
}
_MOVED_HINT = r"item \S+ was moved to another queue; ask for its status there"
_MISSING_RIGHT_HINT = r"(?s)'(.+?)'(?: with key \S+)? needs the right '(\w+)' on queue (?:'(.+)'|id (\d+))"
_STEP_HINT = r"^operation (\d+) of \d+: "
_FULL_HINT = r"queue '(.*)' holds (\d+) (item|byte)s? of at most (\d+); (\d+) more do not fit$"
_GROUP_FULL_HINT = (
    r"(?:the unnamed group|group '(.*)') of queue '(.*)' has (\d+) items?, and (\d+) more would exceed its limit of (\d+); "
    r"push again when workers have finished some, or raise --group-max-items$"
)


def blames_a_group(reason: Reason, hint: str) -> bool:
    """Tells whether space is short because of a large group of a fair queue. Its small groups can still push then."""
    return reason is Reason.NO_SPACE and "; its largest group is " in hint


def missing_right(reason: Reason, hint: str) -> tuple[str, str, str | int] | None:
    """Returns the identity, the right and the queue that a refusal names."""
    found = reason is Reason.ACCESS_DENIED and re.fullmatch(_MISSING_RIGHT_HINT, hint)
    return (found[1], found[2], found[3] or int(found[4])) if found else None


def refused_step(hint: str) -> int | None:
    """Returns which operation of a transaction was refused, from 1."""
    return int(found[1]) if (found := re.match(_STEP_HINT, hint)) else None


def without_step(hint: str) -> str:
    return re.sub(_STEP_HINT, "", hint)


def read_rejection(data: bytes) -> tuple[Reason, str]:
    return Reason(Reader(data).number(2)), data[2:].decode()


def decode(data: bytes) -> Detail:
    """Returns None for a kind that this client does not know."""
    reader = Reader(data)
    if (kind := reader.number(1)) == _QUEUE_FULL:
        return QueueFull(reader.text(2), bool(reader.number(1)), reader.number(8), reader.number(8), reader.number(8))
    if kind == _GROUP_FULL:
        return GroupFull(reader.text(2), reader.text(2), reader.number(8), reader.number(8), reader.number(8))
    if kind == _MOVED:
        return Moved()
    if kind == _CANCELLED:
        return Cancelled()
    return next((each for each in Obstacle if each.value == kind), None)


def of_hint(reason: Reason, hint: str) -> Detail:
    if reason is Reason.QUEUE_EMPTY:
        return next((each for each, end in _HINT_ENDS.items() if re.search(end, hint)), None)
    if reason is Reason.LIMIT_EXCEEDED and (full := re.search(_FULL_HINT, hint)):
        return QueueFull(full[1], full[3] == "byte", int(full[2]), int(full[4]), int(full[5]))
    if reason is Reason.LIMIT_EXCEEDED and (full := re.search(_GROUP_FULL_HINT, hint)):
        return GroupFull(full[2], full[1] or "", int(full[3]), int(full[5]), int(full[4]))
    if reason in (Reason.ITEM_GONE, Reason.NO_SUCH_QUEUE) and re.fullmatch(_MOVED_HINT, hint):
        return Moved()
    if reason is Reason.LEASE_LOST and hint.endswith(" is over: the item was cancelled"):
        return Cancelled()
    return None
