"""Runs one worker for each line `ADDRESS HANDLER` of WorkerScenariosIT, and prints its end and its log in one line."""

import asyncio
import contextlib
import io
import logging
import multiprocessing
import os
import signal
import sys
from unittest import mock

import ftqueue
from ftqueue._worker._settlement import Settlement
from tests import LIMIT
from tests.clock import virtual_clock
from tests.cluster.long_handlers import LongHandlers, finished

FAILURES = {"fails": OSError, "hangs": OSError, "rejects": ftqueue.PermanentFailureError, "broken": ftqueue.WorkerFaultError}
WAITING = ("hangs", "swallows", "outlasts", "lasts")


def slow_saves(clock):
    """Stands for the answer 'slow': the worker sees its timeout pass during a save."""
    store = Settlement.store

    async def slowly(settlement, *arguments):
        clock.advance(1.2)
        settlement._worker._watch(clock.now())
        return await store(settlement, *arguments)

    return mock.patch.object(Settlement, "store", slowly)


def work(clock, mode, address, does):
    count, does, worker = 2 if does.startswith("good+") else 1, does.removeprefix("good+"), os.getpid()
    long, stop = vars(LongHandlers).get(does), multiprocessing.Event() if does == "yields" else None

    def handle(item):
        if item.body == b"good":
            return
        if long:
            finished(long(LongHandlers(item, stop)))
        if does == "outlasts" and mode != "tasks":
            os.kill(worker, signal.SIGTERM)
        if does in WAITING:
            clock.run_until(lambda: item.interrupted)
        if does in FAILURES:
            raise FAILURES[does]("on purpose")
        for result in "abc" if does in ("pushes", "inherits") else "":
            item.push("results", result)

    async def handle_async(item):
        if long:
            await long(LongHandlers(item, stop))
        if does == "outlasts":
            os.kill(worker, signal.SIGTERM)
        if does in WAITING:
            with contextlib.suppress(*[] if does in ("hangs", "lasts") else [asyncio.CancelledError]):
                await clock.run_until_cancelled()
        elif not long:
            handle(item)

    async def work_async():
        async with ftqueue.connect_async(address, timeout=LIMIT) as client:
            await client.work("jobs", handle_async, **options)

    timeout = 0.1 if does in ("hangs", "swallows") else 1 if does == "lasts" else 3600
    options = {"count": count, "until_empty": does != "waits", "backoff": (2, 600), "timeout": timeout, "grace": 0.1}
    options |= {"same_group": does == "inherits"} | ({"stop": stop, "grace": None} if stop else {})
    if mode == "tasks":
        asyncio.run(work_async())
    else:
        with ftqueue.connect(address, timeout=LIMIT) as client:
            client.work("jobs", handle, processes=1 if mode == "processes" else None, **options)


if __name__ == "__main__":
    for line in sys.stdin:
        told, end = io.StringIO(), "returns"
        logging.basicConfig(stream=told, level=logging.INFO, force=True)
        try:
            with virtual_clock() as clock, slow_saves(clock) if "lasts" in line else contextlib.nullcontext():
                work(clock, sys.argv[1], *line.split())
        except (ftqueue.FtqError, ftqueue.WorkerFaultError):
            end = "error"
        print(end, repr(told.getvalue()), flush=True)
