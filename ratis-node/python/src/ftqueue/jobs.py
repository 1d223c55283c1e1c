"""The handle of an enqueued task."""

import asyncio
import json
from collections.abc import Callable
from typing import Generic, TypeVar

from .commands import Duration
from .errors import FtqError, Moved, Reason, RejectedError
from .items import Failure
from .records import QueuedItem

R = TypeVar("R", covariant=True)


class JobFailedError(FtqError):
    """The job is a dead letter. `failure` is that of its last attempt, or None if there was no space to store it."""

    def __init__(self, id: str, failure: Failure | None) -> None:
        super().__init__(id, failure)
        self.id, self.failure = id, failure

    def __str__(self) -> str:
        return f"job {self.id} is dead: {self.failure.reason if self.failure else 'its failure was not stored'}"


class ResultNotKeptError(FtqError):
    """The job has left its queue, and the cluster does not have its result."""


class Job(Generic[R]):
    """A job whose task returns an R. Thread-safe. Another process gets it from the id, with `Task.job`."""

    def __init__(self, read: Callable[[str, str, Duration], QueuedItem], queue: str, id: str, stored: bool = True) -> None:
        self._read, self.queue, self.id = read, queue, id
        #: False if a job with the same unique key was waiting. This is the handle of that job then.
        self.stored = stored

    def __repr__(self) -> str:
        return f"<job {self.id} of queue {self.queue!r}>"

    def status(self, *, wait: Duration = 0) -> QueuedItem:
        """Returns the job's item like `Client.status`: as soon as it is done or dead, or else after `wait`."""
        return self._read(self.queue, self.id, wait)

    def result(self, *, wait: Duration = 0) -> R:
        """Returns what the task has returned. The queue needs `keep_done`.

        Raises JobFailedError if the job is dead, TimeoutError if it has not ended within `wait`, or ResultNotKeptError.
        """
        try:
            item = self.status(wait=wait)
        except RejectedError as error:
            if error.reason is not Reason.ITEM_GONE or isinstance(error.detail, Moved):
                raise
            remedy = "to keep results, give keep_done to Tasks, or a longer one"
            raise ResultNotKeptError(f"job {self.id} is done or deleted, and no longer kept; {remedy}") from None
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

    async def result_async(self, *, wait: Duration = 0) -> R:
        """As `result`, on a thread of the event loop's default executor."""
        return await asyncio.to_thread(self.result, wait=wait)
