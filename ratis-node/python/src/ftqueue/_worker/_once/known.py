"""The databases that a run can reach by itself: those of Django, and the blocking engines that this process has given to `once`.

A repeated run first adopts its job's owed pushes from them, since its committed effects may keep it from calling `once` again.
A failure here fails no job: the sweep sends what is left.
"""

import logging
import os
import time
import weakref
from collections.abc import Callable
from typing import Any

from .._run import Run
from . import drivers, owed

_MOST = 8
#: A database that is down or has no table must not slow the jobs that do not use it.
_PAUSE_SECONDS = 60

log = logging.getLogger("ftqueue")


class KnownDatabases:
    """Each is a function that returns a source for `drivers.opened`, or None if that is gone. Threads share it without a lock."""

    def __init__(self) -> None:
        #: When each may be asked again.
        self._sources: dict[Callable[[], Any], float] = {}

    def add(self, source: Callable[[], Any]) -> None:
        self._sources[source] = 0
        for oldest in list(self._sources)[:-_MOST]:
            self._sources.pop(oldest, None)

    def clear(self) -> None:
        self._sources.clear()

    def adopt(self, run: Run) -> None:
        """Blocks."""
        for source, usable_from in list(self._sources.items()) if self._sources else ():
            try:
                if time.monotonic() >= usable_from:
                    drivers.finish(None, _adopt(run, source))
            except Exception as error:
                self._sources[source] = time.monotonic() + _PAUSE_SECONDS
                log.debug("item %s cannot look for owed pushes: %s", run.id, error)


async def _adopt(run: Run, source: Callable[[], Any]) -> None:
    report = await owed.recent_report(run, suspends=False, named=False)
    if report and owed.may_be_repeat(run, report) and (found := source()) is not None:
        async with drivers.opened(found) as database:
            if not await database.is_in_transaction():
                await owed.adopt(run, database)


engines = KnownDatabases()
# A fork must not use the pooled connections of its parent.
os.register_at_fork(after_in_child=engines.clear)


def note_engine(source: Any) -> None:
    """Takes any connection that `once` takes."""
    engine = getattr(getattr(source, "bind", source), "engine", None)
    # The other pools give one connection to several users.
    if (
        engine
        and drivers.is_engine(engine)
        and type(engine.pool).__name__ in ("QueuePool", "NullPool")
        and not engine.dialect.is_async
    ):
        engines.add(weakref.ref(engine))
