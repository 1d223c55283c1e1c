"""`manage.py ftqueue_worker` runs the tasks of a backend."""

import logging
import os
import socket
import sys
from argparse import ArgumentParser
from functools import partial
from typing import Any

from django.conf import settings
from django.core.cache import caches
from django.core.exceptions import ImproperlyConfigured
from django.core.management import BaseCommand, CommandError
from django.db import connections
from django.tasks import DEFAULT_TASK_QUEUE_NAME, task_backends

from ...._tasks import _reload, _work_command
from ...._tasks._task_worker import Definition, TaskWorker
from ...._worker._relaunch import Launch
from ... import _declarations, _once, _registry
from ..._backend import Backend
from ..._handler import DEATH_LOG, Handler
from ..._limits import limits_of


class Command(BaseCommand):
    help = "Runs the tasks of an FTQueue backend until SIGTERM or Ctrl-C, and creates the queues that are missing."

    _launch: Launch | None = None

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--backend", default="default", metavar="ALIAS", help="a key of TASKS (default: default)")
        _work_command.add_flags(parser)

    def execute(self, *args: object, **flags: Any) -> None:
        # A program that uses call_command cannot be run again.
        if self._called_from_command_line and sys.argv[1:2] == ["ftqueue_worker"] and "ftqueue_worker" in sys.orig_argv:
            self._launch = Launch()
        if flags["reload"]:
            if not self._launch:
                raise CommandError("--reload works only on the command line; run manage.py ftqueue_worker --reload")
            if _reload.supervise(self._launch):
                return
        try:
            super().execute(*args, **flags)
        except (ImproperlyConfigured, ValueError) as error:
            if not _work_command.place_of_mistake(error):
                raise
            raise CommandError(str(error)) from error

    def handle(self, *args: object, **flags: Any) -> None:
        alias = flags["backend"]
        backend = task_backends[alias] if alias in task_backends.settings else None
        if not isinstance(backend, Backend):
            raise CommandError(f"TASKS[{alias!r}] is not an FTQueue backend; set its BACKEND to 'ftqueue.django.Backend'")
        backend.settings.require_cluster()
        _discover(backend)
        hooks, periodic = _declarations.hooks(backend.settings), _declarations.periodic(backend.settings, backend.queues)
        listed = task_backends.settings[alias].get("QUEUES", [DEFAULT_TASK_QUEUE_NAME])
        queues = flags["queues"] or list(listed) or _registry.queues(alias) or [DEFAULT_TASK_QUEUE_NAME]
        if listed and (unlisted := [queue for queue in queues if queue not in listed]):
            raise CommandError(f"queue {unlisted[0]!r} is not in TASKS[{alias!r}]['QUEUES']; add it there")
        _show_log(flags["verbosity"])
        _close_connections()
        pid = self._launch.worker_pid if self._launch else os.getpid()
        handler = Handler(backend, flags["name"] or f"{socket.gethostname()}:{pid}", hooks)
        tasks = [Definition(each.module_path, each.queue_name, each.func, limits_of(each)) for each in _registry.tasks()]
        databases = partial(_once.databases, backend.settings)
        worker = TaskWorker(backend.settings.cluster, handler, hooks, tasks, periodic, handler.report_death, databases)
        _check_schemas()
        try:
            worker.work(queues, _work_command.work_options(flags), self._launch, flags["preload"])
        except _work_command.EXPLAINED as error:
            raise CommandError(str(error)) from error


def _discover(backend: Backend) -> None:
    try:
        _registry.discover(backend.settings.imports)
    except (TypeError, ValueError) as error:
        if not (place := _work_command.place_of_mistake(error)):
            raise
        raise CommandError(f"{place}: {error}") from error


def _check_schemas() -> None:
    try:
        aliases = [alias for alias, patterns in _once.named_schemas().items() if patterns]
    except TypeError as error:
        raise CommandError(str(error)) from error
    for alias in aliases:
        if not any(each.settings.names(alias) for each in task_backends.all() if isinstance(each, Backend)):
            raise CommandError(
                f"FTQUEUE_ONCE_SCHEMAS has the alias {alias!r}, which no worker visits; add it to OUTBOX_DATABASES"
            )


def _show_log(verbosity: int) -> None:
    """Writes the worker's log to standard error, unless the setting LOGGING sends it somewhere. Dead jobs go there too."""
    log = logging.getLogger("ftqueue")
    if not log.hasHandlers():
        log.addHandler(handler := logging.StreamHandler())
        handler.setFormatter(logging.Formatter("%(asctime)s %(levelname)s %(name)s: %(message)s"))
        log.setLevel(logging.INFO if verbosity else logging.WARNING)
    # With DEBUG, Django prints its own loggers.
    if not settings.DEBUG:
        for each in log.handlers:
            if each not in _handlers_of(DEATH_LOG):
                DEATH_LOG.addHandler(each)


def _handlers_of(logger: logging.Logger | None) -> list[logging.Handler]:
    return [*logger.handlers, *_handlers_of(logger.parent if logger.propagate else None)] if logger else []


def _close_connections() -> None:
    """Checks and imports may have opened some, and handler processes must not share them."""
    caches.close_all()
    for connection in connections.all(initialized_only=True):
        connection.close()
        if connection.settings_dict["OPTIONS"].get("pool"):
            connection.close_pool()
