"""What a handler has added and the cluster does not have yet, and the step or effect that owns each command."""

import threading
from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from enum import Enum, auto
from itertools import count
from typing import Any, NamedTuple

from .._wire._request_size import RequestSize
from .._wire._serials import is_guard
from ..commands import Command

#: The WorkItem of the handler that runs in this thread or task.
handled: ContextVar[Any] = ContextVar("ftqueue item", default=None)
_innermost: ContextVar["Scope | None"] = ContextVar("ftqueue scope", default=None)
_noted: ContextVar["list[Entry] | None"] = ContextVar("ftqueue noted", default=None)
#: Orders entries and savepoints.
next_number = count().__next__


class Added:
    """What `item.push` and the like return. An async handler may await it, as it awaits the client's push."""

    def __await__(self) -> Generator[None, None, None]:
        yield from ()

    def __bool__(self) -> bool:
        return False


class ReturnValue(bytes):
    """The result that a task has returned. Unlike one that a handler sets, it is kept only if its queue keeps done jobs."""


class Committed(NamedTuple):
    """The commands of a committed effect. The cluster remembers `serial` if they are owed, and otherwise the item does."""

    serial: int
    commands: Sequence[Command[Any]]
    #: A hook has added them at the commit, so no row of the database has them.
    of_hook: bool = False

    @property
    def is_owed(self) -> bool:
        """The database has the commands too, and the cluster runs them once however often they are sent."""
        return is_guard(self.commands[0])


class Origin(Enum):
    """Where committed commands come from, which decides their place among the others."""

    #: The call that returns now. They go last.
    CALL = auto()
    #: They go before the plain commands of this run.
    EARLIER_RUN = auto()
    #: A commit of an overlapping run, or one that has seemed to fail. They go right after the other owed commands.
    LATE = auto()


class Scope:
    """A whole run, one of its steps, or the function of `once`."""

    ended = False
    #: Its step is with the worker, which stores it or ends the run.
    sent = False
    #: Its step has raised.
    failed = False
    #: Its work waits for the run to stop.
    paused = False
    #: The result that the acknowledgement carries.
    value: bytes | None = None

    def __init__(self, outer: "Scope | None" = None, step: str | None = None) -> None:
        self.outer, self.step = outer, step
        #: The number of each savepoint that the function of `once` has set.
        self.savepoints: dict[object, int] = {}

    def chain(self) -> list["Scope"]:
        """Returns the run, the scopes around this one, and then this one."""
        return [self] if self.outer is None else [*self.outer.chain(), self]


@dataclass(eq=False, slots=True)
class Entry:
    """One command of the handler, or all commands of a committed effect."""

    commands: Sequence[Command[Any]]
    owner: Scope
    committed: Committed | None = None
    #: Its thread, if that has no context, so that the owner is a guess.
    guessed_for: threading.Thread | None = None
    is_owed: bool = False
    number: int = field(default_factory=next_number)


def commands_of(parts: Iterable[Entry | Committed]) -> list[Command[Any]]:
    return [command for each in parts for command in each.commands]


def _has_context() -> bool:
    return handled.get() is not None or _innermost.get() is not None


class PendingOutput:
    """Any thread may add a command, which goes to the innermost scope that it has open."""

    #: The scopes that are open, oldest first. It is replaced and never changed.
    open: Sequence[Scope] = ()
    #: Why the job must not be acknowledged: a push that it may need was dropped.
    incomplete = ""

    def __init__(self) -> None:
        self.whole, self.lock = Scope(), threading.RLock()
        self.entries: list[Entry] = []
        #: Of what each scope owns and does not owe. Emptied when entries change in another way than by `add`.
        self._sizes: dict[Scope, RequestSize] = {}
        self._with_own_effects: set[threading.Thread] = set()
        self._taken_for_helpers: set[threading.Thread | None] = set()

    def commands(self) -> list[Command[Any]]:
        return commands_of(self.entries)

    def add(self, command: Command[Any]) -> None:
        """Raises ValueError, and adds nothing, if the request of the caller's scope could not carry the command."""
        with self.lock:
            size = self._size_of(scope := self.current())
            size.add(command)
            try:
                size.require_fit(len(scope.value or b""), scope.outer is not None and not scope.step)
            except ValueError:
                size.remove_last()
                raise
            self.entries.append(Entry([command], scope, None, None if _has_context() else threading.current_thread()))
            if (noted := _noted.get()) is not None:
                noted.append(self.entries[-1])

    def _size_of(self, scope: Scope) -> RequestSize:
        if scope not in self._sizes:
            self._sizes[scope] = RequestSize(
                commands_of(each for each in self.entries if each.owner is scope and not each.is_owed)
            )
        return self._sizes[scope]

    @contextmanager
    def noting(self, entries: list[Entry]) -> Iterator[None]:
        """Appends to the list what this thread or task adds during the block."""
        token = _noted.set(entries)
        try:
            yield
        finally:
            _noted.reset(token)

    def owes(self, serial: int) -> bool:
        return any(each.is_owed and each.committed and each.committed.serial == serial for each in self.entries)

    def add_committed(self, committed: Committed, origin: Origin) -> None:
        with self.lock:
            place = len(self.entries)
            if origin is Origin.EARLIER_RUN:
                place = next((at for at, each in enumerate(self.entries) if not each.is_owed), place)
            while origin is Origin.LATE and place and not self.entries[place - 1].is_owed:
                place -= 1
            owner = self.whole if origin is Origin.EARLIER_RUN else self.current()
            self.entries.insert(place, Entry(committed.commands, owner, committed, is_owed=committed.is_owed))
            self._sizes.clear()

    def set_value(self, value: bytes) -> None:
        """Raises RuntimeError inside a step, and ValueError if the result does not fit beside the pushes."""
        scope = self.current()
        if scope.outer and any(each.step for each in scope.chain()):
            raise RuntimeError("a skipped step would lose its result; return the value, and set the result after the step")
        if self.entries:
            with self.lock:
                self._size_of(scope).require_fit(len(value), scope.outer is not None)
        scope.value = value

    def remove(self, entries: Iterable[Entry]) -> None:
        with self.lock:
            if gone := set(entries):
                self.entries = [each for each in self.entries if each not in gone]
                self._sizes.clear()

    def plain_of(self, owners: Sequence[Scope]) -> list[Entry]:
        return [each for each in self.entries if not each.committed and each.owner in owners]

    def going_with(self, owners: Sequence[Scope]) -> list[Entry]:
        """Any save takes what a step has left behind, and owed entries that overtake nothing. Owed ones keep their order."""
        taken: set[Entry] = set()
        owed_before, overtakes = [], False
        for each in self.entries:
            own = each.owner.ended or each.owner in owners
            if each.is_owed:
                owed_before.append(each)
                if own or not overtakes:
                    taken.update(owed_before)
                    owed_before.clear()
            elif own:
                taken.add(each)
            else:
                overtakes = True
        return [each for each in self.entries if each in taken]

    @contextmanager
    def scope(self, step: str | None = None) -> Iterator[Scope]:
        """Owns what a step or the function of `once` adds. Unless it is `sent`, its end drops all that has not committed."""
        with self.lock:
            # Steps in the threads of a pool are beside each other.
            scope = Scope(self.by_context() if step else self.current(), step)
            self.open = [*self.open, scope]
        token = _innermost.set(scope)
        try:
            yield scope
        finally:
            self._end(scope)
            _innermost.reset(token)

    def _end(self, scope: Scope) -> None:
        with self.lock:
            self.open, scope.ended, scope.failed = [each for each in self.open if each is not scope], True, not scope.sent
            self.remove(dropped := self.plain_of([scope]) if scope.failed else [])
            guessed = {each.guessed_for for each in dropped} - {None}
            if guessed and scope.step:
                self.incomplete = (
                    "another thread has pushed during a step that has failed, so the job must run again;"
                    " to catch the failure of a step, push only from its own thread"
                )
            elif guessed:
                self._taken_for_helpers |= guessed

    def note_own_effects(self) -> bool:
        """Notes that this thread calls `once` itself, so it helps no other effect. Returns False if that comes too late."""
        thread = threading.current_thread()
        if thread in self._with_own_effects:
            return True
        with self.lock:
            self._with_own_effects |= {thread}
            for each in self.entries:
                if each.guessed_for is thread and each.owner.outer and not each.owner.step:
                    each.owner = each.owner.outer
                    self._sizes.clear()
            return thread not in self._taken_for_helpers

    def current(self) -> Scope:
        """Returns the caller's scope. A thread inherits no context, so it gets the innermost one, or a RuntimeError."""
        scopes = self.open
        if not scopes:
            return self.whole
        if _has_context():
            return self.by_context()
        if threading.current_thread() in self._with_own_effects:
            scopes = [self.whole, *(each for each in scopes if each.step)]
        if not set(scopes) <= set(scopes[-1].chain()):
            raise RuntimeError("several steps are running; push from the step's own thread, or use contextvars.copy_context")
        return scopes[-1]

    def by_context(self) -> Scope:
        scope = _innermost.get()
        while scope is not None and scope not in self.open:
            scope = scope.outer
        return scope or self.whole
