"""Serves one run after the other, until its input ends."""

import asyncio
import io
import logging
import random
import sqlite3
import sys
from collections.abc import Callable
from contextlib import ExitStack, closing, redirect_stdout
from types import SimpleNamespace
from typing import Any
from unittest import mock

import ftqueue
from ftqueue._worker import _clock, _deaths, _work_options
from ftqueue._worker._once import call, relays
from ftqueue._worker._run import Run
from ftqueue._worker._settlement import Settlement
from tests.clock import virtual_clock
from tests.simulation.lockstep import VirtualLoop
from tests.simulation.workers import Workers

log = logging.getLogger("ftqueue")


def _inline_thread(target: Callable[[], None], **options: object) -> Any:
    return SimpleNamespace(start=target)


def run(seed: int) -> None:
    """Returns at the event `finish`."""
    with virtual_clock() as clock, closing(sqlite3.connect(":memory:")) as database, ExitStack() as stack:
        ftqueue.create_once_table(database)
        loop = stack.enter_context(closing(VirtualLoop(clock)))
        workers, name_of, succeeded = Workers(loop, database), Run.__str__, Settlement.succeeded

        def noting(settlement: Settlement, run: Run, kept: bool | None) -> None:
            workers.acknowledged(run)
            succeeded(settlement, run, kept)

        for patch in (
            # Only Java moves the clock, and requests follow it too.
            mock.patch.object(_clock, "sleep", asyncio.sleep),
            mock.patch("time.monotonic", clock.now),
            # Nothing may depend on the machine's randomness or threads.
            mock.patch.object(_work_options, "_jitter", random.Random(seed)),
            mock.patch.object(call.cleanup, "run_if_due", mock.AsyncMock()),
            # No relay moves the rows.
            mock.patch.object(relays, "relayed", lambda found, patiently: (found, True)),
            mock.patch.object(_deaths, "threading", SimpleNamespace(Thread=_inline_thread)),
            # The history tells deliveries apart by their leases.
            mock.patch.object(Run, "__str__", lambda run: f"{name_of(run)} [{run.item.lease}]"),
            mock.patch.object(Settlement, "succeeded", noting),
            mock.patch.object(log, "handlers", [workers]),
        ):
            stack.enter_context(patch)
        loop.run_forever()
        with redirect_stdout(io.StringIO()):
            _cancel_tasks(loop)


def _cancel_tasks(loop: VirtualLoop) -> None:
    while tasks := asyncio.all_tasks(loop):
        for task in tasks:
            task.cancel()
        loop.stop()
        loop.run_forever()


log.setLevel(logging.INFO)
while line := sys.stdin.readline():
    run(int(line))
