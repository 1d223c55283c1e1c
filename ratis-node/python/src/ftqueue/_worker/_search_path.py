"""Tells from the SQL of the function of `once` whether its switch of schemas ends with the transaction.

PostgreSQL itself does not tell a SET from a SET LOCAL before the commit.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from ._presence import warn_once

_SWITCH = re.compile(
    r"\b(?:RE)?SET\s+(?:(?P<local>LOCAL)\s+|SESSION\s+)?\"?(?:search_path\b|(?:SCHEMA|(?P<role>ROLE))\b(?!\"?\s*=))"
    r"|set_config\(\s*'(?:search_path|(?P<role_text>role))'"
    r"(?:(?:[^()']|'[^']*'|\((?:[^()']|'[^']*')*\))*?,\s*(?P<true>true|'t'|'true')\s*\))?",
    re.I,
)
_SAVEPOINT = re.compile(r"\s*(SAVEPOINT|RELEASE|ROLLBACK\s+TO)\b", re.I)
#: The rest of a long statement is data.
_MOST_CHARACTERS = 2000


class Switches:
    """Has True for a statement whose setting ends with the transaction, and False for any other."""

    def __init__(self) -> None:
        self.paths: set[bool] = set()
        #: A role changes the meaning of "$user" in the path.
        self.roles: set[bool] = set()
        self._savepoints = 0
        #: The last switch was local, and was made inside a savepoint.
        self._is_nested = False
        #: The outermost savepoint around that switch is released.
        self._has_outlived = False

    def follow(self, sql: str) -> None:
        """Warns of a statement that would run outside the switch if its block were a transaction, as it is without `once`."""
        for found in _SWITCH.finditer(sql, 0, _MOST_CHARACTERS):
            is_local = bool(found["local"] or found["true"])
            (self.roles if found["role"] or found["role_text"] else self.paths).add(is_local)
            self._is_nested, self._has_outlived = is_local and self._savepoints > 0, False
        if savepoint := _SAVEPOINT.match(sql):
            step = {"SAVEPOINT": 1, "RELEASE": -1}.get(savepoint[1].upper(), 0)
            self._is_nested &= step != 0 or self._savepoints > 1
            self._savepoints = max(0, self._savepoints + step)
            self._has_outlived |= self._is_nested and not self._savepoints
        elif self._has_outlived:
            warn_once(
                "the function of once has run SET LOCAL in an inner transaction block, but once makes all blocks one transaction,"
                " so the setting also applies to the later statements; set it back after that block"
            )

    def are_local(self, path_has_changed: bool) -> bool:
        return (self.paths if path_has_changed else self.roles) == {True}


_seen: ContextVar[Switches | None] = ContextVar("ftqueue switches", default=None)


@contextmanager
def watching(seen: Switches) -> Iterator[None]:
    token = _seen.set(seen)
    try:
        yield
    finally:
        _seen.reset(token)


def follow(sql: str) -> None:
    if (seen := _seen.get()) is not None:
        seen.follow(sql)
