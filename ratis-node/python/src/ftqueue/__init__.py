"""Client of FTQueue, a replicated job queue. Start with `Tasks`, `connect` or `connect_async`."""

from . import commands
from ._tasks._hooks import RunningJob
from ._wire._push_hooks import OutgoingPush, around_push
from ._worker._once.known import add_once_database
from ._worker._once.schema import create_once_table
from .batches import AsyncBatches, Batches
from .client import AsyncClient, AsyncTransaction, Client, Result, Transaction, connect, connect_async
from .errors import (
    Cancelled,
    DueTooLate,
    FtqError,
    GroupFull,
    JobInterrupted,
    LargeGroup,
    MissingRight,
    Moved,
    Obstacle,
    OutcomeUnknownError,
    PermanentFailureError,
    QueueFull,
    Reason,
    RejectedError,
    RetryLaterError,
    UnavailableError,
    WorkerFaultError,
)
from .items import Failure, Item, Lease, Pushed, PushedCall, Schedule, ScheduleOptions
from .jobs import Job, JobCancelledError, JobFailedError, ResultNotKeptError
from .records import (
    BatchInfo,
    BatchState,
    GroupInfo,
    Holder,
    ItemState,
    Progress,
    QueueDetails,
    QueuedItem,
    QueueOutcomes,
    QueueSettings,
)
from .tasks import Task, Tasks, current_item
from .worker import WorkItem

__all__ = [
    "AsyncBatches",
    "AsyncClient",
    "AsyncTransaction",
    "BatchInfo",
    "BatchState",
    "Batches",
    "Cancelled",
    "Client",
    "DueTooLate",
    "Failure",
    "FtqError",
    "GroupFull",
    "GroupInfo",
    "Holder",
    "Item",
    "ItemState",
    "Job",
    "JobCancelledError",
    "JobFailedError",
    "JobInterrupted",
    "LargeGroup",
    "Lease",
    "MissingRight",
    "Moved",
    "Obstacle",
    "OutcomeUnknownError",
    "OutgoingPush",
    "PermanentFailureError",
    "Progress",
    "Pushed",
    "PushedCall",
    "QueueDetails",
    "QueueFull",
    "QueueOutcomes",
    "QueueSettings",
    "QueuedItem",
    "Reason",
    "RejectedError",
    "Result",
    "ResultNotKeptError",
    "RetryLaterError",
    "RunningJob",
    "Schedule",
    "ScheduleOptions",
    "Task",
    "Tasks",
    "Transaction",
    "UnavailableError",
    "WorkItem",
    "WorkerFaultError",
    "add_once_database",
    "around_push",
    "commands",
    "connect",
    "connect_async",
    "create_once_table",
    "current_item",
]
