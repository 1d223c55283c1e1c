"""The finished jobs of a worker whose acknowledgements are refused for now. Confined to the engine's thread.

They take no slot, so `WaitingResults` bounds them: it holds back the queue from which too many have come.

A target that is full or forbidden has a line. Later results for that target join the line, and only the first is sent. That keeps
their order, and costs one request for each pause. A job holds up nothing at its other targets. It joins no line for its own
queue, where its acknowledgement frees space.
"""

import logging
import math
from bisect import insort
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from itertools import count, takewhile
from typing import Any

from ..commands import Command, Queue
from ..errors import MissingRight, QueueFull, Reason, RejectedError
from ..items import Item
from ._causes import is_of_one_group, refused_target

#: For each queue, the most jobs that wait for anything but space.
MOST_JOBS = 100
#: For each queue, the most bytes of waiting bodies and results. Jobs that run at that moment can add theirs.
MOST_BYTES = 16 << 20

log = logging.getLogger("ftqueue")


@dataclass(eq=False)
class _Result:
    number: int
    source: Queue
    size: int
    line: Queue | None = None
    for_space: bool = False
    at_its_turn: Callable[[], None] = field(kw_only=True)


@dataclass
class _Line:
    refusal: RejectedError
    members: list[_Result] = field(default_factory=list)
    sources: set[Queue] = field(default_factory=set)
    #: Its first result has left, and the next was not refused yet. Its sources pause, or a fast worker would never empty it.
    moving: bool = False


@dataclass
class _Source:
    for_space: int = 0
    others: int = 0
    size: int = 0
    reported: bool = False
    reported_for_space: bool = False

    def add(self, result: _Result, sign: int) -> None:
        self.for_space += sign if result.for_space else 0
        self.others += 0 if result.for_space else sign
        self.size += sign * result.size

    def is_at_limit(self) -> bool:
        return self.others >= MOST_JOBS or self.size >= MOST_BYTES


class WaitingResults:
    """`queues` is the worker's own list, whose order may change."""

    def __init__(self, queues: Sequence[Queue], parallel: int) -> None:
        self._queues, self._parallel, self._numbers = queues, parallel, count()
        self._results: dict[int, _Result] = {}
        self._lines: dict[Queue, _Line] = {}
        self._sources: dict[Queue, _Source] = {}

    def refusal_ahead(self, item: Item, pushes: Sequence[Command[Any]]) -> RejectedError | None:
        """Returns the refusal of an earlier result that these pushes must not overtake."""
        if not self._lines:
            return None
        own = self._results.get(id(item))
        target = self._line_ahead(item, own.number if own else math.inf, _targets_of(item, pushes))
        return None if target is None else self._lines[target].refusal

    def _line_ahead(self, item: Item, number: float, targets: Sequence[Queue]) -> Queue | None:
        """A job that frees space for a line waits only behind jobs of its own queue, or two lines could wait for each other."""
        awaited, source = item.queue in self._lines or item.lease.queue_id in self._lines, self._source_of(item)
        for target in filter(self._lines.__contains__, targets):
            earlier = takewhile(lambda each: each.number < number, self._lines[target].members)
            if any(not awaited or each.source == source for each in earlier):
                return target
        return None

    def add(
        self,
        item: Item,
        request: Command[Any],
        pushes: Sequence[Command[Any]],
        refusal: RejectedError,
        at_its_turn: Callable[[], None],
    ) -> None:
        """Notes each refusal after which the job waits. `at_its_turn` runs when the results before it have left."""
        source = self._sources.setdefault(self._source_of(item), _Source())
        if result := self._results.get(id(item)):
            source.add(result, -1)
        else:
            size = len(item.body) + len(request.encoded)
            result = self._results[id(item)] = _Result(next(self._numbers), self._source_of(item), size, at_its_turn=at_its_turn)
        targets = _targets_of(item, pushes)
        if (target := self._line_ahead(item, result.number, targets)) is None:
            target = named if (named := _refusing_target(request, refusal)) in targets else None
        if target != result.line:
            self._leave_line(result)
        if target is not None:
            self._join_line(result, target, refusal)
        result.for_space = _lacks_space(item, refusal, targets)
        source.add(result, 1)
        if not result.for_space and source.is_at_limit() and not source.reported:
            source.reported = True
            line = "the worker takes no more jobs from queue %r, since %d of its finished jobs wait for their pushes; %s: %s"
            log.error(line, item.queue, source.others, "remove the cause, or cancel those jobs. The last refusal", refusal)

    def has_waited_long(self, item: Item) -> None:
        """After more than a moment, back pressure on the item's queue is worth a line in the log."""
        source = self._sources.get(self._source_of(item))
        if source and source.for_space >= self._parallel and not source.reported_for_space:
            source.reported_for_space = True
            line = "the worker takes no more jobs from queue %r until its waiting results are pushed; %s"
            log.warning(line, item.queue, "free their target, or cancel those jobs")

    def remove(self, item: Item) -> None:
        """Forgets the job, if it has waited."""
        if result := self._results.pop(id(item), None):
            self._leave_line(result)
            source = self._sources[self._source_of(item)]
            source.add(result, -1)
            source.reported &= source.others > MOST_JOBS / 2 or source.size > MOST_BYTES / 2
            if not source.for_space + source.others:
                del self._sources[self._source_of(item)]

    def _join_line(self, result: _Result, target: Queue, refusal: RejectedError) -> None:
        line = self._lines.setdefault(target, _Line(refusal))
        if result.line is None:
            result.line = target
            insort(line.members, result, key=lambda each: each.number)
            line.sources.add(result.source)
        if line.members[0] is result:
            # The step, with which such a hint begins, is not that of the results after this one.
            hint = refusal.hint.partition(": ")[2] if refusal.step else refusal.hint
            line.refusal, line.moving = RejectedError(refusal.reason, hint, 0, refusal.detail), False

    def _leave_line(self, result: _Result) -> None:
        target, result.line = result.line, None
        if target is not None:
            line = self._lines[target]
            was_first = line.members[0] is result
            line.members.remove(result)
            if not line.members:
                del self._lines[target]
            elif was_first:
                line.moving = True
                line.members[0].at_its_turn()

    def open_queues(self) -> list[Queue]:
        """Returns the queues of the worker from which it may take now."""
        if not self._sources:
            return list(self._queues)
        held_back = {queue for queue, each in self._sources.items() if each.for_space >= self._parallel or each.is_at_limit()}
        held_back.update(*(line.sources for line in self._lines.values() if line.moving))
        return [each for each in self._queues if each not in held_back]

    def are_open(self, queues: Sequence[Queue]) -> bool:
        """Tells whether an earlier answer of `open_queues` still holds."""
        return set(queues) == set(self.open_queues()) if self._sources else len(queues) == len(self._queues)

    def _source_of(self, item: Item) -> Queue:
        """Returns the item's queue as the worker names it."""
        return item.lease.queue_id if item.lease.queue_id in self._queues else item.queue


def _targets_of(item: Item, pushes: Sequence[Command[Any]]) -> list[Queue]:
    """Leaves out the item's own queue."""
    return [each.adds[0] for each in pushes if each.adds[0] not in ("", item.queue, item.lease.queue_id)]


def _refusing_target(request: Command[Any], refusal: RejectedError) -> Queue | None:
    """Returns the target that would refuse the pushes of other jobs too."""
    if isinstance(missing := refusal.detail, MissingRight):
        return missing.queue if missing.right == "push" else None
    return refused_target(request, refusal) if isinstance(refusal.detail, QueueFull) else None


def _lacks_space(item: Item, refusal: RejectedError, targets: Sequence[Queue]) -> bool:
    """Tells whether further jobs of the item's queue would only add to what is full."""
    if isinstance(refusal.detail, QueueFull):
        return refusal.detail.label != item.queue
    return is_of_one_group(refusal) or (refusal.reason is Reason.NO_SPACE and bool(targets))
