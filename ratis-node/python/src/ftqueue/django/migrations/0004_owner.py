"""Adds the column with which a database states its owner. A relay may lack the right to add it."""

from typing import Any

from django.db import migrations

from ftqueue._outbox import tables

_TABLE = "ftq_outbox_identity"


def add_owner(apps: object, editor: Any) -> None:
    about = editor.connection.introspection
    with editor.connection.cursor() as cursor:
        if _TABLE in about.table_names(cursor) and all(
            each.name != "owner" for each in about.get_table_description(cursor, _TABLE)
        ):
            cursor.execute(tables.adding_owner())


class Migration(migrations.Migration):
    """Its reverse leaves the column, which relays of 0.10.0 ignore."""

    dependencies = (("ftqueue", "0003_sqlite_outbox"),)
    # MySQL cannot change a table in a transaction.
    operations = (migrations.RunPython(add_owner, migrations.RunPython.noop, atomic=False),)
