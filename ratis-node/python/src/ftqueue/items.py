"""The values that operations return."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import NamedTuple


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


class Schedule(NamedTuple):
    """A schedule, with either `cron` and `zone` or `every`. Its last due time has a `last_item_id` or a `last_failure`."""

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


class Pushed(NamedTuple):
    """The reply to a push. `stored` is False, and `ready` -1, if its key was used before. `ids` is empty unless asked for."""

    stored: bool
    ready: int
    ids: tuple[str, ...] = ()


@dataclass
class Item:
    """An item under a lease. `id` is the same in each delivery, and `deliveries` includes this one.

    Below level 3 an item has no attributes, time, failure or group, and `queue` is an id unless the take named one queue.
    """

    body: bytes
    lease: Lease
    id: str
    queue: str | int
    deliveries: int
    attributes: dict[str, str]
    pushed_at: datetime | None
    failure: Failure | None
    group: str | None = None

    @property
    def text(self) -> str:
        """The body, decoded as UTF-8."""
        return self.body.decode()
