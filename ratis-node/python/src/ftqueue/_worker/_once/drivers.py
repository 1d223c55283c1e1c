"""Adapts the connections of DB-API, asyncpg and SQLAlchemy. It imports none of them."""

import inspect
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator, Mapping
from contextlib import asynccontextmanager, contextmanager, suppress
from functools import partial
from typing import Any

from ..._connection._failures import MisuseError
from ..._connection._forms import finished
from ..._outbox.drivers import DB_API, is_a, unprepared, with_marks
from . import dialects
from .database import Answer, Database, resolved
from .dialects import MYSQL, POSTGRESQL, SQLITE

#: The call that uses each connection now, by the connection's id.
_users: dict[int, Database] = {}


def is_engine(source: Any) -> bool:
    return is_a(source, "sqlalchemy.Engine", "sqlalchemy.AsyncEngine")


def is_async(source: Any) -> bool:
    """Tells whether the methods of a connection, session or engine must be awaited."""
    closing = getattr(source, "dispose" if is_engine(source) else "close", None)
    return inspect.iscoroutinefunction(closing) or is_a(source, "asyncpg.PoolConnectionProxy")


def finish(source: Any, work: Coroutine[Any, Any, Any]) -> Any:
    """Returns the result of work on a blocking connection, which never suspends. For an async one, returns the work itself."""
    return work if is_async(source) else finished(work)


@asynccontextmanager
async def opened(source: Any) -> AsyncIterator[Database]:
    """Yields the connection or session, or one of an engine. Raises MisuseError if it cannot hold this transaction."""
    if is_engine(source):
        connection = await resolved(source.connect())
        try:
            yield adapted(connection)
        finally:
            await resolved(connection.close())
        return
    database = adapted(source() if is_a(source, "sqlalchemy.scoped_session", "sqlalchemy.async_scoped_session") else source)
    if _users.setdefault(id(database.connection), database) is not database:
        raise MisuseError("another job has its transaction on this connection; give each job a connection of its own")
    try:
        yield database
    finally:
        del _users[id(database.connection)]


def adapted(connection: Any) -> Database:
    if isinstance(connection, Database):
        return connection
    awaited = is_async(connection)
    if is_a(connection, "sqlalchemy.Session", "sqlalchemy.AsyncSession"):
        return _Session(connection, dialects.named(connection.get_bind().dialect.name), awaited)
    if is_a(connection, "sqlalchemy.Connection", "sqlalchemy.AsyncConnection"):
        return _SqlAlchemy(connection, dialects.named(connection.dialect.name), awaited)
    if is_a(connection, "asyncpg.Connection", "asyncpg.PoolConnectionProxy"):
        return _Asyncpg(connection, POSTGRESQL, awaited)
    for name, kind in DB_API.items():
        if is_a(connection, name):
            return _DbApi(connection, dialects.named(kind), awaited)
    raise MisuseError(
        f"once cannot hold a transaction on a {type(connection).__module__}.{type(connection).__name__}; give it a connection of"
        " psycopg, psycopg2, asyncpg, mysqlclient, PyMySQL, sqlite3 or aiosqlite, or an engine, connection or session of"
        " SQLAlchemy. In Django, call ftqueue.django.once"
    )


class _DbApi(Database):
    """Turns autocommit off meanwhile. Otherwise a write after a caught deadlock or a rollback would commit without the row."""

    async def is_in_transaction(self) -> bool:
        if self.dialect is POSTGRESQL:
            # libpq's states: active, in a transaction, and in a failed one.
            return self.connection.info.transaction_status in (1, 2, 3)
        if self.dialect is SQLITE:
            return bool(self.connection.in_transaction) and not self._is_always_open()
        try:
            await self.execute("SET TRANSACTION READ WRITE")
        except Exception as error:
            if dialects.is_in_transaction(error):
                return True
            raise
        return False

    async def execute(self, sql: str, *parameters: object) -> Answer:
        cursor = await resolved(self.connection.cursor())
        try:
            if self.dialect is SQLITE:
                cursor.row_factory = None
            elif is_a(cursor, "psycopg.Cursor", "psycopg.AsyncCursor"):
                cursor.row_factory = lambda _: tuple
            with unprepared(self.connection):
                await resolved(cursor.execute(with_marks(sql, "qmark" if self.dialect is SQLITE else "format"), parameters))
            rows = await resolved(cursor.fetchall()) if cursor.description else []
            return Answer(cursor.rowcount, [list(row.values()) if isinstance(row, Mapping) else row for row in rows])
        finally:
            await resolved(cursor.close())

    @asynccontextmanager
    async def transaction(self, with_hooks: bool = False) -> AsyncIterator[None]:
        switch = self._autocommit_switch()
        if switch:
            await resolved(switch(False))
        try:
            async with super().transaction(with_hooks):
                yield
        finally:
            if switch:
                with suppress(Exception):  # The connection is broken.
                    await resolved(switch(True))

    def _autocommit_switch(self) -> Callable[[bool], object] | None:
        """Returns None if autocommit is off."""
        connection = self.connection
        if self.dialect is MYSQL:
            return connection.autocommit if connection.get_autocommit() else None
        if self.dialect is POSTGRESQL:
            switch = getattr(connection, "set_autocommit", partial(setattr, connection, "autocommit"))
            return switch if connection.autocommit else None
        if self.is_async:
            if connection.isolation_level is None:
                raise MisuseError("aiosqlite with isolation_level=None cannot hold the transaction of once; leave that out")
        elif getattr(connection, "autocommit", None) is True:
            return partial(setattr, connection, "autocommit")
        elif connection.isolation_level is None and not self._is_always_open():
            return lambda on: setattr(connection, "isolation_level", None if on else "")
        return None

    def _is_always_open(self) -> bool:
        return self.dialect is SQLITE and getattr(self.connection, "autocommit", None) is False

    async def _begin(self) -> None:
        if self._is_always_open():
            # A rollback of ours must not undo earlier writes.
            await self._commit()
        elif self.dialect is SQLITE:
            await self.execute("BEGIN")

    async def _commit(self) -> None:
        await resolved(self.connection.commit())
        if self.dialect is SQLITE and self.connection.in_transaction and not self._is_always_open():
            # aiosqlite hides autocommit=True, with which its commit does nothing.
            raise MisuseError("aiosqlite with the argument autocommit cannot hold the transaction of once; leave that out")

    async def _roll_back(self) -> None:
        await resolved(self.connection.rollback())


class _Asyncpg(Database):
    """Uses the driver's own transaction, so that one inside the function is a savepoint."""

    async def is_in_transaction(self) -> bool:
        return bool(self.connection.is_in_transaction())

    async def execute(self, sql: str, *parameters: object) -> Answer:
        sql = with_marks(sql, "numeric_dollar")
        if sql.startswith("SELECT") or " RETURNING " in sql:
            return Answer(0, await self.connection.fetch(sql, *parameters))
        count = (await self.connection.execute(sql, *parameters)).split()[-1]
        return Answer(int(count) if count.isdigit() else 0, [])

    async def _begin(self) -> None:
        self._transaction = self.connection.transaction()
        await self._transaction.start()

    async def _commit(self) -> None:
        await self._transaction.commit()

    async def _roll_back(self) -> None:
        await self._transaction.rollback()


class _SqlAlchemy(Database):
    async def is_in_transaction(self) -> bool:
        return bool(self.connection.in_transaction())

    def is_before_commit(self) -> bool:
        return bool(self.core.in_transaction())

    def has_rolled_back(self) -> bool:
        return not self.connection.in_transaction()

    async def execute(self, sql: str, *parameters: object) -> Answer:
        core = await self._core()
        with unprepared(_pooled(core).driver_connection):
            result = await resolved(core.exec_driver_sql(with_marks(sql, core.dialect.paramstyle), parameters))
        return Answer(0, result.all()) if result.returns_rows else Answer(result.rowcount, [])

    async def _core(self) -> Any:
        """Returns the Connection or AsyncConnection of the transaction."""
        return self.connection

    async def _driver(self) -> Any:
        return _pooled(await self._core()).driver_connection

    async def _begin(self) -> None:
        await resolved(self.connection.begin())
        self.core = await self._core()
        pooled = _pooled(self.core)
        driver, autocommit = pooled.driver_connection, getattr(pooled.dbapi_connection, "autocommit", None) is True
        if self.dialect is SQLITE:
            # An event handler of the application may have sent BEGIN.
            autocommit = (autocommit or driver.isolation_level is None) and not driver.in_transaction
        if autocommit or (hasattr(driver, "get_autocommit") and driver.get_autocommit()):
            raise MisuseError("a connection with AUTOCOMMIT cannot hold the transaction of once; set another isolation_level")

    async def _commit(self) -> None:
        await resolved(self.connection.commit())

    async def _roll_back(self) -> None:
        await resolved(self.connection.rollback())


def _pooled(core: Any) -> Any:
    return getattr(core, "sync_connection", core).connection


class _Session(_SqlAlchemy):
    def commits_later(self) -> bool:
        bind = self.connection.get_bind()
        return not is_engine(bind) and bool(bind.in_transaction())

    async def for_rows(self) -> Database:
        # A session refuses statements while it commits, or sets a savepoint.
        if not self.connection.is_active and self.is_before_commit():
            return await _SqlAlchemy(self.core, self.dialect, self.is_async).for_rows()
        return await super().for_rows()

    async def flush(self) -> None:
        await resolved(self.connection.flush())
        begun = getattr(self.connection, "sync_session", self.connection).get_transaction()
        if begun and len({id(each[0]) for each in begun._connections.values()}) > 1:
            raise RuntimeError("once is rolled back, since its session has used two databases; give it a session with one bind")

    @contextmanager
    def _without_hooks(self) -> Iterator[None]:
        # Each session has its own `dispatch`, which also calls the listeners of its class.
        events = getattr(self.connection, "sync_session", self.connection).dispatch
        listeners = events.before_commit, events.after_commit
        events.before_commit = events.after_commit = lambda session: None
        try:
            yield
        finally:
            events.before_commit, events.after_commit = listeners

    async def _core(self) -> Any:
        return await resolved(self.connection.connection())
