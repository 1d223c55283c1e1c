"""An event loop whose time and connections belong to the Java side. The two sides take turns, so a seed repeats exactly.

Java writes the seed of a run, and then one event at a time, as `NANOSECONDS VERB ARGUMENT...`:

    data LINK HEX, drop LINK, tick, finish, and the verbs in `VirtualLoop.verbs`

After the seed and after each event, Python writes what follows from it, with tabs between the words:

    connect LINK, write LINK HEX, close LINK, and the reports of `workers.py`
    ask HEX           a blocking call; Java answers with the frame of its outcome
    idle NANOSECONDS  the last line: the time until the next timer, or nothing
"""

import asyncio
import selectors
import sys
from collections.abc import Callable
from typing import Any

from tests.clock import VirtualClock


def say(*words: object) -> None:
    """Writes one line, which Java gets with the next `exchange`."""
    sys.stdout.write("\t".join(" ".join(str(each).split()) for each in words) + "\n")


def exchange(*words: object) -> str:
    """Writes one line, and blocks for Java's next one. Exits if Java has ended."""
    say(*words)
    sys.stdout.flush()
    return sys.stdin.readline().strip() or sys.exit()


class _Transport(asyncio.Transport):
    def __init__(self, name: str, links: dict[str, asyncio.Protocol]) -> None:
        super().__init__()
        self._name, self._links = name, links

    def write(self, data: Any) -> None:
        say("write", self._name, data.hex())

    def is_closing(self) -> bool:
        return self._name not in self._links

    def abort(self) -> None:
        if self._links.pop(self._name, None):
            say("close", self._name)


class _Selector(selectors.SelectSelector):
    """Calls `idle` where a real selector would sleep."""

    def __init__(self, idle: Callable[[float | None], None]) -> None:
        super().__init__()
        self._idle = idle

    def select(self, timeout: float | None = None) -> list[Any]:
        if timeout is None or timeout > 0:
            self._idle(timeout)
        return []


class VirtualLoop(asyncio.SelectorEventLoop):
    """Runs all clients and handlers of one run, on one thread. It opens no connection of the machine."""

    def __init__(self, clock: VirtualClock) -> None:
        super().__init__(_Selector(self._await_event))
        self._clock, self._connections = clock, 0
        self._links: dict[str, asyncio.Protocol] = {}
        #: What each event calls with its arguments.
        self.verbs: dict[str, Callable[..., object]] = {
            "data": self._receive,
            "drop": self._drop,
            "tick": lambda: None,
            "finish": self.stop,
        }

    def time(self) -> float:
        return self._clock.now()

    def call_soon_threadsafe(self, callback: Any, *args: Any, context: Any = None) -> asyncio.Handle:
        return self.call_soon(callback, *args, context=context)

    async def create_connection(self, protocol_factory: Any, *address: Any, **options: Any) -> Any:
        self._connections += 1
        name = str(self._connections)
        protocol = self._links[name] = protocol_factory()
        transport = _Transport(name, self._links)
        say("connect", name)
        protocol.connection_made(transport)
        return transport, protocol

    def _await_event(self, seconds: float | None) -> None:
        nanos, verb, *arguments = exchange("idle", "" if seconds is None else int(seconds * 1e9)).split()
        self._clock.advance(int(nanos) / 1e9 - self._clock.now())
        self.call_soon(self.verbs[verb], *arguments)

    def _receive(self, name: str, data: str) -> None:
        if protocol := self._links.get(name):
            protocol.data_received(bytes.fromhex(data))

    def _drop(self, name: str) -> None:
        if protocol := self._links.pop(name, None):
            protocol.connection_lost(None)
