"""The worker of `Tasks` and of the Django backend: `Client.work` with queues, schedules, hooks and a context for each job."""

import asyncio
import logging
import os
import socket
import stat
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext, suppress
from contextvars import copy_context
from dataclasses import dataclass
from functools import partial
from inspect import iscoroutinefunction
from typing import Any, NamedTuple

from .._connection._engine import own_engines
from .._connection._failures import portable
from .._wire._task_bodies import task_of
from .._worker import _deaths
from .._worker._handler_process import HandlerProcess
from .._worker._limits import Limits
from .._worker._once import known as once_databases
from .._worker._relaunch import Launch
from .._worker._run import run_of
from .._worker._work_item import WorkItem, handled
from .._worker._work_options import Application, WorkOptions
from ..errors import RejectedError
from ..items import Item
from ._hooks import Hooks
from ._periodic import Periodic, Schedules
from ._task_queues import TaskQueues

#: The exit code that `ftq` has for a wrong configuration.
_BROKEN_DEPLOYMENT = 7

log = logging.getLogger("ftqueue")


class Definition(NamedTuple):
    """A task, as far as a starting worker checks it."""

    name: str
    queue: str
    function: Callable[..., object]
    limits: Limits


@dataclass(frozen=True)
class TaskWorker:
    cluster: TaskQueues
    handler: Callable[[WorkItem], None]
    hooks: Hooks
    tasks: Sequence[Definition]
    periodic: Sequence[Periodic]
    report_death: _deaths.Reporter = _deaths.log_death
    databases: once_databases.Listing = once_databases.given

    def work(self, queues: Sequence[str], given: Mapping[str, Any], launch: Launch | None = None, preload: bool = False) -> None:
        """Works like `Client.work` with the `given` options. Handler processes are forks with `preload`, or without `launch`.

        With `launch` the process is our command's, and exits with code 7 if its jobs only went back for faults of the worker.
        """
        # A job can go to another queue than that of its task.
        delivers_again = all(each.limits.max_deliveries != 1 for each in self.tasks)
        application = Application(
            self.hooks.around_process,
            self.report_death,
            None if preload else launch,
            launch is not None,
            self.databases,
            holds_takes=delivers_again,
            takes_ahead=delivers_again,
            is_last_attempt=self._is_last_attempt,
        )
        given = {"fair": len(queues) > 1, **given, "_application": application}
        # Not a copy, which would share mutable values such as Sentry's scope. But an initializer sets variables for the jobs.
        handler = partial(self._handle, bool(given.get("initializer")))
        options = WorkOptions(queues, handler, **given)
        if launch and launch.pipes:
            options.cluster = self.cluster.client
            HandlerProcess(options, launch.pipes).serve()
            return
        if options.in_processes and not (application.launch or options.initializer or self.hooks.of_process):
            _warn_of_shared_connections()
        schedules = Schedules(self.cluster.client, queues, self.periodic, overrule=bool(launch and launch.reloader_pid))
        if self.cluster.prepare(queues, options.stop, schedules.declare, partial(self._check_limits, options)):
            with schedules.maintained(), nullcontext() if options.in_processes else self.hooks.around_process():
                log.info("the worker takes jobs from %s", ", ".join(queues))
                self.cluster.client.work(queues, handler, **given)
        if launch and (report := application.faults.report()):
            print(f"error: {report}", file=sys.stderr)
            sys.exit(_BROKEN_DEPLOYMENT)

    def _is_last_attempt(self, item: Item) -> bool:
        name = task_of(item.body)
        return any(each.name == name and each.limits.used_up(item.deliveries) for each in self.tasks)

    def _handle(self, inherits: bool, item: WorkItem) -> None:
        context = copy_context() if inherits else run_of(item).span_context.copy()
        context.run(handled.set, item)
        try:
            context.run(self.handler, item)
        except BaseException as error:
            run = run_of(item)
            run.failure = run.failure or (error, context)
            if run.interrupted or not isinstance(error, (SystemExit, asyncio.CancelledError)):
                raise
            # One task with such a bug must not end the worker of all others.
            raise portable(error, excusable=True) from None

    def _check_limits(self, options: WorkOptions) -> None:
        """Warns of limits that cannot take effect."""
        tasks = [each for each in self.tasks if each.queue in options.queues]
        unstoppable = [each.name for each in tasks if each.limits.timeout and not iscoroutinefunction(each.function)]
        if unstoppable and not options.in_processes:
            log.warning("on threads, the timeout of %s only sets item.interrupted; --processes kills", ", ".join(unstoppable))
        for queue in {each.queue for each in tasks if each.limits.max_deliveries}:
            wanted, name = max((each.limits.max_deliveries or 0, each.name) for each in tasks if each.queue == queue)
            with suppress(RejectedError):  # The right `read` is optional.
                if 0 < (allowed := self.cluster.client.details(queue).settings.max_deliveries) < wanted:
                    remedy = f"ftq queue set {queue} --max-attempts {wanted}"
                    log.warning("task %s gets only the %d deliveries that its queue allows; run: %s", name, allowed, remedy)


def _warn_of_shared_connections() -> None:
    """Forks that use one connection read each other's answers."""
    known = {0, 1, 2}.union(*(engine.loop.watched_files() for engine in own_engines()))
    with suppress(OSError):
        if peers := {peer for each in set(map(int, os.listdir("/dev/fd"))) - known if (peer := _peer(each))}:
            log.warning(
                "the handler processes are forks, and share this program's connections to %s; close them first,"
                " or start the worker by its command and without --preload",
                ", ".join(sorted(peers)),
            )


def _peer(file: int) -> str:
    """Returns the address at the other end of a stream socket; nothing for any other file."""
    with suppress(OSError):
        if stat.S_ISSOCK(os.fstat(file).st_mode):
            blocking = os.get_blocking(file)
            with socket.socket(fileno=os.dup(file)) as copy:
                # A default timeout has changed the mode of both.
                os.set_blocking(file, blocking)
                peer = copy.getpeername() if copy.type == socket.SOCK_STREAM else ""
            return f"{peer[0]}:{peer[1]}" if isinstance(peer, tuple) else os.fsdecode(peer)
    return ""
