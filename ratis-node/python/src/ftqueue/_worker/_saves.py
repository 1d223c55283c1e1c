"""The worker's side of checkpoints, steps and progress: it answers the messages of handlers, on the engine's thread."""

import asyncio
import logging
from collections.abc import Coroutine
from functools import partial
from typing import Any, Protocol

from .. import commands
from .._connection._engine import Engine
from .._wire import _checkpoints, _tracing
from ..commands import Command
from ..errors import FtqError, JobInterrupted, OutcomeUnknownError, PermanentFailureError, Reason, RejectedError
from ..items import Item
from ..records import Progress
from . import _clock
from ._excuses import stops
from ._held import Held, is_cancelled, is_lost, name_of
from ._insisting import insist
from ._results import Committed
from ._run import Message, Reply, RunEnds, Save, TimedOut, Verdict

_PROGRESS_SECONDS = 1.0
_BELOW_THE_LEVEL = (Reason.NOT_YET, Reason.MALFORMED)
_UPGRADE = "checkpoints need level 6; run 'ftq cluster upgrade'"

log = logging.getLogger("ftqueue")


class Owner(Protocol):
    """The part of a Worker that its saves use."""

    @property
    def _stopped(self) -> bool: ...

    def _spawn(self, coroutine: Coroutine[Any, Any, None]) -> "asyncio.Task[None]": ...

    def _timeout(self, held: Held) -> float: ...

    def _lose(self, held: Held, error: BaseException) -> None: ...

    async def _store(self, held: Held, command: Command[Any], save: Save | None = None) -> Any: ...


class Saves:
    """A checkpoint is stored or ends its run, since the handler no longer has the results that it carries."""

    def __init__(self, engine: Engine, worker: Owner) -> None:
        self._engine, self._worker, self._now = engine, worker, _clock.now
        self._told_level = False

    def receive(self, held: Held, message: Message, reply: Reply) -> None:
        if not held.running:
            refuse_late(message, reply)
        elif isinstance(message, Progress):
            self._report(held, message, reply)
        elif isinstance(message, Committed):
            held.committed = [*held.committed, message]
            reply(False)
        elif isinstance(message, Save) and not held.overdue:
            held.saving = self._worker._spawn(self._save_after(held.saving, held, message))
            held.saving.add_done_callback(partial(self._answer, held, reply))
        else:
            if isinstance(message, RunEnds):
                held.end(message.cause, self._now())
            elif held.overdue:
                held.end(InterruptedError("its next checkpoint or step came too late"), self._now())
            reply(self._verdict(held))

    async def push_committed(self, held: Held) -> None:
        """For a cancelled job: the writes of its calls of `once` stay, and no later run will make their pushes."""
        for each in held.committed:
            # Another thread's checkpoint can overtake the message, and one with an unknown outcome may have these pushes.
            if not _checkpoints.has_serial(held.item._saved, each.serial):
                try:
                    if isinstance(held.ending, OutcomeUnknownError):
                        raise held.ending
                    await insist(self._engine, _tracing.transaction(each.commands), held.item, repeatable=False)
                except FtqError as error:
                    line = "once %r of the cancelled item %s has committed, but its pushes may be missing: %s"
                    log.error(line, each.identity[1], name_of(held.item), error)

    async def _save_after(self, earlier: "asyncio.Task[None] | None", held: Held, save: Save) -> None:
        if earlier:
            await asyncio.wait([earlier])
        if held.ending:
            return
        item, values = held.item, save.values(held.item._saved)
        steps = [*(commands._checkpoint(item, *each) for each in values.items()), *save.results]
        try:
            await self._worker._store(held, _tracing.transaction(steps) if len(steps) > 1 else steps[0], save)
        except Exception as error:
            held.refused, held.lost = save.results, held.lost or is_lost(error)
            held.end(_explained(error), self._now())
        else:
            item._saved.update(values)
            held.committed = [each for each in held.committed if each.serial not in save.serials]
            item._run.restart_timeout(self._worker._timeout(held))
            held.has_saved, held.started_at = True, self._now()

    def _answer(self, held: Held, reply: Reply, saving: "asyncio.Task[None]") -> None:
        if held.saving is saving:
            held.saving = None
        if saving.cancelled():
            held.end(JobInterrupted("the worker has ended"), self._now())
        reply(self._verdict(held))

    def _verdict(self, held: Held) -> Verdict:
        ending = held.ending
        if ending is None:
            return self._worker._stopped
        if is_cancelled(ending):
            return JobInterrupted("the job was cancelled")
        if held.overdue:
            return TimedOut("the job has timed out")
        if is_lost(ending) or (isinstance(ending, FtqError) and not isinstance(ending, RejectedError)):
            return JobInterrupted(str(ending))
        return ending

    def _report(self, held: Held, progress: Progress, reply: Reply) -> None:
        def answered(answer: "asyncio.Future[None]") -> None:
            if (error := answer.exception()) and is_lost(error):
                self._worker._lose(held, error)
            elif isinstance(error, RejectedError) and error.reason in _BELOW_THE_LEVEL:
                held.drops_progress = True
                if not self._told_level:
                    self._told_level = True
                    log.warning("progress is dropped: progress and %s. This is logged once", _UPGRADE)
            self._engine.loop.call_later(sent_at + _PROGRESS_SECONDS - self._now(), reply, False)

        sent_at, command = self._now(), commands.progress(held.item, progress.done, progress.total, progress.text)
        if held.lost or held.drops_progress:
            self._engine.loop.call_later(_PROGRESS_SECONDS, reply, False)
        else:
            self._engine.execute(command, lease_from=held.item._run.lease_from).add_done_callback(answered)


def refuse_late(message: Message, reply: Reply) -> None:
    """Takes the messages of a handler that the worker no longer waits for."""
    reply(JobInterrupted("the worker has given the item back"))


def handover(item: Item) -> Command[Any]:
    """Gives back a job that has advanced and was then stopped, so that this uses up neither its excuses nor its backoff."""
    counted = commands._checkpoint(item, _checkpoints.STOPS, b"%d" % (stops(item) + 1))
    return commands.transaction([counted, commands.release(item, uncounted=True)])


def _explained(error: Exception) -> Exception:
    if isinstance(error, RejectedError) and error.reason is Reason.TOO_LARGE:
        return PermanentFailureError(error.hint)
    if isinstance(error, RejectedError) and error.reason in _BELOW_THE_LEVEL:
        return RejectedError(Reason.NOT_YET, f"{_UPGRADE} ({error.hint})")
    return error
