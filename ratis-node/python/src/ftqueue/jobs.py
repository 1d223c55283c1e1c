"""The handle of an enqueued task."""

import json
from typing import Generic, Protocol, TypeVar

from ._connection._forms import finished
from .commands import Duration
from .errors import FtqError, Moved, Reason, RejectedError
from .items import Failure
from .records import ItemState, QueuedItem

R = TypeVar("R", covariant=True)


class JobFailedError(FtqError):
    """The job is a dead letter. `failure` is that of its last attempt, or None if there was no space to store it."""

    def __init__(self, id: str, failure: Failure | None) -> None:
        super().__init__(id, failure)
        self.id, self.failure = id, failure

    def __str__(self) -> str:
        return f"job {self.id} is dead: {self.failure.reason if self.failure else 'its failure was not stored'}"


class JobCancelledError(JobFailedError):
    """The job was cancelled. It is no dead letter."""

    def __str__(self) -> str:
        return f"job {self.id} was cancelled"


class ResultNotKeptError(FtqError):
    """The job has left its queue, and the cluster does not have its result."""


class _Jobs(Protocol):
    async def status(self, queue: str, id: str, wait: Duration, suspends: bool) -> QueuedItem: ...

    async def cancel(self, queue: str, id: str, suspends: bool) -> ItemState | None: ...


class Job(Generic[R]):
    """A job whose task returns an R. Thread-safe. Another process gets it from the id, with `Task.job`."""

    def __init__(self, jobs: _Jobs, queue: str, id: str, stored: bool = True) -> None:
        self._jobs, self.queue, self._id = jobs, queue, id
        #: False if a job with the same unique key was waiting. This is the handle of that job then.
        self.stored = stored

    @property
    def id(self) -> str:
        """Raises RuntimeError for a job that was enqueued inside `once`. So do all calls that need the id."""
        if not self._id:
            raise RuntimeError("a job that is enqueued inside once has no id, since a relay pushes it; enqueue it after once")
        return self._id

    def __repr__(self) -> str:
        return f"<job {self._id or 'without id'} of queue {self.queue!r}>"

    def status(self, *, wait: Duration = 0) -> QueuedItem:
        """Returns the job's item like `Client.status`: as soon as it is done, dead or cancelled, or else after `wait`."""
        return finished(self._jobs.status(self.queue, self.id, wait, suspends=False))

    def cancel(self) -> bool:
        """Ends the job, also while it runs. Returns False if it was done, dead or cancelled before, or is not in its queue."""
        return finished(self._cancel(suspends=False))

    async def cancel_async(self) -> bool:
        """As `cancel`, for any event loop."""
        return await self._cancel(suspends=True)

    async def _cancel(self, suspends: bool) -> bool:
        return await self._jobs.cancel(self.queue, self.id, suspends) in ("ready", "delayed", "leased")

    def result(self, *, wait: Duration = 0) -> R:
        """Returns what the task has returned. The queue needs `keep_done`.

        Raises JobFailedError if the job is dead, JobCancelledError, TimeoutError if it has not ended within `wait`, or
        ResultNotKeptError.
        """
        return finished(self._result(wait, suspends=False))

    async def result_async(self, *, wait: Duration = 0) -> R:
        """As `result`, for any event loop. The wait needs no thread."""
        return await self._result(wait, suspends=True)

    async def _result(self, wait: Duration, suspends: bool) -> R:
        try:
            item = await self._jobs.status(self.queue, self.id, wait, suspends)
        except RejectedError as error:
            if error.reason is not Reason.ITEM_GONE or isinstance(error.detail, Moved):
                raise
            remedy = "to keep results, give keep_done to Tasks, or a longer one"
            raise ResultNotKeptError(f"job {self.id} is done, cancelled or deleted, and no longer kept; {remedy}") from None
        if item.state == "cancelled":
            raise JobCancelledError(self.id, item.failure)
        if item.state == "dead":
            raise JobFailedError(self.id, item.failure)
        if item.state != "done":
            last = f"; its last attempt failed with {item.failure.reason}" if item.failure else ""
            raise TimeoutError(f"job {self.id} is still {item.state} after wait={wait}{last}")
        if item.result is None:
            causes = "space was short, its value could not be stored, or it was acknowledged by hand"
            raise ResultNotKeptError(f"job {self.id} is done, but has no result: {causes}")
        value: R = json.loads(item.result)
        return value
