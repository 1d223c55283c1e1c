"""Tests of the package in ../src. Those in `unit` need nothing else; PythonClientIT runs those in `cluster` on real nodes."""

import logging
import os
import subprocess
import sys
import time
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[1] / "src"
REPOSITORY = SOURCE.parents[2]
sys.path.insert(0, str(SOURCE))
os.environ.pop("FTQ_CONTEXT", None)  # It may be production.
logging.getLogger("ftqueue").addHandler(logging.NullHandler())

#: Seconds after which a test gives up. No test waits for that long unless it fails.
LIMIT = 60


def eventually(condition):
    """Returns the first true result of the function."""
    deadline = time.monotonic() + LIMIT
    while not (result := condition()):
        assert time.monotonic() < deadline, "the condition never became true"
        time.sleep(0.01)
    return result


def start_python(program, *arguments, **options):
    """Starts a program in another interpreter, with pipes for its output."""
    command = [sys.executable, "-B", "-W", "default", "-c", "import ftqueue, os, sys\n" + program, *arguments]
    variables = os.environ | {"PYTHONPATH": str(SOURCE)}
    return subprocess.Popen(command, env=variables, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, **options)
