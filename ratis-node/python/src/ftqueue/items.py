"""The values that operations return."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import Any, NamedTuple

from ._wire import _checkpoints


class Lease(NamedTuple):
    """The right to settle one delivery of one item. `delivery` also counts the deliveries that went back uncounted."""

    queue_id: int
    number: int
    delivery: int

    def __str__(self) -> str:
        return f"{self.queue_id}-{self.number}-{self.delivery}"


class Failure(NamedTuple):
    """Why the last attempt at an item failed, when, and in which queue. `worker` is empty if no worker had the item."""

    reason: str
    at: datetime | None
    queue: str
    worker: str


@dataclass(frozen=True)
class ScheduleOptions:
    """The options with which a schedule pushes. A `ttl` of 0 is none, and `unique` is the key."""

    attributes: dict[str, str] = field(default_factory=dict)
    ttl: timedelta = timedelta(0)
    group: str | None = None
    unique: str | None = None
    until: str = "started"


class _ScheduleFields(NamedTuple):
    name: str
    label: str
    item: bytes
    cron: str
    zone: str
    every: timedelta | None
    creator: str
    pushes: int
    failures: int
    next_times: tuple[datetime, ...]
    last_due: datetime | None
    last_item_id: str
    last_failure: str


class Schedule(_ScheduleFields):
    """A schedule, with either `cron` and `zone` or `every`. Its last due time has a `last_item_id` or a `last_failure`."""

    #: Not an element of the tuple, since programs unpack that.
    options: ScheduleOptions = ScheduleOptions()
    #: Not an element of the tuple either. A paused schedule has no `next_times`.
    paused: bool = False


class Pushed(NamedTuple):
    """The reply to a push. `stored` is False, and `ready` -1, if its key was used before. `ids` is empty unless asked for.

    The same holds if an item with its unique key waits; `ids` then has the id of that item.
    """

    stored: bool
    ready: int
    ids: tuple[str, ...] = ()


class PushedCall(NamedTuple):
    """The reply to `push_remembered`. A call that is `skipped` stores nothing, and has the ids of the first call."""

    pushed: Pushed
    skipped: bool
    #: Whether the job remembers the call now. If not, a later run pushes again.
    remembered: bool


@dataclass
class Item:
    """An item under a lease. `id` is the same in each delivery, and `deliveries` includes this one."""

    body: bytes
    lease: Lease
    id: str
    queue: str
    deliveries: int
    attributes: dict[str, str]
    pushed_at: datetime | None
    failure: Failure | None
    group: str | None = None
    #: The batch of which it is a member, until that batch has ended.
    batch: str | None = field(default=None, kw_only=True)
    #: When this delivery began, by the cluster's clock; 0 if unknown.
    _taken_millis: int = field(default=0, kw_only=True, repr=False, compare=False)
    #: How many earlier attempts have ended by an expired lease; and if any has, whether its queue allows no further attempt.
    _expired_leases: int = field(default=0, kw_only=True, repr=False, compare=False)
    _is_last_attempt: bool = field(default=False, kw_only=True, repr=False, compare=False)
    _saved: dict[str, bytes] = field(default_factory=dict, kw_only=True, repr=False, compare=False)

    @property
    def checkpoints(self) -> Mapping[str, Any]:
        """A read-only copy of the values that its checkpoints and steps have stored so far, as read from JSON."""
        return MappingProxyType(_checkpoints.values(self._saved))

    @property
    def text(self) -> str:
        """The body, decoded as UTF-8."""
        return self.body.decode()

    @property
    def idempotency_key(self) -> str:
        """Identifies the job to other systems. It never changes, and unlike `id` it differs between clusters."""
        return _idempotency_key(self.id, self.pushed_at)


def _idempotency_key(item_id: str, pushed_at: datetime | None) -> str:
    return f"{item_id}@{round(pushed_at.timestamp() * 1000) if pushed_at else 0}"
