"""The worker's side of checkpoints, steps and progress: it answers the messages of handlers, on the engine's thread."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Coroutine
from functools import partial
from typing import Any, Protocol

from .. import commands
from .._connection._engine import Engine
from .._wire import _checkpoints
from ..commands import Command
from ..errors import FtqError, JobInterrupted, RejectedError
from ..items import Item
from ..records import Progress
from . import _clock
from ._excuses import stops
from ._insisting import is_cancelled, is_lost
from ._messages import Message, Reply, RunEnds, Save, TimedOut, Verdict, refuse_late
from ._run import Run

_PROGRESS_SECONDS = 1.0

log = logging.getLogger("ftqueue")


class Owner(Protocol):
    """The part of a Worker that its saves use."""

    @property
    def _stopped(self) -> bool: ...

    def _spawn(self, coroutine: Coroutine[Any, Any, None]) -> "asyncio.Task[None]": ...

    def _timeout(self, run: Run) -> float: ...

    def _lose(self, run: Run, error: BaseException) -> None: ...

    def _saved(self, run: Run) -> None: ...


class Saves:
    """A checkpoint is stored or ends its run, since the handler no longer has the results that it carries."""

    def __init__(self, engine: Engine, worker: Owner, store: Callable[[Run, Command[Any], Save], Awaitable[Any]]) -> None:
        self._engine, self._worker, self._store, self._now = engine, worker, store, _clock.now

    def receive(self, run: Run, message: Message, reply: Reply) -> None:
        if not run.awaits_handler:
            refuse_late(message, reply)
        elif isinstance(message, Progress):
            self._report(run, message, reply)
        elif isinstance(message, Save) and not run.overdue:
            run.saving = self._worker._spawn(self._save_after(run.saving, run, message))
            run.saving.add_done_callback(partial(self._answer, run, reply))
        else:
            if isinstance(message, RunEnds) and run.saving and type(message.cause) is JobInterrupted:
                # A stop keeps a checkpoint that another thread is storing.
                run.saving.add_done_callback(lambda _: run.end(message.cause))
            elif isinstance(message, RunEnds):
                run.end(message.cause)
            elif run.overdue:
                run.end(InterruptedError("its next checkpoint or step came too late"))
            reply(self._verdict(run))

    async def _save_after(self, earlier: "asyncio.Task[None] | None", run: Run, save: Save) -> None:
        if earlier:
            await asyncio.wait([earlier])
        if run.ending:
            return
        try:
            await self._store(run, commands._checkpoint(run.item, save.name, save.value), save)
        except Exception as error:
            run.lost = error if is_lost(error) else run.lost
            run.end(error)
        else:
            run.note_stored(save)
            run.restart_timeout(self._worker._timeout(run))
            run.has_saved, run.started_at = True, self._now()
            self._worker._saved(run)

    def _answer(self, run: Run, reply: Reply, saving: "asyncio.Task[None]") -> None:
        if run.saving is saving:
            run.saving = None
        if saving.cancelled():
            run.end(JobInterrupted("the worker has ended"))
        reply(self._verdict(run))

    def _verdict(self, run: Run) -> Verdict:
        ending = run.ending
        if ending is None:
            return self._worker._stopped
        if is_cancelled(ending):
            return JobInterrupted("the job was cancelled")
        if run.overdue:
            return TimedOut("the job has timed out")
        if is_lost(ending) or (isinstance(ending, FtqError) and not isinstance(ending, RejectedError)):
            return JobInterrupted(str(ending))
        return ending

    def _report(self, run: Run, progress: Progress, reply: Reply) -> None:
        def answered(answer: "asyncio.Future[None]") -> None:
            if (error := answer.exception()) and is_lost(error):
                self._worker._lose(run, error)
            self._engine.loop.call_later(sent_at + _PROGRESS_SECONDS - self._now(), reply, False)

        run.progress = progress
        sent_at, command = self._now(), commands.progress(run.item, progress.done, progress.total, progress.text)
        if run.lost:
            self._engine.loop.call_later(_PROGRESS_SECONDS, reply, False)
        else:
            self._engine.execute(command, lease_from=run.lease_from).add_done_callback(answered)


def handover(item: Item) -> Command[Any]:
    """Gives back a job that has advanced and was then stopped, so that this uses up neither its excuses nor its backoff."""
    counted = commands._checkpoint(item, _checkpoints.STOPS, b"%d" % (stops(item) + 1))
    return commands.transaction([counted, commands.release(item, uncounted=True)])
