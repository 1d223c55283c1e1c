"""Gets the command of a worker answered, through outages that outlast the client's timeout."""

import asyncio
import logging
from functools import partial
from typing import TypeVar

from .._connection._engine import Engine, complete
from .._connection._session import Request
from ..commands import Command
from ..errors import Cancelled, FtqError, OutcomeUnknownError, Reason, RejectedError, UnavailableError
from ._run import Run

T = TypeVar("T")

_RETRY_SECONDS = 0.1

log = logging.getLogger("ftqueue")


async def insist(engine: Engine, command: Command[T], *settled: Run, repeatable: bool = True, lazy: bool = False) -> T:
    """Executes a command however long the cluster is away. Raises its final rejection.

    A command that is not `repeatable` raises OutcomeUnknownError where its session can no longer tell its outcome.
    A `lazy` acknowledgement may wait for the next log entry.
    """
    request_id, dispatcher = None, engine.dispatcher
    lease_from = min((run.lease_from for run in settled), default=None)
    while True:
        replacements = dispatcher.replacements
        # Then "out of order" only means that the question has passed the request.
        is_sending = request_id is not None and dispatcher.is_sending(request_id)
        try:
            if request_id is None:
                return await engine.execute(command, lease_from=lease_from, lazy=lazy)
            answer: asyncio.Future[T] = engine.loop.create_future()
            engine.heartbeats.ask(Request.of(command, partial(complete, answer), request_id))
            return await answer
        except FtqError as error:
            if dispatcher.closed:
                raise
            has_passed = is_sending and isinstance(error, OutcomeUnknownError) and error.reason is Reason.OUT_OF_ORDER
            if isinstance(error, OutcomeUnknownError) and not has_passed:
                # Where the session cannot tell any more, a second settlement is harmless: its lease is used up.
                knowable = error.reason in (None, Reason.NO_SPACE, Reason.BUSY, Reason.NO_LEADER, Reason.STOPPING)
                if not knowable and not repeatable:
                    raise
                request_id = error.request_id if knowable else None
            elif not (has_passed or _is_passing(error)):
                raise
            log.log(logging.DEBUG if has_passed else logging.WARNING, "%s; the worker tries again", error)
        await asyncio.sleep(_RETRY_SECONDS)
        if dispatcher.replacements != replacements:
            request_id = None


def is_lost(error: object) -> bool:
    return isinstance(error, RejectedError) and error.reason is Reason.LEASE_LOST


def is_cancelled(error: object) -> bool:
    return isinstance(error, RejectedError) and isinstance(error.detail, Cancelled)


def _is_passing(error: FtqError) -> bool:
    if isinstance(error, RejectedError):
        return error.reason.retryable or error.reason in (Reason.OUT_OF_ORDER, Reason.SESSION_EXPIRED)
    return isinstance(error, UnavailableError)
