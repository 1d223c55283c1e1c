"""Reads the confirmed rows of owed pushes once after each restore, and gives those that the backup lacks back to the sweep.

The scan's position has a row of its own, so all workers continue one scan.
"""

import logging
from collections.abc import Sequence

from ..._wire import _serials
from ..._wire._serials import SentReport
from ...errors import Moved, Reason, RejectedError
from .._run import Cluster
from . import owed
from .database import Database
from .dialects import MYSQL
from .owed import UNCONFIRMED, Head, blocking
from .row import Change, change_rows

_KEY, _BY_KEY = "ftq.restore", "WHERE job_key = ? AND name = ?"
#: A position is the key and the name of the last row, with a space between them.
_START, _END = " ", "end"

log = logging.getLogger("ftqueue")


async def scan(database: Database, cluster: Cluster, known: SentReport) -> bool:
    """Checks one page, and returns whether more follow."""
    row, dialect = (_KEY, f"{known.set_id:016x} {known.era:08x}"), database.dialect
    async with database.transaction():
        saved = (await database.execute(f"SELECT outcome FROM ftq_once {_BY_KEY} AND outcome IS NOT NULL", *row)).rows
    if (position := bytes(saved[0][0]).decode() if saved else _START) == _END:
        return False
    key, name = position.split(" ", 1)
    after = (
        f"job_key >= ? AND (job_key > ? OR name > ?) AND name LIKE ? AND check_at_ms + 0 < {UNCONFIRMED} ORDER BY job_key, name"
    )
    page = await owed.heads(database, after, key, key, name, owed.pattern_of(known))
    report = await blocking(database.is_async, cluster._execute, _serials.sent([each.serial for each in page]))
    lost, dropped = [], []
    for head, sent in zip(page, report.sent, strict=True):
        if sent or not head.is_decidable_by(report):
            continue
        if await blocking(database.is_async, _is_in_backup, cluster, head):
            lost.append(Change(f"UPDATE {dialect.by_key} SET check_at_ms = {UNCONFIRMED} + {dialect.now}", head.key, head.name))
        else:
            dropped.append(head.key)
    if report.set_id != known.set_id or await change_rows(database, lost, 0, UNCONFIRMED - 1) < len(lost):
        return False
    warn_of_dropped(dropped)
    position = f"{page[-1].key} {page[-1].name}" if len(page) == owed.PAGE_ROWS else _END
    async with database.transaction():
        values = dialect.insert.format(f"?, ?, '', 0, {UNCONFIRMED // 2}")
        await database.execute(f"INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) {values}", *row)
        await database.execute(
            f"UPDATE ftq_once SET outcome = ? {_BY_KEY}", position if dialect is MYSQL else position.encode(), *row
        )
    return position != _END


def warn_of_dropped(keys: Sequence[str]) -> None:
    """Names the jobs that have committed pushes, and that the restore has dropped."""
    if keys:
        problem = "the restored backup lacks jobs whose once has committed; any of their pushes that had not run are lost"
        log.warning("%s: %s", problem, ", ".join(dict.fromkeys(keys)))


def _is_in_backup(cluster: Cluster, head: Head) -> bool:
    try:
        head.read_state(cluster)
    except RejectedError as error:
        if error.reason is Reason.UNKNOWN:
            raise
        return error.reason is Reason.ITEM_GONE or isinstance(error.detail, Moved)
    return True
