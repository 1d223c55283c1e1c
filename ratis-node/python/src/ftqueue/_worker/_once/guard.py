"""Keeps the function of `once` from ending its transaction."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any, NoReturn

_METHODS = ("commit", "rollback")
#: A closed session of SQLAlchemy has rolled back, and can begin again.
_SESSION_METHODS = (*_METHODS, "close", "reset")


@contextmanager
def guarded(connection: Any) -> Iterator[None]:
    """Makes `commit` and `rollback` raise RuntimeError, and raises that again if the block has swallowed it.

    The function may hold the connection itself, so a proxy would not do. Those of sqlite3 and psycopg2 cannot be changed.
    """
    blocking = getattr(connection, "sync_session", getattr(connection, "sync_connection", connection))
    attributes: dict[str, object] = getattr(blocking, "__dict__", {})
    methods = _SESSION_METHODS if hasattr(blocking, "identity_map") else _METHODS
    earlier = {name: attributes[name] for name in methods if name in attributes}
    refusals: list[RuntimeError] = []

    def refuse(name: str) -> NoReturn:
        remedy = "once commits when it returns, and rolls back when it raises; to undo a part, use a savepoint"
        refusals.append(RuntimeError(f"the function of once must not call {name}: {remedy}"))
        raise refusals[-1]

    attributes.update({name: partial(refuse, name) for name in methods})
    try:
        yield
    finally:
        for name in methods:
            del attributes[name]
        attributes.update(earlier)
    if refusals:
        raise refusals[0]
