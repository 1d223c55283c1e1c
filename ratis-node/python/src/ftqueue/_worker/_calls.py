"""Calls a handler once, and decides whether it has done its work."""

import asyncio
import inspect
import sys
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial

from ..errors import PermanentFailureError, WorkerFaultError
from . import _spans, _sqlalchemy_writes
from ._run import run_of
from ._work_item import WorkItem, handled


def call(handler: Callable[[WorkItem], object], item: WorkItem) -> BaseException | None:
    """Runs a blocking handler, and returns its failure or None."""
    run = run_of(item)
    token = handled.set(item)
    try:
        with _spans.tracer.attempt(run):
            _sqlalchemy_writes.watch()
            for result in _parts(_waited(handler(item))):
                _require_done(item, _waited(result))
            run.require_finished()
            require_no_interrupt(item)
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
    try:
        with _spans.tracer.attempt(run):
            _sqlalchemy_writes.watch()
            for result in _parts(await _awaited(handler(item))):
                _require_done(item, await _awaited(result))
            run.require_finished()
    except BaseException as raised:
        if not isinstance(raised, GeneratorExit):
            await run.wind_down()
        if failure := exit_failure(item, raised):
            raise failure from raised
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
        return exit_failure(item, raised) or WorkerFaultError(f"the handler raised {raised!r}")
    return raised


def exit_failure(item: WorkItem, raised: BaseException) -> PermanentFailureError | None:
    """An exit with code 0 may have rolled back a transaction. It may also follow finished work, which each retry would repeat."""
    if not isinstance(raised, SystemExit) or raised.code not in (0, None) or run_of(item).interrupted:
        return None
    remedy = "return instead, or call a click command with standalone_mode=False"
    failure = PermanentFailureError(f"the job has called sys.exit, which rolls back any open transaction; {remedy}")
    failure.__cause__ = raised
    return failure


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
        elif isinstance(result, Future):
            result = await asyncio.shield(asyncio.wrap_future(result))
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
