"""Runs code before the statements that the function of `once` sends. Each library has another place for that.

The function may hold the connection itself, so a proxy would not do.
"""

import sys
from collections.abc import Awaitable, Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import lru_cache
from typing import Any

from ..._outbox.drivers import is_a
from .. import _search_path

#: For asyncpg, by the id of a connection. Its instances take no attributes.
_actions: dict[int, Callable[[], Awaitable[None]]] = {}


@contextmanager
def following_search_path(connection: Any) -> Iterator[None]:
    """Takes any connection. Django and SQLAlchemy have events for this, and asyncpg is covered by `awaiting_first`."""
    with ExitStack() as undo:
        if is_a(connection, "psycopg.Connection", "psycopg.AsyncConnection", "psycopg2.connection"):
            extensions = sys.modules.get("psycopg2.extensions")
            # A subclass of psycopg2's connection may have another default.
            base = connection.cursor_factory or (
                extensions and connection.__class__ is extensions.connection and extensions.cursor
            )
            if isinstance(base, type):
                _replace(connection, "cursor_factory", _following_cursor(base), undo)
        yield


@lru_cache(maxsize=64)
def _following_cursor(base: Any) -> type:
    def execute(self: object, /, *args: Any, **kwargs: object) -> object:
        composed = args and getattr(args[0], "as_string", None)
        _search_path.follow(composed(self) if composed else args and args[0])
        return base.execute(self, *args, **kwargs)

    return _subclass(base, execute=execute)


@contextmanager
def awaiting_first(connection: Any, core: Any, action: Callable[[], Awaitable[None]]) -> Iterator[None]:
    """Has an async connection or session await the action before each statement. `core` is the connection of a session."""
    with ExitStack() as undo:
        if is_a(core, "sqlalchemy.AsyncConnection"):
            _listen_to_sqlalchemy(connection, core, action, undo)
        elif is_a(connection, "psycopg.AsyncConnection"):
            # `transaction()` uses no cursor, but everything takes the lock.
            _replace(connection, "lock", _Lock(connection.lock, action), undo)
        elif is_a(connection, "aiosqlite.Connection"):
            execute = connection._execute

            async def execute_afterwards(*args: object, **kwargs: object) -> object:
                await action()
                return await execute(*args, **kwargs)

            vars(connection)["_execute"] = execute_afterwards
            undo.callback(vars(connection).pop, "_execute")
        else:
            # `_con` is behind the proxy of a pool.
            own = getattr(connection, "_con", connection)
            _actions[id(own)] = action
            undo.callback(_actions.pop, id(own))
            _replace(own, "__class__", _awaiting_asyncpg(own.__class__), undo)
        yield


def _listen_to_sqlalchemy(connection: Any, core: Any, action: Callable[[], Awaitable[None]], undo: ExitStack) -> None:
    def listen(target: object, name: str, listener: Callable[..., object]) -> None:
        sqlalchemy.event.listen(target, name, listener)
        undo.callback(sqlalchemy.event.remove, target, name, listener)

    def set_savepoint(session: Any, transaction: Any) -> None:
        """A session would send SAVEPOINT only with its next statement."""
        if transaction.nested:
            session.connection()

    sqlalchemy = sys.modules["sqlalchemy"]
    for name in ("before_cursor_execute", "commit"):
        listen(core.sync_connection, name, lambda *details: sqlalchemy.util.await_only(action()))
    if connection is not core:
        listen(connection.sync_session, "after_transaction_create", set_savepoint)


class _Lock:
    def __init__(self, lock: Any, action: Callable[[], Awaitable[None]]) -> None:
        self._lock, self._action = lock, action

    async def __aenter__(self) -> None:
        await self._action()
        await self._lock.__aenter__()

    async def __aexit__(self, *error: object) -> None:
        await self._lock.__aexit__(*error)


@lru_cache(maxsize=64)
def _awaiting_asyncpg(base: Any) -> type:
    def afterwards(method: Any) -> object:
        async def execute(self: object, query: object, *args: object, **kwargs: object) -> object:
            _search_path.follow(query)
            await _actions[id(self)]()
            return await method(self, query, *args, **kwargs)

        return execute

    return _subclass(base, execute=afterwards(base.execute), _execute=afterwards(base._execute))


def _subclass(base: Any, **methods: object) -> type:
    return type(base.__name__, (base,), {"__slots__": (), "__module__": base.__module__, **methods})


def _replace(target: object, attribute: str, value: object, undo: ExitStack) -> None:
    undo.callback(setattr, target, attribute, getattr(target, attribute))
    setattr(target, attribute, value)
