"""Collects what a handler pushes, and refuses a result that would never reach the cluster."""

import asyncio
import logging
import os
import secrets
import threading
from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, NamedTuple

from ..commands import Command
from ..errors import JobInterrupted, WorkerFaultError

log = logging.getLogger("ftqueue")

#: The WorkItem of the handler that runs in this thread or task.
handled: ContextVar[Any] = ContextVar("ftqueue item", default=None)
#: True during a call of `once`, including the commit hooks of its database.
inside_once = ContextVar("ftqueue inside once", default=False)
_innermost: ContextVar["Block | None"] = ContextVar("ftqueue block", default=None)


class Added:
    """What `item.push` and the like return. An async handler may await it, as it awaits the client's push."""

    def __await__(self) -> Generator[None, None, None]:
        yield from ()

    def __bool__(self) -> bool:
        return False


class Committed(NamedTuple):
    """The results of a call of `once`. `identity` is its key and name."""

    identity: tuple[str, str]
    serial: int
    commands: Sequence[Command[Any]]
    #: Its step has failed afterwards. Any later step stores it, since that may keep later runs from reaching this call.
    orphaned: bool = False


class Block(list[Command[Any]]):
    """The unsent results of a run, of one of its steps, or of the function of `once`."""

    #: Its step is with the worker, which stores it or ends the run.
    sent = False
    #: It has the push of a thread without a context.
    guessed = False
    #: Its work waits for the run to stop.
    paused = False

    def __init__(self, outer: "Block | None" = None, step: str | None = None) -> None:
        super().__init__()
        self.outer, self.step = outer, step
        #: The result that the acknowledgement carries.
        self.value: bytes | None = None
        #: The calls of `once` whose results are among these.
        self.committed: list[Committed] = []

    def remove_committed(self, committed: Committed) -> None:
        gone = set(map(id, committed.commands))
        self[:] = [each for each in self if id(each) not in gone]
        self.committed = [each for each in self.committed if each is not committed]

    def chain(self) -> list["Block"]:
        """Returns the run, the blocks around this one, and then this one."""
        return [self] if self.outer is None else [*self.outer.chain(), self]

    def is_within(self, block: "Block") -> bool:
        return any(each is block for each in self.chain())


class Unstarted(NamedTuple):
    """A call that has returned a coroutine, and where it was made."""

    call: str
    block: Block
    task: object


def current_task() -> object:
    """Returns None outside a task."""
    return asyncio.current_task() if asyncio._get_running_loop() else None


def _has_context() -> bool:
    return handled.get() is not None or _innermost.get() is not None


class Results(Block):
    """The results of one run of a handler. Any thread may add one, which goes to the innermost block that it has open."""

    def __init__(self, pushes: Iterable[Command[Any]] = (), copied: bool = False) -> None:
        super().__init__()
        self.extend(pushes)
        self._owner = None if copied else os.getpid()
        #: Set when the handler has ended.
        self.closed = False
        #: The batches that the pushes name.
        self.batches: set[object] = set()
        #: The handler has returned a str or bytes, which is no result.
        self.returned_text = False
        #: The key and name of each call of `once` that has added its results, and whether it may be called again.
        self.once_committed: dict[tuple[str, str], bool] = {}
        #: Held during a call of `once`.
        self.once_running = threading.Lock()
        #: By a token of each call.
        self.unstarted: dict[object, Unstarted] = {}
        #: The blocks that are open, oldest first. The list is replaced, and never changed.
        self.open: list[Block] = []
        #: A failed step has dropped the push of a thread that may not have worked for it.
        self.incomplete = False
        #: A handler with steps has raised, or its run has ended. What it adds too late is no loss, as the job is not done.
        self.abandoned = False
        #: Guards the contents of all blocks.
        self.lock = threading.RLock()
        self._serial = 0

    def __reduce__(self) -> tuple[Any, ...]:
        return Results, (list(self), True)

    def add(self, item_id: str, push: Command[Any]) -> Added:
        """Raises WorkerFaultError in a copy, in another process, and after the handler's end."""
        # Checked afterwards, so that a result is never both accepted and too late.
        if self.is_live():
            with self.lock:
                block = self.current()
                block.append(push)
                block.guessed |= not _has_context()
        return self._accepted(item_id)

    def set_value(self, item_id: str, value: bytes) -> Added:
        """Raises like `add`, and RuntimeError inside a step."""
        if self.is_live():
            if any(each.step for each in self.current().chain()):
                raise RuntimeError("a skipped step would lose its result; return the value, and set the result after the step")
            self.current().value = value
        return self._accepted(item_id)

    def add_committed(self, item_id: str, committed: Committed) -> None:
        """Raises like `add`."""
        if self.is_live():
            with self.lock:
                self.current().extend(committed.commands)
                self.current().committed.append(committed)
        self._accepted(item_id)

    def next_serial(self) -> int:
        """Returns a number that no other run gives to an outcome of `once`."""
        self._serial = (self._serial or secrets.randbelow(2**52 - 1)) + 1
        return self._serial

    @contextmanager
    def diverted(self, step: str | None = None) -> Iterator[Block]:
        """Collects apart what a step or the function of `once` adds, with its tasks and threads."""
        with self.lock:
            # Steps in the threads of a pool are beside each other.
            block = Block(self._by_context() if step else self.current(), step)
            self.open = [*self.open, block]
        token = _innermost.set(block)
        try:
            yield block
        finally:
            with self.lock:
                self.open = [each for each in self.open if each is not block]
                if step:
                    self._inherit(block)
            _innermost.reset(token)

    def _inherit(self, step: Block) -> None:
        """Keeps what `once` has committed in a step that has failed, or all that was added while it was being stored."""
        outer = self._by_context()
        outer += step if step.sent else [command for each in step.committed for command in each.commands]
        outer.committed += [each._replace(orphaned=True) for each in step.committed]
        self.once_committed |= {each.identity: True for each in step.committed}
        self.incomplete |= step.guessed and not step.sent

    def current(self) -> Block:
        """Returns the caller's block. A thread inherits no context, so it gets the innermost one, or a RuntimeError."""
        blocks = self.open
        if not blocks:
            return self
        if _has_context():
            return self._by_context()
        if not all(map(blocks[-1].is_within, blocks)):
            raise RuntimeError("several steps are running; push from the step's own thread, or use contextvars.copy_context")
        return blocks[-1]

    def _by_context(self) -> Block:
        block = _innermost.get()
        while block is not None and not any(each is block for each in self.open):
            block = block.outer
        return self if block is None else block

    def expect_start(self, token: object, call: str) -> None:
        """Notes a call that does nothing unless it is awaited. It removes its token from `unstarted` when it starts."""
        self.unstarted[token] = Unstarted(call, self._by_context(), current_task())

    def require_once_awaited(self) -> None:
        """Raises WorkerFaultError if the handler, which has returned, has left a call of `once` undone."""
        if self.once_running.locked() or (self.unstarted and any(each.call == "once" for each in self.unstarted.values())):
            raise WorkerFaultError("the handler returned before its call of once had ended; with an async connection, await it")

    def is_live(self) -> bool:
        return not self.closed and self._owner == os.getpid()

    def _accepted(self, item_id: str) -> Added:
        if self._owner != os.getpid():
            why = "this is a copy of the item, as in a process pool; push in the handler itself, or use work(processes=N)"
        elif self.closed and self.abandoned:
            raise JobInterrupted("the run is over")
        elif self.closed:
            why = "its handler has ended; a handler must wait for its threads and tasks"
        else:
            return Added()
        error = WorkerFaultError(f"a result of item {item_id} is refused: {why}")
        # The future of a pool is rarely read.
        log.error("%s", error)
        raise error
