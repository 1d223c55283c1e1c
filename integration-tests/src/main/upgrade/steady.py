"""Has a worker answer one job after the other, until a line comes on standard input. It runs on the previous release's wheel."""

import select
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import ftqueue

PAUSE_SECONDS = 0.01

stop = threading.Event()
count = 0
with ftqueue.connect(timeout=60) as client, ThreadPoolExecutor() as pool:
    worker = pool.submit(client.work, "python.jobs", lambda item: item.push("python.results", item.body), stop=stop)
    try:
        while not select.select([sys.stdin], [], [], PAUSE_SECONDS)[0]:
            count += 1
            client.push("python.jobs", str(count))
            results = client.pop("python.results", wait=60)
            assert results == [str(count).encode()], f"job {count} has the results {results}"
    finally:
        stop.set()
        worker.result()
assert count > 0
print(f"{count} jobs answered, with {Path(ftqueue.__file__).parents[1].name}")
