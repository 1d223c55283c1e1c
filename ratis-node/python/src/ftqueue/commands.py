"""Each operation as a value: its bytes, and how to decode its reply. Arguments are checked here, before anything is sent.

Clients and transactions have these functions as methods; `Client.submit` takes the values. A queue is named by its label (a
str) or its id (an int). Durations are seconds or a timedelta.
"""

import hashlib
import math
import os
import re
import socket
import struct
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from typing import Any, Generic, Literal, TypeVar

from ._wire import _checkpoints, _record_replies, _replies
from ._wire._codec import sized
from .items import Item, Lease, Pushed, PushedCall, Schedule
from .records import BatchInfo, GroupInfo, ItemState, QueueDetails, QueuedItem

T = TypeVar("T", covariant=True)
Queue = str | int
Queues = Queue | Sequence[Queue]
Duration = float | timedelta
#: How long a unique key lasts.
Until = Literal["started", "done"]

_MAX_BATCH = 10_000
_MAX_BATCH_BYTES = 1 << 20
_MAX_COMMAND_BYTES = 1_089_600
_ATTRIBUTE_NAME = re.compile(r"[A-Za-z0-9_.-]{1,256}")
_ITEM_ID = re.compile(r"([0-9]{1,10})-([0-9]{1,18})(?:\.([0-9a-fA-F]{1,8}))?")
_MAX_RESULT_BYTES = 64 << 10
_MAX_OPERATIONS, _MAX_PUSHES = 1000, 10_000
_PUSHES = frozenset((0x03, 0x08, 0x10, 0x11))
_RELEASE, _UNCOUNTED, _REJECT = 1, 2, 3
#: An opcode alone does not tell whether its operation is a query, so each new query needs a place here.
_QUERIES = frozenset((*range(0x41, 0x54), 0x62, 0x65))


@dataclass(slots=True)
class Command(Generic[T]):
    """A command or query with a reply of type T. It can be pickled, for example to `ask` from another process."""

    encoded: bytes
    decode: Callable[[bytes], T]
    #: Of a push: its queue, and how many items and bytes it adds there.
    adds: tuple[Queue, int, int] = ("", 0, 0)
    #: Of a push: its group, or an empty text.
    group: str = field(default="", kw_only=True)

    #: The state machine that gets it; 1 has the queues.
    _machine = 1

    @property
    def is_query(self) -> bool:
        """Whether it changes nothing."""
        return self.encoded[0] in _QUERIES

    def __repr__(self) -> str:
        return f"<command 0x{self.encoded[:1].hex()} of {len(self.encoded)} bytes>"


def create(label: str | int) -> Command[int]:
    """Returns the id of the queue with this label, and creates the queue if there is none. The label 7 is the label "7"."""
    return Command(b"\x01" + _label(label), _replies.number)


def destroy(queue: Queue, *, if_empty: bool = False) -> Command[int]:
    """Deletes the queue, and returns how many items it had."""
    return Command(b"\x02" + _reference(queue) + bytes([if_empty]), _replies.number)


def queue_id(label: str | int) -> Command[int]:
    """Returns the id of the queue with this label, or -1."""
    return Command(b"\x41" + _label(label), _replies.number)


def size(queue: Queue) -> Command[int]:
    """Returns how many items are ready."""
    return Command(b"\x43" + _reference(queue), _replies.number)


def top(queue: Queue) -> Command[bytes]:
    """Returns the first ready item and leaves it there. Rejected with QUEUE_EMPTY if there is none."""
    return Command(b"\x42" + _reference(queue) + b"\x00", _replies.first_body)


def purge(queue: Queue) -> Command[int]:
    """Removes all items, and returns how many there were."""
    return Command(b"\x05" + _reference(queue), _replies.number)


def move(source: Queue, target: Queue, count: int = 1) -> Command[int]:
    """Moves up to `count` ready items to the end of another queue in one step, and returns how many."""
    return Command(b"\x07" + _reference(source) + _reference(target) + _count(count), _replies.number)


def push(
    queue: Queue,
    *items: bytes | str,
    delay: Duration = 0,
    at: datetime | None = None,
    ttl: Duration = 0,
    key: str | None = None,
    key_for: Duration = 0,
    attributes: Mapping[str, str] | None = None,
    group: str | None = None,
    ids: bool = False,
    unique: str | None = None,
    replace: bool = False,
    batch: str | None = None,
    until: Until = "started",
) -> Command[Pushed]:
    """Adds all items at the end of the queue, or none. A str is stored as UTF-8.

    The items become ready after `delay`, or `at` a time of day. They become dead letters if no worker takes them within `ttl`.
    A second push with the same `key` within `key_for` stores nothing. With `ids`, the reply has the id of each item.
    Of the items of one `group`, one is leased at a time, in the order of their pushes. In a fair queue, it is the tenant.
    Nothing is stored while an item with the key `unique` waits for its first delivery. With `replace`, that item gets this body
    and these attributes, and keeps its time. With `until="done"`, the key lasts through runs and retries. The items become
    members of `batch`.
    """
    target, bodies = _reference(queue), _batch(items)
    adds = (queue, len(items), len(bodies) - 2 - 4 * len(items))
    lasts = b"" if until == "started" else _until_done(until, unique is not None, replace)
    needs_tags = at or attributes or group is not None or ids or unique is not None or replace or batch is not None
    if not (delay or ttl or key is not None or key_for or needs_tags):
        return Command(b"\x03" + target + bodies, _replies.pushed, adds)
    delay_millis, key_millis, ttl_millis = _millis("delay", delay), _millis("key_for", key_for), _millis("ttl", ttl)
    if (key is None) != (key_millis == 0):
        raise ValueError("give both key and key_for, or neither")
    if replace and unique is None:
        raise ValueError("only a push with a unique key can replace an item; give unique")
    if unique is not None and len(items) > 1:
        raise ValueError(f"a push with a unique key has one item, not {len(items):,}")
    key_bytes, group_bytes = _optional(key, "key"), _optional(group, "group")
    if not (ttl_millis or needs_tags):
        options = struct.pack(">Q", delay_millis) + sized(1, key_bytes) + struct.pack(">Q", key_millis)
        return Command(b"\x08" + target + options + bodies, _replies.pushed, adds)
    if at and (delay_millis or at.utcoffset() is None or at.timestamp() < 0):
        raise ValueError("at needs a time zone and a year from 1970 on, and cannot be combined with delay")
    due = struct.pack(">Q", math.ceil(at.timestamp() * 1000)) if at else b""
    pairs = _attributes(attributes or {})
    adds = (queue, len(items), adds[2] + len(pairs) * len(items))
    if adds[2] > 1_065_024:
        raise ValueError("bodies and attributes of one push have at most 1,065,024 bytes; push fewer items at once")
    values = (_unless_zero(delay_millis), key_bytes, _unless_zero(key_millis), pairs, due, _unless_zero(ttl_millis), group_bytes)
    later = (_optional(unique, "unique key"), b"\x01" if replace else b"", _optional(batch, "batch name"), lasts)
    encoded = (b"\x11" if ids else b"\x10") + target + _tags(values + later) + bodies
    return Command(encoded, _replies.pushed, adds, group=group_bytes.decode())


def _until_done(until: str, has_key: bool, replace: bool = False) -> bytes:
    if until != "done":
        raise ValueError("a unique key lasts until 'done' or until 'started'")
    if not has_key:
        raise ValueError("only a unique key can last until done; give unique")
    if replace:
        raise ValueError("a job that has begun cannot be replaced; give either replace or until='done'")
    return b"\x01"


def push_remembered(item: Item | Lease, call: bytes, push: Command[Pushed], *, occurrence: int = 1) -> Command[PushedCall]:
    """Sends a `push` with `ids=True` for a running job, which remembers the call. An equal call of a later run stores nothing.

    `call` has the same bytes for equal calls, and `occurrence` numbers the equal calls of one run. It is a plain push if the
    lease is lost, if it has a unique key, or if the job remembers 2,000 calls. It cannot stand in a transaction.
    """
    if push.encoded[0] != 0x11:
        raise ValueError("give a push with ids, such as commands.push(queue, item, ids=True)")
    digest = hashlib.sha256(struct.pack(">I", _within("occurrence", occurrence, 1, 2**31 - 1)) + call).digest()[:16]
    return Command(b"\x5d" + _lease(item) + digest + push.encoded[1:], _replies.pushed_call, push.adds, group=push.group)


def set_pace(queue: Queue, *, rate: int | None = None, per: Duration = 1, max_leased: int | None = None) -> Command[None]:
    """Limits the queue to `rate` deliveries in each period `per`, and to `max_leased` leased items, over all workers together.

    0 lifts a limit, and None leaves it as it is.
    """
    if rate is None and max_leased is None:
        raise ValueError("give rate, max_leased or both")
    return configure(queue, rate=rate, per=per, max_leased=max_leased)


def configure(
    queue: Queue,
    *,
    max_deliveries: int | None = None,
    dead_letters: str | None = None,
    drop_expired: bool | None = None,
    max_items: int | None = None,
    max_bytes: int | None = None,
    rate: int | None = None,
    per: Duration = 1,
    max_leased: int | None = None,
    keep_done: Duration | None = None,
    fair: bool | None = None,
    group_max_leased: int | None = None,
    group_rate: int | None = None,
    group_per: Duration = 1,
    group_max_items: int | None = None,
    skip_dead: bool | None = None,
) -> Command[None]:
    """Changes the given settings of a queue, as `ftq queue set` does. 0 lifts a limit; an empty `dead_letters` is LABEL.dead.

    Acknowledged items and their results are kept for `keep_done`; 0 deletes them.
    The groups of a `fair` queue take turns, and only they can have limits. `fair` ends only while the queue is empty.
    With `skip_dead`, an ordered group goes on when one of its items becomes a dead letter; turning it on frees the held groups.
    """
    deliveries = _limit("max_deliveries", max_deliveries, 2**31 - 1)
    target = b"" if dead_letters is None else b"\x00" if dead_letters == "" else _label(dead_letters)
    options = struct.pack(">I", max_deliveries) + target if deliveries and target else b""
    for name, switch in (("fair", fair), ("skip_dead", skip_dead)):
        if not isinstance(switch, bool | None):
            raise TypeError(f"{name} must be True or False, not {switch!r}")
    values = (
        options,
        b"" if drop_expired is None else bytes([bool(drop_expired)]),
        _limit("max_items", max_items, 2**63 - 1),
        _limit("max_bytes", max_bytes, 2**63 - 1),
        _rate(rate, per),
        _limit("max_leased", max_leased, 1_000_000),
        b"" if keep_done is None else struct.pack(">Q", _millis("keep_done", keep_done)),
        b"" if fair is None else bytes([fair]),
        _limit("group_max_leased", group_max_leased, 1_000_000),
        _rate(group_rate, group_per, "group_"),
        _limit("group_max_items", group_max_items, 2**63 - 1),
        b"" if options else deliveries,
        b"" if options else target,
        b"" if skip_dead is None else bytes([skip_dead]),
    )
    if not any(values):
        raise ValueError("give at least one setting, such as max_deliveries or keep_done")
    return Command(b"\x19" + _reference(queue) + _tags(values), _replies.nothing)


def set_group(
    queue: Queue,
    group: str,
    *,
    max_leased: int | None = None,
    rate: int | None = None,
    per: Duration = 1,
    priority: int | None = None,
) -> Command[None]:
    """Overrides limits or the priority of one group of a fair queue, also for its backlog. Its other overrides stay.

    A limit of 0 is no limit, whatever the other groups have. Priority 1 is first and 5 is last (default: 3).
    """
    rank = b"" if priority is None else struct.pack(">Q", _within("priority", priority, 1, 5))
    values = (_limit("max_leased", max_leased, 1_000_000), _rate(rate, per), rank)
    if not any(values):
        raise ValueError("give max_leased, rate or priority")
    return Command(b"\x25" + _reference(queue) + _label(group, "group") + _tags(values), _replies.nothing)


def unset_group(queue: Queue, group: str) -> Command[bool]:
    """Removes all overrides of one group of a fair queue. Returns False if it had none."""
    return Command(b"\x26" + _reference(queue) + _label(group, "group"), _replies.changed)


def pause_group(queue: Queue, group: str) -> Command[bool]:
    """Stops the deliveries of one group of a fair queue; pushes and leases go on. Returns False if it was paused already."""
    return Command(b"\x1c" + _reference(queue) + _label(group, "group"), _replies.changed)


def resume_group(queue: Queue, group: str) -> Command[bool]:
    """Ends the pause of a group. Returns False if it was not paused."""
    return Command(b"\x1d" + _reference(queue) + _label(group, "group"), _replies.changed)


def groups(queue: Queue, count: int = 20, *, group: str | None = None) -> Command[list[GroupInfo]]:
    """Returns up to `count` groups of a fair queue with items, overrides or a pause, the largest first; or only `group`."""
    fields = struct.pack(">H", _within("count", count, 1, 1000)) + sized(1, _optional(group, "group"))
    return Command(b"\x52" + _reference(queue) + fields, _record_replies.groups)


def details(queue: Queue) -> Command[QueueDetails]:
    """Returns the counts, settings and outcomes of a queue."""
    return Command(b"\x49" + _reference(queue), _record_replies.details)


def pause(queue: Queue) -> Command[bool]:
    """Stops the deliveries of a queue; pushes and leases go on. Returns False if it was paused already."""
    return Command(b"\x16" + _reference(queue), _replies.changed)


def resume(queue: Queue) -> Command[bool]:
    """Ends a pause. Returns False if the queue was not paused."""
    return Command(b"\x17" + _reference(queue), _replies.changed)


def retry(queue: Queue, *ids: str, from_start: bool = False) -> Command[list[ItemState | None]]:
    """Makes up to 1,000 dead letters or delayed items ready. Returns the state that each had; None if it was not found.

    With `from_start`, they lose their checkpoints. That is rejected with LIMIT_EXCEEDED for more than 2 MiB of such items.
    """
    return Command((b"\x3d" if from_start else b"\x15") + _reference(queue) + _ids(ids), _record_replies.states)


def cancel(queue: Queue, *ids: str) -> Command[list[ItemState | None]]:
    """Ends up to 1,000 ready, delayed or leased items; dead letters stay. Returns the state that each had, as `delete` does."""
    return Command(b"\x3c" + _reference(queue) + _ids(ids), _record_replies.states)


def delete(queue: Queue, *ids: str) -> Command[list[ItemState | None]]:
    """Removes up to 1,000 items or dead letters. Returns the state that each had; None if it was not found or is done."""
    return Command(b"\x14" + _reference(queue) + _ids(ids), _record_replies.states)


def status(queue: Queue, id: str) -> Command[QueuedItem]:
    """Returns one item, also if it is dead, done or cancelled.

    Rejected with NO_SUCH_ITEM if the id was never given, and with ITEM_GONE if the item is no longer kept.
    """
    return Command(b"\x4b" + _reference(queue) + _id(id), _record_replies.status)


def pop(queue: Queue, count: int = 1) -> Command[list[bytes]]:
    """Removes and returns up to `count` items. Rejected with QUEUE_EMPTY if none is ready."""
    return Command(b"\x04" + _reference(queue) + _count(count) + b"\x00", _replies.bodies)


def take(queues: Queues, count: int = 1, *, lease: Duration = 30, name: str | None = None) -> Command[list[Item]]:
    """Leases up to `count` items of the first queue that has a ready one. `name` is shown as their holder (default: HOST:PID).

    Outside a transaction it is rejected with QUEUE_EMPTY if none is ready.
    """
    named = _queue_list(queues)
    fields = _count(count) + struct.pack(">QB", _millis("lease", lease, 7), len(named)) + b"".join(map(_reference, named))
    holder = _cut(name or f"{socket.gethostname()}:{os.getpid()}", 128)
    return Command(b"\x12" + fields + sized(1, holder), _replies.taken_items)


def ack(item: Item | Lease, *, result: bytes | str | None = None, keep: bool = True) -> Command[bool | None]:
    """Removes a leased item, whose work is done. Like each settlement, it is rejected with LEASE_LOST if it is too late.

    With a `result` of up to 64 KiB, it returns whether that is kept: False if space is short. A queue without `keep_done` keeps
    it for a day, or not at all with `keep=False`.
    """
    if result is not None:
        head = b"\x5b" + _lease(item) + b"\x01" if keep else b"\x1a" + _lease(item)
        return Command(head + sized(4, _result(result)), _replies.changed)
    return Command(b"\x0a" + _lease(item), _replies.nothing)


def release(
    item: Item | Lease, *, delay: Duration = 0, reason: str = "", uncounted: bool = False, forget_calls: bool = False
) -> Command[None]:
    """Gives a leased item back, ready after `delay`. `reason` is stored as its failure; `uncounted` uses up no delivery.

    With `forget_calls`, the job forgets its calls of `push_remembered`.
    """
    return _give_back(item, _UNCOUNTED if uncounted else _RELEASE, delay, reason, forget_calls)


def extend(item: Item | Lease, lease: Duration = 30) -> Command[None]:
    """Makes the lease end so long from now."""
    millis = _within("lease in milliseconds", _millis("lease", lease, 7), 1, 604_800_000)
    return Command(b"\x0c" + _lease(item) + struct.pack(">Q", millis), _replies.nothing)


def reject(item: Item | Lease, *, reason: str = "") -> Command[None]:
    """Moves a leased item to the dead-letter queue. `reason` is stored as its failure."""
    return _give_back(item, _REJECT, 0, reason)


def checkpoint(item: Item | Lease, name: str, value: object) -> Command[None]:
    """Stores a JSON value with a leased item, for its later deliveries. A handler calls `item.checkpoint` instead."""
    encoded = _checkpoints.encode(_checkpoints.checked_name(name), value)
    if excess := _checkpoints.excess({name: encoded}):
        raise ValueError(excess)
    return _checkpoint(item, name, encoded)


def progress(item: Item | Lease, done: int, total: int | None = None, text: str = "") -> Command[None]:
    """Sets the progress that `status` shows; `text` is cut after 256 bytes. A handler calls `item.progress` instead."""
    counts = _within("done", done, 0, 2**63 - 1), None if total is None else _within("total", total, 0, 2**63 - 1)
    return _checkpoint(item, _checkpoints.PROGRESS, _checkpoints.encode("progress", [*counts, _cut(text, 256).decode()]))


def transaction(steps: Sequence[Command[Any]]) -> Command[list[Any]]:
    """Executes all of these pushes, pops, takes and settlements or none, and returns their replies.

    It takes 10,000 pushes and 1,000 other operations, of 1 MiB in all.
    """
    count, opcode = len(steps), 0x0E
    if not 0 < count <= _MAX_OPERATIONS:
        pushes, opcode = sum(step.encoded[0] in _PUSHES for step in steps), 0x5A
        _within("the number of pushes in a transaction", pushes, 0, _MAX_PUSHES)
        _within("the number of other operations in a transaction", count - pushes, 0, _MAX_OPERATIONS)
        _within("the number of operations in a transaction", count, 1, _MAX_PUSHES + _MAX_OPERATIONS)
    encoded = struct.pack(">BH", opcode, count) + b"".join([sized(4, step.encoded) for step in steps])
    _within("the size of a transaction in bytes", len(encoded), 1, _MAX_COMMAND_BYTES)
    return Command(encoded, partial(_decode_each, [step.decode for step in steps]))


def add_schedule(
    name: str,
    label: str,
    item: bytes | str,
    *,
    cron: str = "",
    zone: str = "",
    every: Duration = 0,
    replace: bool = False,
    unique: bool = False,
    ttl: Duration = 0,
    group: str | None = None,
    attributes: Mapping[str, str] | None = None,
    until: Until = "started",
) -> Command[bool]:
    """Has the cluster push the item once for each due time: by `cron` in `zone` (default: UTC), or `every` so long.

    Returns False if an equal schedule exists. A different one is rejected with SCHEDULE_EXISTS, unless `replace` is set.
    With `unique`, a run is skipped while the previous one waits for its first delivery. The other options are those of `push`.
    """
    if bool(cron) == bool(every) or (every and zone):
        raise ValueError("give either cron, such as '0 9 * * MON-FRI', or every without a zone")
    if cron:
        cron = cron.replace("\t", " ")
        times = b"\x01" + sized(2, _label(cron, "cron expression")[1:]) + b"\x02" + sized(2, _label(zone or "UTC", "zone")[1:])
    else:
        millis = _within("every in milliseconds", _millis("every", every), 1000, 366 * 86_400_000)
        times = b"\x03" + sized(2, _unless_zero(millis))
    if not isinstance(unique, bool):
        raise TypeError("unique must be True or False; the unique key of a schedule is schedule:NAME")
    fields = _label(name, "name") + _label(label) + _small_item(item) + times
    key = f"schedule:{name}".encode() if unique else b""
    later = (key, b"", b"", b"" if until == "started" else _until_done(until, unique))
    options = (_attributes(attributes or {}), b"", _unless_zero(_millis("ttl", ttl)), _optional(group, "group"), *later)
    if any(options):
        fields += b"\x04" + sized(2, _tags(options, first=4))
    return Command(b"\x20" + bytes([replace]) + fields + b"\x00", _replies.changed)


def remove_schedule(name: str) -> Command[None]:
    """Removes a schedule. Rejected with NO_SUCH_SCHEDULE if there is none of this name."""
    return Command(b"\x21" + _label(name, "name"), _replies.nothing)


def pause_schedule(name: str) -> Command[bool]:
    """Stops the pushes of a schedule until it is resumed, even if it is added again or replaced.

    Returns False if it was paused already. Rejected with NO_SUCH_SCHEDULE if there is none of this name.
    """
    return Command(b"\x54" + _label(name, "name"), _replies.changed)


def resume_schedule(name: str) -> Command[bool]:
    """Lets a schedule push again from its next due time, without catching up.

    Returns False if it was not paused.
    """
    return Command(b"\x55" + _label(name, "name"), _replies.changed)


def schedule_page(after: str = "") -> Command[tuple[list[Schedule], bool]]:
    """Returns some of the schedules whose names follow `after`, and whether there are more."""
    return Command(b"\x4d" + (_label(after, "name") if after else b"\x00"), _replies.schedule_page)


def open_batch(
    name: str,
    label: str,
    item: bytes | str,
    *,
    within: Duration = timedelta(days=30),
    parent: str | None = None,
    group: str | None = None,
    always: bool = False,
) -> Command[bool]:
    """Opens a batch. When it is closed and all members are done, the cluster pushes `item` to `label`, once.

    That follow-up is a member of `parent`, and has the tenant `group`. If members fail, or after `within`, the batch is blocked.
    With `always`, the follow-up comes in these cases too.
    Returns False if an equal batch exists; a different one gives BATCH_CONFLICT.
    """
    if parent == name:
        raise ValueError("a batch cannot be its own parent; name another batch")
    millis = _within("within in milliseconds", _millis("within", within), 1, 366 * 86_400_000)
    fields = _label(name, "batch name") + _label(label) + _small_item(item) + struct.pack(">Q", millis)
    fields += sized(1, _optional(parent, "batch name"))
    if not always:
        return Command(b"\x56" + fields + (b"\x00" if group is None else _label(group, "group")), _replies.changed)
    return Command(b"\x22" + fields if group is None else b"\x27" + fields + _label(group, "group"), _replies.changed)


def close_batch(name: str) -> Command[bool]:
    """Says that the producer has no more members; their workers can still add some. Returns False if it was no longer open."""
    return Command(b"\x23" + _label(name, "batch name"), _replies.changed)


def close_batch_always(name: str) -> Command[bool]:
    """Closes a batch, also a blocked one, and lets its follow-up come as with `always`. Returns False if that changes nothing."""
    return Command(b"\x57" + _label(name, "batch name"), _replies.changed)


def remove_batch(name: str) -> Command[None]:
    """Removes a batch, and its follow-up unless that was pushed. The members stay."""
    return Command(b"\x24" + _label(name, "batch name"), _replies.nothing)


def show_batch(name: str) -> Command[BatchInfo]:
    """Returns the progress of a batch. Rejected with NO_SUCH_BATCH if there is none of this name."""
    return Command(b"\x4e" + _label(name, "batch name"), _record_replies.batch)


def qPush(queue: int, item: int) -> Command[None]:
    """Adds an int of 32 bits at the end of the queue."""
    return Command(push(queue, str(_within("an int item", item, -(2**31), 2**31 - 1))).encoded, _replies.nothing)


def qPop(queue: int) -> Command[int]:
    """Removes and returns the first item. Rejected with QUEUE_EMPTY, or with NOT_AN_INT if it is no int."""
    return Command(b"\x04" + _reference(queue) + _count(1) + b"\x01", _replies.first_int)


def qTop(queue: int) -> Command[int]:
    """Returns the first item and leaves it there. Rejected like `qPop`."""
    return Command(b"\x42" + _reference(queue) + b"\x01", _replies.first_int)


def _decode_each(decoders: list[Callable[[bytes], Any]], reply: bytes) -> list[Any]:
    return [decode(each) for decode, each in zip(decoders, _replies.bodies(reply), strict=True)]


def _checkpoint(item: Item | Lease, name: str, value: bytes) -> Command[None]:
    return Command(b"\x3b" + _lease(item) + sized(1, name.encode()) + sized(2, value), _replies.nothing)


def _give_back(item: Item | Lease, how: int, delay: Duration, reason: str, forget_calls: bool = False) -> Command[None]:
    fields = struct.pack(">BQ", how, _millis("delay", delay)) + sized(2, _cut(reason, 1024))
    return Command((b"\x5e" if forget_calls else b"\x13") + _lease(item) + fields, _replies.nothing)


def _ahead(take: Command[list[Item]], count: int) -> Command[list[Item]]:
    """Returns a take whose last `count` items have no free slot yet. The cluster leaves out those that must not wait."""
    return Command(b"\x5f" + take.encoded[1:] + _count(count), take.decode) if count else take


def _telling_death(settlement: Command[None]) -> Command[bool]:
    """Returns a release or a rejection whose reply says whether the item is a dead letter now."""
    return Command(settlement.encoded, lambda reply: any(reply[:1]))


def _within(what: str, value: int, least: int, most: int) -> int:
    if type(value) is bool or not isinstance(value, int):
        raise TypeError(f"{what} must be an int, not {type(value).__name__}")
    if not least <= value <= most:
        raise ValueError(f"{what} must be {least:,} to {most:,}, not {value:,}")
    return int(value)


def _count(count: int) -> bytes:
    return _within("count", count, 1, _MAX_BATCH).to_bytes(2, "big")


def _as_seconds(what: str, duration: Duration) -> float:
    if isinstance(duration, timedelta):
        return duration.total_seconds()
    if not hasattr(duration, "__float__"):
        raise TypeError(f"{what} must be seconds or a timedelta, such as 600 or timedelta(minutes=10), not {duration!r}")
    return duration


def _millis(what: str, duration: Duration, most_days: int = 366) -> int:
    seconds = _as_seconds(what, duration)
    if not 0 <= seconds <= most_days * 86_400:
        raise ValueError(f"{what} must be 0 seconds to {most_days} days, not {duration}")
    return max(round(seconds * 1000), 1) if seconds else 0


def _unless_zero(millis: int) -> bytes:
    return struct.pack(">Q", millis) if millis else b""


def _tags(values: Sequence[bytes], first: int = 1) -> bytes:
    return b"".join(bytes([tag]) + sized(2, value) for tag, value in enumerate(values, first) if value) + b"\x00"


def _label(label: str | int, what: str = "label") -> bytes:
    if not isinstance(label, str) and type(label) is not int:
        raise TypeError(f"a {what} must be a str or an int, not {type(label).__name__}")
    encoded = label.encode() if isinstance(label, str) else b"%d" % label
    if not 0 < len(encoded) <= 255:
        raise ValueError(f"a {what} must have 1 to 255 bytes of UTF-8, not {len(encoded):,}")
    return sized(1, encoded)


def _optional(label: str | None, what: str) -> bytes:
    return b"" if label is None else _label(label, what)[1:]


def _limit(what: str, value: int | None, most: int) -> bytes:
    return b"" if value is None else struct.pack(">Q", _within(what, value, 0, most))


def _rate(count: int | None, per: Duration, prefix: str = "") -> bytes:
    millis = _within(f"{prefix}per in milliseconds", _millis(f"{prefix}per", per), 1000, 86_400_000)
    return b"" if count is None else struct.pack(">II", _within(f"{prefix}rate", count, 0, 1_000_000), millis if count else 1000)


def _id(text: str) -> bytes:
    if not isinstance(text, str):
        raise TypeError(f"an item id must be a str such as '3-1042', not {type(text).__name__}")
    parts = _ITEM_ID.fullmatch(text.strip())
    if not parts or not 0 < int(parts[1]) < 2**31:
        raise ValueError(f"{text[:40]!r} is not an item id; one looks like '3-1042', and push(..., ids=True) returns them")
    return _replies.LEASE.pack(int(parts[1]), int(parts[2]), int(parts[3] or "0", 16))


def _ids(ids: Sequence[str]) -> bytes:
    return _within("the number of ids", len(ids), 1, 1000).to_bytes(2, "big") + b"".join(map(_id, ids))


def _result(result: bytes | str) -> bytes:
    if not isinstance(result, (bytes, str, bytearray, memoryview)):
        raise TypeError(f"a result must be bytes or a str, not {type(result).__name__}")
    encoded = result.encode() if isinstance(result, str) else bytes(result)
    if len(encoded) > _MAX_RESULT_BYTES:
        raise ValueError(f"a result has at most {_MAX_RESULT_BYTES} bytes, not {len(encoded)}; push a larger one to a queue")
    return encoded


def _small_item(item: bytes | str) -> bytes:
    stored = _batch([item])[2:]
    _within("the size of the item in bytes", len(stored) - 4, 0, 16_384)
    return stored


def _reference(queue: Queue) -> bytes:
    if isinstance(queue, int):
        return struct.pack(">BI", 1, _within("a queue id", queue, -(2**31), 2**31 - 1) & 0xFFFFFFFF)
    return b"\x02" + _label(queue)


def _queue_list(queues: Queues) -> list[Queue]:
    named = [queues] if isinstance(queues, (str, int)) else list(queues)
    if isinstance(queues, bytes):
        raise TypeError("a label must be a str or an int, not bytes")
    _within("the number of queues", len(named), 1, 64)
    return named


def _lease(item: Item | Lease) -> bytes:
    return _replies.LEASE.pack(*(item.lease if isinstance(item, Item) else item))


def _batch(items: Sequence[bytes | str]) -> bytes:
    parts = [_within("the number of items", len(items), 1, _MAX_BATCH).to_bytes(2, "big")]
    for item in items:
        if not isinstance(item, (bytes, str, bytearray, memoryview)):
            remedy = "encode it, for example with json.dumps"
            if isinstance(item, Iterable) and not isinstance(item, Mapping):
                remedy = "pass a list of items as *items, or encode one item with json.dumps"
            raise TypeError(f"an item must be bytes or a str, not {type(item).__name__}; {remedy}")
        parts.append(sized(4, item.encode() if isinstance(item, str) else bytes(item)))
    batch = b"".join(parts)
    _within("the size of all items of a push in bytes", len(batch) - 2 - 4 * len(items), 0, _MAX_BATCH_BYTES)
    return batch


def _attributes(attributes: Mapping[str, str]) -> bytes:
    _within("the number of attributes", len(attributes), 0, 16)
    if not all(isinstance(value, str) and _ATTRIBUTE_NAME.fullmatch(name) for name, value in attributes.items()):
        raise ValueError("an attribute has a name of 1 to 256 characters out of A-Z a-z 0-9 _ . - and a str as its value")
    fields = [text.encode() for pair in sorted(attributes.items()) for text in pair]
    _within("the size of all attributes in bytes", sum(map(len, fields)), 0, 16_384)
    return b"".join(sized(2, each) for each in fields)


def _cut(text: str, most_bytes: int) -> bytes:
    return text.encode(errors="backslashreplace")[:most_bytes].decode(errors="ignore").encode()
