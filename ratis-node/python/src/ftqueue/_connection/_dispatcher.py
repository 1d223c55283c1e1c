"""Gets requests answered: sends each again under the same number until the cluster answers or its deadline passes."""

import asyncio
import logging
import math
from collections import deque
from collections.abc import Callable
from itertools import count
from uuid import UUID

from .._wire import _codec, _crc32c, _details
from ..commands import Command
from ..errors import FtqError, Reason
from ._overload import DrainRate
from ._reads import UnsentReads
from ._route import Route
from ._session import Callback, Refusal, Request, Session
from ._settings import Settings
from ._unread import UnreadFailures

#: A node lets no smaller request wait for a turn.
BULK_BYTES = 32 << 10

_TICK_SECONDS = 0.05
_RETRY_SECONDS = 0.01
#: The pause doubles while the cluster answers BUSY, up to this multiple.
_MOST_RETRY_FACTOR = 50
_SILENCE_SECONDS = 2.0
#: After this silence other nodes are asked who leads: by default just before they can have elected one.
_SUSPICIOUS_SECONDS = 0.2
_SLOWEST_BYTES_PER_SECOND = 100_000
_KEEP_ALIVE_SECONDS = 3600
_WARN_SECONDS = 5
# Sessions with an unknown outcome stay open for a day, so a client opens at most 100 at once and then one every 30 seconds.
_SESSIONS_AT_ONCE, _SECONDS_PER_SESSION = 100, 30
_CLOSED = Refusal(Reason.NO_LEADER, "the client is closed")
_NO_COMMAND = Command(b"", bytes)

log = logging.getLogger("ftqueue")


def _ignore(value: object, error: BaseException | None) -> None:
    pass


def _opens_own_session(request: Request) -> bool:
    return request.kind == _codec.OPEN and request.command is _NO_COMMAND


class Dispatcher:
    """Confined to the thread of its event loop. It connects when there is something to send.

    Numbers keep commands in order. A read has none, so it is sent when the commands before it have ended. Deadlines rise in the
    order of the calls, and so also tell which request came first.
    """

    def __init__(self, settings: Settings, loop: asyncio.AbstractEventLoop) -> None:
        self._loop, self._timeout = loop, settings.timeout
        self._route = Route(settings, self)
        self._session = Session()
        self._drain = DrainRate()
        self.unread = UnreadFailures(loop)
        #: Requests from a reserved place on, or after `_barrier`, which is a read that holds them back.
        self._held_back: deque[Request] = deque()
        self._barrier: Request | None = None
        #: Reads, requests about the session, and commands that are asked for by their id.
        self._unnumbered: dict[Request, None] = {}
        self._unsent_unnumbered: list[Request] = []
        self._unsent_reads = UnsentReads()
        #: By correlation, oldest attempt first.
        self._in_flight: dict[int, Request] = {}
        self._awaits: dict[int, Callable[[int], None]] = {}
        self._checks: dict[int, Callable[[bytes], None]] = {}
        self._holds: dict[int, Callable[[bytes | Refusal | None], None]] = {}
        self._correlations = count(1)
        self._why_unsent = Refusal(Reason.NO_LEADER, "no node answered in time; tried " + ", ".join(settings.addresses))
        self._opening = self._opening_counts = self._retrying = self._ticking = self.closed = False
        self._retry_factor = 1
        #: How often another cluster has taken the place of this client's. A request id means nothing there.
        self.replacements = 0
        #: Of the request that was executed last.
        self.last_position = _codec.NO_POSITION
        self._sessions_used_until = self._quiet_seconds = self._unconnected_seconds = 0.0
        loop.call_later(_KEEP_ALIVE_SECONDS, self._keep_alive)

    def add(self, request: Request, place: Request | None = None) -> None:
        """Accepts a request, last or at a reserved place; `flush` sends it. A command that has its number already is an ask."""
        if place and place.callback and place.command is _NO_COMMAND:
            place.command, place.callback = request.command, request.callback
            return
        request.deadline = self._loop.time() + self._timeout
        if self.closed:
            request.finish(None, _CLOSED.error())
        elif (self._held_back or self._barrier or request.command is _NO_COMMAND) and not request.number:
            self._held_back.append(request)
        else:
            self._admit(request)

    def reserve(self) -> Request:
        """Returns the place of a command that is not known yet. Later requests wait until `add` or `vacate` gets it."""
        place = Request(_codec.COMMAND, _NO_COMMAND, _ignore)
        self.add(place)
        return place

    def vacate(self, place: Request) -> None:
        """Gives a place up, unless a command has it."""
        if place.command is _NO_COMMAND:
            place.finish(None, None)

    def _admit(self, request: Request) -> None:
        if request.kind == _codec.COMMAND and not request.number:
            self._session.unsent.append(request)
            self._drain.last_deadline = request.deadline
        else:
            self._unnumbered[request] = None
            if request.kind == _codec.READ:
                self._unsent_reads.add(request)
            else:
                self._unsent_unnumbered.append(request)
            if request.holds_back:
                self._barrier = request

    def _admit_held_back(self) -> None:
        held_back = self._held_back
        while not (self._barrier and self._barrier.callback):
            self._barrier = None
            if not held_back or (held_back[0].command is _NO_COMMAND and held_back[0].callback):
                return
            if (request := held_back.popleft()).callback:
                self._admit(request)

    def flush(self) -> None:
        """Sends all new requests with one system call."""
        session = self._session
        self._admit_held_back()
        if self._route.is_ready():
            if session.unsent and not session.id and not self._opening:
                self._open_session()
            unsent, self._unsent_unnumbered = self._unsent_unnumbered, []
            if self._unsent_reads:
                unsent += self._unsent_reads.release(session.earliest_deadline(with_lazy=False))
            for each in unsent:
                self._send(each)
            lazy = False
            while self._may_send_next() and (request := session.next_to_send(self.replacements)):
                self._send(request)
                lazy |= request.lazy
            if lazy and self._unsent_reads:
                for each in self._unsent_reads.release(session.earliest_deadline(with_lazy=False)):
                    self._send(each)
        self._route.flush()
        if not self._ticking and self._is_busy():
            self._ticking = True
            self._loop.call_later(_TICK_SECONDS, self._tick)
            self._route.open()

    def _may_send_next(self) -> bool:
        """Otherwise the next tick tries again, and this thread can extend leases meanwhile."""
        unsent = self._session.unsent
        return bool(unsent) and not _crc32c.would_compete(len(unsent[0].command.encoded))

    def await_item(self, queue: bytes, after_index: int, ticket: int, wake: Callable[[int], None]) -> int:
        """Has `wake` called with a ticket when the queue may have an item or the link is lost. Returns an id, or 0."""
        return self._await(lambda correlation: _codec.await_item(correlation, after_index, ticket, queue), wake)

    def await_end(self, query: bytes, wake: Callable[[int], None]) -> int:
        """Like `await_item`, for the end of the item or batch of a query."""
        return self._await(lambda correlation: _codec.await_end(correlation, query), wake)

    def _await(self, frame: Callable[[int], bytes], wake: Callable[[int], None]) -> int:
        if not self._route.is_ready():
            return 0
        correlation = next(self._correlations)
        self._awaits[correlation] = wake
        self._route.send(frame(correlation))
        return correlation

    def check_await(self, correlation: int, answered: Callable[[bytes], None]) -> None:
        """Has `answered` called with the state of the wait, unless the node is silent."""
        if correlation in self._awaits:
            self._checks[correlation] = answered
            self._route.send(_codec.check_await(correlation))

    def is_connected(self) -> bool:
        """Tells whether a wait can be registered, and `hold` be called, now."""
        return self._route.is_ready()

    def is_served(self) -> bool:
        """Tells whether a command would be sent at once, in a session that is open."""
        return self._route.is_ready() and bool(self._session.id) and not self._session.leaving

    def has_backlog(self, size: int) -> bool:
        """Tells whether a new command would follow so many unanswered bytes, or a full window."""
        session = self._session
        if len(session.outstanding) + len(session.unsent) + len(self._held_back) >= session.window.size:
            return True
        # A request whose time is up can still be in the socket.
        ahead = {*session.outstanding, *session.unsent, *self._held_back, *self._unnumbered, *self._in_flight.values()}
        return sum(len(each.command.encoded) for each in ahead) >= size

    def is_sending(self, request_id: str) -> bool:
        """Tells whether an attempt of this request may still reach the cluster, although its caller has stopped waiting."""
        return any(each.id == request_id for each in (*self._session.outstanding, *self._in_flight.values()))

    def connect(self) -> None:
        """Begins to connect, although no request waits."""
        self._route.open()

    def whereabouts(self) -> tuple[list[str], UUID | None]:
        """Returns the known addresses, the connected one first, and the id of their cluster."""
        return self._route.whereabouts()

    def hold(self, awaits: list[int], take: Request, answered: Callable[[bytes | Refusal | None], None]) -> Callable[[], object]:
        """Lets the node submit a take behind a push. Then `answered` gets its reply. Returns what forgets `answered`."""
        correlation = next(self._correlations)
        self._holds[correlation] = answered
        self._route.send(_codec.hold(correlation, awaits, take.session, take.number, take.command.encoded))
        return lambda: self._holds.pop(correlation, None)

    def cancel_await(self, correlation: int) -> None:
        self._checks.pop(correlation, None)
        if self._awaits.pop(correlation, None):
            self._route.send(_codec.cancel_await(correlation))

    async def close(self, seconds: float) -> None:
        """Waits for outstanding answers and for the end of the session. Ends all requests after `seconds` without progress."""
        self.closed, session = True, self._session
        await self._wait_until_idle(seconds)
        if session.id and not session.leaving and not self._is_busy():
            self._add_own(_codec.CLOSE, _ignore)
            self.flush()
            await self._wait_until_idle(seconds)
        self._route.close()
        self._why_unsent = _CLOSED
        self.unread.report()
        requests = (*session.outstanding, *session.unsent, *self._unnumbered, *self._held_back)
        dropped = [each for each in requests if each.callback and each.kind == _codec.COMMAND]
        self._expire(math.inf)
        self.unread.discard()
        if dropped:
            unknown = sum(each.told_unknown for each in dropped)
            line = "the client was closed before all commands were answered; not executed: %d, outcome unknown: %d"
            log.warning(line, len(dropped) - unknown, unknown)

    def abort(self, why: str) -> None:
        """Ends all requests now, since the loop no longer runs."""
        self.closed, self._why_unsent = True, Refusal(Reason.NO_LEADER, why)
        self._expire(math.inf)
        self._route.close()

    async def _wait_until_idle(self, seconds: float) -> None:
        fewest, deadline = math.inf, math.inf
        while pending := self.pending():
            if pending < fewest:
                fewest, deadline = pending, self._loop.time() + seconds
            elif self._loop.time() >= deadline:
                return
            # An event would cost each request time.
            await asyncio.sleep(0.002)

    def pending(self) -> int:
        """Returns how many requests have not ended. Any thread may call it."""
        return len(self._session.unsent) + len(self._session.outstanding) + len(self._unnumbered) + len(self._held_back)

    def _is_busy(self) -> bool:
        return self.pending() > 0

    def _add_own(self, kind: int, callback: Callback) -> None:
        request = Request(kind, _NO_COMMAND, callback)
        request.session, request.deadline = self._session.id or _codec.NO_POSITION, self._loop.time() + self._timeout
        self._admit(request)

    def _open_session(self) -> None:
        def opened(position: bytes | None, error: BaseException | None) -> None:
            self._opening, self._session.id = False, position

        self._opening = True
        self._add_own(_codec.OPEN, opened)

    def _keep_alive(self) -> None:
        if self._session.id and not self.closed:
            self._add_own(_codec.KEEP_ALIVE, _ignore)
            self.flush()
        self._loop.call_later(_KEEP_ALIVE_SECONDS, self._keep_alive)

    def _send(self, request: Request) -> None:
        if request.settled or request.in_flight or request.abandoned:
            return
        request.sent_at = self._loop.time()
        if _opens_own_session(request) and not self._may_open_session(request.sent_at):
            self._why_unsent = Refusal(
                Reason.BUSY, "too many sessions of this client have unknown outcomes; it opens one in 30 s"
            )
            self._retry_soon()
            return
        correlation, encoded = next(self._correlations), request.command.encoded
        self._in_flight[correlation] = request
        request.in_flight = True
        if request.kind == _codec.STATUS:
            self._route.send(_codec.ask_status(correlation))
            return
        if len(encoded) >= BULK_BYTES:
            # Its checksum takes milliseconds, so earlier requests leave first.
            self._route.flush()
        acknowledged = request.acknowledged if request in self._unnumbered else self._session.acknowledged
        lazy, machine = request.lazy, request.command._machine
        self._route.send(
            _codec.submit(correlation, request.kind, request.session, request.number, acknowledged, encoded, lazy, machine)
        )

    def _may_open_session(self, now: float) -> bool:
        if self._sessions_used_until - now > (_SESSIONS_AT_ONCE - 1) * _SECONDS_PER_SESSION:
            return False
        # Without a leader, only an answer counts. The client leaves such nodes again and again without their refusal.
        self._opening_counts = False
        self._count_opening(self._route.is_led())
        return True

    def _count_opening(self, counts: bool) -> None:
        """Sets whether the last attempt to open a session may have done so."""
        if counts != self._opening_counts:
            self._opening_counts = counts
            change = _SECONDS_PER_SESSION if counts else -_SECONDS_PER_SESSION
            self._sessions_used_until = max(self._sessions_used_until, self._loop.time()) + change

    def _retry_soon(self, busy: bool = False) -> None:
        def retry() -> None:
            self._retrying = False
            self.send_all()

        if not self._retrying:
            self._retrying = True
            self._loop.call_later(_RETRY_SECONDS * (self._retry_factor if busy else 1), retry)
            if busy:
                self._retry_factor = min(2 * self._retry_factor, _MOST_RETRY_FACTOR)

    def _tick(self) -> None:
        self._expire(self._loop.time())
        if self._is_silent():
            self._route.leave("the node is silent")
        elif self._in_flight:
            self._route.seek_newer_leader(self._quiet_seconds >= _SUSPICIOUS_SECONDS)
        self._ticking = False
        self.flush()
        if not self._ticking:
            self._route.rest()
        elif not self._route.is_ready():
            before, self._unconnected_seconds = self._unconnected_seconds, self._unconnected_seconds + _TICK_SECONDS
            if before < _WARN_SECONDS <= self._unconnected_seconds:
                log.warning("%s; still trying", self._why_unsent.hint)

    def _is_silent(self) -> bool:
        # Counts ticks, not time: a process that was paused has not read what arrived meanwhile.
        heard = self._route.take_heard()
        self._quiet_seconds = self._quiet_seconds + _TICK_SECONDS if self._in_flight and not heard else 0
        if not self._in_flight:
            return False
        waited = self._loop.time() - next(iter(self._in_flight.values())).sent_at
        sending = [len(each.command.encoded) / _SLOWEST_BYTES_PER_SECOND for each in self._in_flight.values()]
        return self._quiet_seconds > _SILENCE_SECONDS + sending[0] or waited > 5 * _SILENCE_SECONDS + sum(sending)

    def _expire(self, now: float) -> None:
        self._session.expire(now, self._why_unsent)
        for request in [each for each in self._unnumbered if each.deadline <= now]:
            self._end_unnumbered(request)
        while self._held_back and self._held_back[0].deadline <= now:
            self._held_back.popleft().end_unexecuted(self._why_unsent)

    def _end_unnumbered(self, request: Request) -> None:
        del self._unnumbered[request]
        self._unsent_reads.discard(request)
        request.abandoned = True
        if request.number:
            request.end_unknown("no answer in time")
        else:
            request.end_unexecuted(self._why_unsent)

    # What the route reports.

    def send_all(self) -> None:
        """Sends again what has no answer and is not in flight, oldest first, and then what is new."""
        if self._route.is_ready():
            self._unconnected_seconds = 0
            self._session.withdraw()
            for request in [*self._unnumbered, *(() if self._session.withdrawing else self._session.outstanding)]:
                if request not in self._unsent_reads:
                    self._send(request)
        self.flush()

    def answered(self, correlation: int, status: int, position: bytes, reply: bytes) -> None:
        rejection = self._refusal(status, position, reply) if status in (_codec.REJECTED, _codec.REJECTED_WITH_DETAIL) else None
        request = self._in_flight.pop(correlation, None)
        if status == _codec.APPLIED and position != _codec.NO_POSITION:
            self.last_position = position
        if request is None and correlation in self._holds:
            self._holds.pop(correlation)(reply if status == _codec.APPLIED else rejection)
        if request is None and correlation in self._checks:
            self._checks.pop(correlation)(reply)
        if request is None or request.abandoned:
            return
        request.in_flight = False
        if _opens_own_session(request):
            self._count_opening(not rejection)
        if not rejection or rejection.reason not in (Reason.BUSY, Reason.OUT_OF_ORDER):
            self._retry_factor = 1
            now, session = self._loop.time(), self._session
            executed = request.number > 0 and (rejection.log_index > 0 if rejection else status == _codec.APPLIED)
            too_many = executed and self._drain.answered(now, len(session.unsent), self._timeout)
            session.shed_if_full(now + self._timeout / 5, too_many)
        if status == _codec.APPLIED:
            self._applied(request, position, reply)
        elif rejection:
            self._rejected(request, rejection)
        else:
            request.uncertain = True
            self._retry_soon()
        if self._session.withdrawing:
            self._session.withdraw()
            self._retry_soon()

    def _refusal(self, status: int, position: bytes, reply: bytes) -> Refusal:
        reader = _codec.Reader(reply)
        detail, step = _details.decode(reader.sized(2) if status == _codec.REJECTED_WITH_DETAIL else b"")
        reason, hint = _details.read_rejection(reply[reader.at :])
        return Refusal(reason, hint, _codec.POSITION.unpack(position)[0], detail, step)

    def _applied(self, request: Request, position: bytes, reply: bytes) -> None:
        request.settled = True
        self._unnumbered.pop(request, None)
        try:
            value = position if request.kind == _codec.OPEN else request.command.decode(reply)
        except _codec.MALFORMED as error:
            request.finish(None, FtqError(f"the operation was executed, but its reply cannot be decoded: {error}"))
        else:
            request.finish(value, None)
        self._session.advance()

    def _rejected(self, request: Request, refusal: Refusal) -> None:
        in_session = request not in self._unnumbered
        if refusal.reason.retryable or (in_session and refusal.reason is Reason.OUT_OF_ORDER):
            request.last_refusal = self._why_unsent = refusal
            self._retry_soon(refusal.reason is Reason.BUSY)
            if refusal.reason in (Reason.NO_LEADER, Reason.STOPPING):
                self._route.leave(refusal.hint)
            elif in_session and refusal.reason is Reason.BUSY:
                self._session.window.refused(request.number - self._session.acknowledged)
        elif in_session:
            self._session.rejected(request, refusal)
        else:
            del self._unnumbered[request]
            request.rejected(refusal)
            if _opens_own_session(request):
                self._session.refuse_unsent(refusal)

    def item_ready(self, correlation: int, ticket: int) -> None:
        if wake := self._awaits.get(correlation):
            wake(ticket)

    def is_quiet(self) -> bool:
        return not self._in_flight

    def link_lost(self) -> None:
        for request in self._in_flight.values():
            request.in_flight, request.uncertain = False, True
        self._in_flight.clear()
        while self._awaits:
            self._awaits.popitem()[1](0)
        if self._is_busy():
            self._route.open()

    def cluster_replaced(self) -> None:
        self.replacements += 1
        self.last_position = _codec.NO_POSITION
        self._session.forget()
        for request in [each for each in self._unnumbered if each.session != _codec.NO_POSITION]:
            del self._unnumbered[request]
            request.forget()

    def unreachable(self, why: str) -> None:
        self._why_unsent = Refusal(Reason.NO_LEADER, f"no node serves; {why}")

    def denied(self, reason: Reason, why: str) -> None:
        """Ends what was certainly not executed, since no node accepts this client."""
        self._why_unsent = Refusal(reason, why)
        for request in list(self._unnumbered):
            request.last_refusal = self._why_unsent
            self._end_unnumbered(request)
        self._session.refuse_unsent(self._why_unsent)
        while self._held_back:
            self._held_back.popleft().end_unexecuted(self._why_unsent)
