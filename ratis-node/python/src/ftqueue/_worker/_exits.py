"""Decides whether a handler that calls `sys.exit(0)` has done its work."""

import sys
import traceback
from functools import cache, wraps
from itertools import pairwise
from typing import Any

from ..errors import PermanentFailureError
from ._run import ROLLED_BACK, Run, note_rollback

REMEDY = "return instead, or call a click command with standalone_mode=False"


class ExitIsSuccess:
    """Suppresses an exit with code 0 that the job has chosen itself, as a click command does when it has finished."""

    def __init__(self, run: Run) -> None:
        self._run = run

    def __enter__(self) -> None:
        if atomic := getattr(sys.modules.get("django.db.transaction"), "Atomic", None):
            _watch(atomic)

    def __exit__(self, kind: object, raised: BaseException | None, trace: object) -> bool:
        if not isinstance(raised, SystemExit) or raised.code not in (0, None):
            return False
        if self._run.interrupted or _is_from_signal_handler(raised):
            return False
        if effect := getattr(raised, ROLLED_BACK, ""):
            raise PermanentFailureError(f"an exit with code 0 {effect}; {REMEDY}") from raised
        self._run.exited = True
        return True


@cache
def _watch(atomic: Any) -> None:
    """Django has no signal for a rollback, and an exception keeps no trace of the blocks that it has left."""
    leave = atomic.__exit__

    @wraps(leave)
    def watched(self: object, exc_type: object, exc_value: BaseException | None, traceback: object) -> object:
        note_rollback(exc_value)
        return leave(self, exc_type, exc_value, traceback)

    atomic.__exit__ = watched


def _is_from_signal_handler(raised: BaseException) -> bool:
    """A signal handler runs on top of whatever the main thread does, and gets the interrupted frame as an argument."""
    for (outer, _), (inner, _) in pairwise(traceback.walk_tb(raised.__traceback__)):
        for local in inner.f_locals.values():
            if any(each is outer for each in (local if type(local) is tuple else [local])):
                return True
    return False
