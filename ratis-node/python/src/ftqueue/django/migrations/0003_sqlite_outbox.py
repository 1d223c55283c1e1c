"""Creates the tables of the outbox on SQLite, which the first migration leaves out."""

from typing import Any

from django.db import migrations

from ftqueue._outbox import tables


def create(apps: object, editor: Any) -> None:
    if editor.connection.vendor == "sqlite":
        for statement in tables.statements("sqlite"):
            editor.execute(statement, params=None)


class Migration(migrations.Migration):
    """Its reverse leaves the tables, since they may have jobs."""

    dependencies = (("ftqueue", "0002_once"),)
    operations = (migrations.RunPython(create, migrations.RunPython.noop),)
