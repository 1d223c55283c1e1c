"""The OPTIONS of a backend in the setting TASKS."""

from collections.abc import Mapping
from typing import Any, Literal

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS

from .._tasks._task_queues import TaskQueues

_NAMES = ("CONNECT", "CONTEXT", "CLIENT", "KEEP_DONE", "OUTBOX", "IMPORTS", "PERIODIC", "AROUND_PROCESS", "AROUND_JOB")
_EXAMPLE_PATHS = {"IMPORTS": "shop.jobs", "AROUND_PROCESS": "shop.hooks.lifespan", "AROUND_JOB": "shop.hooks.trace"}

#: Django makes a backend for each thread, greenlet or ASGI request. All those of an alias share these, and so one client.
_shared: dict[tuple[str, str], "Options"] = {}


class Options:
    """Checked options. Raises ImproperlyConfigured, without repeating a value that may be secret."""

    def __init__(self, alias: str, given: Mapping[str, Any]) -> None:
        where = self.where = f"TASKS[{alias!r}]['OPTIONS']"
        if unknown := sorted(given.keys() - _NAMES):
            raise ImproperlyConfigured(f"{where} has the unknown key {unknown[0]!r}; the keys are {', '.join(_NAMES)}")
        outbox = given.get("OUTBOX")
        if not (outbox is None or isinstance(outbox, bool) or outbox in list(settings.DATABASES)):
            aliases = ", ".join(settings.DATABASES)
            raise ImproperlyConfigured(f"{where}['OUTBOX'] must be True, False or one of DATABASES: {aliases}")
        #: None for rows only in transactions, False for no rows, or the alias of the database that also gets the other tasks.
        self.outbox = _outbox_of(given)
        others = [each.get("OPTIONS", {}) for each in settings.TASKS.values() if each["BACKEND"].startswith("ftqueue.")]
        #: The option OUTBOX of each backend with another cluster.
        self.of_other_clusters = [_outbox_of(each) for each in others if _cluster_of(each) != _cluster_of(given)]
        self.paths = {key: given.get(key, []) for key in _EXAMPLE_PATHS}
        for key, paths in self.paths.items():
            if not isinstance(paths, (list, tuple)) or not all(isinstance(each, str) for each in paths):
                raise ImproperlyConfigured(f"{where}[{key!r}] must be a list of dotted paths, such as [{_EXAMPLE_PATHS[key]!r}]")
        self.imports, self.periodic = self.paths["IMPORTS"], given.get("PERIODIC", {})
        if not isinstance(self.periodic, Mapping):
            raise ImproperlyConfigured(f"{where}['PERIODIC'] must be a dict, with the names of the schedules as its keys")
        self.keeps_done = bool(given.get("KEEP_DONE"))
        try:
            self.cluster = TaskQueues({**_cluster_of(given), **given.get("CLIENT", {})}, given.get("KEEP_DONE"))
        except (TypeError, ValueError) as error:
            raise ImproperlyConfigured(f"{where} has a wrong CLIENT or KEEP_DONE: {error}") from None

    def uses(self, database: str) -> bool:
        """Tells whether the outbox of this alias leads to the backend's cluster. A row does not name its cluster."""
        return database == self.outbox or not self.of_other_clusters

    @staticmethod
    def shared(alias: str, given: Mapping[str, Any]) -> "Options":
        """Returns the same object for equal options."""
        key = alias, repr(given)
        return _shared.get(key) or _shared.setdefault(key, Options(alias, given))


def _cluster_of(options: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the arguments of `connect` that name the cluster."""
    client = options.get("CLIENT")
    in_client = client.get("context") if isinstance(client, Mapping) else None
    return {"addresses": options.get("CONNECT"), "context": in_client or options.get("CONTEXT")}


def _outbox_of(options: Mapping[str, Any]) -> str | Literal[False] | None:
    return DEFAULT_DB_ALIAS if options.get("OUTBOX") is True else options.get("OUTBOX")
