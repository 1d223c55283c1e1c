"""The thread on which a client's protocol runs. Blocking and asyncio clients only differ in how they wait for it."""

import asyncio
import atexit
import logging
import os
import sys
import threading
import traceback
import weakref
from collections import deque
from collections.abc import Awaitable, Callable, Coroutine
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from typing import Any, NamedTuple, TypeVar

from .. import commands
from .._wire import _codec
from ..commands import Command, Queue
from ..errors import FtqError, Obstacle, OutcomeUnknownError, Reason, RejectedError, UnavailableError
from ..items import Item
from . import _green
from ._dispatcher import Dispatcher
from ._end_reads import EndReads
from ._failures import describe, is_ours
from ._forms import finished, result_of
from ._heartbeats import Heartbeats
from ._link import ClientLoop
from ._session import Callback, Request
from ._settings import Settings

T = TypeVar("T")
#: Gets why the engine cannot end a call, and returns the error of that call. Any thread may call it.
GiveUp = Callable[[str], FtqError]

_CLOSE_SECONDS = 5
#: A node's READY can get lost with the node, so a wait is checked this often. That adds nothing to the log.
_CHECK_SECONDS = 1

log = logging.getLogger("ftqueue")


class Mailbox:
    """Runs actions of any thread on an event loop, in order, and wakes the loop once for many of them."""

    def __init__(self, loop: asyncio.AbstractEventLoop, afterwards: Callable[[], None] = lambda: None) -> None:
        self.loop, self._afterwards = loop, afterwards
        self._actions: deque[Callable[[], object]] = deque()
        self._scheduled = False
        self._sender: asyncio.AbstractEventLoop | None = None

    def post(self, action: Callable[[], object], sender: asyncio.AbstractEventLoop | None = None) -> None:
        """With `sender`, the caller's running loop, the actions of its whole turn are handed over together."""
        self._actions.append(action)
        if sender is None:
            self.wake()
        elif sender is not self._sender:
            self._sender = sender
            sender.call_soon(self.wake)

    def leave(self, action: Callable[[], object]) -> None:
        """Adds an action without waking the loop; `wake` has to follow."""
        self._actions.append(action)

    def wake(self) -> None:
        self._sender = None
        if self._actions and not self._scheduled:
            self._scheduled = True
            try:
                self.loop.call_soon_threadsafe(self.run)
            except RuntimeError:
                self._actions.clear()  # The loop is closed, so nothing waits there.
            except BaseException:  # A signal handler raised.
                self._scheduled = False
                raise

    def run(self) -> None:
        self._scheduled = False
        for _ in range(len(self._actions)):
            self._actions.popleft()()
        self._afterwards()

    def drain(self) -> None:
        """Runs the remaining actions for a loop that has failed, whatever they raise."""
        while self._actions:
            with suppress(Exception):
                self._actions.popleft()()


def complete(future: "asyncio.Future[Any]", value: Any, error: BaseException | None) -> None:
    """With its future bound, this is a Callback."""
    if future.done():
        return
    if error is None:
        future.set_result(value)
    else:
        future.set_exception(error)


class Waiting(NamedTuple):
    """How any thread ends a wait early."""

    cancel: Callable[[], None]
    give_up: GiveUp


class _Spawned(NamedTuple):
    #: Makes the task end soon.
    hurry: Callable[[], object]
    give_up: GiveUp
    callback: Callback


class Engine:
    """Any thread may call `submit`, `spawn`, `wait_for_items`, `post` and the closes. The rest is for its own thread."""

    def __init__(self, settings: Settings) -> None:
        self.pid, self.tls = os.getpid(), settings.tls
        self._green_library = _green.library()
        self.loop = ClientLoop(self._green_library)
        self.loop.set_exception_handler(self._on_exception)
        #: Why its thread has ended without a close, or nothing.
        self._failure = ""
        self.dispatcher = Dispatcher(settings, self.loop)
        self.heartbeats = Heartbeats(settings, self.dispatcher, self.loop)
        self.end_reads = EndReads()
        self._tasks: dict[asyncio.Task[Any], _Spawned] = {}
        self.mailbox = Mailbox(self.loop, self.dispatcher.flush)
        self.post = self.mailbox.post
        self._stalls: deque[str] = deque(maxlen=100)
        self._lock = threading.RLock()
        self._closing = self._flushing = False
        self.thread = threading.Thread(target=self._run, name="ftqueue", daemon=True)
        self._ended: Future[None] = Future()
        self._ended.set_running_or_notify_cancel()
        _running.add(self)
        # The children of multiprocessing do not run atexit.
        multiprocessing = sys.modules.get("multiprocessing.util")
        self._finalizer = multiprocessing.Finalize(None, self.close, exitpriority=0) if multiprocessing else None
        self.thread.start()

    def is_usable(self) -> bool:
        """Tells whether it has not failed, and no library has patched threads since its start."""
        return not self._failure and self._green_library == _green.library()

    def submit(self, request: Request, sender: asyncio.AbstractEventLoop | None = None) -> None:
        """Has the request answered through its callback, or raises UnavailableError if the client is closed."""
        self._post_if_open(partial(self.dispatcher.add, request), sender)

    def spawn(self, start: Callable[[], Coroutine[Any, Any, Any]], hurry: Callable[[], object], callback: Callback) -> None:
        """Runs a coroutine on the engine's thread. `close` calls `hurry`, and waits for the coroutine."""
        self._post_if_open(partial(self._begin, start, _Spawned(hurry, UnavailableError, callback)))

    def wait_for_items(self, queues: list[Queue], attempt: Command[list[T]], seconds: float, callback: Callback) -> Waiting:
        """Pops or takes until it gets items or `seconds` pass. The first attempt has this call's place among all requests."""
        waiting = ItemWait(self, queues)

        async def retry(place: Request) -> list[Any]:
            try:
                return await waiting.retry(partial(waiting.execute, place, attempt), seconds)
            finally:
                self.dispatcher.vacate(place)
                self.flush_soon()

        spawned = _Spawned(waiting.cancel, waiting.give_up, callback)
        self._post_if_open(lambda: self._begin(partial(retry, self.dispatcher.reserve()), spawned))
        return Waiting(partial(self.post, waiting.cancel), waiting.give_up)

    def _begin(self, start: Callable[[], Coroutine[Any, Any, Any]], spawned: _Spawned) -> None:
        async def run() -> None:
            try:
                value, error = await start(), None
            except Exception as raised:
                value, error = None, raised
            spawned.callback(value, error)

        if self._failure:
            spawned.callback(None, UnavailableError(self._failure))
            return
        task = self.loop.create_task(run())
        self._tasks[task] = spawned
        task.add_done_callback(self._tasks.pop)

    def begin_close(self) -> None:
        """Ends workers, requests and the session. Does nothing in a forked child, since the session is the parent's."""
        if os.getpid() == self.pid:
            with self._lock:
                if not self._closing:
                    self._closing = True
                    self.post(lambda: self.loop.create_task(self._close()))
                    # A signal handler may have interrupted another post before that woke the loop.
                    with suppress(RuntimeError):
                        self.loop.call_soon_threadsafe(self.mailbox.run)

    def close(self) -> None:
        """Like `begin_close`, and waits for the end."""
        finished(self.closed(suspends=False))

    async def closed(self, suspends: bool) -> None:
        """Both forms of `close`."""
        self.begin_close()
        if os.getpid() == self.pid and threading.current_thread() is not self.thread:
            pending = -1
            while self.thread.is_alive() and pending != (pending := self.dispatcher.pending()):
                with suppress(asyncio.TimeoutError):
                    if suspends:
                        await result_of(self._ended, 6 * _CLOSE_SECONDS, suspends)
                    self.thread.join(6 * _CLOSE_SECONDS)
            if self.thread.is_alive():
                log.warning("close does not wait for %d requests, since a callback blocks the client's thread", pending)

    def abandon(self, value: Any, error: BaseException | None) -> None:
        """A Callback for the outcome of a cancelled call, on any thread. Taken items go back; other losses are logged."""
        if error is not None:
            self.post(partial(self.dispatcher.unread.add, error))
        elif isinstance(value, Item):
            self.post(partial(self.dispatcher.add, Request.of(commands.release(value, uncounted=True), self.abandon)))
        elif isinstance(value, list):
            if lost := sum(isinstance(each, bytes) for each in value):
                log.warning("a cancelled pop was executed; items lost: %d. A take gives such items back", lost)
            for each in value:
                self.abandon(each, None)

    def _post_if_open(self, action: Callable[[], object], sender: asyncio.AbstractEventLoop | None = None) -> None:
        with self._lock:
            if self._closing:
                raise UnavailableError(self._failure or "the client is closed")
            self.mailbox.post(action, sender)

    def _run(self) -> None:
        with self.loop.running():
            try:
                self.loop.run_forever()
            except BaseException as error:
                self._note_failure(error)
            if self._failure:
                self._fail_callers()
        self.loop.close()
        _running.discard(self)
        if self._finalizer:
            self._finalizer.cancel()
        self._ended.set_result(None)

    def _on_exception(self, loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
        """Ends the engine if one of its own callbacks has raised, since that may have kept a deadline or an answer."""
        error = context.get("exception")
        frames = traceback.walk_tb(error.__traceback__) if error and "handle" in context else ()
        if error and not self._failure and any(is_ours(frame) for frame, _ in frames):
            self._note_failure(error)
            loop.stop()
        else:
            loop.default_exception_handler(context)

    def _note_failure(self, error: BaseException) -> None:
        with self._lock:
            self._closing, self._failure = True, f"the client's thread has failed with {describe(error)}"
        with suppress(Exception):
            log.error("%s; its calls and workers end, and the next call starts a new one", self._failure, exc_info=error)

    def _fail_callers(self) -> None:
        """Any part may be broken, so each step goes on if the one before has raised."""
        for spawned in [spawned for task, spawned in self._tasks.items() if not task.done()]:
            with suppress(Exception):
                spawned.hurry()
            with suppress(Exception):
                spawned.callback(None, spawned.give_up(self._failure))
        self.mailbox.drain()
        with suppress(Exception):
            self.dispatcher.abort(self._failure)
        with suppress(Exception):
            self.heartbeats.abort(self._failure)
        # Lets the tasks end, and transports close their sockets.
        with suppress(BaseException):
            for task in asyncio.all_tasks(self.loop):
                task.cancel()
            self.loop.call_later(0.1, self.loop.stop)
            self.loop.run_forever()

    async def _close(self) -> None:
        try:
            for spawned in list(self._tasks.values()):
                spawned.hurry()
            if self._tasks:
                await asyncio.wait(self._tasks, timeout=2 * _CLOSE_SECONDS)
            second = self.loop.create_task(self.heartbeats.close(_CLOSE_SECONDS))
            await self.dispatcher.close(_CLOSE_SECONDS)
            await second
            # Lets cancelled tasks end, and transports close their sockets.
            if others := asyncio.all_tasks() - {asyncio.current_task()}:
                await asyncio.wait(others, timeout=_CLOSE_SECONDS)
        finally:
            self.dispatcher.unread.report()
            self.loop.call_soon(self.loop.stop)

    def execute(
        self,
        command: Command[T],
        request_id: str | None = None,
        place: Request | None = None,
        lease_from: int | None = None,
        lazy: bool = False,
    ) -> "asyncio.Future[T]":
        """Sends a command together with all others of this turn of the loop."""
        future: asyncio.Future[T] = self.loop.create_future()
        request = Request.of(command, partial(complete, future), request_id)
        request.lease_from, request.lazy = lease_from, lazy
        self.dispatcher.add(request, place)
        self.flush_soon()
        return future

    def note_stall(self, hint: str) -> None:
        """Logs a stalled queue once for each missing chunk, since its consumers only get no items."""
        if hint not in self._stalls:
            self._stalls.append(hint)
            log.warning("%s", hint)

    def flush_soon(self) -> None:
        def flush() -> None:
            self._flushing = False
            self.dispatcher.flush()

        if not self._flushing:
            self._flushing = True
            self.loop.call_soon(flush)


class Engines:
    """One engine for each process that uses a client. Clients that share this have one connection and session. Thread-safe."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self._by_pid: dict[int, Engine] = {}
        self._closed = False

    def own(self) -> Engine:
        """Returns the engine of this process, and starts one if it has none that is usable."""
        former = self._by_pid.get(os.getpid())
        if former and former.is_usable():
            return former
        if self._closed:
            raise UnavailableError("the client is closed")
        if former and self._by_pid.get(former.pid) is former:
            self._by_pid.pop(former.pid, former).begin_close()
        # No lock: another thread could hold it during a fork.
        new = Engine(self.settings)
        engine = self._by_pid.setdefault(new.pid, new)
        if engine is new:
            # At exit the engine closes itself, after the program's own exit handlers.
            weakref.finalize(self, engine.begin_close).atexit = False  # type: ignore[misc]
        else:
            new.begin_close()
        return engine

    async def close(self, suspends: bool) -> None:
        self._closed = True
        if engine := self._by_pid.get(os.getpid()):
            await engine.closed(suspends)


#: This also keeps the parent's engines alive in a forked child, where their destructors would touch the parent's connections.
_running: set[Engine] = set()


def own_engines() -> list[Engine]:
    """Returns the engines of this process, always in the same order."""
    return sorted((engine for engine in list(_running) if engine.pid == os.getpid()), key=id)


@atexit.register
def close_all() -> None:
    """Closes the clients of this process."""
    for engine in list(_running):
        engine.begin_close()
    for engine in list(_running):
        engine.close()


_LEAVING_JOBS = (Obstacle.PAUSED, Obstacle.PAUSED_GROUP, Obstacle.HELD_GROUP)
_THROTTLING = (Obstacle.RATE, Obstacle.MAX_LEASED, Obstacle.SEARCHING)


class NodeWait:
    """Checks and cancels the waits that one call has registered at the node. Confined to the engine's thread."""

    def __init__(self, engine: Engine, only_while_throttled: bool = False) -> None:
        self._engine, self._only_while_throttled = engine, only_while_throttled
        #: The answers to the last check.
        self._states: list[bytes] = []
        self._awaits: list[int] = []
        self._ticket = 0
        self._woken: asyncio.Future[None] = engine.loop.create_future()
        self._cancelled = False
        #: The time of the loop until which the node is known not to have woken it.
        self.asleep_at = self._checked_at = engine.loop.time()

    def cancel(self) -> None:
        """Ends the wait. An attempt that is in flight still decides the result."""
        self._cancelled = True
        self._wake(0)

    async def _watch(self, deadline: float) -> None:
        """Returns when the node wakes a registered wait or cannot promise to, and at the deadline."""
        engine = self._engine
        linked, asked, self._states = all(self._awaits), 0, []
        self.asleep_at = engine.loop.time()
        while True:
            if linked:
                self._sleeping()
            engine.flush_soon()
            await asyncio.wait([self._woken], timeout=min(deadline - engine.loop.time(), _CHECK_SECONDS if linked else 0.05))
            if self._woken.done() or not linked or len(self._states) < asked or engine.loop.time() >= deadline:
                return
            asked, self._states, self._checked_at = len(self._awaits), [], engine.loop.time()
            for each in self._awaits:
                engine.dispatcher.check_await(each, self._checked)

    def _sleeping(self) -> None:
        """Called when the waits are registered, and after each check."""

    def _checked(self, state: bytes) -> None:
        self._states.append(state)
        all_empty = self._states.count(_codec.EMPTY) == len(self._awaits)
        if state not in (_codec.EMPTY, _codec.THROTTLED) or (all_empty and self._only_while_throttled):
            self._wake(0)
        elif len(self._states) == len(self._awaits) and not self._woken.done():
            self.asleep_at = self._checked_at

    def _wake(self, ticket: int) -> None:
        self._ticket = ticket or self._ticket
        complete(self._woken, None, None)

    def _leave_line(self) -> None:
        while self._awaits:
            self._engine.dispatcher.cancel_await(self._awaits.pop())
            self._engine.flush_soon()


class ItemWait(NodeWait):
    """Waits between two attempts to pop or take, until the node reports an item. Confined to the engine's thread."""

    def __init__(self, engine: Engine, queues: list[Queue], only_while_throttled: bool = False) -> None:
        super().__init__(engine, only_while_throttled)
        self.queues = queues
        #: Whether the last attempt found ready items that their queue did not deliver yet.
        self.throttled = False
        #: The last rejection, if it was that of a stalled queue.
        self.stall: RejectedError | None = None
        #: The hint of the last rejection, if it was that of a pause, or of a group that a dead letter holds.
        self.pause = ""
        #: The pop or take that may have got items.
        self._attempted: Command[Any] | None = None
        self._given_up = False

    def execute(self, place: Request, command: Command[T]) -> "asyncio.Future[T]":
        """Sends the pop or take of an attempt. Raises UnavailableError after `give_up`."""
        self._attempted = command
        if self._given_up:
            raise UnavailableError("its caller has given up")
        return self._engine.execute(command, place=place)

    def give_up(self, cause: str) -> FtqError:
        """A GiveUp. Its request id is one that no session has, so nobody can ask for the outcome."""
        self._given_up, attempted = True, self._attempted
        return OutcomeUnknownError(cause, "0-0.1", attempted, None) if attempted else UnavailableError(cause)

    async def retry(self, attempt: Callable[[], Awaitable[list[T]]], seconds: float, emptied: bool = False) -> list[T]:
        """Returns the first items that an attempt gets; none if `seconds` pass or `cancel` is called before.

        After a take that has `emptied` a queue it begins by waiting.
        """
        loop, dispatcher = self._engine.loop, self._engine.dispatcher
        deadline, last_index = loop.time() + seconds, _codec.POSITION.unpack(dispatcher.last_position)[0]
        if emptied and dispatcher.is_connected() and not await self._sleep(last_index, deadline):
            return []
        while True:
            try:
                return await attempt()
            except RejectedError as error:
                if error.reason is not Reason.QUEUE_EMPTY:
                    raise
                self._attempted = None
                empty_at, self.throttled = error.log_index, error.detail in _THROTTLING
                self.stall = error if error.detail is Obstacle.STALLED else None
                self.pause = error.hint if error.detail in _LEAVING_JOBS else ""
                if self.stall:
                    self._engine.note_stall(error.hint)
            finally:
                self._leave_line()
            if self._cancelled or loop.time() >= deadline or (self._only_while_throttled and not self.throttled):
                return []
            if not await self._sleep(empty_at, deadline):
                return []

    def _owes_attempt(self) -> bool:
        """Tells whether an attempt has to follow even after `cancel`."""
        return False

    async def _sleep(self, empty_at: int, deadline: float) -> bool:
        """Returns whether an attempt follows."""
        engine = self._engine
        self._woken = engine.loop.create_future()
        references = map(commands._reference, self.queues)
        self._awaits = [engine.dispatcher.await_item(each, empty_at, self._ticket, self._wake) for each in references]
        await self._watch(deadline)
        if self._cancelled:
            self._leave_line()
        return not self._cancelled or self._owes_attempt()
