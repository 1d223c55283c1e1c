"""Creates the tables of the outbox on PostgreSQL, MySQL and MariaDB, as `ftq outbox create-tables` does."""

from typing import Any

from django.db import migrations

from ftqueue._outbox import tables


def create(apps: object, editor: Any) -> None:
    if editor.connection.vendor in ("postgresql", "mysql"):
        for statement in tables.statements(editor.connection.vendor):
            editor.execute(statement, params=None)


class Migration(migrations.Migration):
    """Its reverse leaves the tables, since they may have jobs."""

    # MySQL cannot create a table in a transaction.
    operations = (migrations.RunPython(create, migrations.RunPython.noop, atomic=False),)
