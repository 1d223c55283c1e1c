"""Runs the worker's own command line again in a new interpreter: as a handler process, or after a change of the code.

So whatever the command does before it works, such as the imports and checks of `manage.py`, happens there too.
"""

import os
import sys
from collections.abc import Sequence

_HANDLER, _RELOADED = "_FTQ_HANDLER_PROCESS", "_FTQ_RELOADED_BY"


class Launch:
    """How this process was started. A command makes one before it imports the application, which may change the directory."""

    def __init__(self) -> None:
        # Programs that a task starts must not inherit these roles.
        numbers = [int(each) for each in os.environ.pop(_HANDLER, "").split()]
        self.worker_pid = numbers[0] if numbers else os.getpid()
        #: In a handler process, the file descriptors of its pipes; otherwise empty.
        self.pipes = numbers[1:]
        #: The pid of the process that restarts this worker, or 0.
        self.reloader_pid = int(os.environ.pop(_RELOADED, "0"))
        self.command, self.directory = [sys.executable, *sys.orig_argv[1:]], os.getcwd()
        self._variables = dict(os.environ)
        for each in self.pipes:
            os.set_inheritable(each, False)

    def become_handler_process(self, pipes: Sequence[int]) -> None:
        """Replaces this process, and does not return."""
        for each in pipes:
            os.set_inheritable(each, True)
        os.chdir(self.directory)
        os.execve(sys.executable, self.command, self._variables | {_HANDLER: " ".join(map(str, [self.worker_pid, *pipes]))})

    def variables_of_reloaded(self) -> dict[str, str]:
        """Returns the environment of a worker that this process restarts."""
        # Python takes cached bytecode for current if an edit keeps the size of the file and the second of its change.
        return self._variables | {_RELOADED: str(os.getpid()), "PYTHONDONTWRITEBYTECODE": "1"}
