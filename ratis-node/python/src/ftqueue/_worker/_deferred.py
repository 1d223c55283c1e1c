"""Holds back checkpoints and steps until the writes before them have committed. A rollback drops them with those writes."""

import logging
import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from contextlib import suppress
from typing import NamedTuple

from ._messages import Verdict
from ._output import Scope
from ._run import Run
from ._sqlalchemy_writes import Transaction

#: A connection has no event after its commit.
_POLL_SECONDS = 0.02

log = logging.getLogger("ftqueue")


class _Waiting(NamedTuple):
    name: str
    value: bytes
    #: Owns its pushes, if it has any.
    scope: Scope | None
    writes: frozenset[Transaction]


class DeferredSaves:
    """`save` hands a checkpoint with the results of some scopes to the worker. `forget` frees a name. Thread-safe."""

    def __init__(
        self, run: Run, save: Callable[[str, bytes, Sequence[Scope]], Future[Verdict]], forget: Callable[[str], object]
    ) -> None:
        self._run, self._output, self._save, self._forget = run, run.output, save, forget
        self._waiting: deque[_Waiting] = deque()
        #: The newest value of each name that has waited, once it is with the worker.
        self._released: dict[str, bytes] = {}
        self._warned = self._polls = False
        #: One has been stored, so a stop would keep that work.
        self.has_advanced = False

    def hold(self, name: str, value: bytes, owners: Sequence[Scope], writes: frozenset[Transaction]) -> bool:
        """Returns False if nothing keeps the caller from storing this checkpoint itself."""
        with self._output.lock:
            self.release()
            if not writes and not self._waiting:
                self._released.pop(name, None)
                return False
            scope, entries = Scope(), self._output.plain_of(owners)
            for each in entries:
                each.owner = scope
            if self._waiting and (last := self._waiting[-1]).name == name and last.writes == writes and not last.scope:
                self._waiting.pop()
            self._waiting.append(_Waiting(name, value, scope if entries else None, writes))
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
        with self._output.lock:
            self.release()
            return self._released | {each.name: each.value for each in self._waiting}

    def release(self) -> None:
        """Stores or drops, in their order, those whose transactions have ended. It does not wait for the cluster."""
        with self._output.lock:
            while self._waiting and not any(each.is_open for each in self._waiting[0].writes):
                name, value, scope, writes = self._waiting.popleft()
                if not all(each.committed for each in writes):
                    self._forget(name)
                    if scope:
                        self._output.incomplete = f"the writes before {name!r} were rolled back, but not its pushes; commit first"
                elif not self._output.incomplete and not self._run.interrupted and not self._run.raising:
                    self._store(name, value, [scope] if scope else [])

    def _store(self, name: str, value: bytes, owners: Sequence[Scope]) -> None:
        try:
            self._save(name, value, owners)
        except Exception as error:
            # The call that would have raised it has returned long ago.
            with suppress(BaseException):
                self._run.end_here(error)
        else:
            self._released[name], self.has_advanced = value, True

    def _poll(self) -> None:
        while True:
            time.sleep(_POLL_SECONDS)
            with self._output.lock:
                if not self._waiting or not self._run.is_live:
                    self._polls = False
                    return
                self.release()
