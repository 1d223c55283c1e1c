"""The options of a worker."""

import math
import random
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field
from typing import Protocol

from .. import commands
from ..commands import Duration, Queues
from ..items import Item
from ._deaths import Reporter, log_death
from ._deployment import DeploymentFaults
from ._limits import backoff_seconds, timeout_seconds
from ._once.known import Listing, given
from ._once.relays import Relays
from ._relaunch import Launch
from ._run import Cluster
from ._work_item import WorkItem

#: The module's own generator belongs to the program, which may have seeded it.
_jitter = random.SystemRandom()


class Flag(Protocol):
    """A threading.Event or an asyncio.Event."""

    def is_set(self) -> bool: ...


@dataclass(frozen=True)
class Application:
    """What tasks add to the options of a worker."""

    around_process: Callable[[], AbstractContextManager[None]] = nullcontext
    report_death: Reporter = log_death
    #: How a handler process imports the application itself. Without it, that process is a fork.
    launch: Launch | None = None
    #: Our worker command has started the process, so it does nothing but run jobs.
    by_command: bool = False
    #: Those for which the worker relays.
    databases: Listing = given
    #: Whether an idle worker leaves its take with the node. If the worker then freezes, that uses up a delivery.
    holds_takes: bool = True
    #: Whether jobs may wait for a process. If the worker is then killed, that uses up their first delivery.
    takes_ahead: bool = False
    #: Tells whether a job's own limit, as opposed to its queue's, allows no further delivery.
    is_last_attempt: Callable[[Item], bool] = lambda item: False
    #: The worker notes its faults here, and a command chooses its exit code by them.
    faults: DeploymentFaults = field(default_factory=DeploymentFaults)


def _limit(what: str, most: int | None) -> float:
    return math.inf if most is None else commands._within(what, most, 1, 2**63)


class WorkOptions:
    """The arguments of `work`, checked."""

    #: Set by whoever starts the work.
    cluster: Cluster | None = None
    relays: Relays | None = None

    def __init__(
        self,
        queues: Queues,
        handler: Callable[[WorkItem], object],
        *,
        parallel: int = 1,
        processes: int | None = None,
        lease: Duration = 30,
        timeout: Duration = 3600,
        backoff: tuple[Duration, Duration] = (1, 600),
        name: str | None = None,
        fair: bool = False,
        count: int | None = None,
        until_empty: bool = False,
        stop: Flag | None = None,
        grace: Duration | None = None,
        initializer: Callable[[], object] | None = None,
        jobs_per_process: int | None = None,
        same_group: bool = False,
        _application: Application | None = None,
    ) -> None:
        self.application = _application or Application()
        self.queues, self.handler, self.name, self.fair = commands._queue_list(queues), handler, name, fair
        self.parallel = commands._within("parallel", parallel, 1, 10_000)
        self.in_processes = processes is not None
        if processes is not None:
            if parallel != 1:
                raise ValueError("give either parallel, for threads or tasks, or processes")
            self.parallel = commands._within("processes", processes, 1, 1000)
        elif initializer is not None or jobs_per_process is not None:
            raise ValueError("initializer and jobs_per_process are for handlers in processes; give processes too")
        if initializer is not None and not callable(initializer):
            raise TypeError(f"the initializer must be a function without arguments, not {type(initializer).__name__}")
        self.initializer = initializer
        self.jobs_per_process = _limit("jobs_per_process", jobs_per_process)
        self.grace = math.inf if grace is None else commands._millis("grace", grace) / 1000
        self.lease = commands._within("lease in milliseconds", commands._millis("lease", lease), 1000, 604_800_000) / 1000
        self.timeout, self.backoff = timeout_seconds(timeout), backoff_seconds(backoff)
        self.count = _limit("count", count)
        self.until_empty, self.stop, self.same_group = until_empty, stop, same_group
        commands.take(queues, name=name)
        if not callable(handler):
            raise TypeError(f"the handler must be a function that takes an item, not {type(handler).__name__}")

    def delay_after(self, deliveries: int, of_task: tuple[float, float] | None = None) -> float:
        """Returns the backoff in seconds. It doubles with each delivery, and has jitter also at its upper bound."""
        first, longest = of_task or self.backoff
        most = min(longest, first * 2.0 ** min(deliveries - 1, 60) * 1.5)
        return _jitter.uniform(max(first, most / 1.5), most)
