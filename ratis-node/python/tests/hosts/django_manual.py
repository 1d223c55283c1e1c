"""`django_manual.py PAGE` runs the Django examples of the manual on SQLite, and prints the state of their order."""

import re
import sys
from pathlib import Path
from types import SimpleNamespace

import django
from django.conf import settings
from django.core.management import BaseCommand
from django.db import close_old_connections, connection, models, transaction

import ftqueue.testing

settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}})
django.setup()


class Order(models.Model):
    id = models.AutoField(primary_key=True)
    customer = models.TextField()

    class Meta:
        app_label = "shop"

    def ship(self):
        print("shipped to", self.customer)


with connection.schema_editor() as editor:
    editor.create_model(Order)
names = {"BaseCommand": BaseCommand, "close_old_connections": close_old_connections, "transaction": transaction, "Order": Order}
examples = re.findall(r"(?s)```py\n(.*?)```", Path(sys.argv[1]).read_text(encoding="utf-8"))
exec("\n".join(["import ftqueue, json", *examples]), names)
names["order"](SimpleNamespace(user="ann"))
ftqueue.testing.call(names["ship"], '{"order": 1}')
