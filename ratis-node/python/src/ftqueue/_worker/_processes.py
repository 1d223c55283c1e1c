"""Runs handlers in processes, which can be killed.

    engine's thread  <-- jobs and answers -->  handler process
    keeper thread  <-- starts and ends -->  supervisor process, the parent of that handler process

A handler process is a fork of the program, or runs the worker's command again and so imports the application itself.
"""

import asyncio
import inspect
import logging
import socket
import threading
import time
from collections import deque
from collections.abc import Callable
from contextlib import ExitStack, suppress
from enum import Enum, auto
from functools import partial
from queue import SimpleQueue
from typing import NamedTuple

from .._connection import _green
from .._connection._engine import Engine, complete
from .._connection._failures import DescribedError
from .._outbox.tables import Outbox
from ..errors import WorkerFaultError
from ..worker import GRACE_SECONDS, Ended, WorkItem, WorkOptions
from ._deaths import REPORT_SECONDS
from ._limits import Limits
from ._messages import CANCELLABLE, Verdict, refuse_late
from ._once import relays
from ._output import Entry
from ._pipes import EXIT, REPORTED, Answer, Interrupt, IsRelayed, LoopPipe, Question, Report, Response, Started
from ._run import run_of
from ._supervisor import Supervisor, kill

#: How long a cancelled coroutine may clean up. The kill must come before the worker gives up on the handler.
_CANCEL_SECONDS = 3.0
#: How long a process may take for its hooks and exit handlers.
_EXIT_SECONDS = 2 * GRACE_SECONDS
#: How long a job waits at least for a process that imports the application.
_IMPORT_SECONDS = 300.0

log = logging.getLogger("ftqueue")


class _Job(NamedTuple):
    item: WorkItem
    ended: Ended


class _State(Enum):
    STARTING = auto()
    IDLE = auto()
    RUNNING = auto()
    #: Its last job has failed, and it waits to hear whether it must report that job's death.
    SETTLING = auto()
    ENDING = auto()


class _Process:
    """The worker's view of one handler process, confined to the engine's thread. Each message from it ends with `changed`."""

    def __init__(self, options: WorkOptions, loop: asyncio.AbstractEventLoop, changed: Callable[[], None]) -> None:
        self._options, self._loop, self._changed = options, loop, changed
        self.state, self.jobs, self.has_started = _State.STARTING, 0, False
        self.job: _Job | None = None
        #: Why it could not start.
        self.failure = ""
        self._pid = 0
        self._cancellable = False
        self._reported: asyncio.Future[bool] | None = None
        self._killer: asyncio.TimerHandle | None = None

    def attach(self, pid: int, pipe: socket.socket, side_pipe: socket.socket) -> None:
        self._pid = pid
        self._pipe, self._side_pipe = (LoopPipe(self._loop, each, self._receive) for each in (pipe, side_pipe))
        if self.state is _State.ENDING:
            self.kill()

    def run(self, job: _Job) -> bool:
        """Returns False if the process has died, and has not got the job."""
        if not self._pipe.send(job.item):
            self.kill()
            return False
        self.state, self.job, self._cancellable = _State.RUNNING, job, False
        self.jobs += 1
        return True

    def interrupt(self, item: WorkItem) -> None:
        if self._cancellable:
            self._kill_after(_CANCEL_SECONDS)
            self._side_pipe.send(Interrupt(item.lease, run_of(item).withdrawn))
        else:
            self.kill()

    def kill(self) -> None:
        self.state = _State.ENDING
        if self._pid:
            kill(self._pid)

    def _kill_after(self, seconds: float | None) -> None:
        if self._killer:
            self._killer.cancel()
        self._killer = None if seconds is None else self._loop.call_later(seconds, self.kill)

    def _retire(self) -> None:
        self.state = _State.ENDING
        self._pipe.send(EXIT)
        self._kill_after(_EXIT_SECONDS)

    def ended(self, how: str) -> None:
        expected, self.state = self.state is _State.ENDING, _State.ENDING
        if self._pid:
            self._pid = 0
            self._pipe.close()
            self._side_pipe.close()
        self._kill_after(None)
        if self._reported:
            complete(self._reported, False, None)
        if self.job:
            self.job.ended(DescribedError(how))
        elif not expected and not self.has_started:
            self.failure = self.failure or f"{how} {'in the initializer' if self._options.initializer else 'at its start'}"
        elif not expected:
            log.warning("%s while it was idle, and is replaced", how)

    def _receive(self, message: object) -> None:
        if isinstance(message, Answer) and self.job:
            self._answered(self.job, message)
        elif isinstance(message, Limits) and self.job:
            run_of(self.job.item).limit(message)
        elif isinstance(message, relays.Wake):
            relays.wake(None, message.target)
        elif isinstance(message, Question):
            receive = run_of(self.job.item).receive if self.job and self.job.item.lease == message.lease else None
            (receive or refuse_late)(message.message, partial(self._respond, message.number))
        elif isinstance(message, IsRelayed):
            asked = relays.in_thread("ftqueue-relayed", partial(relays.relayed, message.found, message.patiently))
            answer = asyncio.wrap_future(asked, loop=self._loop)
            answer.add_done_callback(lambda _: self._respond(message.number, answer.exception() or answer.result()))
        elif message == CANCELLABLE:
            self._cancellable = True
        elif message == REPORTED and self._reported:
            self._kill_after(None)
            complete(self._reported, True, None)
        elif isinstance(message, Started):
            self.failure, self.has_started = message.failure, not message.failure
            self._go_on()
        self._changed()

    def _respond(self, number: int, verdict: Verdict | tuple[Outbox, bool]) -> None:
        self._side_pipe.send(Response(number, verdict))

    def _answered(self, job: _Job, answer: Answer) -> None:
        self.job, run = None, run_of(job.item)
        self._kill_after(None)
        run.output.entries = [Entry(each, run.output.whole) for each in answer.steps]
        run.output.whole.value, run.returned_text = answer.value, answer.returned_text
        run.task_failed = answer.task_failed
        if answer.holds_failure and self.state is _State.RUNNING:
            self.state, run.holder = _State.SETTLING, self
        else:
            self._go_on()
        job.ended(answer.raised)

    async def report(self, line: str) -> bool:
        if self.state is not _State.SETTLING:
            return False
        self._reported = self._loop.create_future()
        self._pipe.send(Report(line))
        self._kill_after(REPORT_SECONDS)
        return await self._reported

    def release(self) -> None:
        self._go_on()
        self._changed()

    def _go_on(self) -> None:
        """Chooses the state of a process that has no job."""
        if self.state is _State.ENDING:
            return
        if self.failure or self.jobs >= self._options.jobs_per_process:
            self._retire()
        else:
            self.state = _State.IDLE


class _Keeper:
    """A thread that has one supervisor start one process after the other. Its end needs no engine, which may be closed."""

    def __init__(self, fork: Callable[[], Supervisor], engine: Engine, ended: Callable[["_Keeper", str], None]) -> None:
        self._fork, self._engine, self._ended = fork, engine, ended
        self._supervisor: Supervisor | None = fork()
        #: The processes to start; None ends the thread.
        self.orders: SimpleQueue[_Process | None] = SimpleQueue()
        self.thread = threading.Thread(target=self._keep, name="ftqueue-keeper", daemon=True)
        self._pid, self._closing = 0, False
        self._pipes: tuple[socket.socket, ...] = ()

    def begin_close(self) -> None:
        """Has the process exit after the messages that it has got."""
        self._closing = True
        self.orders.put(None)
        for pipe in self._pipes:
            with suppress(OSError):
                pipe.shutdown(socket.SHUT_WR)

    def close(self, deadline: float) -> None:
        if self.thread.is_alive():
            self.thread.join(max(deadline - time.monotonic(), 0))
            if pid := self._pid:
                log.warning("a handler process has not exited within %g s, and is killed", _EXIT_SECONDS)
                kill(pid)
            self.thread.join(GRACE_SECONDS)
        self._close_supervisor()
        if not self._engine.thread.is_alive():
            for pipe in self._pipes:
                pipe.close()

    def _close_supervisor(self) -> str:
        supervisor, self._supervisor = self._supervisor, None
        return supervisor.close() if supervisor else "is missing"

    def _keep(self) -> None:
        while (process := self.orders.get()) and not self._closing:
            try:
                how = f"the handler's process {self._start(process).await_end()}"
            except (EOFError, OSError) as error:
                how = f"the supervisor of the handler's process {self._close_supervisor()}"
                if self._pid:
                    kill(self._pid)
                else:
                    how = f"the handler's process failed with {error!r}"
            self._pid = 0
            self._engine.post(partial(self._ended, self, how))

    def _start(self, process: _Process) -> Supervisor:
        supervisor = self._supervisor = self._supervisor or self._fork()
        with ExitStack() as ours, ExitStack() as theirs:
            pairs = [(ours.enter_context(a), theirs.enter_context(b)) for a, b in (socket.socketpair() for _ in range(2))]
            self._pid = supervisor.start([far for _, far in pairs])
            ours.pop_all()
        self._pipes = tuple(near for near, _ in pairs)
        self._engine.post(partial(process.attach, self._pid, *self._pipes))
        if self._closing:
            self.begin_close()
        return supervisor


class HandlerProcesses:
    """Gives each job to the first process that is ready. An interrupted handler is killed, unless it can be cancelled."""

    def __init__(self, options: WorkOptions, engine: Engine) -> None:
        if inspect.iscoroutinefunction(options.handler):
            raise TypeError("a handler in a process must be a plain function; it may call asyncio.run")
        if library := _green.library():
            raise ValueError(f"handler processes would copy all greenlets of {library}; use parallel, or an unpatched program")
        self._options, self._engine = options, engine
        #: An import takes time, so such processes start before they are needed, and outside the timeout of a job.
        self._imports = options.application.launch is not None
        self._keepers: list[_Keeper] = []
        self._processes: dict[_Keeper, _Process] = {}
        self._waiting: deque[_Job] = deque()
        self._closing = self._any_has_started = False
        self.fault: WorkerFaultError | None = None

    def __enter__(self) -> "HandlerProcesses":
        fork = partial(Supervisor, self._options, threading.Lock())
        try:
            for _ in range(self._options.parallel):
                self._keepers.append(_Keeper(fork, self._engine, self._process_ended))
            for keeper in self._keepers:
                keeper.thread.start()
                if self._imports:
                    self._engine.post(partial(self._launch, keeper))
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *error: object) -> None:
        self._closing, deadline = True, time.monotonic() + _EXIT_SECONDS
        for keeper in self._keepers:
            keeper.begin_close()
        for keeper in self._keepers:
            keeper.close(deadline)

    def start(self, item: WorkItem, ended: Ended) -> None:
        self._waiting.append(_Job(item, ended))
        self._assign()
        if self._waiting and self._imports:
            run_of(item).restart_timeout(max(self._options.timeout, _IMPORT_SECONDS))

    def interrupt(self, item: WorkItem) -> None:
        for process in self._processes.values():
            if process.job and process.job.item is item:
                process.interrupt(item)
        if job := next((each for each in self._waiting if each.item is item), None):
            self._waiting.remove(job)
            if starting := self._starting():
                starting[0].kill()
            job.ended(WorkerFaultError("no handler process has started in time"))

    def blocker(self, paused: bool) -> object:
        return None

    def _starting(self) -> list[_Process]:
        return [each for each in self._processes.values() if each.state is _State.STARTING]

    def _assign(self) -> None:
        for process in self._processes.values():
            if not self._waiting:
                return
            if process.state is _State.IDLE and process.run(self._waiting[0]):
                run = run_of(self._waiting.popleft().item)
                if self._imports:
                    run.restart_timeout(self._options.timeout)
        for keeper in self._keepers:
            if keeper not in self._processes and len(self._waiting) > len(self._starting()):
                self._launch(keeper)

    def _launch(self, keeper: _Keeper) -> None:
        self._processes[keeper] = _Process(self._options, self._engine.loop, self._assign)
        keeper.orders.put(self._processes[keeper])

    def _process_ended(self, keeper: _Keeper, how: str) -> None:
        process = self._processes[keeper]
        if self._closing:
            process.state = _State.ENDING
        process.ended(how)
        self._any_has_started |= any(each.has_started for each in self._processes.values())
        del self._processes[keeper]
        if self._closing:
            return
        if process.failure:
            self._start_failed(WorkerFaultError(process.failure))
        elif self._imports and process.jobs:
            self._launch(keeper)
        self._assign()

    def _start_failed(self, fault: WorkerFaultError) -> None:
        if self._imports and not self._any_has_started:
            self.fault = fault
        if self._waiting:
            self._waiting.popleft().ended(fault)
        elif not self.fault:
            log.warning("%s; another process starts when a job needs it", fault)
