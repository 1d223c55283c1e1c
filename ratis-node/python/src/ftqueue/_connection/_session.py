"""Numbers the commands of a client so that each is executed at most once. No I/O and no clock; confined to one thread."""

import math
import re
from collections import deque
from collections.abc import Callable
from itertools import chain
from typing import Any, NamedTuple

from .._wire import _codec
from ..commands import Command
from ..errors import Detail, FtqError, OutcomeUnknownError, Reason, RejectedError, UnavailableError
from ._overload import SendWindow

#: Receives a result and None, or None and an error.
Callback = Callable[[Any, BaseException | None], None]

MAX_OUTSTANDING = 256
#: The connected node answers it without the log. It needs no right, and works at every level.
NODE_STATUS = Command(b"", _codec.read_status)


class Refusal(NamedTuple):
    """Why an attempt was not executed. `log_index` is 0 if it never entered the log."""

    reason: Reason
    hint: str
    log_index: int = 0
    detail: Detail = None
    step: int = 0

    def error(self) -> FtqError:
        return UnavailableError(self.hint) if self.reason is Reason.NO_LEADER else RejectedError(*self)


class Request:
    """One operation, through all of its attempts."""

    session = _codec.NO_POSITION
    number = 0
    #: The answers that it acknowledges, if its session is not the client's own.
    acknowledged = 0
    deadline = 0.0
    sent_at = 0.0
    in_flight = False
    #: An earlier attempt ended without an answer.
    uncertain = False
    #: The cluster has answered, so it is not sent again.
    settled = False
    #: It was rejected for good without using its number.
    withdrawn = False
    told_unknown = False
    #: Answers to it are ignored.
    abandoned = False
    #: Its caller no longer waits, so it gets no new number.
    given_up = False
    last_refusal: Refusal | None = None
    #: A read whose caller goes on meanwhile, so that later requests have to wait for its end.
    holds_back = False
    #: For a worker's command with a lease: the client's `replacements` at the take.
    #: In a later cluster, another item can have the same lease.
    lease_from: int | None = None
    #: A worker's acknowledgement that may wait for the next log entry. Reads wait only until it is sent.
    lazy = False

    def __init__(self, kind: int, command: Command[Any], callback: Callback) -> None:
        self.kind, self.command = kind, command
        #: None once the caller has its result.
        self.callback: Callback | None = callback

    @classmethod
    def of(cls, command: Command[Any], callback: Callback, request_id: str | None = None, holds_back: bool = False) -> "Request":
        """Returns a new request, or with an id one that asks for the outcome of an earlier one."""
        kind = _codec.STATUS if command is NODE_STATUS else _codec.READ if command.is_query else _codec.COMMAND
        request = cls(kind, command, callback)
        request.holds_back = holds_back and command.is_query
        if request_id is not None:
            parts = re.fullmatch(r"([0-9]{1,18})-([0-9]{1,9})\.([1-9][0-9]{0,17})", request_id)
            if not parts or command.is_query:
                raise ValueError("ask needs a request id such as 5-0.2, and the command that was sent under it")
            request.session = _codec.POSITION.pack(int(parts[1]), int(parts[2]))
            request.number, request.uncertain = int(parts[3]), True
        return request

    @property
    def id(self) -> str:
        return "{}-{}.{}".format(*_codec.POSITION.unpack(self.session), self.number)

    @property
    def may_have_happened(self) -> bool:
        return self.settled or self.uncertain or self.in_flight

    def finish(self, value: Any, error: BaseException | None) -> None:
        callback, self.callback = self.callback, None
        if callback:
            callback(value, error)

    def rejected(self, refusal: Refusal) -> None:
        """Ends it with the cluster's final rejection, unless that says nothing about earlier attempts."""
        self.settled, self.last_refusal = True, refusal
        conclusive = refusal.log_index and refusal.reason not in (Reason.SESSION_EXPIRED, Reason.OUT_OF_ORDER, Reason.NO_SPACE)
        if self.number and self.uncertain and not conclusive:
            self.end_unknown("the retry was rejected")
        else:
            self.finish(None, refusal.error())

    def end_unexecuted(self, otherwise: Refusal) -> None:
        self.finish(None, (self.last_refusal or otherwise).error())

    def forget(self) -> None:
        """Ends it as unknown under an id that no session has: in the new cluster its own id may be another client's."""
        self.session, self.last_refusal = _codec.NO_POSITION, Refusal(Reason.SESSION_EXPIRED, "the cluster was replaced")
        self.abandoned = True
        self.end_unknown("it may have reached the former cluster")

    def give_up(self, cause: str) -> FtqError:
        """For the caller's thread, if the engine does not end it in time. Returns an error that stays true."""
        self.given_up = True
        return self._unknown(cause) if self.number else UnavailableError(cause)

    def end_unknown(self, cause: str) -> None:
        self.finish(None, self._unknown(cause))

    def _unknown(self, cause: str) -> OutcomeUnknownError:
        self.told_unknown = True
        refusal = self.last_refusal
        cause += f"; last answer: {refusal.reason.name}: {refusal.hint}" if refusal else ""
        return OutcomeUnknownError(cause, self.id, self.command, refusal.reason if refusal else None)


class Session:
    """The commands of a client in order. Each gets its number when it is first sent.

    `outstanding` has exactly the numbers after `acknowledged`. A number whose outcome was reported as unknown is never
    acknowledged or used again, so that it can be asked for. Later commands go into a new session, once all that were sent in
    this one have ended.
    """

    def __init__(self) -> None:
        self.unsent: deque[Request] = deque()
        self.outstanding: deque[Request] = deque()
        #: A command has missed its deadline, and commands have been waiting to be sent ever since.
        self._behind = False
        self.window = SendWindow(MAX_OUTSTANDING)
        self._reset()

    def _reset(self) -> None:
        self.outstanding.clear()
        self.id: bytes | None = None
        self.acknowledged = 0
        #: No further number is given in this session.
        self.leaving = False
        #: Nothing is sent until the number of a withdrawn request is free.
        self.withdrawing = False
        self._expired = False

    def next_to_send(self, replacements: int = 0) -> Request | None:
        """Numbers and returns the next command; None if there is none or it has to wait."""
        while self.unsent and self.id and not (self.leaving or self.withdrawing) and len(self.outstanding) < self.window.size:
            request = self.unsent.popleft()
            self._behind &= bool(self.unsent)
            if request.lease_from not in (None, replacements):
                request.finish(None, Refusal(Reason.LEASE_LOST, "the cluster was restored or replaced since the take").error())
                continue
            request.session, request.number = self.id, self.acknowledged + len(self.outstanding) + 1
            # Checked after the number is set: `give_up` does both in the other order, so one of the two sees the other.
            if not request.given_up:
                self.outstanding.append(request)
                return request
            request.finish(None, UnavailableError("its caller has given up"))
        return None

    def earliest_deadline(self, with_lazy: bool = True) -> float:
        """Returns the deadline of the oldest command that has not ended, or infinity."""
        commands = chain(self.outstanding, self.unsent)
        return next(
            (each.deadline for each in commands if each.callback and (with_lazy or not (each.lazy and each.in_flight))), math.inf
        )

    def rejected(self, request: Request, refusal: Refusal) -> None:
        """Handles a rejection that is not retryable."""
        if not refusal.log_index:
            request.last_refusal, request.withdrawn, self.withdrawing = refusal, True, True
            return
        expired = refusal.reason is Reason.SESSION_EXPIRED
        if expired:
            self._expired = self.leaving = True
        if not expired or request.uncertain:
            request.rejected(refusal)
        self.leaving |= request.told_unknown
        self.advance()

    def advance(self) -> None:
        """Acknowledges the answers that callers have received."""
        outstanding = self.outstanding
        while outstanding and outstanding[0].settled and not outstanding[0].told_unknown:
            outstanding.popleft()
            self.acknowledged += 1
            self.window.answered(not outstanding and not self.unsent)
        self.leaving |= bool(outstanding) and outstanding[0].told_unknown
        if self.leaving:
            self._leave_when_all_have_ended()

    def forget(self) -> None:
        """Starts a new session in another cluster. Only commands that were certainly not executed are sent there."""
        for request in reversed(self.outstanding):
            if request.may_have_happened:
                request.forget()
            else:
                self._take_back(request)
        self._reset()

    def withdraw(self) -> None:
        """Ends withdrawn requests and renumbers those after them, once no attempt can arrive late under an old number."""
        if not self.withdrawing or any(request.in_flight for request in self.outstanding):
            return
        self.withdrawing = False
        requests = list(self.outstanding)
        affected = requests[next((i for i, request in enumerate(requests) if request.withdrawn), len(requests)) :]
        if any(request.may_have_happened for request in affected):
            # Their numbers must stay, so they are sent again until their deadlines.
            for request in affected:
                request.withdrawn = False
            return
        for _ in affected:
            self._take_back(self.outstanding.pop())
        self.advance()

    def expire(self, now: float, why_unsent: Refusal) -> None:
        """Ends the requests whose deadline has passed."""
        self._behind |= self.earliest_deadline() <= now
        outstanding = self.outstanding
        while outstanding and outstanding[-1].deadline <= now and not outstanding[-1].may_have_happened:
            outstanding.pop().end_unexecuted(why_unsent)
        for request in outstanding:
            if request.callback and request.deadline <= now:
                request.end_unknown("no answer in time")
                self.leaving = True
        self.advance()
        while self.unsent and self.unsent[0].deadline <= now:
            self.unsent.popleft().end_unexecuted(why_unsent)
        self._behind &= bool(self.unsent)

    def shed_if_full(self, until: float, too_many: bool = False) -> None:
        """Once a command was late, or `too_many` wait, ends those behind a full window whose deadline is this near."""
        if not (self._behind or too_many):
            return
        while self.unsent and len(self.outstanding) + len(self.unsent) > self.window.size and self.unsent[0].deadline <= until:
            hint = "this client has more commands than the cluster answers in time; this one was not sent"
            self.unsent.popleft().end_unexecuted(Refusal(Reason.BUSY, hint))

    def refuse_unsent(self, refusal: Refusal) -> None:
        while self.unsent:
            self.unsent.popleft().finish(None, refusal.error())

    def _leave_when_all_have_ended(self) -> None:
        outstanding = self.outstanding
        while outstanding and not outstanding[-1].may_have_happened:
            self._take_back(outstanding.pop())
        awaited = [request for request in outstanding if request.callback]
        # While the session exists, a request before one that may have happened has to keep its number.
        if not awaited or (self._expired and not any(request.may_have_happened for request in awaited)):
            for request in reversed(outstanding):
                if request.callback:
                    self._take_back(request)
                else:
                    request.abandoned = True
            self._reset()

    def _take_back(self, request: Request) -> None:
        if request.withdrawn and request.last_refusal:
            request.end_unexecuted(request.last_refusal)
        elif request.callback:
            self.unsent.appendleft(request)
