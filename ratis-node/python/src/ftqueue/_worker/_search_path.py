"""Tells from the SQL of the function of `once` whether its switch of schemas ends with the transaction.

PostgreSQL itself does not tell a SET from a SET LOCAL before the commit.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_SWITCH = re.compile(
    r"\b(?:RE)?SET\s+(?:(?P<local>LOCAL)\s+|SESSION\s+)?\"?(?:search_path\b|(?:SCHEMA|(?P<role>ROLE))\b(?!\"?\s*=))"
    r"|set_config\(\s*'(?:search_path|(?P<role_text>role))'"
    r"(?:(?:[^()']|'[^']*'|\((?:[^()']|'[^']*')*\))*?,\s*(?P<true>true|'t'|'true')\s*\))?",
    re.I,
)
#: The rest of a long statement is data.
_MOST_CHARACTERS = 2000


class Switches:
    """Has True for a statement whose setting ends with the transaction, and False for any other."""

    def __init__(self) -> None:
        self.paths: set[bool] = set()
        #: A role changes the meaning of "$user" in the path.
        self.roles: set[bool] = set()

    def follow(self, sql: str) -> None:
        for found in _SWITCH.finditer(sql, 0, _MOST_CHARACTERS):
            is_local = bool(found["local"] or found["true"])
            (self.roles if found["role"] or found["role_text"] else self.paths).add(is_local)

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


def follow(sql: object) -> None:
    if (seen := _seen.get()) is not None and isinstance(sql, (str, bytes)):
        seen.follow(sql if isinstance(sql, str) else sql[:_MOST_CHARACTERS].decode("latin-1"))
