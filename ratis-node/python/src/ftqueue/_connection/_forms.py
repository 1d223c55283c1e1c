"""Lets one coroutine be both the blocking and the async form of a call.

Such a coroutine has the argument `suspends`. With True, a task awaits it. With False it blocks wherever it waits, and `finished`
runs it without an event loop.
"""

import asyncio
from collections.abc import Coroutine, Sequence
from concurrent.futures import Future
from typing import Any, Protocol, TypeVar

from ..commands import Command
from ._methods import Awaiting, Blocking

T = TypeVar("T")


class BothForms(Blocking, Protocol):
    """A blocking `Client`."""

    @property
    def _async(self) -> Awaiting: ...

    def _errors_of(self, commands: Sequence[Command[Any]]) -> list[Exception | None]: ...


def finished(work: Coroutine[Any, Any, T]) -> T:
    """Runs a coroutine that never suspends, and returns or raises as it does."""
    try:
        work.send(None)
    except StopIteration as end:
        value: T = end.value
        return value
    work.close()
    raise TypeError("a blocking call has returned something to await")


async def execute(client: BothForms, command: Command[T], suspends: bool) -> T:
    """Returns or raises the outcome of the command."""
    return await client._async._execute(command) if suspends else client._execute(command)


async def result_of(future: Future[T], seconds: float, suspends: bool) -> T:
    """Returns or raises the outcome of a running future. Raises the TimeoutError of asyncio or of futures after `seconds`."""
    return await asyncio.wait_for(asyncio.wrap_future(future), seconds) if suspends else future.result(seconds)
