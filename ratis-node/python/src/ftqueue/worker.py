"""Takes items, runs a handler for each, and settles them. A failure of the worker is never a failure of the item."""

import asyncio
import logging
import math
import time
from collections.abc import Callable, Coroutine, Sequence
from contextlib import suppress
from functools import partial
from typing import Any, Protocol

from . import commands
from ._connection._engine import Engine, ItemWait, complete
from ._connection._failures import DescribedError, describe, is_worker_fault, retry_delay, stack_of, with_frames
from ._wire._task_bodies import NO_VALUE
from ._worker import _clock, _deaths, _exits, _last_pushes, _presence
from ._worker._excuses import Excuses, uncounted_deliveries
from ._worker._held_takes import HoldingWait, TakeSession
from ._worker._insisting import insist, is_cancelled, is_lost
from ._worker._last_pushes import Job
from ._worker._messages import Save
from ._worker._refused_results import (
    FULL_GROUP_DELAYS,
    OVERSIZED_DELAYS,
    FullGroups,
    can_wait,
    doubled,
    has_waited_to_save,
    is_of_one_group,
)
from ._worker._run import Run, run_of
from ._worker._saves import Saves, handover
from ._worker._work_item import WorkItem as WorkItem
from ._worker._work_item import item_of
from ._worker._work_options import WorkOptions as WorkOptions
from .commands import Command
from .errors import FtqError, JobInterrupted, OutcomeUnknownError, PermanentFailureError, Reason, RejectedError, WorkerFaultError
from .items import Item

#: How long an interrupted handler may go on, and how long a suspect waits for the verdict of other handlers.
GRACE_SECONDS = 5.0
#: So long after its timeout, a handler is no longer expected to end.
_STUCK_SECONDS = 60.0
_MOST_FAULTS_IN_A_ROW = 3
_TICK_SECONDS = 0.1
#: The pauses after a refusal double. Only one is logged, since a queue that is full for a moment is no news.
_FIRST_PAUSE_SECONDS, _TOLD_PAUSE_SECONDS, _LONGEST_PAUSE_SECONDS = 0.1, 1.6, 3.2
#: So long before its certificate expires a worker takes no more items, and then interrupts its handlers.
_EXPIRY_STOP_SECONDS, _EXPIRY_INTERRUPT_SECONDS = 30, 15
#: With one take at a time, handlers that become free would wait for its answer before theirs is even sent.
_MOST_TAKES = 4
_MOST_ACKNOWLEDGEMENTS_AT_ONCE = 256
#: Rejections of a handler's pushes that count as a failure of its item.
_FAULTS_OF_THE_ITEM = (Reason.TOO_LARGE, Reason.NO_SUCH_BATCH, Reason.BATCH_CLOSED, Reason.BATCH_CONFLICT)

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


class _TakenBackError(WorkerFaultError):
    """Stands for the end of a handler that the worker has not started, or no longer waits for."""


class Worker:
    """Takes only as many items as handlers are free, since waiting uses up a lease. Confined to the engine's thread."""

    def __init__(self, engine: Engine, options: WorkOptions, handlers: Handlers) -> None:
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
        self._take_session = TakeSession(engine)
        self._left = options.count
        self._blocker: object = None
        self._watched_at = self._blocked_since = self._now()
        #: Handlers that run, and items whose results wait for free space.
        self._busy = 0
        #: Items whose handlers blamed the worker. Each future says whether the item goes back with a delay.
        self._suspects: dict[Run, asyncio.Future[bool]] = {}
        #: Items whose handlers ignore their timeout.
        self._stuck: dict[Run, None] = {}
        self._faults_in_a_row: set[str] = set()
        self._last_fault = WorkerFaultError()
        self._excuses, self._full, self._last_take = Excuses(), FullGroups(), 0
        self._ever_worked = self._told_unkept = self._told_returned = self._told_exit = False
        self._wait = ItemWait(engine, options.queues)
        self._saves = Saves(engine, self)
        self._changed = asyncio.Event()
        self._stopped_at = self._grace_ends_at = self._hurried_at = math.inf
        self._stop_flag = options.stop
        self._failure: Exception | None = None

    def stop(self) -> None:
        """Takes no more items, and lets handlers finish within the grace period."""
        self._grace_ends_at = min(self._grace_ends_at, self._now() + self._options.grace)
        self._stop_taking()

    def _stop_taking(self) -> None:
        self._stopped_at = min(self._stopped_at, self._now())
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

    async def run(self) -> None:
        """Works until it is stopped, or raises why it cannot go on."""
        with _presence.working(self._options.application.by_command):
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
                for run in self._runs:
                    log.warning("item %s may be delivered again: the worker ends before the cluster has answered", str(run))
                for task in self._tasks:
                    task.cancel()
                break
        await self._take_session.close()
        if self._failure:
            # A thread or task in the background has no caller that listens.
            log.error("the worker has ended, and takes no more items: %s", describe(self._failure))
            raise self._failure

    @property
    def _stopped(self) -> bool:
        if self._stop_flag and self._stop_flag.is_set():
            self._stop_flag = None
            self.stop()
        return self._stopped_at != math.inf

    def _fail(self, why: Exception) -> None:
        self._failure = self._failure or why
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
                self._ended(run, _TakenBackError("its handler did not finish"))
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
                    self._ended(run, _TakenBackError("its handler did not finish"))
            if run.awaits_handler and now > run.deadline:
                self._time_out(run, now - run.deadline)
            given_up = run.awaits_handler and (hangs or now > min(run.deadline, run.ending_at) + GRACE_SECONDS)
            if now >= run.extend_at and not run.lost and not given_up:
                run.extend_at = now + self._options.lease / 3
                extend = commands.extend(run.item, self._options.lease)
                extension = self._engine.execute(extend, lease_from=run.lease_from)
                extension.add_done_callback(partial(self._extended, run))
        if self._stuck and (self._stopped or not self._left or len(self._stuck) == self._options.parallel):
            self._give_up_stuck_handlers()

    def _timeout(self, run: Run) -> float:
        return run.limits.timeout or self._options.timeout

    def _time_out(self, run: Run, late: float) -> None:
        if not run.overdue:
            run.overdue = True
            log.warning("the handler of item %s has timed out after %g s, and is interrupted", str(run), self._timeout(run))
            self._interrupt(run)
        elif late > (GRACE_SECONDS if self._stopped else _STUCK_SECONDS) and run not in self._stuck:
            self._stuck[run] = None
            log.error("the handler of item %s is stuck: it still runs %.0f s after its timeout", str(run), late)
            self._note_change()

    def _give_up_stuck_handlers(self) -> None:
        """Ends a worker that would otherwise wait for them for ever."""
        for run in list(self._stuck):
            remedy = "restart the program; work(processes=N) kills such handlers"
            self._fail(WorkerFaultError(f"the handler of item {run} ignores its timeout; {remedy}"))
            self._ended(run, DescribedError("its handler did not finish"))

    def _extended(self, run: Run, extension: "asyncio.Future[None]") -> None:
        error = extension.exception()
        if error and is_lost(error):
            self._lose(run, error)
        elif isinstance(error, RejectedError) and error.reason is Reason.ACCESS_DENIED:
            self._fail(error)
            self.stop_now()

    def _lose(self, run: Run, error: BaseException) -> None:
        if run.awaits_handler and not run.lost:
            if not is_cancelled(error):
                log.warning("the handler of item %s is interrupted, and its results are dropped: %s", str(run), error)
            run.end(error)
            self._interrupt(run)
        run.lost = True

    async def _take_items(self) -> None:
        """Starts takes, and returns when the last item is settled."""
        while self._runs or self._takes or (self._left and not self._stopped):
            free = int(min(self._left, self._options.parallel - self._busy)) - sum(self._takes)
            if free > 0 and not self._stopped and len(self._takes) < (_MOST_TAKES if self._plenty else 1):
                self._takes.append(free)
                self._spawn(self._take_for(free))
            elif not self._left and self._suspects and self._must_not_wait() and not self._stopped:
                self._fail(self._last_fault)
            else:
                self._changed.clear()
                await self._changed.wait()

    async def _take_for(self, free: int) -> None:
        try:
            if not self._stopped:
                await self._take(free)
        except Exception as error:
            self._plenty = False
            if isinstance(error, RejectedError) and error.reason in (Reason.LIMIT_EXCEEDED, Reason.NO_SPACE):
                log.warning("cannot take items: %s; the worker tries again", error)
                await _clock.sleep(1)
            else:
                self._fail(error)
        finally:
            self._takes.remove(free)
            self._changed.set()

    async def _take(self, free: int) -> None:
        """Starts handlers for up to `free` items. Only a take that starts alone waits, or finds the queues empty."""
        options, queues = self._options, self._options.queues
        # All items of a take are from one queue.
        count = math.ceil(free / len(queues)) if options.fair else free
        take = partial(commands.take, list(queues), count, lease=options.lease, name=options.name)
        alone = len(self._takes) == 1
        decisive, sent_at = alone and self._must_not_wait(), 0.0
        waits, holding = alone and not decisive, None
        if waits and self._ever_took and not options.until_empty:
            holding = HoldingWait(self._engine, queues, self._take_session, take)
        wait = holding or ItemWait(self._engine, queues, only_while_throttled=decisive)
        if alone:
            self._wait = wait

        async def attempt() -> list[Item]:
            nonlocal sent_at
            sent_at = self._now() - (self._engine.loop.time() - wait.asleep_at)
            if holding and (held := await holding.held_items()):
                return held
            sent_at = self._now()
            return await self._engine.take(take, queues[0], partial(insist, self._engine))

        items = await wait.retry(attempt, math.inf if alone else 0, emptied=waits and self._emptied)
        self._left -= len(items)
        self._ever_took |= bool(items)
        self._emptied = len(items) < count or bool(holding and holding.followed_a_push)
        self._plenty = not self._emptied and not options.fair
        if items and options.fair:
            served = next((each for each in queues if each in (items[0].queue, items[0].lease.queue_id)), queues[0])
            queues.remove(served)
            queues.append(served)
        # The lease has run since the take was executed, however late its answer is.
        extend_at, deadline = sent_at + options.lease / 3, self._now() + options.timeout
        self._last_take += 1
        for item in items:
            self._begin(run_of(WorkItem(**vars(item))), extend_at, deadline)
        if decisive and not items and not wait.throttled:
            if wait.stall and options.until_empty:
                raise wait.stall
            self._found_nothing()

    def _must_not_wait(self) -> bool:
        """Tells whether empty queues decide something, and no handler is left whose results could fill them."""
        return len(self._runs) == len(self._suspects) + len(self._stuck) and (self._options.until_empty or bool(self._suspects))

    def _found_nothing(self) -> None:
        if self._suspects and (self._options.until_empty or not self._ever_worked):
            self._fail(self._last_fault)
        elif self._options.until_empty:
            self._stop_taking()
        else:
            self._postpone_suspects()

    def _note_change(self) -> None:
        self._changed.set()
        if self._must_not_wait():
            self._wait.cancel()

    def _begin(self, run: Run, extend_at: float, deadline: float) -> None:
        run.extend_at, run.deadline, run.take = extend_at, deadline, self._last_take
        self._busy += 1
        self._runs[run] = None
        run.started_at, run.cluster = self._now(), self._options.cluster
        run.lease_from = self._engine.dispatcher.replacements
        run.same_group = self._options.same_group
        if self._stopped:
            self._ended(run, _TakenBackError("the worker stops"))
        else:
            run.receive, run.post = partial(self._saves.receive, run), self._engine._post_if_open
            self._handlers.start(item_of(run), partial(self._ended, run))

    def _ended(self, run: Run, raised: BaseException | None) -> None:
        if not run.awaits_handler:
            return
        run.leave_handler()
        self._stuck.pop(run, None)
        self._busy -= 1
        self._changed.set()
        if run.returned_text and run.output.whole.value is None and not self._told_returned:
            self._told_returned = True
            line = "what the handler returned for item %s is dropped; to keep it, call item.result(value). This is logged once"
            log.warning(line, str(run))
        if run.exited and not self._told_exit:
            self._told_exit = True
            line = "item %s is done by an exit with code 0, which rolls back any open transaction; %s. This is logged once"
            log.warning(line, str(run), _exits.REMEDY)
        if raised is not None or run.output.entries or run.lost or run.ending or run.saving:
            self._spawn(self._settle(run, raised))
        else:
            if not self._done or len(self._done) == _MOST_ACKNOWLEDGEMENTS_AT_ONCE:
                self._done = []
                self._spawn(self._acknowledge_together(self._done))
            self._done.append(run)

    async def _acknowledge_together(self, done: list[Run]) -> None:
        """Settles the items with one transaction. If that is rejected or too large, each item gets an outcome of its own."""
        if done is self._done:
            self._done = []
        if len(done) == 1:
            await self._settle(done[0], None)
            return
        try:
            replies = await insist(self._engine, commands.transaction([run.acknowledgement() for run in done]), *done)
        except (FtqError, ValueError):
            await asyncio.gather(*(self._settle(run, None) for run in done))
        else:
            self._worked()
            for run, kept in zip(done, replies, strict=True):
                self._excuses.succeeded(run.item, run.take)
                self._full.succeeded(run.item.group)
                self._note_result(run, kept)
                run.settled()
                del self._runs[run]
            self._note_change()

    async def _settle(self, run: Run, raised: BaseException | None) -> None:
        try:
            if run.saving:
                await asyncio.wait([run.saving])
            if run.ending:
                await self._cut_short(run, run.ending)
            else:
                await (self._succeeded(run) if raised is None else self._failed(run, raised))
        except FtqError as error:
            if is_cancelled(error):
                if group := run.item.group:
                    overlap = "item %s was cancelled while it ran, so the next job of group '%s' may have run beside it"
                    log.warning(overlap, str(run), group)
                else:
                    log.info("item %s was cancelled", str(run))
                await _last_pushes.send(self._engine, run, Job.CANCELLED)
                return
            await _last_pushes.send(self._engine, run, Job.LEFT)
            log.warning("item %s may be delivered again, and its results are dropped: %s", str(run), error)
            if run.overdue and is_lost(error):
                await self._report_if_expired(run, raised or DescribedError("its handler returned after the lease had expired"))
        finally:
            run.settled()
            del self._runs[run]
            self._note_change()

    async def _cut_short(self, run: Run, ending: BaseException) -> None:
        if isinstance(ending, RejectedError):
            await self._refused(run, ending, run.refused)
        elif isinstance(ending, JobInterrupted):
            await self._hand_over(run)
            log.info("item %s is stopped, and goes on from its checkpoints in its next delivery", str(run))
        elif isinstance(ending, OutcomeUnknownError):
            log.warning("item %s goes back uncounted, to read whether its checkpoint is stored: %s", str(run), ending)
            await self._return_uncounted(run, None, delayed=False)
        else:
            await self._failed(run, ending)

    async def _succeeded(self, run: Run) -> None:
        item, results = run.item, run.output.commands()
        try:
            reply = await self._store(run, await self._saves.request(run, [run.acknowledgement()], results))
        except ValueError as too_large:
            await self._failed(run, too_large)
        except RejectedError as error:
            if error.reason in (Reason.NOT_YET, Reason.MALFORMED) and run.output.whole.value is not None:
                run.output.whole.value = None
                self._note_result(run, False, "results need a cluster at level 4")
                await self._succeeded(run)
            else:
                await self._refused(run, error, results)
        else:
            self._note_result(run, reply[0] if isinstance(reply, list) else reply)
            self._excuses.succeeded(item, run.take)
            self._full.succeeded(item.group)
            self._worked()

    async def _refused(self, run: Run, error: RejectedError, results: Sequence[Command[Any]]) -> None:
        """Settles an item whose acknowledgement or checkpoint, with these results, was rejected."""
        item = run.item
        if is_lost(error):
            raise error
        if error.reason in _FAULTS_OF_THE_ITEM:
            await self._failed(run, error)
        elif error.reason is Reason.LIMIT_EXCEEDED and not can_wait(results, error):
            await self._postpone_or_count(run, error, doubled(item, OVERSIZED_DELAYS))
        elif is_of_one_group(error) or (run.ending and can_wait(results, error) and not self._stopped):
            await self._return_uncounted(run, error, delayed=True, shortest=doubled(item, FULL_GROUP_DELAYS))
        elif can_wait(results, error):
            await self._return_uncounted(run, error, delayed=False)
        else:
            await self._postpone_or_count(run, error)

    async def _store(self, run: Run, command: Command[Any], save: Save | None = None) -> Any:
        """Sends an acknowledgement or a save. While it lacks space or a right, keeps a handler's place and tries again."""
        item, run_seconds = run.item, self._now() - run.started_at
        results, pause, waited, has_place = save.results if save else run.output.commands(), 0.0, 0.0, False
        try:
            while True:
                try:
                    # A checkpoint does not use up its lease, so a second one would push again.
                    return await insist(self._engine, command, run, repeatable=not (save and results))
                except RejectedError as error:
                    leaves = self._now() > min(self._hurried_at, self._stopped_at + GRACE_SECONDS)
                    leaves |= bool(save) and has_waited_to_save(waited, run_seconds)
                    if leaves or not can_wait(results, error) or self._full.ends_the_wait(item.group, error, waited, run_seconds):
                        raise
                    if not run.awaits_handler and not has_place:
                        self._busy, has_place = self._busy + 1, True
                    pause = min(2 * pause or _FIRST_PAUSE_SECONDS, _LONGEST_PAUSE_SECONDS)
                    waited += pause
                    if pause == _TOLD_PAUSE_SECONDS and save:
                        log.warning("checkpoint %r of item %s cannot be stored yet: %s", save.name, str(run), error)
                    elif pause == _TOLD_PAUSE_SECONDS:
                        log.warning("the results of item %s cannot be pushed yet: %s", str(run), error)
                await _clock.sleep(pause)
        finally:
            self._busy -= has_place

    def _note_result(self, run: Run, kept: bool | None, why: str = "its queue has no keep_done, or space is short") -> None:
        if kept is False and run.output.whole.value != NO_VALUE and not self._told_unkept:
            self._told_unkept = True
            log.warning("the result of item %s was not kept: %s. This is logged once", str(run), why)

    async def _failed(self, run: Run, raised: BaseException) -> None:
        item, reason = run.item, self._reason(run, raised)
        if isinstance(raised, PermanentFailureError) or retry_delay(raised) is not None:
            self._worked()
            await self._count(run, raised)
        elif self._stopped and (not run.overdue or is_worker_fault(raised)):
            # It may have failed because of the stop: a signal reached it, or what it uses was closed.
            stored = isinstance(raised, (WorkerFaultError, ImportError)) and not isinstance(raised, _TakenBackError)
            if stored:
                await self._return_uncounted(run, raised, delayed=False)
            else:
                log.warning("item %s goes back uncounted: %s", str(run), reason)
                await self._hand_over(run)
        elif is_worker_fault(raised):
            if self._excuses.excuse(item, self._last_take):
                await self._return_uncounted(run, raised, await self._suspect(run, raised))
            else:
                await self._count(run, raised)
        elif isinstance(raised, ImportError):
            await self._postpone_or_count(run, raised)
        else:
            self._worked()
            await self._count(run, raised)

    def _reason(self, run: Run, raised: BaseException) -> str:
        return (f"timeout after {self._timeout(run):g} s: " if run.overdue else "") + describe(raised)

    async def _postpone_or_count(self, run: Run, raised: BaseException, shortest: float = 0) -> None:
        """Gives the item back with a backoff. The worker goes on, since other items may not meet this fault."""
        if self._excuses.excuse(run.item, self._last_take):
            await self._return_uncounted(run, raised, delayed=True, shortest=shortest)
        else:
            await self._count(run, raised, shortest)

    async def _count(self, run: Run, raised: BaseException, shortest: float = 0) -> None:
        item, reason = run.item, self._reason(run, raised)
        told = f"{reason}\n{stack_of(raised)}".rstrip()
        settle, dead = partial(commands.reject, item), False
        if not isinstance(raised, PermanentFailureError):
            if used_up := run.limits.used_up(item.deliveries):
                reason = f"{used_up}; caused by {reason}"
            else:
                chosen = retry_delay(raised)
                delay = self._options.delay_after(item.deliveries, run.limits.backoff) if chosen is None else chosen
                settle = partial(commands.release, item, delay=max(delay, shortest))
        try:
            dead = await self._give_back(run, settle, with_frames(reason, raised))
        finally:
            if not dead:
                run.span_context.copy().run(log.warning, "item %s failed in delivery %d: %s", str(run), item.deliveries, told)
        if dead:
            await self._report_death(run, raised)

    async def _report_death(self, run: Run, raised: BaseException) -> None:
        """Takes the place of a handler meanwhile, so that a slow log slows the worker instead of filling its memory."""
        item, run.lost = run.item, True
        line = f"item {run} is a dead letter after delivery {item.deliveries}: {self._reason(run, raised)}"
        self._busy += 1
        try:
            await _deaths.report(self._options.application.report_death, item_of(run), line, raised)
        finally:
            self._busy -= 1

    async def _report_if_expired(self, run: Run, raised: BaseException) -> None:
        """The cluster makes the dead letter itself if a handler outlasts its timeout and then its last lease."""
        with suppress(FtqError):
            stored = await self._engine.execute(commands.status(run.item.queue, run.item.id))
            if (stored.state, stored.deliveries) == ("dead", run.item.deliveries):
                await self._report_death(run, raised)

    async def _suspect(self, run: Run, fault: WorkerFaultError) -> bool:
        """Keeps the item while others are tried, since it may be the item that is odd. Returns whether it gets a delay."""
        verdict = self._suspects[run] = self._engine.loop.create_future()
        self._faults_in_a_row.add(run.item.id)
        self._last_fault = fault
        if len(self._faults_in_a_row) >= _MOST_FAULTS_IN_A_ROW or not self._engine.has_records:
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

    async def _hand_over(self, run: Run) -> None:
        """Gives the item of a stopping worker back."""
        if run.has_saved:
            await _last_pushes.send(self._engine, run, Job.HELD)
            try:
                await insist(self._engine, handover(run.item), run)
                return
            except RejectedError as error:
                if is_lost(error):
                    raise
        await self._return_uncounted(run, None, delayed=False)

    async def _return_uncounted(self, run: Run, cause: BaseException | None, delayed: bool, shortest: float = 0) -> None:
        item = run.item
        # No limit on deliveries ends these returns, so a delay is at least a second.
        delay = max(self._options.delay_after(item.deliveries + uncounted_deliveries(item)), shortest, 1) if delayed else 0
        reason = describe(cause) if cause else ""
        if reason:
            log.warning("item %s goes back uncounted: %s", str(run), reason)
        release = partial(commands.release, item, delay=delay, uncounted=self._engine.has_records)
        await self._give_back(run, release, with_frames(reason, cause))

    async def _give_back(self, run: Run, build: Callable[..., Command[None]], reason: str) -> bool:
        """Settles the item as asked, or in the nearest way that the cluster accepts. Returns whether it is known to be dead."""
        await _last_pushes.send(self._engine, run, Job.HELD)
        records = self._engine.has_records
        try:
            return await insist(self._engine, commands._telling_death(build(reason=reason if records else "")), run)
        except RejectedError as error:
            if error.reason is Reason.NO_SPACE:
                return await insist(self._engine, commands._telling_death(build()), run)
            if error.reason is not Reason.ACCESS_DENIED:
                raise
            log.warning("item %s goes back uncounted: %s", str(run), error)
            await insist(self._engine, commands.release(run.item, uncounted=records), run)
            return False
