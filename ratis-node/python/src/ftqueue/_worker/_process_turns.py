"""The workers whose jobs run in one process, and the one job that may have it to itself. Java's `ProcessTurns` is the same."""

import os
import threading
from collections.abc import Callable
from typing import Protocol


class Member(Protocol):
    """A worker. Any thread uses it."""

    #: One of its jobs has lately waited in vain to be alone.
    waited_in_vain: bool

    def turn_changed(self) -> None:
        """Says that a turn has begun or ended. Does not block."""


class Turn:
    """The time from when one job stops all takes of the process, until they go on."""

    def __init__(self, busy: set[Member], all_idle: Callable[[], None]) -> None:
        self.busy, self.all_idle = busy, all_idle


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
                self.note_idle(worker, self.current)

    def begin(self, all_idle: Callable[[], None]) -> bool:
        """Begins a turn, unless another job has one. `all_idle` runs on any thread, when each worker has called `note_idle`."""
        with self._lock:
            if self.current:
                return False
            self._change_to(Turn(set(self._members), all_idle))
            return True

    def note_idle(self, worker: Member, turn: Turn) -> None:
        """Notes that a worker knows of this turn, holds no other job, and awaits none."""
        with self._lock:
            if worker in turn.busy:
                turn.busy.remove(worker)
                if not turn.busy:
                    turn.all_idle()

    def end(self) -> None:
        """Only for the worker that has begun the current turn."""
        with self._lock:
            self._change_to(None)

    def _change_to(self, turn: Turn | None) -> None:
        self.current = turn
        for each in list(self._members):
            each.turn_changed()

    def is_wait_futile(self) -> bool:
        """Tells whether a wait has lately failed, so that the next one would stop the other jobs for nothing."""
        with self._lock:
            return any(each.waited_in_vain for each in self._members)


#: For the handlers that run in this process.
OF_THIS_PROCESS = ProcessTurns()
os.register_at_fork(after_in_child=OF_THIS_PROCESS.reset)
