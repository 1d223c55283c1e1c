"""Honours the pushes that workers of 0.6.0 to 0.9.0 have stored in `ftq_once`. Such workers may still run beside this one.

An effect's own row can have pushes. Its job replays them when it calls `once` again, and remembers their serial in a checkpoint.

From 0.7.0 on, most pushes have a further row, with the key of their job and a serial in its name. The cluster stores the pushes
of a serial once, so any number of workers may send them. The sweep does so when their job has ended.
"""

import json
import logging
import math
import re
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple
from urllib.parse import unquote_plus

from ... import commands
from ..._connection._failures import describe
from ..._connection._forms import execute
from ..._outbox.drivers import text_of
from ..._outbox.sent import Report, send_once, sent_report
from ..._wire import _checkpoints, _pushes, _replies
from ..._wire._codec import MALFORMED, Reader, sized
from ...commands import Command
from ...errors import FtqError, Moved, Reason, RejectedError
from .._messages import Save
from .._run import Cluster, Run
from . import dialects, drivers, outcome, schemas
from .database import Database
from .outcome import Outcome
from .row import CHECKS_PER_KEEP, Change, change_rows
from .sources import Source

#: Is added to `check_at_ms` until the cluster is known to have the pushes. So no cleanup deletes these rows.
UNCONFIRMED = 1 << 62
#: The `check_at_ms` of a row about which an operator must decide. It is never due.
_UNDECIDED = UNCONFIRMED + (1 << 61)
#: The names of one job sort in the order of their commits.
_NAME = re.compile(r"ftq\.pushes ([0-9a-f]{16}) [0-9a-f]{8} ([0-9a-f]{16}) [0-9a-f]{16}")
_PAGE_ROWS = 500
#: For the difference between the clocks of database and cluster.
_MARGIN_MILLIS = 120_000
#: So long after its take, a job whose status cannot be read is no longer waited for.
_UNKNOWN_JOB_MILLIS = 600_000
_WARNING_SECONDS = 60

log = logging.getLogger("ftqueue")
_warned_at = -math.inf


def commands_of(found: Outcome, batch: str | None) -> list[Command[Any]]:
    """Those for the job's batch at that time, which may have ended, now go to `batch`. Raises RuntimeError for damaged ones."""
    try:
        return [_command(each, found.batch, (batch or "").encode()) for each in found.commands]
    except MALFORMED:
        raise RuntimeError("the pushes in an outcome of once are damaged") from None


def _command(encoded: bytes, former: bytes, batch: bytes) -> Command[Any]:
    if push := _pushes.read_push(encoded):
        return push.command(_pushes.in_batch(push, batch) if push.tags.get(_pushes.BATCH_TAG) == former else encoded)
    if encoded[0] in _pushes.OPEN_BATCH:
        reader = Reader(encoded, 1)
        _name, _queue, _follow_up, _within = reader.sized(1), reader.sized(1), reader.sized(4), reader.take(8)
        if former and encoded[reader.at :].startswith(parent := sized(1, former)):
            encoded = encoded[: reader.at] + sized(1, batch) + encoded[reader.at + len(parent) :]
    elif encoded[0] != _pushes.CLOSE_BATCH:
        raise ValueError("a handler cannot add this command")
    return Command(encoded, _replies.changed)


# ---- The pushes in an effect's own row.


async def replay(run: Run, found: Outcome, suspends: bool) -> None:
    """Is called after the commit of a call that has found its job's row. Raises like a checkpoint."""
    if not found.commands or found.for_other_jobs:
        return
    # `[FIRST, COUNT, FIRST, COUNT, ...]`
    flat = json.loads(run.saved.get(_checkpoints.ONCE, b"[]"))
    ranges = list(zip(flat[::2], flat[1::2], strict=False))
    if any(first <= found.serial < first + count for first, count in ranges):
        return
    steps = commands_of(found, run.item.batch)
    # Another batch may be opened only with the acknowledgement.
    if not found.serial or {_pushes.needed_batch(each).decode() for each in steps} - {"", run.item.batch}:
        for each in steps:
            run.add(each)
        return
    flat = []
    for first, count in sorted([*ranges, (found.serial, 1)]):
        flat[-2:] = [flat[-2], flat[-1] + count] if flat and first == flat[-2] + flat[-1] else [*flat[-2:], first, count]
    await run.verdict(run.ask(Save(_checkpoints.ONCE, _checkpoints.encode(_checkpoints.ONCE, flat), steps)), suspends)


# ---- The rows of pushes.


class _Head(NamedTuple):
    """A row without its commands. `now` is the database's time plus UNCONFIRMED."""

    key: str
    name: str
    job: str
    check_at: int
    now: int
    taken_millis: int
    serial: int

    def is_decidable_by(self, report: Report) -> bool:
        """Tells whether the cluster would still know the serial if it had been sent."""
        return report.forgotten_millis < max(1, self.taken_millis, self.check_at - UNCONFIRMED - _MARGIN_MILLIS)


async def has_unsent(database: Database, job_key: str) -> bool:
    """Tells whether the job has a row that waits for the sweep."""
    sql = f"SELECT 1 FROM ftq_once WHERE job_key = ? AND check_at_ms BETWEEN {UNCONFIRMED} AND {_UNDECIDED - 1} LIMIT 1"
    return bool((await database.execute(sql, job_key)).rows)


def sweep_source(cluster: Cluster, source: Source, goes_on: Callable[[], bool]) -> None:
    """Blocks, and logs failures. It does not connect if the cluster has seen no `once`."""

    async def visit() -> None:
        with source.connect() as connection:
            if connection is None:
                return
            async with drivers.opened(connection) as database:
                named = await schemas.named(database, source.schemas)
                for schema in [*await schemas.with_row(database, named, "check_at_ms >= ?", UNCONFIRMED), ""]:
                    with _logging_failure(f"the schema {schema!r}" if schema else source.label):
                        await sweep(schemas.within(database, schema), cluster, set_id, goes_on)

    with _logging_failure(source.label):
        if set_id := cluster._execute(sent_report([])).set_id:
            drivers.finish(None, visit())


@contextmanager
def _logging_failure(place: str) -> Iterator[None]:
    try:
        yield
    except Exception as error:
        # The worker reports an outage. Without the table nothing is stored, and a replica has the rows of its primary.
        is_no_news = (
            isinstance(error, (FtqError, FileNotFoundError)) or dialects.is_read_only(error) or dialects.is_missing_table(error)
        )
        level = logging.DEBUG if is_no_news else logging.WARNING
        log.log(level, "any pushes of earlier releases wait in ftq_once of %s: %s", place, describe(error))


async def sweep(database: Database, cluster: Cluster, set_id: int, goes_on: Callable[[], bool]) -> None:
    """Visits the unconfirmed rows of this cluster, those of each job in their order. It holds no lock while it asks."""
    update, now = f"UPDATE {database.dialect.by_key} SET check_at_ms = ", database.dialect.now
    after, waiting_job = ("", ""), ""
    while goes_on() and (page := await _heads(database, set_id, *after)):
        report, changes = await execute(cluster, sent_report([each.serial for each in page]), database.is_async), []
        if report.set_id != set_id:
            return
        for head, is_sent in zip(page, report.sent, strict=True):
            sent: bool | None = is_sent or (False if head.is_decidable_by(report) else None)
            if sent is False and head.key != waiting_job and goes_on():
                sent = await _send_if_ended(database, cluster, head)
            if sent is None:
                line = "nobody can tell whether the pushes of job %s have run; send or drop them with 'ftq outbox unsent'"
                log.error(line, head.key)
            waiting_job = head.key if sent is False else waiting_job
            times = {True: f"{now} + keep_ms / {CHECKS_PER_KEEP}", False: f"{UNCONFIRMED} + {now}", None: _UNDECIDED}
            changes.append(Change(f"{update}{times[sent]}", head.key, head.name))
        await change_rows(database, changes, UNCONFIRMED, _UNDECIDED - 1)
        after = page[-1].key, page[-1].name


async def _heads(database: Database, set_id: int, key: str, name: str) -> list[_Head]:
    # The product keeps the planner from reading the whole table in the order of its key.
    sql = (
        f"SELECT job_key, name, jobs, check_at_ms, {UNCONFIRMED} + {database.dialect.now} FROM ftq_once"
        f" WHERE check_at_ms BETWEEN {UNCONFIRMED} AND {_UNDECIDED - 1} AND name LIKE ?"
        f" AND (job_key, name) > (?, ?) ORDER BY check_at_ms * 0, job_key, name LIMIT {_PAGE_ROWS}"
    )
    async with database.transaction():
        rows = (await database.execute(sql, f"ftq.pushes % {set_id:016x}", key, name)).rows
    return [
        _Head(text_of(key), parts[0], text_of(job), int(check_at), int(at), int(parts[1], 16), int(parts[2], 16))
        for key, name, job, check_at, at in rows
        if (parts := _NAME.fullmatch(text_of(name)))
    ]


async def _send_if_ended(database: Database, cluster: Cluster, head: _Head) -> bool | None:
    """Returns whether the cluster has the pushes now; None if a restore has dropped their job, so that they may have run."""
    global _warned_at
    try:
        if will_run := await _will_run(cluster, head, database.is_async):
            return False
        # A commit can be visible before the disk or the standby has it. This one writes, and so waits for both.
        async with database.transaction():
            by_key = "WHERE job_key = ? AND name = ?"
            await database.execute(f"UPDATE ftq_once SET runs = runs + 1 {by_key} AND {database.dialect.durably}", *head[:2])
            rows = (await database.execute(f"SELECT outcome FROM ftq_once {by_key}", *head[:2])).rows
        for (column,) in rows:
            if not (found := outcome.decode(bytes(column))):
                raise RuntimeError(f"the row {head.name!r} is damaged")
            # A job that may still run keeps the members of its batch.
            steps = [send_once(found.serial, len(found.commands), late=will_run is False), *commands_of(found, None)]
            await execute(cluster, commands.transaction(steps), database.is_async)
    except (RejectedError, RuntimeError, ValueError) as error:
        if isinstance(error, RejectedError) and error.reason is Reason.NO_SUCH_ITEM:
            return None
        if time.monotonic() > _warned_at + _WARNING_SECONDS:
            _warned_at = time.monotonic()
            log.warning("the pushes of job %s wait in ftq_once: %s; see 'ftq outbox unsent'", head.key, error)
        return False
    return True


async def _will_run(cluster: Cluster, head: _Head, suspends: bool) -> bool | None:
    """Returns None if that has been unknown for too long."""
    key, _, queue = head.job.partition("\n")[0].partition(" ")
    try:
        job = await execute(cluster, commands.status(unquote_plus(queue), key.partition("@")[0]), suspends)
        return job.state not in ("done", "cancelled", "dead")
    except RejectedError as error:
        if error.reason is Reason.ACCESS_DENIED or isinstance(error.detail, Moved):
            return head.now - UNCONFIRMED - head.taken_millis < _UNKNOWN_JOB_MILLIS or None
        if error.reason in (Reason.ITEM_GONE, Reason.NO_SUCH_QUEUE):
            return False
        raise
