"""The flags that `python -m ftqueue work` and `manage.py ftqueue_worker` share."""

import re
import traceback
from argparse import ArgumentParser, ArgumentTypeError
from collections.abc import Mapping
from typing import Any

from .._connection._failures import is_ours
from ..errors import FtqError, WorkerFaultError

#: A worker that ends with one of these has a message that says all. Any other exception keeps its traceback.
EXPLAINED = (FtqError, WorkerFaultError, ValueError)

_UNIT_SECONDS = {"ms": 0.001, "": 1, "s": 1, "m": 60, "h": 3600, "d": 86_400}
_OPTIONS = ("parallel", "processes", "jobs_per_process", "grace", "timeout", "lease", "backoff", "name", "count", "until_empty")


def add_flags(parser: ArgumentParser) -> None:
    add = parser.add_argument
    add("--queue", action="append", dest="queues", metavar="LABEL", help="a queue to serve; can be repeated (default: all)")
    add("--in-order", action="store_true", help="serve the first queue that has a job, instead of all in turn")
    add("--parallel", type=int, metavar="N", help="jobs at once, on threads and one event loop (default: 1)")
    add("--processes", type=int, metavar="N", help="jobs at once, each in a process that can be killed")
    add("--jobs-per-process", type=int, metavar="N", help="replace a process after so many jobs")
    add("--preload", action="store_true", help="fork the processes after one import; they then share its connections")
    add("--reload", action="store_true", help="for development: restart when a Python file below this directory changes")
    add("--grace", type=_seconds, default=20, metavar="TIME", help="time for running jobs after SIGTERM (default: 20s)")
    add("--timeout", type=_seconds, metavar="TIME", help="timeout for each run (default: 1h)")
    add("--lease", type=_seconds, metavar="TIME", help="time until a dead worker's jobs are redelivered (default: 30s)")
    add("--backoff", type=_range, metavar="FIRST..LONGEST", help="delays of retries (default: 1s..10m)")
    add("--same-group", action="store_true", help="jobs that a job enqueues keep its group, unless they name their own")
    add("--name", help="shown as the holder of its jobs (default: HOST:PID)")
    add("--count", type=int, metavar="N", help="exit after so many deliveries")
    add("--until-empty", action="store_true", help="exit when no job is ready")


def work_options(flags: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the options of `Client.work` for the parsed flags."""
    if flags["preload"] and flags["processes"] is None:
        raise ValueError("--preload is for handlers in processes; give --processes too")
    options = {name: flags[name] for name in (*_OPTIONS, "same_group") if flags[name] is not None}
    return {**options, "fair": False} if flags["in_order"] else options


def place_of_mistake(error: Exception) -> str:
    """Returns the application's file and line if this package has refused an argument from there; otherwise nothing."""
    frames = list(traceback.walk_tb(error.__traceback__))
    theirs = [(frame, line) for frame, line in frames if not is_ours(frame)]
    return f"{theirs[-1][0].f_code.co_filename}, line {theirs[-1][1]}" if theirs and is_ours(frames[-1][0]) else ""


def _seconds(text: str) -> float:
    match = re.fullmatch(r"([0-9]{1,12}(?:\.[0-9]{1,9})?)(ms|s|m|h|d|)", text)
    if not match:
        raise ArgumentTypeError(f"{text!r} is not a duration; one looks like 500ms, 20s, 10m or 1h")
    return float(match[1]) * _UNIT_SECONDS[match[2]]


def _range(text: str) -> tuple[float, float]:
    first, dots, longest = text.partition("..")
    return _seconds(first), _seconds(longest if dots else first)
