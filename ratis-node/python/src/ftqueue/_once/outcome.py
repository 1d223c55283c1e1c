"""What the first run of a function has produced, and its bytes in the column `outcome`. Java writes the same."""

import json
from collections.abc import Sequence
from typing import Any, NamedTuple

from .. import _replies, commands
from .._wire import MALFORMED, Reader, sized
from ..commands import Command, Queue

_FORMAT = 1
_MOST_VALUE_BYTES = 1 << 20
_PLAIN_PUSH, _DELAYED_PUSH, _PUSH_FOR_IDS, _CLOSE_BATCH = 0x03, 0x08, 0x11, 0x23
_OPEN_BATCH = (0x22, 0x27)
_TAGGED_PUSHES = (0x10, _PUSH_FOR_IDS)
_ATTRIBUTES_TAG, _GROUP_TAG, _BATCH_TAG = 4, 7, 10

_encode = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode


class Outcome(NamedTuple):
    """`value` is JSON. `result` and `steps` are what the function has added to its item's acknowledgement."""

    value: bytes
    result: bytes | None
    steps: Sequence[Command[Any]]

    def encode(self, batch: str | None) -> bytes:
        """`batch` is that of the item."""
        head = bytes([_FORMAT]) + sized(4, self.value) + sized(1, (batch or "").encode())
        result = b"\x00" if self.result is None else b"\x01" + sized(4, self.result)
        return head + result + len(self.steps).to_bytes(2, "big") + b"".join(sized(4, step.encoded) for step in self.steps)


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
        if reader.number(1) != _FORMAT:
            return None
        value, former = reader.sized(4), reader.sized(1)
        json.loads(value)
        result = reader.sized(4) if reader.number(1) else None
        steps = [_step(reader.sized(4), former, (batch or "").encode()) for _ in range(reader.number(2))]
    except MALFORMED:
        return None
    return None if reader.has_more() else Outcome(value, result, steps)


class Push(NamedTuple):
    """The parts of an encoded push. `head` has the bytes before its tags."""

    queue: Queue
    head: bytes
    tags: dict[int, bytes]
    bodies: list[bytes]


def read_push(encoded: bytes) -> Push | None:
    """Returns None for another command, and raises one of MALFORMED for a damaged one."""
    if encoded[0] not in (_PLAIN_PUSH, _DELAYED_PUSH, *_TAGGED_PUSHES):
        return None
    reader = Reader(encoded, 1)
    queue = reader.number(4) if reader.number(1) == 1 else reader.text()
    if encoded[0] == _DELAYED_PUSH:
        _delay, _key, _key_millis = reader.take(8), reader.sized(1), reader.take(8)
    head = encoded[: reader.at]
    tags = reader.tags() if encoded[0] in _TAGGED_PUSHES else {}
    return Push(queue, head, tags, _replies.bodies(encoded[reader.at :]))


def _in_batch(push: Push, batch: bytes) -> bytes:
    """The cluster accepts only the oldest opcode that can hold the options of a push."""
    tags, target, bodies = push.tags | {_BATCH_TAG: batch}, push.head[1:], commands._batch(push.bodies)
    delay, key, key_millis, *later = values = [tags.get(tag + 1, b"") for tag in range(max(tags))]
    if any(later) or push.head[0] == _PUSH_FOR_IDS:
        return push.head + commands._tags(values) + bodies
    if delay or key:
        return bytes([_DELAYED_PUSH]) + target + (delay or bytes(8)) + sized(1, key) + (key_millis or bytes(8)) + bodies
    return bytes([_PLAIN_PUSH]) + target + bodies


def _step(encoded: bytes, former: bytes, batch: bytes) -> Command[Any]:
    if push := read_push(encoded):
        if push.tags.get(_BATCH_TAG) == former:
            encoded = _in_batch(push, batch)
        size = sum(len(body) + len(push.tags.get(_ATTRIBUTES_TAG, b"")) for body in push.bodies)
        return Command(
            encoded, _replies.pushed, (push.queue, len(push.bodies), size), group=push.tags.get(_GROUP_TAG, b"").decode()
        )
    if encoded[0] in _OPEN_BATCH:
        reader = Reader(encoded, 1)
        _name, _queue, _follow_up, _within = reader.sized(1), reader.sized(1), reader.sized(4), reader.take(8)
        if former and encoded[reader.at :].startswith(parent := sized(1, former)):
            encoded = encoded[: reader.at] + sized(1, batch) + encoded[reader.at + len(parent) :]
    elif encoded[0] != _CLOSE_BATCH:
        raise ValueError("a handler cannot add this command")
    return Command(encoded, _replies.changed)
