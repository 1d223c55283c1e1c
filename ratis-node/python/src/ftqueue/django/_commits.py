"""Actions that wait for a commit."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.db import connections

from .._worker._django_transactions import Hook as Hook


def in_transaction() -> list[Any]:
    """Returns the connections that have an open `atomic` block."""
    return [each for each in connections.all(initialized_only=True) if each.in_atomic_block]


def after_commits(action: Callable[[], None]) -> None:
    """Runs the action when the `atomic` blocks that are open now have committed, on every database."""
    waiting = in_transaction()

    def committed(connection: object) -> None:
        waiting.remove(connection)
        if not waiting:
            action()

    if not waiting:
        action()
    for connection in waiting:
        Hook(connection, partial(committed, connection))
