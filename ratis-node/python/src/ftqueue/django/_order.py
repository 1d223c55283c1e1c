"""Keeps a direct push behind the committed rows of its group or key, and finds those of a batch."""

import asyncio
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from contextvars import copy_context
from typing import Any, TypeVar

from django.db import DatabaseError, connections

from .._outbox.drivers import has_code, with_marks
from .._outbox.earlier import EarlierRows, RowsOfBatch
from . import _once, _outbox
from ._options import Options

T = TypeVar("T")

_WAIT_SECONDS = 1.0
_FIRST_PAUSE_SECONDS, _LONGEST_PAUSE_SECONDS = 0.005, 0.05


def wait_or_add_rows(backend: Options, earlier: EarlierRows, insert: Callable[[Any], None]) -> str | None:
    """Returns None when the earlier rows have left. If they stay, `insert` adds rows behind them, and this returns that alias.

    Is called outside transactions. Of the aliases that only a pattern names, it asks those to which this thread is connected.
    Raises the errors of the databases.
    """
    return on_databases(backend, lambda aliases: _follow(aliases, earlier, insert))


def on_databases(backend: Options, statements: Callable[[list[str]], T]) -> T:
    """Passes the aliases to ask. Django forbids statements on the thread of an event loop, so there another thread runs them."""
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        in_use = {each.alias for each in connections.all(initialized_only=True) if each.connection}
        return statements([each for each in backend.databases if each in in_use or backend.lists(each)])

    def on_own_thread() -> T:
        try:
            return statements(backend.databases)
        finally:
            connections.close_all()

    with ThreadPoolExecutor(1, "ftqueue-order") as thread:
        return thread.submit(copy_context().run, on_own_thread).result()


def with_rows_of_batch(aliases: list[str], name: str) -> list[str]:
    """Returns those aliases whose outboxes have rows of this batch."""
    found = []
    for alias in aliases:
        if _outbox.is_supported(connections[alias]):
            with with_autocommit(alias) as connection:
                if _last_id(connection, RowsOfBatch(name), None) is not None:
                    found.append(alias)
    return found


def _follow(aliases: list[str], earlier: EarlierRows, insert: Callable[[Any], None]) -> str | None:
    deadline = None
    for alias in aliases:
        if not _outbox.is_supported(connections[alias]):
            continue
        with with_autocommit(alias) as connection:
            last, pause = _last_id(connection, earlier, None), _FIRST_PAUSE_SECONDS
            while last is not None:
                deadline = deadline or time.monotonic() + _WAIT_SECONDS
                if time.monotonic() >= deadline:
                    insert(connection)
                    return alias
                _once.wake_relay(alias)
                time.sleep(pause)
                last, pause = _last_id(connection, earlier, last), min(2 * pause, _LONGEST_PAUSE_SECONDS)
    return None


@contextmanager
def with_autocommit(alias: str) -> Iterator[Any]:
    """Without autocommit, a statement would begin a transaction that the application does not know."""
    connection = connections[alias]
    if connection.autocommit if connection.connection else connection.settings_dict["AUTOCOMMIT"]:
        yield connection
        return
    with closing(connections.create_connection(alias)) as own:
        own.settings_dict = {**own.settings_dict, "AUTOCOMMIT": True}
        yield own


def _last_id(connection: Any, earlier: EarlierRows | RowsOfBatch, up_to: int | None, is_readable: bool = True) -> int | None:
    try:
        with connection.cursor() as cursor:
            if not (outbox := _outbox.located(connection, cursor)):
                return None
            sql, parameters = earlier.last_id(outbox, up_to, is_readable)
            cursor.execute(with_marks(sql, "format"), parameters)
            last: int | None = cursor.fetchone()[0]
            return last
    except DatabaseError as error:
        if is_readable and has_code(error, "42703", 1054):
            return _last_id(connection, earlier, up_to, is_readable=False)
        if _outbox.is_missing(error):
            return None
        raise
