"""Keeps the function of `once` from ending its transaction, or from relying on options that come too late for it."""

from collections.abc import Callable, Iterator, Mapping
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
    is_session = hasattr(blocking, "identity_map")
    refusals: list[RuntimeError] = []

    def refuse(name: str) -> NoReturn:
        remedy = "once commits when it returns, and rolls back when it raises; to undo a part, use a savepoint"
        refusals.append(RuntimeError(f"the function of once must not call {name}: {remedy}"))
        raise refusals[-1]

    methods: dict[str, object] = {name: partial(refuse, name) for name in (_SESSION_METHODS if is_session else _METHODS)}
    if is_session:
        methods["connection"] = partial(_connection_with_options, blocking.connection, refusals)
    earlier = {name: attributes[name] for name in methods if name in attributes}
    attributes.update(methods)
    try:
        yield
    finally:
        for name in methods:
            del attributes[name]
        attributes.update(earlier)
    if refusals:
        raise refusals[0]


def _connection_with_options(
    connect: Callable[..., Any],
    refusals: list[RuntimeError],
    bind_arguments: object = None,
    execution_options: Mapping[str, Any] | None = None,
) -> Any:
    """Replaces `Session.connection`, which in a transaction only warns that it ignores an isolation level or a tenant."""
    core = connect(bind_arguments=bind_arguments, execution_options=execution_options)
    for name, wanted in (execution_options or {}).items():
        if (name == "isolation_level" and wanted.replace("_", " ").upper() != core.get_isolation_level()) or (
            name == "schema_translate_map" and wanted != core.get_execution_options().get(name)
        ):
            remedy = f"give once a Session(engine.execution_options({name}={wanted!r}))"
            refusals.append(RuntimeError(f"the function of once cannot set {name}, since the transaction has begun; {remedy}"))
            raise refusals[-1]
    return core
