"""Moves rows to the cluster as decision 27 says, and keeps track of those that the cluster refuses. It mirrors Java's `Transfer`.

Invariant: a row that was pushed is deleted, or listed in the current checkpoint. So the order is always: know the checkpoint,
delete its rows, select, and push only if the checkpoint is still the same.

Later rows wait behind a refused one: those of its queue, of its group, or of its batch. SQL cannot see the group in an encoded
push, so each later row of a group is read once, and gets a mark in `refusal`. The malformed rows of a queue that have no group
count as one group. There can be any number of held batches, so they are marked in the table, and take turns a page at a time.
"""

import hashlib
import heapq
import logging
import math
import re
import uuid
from collections.abc import Callable, Sequence
from typing import Literal, NamedTuple

from ..errors import DueTooLate, GroupFull, Reason, RejectedError
from . import checkpoint, ownership
from .checkpoint import Checkpoint, Cluster, State
from .table import Key, Row, Table

#: A member that is refused for one of these keeps its place in its queue. For any other reason, it holds only its batch.
_ABOUT_A_QUEUE = {Reason.NO_SUCH_QUEUE, Reason.LIMIT_EXCEEDED, Reason.NO_SPACE}
#: Other reasons are always about the whole cluster.
_ABOUT_A_ROW = _ABOUT_A_QUEUE | {
    *(Reason.TOO_LARGE, Reason.MALFORMED, Reason.NOT_YET, Reason.ACCESS_DENIED, Reason.UNKNOWN),
    *(Reason.NO_SUCH_BATCH, Reason.BATCH_CLOSED, Reason.BATCH_CONFLICT),
}
#: Each is part of every query. A further group holds back its queue.
_MOST_GROUPS = 200
_PAGE_ROWS = 50
#: Refused queues and groups take turns, so that new rows wait for no more than these.
_RETRIES_OF_A_ROUND = 20
#: Halving a round costs about two requests for each refused row, one after the other. Beyond this, it asks for all at once.
_FEW_REFUSALS = 8
_FIRST_PAUSE_SECONDS, _LONGEST_PAUSE_SECONDS = 0.1, 5.0
_MALFORMED = "malformed rows"

End = Literal["more", "done", "overtaken"]

log = logging.getLogger("ftqueue")


class Refusal(NamedTuple):
    key: Key
    hint: str
    reason: Reason
    pause: float
    due_at: float


class Transfer:
    """For one thread at a time, except `refusals`. After an exception, the next call is `begin`."""

    def __init__(self, table: Table, cluster: Cluster, clock: Callable[[], float]) -> None:
        self._table, self._cluster, self._clock = table, cluster, clock
        self._checkpoint = Checkpoint(0, 0, ())
        self._written, self._probes = (0, 0), False
        self._held: list[tuple[Key, str, str]] = []
        self._held_in_round: set[str] = set()
        self._last_batch, self._held_due_at = "", -math.inf
        self._groups: dict[str, Refusal] = {}
        self._queues: dict[str, Refusal] = {}
        #: The refusals that the table lacks, by whether they hold a batch.
        self._unwritten: dict[bool, dict[Key, str]] = {False: {}, True: {}}
        #: Of the checkpoint's queue.
        self.label = ""
        self.is_active = False
        #: Whether the last round had space left.
        self.caught_up = True
        self.moved = 0

    def refusals(self) -> dict[str, str]:
        lines = [(f"batch '{batch}'", key, hint) for key, batch, hint in reversed(self._held)]
        for name, each in (self._groups.copy() | self._queues.copy()).items():
            lines.append((re.sub(f"(?s)^{_MALFORMED} of queue '(.*)'$", r"\1", name), each.key, each.hint))
        return {name: f"row {key.id}: {hint}" for name, key, hint in lines}

    def forget(self, ends_pause: bool = False) -> None:
        """Refused rows that are still there are tried again; those of held batches after their pause."""
        self._queues, self._groups, self._held = {}, {}, []
        if ends_pause:
            self._held_due_at = -math.inf

    def movable(self) -> str:
        """Returns a condition for the rows that wait behind no refusal."""
        return self._table.apart_from(self._queues, [*map(_mark, self._groups)], [each.key for each in self._groups.values()])

    def has_due_retry(self) -> bool:
        return bool(self._due(self._queues) or self._due(self._groups)) or self._clock() >= self._held_due_at

    def begin(self, probes: bool = False) -> None:
        """Reads the checkpoint. With `probes`, even a standby rewrites it to find the cause of a refusal."""
        queue = ownership.require(self._table, self._cluster)
        self.label, self._unwritten = queue.label, {False: {}, True: {}}
        self._checkpoint, self._probes, self.caught_up = checkpoint.read(self._cluster, queue), probes, True
        self.notice(self._checkpoint.queue_id, self._checkpoint.number)
        self._table.delete(self._checkpoint.rows)

    def notice(self, queue_id: int, number: int) -> None:
        """Learns which checkpoint is the newest."""
        self.is_active = (queue_id, number) == self._written

    def round(self, refresh: bool = False, only_retries: bool = False) -> End:
        """Moves the oldest rows that the cluster accepts. With `refresh`, it first replaces the checkpoint without rows."""
        try:
            if refresh:
                self._push([])
            return "more" if self._round(only_retries) else "done"
        except RejectedError as error:
            if error.reason is not Reason.LEASE_LOST:
                raise
        self.is_active = False
        queue = checkpoint.report(self._cluster, self.label).queue
        if queue and queue.state is State.READY and (queue.id, queue.number) == self._checkpoint[:2]:
            self._checkpoint.renew(self._cluster)
        return "overtaken"

    def _round(self, only_retries: bool) -> bool:
        for queue, key in self._due(self._queues):
            if self._move(
                [row for row in self._table.find(key) if not row.held and row.queue == queue and not self._awaited(row)]
            ):
                self._queues.pop(queue, None)
        # The rows of waiting groups are the oldest, and would otherwise fill every round.
        for group, key in self._due(self._groups) if self.caught_up else ():
            rows = [row for row in self._table.find(key) if not row.held and self._awaited(row) == group]
            if any(row.queue in self._queues and self._queues[row.queue].key.id < key.id for row in rows):
                self._groups[group] = self._groups[group]._replace(due_at=self._clock() + self._groups[group].pause)
            elif self._move(rows):
                self._groups.pop(group, None)
                # Its further rows may be older than the one for which the queue waits. The next round finds that one again.
                for row in rows:
                    self._queues.pop(row.queue, None)
        released = [key for key, _, _ in self._due_page() if self._move(self._table.find(key))]
        self._held_in_round.clear()
        rows, self.caught_up = ([], True) if only_retries else self._table.oldest(self.movable())
        by_group: dict[str | None, list[Row]] = {}
        for row in rows:
            by_group.setdefault(self._awaited(row), []).append(row)
        for name in filter(None, by_group):
            self._table.note({row.key: _mark(name) for row in by_group[name]})
        self._move_round(by_group.get(None, []))
        if released:
            self._held_due_at = -math.inf
        elif self._held_in_round:
            self._held = self._table.held_after("", _PAGE_ROWS)
        return bool(released or rows)

    def _due(self, refusals: dict[str, Refusal]) -> list[tuple[str, Key]]:
        first = heapq.nsmallest(_RETRIES_OF_A_ROUND, refusals.items(), key=lambda each: each[1].due_at)
        return [(name, each.key) for name, each in first if self._clock() >= each.due_at]

    def _due_page(self) -> list[tuple[Key, str, str]]:
        if self._clock() < self._held_due_at:
            return []
        self._held_due_at, self._held = self._clock() + _LONGEST_PAUSE_SECONDS, self._table.held_after("", _PAGE_ROWS)
        page = self._table.held_after(self._last_batch, _PAGE_ROWS) if self._last_batch else self._held
        self._last_batch = page[-1][1] if len(page) == _PAGE_ROWS else ""
        return page

    def _awaited(self, row: Row) -> str | None:
        """Returns the waiting group to which this row belongs."""
        if not self._groups or row.group is None:
            return None
        # Only the cluster finds some faults, such as a time that is too far ahead.
        first = self._groups.get(_group(row._replace(group=""), True))
        name = _group(row, bool(row.fault) or (first is not None and first.key == row.key))
        return name if name in self._groups else None

    def _move_round(self, rows: Sequence[Row]) -> None:
        if not (refusal := self._refusal_of(rows)):
            return
        heads = {row.queue: row for row in reversed(rows)}
        of_batches = {row.batch: row for row in reversed(rows)}
        firsts = [row for row in rows if not row.fault and row is (of_batches[row.batch] if row.batch else heads[row.queue])]
        if len(firsts) <= _FEW_REFUSALS:
            self._split(rows, refusal)
            return
        self._probe()
        for row, answer in zip(firsts, self._checkpoint.refusals_of(self._cluster, [row.command for row in firsts]), strict=True):
            # A queue or group must wait for its oldest row.
            if answer and answer.reason in _ABOUT_A_ROW and (row is heads[row.queue] or _holds_its_batch(row, answer)):
                self._report(row, answer)
        self._write_refusals()
        self._move(self._without_waiting(rows))

    def _move(self, rows: Sequence[Row]) -> bool:
        """Returns whether the rows were accepted at once. Otherwise it halves them until it has found those that are refused."""
        if refusal := self._refusal_of(rows):
            self._split(rows, refusal)
        return not refusal

    def _refusal_of(self, rows: Sequence[Row]) -> RejectedError | None:
        """Pushes the rows, or returns a refusal that can be about one of them."""
        try:
            if rows:
                self._push(rows)
        except RejectedError as error:
            if error.reason not in _ABOUT_A_ROW:
                raise
            return error
        return None

    def _split(self, rows: Sequence[Row], refusal: RejectedError) -> None:
        if len(rows) > 1:
            self._move(rows[: len(rows) // 2])
            self._move(self._without_waiting(rows[len(rows) // 2 :]))
            return
        if not (rows[0].held or rows[0].queue in self._queues or self._awaited(rows[0])):
            self._probe()
        self._report(rows[0], refusal)
        self._write_refusals()

    def _probe(self) -> None:
        """If the checkpoint alone is refused too, no row is the cause."""
        if self.is_active or self._probes:
            self._push([])

    def _without_waiting(self, rows: Sequence[Row]) -> list[Row]:
        rest = [row for row in rows if row.is_about_its_batch or row.queue not in self._queues]
        return [row for row in rest if not self._awaited(row) and row.batch not in self._held_in_round]

    def _write_refusals(self) -> None:
        for holds, refusals in self._unwritten.items():
            self._table.note(refusals, holds)
            refusals.clear()

    def _push(self, rows: Sequence[Row]) -> None:
        for row in rows:
            if row.fault:
                raise RejectedError(Reason.MALFORMED, row.fault)
        self._checkpoint = self._checkpoint.replaced(self._cluster, [row.key for row in rows], [row.command for row in rows])
        self._written, self.is_active = self._checkpoint[:2], True
        self.moved += len(rows)
        self._table.delete(self._checkpoint.rows)

    def _report(self, row: Row, refusal: RejectedError) -> None:
        """Notes what waits for this row. `_write_refusals` must follow."""
        hint = re.sub(r"^operation \d+ of \d+: ", "", refusal.hint)
        if _holds_its_batch(row, refusal):
            self._unwritten[True][row.key] = hint
            self._held_in_round.add(row.batch)
            if not row.held:
                _warn(row, f"later rows for batch '{row.batch}'", hint)
            return
        malformed = refusal.reason is Reason.MALFORMED or isinstance(refusal.detail, DueTooLate)
        name, waiting = _group(row, malformed), self._groups
        is_about_its_group = row.group is not None and (malformed or isinstance(refusal.detail, GroupFull))
        if is_about_its_group and (name in waiting or len(waiting) < _MOST_GROUPS):
            if row.queue in self._queues and self._queues[row.queue].key == row.key:
                del self._queues[row.queue]
            if name in waiting and waiting[name].key != row.key:
                self._unwritten[False][row.key] = _mark(name)
                return
            others = ("only other " if name.startswith(_MALFORMED) else "later rows for ") + name
        else:
            self._groups.pop(self._awaited(row) or "", None)
            name, waiting, others = row.queue, self._queues, f"later rows for queue '{row.queue}'"
        before = waiting.get(name)
        pause = min(2 * before.pause, _LONGEST_PAUSE_SECONDS) if before else _FIRST_PAUSE_SECONDS
        waiting[name] = Refusal(row.key, hint, refusal.reason, pause, self._clock() + pause)
        if not before or before.key != row.key:
            _warn(row, others, hint)
        if not before or before[:2] != (row.key, hint):
            self._unwritten[False][row.key] = hint


def _holds_its_batch(row: Row, refusal: RejectedError) -> bool:
    return bool(row.batch) and (row.held or row.is_about_its_batch or refusal.reason not in _ABOUT_A_QUEUE)


def _group(row: Row, malformed: bool) -> str:
    name = f"group '{row.group}'" if row.group else _MALFORMED if malformed else "the unnamed group"
    return f"{name} of queue '{row.queue}'"


def _mark(group: str) -> str:
    """It hides its row only from a relay for which the group waits, so it is never removed. Java's relay writes the same."""
    digest = hashlib.md5(group.encode(errors="surrogateescape"), usedforsecurity=False).digest()
    malformed, later = "is malformed, and waits for an earlier malformed row", "waits for an earlier row of its group"
    return f"{malformed if group.startswith(_MALFORMED) else later}; group id {uuid.UUID(bytes=digest, version=3)}"


def _warn(row: Row, others: str, hint: str) -> None:
    log.warning("row %d of ftq_outbox is refused, and %s wait for it: %s", row.key.id, others, hint)
