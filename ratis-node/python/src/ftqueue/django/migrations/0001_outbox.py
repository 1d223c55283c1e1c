"""Keeps its name, on which other apps may depend. `pre_migrate` has created the tables before it."""

from django.db import migrations


class Migration(migrations.Migration):
    pass
