"""The Python client in a fault run: executes the operations that PythonWorkClient writes, and prints how each ended.

Both are lines as in WorkHistoryText. The argument is a file like /etc/hosts with the names of the nodes, if they have any.
"""

import socket
import sys
from functools import partial
from pathlib import Path

import ftqueue
from ftqueue import Lease, OutcomeUnknownError, Pushed, RejectedError, UnavailableError, commands
from ftqueue._connection import _dispatcher
from ftqueue._wire import _codec

KEY_SECONDS = 86_400
REASON = "failed on purpose"


class Positions:
    """Notes where the log has the last answer to a command. The checkers need that, and the client does not return it."""

    last = _codec.NO_POSITION

    def __init__(self):
        answered = _dispatcher.Dispatcher.answered

        def noting(dispatcher, correlation, status, position, reply):
            request = dispatcher._in_flight.get(correlation)
            if request and request.kind == _codec.COMMAND and not request.abandoned:
                self.last = position
            answered(dispatcher, correlation, status, position, reply)

        _dispatcher.Dispatcher.answered = noting

    def __str__(self):
        return "@{}-{}".format(*_codec.POSITION.unpack(self.last))


def command(text):
    words = text.split()
    option = lambda name: words[words.index(name) + 1] if name in words else None  # noqa: E731
    reason = REASON if "reason" in words else ""
    match words:
        case ["all", *_]:
            return commands.transaction([command(step) for step in text.removeprefix("all ").split(" + ")])
        case ["push", queue, values, *_]:
            key, delay = option("key"), int(option("delay") or 0) / 1000
            key_for = KEY_SECONDS if key else 0
            return commands.push(int(queue), *values.split(","), delay=delay, key=key, key_for=key_for, ids="ids" in words)
        case ["take", queues, count, millis, *_]:
            return commands.take([int(each) for each in queues.split(",")], int(count), lease=int(millis) / 1000)
    lease = Lease(*map(int, words[1].split("-")))
    match words:
        case ["ack", _]:
            return commands.ack(lease)
        case ["release", _, millis, *_]:
            return commands.release(lease, delay=int(millis) / 1000, reason=reason, uncounted="uncounted" in words)
        case ["extend", _, millis]:
            return commands.extend(lease, int(millis) / 1000)
        case ["reject", *_]:
            return commands.reject(lease, reason=reason)
    raise ValueError(f"no such operation: {text}")


def result(text, reply):
    if text.startswith("take"):
        return (
            "[" + ",".join(f"{item.lease}:{item.text}" + (f":{item.id}" if text.endswith("ids") else "") for item in reply) + "]"
        )
    if isinstance(reply, Pushed):
        return f"{reply.ready} ids {','.join(reply.ids)}" if reply.ids else reply.ready
    return 0


def ending(client, text, positions):
    execute = lambda: client.submit(command(text)).result()  # noqa: E731
    while True:
        try:
            return f"{result(text, execute())} {positions}"
        except RejectedError as error:
            in_log = error.log_index and not error.reason.retryable
            return f"{error.reason.name} {positions}" if in_log else f"refused {error.reason.name}"
        except UnavailableError:
            return "refused NO_LEADER"
        except OutcomeUnknownError as error:
            if error.reason and not error.reason.retryable:
                return "unknown"
            execute = partial(client.ask, error.request_id, error.command)


def main():
    lines = [line.split() for file in sys.argv[1:] for line in Path(file).read_text().splitlines() if line[:1].isdigit()]
    hosts, resolve = {name: address for address, name in lines}, socket.getaddrinfo
    socket.getaddrinfo = lambda host, *others, **options: resolve(hosts.get(host, host), *others, **options)
    positions = Positions()
    with ftqueue.connect() as client:
        for line in sys.stdin:
            print(ending(client, line.strip(), positions), flush=True)


if __name__ == "__main__":
    main()
