"""Passes the progress of a handler on to its worker, no faster than that asks for it."""

import logging
import threading
from typing import Any

from ..records import Progress
from ._messages import Verdict
from ._run import Run

log = logging.getLogger("ftqueue")


class ProgressReports:
    """Keeps only the newest report, so a handler can make one for each row. Thread-safe."""

    def __init__(self, run: Run) -> None:
        self._run, self._lock = run, threading.RLock()
        self._unsent: Progress | None = None
        self._in_flight = self._warned = False

    def add(self, done: Any, total: Any, text: Any) -> None:
        """Never raises. The first report that is not numbers is logged."""
        try:
            progress = Progress(_count(done), None if total is None else _count(total), "" if text is None else str(text)[:256])
        except Exception as error:
            if not self._warned:
                self._warned = True
                log.warning("a progress is dropped: %s; call item.progress(done, total, text) with numbers", error)
            return
        with self._lock:
            self._unsent = progress
            if not self._in_flight:
                self.flush()

    def flush(self, verdict: Verdict = False) -> None:
        """Sends the newest report now. It is also the Reply to the one before."""
        with self._lock:
            progress, self._unsent = self._unsent, None
            self._in_flight = progress is not None
            if progress:
                self._run.send(progress, self.flush)


def _count(number: Any) -> int:
    return min(max(int(number), 0), 2**63 - 1)
