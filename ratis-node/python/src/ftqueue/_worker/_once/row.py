"""The statements on the rows of `ftq_once`."""

import logging
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import Any, NamedTuple

from ..._connection._failures import describe
from ..._outbox.drivers import BY_KEY_IS_SAFE, quoted, text_of
from ...errors import WorkerFaultError
from .._presence import warn_once
from .._search_path import Switches
from . import dialects, schemas
from .database import Database
from .dialects import MYSQL, POSTGRESQL

#: A row whose job has not ended is checked so many times within its `keep_ms`.
CHECKS_PER_KEEP = 24
#: Begins a line of the column `jobs` that has the id of a cluster in place of a time. To 0.9.0, that is a job which is gone.
CLUSTER = "2147483647-0@"

_MOST_JOBS = _CHANGED_AT_ONCE = 100
_BY_KEY = "WHERE job_key = ? AND name = ?"
#: At SERIALIZABLE an UPDATE would lock the index page on which other jobs insert, and make them fail.
#: This does nothing unless the transaction has the mark of our INSERT, so it never adds a row.
_STORE_BY_UPSERT = (
    "INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) SELECT ?, ?, '', 0, 0"
    " WHERE current_setting('ftq.once', true) = 'on' ON CONFLICT (job_key, name) DO UPDATE SET outcome = ?"
)
_STILL_CURRENT = " RETURNING to_regclass('ftq_once') = to_regclass(?), current_setting('search_path')"
_SWITCHED = (
    "the function of once has left its connection in another schema, where a retry would not find its row; nothing is"
    " committed. Choose the tenant before once, or "
)
#: The cleanup may never see a tenant's table. So another job replaces a row that the cleanup would delete now, or a copy
#: (no runs; in 0.7.0, no `keep_ms`) that is older than its `keep_ms`. Any other row may be all that protects a dead letter.
_REPLACE_OLD_COPY = (
    "ON CONFLICT (job_key, name) DO UPDATE SET jobs = excluded.jobs, keep_ms = excluded.keep_ms,"
    " check_at_ms = excluded.check_at_ms, outcome = excluded.outcome, ended = FALSE, runs = 0"
    f" WHERE strpos(ftq_once.jobs, split_part(excluded.jobs, chr(10), 1)) = 0"
    f" AND {POSTGRESQL.now} >= ftq_once.check_at_ms + CASE"
    " WHEN ftq_once.ended THEN 0 WHEN ftq_once.runs = 0 OR ftq_once.keep_ms = 0 THEN ftq_once.keep_ms END"
)

log = logging.getLogger("ftqueue")


class MissingTableError(WorkerFaultError):
    """The database has no table `ftq_once`."""


class RowGoneError(Exception):
    """The cleanup has deleted the row between two statements."""


class Row:
    """`job` has the lines of the column `jobs` that name the running job and its cluster; none if that is unknown."""

    def __init__(self, database: Database, key: str, name: str, job: Sequence[str], keep_millis: int) -> None:
        self._database, self._job, self._keep_millis = database, "\n".join(job), keep_millis
        self._check_at = f"{database.dialect.now} + {keep_millis // CHECKS_PER_KEEP}"
        self.identity = key, name
        #: The table that has the row. The function may switch the connection to another.
        self.table = database
        self.switches, self._search_path = Switches(), ""
        #: Tells the database and its search path from others, if the INSERT has returned them.
        self.place: object = None
        #: The function has ended in another schema.
        self.has_switched = False
        # MySQL would put '?' for each character that the connection's character set lacks.
        self._key = (key.encode(), name.encode()) if database.dialect is MYSQL else (key, name)

    async def insert(self) -> bool:
        """Returns whether this is the first run. Waits while another run has the row."""
        values = self._database.dialect.insert.format(f"?, ?, ?, {self._keep_millis}, {self._check_at}")
        sql = f"INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) {values}"
        with explaining_missing_table():
            answer = await self._database.execute(sql, *self._key, self._job)
        if answer.rows:
            _, schema, self._search_path, database = answer.rows[0]
            self.place = database, self._search_path
            self.table = schemas.within(self._database, schema)
        return answer.changed == 1 or bool(answer.rows)

    def _binary(self, data: bytes) -> tuple[str, object]:
        return ("UNHEX(?)", data.hex()) if self._database.dialect is MYSQL else ("?", data)

    async def store(self, outcome: bytes) -> bool:
        """Returns False if the transaction that inserted the row has rolled back.

        Raises RuntimeError if it has failed, or if the function has left the connection where a later run would not find the row.
        """
        execute, dialect = self.table.execute, self._database.dialect
        mark, value = self._binary(outcome)
        sql = f"UPDATE ftq_once SET outcome = {mark} {_BY_KEY} AND outcome IS NULL"
        try:
            if dialect is POSTGRESQL:
                own = '"' + self.table.schema.replace('"', '""') + '".ftq_once'
                rows = (await execute(_STORE_BY_UPSERT + _STILL_CURRENT, *self._key, outcome, own)).rows
                rows = rows or (await execute(sql + _STILL_CURRENT, value, *self._key, own)).rows
                self.has_switched = bool(rows) and not rows[0][0]
                path_has_changed = bool(rows) and rows[0][1] != self._search_path
                if self.has_switched and not self.switches.are_local(path_has_changed):
                    await self._copy_to_current_table(outcome)
                return bool(rows)
            if (await execute(sql, value, *self._key)).changed == 1:
                return True
        except Exception as error:
            if dialects.is_aborted(error):
                raise RuntimeError(
                    "the transaction of once has failed inside the function; let errors of the database pass, or use a savepoint"
                ) from None
            if not dialects.is_out_of_reach(error) or await self._is_in(self.table):
                raise
        if await self._return_to_row():
            raise RuntimeError(_SWITCHED + "switch back before the function returns")
        return False

    async def _copy_to_current_table(self, outcome: bytes) -> None:
        """Lets a later run find the row both on a new connection, and on this one if PostgreSQL keeps the function's switch."""
        execute = self._database.execute
        if not (await execute("SELECT has_table_privilege(to_regclass('ftq_once'), 'INSERT')")).rows[0][0]:
            raise RuntimeError(_SWITCHED + "switch only by executing SET LOCAL search_path")
        # At SERIALIZABLE, a SELECT of the row would lock the index page on which other jobs insert.
        values = f"?, ?, ?, {self._keep_millis}, {self._check_at}, ?, 0"
        copy = f"INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms, outcome, runs) VALUES ({values})"
        if (await execute(f"{copy} {_REPLACE_OLD_COPY}", *self._key, self._job, outcome)).changed != 1:
            raise RuntimeError(
                "the function of once has switched to a schema whose ftq_once already has its row, so it has committed before;"
                " nothing is committed again. Choose the tenant before once"
            )
        warn_once(
            "the function of once may have left its connection in another schema, where later jobs would begin."
            " Choose the tenant before once, or switch by executing SET LOCAL search_path"
        )

    async def is_lost(self) -> bool:
        """Tells whether the inserted row was rolled back. Returns False if the transaction or the connection has failed."""
        try:
            return not await self._is_in(self.table) and not await self._return_to_row()
        except Exception:
            return False

    async def _return_to_row(self) -> bool:
        """Undoes a USE, which no rollback does. Returns False if no database of MySQL has the row."""
        database = self._database
        for schema in await schemas.with_table(database) if database.dialect is MYSQL else ():
            with suppress(ValueError):
                if await self._is_in(schemas.within(database, schema)):
                    await database.execute(f"USE {quoted(database.dialect.kind, schema)}")
                    return True
        return False

    async def _is_in(self, table: Database) -> bool:
        try:
            return bool((await table.execute(f"SELECT 1 FROM ftq_once {_BY_KEY} AND outcome IS NULL", *self._key)).rows)
        except Exception as error:
            if dialects.is_out_of_reach(error):
                return False
            raise

    async def mark_incomplete(self) -> None:
        """Commits the row without an outcome, so that each later run stops at it. Logs a failure."""
        try:
            async with self._database.transaction():
                await self.insert()
        except Exception as error:
            log.warning("once could not mark its row as incomplete: %s", describe(error))

    async def reuse(self) -> tuple[bytes | None, bool]:
        """Returns the stored outcome, and whether the running job has committed it.

        Its write makes our commit wait until the first run's is on disk and on the standby.
        """
        execute = self._database.execute
        changes = f"runs = runs + 1, ended = FALSE, keep_ms = {self._keep_millis}, check_at_ms = {self._check_at}"
        if not (await execute(f"UPDATE ftq_once SET {changes} {_BY_KEY}", *self._key)).changed:
            raise RowGoneError
        outcome, jobs = (await execute(f"SELECT outcome, jobs FROM ftq_once {_BY_KEY}", *self._key)).rows[0]
        if (lines := list(dict.fromkeys(lines_of(jobs) + lines_of(self._job)))) != lines_of(jobs):
            if len(lines) > _MOST_JOBS and (later := [each for each in lines[1:] if not each.startswith(CLUSTER)]):
                lines.remove(later[0])
            await execute(f"UPDATE ftq_once SET jobs = ? {_BY_KEY}", "\n".join(lines), *self._key)
        return None if outcome is None else bytes(outcome), text_of(jobs).startswith(self._job.partition(" ")[0] + " ")


def lines_of(jobs: str | bytes) -> list[str]:
    """Splits the column `jobs`. Each line has an idempotency key, a space and the URL-encoded name of a queue."""
    return text_of(jobs).splitlines()


@contextmanager
def explaining_missing_table() -> Iterator[None]:
    try:
        yield
    except Exception as error:
        if dialects.is_missing_table(error):
            raise MissingTableError(
                "the database lacks the table ftq_once; create it with 'ftq outbox create-tables',"
                " ftqueue.create_once_table(connection), or Django's 'manage.py migrate'"
            ) from None
        raise


class Change(NamedTuple):
    """An UPDATE or DELETE without its condition, and its row."""

    statement: str
    key: object
    name: object


async def change_rows(database: Database, changes: Sequence[Change], due_from: int, due_until: int) -> int:
    """Changes those rows that are still due, and commits. It skips locked ones, so that a frozen worker holds up no other."""

    async def execute(sql: str, rows: Sequence[Sequence[Any]], end: str = "") -> Any:
        # The sum keeps the planner from the index of that column, where all due rows would be read.
        keys = " OR ".join(["job_key = ? AND name = ?"] * len(rows))
        sql += f" WHERE check_at_ms + 0 BETWEEN {due_from} AND {due_until} AND ({keys}){end}"
        return await database.execute(sql, *(part for row in rows for part in row))

    changed, dialect = 0, database.dialect
    async with database.transaction():
        if dialect is MYSQL:
            # REPEATABLE READ would lock the gap of a row that another worker has deleted.
            for sql in ("ROLLBACK", "SET TRANSACTION ISOLATION LEVEL READ COMMITTED", "BEGIN"):
                await database.execute(sql)
        for statement in {each.statement for each in changes}:
            alike = [each[1:] for each in changes if each.statement == statement]
            for at in range(0, len(alike), _CHANGED_AT_ONCE):
                rows = alike[at : at + _CHANGED_AT_ONCE]
                if dialect.skip_locked:
                    rows = (await execute(f"SELECT job_key, name FROM {dialect.by_key}", rows, dialect.skip_locked)).rows
                changed += (await execute(BY_KEY_IS_SAFE * (dialect is MYSQL) + statement, rows)).changed if rows else 0
    return changed
