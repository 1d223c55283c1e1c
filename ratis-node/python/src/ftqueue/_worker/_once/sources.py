"""The ways to reach a database without the connection of a call."""

import os
import sys
import weakref
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from typing import Any

from ..._outbox import relay


class Source:
    """`label` is for the log, and has no secret."""

    #: The patterns of further schemas.
    schemas: frozenset[str] = frozenset()
    #: Seconds between two looks of its active relay.
    poll = relay.POLL_SECONDS

    def __init__(self, label: str, opener: Callable[[], Any]) -> None:
        self.label = label
        #: Returns what a Relay takes, or None if the database is gone.
        self.opener = opener

    @contextmanager
    def connect(self) -> Iterator[Any]:
        """Yields a new blocking connection for `drivers.opened`, or None."""
        with closing(self.opener()()) as connection:
            yield connection


class Function(Source):
    def __init__(self, connect: Callable[[], Any], label: str = "") -> None:
        super().__init__(label or f"the database of {getattr(connect, '__qualname__', 'a function')}", lambda: connect)


class Engine(Source):
    """Keeps its engine alive only if it is `held`, since a program may make one only to create the tables."""

    held: object = None

    def __init__(self, engine: Any) -> None:
        super().__init__(f"the database {engine.url.database!r} at {engine.url.host or 'this machine'}", weakref.ref(engine))

    @contextmanager
    def connect(self) -> Iterator[Any]:
        engine = self.opener()
        is_file = engine and engine.dialect.name == "sqlite" and "uri" not in engine.url.query
        if engine is None or (is_file and not os.path.exists(engine.url.database or "")):
            yield None
            return
        # A process and its forks share the connections in the application's pool.
        pool = engine.pool.recreate()
        try:
            with sys.modules["sqlalchemy"].Connection(engine, pool.connect()) as connection:
                yield connection
        finally:
            pool.dispose()
