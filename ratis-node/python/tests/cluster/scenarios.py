"""Runs one worker for each line `ADDRESS HANDLER` of WorkerScenariosIT, and prints its end and its log in one line."""

import asyncio
import contextlib
import io
import logging
import multiprocessing
import os
import signal
import sys
import time

from long_handlers import LongHandlers, finished

import ftqueue

FAILURES = {"fails": OSError, "hangs": OSError, "rejects": ftqueue.PermanentFailureError, "broken": ftqueue.WorkerFaultError}
WAITING = ("hangs", "swallows", "outlasts")


def work(mode, address, does):
    count, does, worker = 2 if does.startswith("good+") else 1, does.removeprefix("good+"), os.getpid()
    long, stop = vars(LongHandlers).get(does), multiprocessing.Event() if does == "yields" else None

    def handle(item):
        if item.body == b"good":
            return
        if long:
            finished(long(LongHandlers(item, stop)))
        if does == "outlasts" and mode != "tasks":
            os.kill(worker, signal.SIGTERM)
        while does in WAITING and not item.interrupted:
            time.sleep(0.01)
        if does in FAILURES:
            raise FAILURES[does]("on purpose")
        for result in "abc" if does in ("pushes", "inherits") else "":
            item.push("results", result)

    async def handle_async(item):
        if long:
            await long(LongHandlers(item, stop))
            return
        if does == "outlasts":
            os.kill(worker, signal.SIGTERM)
        with contextlib.suppress(*[] if does == "hangs" else [asyncio.CancelledError]):
            await asyncio.sleep(1000 if does in WAITING else 0)
        if does not in WAITING:
            handle(item)

    async def work_async():
        async with ftqueue.connect_async(address) as client:
            await client.work("jobs", handle_async, **options)

    timeout = 0.1 if does in ("hangs", "swallows") else 1 if does == "lasts" else 3600
    options = {"count": count, "until_empty": does != "waits", "backoff": (2, 600), "timeout": timeout, "grace": 0.1}
    options |= {"same_group": does == "inherits"} | ({"stop": stop, "grace": None} if stop else {})
    if mode == "tasks":
        asyncio.run(work_async())
    else:
        with ftqueue.connect(address) as client:
            client.work("jobs", handle, processes=1 if mode == "processes" else None, **options)


if __name__ == "__main__":
    for line in sys.stdin:
        told, end = io.StringIO(), "returns"
        logging.basicConfig(stream=told, level=logging.INFO, force=True)
        try:
            work(sys.argv[1], *line.split())
        except (ftqueue.FtqError, ftqueue.WorkerFaultError):
            end = "error"
        print(end, repr(told.getvalue()), flush=True)
