"""Asks whether a group waits for a job that has just become a dead letter."""

import shlex
from collections.abc import Awaitable, Callable

from .. import commands
from .._wire import _replies
from .._wire._codec import Reader
from ..commands import Command
from ..errors import FtqError


def query(queue: str, group: str) -> Command[str | None]:
    """Returns the id of the dead letter for which the group waits, or None."""
    return Command(b"\x62" + commands._reference(queue) + commands._label(group), _dead_letter)


def _dead_letter(reply: bytes) -> str | None:
    reader = Reader(reply)
    if not reader.number(1):
        return None
    _queue, _group = reader.text(), reader.text()
    return _replies._item_id(*reader.fields(_replies.LEASE))


async def note(execute: Callable[[Command[str | None]], Awaitable[str | None]], queue: str, group: str | None, job: str) -> str:
    """Returns the end of the job's error line; empty if no group waits for the job, or the cluster does not answer."""
    try:
        if group is None or await execute(query(queue, group)) != job:
            return ""
    except FtqError:
        return ""
    label = ("-- " if queue.startswith("-") else "") + shlex.quote(queue)
    return (
        f"; its group {group!r} now waits for it: run 'ftq queue retry {label} {job}', or skip the job with"
        f" 'ftq queue delete {label} {job}', or skip all dead letters with 'ftq queue set --skip-dead on {label}'"
    )
