"""One connection to one node."""

import asyncio
import re
import selectors
import socket
import ssl
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from typing import Any, cast

from .._wire import _codec, _details
from ..errors import Reason
from . import _user
from ._forks import ForkGuard
from ._green import GreenSelector
from ._settings import Settings, split_address

_NEXT_ADDRESS_SECONDS = 0.25  # RFC 8305
_READ_BYTES = 256 << 10
_NUMERIC_HOST = re.compile(r"[0-9.]+|[^:]*:.*")


class LinkError(Exception):
    """A node cannot be used. `denial` is set if another attempt would fail in the same way."""

    def __init__(self, why: str, denial: Reason | None = None) -> None:
        super().__init__(why)
        self.denial = denial


class Link(asyncio.BufferedProtocol):
    """Collects frames to send, and passes received ones to `receiver`. Confined to the thread of its event loop."""

    welcome: _codec.Welcome
    _transport: asyncio.Transport

    def __init__(self, address: str) -> None:
        self.address = address
        #: Node id and address of the leader, as this node reported them last.
        self.leader = ("", "")
        #: The term of the last leader that this node has named.
        self.led_term = 0
        #: The key of the hello, if any.
        self.access_key = ""
        self.heard = self.closed = False
        self.receiver: Callable[[list[bytes]], None] = lambda bodies: None
        self.on_close: Callable[[], None] = lambda: None
        self._greeting: asyncio.Future[LinkError | None] = asyncio.get_running_loop().create_future()
        #: Without it asyncio allocates as much for each read, which takes three system calls and a page fault.
        self._buffer = memoryview(bytearray(_READ_BYTES))
        self._received = b""
        self._unsent: list[bytes] = []

    @classmethod
    async def open(cls, address: str, settings: Settings, timeout: float) -> "Link":
        """Returns a link whose node is ready for requests, or raises LinkError."""
        link = cls(address)
        try:
            await asyncio.wait_for(link._connect(settings), timeout)
        except BaseException as error:
            link.close()
            if isinstance(error, asyncio.TimeoutError):
                raise LinkError(f"{address} does not answer") from None
            if isinstance(error, ssl.SSLCertVerificationError):
                raise LinkError(f"{address} is not trusted: {error.verify_message}", Reason.ACCESS_DENIED) from None
            if isinstance(error, ssl.SSLError) and error.reason == "WRONG_VERSION_NUMBER":
                raise LinkError(f"{address} does not use TLS; connect without credentials", Reason.ACCESS_DENIED) from None
            if isinstance(error, (OSError, UnicodeError)):
                raise LinkError(f"cannot connect to {address}: {error}") from None
            raise
        return link

    async def _connect(self, settings: Settings) -> None:
        tls = settings.tls
        context = tls.context() if tls else None
        host, port = split_address(self.address)
        # Without a delay, a silent address would use up the timeout of each attempt. Only one of the connections gets any data.
        delay = None if _NUMERIC_HOST.fullmatch(host) else _NEXT_ADDRESS_SECONDS
        await asyncio.get_running_loop().create_connection(lambda: self, host, port, ssl=context, happy_eyeballs_delay=delay)
        if self.closed:
            raise LinkError(f"{self.address} closed the connection")
        self.access_key = tls.current_key() if tls else ""
        if tls and (why := tls.objection(self._transport.get_extra_info("ssl_object").getpeercert(binary_form=True))):
            raise LinkError(f"{self.address}: {why}", Reason.ACCESS_DENIED)
        # The proof takes the place of the name, which nodes of every version accept. A reset connection has no peer.
        peer = self._transport.get_extra_info("peername")
        name = (peer and _user.proof(peer[0], peer[1])) or "ftqueue-python"
        self._transport.write(_codec.hello(name, self.access_key))
        if error := await self._greeting:
            raise error

    def send(self, frame: bytes) -> None:
        self._unsent.append(frame)

    def flush(self) -> None:
        if self._unsent and not self._transport.is_closing():
            self._transport.write(b"".join(self._unsent))
        self._unsent.clear()

    def close(self, why: str = "closed the connection", denial: Reason | None = None) -> None:
        """Closes it and calls `on_close` at once; later calls do nothing."""
        if not self.closed:
            self.closed = True
            if hasattr(self, "_transport"):
                self._transport.abort()
            if not self._greeting.done():
                self._greeting.set_result(LinkError(f"{self.address} {why}", denial))
            self.on_close()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)

    def connection_lost(self, exc: Exception | None) -> None:
        self.close()

    def get_buffer(self, sizehint: int) -> memoryview:
        return self._buffer

    def buffer_updated(self, nbytes: int) -> None:
        self.data_received(self._buffer[:nbytes])

    def data_received(self, data: bytes | memoryview) -> None:
        self.heard = True
        try:
            bodies, self._received = _codec.split_frames(self._received + data)
            self.receiver(bodies)
            for body in bodies:
                if body[0] != _codec.ANSWER:
                    self._read_notice(body)
        except _codec.MALFORMED as error:
            self.close(f"does not speak the binary protocol ({error}); use the node's binary port")

    def _read_notice(self, body: bytes) -> None:
        if body[0] == _codec.WELCOME:
            self.welcome = _codec.read_welcome(body)
        elif body[0] == _codec.LEADER and hasattr(self, "welcome"):
            self.leader = _codec.read_leader(body)
            self.led_term = _codec.read_term(body) if self.leader[0] else self.led_term
            if not self._greeting.done():
                self._greeting.set_result(None)
        elif body[0] == _codec.GOODBYE:
            reason, hint = _details.read_rejection(body[1:])
            denied = reason in (Reason.ACCESS_DENIED, Reason.UNSUPPORTED_VERSION)
            self.close(f"refuses this client: {hint}", Reason.ACCESS_DENIED if denied else None)


def _run_for(future: "Future[Any]", function: Callable[[], object]) -> None:
    if future.set_running_or_notify_cancel():
        try:
            future.set_result(function())
        except Exception as error:
            future.set_exception(error)


class ClientLoop(asyncio.SelectorEventLoop):
    """An event loop that still resolves host names while the interpreter exits, when executors accept no more work."""

    def __init__(self, green_library: str) -> None:
        self._green = GreenSelector(green_library) if green_library else None
        # Not epoll: a forked child would share its state with the parent. Eventlet removes poll even if it leaves threads alone.
        self._watcher = self._green or getattr(selectors, "PollSelector", selectors.SelectSelector)()
        super().__init__(self._watcher)
        self.fork_guard = ForkGuard(self)

    def watched_files(self) -> list[Any]:
        """Returns the file descriptors of its connections. For any thread but its own."""
        with self.fork_guard.paused():
            return list(self._watcher.get_map() or ())

    def running(self) -> AbstractContextManager[None]:
        """Must surround each run of the loop."""
        return self._green.running() if self._green else nullcontext()

    async def getaddrinfo(self, host: Any, port: Any, *, family: int = 0, type: int = 0, proto: int = 0, flags: int = 0) -> Any:
        # By position, since eventlet's function has other names for its parameters.
        look_up = partial(socket.getaddrinfo, host, port, family, type, proto, flags)
        if self._green:
            # The queue of an executor can block all greenlets.
            found: Future[Any] = Future()
            threading.Thread(target=_run_for, args=(found, look_up), daemon=True).start()
            return await asyncio.wrap_future(found)
        try:
            return await self.run_in_executor(None, self.fork_guard.call, look_up)
        except RuntimeError:
            return look_up()
