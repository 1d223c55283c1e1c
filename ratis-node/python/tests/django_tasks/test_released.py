"""The backend keeps the names of the previous release, and runs the jobs that a release has enqueued."""

import unittest

import django
from django.core.management import call_command, load_command_class
from django.db import connection, transaction
from django.db.migrations.loader import MigrationLoader
from django.tasks import task_backends

import ftqueue.django
from ftqueue.django import _options
from tests import api, released
from tests.django_tasks.tasks import add

django.setup()


class ReleasedBackendTest(unittest.TestCase):
    def test_names_flags_options_and_migrations_stay(self):
        usage = load_command_class("ftqueue.django", "ftqueue_worker").create_parser("manage.py", "ftqueue_worker").format_usage()
        now = api.describe(ftqueue.django) | released.flags(usage)
        now |= dict.fromkeys(_options._NAMES, "option")
        now |= {".".join(key): "migration" for key in MigrationLoader(None).disk_migrations if key[0].startswith("ftq")}
        self.assertEqual(released.unlisted_breaks("django-api.txt", now), [])

    def test_jobs_from_a_push_and_from_the_outbox_run(self):
        call_command("migrate", verbosity=0)
        self.addCleanup(connection.close)
        backend = task_backends["default"]
        bodies = {"pushed": backend.client.status("default", add.enqueue("a", b="é").id).body.decode()}
        with transaction.atomic(), connection.cursor() as cursor:
            add.using(backend="postgresql").enqueue("a", b="é")
            cursor.execute("SELECT body FROM ftq_outbox ORDER BY id DESC")
            bodies["outbox"] = cursor.fetchone()[0]
            transaction.set_rollback(True)
        for release in released.records("django-bodies.txt", bodies):
            backend.client.purge("default")
            ids = backend.client.push("default", *release.values(), ids=True).ids
            call_command("ftqueue_worker", "--queue", "default", "--until-empty", verbosity=0)
            self.assertEqual([add.get_result(each).return_value for each in ids], ["aé", "aé"])
