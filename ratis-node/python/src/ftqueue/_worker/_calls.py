"""Calls a handler once, and decides whether it has done its work."""

import asyncio
import inspect
import sys
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial

from ..errors import WorkerFaultError
from . import _spans, _sqlalchemy_writes
from ._exits import ExitIsSuccess
from ._once import known, replays
from ._run import run_of
from ._work_item import WorkItem, handled


def call(handler: Callable[[WorkItem], object], item: WorkItem) -> BaseException | None:
    """Runs a blocking handler, and returns its failure or None."""
    run = run_of(item)
    token, exit_is_success, returned = handled.set(item), ExitIsSuccess(run), None
    try:
        with _spans.tracer.attempt(run):
            _sqlalchemy_writes.watch()
            known.adopt(run)
            with exit_is_success:
                returned = _waited(handler(item))
            for result in _parts(returned):
                with exit_is_success:
                    _require_done(item, _waited(result))
            run.require_finished()
            require_no_interrupt(item)
            replays.warn_of_uncalled(run)
    except BaseException as error:
        run.wind_down()
        return blame(item, error)
    finally:
        run.close()
        handled.reset(token)
    return None


async def await_handler(handler: Callable[[WorkItem], object], item: WorkItem) -> None:
    """Runs a handler in this task, and raises its failure. The caller deals with a pending interrupt."""
    handled.set(item)
    run = run_of(item)
    exit_is_success, returned = ExitIsSuccess(run), None
    try:
        with _spans.tracer.attempt(run):
            _sqlalchemy_writes.watch()
            await known.adopt_in_task(run)
            with exit_is_success:
                returned = await _awaited(handler(item))
            for result in _parts(returned):
                with exit_is_success:
                    _require_done(item, await _awaited(result))
            run.require_finished()
            replays.warn_of_uncalled(run)
    except BaseException as raised:
        if not isinstance(raised, GeneratorExit):
            await run.wind_down()
        raise
    finally:
        run.close()


def require_no_interrupt(item: WorkItem) -> None:
    """Raises InterruptedError if the handler, which has returned, knew of an interrupt and has not cleared it."""
    if run_of(item).interrupt_pending:
        raise InterruptedError("the handler returned with its interrupt pending, so it may not be done")


def blame(item: WorkItem, raised: BaseException) -> BaseException:
    """Returns a fault of the worker in place of an exception that ends a program or task, unless the worker has caused it."""
    if isinstance(raised, (SystemExit, KeyboardInterrupt, asyncio.CancelledError)) and not run_of(item).interrupted:
        return WorkerFaultError(f"the handler raised {raised!r}")
    return raised


def is_uncancelled(task: "asyncio.Task[object]") -> bool:
    """Before Python 3.11 a task cannot take its cancellation back."""
    return hasattr(task, "cancelling") and not task.cancelling()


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
        run_of(item).returned_text = True
    if inspect.iscoroutine(result):
        result.close()
        raise WorkerFaultError("the handler returned a coroutine; await it, with the client of connect_async")
    if asyncio.isfuture(result):
        raise WorkerFaultError("the handler returned a task; await it, with the client of connect_async")
    if inspect.isgenerator(result) or inspect.isasyncgen(result):
        raise WorkerFaultError("the handler is a generator; push results with item.push instead of yield")
