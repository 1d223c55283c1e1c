"""The time of workers: of timeouts, grace periods, extensions, and pauses after a refusal. Tests replace both functions."""

import asyncio
import time
from collections.abc import Awaitable, Callable

#: Returns seconds since some fixed moment, on any thread.
now: Callable[[], float] = time.monotonic
#: Pauses a task of the engine for so many seconds.
sleep: Callable[[float], Awaitable[None]] = asyncio.sleep
