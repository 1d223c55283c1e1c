"""Sends requests in each protocol to each node, on open and on new connections, and prints who answers.

Arguments: the JSON of 'ftq cluster status', a queue, and the file for which the program waits after its first requests.
"""

import json
import logging
import socket
import sys
import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

import ftqueue

logging.disable()  # the test compares the whole output
nodes = json.loads(Path(sys.argv[1]).read_text())["nodes"]
queue, signal = sys.argv[2], Path(sys.argv[3])

PUSH = f'POST /v1/queues/{queue}/jobs HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 12\r\n\r\n{{"item":"x"}}'
HTTP2_PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"
#: What a connection begins with, a request, and a part of its answer.
PROTOCOLS = {
    "sqs": (b"", PUSH.encode(), b'"ids"'),
    "http": (b"", b"GET /healthz HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n", b"HTTP/1.1 "),
    "line": (b"", b"0|\n", b"end"),
    "grpc": (HTTP2_PREFACE, b"\0\0\x08\6\0\0\0\0\0pingpong", b"pingpong"),
}


class Connection:
    def __init__(self, protocol: str, address: str) -> None:
        self.protocol, self.address = protocol, address
        self.connect()

    def connect(self) -> None:
        host, port = self.address.rsplit(":", 1)
        self.socket = socket.create_connection((host, int(port)))
        self.socket.sendall(PROTOCOLS[self.protocol][0])

    def send(self) -> None:
        self.socket.sendall(PROTOCOLS[self.protocol][1])

    def receive(self) -> None:
        """Waits for the answer. As any client does, it asks again if the node closes the connection."""
        received = b""
        while PROTOCOLS[self.protocol][2] not in received:
            try:
                more = self.socket.recv(65536)
                received += more
                if not more:
                    self.connect()
                    self.send()
            except ConnectionError:
                time.sleep(0.1)


def connections() -> list[Connection]:
    return [Connection(protocol, node["endpoints"][protocol]) for node in nodes for protocol in PROTOCOLS]


def push(client: ftqueue.Client) -> None:
    client.push(queue, "x")


def in_background(name: str, wait: Callable[[], None]) -> threading.Thread:
    def run() -> None:
        wait()
        sys.stdout.write(f"answered: {name}\n")

    thread = threading.Thread(target=run)
    thread.start()
    return thread


# The client knows only a follower, and learns the leader's address from it.
follower = next(node["endpoints"]["binary"] for node in nodes if node["role"] != "leader")
client = ftqueue.connect(follower, timeout=300)
push(client)
opened = connections()
for each in opened:
    each.send()
    each.receive()
print("ready")
while not signal.exists():
    time.sleep(0.01)

threads = [
    in_background("binary open", partial(push, client)),
    in_background("binary new", lambda: push(ftqueue.connect(follower, timeout=300))),
]
for age, group in (("open", opened), ("new", connections())):
    for each in group:
        each.send()
        if age == "new" and each.protocol == "line":
            each.socket.shutdown(socket.SHUT_WR)  # as 'printf | nc' does
        threads.append(in_background(f"{each.protocol} {age}", each.receive))
sys.stdout.write("sent\n")
for thread in threads:
    thread.join()
print("all were answered")
