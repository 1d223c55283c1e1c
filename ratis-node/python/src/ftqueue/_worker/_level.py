"""Keeps a worker from starting until its cluster has the level of this library."""

import asyncio
import logging
import math

from .._connection._engine import Engine
from .._connection._session import NODE_STATUS
from .._wire import _codec
from ..commands import Command
from . import _clock
from ._insisting import insist

#: The newest level that this library knows.
NEEDED_LEVEL = 10

_POLL_SECONDS = 1
#: A linearizable read that needs no right, and works at every level.
_READ_LIMITS = Command(b"\x45", bytes)
_TOO_LOW = (
    "this worker needs level %d, and the cluster is at level %d; it takes no job until 'ftq cluster upgrade' raises the level"
)

log = logging.getLogger("ftqueue")


class LevelWait:
    """Confined to the engine's thread."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        #: The client's `replacements` when the cluster had the level.
        self._reached_in: int | None = None
        self._polling: asyncio.Task[None] | None = None
        self._cancelled = False

    @property
    def is_reached(self) -> bool:
        """Becomes False again after a restore, since a backup can have a lower level."""
        return self._reached_in == self._engine.dispatcher.replacements

    async def run(self) -> None:
        """Returns when the cluster has the level, or after `cancel`. Outlasts an outage, and raises a final rejection."""
        if not self._cancelled:
            polling = self._polling = self._engine.loop.create_task(self._poll())
            await asyncio.wait([polling])
            if not polling.cancelled():
                polling.result()

    def cancel(self) -> None:
        """Ends this wait and all later ones."""
        self._cancelled = True
        if self._polling:
            self._polling.cancel()

    async def _poll(self) -> None:
        engine, warned, read_index = self._engine, False, math.inf
        while (status := await insist(engine, NODE_STATUS)).level < NEEDED_LEVEL:
            # A node that still replays its log reports the level of an old entry.
            if not warned and status.applied_index >= read_index:
                warned = True
                log.warning(_TOO_LOW, NEEDED_LEVEL, status.level)
            if read_index < math.inf:
                await _clock.sleep(_POLL_SECONDS)
            # The read also makes the client leave a node that is cut off, and would never hear of the upgrade.
            if read_index == math.inf or not status.knows_leader:
                await insist(engine, _READ_LIMITS)
                read_index = _codec.POSITION.unpack(engine.dispatcher.last_position)[0]
        self._reached_in = engine.dispatcher.replacements
