"""Client of FTQueue, a replicated job queue. Start with `connect`, or with `connect_async` in a program that uses asyncio."""

from . import commands
from .batches import AsyncBatches, Batches
from .client import AsyncClient, AsyncTransaction, Client, Result, Transaction, connect, connect_async
from .errors import (
    FtqError,
    Obstacle,
    OutcomeUnknownError,
    PermanentFailureError,
    QueueFull,
    Reason,
    RejectedError,
    UnavailableError,
    WorkerFaultError,
)
from .items import Failure, Item, Lease, Pushed, Schedule, ScheduleOptions
from .records import BatchInfo, BatchState, Holder, ItemState, QueueDetails, QueuedItem, QueueOutcomes, QueueSettings
from .worker import WorkItem

__all__ = [
    "AsyncBatches",
    "AsyncClient",
    "AsyncTransaction",
    "BatchInfo",
    "BatchState",
    "Batches",
    "Client",
    "Failure",
    "FtqError",
    "Holder",
    "Item",
    "ItemState",
    "Lease",
    "Obstacle",
    "OutcomeUnknownError",
    "PermanentFailureError",
    "Pushed",
    "QueueDetails",
    "QueueFull",
    "QueueOutcomes",
    "QueueSettings",
    "QueuedItem",
    "Reason",
    "RejectedError",
    "Result",
    "Schedule",
    "ScheduleOptions",
    "Transaction",
    "UnavailableError",
    "WorkItem",
    "WorkerFaultError",
    "commands",
    "connect",
    "connect_async",
]
