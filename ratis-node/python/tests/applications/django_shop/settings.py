"""A site on SQLite in the current directory. The variable OPTIONS adds to those of its backend."""

import json
import logging
import os

# The package `tests` has silenced it.
logging.getLogger("ftqueue").handlers.clear()

OPTIONS = {"KEEP_DONE": 600, "OUTBOX": False, **json.loads(os.environ.get("OPTIONS", "{}"))}
TASKS = {"default": {"BACKEND": "ftqueue.django.Backend", "QUEUES": [], "OPTIONS": OPTIONS}}
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "database"}}
INSTALLED_APPS = ["ftqueue.django", "tests.applications.django_shop"]
ADMINS = ["admin@example.org"]
EMAIL_BACKEND = "django.core.mail.backends.console.EmailBackend"
TIME_ZONE = "Europe/Berlin"
SECRET_KEY = "test"
