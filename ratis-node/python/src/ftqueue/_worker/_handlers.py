"""Where the handlers of a worker run, and how signals stop it."""

import asyncio
import inspect
import os
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from types import FrameType
from typing import Any

from .._connection import _green
from .._connection._engine import Engine, Mailbox
from ..errors import WorkerFaultError
from ..worker import Ended, WorkItem, WorkOptions
from ._calls import await_handler, blame, call, is_uncancelled, require_no_interrupt
from ._run import run_of


class HandlerThreads:
    """Runs blocking handlers on daemon threads, so that a handler that never ends cannot keep the process alive."""

    fault: WorkerFaultError | None = None

    def __init__(self, options: WorkOptions, engine: Engine) -> None:
        if inspect.iscoroutinefunction(options.handler):
            raise TypeError("an async handler needs the client of connect_async")
        self._options, self._engine = options, engine
        #: Each is an item and its Ended, or None for the end of a thread.
        self._calls = _green.new_queue()

    def __enter__(self) -> "HandlerThreads":
        for number in range(self._options.parallel):
            threading.Thread(target=self._serve, name=f"ftqueue-handler-{number}", daemon=True).start()
        return self

    def __exit__(self, *error: object) -> None:
        for _ in range(self._options.parallel):
            self._calls.put(None)

    def start(self, item: WorkItem, ended: Ended) -> None:
        self._calls.put((item, ended))

    def interrupt(self, item: WorkItem) -> None:
        if cancel := run_of(item).cancel:
            cancel()

    def blocker(self, paused: bool) -> object:
        return None

    def _serve(self) -> None:
        for item, ended in iter(self._calls.get, None):
            self._wake_engine()
            self._engine.mailbox.leave(partial(ended, call(self._options.handler, item)))
            self._wake_engine()

    def _wake_engine(self) -> None:
        # Each waiting call has a free thread, which comes here before its handler. So quick handlers are settled together.
        if self._calls.empty():
            self._engine.mailbox.wake()


class HandlerTasks:
    """Runs handlers as tasks of the caller's event loop. An interrupted one is cancelled."""

    fault: WorkerFaultError | None = None

    def __init__(self, options: WorkOptions, engine: Engine, mailbox: Mailbox) -> None:
        self._handler, self._engine, self._mailbox = options.handler, engine, mailbox
        self._tasks: dict[int, tuple[asyncio.Task[None], WorkItem]] = {}
        self._cancelled: set[int] = set()
        self._responded = threading.Event()
        self._responded.set()

    def start(self, item: WorkItem, ended: Ended) -> None:
        self._mailbox.post(partial(self._begin, item, ended), self._engine.loop)

    def interrupt(self, item: WorkItem) -> None:
        # Through call_soon, so that the task has begun and can report its cancellation.
        self._mailbox.post(partial(self._mailbox.loop.call_soon, self._cancel, item))

    def blocker(self, paused: bool) -> object:
        if self._responded.is_set():
            self._responded.clear()
            self._mailbox.post(self._responded.set)
            if not paused:
                return None
        task = asyncio.current_task(self._mailbox.loop)
        return next((item for each, item in self._tasks.copy().values() if each is task), task or self)

    def _begin(self, item: WorkItem, ended: Ended) -> None:
        self._tasks[id(item)] = self._mailbox.loop.create_task(self._run(item, ended)), item

    def _cancel(self, item: WorkItem) -> None:
        if id(item) in self._tasks and run_of(item).notice_interrupt():
            self._cancelled.add(id(item))
            self._tasks[id(item)][0].cancel()

    async def _run(self, item: WorkItem, ended: Ended) -> None:
        try:
            await await_handler(self._handler, item)
            if not (id(item) in self._cancelled and is_uncancelled(self._tasks[id(item)][0])):
                require_no_interrupt(item)
        except BaseException as raised:
            self._engine.post(partial(ended, blame(item, raised)))
        else:
            self._engine.post(partial(ended, None), self._mailbox.loop)
        self._tasks.pop(id(item), None)
        self._cancelled.discard(id(item))


_listeners: list[Callable[[], None]] = []
_former_handlers: dict[int, Any] = {}
_received: dict[int, FrameType | None] = {}


@contextmanager
def stop_signals(listener: Callable[[], None], pass_on: bool = False) -> Iterator[None]:
    """Calls the listener for each SIGTERM and SIGINT. Python delivers signals to the main thread only.

    With `pass_on`, the program's own handlers get these signals when the last listener has left.
    """
    if not _green.is_main_thread():
        yield
        return
    if not _listeners:
        for number in (signal.SIGTERM, signal.SIGINT):
            _former_handlers[number] = signal.signal(number, _receive)
    _listeners.append(listener)
    try:
        yield
    finally:
        _listeners.remove(listener)
        if not _listeners:
            received = [(_former_handlers[number], number, frame) for number, frame in _received.copy().items()]
            _restore_handlers()
            for handler, signalled, frame in received:
                if pass_on and _is_of_the_program(handler):
                    handler(signalled, frame)


def _receive(number: int, frame: FrameType | None) -> None:
    _received[number] = frame
    for listener in _listeners:
        listener()


def _is_of_the_program(handler: object) -> bool:
    """The handlers of Python and of asyncio.run would turn a finished stop into a KeyboardInterrupt."""
    module = getattr(getattr(handler, "func", handler), "__module__", None)
    return callable(handler) and module not in ("_signal", "asyncio.runners")


def _restore_handlers() -> None:
    _listeners.clear()
    while _former_handlers:
        number, handler = _former_handlers.popitem()
        signal.signal(number, signal.SIG_DFL if handler is None else handler)
    _received.clear()


# A process that a handler forks must not ignore these signals.
os.register_at_fork(after_in_child=_restore_handlers)
