"""The databases that a program has named for its workers. Its next start knows them too, before any job."""

import inspect
import weakref
from collections.abc import Callable, Iterable
from datetime import timedelta
from typing import Any

from ..._outbox import relay
from ...commands import Duration
from . import drivers, sources
from .sources import Source

Listing = Callable[[], Iterable[Source]]

_sources: dict[object, Source] = {}


def given() -> list[Source]:
    return list(_sources.copy().values())


def note(connection: Any) -> sources.Engine | None:
    """Takes any connection that `once` takes. A blocking engine of SQLAlchemy is known for as long as the program keeps it."""
    engine = getattr(getattr(connection, "bind", connection), "engine", None)
    # The other pools give one connection to several users.
    if not engine or not drivers.is_engine(engine) or type(engine.pool).__name__ not in ("QueuePool", "NullPool"):
        return None
    if engine.dialect.is_async:
        return None
    source = _sources.setdefault(weakref.ref(engine, lambda key: _sources.pop(key, None)), sources.Engine(engine))
    return source if isinstance(source, sources.Engine) else None


def add_once_database(database: Any, schemas: Iterable[str] = (), *, poll: Duration = relay.POLL_SECONDS) -> None:
    """Names a database for which this program's workers relay the outbox, so that `once` can push there.

    Call it before they start, with a blocking engine of SQLAlchemy or a function that opens a blocking connection. It does not
    connect. `schemas` are further schemas, or databases of MySQL, in whose `ftq_once` workers before 0.10.0 may have left pushes;
    `*` stands for any text. `poll` is the time between two looks of the active relay, at most 30 s.
    """
    patterns, seconds = patterns_of("schemas", schemas), poll_seconds("poll", poll)
    if drivers.is_engine(database) and (engine := note(database)):
        engine.held = database
        source: Source = engine
    elif callable(database) and not hasattr(database, "close") and not inspect.iscoroutinefunction(database):
        source = _sources.setdefault(database, sources.Function(database))
    else:
        raise TypeError(
            "add_once_database needs a blocking Engine with QueuePool or NullPool, or a function that opens a blocking"
            f" connection, not this {type(database).__name__}"
        )
    source.schemas |= patterns
    source.poll = seconds


def poll_seconds(what: str, poll: object) -> float:
    seconds = poll.total_seconds() if isinstance(poll, timedelta) else poll
    if isinstance(seconds, bool) or not isinstance(seconds, int | float) or not 0.001 <= seconds <= 30:
        raise ValueError(f"{what} must be 0.001 to 30 seconds")
    return seconds


def patterns_of(what: str, names: object) -> frozenset[str]:
    found = list(names) if isinstance(names, Iterable) and not isinstance(names, str) else [None]
    if not all(isinstance(each, str) and 0 < len(each) <= 255 for each in found):
        raise TypeError(f"{what} must be a list of names, such as ['tenant_*']")
    return frozenset(map(str, found))
