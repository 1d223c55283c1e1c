"""Plain database drivers have no events, so this looks for their open transactions in the variables of the handler's code.

A transaction that has only read does no harm, so the connection is asked whether it has written.
"""

import sys
from collections.abc import Callable
from contextlib import closing, suppress
from types import FrameType
from typing import Any

from ._once import drivers
from ._once.dialects import MYSQL, POSTGRESQL
from ._presence import warn_once

_MOST_FRAMES = 12
#: In libpq.
_IN_TRANSACTION = 2
#: The result of SQLite's backup while its source has uncommitted writes.
_BUSY = 5
#: By the package of a connection. None of them asks the server.
_IS_OPEN: dict[str, Callable[[Any], object]] = {
    "sqlite3": lambda connection: connection.in_transaction,
    "aiosqlite": lambda connection: connection.in_transaction,
    "psycopg": lambda connection: connection.info.transaction_status == _IN_TRANSACTION,
    "psycopg2": lambda connection: connection.info.transaction_status == _IN_TRANSACTION,
    "pymysql": lambda connection: connection.open and connection.server_status & 1,
    "asyncpg": lambda connection: connection.is_in_transaction(),
}


def open_connections() -> list[Any]:
    """Returns the connections with a transaction that the calling functions have, up to the handler."""
    found: dict[int, Any] = {}
    frame: FrameType | None = sys._getframe(1)
    left = _MOST_FRAMES
    while frame and left and (module := str(frame.f_globals.get("__name__"))) != "ftqueue._worker._calls":
        if not module.startswith("ftqueue."):
            left -= 1
            values = [*frame.f_locals.values(), *map(frame.f_globals.get, frame.f_code.co_names)]
            found |= {id(each): each for each in map(_open_connection, values) if each is not None}
        frame = frame.f_back
    return list(found.values())


def _open_connection(value: object) -> object:
    """Takes any object, and knows connections and cursors."""
    if is_open := _IS_OPEN.get(str(type(value).__module__).partition(".")[0]):
        with suppress(Exception):
            return connection if is_open(connection := getattr(value, "connection", value)) else None
    return None


async def has_writes(connection: Any, suspends: bool) -> bool:
    """Returns False if it cannot tell, as for a connection that another thread or task is using."""
    with suppress(Exception):
        database = drivers.adapted(connection)
        if database.is_async and not suspends:
            return False
        if database.dialect is POSTGRESQL:
            return (await database.execute("SELECT txid_current_if_assigned()")).rows[0][0] is not None
        if database.dialect is MYSQL:
            return _has_written_last(connection)
        if database.is_async:
            return bool(await connection._execute(_has_write_lock, connection._conn))
        return _has_write_lock(connection)
    return False


def _has_written_last(connection: Any) -> bool:
    """MySQL tells only a privileged user what a transaction has done before its last statement."""
    if connection.affected_rows() and not connection._result.description:
        return True
    warn_once(
        "a checkpoint or step is stored while a transaction of MySQL is open; if that has written, commit first,"
        " or after a stop the next run skips writes that were rolled back"
    )
    return False


def _has_write_lock(connection: Any) -> bool:
    """Python does not offer `sqlite3_txn_state`, but the first step of a backup tells the same."""
    results: list[int] = []

    def stop(result: int, *pages: int) -> None:
        results.append(result)
        raise InterruptedError

    with closing(sys.modules["sqlite3"].connect(":memory:")) as nowhere, suppress(InterruptedError):
        connection.backup(nowhere, pages=1, progress=stop)
    return results == [_BUSY]
