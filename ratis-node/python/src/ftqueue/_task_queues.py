"""The queues of tasks in a cluster. They are created by the first producer or worker that needs them."""

import inspect
import logging
import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from . import commands
from ._settings import resolve
from ._work_item import WorkItem
from ._work_options import WorkOptions
from .client import Client, connect
from .commands import Duration
from .errors import OutcomeUnknownError, Reason, RejectedError, UnavailableError
from .items import Pushed
from .records import QueuedItem

_RETRY_SECONDS = 0.5

log = logging.getLogger("ftqueue")


class TaskQueues:
    """Looks for the cluster when it is first used, so that importing tasks needs none. Thread-safe."""

    def __init__(self, connection: Mapping[str, Any], keep_done: Duration | None) -> None:
        inspect.signature(resolve).bind(**connection)
        if keep_done is not None:
            commands._millis("keep_done", keep_done)
        self._connection, self._keep_done = connection, keep_done
        self._clients: dict[None, Client] = {}

    @property
    def client(self) -> Client:
        # No lock: another thread could hold it during a fork. A client that is never used holds nothing.
        return self._clients.get(None) or self._clients.setdefault(None, connect(**self._connection))

    def close(self) -> None:
        if client := self._clients.pop(None, None):
            client.close()

    def push(self, queue: str, body: bytes, options: Mapping[str, Any]) -> Pushed:
        push = commands.push(queue, body, ids=True, **options)
        try:
            return self.client._execute(push)
        except RejectedError as error:
            if error.reason is not Reason.NO_SUCH_QUEUE:
                raise
        self.client.create(queue)
        return self.client._execute(push)

    def status(self, queue: str, id: str, wait: Duration) -> QueuedItem:
        return self.client.status(queue, id, wait=wait)

    def open_batch(self, name: str, queue: str, body: bytes) -> None:
        self._create_if_missing(queue)
        self.client.batches.open(name, queue, body)

    def close_batch(self, name: str) -> None:
        self.client.batches.close(name)

    def work(self, queues: Sequence[str], handler: Callable[[WorkItem], object], options: Mapping[str, Any]) -> None:
        """Prepares the queues, however long the cluster is away, and then works like `Client.work`."""
        options = {"fair": len(queues) > 1, **options}
        stop = WorkOptions(queues, handler, **options).stop
        while not (stop and stop.is_set()):
            try:
                for queue in queues:
                    self._prepare(queue)
            except (UnavailableError, OutcomeUnknownError, RejectedError) as error:
                if isinstance(error, RejectedError) and not error.reason.retryable:
                    raise
                log.warning("%s; the worker tries again", error)
                time.sleep(_RETRY_SECONDS)
            else:
                log.info("the worker takes jobs from %s", ", ".join(queues))
                self.client.work(queues, handler, **options)
                return

    def _prepare(self, queue: str) -> None:
        """Changes only what differs, so that a worker needs the right `manage` only then."""
        self._create_if_missing(queue)
        if self._keep_done is not None:
            kept = self.client.details(queue).settings.keep_done
            if commands._millis("keep_done", kept) != commands._millis("keep_done", self._keep_done):
                self.client.configure(queue, keep_done=self._keep_done)

    def _create_if_missing(self, queue: str) -> None:
        if self.client.queue_id(queue) < 0:
            self.client.create(queue)
