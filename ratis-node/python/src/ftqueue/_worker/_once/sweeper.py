"""Sends the pushes that no run will send, for one worker: when it starts, each minute, and when it ends."""

import asyncio
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future, wait
from functools import partial

from ...errors import Reason, RejectedError
from .._run import Cluster
from . import drivers, owed
from .database import Database
from .known import Listing, each_table, logging_failure
from .sweep import Sweep

_PAUSE_SECONDS = 60.0
_BELOW_THE_LEVEL_SECONDS = 1.0
_AT_THE_END_SECONDS = 1.5
_BETWEEN_SCHEMAS_SECONDS = 0.005
_WHOSE = "ended jobs"


class Sweeper:
    """Has a thread while it is entered. It deletes no row: only a call of `once` tells to which cluster a table belongs."""

    def __init__(self, listing: Listing, cluster: Cluster | None, each_minute: Callable[[], None] = lambda: None) -> None:
        self._listing, self._cluster, self._each_minute = listing, cluster, each_minute
        self._thread = threading.Thread(target=self._repeat, name="ftqueue-sweep", daemon=True)
        self._ends, self._left = threading.Event(), False
        self._ended: Future[None] = Future()

    def __enter__(self) -> "Sweeper":
        self._thread.start()
        return self

    def finish(self) -> None:
        """Blocks for a bounded time. Without this round, a short-lived worker would leave its rows unconfirmed."""
        self._ends.set()
        wait([self._ended], _AT_THE_END_SECONDS)

    async def finish_in_task(self) -> None:
        """As `finish`. It needs no thread of the loop's pool, which stuck handlers may have filled."""
        self._ends.set()
        await asyncio.wait([asyncio.wrap_future(self._ended)], timeout=_AT_THE_END_SECONDS)

    def __exit__(self, *error: object) -> None:
        self._left = True
        self._ends.set()

    def _repeat(self) -> None:
        while not self.round() and not self._ends.wait(_BELOW_THE_LEVEL_SECONDS):
            pass
        while not self._ends.wait(_PAUSE_SECONDS):
            self.round()
            self._each_minute()
        self.round()
        self._ended.set_result(None)

    def round(self) -> bool:
        """Blocks, and logs a failure. It connects to no database if the cluster has seen no `once`.

        Returns False if the cluster's level is too low.
        """
        with logging_failure(_WHOSE, "all databases"):
            cluster, listed = self._cluster, [] if self._left else list(self._listing())
            try:
                report = owed.read_report(cluster) if cluster and listed else None
            except RejectedError as error:
                if error.reason is Reason.NOT_YET:
                    return False
                raise
            if cluster and report and report.set_id:
                # After a restore, the confirmed rows count too.
                since, sweep = 0 if report.era else owed.UNCONFIRMED, partial(self._sweep, cluster, Sweep())
                for source in listed:
                    if not self._left:
                        with logging_failure(_WHOSE, source.label):
                            drivers.finish(None, each_table(source, _WHOSE, "check_at_ms >= ?", since, sweep, True))
        return True

    async def _sweep(self, cluster: Cluster, rounds: Sweep, table: Database) -> None:
        time.sleep(_BETWEEN_SCHEMAS_SECONDS if table.schema else 0)  # noqa: ASYNC251  # It runs without an event loop.
        # A row that stays is due again at once, so that it is not hidden from a worker or relay with more rights.
        while not self._left and await rounds.run(table, cluster, 0):
            pass
