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
from ._connection._failures import DescribedError, describe, retry_delay, stack_of, with_frames
from ._wire import _tracing
from ._wire._task_bodies import NO_VALUE
from ._worker import _clock, _deaths, _exits
from ._worker._excuses import Excuses, uncounted_deliveries
from ._worker._held import Held, is_cancelled, is_lost, name_of
from ._worker._insisting import insist
from ._worker._refused_results import (
    FULL_GROUP_DELAYS,
    OVERSIZED_DELAYS,
    FullGroups,
    can_wait,
    doubled,
    has_waited_to_save,
    is_of_one_group,
)
from ._worker._run import Save
from ._worker._saves import Saves, handover, refuse_late
from ._worker._work_item import WorkItem as WorkItem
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
        self._held: dict[Held, None] = {}
        #: Items that only need an acknowledgement, until the end of this turn of the loop.
        self._done: list[Held] = []
        self._tasks: set[asyncio.Task[None]] = set()
        #: For how many handlers each take in flight is.
        self._takes: list[int] = []
        #: Whether the last take got all that it asked for.
        self._plenty = False
        self._left = options.count
        self._blocker: object = None
        self._watched_at = self._blocked_since = self._now()
        #: Handlers that run, and items whose results wait for free space.
        self._busy = 0
        #: Items whose handlers blamed the worker. Each future says whether the item goes back with a delay.
        self._suspects: dict[Held, asyncio.Future[bool]] = {}
        #: Items whose handlers ignore their timeout.
        self._stuck: dict[Held, None] = {}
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
        for held, verdict in self._suspects.items():
            # If these items have ended workers before, the next worker must reach the items after them.
            complete(verdict, in_the_way and uncounted_deliveries(held.item) > 1, None)

    def stop_now(self) -> None:
        """Also interrupts the handlers, and gives their items back without them if they do not end."""
        self._hurried_at = min(self._hurried_at, self._now())
        self._stop_taking()
        for held in self._held:
            self._interrupt(held)

    async def run(self) -> None:
        """Works until it is stopped, or raises why it cannot go on."""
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
            if now > self._hurried_at + GRACE_SECONDS + 2 or (now > self._stopped_at + GRACE_SECONDS and not self._held):
                for held in self._held:
                    log.warning(
                        "item %s may be delivered again: the worker ends before the cluster has answered", name_of(held.item)
                    )
                for task in self._tasks:
                    task.cancel()
                break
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

    def _interrupt(self, held: Held) -> None:
        if held.running and not held.item._interrupted:
            held.item._run.withdrawn |= not held.overdue
            held.item._interrupted = True
            self._handlers.interrupt(held.item)

    def _watch(self, now: float) -> None:
        if self._stopped and self._grace_ends_at <= now < self._hurried_at:
            self.stop_now()
        if now > self._hurried_at + GRACE_SECONDS:
            for held in self._held:
                self._ended(held, _TakenBackError("its handler did not finish"))
        elapsed, self._watched_at = now - self._watched_at, now
        blocker = self._handlers.blocker(paused=elapsed > 3 * _TICK_SECONDS) if self._held else None
        if blocker is None or blocker is not self._blocker:
            self._blocker, self._blocked_since = blocker, now
        hangs = now - self._blocked_since > self._options.timeout + GRACE_SECONDS
        for held in self._held:
            if (asked := held.item._run.deadline) and asked != held.restarted and not held.overdue:
                held.deadline = held.restarted = asked
            if (held.saving or (blocker is not None and blocker is not held.item)) and not held.overdue:
                held.deadline += elapsed
            if now > held.ending_at + GRACE_SECONDS:
                self._interrupt(held)
                if self._stopped:
                    self._ended(held, _TakenBackError("its handler did not finish"))
            if held.running and now > held.deadline:
                self._time_out(held, now - held.deadline)
            given_up = held.running and (hangs or now > min(held.deadline, held.ending_at) + GRACE_SECONDS)
            if now >= held.extend_at and not held.lost and not given_up:
                held.extend_at = now + self._options.lease / 3
                extend = commands.extend(held.item, self._options.lease)
                extension = self._engine.execute(extend, lease_from=held.item._run.lease_from)
                extension.add_done_callback(partial(self._extended, held))
        if self._stuck and (self._stopped or not self._left or len(self._stuck) == self._options.parallel):
            self._give_up_stuck_handlers()

    def _timeout(self, held: Held) -> float:
        return held.item._run.limits.timeout or self._options.timeout

    def _time_out(self, held: Held, late: float) -> None:
        if not held.overdue:
            held.overdue = True
            log.warning(
                "the handler of item %s has timed out after %g s, and is interrupted", name_of(held.item), self._timeout(held)
            )
            self._interrupt(held)
        elif late > (GRACE_SECONDS if self._stopped else _STUCK_SECONDS) and held not in self._stuck:
            self._stuck[held] = None
            log.error("the handler of item %s is stuck: it still runs %.0f s after its timeout", name_of(held.item), late)
            self._note_change()

    def _give_up_stuck_handlers(self) -> None:
        """Ends a worker that would otherwise wait for them for ever."""
        for held in list(self._stuck):
            remedy = "restart the program; work(processes=N) kills such handlers"
            self._fail(WorkerFaultError(f"the handler of item {name_of(held.item)} ignores its timeout; {remedy}"))
            self._ended(held, DescribedError("its handler did not finish"))

    def _extended(self, held: Held, extension: "asyncio.Future[None]") -> None:
        error = extension.exception()
        if error and is_lost(error):
            self._lose(held, error)
        elif isinstance(error, RejectedError) and error.reason is Reason.ACCESS_DENIED:
            self._fail(error)
            self.stop_now()

    def _lose(self, held: Held, error: BaseException) -> None:
        if held.running and not held.lost:
            if not is_cancelled(error):
                log.warning("the handler of item %s is interrupted, and its results are dropped: %s", name_of(held.item), error)
            held.end(error, self._now())
            self._interrupt(held)
        held.lost = True

    async def _take_items(self) -> None:
        """Starts takes, and returns when the last item is settled."""
        while self._held or self._takes or (self._left and not self._stopped):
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
        wait = ItemWait(self._engine, queues, only_while_throttled=decisive)
        if alone:
            self._wait = wait

        async def attempt() -> list[Item]:
            nonlocal sent_at
            sent_at = self._now()
            return await self._engine.take(take, queues[0], partial(insist, self._engine))

        items = await wait.retry(attempt, math.inf if alone else 0)
        self._left -= len(items)
        self._plenty = len(items) == count and not options.fair
        if items and options.fair:
            served = next((each for each in queues if each in (items[0].queue, items[0].lease.queue_id)), queues[0])
            queues.remove(served)
            queues.append(served)
        # The lease has run since the take was executed, however late its answer is.
        extend_at, deadline = sent_at + options.lease / 3, self._now() + options.timeout
        self._last_take += 1
        for item in items:
            self._begin(Held(WorkItem(**vars(item)), extend_at, deadline, self._last_take))
        if decisive and not items and not wait.throttled:
            if wait.stall and options.until_empty:
                raise wait.stall
            self._found_nothing()

    def _must_not_wait(self) -> bool:
        """Tells whether empty queues decide something, and no handler is left whose results could fill them."""
        return len(self._held) == len(self._suspects) + len(self._stuck) and (self._options.until_empty or bool(self._suspects))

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

    def _begin(self, held: Held) -> None:
        self._busy += 1
        self._held[held] = None
        held.started_at, held.item._run.cluster = self._now(), self._options.cluster
        held.item._run.lease_from = self._engine.dispatcher.replacements
        held.item._same_group = self._options.same_group
        if self._stopped:
            self._ended(held, _TakenBackError("the worker stops"))
        else:
            held.item._run.receive, held.item._run.post = partial(self._saves.receive, held), self._engine._post_if_open
            self._handlers.start(held.item, partial(self._ended, held))

    def _ended(self, held: Held, raised: BaseException | None) -> None:
        if not held.running:
            return
        held.running, held.item._results.closed = False, True
        held.item._results.abandoned |= held.ending is not None
        held.item._run.receive = refuse_late
        self._stuck.pop(held, None)
        self._busy -= 1
        self._changed.set()
        if held.item._results.returned_text and held.item._results.value is None and not self._told_returned:
            self._told_returned = True
            line = "what the handler returned for item %s is dropped; to keep it, call item.result(value). This is logged once"
            log.warning(line, name_of(held.item))
        if held.item._run.exited and not self._told_exit:
            self._told_exit = True
            line = "item %s is done by an exit with code 0, which rolls back any open transaction; %s. This is logged once"
            log.warning(line, name_of(held.item), _exits.REMEDY)
        if raised is not None or held.item._results or held.lost or held.ending or held.saving:
            self._spawn(self._settle(held, raised))
        else:
            if not self._done or len(self._done) == _MOST_ACKNOWLEDGEMENTS_AT_ONCE:
                self._done = []
                self._spawn(self._acknowledge_together(self._done))
            self._done.append(held)

    async def _acknowledge_together(self, done: list[Held]) -> None:
        """Settles the items with one transaction. If that is rejected or too large, each item gets an outcome of its own."""
        if done is self._done:
            self._done = []
        if len(done) == 1:
            await self._settle(done[0], None)
            return
        try:
            items = [held.item for held in done]
            replies = await insist(self._engine, commands.transaction([item._ack() for item in items]), *items)
        except (FtqError, ValueError):
            await asyncio.gather(*(self._settle(held, None) for held in done))
        else:
            self._worked()
            for held, kept in zip(done, replies, strict=True):
                self._excuses.succeeded(held.item, held.take)
                self._full.succeeded(held.item.group)
                self._note_result(held.item, kept)
                del self._held[held]
            self._note_change()

    async def _settle(self, held: Held, raised: BaseException | None) -> None:
        try:
            if held.saving:
                await asyncio.wait([held.saving])
            if held.ending:
                await self._cut_short(held, held.ending)
            else:
                await (self._succeeded(held) if raised is None else self._failed(held, raised))
        except FtqError as error:
            if is_cancelled(error):
                log.info("item %s was cancelled", name_of(held.item))
                await self._saves.push_committed(held)
                return
            log.warning("item %s may be delivered again, and its results are dropped: %s", name_of(held.item), error)
            if held.overdue and is_lost(error):
                await self._report_if_expired(held, raised or DescribedError("its handler returned after the lease had expired"))
        finally:
            held.item._run.settled()
            del self._held[held]
            self._note_change()

    async def _cut_short(self, held: Held, ending: BaseException) -> None:
        if isinstance(ending, RejectedError):
            await self._refused(held, ending, held.refused)
        elif isinstance(ending, JobInterrupted):
            await self._hand_over(held)
            log.info("item %s is stopped, and goes on from its checkpoints in its next delivery", name_of(held.item))
        elif isinstance(ending, OutcomeUnknownError):
            log.warning("item %s goes back uncounted, to read whether its checkpoint is stored: %s", name_of(held.item), ending)
            await self._return_uncounted(held.item, None, delayed=False)
        else:
            await self._failed(held, ending)

    async def _succeeded(self, held: Held) -> None:
        item = held.item
        try:
            reply = await self._store(held, _tracing.transaction([item._ack(), *item._results]) if item._results else item._ack())
        except ValueError as too_large:
            await self._failed(held, too_large)
        except RejectedError as error:
            if error.reason in (Reason.NOT_YET, Reason.MALFORMED) and item._results.value is not None:
                item._results.value = None
                self._note_result(item, False, "results need a cluster at level 4")
                await self._succeeded(held)
            else:
                await self._refused(held, error, item._results)
        else:
            self._note_result(item, reply[0] if item._results else reply)
            self._excuses.succeeded(item, held.take)
            self._full.succeeded(item.group)
            self._worked()

    async def _refused(self, held: Held, error: RejectedError, results: Sequence[Command[Any]]) -> None:
        """Settles an item whose acknowledgement or checkpoint, with these results, was rejected."""
        item = held.item
        if is_lost(error):
            raise error
        if error.reason in _FAULTS_OF_THE_ITEM:
            await self._failed(held, error)
        elif error.reason is Reason.LIMIT_EXCEEDED and not can_wait(results, error):
            await self._postpone_or_count(held, error, doubled(item, OVERSIZED_DELAYS))
        elif is_of_one_group(error) or (held.ending and can_wait(results, error) and not self._stopped):
            await self._return_uncounted(item, error, delayed=True, shortest=doubled(item, FULL_GROUP_DELAYS))
        elif can_wait(results, error):
            await self._return_uncounted(item, error, delayed=False)
        else:
            await self._postpone_or_count(held, error)

    async def _store(self, held: Held, command: Command[Any], save: Save | None = None) -> Any:
        """Sends an acknowledgement or a save. While it lacks space or a right, keeps a handler's place and tries again."""
        item, run_seconds = held.item, self._now() - held.started_at
        results, pause, waited, has_place = save.results if save else item._results, 0.0, 0.0, False
        try:
            while True:
                try:
                    # A checkpoint does not use up its lease, so a second one would push again.
                    return await insist(self._engine, command, item, repeatable=not (save and results))
                except RejectedError as error:
                    leaves = self._now() > min(self._hurried_at, self._stopped_at + GRACE_SECONDS)
                    leaves |= bool(save) and has_waited_to_save(waited, run_seconds)
                    if leaves or not can_wait(results, error) or self._full.ends_the_wait(item.group, error, waited, run_seconds):
                        raise
                    if not held.running and not has_place:
                        self._busy, has_place = self._busy + 1, True
                    pause = min(2 * pause or 0.1, 3.2)
                    waited += pause
                    if pause == 1.6 and save:
                        log.warning("checkpoint %r of item %s cannot be stored yet: %s", save.name, name_of(item), error)
                    elif pause == 1.6:
                        log.warning("the results of item %s cannot be pushed yet: %s", name_of(item), error)
                await _clock.sleep(pause)
        finally:
            self._busy -= has_place

    def _note_result(self, item: WorkItem, kept: bool | None, why: str = "its queue has no keep_done, or space is short") -> None:
        if kept is False and item._results.value != NO_VALUE and not self._told_unkept:
            self._told_unkept = True
            log.warning("the result of item %s was not kept: %s. This is logged once", name_of(item), why)

    async def _failed(self, held: Held, raised: BaseException) -> None:
        item, reason = held.item, self._reason(held, raised)
        if isinstance(raised, PermanentFailureError) or retry_delay(raised) is not None:
            self._worked()
            await self._count(held, raised)
        elif self._stopped and (not held.overdue or isinstance(raised, WorkerFaultError)):
            # It may have failed because of the stop: a signal reached it, or what it uses was closed.
            stored = isinstance(raised, (WorkerFaultError, ImportError)) and not isinstance(raised, _TakenBackError)
            if stored:
                await self._return_uncounted(item, raised, delayed=False)
            else:
                log.warning("item %s goes back uncounted: %s", name_of(item), reason)
                await self._hand_over(held)
        elif isinstance(raised, WorkerFaultError):
            if self._excuses.excuse(item, self._last_take):
                await self._return_uncounted(item, raised, await self._suspect(held, raised))
            else:
                await self._count(held, raised)
        elif isinstance(raised, ImportError):
            await self._postpone_or_count(held, raised)
        else:
            self._worked()
            await self._count(held, raised)

    def _reason(self, held: Held, raised: BaseException) -> str:
        return (f"timeout after {self._timeout(held):g} s: " if held.overdue else "") + describe(raised)

    async def _postpone_or_count(self, held: Held, raised: BaseException, shortest: float = 0) -> None:
        """Gives the item back with a backoff. The worker goes on, since other items may not meet this fault."""
        if self._excuses.excuse(held.item, self._last_take):
            await self._return_uncounted(held.item, raised, delayed=True, shortest=shortest)
        else:
            await self._count(held, raised, shortest)

    async def _count(self, held: Held, raised: BaseException, shortest: float = 0) -> None:
        item, reason = held.item, self._reason(held, raised)
        told = f"{reason}\n{stack_of(raised)}".rstrip()
        settle, dead = partial(commands.reject, item), False
        if not isinstance(raised, PermanentFailureError):
            if used_up := item._run.limits.used_up(item.deliveries):
                reason = f"{used_up}; caused by {reason}"
            else:
                chosen = retry_delay(raised)
                delay = self._options.delay_after(item.deliveries, item._run.limits.backoff) if chosen is None else chosen
                settle = partial(commands.release, item, delay=max(delay, shortest))
        try:
            dead = await self._give_back(item, settle, with_frames(reason, raised))
        finally:
            if not dead:
                log.warning("item %s failed in delivery %d: %s", name_of(item), item.deliveries, told)
        if dead:
            await self._report_death(held, raised)

    async def _report_death(self, held: Held, raised: BaseException) -> None:
        """Takes the place of a handler meanwhile, so that a slow log slows the worker instead of filling its memory."""
        item, held.lost = held.item, True
        line = f"item {name_of(item)} is a dead letter after delivery {item.deliveries}: {self._reason(held, raised)}"
        self._busy += 1
        try:
            await _deaths.report(self._options.application.report_death, item, line, raised)
        finally:
            self._busy -= 1

    async def _report_if_expired(self, held: Held, raised: BaseException) -> None:
        """The cluster makes the dead letter itself if a handler outlasts its timeout and then its last lease."""
        with suppress(FtqError):
            stored = await self._engine.execute(commands.status(held.item.queue, held.item.id))
            if (stored.state, stored.deliveries) == ("dead", held.item.deliveries):
                await self._report_death(held, raised)

    async def _suspect(self, held: Held, fault: WorkerFaultError) -> bool:
        """Keeps the item while others are tried, since it may be the item that is odd. Returns whether it gets a delay."""
        verdict = self._suspects[held] = self._engine.loop.create_future()
        self._faults_in_a_row.add(held.item.id)
        self._last_fault = fault
        if len(self._faults_in_a_row) >= _MOST_FAULTS_IN_A_ROW or not self._engine.has_records:
            self._fail(fault)
        self._note_change()
        await asyncio.wait([verdict], timeout=GRACE_SECONDS)
        self._suspects.pop(held, None)
        return verdict.result() if verdict.done() else True

    def _worked(self) -> None:
        self._ever_worked = True
        self._faults_in_a_row.clear()
        self._postpone_suspects()

    def _postpone_suspects(self) -> None:
        while self._suspects:
            complete(self._suspects.popitem()[1], True, None)

    async def _hand_over(self, held: Held) -> None:
        """Gives the item of a stopping worker back."""
        if held.has_saved:
            try:
                await insist(self._engine, handover(held.item), held.item)
                return
            except RejectedError as error:
                if is_lost(error):
                    raise
        await self._return_uncounted(held.item, None, delayed=False)

    async def _return_uncounted(self, item: WorkItem, cause: BaseException | None, delayed: bool, shortest: float = 0) -> None:
        # No limit on deliveries ends these returns, so a delay is at least a second.
        delay = max(self._options.delay_after(item.deliveries + uncounted_deliveries(item)), shortest, 1) if delayed else 0
        reason = describe(cause) if cause else ""
        if reason:
            log.warning("item %s goes back uncounted: %s", name_of(item), reason)
        release = partial(commands.release, item, delay=delay, uncounted=self._engine.has_records)
        await self._give_back(item, release, with_frames(reason, cause))

    async def _give_back(self, item: WorkItem, build: Callable[..., Command[None]], reason: str) -> bool:
        """Settles the item as asked, or in the nearest way that the cluster accepts. Returns whether it is known to be dead."""
        records = self._engine.has_records
        try:
            return await insist(self._engine, commands._telling_death(build(reason=reason if records else "")), item)
        except RejectedError as error:
            if error.reason is Reason.NO_SPACE:
                return await insist(self._engine, commands._telling_death(build()), item)
            if error.reason is not Reason.ACCESS_DENIED:
                raise
            log.warning("item %s goes back uncounted: %s", name_of(item), error)
            await insist(self._engine, commands.release(item, uncounted=records), item)
            return False
