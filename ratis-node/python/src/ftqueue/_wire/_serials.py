"""The operations with which the cluster stores the pushes of an effect once, whoever sends them."""

import struct
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from .. import commands
from ..commands import Command
from . import _replies
from ._codec import Reader

MOST_STEPS = 1000
#: Leaves space for the checkpoint that goes with the commands.
MOST_BYTES = commands._MAX_COMMAND_BYTES - (8 << 10)

_SEND_ONCE, _SENT = 0x36, 0x53
_GUARD = struct.Struct(">BQH?")


class SentReport(NamedTuple):
    """What the cluster remembers."""

    #: Tells this cluster and its restored copies from all others; 0 until a client has proposed one.
    set_id: int
    #: Of the ids that it gives now. An item with another era is from before a restore.
    era: int
    #: A serial that was sent until this time may be forgotten; 0 if none is.
    forgotten_millis: int
    #: For each serial of the query.
    sent: Sequence[bool]


def guarded(serial: int, steps: Sequence[Command[Any]], late: bool = False) -> list[Command[Any]]:
    """Returns the steps after their guard. With `late`, one whose batch refuses it runs without that batch."""
    return [Command(_GUARD.pack(_SEND_ONCE, serial, len(steps), late), _replies.changed), *steps]


def propose_id(set_id: int) -> Command[Any]:
    return guarded(set_id, [])[0]


def sent(serials: Sequence[int]) -> Command[SentReport]:
    """Asks for up to 1,000 serials."""
    return Command(struct.pack(f">BH{len(serials)}Q", _SENT, len(serials), *serials), _report)


def _report(reply: bytes) -> SentReport:
    reader = Reader(reply)
    return SentReport(reader.number(8), reader.number(4), reader.number(8), list(map(bool, reader.take(reader.number(2)))))


def is_guard(step: Command[Any]) -> bool:
    return step.encoded[0] == _SEND_ONCE


def groups(steps: Sequence[Command[Any]]) -> Iterator[Sequence[Command[Any]]]:
    """Yields each guard together with its steps, and each other step alone."""
    at = 0
    while at < len(steps):
        end = at + 1 + (_GUARD.unpack(steps[at].encoded)[2] if is_guard(steps[at]) else 0)
        yield steps[at:end]
        at = end


def serial_of(call: Sequence[Command[Any]]) -> int:
    """Takes a guard with its steps."""
    return int(_GUARD.unpack(call[0].encoded)[1])


def size_of(steps: Sequence[Command[Any]]) -> int:
    """Returns the bytes that the steps take in a transaction."""
    return sum(4 + len(each.encoded) for each in steps)


def count_fitting(lists: Sequence[Sequence[Command[Any]]]) -> int:
    """Returns how many of these lists, from the first, fit into one transaction beside one checkpoint.

    Only the first may make it a long one.
    """
    steps, size = 1, 0
    for at, each in enumerate(lists):
        steps, size = steps + len(each), size + size_of(each)
        counted = steps if at else 1 + sum(step.encoded[0] not in commands._PUSHES for step in each)
        if counted > MOST_STEPS or size > MOST_BYTES:
            return at
    return len(lists)
