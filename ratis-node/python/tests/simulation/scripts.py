"""The handler of all simulated jobs. Java's `SimulatedWorkers` defines the language of their bodies."""

import asyncio
import sqlite3
from contextlib import suppress

import ftqueue
from ftqueue._connection._engine import Engine
from tests.simulation.lockstep import say

_NEXT_STATEMENT = "next"
_BULK = bytes(40_000)


async def handle(worker: str, engine: Engine, database: sqlite3.Connection, item: ftqueue.WorkItem) -> None:
    """Runs the statements after the last stored checkpoint."""
    say("began", worker, item.lease, item.id, item.text)
    statements = item.text.split("; ")
    for index in range(item.checkpoints.get(_NEXT_STATEMENT, 0), len(statements)):
        statement = statements[index].removeprefix("first ") if item.lease.delivery == 1 else statements[index]
        match statement.split():
            case "sleep", millis:
                await asyncio.sleep(int(millis) / 1000)
            case "deaf", millis:
                await _sleep_through_interrupts(int(millis) / 1000)
            case "push", queue, *texts:
                item.push(queue, *texts)
            case "bulk", queue:
                item.push(queue, _BULK)
            case "send", queue:
                engine.execute(ftqueue.commands.push(queue, _BULK)).add_done_callback(asyncio.Future.exception)
            case "once", queue, text:
                _once(database, item, queue, text)
            case "join", queue, batch:
                item.push(queue, "x", batch=batch)
            case "open", queue, batch:
                item.open_batch(batch, queue, "x")
            case "close", batch:
                item.close_batch(batch)
            case ["checkpoint"]:
                await item.checkpoint(_NEXT_STATEMENT, index + 1)
            case ["fail"]:
                raise RuntimeError("on purpose")
            case ["reject"]:
                raise ftqueue.PermanentFailureError("on purpose")


async def _sleep_through_interrupts(seconds: float) -> None:
    timer = asyncio.ensure_future(asyncio.sleep(seconds))
    while not timer.done():
        with suppress(asyncio.CancelledError):
            await asyncio.wait([timer])


def _once(database: sqlite3.Connection, item: ftqueue.WorkItem, queue: str, text: str) -> None:
    calls = []
    item.once(database, text, lambda: calls.append(item.push(queue, text)))
    if calls:
        say("committed", item.lease, text)
