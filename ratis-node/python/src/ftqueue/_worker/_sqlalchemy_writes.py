"""Follows the transactions of SQLAlchemy that a job writes in, by their events. It imports nothing that the program has not."""

import re
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any
from weakref import WeakKeyDictionary, WeakSet, ref

from . import _search_path
from ._output import Scope
from ._presence import warn_once
from ._run import Run, current_run, inside_once

WRITE = re.compile(
    r"(?:\s|--[^\n]*\n|/\*[^*]*\*/)*(?:WITH\b.*?[()]\s*)?(?:INSERT|UPDATE|DELETE|MERGE|REPLACE\s+INTO|CALL|TRUNCATE)\b",
    re.I | re.S,
)
_UNFLUSHED = "once is rolled back, since a Session in its function has changes that were never written; call session.flush()"

_lock = threading.Lock()
#: The modules whose events are followed.
_watched: set[str] = set()
#: The newest transaction of each Connection and Session that a job has used.
_newest: WeakKeyDictionary[Any, "Transaction"] = WeakKeyDictionary()
#: In a test, the transaction of any other Connection is that of a fixture, and never commits.
_begun_in_jobs: WeakSet[Any] = WeakSet()
#: The sessions that the function of `once` has begun, and whether each was closed with changes.
_sessions_in_once: ContextVar[dict[Any, bool] | None] = ContextVar("ftqueue sessions", default=None)
#: The connection or session of `once`, while its function runs.
_of_once: ContextVar[Any] = ContextVar("ftqueue connection", default=None)


class Transaction:
    """Of a Connection that has written, or of a Session. Any thread may read it."""

    def __init__(self, owner: Any) -> None:
        self.owner, self._begun = ref(owner), ref(owner.get_transaction())

    @property
    def is_open(self) -> bool:
        owner, begun = self.owner(), self._begun()
        return owner is not None and begun is not None and owner.get_transaction() is begun

    @property
    def has_writes(self) -> bool:
        """What a session has flushed is a write of its connection."""
        owner = self.owner()
        return self.is_open and (not hasattr(owner, "identity_map") or _has_changes(owner))


def watch() -> None:
    """Runs before each handler, checkpoint and `once`, so it misses the first writes of a handler that imports SQLAlchemy."""
    if "sqlalchemy" in sys.modules:
        with _lock:
            _listen("sqlalchemy", "Engine", begin=_connection_begins, after_cursor_execute=_executed)
            _listen("sqlalchemy.orm", "Session", after_transaction_create=_session_begins, after_attach=_used)


def _listen(module: str, name: str, **listeners: object) -> None:
    if module not in _watched and (target := getattr(sys.modules.get(module), name, None)):
        _watched.add(module)
        for event, listener in listeners.items():
            sys.modules["sqlalchemy.event"].listen(target, event, listener)


def has_uncommitted(run: Run, scope: Scope) -> bool:
    """Tells whether a checkpoint in this scope may rely on uncommitted writes. Steps that run beside it don't count."""
    watch()
    with run.output.lock:
        own = [each for each, users in run.transactions.items() if any(user.ended or user in scope.chain() for user in users)]
    return any(each.has_writes for each in own)


@contextmanager
def requiring_flush(own: Any) -> Iterator[None]:
    """Raises RuntimeError after the function of `once` if a session that it has put on a connection has dropped changes."""
    sessions: dict[Any, bool] = {}
    token = _sessions_in_once.set(sessions)
    try:
        yield
    finally:
        _sessions_in_once.reset(token)
        for session in sessions:
            vars(session).pop("close", None)
    sessions.pop(getattr(own, "sync_session", own), None)
    if any(dropped or _has_changes(session) for session, dropped in sessions.items()):
        raise RuntimeError(_UNFLUSHED)


@contextmanager
def warning_of_others(own: Any) -> Iterator[None]:
    """Warns if the function of `once` writes on another connection than this one."""
    token = _of_once.set(getattr(own, "sync_session", getattr(own, "sync_connection", own)))
    try:
        yield
    finally:
        _of_once.reset(token)


def _is_of(own: Any, connection: Any) -> bool:
    if hasattr(own, "identity_map"):
        return connection in getattr(own.get_transaction(), "_connections", ())
    return own is connection or own is connection.connection.driver_connection


def _follow_close(session: Any, sessions: dict[Any, bool]) -> None:
    """No event comes before a close has forgotten the changes. One that an exception causes drops them on purpose."""
    earlier = sys.exc_info()[1]

    def close() -> None:
        sessions[session] |= sys.exc_info()[1] is earlier and _has_changes(session)
        type(session).close(session)

    if isinstance(session.bind, sys.modules["sqlalchemy"].Connection) and "close" not in vars(session):
        sessions[session], session.close = False, close


def _has_changes(session: Any) -> bool:
    return bool(session.new or session.deleted) or any(map(session.is_modified, session.dirty))


def _note(run: Run, owner: Any) -> None:
    if owner.get_transaction() is None:
        return
    with run.output.lock:
        if not (transaction := _newest.get(owner)) or not transaction.is_open:
            transaction = _newest[owner] = Transaction(owner)
            run.transactions = {each: users for each, users in run.transactions.items() if each.is_open}
        run.transactions.setdefault(transaction, set()).add(run.output.by_context())


def _connection_begins(connection: Any) -> None:
    if current_run():
        _begun_in_jobs.add(connection)


def _session_begins(session: Any, transaction: Any) -> None:
    """A session would send SAVEPOINT only with its next statement, and so after the row of a push in that savepoint."""
    _used(session, transaction)
    if (own := _of_once.get()) is None or not isinstance(session.bind, sys.modules["sqlalchemy"].Connection):
        return
    is_savepoint = transaction.nested or (transaction.parent is None and session.join_transaction_mode == "create_savepoint")
    if is_savepoint and _is_of(own, session.bind):
        session.connection()


def _used(session: Any, detail: object) -> None:
    if (sessions := _sessions_in_once.get()) is not None:
        _follow_close(session, sessions)
    elif not inside_once.get() and (run := current_run()):
        _note(run, session)


def _executed(connection: Any, cursor: object, statement: str, parameters: object, context: object, many: bool) -> None:
    _search_path.follow(statement)
    if (own := _of_once.get()) is not None and not _is_of(own, connection) and WRITE.match(statement):
        warn_once(
            "the function of once writes on another connection, so a retry can repeat that write; use the connection or"
            " session that once has, as in Session(connection)"
        )
    run = None if inside_once.get() else current_run()
    is_write = run and WRITE.match(statement) and not getattr(connection, "_is_autocommit_isolation", bool)()
    if run and is_write and (not run.policy.store or connection in _begun_in_jobs):
        _note(run, connection)
