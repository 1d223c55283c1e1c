"""What the cluster reports about queues, groups, items and batches. Later versions may add fields."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Literal

from ._wire import _checkpoints
from .items import Failure, _idempotency_key

#: In each of these, "unknown" is a value of a newer node that this library does not know.
ItemState = Literal["ready", "leased", "delayed", "dead", "done", "cancelled", "unknown"]
BatchState = Literal["open", "closed", "blocked", "finished", "unknown"]
HeldBy = Literal["max_leased", "rate", "paused", "unknown"]


@dataclass(frozen=True)
class QueueOutcomes:
    """What became of a queue's items, since it was created."""

    acknowledged: int = 0
    #: Attempts that ended with a counted release, a rejection or an expired lease.
    failed: int = 0
    dead_lettered: int = 0
    #: Items that were deleted because they expired, or with a lost chunk.
    dropped: int = 0
    #: Acknowledged and cancelled items that are kept now. Only this number can fall.
    done: int = 0
    #: Acknowledged items that were not kept for their whole time, because space was short.
    done_evicted: int = 0
    cancelled: int = 0


@dataclass(frozen=True, kw_only=True)
class QueueSettings:
    """The arguments of `configure` that are in force. A limit of 0 is no limit, and an empty `dead_letters` is LABEL.dead."""

    max_deliveries: int
    dead_letters: str
    drop_expired: bool
    max_items: int
    max_bytes: int
    rate: int
    per: timedelta
    max_leased: int
    keep_done: timedelta
    fair: bool = False
    group_max_leased: int = 0
    group_rate: int = 0
    group_per: timedelta = timedelta(seconds=1)
    group_max_items: int = 0
    skip_dead: bool = False


@dataclass(frozen=True, kw_only=True)
class QueueDetails:
    """A queue, with the number of its items in each state."""

    id: int
    label: str
    ready: int
    leased: int
    delayed: int
    dead: int
    #: The size of all its items.
    bytes: int
    pushed: int
    #: Items that were ever popped, acknowledged or moved away.
    popped: int
    #: How long the oldest ready item has been ready.
    oldest_ready: timedelta
    #: Consumers that wait at the node that answered.
    waiting: int
    #: Means of the last 10 to 20 seconds; None in the first seconds of a node.
    pushes_per_second: float | None
    pops_per_second: float | None
    paused: bool
    settings: QueueSettings
    outcomes: QueueOutcomes
    #: Groups that have items; 0 unless the queue is fair.
    groups: int = 0


@dataclass(frozen=True, kw_only=True)
class GroupInfo:
    """One group of a fair queue. Its limits are those in force, from the queue or an override; 0 is no limit."""

    #: None for the items that have no group.
    group: str | None
    ready: int
    leased: int
    delayed: int
    priority: int
    max_leased: int
    rate: int
    per: timedelta
    #: Its pause, or else the limit of the group that holds back its ready items.
    held_by: HeldBy | None
    #: Whether `set_group` has given it settings of its own.
    overridden: bool


@dataclass(frozen=True)
class Holder:
    """The worker that leased an item. `identity` is the name in its certificate or access key, or empty."""

    since: datetime | None
    identity: str
    worker: str


@dataclass(frozen=True)
class Progress:
    """How far a job is, in a unit of its own. `total` is None if it is unknown."""

    done: int
    total: int | None = None
    text: str = ""


@dataclass(frozen=True, kw_only=True)
class QueuedItem:
    """An item in a listing or a status. `body` is cut if it is shorter than `length`."""

    id: str
    #: Where it is stored: for a dead letter, the dead-letter queue.
    queue: str
    state: ItemState
    deliveries: int
    body: bytes
    length: int
    attributes: dict[str, str]
    pushed_at: datetime | None
    #: When its delay or its lease ends.
    due_at: datetime | None
    #: When its time to live ends.
    expires_at: datetime | None
    holder: Holder | None
    failure: Failure | None
    group: str | None
    batch: str | None
    done_at: datetime | None
    #: None unless it was acknowledged with a result.
    result: bytes | None
    #: The last report of its handler; None once it is done or cancelled.
    progress: Progress | None = None
    #: When the attempt of `failure` began.
    _failed_since: datetime | None = field(default=None, repr=False, compare=False)
    _saved: _checkpoints.Saved = field(default_factory=dict, repr=False, compare=False)

    @property
    def checkpoints(self) -> dict[str, Any]:
        """The values of its checkpoints and steps; empty once it is done or cancelled."""
        return _checkpoints.values(self._saved)

    @property
    def text(self) -> str:
        """The body, decoded as UTF-8."""
        return self.body.decode()

    @property
    def idempotency_key(self) -> str:
        """The same as in each delivery of this item."""
        return _idempotency_key(self.id, self.pushed_at)


@dataclass(frozen=True, kw_only=True)
class BatchInfo:
    """The progress of a batch. The counts no longer change once the cluster has tried to push its follow-up."""

    name: str
    state: BatchState
    pending: int
    done: int
    failed: int
    #: The queue of the follow-up.
    queue: str
    parent: str | None
    #: Until its time limit; 0 unless the batch is open or closed.
    time_left: timedelta
    timed_out: bool
    #: The id of the follow-up, once that is pushed.
    follow_up: str | None
    #: Why the batch is blocked; otherwise empty.
    failure: str
    #: Whether the follow-up also comes if members have failed, and at the time limit.
    always: bool = False

    @property
    def blocked_by_members(self) -> bool:
        """Whether it is blocked by failed members or its time limit, and not by a rejection of its follow-up."""
        return self.state == "blocked" and not self.always and (self.failed > 0 or self.timed_out)
