"""Holds back checkpoints and steps until the writes before them have committed.

After a rollback, a checkpoint is as if it had not been called, and a step as if it had raised.
"""

import logging
import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from contextlib import suppress
from typing import NamedTuple

from .._wire import _serials
from ._messages import Verdict
from ._output import Entry, Scope, commands_of
from ._run import Run
from ._sqlalchemy_writes import Writes

#: A connection has no event after its commit.
_POLL_SECONDS = 0.02
#: Checkpoints of one transaction are joined while their pushes stay well within one request.
_MOST_JOINED = _serials.MOST_STEPS // 2

log = logging.getLogger("ftqueue")


class _Waiting(NamedTuple):
    name: str
    value: bytes
    entries: list[Entry]
    size: int
    writes: Writes


class DeferredSaves:
    """`save` hands a checkpoint with the results of some scopes to the worker. `forget` frees a name. Thread-safe."""

    def __init__(
        self, run: Run, save: Callable[[str, bytes, Sequence[Scope]], Future[Verdict]], forget: Callable[[str], object]
    ) -> None:
        self._run, self._output, self._save, self._forget = run, run.output, save, forget
        self._waiting: deque[_Waiting] = deque()
        #: The newest value of each name that has waited, once it is with the worker.
        self._released: dict[str, bytes] = {}
        self._warned = self._polls = self._has_advanced = False

    def allows_stop(self, but: int = 0) -> bool:
        """Tells whether a stop keeps work of this run, and drops at most `but` checkpoints."""
        return self._has_advanced and len(self._waiting) <= but

    def hold(self, name: str, value: bytes, owners: Sequence[Scope], writes: Writes) -> bool:
        """Returns False if nothing keeps the caller from storing this checkpoint itself."""
        self.release()
        with self._output.lock:
            if not writes and not self._waiting:
                self._released.pop(name, None)
                return False
            self._output.remove(entries := [each for each in self._output.going_with(owners) if not each.is_owed])
            size, last = _serials.size_of(commands_of(entries)), self._waiting[-1] if self._waiting else None
            fits = last and last.size + size < _serials.MOST_BYTES and len(commands_of(last.entries + entries)) <= _MOST_JOINED
            if last and fits and (last.name, last.writes) == (name, writes):
                entries, size = self._waiting.pop().entries + entries, last.size + size
            self._waiting.append(_Waiting(name, value, entries, size, writes))
            if not self._polls:
                self._polls = True
                threading.Thread(target=self._poll, name="ftqueue-commits", daemon=True).start()
        if not self._warned:
            self._warned = True
            line = "%r of item %s is stored only when the job's open transaction of SQLAlchemy has committed; commit before it"
            log.warning(line, name, self._run.id)
        return True

    def values(self) -> dict[str, bytes]:
        """Returns the values that the run has set and the cluster may not have yet."""
        self.release()
        with self._output.lock:
            return self._released | {each.name: each.value for each in self._waiting}

    def release(self) -> None:
        """Stores or drops, in their order, those whose transactions have ended. It does not wait for the cluster."""
        while self._waiting:
            with self._output.lock:
                if not self._waiting or any(each.is_open for each in self._waiting[0].writes):
                    return
                first = self._waiting.popleft()
                (self._store if all(each.committed for each in first.writes) else self._drop)(first)

    def close(self) -> None:
        """Leaves the pushes of those that still wait to the acknowledgement."""
        with self._output.lock:
            self._put_back([entry for each in self._waiting for entry in each.entries])
            self._waiting.clear()

    def _put_back(self, entries: list[Entry]) -> None:
        """The next save takes them, after those that were put back before."""
        ended, all_entries = Scope(), self._output.entries
        ended.ended = True
        for each in entries:
            each.owner = ended
        place = next((at for at, each in enumerate(all_entries) if not each.owner.ended), len(all_entries))
        all_entries[place:place] = entries

    def _drop(self, waiting: _Waiting) -> None:
        self._forget(waiting.name)
        self._put_back(kept := [each for each in waiting.entries if each.committed or each.owner.step != waiting.name])
        if waiting.entries and not self._run.abandoned:
            fate = "stay with the job" if len(kept) == len(waiting.entries) else "are dropped"
            log.warning("%r of item %s is rolled back with its writes, and its pushes %s", waiting.name, self._run.id, fate)

    def _store(self, waiting: _Waiting) -> None:
        self._put_back(waiting.entries)
        if self._output.incomplete or self._run.interrupted or self._run.raising:
            return
        try:
            self._save(waiting.name, waiting.value, [])
        except BaseException as error:
            # The call that would have raised it has returned long ago.
            with suppress(BaseException):
                self._run.end_here(error)
        else:
            self._released[waiting.name], self._has_advanced = waiting.value, True

    def _poll(self) -> None:
        while True:
            time.sleep(_POLL_SECONDS)
            self.release()
            with self._output.lock:
                if not self._waiting or not self._run.is_live:
                    self._polls = False
                    return
