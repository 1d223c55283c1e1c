"""A clock for workers that stands still until a test moves it, so that a busy machine causes no timeout."""

import asyncio
import mmap
import time
from contextlib import contextmanager
from unittest import mock

from ftqueue._worker import _clock
from tests import LIMIT

#: An async worker takes a jump of the clock for a pause of its process, which no timeout counts. So `run` goes in steps.
_STEP_SECONDS, _REAL_STEP_SECONDS = 0.04, 0.02


class VirtualClock:
    """One thread at a time may move it, also in a forked handler process."""

    def __init__(self):
        self._seconds = memoryview(mmap.mmap(-1, 8)).cast("d")

    def now(self):
        return self._seconds[0]

    def advance(self, seconds):
        self._seconds[0] += seconds

    async def sleep(self, seconds):
        self.advance(seconds)
        await asyncio.sleep(0)

    def run_until(self, condition):
        for _ in self._steps(condition):
            time.sleep(_REAL_STEP_SECONDS)

    async def run_until_cancelled(self):
        for _ in self._steps(lambda: False):
            await asyncio.sleep(_REAL_STEP_SECONDS)

    def _steps(self, condition):
        deadline = time.monotonic() + LIMIT
        while not condition():
            assert time.monotonic() < deadline, "the worker never reacted to its clock"
            self.advance(_STEP_SECONDS)
            yield


@contextmanager
def virtual_clock():
    """Yields the clock of the workers that run inside the block. Their requests keep the machine's time."""
    clock = VirtualClock()
    with mock.patch.multiple(_clock, now=clock.now, sleep=clock.sleep):
        yield clock
