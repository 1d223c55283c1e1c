"""Runs handlers in processes, which can be killed.

    thread of the worker  <->  supervisor process  <->  handler process

A fork copies the locks that other threads hold at that moment, such as that of standard error while the death of a handler is
logged. So the supervisors are forked before the work begins. Each has one thread, forks its handler process and the
replacements, and kills it if the worker dies.
"""

import inspect
import logging
import os
import pickle
import signal
import sys
import threading
import traceback
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from functools import partial
from multiprocessing.connection import Connection, Pipe, wait
from queue import SimpleQueue
from typing import Any, NamedTuple

from . import _green
from ._calls import call
from ._engine import Engine, close_all, own_engines
from ._failures import DescribedError, describe, portable
from ._handlers import HandlerThreads, stop_signals
from ._results import Results
from .commands import Command
from .errors import WorkerFaultError
from .worker import GRACE_SECONDS, WorkItem, WorkOptions

#: Every other message to a child is a pickled item.
_KILL, _EXIT = b"kill", b"exit"
_POLL_SECONDS = 0.1

log = logging.getLogger("ftqueue")


def _flush() -> None:
    for stream in (sys.stdout, sys.stderr):
        with suppress(AttributeError, OSError, ValueError):
            stream.flush()


def _kill(pid: int) -> None:
    """Kills a process, and the programs that it has started. It may not have its own group yet."""
    for kill in (os.kill, os.killpg):
        with suppress(ProcessLookupError, PermissionError):
            kill(pid, signal.SIGKILL)


class _Child:
    """A forked process and the pipe to it. SIGTERM and Ctrl-C leave it alone, since the worker decides when it ends."""

    def __init__(self, main: Callable[[Connection], None]) -> None:
        self.pipe, theirs = Pipe()
        self._death = ""
        _flush()
        self.pid = os.fork()
        if not self.pid:
            self._run(main, theirs)
        theirs.close()

    def _run(self, main: Callable[[Connection], None], pipe: Connection) -> None:
        try:
            os.setsid()
            self.pipe.close()
            signal.set_wakeup_fd(-1)
            signal.signal(signal.SIGCHLD, signal.SIG_DFL)
            # A copy in a further child would hide the death of this one.
            os.register_at_fork(after_in_child=pipe.close)
            with stop_signals(lambda: None), suppress(EOFError, ConnectionError):
                main(pipe)
            os._exit(0)
        except BaseException:
            traceback.print_exc()
        finally:
            os._exit(1)

    def death(self, options: int = os.WNOHANG) -> str:
        """Returns how it ended; nothing while it runs."""
        if not self._death:
            try:
                pid, status = os.waitpid(self.pid, options)
            except ChildProcessError:  # The program reaps its children itself.
                self._death = "ended"
            else:
                if pid:
                    code = os.waitstatus_to_exitcode(status)
                    self._death = f"exited with code {code}" if code >= 0 else f"was killed by signal {-code}"
        return self._death

    def kill(self) -> str:
        """Ends it now, and returns how it ended."""
        if not self._death:
            _kill(self.pid)
        self.pipe.close()
        return self.death(0)

    def ask_to_exit(self) -> None:
        with suppress(OSError):
            self.pipe.send_bytes(_EXIT)

    def await_exit(self, seconds: float) -> None:
        """Kills it if that takes longer."""
        with suppress(OSError):
            self.pipe.poll(seconds)
        self.kill()


class _Answer(NamedTuple):
    """How a handler has ended: with a failure, or with the parts of its `Results`."""

    raised: BaseException | None
    steps: Sequence[Command[Any]] = ()
    value: bytes | None = None
    returned_text: bool = False


def _initialize(initializer: Callable[[], object]) -> str:
    """Returns why the initializer has failed, or nothing."""
    try:
        if inspect.iscoroutine(returned := initializer()):
            returned.close()
            return "returned a coroutine; it must be a plain function"
    except BaseException as error:
        return f"raised {describe(error)}"
    return ""


def _handle(options: WorkOptions, supervisor: Connection) -> None:
    """The handler process. It reports the outcome of the initializer, and then answers each item."""
    if options.initializer:
        failure = _initialize(options.initializer)
        _flush()
        supervisor.send(failure)
    for message in iter(supervisor.recv_bytes, _EXIT):
        item: WorkItem = pickle.loads(message)
        results = item._results = Results()
        raised = call(options.handler, item)
        _flush()
        done = _Answer(None, list(results), results.value, results.returned_text)
        supervisor.send(done if raised is None else _Answer(portable(raised)))
    close_all()


class _Supervisor:
    """The supervisor process. It answers each item twice: with the pid of the handler process, and then as that does."""

    def __init__(self, options: WorkOptions) -> None:
        self._options, self._worker_pid = options, os.getpid()
        self._child: _Child | None = None
        #: How many items the child has answered.
        self._jobs = 0

    def run(self, worker: Connection) -> None:
        try:
            while self._first_ready(worker) and (message := worker.recv_bytes()) != _EXIT:
                # A kill can cross the answer.
                if message != _KILL:
                    self._relay(message, worker)
            self._retire()
        finally:
            if self._child:
                self._child.kill()

    def _retire(self) -> None:
        if self._child:
            self._child.ask_to_exit()
            self._child.await_exit(GRACE_SECONDS)
            self._child = None

    def _first_ready(self, *pipes: Connection) -> Connection:
        # Other children of the worker have copies of its pipe, so its death need not close that.
        while os.getppid() == self._worker_pid:
            if ready := wait(pipes, 5 * _POLL_SECONDS):
                return next(pipe for pipe in pipes if pipe in ready)
        raise EOFError

    def _relay(self, item: bytes, worker: Connection) -> None:
        if self._child and not self._child.pipe.closed and self._child.pipe.poll():
            log.warning("an idle handler process %s, and is replaced", self._child.kill())
        if not self._child or self._child.pipe.closed:
            self._child = _Child(partial(_handle, self._options))
            self._jobs = 0
        child = self._child
        worker.send(child.pid)
        if not self._jobs and (failure := self._await_start(child, worker)):
            worker.send(_Answer(WorkerFaultError(failure)))
            return
        with suppress(EOFError, OSError):
            child.pipe.send_bytes(item)
            if self._first_ready(child.pipe, worker) is child.pipe:
                worker.send_bytes(child.pipe.recv_bytes())
                self._jobs += 1
                if self._jobs >= self._options.jobs_per_process:
                    self._retire()
                return
        worker.send(_Answer(DescribedError(f"the handler's process {child.kill()}")))

    def _await_start(self, child: _Child, worker: Connection) -> str:
        """Returns why a new child cannot handle items, or nothing. Without an initializer, it can at once."""
        if not self._options.initializer:
            return ""
        with suppress(EOFError, OSError):
            if self._first_ready(child.pipe, worker) is child.pipe:
                if failure := child.pipe.recv():
                    self._retire()
                return f"the initializer {failure}" if failure else ""
        return f"the handler's process {child.kill()} in the initializer"


class HandlerProcesses(HandlerThreads):
    """Each thread waits for a handler in a process. An interrupted handler is killed."""

    def __init__(self, options: WorkOptions, engine: Engine) -> None:
        if inspect.iscoroutinefunction(options.handler):
            raise TypeError("a handler in a process must be a plain function; it may call asyncio.run")
        if library := _green.library():
            raise ValueError(f"handler processes would copy all greenlets of {library}; use parallel, or an unpatched program")
        super().__init__(options, engine)
        self._supervisors: list[_Child] = []
        self._idle: SimpleQueue[_Child] = SimpleQueue()
        self._forking = threading.Lock()

    def __enter__(self) -> "HandlerProcesses":
        try:
            for _ in range(self._options.parallel):
                self._idle.put(self._fork())
            super().__enter__()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *error: object) -> None:
        super().__exit__()
        for supervisor in self._supervisors:
            supervisor.ask_to_exit()
        for supervisor in self._supervisors:
            supervisor.await_exit(2 * GRACE_SECONDS)

    def _fork(self) -> _Child:
        with self._forking, ExitStack() as pauses:
            for engine in own_engines():
                pauses.enter_context(engine.loop.fork_guard.paused())
            new = _Child(_Supervisor(self._options).run)
            self._supervisors = [*(each for each in self._supervisors if not each.pipe.closed), new]
            return new

    def _call(self, item: WorkItem) -> BaseException | None:
        supervisor, pid = self._idle.get(), 0
        try:
            if supervisor.death():
                log.warning("the supervisor of a handler process %s, and is replaced", supervisor.kill())
                supervisor = self._fork()
            supervisor.pipe.send(item)
            pid = supervisor.pipe.recv()
            return self._await_answer(supervisor.pipe, item)
        except (EOFError, OSError) as error:
            death = supervisor.kill()
            if not pid:
                return WorkerFaultError(f"a handler process cannot be started: {error!r}")
            _kill(pid)
            return DescribedError(f"the supervisor of the handler's process {death}")
        finally:
            self._idle.put(supervisor)

    def _await_answer(self, pipe: Connection, item: WorkItem) -> BaseException | None:
        while not pipe.poll(_POLL_SECONDS):
            if item._interrupted:
                pipe.send_bytes(_KILL)
                break
        answer: _Answer = pipe.recv()
        item._results.extend(answer.steps)
        item._results.value, item._results.returned_text = answer.value, answer.returned_text
        return answer.raised
