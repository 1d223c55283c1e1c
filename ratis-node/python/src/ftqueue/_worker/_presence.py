"""Knows whether this process runs a worker. There, code that cannot tell its job is probably on a thread of that job."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache

#: For each worker, whether our worker command has started it.
_workers: list[bool] = []

log = logging.getLogger("ftqueue")


@contextmanager
def working(by_command: bool) -> Iterator[None]:
    _workers.append(by_command)
    try:
        yield
    finally:
        _workers.remove(by_command)


def has_worker() -> bool:
    return bool(_workers)


def report_unknown_job(call: str) -> None:
    """Raises RuntimeError in a process that only runs jobs. Warns in one that may also serve requests."""
    line = (
        f"{call} cannot tell its job on this thread, so a retry would repeat its work;"
        " call it inside item.step on this thread, or start the thread's work with contextvars.copy_context().run"
    )
    if any(_workers):
        raise RuntimeError(line)
    if _workers:
        warn_once(line)


@cache
def warn_once(line: str) -> None:
    """The line must not vary with a job's data."""
    log.warning("%s. This is logged once", line)
