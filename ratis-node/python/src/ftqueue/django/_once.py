"""`once` on Django's connections, with the tasks that its function enqueues."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from contextvars import ContextVar
from functools import cache, partial
from typing import Any

from django.conf import settings
from django.db import DEFAULT_DB_ALIAS, connections, transaction
from django.db.backends.signals import connection_created

from .._outbox.drivers import with_marks
from .._worker import _presence, _savepoints
from .._worker._once import call, dialects, known
from .._worker._once.database import Answer, Database
from .._worker._once.sources import Source
from .._worker._output import next_number
from .._worker._run import Run, run_of
from .._worker._sqlalchemy_writes import WRITE
from .._worker._work_item import WorkItem, handled
from ..client import Client
from ..commands import Duration
from ._commit_hooks import only_enqueues
from ._commits import Hook, in_transaction
from ._current_item import stand_in
from ._options import Options


def once(
    name: str,
    function: Callable[..., object],
    key: call.Key | None = None,
    using: str | None = None,
    *,
    keep: Duration | None = None,
    push_once: bool = False,
) -> Any:
    """Calls the function in a transaction that commits once for this job and name, and returns its value as read from JSON.

    A later run does not call it, but gets the stored value. Call it outside `atomic()`. `using` is the alias of the database.
    `key`, `push_once` and `keep` (default: the setting FTQUEUE_ONCE_KEEP, or 7 days) are as in `WorkItem.once`. Outside a worker,
    it only calls the function in `atomic()`. In `ftqueue_worker`, a thread that cannot tell its job needs a key.
    """
    item, alias = handled.get(), using or DEFAULT_DB_ALIAS
    job = item or (stand_in() if key is not None and _presence.has_worker() else None)
    if not job:
        _presence.report_unknown_job("once without a key")
    database = _Django(connections[alias], item)
    database.source = source = _source(alias)
    source.is_for_once = True
    for other in connections.all(initialized_only=True):
        database.watch(other)
    token = _running.set(database)
    # `execute_wrapper` would remove one that a receiver of `connection_created` has added.
    database.connection.execute_wrappers.append(database.follow_savepoints)
    try:
        keep = getattr(settings, "FTQUEUE_ONCE_KEEP", call.KEEP) if keep is None else keep
        return call.once(run_of(job) if job else None, database, name, function, key, keep, push_once)
    finally:
        database.connection.execute_wrappers.remove(database.follow_savepoints)
        for other in database.watched:
            other.execute_wrappers.remove(database.warn_of_write)
        _running.reset(token)


def records(backend: Options, queue: str, body: bytes, options: Mapping[str, Any]) -> bool:
    """Inside `once`, stores a task with its row and returns True. A push after the commit would be lost if the worker died."""
    database = _running.get()
    if not database:
        return False
    if database.has_run and database.item:
        _presence.warn_once("a task is enqueued after the commit of once, so a crash can lose it; call enqueue without on_commit")
        return False
    if backend.outbox == database.connection.alias:
        return False
    if not database.item:
        if _presence.has_worker():
            _presence.warn_once(
                "once cannot tell its job on this thread, so a crash can lose its tasks; call item.step around it, on this thread"
            )
        return False
    if isinstance(worker := run_of(database.item).cluster, Client):
        if set(worker._settings.addresses).isdisjoint(backend.cluster.client._settings.addresses):
            raise RuntimeError("a task for another cluster cannot be stored by once; enqueue it after once, or use the outbox")
        if queue not in database.queues:
            backend.cluster._create_if_missing(queue)
            database.queues.add(queue)
    hooks = [Hook(each) for each in in_transaction()]
    database.enqueued.append((partial(database.item.push, queue, body, **options), hooks, next_number()))
    return True


def adopt(run: Run) -> None:
    _aliases_at_the_start()
    known.adopt(run, _aliases)


def databases() -> list[Source]:
    """Returns all that a worker sweeps."""
    return [*_aliases(), *known.given()]


def named_schemas() -> dict[str, frozenset[str]]:
    """Returns the patterns for each alias. Raises TypeError if the setting is wrong."""
    setting = getattr(settings, "FTQUEUE_ONCE_SCHEMAS", ())
    by_alias = setting if isinstance(setting, Mapping) else {DEFAULT_DB_ALIAS: setting}
    if unknown := [alias for alias in by_alias if alias not in connections.settings]:
        raise TypeError(f"FTQUEUE_ONCE_SCHEMAS has the alias {unknown[0]!r}, which is not in DATABASES")
    return {alias: known.patterns_of("FTQUEUE_ONCE_SCHEMAS", names) for alias, names in by_alias.items()}


def _aliases() -> list["_Alias"]:
    return [_source(alias) for alias in list(connections)]


@cache
def _aliases_at_the_start() -> frozenset[str]:
    """Is first called before a job runs. A new worker lacks the aliases that jobs add."""
    return frozenset(connections)


class _Alias(Source):
    def __init__(self, alias: str) -> None:
        super().__init__(f"the database {alias!r}", connections.settings.get(alias, {}).get("NAME"))
        self._alias, self.schemas = alias, named_schemas().get(alias, frozenset())
        self.named = alias in _aliases_at_the_start()
        self.is_for_once = alias == DEFAULT_DB_ALIAS or bool(self.schemas)

    @contextmanager
    def connect(self, for_sweep: bool) -> Iterator[Any]:
        connection = connections[self._alias]
        # A handler's thread must not keep a connection to each alias.
        closes = for_sweep or (connection.connection is None and self._alias != DEFAULT_DB_ALIAS)
        try:
            yield _Django(connection, None) if connection.vendor in ("postgresql", "mysql", "sqlite") else None
        finally:
            if closes:
                connection.close()

    def how_to_name(self, schema: str) -> str:
        if not self.named:
            return f"add {self._alias!r} to DATABASES before the worker starts"
        return f"set FTQUEUE_ONCE_SCHEMAS = {[schema] if self._alias == DEFAULT_DB_ALIAS else {self._alias: [schema]}}"


class _Django(Database):
    hooks_follow_commit = True

    def __init__(self, connection: Any, item: WorkItem | None) -> None:
        super().__init__(connection, dialects.named(connection.vendor))
        self.item = item
        #: The function has returned, so only commit hooks can still enqueue.
        self.has_run = False
        #: The push of each task that `records` has taken, with its number and a hook in each open block, which a rollback drops.
        self.enqueued: list[tuple[Callable[[], object], list[Hook], int]] = []
        #: The queues of these tasks, which exist.
        self.queues: set[str] = set()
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

    def follow_savepoints(self, execute: Callable[..., object], sql: object, *rest: object) -> object:
        answer = execute(sql, *rest)
        if (since := _savepoints.follow(self.connection, sql)) is not None:
            self.enqueued = [each for each in self.enqueued if each[2] < since]
        return answer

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
        waiting = {id(entry[1]) for each in connections.all(initialized_only=True) for entry in each.run_on_commit}
        for push, hooks, _ in self.enqueued:
            if all(hook.has_run or id(hook) in waiting for hook in hooks):
                push()

    async def _driver(self) -> Any:
        return self.connection.connection

    async def _begin(self) -> None:
        self._block.enter_context(transaction.atomic(self.connection.alias))

    async def _commit(self) -> None:
        self._block.close()

    async def _roll_back(self) -> None:
        self._block.__exit__(RuntimeError, RuntimeError(), None)


def _connected(connection: Any, **details: object) -> None:
    if (database := _running.get()) and not database.has_run:
        database.watch(connection)


connection_created.connect(_connected)
_source = cache(_Alias)
_running: ContextVar[_Django | None] = ContextVar("ftqueue once", default=None)
