"""Runs one worker for each line `ADDRESS HANDLER` of WorkerScenariosIT, and prints its end and its log in one line."""

import asyncio
import io
import logging
import sys
import time

import ftqueue

FAILURES = {"fails": OSError, "hangs": OSError, "rejects": ftqueue.PermanentFailureError, "broken": ftqueue.WorkerFaultError}


def work(mode, address, does):
    def handle(item):
        while does == "hangs" and not item.interrupted:
            time.sleep(0.01)
        if does in FAILURES:
            raise FAILURES[does]("on purpose")
        for result in "abc" if does == "pushes" else "":
            item.push("results", result)

    async def handle_async(item):
        await asyncio.sleep(1000 if does == "hangs" else 0)
        handle(item)

    async def work_async():
        async with ftqueue.connect_async(address) as client:
            await client.work("jobs", handle_async, **options)

    options = {"count": 1, "until_empty": does != "waits", "backoff": (2, 600), "timeout": 0.1 if does == "hangs" else 3600}
    if mode == "tasks":
        asyncio.run(work_async())
    else:
        with ftqueue.connect(address) as client:
            client.work("jobs", handle, processes=1 if mode == "processes" else None, **options)


if __name__ == "__main__":
    for line in sys.stdin:
        told, end = io.StringIO(), "returns"
        logging.basicConfig(stream=told, force=True)
        try:
            work(sys.argv[1], *line.split())
        except (ftqueue.FtqError, ftqueue.WorkerFaultError):
            end = "error"
        print(end, repr(told.getvalue()), flush=True)
