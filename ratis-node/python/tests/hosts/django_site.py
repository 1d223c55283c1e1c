"""A Django site in one file. Its page queries the database, pushes a job after the commit, and queries again."""

import django
from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connection, transaction
from django.http import HttpResponse
from django.urls import path

import ftqueue

DATABASE = {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}
settings.configure(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["127.0.0.1"], SECRET_KEY="test", DATABASES={"default": DATABASE})
django.setup()
client = ftqueue.connect()


def page(request, queue):
    with transaction.atomic():
        transaction.on_commit(lambda: client.push(queue, "a"))
    with connection.cursor() as cursor:
        return HttpResponse(str(cursor.execute("select 7").fetchone()[0]))


urlpatterns = [path("<queue>", page)]
application = get_wsgi_application()
