"""Gives a task its item, also where Django runs it without our worker."""

from typing import Any, NoReturn
from uuid import uuid4

from .._worker import _presence
from .._worker._run import Run
from .._worker._work_item import WorkItem, handled
from ..commands import Command
from ..items import Lease


class _WithoutWorker(Run):
    def add(self, command: Command[Any]) -> NoReturn:
        raise RuntimeError("item.push needs a worker; enqueue a task instead, or run this one with ftqueue.testing.call")


def current_item() -> WorkItem:
    """Returns the item of the running job, for its checkpoints, steps and progress.

    Outside a worker, as with ImmediateBackend, each call returns a new stand-in: it runs every step, and stores nothing. In
    `ftqueue_worker`, it raises RuntimeError on a thread that cannot tell its job.
    """
    if item := handled.get():
        return item
    _presence.report_unknown_job("current_item")
    return stand_in()


def stand_in() -> WorkItem:
    return WorkItem(b"", Lease(0, 0, 1), uuid4().hex, "", 1, {}, None, None, _run=_WithoutWorker())
