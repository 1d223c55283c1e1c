"""Decides how a command reaches the cluster: in `once`, as a row of the outbox, after a commit, or at once."""

from abc import ABC, abstractmethod
from collections.abc import Callable
from functools import partial
from typing import Any

from .._tasks._memory_jobs import MemoryJobs
from .._tasks._task_queues import item_in_once
from .._worker import _django_transactions
from .._worker._work_item import WorkItem
from . import _once, _outbox
from ._commits import Hook, after_commits, in_transaction
from ._options import Options


class Request(ABC):
    """Confined to the thread of the call, on which the hooks of its commits also run."""

    def __init__(self, settings: Options) -> None:
        self._settings = settings

    def store(self) -> None:
        settings = self._settings
        if item := item_in_once():
            self._prepare(as_row=True)
            self._in_once(item)
            after_commits(self._stored)
        elif memory := settings.memory:
            self._store_in(memory)
        elif connection := _outbox.connection_in_transaction(settings):
            self._prepare(as_row=True)
            self._add_rows(connection)
        else:
            self._store_outside_named_transactions(in_job=settings.cluster.running_job() is not None)

    def _store_outside_named_transactions(self, in_job: bool) -> None:
        waits = in_transaction()
        find = _outbox.connection_after_commit if waits else _outbox.connection_outside_transaction
        # A job that cannot push is retried, so it needs no row.
        connection = None if in_job else find(self._settings)
        self._prepare(as_row=connection is not None)
        if connection:
            after_commits(partial(self._add_rows, connection))
        else:
            after_commits(self._sender_without_outbox() if waits and self._settings.outbox is False else self._send)

    def _store_in(self, memory: MemoryJobs) -> None:
        """The transaction of a TestCase is none of the application."""
        if not _django_transactions.is_any_open():
            self._prepare(as_row=bool(self._settings.outbox))
            self._send()
            return
        self._prepare(as_row=self._settings.outbox is not False)
        self._add_rows_to(memory)

        def committed() -> None:
            memory._settle()
            self._stored()

        after_commits(committed)

    def _add_rows(self, connection: Any) -> None:
        self._insert(connection)
        if connection.in_atomic_block:
            Hook(connection, partial(self._rows_committed, connection.alias))
        else:
            self._rows_committed(connection.alias)

    def _rows_committed(self, database: str) -> None:
        _once.wake_relay(database)
        self._stored()

    def _prepare(self, as_row: bool) -> None:  # noqa: B027
        """Raises for a command that cannot work, before anything waits for a commit."""

    def _stored(self) -> None:  # noqa: B027
        """Is called after the commit."""

    def _sender_without_outbox(self) -> Callable[[], None]:
        """Returns what sends it after the commit, with `OUTBOX: False`."""
        return self._send

    @abstractmethod
    def _in_once(self, item: WorkItem) -> None: ...

    @abstractmethod
    def _insert(self, connection: Any) -> None: ...

    @abstractmethod
    def _add_rows_to(self, memory: MemoryJobs) -> None: ...

    @abstractmethod
    def _send(self) -> None:
        """Sends it now, to the cluster or to the memory of a test."""
