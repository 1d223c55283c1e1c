"""The configuration of the app `ftqueue.django`."""

from typing import Any

from django.apps import AppConfig
from django.db import connections
from django.db.backends.signals import connection_created
from django.db.models.signals import pre_migrate
from django.tasks import task_backends

from . import _tables
from ._backend import Backend


class FtqueueConfig(AppConfig):
    """Without it, the label of the app would be 'django'."""

    name = "ftqueue.django"
    label = "ftqueue"
    verbose_name = "FTQueue"

    def ready(self) -> None:
        pre_migrate.connect(_tables.create_missing)
        connection_created.connect(_begin_immediately)
        for connection in connections.all(initialized_only=True):
            if connection.connection:
                _begin_immediately(connection)


def _begin_immediately(connection: Any, **details: object) -> None:
    """The relay also writes to SQLite, so a deferred transaction could fail with 'database is locked'."""
    if connection.vendor == "sqlite" and connection.transaction_mode is None and not connection.is_in_memory_db():
        ours = [each.settings for each in task_backends.all() if isinstance(each, Backend)]
        if any(each.outbox is not False and each.names(connection.alias) for each in ours):
            connection.transaction_mode = "IMMEDIATE"
