"""The size of a handler's commands in the request that `_tracing.transaction` makes of them, as Java's `RequestSize`."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from .. import commands
from ..commands import Command
from ._pushes import read_push
from ._tracing import MOST_STEPS, untraced

#: The head of the transaction and an acknowledgement take the rest.
_MOST_BYTES = commands._MAX_COMMAND_BYTES - 32

#: As in Java. A checkpoint takes a further operation.
_MOST_OTHERS = MOST_STEPS - 2


class _Merged(NamedTuple):
    """The size of so many commands after `merged`, and the push that the next may join."""

    steps: int = 0
    pushes: int = 0
    size: int = 0
    prefix: bytes = b""
    items: int = 0
    stored: int = 0

    def plus(self, command: Command[Any]) -> "_Merged":
        count, size = self.steps + 1, self.size + 4 + len(command.encoded)
        if not (push := read_push(command.encoded)):
            return _Merged(count, self.pushes, size)
        items, stored = len(push.bodies), sum(map(push.size_of, push.bodies))
        fits = self.items + items <= commands._MAX_BATCH and self.stored + stored <= commands._MAX_BATCH_BYTES
        if push.prefix == self.prefix and fits:
            return _Merged(count, self.pushes, size - 6 - len(push.prefix), self.prefix, self.items + items, self.stored + stored)
        return _Merged(count, self.pushes + 1, size, b"" if push.has_key else push.prefix, items, stored)


class RequestSize:
    """Each command is counted once, and is parsed only if the commands would not fit without merging."""

    def __init__(self, earlier: Iterable[Command[Any]]) -> None:
        self._commands: list[Command[Any]] = []
        self._others = self._size = 0
        self._merged = self._before_last = _Merged()
        for each in earlier:
            self.add(each)

    def add(self, command: Command[Any]) -> None:
        self._commands.append(plain := untraced(command))
        self._others += plain.encoded[0] not in commands._PUSHES
        self._size += 4 + len(plain.encoded)

    def remove_last(self) -> None:
        """Undoes the last `add`."""
        plain = self._commands.pop()
        self._others -= plain.encoded[0] not in commands._PUSHES
        self._size -= 4 + len(plain.encoded)
        if self._merged.steps > len(self._commands):
            self._merged = self._before_last

    def require_fit(self, result_bytes: int) -> None:
        """Raises ValueError unless one request can carry the commands beside a result of so many bytes."""
        pushes, size = len(self._commands) - self._others, self._size
        if len(self._commands) >= MOST_STEPS and (pushes > commands._MAX_PUSHES or size + result_bytes > _MOST_BYTES):
            for each in self._commands[self._merged.steps :]:
                self._before_last, self._merged = self._merged, self._merged.plus(each)
            pushes, size = self._merged.pushes, self._merged.size
        if pushes > commands._MAX_PUSHES:
            limit = "10,000 pushes"
        elif self._others > _MOST_OTHERS:
            limit = f"{_MOST_OTHERS} commands for batches"
        elif size + result_bytes > _MOST_BYTES:
            limit = "1 MiB of pushes, with their options and its result"
        else:
            return
        raise ValueError(f"a run holds at most {limit}; store each part of them with a checkpoint or a step")
