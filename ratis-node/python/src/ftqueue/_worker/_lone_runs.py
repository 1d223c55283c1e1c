"""Lets a suspect, a job that may have killed its worker twice, run alone. Java's `LoneRuns` is the same.

A crash uses up a delivery of each job that the process holds, also of one that only waits. So the suspect starts when no worker
of the process holds or awaits another job.
"""

import logging
import math
from collections.abc import Callable, Sequence
from functools import partial
from typing import Protocol

from ..items import Item
from . import _clock, _rules
from ._causes import TakenBackError
from ._process_turns import ProcessTurns, Turn
from ._rules import Action, Cause, Phase
from ._run import Run

_LEASE_EXPIRED = "lease expired"
_MOST_REMEMBERED = _MOST_IN_A_TAKE = 10_000

log = logging.getLogger("ftqueue")


class Owner(Protocol):
    """The part of a Worker that its lone runs use."""

    @property
    def _phase(self) -> Phase: ...

    def _start(self, run: Run) -> None: ...

    def _ended(self, run: Run, raised: BaseException | None) -> None: ...

    def _turn_changed(self) -> None: ...


def _crashes(item: Item) -> int:
    """Only the last failure is stored, so it stands for all."""
    return item.deliveries - 1 if item.failure and item.failure.reason == _LEASE_EXPIRED else 0


class LoneRuns:
    """Confined to the engine's thread, but for what a `Member` has. Without a `process`, no job is a suspect."""

    def __init__(self, worker: Owner, post: Callable[[Callable[[], object]], None], process: ProcessTurns | None) -> None:
        self._worker, self._post, self._now = worker, post, _clock.now
        self._process, self._exempt = process or ProcessTurns(), process is None
        #: How often each suspect has gone back, since other jobs ran. The longest ago is first.
        self._returns: dict[str, int] = {}
        #: The turn of any worker's suspect, as far as this worker has heard. It stops all takes.
        self.turn: Turn | None = None
        #: This worker's suspect, while it has the turn.
        self.suspect: Run | None = None
        self._waits = self.waited_in_vain = False
        self._waited_millis = 0.0
        #: When the wait of the suspect ends, or its time alone.
        self._due_at = self._in_vain_until = math.inf
        #: The jobs that come with a suspect go back. So takes begin again at one job, and double.
        self.most_in_a_take = _MOST_IN_A_TAKE

    def __enter__(self) -> None:
        self._process.join(self)
        self.turn = self._process.current

    def __exit__(self, *error: object) -> None:
        if self.suspect:
            self.end_turn(self.suspect)
        self._process.leave(self)

    def turn_changed(self) -> None:
        self._post(self._look_at_turn)

    def _look_at_turn(self) -> None:
        self.turn = self._process.current
        self._worker._turn_changed()

    def suspect_among(self, items: Sequence[Item]) -> Item | None:
        """Returns the first suspect among the items of a take."""
        for item in () if self._exempt else items:
            if item.failure and _rules.alone_millis(_crashes(item)):
                self.most_in_a_take = 1
                return item
        if items:
            self.most_in_a_take = min(2 * self.most_in_a_take, _MOST_IN_A_TAKE)
        return None

    def begin_turn(self, run: Run) -> bool:
        """Stops the takes of the process for this suspect; `decide` must follow. Returns False if another one has the turn."""
        begun = self._process.begin(partial(self._post, partial(self._start, run)))
        self.turn = self._process.current
        if begun:
            self.suspect, self._waits, self._waited_millis = run, True, 0
        return begun

    def note_idle(self) -> None:
        """Tells the process that this worker holds no job but its suspect, and awaits none."""
        if self.turn:
            self._process.note_idle(self, self.turn)

    def is_waiting(self, run: Run) -> bool:
        return run is self.suspect and self._waits

    def watch(self, now: float) -> None:
        if now >= self._in_vain_until:
            self.waited_in_vain, self._in_vain_until = False, math.inf
        if self.suspect and now >= self._due_at:
            if self._waits:
                self.decide()
            else:
                self.end_turn(self.suspect)

    def decide(self) -> None:
        """Carries out what the rules say of the suspect that waits, if there is one."""
        phase, run = self._worker._phase, self.suspect
        if not (run and self._waits):
            return
        crashes, returned = _crashes(run.item), self._returns.get(run.id, 0)
        job = _rules.Deliveries(crashes + 1, returned, lambda _: 0, None, False)
        wait = _rules.Wait(self._waited_millis, 0, self._process.is_wait_futile())
        action, millis = decision = _rules.decide(Cause.NOT_ALONE, phase, job, wait)
        if action is Action.WAIT:
            line = (
                "item %s runs alone after %d possible crashes: the process takes no other job while it waits up to %d s for the"
                " running ones, and then until its end, its first checkpoint, or for %d s"
            )
            log.warning(line, str(run), crashes, millis // 1000, _rules.alone_millis(crashes) // 1000)
            self._waited_millis += millis
            self._due_at = self._now() + millis / 1000
            return
        if self._waited_millis and phase is Phase.WORKING:
            self.waited_in_vain, self._in_vain_until = True, self._now() + millis / 1000
        if action is Action.START:
            line = "item %s has gone back %d times to run alone, and now starts beside the jobs that still run, %s"
            log.warning(line, str(run), returned, "since they may be waiting for it")
            self._start(run)
        else:
            self._remember(run.id, returned + 1)
            run.decided = Cause.NOT_ALONE, decision
            obstacle = "other jobs still run" if phase is Phase.WORKING else "the worker stops"
            self._worker._ended(run, TakenBackError(f"it must run alone after {crashes} possible crashes, but {obstacle}"))

    def _remember(self, item_id: str, count: int) -> None:
        self._returns.pop(item_id, None)
        self._returns[item_id] = count
        if len(self._returns) > _MOST_REMEMBERED:
            del self._returns[next(iter(self._returns))]

    def _start(self, run: Run) -> None:
        # Asking for the phase notices a stop, which gives the suspect back.
        if self._worker._phase is Phase.WORKING and self.is_waiting(run):
            self._waits, self._due_at = False, self._now() + _rules.alone_millis(_crashes(run.item)) / 1000
            self._returns.pop(run.id, None)
            self._worker._start(run)

    def end_turn(self, run: Run) -> None:
        """Lets the takes of the process go on, if this run has stopped them."""
        if run is self.suspect:
            self.suspect = None
            self._process.end()
