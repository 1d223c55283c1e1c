"""`manage.py ftqueue_worker` runs the tasks of a backend."""

import logging
import os
import socket
from argparse import ArgumentParser
from typing import Any

from django.core.cache import caches
from django.core.management import BaseCommand, CommandError
from django.db import connections
from django.tasks import DEFAULT_TASK_QUEUE_NAME, task_backends

from .... import _work_command
from ... import _registry
from ..._backend import Backend
from ..._handler import Handler


class Command(BaseCommand):
    help = "Runs the tasks of an FTQueue backend until SIGTERM or Ctrl-C, and creates the queues that are missing."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--backend", default="default", metavar="ALIAS", help="a key of TASKS (default: default)")
        _work_command.add_flags(parser)

    def handle(self, *args: object, **flags: Any) -> None:
        alias = flags["backend"]
        backend = task_backends[alias] if alias in task_backends.settings else None
        if not isinstance(backend, Backend):
            raise CommandError(f"TASKS[{alias!r}] is not an FTQueue backend; set its BACKEND to 'ftqueue.django.Backend'")
        _registry.discover(backend.settings.imports)
        listed = task_backends.settings[alias].get("QUEUES", [DEFAULT_TASK_QUEUE_NAME])
        queues = flags["queues"] or list(listed) or _registry.queues(alias) or [DEFAULT_TASK_QUEUE_NAME]
        if listed and (unlisted := [queue for queue in queues if queue not in listed]):
            raise CommandError(f"queue {unlisted[0]!r} is not in TASKS[{alias!r}]['QUEUES']; add it there")
        _show_log(flags["verbosity"])
        _close_connections()
        handler = Handler(backend, flags["name"] or f"{socket.gethostname()}:{os.getpid()}")
        try:
            backend.settings.cluster.work(queues, handler, _work_command.work_options(flags))
        except _work_command.EXPLAINED as error:
            raise CommandError(str(error)) from error


def _show_log(verbosity: int) -> None:
    """Writes the worker's log to standard error, unless the setting LOGGING sends it somewhere."""
    log = logging.getLogger("ftqueue")
    if not log.hasHandlers():
        log.addHandler(handler := logging.StreamHandler())
        handler.setFormatter(logging.Formatter("%(asctime)s %(levelname)s %(name)s: %(message)s"))
        log.setLevel(logging.INFO if verbosity else logging.WARNING)


def _close_connections() -> None:
    """Checks and imports may have opened some, and handler processes must not share them."""
    caches.close_all()
    for connection in connections.all(initialized_only=True):
        connection.close()
        if connection.settings_dict["OPTIONS"].get("pool"):
            connection.close_pool()
