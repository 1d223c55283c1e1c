"""What the first run of a function has produced, and its bytes in the column `outcome`. Java writes the same."""

import json
from collections.abc import Sequence
from typing import Any, NamedTuple

from ..._wire import _replies
from ..._wire._codec import MALFORMED, Reader, sized
from ..._wire._pushes import BATCH_TAG, CLOSE_BATCH, OPEN_BATCH, in_batch, read_push
from ...commands import Command

#: Both have one layout.
_FORMAT, _FORMAT_FOR_OTHER_JOBS = 1, 2
_MOST_VALUE_BYTES = 1 << 20

_encode = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode


class Outcome(NamedTuple):
    """`value` is JSON. `result` and `steps` are what the function has added to its item's acknowledgement."""

    value: bytes
    result: bytes | None
    steps: Sequence[Command[Any]]
    #: The number by which the item or the cluster remembers that the steps are stored; 0 without steps.
    serial: int = 0
    #: The job that ran the function owes these steps in a row of its own, and must not replay them.
    for_other_jobs: bool = False

    def encode(self, batch: str | None) -> bytes:
        """`batch` is that of the item."""
        head = (
            bytes([_FORMAT_FOR_OTHER_JOBS if self.for_other_jobs else _FORMAT])
            + sized(4, self.value)
            + sized(1, (batch or "").encode())
        )
        result = b"\x00" if self.result is None else b"\x01" + sized(4, self.result)
        steps = len(self.steps).to_bytes(2, "big") + b"".join(sized(4, step.encoded) for step in self.steps)
        return head + result + steps + (self.serial.to_bytes(8, "big") if self.serial else b"")


def as_json(name: str, value: object) -> bytes:
    """Raises TypeError if the value is not JSON, and ValueError if it is too large."""
    try:
        encoded = _encode(value).encode(errors="backslashreplace")
    except (TypeError, ValueError, RecursionError) as error:
        raise TypeError(
            f"once {name!r} is rolled back, since its value is not JSON ({error}); return an id, or nothing"
        ) from None
    if len(encoded) > _MOST_VALUE_BYTES:
        raise ValueError(f"once {name!r} is rolled back, since its value has more than 1 MiB of JSON; return an id")
    return encoded


def decode(stored: bytes, batch: str | None) -> Outcome | None:
    """Returns None for other bytes. Steps for the item's batch at that time, which may have ended, now go to `batch`."""
    reader = Reader(stored)
    try:
        if reader.number(1) not in (_FORMAT, _FORMAT_FOR_OTHER_JOBS):
            return None
        value, former = reader.sized(4), reader.sized(1)
        json.loads(value)
        result = reader.sized(4) if reader.number(1) else None
        steps = [_step(reader.sized(4), former, (batch or "").encode()) for _ in range(reader.number(2))]
        serial = reader.number(8) if reader.has_more() else 0
    except MALFORMED:
        return None
    return None if reader.has_more() else Outcome(value, result, steps, serial, stored[0] == _FORMAT_FOR_OTHER_JOBS)


def _step(encoded: bytes, former: bytes, batch: bytes) -> Command[Any]:
    if push := read_push(encoded):
        return push.command(in_batch(push, batch) if push.tags.get(BATCH_TAG) == former else encoded)
    if encoded[0] in OPEN_BATCH:
        reader = Reader(encoded, 1)
        _name, _queue, _follow_up, _within = reader.sized(1), reader.sized(1), reader.sized(4), reader.take(8)
        if former and encoded[reader.at :].startswith(parent := sized(1, former)):
            encoded = encoded[: reader.at] + sized(1, batch) + encoded[reader.at + len(parent) :]
    elif encoded[0] != CLOSE_BATCH:
        raise ValueError("a handler cannot add this command")
    return Command(encoded, _replies.changed)
