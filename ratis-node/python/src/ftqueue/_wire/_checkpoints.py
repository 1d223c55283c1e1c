"""The names and values of checkpoints, also the reserved ones that all workers share."""

import json
from collections.abc import Mapping
from typing import Any

from ._codec import Reader
from ._json import not_json

#: The JSON text of each checkpoint of an item.
Saved = Mapping[str, bytes]

_RESERVED = "ftq."
#: `[DONE, TOTAL, TEXT]`.
PROGRESS = "ftq.progress"
#: How many uncounted deliveries ended with a stop after a checkpoint.
STOPS = "ftq.stops"
#: The serials of the pushes that the job has replayed from the rows of earlier releases.
ONCE = "ftq.once"

_MOST_BYTES, _MOST_BYTES_WITH_BODY, _LENGTH_BYTES = 60 << 10, (1 << 20) - 10, 3

_encode = json.JSONEncoder(ensure_ascii=False, separators=(",", ":")).encode


def checked_name(name: str) -> str:
    """Raises TypeError or ValueError unless an application may use this name."""
    if not isinstance(name, str):
        raise TypeError(f"the name of a checkpoint or step must be a str, not {type(name).__name__}")
    if not 0 < len(name.encode()) <= 255:
        raise ValueError(f"the name of a checkpoint or step must have 1 to 255 bytes of UTF-8, not {len(name.encode()):,}")
    if name.startswith(_RESERVED):
        raise ValueError(f"names that begin with {_RESERVED!r} are reserved; give the checkpoint or step another one")
    # The member of an enum becomes its text.
    return str.__str__(name)


def encode(name: str, value: object) -> bytes:
    """Raises TypeError for a value that JSON would change, beyond making a list of a tuple."""
    if not (found := not_json(value)):
        try:
            return _encode(value).encode()
        except UnicodeEncodeError:
            found = "a str with a lone surrogate"
    remedy = "use None, bool, int, float, str, list or dict, such as an id or date.isoformat()"
    raise TypeError(f"the value of {name!r} is not JSON: it has {found}; {remedy}")


def excess(saved: Saved, body_bytes: int = 0) -> str:
    """Returns why an item cannot have these checkpoints, or nothing."""
    size = sum(_LENGTH_BYTES + len(name.encode()) + len(value) for name, value in saved.items() if name != PROGRESS)
    if size <= min(_MOST_BYTES, _MOST_BYTES_WITH_BODY - body_bytes):
        return ""
    limit = "at most 60 KiB are allowed, or 1 MiB with the body"
    return f"the checkpoints are too large: {size} bytes, and {limit}; store large values elsewhere, and save a reference"


def decode(field: bytes) -> dict[str, bytes]:
    """Reads the field of an item's record."""
    reader, saved = Reader(field), {}
    while reader.has_more():
        name = reader.text()
        saved[name] = reader.sized(2)
    return saved


def values(saved: Saved) -> dict[str, Any]:
    """Returns new objects for the application's checkpoints. Another thread may add one meanwhile."""
    return {name: json.loads(value) for name, value in dict(saved).items() if not name.startswith(_RESERVED)}


def stops(saved: Saved) -> int:
    text = saved.get(STOPS, b"")
    return int(text) if text.isdigit() and len(text) < 19 else 0
