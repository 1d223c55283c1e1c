"""Turns what a handler raised into text, for the item's record and for the log."""

import traceback
from contextlib import suppress

from ._tls import ACCESS_KEY
from .errors import PermanentFailureError, WorkerFaultError


class DescribedError(Exception):
    """A failure whose message is its whole description. It stands for an exception of another process, or for its death."""

    stack = ""


class _DescribedImportError(DescribedError, ImportError):
    pass


def portable(raised: BaseException) -> BaseException:
    """Returns an exception that can be pickled, and that means the same to a worker."""
    for kind in (PermanentFailureError, WorkerFaultError):
        if isinstance(raised, kind):
            return kind(describe(raised))
    error = (_DescribedImportError if isinstance(raised, ImportError) else DescribedError)(describe(raised))
    error.stack = stack_of(raised)
    return error


def stack_of(raised: BaseException) -> str:
    """Returns the traceback from the handler on."""
    if isinstance(raised, DescribedError):
        return raised.stack
    return _without_keys("".join(traceback.format_tb(raised.__traceback__)[1:]))


def describe(raised: BaseException) -> str:
    """Returns an exception and its causes in one line. Everyone who may read the queue sees it."""
    lines: list[str] = []
    cause: BaseException | None = raised
    while cause is not None and len(lines) < 8:
        line = type(cause).__name__
        with suppress(Exception):
            worded = isinstance(cause, (PermanentFailureError, WorkerFaultError, DescribedError))
            line = (str(cause) if worded else f"{line}: {cause}") if str(cause) else line
        lines.append(line)
        cause = cause.__cause__ or (None if cause.__suppress_context__ else cause.__context__)
    return _without_keys("; caused by ".join(lines))


def _without_keys(text: str) -> str:
    return ACCESS_KEY.sub("[secret]", text)
