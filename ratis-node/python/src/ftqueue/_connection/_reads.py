"""The reads of one client that were not sent yet."""

import heapq
from itertools import count

from ._session import Request


class UnsentReads:
    """Holds each read until the commands before it have ended. Confined to the event loop."""

    def __init__(self) -> None:
        self._held: set[Request] = set()
        #: A heap by deadline. Its first read is always held; later ones may have been discarded.
        self._order: list[tuple[float, int, Request]] = []
        self._serials = count()

    def __len__(self) -> int:
        return len(self._held)

    def __contains__(self, request: Request) -> bool:
        return request in self._held

    def add(self, read: Request) -> None:
        self._held.add(read)
        heapq.heappush(self._order, (read.deadline, next(self._serials), read))

    def discard(self, request: Request) -> None:
        """Forgets a request if it is held."""
        self._held.discard(request)
        while self._order and self._order[0][2] not in self._held:
            heapq.heappop(self._order)

    def release(self, command_deadline: float) -> list[Request]:
        """Removes and returns the reads that precede the oldest open command."""
        due: list[Request] = []
        while self._order and self._order[0][0] <= command_deadline:
            due.append(self._order[0][2])
            self.discard(due[-1])
        return due
