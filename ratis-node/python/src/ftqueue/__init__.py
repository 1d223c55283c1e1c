"""Client of FTQueue, a replicated job queue. Start with `connect`, or with `connect_async` in a program that uses asyncio."""

from . import commands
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
from .items import Failure, Item, Lease, Pushed, Schedule
from .worker import WorkItem

__all__ = [
    "AsyncClient",
    "AsyncTransaction",
    "Client",
    "Failure",
    "FtqError",
    "Item",
    "Lease",
    "Obstacle",
    "OutcomeUnknownError",
    "PermanentFailureError",
    "Pushed",
    "QueueFull",
    "Reason",
    "RejectedError",
    "Result",
    "Schedule",
    "Transaction",
    "UnavailableError",
    "WorkItem",
    "WorkerFaultError",
    "commands",
    "connect",
    "connect_async",
]
