"""The queues of tasks in a cluster. They are created by the first producer or worker that needs them."""

import inspect
import logging
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from concurrent import futures
from contextlib import nullcontext, suppress
from datetime import timedelta
from functools import partial
from typing import Any, TypeVar

from .. import commands
from .._connection._forms import execute
from .._connection._settings import resolve
from .._worker import _remembered
from .._worker._causes import of_worker
from .._worker._handlers import stop_signals
from .._worker._level import LevelWait
from .._worker._run import Run, current_run, run_of
from .._worker._work_item import WorkItem, item_of
from .._worker._work_options import Flag
from ..client import Client, connect
from ..commands import Command, Duration
from ..errors import MissingRight, OutcomeUnknownError, Reason, RejectedError, UnavailableError
from ..items import Pushed
from ..records import ItemState, QueuedItem

T = TypeVar("T")

_RETRY_SECONDS = 0.5
_TICK_SECONDS = 0.1

log = logging.getLogger("ftqueue")


def item_in_once() -> WorkItem | None:
    """Returns the item whose function of `once` runs in this thread or task. Its pushes are rows of that transaction."""
    run = current_run()
    return item_of(run) if run and run.in_once else None


class TaskQueues:
    """Looks for the cluster when it is first used, so that importing tasks needs none. Thread-safe."""

    def __init__(self, connection: Mapping[str, Any], keep_done: Duration | None) -> None:
        inspect.signature(resolve).bind(**connection)
        if keep_done is not None:
            commands._millis("keep_done", keep_done)
        self._connection, self._keep_done = connection, keep_done
        self._clients: dict[None, Client] = {}
        #: The queues that were found or created for rows of `once`.
        self._existing: set[str] = set()

    @property
    def client(self) -> Client:
        # No lock: another thread could hold it during a fork. A client that is never used holds nothing.
        return self._clients.get(None) or self._clients.setdefault(None, connect(**self._connection))

    def close(self) -> None:
        if client := self._clients.pop(None, None):
            client.close()

    def running_job(self) -> Run | None:
        """Returns the job of this thread or task, if a worker has taken it from this cluster."""
        run = current_run()
        return run if run and run.cluster and _remembered.is_cluster_of(run, self.client) else None

    async def push(
        self, queue: str, bodies: Sequence[bytes], options: Mapping[str, Any], call: bytes | None, suspends: bool
    ) -> Pushed:
        """A running job remembers the push as this `call`."""
        push = commands.push(queue, *bodies, ids=True, **options)
        if call and (run := self.running_job()) and run.is_here:
            return await run.calls.push(call, push, partial(self._send, queue, suspends))
        return await self._send(queue, suspends, push)

    def prepare_row(self, item: WorkItem, queue: str) -> None:
        """Is called before a push in `once`. A relay creates no queue, and serves only the cluster of its worker."""
        if not run_of(item).cluster:
            return
        if not self.running_job():
            raise RuntimeError("a task for another cluster cannot commit with once; enqueue it after once")
        if queue not in self._existing:
            self._create_if_missing(queue)
            self._existing.add(queue)

    async def status(self, queue: str, id: str, wait: Duration, suspends: bool) -> QueuedItem:
        client = self.client
        return await client._async.status(queue, id, wait=wait) if suspends else client.status(queue, id, wait=wait)

    async def cancel(self, queue: str, id: str, suspends: bool) -> ItemState | None:
        """Sets `keep_done` if no worker has done so yet, since the job would otherwise leave no record."""
        with suppress(RejectedError):  # The right `read` is optional.
            if self._keep_done and not (await execute(self.client, commands.details(queue), suspends)).settings.keep_done:
                await execute(self.client, commands.configure(queue, keep_done=self._keep_done), suspends)
        return (await execute(self.client, commands.cancel(queue, id), suspends))[0]

    def open_batch(self, name: str, queue: str, body: bytes, group: str | None = None, always: bool = False) -> None:
        self._create_if_missing(queue)
        self.client.batches.open(name, queue, body, group=group, always=always)

    def close_batch(self, name: str) -> None:
        self.client.batches.close(name)

    def prepare(self, queues: Sequence[str], stop: Flag | None, *afterwards: Callable[[], None]) -> bool:
        """Prepares the queues and runs the further steps, however long the cluster is away or below the worker's level.

        Returns False after a signal or `stop`. Another thread makes the calls, since each can last as long as its timeout.
        """
        # No Event: a signal handler must not take a lock.
        stopped = False
        failures: list[Exception] = []

        def give_up() -> None:
            nonlocal stopped
            stopped = True

        def is_stopped() -> bool:
            return stopped or bool(stop and stop.is_set())

        def prepare() -> None:
            try:
                self._await_level(is_stopped)
                self._insist([*(partial(self._prepare, queue) for queue in queues), *afterwards], is_stopped)
            except Exception as error:
                failures.append(error)

        thread = threading.Thread(target=prepare, name="ftqueue-prepare", daemon=True)
        try:
            with nullcontext() if stop else stop_signals(give_up):
                thread.start()
                while thread.is_alive() and not is_stopped():
                    thread.join(_TICK_SECONDS)
            if is_stopped():
                return False
        finally:
            give_up()
        if failures:
            raise of_worker(failures[0])
        return True

    async def _send(self, queue: str, suspends: bool, push: Command[T]) -> T:
        try:
            return await execute(self.client, push, suspends)
        except RejectedError as error:
            if error.reason is not Reason.NO_SUCH_QUEUE:
                raise
        await execute(self.client, commands.create(queue), suspends)
        return await execute(self.client, push, suspends)

    def _await_level(self, is_stopped: Callable[[], bool]) -> None:
        level = LevelWait(engine := self.client._engine())
        ended, callback = self.client._future()
        engine.spawn(level.run, level.cancel, callback)
        while not futures.wait([ended], _TICK_SECONDS).done:
            if is_stopped():
                engine.post(level.cancel)
        ended.result()

    def _insist(self, left: list[Callable[[], None]], is_stopped: Callable[[], bool]) -> None:
        while left and not is_stopped():
            try:
                left[0]()
                del left[0]
            except (UnavailableError, OutcomeUnknownError, RejectedError) as error:
                if is_stopped() or (isinstance(error, RejectedError) and not error.reason.retryable):
                    raise
                log.warning("%s; the worker tries again", error)
                time.sleep(_RETRY_SECONDS)

    def _prepare(self, queue: str) -> None:
        """Changes only what differs, so that a worker needs the right `declare` only then."""
        self._create_if_missing(queue)
        if self._keep_done is not None:
            before = self.client.details(queue)
            kept, wanted = before.settings.keep_done, timedelta(milliseconds=commands._millis("keep_done", self._keep_done))
            if kept != wanted:
                try:
                    self.client.configure(queue, keep_done=self._keep_done)
                except RejectedError as error:
                    if not (isinstance(error.detail, MissingRight) and error.detail.right == "manage"):
                        raise
                    log.warning("queue %r keeps done jobs for longer than keep_done=%s, and stays so: %s", queue, wanted, error)
                    return
                drops = "; older done items and their results are dropped" if wanted < kept and before.outcomes.done else ""
                level = logging.WARNING if kept else logging.INFO
                log.log(level, "the worker has changed queue %r: keep_done from %s to %s%s", queue, kept, wanted, drops)

    def _create_if_missing(self, queue: str) -> None:
        if self.client.queue_id(queue) < 0:
            self.client.create(queue)
