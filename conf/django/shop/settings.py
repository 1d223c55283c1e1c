"""Settings for a demonstration on one machine. FTQ_DATABASE_URL names the database."""

import os
from urllib.parse import parse_qsl, unquote, urlsplit

INSTALLED_APPS = ["shop", "ftqueue.django"]
TASKS = {"default": {"BACKEND": "ftqueue.django.Backend"}}

_url = urlsplit(os.environ.get("FTQ_DATABASE_URL", ""))
if not _url.hostname:
    raise SystemExit("FTQ_DATABASE_URL names no database; set it to a URL like postgresql://USER:PASSWORD@localhost/shop")
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends." + ("postgresql" if _url.scheme.startswith("postgres") else "mysql"),
        "HOST": _url.hostname,
        "PORT": _url.port or "",
        "NAME": _url.path[1:],
        "USER": unquote(_url.username or ""),
        "PASSWORD": unquote(_url.password or ""),
        # Such as sslmode. The driver refuses a key that it does not know; the one that is left out is for ftq alone.
        "OPTIONS": {key.replace("-", "_"): value for key, value in parse_qsl(_url.query) if key != "allowPublicKeyRetrieval"},
        "CONN_MAX_AGE": 60,
        "CONN_HEALTH_CHECKS": True,
    }
}

ROOT_URLCONF = "shop.views"
ALLOWED_HOSTS = ["127.0.0.1", "localhost"]
