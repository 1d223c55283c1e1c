"""The calls of `once` in one run. They take turns, so that their pushes have the order of their commits."""

import asyncio
import threading
from collections.abc import Callable
from concurrent.futures import Future, wait

from ._output import Scope
from ._presence import warn_once

#: An interrupt wakes no thread.
_POLL_SECONDS = 0.1
_POLLS_UNTIL_WARNING = 100


class Effects:
    """Only the call that has the turn uses the public fields."""

    def __init__(self) -> None:
        #: By key and name, the scope of each call that has returned.
        self.returned: dict[tuple[str, str], Scope] = {}
        #: How many calls have found their effect committed.
        self.skipped = 0
        self._lock = threading.Lock()
        #: For each call, the first of which has the turn: its event loop, and what it waits for.
        self._calls: dict[object, tuple[object, Future[None] | None]] = {}

    @property
    def are_running(self) -> bool:
        return bool(self._calls)

    async def await_turn(self, call: object, suspends: bool, require_going_on: Callable[[], None]) -> None:
        """Blocks unless it `suspends`. The caller must `leave`, also if this raises."""
        loop = asyncio._get_running_loop()
        with self._lock:
            if loop and not suspends and any(other is loop for other, _ in self._calls.values()):
                raise RuntimeError("once with a blocking connection cannot wait for an async one; use asyncio.to_thread")
            turn: Future[None] | None = Future() if self._calls else None
            self._calls[call] = loop, turn
        if turn and suspends:
            await asyncio.shield(asyncio.wrap_future(turn))
        holder, polls = None, 0
        while turn and not wait([turn], _POLL_SECONDS).done:
            require_going_on()
            with self._lock:
                holder, polls = (first := next(iter(self._calls))), polls + 1 if first is holder else 0
            if polls == _POLLS_UNTIL_WARNING:
                warn_once("a once waits for another of its job; if that one waits for this thread, both last until the timeout")
        require_going_on()

    def leave(self, call: object) -> None:
        with self._lock:
            self._calls.pop(call, None)
            _, turn = next(iter(self._calls.values()), (None, None))
            if turn and not turn.done():
                turn.set_result(None)
