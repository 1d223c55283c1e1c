"""The one event loop on which the async tasks and hooks of a process run.

Clients and pools bind their connections to a loop, and a module keeps them for the life of its process. So this loop never
ends. It is not the engine's loop: a task that blocks it must not keep leases from being extended.
"""

import asyncio
import os
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import AbstractAsyncContextManager, nullcontext, suppress
from contextvars import Context, copy_context
from functools import partial
from typing import Any, TypeVar

from .._connection import _green
from .._connection._link import ClientLoop
from ._calls import is_uncancelled
from ._messages import CANCELLABLE
from ._run import current_run

T = TypeVar("T")

#: Threads start on demand. Python's default, the cores plus 4, would let jobs in `asyncio.to_thread` wait for each other.
_MOST_EXECUTOR_THREADS = 1024

#: By pid. A fork keeps its parent's loop alive, whose destructor would touch the parent's connections.
_loops: dict[int, asyncio.AbstractEventLoop] = {}


def shared() -> asyncio.AbstractEventLoop:
    """Returns the loop of this process, and starts it on a daemon thread at the first call. Thread-safe."""
    if loop := _loops.get(os.getpid()):
        return loop
    new = ClientLoop(_green.library()) if _green.library() else asyncio.new_event_loop()
    # No lock: another thread could hold it during a fork.
    if (loop := _loops.setdefault(os.getpid(), new)) is new:
        threading.Thread(target=_run_forever, args=[loop], name="ftqueue-tasks", daemon=True).start()
    else:
        new.close()
    return loop


def _run_forever(loop: asyncio.AbstractEventLoop) -> None:
    loop.set_default_executor(ThreadPoolExecutor(_MOST_EXECUTOR_THREADS, "asyncio"))
    with loop.running() if isinstance(loop, ClientLoop) else nullcontext():
        while True:
            # Asyncio ends its loop when a task raises one of these. The job that awaits that task gets them too.
            with suppress(SystemExit, KeyboardInterrupt):
                loop.run_forever()


async def cancellable(work: Awaitable[T]) -> T:
    """Awaits the work, and cancels it when the worker interrupts the current job."""
    job, task, loop = current_run(), asyncio.current_task(), asyncio.get_running_loop()
    if job is None or task is None:
        return await work
    armed = True

    def cancel() -> None:
        nonlocal armed
        if armed and job.notice_interrupt():
            armed = False
            task.cancel()

    job.cancel = partial(loop.call_soon_threadsafe, cancel)
    if job.tell:
        job.tell(CANCELLABLE)
    if job.interrupted:
        loop.call_soon(cancel)
    try:
        return await work
    finally:
        if not armed and is_uncancelled(task):
            job.interrupt_pending = False
        armed, job.cancel = False, None


class _Step:
    """Work on the loop for which a thread waits. That thread then has the context variables that the work has set."""

    def __init__(self) -> None:
        if asyncio._get_running_loop() is shared():
            raise RuntimeError("an async task cannot wait for another one without await; call result_async")
        self._ended: Future[tuple[Any, BaseException | None, Context]] = Future()

    async def run(self, start: Callable[[], Awaitable[object]]) -> bool:
        """Returns whether the work has returned."""
        # The loop refers to its tasks only weakly. The waiting thread has this step.
        self._task = asyncio.current_task()
        try:
            value = await start()
        except BaseException as raised:
            self._ended.set_result((None, raised, copy_context()))
            return False
        self._ended.set_result((value, None, copy_context()))
        return True

    def wait(self) -> Any:
        value, raised, context = self._ended.result()
        for variable, setting in context.items():
            variable.set(setting)
        if raised is not None:
            raise raised
        return value


def run(work: Awaitable[object]) -> Any:
    """Runs the work on the loop, with the caller's context variables, and returns or raises as it does."""
    step, loop = _Step(), shared()
    loop.call_soon_threadsafe(loop.create_task, step.run(partial(cancellable, work)))
    return step.wait()


class Entered:
    """An async context manager for a `with` block. One task enters and leaves it, as task groups and cancel scopes demand."""

    def __init__(self, manager: AbstractAsyncContextManager[object]) -> None:
        self._manager, self._entry, self._exit = manager, _Step(), _Step()
        self._error: tuple[Any, ...] = ()
        self._left = asyncio.Event()

    def __enter__(self) -> None:
        asyncio.run_coroutine_threadsafe(self._hold(), shared())
        self._entry.wait()

    def __exit__(self, *error: Any) -> bool:
        self._error = error
        shared().call_soon_threadsafe(self._left.set)
        return bool(self._exit.wait())

    async def _hold(self) -> None:
        if await self._entry.run(lambda: cancellable(self._manager.__aenter__())):
            await self._exit.run(self._leave)

    async def _leave(self) -> bool | None:
        try:
            await self._left.wait()
        except asyncio.CancelledError as cancelled:  # By a timeout or a task group of the manager itself.
            await self._manager.__aexit__(type(cancelled), cancelled, cancelled.__traceback__)
            raise
        leaving, job = self._manager.__aexit__(*self._error), current_run()
        # A job that was cancelled still cleans up.
        return await (leaving if job and job.interrupted else cancellable(leaving))
