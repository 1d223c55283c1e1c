"""Confirms the rows of owed pushes that the cluster has, and sends those that no run of their job will send."""

import logging
import math
import time

from ... import commands
from ..._wire import _serials
from ...errors import Moved, Reason, RejectedError
from .._run import Cluster
from . import owed, restore
from .database import Database
from .owed import UNCONFIRMED, UNDECIDED, Head, blocking
from .row import CHECKS_PER_KEEP, Change, change_rows

#: A round runs inside the call of another job.
_SENDING_SECONDS = 2.0
#: So long after its take, a job whose status cannot be read is no longer waited for.
_UNKNOWN_JOB_MILLIS = 600_000
_WARNING_SECONDS = 60

log = logging.getLogger("ftqueue")


class Sweep:
    """Any number of threads, workers and relays may run rounds at once."""

    def __init__(self) -> None:
        self._warned_at = self._rests_until = -math.inf

    async def run(self, database: Database, cluster: Cluster, pause_millis: int) -> bool:
        """Does one round, and returns whether the next should follow at once. A row that stays is due again after the pause."""
        known = await blocking(database.is_async, owed.read_report, cluster)
        if not known.set_id or time.monotonic() < self._rests_until:
            return False
        scans_on = bool(known.era) and await restore.scan(database, cluster, known)
        return await self._check_due(database, cluster, known, pause_millis) or scans_on

    async def _check_due(self, database: Database, cluster: Cluster, known: _serials.SentReport, pause_millis: int) -> bool:
        ours = f"check_at_ms BETWEEN {UNCONFIRMED} AND {{now}} AND name LIKE ? ORDER BY check_at_ms"
        if not (due := await owed.heads(database, ours, owed.pattern_of(known))):
            return False
        report = await blocking(database.is_async, cluster._execute, _serials.sent([each.serial for each in due]))
        if report.set_id != known.set_id:
            return False
        update, now = f"UPDATE {database.dialect.by_key} SET check_at_ms = ", database.dialect.now
        confirm, postpone = f"{update}{now} + keep_ms / {CHECKS_PER_KEEP}", f"{update}{UNCONFIRMED + pause_millis} + {now}"
        changes, settled_jobs, deadline = [], {}, time.monotonic() + _SENDING_SECONDS
        for head, sent in zip(due, report.sent, strict=True):
            if not sent and not head.is_decidable_by(report):
                line = "the cluster no longer knows whether it has pushes of job %s; send or drop them with 'ftq outbox unsent'"
                log.error(line, head.key)
                changes.append(Change(f"{update}{UNDECIDED}", head.key, head.name))
                continue
            if not sent and head.key not in settled_jobs and time.monotonic() < deadline:
                settled_jobs[head.key] = await self._settle(database, cluster, head)
            if sent or head.key in settled_jobs:
                changes.append(Change(confirm if sent or settled_jobs[head.key] else postpone, head.key, head.name))
        if time.monotonic() > deadline:
            self._rests_until = time.monotonic() + pause_millis / 1000
        await change_rows(database, changes, UNCONFIRMED, due[0].now)
        return len(due) == owed.PAGE_ROWS and sum(report.sent) >= owed.PAGE_ROWS / 2

    async def _settle(self, database: Database, cluster: Cluster, head: Head) -> bool:
        """Returns whether the row's job owes nothing any more."""
        try:
            if will_run := await blocking(database.is_async, _will_run, cluster, head):
                return False
            async for _, committed in owed.unsent(database, cluster, head.key, owed.FIRST):
                if committed:
                    # A job that may still run keeps the members of its batch.
                    steps = _serials.guarded(committed.serial, committed.commands[1:], late=will_run is False)
                    await blocking(database.is_async, cluster._execute, commands.transaction(steps))
        except (RejectedError, RuntimeError, ValueError) as error:
            if isinstance(error, RejectedError) and error.reason is Reason.NO_SUCH_ITEM:
                # They have probably run before the restore.
                restore.warn_of_dropped([head.key])
                return True
            if time.monotonic() > self._warned_at + _WARNING_SECONDS:
                self._warned_at = time.monotonic()
                log.warning("the pushes of job %s wait in ftq_once: %s; see 'ftq outbox unsent'", head.key, error)
            return False
        return True


def _will_run(cluster: Cluster, head: Head) -> bool | None:
    """Returns None if that has been unknown for too long."""
    try:
        return head.read_state(cluster) not in ("done", "cancelled", "dead")
    except RejectedError as error:
        if error.reason is Reason.ACCESS_DENIED or isinstance(error.detail, Moved):
            return head.now - UNCONFIRMED - head.taken_millis < _UNKNOWN_JOB_MILLIS or None
        if error.reason in (Reason.ITEM_GONE, Reason.NO_SUCH_QUEUE):
            return False
        raise
