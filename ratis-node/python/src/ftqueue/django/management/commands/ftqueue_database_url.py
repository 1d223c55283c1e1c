"""`manage.py ftqueue_database_url` turns the settings of a database into the URL that `ftq outbox relay` needs."""

from argparse import ArgumentParser
from collections.abc import Mapping
from typing import Any
from urllib.parse import quote, urlencode

from django.core.management import BaseCommand, CommandError
from django.db import DEFAULT_DB_ALIAS, connections

from ... import _outbox

#: Options for Django's own sessions. The relay gets all others, and obeys, refuses or warns of each.
_OF_DJANGO = ("pool", "isolation_level", "server_side_binding", "cursor_factory", "prepare_threshold", "init_command", "sql_mode")


class Command(BaseCommand):
    help = "Prints the URL of a database, with its password and TLS options, for FTQ_DATABASE_URL."
    requires_system_checks = ()

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--database", default=DEFAULT_DB_ALIAS, choices=tuple(connections), help="(default: default)")

    def handle(self, *args: object, **flags: Any) -> str:
        connection = connections[flags["database"]]
        if not _outbox.is_supported(connection):
            raise CommandError(f"the outbox needs PostgreSQL, MySQL or MariaDB, not {connection.display_name}")
        return _url(connection.vendor, connection.settings_dict)


def _url(vendor: str, database: Mapping[str, Any]) -> str:
    keys = {name: value for name, value in database["OPTIONS"].items() if name not in _OF_DJANGO and value is not None}
    if isinstance(keys.get("ssl"), Mapping):
        keys.update({f"ssl_{name}": value for name, value in keys.pop("ssl").items() if value is not None})
        keys.setdefault("ssl_mode", "REQUIRED")
    if role := keys.pop("assume_role", None):
        keys["options"] = f"{keys.get('options', '')} -c role={role}".strip()
    user, password, name = (quote(str(database[part] or ""), safe="") for part in ("USER", "PASSWORD", "NAME"))
    hosts = [
        f"[{host}]" if ":" in host and "/" not in host else quote(host, safe="") for host in (database["HOST"] or "").split(",")
    ]
    query = urlencode({"port": database["PORT"], **keys} if database["PORT"] else keys, safe="/,", quote_via=quote)
    return f"{vendor}://{user}:{password}@{','.join(hosts)}/{name}?{query}".removesuffix("?")
