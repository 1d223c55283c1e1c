"""Plain database drivers have no events, so this looks for their open transactions in the variables of the calling code."""

import sys
from collections.abc import Callable
from contextlib import suppress
from types import FrameType
from typing import Any

from ._presence import warn_once

_MOST_FRAMES = 12
#: In libpq.
_IN_TRANSACTION = 2
#: By the package of a connection. None of them asks the server.
_IS_OPEN: dict[str, Callable[[Any], object]] = {
    "sqlite3": lambda connection: connection.in_transaction,
    "aiosqlite": lambda connection: connection.in_transaction,
    "psycopg": lambda connection: connection.info.transaction_status == _IN_TRANSACTION,
    "psycopg2": lambda connection: connection.info.transaction_status == _IN_TRANSACTION,
    "pymysql": lambda connection: connection.open and connection.server_status & 1,
    "asyncpg": lambda connection: connection.is_in_transaction(),
}


def warn_if_open() -> None:
    """It only warns, since a transaction that has only read does no harm."""
    frame: FrameType | None = sys._getframe(1)
    for _ in range(_MOST_FRAMES):
        if not frame:
            return
        if not str(frame.f_globals.get("__name__")).startswith("ftqueue."):
            code = frame.f_code
            if any(map(_is_open, [*frame.f_locals.values(), *map(frame.f_globals.get, code.co_names)])):
                warn_once(
                    f"{code.co_name} stores a checkpoint or step while its database transaction is open;"
                    " commit first, or after a stop the next run skips writes that were rolled back"
                )
                return
        frame = frame.f_back


def _is_open(value: object) -> bool:
    """Takes any object, and knows connections and cursors."""
    with suppress(Exception):
        if is_open := _IS_OPEN.get(type(value).__module__.partition(".")[0]):
            return bool(is_open(getattr(value, "connection", value)))
    return False
