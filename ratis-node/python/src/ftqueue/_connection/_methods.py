"""Turns the functions that build commands into methods of the blocking and the asyncio client."""

from __future__ import annotations

import inspect
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Iterator
from typing import Any, Concatenate, ParamSpec, Protocol, TypeVar

from .._wire import _push_hooks
from .._wire._listings import Page
from ..commands import Command

P = ParamSpec("P")
T = TypeVar("T")
F = TypeVar("F", bound=Callable[..., Any])


class Blocking(Protocol):
    def _execute(self, command: Command[T]) -> T: ...


class Awaiting(Protocol):
    def _execute(self, command: Command[T]) -> Awaitable[T]: ...


def _like(source: Callable[..., Any]) -> Callable[[F], F]:
    """Gives a method the name, documentation and parameters of the function that it passes its arguments to."""

    def describe(method: F) -> F:
        signature = inspect.signature(source)
        own = inspect.Parameter("self", inspect.Parameter.POSITIONAL_ONLY)
        vars(method)["__signature__"] = inspect.Signature([own, *signature.parameters.values()])
        if not method.__doc__:
            method.__name__, method.__doc__ = source.__name__, source.__doc__
        return method

    return describe


def _blocking(build: Callable[P, Command[T]]) -> Callable[Concatenate[Blocking, P], T]:
    @_like(build)
    def method(client: Blocking, /, *args: P.args, **kwargs: P.kwargs) -> T:
        return client._execute(build(*args, **kwargs))

    return method


def _awaitable(build: Callable[P, Command[T]]) -> Callable[Concatenate[Awaiting, P], Coroutine[Any, Any, T]]:
    @_like(build)
    async def method(client: Awaiting, /, *args: P.args, **kwargs: P.kwargs) -> T:
        return await client._execute(build(*args, **kwargs))

    return method


def _blocking_push(build: Callable[P, Command[T]]) -> Callable[Concatenate[Blocking, P], T]:
    @_like(build)
    def method(client: Blocking, /, *args: P.args, **kwargs: P.kwargs) -> T:
        if not _push_hooks.hooks:
            return client._execute(build(*args, **kwargs))
        with _push_hooks.pushing(False, *args, **kwargs) as options:
            kwargs.update(options)
            return client._execute(build(*args, **kwargs))

    return method


def _awaitable_push(build: Callable[P, Command[T]]) -> Callable[Concatenate[Awaiting, P], Coroutine[Any, Any, T]]:
    @_like(build)
    async def method(client: Awaiting, /, *args: P.args, **kwargs: P.kwargs) -> T:
        if not _push_hooks.hooks:
            return await client._execute(build(*args, **kwargs))
        with _push_hooks.pushing(False, *args, **kwargs) as options:
            kwargs.update(options)
            return await client._execute(build(*args, **kwargs))

    return method


def _rows(client: Blocking, query: Command[Page[T]] | None) -> Iterator[T]:
    while query:
        page = client._execute(query)
        yield from page.rows
        query = page.next


async def _async_rows(client: Awaiting, query: Command[Page[T]] | None) -> AsyncIterator[T]:
    while query:
        page = await client._execute(query)
        for row in page.rows:
            yield row
        query = page.next


def _blocking_iterator(first: Callable[P, Command[Page[T]]]) -> Callable[Concatenate[Blocking, P], Iterator[T]]:
    @_like(first)
    def method(client: Blocking, /, *args: P.args, **kwargs: P.kwargs) -> Iterator[T]:
        return _rows(client, first(*args, **kwargs))

    return method


def _async_iterator(first: Callable[P, Command[Page[T]]]) -> Callable[Concatenate[Awaiting, P], AsyncIterator[T]]:
    @_like(first)
    def method(client: Awaiting, /, *args: P.args, **kwargs: P.kwargs) -> AsyncIterator[T]:
        return _async_rows(client, first(*args, **kwargs))

    return method


def _blocking_list(first: Callable[P, Command[Page[T]]]) -> Callable[Concatenate[Blocking, P], list[T]]:
    @_like(first)
    def method(client: Blocking, /, *args: P.args, **kwargs: P.kwargs) -> list[T]:
        return list(_rows(client, first(*args, **kwargs)))

    return method


def _awaitable_list(first: Callable[P, Command[Page[T]]]) -> Callable[Concatenate[Awaiting, P], Coroutine[Any, Any, list[T]]]:
    @_like(first)
    async def method(client: Awaiting, /, *args: P.args, **kwargs: P.kwargs) -> list[T]:
        return [row async for row in _async_rows(client, first(*args, **kwargs))]

    return method


def _blocking_sum(first: Callable[P, Command[Page[int]]]) -> Callable[Concatenate[Blocking, P], int]:
    @_like(first)
    def method(client: Blocking, /, *args: P.args, **kwargs: P.kwargs) -> int:
        return sum(_rows(client, first(*args, **kwargs)))

    return method


def _awaitable_sum(first: Callable[P, Command[Page[int]]]) -> Callable[Concatenate[Awaiting, P], Coroutine[Any, Any, int]]:
    @_like(first)
    async def method(client: Awaiting, /, *args: P.args, **kwargs: P.kwargs) -> int:
        return sum([count async for count in _async_rows(client, first(*args, **kwargs))])

    return method
