"""The ways to reach a database without the connection of a call."""

import math
import os
import sys
import threading
import weakref
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager
from typing import Any


class Source(ABC):
    """`label` is for the log, and has no secret. `configured` is the name of the database, if that is known."""

    #: The program's next start will know it too, before any job.
    named = False
    #: The patterns of further schemas.
    schemas: frozenset[str] = frozenset()
    #: When a run may ask it again, by `time.monotonic`.
    usable_from = 0.0
    #: The last process that has given it to `once`.
    pid = 0
    #: The number of schemas that the log has last named.
    logged = -1
    #: A call has used it, or a visit has found its table.
    is_for_once = False
    #: The last thread that has searched it for the table.
    search: threading.Thread | None = None
    #: When the next search may begin, and until when runs wait for one.
    search_from, awaited_until = 0.0, math.inf

    def __init__(self, label: str, configured: str | None = None) -> None:
        self.label, self.configured = label, configured

    @abstractmethod
    def connect(self, for_sweep: bool) -> AbstractContextManager[Any]:
        """Yields a blocking connection for `drivers.opened`, or None if there is none."""

    def is_gone(self) -> bool:
        return False

    def how_to_name(self, schema: str) -> str:
        return how_to_name(schema)


def how_to_name(schema: str) -> str:
    return f"call ftqueue.add_once_database(engine_or_connect_function{f', schemas=[{schema!r}]' if schema else ''}) at the start"


class Function(Source):
    def __init__(self, connect: Callable[[], Any]) -> None:
        super().__init__(f"the database of {getattr(connect, '__qualname__', 'a function')}")
        self._connect = connect

    def connect(self, for_sweep: bool) -> AbstractContextManager[Any]:
        return closing(self._connect())


class Engine(Source):
    """Keeps its engine alive only if it is `held`, since an application may make one for each job."""

    held: object = None

    def __init__(self, engine: Any) -> None:
        super().__init__(f"the database {engine.url.database!r} at {engine.url.host or 'this machine'}", engine.url.database)
        self._reference = weakref.ref(engine)

    def is_gone(self) -> bool:
        return self._reference() is None

    @contextmanager
    def connect(self, for_sweep: bool) -> Iterator[Any]:
        engine = self._reference()
        if engine is None or (self.pid == os.getpid() and not for_sweep):
            yield engine
            return
        # A process and its forks share the connections in the application's pool.
        pool = engine.pool.recreate()
        try:
            with sys.modules["sqlalchemy"].Connection(engine, pool.connect()) as connection:
                yield connection
        finally:
            pool.dispose()
