"""Inside `once`, a rollback to a savepoint drops the pushes since that savepoint."""

import re

from ._output import next_number
from ._run import current_run, inside_once

_STATEMENT = re.compile(r"\s*(?:SAVEPOINT|(ROLLBACK)\s+TO(?:\s+SAVEPOINT)?)\s+([^\s;]+)", re.I)


def begins(savepoint: object) -> None:
    if inside_once.get() and (run := current_run()):
        run.output.by_context().savepoints[savepoint] = next_number()


def rolls_back(savepoint: object) -> int | None:
    """Returns the number from which pushes are dropped, or None if the savepoint is unknown."""
    if not inside_once.get() or not (run := current_run()):
        return None
    scope = run.output.by_context()
    if (since := scope.savepoints.get(savepoint)) is not None:
        run.output.remove(each for each in run.output.plain_of([scope]) if each.number > since)
    return since


def follow(connection: object, statement: object) -> int | None:
    """Takes any SQL that has run, and returns as `rolls_back`."""
    if found := isinstance(statement, str) and _STATEMENT.match(statement):
        savepoint = id(connection), found[2]
        if found[1]:
            return rolls_back(savepoint)
        begins(savepoint)
    return None
