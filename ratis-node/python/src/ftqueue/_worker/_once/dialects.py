"""The SQL and the error codes that differ between the databases."""

from dataclasses import dataclass

from ..._connection._failures import MisuseError
from ..._outbox.drivers import DURABLY, has_code
from ..._outbox.tables import SERVER

_MOST_CAUSES = 20


@dataclass(frozen=True)
class Dialect:
    """Parts of statements, with `?` for each parameter."""

    #: Its name in `_outbox`.
    kind: str
    #: The database's time, in milliseconds since 1970.
    now: str
    #: The end of an INSERT of the values `{}`. It waits for a transaction with the same key, and counts 1 only for a new row.
    #: PostgreSQL returns a row instead, which ends with the schema of the table, the search path and the place.
    insert: str
    #: A true condition that makes the commit of its transaction synchronous, and lets its warnings reach the client.
    durably: str = "TRUE"
    #: The table, for a statement that must lock only the rows that it names.
    by_key: str = "ftq_once"
    skip_locked: str = " FOR UPDATE SKIP LOCKED"


POSTGRESQL = Dialect(
    "postgresql",
    "CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000 AS BIGINT)",
    # The condition is true, and marks the transaction.
    f"SELECT {{}} WHERE {DURABLY} AND set_config('ftq.once', 'on', true) <> ''"
    # Without a lock timeout, a wait would notice no interrupt. The odd value marks ours, which the function must not inherit.
    " AND CASE current_setting('lock_timeout') WHEN '0' THEN set_config('lock_timeout', '3001ms', true) <> '' ELSE TRUE END"
    " ON CONFLICT DO NOTHING"
    " RETURNING CASE current_setting('lock_timeout') WHEN '3001ms' THEN set_config('lock_timeout', '0', true) END,"
    " (pg_identify_object_as_address('pg_class'::regclass, to_regclass('ftq_once'), 0)).object_names[1],"
    f" current_setting('search_path'), concat_ws(' ', current_database(), current_user, {SERVER})",
    DURABLY,
)
MYSQL = Dialect(
    "mysql",
    "(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) DIV 1000)",
    # With the shared locks of INSERT IGNORE, two later runs would deadlock.
    "VALUES ({}) ON DUPLICATE KEY UPDATE check_at_ms = check_at_ms + 1",
    by_key="ftq_once FORCE INDEX (PRIMARY)",
)
SQLITE = Dialect(
    "sqlite",
    "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)",
    "VALUES ({}) ON CONFLICT DO NOTHING",
    skip_locked="",
)


def named(vendor: str) -> Dialect:
    """Takes the name that Django or SQLAlchemy has for a database. Raises MisuseError for one that is not supported."""
    if dialect := {"postgresql": POSTGRESQL, "mysql": MYSQL, "mariadb": MYSQL, "sqlite": SQLITE}.get(vendor):
        return dialect
    raise MisuseError(f"once needs PostgreSQL, MySQL, MariaDB or SQLite, not {vendor}")


def is_missing_table(error: BaseException) -> bool:
    return has_code(error, "42P01", 1146, "no such table: ftq_once")


def is_out_of_reach(error: BaseException) -> bool:
    """Tells whether MySQL finds no `ftq_once` that the user may change."""
    return has_code(error, 1146, 1142, 1046)


def is_contention(error: BaseException) -> bool:
    """Tells whether it is a timeout, a deadlock or a failure to serialize."""
    return has_code(error, "55P03", "40P01", "40001", "57014", 1205, 1213, 1020, 1969, "database is locked")


def is_read_only(error: BaseException) -> bool:
    return has_code(error, "25006", 1290, 1792)


def is_aborted(error: BaseException) -> bool:
    """Tells whether PostgreSQL refuses a statement because an earlier one of its transaction has failed."""
    return has_code(error, "25P02")


def is_in_transaction(error: BaseException) -> bool:
    """Tells whether MySQL refuses a SET TRANSACTION because a transaction is open."""
    return has_code(error, 1568)


def is_caused_by_contention(error: BaseException) -> bool:
    """Also sees one that was being handled. InnoDB drops all savepoints at a deadlock, so the rollback to one fails too."""
    for _ in range(_MOST_CAUSES):
        if is_contention(error) or not error.__context__:
            break
        error = error.__context__
    return is_contention(error)
