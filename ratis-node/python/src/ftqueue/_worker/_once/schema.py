"""Creates the table `ftq_once`, as `ftq outbox create-tables` does."""

from contextlib import suppress
from typing import Any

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


def statements(dialect: Dialect) -> list[str]:
    return _SCRIPTS[dialect].split(";")[:-1]


def create_once_table(connection: Any) -> Any:
    """Creates the table of `item.once` unless it exists, and commits. Await it if the connection is async.

    It takes the same connections as `item.once`. Several processes may call it at once.
    """
    known.given.note(connection)
    return drivers.finish(connection, _create(connection))


async def _create(source: Any) -> None:
    async with drivers.opened(source) as database:
        if await database.is_in_transaction():
            raise RuntimeError("create_once_table commits, but the connection has a transaction open; end that first")
        # CREATE INDEX would need the table's owner and a lock, even if the index exists.
        with suppress(Exception):
            return await _commit(database, ["SELECT 1 FROM ftq_once WHERE 1 = 0"])
        # On PostgreSQL, one of two simultaneous attempts fails.
        with suppress(Exception):
            return await _commit(database, statements(database.dialect))
        return await _commit(database, statements(database.dialect))


async def _commit(database: Database, script: list[str]) -> None:
    async with database.transaction():
        for statement in script:
            await database.execute(statement)
