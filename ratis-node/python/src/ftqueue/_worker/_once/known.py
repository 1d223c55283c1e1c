"""The databases that a worker can reach by itself: those of Django, and those that this process has given to `once`.

A repeated run first adopts its job's owed pushes from them, since its committed effects may keep it from calling `once` again.
A failure of a database fails no job here: the sweep sends what is left.
"""

import inspect
import logging
import math
import os
import threading
import time
import weakref
from collections.abc import Awaitable, Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from ..._connection._failures import describe
from ...errors import FtqError, WorkerFaultError
from .._output import handled
from .._presence import warn_once
from .._run import Run
from . import dialects, drivers, owed, schemas, sources
from .database import Database
from .sources import Source

#: An application may make an engine for each job. There is no limit for those that it names outside its jobs.
_MOST_FROM_JOBS = 64
#: A database that hangs or has no table must not slow the jobs that do not use it.
_SLOW_SECONDS, _PAUSE_SECONDS = 1, 60
#: Repeated runs wait so long, one time, for databases that jobs may never use.
_SEARCH_SECONDS = 2.0
#: Finding the schema of a call costs a query.
_CHECK_SECONDS = 1

Listing = Callable[[], Iterable[Source]]

log = logging.getLogger("ftqueue")
_searching = threading.Lock()


class Given:
    """The engines and functions that this process has given to `once`. Threads share it without a lock."""

    def __init__(self) -> None:
        self._sources: dict[object, Source] = {}
        self._check_at = -math.inf

    def __call__(self) -> list[Source]:
        for key, source in self._sources.copy().items():
            if source.is_gone() and self._sources.pop(key, None) is not None and source.named:
                log.info("once forgets %s, whose engine is gone; add_once_database would keep it", source.label)
        return list(self._sources.values())

    def __bool__(self) -> bool:
        return bool(self._sources)

    def has_own(self) -> bool:
        """Tells whether this process has given one, which its parent may not know."""
        return any(each.pid == os.getpid() for each in self())

    def note(self, connection: Any) -> Source | None:
        """Takes any connection that `once` takes, and returns its source if it has one."""
        if isinstance(connection, Database):
            return connection.source
        engine = getattr(getattr(connection, "bind", connection), "engine", None)
        # The other pools give one connection to several users.
        if not engine or not drivers.is_engine(engine) or type(engine.pool).__name__ not in ("QueuePool", "NullPool"):
            return None
        if engine.dialect.is_async:
            return None
        if not (source := self._sources.get(weakref.ref(engine))):
            self._make_space()
            source = self._sources.setdefault(weakref.ref(engine), sources.Engine(engine))
        source.pid, source.named = os.getpid(), source.named or not handled.get()
        return source

    def _make_space(self) -> None:
        if len(from_jobs := [each for each in self() if not each.named]) >= _MOST_FROM_JOBS:
            for key in [key for key, each in self._sources.copy().items() if each is from_jobs[0]]:
                self._sources.pop(key, None)
            problem = f"jobs have given once more than {_MOST_FROM_JOBS} engines, so it forgets the oldest"
            warn_once(f"{problem}; {sources.how_to_name('')}")

    def name(self, database: Any, patterns: frozenset[str]) -> None:
        if drivers.is_engine(database) and isinstance(engine := self.note(database), sources.Engine):
            engine.held = database
            source: Source = engine
        elif callable(database) and not hasattr(database, "close") and not inspect.iscoroutinefunction(database):
            source = self._sources.setdefault(database, sources.Function(database))
        else:
            raise TypeError(
                "add_once_database needs a blocking Engine with QueuePool or NullPool, or a function that opens a blocking"
                f" connection, not this {type(database).__name__}"
            )
        source.pid, source.named, source.schemas = os.getpid(), True, source.schemas | patterns

    async def warn_if_unnamed(self, database: Database) -> None:
        """Is called in the transaction of an effect with pushes. A connection without a source may be of any named one."""
        if time.monotonic() < self._check_at:
            return
        self._check_at, own = time.monotonic() + _CHECK_SECONDS, self.note(database if database.source else database.connection)
        schema = await schemas.chosen(database, own.configured if own else None)
        alike = [each for each in ([own] if own and own.named else self()) if not own or each.label == own.label]
        if not any(each.named and (not schema or schemas.matches(schema, each.schemas)) for each in alike):
            self._check_at = math.inf
            place = (f"the schema {schema!r} of " if schema else "") + (own.label if own else "a database")
            line = "once stores pushes in %s, where a new worker would not look after a crash; %s. This is logged once"
            log.warning(line, place, own.how_to_name(schema) if own else sources.how_to_name(schema))


given = Given()


def add_once_database(database: Any, schemas: Iterable[str] = ()) -> None:
    """Names a database in which this program's workers look for the pushes of `once` that a crash has left.

    Call it before they start, with a blocking engine of SQLAlchemy or a function that opens a blocking connection. It does not
    connect. `schemas` are further schemas with their own `ftq_once`, or databases of MySQL; `*` stands for any text.
    """
    given.name(database, patterns_of("schemas", schemas))


def patterns_of(what: str, names: object) -> frozenset[str]:
    found = list(names) if isinstance(names, Iterable) and not isinstance(names, str) else [None]
    if not all(isinstance(each, str) and 0 < len(each) <= 255 for each in found):
        raise TypeError(f"{what} must be a list of names, such as ['tenant_*']")
    return frozenset(map(str, found))


@contextmanager
def logging_failure(whose: str, place: str) -> Iterator[None]:
    try:
        yield
    except Exception as error:
        # The worker reports an outage. Without the table nothing is owed, and a replica has the rows of its primary.
        is_no_news = (
            isinstance(error, (FtqError, WorkerFaultError)) or dialects.is_read_only(error) or dialects.is_missing_table(error)
        )
        level = logging.DEBUG if is_no_news else logging.WARNING
        log.log(level, "any pushes of %s wait in ftq_once of %s: %s", whose, place, describe(error))


def adopt(run: Run, listing: Listing = given) -> None:
    """Blocks. Any listing but `given` may have databases that no job uses."""
    with suppress(FtqError):
        if (listing is not given or given) and drivers.finish(None, _may_be_repeat(run, suspends=False)):
            for source in given() if listing is given else _with_table(run, list(listing())):
                if (began := time.monotonic()) >= source.usable_from:
                    with logging_failure(f"item {run.id}", source.label):
                        drivers.finish(None, _adopt(run, source, began))


def _with_table(run: Run, listed: list[Source]) -> list[Source]:
    """Returns those that are for `once`. The others may never answer, so each is searched on a thread of its own.

    The sweep cannot tell this in time: it visits one database after the other, and not in a handler process.
    """
    report = drivers.finish(None, owed.recent_report(run, suspends=False, named=False))
    unknown = [each for each in listed if not each.is_for_once] if report and report.set_id else []
    with _searching:
        for source in unknown:
            if (now := time.monotonic()) >= source.search_from:
                source.search_from, source.awaited_until = math.inf, min(source.awaited_until, now + _SEARCH_SECONDS)
                (search := threading.Thread(target=_search, args=[source], name="ftqueue-search", daemon=True)).start()
                source.search = search
    for source in unknown:
        if source.search:
            source.search.join(source.awaited_until - time.monotonic())
    return [each for each in listed if each.is_for_once]


def _search(source: Source) -> None:
    async def read(table: Database) -> None:
        await owed.heads(table, "job_key = ?", "")

    with suppress(Exception):  # The sweep reports it.
        drivers.finish(None, each_table(source, "jobs", "job_key = ?", "", read, False))
    source.search_from = time.monotonic() + _PAUSE_SECONDS


async def adopt_in_task(run: Run) -> None:
    with suppress(FtqError):
        if given and await _may_be_repeat(run, suspends=True):
            await owed.blocking(True, adopt, run)


async def _may_be_repeat(run: Run, suspends: bool) -> bool:
    return owed.may_be_repeat(run, await owed.recent_report(run, suspends, named=False))


async def _adopt(run: Run, source: Source, began: float) -> None:
    try:
        await each_table(source, f"item {run.id}", "job_key = ?", run.item.idempotency_key, partial(owed.adopt, run), False)
    except Exception as error:
        is_useless = not source.schemas if isinstance(error, WorkerFaultError) else time.monotonic() > began + _SLOW_SECONDS
        if is_useless:
            source.usable_from = time.monotonic() + _PAUSE_SECONDS
        raise


async def each_table(
    source: Source, whose: str, condition: str, parameter: object, visit: Callable[[Database], Awaitable[None]], for_sweep: bool
) -> None:
    """Visits the named schemas that may have a row with this condition, and then the table that a connection finds by itself."""
    with source.connect(for_sweep) as connection:
        if connection is None:
            return
        async with drivers.opened(connection) as database:
            if not for_sweep and await database.is_in_transaction():
                return
            named = await schemas.named(database, source.schemas)
            if for_sweep and source.logged != len(named):
                source.logged = len(named)
                log.info("once sweeps %s", source.label + (f", and {len(named)} named schemas" if source.schemas else ""))
            for schema in await schemas.with_row(database, named, condition, parameter):
                with logging_failure(whose, f"the schema {schema!r}"):
                    await visit(schemas.within(database, schema))
            await visit(database)
            source.is_for_once = True
