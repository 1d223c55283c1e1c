"""Frames and fields of the binary protocol, as protocol.md describes them."""

import struct
from typing import NamedTuple
from uuid import UUID

from ._crc32c import crc32c

WELCOME, ANSWER, LEADER, READY, GOODBYE = range(0x81, 0x86)
OPEN, CLOSE, COMMAND, READ, KEEP_ALIVE = range(1, 6)
#: The kind of a request that is sent as ASK_STATUS, and not as SUBMIT.
STATUS = 0
APPLIED, REJECTED, UNKNOWN, REJECTED_WITH_DETAIL = range(1, 5)
#: The replies to CHECK_AWAIT after which a waiter can go on waiting.
EMPTY, THROTTLED = b"\x01", b"\x02"

NO_POSITION = bytes(12)
POSITION = struct.Struct(">QI")
#: What decoding wrong bytes raises.
MALFORMED = (ValueError, IndexError, OverflowError, struct.error)

_MAX_FRAME_BYTES = 1_093_696
_HEADER = struct.Struct(">II")
_SUBMIT = struct.Struct(">BQBB12sQQ")
_ANSWER = struct.Struct(">xQB12s")
_STATUS_FIGURES = struct.Struct(">q56x")


class Reader:
    """Reads fields one after the other. Raises one of MALFORMED if the bytes end too early."""

    def __init__(self, data: bytes, at: int = 0) -> None:
        self.data, self.at = data, at

    def take(self, count: int) -> bytes:
        start = self.at
        self.at += count
        if self.at > len(self.data):
            raise ValueError("a field is cut short")
        return self.data[start : self.at]

    def number(self, width: int) -> int:
        if width == 1:
            self.at += 1
            return self.data[self.at - 1]
        return int.from_bytes(self.take(width), "big")

    def fields(self, layout: struct.Struct) -> tuple[int, ...]:
        self.at += layout.size
        return layout.unpack_from(self.data, self.at - layout.size)

    def sized(self, width: int) -> bytes:
        return self.take(self.number(width))

    def text(self, width: int = 1) -> str:
        return self.sized(width).decode()

    def tags(self) -> dict[int, bytes]:
        values, data, at = {}, self.data, self.at
        while tag := data[at]:
            start = at + 3
            at = start + (data[at + 1] << 8 | data[at + 2])
            values[tag] = data[start:at]
        self.at = at + 1
        return values

    def has_more(self) -> bool:
        return self.at < len(self.data)


def sized(width: int, value: bytes) -> bytes:
    """Returns the value after its length, which takes `width` bytes."""
    return len(value).to_bytes(width, "big") + value


def frame(body: bytes) -> bytes:
    return _HEADER.pack(len(body) + 4, crc32c(body)) + body


def split_frames(received: bytes) -> tuple[list[bytes], bytes]:
    """Returns the bodies of all complete frames, each beginning with its type, and the remaining bytes."""
    bodies, at = [], 0
    while len(received) - at >= _HEADER.size:
        length, checksum = _HEADER.unpack_from(received, at)
        if not 5 <= length <= _MAX_FRAME_BYTES:
            raise ValueError(f"a frame has the length {length}")
        end = at + 4 + length
        if end > len(received):
            break
        body = received[at + _HEADER.size : end]
        if crc32c(body) != checksum:
            raise ValueError("a frame has a wrong CRC32C")
        bodies.append(body)
        at = end
    return bodies, received[at:]


def hello(name: str, access_key: str) -> bytes:
    key = sized(1, access_key.encode()) if access_key else b""
    return frame(b"\x01FTQ1\x00\x02\x00" + bytes(16) + sized(1, name.encode()) + key)


def submit(
    correlation: int,
    kind: int,
    session: bytes,
    number: int,
    acknowledged: int,
    command: bytes,
    lazy: bool = False,
    machine: int = 1,
) -> bytes:
    return frame(_SUBMIT.pack(0x1C if lazy else 0x02, correlation, kind, machine, session, number, acknowledged) + command)


def await_item(correlation: int, after_index: int, ticket: int, queue: bytes) -> bytes:
    return frame(struct.pack(">BQQQ", 0x05, correlation, after_index, ticket) + queue)


def await_end(correlation: int, query: bytes) -> bytes:
    return frame(struct.pack(">BQ", 0x17, correlation) + query)


def cancel_await(correlation: int) -> bytes:
    return frame(struct.pack(">BQ", 0x06, correlation))


def hold(correlation: int, awaits: list[int], session: bytes, number: int, take: bytes) -> bytes:
    layout = f">BQB{len(awaits)}QBB12sQQ"
    return frame(struct.pack(layout, 0x1B, correlation, len(awaits), *awaits, COMMAND, 1, session, number, number - 1) + take)


def check_await(correlation: int) -> bytes:
    return frame(struct.pack(">BQ", 0x13, correlation))


def want_details() -> bytes:
    return frame(b"\x15")


def ask_status(correlation: int) -> bytes:
    return frame(struct.pack(">BQ", 0x07, correlation))


def ask_members(correlation: int) -> bytes:
    return frame(struct.pack(">BQ", 0x0B, correlation))


class Welcome(NamedTuple):
    """`cluster_id` is None until the cluster is founded."""

    cluster_id: UUID | None
    node: str
    cluster: str


def read_welcome(body: bytes) -> Welcome:
    reader = Reader(body, 3)
    cluster_id, node, cluster = reader.number(16), reader.text(), reader.text()
    return Welcome(UUID(int=cluster_id) if cluster_id else None, node, cluster)


def read_leader(body: bytes) -> tuple[str, str]:
    """Returns the leader's node id and address; both are empty if there is none."""
    reader = Reader(body, 9)
    return reader.text(), reader.text()


def read_term(body: bytes) -> int:
    """Returns the term of a LEADER frame."""
    return Reader(body, 1).number(8)


def read_answer(body: bytes) -> tuple[int, int, bytes, bytes]:
    """Returns correlation, status, position, and the reply, rejection or cause."""
    correlation, status, position = _ANSWER.unpack_from(body)
    return correlation, status, position, body[_ANSWER.size :]


def read_ready(body: bytes) -> tuple[int, int]:
    """Returns correlation and ticket."""
    return struct.unpack(">xQQ", body)


class NodeStatus(NamedTuple):
    """`level` is that of the cluster after the log entry `applied_index`."""

    level: int
    applied_index: int
    knows_leader: bool


def read_status(reply: bytes) -> NodeStatus:
    """Decodes the reply to ASK_STATUS."""
    reader = Reader(reply)
    _cluster, _cluster_id, _node, _pid = reader.text(), reader.take(16), reader.text(), reader.take(8)
    _version, _state, _role, _term = reader.text(), reader.text(), reader.text(), reader.take(8)
    leader, (applied_index,) = reader.text(), reader.fields(_STATUS_FIGURES)
    for _ in range(reader.number(2)):
        _id_and_addresses, _last_heard = [reader.text() for _ in range(6)], reader.take(8)
    return NodeStatus(reader.number(2), applied_index, bool(leader))


def read_members(reply: bytes) -> list[str]:
    """Returns the address of each member's binary port."""
    reader, addresses = Reader(reply, 25), []
    for _ in range(reader.number(2)):
        reader.text(), reader.take(4)
        _raft, binary, *_others = (reader.text() for _ in range(5))
        addresses.append(binary)
        reader.take(1)
    return addresses
