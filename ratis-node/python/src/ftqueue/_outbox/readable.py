"""Makes the command of a row that a plain INSERT has written, with the checks and the refusals of Java's `ReadableRow`.

An option that is empty or 0 counts as NULL. No message quotes a value, which may be secret or unprintable.
"""

import json
import re
import struct
from contextlib import suppress
from typing import Any

from .. import commands
from .._wire import _pushes
from .connection import Columns
from .rows import MOST_MILLIS, OPTIONS

#: The table does not bound their length.
LARGE = ("body", "body_bytes", "attributes")
NAMES = ("group_key", "unique_key", "dedup_key", "follow_up_queue")
NUMBERS = ("delay_ms", "due_at_ms", "ttl_ms", "dedup_ms", "within_ms")

#: This attribute is an option, so the tables of earlier releases need no new column.
_UNTIL = "ftqueue.until"
_LAST_MILLIS = 253_402_300_799_000
_JSON_RULE = 'attributes must be a JSON object such as {"tenant": "acme"}, with each name once, and no lists or objects as values'


def command(columns: Columns) -> bytes:
    """Takes texts as bytes. Raises ValueError if the row is malformed."""
    row = {name: value for name, value in columns.items() if value and not (name in ("delay_ms", "due_at_ms") and value < 0)}
    if "closes" in row:
        return commands.close_batch(_batch_with_only(row, "closes")).encoded
    if queue := label(row, "follow_up_queue"):
        name, body = _batch_with_only(row, "opens", "follow_up_queue", "within_ms", *LARGE), _body(columns)
        within = _millis(row, "within_ms") / 1000 or 30 * 86_400
        _require(len(body) <= 16_384, f"the follow-up of a batch has at most 16384 bytes, not {len(body)}")
        given = _attributes(row)
        rule = 'a row that opens a batch must have no attributes but "always", which is true or false'
        _require(given in ({}, {"always": "true"}, {"always": "false"}), rule)
        return commands.open_batch(name, queue, body, within=within, always=given != {"always": "false"}).encoded
    _require("within_ms" not in row, "within_ms needs follow_up_queue")
    _require("queue" in row, "queue must not be empty")
    queue, body = label(row, "queue"), _body(columns)
    _require(("dedup_key" in row) == ("dedup_ms" in row), "dedup_key and dedup_ms must be set together")
    _require("unique_key" in row or "replaces" not in row, "replaces needs unique_key")
    _require(not (_millis(row, "delay_ms") and "due_at_ms" in row), "delay_ms and due_at_ms exclude each other")
    tags = {tag: _tag(row, name) for tag, name in enumerate(OPTIONS, 1) if name in row}
    if (until := _attributes(row).get(_UNTIL)) is not None:
        rule = f"the attribute {_UNTIL} must be done, and needs unique_key without replaces"
        _require(until == "done" and "unique_key" in row and "replaces" not in row, rule)
        tags[_pushes.UNTIL_DONE_TAG] = b"\x01"
    _require(row.get("due_at_ms", 0) <= _LAST_MILLIS, "the time of a push is between the years 1970 and 9999")
    return _pushes.encoded(queue, tags, [body])


def label(row: Columns, column: str) -> str:
    """Returns an empty text for NULL."""
    with suppress(UnicodeDecodeError):
        if len(value := row.get(column) or b"") <= 255:
            return value.decode()
    raise ValueError(f"{column} must have 1 to 255 bytes of UTF-8")


def _tag(row: Columns, column: str) -> bytes:
    if column == "attributes":
        return commands._attributes({name: value for name, value in _attributes(row).items() if name != _UNTIL})
    if column in NUMBERS:
        return struct.pack(">Q", row[column] if column == "due_at_ms" else _millis(row, column))
    return b"\x01" if column == "replaces" else label(row, column).encode()


def _batch_with_only(row: Columns, verb: str, *allowed: str) -> str:
    kind = f"a row that {verb} a batch must"
    _require("queue" not in row, f"{kind} have '' as its queue")
    _require("batch" in row, f"{kind} name it in batch")
    for column in ("replaces", *LARGE, *NAMES, *NUMBERS):
        _require(column in allowed or column not in row, f"{kind} not set {column}")
    return label(row, "batch")


def _body(columns: Columns) -> bytes:
    text, raw = columns["body"], columns["body_bytes"]
    _require((text, raw) != (None, None) and not (text and raw), "exactly one of body and body_bytes must be set")
    body: bytes = text or raw or b""
    _require(len(body) <= 1 << 20, "the body has more than 1048576 bytes")
    return body


def _millis(row: Columns, column: str) -> int:
    millis: int = row.get(column, 0)
    _require(0 <= millis <= MOST_MILLIS, f"{column} must be between 0 ms and 366 days")
    return millis


def _attributes(row: Columns) -> dict[str, str]:
    """Numbers and booleans become text, and a null counts as absent. PHP writes an empty map as a list."""
    try:
        hooks: dict[str, Any] = {"parse_int": str, "parse_float": str, "parse_constant": list, "object_pairs_hook": tuple}
        parsed = json.loads(row.get("attributes", b"null").decode(), **hooks)
        _require(parsed in (None, []) or isinstance(parsed, tuple), "")
        pairs = [
            (name, json.dumps(value) if isinstance(value, bool) else value) for name, value in parsed or () if value is not None
        ]
        size = sum(len((name + value).encode()) for name, value in pairs)
        _require(len(values := dict(pairs)) == len(pairs), "")
    except (ValueError, TypeError, RecursionError):
        raise ValueError(_JSON_RULE) from None
    _require(len(values) <= 16, "attributes must have at most 16 names")
    rule = "the name of an attribute has 1 to 256 characters out of A-Z, a-z, 0-9, '_', '.' and '-'"
    _require(all(re.fullmatch(commands._ATTRIBUTE_NAME, name) for name in values), rule)
    _require(size <= 16_384, f"the names and values of an item's attributes have at most 16384 bytes of UTF-8, not {size}")
    return values


def _require(condition: bool, fault: str) -> None:
    if not condition:
        raise ValueError(fault)
