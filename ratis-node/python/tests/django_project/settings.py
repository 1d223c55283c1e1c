"""A project with the manual's settings. Django's test runner and pytest-django run its tests."""

DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}}
TASKS = {"default": {"BACKEND": "ftqueue.django.Backend"}}
INSTALLED_APPS = ["django.contrib.contenttypes", "django.contrib.auth", "ftqueue.django"]
SECRET_KEY = "test"
