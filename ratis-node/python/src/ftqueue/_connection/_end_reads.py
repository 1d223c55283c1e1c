"""Limits the reads of a client's waits. The leader paces searches on disk, and each read that it refuses is in the log again."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from ..errors import UnavailableError

_MOST_OF_EACH_KIND = 8


class EndReads:
    """Woken waits have places of their own, since an item that has just ended needs no search. For the engine's thread."""

    def __init__(self) -> None:
        self._places = {woken: asyncio.Semaphore(_MOST_OF_EACH_KIND) for woken in (False, True)}
        self._outage: UnavailableError | None = None

    @asynccontextmanager
    async def turn(self, woken: bool) -> AsyncIterator[None]:
        """Holds a place. Raises UnavailableError if another read did meanwhile, so that timeouts do not add up."""
        before = self._outage
        async with self._places[woken]:
            if self._outage is not before:
                raise UnavailableError(str(self._outage))
            try:
                yield
            except UnavailableError as error:
                self._outage = error
                raise
