"""Names the `Cause` for the end of a handler, and for a refusal of the cluster."""

import re
import shlex
from collections.abc import Sequence
from typing import Any

from .._connection._failures import DescribedError, is_not_yet, is_worker_fault
from .._wire import _replies
from .._wire._pushes import read_push
from ..commands import Command, Queue
from ..errors import (
    GroupFull,
    JobInterrupted,
    LargeGroup,
    MissingRight,
    OutcomeUnknownError,
    PermanentFailureError,
    QueueFull,
    Reason,
    RejectedError,
)
from ._rules import Cause

#: The refusals at which a run can wait.
_WORKER_RIGHTS = ("read", "push", "take", "declare")
OBSTACLES = (Reason.LIMIT_EXCEEDED, Reason.NO_SPACE, Reason.ACCESS_DENIED)


class TakenBackError(DescribedError):
    """Stands for the end of a handler that the worker has not started, or no longer waits for."""


def of_handler(raised: BaseException, overdue: bool) -> Cause:
    if isinstance(raised, PermanentFailureError):
        return Cause.PERMANENT
    if isinstance(raised, TakenBackError):
        return Cause.INTERRUPTED
    if is_worker_fault(raised) or isinstance(raised, ImportError) or is_not_yet(raised):
        return Cause.WORKER_FAULT
    return Cause.TIMED_OUT if overdue else Cause.FAILED


def of_ending(ending: BaseException, overdue: bool) -> Cause:
    """For a run that has ended before its handler."""
    return Cause.INTERRUPTED if isinstance(ending, (JobInterrupted, OutcomeUnknownError)) else of_handler(ending, overdue)


def of_refusal(error: RejectedError, request: Command[Any], results: Sequence[Command[Any]], checkpoint: bool) -> Cause:
    """For the final refusal of a request with these results, whose lease is not known to be lost."""
    if checkpoint and error.reason is Reason.TOO_LARGE:
        return Cause.PERMANENT
    if error.reason in (Reason.TOO_LARGE, Reason.NO_SUCH_BATCH, Reason.BATCH_CLOSED, Reason.BATCH_CONFLICT):
        return Cause.FAILED
    if error.reason not in OBSTACLES:
        return Cause.WORKER_FAULT
    if never_fit(results, error, refused_target(request, error)):
        return Cause.OVERSIZED
    if is_of_one_group(error):
        return Cause.FULL_GROUP
    return Cause.BLOCKED_CHECKPOINT if checkpoint else Cause.BLOCKED


def explained(error: RejectedError, checkpoint: bool) -> Exception:
    """Returns what the handler, the log and the item's record get for a refusal."""
    if checkpoint and error.reason is Reason.TOO_LARGE:
        return PermanentFailureError(error.hint)
    if isinstance(missing := error.detail, MissingRight):
        hint = f"{error.hint}; cancel the job, or {_grant(missing, missing.right)}"
        error = RejectedError(error.reason, hint, error.log_index)
    return error


def of_worker(error: Exception) -> Exception:
    """Returns why a worker cannot work. For a missing right on a queue, that names a grant of all that it needs there."""
    if not (isinstance(error, RejectedError) and isinstance(error.detail, MissingRight) and error.detail.right in _WORKER_RIGHTS):
        return error
    hint = f"{error.hint}; {_grant(error.detail, ','.join(_WORKER_RIGHTS))}"
    return RejectedError(error.reason, hint, error.log_index, error.detail)


def _grant(missing: MissingRight, rights: str) -> str:
    """A grant would read a label with a wildcard as a pattern."""
    label = missing.queue if isinstance(missing.queue, str) and not re.search(r"[*?[\\]", missing.queue) else "QUEUE"
    return f"run: ftq access grant {shlex.join([missing.identity, rights, label])}"


def is_of_one_group(error: RejectedError) -> bool:
    """Tells whether the results of other tenants would be accepted."""
    return isinstance(error.detail, (GroupFull, LargeGroup))


def refused_target(request: Command[Any], error: RejectedError) -> Queue | None:
    """Returns the queue of the refused step as that push names it, which may be by id."""
    if not (number := error.step):
        return None
    steps = _replies.bodies(request.encoded[1:])
    return push.queue if number <= len(steps) and (push := read_push(steps[number - 1])) else None


def never_fit(results: Sequence[Command[Any]], error: RejectedError, target: Queue | None) -> bool:
    if isinstance(full := error.detail, QueueFull):
        added = sum(each.adds[2] if full.in_bytes else each.adds[1] for each in results if each.adds[0] in (full.label, target))
    elif isinstance(full, GroupFull):
        added = sum(each.adds[1] for each in results if each.adds[0] in (full.label, target) and each.group == full.group)
    else:
        return False
    return max(added, full.added) > full.limit
