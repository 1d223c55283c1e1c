"""What a handler has added and the cluster does not have yet, and the step or effect that owns each command."""

import threading
from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any

from .._wire._request_size import RequestSize
from ..commands import Command
from . import _django_transactions

#: The WorkItem of the handler that runs in this thread or task.
handled: ContextVar[Any] = ContextVar("ftqueue item", default=None)
_innermost: ContextVar["Scope | None"] = ContextVar("ftqueue scope", default=None)


class Added:
    """What `item.push` and the like return. An async handler may await it, as it awaits the client's push."""

    def __await__(self) -> Generator[None, None, None]:
        yield from ()

    def __bool__(self) -> bool:
        return False


class ReturnValue(bytes):
    """The result that a task has returned. Unlike one that a handler sets, it is kept only if its queue keeps done jobs."""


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

    def chain(self) -> list["Scope"]:
        """Returns the run, the scopes around this one, and then this one."""
        return [self] if self.outer is None else [*self.outer.chain(), self]


@dataclass(eq=False, slots=True)
class Entry:
    """One command of the handler."""

    command: Command[Any]
    owner: Scope
    #: Its thread, if that has no context, so that the owner is a guess.
    guessed_for: threading.Thread | None = None
    marks: Sequence[_django_transactions.Hook] = ()


def commands_of(entries: Iterable[Entry]) -> list[Command[Any]]:
    return [each.command for each in entries]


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
        #: Of what each scope owns. Emptied when entries change in another way than by `add`.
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
                size.require_fit(len(scope.value or b""))
            except ValueError:
                size.remove_last()
                raise
            guessed_for = None if _has_context() else threading.current_thread()
            self.entries.append(Entry(command, scope, guessed_for, _django_transactions.marks()))

    def _size_of(self, scope: Scope) -> RequestSize:
        if scope not in self._sizes:
            self._sizes[scope] = RequestSize(commands_of(self.owned_by([scope])))
        return self._sizes[scope]

    def set_value(self, value: bytes) -> None:
        """Raises RuntimeError inside a step, and ValueError if the result does not fit beside the pushes."""
        scope = self.current()
        if scope.outer and any(each.step for each in scope.chain()):
            raise RuntimeError("a skipped step would lose its result; return the value, and set the result after the step")
        if self.entries:
            with self.lock:
                self._size_of(scope).require_fit(len(value))
        scope.value = value

    def remove(self, entries: Iterable[Entry]) -> None:
        with self.lock:
            if gone := set(entries):
                self.entries = [each for each in self.entries if each not in gone]
                self._sizes.clear()

    def drop_rolled_back(self, of_all_threads: bool) -> None:
        """Drops what was added in a transaction of Django that has rolled back."""
        with self.lock:
            marked = [(each, each.marks) for each in self.entries if each.marks]
            kept = _django_transactions.not_rolled_back(marked, of_all_threads)
            self.remove({each for each, _ in marked}.difference(kept))

    def owned_by(self, owners: Sequence[Scope]) -> list[Entry]:
        return [each for each in self.entries if each.owner in owners]

    @contextmanager
    def scope(self, step: str | None = None) -> Iterator[Scope]:
        """Owns what a step or the function of `once` adds. Unless it is `sent`, its end drops them."""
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
            self.remove(dropped := self.owned_by([scope]) if scope.failed else [])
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
