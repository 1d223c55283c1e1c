"""What a worker knows about each item that it has taken."""

import asyncio
import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from .._wire import _task_bodies
from ..commands import Command
from ..errors import Cancelled, Reason, RejectedError
from ..items import Item
from ._results import Committed
from ._work_item import WorkItem


@dataclass(eq=False, slots=True)
class Held:
    """An item from its take until it is settled. Times are those of the loop."""

    item: WorkItem
    extend_at: float
    deadline: float
    #: The number of the take that delivered it.
    take: int = 1
    running: bool = True
    overdue: bool = False
    lost: bool = False
    #: The last deadline that its run has asked for.
    restarted: float | None = None
    #: Since when its work is not stored.
    started_at: float = 0
    #: Its newest checkpoint that the cluster has not answered. Each waits for the one before.
    saving: "asyncio.Task[None] | None" = None
    #: The calls of `once` whose results no checkpoint has stored.
    committed: Sequence[Committed] = ()
    has_saved: bool = False
    drops_progress: bool = False
    #: Decides how the item is settled, whatever the handler returns or raises.
    ending: BaseException | None = None
    ending_at: float = math.inf
    #: The results of the checkpoint whose rejection is `ending`.
    refused: Sequence[Command[Any]] = ()

    def end(self, cause: BaseException, now: float) -> None:
        """Ends the run. The first cause counts."""
        self.ending, self.ending_at = self.ending or cause, min(self.ending_at, now)


def is_lost(error: object) -> bool:
    return isinstance(error, RejectedError) and error.reason is Reason.LEASE_LOST


def is_cancelled(error: object) -> bool:
    return isinstance(error, RejectedError) and isinstance(error.detail, Cancelled)


def name_of(item: Item) -> str:
    """Returns what follows the word 'item' in a log line."""
    task = _task_bodies.task_of(item.body)
    return f"{item.id} of queue {item.queue!r}" + (f" (task {task[:200]!r})" if task else "")
