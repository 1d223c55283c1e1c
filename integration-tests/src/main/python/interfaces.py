"""The Python columns of 'bench interfaces'. Arguments: PYTHON or ASYNC, and the node's address.

Each line of input is a Request, and Operation.java says what to do for it. The answer is a line with the number of handled jobs.
"""

import asyncio
import functools
import json
import os
import queue
import sys
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import ftqueue

PARALLEL, STEPS = 8, 10
INSERT = "INSERT INTO orders VALUES (%s)"


class Request:
    def __init__(self, line: str) -> None:
        self.operation, self.queue, count, batch, port, database, self.file = line.rstrip("\n").split(" ", 6)
        self.count, self.batch = int(count), int(batch)
        self.database = f"postgresql://postgres@127.0.0.1:{port}/{database}"

    def options(self, tenant: str, body: str) -> dict[str, Any]:
        return {"group": tenant} if self.operation == "PUSH_TENANTS" else {"unique": body, "until": "done"}

    def batches(self) -> Iterator[list[list[str]]]:
        """Yields the tenant and the body of each job."""
        for first in range(0, self.count, self.batch):
            yield jobs(self.file)[first : min(first + self.batch, self.count)]


@functools.cache
def jobs(file: str) -> list[list[str]]:
    return [line.split("\t") for line in Path(file).read_text().splitlines()]


@functools.cache
def driver(database: str) -> Any:
    """Prepares a database as a program does at its start, and returns psycopg, which the other rows do not need."""
    import psycopg

    with psycopg.connect(database) as connection:
        ftqueue.create_once_table(connection)
    ftqueue.add_once_database(lambda: psycopg.connect(database))
    return psycopg


def exported(item: ftqueue.QueuedItem) -> str:
    return json.dumps({"id": str(item.id), "item": item.body.decode()}) + "\n"


class Blocking:
    def __init__(self, client: ftqueue.Client) -> None:
        self.client = client
        self.pool: queue.SimpleQueue[Any] = queue.SimpleQueue()

    def run(self, request: Request) -> int:
        client, done = self.client, 0
        match request.operation:
            case "PUSH" | "PUSH_ONE":
                for batch in request.batches():
                    done = client.push(request.queue, *(body for _, body in batch)).ready
            case "PUSH_TENANTS" | "PUSH_UNIQUE":
                for batch in request.batches():
                    with client.transaction() as transaction:
                        for tenant, body in batch:
                            transaction.push(request.queue, body, **request.options(tenant, body))
                    done += len(batch)
            case "TAKE":
                while done < request.count:
                    items = client.take(request.queue, count=request.batch)
                    with client.transaction() as transaction:
                        for item in items:
                            transaction.ack(item)
                    done += len(items)
            case "LIST" | "EXPORT":
                with open(os.devnull, "w") as export:
                    for listed in client.items(request.queue):
                        done += 1
                        if request.operation == "EXPORT":
                            export.write(exported(listed))
            case "WORK":
                client.work(request.queue, lambda _: None, parallel=PARALLEL, count=request.count)
                done = request.count
            case "STEPS":
                client.work(request.queue, self.steps, count=request.count)
                done = request.count
            case "ONCE":
                while self.pool.qsize() < PARALLEL:
                    self.pool.put(driver(request.database).connect(request.database))
                client.work(request.queue, self.once, parallel=PARALLEL, count=request.count)
                done = request.count
            case "RELAY":
                driver(request.database)
                client.create(request.queue)
                threading.Thread(target=client.work, args=(request.queue, lambda _: None), daemon=True).start()
        return done

    def steps(self, item: ftqueue.WorkItem) -> None:
        for step in range(STEPS):
            item.step(f"step-{step}", lambda: 1)

    def once(self, item: ftqueue.WorkItem) -> None:
        connection = self.pool.get()
        item.once(connection, "insert", lambda: connection.execute(INSERT, [item.text]).rowcount)
        self.pool.put(connection)


class Async:
    def __init__(self, client: ftqueue.AsyncClient) -> None:
        self.client = client
        self.pool: list[Any] = []
        self.relay: asyncio.Task[Any] | None = None

    async def run(self, request: Request) -> int:
        client, done = self.client, 0
        match request.operation:
            case "PUSH" | "PUSH_ONE":
                for batch in request.batches():
                    done = (await client.push(request.queue, *(body for _, body in batch))).ready
            case "PUSH_TENANTS" | "PUSH_UNIQUE":
                for batch in request.batches():
                    async with client.transaction() as transaction:
                        for tenant, body in batch:
                            transaction.push(request.queue, body, **request.options(tenant, body))
                    done += len(batch)
            case "TAKE":
                while done < request.count:
                    items = await client.take(request.queue, count=request.batch)
                    async with client.transaction() as transaction:
                        for item in items:
                            transaction.ack(item)
                    done += len(items)
            case "LIST" | "EXPORT":
                with open(os.devnull, "w") as export:  # noqa: ASYNC230
                    async for listed in client.items(request.queue):
                        done += 1
                        if request.operation == "EXPORT":
                            export.write(exported(listed))
            case "WORK":
                await client.work(request.queue, self.nothing, parallel=PARALLEL, count=request.count)
                done = request.count
            case "STEPS":
                await client.work(request.queue, self.steps, count=request.count)
                done = request.count
            case "ONCE":
                while len(self.pool) < PARALLEL:
                    self.pool.append(await driver(request.database).AsyncConnection.connect(request.database))
                await client.work(request.queue, self.once, parallel=PARALLEL, count=request.count)
                done = request.count
            case "RELAY":
                driver(request.database)
                await client.create(request.queue)
                self.relay = asyncio.create_task(client.work(request.queue, self.nothing))
        return done

    async def nothing(self, _: ftqueue.WorkItem) -> None:
        pass

    async def steps(self, item: ftqueue.WorkItem) -> None:
        async def one() -> int:
            return 1

        for step in range(STEPS):
            await item.step(f"step-{step}", one)

    async def once(self, item: ftqueue.WorkItem) -> None:
        async def insert() -> Any:
            return (await connection.execute(INSERT, [item.text])).rowcount

        connection = self.pool.pop()
        await item.once(connection, "insert", insert)
        self.pool.append(connection)


async def serve(address: str) -> None:
    async with ftqueue.connect_async(address) as client:
        calls = Async(client)
        while line := await asyncio.to_thread(sys.stdin.readline):
            print(await calls.run(Request(line)), flush=True)


def main(column: str, address: str) -> None:
    if column == "ASYNC":
        asyncio.run(serve(address))
        return
    with ftqueue.connect(address) as client:
        calls = Blocking(client)
        for line in sys.stdin:
            print(calls.run(Request(line)), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
