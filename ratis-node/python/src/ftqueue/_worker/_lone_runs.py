"""Finds the job that kills its process by halving. Java's `LoneRuns` is the same.

A crash uses up a delivery of each job that the process holds, also of one that only waits. So a suspect, a job with
`_rules.most_jobs`, stops all takes of the process. It starts together with equal suspects of its take, when no worker awaits a
job and few enough run. The takes go on only after these runs, since a take could bring a job in its last attempt.
"""

import logging
import math
from collections.abc import Callable, Sequence
from typing import Protocol

from ..items import Item
from . import _clock, _rules
from ._causes import TakenBackError
from ._process_turns import ProcessTurns, Turn
from ._rules import Action, Cause, Phase
from ._run import Run
from ._work_options import WorkOptions

_MOST_REMEMBERED = _MOST_IN_A_TAKE = 10_000

log = logging.getLogger("ftqueue")


class Owner(Protocol):
    """The part of a Worker that its lone runs use."""

    @property
    def _phase(self) -> Phase: ...

    def _start(self, run: Run) -> None: ...

    def _ended(self, run: Run, raised: BaseException | None) -> None: ...

    def _return_unstarted(self, runs: list[Run]) -> None: ...

    def _turn_changed(self) -> None: ...


class LoneRuns:
    """Confined to the engine's thread, but for what a `Member` has. Jobs in processes of their own are no suspects."""

    def __init__(
        self, worker: Owner, post: Callable[[Callable[[], object]], None], options: WorkOptions, process: ProcessTurns
    ) -> None:
        self._worker, self._post, self._now, self._options = worker, post, _clock.now, options
        self._process, self.slots = ProcessTurns() if options.in_processes else process, options.parallel
        #: How often each suspect has gone back, since other jobs ran. The longest ago is first.
        self._returns: dict[str, int] = {}
        #: The turn of any worker's suspects, as far as this worker has heard. It stops all takes.
        self.turn: Turn | None = None
        #: This worker's suspects, while they have the turn. The first decides whether all wait.
        self._suspects: dict[Run, None] = {}
        self._crashes = self._most_jobs = self.limit_missed = 0
        self._waits = False
        self._waited_millis = 0.0
        #: When the wait of the suspects ends, or their limit.
        self._due_at = self._in_vain_until = math.inf
        #: The jobs that come with a suspect go back. So takes begin again at its most jobs, and double.
        self.most_in_a_take = _MOST_IN_A_TAKE

    def __enter__(self) -> None:
        self._process.join(self)
        self.turn = self._process.current

    def __exit__(self, *error: object) -> None:
        self._end_turn()
        self._process.leave(self)

    def turn_changed(self) -> None:
        self._post(self._look_at_turn)

    def _look_at_turn(self) -> None:
        self.turn = self._process.current
        self._worker._turn_changed()

    def _most_jobs_of(self, item: Item) -> int:
        if not item._expired_leases or self._options.in_processes:
            return 0
        is_last = item._is_last_attempt or self._options.application.is_last_attempt(item)
        return _rules.most_jobs(self._process.slots(), item._expired_leases, is_last)

    def suspects_among(self, runs: Sequence[Run], running: int) -> list[Run]:
        """Returns the first suspect of a take, and as many equal ones as may run with it beside so many running jobs."""
        for at, first in enumerate(runs):
            if most := self._most_jobs_of(first.item):
                self.most_in_a_take = most
                later = (each for each in runs[at + 1 :] if each.item._expired_leases == first.item._expired_leases)
                return [first, *(each for each in later if self._most_jobs_of(each.item) == most)][: max(1, most - running)]
        if runs:
            self.most_in_a_take = min(2 * self.most_in_a_take, _MOST_IN_A_TAKE)
        return []

    def begin_turn(self, runs: list[Run]) -> bool:
        """Stops the takes of the process for these suspects; `decide` must follow. Returns False if others have the turn."""
        most = self._most_jobs_of(runs[0].item)
        begun = self._process.begin(self, most == 1)
        self.turn = self._process.current
        if begun:
            self._suspects, self._waits, self._waited_millis = dict.fromkeys(runs), True, 0
            self._crashes, self._most_jobs = runs[0].item._expired_leases, most
        return begun

    def report(self, running: int, held: int) -> None:
        """Tells the process that this worker awaits no job. Both numbers include its suspects, which start if they fit."""
        if not self.turn:
            return
        self._process.report(self, self.turn, (held if self.turn.is_for_one else running) - len(self._suspects))
        # Asking for the phase notices a stop, which gives the suspects back.
        if not (self._waits and self._worker._phase is Phase.WORKING) or (others := self._process.other_jobs(self.turn)) is None:
            return
        free = self._most_jobs - others
        if not self._return_all_but(max(1, free)) and free > 0:
            self._start()

    def _return_all_but(self, kept: int) -> bool:
        """Tells whether there were more suspects than these."""
        suspects = list(self._suspects)
        if surplus := suspects[kept:]:
            self._suspects = dict.fromkeys(suspects[:kept])
            self._worker._return_unstarted(surplus)
        return bool(surplus)

    def is_waiting(self, run: Run) -> bool:
        return self._waits and run in self._suspects

    def watch(self, now: float) -> None:
        if now >= self._in_vain_until:
            self.limit_missed, self._in_vain_until = 0, math.inf
        if self._suspects and now >= self._due_at:
            if self._waits:
                self.decide()
            else:
                self._end_turn()

    def decide(self) -> None:
        """Carries out what the rules say of the suspects that wait, if there are any."""
        phase = self._worker._phase
        if not self._waits:
            return
        first, crashes = next(iter(self._suspects)), self._crashes
        company = "alone" if self._most_jobs == 1 else f"among at most {self._most_jobs} jobs"
        company += f" after {crashes} possible {'crash' if crashes == 1 else 'crashes'}"
        returned = self._returns.get(first.id, 0)
        job = _rules.Deliveries(crashes + 1, returned, lambda _: 0, None, False)
        wait = _rules.Wait(self._waited_millis, 0, self._process.is_wait_futile(self._most_jobs))
        action, millis = decision = _rules.decide(Cause.NOT_ALONE, phase, job, wait)
        if action is Action.WAIT:
            line = (
                "item %s runs %s: the process takes no other job while it waits up to %d s for the running ones,"
                " and then until its end, its first checkpoint, or for %d s"
            )
            log.warning(line, str(first), company, millis // 1000, _rules.limit_millis(crashes) // 1000)
            self._waited_millis += millis
            self._due_at = self._now() + millis / 1000
            return
        if self._waited_millis and phase is Phase.WORKING:
            self.limit_missed, self._in_vain_until = self._most_jobs, self._now() + millis / 1000
        if action is Action.START:
            line = "item %s has gone back %d times, and now starts beside the jobs that still run, %s"
            log.warning(line, str(first), returned, "since they may be waiting for it")
            self._return_all_but(1)
            self._start()
            return
        self._waits = False
        obstacle = "other jobs still run" if phase is Phase.WORKING else "the worker stops"
        for run in list(self._suspects):
            self._count_return(run.id)
            run.decided = Cause.NOT_ALONE, decision
            self._worker._ended(run, TakenBackError(f"it must run {company}, but {obstacle}"))

    def _count_return(self, item_id: str) -> None:
        self._returns[item_id] = self._returns.pop(item_id, 0) + 1
        if len(self._returns) > _MOST_REMEMBERED:
            del self._returns[next(iter(self._returns))]

    def _start(self) -> None:
        self._waits, self._due_at = False, self._now() + _rules.limit_millis(self._crashes) / 1000
        for run in list(self._suspects):
            self._returns.pop(run.id, None)
            self._worker._start(run)

    def end_limit(self, run: Run) -> None:
        """Ends the limit of this run, if it has one. With the last one, the takes of the process go on."""
        if len(self._suspects) == 1 and run in self._suspects:
            self._end_turn()
        else:
            self._suspects.pop(run, None)

    def _end_turn(self) -> None:
        if self._suspects:
            self._suspects, self._waits = {}, False
            self._process.end()
