"""Runs a client in a program that gevent or eventlet has patched, where every thread is a greenlet of one real thread.

The engine is such a greenlet too, so the program's locks, logging and callbacks work as everywhere else in it. But asyncio
keeps its running loop for each real thread. So the engine's loop is shown only while the engine's own greenlet runs.
"""

import asyncio
import os
import queue
import selectors
import signal
import sys
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from importlib import import_module
from typing import Any


def library() -> str:
    """Returns 'gevent' or 'eventlet' if that has patched threads, or else nothing. It imports neither."""
    if (monkey := sys.modules.get("gevent.monkey")) and monkey.is_module_patched("threading"):
        return "gevent"
    if (patcher := sys.modules.get("eventlet.patcher")) and patcher.is_monkey_patched("thread"):
        return "eventlet"
    return ""


def is_main_thread() -> bool:
    """Tells whether the caller is the main thread, and in a patched program also its first greenlet."""
    if not library():
        return threading.current_thread() is threading.main_thread()
    if import_module("greenlet").getcurrent().parent:
        return False
    # After eventlet's patch, the module threading no longer recognizes its main thread. Only that may set a handler.
    try:
        signal.signal(signal.SIGTERM, signal.getsignal(signal.SIGTERM) or signal.SIG_DFL)
    except ValueError:
        return False
    return True


def new_queue() -> "queue.Queue[Any] | queue.SimpleQueue[Any]":
    """Returns a queue whose `get` blocks only its caller. The faster SimpleQueue would block all greenlets."""
    return queue.Queue() if library() else queue.SimpleQueue()


class GreenSelector(selectors.BaseSelector):
    """Lets other greenlets run while an event loop waits, and hides that loop from them."""

    def __init__(self, library: str) -> None:
        module, name = (
            ("gevent.selectors", "GeventSelector") if library == "gevent" else ("eventlet.green.selectors", "SelectSelector")
        )
        self._selector: selectors.BaseSelector = getattr(import_module(module), name)()
        self._greenlets, self._pid = import_module("greenlet"), os.getpid()
        #: The running loop and the hooks for async generators that are not in force at the moment.
        self._hidden: tuple[Any, Any] = None, (None, None)
        self._tracer: _Tracer | None = None

    @contextmanager
    def running(self) -> Iterator[None]:
        """Surrounds the loop's whole run, in its greenlet."""
        self._enter()
        try:
            yield
        finally:
            self._leave()

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        self._leave()
        try:
            ready = self._selector.select(timeout)
            if os.getpid() != self._pid:
                # Unlike a thread, a greenlet survives a fork. It must not read the parent's answers.
                self._selector.close()
                threading.Event().wait()
            return ready
        finally:
            self._enter()

    def swap(self) -> None:
        """Exchanges the real thread's asyncio state with the hidden one."""
        (loop, hooks), self._hidden = self._hidden, (asyncio._get_running_loop(), sys.get_asyncgen_hooks())
        asyncio._set_running_loop(loop)
        sys.set_asyncgen_hooks(*hooks)

    def _enter(self) -> None:
        self.swap()
        self._tracer = _Tracer(self, self._greenlets)

    def _leave(self) -> None:
        if self._tracer:
            self._tracer.remove()
            self._tracer = None
            self.swap()

    def register(self, fileobj: Any, events: int, data: Any = None) -> selectors.SelectorKey:
        return self._selector.register(fileobj, events, data)

    def unregister(self, fileobj: Any) -> selectors.SelectorKey:
        return self._selector.unregister(fileobj)

    def get_map(self) -> Mapping[Any, selectors.SelectorKey]:
        return self._selector.get_map()

    def close(self) -> None:
        self._selector.close()


class _Tracer:
    """Follows the switches during one turn of a loop: a lock, a log line or a callback can let other greenlets run."""

    def __init__(self, selector: GreenSelector, greenlets: Any) -> None:
        self._selector, self._greenlets, self._own = selector, greenlets, greenlets.getcurrent()
        self._previous = greenlets.settrace(self)

    def __call__(self, event: str, origin_and_target: tuple[object, object]) -> None:
        origin, target = origin_and_target
        if origin is not target and (self._own is origin or self._own is target):
            self._selector.swap()
        if self._previous:
            self._previous(event, origin_and_target)

    def remove(self) -> None:
        """Ends its effect. It stays in the chain while a later tracer needs it to reach an earlier one."""
        self._own = None
        while isinstance(top := self._greenlets.gettrace(), _Tracer) and top._own is None:
            self._greenlets.settrace(top._previous)
