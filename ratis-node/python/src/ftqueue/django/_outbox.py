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


def connection_in_transaction(backend: Options) -> Any:
    """Returns the connection whose open transaction gets the row of a task, or None if no named database has one."""
    if backend.outbox is False:
        return None
    own = backend.own_database
    opened = [each for each in connections.all(initialized_only=True) if _is_in_transaction(each, own or DEFAULT_DB_ALIAS)]
    if not (named := [each for each in opened if backend.names(each.alias)]):
        if opened and backend.must_name_databases:
            raise ImproperlyConfigured(
                f"the task cannot commit with the transaction of database {opened[0].alias!r}, which is not named to the backend;"
                f" list the aliases whose transactions get tasks as 'OUTBOX_DATABASES' in {backend.where}, and leave replicas out"
            )
        return None
    connection = min(named, key=lambda each: (_is_in_test_case(each), each.alias != own))
    if not is_supported(connection):
        raise ImproperlyConfigured(
            f"the task cannot commit with the transaction of database {connection.alias!r}, which can have no outbox; enqueue it"
            f" after the commit, or set 'OUTBOX': False in {backend.where}"
        )
    return connection


def connection_outside_transaction(backend: Options) -> Any:
    """Returns the connection on which the row of a task commits by itself, or None for a direct push. Not for a job."""
    if backend.outbox is not None:
        return connections[backend.outbox] if backend.outbox else None
    # The data of a hook has committed, so its task must outlast an outage.
    if not (hooked := _connection_of_hook()):
        return None
    return _if_supported(hooked.alias if backend.names(hooked.alias) else backend.own_database)


def connection_after_commit(backend: Options) -> Any:
    """As `connection_outside_transaction`, for a task that has waited for the commit of a database that is not named."""
    return None if backend.outbox is False else _if_supported(backend.own_database)


def _if_supported(alias: str | None) -> Any:
    return connections[alias] if alias and is_supported(connections[alias]) else None


def insert(connection: Any, push: Command[Any]) -> None:
    """Adds a row for each job. Joins the connection's transaction, if it has one."""
    with connection.cursor() as cursor:
        if not (outbox := located(connection, cursor)):
            raise _no_table(connection)
        try:
            for sql, parameters in rows.insert_each(outbox, push):
                cursor.execute(with_marks(sql, "format"), parameters)
        except DatabaseError as error:
            if not is_missing(error):
                raise
            raise _no_table(connection) from error


def is_missing(error: DatabaseError) -> bool:
    return has_code(error, "42P01", 1146, "no such table: main.ftq_outbox")


def _no_table(connection: Any) -> ImproperlyConfigured:
    return ImproperlyConfigured(
        f"a new connection to database {connection.alias!r} finds no table ftq_outbox, so the task cannot be stored. Check that"
        " INSTALLED_APPS (with tenants, SHARED_APPS) has 'ftqueue.django', and that allow_migrate of your routers allows the app"
        f" label 'ftqueue' there. Then run: manage.py migrate --database {connection.alias}"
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


def located(connection: Any, cursor: Any) -> tables.Outbox | None:
    """Returns the same outbox for all tenants, or None if PostgreSQL has none.

    On SQLite, a read before the INSERT would end its wait for the write lock.
    """
    kind, database = connection.vendor, connection.settings_dict
    if kind != "postgresql":
        return tables.Outbox(kind, schema=database["NAME"] if kind == "mysql" else "main")
    key = (connection.alias, *(str(database[part]) for part in ("HOST", "PORT", "NAME")))
    if key not in _located:
        if not (found := _as_a_relay_finds(connection.alias, cursor)).schema:
            return None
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
