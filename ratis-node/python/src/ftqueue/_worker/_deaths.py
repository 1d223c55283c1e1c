"""Logs the one error of a job that has become a dead letter. Error trackers and mails to administrators begin with that line."""

import asyncio
import logging
import threading
import traceback
from collections.abc import Callable
from contextlib import suppress

from .._connection._failures import DescribedError, portable
from .._connection._tls import ACCESS_KEY
from ._run import run_of
from ._work_item import WorkItem

#: Gets the item, the line and the exception. It may block.
Reporter = Callable[[WorkItem, str, BaseException], None]

#: How long a worker waits for the handlers of the log, such as one that sends mail.
REPORT_SECONDS = 30.0

log = logging.getLogger("ftqueue")


def log_death(item: WorkItem, line: str, raised: BaseException, logger: logging.Logger = log) -> None:
    """A Reporter."""
    if ACCESS_KEY.search("".join(traceback.format_exception(raised))):
        raised = portable(raised)
    stack = f"\n{raised.stack.rstrip()}" if isinstance(raised, DescribedError) and raised.stack else ""
    logger.error("%s", line + stack, exc_info=raised, extra={"ftqueue_item": item.id, "ftqueue_queue": item.queue})


def report_here(reporter: Reporter, item: WorkItem, line: str, raised: BaseException) -> None:
    """Reports in this thread; a task's own exception with the context variables that the task had."""
    error, context = run_of(item).failure or (raised, run_of(item).span_context.copy())
    try:
        context.run(reporter, item, line, error)
    except Exception:
        # The log itself may be what has failed.
        traceback.print_exc()


async def report(reporter: Reporter, item: WorkItem, line: str, raised: BaseException) -> None:
    """Reports in the job's process, or else on a new thread, since the engine's thread must go on extending leases."""
    if (holder := run_of(item).holder) and await holder.report(line):
        return
    loop = asyncio.get_running_loop()
    done: asyncio.Future[None] = loop.create_future()

    def run() -> None:
        report_here(reporter, item, line, raised)
        with suppress(RuntimeError):  # The loop is closed.
            loop.call_soon_threadsafe(done.set_result, None)

    try:
        threading.Thread(target=run, name="ftqueue-report", daemon=True).start()
    except RuntimeError:  # The interpreter exits.
        run()
    await asyncio.wait([done], timeout=REPORT_SECONDS)
