"""Looks at Django's connections if the program uses them, in any version. It imports nothing of Django."""

import sys
import threading
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, TypeVar

T = TypeVar("T")


class Hook:
    """Runs when the connection's open `atomic` block has committed. Django drops it at a rollback. Confined to that thread.

    Django itself would skip it after a hook that raises, and at a commit without autocommit.
    """

    has_run = has_raised = False

    def __init__(self, connection: Any, action: Callable[[], None] = lambda: None) -> None:
        self.connection, self._action = connection, action
        connection.on_commit(self)
        vars(connection).setdefault("run_and_clear_commit_hooks", partial(_run_hooks, connection))
        if not connection.commit_on_exit:
            vars(connection).setdefault("commit", partial(_commit_by_hand, connection))

    def __call__(self) -> None:
        self.has_run = self.has_raised = True
        self._action()
        self.has_raised = False


def is_any_open() -> bool:
    """Tells whether this thread has a transaction, other than that of a TestCase."""
    return bool(_open())


def marks() -> Sequence[Hook]:
    """Returns a hook in each open `atomic` block of this thread, for `not_rolled_back`."""
    added = [Hook(each) for each in _open() if each.in_atomic_block]
    for each in added:
        # Django empties its list before it runs the hooks, one of which may store a checkpoint. A TestCase counts the list.
        if not any(block._from_testcase for block in getattr(each.connection, "atomic_blocks", ())):
            each.connection.run_on_commit.insert(0, each.connection.run_on_commit.pop())
    return added or ()


def not_rolled_back(marked: Sequence[tuple[T, Sequence[Hook]]], of_all_threads: bool = True) -> list[T]:
    """Takes values with their `marks`. Unless it looks at all threads, the values of the others count as not rolled back."""
    used = {hook.connection for _, hooks in marked for hook in hooks}
    unknown = {each for each in used if not of_all_threads and each._thread_ident != threading.get_ident()}
    waiting = {id(entry[1]) for each in used for entry in each.run_on_commit}
    return [
        value
        for value, hooks in marked
        if all(each.has_run or id(each) in waiting or each.connection in unknown for each in hooks)
    ]


def is_decided(hooks: Sequence[Hook]) -> bool:
    """Tells whether the blocks of these `marks` have ended, so that only the end of a TestCase can still roll them back."""
    return all(each.has_run or not _is_open(each.connection) for each in hooks)


def _open() -> list[Any]:
    connections = getattr(sys.modules.get("django.db"), "connections", None)
    if connections is None or not sys.modules["django.conf"].settings.configured:
        return []
    return [
        connections[alias] for alias in connections if hasattr(connections._connections, alias) and _is_open(connections[alias])
    ]


def _is_open(connection: Any) -> bool:
    if not connection.in_atomic_block:
        return connection.connection is not None and not connection.autocommit
    if hasattr(connection, "atomic_blocks"):
        return not connection.atomic_blocks[-1]._from_testcase
    # An older TestCase does not mark its blocks, but turns this check off.
    return bool(getattr(sys.modules["django.db.transaction"].Atomic, "_ensure_durability", True))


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
