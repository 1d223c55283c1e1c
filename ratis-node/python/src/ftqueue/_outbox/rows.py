"""Turns a command into the INSERT of its row."""

import json
import time
from contextlib import suppress
from typing import Any

from .._wire import _pushes, _replies
from .._wire._codec import Reader
from ..commands import Command
from .tables import Outbox

MOST_MILLIS = 366 * 86_400_000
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
    row = _of_push(push) if push else _of_batch(command)
    return f"INSERT INTO {outbox.table()} ({', '.join(row)}) VALUES ({', '.join('?' * len(row))})", list(row.values())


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
