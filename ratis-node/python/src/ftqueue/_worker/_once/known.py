"""The databases that a run can reach by itself: those of Django, and the blocking engines that this process has given to `once`.

A repeated run first adopts its job's owed pushes from them, since its committed effects may keep it from calling `once` again.
A failure of a database fails no job here: the sweep sends what is left.
"""

import logging
import os
import threading
import time
import weakref
from collections.abc import Callable, Iterator
from contextlib import AsyncExitStack, contextmanager, suppress
from dataclasses import dataclass
from typing import Any

from ..._connection._failures import describe
from ...errors import FtqError, WorkerFaultError
from .._run import Cluster, Run
from . import drivers, owed
from .sweep import Sweep

_MOST = 8
#: A database that hangs or has no table must not slow the jobs that do not use it.
_SLOW_SECONDS, _PAUSE_SECONDS = 1, 60
_SWEEP_SECONDS = 60.0
#: Short, so that a row which stays is not hidden from a relay.
_POSTPONE_MILLIS = 1000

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

    def adopt(self, run: Run) -> None:
        """Blocks."""
        for source, usable_from in list(self._sources.items()) if self._sources else ():
            try:
                if (began := time.monotonic()) >= usable_from:
                    drivers.finish(None, _adopt(run, source))
            except owed.LevelTooLowError:
                raise
            except Exception as error:
                has_no_table = isinstance(error, WorkerFaultError)
                if has_no_table or time.monotonic() > began + _SLOW_SECONDS:
                    self._sources[source] = time.monotonic() + _PAUSE_SECONDS
                if not has_no_table:
                    log.warning("any pushes that item %s owes wait for a later once or a relay: %s", run.id, describe(error))

    def sweep(self, cluster: Cluster) -> None:
        """Sends what ended jobs owe. Blocks, and logs a failure. It connects to no database if the cluster has seen no `once`."""
        for source in list(self._sources):
            try:
                drivers.finish(None, _sweep(cluster, source))
            except (FtqError, WorkerFaultError) as error:  # The worker reports an outage, and without the table nothing is owed.
                log.debug("no pushes of ended jobs are sent: %s", error)
            except Exception as error:
                log.warning("any pushes that ended jobs owe wait in ftq_once: %s", describe(error))

    async def adopt_in_task(self, run: Run) -> None:
        with suppress(FtqError):
            if self._sources:
                report = await owed.recent_report(run, suspends=True, named=False)
                await owed.blocking(owed.may_be_repeat(run, report), self.adopt, run)


@dataclass(frozen=True)
class _Engine:
    """A source that does not keep its engine alive."""

    reference: "weakref.ref[Any]"

    def __call__(self) -> Any:
        engine = self.reference()
        if engine is None or _users.get(engine) == os.getpid():
            return engine
        # A fork must not use the pooled connections of its parent. This pool ends with its engine.
        return type(engine)(engine.pool.recreate(), engine.dialect, engine.url)


async def _adopt(run: Run, source: Callable[[], Any]) -> None:
    report = await owed.recent_report(run, suspends=False, named=False)
    if owed.may_be_repeat(run, report) and (found := source()) is not None:
        async with drivers.opened(found) as database:
            if not await database.is_in_transaction():
                await owed.adopt(run, database)


async def _sweep(cluster: Cluster, source: Callable[[], Any]) -> None:
    if (report := owed.read_report(cluster)) and report.set_id and (found := source()) is not None:
        async with AsyncExitStack() as opened:
            if isinstance(source, _Engine):
                # All later forks would share a connection that stayed in the application's pool.
                found = opened.enter_context(found.connect())
                opened.callback(found.invalidate)
            database, rounds = await opened.enter_async_context(drivers.opened(found)), Sweep()
            while await rounds.run(database, cluster, _POSTPONE_MILLIS):
                pass


@contextmanager
def sweeping(sweep: Callable[[Cluster], None], cluster: Cluster | None) -> Iterator[None]:
    """Sweeps each minute on a thread, until the block ends. The next call of `once` would do that too, but may be days away."""
    ended = threading.Event()

    def repeat() -> None:
        while cluster and not ended.wait(_SWEEP_SECONDS):
            sweep(cluster)

    threading.Thread(target=repeat, name="ftqueue-sweep", daemon=True).start()
    try:
        yield
    finally:
        ended.set()


engines = KnownDatabases()
#: The last process that has given each engine to `once`.
_users: weakref.WeakKeyDictionary[Any, int] = weakref.WeakKeyDictionary()


def has_own_engine() -> bool:
    """Tells whether this process has named an engine, which its parent may not know."""
    return any(_users.get(engine) == os.getpid() for reference in _users.keyrefs() if (engine := reference()))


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
        _users[engine] = os.getpid()
        engines.add(_Engine(weakref.ref(engine)))
