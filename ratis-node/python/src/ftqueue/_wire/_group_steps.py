"""Operations on all items of one group. Each function returns the first of many requests, whose pages have counts as rows."""

import struct

from .. import commands
from ..commands import Command, Queue
from ..records import QueuedItem
from . import _listings
from ._codec import Reader
from ._listings import Page

_STEP_ITEMS = 250


def purge_group(queue: Queue, group: str) -> Command[Page[int]]:
    """Deletes the ready, delayed and leased items that one group of a fair queue has now, and returns their number.

    Dead letters stay. This takes many requests: after an error, some items are deleted, and another call deletes the rest.
    """
    return _step(b"\x1e" + commands._reference(queue) + commands._label(group, "group"))


def move_group(source: Queue, group: str, *, to: Queue) -> Command[Page[int]]:
    """Moves the ready items that one group has now to the end of another queue, in their order. Otherwise as `purge_group`."""
    fields = commands._reference(source) + commands._label(group, "group") + commands._reference(to)
    return _step(b"\x1f" + fields + commands._count(_STEP_ITEMS))


def retry_group(queue: Queue, group: str) -> Command[Page[int]]:
    """Returns the dead letters that one group has now to the queue that they failed in.

    `queue` is that queue or its dead-letter queue; neither need be fair. Otherwise as `purge_group`.
    """
    commands._label(group, "group")  # For a listing, None would mean all groups.
    held = _retry_page(queue, _listings.items(queue, state="ready", body_bytes=0, group=group), None)
    return _retry_page(queue, _listings.items(queue, state="dead", body_bytes=0, group=group), held)


def _is_dead_letter(item: QueuedItem) -> bool:
    return item.state == "dead" or (item.failure is not None and item.failure.queue != item.queue)


def _step(head: bytes, end: int = 0) -> Command[Page[int]]:
    def decode(reply: bytes) -> Page[int]:
        reader = Reader(reply)
        count, next_end, more = reader.number(8), reader.number(8), reader.number(1)
        return Page([count], _step(head, next_end) if more else None)

    return Command(head + struct.pack(">Q", end), decode)


def _retry_page(queue: Queue, listing: Command[Page[QueuedItem]], if_empty: Command[Page[int]] | None) -> Command[Page[int]]:
    def decode(reply: bytes) -> Page[int]:
        page = listing.decode(reply)
        if not page.rows:
            return Page([], _retry_page(queue, page.next, if_empty) if page.next else if_empty)
        ids = [item.id for item in page.rows if _is_dead_letter(item)]
        if not ids:  # A page with only ordinary jobs shows that this is no dead-letter queue.
            return Page([], None)
        following = _retry_page(queue, page.next, None) if page.next else None
        retry = commands.retry(queue, *ids)
        return Page([], Command(retry.encoded, lambda states: Page([retry.decode(states).count("dead")], following)))

    return Command(listing.encoded, decode)
