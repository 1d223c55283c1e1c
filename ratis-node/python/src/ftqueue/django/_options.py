"""The OPTIONS of a backend in the setting TASKS."""

from collections.abc import Mapping
from typing import Any

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

from .._tasks._task_queues import TaskQueues

_NAMES = ("CONNECT", "CLIENT", "KEEP_DONE", "OUTBOX", "IMPORTS", "PERIODIC", "AROUND_PROCESS", "AROUND_JOB")
_EXAMPLE_PATHS = {"IMPORTS": "shop.jobs", "AROUND_PROCESS": "shop.hooks.lifespan", "AROUND_JOB": "shop.hooks.trace"}

#: Django makes a backend for each thread, greenlet or ASGI request. All those of an alias share these, and so one client.
_shared: dict[tuple[str, str], "Options"] = {}


class Options:
    """Checked options. Raises ImproperlyConfigured, without repeating a value that may be secret."""

    def __init__(self, alias: str, given: Mapping[str, Any]) -> None:
        where = self.where = f"TASKS[{alias!r}]['OPTIONS']"
        if unknown := sorted(given.keys() - _NAMES):
            raise ImproperlyConfigured(f"{where} has the unknown key {unknown[0]!r}; the keys are {', '.join(_NAMES)}")
        #: The alias of the database that has the outbox, or None.
        self.outbox: str | None = "default" if given.get("OUTBOX") is True else given.get("OUTBOX") or None
        if self.outbox and self.outbox not in settings.DATABASES:
            raise ImproperlyConfigured(f"{where}['OUTBOX'] must be True or one of DATABASES: {', '.join(settings.DATABASES)}")
        self.paths = {key: given.get(key, []) for key in _EXAMPLE_PATHS}
        for key, paths in self.paths.items():
            if not isinstance(paths, (list, tuple)) or not all(isinstance(each, str) for each in paths):
                raise ImproperlyConfigured(f"{where}[{key!r}] must be a list of dotted paths, such as [{_EXAMPLE_PATHS[key]!r}]")
        self.imports, self.periodic = self.paths["IMPORTS"], given.get("PERIODIC", {})
        if not isinstance(self.periodic, Mapping):
            raise ImproperlyConfigured(f"{where}['PERIODIC'] must be a dict, with the names of the schedules as its keys")
        self.keeps_done = bool(given.get("KEEP_DONE"))
        try:
            self.cluster = TaskQueues({"addresses": given.get("CONNECT"), **given.get("CLIENT", {})}, given.get("KEEP_DONE"))
        except (TypeError, ValueError) as error:
            raise ImproperlyConfigured(f"{where} has a wrong CLIENT or KEEP_DONE: {error}") from None

    @staticmethod
    def shared(alias: str, given: Mapping[str, Any]) -> "Options":
        """Returns the same object for equal options."""
        key = alias, repr(given)
        return _shared.get(key) or _shared.setdefault(key, Options(alias, given))
