"""Turns a command into the INSERT of its row."""

import json
import time
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import groupby
from typing import Any

from .._wire import _pushes, _replies
from .._wire._codec import Reader
from ..commands import Command
from .tables import Outbox

MOST_MILLIS = 366 * 86_400_000
_ROWS_PER_INSERT = 250
#: The column of each tag of a push, from 1 on.
OPTIONS = (
    *("delay_ms", "dedup_key", "dedup_ms", "attributes", "due_at_ms"),
    *("ttl_ms", "group_key", "unique_key", "replaces", "batch"),
)


def insert(outbox: Outbox, command: Command[Any]) -> tuple[str, list[object]]:
    """Takes a push, or a command that opens or closes a batch. Returns a statement with `?` for each of the parameters.

    Raises ValueError for a command that the outbox cannot keep.
    """
    push = _pushes.read_push(command.encoded)
    return _statement(outbox, [_of_push(push) if push else _of_batch(command)])


def insert_each(outbox: Outbox, command: Command[Any]) -> Iterator[tuple[str, list[object]]]:
    """As `insert`, with a row for each job of a push. One row for all could exceed the limit of an empty queue."""
    push = _pushes.read_push(command.encoded)
    rows = [_of_push(push._replace(bodies=[body])) for body in push.bodies] if push else [_of_batch(command)]
    for _, group in groupby(rows, list):
        alike = list(group)
        for first in range(0, len(alike), _ROWS_PER_INSERT):
            yield _statement(outbox, alike[first : first + _ROWS_PER_INSERT])


def _statement(outbox: Outbox, rows: Sequence[dict[str, object]]) -> tuple[str, list[object]]:
    marks = ", ".join([f"({', '.join('?' * len(rows[0]))})"] * len(rows))
    return f"INSERT INTO {outbox.table()} ({', '.join(rows[0])}) VALUES {marks}", [each for row in rows for each in row.values()]


def _of_push(push: _pushes.Push) -> dict[str, object]:
    """Prefers the readable columns, in which plain SQL can correct a refused row."""
    tags = dict(push.tags)
    lasts = tags.pop(_pushes.UNTIL_DONE_TAG, None)
    options: dict[str, Any] = {OPTIONS[tag - 1]: _column(OPTIONS[tag - 1], value) for tag, value in tags.items() if value}
    if options.get("due_at_ms", 0) > time.time() * 1000 + MOST_MILLIS:
        raise ValueError("an item is due in at most 366 days; give an earlier time")
    # PostgreSQL stores no NUL in a text.
    if lasts or len(push.bodies) > 1 or isinstance(push.queue, int) or any("\0" in str(each) for each in options.values()):
        # A relay takes no push that asks for ids.
        encoded = _pushes.encoded(push.queue, push.tags, push.bodies)
        return {"queue": str(push.queue), "push": encoded, "batch": options.get("batch")}
    with suppress(UnicodeDecodeError):
        if b"\0" not in push.bodies[0]:
            return {"queue": push.queue, "body": push.bodies[0].decode(), **options}
    return {"queue": push.queue, "body_bytes": push.bodies[0], **options}


def _column(name: str, value: bytes) -> object:
    if name == "attributes":
        return json.dumps(_replies._attributes(Reader(value)))
    return int.from_bytes(value, "big") if name.endswith("_ms") else name == "replaces" or value.decode()


def _of_batch(command: Command[Any]) -> dict[str, object]:
    closes, name = command.encoded[0] == _pushes.CLOSE_BATCH, Reader(command.encoded, 1).text()
    if not closes and _pushes.needed_batch(command):
        raise ValueError(f"the parent of batch {name!r} could finish before the outbox opens it; open it outside the transaction")
    return {"queue": "", "push": command.encoded, "batch": name, "closes": closes}
