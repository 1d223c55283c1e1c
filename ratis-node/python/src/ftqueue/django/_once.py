"""`once` on Django's connections, and the aliases for which a worker relays."""

import os
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from contextvars import ContextVar
from functools import cache, partial
from typing import Any

from django.conf import settings
from django.db import DEFAULT_DB_ALIAS, connections, transaction
from django.db.backends.signals import connection_created

from .._outbox.drivers import with_marks
from .._worker import _presence, _search_path
from .._worker._once import call, dialects, known, relays
from .._worker._once.database import Answer, Database
from .._worker._once.sources import Function, Source
from .._worker._run import current_run, run_of
from .._worker._sqlalchemy_writes import WRITE
from .._worker._work_item import WorkItem, handled
from ..commands import Duration
from ._commit_hooks import only_enqueues
from ._current_item import stand_in
from ._options import Options


def once(
    name: str,
    function: Callable[..., object],
    key: call.Key | None = None,
    using: str | None = None,
    *,
    keep: Duration | None = None,
) -> Any:
    """Calls the function in a transaction that commits once for this job and name, and returns its value as read from JSON.

    A later run does not call it, but gets the stored value. Call it outside `atomic()`. `using` is the alias of the database.
    `key` and `keep` (default: the setting FTQUEUE_ONCE_KEEP, or 7 days) are as in `WorkItem.once`. Outside a worker,
    it only calls the function in `atomic()`. In `ftqueue_worker`, a thread that cannot tell its job needs a key.
    """
    item, alias = handled.get(), using or DEFAULT_DB_ALIAS
    job = item or (stand_in() if key is not None and _presence.has_worker() else None)
    if not job:
        _presence.report_unknown_job("once without a key")
    database = _Django(connections[alias], item)
    for other in connections.all(initialized_only=True):
        database.watch(other)
    token = _running.set(database)
    # `execute_wrapper` would remove one that a receiver of `connection_created` has added.
    database.connection.execute_wrappers.append(_follow_search_path)
    try:
        keep = getattr(settings, "FTQUEUE_ONCE_KEEP", call.KEEP) if keep is None else keep
        return call.once(run_of(job) if job else None, database, name, function, key, keep)
    finally:
        database.connection.execute_wrappers.remove(_follow_search_path)
        for other in database.watched:
            other.execute_wrappers.remove(database.warn_of_write)
        _running.reset(token)


def _follow_search_path(execute: Callable[..., object], sql: object, *rest: object) -> object:
    _search_path.follow(sql)
    return execute(sql, *rest)


def databases(backend: Options) -> list[Source]:
    """Returns all for which a worker of the backend relays now."""
    supported = [each for each in backend.databases if connections[each].vendor in ("postgresql", "mysql", "sqlite")]
    return [*(_source(alias, backend.poll) for alias in supported), *known.given()]


def wake_relay(alias: str) -> None:
    """Is called after the commit of a row. Does not block."""
    relays.wake(current_run(), _label(alias))


def _label(alias: str) -> str:
    return f"the database {alias!r}"


@cache
def _source(alias: str, poll: float) -> Source:
    source = Function(partial(connect, alias), _label(alias))
    source.schemas, source.poll = named_schemas().get(alias, frozenset()), poll
    return source


def connect(alias: str) -> Any:
    """Returns a new connection of the driver, outside Django's pool."""
    wrapper = connections.create_connection(alias)
    options = {name: value for name, value in wrapper.settings_dict["OPTIONS"].items() if name != "pool"}
    wrapper.settings_dict = {**wrapper.settings_dict, "OPTIONS": options, "AUTOCOMMIT": True}
    file = str(wrapper.settings_dict["NAME"])
    if wrapper.vendor == "sqlite" and not file.startswith("file:") and not os.path.exists(file):
        raise FileNotFoundError(file)
    wrapper.connect()
    return wrapper.connection


def named_schemas() -> dict[str, frozenset[str]]:
    """Returns the patterns for each alias. Raises TypeError if the setting is wrong."""
    setting = getattr(settings, "FTQUEUE_ONCE_SCHEMAS", ())
    by_alias = setting if isinstance(setting, Mapping) else {DEFAULT_DB_ALIAS: setting}
    if unknown := [alias for alias in by_alias if alias not in connections.settings]:
        raise TypeError(f"FTQUEUE_ONCE_SCHEMAS has the alias {unknown[0]!r}, which is not in DATABASES")
    return {alias: known.patterns_of("FTQUEUE_ONCE_SCHEMAS", names) for alias, names in by_alias.items()}


class _Django(Database):
    def __init__(self, connection: Any, item: WorkItem | None) -> None:
        super().__init__(connection, dialects.named(connection.vendor))
        self.item = item
        self.remedy = (
            f"add {connection.alias!r} to OUTBOX_DATABASES in the backend's OPTIONS; if it is there, see the error of the relay"
            " in the worker's log"
        )
        #: The function has returned, so only commit hooks can still enqueue.
        self.has_run = False
        #: The other connections of this thread.
        self.watched: list[Any] = []
        self._block = ExitStack()
        self._earlier_hooks = len(connection.run_on_commit)

    def watch(self, other: Any) -> None:
        if self.item and other is not self.connection and other not in self.watched:
            self.watched.append(other)
            # The application's `execute_wrapper` removes the last one.
            other.execute_wrappers.insert(0, self.warn_of_write)

    def warn_of_write(self, execute: Callable[..., object], sql: object, *rest: Any) -> object:
        if not self.has_run and isinstance(sql, str) and WRITE.match(sql):
            other = rest[-1]["connection"].alias
            _presence.warn_once(
                f"the function of once writes on another connection, to the database {other!r}, so a retry can repeat that"
                f" write; call once with using={other!r}, and write on its thread"
            )
        return execute(sql, *rest)

    async def is_in_transaction(self) -> bool:
        if self.connection.in_atomic_block:
            return not self.connection.atomic_blocks[-1]._from_testcase
        return not self.connection.get_autocommit()

    def commits_later(self) -> bool:
        return bool(self.connection.in_atomic_block)

    async def execute(self, sql: str, *parameters: object) -> Answer:
        with self.connection.cursor() as cursor:
            cursor.execute(with_marks(sql, "format"), parameters)
            return Answer(cursor.rowcount, cursor.fetchall() if cursor.description else [])

    async def flush(self) -> None:
        self.connection.validate_no_broken_transaction()
        for entry in self.connection.run_on_commit[self._earlier_hooks :]:
            if only_enqueues(entry[1]) and self.item:
                self.connection.run_on_commit.remove(entry)
                entry[1]()
        self.has_run = True

    async def _driver(self) -> Any:
        return self.connection.connection

    async def _begin(self) -> None:
        self._block.enter_context(transaction.atomic(self.connection.alias))

    async def _commit(self) -> None:
        self._block.close()

    async def _roll_back(self) -> None:
        self._block.__exit__(RuntimeError, RuntimeError(), None)


def _connected(connection: Any, **details: object) -> None:
    relays.start_new()
    if (database := _running.get()) and not database.has_run:
        database.watch(connection)


connection_created.connect(_connected)
_running: ContextVar[_Django | None] = ContextVar("ftqueue once", default=None)
