"""Decodes the values of `records`. Each function raises one of `_codec.MALFORMED` for other bytes."""

import json
import struct
from datetime import timedelta

from ..records import (
    BatchInfo,
    GroupInfo,
    Holder,
    ItemState,
    Progress,
    QueueDetails,
    QueuedItem,
    QueueOutcomes,
    QueueSettings,
)
from . import _checkpoints, _codes, _replies
from ._codec import Reader
from ._replies import _item_id, _span, _text, _time

_QUEUE_COUNTS = struct.Struct(">8QI")
_TRAFFIC_AND_FLAGS = struct.Struct(">IqqBB")
_BATCH_COUNTS = struct.Struct(">B3Q")
_GROUP_COUNTS = struct.Struct(">3Q3IB")
# The tags of a queue, of an item, of a batch and of a group.
_MAX_ITEMS, _MAX_BYTES, _RATE, _MAX_LEASED, _KEEP_DONE, _OUTCOMES = 1, 2, 3, 4, 5, 32
_FAIR, _GROUP_MAX_LEASED, _GROUP_RATE, _GROUP_MAX_ITEMS, _GROUPS, _CANCELLATIONS = 6, 7, 8, 9, 33, 40
_SKIP_DEAD = 12
_PUSHED_AT, _DUE_AT, _EXPIRES_AT, _HOLDER, _FAILURE, _GROUP, _BATCH, _DONE_AT, _RESULT_BYTES, _CANCELLED = range(1, 11)
_FOLLOW_UP, _WHY_BLOCKED, _ONLY_IF_DONE = 1, 2, 4
_PRIORITY, _GROUP_PAUSED = 3, 4


def details(reply: bytes) -> QueueDetails:
    return read_queue(Reader(reply))


def status(reply: bytes) -> QueuedItem:
    return read_item(Reader(reply, 2))


def batch(reply: bytes) -> BatchInfo:
    return read_batch(Reader(reply))


def groups(reply: bytes) -> list[GroupInfo]:
    reader = Reader(reply, 1)
    return [_group(reader) for _ in range(reader.number(2))]


def states(reply: bytes) -> list[ItemState | None]:
    return [_codes.ITEM_STATES.decode(code) if code else None for code in Reader(reply).sized(2)]


def read_queue(reader: Reader) -> QueueDetails:
    queue_id, label = reader.number(4), reader.text()
    ready, size, pushed, popped, leased, delayed, dead, oldest_millis, max_deliveries = reader.fields(_QUEUE_COUNTS)
    dead_letters = reader.text()
    waiting, pushes, pops, paused, drop_expired = reader.fields(_TRAFFIC_AND_FLAGS)
    tags = reader.tags()
    (rate, per), (group_rate, group_per) = _rate(tags, _RATE), _rate(tags, _GROUP_RATE)
    outcomes = (*struct.unpack_from(">6Q", tags.get(_OUTCOMES, bytes(48))), _number(tags, _CANCELLATIONS))
    return QueueDetails(
        id=queue_id,
        label=label,
        ready=ready,
        leased=leased,
        delayed=delayed,
        dead=dead,
        bytes=size,
        pushed=pushed,
        popped=popped,
        oldest_ready=timedelta(milliseconds=oldest_millis),
        waiting=waiting,
        pushes_per_second=None if pushes < 0 else pushes / 1000,
        pops_per_second=None if pops < 0 else pops / 1000,
        paused=bool(paused),
        settings=QueueSettings(
            max_deliveries=max_deliveries,
            dead_letters=dead_letters,
            drop_expired=bool(drop_expired),
            max_items=_number(tags, _MAX_ITEMS),
            max_bytes=_number(tags, _MAX_BYTES),
            rate=rate,
            per=per,
            max_leased=_number(tags, _MAX_LEASED),
            keep_done=_span(tags.get(_KEEP_DONE, b"")),
            fair=bool(_number(tags, _FAIR)),
            group_max_leased=_number(tags, _GROUP_MAX_LEASED),
            group_rate=group_rate,
            group_per=group_per,
            group_max_items=_number(tags, _GROUP_MAX_ITEMS),
            skip_dead=bool(_number(tags, _SKIP_DEAD)),
        ),
        outcomes=QueueOutcomes(*outcomes),
        groups=_number(tags, _GROUPS),
    )


def read_item(reader: Reader) -> QueuedItem:
    item_id, queue = _item_id(*reader.fields(_replies.LEASE)), reader.text()
    state, deliveries, length = reader.fields(_replies._STATE_DELIVERIES_LENGTH)
    tags = reader.tags()
    attribute_bytes, body_bytes = reader.fields(_replies._ATTRIBUTES_BODY)
    result = reader.take(_number(tags, _RESULT_BYTES)) if _RESULT_BYTES in tags else None
    attributes, body = _replies._attributes(Reader(reader.take(attribute_bytes))), reader.take(body_bytes)
    failure, failed_since = _replies._failure(Reader(tags[_FAILURE])) if _FAILURE in tags else (None, None)
    saved = _checkpoints.decode(tags.get(_replies._CHECKPOINTS, b""))
    return QueuedItem(
        id=item_id,
        queue=queue,
        state="cancelled" if _CANCELLED in tags else _codes.ITEM_STATES.decode(state),
        deliveries=deliveries,
        body=body,
        length=length,
        attributes=attributes,
        pushed_at=_time(tags.get(_PUSHED_AT, b"")),
        due_at=_time(tags.get(_DUE_AT, b"")),
        expires_at=_time(tags.get(_EXPIRES_AT, b"")),
        holder=_holder(Reader(tags[_HOLDER])) if _HOLDER in tags else None,
        failure=failure,
        _failed_since=failed_since,
        group=_text(tags, _GROUP),
        batch=_text(tags, _BATCH),
        done_at=_time(tags.get(_DONE_AT, b"")),
        result=result,
        progress=Progress(*json.loads(saved[_checkpoints.PROGRESS])) if _checkpoints.PROGRESS in saved else None,
        _saved=saved,
    )


def read_batch(reader: Reader) -> BatchInfo:
    name, (state, pending, done, failed) = reader.text(), reader.fields(_BATCH_COUNTS)
    queue, parent, time_left, timed_out = reader.text(), reader.text(), _span(reader.take(8)), reader.number(1)
    tags = reader.tags()
    return BatchInfo(
        name=name,
        state=_codes.BATCH_STATES.decode(state),
        pending=pending,
        done=done,
        failed=failed,
        queue=queue,
        parent=parent or None,
        time_left=time_left,
        timed_out=bool(timed_out),
        follow_up=_item_id(*_replies.LEASE.unpack(tags[_FOLLOW_UP])) if _FOLLOW_UP in tags else None,
        failure=_text(tags, _WHY_BLOCKED) or "",
        always=_ONLY_IF_DONE not in tags,
    )


def _group(reader: Reader) -> GroupInfo:
    name, (ready, leased, delayed, max_leased, rate, period_millis, held_by) = reader.text(), reader.fields(_GROUP_COUNTS)
    overrides = reader.tags()
    paused = overrides.pop(_GROUP_PAUSED, None)
    return GroupInfo(
        group=name or None,
        ready=ready,
        leased=leased,
        delayed=delayed,
        priority=_number(overrides, _PRIORITY) or 3,
        max_leased=max_leased,
        rate=rate,
        per=timedelta(milliseconds=period_millis),
        held_by="paused" if paused else _codes.HELD_BY.decode(held_by),
        overridden=bool(overrides),
    )


def _rate(tags: dict[int, bytes], tag: int) -> tuple[int, timedelta]:
    count, period_millis = struct.unpack(">II", tags[tag]) if tag in tags else (0, 1000)
    return count, timedelta(milliseconds=period_millis)


def _holder(reader: Reader) -> Holder:
    return Holder(_time(reader.take(8)), reader.text(), reader.text())


def _number(tags: dict[int, bytes], tag: int) -> int:
    return int.from_bytes(tags.get(tag, b""), "big")
