"""Reads and rewrites encoded pushes."""

from collections.abc import Sequence
from itertools import groupby
from typing import Any, NamedTuple

from .. import commands
from ..commands import Command, Queue
from . import _replies
from ._codec import Reader, sized

_PLAIN_PUSH, _DELAYED_PUSH, _PUSH_FOR_IDS = 0x03, 0x08, 0x11
_TAGGED_PUSHES = (0x10, _PUSH_FOR_IDS)
OPEN_BATCH, CLOSE_BATCH = (0x22, 0x27, 0x56), 0x23
_KEY_TAG, _ATTRIBUTES_TAG, _GROUP_TAG, _UNIQUE_TAG, BATCH_TAG, UNTIL_DONE_TAG = 2, 4, 7, 8, 10, 11
_TIME_TAGS = (1, 5)


class Push(NamedTuple):
    """The parts of an encoded push. `head` has the bytes before its tags, and `prefix` those before its items."""

    queue: Queue
    head: bytes
    prefix: bytes
    tags: dict[int, bytes]
    has_key: bool
    bodies: list[bytes]

    def size_of(self, body: bytes) -> int:
        return len(body) + len(self.tags.get(_ATTRIBUTES_TAG, b""))

    def command(self, encoded: bytes | None = None) -> Command[Any]:
        adds, group = (self.queue, len(self.bodies), sum(map(self.size_of, self.bodies))), self.tags.get(_GROUP_TAG, b"")
        return Command(encoded or self.prefix + commands._batch(self.bodies), _replies.pushed, adds, group=group.decode())

    def with_ids(self, timed: bool = True) -> Command[Any]:
        """Returns the push that asks for its ids. Unless it is `timed`, it has no delay and no due time."""
        tags = {tag: value for tag, value in self.tags.items() if timed or tag not in _TIME_TAGS}
        return self.command(encoded(self.queue, tags, self.bodies, ids=True))


def read_push(encoded: bytes) -> Push | None:
    """Returns None for another command, and raises one of MALFORMED for a damaged one."""
    if encoded[0] not in (_PLAIN_PUSH, _DELAYED_PUSH, *_TAGGED_PUSHES):
        return None
    reader, tags = Reader(encoded, 1), {}
    queue = reader.number(4) if reader.number(1) == 1 else reader.text()
    if encoded[0] == _DELAYED_PUSH:
        fields = reader.take(8), reader.sized(1), reader.take(8)
        tags = {tag: value for tag, value in enumerate(fields, 1) if value not in (b"", bytes(8))}
    head = encoded[: reader.at]
    tags = reader.tags() if encoded[0] in _TAGGED_PUSHES else tags
    has_key = _KEY_TAG in tags or _UNIQUE_TAG in tags
    return Push(queue, head, encoded[: reader.at], tags, has_key, _replies.bodies(encoded[reader.at :]))


def in_batch(push: Push, batch: bytes) -> bytes:
    """Returns the push for another batch."""
    return encoded(push.queue, push.tags | {BATCH_TAG: batch}, push.bodies, push.head[0] == _PUSH_FOR_IDS)


def encoded(queue: Queue, tags: dict[int, bytes], items: list[bytes], ids: bool = False) -> bytes:
    """Returns a push. The cluster accepts only the oldest opcode that can hold its options."""
    target, bodies = commands._reference(queue), commands._batch(items)
    delay, key, key_millis, *later = values = [tags.get(tag + 1, b"") for tag in range(max([BATCH_TAG, *tags]))]
    if any(later) or ids:
        return bytes([_TAGGED_PUSHES[ids]]) + target + commands._tags(values) + bodies
    if delay or key:
        return bytes([_DELAYED_PUSH]) + target + (delay or bytes(8)) + sized(1, key) + (key_millis or bytes(8)) + bodies
    return bytes([_PLAIN_PUSH]) + target + bodies


def needed_batch(step: Command[Any]) -> bytes:
    """Returns the batch that must exist for this command, or nothing."""
    reader = Reader(step.encoded, 1)
    if step.encoded[0] in OPEN_BATCH:
        _name, _queue, _follow_up, _within = reader.sized(1), reader.sized(1), reader.sized(4), reader.take(8)
    elif step.encoded[0] != CLOSE_BATCH:
        return push.tags.get(BATCH_TAG, b"") if (push := read_push(step.encoded)) else b""
    return reader.sized(1)


def _has_member(steps: Sequence[Command[Any]], batch: bytes) -> bool:
    return any(each.encoded[0] != CLOSE_BATCH and needed_batch(each) == batch for each in steps)


def opened_batch(step: Command[Any]) -> bytes:
    return Reader(step.encoded, 1).sized(1) if step.encoded[0] in OPEN_BATCH else b""


class Opening(NamedTuple):
    """The follow-up of a batch, and whether it comes also if members have failed."""

    queue: str
    body: bytes
    group: str | None
    always: bool


def read_opening(step: Command[Any]) -> Opening:
    reader = Reader(step.encoded, 1)
    _name, queue, body, _within, _parent = reader.sized(1), reader.text(), reader.sized(4), reader.take(8), reader.sized(1)
    group = reader.text() if reader.at < len(step.encoded) else ""
    return Opening(queue, body, group or None, always=step.encoded[0] != OPEN_BATCH[-1])


def closes_early(step: Command[Any], unsent: Sequence[Command[Any]]) -> bool:
    """Tells whether the command closes a batch to which the unsent ones add members."""
    return step.encoded[0] == CLOSE_BATCH and _has_member(unsent, needed_batch(step))


def overtaken_batch(sent: Sequence[Command[Any]], unsent: Sequence[Command[Any]]) -> str | None:
    """Returns a batch that the sent commands fill before the unsent ones open it, or close before those fill it."""
    for batch in filter(None, map(opened_batch, unsent)):
        if _has_member(sent, batch) and batch not in map(opened_batch, sent):
            return batch.decode()
    return next((needed_batch(each).decode() for each in sent if closes_early(each, unsent)), None)


def merged(steps: Sequence[Command[Any]], most: int) -> Sequence[Command[Any]]:
    """If there are more than `most` steps, joins neighbouring pushes with the same queue and options, and without a key."""
    if len(steps) <= most:
        return steps
    fewer: list[Command[Any]] = []
    parsed = [(step, read_push(step.encoded)) for step in steps]
    for prefix, group in groupby(parsed, lambda each: each[1].prefix if each[1] and not each[1].has_key else None):
        alike = list(group)
        fewer += _joined([push for _, push in alike if push]) if prefix else [step for step, _ in alike]
    return fewer


def _joined(pushes: list[Push]) -> list[Command[Any]]:
    bodies = [body for push in pushes for body in push.bodies]
    return [pushes[0]._replace(bodies=part).command() for part in parts(bodies, pushes[0].size_of(b""))]


def parts(bodies: Sequence[bytes], bytes_beside_each: int) -> list[list[bytes]]:
    """Splits the bodies into the fewest pushes."""
    split: list[list[bytes]] = []
    size = 0
    for body in bodies:
        size += len(body) + bytes_beside_each
        if not split or len(split[-1]) == commands._MAX_BATCH or size > commands._MAX_BATCH_BYTES:
            split.append([])
            size = len(body) + bytes_beside_each
        split[-1].append(body)
    return split
