"""Decides how long results that the cluster has refused wait in the worker, and with which delay their item then goes back."""

from collections.abc import Sequence
from typing import Any

from .._wire._details import blames_a_group
from ..commands import Command
from ..errors import GroupFull, QueueFull, Reason, RejectedError
from ..items import Item
from ._excuses import uncounted_deliveries

#: The first and the longest delay in seconds. Oversized results fail in the same way until a limit is raised.
OVERSIZED_DELAYS, FULL_GROUP_DELAYS = (60, 86_400), (5, 600)
_SHORTEST_GROUP_WAIT_SECONDS = 1.5
_SHORTEST_SAVE_WAIT_SECONDS = 30
#: A long job is expensive to repeat, so its results wait for this share of its run time.
_SHARE_OF_RUN_TIME = 0.1
_MOST_REMEMBERED = 1000


def can_wait(results: Sequence[Command[Any]], error: RejectedError) -> bool:
    """Tells whether the results were refused for lack of space or a right, and would fit into empty queues."""
    if isinstance(full := error.detail, QueueFull):
        added = sum(each.adds[2] if full.in_bytes else each.adds[1] for each in results if each.adds[0] == full.label)
        return max(added, full.added) <= full.limit
    if isinstance(full, GroupFull):
        added = sum(each.adds[1] for each in results if (each.adds[0], each.group) == (full.label, full.group))
        return max(added, full.added) <= full.limit
    return error.reason in (Reason.LIMIT_EXCEEDED, Reason.NO_SPACE, Reason.ACCESS_DENIED)


def is_of_one_group(error: RejectedError) -> bool:
    """Tells whether the results of other tenants would be accepted."""
    return isinstance(error.detail, GroupFull) or blames_a_group(error.reason, error.hint)


def has_waited_to_save(waited_seconds: float, run_seconds: float) -> bool:
    """Tells whether the job of a refused checkpoint must go back. The jobs that would free the space may need its place."""
    return waited_seconds >= max(_SHORTEST_SAVE_WAIT_SECONDS, run_seconds)


class FullGroups:
    """A full queue may stop a worker, since no job could finish. A full group must not.

    A tenant that is known to be full does not wait at all while jobs of others succeed. Alone it does, or the worker would run
    its whole backlog in vain at full speed.
    """

    def __init__(self) -> None:
        self._successes = 0
        #: By the group of a job that went back, the successes at that time.
        self._known: dict[str | None, int] = {}

    def succeeded(self, group: str | None) -> None:
        self._successes += 1
        self._known.pop(group, None)

    def ends_the_wait(self, group: str | None, error: RejectedError, waited_seconds: float, run_seconds: float) -> bool:
        """Tells whether a job of this group must go back now."""
        wait = max(_SHORTEST_GROUP_WAIT_SECONDS, run_seconds * _SHARE_OF_RUN_TIME)
        yields = wait == _SHORTEST_GROUP_WAIT_SECONDS and self._known.get(group, self._successes) < self._successes
        if not is_of_one_group(error) or (not yields and waited_seconds < wait):
            return False
        self._known[group] = self._successes
        if len(self._known) > _MOST_REMEMBERED:
            del self._known[next(iter(self._known))]
        return True


def doubled(item: Item, delays: tuple[int, int]) -> int:
    """A redelivered item keeps its place. With delays shorter than their runs, two items would take turns for ever."""
    first, longest = delays
    return min(first << min(uncounted_deliveries(item), 32), longest)
