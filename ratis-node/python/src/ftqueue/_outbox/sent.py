"""The cluster's set of sent serials, whose id also identifies the cluster."""

import secrets
import struct
from collections.abc import Sequence
from typing import NamedTuple

from .._connection._forms import BothForms, execute
from .._wire import _replies
from .._wire._codec import Reader
from ..commands import Command

_SEND_ONCE, _SENT = 0x36, 0x53


class Report(NamedTuple):
    """What the cluster remembers."""

    #: Tells this cluster and its restored copies from all others; 0 until a client has proposed one.
    set_id: int
    #: A serial that was sent until this time may be forgotten; 0 if none is.
    forgotten_millis: int
    #: For each serial of the query.
    sent: Sequence[bool]


def sent_report(serials: Sequence[int]) -> Command[Report]:
    def decode(reply: bytes) -> Report:
        reader = Reader(reply)
        set_id, _era, forgotten_millis = reader.number(8), reader.number(4), reader.number(8)
        return Report(set_id, forgotten_millis, list(map(bool, reader.take(reader.number(2)))))

    return Command(struct.pack(f">BH{len(serials)}Q", _SENT, len(serials), *serials), decode)


def send_once(serial: int, count: int, late: bool) -> Command[bool]:
    """With `late`, a command whose batch refuses it runs without that batch."""
    return Command(struct.pack(">BQH?", _SEND_ONCE, serial, count, late), _replies.changed)


async def read_set_id(cluster: BothForms, suspends: bool) -> int:
    """Gives the cluster an id if it has none."""
    while not (set_id := (await execute(cluster, sent_report([]), suspends)).set_id):
        await execute(cluster, send_once(1 + secrets.randbits(62), 0, False), suspends)
    return set_id
