"""Tells from the SQL of the function of `once` whether its switch of schemas ends with the transaction.

PostgreSQL itself does not tell a SET from a SET LOCAL before the commit.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_SWITCH = re.compile(
    r"\b(?:RE)?SET\s+(?:(LOCAL)\s+|SESSION\s+)?\"?(?:search_path\b|(?:SCHEMA|ROLE)\b(?!\"?\s*=))"
    r"|set_config\(\s*'(?:search_path|role)'(?:(?:[^()']|'[^']*'|\((?:[^()']|'[^']*')*\))*?,\s*(true|'t'|'true')\s*\))?",
    re.I,
)
#: The rest of a long statement is data.
_MOST_CHARACTERS = 2000

#: For each switch that the function has made, whether it is local.
_seen: ContextVar[set[bool] | None] = ContextVar("ftqueue switches", default=None)


@contextmanager
def watching(seen: set[bool]) -> Iterator[None]:
    """Adds True for a switch of the block that ends with the transaction, and False for any other."""
    token = _seen.set(seen)
    try:
        yield
    finally:
        _seen.reset(token)


def follow(sql: str) -> None:
    if (seen := _seen.get()) is not None:
        seen.update(bool(found[1] or found[2]) for found in _SWITCH.finditer(sql, 0, _MOST_CHARACTERS))
