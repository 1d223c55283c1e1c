"""Decides how long results that the cluster has refused wait in the worker, and with which delay their item then goes back."""

from ._details import blames_a_group
from ._excuses import uncounted_deliveries
from ._work_item import WorkItem
from .errors import GroupFull, QueueFull, Reason, RejectedError

#: The first and the longest delay in seconds. Oversized results fail in the same way until a limit is raised.
OVERSIZED_DELAYS, FULL_GROUP_DELAYS = (60, 86_400), (5, 600)
_SHORTEST_GROUP_WAIT_SECONDS = 1.5
#: A long job is expensive to repeat, so its results wait for this share of its run time.
_SHARE_OF_RUN_TIME = 0.1


def can_wait(item: WorkItem, error: RejectedError) -> bool:
    """Tells whether the results were refused for lack of space or a right, and would fit into empty queues."""
    if isinstance(full := error.detail, QueueFull):
        added = sum(each.adds[2] if full.in_bytes else each.adds[1] for each in item._results if each.adds[0] == full.label)
        return max(added, full.added) <= full.limit
    if isinstance(full, GroupFull):
        added = sum(each.adds[1] for each in item._results if (each.adds[0], each.group) == (full.label, full.group))
        return max(added, full.added) <= full.limit
    return error.reason in (Reason.LIMIT_EXCEEDED, Reason.NO_SPACE, Reason.ACCESS_DENIED)


def is_of_one_group(error: RejectedError) -> bool:
    """Tells whether the results of other tenants would be accepted."""
    return isinstance(error.detail, GroupFull) or blames_a_group(error.reason, error.hint)


def ends_the_wait(error: RejectedError, waited_seconds: float, run_seconds: float) -> bool:
    """A full queue may stop a worker, since no job could finish. A full group must not."""
    return is_of_one_group(error) and waited_seconds >= max(_SHORTEST_GROUP_WAIT_SECONDS, run_seconds * _SHARE_OF_RUN_TIME)


def doubled(item: WorkItem, delays: tuple[int, int]) -> int:
    """A redelivered item keeps its place. With delays shorter than their runs, two items would take turns for ever."""
    first, longest = delays
    return min(first << min(uncounted_deliveries(item), 32), longest)
