"""Creates the tables of the outbox and of `once`, as `ftq outbox create-tables` does."""

from contextlib import nullcontext
from typing import Any

from django.apps import AppConfig, apps
from django.db import connections, router, transaction

from .._outbox import tables
from .._worker._once import dialects, schema
from . import _outbox


def create(connection: Any, outbox: bool = True, once: bool = True) -> None:
    """Creates them in the connection's current schema. It needs their owner and a lock, even if they exist."""
    if not _outbox.is_supported(connection):
        return
    statements = tables.statements(connection.vendor) if outbox else []
    statements += schema.statements(dialects.named(connection.vendor)) if once else []
    # MySQL cannot create a table in a transaction.
    block = transaction.atomic(connection.alias) if connection.features.can_rollback_ddl else nullcontext()
    with block, connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(statement)


def create_missing(app_config: AppConfig, using: str, **details: object) -> None:
    """Receives `pre_migrate`, which precedes the migrations of all apps, and is also sent if a test run turns them off."""
    # Django sends it for each app that has a module `models`.
    is_first = app_config is next(each for each in apps.get_app_configs() if each.models_module)
    if is_first and _outbox.is_supported(connection := connections[using]) and router.allow_migrate(using, "ftqueue"):
        missing = {"ftq_outbox", "ftq_outbox_identity", "ftq_once"}.difference(connection.introspection.table_names())
        if missing:
            create(connection, outbox=missing != {"ftq_once"}, once="ftq_once" in missing)
