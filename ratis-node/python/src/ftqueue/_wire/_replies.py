"""Decodes the replies to commands and queries."""

import struct
from datetime import datetime, timedelta, timezone

from ..items import Failure, Item, Lease, Pushed, PushedCall, Schedule, ScheduleOptions
from . import _checkpoints
from ._codec import Reader

#: Also the layout of an item id: queue id, number, era.
LEASE = struct.Struct(">IQI")
_LEASE_ID_LABEL = struct.Struct(">IQIIQIB")
_STATE_DELIVERIES_LENGTH = struct.Struct(">BII")
_NUMBER = struct.Struct(">q")
_ATTRIBUTES_BODY = struct.Struct(">HI")
_PUSHED_AT, _HOLDER, _FAILURE, _GROUP, _BATCH, _EXPIRED_LEASES, _CHECKPOINTS = 1, 4, 5, 6, 7, 11, 82


def nothing(reply: bytes) -> None:
    return None


def number(reply: bytes) -> int:
    value: int = _NUMBER.unpack_from(reply)[0]
    return value


def changed(reply: bytes) -> bool:
    return number(reply) > 0


def bodies(reply: bytes) -> list[bytes]:
    reader = Reader(reply)
    return [reader.sized(4) for _ in range(reader.number(2))]


def first_body(reply: bytes) -> bytes:
    return bodies(reply)[0]


def first_int(reply: bytes) -> int:
    return int(first_body(reply))


def pushed(reply: bytes) -> Pushed:
    ready = number(reply)
    if len(reply) > 8 and (count := (reader := Reader(reply, 8)).number(2)):
        queue_id, first, era = reader.fields(LEASE)
        return Pushed(ready >= 0, ready, tuple(_item_id(queue_id, first + i, era) for i in range(count)))
    return Pushed(ready >= 0, ready)


def pushed_call(reply: bytes) -> PushedCall:
    return PushedCall(pushed(reply[2:]), bool(reply[0]), bool(reply[1]))


def taken_items(reply: bytes) -> list[Item]:
    reader = Reader(reply)
    return [_taken_item(reader) for _ in range(reader.number(2))]


def schedule_page(reply: bytes) -> tuple[list[Schedule], bool]:
    reader = Reader(reply, 1)
    return [_schedule(reader) for _ in range(reader.number(2))], bool(reply[0])


def _schedule(reader: Reader) -> Schedule:
    name, label, item, times = reader.text(), reader.text(), reader.sized(4), reader.tags()
    cron, zone = times.get(1, b"").decode(), times.get(2, b"").decode()
    every = _span(times[3]) if 3 in times else None
    creator, pushes, failures = reader.text(), reader.number(8), reader.number(8)
    due = tuple(time for _ in range(reader.number(1)) if (time := _time(reader.take(8))))
    last = reader.tags()
    last_id = _item_id(*LEASE.unpack(last[2])) if 2 in last else ""
    result = (_time(last.get(1, b"")), last_id, last.get(3, b"").decode())
    schedule = Schedule(name, label, item, cron, zone, every, creator, pushes, failures, due, *result)
    push = Reader(times.get(4, b"\x00")).tags()
    attributes, ttl = _attributes(Reader(push.get(4, b""))), _span(push.get(6, b""))
    schedule.options = ScheduleOptions(attributes, ttl, _text(push, 7), _text(push, 8), "done" if 6 in last else "started")
    schedule.paused = 5 in last
    return schedule


def _taken_item(reader: Reader) -> Item:
    start = reader.fields(_LEASE_ID_LABEL)
    lease, item_id, queue = Lease(*start[:3]), _item_id(*start[3:6]), reader.take(start[6]).decode()
    _state, deliveries, _length = reader.fields(_STATE_DELIVERIES_LENGTH)
    tags = reader.tags()
    attribute_bytes, body_bytes = reader.fields(_ATTRIBUTES_BODY)
    attributes = _attributes(Reader(reader.take(attribute_bytes))) if attribute_bytes else {}
    pushed_at = _time(tags.get(_PUSHED_AT, b""))
    failure = _failure(Reader(tags[_FAILURE]))[0] if _FAILURE in tags else None
    group, batch = _text(tags, _GROUP), _text(tags, _BATCH)
    item = Item(reader.take(body_bytes), lease, item_id, queue, deliveries, attributes, pushed_at, failure, group, batch=batch)
    item._taken_millis = int.from_bytes(tags.get(_HOLDER, b"")[:8], "big")
    if _EXPIRED_LEASES in tags:
        item._expired_leases, item._is_last_attempt = tags[_EXPIRED_LEASES][0], bool(tags[_EXPIRED_LEASES][1])
    if _CHECKPOINTS in tags:
        item._saved = _checkpoints.decode(tags[_CHECKPOINTS])
    return item


def _attributes(reader: Reader) -> dict[str, str]:
    attributes = {}
    while reader.has_more():
        name = reader.text(2)
        attributes[name] = reader.text(2)
    return attributes


def _failure(reader: Reader) -> tuple[Failure, datetime | None]:
    """Also returns when the failed attempt began."""
    since = b""
    at, queue, _deliveries, reason, worker = _time(reader.take(8)), reader.text(), reader.take(4), reader.text(2), ""
    if reader.has_more():
        since, _identity, worker = reader.take(8), reader.text(), reader.text()
    return Failure(reason, at, queue, worker), _time(since)


def _item_id(queue_id: int, position: int, era: int = 0) -> str:
    return f"{queue_id}-{position}.{era:x}" if era else f"{queue_id}-{position}"


def _text(tags: dict[int, bytes], tag: int) -> str | None:
    return tags[tag].decode() if tag in tags else None


def _span(millis: bytes) -> timedelta:
    return timedelta(milliseconds=int.from_bytes(millis, "big"))


def _time(field: bytes) -> datetime | None:
    millis = int.from_bytes(field, "big")
    return datetime.fromtimestamp(millis / 1000, timezone.utc) if millis else None
