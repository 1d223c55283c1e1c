"""Chooses the transaction that a task joins, and adds its row to the table `ftq_outbox`."""

import inspect
from contextlib import closing
from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS, DatabaseError, connections
from django.db.backends.base.base import BaseDatabaseWrapper

from .._outbox import rows, tables
from .._outbox.drivers import has_code, with_marks
from ..commands import Command
from . import _once
from ._options import Options

#: By the server and name of each database on PostgreSQL.
_located: dict[tuple[str, ...], tables.Outbox] = {}


def is_supported(connection: Any) -> bool:
    """To Django, MariaDB is MySQL."""
    return connection.vendor in ("postgresql", "mysql", "sqlite")


def connection_for(backend: Options, in_job: bool) -> Any:
    """Returns the connection that gets the row of a task, or None if the task is pushed without one."""
    if backend.outbox is False:
        return None
    own = backend.outbox or DEFAULT_DB_ALIAS
    candidates = [each for each in connections.all(initialized_only=True) if _is_in_transaction(each, own)]
    if not candidates:
        if in_job or backend.outbox:
            return None if in_job else connections[own]
        # The data of a hook has committed, so its task must outlast an outage. A job that fails there is retried.
        hooked = _connection_of_hook()
        return hooked if hooked and is_supported(hooked) and backend.uses(hooked.alias) else None
    connection = min(candidates, key=lambda each: (_is_in_test_case(each), each.alias != own))
    if not is_supported(connection) or not backend.uses(connection.alias):
        raise ImproperlyConfigured(
            f"the task cannot commit with the transaction of database {connection.alias!r}, which has no outbox for this"
            f" backend; enqueue it after the commit, or set 'OUTBOX': False in {backend.where}"
        )
    return connection


def insert(connection: Any, push: Command[Any]) -> None:
    """Joins the connection's transaction, if it has one."""
    with connection.cursor() as cursor:
        sql, parameters = rows.insert(_outbox_of(connection, cursor), push)
        try:
            cursor.execute(with_marks(sql, "format"), parameters)
        except DatabaseError as error:
            if not has_code(error, "42P01", 1146, "no such table: main.ftq_outbox"):
                raise
            raise _no_table(connection) from error


def _no_table(connection: Any) -> ImproperlyConfigured:
    return ImproperlyConfigured(
        f"a new connection to database {connection.alias!r} finds no table ftq_outbox, so the task cannot be stored; add"
        f" 'ftqueue.django' to INSTALLED_APPS (with tenants, to SHARED_APPS), and run: manage.py migrate --database"
        f" {connection.alias}"
    )


def _is_in_transaction(connection: Any, own: str) -> bool:
    """Without autocommit, another alias may only be read, and never commit."""
    return bool(connection.in_atomic_block or (connection.alias == own and connection.connection and not connection.autocommit))


def _connection_of_hook() -> Any:
    """Returns None outside a commit hook, for which Django has no flag. Without a transaction, `on_commit` calls the hook."""
    frame = inspect.currentframe()
    while frame := frame and frame.f_back:
        is_caller = frame.f_code.co_name in ("run_and_clear_commit_hooks", "on_commit")
        if is_caller and isinstance(connection := frame.f_locals.get("self"), BaseDatabaseWrapper):
            return connection
    return None


def _is_in_test_case(connection: Any) -> bool:
    """A TestCase opens a block on each of its databases, whichever the code under test uses."""
    return bool(connection.atomic_blocks and connection.atomic_blocks[-1]._from_testcase)


def _outbox_of(connection: Any, cursor: Any) -> tables.Outbox:
    """Returns the same outbox for all tenants. On SQLite, a read before the INSERT would end its wait for the write lock."""
    kind, database = connection.vendor, connection.settings_dict
    if kind != "postgresql":
        return tables.Outbox(kind, schema=database["NAME"] if kind == "mysql" else "main")
    key = (connection.alias, *(str(database[part]) for part in ("HOST", "PORT", "NAME")))
    if key not in _located:
        if not (found := _as_a_relay_finds(connection.alias, cursor)).schema:
            raise _no_table(connection)
        _located[key] = found
    return _located[key]


def _as_a_relay_finds(alias: str, cursor: Any) -> tables.Outbox:
    """Connects only if a SET has changed the answer, since a pooler may have no second connection while this one waits."""

    def find(cursor: Any, **how: bool) -> tables.Outbox:
        cursor.execute(tables.locating("postgresql", **how))
        return tables.Outbox.of("postgresql", cursor.fetchone())

    if (found := find(cursor, is_new=True)).schema and found == find(cursor, only_first_path=True):
        return found
    with closing(_once.connect(alias)) as driver:
        return find(driver.cursor(), is_new=True)
