"""What the first run of a function has produced, and its bytes in the column `outcome`. Java writes the same."""

import json
from collections.abc import Sequence
from typing import NamedTuple

from ..._wire._codec import MALFORMED, Reader, sized

#: Both have one layout.
_FORMAT, _FORMAT_FOR_OTHER_JOBS = 1, 2
_MOST_VALUE_BYTES = 1 << 20

_encode = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode


class Outcome(NamedTuple):
    """`value` is JSON, and `result` is what the function has set as that of its item. Only `stored` needs the other fields."""

    value: bytes
    result: bytes | None
    commands: Sequence[bytes] = ()
    #: That of the item when the commands were stored.
    batch: bytes = b""
    #: The number by which the item or the cluster remembers that it has the commands.
    serial: int = 0
    #: The job that ran the function has these commands in a row of their own too.
    for_other_jobs: bool = False

    def encode(self) -> bytes:
        """Writes no batch and no commands."""
        result = b"\x00" if self.result is None else b"\x01" + sized(4, self.result)
        return bytes([_FORMAT]) + sized(4, self.value) + b"\x00" + result + bytes(2)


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


def decode(stored: bytes) -> Outcome | None:
    """Returns None for other bytes."""
    reader = Reader(stored)
    try:
        if reader.number(1) not in (_FORMAT, _FORMAT_FOR_OTHER_JOBS):
            return None
        value, batch = reader.sized(4), reader.sized(1)
        json.loads(value)
        result = reader.sized(4) if reader.number(1) else None
        commands = [reader.sized(4) for _ in range(reader.number(2))]
        serial = reader.number(8) if reader.has_more() else 0
    except MALFORMED:
        return None
    return None if reader.has_more() else Outcome(value, result, commands, batch, serial, stored[0] == _FORMAT_FOR_OTHER_JOBS)
