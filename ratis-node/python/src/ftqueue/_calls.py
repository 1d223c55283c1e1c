"""Calls a handler once, and decides whether it has done its work."""

import asyncio
import inspect
import sys
import traceback
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from itertools import pairwise

from ._work_item import WorkItem, handled
from .errors import WorkerFaultError


def call(handler: Callable[[WorkItem], object], item: WorkItem) -> BaseException | None:
    """Runs a blocking handler, and returns its failure or None."""
    token, exit_is_success, returned = handled.set(item), _ExitIsSuccess(item), None
    try:
        with exit_is_success:
            returned = _waited(handler(item))
        for result in _parts(returned):
            with exit_is_success:
                _require_done(item, _waited(result))
        require_no_interrupt(item)
    except BaseException as error:
        return blame(item, error)
    finally:
        item._results.closed = True
        handled.reset(token)
    return None


async def await_handler(handler: Callable[[WorkItem], object], item: WorkItem) -> None:
    """Runs a handler in this task, and raises its failure. The caller deals with a pending interrupt."""
    handled.set(item)
    exit_is_success, returned = _ExitIsSuccess(item), None
    try:
        with exit_is_success:
            returned = await _awaited(handler(item))
        for result in _parts(returned):
            with exit_is_success:
                _require_done(item, await _awaited(result))
    finally:
        item._results.closed = True


def require_no_interrupt(item: WorkItem) -> None:
    """Raises InterruptedError if the handler, which has returned, knew of an interrupt and has not cleared it."""
    if item._interrupt_pending:
        raise InterruptedError("the handler returned with its interrupt pending, so it may not be done")


def blame(item: WorkItem, raised: BaseException) -> BaseException:
    """Returns a fault of the worker in place of an exception that ends a program or task, unless the worker has caused it."""
    if isinstance(raised, (SystemExit, KeyboardInterrupt, asyncio.CancelledError)) and not item._interrupted:
        return WorkerFaultError(f"the handler raised {raised!r}")
    return raised


class _ExitIsSuccess:
    """Suppresses an exit with code 0 that the job has chosen itself, as a click command does when it has finished."""

    def __init__(self, item: WorkItem) -> None:
        self._item = item

    def __enter__(self) -> None:
        pass

    def __exit__(self, kind: object, raised: BaseException | None, trace: object) -> bool:
        if not isinstance(raised, SystemExit) or raised.code not in (0, None):
            return False
        return not self._item._interrupted and not _is_from_signal_handler(raised)


def _is_from_signal_handler(raised: BaseException) -> bool:
    """A signal handler runs on top of whatever the main thread does, and gets the interrupted frame as an argument."""
    for (outer, _), (inner, _) in pairwise(traceback.walk_tb(raised.__traceback__)):
        for local in inner.f_locals.values():
            if any(each is outer for each in (local if type(local) is tuple else [local])):
                return True
    return False


def _waiter(result: object) -> Callable[[], object] | None:
    """Returns how to wait for work that the handler has given to a pool; None for any other result."""
    if isinstance(result, Future):
        return result.result
    pools = sys.modules.get("multiprocessing.pool")
    return partial(pools.AsyncResult.get, result) if pools and isinstance(result, pools.AsyncResult) else None


def _waited(result: object) -> object:
    while wait := _waiter(result):
        result = wait()
    return result


async def _awaited(result: object) -> object:
    while True:
        if inspect.isawaitable(result):
            result = await result
        elif wait := _waiter(result):
            result = await asyncio.to_thread(wait)
        else:
            return result


def _parts(result: object) -> list[object]:
    """Returns the futures and tasks of a collection, or else the result itself."""
    if isinstance(result, (list, tuple, set)):
        return [each for each in result if asyncio.isfuture(each) or _waiter(each)]
    return [] if result is None else [result]


def _require_done(item: WorkItem, result: object) -> None:
    """Raises if the handler has only returned its work, which nobody will run."""
    if result is None:
        return
    if isinstance(result, (str, bytes)):
        item._results.returned_text = True
    if inspect.iscoroutine(result):
        result.close()
        raise WorkerFaultError("the handler returned a coroutine; await it, with the client of connect_async")
    if asyncio.isfuture(result):
        raise WorkerFaultError("the handler returned a task; await it, with the client of connect_async")
    if inspect.isgenerator(result) or inspect.isasyncgen(result):
        raise WorkerFaultError("the handler is a generator; push results with item.push instead of yield")
