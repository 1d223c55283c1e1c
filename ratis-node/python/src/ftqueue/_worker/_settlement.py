"""Carries out what `_rules` decides for each run, on the engine's thread."""

import asyncio
import json
import logging
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any, Protocol

from .. import commands
from .._connection._dispatcher import BULK_BYTES
from .._connection._engine import Engine
from .._connection._failures import (
    DescribedError,
    NoRelayError,
    describe,
    is_not_yet,
    is_worker_fault,
    retry_delay,
    stack_of,
    with_frames,
)
from .._wire import _checkpoints, _tracing
from .._wire._task_bodies import NO_VALUE
from ..commands import Command
from ..errors import FtqError, JobInterrupted, OutcomeUnknownError, Reason, RejectedError, WorkerFaultError
from ..records import Progress
from . import _causes, _clock, _rules
from ._excuses import Excuses, uncounted_deliveries
from ._full_groups import FullGroups
from ._insisting import insist, is_cancelled, is_lost
from ._messages import Save
from ._output import ReturnValue
from ._rules import Action, Cause, Decision, Phase
from ._run import Run
from ._saves import handover
from ._waiting import WaitingResults
from ._work_options import WorkOptions

#: A queue that is full for a shorter time is no news.
_REPORTED_WAIT_MILLIS = 1_500
#: The cluster checks rights before leases, so only an extension tells a waiting job of its cancellation.
_EXTENSION_WHILE_WAITING_SECONDS = 5.0
_NO_WAIT = _rules.Wait(0, 0, False)
_NOT_DEAD_LETTERED = (
    "item %s was rejected, but will run again: its dead-letter queue is full, cannot be created, or is its own queue;"
    " make space there, or delete the item"
)

log = logging.getLogger("ftqueue")


class Owner(Protocol):
    """The part of a Worker that its settlement uses."""

    _failure: Exception | None
    _last_take: int
    _waiting: WaitingResults

    @property
    def _phase(self) -> Phase: ...

    def _timeout(self, run: Run) -> float: ...

    def _waits_for_no_acknowledgement(self) -> bool: ...

    def _note_change(self) -> None: ...

    def _extend(self, run: Run, before_bulk: bool) -> None: ...

    def _worked(self) -> None: ...

    async def _suspect(self, run: Run, fault: WorkerFaultError) -> bool: ...

    async def _report_death(self, run: Run, reason: str, raised: BaseException) -> None: ...


@dataclass
class _Attempts:
    """The attempts to store one acknowledgement or checkpoint."""

    run_millis: float
    waited_millis: float = 0
    #: The hint of each missing right that is logged; an empty text for a lack of space.
    reported: tuple[str, ...] = ()
    #: The cluster has yet to hear why the finished job waits.
    untold: bool = False
    pause: "asyncio.Future[None] | None" = None


class Settlement:
    def __init__(self, engine: Engine, options: WorkOptions, worker: Owner) -> None:
        self._engine, self._options, self._worker, self._now = engine, options, worker, _clock.now
        self._excuses, self._full = Excuses(), FullGroups()
        self._attempts: dict[Run, _Attempts] = {}
        self._told_unkept = False

    async def settle(self, run: Run, raised: BaseException | None) -> None:
        """Returns when the cluster knows the end of a run whose handler has returned or raised."""
        try:
            if run.saving:
                await asyncio.wait([run.saving])
            if run.ending and is_lost(run.ending):
                raise run.ending
            if (why := run.ending or raised) is None:
                # The rules say so in every state, and collecting the state would slow each job.
                await self._acknowledge(run)
                return
            cause = _causes.of_ending(why, run.overdue) if run.ending else _causes.of_handler(why, run.overdue)
            await self._carry_out(run, why, *(run.decided or self._decide(run, cause, why)))
        except FtqError as error:
            if is_cancelled(error):
                run.end_is_logged = True
                if group := run.item.group:
                    overlap = "item %s was cancelled while it ran, so the next job of group '%s' may have run beside it"
                    log.warning(overlap, str(run), group)
                else:
                    log.info("item %s was cancelled", str(run))
                return
            if run.overdue and is_lost(error):
                await self._report_if_expired(run, raised or DescribedError("its handler returned after the lease had expired"))
            if not run.end_is_logged:
                log.warning("item %s may be delivered again, and its results are dropped: %s", str(run), error)

    def _decide(self, run: Run, cause: Cause, why: BaseException, wait: _rules.Wait = _NO_WAIT) -> tuple[Cause, Decision]:
        item, asked = run.item, retry_delay(why)
        job = _rules.Deliveries(
            item.deliveries,
            uncounted_deliveries(item),
            lambda deliveries: 1000 * self._options.delay_after(deliveries, run.limits.backoff),
            None if asked is None else 1000 * asked,
            cause in (Cause.WORKER_FAULT, Cause.OVERSIZED)
            and (is_not_yet(why) or isinstance(why, NoRelayError) or self._excuses.excuse(item, self._worker._last_take)),
        )
        return cause, _rules.decide(cause, self._worker._phase, job, wait)

    async def _carry_out(self, run: Run, why: BaseException, cause: Cause, decision: Decision) -> None:
        """For the actions that give the item back."""
        if decision.action is Action.GIVE_BACK:
            await self._return_uncounted(run, why, cause, decision.delay / 1000)
        else:
            if cause not in (Cause.WORKER_FAULT, Cause.OVERSIZED):
                self._worker._worked()
            await self._count(run, why, decision)

    # ---- Acknowledging and waiting.

    async def _acknowledge(self, run: Run) -> None:
        try:
            reply = await self.store(run, run.acknowledgement())
        except ValueError as too_large:
            await self._carry_out(run, too_large, *self._decide(run, Cause.FAILED, too_large))
        except RejectedError as error:
            if not run.decided:
                raise
            await self._carry_out(run, error, *run.decided)
        else:
            self.succeeded(run, reply[0] if isinstance(reply, list) else reply)
            self._worker._worked()

    def succeeded(self, run: Run, kept: bool | None) -> None:
        """Notes the reply to an acknowledgement."""
        self._note_result(run, kept)
        self._excuses.succeeded(run.item, run.take)
        self._options.application.faults.job_finished()
        self._full.succeeded(run.item.group)

    def _note_result(self, run: Run, kept: bool | None) -> None:
        if kept is False and run.output.whole.value != NO_VALUE and not self._told_unkept:
            self._told_unkept = True
            returned = isinstance(run.output.whole.value, ReturnValue)
            why = "its queue has no keep_done, or space is short" if returned else "the cluster has no space for done jobs"
            log.warning("the result of item %s was not kept: %s. This is logged once", str(run), why)

    async def store(self, run: Run, head: Command[Any], save: Save | None = None) -> Any:
        """Sends an acknowledgement or a save for as long as the rules say to wait. Then it sets `run.decided`, and raises.

        A lost lease is raised without a decision.
        """
        item, waiting, checkpoint = run.item, self._worker._waiting, bool(save and run.saving)
        pushes = save.results if save else run.output.commands()
        command = _tracing.transaction([head, *pushes]) if pushes else head
        if len(command.encoded) >= BULK_BYTES and not self._engine.heartbeats.is_apart():
            self._worker._extend(run, before_bulk=True)
        attempts = self._attempts[run] = _Attempts(1000 * (self._now() - run.started_at))
        try:
            while True:
                if (refusal := None if checkpoint else waiting.refusal_ahead(item, pushes)) is None:
                    try:
                        lazy = not (save or pushes) and self._worker._waits_for_no_acknowledgement()
                        # A checkpoint does not use up its lease, so a second one would push again.
                        return await insist(self._engine, command, run, repeatable=not (save and pushes), lazy=lazy)
                    except RejectedError as error:
                        if is_lost(error):
                            raise
                        refusal = error
                if run.lost:
                    raise run.lost
                cause = _causes.of_refusal(refusal, command, pushes, checkpoint)
                why = _causes.explained(refusal, checkpoint)
                futile = cause is Cause.FULL_GROUP and self._full.holds_up_others(item.group)
                _, decision = self._decide(run, cause, why, _rules.Wait(attempts.waited_millis, attempts.run_millis, futile))
                if decision.action is not Action.WAIT:
                    run.decided = None if run.ending else (cause, decision)
                    raise why
                news = refusal.hint if refusal.reason is Reason.ACCESS_DENIED else ""
                if attempts.waited_millis >= _REPORTED_WAIT_MILLIS and news not in attempts.reported:
                    attempts.reported += (news,)
                    _report_wait(run, save if checkpoint else None, refusal, why)
                    waiting.has_waited_long(item)
                    attempts.untold = not save
                if attempts.untold:
                    self._tell_wait(run, attempts, why)
                if not checkpoint:
                    waiting.add(item, command, pushes, refusal, partial(self._restart_pauses, run))
                    self._worker._note_change()
                await self._pause(run, attempts, decision.delay)
        finally:
            del self._attempts[run]

    def _tell_wait(self, run: Run, attempts: _Attempts, why: Exception) -> None:
        """Reports a refusal as the text of the progress. The cluster recognises the words of Java's `ResultWait`."""

        def answered(answer: "asyncio.Future[None]") -> None:
            error = None if answer.cancelled() else answer.exception()
            if error and not (isinstance(error, RejectedError) and error.reason is not Reason.BUSY):
                attempts.untold = True

        attempts.untold = False
        own = run.progress or Progress(*json.loads(run.saved.get(_checkpoints.PROGRESS, b'[0,null,""]')))
        report = commands.progress(
            run.item, own.done, own.total, f"the run with lease {run.item.lease} is done, but cannot push: {why}"
        )
        self._engine.execute(report, lease_from=run.lease_from).add_done_callback(answered)

    async def _pause(self, run: Run, attempts: _Attempts, millis: float) -> None:
        run.extend_at = min(run.extend_at, self._now() + _EXTENSION_WHILE_WAITING_SECONDS)
        attempts.waited_millis += millis
        attempts.pause = asyncio.ensure_future(_clock.sleep(millis / 1000))
        try:
            await asyncio.wait([attempts.pause])
        finally:
            attempts.pause.cancel()

    def _restart_pauses(self, run: Run) -> None:
        """A target that has accepted a result may soon accept the next, so the pauses begin again."""
        self.retry_now(run, restart=self._worker._phase is Phase.WORKING)

    def retry_now(self, run: Run, restart: bool = False) -> None:
        """Ends the pause after a refusal, if the run is in one. With `restart`, its wait counts from now."""
        if (attempts := self._attempts.get(run)) and attempts.pause:
            attempts.waited_millis = 0 if restart else attempts.waited_millis
            attempts.pause.cancel()

    # ---- Giving back.

    def _reason(self, run: Run, raised: BaseException) -> str:
        return (f"timeout after {self._worker._timeout(run):g} s: " if run.overdue else "") + describe(raised)

    async def _count(self, run: Run, raised: BaseException, decision: Decision) -> None:
        item, reason = run.item, self._reason(run, raised)
        settle, stored = partial(commands.reject, item), reason
        dead: bool | None = None
        if decision.action is Action.COUNT:
            # The cluster knows only the queue's limit on deliveries.
            if used_up := run.limits.used_up(item.deliveries):
                stored = f"{used_up}; caused by {reason}"
            else:
                settle = partial(
                    commands.release, item, delay=decision.delay / 1000, forget_calls=retry_delay(raised) is not None
                )
        try:
            dead = await self._give_back(run, settle, with_frames(stored, raised))
        finally:
            if not dead:
                told = f"{reason}\n{stack_of(raised)}".rstrip()
                run.span_context.copy().run(log.warning, "item %s failed in delivery %d: %s", str(run), item.deliveries, told)
        if dead:
            await self._worker._report_death(run, reason, raised)
        elif dead is False and settle.func is commands.reject:
            log.warning(_NOT_DEAD_LETTERED, str(run))

    async def _report_if_expired(self, run: Run, raised: BaseException) -> None:
        """The cluster makes the dead letter itself if a handler outlasts its timeout and then its last lease."""
        with suppress(FtqError):
            stored = await self._engine.execute(commands.status(run.item.queue, run.item.id))
            if (stored.state, stored.deliveries) == ("dead", run.item.deliveries):
                await self._worker._report_death(run, self._reason(run, raised), raised)

    async def _return_uncounted(self, run: Run, why: BaseException, cause: Cause, seconds: float) -> None:
        stops, at_checkpoint = self._worker._phase is not Phase.WORKING, isinstance(run.ending, JobInterrupted)
        if cause is Cause.FULL_GROUP:
            self._full.went_back(run.item.group)
        blames_worker = not stops and not is_not_yet(why)
        if blames_worker and is_worker_fault(why) and not await self._worker._suspect(run, why):
            seconds = 0
        if isinstance(run.ending, OutcomeUnknownError):
            log.warning("item %s goes back uncounted, to read whether its checkpoint is stored: %s", str(run), why)
        elif not at_checkpoint:
            log.warning("item %s goes back uncounted: %s", str(run), self._reason(run, why))
        # A worker that ends for its faults has an error of its own.
        if cause is Cause.WORKER_FAULT and blames_worker and not self._worker._failure:
            self._options.application.faults.job_returned(why)
        if not ((stops or at_checkpoint) and run.has_saved and not seconds and await self._hand_over(run)):
            # A stop is no failure of the job.
            reason = "" if cause in (Cause.INTERRUPTED, Cause.FAILED, Cause.NOT_ALONE) else with_frames(describe(why), why)
            await self._give_back(run, partial(commands.release, run.item, delay=seconds, uncounted=True), reason)
        if at_checkpoint:
            log.info("item %s is stopped, and goes on from its checkpoints in its next delivery", str(run))

    async def _hand_over(self, run: Run) -> bool:
        """Returns whether the cluster has accepted the `handover`."""
        try:
            await insist(self._engine, handover(run.item), run)
        except RejectedError as error:
            if is_lost(error):
                raise
            return False
        return True

    async def _give_back(self, run: Run, build: Callable[..., Command[None]], reason: str) -> bool | None:
        """Settles the item, and returns whether it is known to be dead. Without the right, releases it and returns None."""
        try:
            return await insist(self._engine, commands._telling_death(build(reason=reason)), run)
        except RejectedError as error:
            if error.reason is Reason.NO_SPACE:
                return await insist(self._engine, commands._telling_death(build()), run)
            if error.reason is not Reason.ACCESS_DENIED:
                raise
            log.warning("item %s goes back uncounted: %s", str(run), error)
            await insist(self._engine, commands.release(run.item, uncounted=True), run)
            return None


def _report_wait(run: Run, save: Save | None, refusal: RejectedError, why: Exception) -> None:
    """Space may come by itself, and a right does not."""
    level = logging.ERROR if refusal.reason is Reason.ACCESS_DENIED else logging.WARNING
    if save:
        log.log(level, "checkpoint %r of item %s cannot be stored yet: %s", save.name, str(run), why)
    else:
        log.log(level, "the results of item %s cannot be pushed yet: %s", str(run), why)
