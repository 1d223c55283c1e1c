"""Queries that the cluster answers page by page. Each function returns the query for the first page."""

from __future__ import annotations

import struct
from dataclasses import dataclass
from typing import Generic, Literal, TypeVar

from .. import commands
from ..commands import Command, Queue
from ..items import Schedule
from ..records import BatchInfo, ItemState, QueueDetails, QueuedItem
from . import _codes, _record_replies
from ._codec import Reader, sized

T = TypeVar("T")

_PAGE_ROWS = 1000
_CURSOR_BYTES = 20


@dataclass(frozen=True)
class Page(Generic[T]):
    """A page can be empty although another follows."""

    rows: list[T]
    next: Command[Page[T]] | None


def queues(pattern: str = "*") -> Command[Page[QueueDetails]]:
    """Returns the queues that the caller may read, by id. In the pattern for labels, * is any text and ? any character."""
    glob = sized(2, _bounded("pattern", pattern, 1024))

    def query(after_id: int) -> Command[Page[QueueDetails]]:
        return Command(struct.pack(">BIH", 0x48, after_id, _PAGE_ROWS) + glob, decode)

    def decode(reply: bytes) -> Page[QueueDetails]:
        reader = Reader(reply)
        last_id, more = reader.number(4), reader.number(1)
        return Page([_record_replies.read_queue(reader) for _ in range(reader.number(2))], query(last_id) if more else None)

    return query(0)


def items(
    queue: Queue,
    *,
    state: ItemState | Literal["retrying"] | None = None,
    match: str = "",
    body_bytes: int = 1 << 20,
    group: str | None = None,
) -> Command[Page[QueuedItem]]:
    """Iterates over the items of a queue and then its dead letters, and leaves them there. It holds one page at a time.

    Done and cancelled items are listed only for their state. "retrying" lists the delayed items that have a failure. `match` is
    a text that the body, an attribute, the failure or the holder contains. Each body is cut after `body_bytes`.
    With `group`, it lists exactly that group.
    """
    codes: dict[str | None, int] = {name: code for code, name in _codes.ITEM_STATES.known.items()}
    codes |= {"cancelled": codes["done"], "retrying": codes["delayed"], None: 0}
    if state not in codes:
        raise ValueError(f"state must be {', '.join(_codes.ITEM_STATES.known.values())}, cancelled or retrying, not {state!r}")
    sizes = struct.pack(">HI", _PAGE_ROWS, commands._within("body_bytes", body_bytes, 0, 1 << 20))
    code, failed = codes[state], b"\x01" if state == "retrying" else b""
    wanted = bytes([code]) + commands._tags((_bounded("match", match, 255), b"", failed, commands._optional(group, "group")))

    def query(cursor: bytes) -> Command[Page[QueuedItem]]:
        return Command(b"\x4a" + commands._reference(queue) + sizes + bytes([bool(cursor)]) + cursor + wanted, decode)

    def decode(reply: bytes) -> Page[QueuedItem]:
        reader = Reader(reply)
        following = query(reader.take(_CURSOR_BYTES)) if reader.number(1) else None
        rows = [_record_replies.read_item(reader) for _ in range(reader.number(2))]
        return Page([each for each in rows if code != codes["done"] or each.state == state], following)

    return query(b"")


def batches() -> Command[Page[BatchInfo]]:
    """Returns the batches whose follow-up's queue the caller may read, in the order of their names."""

    def query(after: str) -> Command[Page[BatchInfo]]:
        return Command(b"\x4f" + sized(1, after.encode()), decode)

    def decode(reply: bytes) -> Page[BatchInfo]:
        reader = Reader(reply, 1)
        rows = [_record_replies.read_batch(reader) for _ in range(reader.number(2))]
        return Page(rows, query(rows[-1].name) if reply[0] else None)

    return query("")


def schedules() -> Command[Page[Schedule]]:
    """Returns the schedules of all queues that the caller may read, in the order of their names."""
    first = commands.schedule_page()

    def decode(reply: bytes) -> Page[Schedule]:
        rows, more = first.decode(reply)
        return Page(rows, Command(commands.schedule_page(rows[-1].name).encoded, decode) if more else None)

    return Command(first.encoded, decode)


def _bounded(what: str, text: str, most_bytes: int) -> bytes:
    if not isinstance(text, str):
        raise TypeError(f"{what} must be a str, not {type(text).__name__}")
    commands._within(f"the size of {what} in bytes", len(text.encode()), 0, most_bytes)
    return text.encode()
