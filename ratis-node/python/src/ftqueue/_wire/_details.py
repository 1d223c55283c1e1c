"""Decodes a rejection and its details."""

from typing import Literal

from ..errors import Cancelled, Detail, DueTooLate, GroupFull, LargeGroup, MissingRight, Moved, Obstacle, QueueFull, Reason
from ._codec import Reader
from ._codes import Codes

REASONS = Codes({each.value: each for each in Reason}, Reason.UNKNOWN)
OBSTACLES = Codes[Obstacle | None]({each.value: each for each in Obstacle}, None)
#: Of the numbers of a full queue.
UNITS = Codes[Literal["items", "bytes"] | None]({0: "items", 1: "bytes"}, None)

_QUEUE_FULL, _GROUP_FULL, _MOVED, _CANCELLED, _MISSING_RIGHT, _LARGE_GROUP, _DUE_TOO_LATE, _STEP = 16, 20, *range(32, 38)
_BY_ID = 1


def read_rejection(data: bytes) -> tuple[Reason, str]:
    return REASONS.decode(Reader(data).number(2)), data[2:].decode()


def decode(data: bytes) -> tuple[Detail, int]:
    """Returns the first detail, and the refused step of a transaction (from 1) or 0. It stops at a kind that it does not know."""
    reader, first = Reader(data), None
    while reader.has_more():
        if (kind := reader.number(1)) == _STEP:
            return first, reader.number(2)
        if (detail := _read_detail(kind, reader)) is None:
            break
        first = first or detail
    return first, 0


def _read_detail(kind: int, reader: Reader) -> Detail:
    if kind == _QUEUE_FULL:
        label, unit = reader.text(2), UNITS.decode(reader.number(1))
        return QueueFull(label, unit == "bytes", reader.number(8), reader.number(8), reader.number(8)) if unit else None
    if kind == _GROUP_FULL:
        return GroupFull(reader.text(2), reader.text(2), reader.number(8), reader.number(8), reader.number(8))
    if kind == _MOVED:
        return Moved()
    if kind == _CANCELLED:
        return Cancelled()
    if kind == _MISSING_RIGHT:
        return MissingRight(reader.text(2), reader.text(), reader.number(4) if reader.number(1) == _BY_ID else reader.text())
    if kind == _LARGE_GROUP:
        return LargeGroup()
    if kind == _DUE_TOO_LATE:
        return DueTooLate()
    return OBSTACLES.decode(kind)
