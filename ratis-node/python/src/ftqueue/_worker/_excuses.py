"""Decides whether a failure that may be the worker's uses up a delivery."""

from .._wire import _checkpoints
from ..items import Item

#: After so many uncounted deliveries of an item, any job that the worker has finished shows that the item is the cause.
MOST_FOR_AN_ITEM = 10
_MOST_REMEMBERED = 1000


def stops(item: Item) -> int:
    """Returns how many deliveries ended with a stop after a checkpoint."""
    return min(_checkpoints.stops(item._saved), item.lease.delivery - item.deliveries)


def uncounted_deliveries(item: Item) -> int:
    return item.lease.delivery - item.deliveries - stops(item)


class Excuses:
    """A failure counts once the worker has finished a job that it took after the item's first excused failure.

    An earlier job proves nothing, since the worker may have broken after it. A worker that has never finished a job excuses
    everything, so a broken deployment makes no dead letters. An excuse by another worker, or before a restart, is known from
    the times in the item's record. Takes are numbered from 1.
    """

    def __init__(self) -> None:
        #: For each item, the newest take at its first excused failure; 0 if that was elsewhere. The longest ago is first.
        self._first_excused: dict[str, int] = {}
        #: The newest take of which a job was finished, as its number and by the cluster's clock.
        self._last_success = self._last_success_millis = 0

    def succeeded(self, item: Item, take: int) -> None:
        """Notes that the cluster has accepted the acknowledgement of the item."""
        self._last_success = max(self._last_success, take)
        self._last_success_millis = max(self._last_success_millis, item._taken_millis)
        self._first_excused.pop(item.id, None)

    def excuse(self, item: Item, newest_take: int) -> bool:
        """Notes a failure that may be the worker's. Returns False if it must use up a delivery."""
        first = self._first_excused.pop(item.id, None)
        failed_at = item.failure.at if item.failure and uncounted_deliveries(item) else None
        if failed_at and round(failed_at.timestamp() * 1000) <= self._last_success_millis:
            first = 0
        self._first_excused[item.id] = newest_take if first is None else first
        if len(self._first_excused) > _MOST_REMEMBERED:
            del self._first_excused[next(iter(self._first_excused))]
        if not self._last_success:
            return True
        return (first is None or self._last_success <= first) and uncounted_deliveries(item) < MOST_FOR_AN_ITEM
