"""Starts handler processes, and reports their ends. No job passes through here.

A fork copies the locks that other threads hold at that moment, such as that of standard error while the death of a handler is
logged. So the supervisors are forked before the work begins. Each has one thread, forks its handler process and the
replacements, and kills it if the worker dies.
"""

import os
import signal
import socket
import threading
import traceback
from collections.abc import Callable, Sequence
from contextlib import ExitStack, suppress
from functools import partial

from .._connection._engine import close_all, own_engines
from ._handler_process import HandlerProcess, flush_output
from ._handlers import stop_signals
from ._pipes import BlockingPipe
from ._work_options import WorkOptions

_WATCH_SECONDS = 0.5


def kill(pid: int) -> None:
    """Kills a process, and the programs that it has started. It may not have its own group yet."""
    for send in (os.kill, os.killpg):
        with suppress(ProcessLookupError, PermissionError):
            send(pid, signal.SIGKILL)


def _fork(main: Callable[[], None]) -> int:
    flush_output()
    if pid := os.fork():
        return pid
    try:
        os.setsid()
        signal.set_wakeup_fd(-1)
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)
        with stop_signals(lambda: None), suppress(EOFError, ConnectionError):
            main()
        os._exit(0)
    except BaseException:
        traceback.print_exc()
    finally:
        os._exit(1)


def _await_end(pid: int) -> str:
    try:
        code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    except ChildProcessError:  # The program reaps its children itself.
        return "ended"
    return f"exited with code {code}" if code >= 0 else f"was killed by signal {-code}"


class Supervisor:
    """The worker's handle of a new supervisor process. Its methods block, and raise EOFError or OSError if that has died."""

    def __init__(self, options: WorkOptions, forking: threading.Lock) -> None:
        with forking, ExitStack() as stack:
            for engine in own_engines():
                stack.enter_context(engine.loop.fork_guard.paused())
            self._pipe, theirs = map(BlockingPipe, socket.socketpair())
            with theirs.socket:
                self._pid = _fork(partial(_supervise, options, os.getpid(), theirs))

    def start(self, pipes: Sequence[socket.socket]) -> int:
        """Starts a handler process with copies of these pipes, and returns its pid."""
        socket.send_fds(self._pipe.socket, [b"."], [each.fileno() for each in pipes])
        return int(self._pipe.receive())

    def await_end(self) -> str:
        """Returns how that handler process has ended."""
        return str(self._pipe.receive())

    def close(self) -> str:
        """Kills the supervisor, and returns how it has ended."""
        kill(self._pid)
        self._pipe.socket.close()
        return _await_end(self._pid)


def _supervise(options: WorkOptions, worker_pid: int, worker: BlockingPipe) -> None:
    pid = 0

    def watch_worker(*_: object) -> None:
        # Other children of the worker have copies of its pipe, so its death need not close that.
        if os.getppid() != worker_pid:
            raise EOFError

    def handle(pipes: Sequence[int]) -> None:
        signal.signal(signal.SIGALRM, of_the_program or signal.SIG_DFL)
        worker.socket.close()
        if launch := options.application.launch:
            launch.become_handler_process(pipes)
        for each in pipes:
            os.set_inheritable(each, False)
        HandlerProcess(options, pipes).serve()
        close_all()

    of_the_program = signal.signal(signal.SIGALRM, watch_worker)
    signal.setitimer(signal.ITIMER_REAL, _WATCH_SECONDS, _WATCH_SECONDS)
    try:
        while pipes := socket.recv_fds(worker.socket, 1, 2)[1]:
            pid = _fork(partial(handle, pipes))
            for each in pipes:
                os.close(each)
            worker.send(pid)
            end = _await_end(pid)
            kill(pid)
            pid = 0
            worker.send(end)
    finally:
        if pid:
            kill(pid)
