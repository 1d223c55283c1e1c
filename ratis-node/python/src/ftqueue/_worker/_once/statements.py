"""Shows `_savepoints` the statements that the function of `once` sends through a plain driver.

The function may hold the connection itself, so a proxy would not do. Each driver has another place at which to listen.
That of sqlite3, the trace callback, would replace the application's own, and can deadlock threads that share the connection.
"""

import inspect
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import lru_cache, partial
from typing import Any

from .. import _savepoints


@contextmanager
def following_savepoints(connection: Any) -> Iterator[None]:
    """Takes any connection, and leaves those of Django and SQLAlchemy to their own events."""
    with ExitStack() as undo:
        packages = {each.__module__.partition(".")[0] for each in connection.__class__.__mro__}
        if packages & {"pymysql", "MySQLdb"}:
            _follow_method(connection, "query", undo)
        elif "asyncpg" in packages:
            # Its instances have no attributes to replace. `_con` is behind the proxy of a pool.
            own = getattr(connection, "_con", connection)
            _follow_class(own, "__class__", own.__class__, undo)
        elif packages & {"psycopg", "psycopg2"}:
            # `transaction()` of psycopg uses no cursor.
            _follow_method(connection, "_exec_command", undo)
            _follow_class(connection, "cursor_factory", connection.cursor_factory or _default_cursor(connection), undo)
        yield


def _default_cursor(connection: Any) -> object:
    """Returns None for a subclass of psycopg2's connection, which may have another default."""
    extensions = sys.modules["psycopg2.extensions"]
    return extensions.cursor if connection.__class__ is extensions.connection else None


def _follow_method(connection: Any, name: str, undo: ExitStack) -> None:
    if not (method := getattr(connection, name, None)) or name in vars(connection):
        return

    def following(*args: object, **kwargs: object) -> object:
        _savepoints.follow(connection, args and args[0])
        return method(*args, **kwargs)

    vars(connection)[name] = following
    undo.callback(vars(connection).pop, name)


def _follow_class(connection: Any, attribute: str, base: object, undo: ExitStack) -> None:
    if isinstance(base, type):
        undo.callback(setattr, connection, attribute, getattr(connection, attribute))
        setattr(connection, attribute, _with_following_execute(base))


@lru_cache(maxsize=64)
def _with_following_execute(base: Any) -> type:
    def execute(self: object, /, *args: object, **kwargs: object) -> object:
        statement = args and args[0]
        composed = getattr(statement, "as_string", None)
        statement = composed(self) if composed else statement
        follow = partial(_savepoints.follow, getattr(self, "connection", self), statement)
        if _savepoints.is_release(statement):
            return _after_success(base.execute(self, *args, **kwargs), follow)
        follow()
        return base.execute(self, *args, **kwargs)

    return type(base.__name__, (base,), {"__slots__": (), "__module__": base.__module__, "execute": execute})


def _after_success(answer: Any, action: Callable[[], object]) -> object:
    async def awaited() -> object:
        return _after_success(await answer, action)

    if inspect.iscoroutine(answer):
        return awaited()
    action()
    return answer
