"""The pushes that a committed effect owes. They have a row of `ftq_once`, with the key of the job and a serial in its name.

The cluster stores the pushes of a serial once. So the effect's own run, each later run and the sweep may all send them.
"""

import asyncio
import math
import os
import re
import secrets
import time
from collections.abc import AsyncIterator, Callable, Sequence
from itertools import count
from typing import Any, NamedTuple, TypeVar
from urllib.parse import unquote_plus
from weakref import WeakKeyDictionary

from ... import commands
from ..._outbox.drivers import text_of
from ..._wire import _checkpoints, _replies, _serials
from ..._wire._serials import SentReport
from ...errors import FtqError
from .._messages import Save
from .._output import Committed, Origin, commands_of
from .._run import Cluster, Run
from . import dialects, outcome, replays
from .database import Database
from .outcome import Outcome
from .row import Row, explaining_missing_table

T = TypeVar("T")

#: Is added to `check_at_ms` until the cluster is known to have the pushes. So the column's index finds these rows, and no
#: cleanup deletes them.
UNCONFIRMED = 1 << 62
#: The `check_at_ms` of a row of which nobody can tell whether it was sent. It is never due.
UNDECIDED = UNCONFIRMED + (1 << 61)
PAGE_ROWS = 500
#: All names are between these two. Those of one job sort in the order of their commits.
FIRST, _LAST = "ftq.pushes ", "ftq.pushes!"

_NAME = re.compile(r"ftq\.pushes ([0-9a-f]{16}) [0-9a-f]{8} ([0-9a-f]{16}) [0-9a-f]{16}")
#: For the difference between the clocks of database and cluster, and the pause of a postponed row.
_MARGIN_MILLIS = 120_000
#: Each has up to 1 MiB.
_CLAIMED_AT_ONCE = 16
_CLAIM_ATTEMPTS = 5
_FRESH_SECONDS = 10


class Head(NamedTuple):
    """A row without its commands. `now` is the database's time plus UNCONFIRMED."""

    key: str
    name: str
    job: str
    check_at: int
    now: int
    taken_millis: int
    serial: int

    def is_decidable_by(self, report: SentReport) -> bool:
        """Tells whether the cluster would still know the serial if it had been sent."""
        seen_unsent = self.check_at - UNCONFIRMED - _MARGIN_MILLIS if UNCONFIRMED <= self.check_at < UNDECIDED else 0
        return not report.forgotten_millis or report.forgotten_millis < max(self.taken_millis, seen_unsent)

    def read_state(self, cluster: Cluster) -> str:
        """Returns that of the row's job. Blocks, and raises like `status`."""
        key, _, queue = self.job.partition(" ")
        return cluster._execute(commands.status(unquote_plus(queue), key.partition("@")[0])).state


class _OfCluster:
    """What the runs of one process share."""

    def __init__(self) -> None:
        #: Consecutive serials take one range in the cluster.
        self.serials = count(_random_serial())
        self.report: SentReport | None = None
        self.read_at, self.lease_from = -math.inf, -1


_clusters: WeakKeyDictionary[Cluster, _OfCluster] = WeakKeyDictionary()
os.register_at_fork(after_in_child=_clusters.clear)


def _random_serial() -> int:
    return 1 + secrets.randbits(62)


def _shared(cluster: Cluster) -> _OfCluster:
    return _clusters.get(cluster) or _clusters.setdefault(cluster, _OfCluster())


def next_serial(cluster: Cluster) -> int:
    """Returns a serial that nothing else gets."""
    return next(_shared(cluster).serials)


async def blocking(suspends: bool, call: Callable[..., T], *arguments: Any) -> T:
    """Makes a call that waits for the cluster."""
    return await asyncio.to_thread(call, *arguments) if suspends else call(*arguments)


async def recent_report(run: Run, suspends: bool, named: bool = True) -> SentReport | None:
    """Returns None in a test. With `named`, it gives the cluster's set an id if that has none."""
    if not run.cluster:
        return None
    shared = _shared(run.cluster)
    usable = shared.lease_from == run.lease_from and not (named and shared.report and not shared.report.set_id)
    if usable and time.monotonic() < shared.read_at + _FRESH_SECONDS:
        return shared.report
    shared.read_at, report = time.monotonic(), shared.report
    try:
        report = await blocking(suspends, read_report, run.cluster, named)
    except FtqError:
        if not usable:
            raise
    shared.report, shared.lease_from, shared.read_at = report, run.lease_from, time.monotonic()
    return report


def read_report(cluster: Cluster, named: bool = False) -> SentReport:
    while not (report := cluster._execute(_serials.sent([]))).set_id and named:
        cluster._execute(_serials.propose_id(_random_serial()))
    return report


def may_be_repeat(run: Run, report: SentReport | None) -> bool:
    """Returns False if it is certain that the job has not run before, also not before a restore. Takes its `recent_report`."""
    queue_id, number, delivery = run.item.lease
    return report is not None and (delivery > 1 or run.id != _replies._item_id(queue_id, number, report.era))


async def insert(run: Run, report: SentReport, effect: Row, steps: Sequence[Any], suspends: bool) -> Committed:
    """Adds the row in the transaction of its effect."""
    assert run.cluster
    serial = await blocking(suspends, run.serial_of_parent) if run.serial_of_parent else next_serial(run.cluster)
    name = f"{_prefix(run)}{serial:016x} {report.set_id:016x}"
    run.effects.in_doubt[effect.identity] = name, set()
    await effect.insert_beside(run.item.idempotency_key, name, Outcome(b"null", None, steps, serial).encode(None), UNCONFIRMED)
    return Committed(serial, _serials.guarded(serial, steps))


def _prefix(run: Run) -> str:
    return f"{FIRST}{run.taken_millis:016x} {run.item.lease.delivery:08x} "


def pattern_of(report: SentReport) -> str:
    """Returns a pattern of SQL's LIKE for the names of one cluster."""
    return f"{FIRST}% {report.set_id:016x}"


async def heads(database: Database, condition: str, *parameters: object) -> list[Head]:
    """Reads one page in a transaction of its own. `{now}` in the condition is as in a Head."""
    now = f"{UNCONFIRMED} + {database.dialect.now}"
    sql = f"SELECT job_key, name, jobs, check_at_ms, {now} FROM ftq_once WHERE {condition.format(now=now)} LIMIT {PAGE_ROWS}"
    async with database.transaction():
        with explaining_missing_table():
            rows = (await database.execute(sql, *parameters)).rows
    return [
        Head(text_of(key), parts[0], text_of(job), int(check_at), int(at), int(parts[1], 16), int(parts[2], 16))
        for key, name, job, check_at, at in rows
        if (parts := _NAME.fullmatch(text_of(name)))
    ]


async def unsent(
    database: Database, cluster: Cluster, key: str, after: str, before: str = _LAST
) -> AsyncIterator[tuple[str, Committed | None]]:
    """Yields what a job owes, in order, each with the name up to which all is yielded. It holds no lock meanwhile."""
    while page := await heads(database, "job_key = ? AND name > ? AND name < ? ORDER BY name", key, after, before):
        report = await blocking(database.is_async, cluster._execute, _serials.sent([each.serial for each in page]))
        missing = [each for each, sent in zip(page, report.sent, strict=True) if not sent and each.is_decidable_by(report)]
        for at in range(0, len(missing), _CLAIMED_AT_ONCE):
            for claimed in await _claim(database, missing[at : at + _CLAIMED_AT_ONCE]):
                yield claimed
        yield (after := page[-1].name), None
        if len(page) < PAGE_ROWS:
            return


async def _claim(database: Database, rows: Sequence[Head]) -> list[tuple[str, Committed]]:
    """A worker that starts sweeps these rows meanwhile. Above READ COMMITTED, that must not cost the job an attempt."""
    for _ in range(_CLAIM_ATTEMPTS - 1):
        try:
            return await _claim_once(database, rows)
        except Exception as error:
            if not dialects.is_outdated(error):
                raise
    return await _claim_once(database, rows)


async def _claim_once(database: Database, rows: Sequence[Head]) -> list[tuple[str, Committed]]:
    """A commit can be visible before the disk or the standby has it. This one writes, and so waits for both."""
    claimed, by_key = [], "WHERE job_key = ? AND name = ?"
    async with database.transaction():
        for key, name, *_ in rows:
            await database.execute(f"UPDATE ftq_once SET runs = runs + 1 {by_key} AND {database.dialect.durably}", key, name)
            for (stored,) in (await database.execute(f"SELECT outcome FROM ftq_once {by_key}", key, name)).rows:
                if not (found := outcome.decode(bytes(stored), None)):
                    raise RuntimeError(f"the row {name!r} of ftq_once is damaged or of a later version; upgrade this worker")
                claimed.append((name, Committed(found.serial, _serials.guarded(found.serial, found.steps, late=True))))
    return claimed


async def adopt(run: Run, database: Database, is_repeat: bool = True, found: tuple[str, str] | None = None) -> None:
    """Adds to the run what only this table has: the pushes of earlier runs, and of its own commits that have seemed to fail.

    It reads each table once, and again after a call has `found` its effect: that commit may have ended while the call waited.
    """
    cluster, doubts, through = run.cluster, run.effects.in_doubt, run.effects.adopted_through
    if not cluster or not (is_repeat or doubts):
        return

    async def read(after: str, before: str, origin: Origin) -> str:
        async for name, committed in unsent(database, cluster, run.item.idempotency_key, after, before):
            after = name
            if committed:
                await add(run, committed, database.is_async, origin)
        return after

    place = await _place_of(database)
    for effect, (name, asked) in list(doubts.items()):
        if place not in asked or effect == found:
            await read(name[:-1], name + "!", Origin.LATE)
            asked.add(place)
    if is_repeat and place not in through:
        await replays.find(run, database)
        through[place] = await read(FIRST, _LAST, Origin.LATE if found else Origin.EARLIER_RUN)
    elif found:
        through[place] = await read(through[place], _prefix(run), Origin.LATE)


async def _place_of(database: Database) -> object:
    """Returns the same for all connections to one table. It asks each time, since a job may switch to its tenant's schema."""
    async with database.transaction():
        return database.schema, *(await database.execute(database.dialect.identity)).rows[0]


async def add(run: Run, committed: Committed, suspends: bool, origin: Origin = Origin.CALL) -> None:
    """Adds owed commands to the run, and sends the oldest if they fill a request. Then it raises like a checkpoint."""
    effects, output = run.effects, run.output
    if origin is not Origin.CALL and output.owes(committed.serial):
        return
    run.add_committed(committed, origin)
    effects.owed_steps += len(committed.commands)
    effects.owed_bytes += _serials.size_of(committed.commands)
    if effects.owed_steps < _serials.MOST_STEPS and effects.owed_bytes < _serials.MOST_BYTES:
        return
    with output.lock:
        owed = [each for each in output.entries if each.is_owed]
        fitting = _serials.count_fitting([each.commands for each in owed])
        first = owed[:fitting] if fitting < len(owed) else []
        staying = commands_of(owed[len(first) :])
        effects.owed_steps, effects.owed_bytes = len(staying), _serials.size_of(staying)
        if not first:
            return
        serials = [each.committed.serial for each in first if each.committed]
        answer = run.ask(Save(_checkpoints.ONCE, b"", commands_of(first), owed=serials))
        output.remove(first)
    await run.verdict(answer, suspends)
