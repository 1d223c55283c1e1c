"""An acknowledgement or a checkpoint, which goes as one request if it can. Java's `SplitRequest` is the same.

If it is too large or has to wait, the pushes of its calls of `once` go ahead of it, in their order, up to the first call that is
refused. The cluster stores the pushes of a call once, so those parts can be repeated.
"""

import asyncio
from collections.abc import Sequence
from functools import cached_property
from itertools import chain, takewhile
from typing import Any

from .. import commands
from .._connection._engine import Engine
from .._wire import _checkpoints, _serials, _tracing
from ..commands import Command
from ..errors import MissingRight, Reason, RejectedError
from ..items import Item
from ._causes import OBSTACLES, never_fit, refused_target

#: A call with its guard, or another command alone.
_Group = Sequence[Command[Any]]


class SplitRequest:
    """Its methods raise ValueError if the request is too large even without its calls. Confined to the engine's thread."""

    #: The request to send next, and the results in it.
    command: Command[Any]
    pushes: list[Command[Any]]

    def __init__(self, item: Item, head: Sequence[Command[Any]], results: Sequence[Command[Any]]) -> None:
        self._item, self._head, self._results = item, head, results
        self._sent: set[int] = set()
        #: The calls that `command` has if it is a part, and those that follow unless one is refused.
        self._ahead: list[_Group] = []
        self._following: list[_Group] = []
        self._fit(list(results))

    @cached_property
    def _groups(self) -> list[_Group]:
        """Most requests are stored at once, and never need them."""
        return list(_serials.groups(self._results))

    @property
    def is_part(self) -> bool:
        """Whether `command` has only calls, and not yet the acknowledgement or checkpoint."""
        return bool(self._ahead)

    @property
    def size(self) -> int:
        """The bytes of all that is left to send."""
        return sum(map(_serials.size_of, [self._head, *self._groups])) if self.is_part else len(self.command.encoded)

    def part_stored(self) -> None:
        """Parts double, so that many calls need few requests."""
        self._sent.update(map(_serials.serial_of, self._ahead))
        if self._following:
            self._part(self._following, 2 * len(self._ahead))
        else:
            self.rejoin()

    def split_at(self, refusal: RejectedError) -> bool:
        """Returns whether a smaller request takes the place of the refused one."""
        # At other refusals the run ends, and `_last_pushes` sends its calls.
        if refusal.reason not in OBSTACLES or 1 in (len(self._ahead), len(self._groups)):
            return False
        # Space comes by itself, so that wait is no reason to overtake the run's plain pushes.
        overtakes = (refusal.reason is Reason.ACCESS_DENIED and not self._denies_only_plain_pushes(refusal)) or never_fit(
            self.pushes, refusal, refused_target(self.command, refusal)
        )
        if calls := self._ahead + self._following or (self._calls() if overtakes else list(takewhile(_is_call, self._groups))):
            self._part(calls, 1)
        return bool(calls)

    def _denies_only_plain_pushes(self, refusal: RejectedError) -> bool:
        missing = refusal.detail if isinstance(refusal.detail, MissingRight) else None
        denied = [group for group in self._groups if missing and any(step.adds[0] == missing.queue for step in group)]
        return bool(denied) and not any(map(_is_call, denied))

    def ask_for_repairs(self, engine: Engine) -> None:
        """The cluster checks rights before serials, so it would go on refusing a call that an operator has sent or dropped."""

        def note(answer: "asyncio.Future[_serials.SentReport]") -> None:
            if not answer.cancelled() and not answer.exception():
                self._sent.update(serial for serial, sent in zip(serials, answer.result().sent, strict=True) if sent)

        if serials := [_serials.serial_of(each) for each in self._calls()[: _serials.MOST_STEPS]]:
            engine.execute(_serials.sent(serials)).add_done_callback(note)

    def rejoin(self) -> None:
        """Takes as much as fits. Each attempt begins so, since the acknowledgement itself may free the space for a call."""
        self._groups = [each for each in self._groups if not (_is_call(each) and _serials.serial_of(each) in self._sent)]
        self._ahead, self._following = [], []
        self._fit(list(chain.from_iterable(self._groups)))

    def _fit(self, pushes: list[Command[Any]]) -> None:
        self.pushes, steps = pushes, [*self._head, *pushes]
        try:
            self.command = _tracing.transaction(steps) if len(steps) > 1 else steps[0]
        except ValueError:
            if not (fitting := _serials.count_fitting(calls := self._calls())):
                raise
            self._part(calls[:fitting], fitting)

    def _part(self, calls: list[_Group], most: int) -> None:
        count = max(1, _serials.count_fitting(calls[:most]))
        self._ahead, self._following, self.pushes = calls[:count], calls[count:], list(chain.from_iterable(calls[:count]))
        # It changes no value, but checks the lease, and lets the job add members to its closed batch.
        once = _checkpoints.with_serials(self._item._saved, ())
        self.command = _tracing.transaction([commands._checkpoint(self._item, _checkpoints.ONCE, once), *self.pushes])

    def _calls(self) -> list[_Group]:
        return list(filter(_is_call, self._groups))


def _is_call(group: _Group) -> bool:
    return _serials.is_guard(group[0])
