"""Sends the pushes of committed effects when a run ends without its acknowledgement, since no later run may reach them."""

import logging
from collections.abc import Sequence
from enum import Enum, auto
from itertools import takewhile
from typing import Any

from .. import commands
from .._connection._engine import Engine
from .._wire import _checkpoints, _serials, _tracing
from .._wire._pushes import CLOSE_BATCH, needed_batch
from ..commands import Command
from ..errors import FtqError, OutcomeUnknownError, RejectedError
from ._insisting import insist, is_lost
from ._messages import Save
from ._output import Committed, commands_of
from ._run import Run

log = logging.getLogger("ftqueue")


class Job(Enum):
    #: The worker still has its lease, and gives it back next.
    HELD = auto()
    #: It may run elsewhere. That run must send what needs a lease: the members of batches, and what the item must remember.
    LEFT = auto()
    #: It never runs again.
    CANCELLED = auto()


async def send(engine: Engine, run: Run, job: Job) -> None:
    """Logs a refusal. After a lost lease, the rest stays in `run.unsent`, for a call with another `job`."""
    of_hooks = [each.serial for each in run.unsent.values() if each.of_hook]
    if await _send(engine, run, job) and (lost := [each for each in of_hooks if not _checkpoints.has_serial(run.saved, each)]):
        log.error("%d pushes of item %s may be lost: a commit hook of once has made them, and no retry does", len(lost), str(run))
        for serial in lost:
            run.unsent.pop(serial, None)


async def _send(engine: Engine, run: Run, job: Job) -> bool:
    """Returns False if the lease turns out to be lost."""
    left, together = _sendable(run, job), True
    while left:
        first = left[: max(1, _serials.count_fitting([each.commands for each in left])) if together else 1]
        serials, owed = ([each.serial for each in first if each.is_owed is kind] for kind in (False, True))
        save = Save(_checkpoints.ONCE, b"", commands_of(first), serials, owed)
        try:
            if serials and isinstance(run.ending, OutcomeUnknownError):
                # That checkpoint may have stored them.
                raise run.ending
            await insist(engine, _request(run, job, first, save), run, repeatable=not serials)
            run.note_stored(save)
        except (FtqError, ValueError) as error:
            if is_lost(error):
                return False
            if len(first) > 1 and isinstance(error, RejectedError):
                together = False
                continue
            run.unsent.clear()
            if job is not Job.CANCELLED or not serials:
                log.warning("item %s has committed a once whose pushes wait in ftq_once: %s", str(run), error)
                return True
            log.error("a once of the cancelled item %s has committed, but its pushes may be missing: %s", str(run), error)
        left = left[len(first) :]
    return True


def _sendable(run: Run, job: Job) -> list[Committed]:
    unsent = list(run.unsent.values())
    if job is Job.LEFT:
        return list(takewhile(lambda each: not any(map(needed_batch, each.commands)), (each for each in unsent if each.is_owed)))
    if job is Job.CANCELLED:
        return unsent
    knows_serials = not isinstance(run.ending, OutcomeUnknownError)
    return [
        each
        for each in unsent
        if each.is_owed or (knows_serials and all(command.encoded[0] != CLOSE_BATCH for command in each.commands))
    ]


def _request(run: Run, job: Job, effects: Sequence[Committed], save: Save) -> Command[Any]:
    if job is Job.HELD:
        # Also a checkpoint that stores nothing lets the job add members to its closed batch.
        name, value = save.values(run.saved).popitem() if save.serials else (_checkpoints.PROGRESS, b"null")
        return _tracing.transaction([commands._checkpoint(run.item, name, value), *save.results])
    late = [_serials.guarded(each.serial, each.commands[1:], late=True) if each.is_owed else each.commands for each in effects]
    return _tracing.transaction([command for each in late for command in each])
