"""Turns what a handler raised into text, for the item's record and for the log."""

import builtins
import traceback
from contextlib import suppress
from types import FrameType
from typing import TypeGuard

from ..errors import PermanentFailureError, Reason, RejectedError, RetryLaterError, WorkerFaultError
from . import _secrets

_MOST_REASON_BYTES, _MOST_FRAMES = 1024, 64


class DescribedError(Exception):
    """A failure whose message is its whole description. It stands for an exception of another process, or for its death."""

    stack = ""
    frames: tuple[str, ...] = ()
    after: float | None = None


class MisuseError(WorkerFaultError):
    """A job has used this package wrongly. That is an ordinary failure; released versions raised the base class for it."""


class NoRelayError(WorkerFaultError):
    """The outbox or its relay is missing. No job can cause that, so it never uses up a delivery."""


def is_worker_fault(raised: object) -> TypeGuard[WorkerFaultError]:
    return isinstance(raised, WorkerFaultError) and not isinstance(raised, MisuseError)


class _ExcusableError(DescribedError, ImportError):
    """Like a missing module, it counts once other jobs succeed, and does not end the worker."""


class _DescribedPermanentError(DescribedError, PermanentFailureError):
    pass


class _DescribedNotYetError(DescribedError):
    pass


def is_not_yet(raised: BaseException) -> bool:
    """Tells whether it is a NOT_YET or a rejection with an unknown reason, or wraps one with `raise ... from` or in a group."""
    for each in _with_causes(raised):
        if isinstance(each, RejectedError):
            return each.reason in (Reason.NOT_YET, Reason.UNKNOWN)
        if each.__cause__ is None and _leaves(each) == [each]:
            return isinstance(each, _DescribedNotYetError)
    return False


def portable(raised: BaseException, excusable: bool = False) -> BaseException:
    """Returns an exception that can be pickled, and that means the same to a worker unless it is made `excusable`."""
    if isinstance(raised, PermanentFailureError):
        error: DescribedError = _DescribedPermanentError(describe(raised))
    elif is_not_yet(raised):
        error = _DescribedNotYetError(describe(raised))
    elif is_worker_fault(raised):
        return (NoRelayError if isinstance(raised, NoRelayError) else WorkerFaultError)(describe(raised))
    else:
        error = (_ExcusableError if excusable or isinstance(raised, ImportError) else DescribedError)(describe(raised))
    error.stack, error.frames, error.after = stack_of(raised), _frames_of(raised), retry_delay(raised)
    return error


def retry_delay(raised: BaseException) -> float | None:
    """Returns the seconds until the next attempt if the handler has chosen them, or else None."""
    return raised.after if isinstance(raised, (RetryLaterError, DescribedError)) else None


def stack_of(raised: BaseException) -> str:
    """Returns the traceback from the handler on."""
    if isinstance(raised, DescribedError):
        return raised.stack
    frames = [(frame, line) for frame, line in traceback.walk_tb(raised.__traceback__) if not is_ours(frame)]
    return _secrets.hide("".join(traceback.StackSummary.extract(iter(frames)).format()))


def is_ours(frame: FrameType) -> bool:
    return str(frame.f_globals.get("__package__")).partition(".")[0] == __name__.partition(".")[0]


def with_frames(reason: str, raised: BaseException | None) -> str:
    """Returns the reason and a line for each of the innermost stack frames, as many as a stored failure has space for."""
    for frame in _frames_of(raised):
        if len((longer := f"{reason}\n{frame}").encode(errors="backslashreplace")) > _MOST_REASON_BYTES:
            break
        reason = longer
    return reason


def _frames_of(raised: BaseException | None) -> tuple[str, ...]:
    """Returns frames outside this package, from the root cause outwards. They have no source text, which may be secret."""
    if isinstance(raised, DescribedError):
        return raised.frames
    if is_worker_fault(raised):
        return ()
    # The traceback of a cause ends where it was caught, so only all together lead back to the handler.
    frames = [
        f"  at {frame.f_code.co_name} ({'/'.join(frame.f_code.co_filename.split('/')[-2:])}:{line})"
        for cause in _with_causes(raised)
        if not isinstance(cause, PermanentFailureError)
        for frame, line in traceback.walk_tb(cause.__traceback__)
        if not is_ours(frame)
    ]
    return tuple(reversed(frames[-_MOST_FRAMES:]))


def _leaves(raised: BaseException) -> list[BaseException]:
    """Returns the members of an exception group, which Python 3.10 lacks; or else the exception itself."""
    members = getattr(raised, "exceptions", ()) if isinstance(raised, getattr(builtins, "BaseExceptionGroup", ())) else ()
    return [leaf for each in members for leaf in _leaves(each)] or [raised]


def verdict_in(raised: BaseException) -> BaseException | None:
    """Returns the member of an exception group, such as that of a TaskGroup, that tells the worker what to do; or None."""
    members = [each for each in _leaves(raised) if each is not raised]
    return next((each for kind in (PermanentFailureError, RetryLaterError) for each in members if isinstance(each, kind)), None)


def _with_causes(cause: BaseException | None) -> list[BaseException]:
    chain: list[BaseException] = []
    while cause is not None and len(chain) < 8:
        chain.append(cause)
        first = _leaves(cause)[0]
        cause = first if first is not cause else cause.__cause__ or (None if cause.__suppress_context__ else cause.__context__)
    return chain


def describe(raised: BaseException) -> str:
    """Returns an exception and its causes in one line, without secrets. Everyone who may read the queue sees it."""
    lines: list[str] = []
    for cause in _with_causes(raised):
        line = type(cause).__name__
        with suppress(Exception):
            worded = isinstance(cause, (PermanentFailureError, WorkerFaultError, DescribedError))
            line = (str(cause) if worded else f"{line}: {cause}") if str(cause) else line
        lines.append(line)
    return _secrets.hide("; caused by ".join(lines))
