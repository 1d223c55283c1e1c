"""The system checks of a backend. They ask neither the cluster nor the database."""

import json
from collections.abc import Iterator
from typing import Any

from django.apps import apps
from django.core import checks
from django.db import DEFAULT_DB_ALIAS, connections

from .._outbox.drivers import DB_API
from . import _outbox
from ._options import Options

_DRIVERS = {each.partition(".")[0] for each in DB_API}
READ_LATER = "read the id after the atomic() block or in transaction.on_commit, or give the view transaction.non_atomic_requests"


def of_backend(backend: Options) -> Iterator[checks.CheckMessage]:
    if not apps.is_installed("ftqueue.django"):
        hint = "Add 'ftqueue.django' to INSTALLED_APPS."
        yield checks.Warning("The command ftqueue_worker and the outbox's migration are missing.", hint, id="ftqueue.W001")
    yield from _of_names(backend)
    for alias in backend.databases if backend.outbox is not False else ():
        yield from _of_database(backend, connections[alias])
    if backend.outbox is None and backend.keeps_done:
        problem = "KEEP_DONE is set, but a task that is enqueued in a transaction is a row of the outbox, and has no job's id."
        hint = (
            f"Set OUTBOX in {backend.where}. With True, tasks commit with their data, and get_result is not supported. With"
            " False, get_result works, but a crash or an outage after a commit can lose its tasks."
        )
        yield checks.Error(problem, hint, id="ftqueue.E002")
    has_atomic_requests = any(each.get("ATOMIC_REQUESTS") for each in connections.settings.values())
    if backend.outbox is False and backend.keeps_done and has_atomic_requests:
        problem = "With ATOMIC_REQUESTS, the id that a view gets from enqueue is a placeholder, which get_result cannot find."
        yield checks.Warning(problem, f"Where a view needs the id, {READ_LATER}.", id="ftqueue.W002")


def _of_names(backend: Options) -> Iterator[checks.CheckMessage]:
    if backend.must_name_databases:
        problem = "There are several databases or clusters, so the backend must name the databases that get its tasks."
        hint = (
            f'Add "OUTBOX_DATABASES": {json.dumps([backend.outbox or DEFAULT_DB_ALIAS])} to {backend.where}. List each alias in'
            " whose transactions you enqueue tasks. Leave replicas out, since their rows would run twice."
        )
        yield checks.Error(problem, hint, id="ftqueue.E005")
    if shared := backend.shared_database:
        hint = f"A row does not name its cluster. Set OUTBOX_DATABASES in {backend.where} to aliases that only its cluster has."
        yield checks.Error(f"Backends of different clusters name the database {shared!r}.", hint, id="ftqueue.E003")


def _of_database(backend: Options, database: Any) -> Iterator[checks.CheckMessage]:
    alias = database.alias
    # Django's vendor for an alias without settings, which has no transactions.
    if database.vendor == "unknown" and alias != backend.outbox:
        return
    if not _outbox.is_supported(database):
        problem = f"The outbox of database {alias!r} needs PostgreSQL, MySQL, MariaDB or SQLite."
        hint = (
            f"Leave it out of OUTBOX_DATABASES in {backend.where}, or set 'OUTBOX': False. A crash after a commit can then lose"
            " its tasks."
        )
        yield checks.Error(problem, hint, id="ftqueue.E001")
    elif (driver := database.Database.__name__).partition(".")[0] not in _DRIVERS:
        problem = f"A worker cannot relay the outbox of database {alias!r} with the driver {driver}."
        hint = f"Give DATABASES[{alias!r}] an ENGINE that uses psycopg, psycopg2, mysqlclient, PyMySQL or sqlite3."
        yield checks.Error(problem, hint, id="ftqueue.E001")
    elif database.vendor == "sqlite" and not database.is_in_memory_db():
        # The app sets the default.
        default = "IMMEDIATE" if apps.is_installed("ftqueue.django") else "DEFERRED"
        mode = database.settings_dict["OPTIONS"].get("transaction_mode") or default
        if str(mode).upper() not in ("IMMEDIATE", "EXCLUSIVE"):
            problem = "The outbox's relay also writes to SQLite, so deferred transactions can fail with 'database is locked'."
            hint = f'Set "OPTIONS": {{"transaction_mode": "IMMEDIATE"}} in DATABASES[{alias!r}].'
            yield checks.Error(problem, hint, id="ftqueue.E004")
