"""Finds the jobs that a worker with `until_empty` leaves behind."""

import logging
from contextlib import suppress

from .. import commands
from .._connection._engine import Engine
from ..errors import FtqError

log = logging.getLogger("ftqueue")


async def report(engine: Engine, queues: list[commands.Queue], pause: str) -> None:
    """Logs each queue in which jobs may wait. `pause` is the hint of the last take, if that met a pause or a held group.

    The refusal of a take from several queues names none of them, so their ready jobs are counted; the right `take` allows that.
    """
    if len(queues) == 1:
        if pause:
            log.warning("the worker ends, although jobs may wait: %s", pause)
        return
    for queue in queues:
        with suppress(FtqError):
            if await engine.execute(commands.size(queue)):
                log.warning(
                    "the worker ends, although queue %r has ready jobs;"
                    " they are paused, or wait for an earlier job of their group",
                    queue,
                )
