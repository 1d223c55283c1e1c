"""`--reload`: runs the worker as a child, and starts it again when a Python file below the current directory changes."""

import os
import signal
import subprocess
import sys
import threading
import time
from contextlib import suppress

from .._worker._handlers import stop_signals
from .._worker._relaunch import Launch

_POLL_SECONDS = 0.3
_SKIPPED = ("__pycache__", "node_modules", "site-packages")


def supervise(launch: Launch) -> bool:
    """Returns True after SIGTERM or Ctrl-C. Returns False at once in the processes that do the work."""
    if launch.reloader_pid:
        threading.Thread(target=_end_with, args=[launch.reloader_pid], name="ftqueue-reload", daemon=True).start()
    if launch.reloader_pid or launch.pipes:
        return False
    signals: list[None] = []
    with stop_signals(lambda: signals.append(None)):
        while not signals:
            _run_until_change(launch, signals)
    return True


def _run_until_change(launch: Launch, signals: list[None]) -> None:
    sources = _sources(launch.directory)
    # In its own session, the worker gets each Ctrl-C once: from here.
    worker = subprocess.Popen(launch.command, cwd=launch.directory, env=launch.variables_of_reloaded(), start_new_session=True)
    while not signals:
        time.sleep(_POLL_SECONDS)
        if changed := sources ^ _sources(launch.directory):
            print(f"{os.path.relpath(min(changed)[0], launch.directory)} has changed; the worker restarts", file=sys.stderr)
            break
        if worker.returncode is None and worker.poll() is not None:
            print(f"the worker has exited with code {worker.returncode}; it restarts when a file changes", file=sys.stderr)
    passed_on = -1
    while worker.poll() is None:
        if passed_on < len(signals):
            passed_on = len(signals)
            worker.terminate()
        with suppress(subprocess.TimeoutExpired):
            worker.wait(_POLL_SECONDS)


def _sources(root: str) -> set[tuple[str, int, int]]:
    """Returns the path, time and size of each Python file outside hidden directories and installed packages."""
    found = set()
    for directory, folders, files in os.walk(root):
        folders[:] = [each for each in folders if each[0] != "." and each not in _SKIPPED]
        for path in (os.path.join(directory, each) for each in files if each.endswith(".py")):
            with suppress(OSError):
                status = os.stat(path)
                found.add((path, status.st_mtime_ns, status.st_size))
    return found


def _end_with(reloader_pid: int) -> None:
    while os.getppid() == reloader_pid:
        time.sleep(_POLL_SECONDS)
    os.kill(os.getpid(), signal.SIGTERM)
