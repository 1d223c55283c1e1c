"""A site with three databases, and a backend for each value of OUTBOX. The tests and their child processes share it."""

import os
from urllib.parse import urlsplit


def database(engine, variable, user):
    url = urlsplit(os.environ[variable].removeprefix("jdbc:"))
    place = {"NAME": url.path[1:], "USER": user, "HOST": url.hostname, "PORT": url.port}
    return {"ENGINE": f"django.db.backends.{engine}", "CONN_MAX_AGE": int(os.environ.get("CONN_MAX_AGE", "0")), **place}


def backend(*queues, **options):
    options = {"OUTBOX_DATABASES": ["*"], **options}
    return {"BACKEND": "ftqueue.django.Backend", "QUEUES": queues, "OPTIONS": options}


DATABASES = {
    "default": database("postgresql", "POSTGRES_URL", "postgres"),
    "mysql": database("mysql", "MYSQL_URL", "root"),
    "sqlite": {"ENGINE": "django.db.backends.sqlite3", "NAME": os.path.abspath("site.sqlite3")},
}
TASKS = {
    "default": backend("default", "urgent", KEEP_DONE=600, OUTBOX=False),
    "plain": backend("default"),
    "postgresql": backend("default", OUTBOX=True),
    "mysql": backend("default", OUTBOX="mysql"),
    "immediate": {"BACKEND": "django.tasks.backends.immediate.ImmediateBackend"},
}
INSTALLED_APPS = ["ftqueue.django", "tests.django_tasks"]
ROOT_URLCONF = "tests.django_tasks.urls"
ALLOWED_HOSTS = ["127.0.0.1"]
SECRET_KEY = "test"
