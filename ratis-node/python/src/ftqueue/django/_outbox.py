"""Adds a push to the table `ftq_outbox`, from which `ftq outbox relay` moves it to the cluster."""

import json
import math
from collections.abc import Mapping
from typing import Any

_INSERT = "INSERT INTO ftq_outbox (queue, body, due_at_ms, group_key, unique_key, attributes) VALUES (%s, %s, %s, %s, %s, %s)"


def is_supported(connection: Any) -> bool:
    """To Django, MariaDB is MySQL."""
    return connection.vendor in ("postgresql", "mysql")


def insert(connection: Any, queue: str, body: bytes, options: Mapping[str, Any]) -> None:
    """Joins the connection's transaction, if it has one."""
    due_millis = math.ceil(options["at"].timestamp() * 1000) if "at" in options else None
    attributes = json.dumps(options["attributes"]) if options.get("attributes") else None
    with connection.cursor() as cursor:
        cursor.execute(_INSERT, [queue, body.decode(), due_millis, options.get("group"), options.get("unique"), attributes])
