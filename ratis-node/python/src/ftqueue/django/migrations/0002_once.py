"""Creates the table of `once` on PostgreSQL, MySQL, MariaDB and SQLite."""

from typing import Any

from django.db import migrations

from ftqueue._worker._once import dialects, schema


def create(apps: object, editor: Any) -> None:
    if editor.connection.vendor in ("postgresql", "mysql", "sqlite"):
        for statement in schema.statements(dialects.named(editor.connection.vendor)):
            editor.execute(statement, params=None)


class Migration(migrations.Migration):
    """Its reverse leaves the table, since jobs would repeat their effects without its rows."""

    dependencies = (("ftqueue", "0001_outbox"),)
    # MySQL cannot create a table in a transaction.
    operations = (migrations.RunPython(create, migrations.RunPython.noop, atomic=False),)
