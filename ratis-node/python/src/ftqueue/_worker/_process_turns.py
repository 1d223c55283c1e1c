"""The workers of one process, and the one whose suspects may stop their takes. Java's `ProcessTurns` is the same."""

import os
import threading
from typing import Protocol


class Member(Protocol):
    """A worker. Any thread uses it."""

    #: The most jobs of a suspect that has lately waited in vain for other jobs to end, or 0.
    limit_missed: int
    slots: int

    def turn_changed(self) -> None:
        """Says that a turn has begun or ended, or that the `other_jobs` of its own turn have changed. Does not block."""


class Turn:
    """The time from when the suspects of one take stop all takes of the process, until they go on."""

    def __init__(self, owner: Member, is_for_one: bool, unheard: set[Member]) -> None:
        #: One job is to be alone. Then finished jobs count too, until they are settled.
        self.is_for_one = is_for_one
        #: The unheard workers may still get jobs.
        self.owner, self.unheard = owner, unheard
        self.other_jobs: dict[Member, int] = {}


class ProcessTurns:
    """Thread-safe."""

    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        """Forgets all workers, as a forked child must."""
        self._lock = threading.RLock()
        self._members: dict[Member, None] = {}
        self.current: Turn | None = None

    def join(self, worker: Member) -> None:
        with self._lock:
            self._members[worker] = None

    def leave(self, worker: Member) -> None:
        with self._lock:
            self._members.pop(worker, None)
            if self.current:
                self.report(worker, self.current, 0)

    def slots(self) -> int:
        """Returns the slots of all workers."""
        with self._lock:
            return sum(each.slots for each in self._members)

    def begin(self, owner: Member, is_for_one: bool) -> bool:
        """Begins a turn and returns True, unless another worker has one."""
        with self._lock:
            if self.current:
                return False
            self._change_to(Turn(owner, is_for_one, set(self._members)))
            return True

    def report(self, worker: Member, turn: Turn, jobs: int) -> None:
        """Notes that a worker knows of this turn, awaits no job, and has so many beside the turn's suspects."""
        with self._lock:
            turn.unheard.discard(worker)
            before, turn.other_jobs[worker] = turn.other_jobs.get(worker), jobs
            if jobs != before and worker is not turn.owner:
                turn.owner.turn_changed()

    def other_jobs(self, turn: Turn) -> int | None:
        """Returns the sum of the reports, which can only fall; None until each worker has reported."""
        with self._lock:
            return None if turn.unheard else sum(turn.other_jobs.values())

    def end(self) -> None:
        """Only for the worker that has begun the current turn."""
        with self._lock:
            self._change_to(None)

    def _change_to(self, turn: Turn | None) -> None:
        self.current = turn
        for each in list(self._members):
            each.turn_changed()

    def is_wait_futile(self, most_jobs: int) -> bool:
        """Tells whether a wait has lately failed, so that the next one would stop the other jobs for nothing."""
        with self._lock:
            return any(most_jobs <= each.limit_missed for each in self._members)


#: For the handlers that run in this process.
OF_THIS_PROCESS = ProcessTurns()
os.register_at_fork(after_in_child=OF_THIS_PROCESS.reset)
