"""Nodes on loopback that follow the rules of sessions, and misbehave when a test says so. Every command counts as a push."""

import socket
import struct
import threading
import unittest
import uuid
from collections import namedtuple
from contextlib import suppress

import ftqueue
from ftqueue import Reason
from ftqueue._wire import _codec
from ftqueue._wire._codec import frame, sized
from ftqueue._worker._level import NEEDED_LEVEL
from tests import LIMIT

Attempt = namedtuple("Attempt", "node kind session number acknowledged command")

#: What `FakeCluster.script` may return beside None (no fault) and a Reason (rejected before the log).
DROP, EXECUTE_AND_DROP, EXECUTE_AND_SAY_UNKNOWN, SAY_NOTHING = "drop", "execute and drop", "say unknown", "say nothing"


class FakeCluster:
    def __init__(self, size, name):
        self.id, self.name, self.level = uuid.uuid4(), name, NEEDED_LEVEL
        #: The index that its nodes have applied, and how often they were asked for their status. Each answer has the index 1.
        self.applied_index, self.statuses = 1, 0
        #: The commands that have come as SUBMIT_LAZY.
        self.lazy = []
        self.lock = threading.RLock()
        self.script = lambda attempt: None
        #: Returns the bytes of a reply, or a `rejection`.
        self.reply_to = lambda command: struct.pack(">q", len(self.executed))
        self.attempts, self.executed, self.opened = [], [], 0
        #: The replies of each open session, in the order of their numbers.
        self.sessions = {}
        self.nodes = [FakeNode(self, f"n{i + 1}") for i in range(size)]
        self.leader = self.nodes[0]

    def commands(self):
        return [each for each in self.attempts if each.kind == _codec.COMMAND]

    def items(self):
        """The last item of each executed push to the queue 'q'."""
        return [command[10:].decode() for command in self.executed]

    def execute(self, attempt):
        """Returns status, log index and reply."""
        if attempt.kind == _codec.OPEN:
            self.opened += 1
            self.sessions[self.opened] = []
            return _codec.APPLIED, self.opened, b""
        if attempt.kind == _codec.READ:
            return _codec.APPLIED, 1, struct.pack(">q", len(self.executed))
        replies = self.sessions.get(attempt.session)
        if replies is None:
            return rejection(Reason.SESSION_EXPIRED, 1)
        if attempt.kind == _codec.CLOSE:
            del self.sessions[attempt.session]
        if attempt.kind != _codec.COMMAND:
            return _codec.APPLIED, 1, b""
        replies[: attempt.acknowledged] = [None] * min(attempt.acknowledged, len(replies))
        if attempt.number == len(replies) + 1:
            self.executed.append(attempt.command)
            replies.append((attempt.command, self.reply_to(attempt.command)))
        if attempt.number > len(replies) or not replies[attempt.number - 1]:
            return rejection(Reason.OUT_OF_ORDER, 1)
        command, reply = replies[attempt.number - 1]
        if isinstance(reply, tuple):
            return reply
        return (_codec.APPLIED, 1, reply) if command == attempt.command else rejection(Reason.REQUEST_ID_REUSED, 1)


def rejection(reason, index=0, hint="as the test says", details=b""):
    """`reason` is a Reason or a code."""
    rest = struct.pack(">H", reason.value if isinstance(reason, Reason) else reason) + hint.encode()
    return (_codec.REJECTED_WITH_DETAIL, index, sized(2, details) + rest) if details else (_codec.REJECTED, index, rest)


class FakeNode:
    def __init__(self, cluster, name):
        self.cluster, self.name = cluster, name
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = self.reported = f"127.0.0.1:{self.listener.getsockname()[1]}"
        #: Sent in place of WELCOME unless it is None; a paused node sends nothing.
        self.greeting = None
        self.connections, self.hellos, self.term = [], 0, 1
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with suppress(OSError):
            while True:
                connection = self.listener.accept()[0]
                connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                self.connections.append(connection)
                threading.Thread(target=self.serve, args=[connection], daemon=True).start()

    def disconnect(self):
        for connection in self.connections:
            with suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def stop(self):
        with suppress(OSError):
            self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()
        self.disconnect()

    def serve(self, connection):
        rest = b""
        with connection, suppress(OSError):
            while data := connection.recv(1 << 16):
                bodies, rest = _codec.split_frames(rest + data)
                for body in bodies:
                    with self.cluster.lock:
                        reply = self.reply(body)
                    if reply is None:
                        return
                    connection.sendall(reply)

    def reply(self, body):
        cluster = self.cluster
        if body[0] == 0x01:
            self.hellos += 1
            levels = (struct.pack(">H", cluster.level) + sized(1, b"0")) * 2
            welcome = b"\x81\x00\x02" + cluster.id.bytes + sized(1, self.name.encode()) + sized(1, cluster.name.encode()) + levels
            term = struct.pack(">Q", self.term)
            name, address = (cluster.leader.name, cluster.leader.reported) if cluster.leader else ("", "")
            leader = b"\x83" + term + sized(1, name.encode()) + sized(1, address.encode())
            return frame(welcome) + frame(leader) if self.greeting is None else self.greeting
        if body[0] == 0x0B:
            members = [b"\x01n" + bytes(5) + sized(1, node.reported.encode()) + bytes(4) for node in cluster.nodes]
            return answer(body, _codec.APPLIED, 0, bytes(26) + bytes([len(members)]) + b"".join(members))
        if body[0] == 0x07:
            cluster.statuses += 1
            leader = sized(1, cluster.leader.name.encode() if cluster.leader else b"")
            status = bytes(37) + leader + struct.pack(">q58x", cluster.applied_index) + struct.pack(">Hx", cluster.level) * 2
            return answer(body, _codec.APPLIED, 0, status)
        if body[0] == 0x1C:
            cluster.lazy.append(body[39:])
        if body[0] in (0x05, 0x06, 0x15):
            return b""
        if body[0] == 0x13:
            return answer(body, _codec.APPLIED, 0, _codec.EMPTY)
        attempt = Attempt(self.name, *struct.unpack_from(">9xBxQ4xQQ", body), body[39:])
        cluster.attempts.append(attempt)
        fault = cluster.script(attempt)
        if isinstance(fault, Reason):
            return answer(body, *rejection(fault))
        if fault in (DROP, SAY_NOTHING):
            return None if fault == DROP else b""
        outcome = cluster.execute(attempt)
        if fault == EXECUTE_AND_SAY_UNKNOWN:
            return answer(body, _codec.UNKNOWN, 0, b"")
        return None if fault else answer(body, *outcome)


def answer(request, status, index, reply):
    return frame(b"\x82" + request[1:9] + struct.pack(">BQI", status, index, 0) + reply)


class WithFakeNodes(unittest.TestCase):
    def cluster(self, size=1, name="fake"):
        cluster = FakeCluster(size, name)
        for node in cluster.nodes:
            self.addCleanup(node.stop)
        return cluster

    def connect(self, *nodes, **options):
        client = ftqueue.connect([node.address for node in nodes], **{"timeout": LIMIT} | options)
        self.addCleanup(client.close)
        return client


def once(fault, number):
    """Returns a script with a fault for the first attempt of the command with this number."""
    faults = [fault]
    return lambda attempt: faults.pop() if faults and attempt.number == number else None
