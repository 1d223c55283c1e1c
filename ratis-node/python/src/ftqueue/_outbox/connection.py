"""Runs a relay's statements at READ COMMITTED. Each commits by itself, so a relay that freezes holds no lock."""

import os
import re
import threading
import time
import weakref
from collections.abc import Callable, Mapping
from contextlib import ExitStack, nullcontext, suppress
from pathlib import Path
from typing import Any, TypeVar

from .._connection._failures import MisuseError
from . import deadlines, tables
from .drivers import DB_API, DURABLY, has_code, is_a, listening
from .tables import SERVER, Outbox

_TIMEOUT_SECONDS = 30
_STANDBY = "ftq_outbox was read on a standby"


def on_primary(kind: str, is_subscribed: str = "FALSE") -> str:
    """Returns a true condition that fails on a standby, by a cast or an overflow."""
    if kind == "postgresql":
        return f"(SELECT CAST(CASE WHEN pg_is_in_recovery() OR {is_subscribed} THEN '{_STANDBY}' ELSE 'true' END AS BOOLEAN))"
    is_primary = "CAST(@@global.read_only AS BINARY) IN ('0', 'OFF') AND NOT @@global.innodb_read_only"
    return f"EXP(IF({is_primary}, 0, 1000)) = 1" if kind == "mysql" else "TRUE"


#: A proxy routes each statement, so every read has one.
ON_PRIMARY = {kind: on_primary(kind) for kind in DB_API.values()}
#: NULL unless PostgreSQL's commits wait for a standby.
_REPLICATED = f"CASE WHEN current_setting('synchronous_standby_names') <> '' THEN {SERVER} END AS server"

Columns = Mapping[str, Any]
T = TypeVar("T")


class NoOutboxError(RuntimeError):
    """The database lacks the tables, or is a standby. That is normal for one that a worker knows but does not use."""


class StandbyError(NoOutboxError):
    """A standby or subscriber has answered."""


def _no_tables() -> NoOutboxError:
    return NoOutboxError("the database lacks ftq_outbox or ftq_outbox_identity; create them with 'ftq outbox create-tables'")


class Connection:
    """Connects when it is used, also after `close`. For one thread at a time, and only in the process that has made it."""

    def __init__(self, source: Any) -> None:
        self._source, self.pid = source, os.getpid()
        self._driver: Any = None
        self._opened = ExitStack()
        self._kind, self._file, self._inode = "", "", 0
        self._watchdog = deadlines.Watchdog()
        self._lock, self._used_at = threading.RLock(), 0.0
        #: Where it has last found the tables.
        self.found: Outbox | None = None
        _connections[id(self)] = self

    @property
    def outbox(self) -> Outbox:
        """Connects if necessary."""
        return self.found if self._driver and self.found else self._connected(lambda found: found)

    def _connect(self) -> Outbox:
        try:
            self._driver = self._open()
            (row,) = self._in_time(f"{tables.locating(self._kind, is_new=True)}, {ON_PRIMARY[self._kind]} AS writes")[0]
            found = Outbox.of(self._kind, list(row.values()))
            self.found = found if found.schema else None
            if not self.found:
                raise _no_tables()
            return found
        except BaseException:
            self.close()
            raise

    def _open(self) -> Any:
        """A connection to SQLite may belong to the thread that has made it, and never hangs."""
        if self._kind != "sqlite":
            driver, self._opened = deadlines.within(_TIMEOUT_SECONDS, self._to_server, lambda late: late[1].close())
            if driver:
                return driver
        return self._reopened(self._given(self._opened))

    def _to_server(self) -> tuple[Any, ExitStack]:
        """The driver is None if the database turns out to be SQLite."""
        with ExitStack() as opened:
            driver = self._given(opened)
            if self._kind == "sqlite":
                return None, ExitStack()
            if self._kind == "postgresql":
                driver.autocommit = True
                if is_a(driver, "psycopg.Connection"):
                    driver.prepare_threshold, driver.row_factory = None, lambda _: tuple
            else:
                driver.autocommit(True)
                # REPEATABLE READ would lock gaps, and READ UNCOMMITTED would see rows that roll back.
                send(driver, "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED")
            return driver, opened.pop_all()

    def _given(self, opened: ExitStack) -> Any:
        """Returns the driver's connection from the source."""
        source = self._source
        if not is_a(source, "sqlalchemy.Engine"):
            driver = source()
        elif source.dialect.name == "sqlite" and "uri" not in source.url.query and not os.path.exists(source.url.database or ""):
            raise _no_tables()
        else:
            driver = source.pool.recreate().connect()
        opened.callback(driver.close)
        driver = driver.connection() if is_a(driver, "sqlalchemy.Session") else driver
        driver = driver.connection if is_a(driver, "sqlalchemy.Connection") else driver
        if is_a(driver, "sqlalchemy._ConnectionFairy"):
            driver.detach()
            driver = driver.dbapi_connection
        self._kind = next((kind for name, kind in DB_API.items() if is_a(driver, name)), "")
        if not self._kind or hasattr(driver, "__aenter__"):
            raise MisuseError(f"a relay needs a blocking connection to PostgreSQL, MySQL, MariaDB or SQLite, not {type(driver)}")
        driver.commit()
        return driver

    def _reopened(self, given: Any) -> Any:
        """Returns a connection to the same file that any thread can close, and whose waits for a lock are short."""
        import sqlite3

        given.row_factory, given.text_factory, given.isolation_level = None, str, None
        self._file = given.execute("PRAGMA database_list").fetchall()[0][2]
        if not self._file:
            return given
        self._opened.close()
        self._inode = os.stat(self._file).st_ino
        own = sqlite3.connect(
            Path(self._file).as_uri() + "?mode=rw", timeout=0.02, isolation_level=None, check_same_thread=False, uri=True
        )
        self._opened.callback(own.close)
        return own

    def close(self) -> None:
        if self.pid == os.getpid():
            with self._lock, suppress(Exception):
                self._driver = None
                self._opened.close()

    def release(self) -> None:
        """Gives the connection back to a server, which has a limit on them."""
        if self._kind != "sqlite":
            self.close()

    def query(self, sql: str, durably: bool = False, seconds: float | None = None) -> list[Columns]:
        """After a durable query, neither a crash nor the promotion of a synchronous standby can undo the commits of its rows."""
        watched = durably and self.outbox.kind == "postgresql"
        rows = self._run(f"SELECT q.*, {_REPLICATED} FROM ({sql}) q" if watched else sql, seconds)[0]
        if durably and rows:
            self._flush(rows[0].get("server"))
        return rows

    def change(self, sql: str, durably: bool = False) -> None:
        """A durable change also makes the commits of others durable that left it nothing to do."""
        changed, server = self._change(sql)
        # A commit that changes a row flushes all earlier ones.
        if durably and not changed:
            self._flush(server)

    def _change(self, sql: str) -> tuple[int, str | None]:
        if self.outbox.kind != "postgresql":
            return self._run(sql)[1], None
        warnings: list[str] = []
        with listening(self._driver, warnings):
            (row,) = self._run(f"WITH c AS ({sql} RETURNING 1) SELECT count(*) AS count, {_REPLICATED}, {DURABLY} FROM c")[0]
        if warnings and row["server"] is not None:
            raise RuntimeError("the synchronous standby has not confirmed a commit; check pg_stat_replication on the primary")
        return row["count"], row["server"]

    def _flush(self, server: str | None) -> None:
        """InnoDB shows a commit before it is on disk, and PostgreSQL one that its standby lacks. A later commit settles both."""
        update = f"UPDATE {self.outbox.table('ftq_outbox_identity')} SET"
        if self.outbox.kind == "mysql":
            self._change(f"{update} flushes = flushes + 1 WHERE id = 1")
        # A connection to a pooler outlasts a failover.
        elif server and not self._change(f"{update} place = place WHERE {SERVER} = '{server}'")[0]:
            raise RuntimeError("the database's server has changed, or ftq_outbox_identity was emptied")

    def _run(self, sql: str, seconds: float | None = None) -> tuple[list[Columns], int]:
        return self._connected(lambda _: self._in_time(sql, seconds))

    def _in_time(self, sql: str, seconds: float | None = None) -> tuple[list[Columns], int]:
        with nullcontext() if self._kind == "sqlite" else self._watchdog.watching(self._driver, seconds or _TIMEOUT_SECONDS):
            return self._execute(sql)

    def _connected(self, work: Callable[[Outbox], T]) -> T:
        until = time.monotonic() + _TIMEOUT_SECONDS
        while self.pid == os.getpid():
            try:
                with self._lock:
                    self._used_at = time.monotonic()
                    if self._file and os.stat(self._file).st_ino != self._inode:
                        self.close()
                    return work(self.found if self._driver and self.found else self._connect())
            except Exception as error:
                if not _lost_a_lock(error) or time.monotonic() > until:
                    raise
            # Unlike SQLite's own wait, this lets a fork happen, and other greenlets run.
            time.sleep(0.002)
        raise RuntimeError("a relay works only in the process that has made it")

    def _execute(self, sql: str) -> tuple[list[Columns], int]:
        if self._kind == "postgresql":
            # Both are one transaction, so the setting ends with it, also behind a pooler. The comment is for Pgpool-II.
            sql = "SET transaction_isolation = 'read committed';/*NO LOAD BALANCE*/" + sql
        try:
            return send(self._driver, sql)
        except Exception as error:
            if _STANDBY in str(error) or has_code(error, 1690):
                remedy = "give the relay connections to the primary"
                raise StandbyError(f"{_STANDBY} or subscriber, whose rows may have been pushed already; {remedy}") from error
            if has_code(error, "42P01", 1146) or str(error).startswith("no such table"):
                raise _no_tables() from error
            raise


def _lost_a_lock(error: Exception) -> bool:
    """Tells whether a lock timeout or a deadlock has undone the statement, so that it can run again."""
    return has_code(error, "55P03", "40P01", 1205, 1213) or bool(re.match("database (table )?is locked", str(error)))


def send(driver: Any, sql: str) -> tuple[list[Columns], int]:
    """Returns the rows of the last statement, and how many it has changed."""
    cursor = driver.cursor()
    try:
        cursor.execute(sql)
        if is_a(cursor, "psycopg.Cursor"):
            cursor.nextset()
        names = [each[0] for each in cursor.description or ()]
        rows = cursor.fetchall() if names else []
        return [row if isinstance(row, Mapping) else dict(zip(names, row, strict=True)) for row in rows], cursor.rowcount
    finally:
        with suppress(Exception):
            cursor.close()


_connections: "weakref.WeakValueDictionary[int, Connection]" = weakref.WeakValueDictionary()
_paused: dict[int, list[Connection]] = {}


def _pause() -> None:
    """A child must not inherit the locks of a connect, a greenlet that reads an answer, or a file that SQLite has open."""
    paused = _paused[threading.get_ident()] = []
    for each in [each for ref in _connections.valuerefs() if (each := ref()) and each.pid == os.getpid()]:
        # A server that hangs delays no fork for long.
        seconds = _TIMEOUT_SECONDS if each._file else each._used_at + 1 - time.monotonic()
        if each._lock.acquire(timeout=max(seconds, 0.01)):
            paused.append(each)
            if each._file:
                each.close()


def _resume() -> None:
    for each in _paused.pop(threading.get_ident(), ()):
        each._lock.release()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_pause, after_in_parent=_resume)
