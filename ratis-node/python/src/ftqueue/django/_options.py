"""The OPTIONS of a backend in the setting TASKS."""

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS, connections

from .._outbox.relay import POLL_SECONDS
from .._tasks._memory_jobs import MemoryJobs
from .._tasks._task_queues import TaskQueues
from .._worker._once.known import poll_seconds
from .._worker._once.schemas import matches
from . import _memory

_NAMES = (
    *("CONNECT", "CONTEXT", "CLIENT", "KEEP_DONE", "OUTBOX", "OUTBOX_DATABASES", "OUTBOX_POLL"),
    *("IMPORTS", "PERIODIC", "AROUND_PROCESS", "AROUND_JOB", "IN_MEMORY"),
)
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
        self._patterns, self._is_stated = _patterns_of(alias, given), given.get("OUTBOX_DATABASES") is not None
        if self.outbox and not self.names(self.outbox):
            raise ImproperlyConfigured(f"{where}['OUTBOX'] puts rows into database {self.outbox!r}; add it to OUTBOX_DATABASES")
        self._of_other_clusters = [each for other in _other_clusters(given).items() for each in _patterns_of(*other)]
        self.paths = {key: given.get(key, []) for key in _EXAMPLE_PATHS}
        for key, paths in self.paths.items():
            if not isinstance(paths, (list, tuple)) or not all(isinstance(each, str) for each in paths):
                raise ImproperlyConfigured(f"{where}[{key!r}] must be a list of dotted paths, such as [{_EXAMPLE_PATHS[key]!r}]")
        self.imports, self.periodic = self.paths["IMPORTS"], given.get("PERIODIC", {})
        if not isinstance(self.periodic, Mapping):
            raise ImproperlyConfigured(f"{where}['PERIODIC'] must be a dict, with the names of the schedules as its keys")
        try:
            self.poll = poll_seconds(f"{where}['OUTBOX_POLL']", given.get("OUTBOX_POLL", POLL_SECONDS))
        except ValueError as error:
            raise ImproperlyConfigured(str(error)) from None
        self._tests_in_memory = given.get("IN_MEMORY", True)
        if not isinstance(self._tests_in_memory, bool):
            raise ImproperlyConfigured(f"{where}['IN_MEMORY'] must be True, or False for tests that use the cluster")
        self.keeps_done = bool(given.get("KEEP_DONE"))
        try:
            self.cluster = TaskQueues({**_cluster_of(given), **given.get("CLIENT", {})}, given.get("KEEP_DONE"))
        except (TypeError, ValueError) as error:
            raise ImproperlyConfigured(f"{where} has a wrong CLIENT or KEEP_DONE: {error}") from None

    @property
    def memory(self) -> MemoryJobs | None:
        """Stands in for the cluster and the outbox during a test."""
        return _memory.current(self._tests_in_memory)

    def require_cluster(self) -> None:
        if self.memory:
            raise ImproperlyConfigured(
                "tasks stay in memory during a test, so it has no cluster; run them with ftqueue.django.testing.in_memory(), or"
                f" set 'IN_MEMORY': False in {self.where}"
            )

    def names(self, database: str) -> bool:
        """Tells whether this alias gets the backend's rows, and its workers relay them. A row does not name its cluster."""
        return matches(database, self._patterns)

    def lists(self, database: str) -> bool:
        """Tells whether this alias is named, and not only by a pattern."""
        return database in self._patterns or database == self.own_database

    @property
    def databases(self) -> list[str]:
        """The named aliases that exist now."""
        return [each for each in list(connections) if self.names(each)]

    @property
    def own_database(self) -> str | None:
        """The named alias for a row that no transaction or hook assigns to another."""
        if self.outbox or self.names(DEFAULT_DB_ALIAS):
            return self.outbox or DEFAULT_DB_ALIAS
        return next(iter(self.databases), None)

    @property
    def must_name_databases(self) -> bool:
        """Whether OUTBOX_DATABASES is missing although there is a choice."""
        return not self._is_stated and (len(connections.settings) > 1 or (self.outbox is None and not self._patterns))

    @property
    def shared_database(self) -> str | None:
        """An alias or pattern that a backend of another cluster names too."""
        theirs = self._of_other_clusters
        return next(
            (each for each in (*connections, *self._patterns, *theirs) if self.names(each) and matches(each, theirs)), None
        )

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


def _patterns_of(alias: str, options: Mapping[str, Any]) -> Sequence[str]:
    """Returns OUTBOX_DATABASES or its default."""
    patterns = options.get("OUTBOX_DATABASES")
    if patterns is None:
        if outbox := _outbox_of(options):
            return [outbox]
        return [] if _other_clusters(options) else [DEFAULT_DB_ALIAS]
    if not isinstance(patterns, (list, tuple)) or not all(isinstance(each, str) for each in patterns):
        raise ImproperlyConfigured(
            f"TASKS[{alias!r}]['OPTIONS']['OUTBOX_DATABASES'] must be a list of aliases, such as ['default', 'tenant_*']"
        )
    return patterns


def _other_clusters(options: Mapping[str, Any]) -> dict[str, Mapping[str, Any]]:
    """Returns the options of each backend with another cluster."""
    ours = {alias: each.get("OPTIONS", {}) for alias, each in settings.TASKS.items() if each["BACKEND"].startswith("ftqueue.")}
    return {alias: each for alias, each in ours.items() if _cluster_of(each) != _cluster_of(options)}
