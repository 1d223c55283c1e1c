"""The pushes that a framework's hooks make while `once` commits. They are too late for the row.

A retry skips the function, and so the hooks that the function adds. A listener from before the call fires again.
"""

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from .._output import Committed, Entry
from .._presence import warn_once
from .._run import Run
from .database import Database

log = logging.getLogger("ftqueue")


class HookPushes:
    """Of one call. Confined to its thread or task."""

    def __init__(self) -> None:
        self._entries: list[Entry] = []

    @contextmanager
    def during_call(self, run: Run) -> Iterator[None]:
        """Notes what hooks add at the call's other commits, also at that of a skipped function, unless the block raises."""
        entries: list[Entry] = []
        with run.output.noting(entries):
            yield
        self._entries += entries

    @contextmanager
    def at_commit(self, run: Run, database: Database) -> Iterator[None]:
        """Notes what this thread or task adds during the block, which commits the function's transaction."""
        try:
            with run.output.noting(self._entries):
                yield
        except BaseException:
            if self._entries and not database.hooks_follow_commit:
                self._entries.clear()
                problem = "a commit hook of once has pushed, and then the commit or another hook has failed"
                log.error("a job may be lost if this run of item %s fails: %s", run.id, problem)
            raise

    def settle(self, run: Run, is_repeat: bool) -> None:
        """Makes them go with any end of the run. Drops those of a repeated call, unless no earlier run has stored any."""
        if not self._entries:
            return
        with run.output.lock:
            # The function's own have left, and a rollback to a savepoint or another thread's checkpoint may have taken some.
            noted = set(self._entries)
            run.output.remove(left := [each for each in run.output.entries if each in noted])
            if is_repeat and run.effects.follows_stored_pushes:
                return
            for each in left:
                run.add_committed(Committed(run.effects.next_serial(), each.commands, of_hook=True))
        if left and run.policy.may_crash:
            warn_once("a commit hook of once pushes a job, which a crash can lose; push it in the function")
