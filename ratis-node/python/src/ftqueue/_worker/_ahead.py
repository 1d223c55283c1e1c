"""The jobs that a worker has taken beyond its free slots, so that quick jobs share a commit.

The cluster decides at each take which jobs may wait at a worker (opcode 0x5f). This module bounds their number and their wait.
"""

import math
from collections import deque
from collections.abc import Iterable

from ._run import Run

#: A job that has not begun so long after its take goes back.
WAIT_SECONDS = 0.05
#: A job is quick if it succeeds so soon after its take.
_QUICK_SECONDS = 0.02
_MOST_JOBS = 64


class JobsAhead:
    """Confined to the engine's thread. Times are those of `_clock.now`."""

    def __init__(self, allowed: bool) -> None:
        #: Of one take, in its order. The worker has no other take in flight until they have begun or gone back.
        self.waiting: deque[Run] = deque()
        #: Until when they may begin.
        self.due_at = math.inf
        self._most, self._count = _MOST_JOBS if allowed else 0, 0
        self._refused_until = -math.inf

    def wanted(self, now: float) -> int:
        """Returns how many jobs the next take should ask for beyond the free slots."""
        return 0 if now < self._refused_until else self._count

    def add(self, runs: Iterable[Run], now: float, extend_at: float) -> None:
        """Notes what a take has brought after it has filled the slots. Their leases are not extended while they wait."""
        self.waiting.extend(runs)
        self.due_at = min(now + WAIT_SECONDS, extend_at)
        if not self.waiting:
            # The queue may never deliver any. Meanwhile, the takes for free slots can overlap.
            self._refused_until = now + WAIT_SECONDS

    def job_ended(self, succeeded: bool, seconds_since_take: float) -> None:
        change = 1 if succeeded and seconds_since_take < _QUICK_SECONDS else -2
        self._count = min(max(self._count + change, 0), self._most)

    def went_back(self) -> None:
        self.waiting.clear()
        self._count = 0
