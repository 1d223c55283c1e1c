"""How an operation ends if it returns no value, and what a handler raises to tell its worker what to do."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from enum import Enum
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from .commands import Command


class Reason(Enum):
    """Why a request was rejected. The values are the codes of the binary protocol."""

    #: A reason of a newer node, which this library does not know. The hint explains it.
    UNKNOWN = 0
    NO_SUCH_QUEUE = 1
    QUEUE_EMPTY = 2
    NOT_AN_INT = 3
    QUEUE_NOT_EMPTY = 4
    LIMIT_EXCEEDED = 5
    TOO_LARGE = 6
    MALFORMED = 7
    LEASE_LOST = 8
    OUT_OF_ORDER = 20
    REQUEST_ID_REUSED = 21
    SESSION_EXPIRED = 22
    WINDOW_FULL = 23
    BUSY = 40
    NO_LEADER = 41
    WRONG_CLUSTER = 42
    UNSUPPORTED_VERSION = 43
    STOPPING = 44
    NO_SPACE = 46
    NOT_YET = 47
    ACCESS_DENIED = 90
    NO_SUCH_SCHEDULE = 100
    SCHEDULE_EXISTS = 101
    NO_SUCH_ITEM = 110
    ITEM_GONE = 111
    NO_SUCH_BATCH = 112
    BATCH_CONFLICT = 113
    BATCH_CLOSED = 114

    @property
    def retryable(self) -> bool:
        """Whether the same request can succeed a moment later. The client has retried it until its timeout."""
        return self in (Reason.WINDOW_FULL, Reason.BUSY, Reason.NO_LEADER, Reason.STOPPING)


class Obstacle(Enum):
    """Why a queue answers QUEUE_EMPTY although it may have ready items. STALLED: they are in a chunk that no node has."""

    PAUSED = 1
    RATE = 2
    MAX_LEASED = 3
    SEARCHING = 4
    GROUPS = 5
    STALLED = 6
    PAUSED_GROUP = 7
    HELD_GROUP = 8


@dataclass(frozen=True)
class QueueFull:
    """The detail of a LIMIT_EXCEEDED for items that do not fit into their queue. The numbers count bytes, or else items."""

    label: str
    in_bytes: bool
    held: int
    limit: int
    added: int


@dataclass(frozen=True)
class GroupFull:
    """The detail of a LIMIT_EXCEEDED for items that do not fit into their group of a fair queue; `group` can be empty."""

    label: str
    group: str
    held: int
    limit: int
    added: int


@dataclass(frozen=True)
class Moved:
    """The detail of an ITEM_GONE or NO_SUCH_QUEUE for the status of an item that another queue has."""


@dataclass(frozen=True)
class Cancelled:
    """The detail of a LEASE_LOST for an item that was cancelled."""


@dataclass(frozen=True)
class MissingRight:
    """The detail of an ACCESS_DENIED for a right on a queue, such as "push". `queue` is the label or the id of the request."""

    identity: str
    right: str
    queue: str | int


@dataclass(frozen=True)
class LargeGroup:
    """The detail of a NO_SPACE if one large group of a fair queue takes the space. The small groups can still push."""


@dataclass(frozen=True)
class DueTooLate:
    """The detail of a LIMIT_EXCEEDED for an item that is due in more than 366 days."""


Detail = Obstacle | QueueFull | GroupFull | Moved | Cancelled | MissingRight | LargeGroup | DueTooLate | None


class FtqError(Exception):
    """Base class of the errors with which an operation ends."""


class RejectedError(FtqError):
    """The operation was not executed and never will be. `log_index` is where the log has the rejection, or 0."""

    def __init__(self, reason: Reason, hint: str, log_index: int = 0, detail: Detail = None, step: int = 0) -> None:
        super().__init__(reason, hint, log_index)
        self.reason, self.hint, self.log_index = reason, hint, log_index
        #: What the rejection says beyond its reason, or None.
        self.detail = detail
        #: Which operation of a transaction was refused, from 1; 0 if the node does not say.
        self.step = step

    def __str__(self) -> str:
        return f"{self.reason.name}: {self.hint}"


class UnavailableError(FtqError):
    """No node with a leader answered in time, or the client is closed. The operation was not executed and never will be."""


class OutcomeUnknownError(FtqError):
    """The operation may have been executed, or still be. `client.ask(error.request_id, error.command)` tells.

    `reason` is that of the last rejected attempt, or None.
    """

    def __init__(self, cause: str, request_id: str, command: Command[Any], reason: Reason | None) -> None:
        super().__init__(cause, request_id, command, reason)
        self.request_id, self.command, self.reason = request_id, command, reason

    def __str__(self) -> str:
        return f"the outcome of request {self.request_id} is unknown: {self.args[0]}"


class PermanentFailureError(Exception):
    """Raised by a handler: this item can never succeed. It becomes a dead letter at once."""


class RetryLaterError(Exception):
    """Raised by a handler: this attempt has failed, and the next comes `after` so many seconds, or at that time.

    It uses up a delivery like any failure. A time in the past means at once.
    """

    def __init__(self, after: float | timedelta | datetime) -> None:
        if isinstance(after, datetime):
            if after.utcoffset() is None:
                raise ValueError("the time of a retry needs a time zone")
            after = after - datetime.now(timezone.utc)
        seconds = after.total_seconds() if isinstance(after, timedelta) else float(after)
        if not seconds <= 366 * 86_400:
            raise ValueError(f"a retry must be at most 366 days ahead, not {seconds:g} seconds")
        #: The delay in seconds.
        self.after = max(seconds, 0)
        super().__init__(self.after)

    def __str__(self) -> str:
        return f"retry after {self.after:g} s"


class WorkerFaultError(Exception):
    """Raised by a handler: the worker is broken, not the item. The item goes back without using up a delivery."""


class JobInterrupted(BaseException):
    """Raised in a handler by a checkpoint or step: the worker stops, or the job is cancelled, timed out or has lost its lease.

    Let it pass. Like a cancellation of asyncio it is no Exception, and the run is over even if the handler catches it.
    """
