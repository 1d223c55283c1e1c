"""Decides what becomes of a run. `decide` is pure, and Java's `RunRules` is the same; `run-rules.txt` has the cases of both.

All times are milliseconds.
"""

import math
from collections.abc import Callable
from enum import Enum, auto
from typing import NamedTuple

_FIRST_PAUSE, _LONGEST_PAUSE = 100, 3_200
_WAIT_AT_A_STOP = 5_000
#: The jobs that would free the space may need the slot of the waiting handler.
_CHECKPOINT_WAIT = 30_000
_GROUP_WAIT = 1_500
#: A long job is expensive to repeat, so it waits at a full group for its run time divided by this.
_RUN_TIME_DIVISOR = 10
#: No limit on deliveries ends the returns of a job that goes back uncounted, so its backoff is never shorter.
_SHORTEST_UNCOUNTED = 1_000
#: The first and the longest delay.
_AFTER_A_WAIT, _OVERSIZED = (5_000, 600_000), (60_000, 86_400_000)
_WAIT_TO_BE_ALONE = (5_000, 40_000)
_FIRST_ALONE = 60_000
#: One crash, such as a `kill -9`, is too common to suspect the jobs that it has hit.
_SUSPICIOUS_CRASHES = 2
#: The jobs that still run may wait for the suspect. So it starts beside them after so many returns; each crash doubles that.
_FIRST_MOST_RETURNS = 3
#: Without this bound, a healthy job could wait for days after a series of outages.
_MOST_RETURNS = 12
#: Other jobs get so many times as long as a suspect has held them up.
_OTHERS_SHARE = 4


class Cause(Enum):
    DONE = auto()
    FAILED = auto()
    TIMED_OUT = auto()
    PERMANENT = auto()
    #: The worker has cut the run short, or does not know what the cluster has stored.
    INTERRUPTED = auto()
    #: The deployment may be at fault, and not the job.
    WORKER_FAULT = auto()
    #: The pushes would not fit into their empty target.
    OVERSIZED = auto()
    #: The acknowledgement lacks space or a right.
    BLOCKED = auto()
    BLOCKED_CHECKPOINT = auto()
    FULL_GROUP = auto()
    #: The job has not started, since its process would exceed its `most_jobs`. Of its `Deliveries`, all counted ones
    #: before this are crashes, and the uncounted ones are its returns for this cause.
    NOT_ALONE = auto()


class Phase(Enum):
    WORKING = auto()
    #: The worker takes no jobs, and lets its handlers finish.
    STOPPING = auto()
    #: It interrupts its handlers.
    LEAVING = auto()


class Action(Enum):
    ACKNOWLEDGE = auto()
    #: Keep the lease, and send the request again after the delay.
    WAIT = auto()
    #: Without using up a delivery.
    GIVE_BACK = auto()
    COUNT = auto()
    REJECT = auto()
    #: Start the handler although other jobs run. No other suspect waits during the delay.
    START = auto()


class Decision(NamedTuple):
    action: Action
    delay: float = 0


class Deliveries(NamedTuple):
    #: Includes this one.
    counted: int
    uncounted: int
    #: Gives the delay after so many deliveries.
    backoff: Callable[[int], float]
    #: The delay that the handler has chosen.
    asked: float | None
    #: The verdict of `Excuses`.
    excused: bool


class Wait(NamedTuple):
    waited: float
    #: The work that is repeated if the job goes back.
    run: float
    #: A short wait is known not to help.
    futile: bool


def decide(cause: Cause, worker: Phase, job: Deliveries, wait: Wait) -> Decision:
    # What fails while the worker stops may have failed because of that: a signal reached it, or what it uses was closed.
    stops, for_another_worker = worker is not Phase.WORKING, Decision(Action.GIVE_BACK, job.asked or 0)
    match cause:
        case Cause.DONE:
            return Decision(Action.ACKNOWLEDGE)
        case Cause.PERMANENT:
            return Decision(Action.REJECT)
        case Cause.TIMED_OUT:
            return _count(job)
        case Cause.INTERRUPTED:
            return for_another_worker
        case Cause.FAILED:
            return for_another_worker if stops else _count(job)
        case Cause.WORKER_FAULT:
            return for_another_worker if stops else _count_unless_excused(job, job.asked or 0)
        case Cause.OVERSIZED:
            return for_another_worker if stops else _count_unless_excused(job, _doubled(job, *_OVERSIZED))
        case Cause.BLOCKED:
            return _wait_at_most(math.inf, worker, job, wait)
        case Cause.BLOCKED_CHECKPOINT:
            return _wait_at_most(_limit(_CHECKPOINT_WAIT, wait.run, wait), worker, job, wait)
        case Cause.FULL_GROUP:
            return _wait_at_most(_limit(_GROUP_WAIT, wait.run / _RUN_TIME_DIVISOR, wait), worker, job, wait)
        case Cause.NOT_ALONE:
            return for_another_worker if stops else _wait_to_be_alone(job, wait)


def most_jobs(slots: int, expired_leases: int, is_last_attempt: bool) -> int:
    """Returns how many jobs may run in a process with so many slots while this job runs, itself included; 0 for no limit."""
    if expired_leases and is_last_attempt:
        return 1
    return 0 if expired_leases < _SUSPICIOUS_CRASHES else max(1, slots >> expired_leases - 1)


def limit_millis(crashes: int) -> int:
    """Returns how long a run keeps up its `most_jobs` at most, after so many possible crashes of its process."""
    return _FIRST_ALONE << _doublings(crashes)


def _doublings(crashes: int) -> int:
    return max(0, min(crashes - _SUSPICIOUS_CRASHES, 16))


def _wait_to_be_alone(job: Deliveries, wait: Wait) -> Decision:
    limit = _doubled(job, *_WAIT_TO_BE_ALONE)
    if not wait.futile and wait.waited < limit:
        return Decision(Action.WAIT, limit - wait.waited)
    most_returns = min(_FIRST_MOST_RETURNS << _doublings(job.counted - 1), _MOST_RETURNS)
    action = Action.GIVE_BACK if job.uncounted < most_returns else Action.START
    return Decision(action, max(_FIRST_ALONE, _OTHERS_SHARE * limit))


def _count(job: Deliveries) -> Decision:
    return Decision(Action.COUNT, job.backoff(job.counted) if job.asked is None else job.asked)


def _count_unless_excused(job: Deliveries, shortest: float) -> Decision:
    return _postpone(job, shortest) if job.excused else Decision(Action.COUNT, max(job.backoff(job.counted), shortest))


def _postpone(job: Deliveries, shortest: float) -> Decision:
    return Decision(Action.GIVE_BACK, max(job.backoff(job.counted + job.uncounted), shortest, _SHORTEST_UNCOUNTED))


def _doubled(job: Deliveries, first: int, longest: int) -> int:
    """A redelivered job keeps its place. With delays that stay shorter than their runs, two jobs would take turns for ever."""
    return min(first << min(job.uncounted, 32), longest)


def _limit(short: float, by_run_time: float, wait: Wait) -> float:
    if by_run_time > short:
        return by_run_time
    return 0 if wait.futile else short


def _wait_at_most(limit: float, worker: Phase, job: Deliveries, wait: Wait) -> Decision:
    if wait.waited >= limit:
        return _postpone(job, _doubled(job, *_AFTER_A_WAIT))
    if worker is Phase.LEAVING or (worker is Phase.STOPPING and wait.waited >= _WAIT_AT_A_STOP):
        return Decision(Action.GIVE_BACK)
    return Decision(Action.WAIT, min(wait.waited + _FIRST_PAUSE, _LONGEST_PAUSE))
