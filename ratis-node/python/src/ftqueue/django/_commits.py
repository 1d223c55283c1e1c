"""Actions that wait for a commit. Django would skip them after a hook that raises, and at a commit without autocommit."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.db import connections


class Hook:
    """Runs when the connection's open `atomic` block has committed. Django drops it at a rollback. Confined to that thread."""

    has_run = has_raised = False

    def __init__(self, connection: Any, action: Callable[[], None] = lambda: None) -> None:
        self._action = action
        connection.on_commit(self)
        vars(connection).setdefault("run_and_clear_commit_hooks", partial(_run_hooks, connection))
        if not connection.commit_on_exit:
            vars(connection).setdefault("commit", partial(_commit_by_hand, connection))

    def __call__(self) -> None:
        self.has_run = self.has_raised = True
        self._action()
        self.has_raised = False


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


def _ours(connection: Any) -> list[Hook]:
    return [entry[1] for entry in connection.run_on_commit if isinstance(entry[1], Hook)]


def _run_hooks(connection: Any) -> None:
    """A push that raises skips the later ones, since each would wait for the cluster in vain."""
    ours = _ours(connection)
    try:
        type(connection).run_and_clear_commit_hooks(connection)
    except Exception:
        if not any(each.has_raised for each in ours):
            for each in ours:
                if not each.has_run:
                    each()
        raise


def _commit_by_hand(connection: Any) -> None:
    """Replaces `commit` for one call. The application's hooks go on waiting for a return to autocommit."""
    type(connection).commit(connection)
    del connection.commit
    if not connection.commit_on_exit:
        ours = _ours(connection)
        connection.run_on_commit = [entry for entry in connection.run_on_commit if not isinstance(entry[1], Hook)]
        for each in ours:
            each()
