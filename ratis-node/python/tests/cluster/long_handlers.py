"""The handlers of the long jobs in worker-scenarios.txt. Each is written once, for blocking and for async workers."""

import asyncio
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from ftqueue._connection._forms import finished
from ftqueue._worker._once.database import resolved


class Job:
    """Gives the blocking calls of an item the form of the async ones."""

    def __init__(self, item):
        self.item, self.is_async = item, bool(asyncio._get_running_loop())

    async def checkpoint(self, name, value):
        await resolved(self.item.checkpoint(name, value))

    async def step(self, name, function):
        return await resolved(self.item.step(name, function if self.is_async else lambda: finished(resolved(function()))))

    async def until(self, condition):
        while not condition():
            await resolved((asyncio.sleep if self.is_async else time.sleep)(0.01))

    async def beside(self, first, second):
        if self.is_async:
            await asyncio.gather(first(), second())
        else:
            with ThreadPoolExecutor(1) as thread:
                other = thread.submit(lambda: finished(first()))
                await second()
                other.result()


class LongHandlers(Job):
    """`stop` is the event that stops the worker."""

    def __init__(self, item, stop):
        super().__init__(item)
        self._stop = stop

    def _push(self, count, value=None):
        for _ in range(count):
            self.item.push("results", "a")
        return value

    async def saves(self):
        if "a" not in self.item.checkpoints:
            await self.checkpoint("a", 1)
        await self.checkpoint("b", 2)

    async def cursor(self):
        await self.checkpoint("a", self._push(3, 1))

    async def steps(self):
        self._push(3)
        a = await self.step("a", lambda: self._push(1, 1))
        await self.step("b", lambda: a + 1)

    async def nests(self):
        async def outer():
            self._push(1)
            return await self.step("b", lambda: self._push(2, 2)) - 1

        await self.step("a", outer)

    async def overlaps(self):
        begun = threading.Event()

        async def first():
            self._push(1)
            begun.set()
            await self.until(lambda: "b" in self.item.checkpoints)
            return 1

        async def second():
            await self.until(begun.is_set)
            await self.step("b", lambda: self._push(2, 2))

        await self.beside(second, lambda: self.step("a", first))

    async def retries(self):
        with suppress(ZeroDivisionError):
            await self.step("a", lambda: 1 / self._push(3, 0))
        await self.step("a", lambda: 1)

    async def repeats(self):
        for _ in range(2):
            await self.step("a", lambda: 1)

    async def floods(self):
        await self.checkpoint("a", self._push(1500, 1))

    async def scatters(self):
        for queue in ("results", "others") * 750:
            self.item.push(queue, "a")
        await self.checkpoint("a", 1)

    async def garbles(self):
        await self.checkpoint("a", float("nan"))

    async def babbles(self):
        await self.step("a", object)

    async def bloats(self):
        with suppress(BaseException):
            await self.checkpoint("a", "x" * 70_000)

    async def yields(self):
        self._stop.set()
        for name, value in (("a", 1), ("b", 2)):
            with suppress(BaseException):
                await self.checkpoint(name, value)

    async def lasts(self):
        await self.checkpoint("a", 1)

    async def reports(self):
        for done in (1, 2, 3):
            self.item.progress(done, 3)
        raise OSError("on purpose")

    async def watches(self):
        self.item.progress(1, 3)
        await self.until(lambda: self.item.interrupted)
