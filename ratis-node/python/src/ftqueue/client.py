"""The blocking client and the asyncio client. Both have the same names, and hand their requests to the same engine."""

from __future__ import annotations

import asyncio
import logging
import threading
from collections.abc import Callable, Coroutine, Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager, nullcontext
from functools import partial, wraps
from typing import Any, Concatenate, Generic, ParamSpec, TypeVar

from . import commands
from ._connection import _ends
from ._connection._deadlines import Deadline, LoopCalls
from ._connection._engine import Engine, Engines, Waiting
from ._connection._forms import finished
from ._connection._methods import (
    _async_iterator,
    _awaitable,
    _awaitable_list,
    _awaitable_push,
    _awaitable_sum,
    _blocking,
    _blocking_iterator,
    _blocking_list,
    _blocking_push,
    _blocking_sum,
    _like,
)
from ._connection._session import Callback, Request
from ._connection._settings import Settings, resolve
from ._connection._unread import WatchedFuture
from ._wire import _group_steps, _listings, _tracing
from ._worker._handlers import HandlerTasks, HandlerThreads, stop_signals
from ._worker._once.relays import Relays
from ._worker._processes import HandlerProcesses
from ._worker._run import open_once
from .batches import AsyncBatches, Batches
from .commands import Command, Duration, Queue, Queues
from .items import Item
from .records import QueuedItem
from .worker import Handlers, Worker, WorkOptions

P = ParamSpec("P")
T = TypeVar("T")
#: Starts a wait whose callback gets a T, and returns how to end it early.
_Start = Callable[[Callable[[T, BaseException | None], None]], Waiting]

log = logging.getLogger("ftqueue")


class _BaseClient:
    def __init__(self, engines: Engines) -> None:
        self._engines, self._settings = engines, engines.settings

    def _engine(self) -> Engine:
        return self._engines.own()

    def _start_pop(self, queue: Queue, count: int, wait: Duration, callback: Callback) -> Waiting:
        return self._engine().wait_for_items([queue], commands.pop(queue, count), _seconds(wait), callback)

    def _start_take(
        self, queues: Queues, count: int, lease: Duration, name: str | None, wait: Duration, callback: Callback
    ) -> Waiting:
        named = commands._queue_list(queues)
        take = commands.take(named, count, lease=lease, name=name)
        return self._engine().wait_for_items(named, take, _seconds(wait), callback)


def _complete_for_callbacks(future: Future[Any], value: Any, error: BaseException | None) -> None:
    try:
        if error is None:
            future.set_result(value)
        else:
            future.set_exception(error)
    except BaseException:  # A future passes on SystemExit, which would end the engine's thread.
        log.exception("a callback of a future raised")


def _complete_watched(engine: Engine, future: WatchedFuture[Any], value: Any, error: BaseException | None) -> None:
    if error is not None and not future.read:
        engine.dispatcher.unread.add(error, future)
    _complete_for_callbacks(future, value, error)


def _abandon(engine: Engine, command: Command[Any] | None, value: Any, error: BaseException | None) -> None:
    popped_an_int = command is not None and command.encoded[0] == 0x04 and isinstance(value, int)
    engine.abandon([b"%d" % value] if popped_an_int else value, error)


def _abandon_when_done(engine: Engine, future: Future[Any], command: Command[Any] | None = None) -> None:
    """Deals with the outcome of a call that was cancelled or interrupted."""
    future.add_done_callback(
        lambda _: _abandon(engine, command, None if future.exception() else future.result(), future.exception())
    )


def _raised(future: Future[Any], error: BaseException) -> bool:
    return future.done() and future.exception() is error


def _seconds(wait: Duration) -> float:
    return commands._millis("wait", wait) / 1000


@contextmanager
def _working(
    engine: Engine, options: WorkOptions, handlers: Handlers, ended: Callback, pass_on: bool = False
) -> Iterator[tuple[Callable[[], None], Relays]]:
    """Starts a worker, which signals stop until the block ends. Yields how to stop it at once, and its relays."""
    worker = Worker(engine, options, handlers)
    stops = iter([worker.stop])
    signals = nullcontext() if options.stop else stop_signals(lambda: engine.post(next(stops, worker.stop_now)), pass_on)
    with signals, Relays(options.application.databases, options.cluster) as relays:
        options.relays = relays
        engine.spawn(worker.run, worker.stop_now, ended)
        yield partial(engine.post, worker.stop_now), relays


def _deferred(build: Callable[P, Command[T]], traced: bool = False) -> Callable[Concatenate[_Steps, P], Result[T]]:
    @_like(build)
    def method(transaction: _Steps, /, *args: P.args, **kwargs: P.kwargs) -> Result[T]:
        if transaction._committed:
            raise RuntimeError("the transaction is committed; start a new one")
        transaction._steps.append(_tracing.traced({}, build, *args, **kwargs) if traced else build(*args, **kwargs))
        return Result(transaction._replies, len(transaction._steps) - 1)

    return method


def _refused_inside_once(build: Callable[P, Command[T]]) -> Callable[P, Command[T]]:
    @wraps(build)
    def push(*args: P.args, **kwargs: P.kwargs) -> Command[T]:
        if (pushes := open_once.get()) and pushes.is_open:
            raise RuntimeError(
                "a push through the client cannot be part of the transaction of once; call item.push, or push after once"
            )
        return build(*args, **kwargs)

    return push


def _blocking_work(check: Callable[P, WorkOptions]) -> Callable[Concatenate[Client, P], None]:
    @_like(check)
    def work(client: Client, /, *args: P.args, **kwargs: P.kwargs) -> None:
        """Calls `handler(item)` for the items of the first of `queues` that has any, on `parallel` threads or in `processes`.

        An item is acknowledged when its handler returns, and retried after a backoff when it raises. The call returns after
        SIGTERM or Ctrl-C, or instead when the event `stop` is set; after `count` items; or with `until_empty` when none is
        ready. Handlers that still run `grace` seconds after a signal or `stop` are interrupted, and their items go back
        uncounted. It raises if the worker cannot go on. reference/python.md has the other options.
        """
        options, engine = check(*args, **kwargs), client._engine_to_wait_for()
        options.cluster = client
        ended, callback = client._future()
        handlers = HandlerProcesses(options, engine) if options.in_processes else HandlerThreads(options, engine)
        with handlers, _working(engine, options, handlers, callback) as (stop_now, relays):
            try:
                ended.result()
            finally:
                stop_now()
                ended.exception()
                relays.finish()

    return work


def _awaitable_work(check: Callable[P, WorkOptions]) -> Callable[Concatenate[AsyncClient, P], Coroutine[Any, Any, None]]:
    @_like(check)
    async def work(client: AsyncClient, /, *args: P.args, **kwargs: P.kwargs) -> None:
        """Works like `Client.work`, with up to `parallel` handlers as tasks. Cancelling the call cancels them."""
        options, engine = check(*args, **kwargs), client._engine()
        options.cluster = Client(client._engines)
        ended, callback = client._future()
        processes = HandlerProcesses(options, engine) if options.in_processes else None
        handlers = processes or HandlerTasks(options, engine, client._mailbox())
        # The worker may be one task of a program that ends at these signals.
        with processes or nullcontext(), _working(engine, options, handlers, callback, pass_on=True) as (stop_now, relays):
            try:
                await asyncio.shield(ended)
            finally:
                stop_now()
                await asyncio.wait([ended])
                await relays.finish_in_task()

    return work


class Client(_BaseClient):
    """A blocking client. Any number of threads may share it; after a fork the child gets its own connection and session.

    Each operation is executed at most once. It returns its value, or raises RejectedError, UnavailableError or
    OutcomeUnknownError.
    """

    create = qCreate = _blocking(commands.create)
    destroy = qDestroy = _blocking(commands.destroy)
    queue_id = qId = _blocking(commands.queue_id)
    size = qSize = _blocking(commands.size)
    qPush, qPop, qTop = _blocking(commands.qPush), _blocking(commands.qPop), _blocking(commands.qTop)
    push = _blocking_push(_refused_inside_once(commands.push))
    top = _blocking(commands.top)
    purge = _blocking(commands.purge)
    move = _blocking(commands.move)
    set_pace = _blocking(commands.set_pace)
    push_remembered = _blocking(_refused_inside_once(commands.push_remembered))
    ack = _blocking(commands.ack)
    release = _blocking(commands.release)
    extend = _blocking(commands.extend)
    reject = _blocking(commands.reject)
    checkpoint = _blocking(commands.checkpoint)
    progress = _blocking(commands.progress)
    cancel = _blocking(commands.cancel)
    add_schedule = _blocking(commands.add_schedule)
    remove_schedule = _blocking(commands.remove_schedule)
    pause_schedule = _blocking(commands.pause_schedule)
    resume_schedule = _blocking(commands.resume_schedule)
    details = _blocking(commands.details)
    pause = _blocking(commands.pause)
    resume = _blocking(commands.resume)
    retry = _blocking(commands.retry)
    delete = _blocking(commands.delete)
    configure = _blocking(commands.configure)
    set_group = _blocking(commands.set_group)
    unset_group = _blocking(commands.unset_group)
    pause_group = _blocking(commands.pause_group)
    resume_group = _blocking(commands.resume_group)
    purge_group = _blocking_sum(_group_steps.purge_group)
    move_group = _blocking_sum(_group_steps.move_group)
    retry_group = _blocking_sum(_group_steps.retry_group)
    groups = _blocking(commands.groups)
    queues = _blocking_list(_listings.queues)
    schedules = _blocking_list(_listings.schedules)
    items = _blocking_iterator(_listings.items)
    work = _blocking_work(WorkOptions)

    def __init__(self, engines: Engines) -> None:
        super().__init__(engines)
        #: Makes the calls of coroutines in this client's session.
        self._async = AsyncClient(engines)

    def pop(self, queue: Queue, count: int = 1, *, wait: Duration = 0) -> list[bytes]:
        """Removes and returns up to `count` items; an empty list if none is ready within `wait`. This is at-most-once."""
        return self._wait_for(partial(self._start_pop, queue, count, wait), wait)

    def take(
        self, queues: Queues, count: int = 1, *, lease: Duration = 30, name: str | None = None, wait: Duration = 0
    ) -> list[Item]:
        """Leases up to `count` items of the first queue that has any; returns an empty list if none is ready within `wait`."""
        return self._wait_for(partial(self._start_take, queues, count, lease, name, wait), wait)

    def status(self, queue: Queue, id: str, *, wait: Duration = 0) -> QueuedItem:
        """Returns an item as soon as it is done, dead or cancelled, or else after `wait`. Rejected like `commands.status`."""
        return self._read_at_end(_ends.of_item(queue, id), wait)

    @property
    def batches(self) -> Batches:
        """Opens, closes, shows, lists and removes batches."""
        return Batches(self)

    def transaction(self) -> Transaction:
        """Starts a transaction. A `with` block commits it unless the block raises."""
        return Transaction(self)

    def submit(self, command: Command[T]) -> Future[T]:
        """Sends one of `ftqueue.commands` without waiting. Operations take effect in this order. Callbacks must not block."""
        return self._send(self._engine(), command, holds_back=True)[0]

    def ask(self, request_id: str, command: Command[T]) -> T:
        """Returns or raises the outcome of an earlier request of any client, and executes it now if it never arrived."""
        return self._execute(command, request_id)

    def close(self) -> None:
        """Stops workers, waits for outstanding answers, and closes the session. Also happens at exit.

        After 5 seconds without an answer, it ends the remaining commands and logs their number.
        """
        finished(self._engines.close(suspends=False))

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _future(self) -> tuple[Future[Any], Callback]:
        future: Future[Any] = Future()
        future.set_running_or_notify_cancel()
        return future, partial(_complete_for_callbacks, future)

    def _engine_to_wait_for(self) -> Engine:
        engine = self._engine()
        if threading.current_thread() is engine.thread:
            raise RuntimeError("a callback of a future must not wait for an operation; use submit")
        return engine

    def _execute(self, command: Command[T], request_id: str | None = None) -> T:
        engine = self._engine_to_wait_for()
        future: Future[T]
        future, request = self._send(engine, command, request_id)
        try:
            return Deadline(self._settings.timeout, request.give_up).result(future)
        except BaseException as error:
            if not _raised(future, error):
                _abandon_when_done(engine, future, command)
            raise

    def _errors_of(self, commands: Sequence[Command[Any]]) -> list[Exception | None]:
        """Sends the commands without waiting in between, and returns what each has raised."""
        engine = self._engine_to_wait_for()
        errors: list[Exception | None] = []
        for future, request in [self._send(engine, each) for each in commands]:
            try:
                Deadline(self._settings.timeout, request.give_up).result(future)
                errors.append(None)
            except Exception as error:
                errors.append(error)
        return errors

    def _send(
        self, engine: Engine, command: Command[T], request_id: str | None = None, holds_back: bool = False
    ) -> tuple[Future[T], Request]:
        future: WatchedFuture[T] = WatchedFuture()
        future.set_running_or_notify_cancel()
        request = Request.of(command, partial(_complete_watched, engine, future), request_id, holds_back)
        engine.submit(request)
        return future, request

    def _read_at_end(self, subject: _ends.Subject[T], wait: Duration) -> T:
        if seconds := _seconds(wait):
            start: _Start[T] = _ends.EndWait(self._engine(), subject, seconds).start
            return self._wait_for(start, wait)
        return self._execute(subject.read)

    def _wait_for(self, start: _Start[T], wait: Duration) -> T:
        engine = self._engine_to_wait_for()
        future: Future[T]
        future, callback = self._future()
        cancel, give_up = start(callback)
        try:
            return Deadline(_seconds(wait) + self._settings.timeout, give_up, engine).result(future)
        except BaseException as error:
            if not _raised(future, error):
                cancel()
                _abandon_when_done(engine, future)
            raise


class AsyncClient(_BaseClient):
    """The methods of `Client` as coroutines, for any event loop. A cancelled operation may still be executed."""

    create = qCreate = _awaitable(commands.create)
    destroy = qDestroy = _awaitable(commands.destroy)
    queue_id = qId = _awaitable(commands.queue_id)
    size = qSize = _awaitable(commands.size)
    qPush, qPop, qTop = _awaitable(commands.qPush), _awaitable(commands.qPop), _awaitable(commands.qTop)
    push = _awaitable_push(_refused_inside_once(commands.push))
    top = _awaitable(commands.top)
    purge = _awaitable(commands.purge)
    move = _awaitable(commands.move)
    set_pace = _awaitable(commands.set_pace)
    push_remembered = _awaitable(_refused_inside_once(commands.push_remembered))
    ack = _awaitable(commands.ack)
    release = _awaitable(commands.release)
    extend = _awaitable(commands.extend)
    reject = _awaitable(commands.reject)
    checkpoint = _awaitable(commands.checkpoint)
    progress = _awaitable(commands.progress)
    cancel = _awaitable(commands.cancel)
    add_schedule = _awaitable(commands.add_schedule)
    remove_schedule = _awaitable(commands.remove_schedule)
    pause_schedule = _awaitable(commands.pause_schedule)
    resume_schedule = _awaitable(commands.resume_schedule)
    details = _awaitable(commands.details)
    pause = _awaitable(commands.pause)
    resume = _awaitable(commands.resume)
    retry = _awaitable(commands.retry)
    delete = _awaitable(commands.delete)
    configure = _awaitable(commands.configure)
    set_group = _awaitable(commands.set_group)
    unset_group = _awaitable(commands.unset_group)
    pause_group = _awaitable(commands.pause_group)
    resume_group = _awaitable(commands.resume_group)
    purge_group = _awaitable_sum(_group_steps.purge_group)
    move_group = _awaitable_sum(_group_steps.move_group)
    retry_group = _awaitable_sum(_group_steps.retry_group)
    groups = _awaitable(commands.groups)
    queues = _awaitable_list(_listings.queues)
    schedules = _awaitable_list(_listings.schedules)
    items = _async_iterator(_listings.items)
    work = _awaitable_work(WorkOptions)

    _last_mailbox: LoopCalls | None = None

    async def pop(self, queue: Queue, count: int = 1, *, wait: Duration = 0) -> list[bytes]:
        """See `Client.pop`."""
        return await self._wait_for(partial(self._start_pop, queue, count, wait), wait)

    async def take(
        self, queues: Queues, count: int = 1, *, lease: Duration = 30, name: str | None = None, wait: Duration = 0
    ) -> list[Item]:
        """See `Client.take`."""
        return await self._wait_for(partial(self._start_take, queues, count, lease, name, wait), wait)

    async def status(self, queue: Queue, id: str, *, wait: Duration = 0) -> QueuedItem:
        """See `Client.status`."""
        return await self._read_at_end(_ends.of_item(queue, id), wait)

    @property
    def batches(self) -> AsyncBatches:
        """See `Client.batches`."""
        return AsyncBatches(self)

    def transaction(self) -> AsyncTransaction:
        """Starts a transaction. An `async with` block commits it unless the block raises."""
        return AsyncTransaction(self)

    def submit(self, command: Command[T]) -> asyncio.Future[T]:
        """See `Client.submit`. The command leaves at the end of this turn of the event loop."""
        return self._execute(command, holds_back=True)

    async def ask(self, request_id: str, command: Command[T]) -> T:
        """See `Client.ask`."""
        return await self._execute(command, request_id)

    async def close(self) -> None:
        """See `Client.close`."""
        await self._engines.close(suspends=True)

    async def __aenter__(self) -> AsyncClient:
        return self

    async def __aexit__(self, *error: object) -> None:
        await self.close()

    def _mailbox(self) -> LoopCalls:
        loop, mailbox = asyncio.get_running_loop(), self._last_mailbox
        if not mailbox or mailbox.loop is not loop:
            mailbox = self._last_mailbox = LoopCalls(loop)
        return mailbox

    def _future(self) -> tuple[asyncio.Future[Any], Callback]:
        mailbox = self._mailbox()
        future = mailbox.loop.create_future()
        return future, lambda value, error: mailbox.post(
            partial(mailbox.complete, future, value, error), asyncio._get_running_loop()
        )

    def _execute(self, command: Command[T], request_id: str | None = None, holds_back: bool = False) -> asyncio.Future[T]:
        engine, mailbox = self._engine(), self._mailbox()
        future: asyncio.Future[T] = mailbox.loop.create_future()

        def deliver(value: Any, error: BaseException | None) -> None:
            if future.done():
                _abandon(engine, command, value, error)
            mailbox.complete(future, value, error)

        def callback(value: Any, error: BaseException | None) -> None:
            if future.done() or mailbox.loop.is_closed():
                _abandon(engine, command, value, error)
            else:
                mailbox.post(partial(deliver, value, error), engine.loop)

        request = Request.of(command, callback, request_id, holds_back)
        engine.submit(request, mailbox.loop)
        mailbox.watch(future, Deadline(self._settings.timeout, request.give_up))
        return future

    async def _read_at_end(self, subject: _ends.Subject[T], wait: Duration) -> T:
        if seconds := _seconds(wait):
            return await self._wait_for(_ends.EndWait(self._engine(), subject, seconds).start, wait)
        return await self._execute(subject.read)

    async def _wait_for(self, start: _Start[T], wait: Duration) -> T:
        future: asyncio.Future[T]
        future, callback = self._future()
        # A task can also be cancelled after its future has got the items, and its loop can end before they arrive.
        kept: Future[T] = Future()

        def keep(value: Any, error: BaseException | None) -> None:
            _complete_for_callbacks(kept, value, error)
            callback(value, error)

        engine = self._engine()
        cancel, give_up = start(keep)
        self._mailbox().watch(future, Deadline(_seconds(wait) + self._settings.timeout, give_up, engine))
        try:
            return await future
        except BaseException as error:
            if not _raised(kept, error):
                cancel()
                _abandon_when_done(engine, kept)
            raise


class Result(Generic[T]):
    """The reply to one operation of a transaction."""

    def __init__(self, replies: list[Any], position: int) -> None:
        self._replies: list[T] = replies
        self._position = position

    @property
    def value(self) -> T:
        """The reply. Raises RuntimeError unless the transaction was applied."""
        if not self._replies:
            raise RuntimeError("the transaction was not applied, so it has no results")
        return self._replies[self._position]


class _Steps:
    """The operations of a transaction, for one thread. A pop of an empty queue rejects it; a take returns no items then."""

    def __init__(self) -> None:
        self._steps: list[Command[Any]] = []
        self._replies: list[Any] = []
        self._committed = False

    push = _deferred(commands.push, traced=True)
    pop = _deferred(commands.pop)
    take = _deferred(commands.take)
    ack = _deferred(commands.ack)
    release = _deferred(commands.release)
    extend = _deferred(commands.extend)
    reject = _deferred(commands.reject)
    checkpoint = _deferred(commands.checkpoint)

    def _must_send(self) -> bool:
        committed, self._committed = self._committed, True
        if committed:
            raise RuntimeError("the transaction is committed; start a new one")
        return bool(self._steps)


class Transaction(_Steps):
    """Operations on any queues that are applied together or not at all."""

    def __init__(self, client: Client) -> None:
        super().__init__()
        self._client = client

    def commit(self) -> None:
        """Sends the operations, and raises like any other operation. It can be called once."""
        if self._must_send():
            self._replies += self._client._execute(_tracing.unmerged_transaction(self._steps))

    def __enter__(self) -> Transaction:
        return self

    def __exit__(self, error_type: object, *error: object) -> None:
        if error_type is None and not self._committed:
            self.commit()


class AsyncTransaction(_Steps):
    """A `Transaction` of an `AsyncClient`."""

    def __init__(self, client: AsyncClient) -> None:
        super().__init__()
        self._client = client

    async def commit(self) -> None:
        """See `Transaction.commit`."""
        if self._must_send():
            self._replies += await self._client._execute(_tracing.unmerged_transaction(self._steps))

    async def __aenter__(self) -> AsyncTransaction:
        return self

    async def __aexit__(self, error_type: object, *error: object) -> None:
        if error_type is None and not self._committed:
            await self.commit()


def _connecting(find: Callable[P, Settings], make: Callable[[Engines], T]) -> Callable[P, T]:
    @wraps(find, assigned=["__doc__"])
    def connect(*args: P.args, **kwargs: P.kwargs) -> T:
        return make(Engines(find(*args, **kwargs)))

    return connect


connect = _connecting(resolve, Client)
connect_async = _connecting(resolve, AsyncClient)
