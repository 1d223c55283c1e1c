"""The messages between a worker and a handler process. Each is a length and a pickle; no pickle comes from a queue.

    worker                 handler process
                      <-   Started
    WorkItem          ->
                      <-   any number of messages about the run: Limits, CANCELLABLE, Wake, Question, IsRelayed
                      <-   Answer
    Report            ->   only if the answer `holds_failure`
                      <-   REPORTED
    EXIT              ->

A second pipe carries each Interrupt and the Response to each Question, since the process does not read the first during a job.
"""

import asyncio
import pickle
import socket
import threading
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from .._outbox.tables import Outbox
from .._wire._codec import sized
from ..commands import Command
from ..items import Lease
from ._messages import Message, Verdict

EXIT, REPORTED = "exit", "reported"
_READ_BYTES = 1 << 16


class Started(NamedTuple):
    """`failure` says why the process cannot handle items, or is empty."""

    failure: str


class Answer(NamedTuple):
    """How a handler has ended: with a failure, or with its output."""

    raised: BaseException | None
    steps: Sequence[Command[Any]]
    value: bytes | None
    returned_text: bool
    task_failed: bool
    holds_failure: bool


class Question(NamedTuple):
    """A message of the job with this lease. A thread of an earlier job may still send one."""

    number: int
    lease: Lease
    message: Message


class IsRelayed(NamedTuple):
    """Asks for the worker's answer to `relays.relayed`."""

    number: int
    found: Outbox
    patiently: bool


class Response(NamedTuple):
    number: int
    verdict: Verdict | tuple[Outbox, bool]


class Interrupt(NamedTuple):
    """Cancels the coroutine of the job with this lease. `withdrawn` is that of its Run."""

    lease: Lease
    withdrawn: bool


class Report(NamedTuple):
    """The last job is dead, and its process logs this line."""

    line: str


def _encode(message: object) -> bytes:
    return sized(4, pickle.dumps(message, pickle.HIGHEST_PROTOCOL))


def _pop(received: bytearray) -> Any:
    """Removes and returns the first message; None unless it is whole."""
    end = 4 + int.from_bytes(received[:4], "big")
    if len(received) < end:
        return None
    message = pickle.loads(received[4:end])
    del received[:end]
    return message


class BlockingPipe:
    """An end for a thread that may wait. Any thread may send, and one receives."""

    def __init__(self, end: socket.socket) -> None:
        # The program may have set a default timeout.
        end.setblocking(True)
        self.socket, self._received, self._sending = end, bytearray(), threading.Lock()

    def send(self, message: object) -> None:
        with self._sending:
            self.socket.sendall(_encode(message))

    def receive(self) -> Any:
        """Raises EOFError or ConnectionError if the other end is closed."""
        while (message := _pop(self._received)) is None:
            if not (data := self.socket.recv(_READ_BYTES)):
                raise EOFError
            self._received += data
        return message


class LoopPipe:
    """An end that never blocks, confined to the thread of an event loop."""

    def __init__(self, loop: asyncio.AbstractEventLoop, end: socket.socket, receive: Callable[[Any], None]) -> None:
        end.setblocking(False)
        self._loop, self._socket, self._receive = loop, end, receive
        self._received, self._unsent = bytearray(), bytearray()
        loop.add_reader(end, self._read)

    def send(self, message: object) -> bool:
        """Returns False if the other end is known to be closed."""
        self._unsent += _encode(message)
        return self._write()

    def close(self) -> None:
        """Delivers the messages that have arrived first."""
        while self._read():
            pass
        self._loop.remove_reader(self._socket)
        self._loop.remove_writer(self._socket)
        self._socket.close()

    def _write(self) -> bool:
        try:
            del self._unsent[: self._socket.send(self._unsent)]
        except BlockingIOError:
            pass
        except OSError:
            self._unsent.clear()
            return False
        if self._unsent:
            self._loop.add_writer(self._socket, self._write_more)
        return True

    def _write_more(self) -> None:
        self._loop.remove_writer(self._socket)
        self._write()

    def _read(self) -> bool:
        try:
            data = self._socket.recv(_READ_BYTES)
        except BlockingIOError:
            return False
        except OSError:
            data = b""
        if not data:
            self._loop.remove_reader(self._socket)
        self._received += data
        while (message := _pop(self._received)) is not None:
            self._receive(message)
        return bool(data)
