"""The batches of a cluster, as `client.batches` offers them."""

from __future__ import annotations

from collections.abc import Awaitable
from typing import Protocol, TypeVar

from . import commands
from ._connection import _ends
from ._connection._methods import Awaiting, Blocking, _awaitable, _awaitable_list, _blocking, _blocking_list
from ._wire import _listings
from ._worker._work_item import check_close
from .commands import Command, Duration
from .records import BatchInfo

T = TypeVar("T")


class _Client(Blocking, Protocol):
    def _read_at_end(self, subject: _ends.Subject[T], wait: Duration) -> T: ...


class _AsyncClient(Awaiting, Protocol):
    def _read_at_end(self, subject: _ends.Subject[T], wait: Duration) -> Awaitable[T]: ...


def _close(name: str, always: bool) -> Command[bool]:
    return commands.close_batch_always(name) if always else commands.close_batch(name)


class Batches:
    """Has the cluster push a follow-up when all members of a batch are done. `push(..., batch=name)` adds members."""

    def __init__(self, client: _Client) -> None:
        self._client = client

    open = _blocking(commands.open_batch)
    remove = _blocking(commands.remove_batch)
    list = _blocking_list(_listings.batches)

    def close(self, /, name: str, *, always: bool = False) -> bool:
        """Says that the producer has no more members. Returns False if that changes nothing.

        With `always`, the follow-up comes even if members have failed, which ends the wait of a blocked batch.
        Raises RuntimeError in a handler whose pushes have yet to add members; that needs `item.close_batch`.
        """
        check_close(name)
        return self._execute(_close(name, always))

    def show(self, name: str, *, wait: Duration = 0) -> BatchInfo:
        """Returns the progress as soon as the batch is finished or blocked by its members, or else after `wait`.

        May be rejected with NO_SUCH_BATCH.
        """
        return self._client._read_at_end(_ends.of_batch(name), wait)

    def _execute(self, command: Command[T]) -> T:
        return self._client._execute(command)


class AsyncBatches:
    """The methods of `Batches` as coroutines."""

    def __init__(self, client: _AsyncClient) -> None:
        self._client = client

    open = _awaitable(commands.open_batch)
    remove = _awaitable(commands.remove_batch)
    list = _awaitable_list(_listings.batches)

    async def close(self, /, name: str, *, always: bool = False) -> bool:
        """See `Batches.close`."""
        check_close(name)
        return await self._execute(_close(name, always))

    async def show(self, name: str, *, wait: Duration = 0) -> BatchInfo:
        """See `Batches.show`."""
        return await self._client._read_at_end(_ends.of_batch(name), wait)

    def _execute(self, command: Command[T]) -> Awaitable[T]:
        return self._client._execute(command)
