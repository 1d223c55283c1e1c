"""What the outbox and `once` must know of the drivers of databases. It imports none of them."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from functools import lru_cache
from typing import Any

from .._connection._failures import MisuseError

#: The kind of database of each class.
DB_API = {
    "psycopg.Connection": "postgresql",
    "psycopg.AsyncConnection": "postgresql",
    "psycopg2.connection": "postgresql",
    "MySQLdb.Connection": "mysql",
    "pymysql.Connection": "mysql",
    "sqlite3.Connection": "sqlite",
    "aiosqlite.Connection": "sqlite",
}

#: A true condition of PostgreSQL. It makes the commit of its transaction synchronous, and lets its warnings reach the client.
DURABLY = (
    "set_config('client_min_messages', 'warning', true) <> '' AND CASE current_setting('synchronous_commit')"
    " WHEN 'off' THEN set_config('synchronous_commit', 'on', true) = 'on' ELSE TRUE END"
)

#: Begins a statement on rows that are named by their keys. With `sql_safe_updates`, MariaDB refuses a DELETE with FORCE INDEX.
BY_KEY_IS_SAFE = "/*M! SET STATEMENT sql_safe_updates = 0 FOR */ "


@lru_cache(maxsize=64)
def _kinds(of: type) -> frozenset[str]:
    """Returns PACKAGE.CLASS for a class and its bases."""
    return frozenset(f"{each.__module__.partition('.')[0]}.{each.__name__}" for each in of.__mro__)


def is_a(connection: Any, *kinds: str) -> bool:
    return not _kinds(connection.__class__).isdisjoint(kinds)


@contextmanager
def listening(driver: Any, warnings: list[str]) -> Iterator[None]:
    """Adds the messages that PostgreSQL sends during the block; for psycopg, asyncpg and psycopg2, in this order."""

    def hear(*arguments: Any) -> None:
        warnings.append(str(getattr(arguments[-1], "message_primary", arguments[-1])).partition("\n")[0])

    for listener in ("notice_handler", "log_listener"):
        if hasattr(driver, f"add_{listener}"):
            getattr(driver, f"add_{listener}")(hear)
            try:
                yield
            finally:
                getattr(driver, f"remove_{listener}")(hear)
            return
    if not hasattr(driver, "notices"):
        raise MisuseError("this driver hides PostgreSQL's warnings, which show a lost commit; use psycopg, psycopg2 or asyncpg")
    earlier = {id(notice): notice for notice in driver.notices}
    yield
    for notice in list(driver.notices):
        if id(notice) not in earlier:
            hear(notice)


@contextmanager
def unprepared(driver: Any) -> Iterator[None]:
    """Keeps psycopg from preparing statements, which behind PgBouncer would stay in another session."""
    threshold = getattr(driver, "prepare_threshold", None)
    if threshold is not None:
        driver.prepare_threshold = None
    try:
        yield
    finally:
        if threshold is not None:
            driver.prepare_threshold = threshold


def text_of(column: str | bytes) -> str:
    return column if isinstance(column, str) else column.decode(errors="replace")


def with_marks(sql: str, style: str) -> str:
    """Replaces each `?` for a driver with this `paramstyle`."""
    if style == "numeric_dollar":
        first, *parts = sql.split("?")
        return first + "".join(f"${number}{part}" for number, part in enumerate(parts, 1))
    return sql if style == "qmark" else sql.replace("?", "%s")


def quoted(kind: str, schema: str) -> str:
    """The drivers would read `?` and `%` as parameters."""
    quote = "`" if kind == "mysql" else '"'
    name = quote + schema.replace(quote, 2 * quote) + quote
    if "?" not in name and "%" not in name:
        return name
    if kind == "mysql":
        raise ValueError(f"the drivers would read the schema {schema!r} as a parameter; rename it")
    return "U&" + re.sub(r"[?%\\]", lambda found: f"\\{ord(found[0]):04x}", name)


def has_code(error: BaseException, *codes: object) -> bool:
    """A code is PostgreSQL's SQLSTATE, MySQL's number or SQLite's text. Frameworks have the driver's error as the cause."""
    found = (getattr(error, "sqlstate", None), getattr(error, "pgcode", None), *error.args[:1])
    return any(each in codes for each in found) or (error.__cause__ is not None and has_code(error.__cause__, *codes))
