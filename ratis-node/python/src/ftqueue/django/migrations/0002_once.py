"""Creates all tables in the current schema, also if `pre_migrate` has found those of another. It updates an old outbox."""

from django.db import migrations

from ftqueue.django import _tables


class Migration(migrations.Migration):
    """Its reverse leaves the tables, since they may have jobs, and jobs would repeat their effects."""

    dependencies = (("ftqueue", "0001_outbox"),)
    # MySQL cannot create a table in a transaction.
    operations = (
        migrations.RunPython(lambda apps, editor: _tables.create(editor.connection), migrations.RunPython.noop, atomic=False),
    )
