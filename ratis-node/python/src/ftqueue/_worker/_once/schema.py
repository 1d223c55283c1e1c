"""Creates the table `ftq_once` and the outbox, as `ftq outbox create-tables` does."""

import logging
from contextlib import suppress
from typing import Any

from ..._connection._failures import describe
from ..._outbox import tables
from ..._outbox.drivers import has_code
from .._output import handled
from . import drivers, known
from .database import Database
from .dialects import MYSQL, POSTGRESQL, SQLITE, Dialect

_SCRIPTS = {
    POSTGRESQL: """
CREATE TABLE IF NOT EXISTS ftq_once (
    job_key     VARCHAR(255) COLLATE "C" NOT NULL,
    name        VARCHAR(255) COLLATE "C" NOT NULL,
    jobs        TEXT NOT NULL,
    runs        BIGINT DEFAULT 1 NOT NULL,
    outcome     BYTEA,
    ended       BOOLEAN DEFAULT FALSE NOT NULL,
    keep_ms     BIGINT NOT NULL,
    check_at_ms BIGINT NOT NULL,
    PRIMARY KEY (job_key, name)
);

CREATE INDEX IF NOT EXISTS ftq_once_check ON ftq_once (check_at_ms);
""",
    MYSQL: """
CREATE TABLE IF NOT EXISTS ftq_once (
    job_key     VARBINARY(255) NOT NULL,
    name        VARBINARY(255) NOT NULL,
    jobs        MEDIUMTEXT CHARACTER SET ascii NOT NULL,
    runs        BIGINT NOT NULL DEFAULT 1,
    outcome     MEDIUMBLOB,
    ended       BOOLEAN NOT NULL DEFAULT FALSE,
    keep_ms     BIGINT NOT NULL,
    check_at_ms BIGINT NOT NULL,
    PRIMARY KEY (job_key, name),
    INDEX ftq_once_check (check_at_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC;
""",
    SQLITE: """
CREATE TABLE IF NOT EXISTS ftq_once (
    job_key     TEXT NOT NULL,
    name        TEXT NOT NULL,
    jobs        TEXT NOT NULL,
    runs        INTEGER DEFAULT 1 NOT NULL,
    outcome     BLOB,
    ended       BOOLEAN DEFAULT FALSE NOT NULL,
    keep_ms     INTEGER NOT NULL,
    check_at_ms INTEGER NOT NULL,
    PRIMARY KEY (job_key, name)
);

CREATE INDEX IF NOT EXISTS ftq_once_check ON ftq_once (check_at_ms);
""",
}

log = logging.getLogger("ftqueue")


def statements(dialect: Dialect) -> list[str]:
    return _SCRIPTS[dialect].split(";")[:-1]


def create_once_table(connection: Any) -> Any:
    """Creates the tables of `item.once` unless they exist, and commits. Await it if the connection is async.

    It takes the same connections as `item.once`. Several processes may call it at once. If it gets a blocking engine outside a
    job, that is as good as `add_once_database` while the program keeps the engine.
    """
    if not handled.get():
        known.note(connection)
    return drivers.finish(connection, _create(connection))


async def _create(source: Any) -> None:
    async with drivers.opened(source) as database:
        if await database.is_in_transaction():
            raise RuntimeError("create_once_table commits, but the connection has a transaction open; end that first")
        await _create_unless(database, "SELECT 1 FROM ftq_once WHERE 1 = 0", statements(database.dialect))
        # Only PostgreSQL finds the database's outbox from a tenant's schema, and creates its tables together.
        if database.dialect is not POSTGRESQL or not await _has_outbox(database):
            await _create_outbox(database)


async def _has_outbox(database: Database) -> bool:
    async with database.transaction():
        kind = database.dialect.kind
        return bool(tables.Outbox.of(kind, (await database.execute(tables.locating(kind))).rows[0]).schema)


async def _create_outbox(database: Database) -> None:
    """A user who may create no tables must still be able to run jobs that push nothing."""
    try:
        await _create_unless(database, tables.PROBE, tables.statements(database.dialect.kind))
    except Exception as error:
        if not has_code(error, "42501", 1142):
            raise
        log.warning("once cannot push until 'ftq outbox create-tables' has created the outbox: %s", describe(error))


async def _create_unless(database: Database, probe: str, script: list[str]) -> None:
    # CREATE INDEX would need the table's owner and a lock, even if the index exists.
    with suppress(Exception):
        return await _commit(database, [probe])
    # On PostgreSQL, one of two simultaneous attempts fails.
    with suppress(Exception):
        return await _commit(database, script)
    return await _commit(database, script)


async def _commit(database: Database, script: list[str]) -> None:
    async with database.transaction():
        for statement in script:
            await database.execute(statement)
