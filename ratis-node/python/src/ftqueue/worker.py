"""Takes items, runs a handler for each, and settles them. A failure of the worker is never a failure of the item."""

import asyncio
import logging
import math
import time
from collections.abc import Callable, Collection, Coroutine
from contextlib import suppress
from functools import partial
from typing import Any, Protocol

from . import commands
from ._connection._engine import Engine, ItemWait, complete
from ._connection._failures import DescribedError, describe
from ._worker import _clock, _deaths, _held_group, _left_jobs, _presence
from ._worker._ahead import JobsAhead
from ._worker._causes import TakenBackError, of_worker
from ._worker._excuses import uncounted_deliveries
from ._worker._held_takes import HoldingWait, TakeSession
from ._worker._insisting import insist, is_cancelled, is_lost
from ._worker._level import LevelWait
from ._worker._lone_runs import LoneRuns
from ._worker._process_turns import OF_THIS_PROCESS, ProcessTurns
from ._worker._rules import Phase
from ._worker._run import Run, run_of
from ._worker._saves import Saves
from ._worker._settlement import Settlement
from ._worker._waiting import WaitingResults
from ._worker._work_item import WorkItem as WorkItem
from ._worker._work_item import item_of
from ._worker._work_options import WorkOptions as WorkOptions
from .errors import FtqError, Reason, RejectedError, WorkerFaultError
from .items import Item

#: How long an interrupted handler may go on, and how long a suspect waits for the verdict of other handlers.
GRACE_SECONDS = 5.0
#: So long after its timeout, a handler is no longer expected to end.
_STUCK_SECONDS = 60.0
_MOST_FAULTS_IN_A_ROW = 3
_TICK_SECONDS = 0.1
#: So long before its certificate expires a worker takes no more items, and then interrupts its handlers.
_EXPIRY_STOP_SECONDS, _EXPIRY_INTERRUPT_SECONDS = 30, 15
#: With one take at a time, handlers that become free would wait for its answer before theirs is even sent.
_MOST_TAKES = 4
_MOST_ACKNOWLEDGEMENTS_AT_ONCE = 256
#: While jobs wait for a slot, an acknowledgement waits so long for those of the next jobs.
_GATHER_SECONDS = 0.005

log = logging.getLogger("ftqueue")


#: Receives what a handler raised, or None.
Ended = Callable[[BaseException | None], None]


class Handlers(Protocol):
    """Where handlers run. The engine's thread calls these methods, and they do not block."""

    #: Why no handler can ever start, or None.
    fault: WorkerFaultError | None

    def start(self, item: WorkItem, ended: Ended) -> None:
        """Starts the handler for an item, and has `ended` called on the engine's thread."""

    def interrupt(self, item: WorkItem) -> None:
        """Interrupts the handler, if that is possible."""

    def blocker(self, paused: bool) -> object:
        """Returns what has kept all handlers from running since the last call, such as the item of one of them; or None.

        `paused` says that the engine's thread could not run either.
        """


class Worker:
    """Takes as many items as handlers are free, and any `JobsAhead`. Confined to the engine's thread."""

    def __init__(self, engine: Engine, options: WorkOptions, handlers: Handlers, process: ProcessTurns = OF_THIS_PROCESS) -> None:
        self._engine, self._options, self._handlers, self._now = engine, options, handlers, _clock.now
        self._runs: dict[Run, None] = {}
        #: Items that only need an acknowledgement, until the end of this turn of the loop.
        self._done: list[Run] = []
        self._tasks: set[asyncio.Task[None]] = set()
        #: For how many handlers each take in flight is.
        self._takes: list[int] = []
        #: Whether the last take got all that it asked for.
        self._plenty = False
        #: Whether the last take has left its queue empty, and whether any take has got items.
        self._emptied = self._ever_took = False
        #: Whether the relays have emptied their outboxes since the last job was taken.
        self._has_moved_rows = False
        # With several queues, jobs of one would pass the priority or the turn of another.
        self._ahead = JobsAhead(options.application.takes_ahead and options.in_processes and len(options.queues) == 1)
        self._take_session = TakeSession(engine)
        self._level = LevelWait(engine)
        self._left = options.count
        self._blocker: object = None
        self._watched_at = self._blocked_since = self._now()
        #: Handlers that run, and reports of dead jobs.
        self._busy = 0
        #: Items whose handlers blamed the worker. Each future says whether the item goes back with a delay.
        self._suspects: dict[Run, asyncio.Future[bool]] = {}
        #: Items whose handlers ignore their timeout.
        self._stuck: dict[Run, None] = {}
        self._faults_in_a_row: set[str] = set()
        self._last_fault = WorkerFaultError()
        self._last_take = 0
        self._ever_worked = self._told_returned = False
        self._wait = ItemWait(engine, options.queues)
        self._waiting = WaitingResults(options.queues, options.parallel)
        self._settlement = Settlement(engine, options, self)
        self._saves = Saves(engine, self, self._settlement.store)
        self._lone_runs = LoneRuns(self, engine.post, options, process)
        self._changed = asyncio.Event()
        self._stopped_at = self._grace_ends_at = self._hurried_at = math.inf
        self._stop_flag = options.stop
        self._failure: Exception | None = None

    def stop(self) -> None:
        """Takes no more items, and lets handlers finish within the grace period."""
        self._grace_ends_at = min(self._grace_ends_at, self._now() + self._options.grace)
        self._stop_taking()

    def _stop_taking(self) -> None:
        if self._stopped_at == math.inf:
            self._stopped_at = self._now()
            for run in self._runs:
                self._settlement.retry_now(run, restart=True)
        self._lone_runs.decide()
        self._level.cancel()
        self._wait.cancel()
        self._changed.set()
        in_the_way = len(self._faults_in_a_row) >= _MOST_FAULTS_IN_A_ROW
        for run, verdict in self._suspects.items():
            # If these items have ended workers before, the next worker must reach the items after them.
            complete(verdict, in_the_way and uncounted_deliveries(run.item) > 1, None)

    def stop_now(self) -> None:
        """Also interrupts the handlers, and gives their items back without them if they do not end."""
        self._hurried_at = min(self._hurried_at, self._now())
        self._stop_taking()
        for run in self._runs:
            self._interrupt(run)
            self._settlement.retry_now(run)

    async def run(self) -> None:
        """Works until it is stopped, or raises why it cannot go on."""
        with _presence.working(self._options.application.by_command), self._lone_runs:
            await self._work()

    async def _work(self) -> None:
        working = self._spawn(self._take_items())
        checked_at = -math.inf
        while not working.done():
            if self._now() > checked_at + 1:
                checked_at = self._now()
                self._check_certificate()
            await asyncio.wait([working], timeout=_TICK_SECONDS)
            if self._handlers.fault and not self._stopped:
                self._fail(self._handlers.fault)
            now = self._now()
            self._watch(now)
            if now > self._hurried_at + GRACE_SECONDS + 2 or (now > self._stopped_at + GRACE_SECONDS and not self._runs):
                await self._abandon()
                break
        await self._take_session.close()
        if self._failure:
            # A thread or task in the background has no caller that listens.
            log.error("the worker has ended, and takes no more items: %s", describe(self._failure))
            raise self._failure

    async def _abandon(self) -> None:
        """Ends all requests. What their tasks log comes before the last line of each item, and before the worker's end."""
        unsettled = [str(run) for run in (*self._runs, *self._ahead.waiting) if not run.end_is_logged]
        for task in self._tasks:
            task.cancel()
        if self._tasks:
            await asyncio.wait(self._tasks, timeout=_TICK_SECONDS)
        for name in unsettled:
            log.warning("item %s may be delivered again: the worker ends before the cluster has answered", name)

    @property
    def _stopped(self) -> bool:
        if self._stop_flag and self._stop_flag.is_set():
            self._stop_flag = None
            self.stop()
        return self._stopped_at != math.inf

    @property
    def _phase(self) -> Phase:
        if not self._stopped:
            return Phase.WORKING
        return Phase.STOPPING if self._hurried_at == math.inf else Phase.LEAVING

    def _fail(self, why: Exception) -> None:
        self._failure = self._failure or of_worker(why)
        self._stop_taking()

    def _check_certificate(self) -> None:
        """Ends the worker while it can still connect to give its items back."""
        expiry = self._engine.tls.expiry() if self._engine.tls else math.inf
        if expiry - time.time() <= _EXPIRY_STOP_SECONDS:
            until = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(expiry))
            hint = f"the worker's certificate is valid only until {until}; renew it, and start the worker again"
            self._fail(RejectedError(Reason.ACCESS_DENIED, hint))
        if expiry - time.time() <= _EXPIRY_INTERRUPT_SECONDS:
            self.stop_now()

    def _spawn(self, coroutine: Coroutine[Any, Any, None]) -> "asyncio.Task[None]":
        task = self._engine.loop.create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    def _interrupt(self, run: Run) -> None:
        if run.awaits_handler and not run.interrupted:
            run.interrupt(withdrawn=not run.overdue)
            self._handlers.interrupt(item_of(run))

    def _watch(self, now: float) -> None:
        if self._stopped and self._grace_ends_at <= now < self._hurried_at:
            self.stop_now()
        if now > self._hurried_at + GRACE_SECONDS:
            for run in self._runs:
                self._ended(run, TakenBackError("its handler did not finish"))
        self._lone_runs.watch(now)
        if self._ahead.waiting:
            self._changed.set()
        elapsed, self._watched_at = now - self._watched_at, now
        blocker = self._handlers.blocker(paused=elapsed > 3 * _TICK_SECONDS) if self._runs else None
        if blocker is None or blocker is not self._blocker:
            self._blocker, self._blocked_since = blocker, now
        hangs = now - self._blocked_since > self._options.timeout + GRACE_SECONDS
        for run in self._runs:
            if run.saving or (blocker is not None and blocker is not run.item):
                run.postpone_timeout(elapsed)
            if now > run.ending_at + GRACE_SECONDS:
                self._interrupt(run)
                if self._stopped:
                    self._ended(run, TakenBackError("its handler did not finish"))
            if now > run.ending_at + 2 * GRACE_SECONDS and run.awaits_handler and is_cancelled(run.lost):
                self._warn_of_running(run)
            if run.awaits_handler and now > run.deadline:
                self._time_out(run, now - run.deadline)
            given_up = run.awaits_handler and (hangs or now > min(run.deadline, run.ending_at) + GRACE_SECONDS)
            if now >= run.extend_at and not run.lost and not given_up:
                run.extend_at = now + self._options.lease / 3
                self._extend(run)
        if self._stuck and (self._stopped or not self._left or len(self._stuck) == self._options.parallel):
            self._give_up_stuck_handlers()

    def _warn_of_running(self, run: Run) -> None:
        if not run.outlasts_cancellation:
            run.outlasts_cancellation = True
            remedy = "if it hangs, restart the program; work(processes=N) kills such handlers"
            log.warning(
                "the handler of item %s ignores its cancellation, and keeps its slot until it returns; %s", str(run), remedy
            )

    def _timeout(self, run: Run) -> float:
        return run.limits.timeout or self._options.timeout

    def _time_out(self, run: Run, late: float) -> None:
        if not run.overdue:
            run.overdue = True
            log.warning("the handler of item %s has timed out after %g s, and is interrupted", str(run), self._timeout(run))
            self._interrupt(run)
        elif late > (GRACE_SECONDS if self._stopped else _STUCK_SECONDS) and run not in self._stuck:
            self._stuck[run] = None
            self._lone_runs.end_limit(run)
            log.error("the handler of item %s is stuck: it still runs %.0f s after its timeout", str(run), late)
            self._note_change()

    def _give_up_stuck_handlers(self) -> None:
        """Ends a worker that would otherwise wait for them for ever."""
        for run in list(self._stuck):
            remedy = "restart the program; work(processes=N) kills such handlers"
            self._fail(WorkerFaultError(f"the handler of item {run} ignores its timeout; {remedy}"))
            self._ended(run, DescribedError("its handler did not finish"))

    def _extend(self, run: Run, before_bulk: bool = False) -> None:
        extend = commands.extend(run.item, self._options.lease)
        self._engine.heartbeats.send(extend, run.lease_from, partial(self._extended, run), before_bulk)

    def _extended(self, run: Run, error: BaseException | None) -> None:
        if error and is_lost(error):
            self._lose(run, error)
        elif isinstance(error, RejectedError) and error.reason is Reason.ACCESS_DENIED:
            self._fail(error)
            self.stop_now()

    def _lose(self, run: Run, error: BaseException) -> None:
        if self._lone_runs.is_waiting(run):
            run.end(error)
            self._ended(run, None)
        elif run.awaits_handler and not run.lost:
            if not is_cancelled(error):
                log.warning("the handler of item %s is interrupted, and its results are dropped: %s", str(run), error)
            run.end(error)
            self._interrupt(run)
        run.lost = error
        self._settlement.retry_now(run)

    async def _take_items(self) -> None:
        """Starts takes, and returns when the last item is settled."""
        while self._runs or self._takes or self._ahead.waiting or (self._left and not self._stopped):
            if self._ahead.waiting and not self._begin_waiting():
                await self._give_back(self._ahead.waiting)
                self._ahead.went_back()
                continue
            if (lone := self._lone_runs).turn:
                self._report_jobs()
            slots = 0 if lone.turn else min(self._options.parallel - self._busy, lone.most_in_a_take)
            free = int(min(self._left, slots)) - sum(self._takes)
            may_take = free > 0 and not self._stopped and len(self._takes) < (_MOST_TAKES if self._plenty else 1)
            if may_take and not self._level.is_reached:
                await self._await_level()
            elif may_take and self._waiting.open_queues():
                self._takes.append(free)
                self._spawn(self._take_for(free))
            elif not self._left and self._suspects and self._must_not_wait() and not self._stopped:
                self._fail(self._last_fault)
            else:
                self._changed.clear()
                await self._changed.wait()

    def _begin_waiting(self) -> bool:
        """Fills the free slots with jobs that were taken ahead. Returns False if those must go back."""
        ahead = self._ahead
        is_stale = self._now() > ahead.due_at or ahead.waiting[0].lease_from != self._engine.dispatcher.replacements
        if is_stale or self._stopped or not self._waiting.open_queues():
            return False
        while ahead.waiting and self._busy < self._options.parallel:
            self._begin(ahead.waiting.popleft())
        return True

    async def _await_level(self) -> None:
        try:
            await self._level.run()
        except FtqError as error:
            self._fail(error)

    async def _take_for(self, free: int) -> None:
        try:
            if not self._stopped and not self._lone_runs.turn and (queues := self._waiting.open_queues()):
                await self._take(free, queues)
        except Exception as error:
            self._plenty = False
            if isinstance(error, RejectedError) and error.reason in (Reason.LIMIT_EXCEEDED, Reason.NO_SPACE, Reason.NOT_YET):
                log.warning("cannot take items: %s; the worker tries again", error)
                await _clock.sleep(1)
            else:
                self._fail(error)
        finally:
            self._takes.remove(free)
            self._changed.set()

    async def _take(self, free: int, queues: list[commands.Queue]) -> None:
        """Starts handlers for up to `free` items. Only a take that starts alone waits, or finds the queues empty."""
        options = self._options
        # All items of a take are from one queue.
        count = math.ceil(free / len(queues)) if options.fair else free
        take = partial(commands.take, queues, lease=options.lease, name=options.name)
        alone = len(self._takes) == 1
        decisive, sent_at, ahead = alone and self._must_not_wait(), 0.0, 0
        waits, holding = alone and not decisive, None
        if waits and self._ever_took and not options.until_empty and options.application.holds_takes:
            holding = HoldingWait(self._engine, queues, self._take_session, partial(take, count))
        wait = holding or ItemWait(self._engine, queues, only_while_throttled=decisive)
        if alone:
            self._wait = wait

        async def attempt() -> list[Item]:
            nonlocal sent_at, ahead
            sent_at = self._now() - (self._engine.loop.time() - wait.asleep_at)
            if holding and (held := await holding.held_items()):
                ahead = 0
                return held
            sent_at = self._now()
            ahead = int(min(self._ahead.wanted(sent_at), self._left - count)) if len(self._takes) == 1 else 0
            # The jobs of a second take could find the slots filled.
            self._plenty &= not ahead
            return await insist(self._engine, commands._ahead(take(count + ahead), ahead))

        items = await wait.retry(attempt, math.inf if alone else 0, emptied=waits and self._emptied)
        self._left -= len(items)
        self._ever_took |= bool(items)
        self._has_moved_rows &= not items
        self._emptied = len(items) < count or bool(holding and holding.followed_a_push)
        if items and options.fair:
            served = next((each for each in queues if each in (items[0].queue, items[0].lease.queue_id)), queues[0])
            options.queues.remove(served)
            options.queues.append(served)
        self._last_take += 1
        runs = [self._run_of(item, sent_at) for item in items]
        if ahead and len(runs) >= count:
            self._ahead.add(runs[count:], self._now(), runs[0].extend_at)
        self._plenty = not (self._emptied or options.fair or self._ahead.waiting or self._ahead.wanted(self._now()))
        if (suspects := self._lone_runs.suspects_among(runs, self._busy)) and not self._stopped:
            await self._begin_suspects(suspects, runs)
            return
        for run in runs[:count]:
            self._begin(run)
        if decisive and not items and not wait.throttled:
            if wait.stall and options.until_empty:
                raise wait.stall
            if options.until_empty and options.relays and not self._has_moved_rows and await options.relays.move_rows():
                # One more take finds the jobs that have waited in an outbox.
                self._has_moved_rows = True
                return
            self._found_nothing()
            if options.until_empty and not self._failure:
                await _left_jobs.report(self._engine, queues, wait.pause)

    def _run_of(self, item: Item, sent_at: float) -> Run:
        run = run_of(WorkItem(**vars(item)))
        # The lease has run since the take was executed, however late its answer is.
        run.extend_at, run.take, run.taken_at = sent_at + self._options.lease / 3, self._last_take, self._now()
        run.cluster, run.same_group = self._options.cluster, self._options.same_group
        run.lease_from = self._engine.dispatcher.replacements
        return run

    async def _begin_suspects(self, suspects: list[Run], runs: list[Run]) -> None:
        """Gives back the other items of the take, and also the suspects if others have the turn."""
        self._plenty = False
        if self._lone_runs.begin_turn(suspects):
            for run in suspects:
                self._hold(run)
            runs = [run for run in runs if run not in self._runs]
            self._lone_runs.decide()
        await self._give_back(runs)

    def _return_unstarted(self, runs: list[Run]) -> None:
        """Gives back held items as if they had never been taken. Meanwhile, they count as a take for no handler."""

        async def give_back() -> None:
            try:
                await self._give_back(runs)
            finally:
                self._takes.remove(0)
                self._changed.set()

        for run in runs:
            run.leave_handler()
            del self._runs[run]
        self._busy -= len(runs)
        self._takes.append(0)
        self._spawn(give_back())

    async def _give_back(self, runs: Collection[Run]) -> None:
        """Returns items that have not begun, uncounted and without a line in the log."""

        async def give_back(run: Run) -> None:
            # After a refusal or a close, its lease is lost or expires.
            with suppress(FtqError):
                await insist(self._engine, commands.release(run.item, uncounted=True), run)

        self._left += len(runs)
        await asyncio.gather(*map(give_back, runs))

    def _turn_changed(self) -> None:
        # Jobs may have arrived while the worker took none.
        self._emptied = False
        self._note_change()
        self._report_jobs()

    def _report_jobs(self) -> None:
        if not self._takes:
            self._lone_runs.report(self._busy - len(self._stuck), len(self._runs) - len(self._stuck))

    def _saved(self, run: Run) -> None:
        self._lone_runs.end_limit(run)

    def _must_not_wait(self) -> bool:
        """Tells whether empty queues decide something, and no handler is left whose results could fill them."""
        return len(self._runs) == len(self._suspects) + len(self._stuck) and (self._options.until_empty or bool(self._suspects))

    def _waits_for_no_acknowledgement(self) -> bool:
        """Returns False at a backlog, and if the worker's end or a verdict on its faults depends on its running jobs."""
        return self._emptied and bool(self._left) and not (self._stopped or self._options.until_empty or self._suspects)

    def _found_nothing(self) -> None:
        if self._suspects and (self._options.until_empty or not self._ever_worked):
            self._fail(self._last_fault)
        elif self._options.until_empty:
            self._stop_taking()
        else:
            self._postpone_suspects()

    def _note_change(self) -> None:
        self._changed.set()
        if self._lone_runs.turn or self._must_not_wait() or not self._waiting.are_open(self._wait.queues):
            self._wait.cancel()

    def _hold(self, run: Run) -> None:
        self._busy += 1
        self._runs[run] = None

    def _begin(self, run: Run) -> None:
        self._hold(run)
        if self._stopped:
            self._ended(run, TakenBackError("the worker stops"))
        else:
            self._start(run)

    def _start(self, run: Run) -> None:
        run.started_at = self._now()
        run.deadline = run.started_at + self._options.timeout
        run.receive, run.post = partial(self._saves.receive, run), self._engine._post_if_open
        self._handlers.start(item_of(run), partial(self._ended, run))

    def _ended(self, run: Run, raised: BaseException | None) -> None:
        if not run.awaits_handler:
            return
        run.leave_handler()
        self._lone_runs.end_limit(run)
        self._stuck.pop(run, None)
        self._busy -= 1
        self._ahead.job_ended(raised is None, self._now() - run.taken_at)
        self._changed.set()
        if run.returned_text and run.output.whole.value is None and not self._told_returned:
            self._told_returned = True
            line = "what the handler returned for item %s is dropped; to keep it, call item.result(value). This is logged once"
            log.warning(line, str(run))
        if raised is not None or run.output.entries or run.lost or run.ending or run.saving:
            self._spawn(self._settle(run, raised))
        else:
            if not self._done or len(self._done) == _MOST_ACKNOWLEDGEMENTS_AT_ONCE:
                self._done = []
                self._spawn(self._acknowledge_together(self._done))
            self._done.append(run)

    async def _acknowledge_together(self, done: list[Run]) -> None:
        """Settles the items with one transaction. If that is rejected or too large, each item gets an outcome of its own."""
        if self._ahead.waiting:
            await asyncio.sleep(_GATHER_SECONDS)
        if done is self._done:
            self._done = []
        if len(done) == 1:
            await self._settle(done[0], None)
            return
        try:
            together = commands.transaction([run.acknowledgement() for run in done])
            replies = await insist(self._engine, together, *done, lazy=self._waits_for_no_acknowledgement())
        except (FtqError, ValueError):
            await asyncio.gather(*(self._settle(run, None) for run in done))
        else:
            self._worked()
            for run, kept in zip(done, replies, strict=True):
                self._settlement.succeeded(run, kept)
                run.settled()
                del self._runs[run]
            self._note_change()

    async def _settle(self, run: Run, raised: BaseException | None) -> None:
        try:
            await self._settlement.settle(run, raised)
        finally:
            self._waiting.remove(run.item)
            run.settled()
            del self._runs[run]
            self._note_change()

    async def _report_death(self, run: Run, reason: str, raised: BaseException) -> None:
        """Takes the place of a handler meanwhile, so that a slow log slows the worker instead of filling its memory."""
        line, run.extend_at = f"item {run} is a dead letter after delivery {run.item.deliveries}: {reason}", math.inf
        run.end_is_logged = True
        self._waiting.remove(run.item)
        self._busy += 1
        try:
            line += await _held_group.note(self._engine.execute, run.item.queue, run.item.group, run.item.id)
            await _deaths.report(self._options.application.report_death, item_of(run), line, raised)
        finally:
            self._busy -= 1

    async def _suspect(self, run: Run, fault: WorkerFaultError) -> bool:
        """Keeps the item while others are tried, since it may be the item that is odd. Returns whether it gets a delay."""
        verdict = self._suspects[run] = self._engine.loop.create_future()
        self._faults_in_a_row.add(run.item.id)
        self._last_fault = fault
        if len(self._faults_in_a_row) >= _MOST_FAULTS_IN_A_ROW:
            self._fail(fault)
        self._note_change()
        await asyncio.wait([verdict], timeout=GRACE_SECONDS)
        self._suspects.pop(run, None)
        return verdict.result() if verdict.done() else True

    def _worked(self) -> None:
        self._ever_worked = True
        self._faults_in_a_row.clear()
        self._postpone_suspects()

    def _postpone_suspects(self) -> None:
        while self._suspects:
            complete(self._suspects.popitem()[1], True, None)
