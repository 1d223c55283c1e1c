"""Looks at Django's connections if the program uses them, in any version. It imports nothing of Django."""

import sys
from typing import Any


def is_any_open() -> bool:
    """Tells whether this thread has a transaction, other than that of a TestCase."""
    connections = getattr(sys.modules.get("django.db"), "connections", None)
    if connections is None or not sys.modules["django.conf"].settings.configured:
        return False
    return any(_is_open(connections[alias]) for alias in connections if hasattr(connections._connections, alias))


def _is_open(connection: Any) -> bool:
    if not connection.in_atomic_block:
        return connection.connection is not None and not connection.autocommit
    if hasattr(connection, "atomic_blocks"):
        return not connection.atomic_blocks[-1]._from_testcase
    # An older TestCase does not mark its blocks, but turns this check off.
    return bool(getattr(sys.modules["django.db.transaction"].Atomic, "_ensure_durability", True))
