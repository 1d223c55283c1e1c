"""Deletes the rows of jobs that ended long ago. Only a call of `once` has a connection, so such calls do that."""

import logging
import math
import random
import time
from collections import deque
from collections.abc import Iterable
from concurrent.futures import Future
from urllib.parse import unquote_plus
from weakref import WeakKeyDictionary

from ... import commands
from ..._connection._failures import describe
from ..._connection._forms import result_of
from ..._outbox.sent import read_set_id
from ...errors import Moved, Reason, RejectedError
from ...records import QueuedItem
from .._run import Cluster, Run
from . import stored
from .database import Database
from .dialects import MYSQL
from .row import CHECKS_PER_KEEP, CLUSTER, Change, change_rows, lines_of

_ROUND_ROWS = 500
#: A row needs two rounds, so this keeps up on each of several databases. The timer alone could favour one of them.
_CALLS_PER_ROUND = 100
#: An answer has the item's body.
_MOST_IN_FLIGHT = 32
_ASKING_SECONDS = 2.0
_WARNING_SECONDS = 3600

_GONE = (Reason.ITEM_GONE, Reason.NO_SUCH_ITEM, Reason.NO_SUCH_QUEUE)
_UNKNOWABLE = (Reason.ACCESS_DENIED, Reason.MALFORMED)

log = logging.getLogger("ftqueue")


class Cleanup:
    """Decides when a round is due. Threads share it without a lock, since two rounds at once do no harm."""

    def __init__(self) -> None:
        self._ran_at = self._warned_at = -math.inf
        # Forked processes would all repeat the numbers of a generator with a state.
        self._random = random.SystemRandom()
        #: The id of each cluster, with the `lease_from` of the run that has read it.
        self._set_ids: WeakKeyDictionary[Cluster, tuple[int, int]] = WeakKeyDictionary()

    async def set_id_of(self, run: Run, suspends: bool) -> int:
        """Returns the number that tells the run's cluster, also after a restore, from all others."""
        assert run.cluster
        if not (known := self._set_ids.get(run.cluster)) or known[1] != run.lease_from:
            known = self._set_ids[run.cluster] = await read_set_id(run.cluster, suspends), run.lease_from
        return known[0]

    async def run_if_due(self, database: Database, cluster: Cluster, set_id: int, keep_millis: int) -> None:
        """Logs a failure, and does not raise it."""
        pause = min(max(keep_millis / 1000 / CHECKS_PER_KEEP, 1), 60)
        if time.monotonic() < self._ran_at + pause and self._random.randrange(_CALLS_PER_ROUND):
            return
        self._ran_at = time.monotonic()
        try:
            deadline = time.monotonic() + _ASKING_SECONDS
            await stored.sweep(database, cluster, set_id, lambda: time.monotonic() < deadline)
            if await self.run(database, cluster, set_id):
                self._ran_at = -math.inf
        except Exception as error:
            self._warn(describe(error))

    async def run(self, database: Database, cluster: Cluster, set_id: int) -> bool:
        """Does one round, and returns whether the next should follow at once. It holds no lock while it asks the cluster."""
        clock, table = database.dialect.now, database.dialect.by_key
        own = f"{CLUSTER}{set_id} "
        due = f"check_at_ms <= {clock} AND (jobs LIKE ? OR jobs NOT LIKE ?) ORDER BY check_at_ms LIMIT {_ROUND_ROWS}"
        async with database.transaction():
            sql = f"SELECT job_key, name, jobs, ended, {clock} FROM ftq_once WHERE {due}"
            rows = (await database.execute(sql, f"%{own}%", f"%{CLUSTER}%")).rows
        if not rows:
            return False
        jobs = dict.fromkeys(line for row in rows for line in lines_of(row[2]))
        # The jobs of another cluster may still run.
        over = {line: line.startswith(own) for line in jobs if line.startswith(CLUSTER)}
        over |= await self._ask(cluster, [line for line in jobs if line not in over], database.is_async)
        now = int(rows[0][4])
        changes = []
        for key, name, lines, ended, _ in rows:
            verdicts = {over.get(line) for line in lines_of(lines)}
            if False in verdicts:
                change = f"UPDATE {table} SET ended = FALSE, check_at_ms = {clock} + keep_ms / {CHECKS_PER_KEEP}"
            elif None in verdicts:
                continue
            elif not ended:
                change = f"UPDATE {table} SET ended = TRUE, check_at_ms = {clock} + keep_ms"
            else:
                change = f"DELETE ftq_once FROM {table}" if database.dialect is MYSQL else "DELETE FROM ftq_once"
            changes.append(Change(change, key, name))
        changed = await change_rows(database, changes, -(2**62), now)
        return len(rows) == _ROUND_ROWS and changed >= _ROUND_ROWS / 2

    async def _ask(self, cluster: Cluster, jobs: Iterable[str], suspends: bool) -> dict[str, bool]:
        """Returns whether each job is over. Leaves out those for which the time was too short."""
        over: dict[str, bool] = {}
        asked: deque[tuple[str, Future[QueuedItem]]] = deque()
        left, deadline = deque(jobs), time.monotonic() + _ASKING_SECONDS
        while left or asked:
            while left and len(asked) < _MOST_IN_FLIGHT:
                job = left.popleft()
                asked.append((job, _status(cluster, job)))
            job, answer = asked.popleft()
            over[job] = await self._is_over(job, answer, suspends)
            if time.monotonic() > deadline:
                left.clear()
        return over

    async def _is_over(self, job: str, answer: Future[QueuedItem], suspends: bool) -> bool:
        try:
            item = await result_of(answer, _ASKING_SECONDS, suspends)
        except RejectedError as error:
            if error.reason in _UNKNOWABLE:
                self._warn(f"the cleanup needs the right 'read' on the jobs' queues: {error}")
            elif error.reason not in _GONE:
                raise
            return error.reason in _GONE and not isinstance(error.detail, Moved)
        # A new cluster gives the same ids to other jobs.
        return item.state in ("done", "cancelled") or item.idempotency_key != job.partition(" ")[0]

    def _warn(self, cause: str) -> None:
        if time.monotonic() > self._warned_at + _WARNING_SECONDS:
            self._warned_at = time.monotonic()
            log.warning("old rows stay in ftq_once for now: %s", cause)


def _status(cluster: Cluster, job: str) -> Future[QueuedItem]:
    key, _, queue = job.partition(" ")
    try:
        answer = cluster.submit(commands.status(unquote_plus(queue), key.partition("@")[0]))
    except ValueError:
        answer = Future()
        answer.set_exception(RejectedError(Reason.MALFORMED, "a row does not name its job and queue"))
    # The client would log each rejection that an abandoned round has not read.
    answer.add_done_callback(lambda done: done.exception())
    return answer
